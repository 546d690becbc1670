---
apiVersion: "apiextensions.k8s.io/v1"
kind: "CustomResourceDefinition"
metadata:
  annotations:
    helm.sh/resource-policy: "keep"
  name: "storetasks.coxswain.dev"
spec:
  group: "coxswain.dev"
  names:
    kind: "StoreTask"
    categories:
    - "all"
    plural: "storetasks"
    shortNames:
    - "stt"
    singular: "storetask"
  scope: "Namespaced"
  versions:
  - additionalPrinterColumns:
    - jsonPath: ".spec.cluster"
      name: "Cluster"
      priority: 0
      type: "string"
    - jsonPath: ".status.act"
      name: "Act"
      priority: 0
      type: "string"
    - jsonPath: ".status.phase"
      name: "Phase"
      priority: 0
      type: "string"
    - jsonPath: ".metadata.creationTimestamp"
      name: "Age"
      priority: 0
      type: "date"
    - jsonPath: ".status.message"
      name: "Message"
      priority: 0
      type: "string"
    name: "v1alpha1"
    schema:
      openAPIV3Schema:
        properties:
          spec:
            properties:
              cluster:
                description: "The StoreCluster of the same namespace that it is about."
                maxLength: 40
                minLength: 1
                pattern: "^[a-z]([-a-z0-9]*[a-z0-9])?$"
                type: "string"
              deadlineSeconds:
                description: "How many seconds after its creation it ends at the latest;\
                  \ nothing is done for it afterwards. Default: 600, and a day for\
                  \ a restore."
                maximum: 86400.0
                minimum: 1.0
                type: "integer"
              finishImport:
                description: "Switches over from the etcd of spec.import: that takes\
                  \ no write any more, and this cluster does."
                properties:
                  allowFewerMembers:
                    description: "Whether it may be done before all members have joined.\
                      \ Default: false."
                    type: "boolean"
                type: "object"
              moveLeader:
                description: "Hands the lead to another member."
                properties:
                  to:
                    description: "The member that is to lead, such as config-1. Default:\
                      \ the one that has most of the log."
                    maxLength: 64
                    minLength: 1
                    type: "string"
                type: "object"
              recoverQuorum:
                description: "Gives up members that are gone for good when those that\
                  \ are left make no quorum: one survivor goes on alone, with all\
                  \ that it has. Writes that only the others had are lost."
                properties:
                  survivor:
                    description: "The member that goes on alone, such as config-1.\
                      \ Default: the one whose log is the longest."
                    maxLength: 64
                    minLength: 1
                    type: "string"
                type: "object"
              replaceMember:
                description: "Gives up the data of one member, also of one whose node\
                  \ is gone for good; a fresh member takes its place and copies the\
                  \ data anew."
                properties:
                  member:
                    description: "Which one, such as config-1. Its volume is deleted."
                    maxLength: 64
                    minLength: 1
                    type: "string"
                required:
                - "member"
                type: "object"
              restart:
                description: "Restarts members, one after the other, the leader last;\
                  \ the next one follows when all are well."
                properties:
                  members:
                    description: "Which ones, such as config-1. Default: all."
                    items:
                      maxLength: 64
                      minLength: 1
                      type: "string"
                    maxItems: 9
                    minItems: 1
                    type: "array"
                type: "object"
              restore:
                description: "Stops all members, and starts the cluster from a backup.\
                  \ Its present data stay on the volumes."
                properties:
                  at:
                    description: "Default: the named backup, or else the newest moment."
                    properties:
                      revision:
                        description: "Exactly this revision."
                        minimum: 1.0
                        type: "integer"
                      time:
                        description: "Nothing that was written after it, such as 2026-12-25T04:00:00Z."
                        maxLength: 40
                        pattern: "^[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9:.]{8,}(Z|[-+][0-9]{2}:[0-9]{2})$"
                        type: "string"
                    type: "object"
                    x-kubernetes-validations:
                    - message: "name exactly one of time and revision"
                      rule: "has(self.time) != has(self.revision)"
                  bumpRevision:
                    description: "Added to the revision, and the past is marked compacted,\
                      \ so that no client sees a revision twice. 0 keeps revisions\
                      \ and history. Default: 1000000000."
                    maximum: 1.0E15
                    minimum: 0.0
                    type: "integer"
                  from:
                    description: "Default: the storage of spec.backup."
                    properties:
                      backup:
                        description: "A StoreBackup of this namespace."
                        maxLength: 253
                        pattern: "^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$"
                        type: "string"
                      clusterId:
                        description: "Needed if the storage holds several clusters;\
                          \ status then lists them. Default in a StoreTask: the present\
                          \ one."
                        maxLength: 16
                        pattern: "^[0-9a-f]{1,16}$"
                        type: "string"
                      file:
                        description: "A file of etcdctl snapshot save in the storage,\
                          \ below its prefix."
                        maxLength: 253
                        pattern: "^[-_./:=+A-Za-z0-9]*$"
                        type: "string"
                      storage:
                        description: "Instead: as in spec.backup of the cluster that\
                          \ wrote them."
                        properties:
                          claimName:
                            description: "Instead: a PersistentVolumeClaim of yours\
                              \ in this namespace."
                            maxLength: 253
                            pattern: "^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$"
                            type: "string"
                          encryptionSecretName:
                            description: "A Secret whose entry key has at least 32\
                              \ random bytes: all is encrypted with it. Keep a copy\
                              \ outside of Kubernetes; nothing can be restored without\
                              \ it."
                            maxLength: 253
                            pattern: "^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$"
                            type: "string"
                          s3:
                            description: "A bucket of AWS, or of any server that speaks\
                              \ S3."
                            properties:
                              bucket:
                                description: "Its name, without s3://. It has to exist."
                                maxLength: 63
                                minLength: 3
                                pattern: "^[-_.A-Za-z0-9]+$"
                                type: "string"
                              caSecretName:
                                description: "A Secret whose ca.crt has signed the\
                                  \ endpoint's certificate. Default: the public authorities."
                                maxLength: 253
                                pattern: "^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$"
                                type: "string"
                              credentialsSecretName:
                                description: "A Secret with AWS_ACCESS_KEY_ID and\
                                  \ AWS_SECRET_ACCESS_KEY. Default: the identity of\
                                  \ the pod."
                                maxLength: 253
                                pattern: "^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$"
                                type: "string"
                              endpoint:
                                description: "Such as https://minio.storage.svc:9000.\
                                  \ Default: AWS."
                                maxLength: 253
                                pattern: "^https?://[^\\s,$]+$"
                                type: "string"
                              kmsKeyId:
                                description: "The key for aws:kms."
                                maxLength: 2048
                                type: "string"
                              pathStyle:
                                description: "Whether the bucket is named in the path\
                                  \ instead of the host. Default: true with an endpoint."
                                type: "boolean"
                              prefix:
                                description: "Each cluster writes below PREFIX/CLUSTER_ID,\
                                  \ so many can share one."
                                maxLength: 253
                                pattern: "^[-_./:=+A-Za-z0-9]*$"
                                type: "string"
                              region:
                                description: "Default: us-east-1."
                                maxLength: 63
                                type: "string"
                              serverSideEncryption:
                                description: "AES256 or aws:kms. Default: as the bucket\
                                  \ says."
                                maxLength: 16
                                pattern: "^(AES256|aws:kms)$"
                                type: "string"
                              serviceAccountName:
                                description: "A ServiceAccount of yours that has such\
                                  \ an identity."
                                maxLength: 253
                                pattern: "^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$"
                                type: "string"
                            type: "object"
                        type: "object"
                        x-kubernetes-validations:
                        - message: "name exactly one of s3.bucket and claimName"
                          rule: "has(self.s3) ? has(self.s3.bucket) && !has(self.claimName)\
                            \ : has(self.claimName)"
                    type: "object"
                    x-kubernetes-validations:
                    - message: "a StoreBackup knows where it lies: leave out storage,\
                        \ clusterId and file, or backup"
                      rule: "!has(self.backup) || !(has(self.storage) || has(self.clusterId)\
                        \ || has(self.file))"
                type: "object"
            required:
            - "cluster"
            type: "object"
            x-kubernetes-validations:
            - message: "name exactly one thing to do, moveLeader, restart, replaceMember,\
                \ recoverQuorum, restore or finishImport, with {} where it needs no\
                \ settings, such as restart: {}"
              rule: "[has(self.moveLeader), has(self.restart), has(self.replaceMember),\
                \ has(self.recoverQuorum), has(self.restore), has(self.finishImport)].exists_one(named,\
                \ named)"
            - message: "a StoreTask is carried out once and can't be changed: delete\
                \ it and create another one"
              rule: "self == oldSelf"
          status:
            properties:
              act:
                description: "What is asked for, in a few words."
                maxLength: 640
                type: "string"
              begun:
                description: "What was so when it began: so it is told what is done\
                  \ already."
                properties:
                  at:
                    description: "When it began."
                    maxLength: 32
                    type: "string"
                  memberId:
                    description: "The id of the member that it is about; for a restore,\
                      \ of the cluster."
                    maxLength: 16
                    type: "string"
                  pods:
                    additionalProperties:
                      type: "string"
                    description: "The pods that are to be made anew, each with its\
                      \ UID."
                    type: "object"
                  term:
                    description: "The Raft term in which the lead was to move."
                    type: "integer"
                type: "object"
              conditions:
                description: "Finished and Succeeded, for kubectl wait."
                items:
                  properties:
                    lastTransitionTime:
                      description: "When status last changed."
                      maxLength: 32
                      type: "string"
                    message:
                      description: "What is so, and what to do about it."
                      maxLength: 1024
                      type: "string"
                    observedGeneration:
                      description: "The metadata.generation that this condition speaks\
                        \ of."
                      type: "integer"
                    reason:
                      description: "One word why."
                      maxLength: 64
                      type: "string"
                    status:
                      description: "True, False or Unknown."
                      maxLength: 7
                      type: "string"
                    type:
                      description: "The question, such as Available."
                      maxLength: 64
                      minLength: 1
                      type: "string"
                  required:
                  - "type"
                  type: "object"
                maxItems: 4
                type: "array"
                x-kubernetes-list-map-keys:
                - "type"
                x-kubernetes-list-type: "map"
              endedAt:
                description: "When it was over."
                maxLength: 32
                type: "string"
              message:
                description: "What came of it, what it waits for, or what to do instead."
                maxLength: 1024
                type: "string"
              observedGeneration:
                description: "The metadata.generation that this status speaks of."
                type: "integer"
              phase:
                description: "Waiting: nothing was done yet. Running: it was begun.\
                  \ Succeeded. Rejected: nothing was done, and nothing will be. Failed:\
                  \ it was begun and not brought to its end."
                enum:
                - "Failed"
                - "Rejected"
                - "Running"
                - "Succeeded"
                - "Waiting"
                type: "string"
            type: "object"
        required:
        - "spec"
        type: "object"
    served: true
    storage: true
    subresources:
      status: {}
