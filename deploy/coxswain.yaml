# Source: coxswain/crds/coxswain.dev_storeclusters.yaml
---
apiVersion: "apiextensions.k8s.io/v1"
kind: "CustomResourceDefinition"
metadata:
  annotations:
    helm.sh/resource-policy: "keep"
  name: "storeclusters.coxswain.dev"
spec:
  group: "coxswain.dev"
  names:
    kind: "StoreCluster"
    categories:
    - "all"
    plural: "storeclusters"
    shortNames:
    - "stc"
    singular: "storecluster"
  scope: "Namespaced"
  versions:
  - additionalPrinterColumns:
    - jsonPath: ".status.ready"
      name: "Ready"
      priority: 0
      type: "string"
    - jsonPath: ".status.leader.name"
      name: "Leader"
      priority: 0
      type: "string"
    - jsonPath: ".status.timing.heartbeatMillis"
      name: "Heartbeat"
      priority: 0
      type: "integer"
    - jsonPath: ".status.timing.electionMillis"
      name: "Election"
      priority: 0
      type: "integer"
    - jsonPath: ".status.conditions[?(@.type==\"Available\")].status"
      name: "Available"
      priority: 0
      type: "string"
    - jsonPath: ".status.conditions[?(@.type==\"Progressing\")].reason"
      name: "Status"
      priority: 0
      type: "string"
    - jsonPath: ".metadata.creationTimestamp"
      name: "Age"
      priority: 0
      type: "date"
    - jsonPath: ".status.timing.rtt.p99Micros"
      name: "RTT-p99"
      priority: 1
      type: "integer"
    - jsonPath: ".status.version.current"
      name: "Version"
      priority: 1
      type: "string"
    - jsonPath: ".status.leader.term"
      name: "Term"
      priority: 1
      type: "integer"
    name: "v1alpha1"
    schema:
      openAPIV3Schema:
        properties:
          spec:
            properties:
              auth:
                description: "Users and what each may read and write; {} is enough\
                  \ for root. Needs tls. Without it, every client with the certificate\
                  \ can read and write everything."
                properties:
                  enabled:
                    default: true
                    description: "Whether everybody needs a user. false: users and\
                      \ their Secrets are made, and nobody is refused yet. Default:\
                      \ true."
                    type: "boolean"
                  users:
                    description: "The users, each with a Secret NAME-user-USER to\
                      \ mount. One that is no longer listed is removed at once, with\
                      \ its Secret. The Secret NAME-root is for administrators."
                    items:
                      properties:
                        login:
                          default: "Certificate"
                          description: "How it logs in. Certificate: the one in its\
                            \ Secret names it, and clients need nothing else. Password:\
                            \ for clients that log in, and for JSON over HTTP; the\
                            \ Secret has username and password as well."
                          enum:
                          - "Certificate"
                          - "Password"
                          type: "string"
                        name:
                          description: "Its name."
                          maxLength: 40
                          minLength: 1
                          pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?$"
                          type: "string"
                        permissions:
                          description: "Which keys it may read and write. Default:\
                            \ none."
                          items:
                            properties:
                              access:
                                default: "ReadWrite"
                                description: "What may be done with them. Default:\
                                  \ ReadWrite."
                                enum:
                                - "Read"
                                - "ReadWrite"
                                - "Write"
                                type: "string"
                              key:
                                description: "This key alone."
                                maxLength: 1024
                                minLength: 1
                                type: "string"
                              prefix:
                                description: "All keys that begin with this; '' means\
                                  \ all keys."
                                maxLength: 1024
                                type: "string"
                            type: "object"
                            x-kubernetes-validations:
                            - message: "a permission names either a prefix or a key:\
                                \ prefix: app/ for all keys that begin with it, prefix:\
                                \ '' for all keys, key: leader for that one"
                              rule: "has(self.prefix) != has(self.key)"
                          maxItems: 32
                          type: "array"
                        root:
                          description: "Whether it may do everything, as holders of\
                            \ etcd's role root may."
                          type: "boolean"
                      required:
                      - "name"
                      type: "object"
                      x-kubernetes-validations:
                      - fieldPath: ".name"
                        message: "root is always there, and its Secret is NAME-root:\
                          \ choose another name, and set root: true for a user who\
                          \ may do everything"
                        rule: "self.name != 'root'"
                    maxItems: 64
                    type: "array"
                    x-kubernetes-list-map-keys:
                    - "name"
                    x-kubernetes-list-type: "map"
                type: "object"
              backup:
                description: "Snapshots on a schedule, and every change within seconds.\
                  \ Applied live; no member restarts."
                properties:
                  paused:
                    description: "Stops the schedule, the shipping and the retention.\
                      \ A StoreBackup is still carried out."
                    type: "boolean"
                  pointInTime:
                    description: "Whether changes are shipped every few seconds, so\
                      \ that any moment can be restored. Default: true."
                    type: "boolean"
                  retention:
                    description: "Default: the last 28 snapshots. The newest always\
                      \ stays."
                    properties:
                      age:
                        description: "How far back can be restored, such as 36h or\
                          \ 14d."
                        maxLength: 6
                        pattern: "^[1-9][0-9]{0,4}[hd]$"
                        type: "string"
                      count:
                        description: "How many snapshots stay."
                        maximum: 1000.0
                        minimum: 1.0
                        type: "integer"
                    type: "object"
                  schedule:
                    description: "When snapshots are taken: five fields as in cron,\
                      \ in UTC. The first is taken at once. Default: 0 */6 * * *."
                    maxLength: 128
                    pattern: "^(@(hourly|daily|weekly|monthly)|[-*/,0-9A-Za-z]+( [-*/,0-9A-Za-z]+){4})$"
                    type: "string"
                  storage:
                    description: "Where they lie. Nothing there is removed when the\
                      \ cluster is deleted."
                    properties:
                      claimName:
                        description: "Instead: a PersistentVolumeClaim of yours in\
                          \ this namespace."
                        maxLength: 253
                        pattern: "^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$"
                        type: "string"
                      encryptionSecretName:
                        description: "A Secret whose entry key has at least 32 random\
                          \ bytes: all is encrypted with it. Keep a copy outside of\
                          \ Kubernetes; nothing can be restored without it."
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
                            description: "A Secret whose ca.crt has signed the endpoint's\
                              \ certificate. Default: the public authorities."
                            maxLength: 253
                            pattern: "^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$"
                            type: "string"
                          credentialsSecretName:
                            description: "A Secret with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.\
                              \ Default: the identity of the pod."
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
                required:
                - "storage"
                type: "object"
              clientService:
                description: "The Service that clients connect to. Applied live."
                properties:
                  annotations:
                    additionalProperties:
                      type: "string"
                    description: "More annotations, such as those that load balancers\
                      \ read."
                    type: "object"
                  ipFamilies:
                    description: "IPv4, IPv6 or both. Default: as Kubernetes is set\
                      \ up."
                    items:
                      maxLength: 4
                      pattern: "^IPv[46]$"
                      type: "string"
                    maxItems: 2
                    type: "array"
                  ipFamilyPolicy:
                    description: "SingleStack, PreferDualStack or RequireDualStack.\
                      \ Default: as Kubernetes is set up."
                    maxLength: 16
                    pattern: "^(SingleStack|PreferDualStack|RequireDualStack)$"
                    type: "string"
                  type:
                    description: "ClusterIP: reached from within Kubernetes. NodePort,\
                      \ LoadBalancer: from outside, too; whoever can connect can read\
                      \ and write everything. Default: ClusterIP."
                    maxLength: 16
                    pattern: "^(ClusterIP|NodePort|LoadBalancer)$"
                    type: "string"
                type: "object"
              image:
                description: "Where the store's container image comes from. A change\
                  \ restarts one member after the other."
                properties:
                  digest:
                    description: "Instead of a tag: the exact image."
                    maxLength: 71
                    pattern: "^sha256:[0-9a-f]{64}$"
                    type: "string"
                  pullPolicy:
                    description: "Default: IfNotPresent."
                    enum:
                    - "Always"
                    - "IfNotPresent"
                    - "Never"
                    type: "string"
                  pullSecrets:
                    description: "Secrets in the cluster's namespace that hold registry\
                      \ credentials."
                    items:
                      properties:
                        name:
                          description: "The Secret's name."
                          maxLength: 253
                          minLength: 1
                          type: "string"
                      required:
                      - "name"
                      type: "object"
                    maxItems: 10
                    type: "array"
                  repository:
                    description: "Registry and name without a tag. Default: the operator's\
                      \ own setting (coxswain/store-node)."
                    maxLength: 255
                    minLength: 1
                    type: "string"
                  tag:
                    description: "Default: the cluster's version."
                    maxLength: 128
                    pattern: "^[A-Za-z0-9_][A-Za-z0-9._-]*$"
                    type: "string"
                type: "object"
                x-kubernetes-validations:
                - message: "set image.tag or image.digest, not both: they could name\
                    \ different images"
                  rule: "!(has(self.tag) && has(self.digest))"
              import:
                description: "The running etcd that a new cluster follows, until a\
                  \ StoreTask with finishImport switches over."
                properties:
                  credentialsSecretName:
                    description: "A Secret with those of ca.crt, tls.crt, tls.key,\
                      \ username and password that it takes to be root there."
                    maxLength: 253
                    pattern: "^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$"
                    type: "string"
                  endpoints:
                    description: "Its client URLs. Name the members themselves: a\
                      \ Service drops them while they are fenced."
                    items:
                      maxLength: 253
                      pattern: "^https?://[^\\s,$]+$"
                      type: "string"
                    maxItems: 16
                    minItems: 1
                    type: "array"
                  learner:
                    description: "Follows as a member of etcd 3.6 or 3.7 instead of\
                      \ as its client, so that users may change meanwhile. Experimental."
                    properties:
                      peerURL:
                        description: "Has to lead to port 2380 of the Service NAME-import.\
                          \ Default: its name in this Kubernetes."
                        maxLength: 253
                        pattern: "^https?://[^\\s,$]+$"
                        type: "string"
                      secretName:
                        description: "A Secret with ca.crt, tls.crt and tls.key, if\
                          \ etcd's peers use TLS."
                        maxLength: 253
                        pattern: "^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$"
                        type: "string"
                    type: "object"
                required:
                - "endpoints"
                type: "object"
                x-kubernetes-validations:
                - message: "learner can't be added or removed during an import: delete\
                    \ the StoreCluster and its volumes, and create it again"
                  rule: "has(self.learner) == has(oldSelf.learner)"
              leadership:
                description: "Where the leader should be. Applied live."
                properties:
                  avoid:
                    description: "Members (config-2), nodes or zones that should lead\
                      \ only if nobody else can."
                    items:
                      maxLength: 253
                      minLength: 1
                      type: "string"
                    maxItems: 50
                    type: "array"
                  preferredZones:
                    description: "Zones whose members should lead, such as those that\
                      \ most clients are in."
                    items:
                      maxLength: 63
                      minLength: 1
                      type: "string"
                    maxItems: 20
                    type: "array"
                type: "object"
              networkPolicy:
                description: "A NetworkPolicy that lets only the named clients, the\
                  \ members and the operator reach the members. Without one, every\
                  \ pod in Kubernetes can read and write everything. Applied live."
                properties:
                  clients:
                    description: "Who may connect to port 2379, as below from in a\
                      \ NetworkPolicy; that includes whoever reads metrics. Default:\
                      \ every pod of the cluster's own namespace. The members and\
                      \ the operator always may."
                    items:
                      type: "object"
                      x-kubernetes-preserve-unknown-fields: true
                    maxItems: 100
                    type: "array"
                  enabled:
                    default: true
                    description: "Whether there is one. Default: true, once networkPolicy\
                      \ is set."
                    type: "boolean"
                type: "object"
              paused:
                description: "Stops every change by the operator, not its observation:\
                  \ status stays current."
                type: "boolean"
              pod:
                description: "The members' pods. A change restarts one member after\
                  \ the other."
                properties:
                  affinity:
                    description: "Which nodes and neighbours the members want, as\
                      \ in a pod."
                    type: "object"
                    x-kubernetes-preserve-unknown-fields: true
                  annotations:
                    additionalProperties:
                      type: "string"
                    description: "More annotations. Those that the operator sets itself\
                      \ can't be changed."
                    type: "object"
                  env:
                    description: "More environment variables of the store container,\
                      \ such as JAVA_TOOL_OPTIONS."
                    items:
                      properties:
                        name:
                          description: "Its name."
                          maxLength: 253
                          minLength: 1
                          type: "string"
                        value:
                          description: "Its value."
                          maxLength: 32768
                          type: "string"
                        valueFrom:
                          description: "Where its value stands instead, as in a pod."
                          type: "object"
                          x-kubernetes-preserve-unknown-fields: true
                      required:
                      - "name"
                      type: "object"
                      x-kubernetes-validations:
                      - message: "env can't set POD_NAME or variables that begin with\
                          \ ETCD_, but for ETCD_LOG_LEVEL and ETCD_METRICS: the operator\
                          \ starts the members itself; the store's settings are in\
                          \ spec.store and spec.timing"
                        rule: "self.name in ['ETCD_LOG_LEVEL', 'ETCD_METRICS'] ||\
                          \ self.name != 'POD_NAME' && !self.name.startsWith('ETCD_')"
                    maxItems: 100
                    type: "array"
                    x-kubernetes-list-map-keys:
                    - "name"
                    x-kubernetes-list-type: "map"
                  labels:
                    additionalProperties:
                      type: "string"
                    description: "More labels. Those that the operator sets itself\
                      \ can't be changed."
                    type: "object"
                  nodeSelector:
                    additionalProperties:
                      type: "string"
                    description: "Labels that a node must have."
                    type: "object"
                  priorityClassName:
                    description: "Which pods have to make room for the members."
                    maxLength: 253
                    type: "string"
                  resources:
                    description: "CPU and memory of the store container. What is left\
                      \ out is 100m and 384Mi requested, and a limit of 768Mi, or\
                      \ more where more is requested."
                    properties:
                      limits:
                        description: "What the container may use at most."
                        properties:
                          cpu:
                            anyOf:
                            - type: "integer"
                            - type: "string"
                            description: "Cores, such as 500m, '0.5' or 2."
                            x-kubernetes-int-or-string: true
                          memory:
                            anyOf:
                            - type: "integer"
                            - type: "string"
                            description: "Bytes, such as 512Mi or 1.5Gi."
                            x-kubernetes-int-or-string: true
                        type: "object"
                        x-kubernetes-validations:
                        - message: "cpu must be a quantity such as 2, 0.5 or 500m;\
                            \ remove the field to ask for nothing"
                          rule: "!has(self.cpu) || (type(self.cpu) == int ? self.cpu\
                            \ >= 0 : isQuantity(self.cpu) && !quantity(self.cpu).isLessThan(quantity('0')))"
                        - message: "memory must be a quantity such as 512Mi, 1.5Gi\
                            \ or 1G; remove the field to ask for nothing"
                          rule: "!has(self.memory) || (type(self.memory) == int ?\
                            \ self.memory >= 0 : isQuantity(self.memory) && !quantity(self.memory).isLessThan(quantity('0')))"
                      requests:
                        description: "What the scheduler reserves."
                        properties:
                          cpu:
                            anyOf:
                            - type: "integer"
                            - type: "string"
                            description: "Cores, such as 500m, '0.5' or 2."
                            x-kubernetes-int-or-string: true
                          memory:
                            anyOf:
                            - type: "integer"
                            - type: "string"
                            description: "Bytes, such as 512Mi or 1.5Gi."
                            x-kubernetes-int-or-string: true
                        type: "object"
                        x-kubernetes-validations:
                        - message: "cpu must be a quantity such as 2, 0.5 or 500m;\
                            \ remove the field to ask for nothing"
                          rule: "!has(self.cpu) || (type(self.cpu) == int ? self.cpu\
                            \ >= 0 : isQuantity(self.cpu) && !quantity(self.cpu).isLessThan(quantity('0')))"
                        - message: "memory must be a quantity such as 512Mi, 1.5Gi\
                            \ or 1G; remove the field to ask for nothing"
                          rule: "!has(self.memory) || (type(self.memory) == int ?\
                            \ self.memory >= 0 : isQuantity(self.memory) && !quantity(self.memory).isLessThan(quantity('0')))"
                    type: "object"
                    x-kubernetes-validations:
                    - message: "resources.requests must not be above resources.limits:\
                        \ lower the request or raise the limit"
                      rule: "!has(self.requests) || !has(self.limits) || ((!has(self.requests.cpu)\
                        \ || !has(self.limits.cpu) || !(type(self.requests.cpu) ==\
                        \ int || isQuantity(self.requests.cpu)) || !(type(self.limits.cpu)\
                        \ == int || isQuantity(self.limits.cpu)) || (type(self.requests.cpu)\
                        \ == int ? quantity('0').add(self.requests.cpu) : quantity(self.requests.cpu)).compareTo(type(self.limits.cpu)\
                        \ == int ? quantity('0').add(self.limits.cpu) : quantity(self.limits.cpu))\
                        \ <= 0) && (!has(self.requests.memory) || !has(self.limits.memory)\
                        \ || !(type(self.requests.memory) == int || isQuantity(self.requests.memory))\
                        \ || !(type(self.limits.memory) == int || isQuantity(self.limits.memory))\
                        \ || (type(self.requests.memory) == int ? quantity('0').add(self.requests.memory)\
                        \ : quantity(self.requests.memory)).compareTo(type(self.limits.memory)\
                        \ == int ? quantity('0').add(self.limits.memory) : quantity(self.limits.memory))\
                        \ <= 0))"
                    - message: "resources.limits.memory must be at least 256Mi: with\
                        \ less a member is killed as soon as it is used; remove the\
                        \ field for 768Mi"
                      rule: "!has(self.limits) || !has(self.limits.memory) || !(type(self.limits.memory)\
                        \ == int || isQuantity(self.limits.memory)) || !(type(self.limits.memory)\
                        \ == int ? quantity('0').add(self.limits.memory) : quantity(self.limits.memory)).isLessThan(quantity('256Mi'))"
                  tolerations:
                    description: "Taints of nodes that the members bear, as in a pod."
                    items:
                      type: "object"
                      x-kubernetes-preserve-unknown-fields: true
                    maxItems: 50
                    type: "array"
                  topologySpreadConstraints:
                    description: "How the members are spread, as in a pod. Default:\
                      \ over zones and over nodes, as well as possible. Without a\
                      \ labelSelector a constraint means the members of this cluster."
                    items:
                      type: "object"
                      x-kubernetes-preserve-unknown-fields: true
                    maxItems: 10
                    type: "array"
                type: "object"
              replicas:
                default: 3
                description: "How many members vote: 1, 3, 5, 7 or 9. Changed one\
                  \ member at a time; a new one joins as a learner and votes once\
                  \ it has caught up. 0 stops all members and keeps their volumes;\
                  \ any other number wakes them."
                maximum: 9.0
                minimum: 0.0
                type: "integer"
              restore:
                description: "The backup that a new cluster begins with. Of no meaning\
                  \ once it has."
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
              storage:
                description: "The volume of each member."
                properties:
                  adoptExisting:
                    description: "Whether the members start with the data that a deleted\
                      \ StoreCluster of this name has left on its volumes. Default:\
                      \ false; then such volumes stop the cluster from being created,\
                      \ and none is changed."
                    type: "boolean"
                  retention:
                    description: "What becomes of volumes that nobody uses any more."
                    properties:
                      whenDeleted:
                        default: "Retain"
                        description: "All volumes, when the StoreCluster is deleted.\
                          \ Retain keeps them, and the same file with adoptExisting\
                          \ brings the cluster back."
                        enum:
                        - "Delete"
                        - "Retain"
                        type: "string"
                      whenScaled:
                        default: "Delete"
                        description: "The volume of a member that replicas no longer\
                          \ asks for. Retain keeps it; delete it yourself before a\
                          \ member of that number joins again."
                        enum:
                        - "Delete"
                        - "Retain"
                        type: "string"
                    type: "object"
                  size:
                    anyOf:
                    - type: "integer"
                    - type: "string"
                    description: "Size of each member's volume, such as 8Gi. Volumes\
                      \ that can't grow, or are too large, are exchanged one after\
                      \ the other."
                    x-kubernetes-int-or-string: true
                  storageClassName:
                    description: "Default: the cluster's default storage class. Another\
                      \ one has the volumes exchanged, one after the other."
                    maxLength: 253
                    type: "string"
                required:
                - "size"
                type: "object"
                x-kubernetes-validations:
                - fieldPath: ".size"
                  message: "storage.size must be a quantity above 0, such as 8Gi,\
                    \ 1.5Gi or 500M"
                  rule: "type(self.size) == int ? self.size > 0 : isQuantity(self.size)\
                    \ && quantity(self.size).isGreaterThan(quantity('0'))"
              store:
                description: "Limits of the store itself."
                properties:
                  compaction:
                    description: "Compacts old revisions by itself. Applied live."
                    properties:
                      retention:
                        description: "How long old revisions can still be read and\
                          \ watched, such as 5m or 1h30m, before they are compacted.\
                          \ 0 keeps them until a client compacts, and the store fills\
                          \ up with them. Default: 5m."
                        maxLength: 20
                        pattern: "^(0|([1-9][0-9]{0,3}h)?([1-9][0-9]{0,4}m)?([1-9][0-9]{0,5}s)?)$"
                        type: "string"
                    type: "object"
                  quota:
                    anyOf:
                    - type: "integer"
                    - type: "string"
                    description: "How much data a member holds before it refuses writes\
                      \ with etcd's NOSPACE. Default: 40 % of storage.size, at most\
                      \ 8Gi; never more than half of it. Applied live."
                    x-kubernetes-int-or-string: true
                type: "object"
                x-kubernetes-validations:
                - fieldPath: ".quota"
                  message: "store.quota must be a quantity above 0, such as 2Gi, 1.5Gi\
                    \ or 500M"
                  rule: "!has(self.quota) || (type(self.quota) == int ? self.quota\
                    \ > 0 : isQuantity(self.quota) && quantity(self.quota).isGreaterThan(quantity('0')))"
              timing:
                description: "Heartbeat and election timeouts."
                properties:
                  electionMillis:
                    description: "Fixed only: milliseconds without a heartbeat after\
                      \ which a member stands for election; at least 5 times heartbeatMillis."
                    maximum: 50000.0
                    minimum: 50.0
                    type: "integer"
                  heartbeatMillis:
                    description: "Fixed only: milliseconds between the leader's heartbeats."
                    maximum: 10000.0
                    minimum: 10.0
                    type: "integer"
                  maxElectionMillis:
                    description: "The longest election timeout that Auto may choose."
                    maximum: 50000.0
                    minimum: 300.0
                    type: "integer"
                  minHeartbeatMillis:
                    description: "The shortest heartbeat interval that Auto may choose."
                    maximum: 10000.0
                    minimum: 20.0
                    type: "integer"
                  mode:
                    default: "Auto"
                    description: "Auto: the leader sets both from what is measured.\
                      \ Fixed: the two numbers below, applied live. Observe: nothing\
                      \ is changed; status.timing.recommended says what Auto would\
                      \ do."
                    enum:
                    - "Auto"
                    - "Fixed"
                    - "Observe"
                    type: "string"
                  profile:
                    description: "Standard (if absent): etcd's rule of ten round trips,\
                      \ and one needless election in 30 days. Fast: five round trips,\
                      \ heartbeats from 20 ms, and one a day."
                    enum:
                    - "Fast"
                    - "Standard"
                    type: "string"
                type: "object"
                x-kubernetes-validations:
                - message: "timing.mode Fixed needs both heartbeatMillis and electionMillis"
                  rule: "self.mode != 'Fixed' || (has(self.heartbeatMillis) && has(self.electionMillis))"
                - message: "heartbeatMillis and electionMillis belong to timing.mode\
                    \ Fixed: remove them, or set mode to Fixed"
                  rule: "self.mode == 'Fixed' || (!has(self.heartbeatMillis) && !has(self.electionMillis))"
                - message: "electionMillis must be at least 5 times heartbeatMillis,\
                    \ or one late heartbeat starts an election"
                  rule: "!has(self.heartbeatMillis) || !has(self.electionMillis) ||\
                    \ self.electionMillis >= 5 * self.heartbeatMillis"
                - message: "maxElectionMillis must be at least 5 times minHeartbeatMillis,\
                    \ or no timing fits between them"
                  rule: "!has(self.minHeartbeatMillis) || !has(self.maxElectionMillis)\
                    \ || self.maxElectionMillis >= 5 * self.minHeartbeatMillis"
              tls:
                description: "TLS for clients and between members; {} is enough. Clients\
                  \ then need the certificate in the Secret NAME-client-tls. Without\
                  \ it, whoever reaches port 2379 can read and write everything, and\
                  \ passwords travel in the clear."
                properties:
                  allowPlaintext:
                    description: "Whether members also take clients and peers without\
                      \ TLS, while a running cluster is changed over. Default: false."
                    type: "boolean"
                  authorityTrustDelay:
                    description: "How long a new certificate authority is trusted\
                      \ before it signs anything, such as 168h: whoever has a copy\
                      \ of ca.crt must have the new one by then. Default: 168h."
                    maxLength: 20
                    pattern: "^([1-9][0-9]{0,3}h)?([1-9][0-9]{0,4}m)?([1-9][0-9]{0,5}s)?$"
                    type: "string"
                  clientCASecretName:
                    description: "A Secret in this namespace whose ca.crt holds authorities\
                      \ that may sign for clients, beside the operator's own. The\
                      \ common name of a client's certificate is its user: whoever\
                      \ can have one signed for root is root."
                    maxLength: 253
                    pattern: "^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$"
                    type: "string"
                  hosts:
                    description: "More names or addresses under which clients reach\
                      \ the members, such as that of a load balancer. Those within\
                      \ Kubernetes are known."
                    items:
                      maxLength: 253
                      pattern: "^((\\*\\.)?([A-Za-z0-9]([-A-Za-z0-9]*[A-Za-z0-9])?\\\
                        .)*[A-Za-z]([-A-Za-z0-9]*[A-Za-z0-9])?|((25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])\\\
                        .){3}(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9]))$"
                      type: "string"
                    maxItems: 20
                    type: "array"
                  peer:
                    description: "Where the certificate comes from that members show\
                      \ to each other. Default: the operator signs it."
                    properties:
                      issuerRef:
                        description: "An issuer of cert-manager. The operator asks\
                          \ it for a certificate with the right names."
                        properties:
                          group:
                            description: "Its API group. Default: cert-manager.io."
                            maxLength: 253
                            type: "string"
                          kind:
                            description: "Issuer, ClusterIssuer, or the kind of an\
                              \ external issuer. Default: Issuer."
                            maxLength: 63
                            type: "string"
                          name:
                            description: "Its name."
                            maxLength: 253
                            pattern: "^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$"
                            type: "string"
                        required:
                        - "name"
                        type: "object"
                      secretName:
                        description: "A Secret in this namespace with tls.crt, tls.key\
                          \ and ca.crt, which you renew. The operator checks and copies\
                          \ it."
                        maxLength: 253
                        pattern: "^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$"
                        type: "string"
                    type: "object"
                    x-kubernetes-validations:
                    - message: "a certificate has one source: set either issuerRef\
                        \ or secretName, or leave the field out to have the operator\
                        \ sign it"
                      rule: "has(self.issuerRef) != has(self.secretName)"
                  server:
                    description: "Where the certificate comes from that members show\
                      \ to clients. Default: the operator signs it."
                    properties:
                      issuerRef:
                        description: "An issuer of cert-manager. The operator asks\
                          \ it for a certificate with the right names."
                        properties:
                          group:
                            description: "Its API group. Default: cert-manager.io."
                            maxLength: 253
                            type: "string"
                          kind:
                            description: "Issuer, ClusterIssuer, or the kind of an\
                              \ external issuer. Default: Issuer."
                            maxLength: 63
                            type: "string"
                          name:
                            description: "Its name."
                            maxLength: 253
                            pattern: "^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$"
                            type: "string"
                        required:
                        - "name"
                        type: "object"
                      secretName:
                        description: "A Secret in this namespace with tls.crt, tls.key\
                          \ and ca.crt, which you renew. The operator checks and copies\
                          \ it."
                        maxLength: 253
                        pattern: "^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$"
                        type: "string"
                    type: "object"
                    x-kubernetes-validations:
                    - message: "a certificate has one source: set either issuerRef\
                        \ or secretName, or leave the field out to have the operator\
                        \ sign it"
                      rule: "has(self.issuerRef) != has(self.secretName)"
                type: "object"
              update:
                description: "How a changed version, image or pod reaches the members."
                properties:
                  minStableSeconds:
                    default: 10
                    description: "QuorumAware only: all members must have been healthy\
                      \ for so many seconds before the next one restarts."
                    maximum: 3600.0
                    minimum: 5.0
                    type: "integer"
                  type:
                    default: "QuorumAware"
                    description: "QuorumAware: the operator restarts one member after\
                      \ the other, the leader last. OnDelete: members take the change\
                      \ when you delete their pods."
                    enum:
                    - "OnDelete"
                    - "QuorumAware"
                    type: "string"
                  windows:
                    description: "When healthy members may restart or exchange their\
                      \ volumes, in UTC: 22:00-04:00 every night, Sat 01:00-05:00,\
                      \ or Mon-Fri 02:00-03:00. Default: at any time. What is broken\
                      \ is repaired at once."
                    items:
                      maxLength: 32
                      pattern: "^((Mon|Tue|Wed|Thu|Fri|Sat|Sun)(-(Mon|Tue|Wed|Thu|Fri|Sat|Sun))?\
                        \ )?([01][0-9]|2[0-3]):[0-5][0-9]-([01][0-9]|2[0-3]):[0-5][0-9]$"
                      type: "string"
                    maxItems: 20
                    type: "array"
                type: "object"
              version:
                description: "The store's version, which is the image's tag unless\
                  \ image says otherwise. Empty means the operator's own version at\
                  \ creation; it is remembered, so upgrading the operator changes\
                  \ no running cluster. A change restarts one member after the other;\
                  \ versions rise one minor at a time."
                maxLength: 64
                pattern: "^([0-9]+\\.[0-9]+\\.[0-9]+(-[0-9A-Za-z.-]+)?)?$"
                type: "string"
            required:
            - "storage"
            type: "object"
            x-kubernetes-validations:
            - fieldPath: ".replicas"
              message: "replicas must be odd (1, 3, 5, 7 or 9), or 0 to stop all members:\
                \ an even member more raises the quorum without tolerating one more\
                \ failure"
              rule: "self.replicas == 0 || self.replicas % 2 == 1"
            - message: "store.quota must be at most half of storage.size: compaction,\
                \ snapshots and the log need the rest"
              rule: "!has(self.store) || !has(self.store.quota) || !(type(self.store.quota)\
                \ == int || isQuantity(self.store.quota)) || !(type(self.storage.size)\
                \ == int || isQuantity(self.storage.size)) || (type(self.store.quota)\
                \ == int ? quantity('0').add(self.store.quota).add(self.store.quota)\
                \ : quantity(self.store.quota).add(quantity(self.store.quota))).compareTo(type(self.storage.size)\
                \ == int ? quantity('0').add(self.storage.size) : quantity(self.storage.size))\
                \ <= 0"
            - fieldPath: ".tls"
              message: "clients of a running cluster would be cut off: set tls: {allowPlaintext:\
                \ true} first, both to add tls and to remove it, and go on when all\
                \ clients have changed"
              rule: "has(self.tls) == has(oldSelf.tls) || (has(self.tls) && has(self.tls.allowPlaintext)\
                \ && self.tls.allowPlaintext) || (has(oldSelf.tls) && has(oldSelf.tls.allowPlaintext)\
                \ && oldSelf.tls.allowPlaintext)"
            - fieldPath: ".auth"
              message: "auth needs tls: without it passwords travel in the clear,\
                \ and the operator has no certificate to be known by; set tls first"
              rule: "!has(self.auth) || has(self.tls)"
            - fieldPath: ".auth"
              message: "clients of a running cluster would be refused: set auth.enabled\
                \ to false first, which makes the users and their Secrets, and to\
                \ true when all clients use them"
              rule: "!has(self.auth) || has(oldSelf.auth) || (has(self.auth.enabled)\
                \ && !self.auth.enabled)"
            - fieldPath: ".restore"
              message: "restore counts only when a StoreCluster is created: create\
                \ another one, or restore this one by a StoreTask"
              rule: "!has(self.restore) || has(oldSelf.restore)"
            - message: "a cluster begins with one set of data: leave out restore or\
                \ import"
              rule: "!has(self.restore) || !has(self.__import__)"
          status:
            properties:
              backup:
                description: "Absent without spec.backup. The condition BackupReady\
                  \ tells how current they are."
                properties:
                  location:
                    description: "Where they lie."
                    maxLength: 512
                    type: "string"
                  newestAt:
                    description: "When the newest snapshot was taken."
                    maxLength: 32
                    type: "string"
                  oldestAt:
                    description: "The earliest moment that can be restored."
                    maxLength: 32
                    type: "string"
                  snapshots:
                    description: "How many are verified."
                    type: "integer"
                type: "object"
              bootstrapped:
                description: "Whether the cluster has once worked with all its first\
                  \ members."
                type: "boolean"
              clusterId:
                description: "The store's cluster id, as etcdctl prints it."
                maxLength: 16
                type: "string"
              conditions:
                description: "What is well and what is not; docs/conditions.md lists\
                  \ every reason."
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
                maxItems: 16
                type: "array"
                x-kubernetes-list-map-keys:
                - "type"
                x-kubernetes-list-type: "map"
              genesis:
                description: "The members the cluster was born with; written before\
                  \ the first pod, never changed."
                items:
                  maxLength: 64
                  type: "string"
                maxItems: 9
                type: "array"
              import:
                description: "Absent unless the cluster was born with spec.import."
                properties:
                  lagRevisions:
                    description: "How far it is behind etcd; absent: unknown."
                    type: "integer"
                  message:
                    description: "How the switch went."
                    maxLength: 1024
                    type: "string"
                  phase:
                    description: "Following: it takes no client's write. Open: it\
                      \ has taken over."
                    enum:
                    - "Following"
                    - "Open"
                    type: "string"
                type: "object"
              lastReplacement:
                description: "The last member that lost its data and was replaced;\
                  \ absent: none was."
                properties:
                  code:
                    description: "What the store said of its data (docs/errors.md\
                      \ explains it), NODE_GONE, or NODE_EXCLUDED: spec.pod keeps\
                      \ it away from all nodes that reach its volume."
                    maxLength: 64
                    type: "string"
                  member:
                    description: "Its pod."
                    maxLength: 64
                    type: "string"
                  startedAt:
                    description: "When the replacement began."
                    maxLength: 32
                    type: "string"
                type: "object"
              leader:
                description: "The member that leads."
                properties:
                  memberId:
                    description: "Its member id, as etcdctl prints it."
                    maxLength: 16
                    type: "string"
                  name:
                    description: "Its pod."
                    maxLength: 64
                    type: "string"
                  since:
                    description: "When the operator first saw it lead this term."
                    maxLength: 32
                    type: "string"
                  term:
                    description: "The Raft term it leads."
                    type: "integer"
                type: "object"
              learners:
                description: "Learners in the store's member list."
                type: "integer"
              members:
                description: "Every member, by pod name."
                items:
                  properties:
                    lastError:
                      description: "What its container last said when it ended."
                      maxLength: 512
                      type: "string"
                    memberId:
                      description: "Its id in the store, as etcdctl prints it."
                      maxLength: 16
                      type: "string"
                    name:
                      description: "Its pod."
                      maxLength: 64
                      minLength: 1
                      type: "string"
                    node:
                      description: "The node it is on."
                      maxLength: 253
                      type: "string"
                    phase:
                      description: "Where it is in its life."
                      enum:
                      - "Failing"
                      - "Leaving"
                      - "Pending"
                      - "Running"
                      - "Starting"
                      type: "string"
                    podUid:
                      description: "Its pod's UID."
                      maxLength: 64
                      type: "string"
                    restarts:
                      description: "How often its container was restarted."
                      type: "integer"
                    role:
                      description: "What it is in the store; absent if the store doesn't\
                        \ know it."
                      enum:
                      - "Leader"
                      - "Learner"
                      - "Voter"
                      type: "string"
                    since:
                      description: "When it entered this phase."
                      maxLength: 32
                      type: "string"
                    version:
                      description: "The version it answered with."
                      maxLength: 64
                      type: "string"
                    zone:
                      description: "That node's zone; absent if the operator may not\
                        \ read nodes."
                      maxLength: 63
                      type: "string"
                  required:
                  - "name"
                  type: "object"
                maxItems: 16
                type: "array"
                x-kubernetes-list-map-keys:
                - "name"
                x-kubernetes-list-type: "map"
              observedGeneration:
                description: "The metadata.generation that this status speaks of."
                type: "integer"
              operation:
                description: "The change in flight; absent at rest."
                properties:
                  attempts:
                    description: "How often this step was tried."
                    type: "integer"
                  failedJoins:
                    description: "Earlier attempts to add this member that came to\
                      \ nothing."
                    properties:
                      count:
                        description: "How many there were."
                        type: "integer"
                      retryAt:
                        description: "When the next one begins."
                        maxLength: 32
                        type: "string"
                      why:
                        description: "Why the member did not come up."
                        maxLength: 512
                        type: "string"
                    type: "object"
                  leaving:
                    description: "What it takes away; the operator deletes no other\
                      \ volume."
                    properties:
                      memberId:
                        description: "The member's id in the store."
                        maxLength: 16
                        type: "string"
                      volumeUid:
                        description: "The UID of the PersistentVolumeClaim that is\
                          \ deleted afterwards; absent: it is kept."
                        maxLength: 64
                        type: "string"
                    type: "object"
                  member:
                    description: "The pod it is done to."
                    maxLength: 64
                    type: "string"
                  startedAt:
                    description: "When it began."
                    maxLength: 32
                    type: "string"
                  step:
                    description: "How far it is."
                    maxLength: 64
                    type: "string"
                  type:
                    description: "What is being done."
                    enum:
                    - "AddMember"
                    - "MigrateVolume"
                    - "RemoveMember"
                    - "ReplaceMember"
                    - "ReplaceOnRequest"
                    type: "string"
                type: "object"
              ready:
                description: "Ready members of wanted members, such as 3/3."
                maxLength: 16
                type: "string"
              readyReplicas:
                description: "Pods that are ready."
                type: "integer"
              recoveries:
                description: "Quorums that were lost for good and recovered from one\
                  \ survivor, the last one at the end; absent: none was."
                items:
                  properties:
                    lostClusterId:
                      description: "The id of the cluster that lost its quorum. No\
                        \ other member ever starts from its data again."
                      maxLength: 16
                      type: "string"
                    others:
                      additionalProperties:
                        type: "string"
                      description: "The pods of the others that may run from the data\
                        \ of the lost cluster, each with its UID: they are made anew\
                        \ first."
                      type: "object"
                    startedAt:
                      description: "When the StoreTask began that asked for it."
                      maxLength: 32
                      type: "string"
                    survivor:
                      description: "The pod of the member that goes on alone."
                      maxLength: 64
                      type: "string"
                  type: "object"
                maxItems: 4
                type: "array"
              replicas:
                description: "Pods that exist."
                type: "integer"
              restore:
                description: "The last restore; absent: there was none."
                properties:
                  id:
                    description: "Names its pod, and its directories on the first\
                      \ volume."
                    maxLength: 32
                    pattern: "^[0-9a-z]+$"
                    type: "string"
                  message:
                    description: "What was restored, or why nothing was."
                    maxLength: 1024
                    type: "string"
                  phase:
                    description: "Running: no member runs. Succeeded: the members\
                      \ start from it. Failed: they start from what they had."
                    enum:
                    - "Failed"
                    - "Running"
                    - "Succeeded"
                    type: "string"
                  startedAt:
                    description: "When it began."
                    maxLength: 32
                    type: "string"
                  taskUid:
                    description: "The StoreTask that asked for it; absent: the spec\
                      \ did."
                    maxLength: 64
                    type: "string"
                type: "object"
              selector:
                description: "The label selector of the members' pods, for the scale\
                  \ subresource."
                maxLength: 512
                type: "string"
              timing:
                description: "Heartbeat and election timeouts, and why."
                properties:
                  appliedMembers:
                    description: "Members that run this timing."
                    type: "integer"
                  binding:
                    description: "The term of the formula that decided."
                    maxLength: 64
                    type: "string"
                  changedAt:
                    description: "When the operator first saw this timing."
                    maxLength: 32
                    type: "string"
                  contactGapP999Micros:
                    description: "How long the leader was out of touch with a quorum,\
                      \ 99.9th percentile."
                    type: "integer"
                  electionMillis:
                    description: "Milliseconds of the election timeout."
                    type: "integer"
                  epoch:
                    description: "The number of the timing entry in force."
                    type: "integer"
                  findings:
                    description: "What the diagnosis has found, the most harmful first."
                    items:
                      properties:
                        culprit:
                          description: "A member, or the link between two."
                          maxLength: 140
                          type: "string"
                        harmful:
                          description: "False: worth knowing, but the timing covers\
                            \ it."
                          type: "boolean"
                        message:
                          description: "Which number against which limit, what was\
                            \ done, and what to do."
                          maxLength: 1024
                          type: "string"
                        reason:
                          description: "Such as SlowDisk."
                          maxLength: 64
                          type: "string"
                        since:
                          description: "When it began."
                          maxLength: 32
                          type: "string"
                      type: "object"
                    maxItems: 16
                    type: "array"
                  fsyncP99Micros:
                    description: "The slowest member's disk sync, 99th percentile."
                    type: "integer"
                  heartbeatMillis:
                    description: "Milliseconds between heartbeats."
                    type: "integer"
                  leftOut:
                    description: "Voters that the timing does not suit, because the\
                      \ others need a far shorter one."
                    maxLength: 512
                    type: "string"
                  pauseP99Micros:
                    description: "The most paused member's pause, 99th percentile."
                    type: "integer"
                  reason:
                    description: "Why the timing is what it is."
                    maxLength: 512
                    type: "string"
                  recommended:
                    description: "What Auto would set; only where that differs from\
                      \ what is in force."
                    properties:
                      electionMillis:
                        description: "Milliseconds of the election timeout."
                        type: "integer"
                      heartbeatMillis:
                        description: "Milliseconds between heartbeats."
                        type: "integer"
                      reason:
                        description: "Why."
                        maxLength: 512
                        type: "string"
                    type: "object"
                  rtt:
                    description: "Round trips from the leader to the voters."
                    properties:
                      p50Micros:
                        description: "Median of the worst pair."
                        type: "integer"
                      p99Micros:
                        description: "99th percentile of the worst pair."
                        type: "integer"
                      worstPair:
                        description: "The pair with the longest round trip."
                        maxLength: 140
                        type: "string"
                    type: "object"
                  settlesAt:
                    description: "When Auto takes its last step down, if all stays\
                      \ calm."
                    maxLength: 32
                    type: "string"
                type: "object"
              version:
                description: "What the members run."
                properties:
                  current:
                    description: "The version that every member runs."
                    maxLength: 64
                    type: "string"
                  defaults:
                    description: "What an empty spec means: an upgrade of the operator\
                      \ changes no running cluster."
                    properties:
                      repository:
                        description: "The repository without spec.image.repository:\
                          \ the operator's own when the cluster was created."
                        maxLength: 255
                        type: "string"
                      version:
                        description: "The version without spec.version: the operator's\
                          \ own when the cluster was created, or the last one that\
                          \ all members were brought to."
                        maxLength: 64
                        type: "string"
                    type: "object"
                  image:
                    description: "The image of that version."
                    maxLength: 512
                    type: "string"
                  target:
                    description: "The version that every member is meant to run."
                    maxLength: 64
                    type: "string"
                type: "object"
              votingMembers:
                description: "Voters in the store's member list."
                type: "integer"
            type: "object"
        required:
        - "spec"
        type: "object"
        x-kubernetes-validations:
        - message: "the name must be 1 to 40 characters: a lowercase letter first,\
            \ then lowercase letters, digits or '-', and no '-' at the end (it becomes\
            \ part of Service and Pod names)"
          rule: "size(self.metadata.name) <= 40 && self.metadata.name.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$')"
        - message: "import is set when a StoreCluster is created, and removed after\
            \ the switch; to give it up, delete the StoreCluster"
          rule: "has(self.spec.__import__) == has(oldSelf.spec.__import__) || (has(oldSelf.status)\
            \ && has(oldSelf.status.__import__) && has(oldSelf.status.__import__.phase)\
            \ && oldSelf.status.__import__.phase == 'Open')"
    served: true
    storage: true
    subresources:
      scale:
        labelSelectorPath: ".status.selector"
        specReplicasPath: ".spec.replicas"
        statusReplicasPath: ".status.replicas"
      status: {}
