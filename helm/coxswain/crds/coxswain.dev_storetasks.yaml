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
                description: "Name of the target StoreCluster, in the same namespace."
                maxLength: 40
                minLength: 1
                pattern: "^[a-z]([-a-z0-9]*[a-z0-9])?$"
                type: "string"
              clusterId:
                description: "The status.clusterId of the cluster that the task is\
                  \ meant for, in quotes. The operator rejects the task if the cluster\
                  \ has another ID. While the cluster has none, give the StoreCluster's\
                  \ UID. Required for restore, recoverQuorum, giveUpSite and a forced\
                  \ promote. Default: any cluster with this name."
                maxLength: 36
                pattern: "^([0-9a-f]{1,16}|[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12})$"
                type: "string"
              deadlineSeconds:
                description: "Time limit in seconds, counted from the task's creation.\
                  \ The operator starts no further step after it. Default: 600, or\
                  \ one day for a restore."
                maximum: 86400.0
                minimum: 1.0
                type: "integer"
              endTurn:
                description: "Ends the turn of a site whose operator is down. Make\
                  \ sure first that no node is drained there, because its PodDisruptionBudget\
                  \ may still allow an eviction."
                properties:
                  site:
                    description: "Name of the site."
                    maxLength: 63
                    pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?$"
                    type: "string"
                required:
                - "site"
                type: "object"
              fence:
                description: "If both clusters of a pair are primaries, makes this\
                  \ one reject writes. The other one does not receive its data."
                properties:
                  clusterId:
                    description: "The cluster's status.clusterId, so that the task\
                      \ has no effect in the other site."
                    maxLength: 16
                    minLength: 1
                    type: "string"
                required:
                - "clusterId"
                type: "object"
              finishImport:
                description: "Switches over from the etcd in spec.import: etcd stops\
                  \ accepting writes, and this cluster starts accepting them."
                properties:
                  allowFewerMembers:
                    description: "Whether to switch over before all members have joined.\
                      \ Default: false."
                    type: "boolean"
                type: "object"
              giveUpSite:
                description: "Removes the members of a permanently lost site, and\
                  \ stops trusting its CAs. The other sites must have a quorum."
                properties:
                  site:
                    description: "Name of the site."
                    maxLength: 63
                    pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?$"
                    type: "string"
                required:
                - "site"
                type: "object"
              moveLeader:
                description: "Transfers leadership to another member."
                properties:
                  to:
                    description: "The member to transfer leadership to, such as config-1.\
                      \ Default: the voter with the most up-to-date Raft log."
                    maxLength: 64
                    minLength: 1
                    type: "string"
                type: "object"
              promote:
                description: "Makes this standby the primary, and the primary its\
                  \ standby. No write is lost unless force is set."
                properties:
                  acceptDifferences:
                    description: "Whether to switch over although this cluster's spec\
                      \ differs from the primary's users or limits. Users that it\
                      \ lacks are kept. Default: false."
                    type: "boolean"
                  force:
                    description: "Whether to promote without the primary. Its writes\
                      \ that were not replicated are lost. Default: false."
                    type: "boolean"
                  unfence:
                    description: "With force: whether to promote this cluster although\
                      \ it is fenced. All writes of its successor are lost. Default:\
                      \ false."
                    type: "boolean"
                type: "object"
              recoverQuorum:
                description: "Recovers from permanent quorum loss by restarting one\
                  \ survivor as a single-member cluster. Writes that only the other\
                  \ members had are lost."
                properties:
                  abandonSites:
                    description: "With spec.site: the names of all other sites, to\
                      \ confirm that their members are stopped permanently. If they\
                      \ are only cut off, the recovery creates a second cluster."
                    items:
                      maxLength: 63
                      type: "string"
                    maxItems: 16
                    type: "array"
                  survivor:
                    description: "The member to recover from, such as config-1. Default:\
                      \ the member with the most up-to-date Raft log."
                    maxLength: 64
                    minLength: 1
                    type: "string"
                type: "object"
              replaceMember:
                description: "Deletes one member's data and replaces it with a new\
                  \ member that replicates from the others. Also works if the member's\
                  \ node is permanently lost."
                properties:
                  member:
                    description: "The member to replace, such as config-1. Its volume\
                      \ is deleted."
                    maxLength: 64
                    minLength: 1
                    type: "string"
                required:
                - "member"
                type: "object"
              restart:
                description: "Performs a rolling restart, with the leader last. Unhealthy\
                  \ members restart first. Every other restart waits until all members\
                  \ are healthy."
                properties:
                  members:
                    description: "The members to restart, such as config-1. Default:\
                      \ all members."
                    items:
                      maxLength: 64
                      minLength: 1
                      type: "string"
                    maxItems: 9
                    minItems: 1
                    type: "array"
                type: "object"
              restore:
                description: "Stops all members and restores the cluster from a backup,\
                  \ or from before a failed entry. The previous data stays on the\
                  \ volumes."
                properties:
                  at:
                    description: "The point in time to restore to. Default: the named\
                      \ backup, or else the latest restorable time."
                    properties:
                      revision:
                        description: "Restores exactly this revision."
                        minimum: 1.0
                        type: "integer"
                      time:
                        description: "Restores the writes made up to this time, such\
                          \ as 2026-12-25T04:00:00Z."
                        maxLength: 40
                        type: "string"
                    type: "object"
                    x-kubernetes-validations:
                    - message: "set exactly one of time and revision"
                      rule: "has(self.time) != has(self.revision)"
                    - message: "time must be a date and a time with a time zone, such\
                        \ as 2026-12-25T04:00:00Z or 2026-12-25 05:00 +01:00"
                      rule: "!has(self.time) || self.time.matches('^[0-9]{4}-[0-9]{2}-[0-9]{2}[Tt\
                        \ ][0-9:.]{5,} ?([Zz]|UTC|[-+][0-9]{2}(:?[0-9]{2})?)$')"
                  bumpRevision:
                    description: "Amount to add to the restored revision. Earlier\
                      \ revisions are marked compacted, so that no client sees a revision\
                      \ twice. 0 keeps revisions and history. Default: 1000000000."
                    maximum: 1.0E15
                    minimum: 0.0
                    type: "integer"
                  from:
                    description: "The backups to restore from. Default: the storage\
                      \ in spec.backup."
                    properties:
                      backup:
                        description: "Name of a StoreBackup in this namespace."
                        maxLength: 253
                        pattern: "^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$"
                        type: "string"
                      clusterId:
                        description: "ID of the source cluster. Required if the storage\
                          \ holds backups of several clusters; the status then lists\
                          \ them. If the ID has several histories, append the number\
                          \ of one, such as .2. Default in a StoreTask: the current\
                          \ cluster's ID."
                        maxLength: 23
                        pattern: "^[0-9a-f]{1,16}([.][1-9][0-9]{0,5})?$"
                        type: "string"
                      failedEntry:
                        description: "Restores the first member's own data, up to\
                          \ the Raft log entry at which the members exit with APPLY_FAILED.\
                          \ Needs no backup. Only in a StoreTask."
                        properties:
                          index:
                            description: "Index of the entry. It and all later entries\
                              \ are discarded."
                            minimum: 1.0
                            type: "integer"
                          term:
                            description: "Term of the entry."
                            minimum: 1.0
                            type: "integer"
                        required:
                        - "index"
                        - "term"
                        type: "object"
                      file:
                        description: "Path of a file written by etcdctl snapshot save,\
                          \ relative to the storage prefix."
                        maxLength: 253
                        pattern: "^[-_./:=+A-Za-z0-9]*$"
                        type: "string"
                      storage:
                        description: "The backup storage, as in spec.backup.storage\
                          \ of the source cluster. Cannot be combined with backup."
                        properties:
                          azure:
                            description: "A container in Azure Blob Storage. Set one\
                              \ of s3, azure and claimName."
                            properties:
                              account:
                                description: "Name of the storage account, without\
                                  \ .blob.core.windows.net."
                                maxLength: 24
                                minLength: 3
                                pattern: "^[a-z0-9]+$"
                                type: "string"
                              caSecretName:
                                description: "A Secret whose ca.crt is the CA of the\
                                  \ endpoint's certificate. Default: the public CAs."
                                maxLength: 253
                                pattern: "^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$"
                                type: "string"
                              container:
                                description: "Name of an existing container."
                                maxLength: 63
                                minLength: 3
                                pattern: "^[a-z0-9][-a-z0-9]*$"
                                type: "string"
                              credentialsSecretName:
                                description: "A Secret with either AZURE_STORAGE_KEY\
                                  \ or AZURE_STORAGE_SAS_TOKEN. Default: the workload\
                                  \ identity of serviceAccountName."
                                maxLength: 253
                                pattern: "^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$"
                                type: "string"
                              endpoint:
                                description: "URL of the account's Blob service, without\
                                  \ a SAS. Default: https://ACCOUNT.blob.core.windows.net."
                                maxLength: 253
                                pattern: "^https?://[^\\s,$?]+$"
                                type: "string"
                              prefix:
                                description: "Prefix of the blobs' names. Each cluster\
                                  \ writes under PREFIX/CLUSTER_ID, so clusters can\
                                  \ share a prefix."
                                maxLength: 253
                                pattern: "^[-_./:=+A-Za-z0-9]*$"
                                type: "string"
                              serviceAccountName:
                                description: "An existing ServiceAccount whose workload\
                                  \ identity has access to the container."
                                maxLength: 253
                                pattern: "^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$"
                                type: "string"
                            type: "object"
                          claimName:
                            description: "An existing PersistentVolumeClaim in this\
                              \ namespace. Set one of s3, azure and claimName."
                            maxLength: 253
                            pattern: "^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$"
                            type: "string"
                          encryptionSecretName:
                            description: "A Secret whose entry named key holds at\
                              \ least 32 random bytes. Backups are encrypted with\
                              \ this key and cannot be restored without it, so keep\
                              \ a copy outside Kubernetes."
                            maxLength: 253
                            pattern: "^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$"
                            type: "string"
                          s3:
                            description: "A bucket in AWS S3 or an S3-compatible service.\
                              \ Set one of s3, azure and claimName."
                            properties:
                              bucket:
                                description: "Name of an existing bucket, without\
                                  \ s3://."
                                maxLength: 63
                                minLength: 3
                                pattern: "^[-_.A-Za-z0-9]+$"
                                type: "string"
                              caSecretName:
                                description: "A Secret whose ca.crt is the CA of the\
                                  \ endpoint's certificate. Default: the public CAs."
                                maxLength: 253
                                pattern: "^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$"
                                type: "string"
                              credentialsSecretName:
                                description: "A Secret with AWS_ACCESS_KEY_ID and\
                                  \ AWS_SECRET_ACCESS_KEY. Default: the pod's workload\
                                  \ identity."
                                maxLength: 253
                                pattern: "^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$"
                                type: "string"
                              endpoint:
                                description: "URL of the S3 service, such as https://minio.storage.svc:9000.\
                                  \ Default: AWS S3."
                                maxLength: 253
                                pattern: "^https?://[^\\s,$]+$"
                                type: "string"
                              kmsKeyId:
                                description: "ID of the KMS key to use with aws:kms."
                                maxLength: 2048
                                type: "string"
                              pathStyle:
                                description: "Whether to use path-style addressing,\
                                  \ with the bucket in the path instead of the host\
                                  \ name. Default: true if endpoint is set."
                                type: "boolean"
                              prefix:
                                description: "Key prefix in the bucket. Each cluster\
                                  \ writes under PREFIX/CLUSTER_ID, so clusters can\
                                  \ share a prefix."
                                maxLength: 253
                                pattern: "^[-_./:=+A-Za-z0-9]*$"
                                type: "string"
                              region:
                                description: "Region. Default: AWS_REGION or us-east-1."
                                maxLength: 63
                                type: "string"
                              serverSideEncryption:
                                description: "Server-side encryption: AES256 or aws:kms.\
                                  \ Default: the bucket's setting."
                                maxLength: 16
                                pattern: "^(AES256|aws:kms)$"
                                type: "string"
                              serviceAccountName:
                                description: "An existing ServiceAccount whose workload\
                                  \ identity has access to the bucket."
                                maxLength: 253
                                pattern: "^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$"
                                type: "string"
                            type: "object"
                        type: "object"
                        x-kubernetes-validations:
                        - message: "set exactly one of s3.bucket, azure (with account\
                            \ and container) and claimName"
                          rule: "[has(self.s3), has(self.azure), has(self.claimName)].exists_one(set,\
                            \ set) && (!has(self.s3) || has(self.s3.bucket)) && (!has(self.azure)\
                            \ || has(self.azure.account) && has(self.azure.container))"
                    type: "object"
                    x-kubernetes-validations:
                    - message: "backup cannot be combined with storage, clusterId\
                        \ or file, because a StoreBackup records its own location"
                      rule: "!has(self.backup) || !(has(self.storage) || has(self.clusterId)\
                        \ || has(self.file))"
                    - message: "failedEntry restores a member's own data, so it cannot\
                        \ be combined with backup, storage, clusterId or file"
                      rule: "!has(self.failedEntry) || !(has(self.backup) || has(self.storage)\
                        \ || has(self.clusterId) || has(self.file))"
                  ifAvailable:
                    description: "Starts a new cluster empty if spec.backup's storage\
                      \ has no backup of this namespace and name, and restores the\
                      \ latest one otherwise. The cluster waits if the storage cannot\
                      \ be read, has several such histories, or is still being written\
                      \ to. A StoreTask always restores. Default: false."
                    type: "boolean"
                  usersFromBackup:
                    description: "Whether to restore the backup's users, passwords,\
                      \ roles and authentication setting, including access that was\
                      \ revoked since. The operator then applies spec.auth. Default:\
                      \ false, which keeps those of the running cluster, or revokes\
                      \ all roles if no cluster runs."
                    type: "boolean"
                type: "object"
                x-kubernetes-validations:
                - message: "ifAvailable restores the latest backup in the storage\
                    \ of spec.backup; remove it, or remove from and at"
                  rule: "!has(self.ifAvailable) || !self.ifAvailable || !(has(self.from)\
                    \ || has(self.at))"
              revoke:
                description: "Revokes the client certificates and generated passwords\
                  \ of a leaked Secret, and replaces them. Its clients are disconnected\
                  \ until they load the new contents."
                properties:
                  secretName:
                    description: "The Secret: NAME-user-USER, NAME-root or NAME-client-tls."
                    maxLength: 253
                    pattern: "^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$"
                    type: "string"
                required:
                - "secretName"
                type: "object"
              takeOwnership:
                description: "Makes this site the owner, whose spec sets the users,\
                  \ limits, timing, quota and backups of all sites."
                properties:
                  acceptDifferences:
                    description: "Whether to go ahead although this site's auth, timing,\
                      \ store or backup settings differ from the last owner's. Users\
                      \ that this site's spec lacks are deleted. Default: false."
                    type: "boolean"
                type: "object"
            required:
            - "cluster"
            type: "object"
            x-kubernetes-validations:
            - message: "set exactly one of moveLeader, restart, replaceMember, recoverQuorum,\
                \ restore, finishImport, promote, fence, revoke, giveUpSite, takeOwnership\
                \ and endTurn; use {} if it needs no settings, such as restart: {}"
              rule: "[has(self.moveLeader), has(self.restart), has(self.replaceMember),\
                \ has(self.recoverQuorum), has(self.restore), has(self.finishImport),\
                \ has(self.promote), has(self.giveUpSite), has(self.takeOwnership),\
                \ has(self.endTurn), has(self.fence), has(self.revoke)].exists_one(named,\
                \ named)"
            - message: "the spec of a StoreTask is immutable: delete the task and\
                \ create a new one"
              rule: "self == oldSelf"
          status:
            properties:
              act:
                description: "Summary of the requested operation."
                maxLength: 640
                type: "string"
              begun:
                description: "The cluster's state when the task started. The operator\
                  \ uses it to tell which steps are complete."
                properties:
                  at:
                    description: "When the task started."
                    maxLength: 32
                    type: "string"
                  memberId:
                    description: "ID of the affected member, or of the cluster for\
                      \ a restore."
                    maxLength: 16
                    type: "string"
                  pods:
                    additionalProperties:
                      type: "string"
                    description: "Names and UIDs of the pods to recreate."
                    type: "object"
                  promotionIndex:
                    description: "Raft index of the cluster's previous promotion,\
                      \ or 0."
                    type: "integer"
                  term:
                    description: "The Raft term in which the leader transfer started."
                    type: "integer"
                type: "object"
              conditions:
                description: "The Finished and Succeeded conditions, for kubectl wait."
                items:
                  properties:
                    lastTransitionTime:
                      description: "When the status last changed."
                      maxLength: 32
                      type: "string"
                    message:
                      description: "What happened and what to do about it."
                      maxLength: 1024
                      type: "string"
                    observedGeneration:
                      description: "The metadata.generation that this condition is\
                        \ based on."
                      type: "integer"
                    reason:
                      description: "Machine-readable reason for the status."
                      maxLength: 64
                      type: "string"
                    status:
                      description: "True, False or Unknown."
                      maxLength: 7
                      type: "string"
                    type:
                      description: "Condition type, such as Available."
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
                description: "When the task finished."
                maxLength: 32
                type: "string"
              message:
                description: "The result, what the task is waiting for, or what to\
                  \ do instead."
                maxLength: 1024
                type: "string"
              observedGeneration:
                description: "The metadata.generation that this status is based on."
                type: "integer"
              phase:
                description: "Waiting: the task has not started. Running: it is in\
                  \ progress. Succeeded: it is complete. Rejected: it was not started\
                  \ and will not be. Failed: it started but did not complete."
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