# Source: coxswain/crds/coxswain.dev_storetasks.yaml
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
# Source: coxswain/crds/coxswain.dev_storebackups.yaml
---
apiVersion: "apiextensions.k8s.io/v1"
kind: "CustomResourceDefinition"
metadata:
  annotations:
    helm.sh/resource-policy: "keep"
  name: "storebackups.coxswain.dev"
spec:
  group: "coxswain.dev"
  names:
    kind: "StoreBackup"
    plural: "storebackups"
    shortNames:
    - "stb"
    singular: "storebackup"
  scope: "Namespaced"
  versions:
  - additionalPrinterColumns:
    - jsonPath: ".spec.cluster"
      name: "Cluster"
      priority: 0
      type: "string"
    - jsonPath: ".status.phase"
      name: "Phase"
      priority: 0
      type: "string"
    - jsonPath: ".status.snapshot.revision"
      name: "Revision"
      priority: 0
      type: "integer"
    - jsonPath: ".status.snapshot.sizeBytes"
      name: "Bytes"
      priority: 0
      type: "integer"
    - jsonPath: ".status.snapshot.takenAt"
      name: "Taken"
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
                description: "The StoreCluster of the same namespace; its spec.backup\
                  \ says where to."
                maxLength: 40
                minLength: 1
                pattern: "^[a-z]([-a-z0-9]*[a-z0-9])?$"
                type: "string"
            required:
            - "cluster"
            type: "object"
            x-kubernetes-validations:
            - message: "a StoreBackup is taken once and can't be changed: create another\
                \ one"
              rule: "self.cluster == oldSelf.cluster"
          status:
            properties:
              message:
                description: "What it waits for, or what to do."
                maxLength: 1024
                type: "string"
              phase:
                description: "Pending. Verified: it was read back, loaded, and compared\
                  \ with the cluster. Rejected: none will be taken. Expired: it is\
                  \ no longer in the storage."
                enum:
                - "Expired"
                - "Pending"
                - "Rejected"
                - "Verified"
                type: "string"
              snapshot:
                description: "Present once it is verified."
                properties:
                  clusterId:
                    description: "The cluster that it is of."
                    maxLength: 16
                    type: "string"
                  id:
                    description: "Its name in the storage."
                    maxLength: 32
                    type: "string"
                  location:
                    description: "That cluster's directory."
                    maxLength: 512
                    type: "string"
                  revision:
                    description: "Of the store."
                    type: "integer"
                  sha256:
                    description: "Of the snapshot file."
                    maxLength: 64
                    type: "string"
                  sizeBytes:
                    description: "As it is stored."
                    type: "integer"
                  storage:
                    description: "As spec.backup had it."
                    properties:
                      claimName:
                        description: "Instead: a PersistentVolumeClaim of yours in\
                          \ this namespace."
                        maxLength: 253
                        pattern: "^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$"
                        type: "string"
                      encryptionSecretName:
                        description: "A Secret whose entry key has at least 32 random\
                          \ bytes: all is encrypted with it. Keep a copy outside of\
                          \ Kubernetes; nothing can be restored without it."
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
                            description: "A Secret whose ca.crt has signed the endpoint's\
                              \ certificate. Default: the public authorities."
                            maxLength: 253
                            pattern: "^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$"
                            type: "string"
                          credentialsSecretName:
                            description: "A Secret with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.\
                              \ Default: the identity of the pod."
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
                  takenAt:
                    description: "Nothing in it is younger."
                    maxLength: 32
                    type: "string"
                type: "object"
            type: "object"
        required:
        - "spec"
        type: "object"
    served: true
    storage: true
    subresources:
      status: {}
---
# Source: coxswain/templates/serviceaccount.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: coxswain
  namespace: coxswain-system
  labels:
    app.kubernetes.io/name: coxswain-operator
    app.kubernetes.io/instance: coxswain
    app.kubernetes.io/version: "0.2.0-SNAPSHOT"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: coxswain-0.2.0-SNAPSHOT
---
# Source: coxswain/templates/rbac.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: coxswain
  labels:
    app.kubernetes.io/name: coxswain-operator
    app.kubernetes.io/instance: coxswain
    app.kubernetes.io/version: "0.2.0-SNAPSHOT"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: coxswain-0.2.0-SNAPSHOT
rules:
  - apiGroups: [coxswain.dev]
    resources: [storeclusters]
    verbs: [get, list, watch]
  - apiGroups: [coxswain.dev]
    resources: [storetasks]
    verbs: [list]
  - apiGroups: [coxswain.dev]
    resources: [storebackups]
    verbs: [list, create, delete]
  - apiGroups: [coxswain.dev]
    resources: [storeclusters/status, storetasks/status, storebackups/status]
    verbs: [patch]
  - apiGroups: [apps]
    resources: [deployments]
    verbs: [get, create, patch, delete]
  - apiGroups: [apps]
    resources: [statefulsets]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [""]
    resources: [pods]
    verbs: [list, watch, create, delete]
  - apiGroups: [""]
    resources: [pods/eviction]
    verbs: [create]
  - apiGroups: [""]
    resources: [persistentvolumeclaims]
    verbs: [get, list, create, patch, delete]
  - apiGroups: [""]
    resources: [services]
    verbs: [delete]
  - apiGroups: [""]
    resources: [services, configmaps]
    verbs: [get, list, watch, create, patch]
  - apiGroups: [""]
    resources: [serviceaccounts]
    verbs: [get, create, patch]
  - apiGroups: [""]
    resources: [secrets]
    verbs: [get, create, patch, delete]
  - apiGroups: [cert-manager.io]
    resources: [certificates]
    verbs: [get, create, patch, delete]
  - apiGroups: [policy]
    resources: [poddisruptionbudgets]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [networking.k8s.io]
    resources: [networkpolicies]
    verbs: [get, create, patch, delete]
  - apiGroups: [""]
    resources: [events]
    verbs: [get, list, create, patch]
---
# Source: coxswain/templates/rbac.yaml
# Whoever may edit or view what is in a namespace may do so with its StoreClusters, StoreTasks and StoreBackups.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: coxswain-edit
  labels:
    rbac.authorization.k8s.io/aggregate-to-admin: "true"
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
    app.kubernetes.io/name: coxswain-operator
    app.kubernetes.io/instance: coxswain
    app.kubernetes.io/version: "0.2.0-SNAPSHOT"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: coxswain-0.2.0-SNAPSHOT
rules:
  - apiGroups: [coxswain.dev]
    resources: [storeclusters, storeclusters/scale, storetasks, storebackups]
    verbs: [get, list, watch, create, update, patch, delete, deletecollection]
---
# Source: coxswain/templates/rbac.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: coxswain-view
  labels:
    rbac.authorization.k8s.io/aggregate-to-view: "true"
    app.kubernetes.io/name: coxswain-operator
    app.kubernetes.io/instance: coxswain
    app.kubernetes.io/version: "0.2.0-SNAPSHOT"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: coxswain-0.2.0-SNAPSHOT
rules:
  - apiGroups: [coxswain.dev]
    resources: [storeclusters, storetasks, storebackups]
    verbs: [get, list, watch]
---
# Source: coxswain/templates/rbac.yaml
# In which zones members are, and whether a node is gone for good.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: coxswain-coxswain-system-nodes
  labels:
    app.kubernetes.io/name: coxswain-operator
    app.kubernetes.io/instance: coxswain
    app.kubernetes.io/version: "0.2.0-SNAPSHOT"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: coxswain-0.2.0-SNAPSHOT
rules:
  - apiGroups: [""]
    resources: [nodes]
    verbs: [list, watch]
  - apiGroups: [""]
    resources: [persistentvolumes]
    verbs: [get]
---
# Source: coxswain/templates/rbac.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: coxswain
  labels:
    app.kubernetes.io/name: coxswain-operator
    app.kubernetes.io/instance: coxswain
    app.kubernetes.io/version: "0.2.0-SNAPSHOT"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: coxswain-0.2.0-SNAPSHOT
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: coxswain
subjects:
  - kind: ServiceAccount
    name: coxswain
    namespace: coxswain-system
---
# Source: coxswain/templates/rbac.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: coxswain-coxswain-system-nodes
  labels:
    app.kubernetes.io/name: coxswain-operator
    app.kubernetes.io/instance: coxswain
    app.kubernetes.io/version: "0.2.0-SNAPSHOT"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: coxswain-0.2.0-SNAPSHOT
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: coxswain-coxswain-system-nodes
subjects:
  - kind: ServiceAccount
    name: coxswain
    namespace: coxswain-system
---
# Source: coxswain/templates/rbac.yaml
# One operator of the release at a time: the lease by which it is chosen.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: coxswain-election
  namespace: coxswain-system
  labels:
    app.kubernetes.io/name: coxswain-operator
    app.kubernetes.io/instance: coxswain
    app.kubernetes.io/version: "0.2.0-SNAPSHOT"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: coxswain-0.2.0-SNAPSHOT
rules:
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [create]
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    resourceNames: [coxswain]
    verbs: [get, update, patch]
---
# Source: coxswain/templates/rbac.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: coxswain-election
  namespace: coxswain-system
  labels:
    app.kubernetes.io/name: coxswain-operator
    app.kubernetes.io/instance: coxswain
    app.kubernetes.io/version: "0.2.0-SNAPSHOT"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: coxswain-0.2.0-SNAPSHOT
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: coxswain-election
subjects:
  - kind: ServiceAccount
    name: coxswain
    namespace: coxswain-system
---
# Source: coxswain/templates/deployment.yaml
apiVersion: apps/v1
kind: Deployment
metadata:
  name: coxswain
  namespace: coxswain-system
  labels:
    app.kubernetes.io/name: coxswain-operator
    app.kubernetes.io/instance: coxswain
    app.kubernetes.io/version: "0.2.0-SNAPSHOT"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: coxswain-0.2.0-SNAPSHOT
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: coxswain-operator
      app.kubernetes.io/instance: coxswain
  template:
    metadata:
      labels:
        app.kubernetes.io/name: coxswain-operator
        app.kubernetes.io/instance: coxswain
        app.kubernetes.io/version: "0.2.0-SNAPSHOT"
        app.kubernetes.io/managed-by: Helm
        helm.sh/chart: coxswain-0.2.0-SNAPSHOT
    spec:
      serviceAccountName: coxswain
      # It ends at once when told to.
      terminationGracePeriodSeconds: 10
      securityContext:
        fsGroup: 65532
        runAsGroup: 65532
        runAsNonRoot: true
        runAsUser: 65532
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: operator
          image: coxswain/operator:0.2.0-SNAPSHOT
          imagePullPolicy: IfNotPresent
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: COXSWAIN_LEASE_NAME
              value: "coxswain"
            - name: COXSWAIN_LOG_FORMAT
              value: "text"
            # Empty: every namespace.
            - name: COXSWAIN_WATCH_NAMESPACES
              value: ""
            - name: COXSWAIN_STORE_IMAGE
              value: "coxswain/store-node"
            - name: COXSWAIN_STORE_VERSION
              value: "0.2.0-SNAPSHOT"
          ports:
            - name: http
              containerPort: 8080
          startupProbe:
            httpGet: {path: /readyz, port: http}
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 60
          # A starved CPU is no reason to start over; one second, the default, would make it one.
          livenessProbe:
            httpGet: {path: /healthz, port: http}
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /readyz, port: http}
            periodSeconds: 5
            timeoutSeconds: 5
          resources:
            limits:
              memory: 512Mi
            requests:
              cpu: 50m
              memory: 256Mi
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: tmp
              mountPath: /tmp
      volumes:
        # Native libraries are unpacked here.
        - name: tmp
          emptyDir:
            sizeLimit: 64Mi
