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
      name: "Heartbeat-ms"
      priority: 0
      type: "integer"
    - jsonPath: ".status.timing.electionMillis"
      name: "Election-ms"
      priority: 0
      type: "integer"
    - jsonPath: ".status.conditions[?(@.type==\"Available\")].status"
      name: "Available"
      priority: 0
      type: "string"
    - jsonPath: ".status.conditions[?(@.type==\"Ready\")].reason"
      name: "Status"
      priority: 0
      type: "string"
    - jsonPath: ".metadata.creationTimestamp"
      name: "Age"
      priority: 0
      type: "date"
    - jsonPath: ".status.timing.rtt.p99Micros"
      name: "Echo-p99-us"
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
                description: "Authentication and per-user key permissions; {} creates\
                  \ only root. Requires tls. Without auth, any client with a trusted\
                  \ certificate can read and write all keys."
                properties:
                  enabled:
                    default: true
                    description: "Whether every request must be authenticated. If\
                      \ false, the operator creates the users and their Secrets but\
                      \ turns authentication off. Removing auth does not turn it off.\
                      \ Default: true."
                    type: "boolean"
                  users:
                    description: "The users to manage. Each gets a Secret NAME-user-USER\
                      \ for clients to mount. Removing a user from the list deletes\
                      \ the user and its Secret immediately. The Secret NAME-root\
                      \ is for administrators."
                    items:
                      properties:
                        limits:
                          description: "Resource limits and scheduling weight of the\
                            \ user. Requires feature level 2. Changes apply without\
                            \ a restart. See docs/tenants.md."
                          properties:
                            bytes:
                              anyOf:
                              - type: "integer"
                              - type: "string"
                              description: "Maximum size of the keys, values and uncompacted\
                                \ history under the prefixes that the user may write,\
                                \ such as 200Mi. Default: unlimited."
                              minimum: 1.0
                              pattern: "^([1-9][0-9]{0,14}(Ki|k)?|([1-9][0-9]{0,5}([.][0-9]{1,3})?|0[.][0-9]{0,2}[1-9]0?)([KMGT]i|[kMGT]))$"
                              x-kubernetes-int-or-string: true
                            keys:
                              description: "Maximum number of keys under the prefixes\
                                \ that the user may write. Default: unlimited."
                              minimum: 1.0
                              type: "integer"
                            leases:
                              description: "Maximum number of the user's leases. Default:\
                                \ unlimited."
                              minimum: 1.0
                              type: "integer"
                            mode:
                              default: "Enforce"
                              description: "Enforce rejects requests that exceed a\
                                \ limit. Observe accepts them, ignores the weight\
                                \ and only reports the usage."
                              enum:
                              - "Enforce"
                              - "Observe"
                              type: "string"
                            watchers:
                              description: "Maximum number of the user's watchers\
                                \ on each member. Default: unlimited."
                              minimum: 1.0
                              type: "integer"
                            weight:
                              description: "Share of a busy member's capacity, relative\
                                \ to other tenants, users and connections. Default:\
                                \ 1."
                              maximum: 1000.0
                              minimum: 1.0
                              type: "integer"
                          type: "object"
                        login:
                          default: "Certificate"
                          description: "Authentication method. Certificate: the client\
                            \ certificate in the user's Secret identifies the user.\
                            \ Password: the Secret also holds username and password,\
                            \ for clients that log in and for the JSON gateway."
                          enum:
                          - "Certificate"
                          - "Password"
                          type: "string"
                        name:
                          description: "User name."
                          maxLength: 40
                          minLength: 1
                          pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?$"
                          type: "string"
                        passwordSecretRef:
                          description: "A Secret in this namespace with the user's\
                            \ password. The user then logs in with exactly its name,\
                            \ and login is ignored."
                          properties:
                            key:
                              default: "password"
                              description: "Key of the password, which has 1 to 72\
                                \ bytes of UTF-8. Trailing line breaks are ignored."
                              maxLength: 253
                              minLength: 1
                              type: "string"
                            name:
                              description: "Name of the Secret."
                              maxLength: 253
                              pattern: "^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$"
                              type: "string"
                          required:
                          - "name"
                          type: "object"
                        permissions:
                          description: "The keys that the user may read or write.\
                            \ Default: none."
                          items:
                            properties:
                              access:
                                default: "ReadWrite"
                                description: "The access to grant. Default: ReadWrite."
                                enum:
                                - "Read"
                                - "ReadWrite"
                                - "Write"
                                type: "string"
                              key:
                                description: "Grants access to this single key."
                                maxLength: 1024
                                minLength: 1
                                type: "string"
                              prefix:
                                description: "Grants access to all keys with this\
                                  \ prefix. An empty prefix ('') matches all keys."
                                maxLength: 1024
                                type: "string"
                            type: "object"
                            x-kubernetes-validations:
                            - message: "a permission must set exactly one of prefix\
                                \ and key, such as prefix: app/ for all keys under\
                                \ app/, prefix: '' for all keys, or key: leader for\
                                \ a single key"
                              rule: "has(self.prefix) != has(self.key)"
                          maxItems: 32
                          type: "array"
                        root:
                          description: "Whether the user has etcd's root role, which\
                            \ grants full access."
                          type: "boolean"
                        secretTemplate:
                          description: "Labels and annotations for the user's Secret,\
                            \ for example for a tool that copies it to other namespaces."
                          properties:
                            annotations:
                              additionalProperties:
                                type: "string"
                              description: "Additional annotations."
                              type: "object"
                            labels:
                              additionalProperties:
                                type: "string"
                              description: "Additional labels. The operator's own\
                                \ labels take precedence."
                              type: "object"
                          type: "object"
                      required:
                      - "name"
                      type: "object"
                      x-kubernetes-validations:
                      - fieldPath: ".name"
                        message: "the user name root is reserved (its Secret is NAME-root):\
                          \ choose another name, and set root: true to grant full\
                          \ access"
                        rule: "self.name != 'root'"
                      - fieldPath: ".limits"
                        message: "limits.bytes and limits.keys apply to the prefixes\
                          \ that a user's permissions let it write, and this user\
                          \ has none: add a permission such as prefix: app/, or remove\
                          \ these two limits"
                        rule: "!has(self.limits) || !(has(self.limits.bytes) || has(self.limits.keys))\
                          \ || (has(self.permissions) && self.permissions.exists(p,\
                          \ has(p.prefix) && (!has(p.access) || p.access != 'Read')))"
                    maxItems: 64
                    type: "array"
                    x-kubernetes-list-map-keys:
                    - "name"
                    x-kubernetes-list-type: "map"
                type: "object"
              backup:
                description: "Scheduled snapshots and point-in-time recovery (PITR).\
                  \ Changes apply without a member restart."
                properties:
                  paused:
                    description: "Suspends scheduled snapshots, log uploads and retention.\
                      \ Snapshots requested with a StoreBackup are still taken."
                    type: "boolean"
                  pointInTime:
                    description: "Whether to upload the Raft log every few seconds\
                      \ for point-in-time recovery (PITR). Default: true."
                    type: "boolean"
                  retention:
                    description: "Which snapshots to keep. If both limits are set,\
                      \ the stricter one applies. The newest snapshot is always kept.\
                      \ Default: the last 28 snapshots."
                    properties:
                      age:
                        description: "How far back the cluster must be restorable,\
                          \ such as 36h, 14d or 2w."
                        maxLength: 6
                        type: "string"
                        x-kubernetes-validations:
                        - message: "retention.age must be a whole number of hours,\
                            \ days or weeks, such as 36h, 14d or 2w"
                          rule: "self.matches('^([1-9][0-9]{0,4}[hd]|[1-9][0-9]{0,3}w)$')"
                      count:
                        description: "Number of snapshots to keep."
                        maximum: 1000.0
                        minimum: 1.0
                        type: "integer"
                    type: "object"
                  schedule:
                    description: "Snapshot schedule as a five-field cron expression,\
                      \ in UTC. The first snapshot is taken immediately. Default:\
                      \ 0 */6 * * *."
                    maxLength: 128
                    type: "string"
                  scratch:
                    description: "A generic ephemeral volume for the working files\
                      \ of the backup agent and of restores. Default: the node's disk."
                    properties:
                      size:
                        anyOf:
                        - type: "integer"
                        - type: "string"
                        description: "Size of the volume: three times the data, plus\
                          \ 1Gi."
                        x-kubernetes-int-or-string: true
                      storageClassName:
                        description: "StorageClass of the volume, which must provision\
                          \ dynamically. Default: storage.storageClassName."
                        maxLength: 253
                        type: "string"
                    required:
                    - "size"
                    type: "object"
                    x-kubernetes-validations:
                    - fieldPath: ".size"
                      message: "backup.scratch.size must be a quantity above 0, such\
                        \ as 8Gi"
                      rule: "type(self.size) == int ? self.size >= 1 : isQuantity(self.size)\
                        \ && quantity(self.size).isGreaterThan(quantity('0'))"
                  storage:
                    description: "Where backups are stored. Deleting the cluster does\
                      \ not delete its backups."
                    properties:
                      azure:
                        description: "A container in Azure Blob Storage. Set one of\
                          \ s3, azure and claimName."
                        properties:
                          account:
                            description: "Name of the storage account, without .blob.core.windows.net."
                            maxLength: 24
                            minLength: 3
                            pattern: "^[a-z0-9]+$"
                            type: "string"
                          caSecretName:
                            description: "A Secret whose ca.crt is the CA of the endpoint's\
                              \ certificate. Default: the public CAs."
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
                            description: "A Secret with either AZURE_STORAGE_KEY or\
                              \ AZURE_STORAGE_SAS_TOKEN. Default: the workload identity\
                              \ of serviceAccountName."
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
                              \ writes under PREFIX/CLUSTER_ID, so clusters can share\
                              \ a prefix."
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
                        description: "An existing PersistentVolumeClaim in this namespace.\
                          \ Set one of s3, azure and claimName."
                        maxLength: 253
                        pattern: "^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$"
                        type: "string"
                      encryptionSecretName:
                        description: "A Secret whose entry named key holds at least\
                          \ 32 random bytes. Backups are encrypted with this key and\
                          \ cannot be restored without it, so keep a copy outside\
                          \ Kubernetes."
                        maxLength: 253
                        pattern: "^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$"
                        type: "string"
                      s3:
                        description: "A bucket in AWS S3 or an S3-compatible service.\
                          \ Set one of s3, azure and claimName."
                        properties:
                          bucket:
                            description: "Name of an existing bucket, without s3://."
                            maxLength: 63
                            minLength: 3
                            pattern: "^[-_.A-Za-z0-9]+$"
                            type: "string"
                          caSecretName:
                            description: "A Secret whose ca.crt is the CA of the endpoint's\
                              \ certificate. Default: the public CAs."
                            maxLength: 253
                            pattern: "^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$"
                            type: "string"
                          credentialsSecretName:
                            description: "A Secret with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.\
                              \ Default: the pod's workload identity."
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
                            description: "Whether to use path-style addressing, with\
                              \ the bucket in the path instead of the host name. Default:\
                              \ true if endpoint is set."
                            type: "boolean"
                          prefix:
                            description: "Key prefix in the bucket. Each cluster writes\
                              \ under PREFIX/CLUSTER_ID, so clusters can share a prefix."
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
                required:
                - "storage"
                type: "object"
                x-kubernetes-validations:
                - message: "schedule must be five cron fields in UTC, such as '30\
                    \ 3 * * MON-FRI' or '0 */6 * * *', or @hourly, @daily, @weekly\
                    \ or @monthly; seconds, time zones, ? and @every are not supported"
                  rule: "!has(self.schedule) || self.schedule.matches('^(@(hourly|daily|weekly|monthly)|[-*/,0-9A-Za-z]+(\
                    \ [-*/,0-9A-Za-z]+){4})$')"
              clientService:
                description: "The Service that clients connect to. Only a change of\
                  \ advertisedAddresses restarts the members."
                properties:
                  advertisedAddresses:
                    description: "The addresses, as HOST:PORT, at which clients outside\
                      \ Kubernetes reach the Service. They are added to each member's\
                      \ client URLs and to the server certificate. A change causes\
                      \ a rolling restart."
                    items:
                      maxLength: 259
                      type: "string"
                    maxItems: 8
                    type: "array"
                    x-kubernetes-validations:
                    - message: "each of advertisedAddresses must be a DNS name or\
                        \ an IPv4 address with a port and no scheme, such as config.example.com:2379"
                      rule: "self.all(item, item.matches(r'^(([A-Za-z0-9]([-A-Za-z0-9]*[A-Za-z0-9])?\\\
                        .)*[A-Za-z]([-A-Za-z0-9]*[A-Za-z0-9])?|((25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])\\\
                        .){3}(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])):([1-9][0-9]{0,3}|[1-5][0-9]{4}|6[0-4][0-9]{3}|65[0-4][0-9]{2}|655[0-2][0-9]|6553[0-5])$'))"
                  annotations:
                    additionalProperties:
                      type: "string"
                    description: "Additional annotations for the Service, such as\
                      \ load balancer settings."
                    type: "object"
                  ipFamilies:
                    description: "IP families of the Service: IPv4, IPv6 or both.\
                      \ Default: the Kubernetes default."
                    items:
                      maxLength: 4
                      pattern: "^IPv[46]$"
                      type: "string"
                    maxItems: 2
                    type: "array"
                  ipFamilyPolicy:
                    description: "IP family policy of the Service: SingleStack, PreferDualStack\
                      \ or RequireDualStack. Default: the Kubernetes default."
                    maxLength: 16
                    pattern: "^(SingleStack|PreferDualStack|RequireDualStack)$"
                    type: "string"
                  loadBalancerSourceRanges:
                    description: "The CIDR ranges that may connect to the load balancer.\
                      \ Default: all."
                    items:
                      maxLength: 49
                      type: "string"
                    maxItems: 64
                    type: "array"
                    x-kubernetes-validations:
                    - message: "each of loadBalancerSourceRanges must be a CIDR range,\
                        \ such as 192.0.2.0/24 or 192.0.2.1/32"
                      rule: "self.all(item, item.matches('^[0-9a-fA-F:.]+/[0-9]{1,3}$'))"
                  nodePort:
                    description: "Node port of a NodePort or LoadBalancer Service.\
                      \ Default: Kubernetes chooses one."
                    maximum: 65535.0
                    minimum: 1.0
                    type: "integer"
                  type:
                    description: "Service type: ClusterIP, NodePort or LoadBalancer.\
                      \ The last two expose the store outside Kubernetes; while the\
                      \ members accept plaintext, a load balancer must be internal\
                      \ or have source ranges. Default: ClusterIP."
                    maxLength: 16
                    pattern: "^(ClusterIP|NodePort|LoadBalancer)$"
                    type: "string"
                type: "object"
                x-kubernetes-validations:
                - message: "nodePort needs a Service with node ports: set clientService.type\
                    \ to NodePort or LoadBalancer"
                  rule: "!has(self.nodePort) || (has(self.type) && self.type != 'ClusterIP')"
                - message: "loadBalancerSourceRanges restricts only a load balancer:\
                    \ set clientService.type to LoadBalancer, or use networkPolicy"
                  rule: "!has(self.loadBalancerSourceRanges) || size(self.loadBalancerSourceRanges)\
                    \ == 0 || (has(self.type) && self.type == 'LoadBalancer')"
              image:
                description: "The store's container image. A change causes a rolling\
                  \ update."
                properties:
                  digest:
                    description: "Image digest. Set either tag or digest. Set spec.version\
                      \ to the version in that image."
                    maxLength: 71
                    pattern: "^sha256:[0-9a-f]{64}$"
                    type: "string"
                  pullPolicy:
                    description: "Image pull policy. Default: IfNotPresent."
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
                          description: "Name of the Secret."
                          maxLength: 253
                          minLength: 1
                          type: "string"
                      required:
                      - "name"
                      type: "object"
                    maxItems: 10
                    type: "array"
                  repository:
                    description: "Image registry and name, without a tag. Default:\
                      \ the operator's setting (coxswain/store-node)."
                    maxLength: 255
                    minLength: 1
                    type: "string"
                  tag:
                    description: "Image tag. A tag that is a version, such as 0.5.0,\
                      \ is checked in place of spec.version. Default: the cluster's\
                      \ version."
                    maxLength: 128
                    pattern: "^[A-Za-z0-9_][A-Za-z0-9._-]*$"
                    type: "string"
                type: "object"
                x-kubernetes-validations:
                - message: "set image.tag or image.digest, not both: they could refer\
                    \ to different images"
                  rule: "!(has(self.tag) && has(self.digest))"
              import:
                description: "A running etcd to migrate from. The new cluster replicates\
                  \ it until a StoreTask with finishImport switches over."
                properties:
                  credentialsSecretName:
                    description: "A Secret with the credentials for root access to\
                      \ the source etcd: ca.crt, tls.crt, tls.key, username and password,\
                      \ as needed."
                    maxLength: 253
                    pattern: "^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$"
                    type: "string"
                  endpoints:
                    description: "Client URLs of the source etcd. List the members\
                      \ themselves, because a Service drops them while they are fenced\
                      \ during the switchover."
                    items:
                      maxLength: 253
                      type: "string"
                    maxItems: 16
                    minItems: 1
                    type: "array"
                    x-kubernetes-validations:
                    - message: "each endpoint must be one http or https URL, such\
                        \ as https://etcd.example.com:2379"
                      rule: "self.all(item, item.matches(r'^https?://[^\\s,$]+$'))"
                  learner:
                    description: "Experimental. Replicates as a learner of etcd 3.6\
                      \ or 3.7 instead of as a client, so that users can change during\
                      \ the import."
                    properties:
                      peerURL:
                        description: "The URL at which etcd's members reach the importer.\
                          \ It must route to port 2380 of the Service NAME-import.\
                          \ Default: that Service's in-cluster DNS name."
                        maxLength: 253
                        type: "string"
                        x-kubernetes-validations:
                        - message: "peerURL must be one http or https URL, such as\
                            \ https://importer.example.com:2380"
                          rule: "self.matches(r'^https?://[^\\s,$]+$')"
                      secretName:
                        description: "A Secret with ca.crt, tls.crt and tls.key. Required\
                          \ if etcd uses peer TLS."
                        maxLength: 253
                        pattern: "^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$"
                        type: "string"
                    type: "object"
                required:
                - "endpoints"
                type: "object"
                x-kubernetes-validations:
                - message: "learner cannot be added or removed during an import: delete\
                    \ the StoreCluster and its volumes, and create it again"
                  rule: "has(self.learner) == has(oldSelf.learner)"
              leadership:
                description: "Placement preferences for the leader. Changes apply\
                  \ without a restart."
                properties:
                  avoid:
                    description: "Members (such as config-2), nodes or zones that\
                      \ should host the leader only if no other can."
                    items:
                      maxLength: 253
                      minLength: 1
                      type: "string"
                    maxItems: 50
                    type: "array"
                  preferredZones:
                    description: "Zones that the leader should be in, such as those\
                      \ with the most clients."
                    items:
                      maxLength: 63
                      minLength: 1
                      type: "string"
                    maxItems: 20
                    type: "array"
                type: "object"
              networkPolicy:
                description: "A NetworkPolicy that admits only the listed clients,\
                  \ the members and the operator. Without it, any pod in the Kubernetes\
                  \ cluster can connect. Changes apply without a restart."
                properties:
                  clients:
                    description: "Peers that may connect to the client and metrics\
                      \ ports, in the format of a NetworkPolicy's ingress from. Include\
                      \ anything that scrapes metrics. The members and the operator\
                      \ are always allowed. Default: all pods in the cluster's namespace."
                    items:
                      type: "object"
                      x-kubernetes-preserve-unknown-fields: true
                    maxItems: 100
                    type: "array"
                  enabled:
                    default: true
                    description: "Whether to create the NetworkPolicy. Default: true\
                      \ if networkPolicy is set."
                    type: "boolean"
                type: "object"
              paused:
                description: "Stops the operator from changing the cluster. The operator\
                  \ keeps updating the status."
                type: "boolean"
              plaintext:
                description: "Set to true to run without TLS. Anyone who can reach\
                  \ the members can then read and write all keys and remove members,\
                  \ and traffic is not encrypted. Ignored while tls is set."
                type: "boolean"
              pod:
                description: "Settings of the member pods. A change causes a rolling\
                  \ update."
                properties:
                  affinity:
                    description: "Node affinity, pod affinity and pod anti-affinity,\
                      \ as in a pod spec."
                    type: "object"
                    x-kubernetes-preserve-unknown-fields: true
                  annotations:
                    additionalProperties:
                      type: "string"
                    description: "Additional pod annotations. They cannot override\
                      \ the operator's own."
                    type: "object"
                  env:
                    description: "Additional environment variables for the store container,\
                      \ such as JAVA_TOOL_OPTIONS."
                    items:
                      properties:
                        name:
                          description: "Name of the variable."
                          maxLength: 253
                          minLength: 1
                          type: "string"
                        value:
                          description: "Value of the variable."
                          maxLength: 32768
                          type: "string"
                        valueFrom:
                          description: "Source of the value, as in a pod spec."
                          type: "object"
                          x-kubernetes-preserve-unknown-fields: true
                      required:
                      - "name"
                      type: "object"
                      x-kubernetes-validations:
                      - message: "env cannot set POD_NAME or ETCD_ variables other\
                          \ than ETCD_LOG_LEVEL and ETCD_METRICS, because the operator\
                          \ configures the members; use spec.store and spec.timing\
                          \ instead"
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
                    description: "Additional labels for member and helper pods. They\
                      \ cannot override the operator's own."
                    type: "object"
                  nodeSelector:
                    additionalProperties:
                      type: "string"
                    description: "Node labels required to schedule a member, as in\
                      \ a pod spec."
                    type: "object"
                  priorityClassName:
                    description: "PriorityClass of the member pods."
                    maxLength: 253
                    type: "string"
                  resources:
                    description: "CPU, memory and ephemeral storage of the store container.\
                      \ Default: requests of 100m and 384Mi, and a memory limit of\
                      \ 768Mi, which is raised if the request is larger. A limit of\
                      \ 256Mi is accepted, but use 384Mi or more: under load, a member\
                      \ needs up to 342Mi."
                    properties:
                      limits:
                        description: "Maximum resources that the container may use."
                        properties:
                          cpu:
                            anyOf:
                            - type: "integer"
                            - type: "string"
                            description: "CPU in cores, such as 500m, '0.5' or 2."
                            x-kubernetes-int-or-string: true
                          ephemeral-storage:
                            anyOf:
                            - type: "integer"
                            - type: "string"
                            description: "Space on the node's disk, such as 4Gi. Members\
                              \ need it only for logs. The backup agent gets the same\
                              \ amount, and needs more unless backup.scratch is set."
                            x-kubernetes-int-or-string: true
                          memory:
                            anyOf:
                            - type: "integer"
                            - type: "string"
                            description: "Memory in bytes, such as 512Mi or 1.5Gi."
                            x-kubernetes-int-or-string: true
                        type: "object"
                        x-kubernetes-validations:
                        - message: "cpu must be a quantity such as 2, 0.5 or 500m"
                          rule: "!has(self.cpu) || (type(self.cpu) == int ? self.cpu\
                            \ >= 0 : isQuantity(self.cpu) && !quantity(self.cpu).isLessThan(quantity('0')))"
                        - message: "memory must be a quantity such as 512Mi, 1.5Gi\
                            \ or 1G"
                          rule: "!has(self.memory) || (type(self.memory) == int ?\
                            \ self.memory >= 0 : isQuantity(self.memory) && !quantity(self.memory).isLessThan(quantity('0')))"
                        - message: "ephemeral-storage must be a quantity such as 512Mi\
                            \ or 4Gi"
                          rule: "!has(self.ephemeral__dash__storage) || (type(self.ephemeral__dash__storage)\
                            \ == int ? self.ephemeral__dash__storage >= 0 : isQuantity(self.ephemeral__dash__storage)\
                            \ && !quantity(self.ephemeral__dash__storage).isLessThan(quantity('0')))"
                      requests:
                        description: "Resources that the scheduler reserves for the\
                          \ container."
                        properties:
                          cpu:
                            anyOf:
                            - type: "integer"
                            - type: "string"
                            description: "CPU in cores, such as 500m, '0.5' or 2."
                            x-kubernetes-int-or-string: true
                          ephemeral-storage:
                            anyOf:
                            - type: "integer"
                            - type: "string"
                            description: "Space on the node's disk, such as 4Gi. Members\
                              \ need it only for logs. The backup agent gets the same\
                              \ amount, and needs more unless backup.scratch is set."
                            x-kubernetes-int-or-string: true
                          memory:
                            anyOf:
                            - type: "integer"
                            - type: "string"
                            description: "Memory in bytes, such as 512Mi or 1.5Gi."
                            x-kubernetes-int-or-string: true
                        type: "object"
                        x-kubernetes-validations:
                        - message: "cpu must be a quantity such as 2, 0.5 or 500m"
                          rule: "!has(self.cpu) || (type(self.cpu) == int ? self.cpu\
                            \ >= 0 : isQuantity(self.cpu) && !quantity(self.cpu).isLessThan(quantity('0')))"
                        - message: "memory must be a quantity such as 512Mi, 1.5Gi\
                            \ or 1G"
                          rule: "!has(self.memory) || (type(self.memory) == int ?\
                            \ self.memory >= 0 : isQuantity(self.memory) && !quantity(self.memory).isLessThan(quantity('0')))"
                        - message: "ephemeral-storage must be a quantity such as 512Mi\
                            \ or 4Gi"
                          rule: "!has(self.ephemeral__dash__storage) || (type(self.ephemeral__dash__storage)\
                            \ == int ? self.ephemeral__dash__storage >= 0 : isQuantity(self.ephemeral__dash__storage)\
                            \ && !quantity(self.ephemeral__dash__storage).isLessThan(quantity('0')))"
                    type: "object"
                    x-kubernetes-validations:
                    - message: "resources.requests must not exceed resources.limits:\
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
                    - message: "resources.limits.memory must be at least 256Mi, and\
                        \ members can be OOM-killed below 342Mi; set 384Mi or more\
                        \ (the default is 768Mi)"
                      rule: "!has(self.limits) || !has(self.limits.memory) || !(type(self.limits.memory)\
                        \ == int || isQuantity(self.limits.memory)) || !(type(self.limits.memory)\
                        \ == int ? quantity('0').add(self.limits.memory) : quantity(self.limits.memory)).isLessThan(quantity('256Mi'))"
                  securityContext:
                    description: "Security context of member and helper pods, as in\
                      \ a pod spec. Each field overrides its default: runAsNonRoot,\
                      \ the RuntimeDefault seccomp profile, runAsUser 65532, and a\
                      \ runAsGroup and fsGroup equal to runAsUser. On OpenShift, or\
                      \ with {}, the three IDs have no default, so that the platform\
                      \ can assign them."
                    type: "object"
                    x-kubernetes-preserve-unknown-fields: true
                  tolerations:
                    description: "Tolerations for node taints, as in a pod spec."
                    items:
                      type: "object"
                      x-kubernetes-preserve-unknown-fields: true
                    maxItems: 50
                    type: "array"
                  topologySpreadConstraints:
                    description: "Topology spread constraints, as in a pod spec. A\
                      \ constraint without a labelSelector selects this cluster's\
                      \ members. Default: best-effort spreading across zones and nodes."
                    items:
                      type: "object"
                      x-kubernetes-preserve-unknown-fields: true
                    maxItems: 10
                    type: "array"
                type: "object"
              replicas:
                default: 3
                description: "Number of voting members: 1, 3, 5, 7 or 9. The operator\
                  \ scales one member at a time; a new member joins as a learner and\
                  \ is promoted once it has caught up. 0 hibernates the cluster: all\
                  \ members stop and keep their volumes until you scale up again.\
                  \ With site, it counts the members of this site and may be even."
                maximum: 9.0
                minimum: 0.0
                type: "integer"
              restore:
                description: "Backup to bootstrap a new cluster from. Ignored after\
                  \ bootstrap."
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
              site:
                description: "Makes this StoreCluster one site of a cluster that spans\
                  \ several Kubernetes clusters. Requires tls, and cannot be removed.\
                  \ See docs/sites.md."
                properties:
                  evictions:
                    description: "When this site's PodDisruptionBudget allows an eviction.\
                      \ DuringTurn: only after the operator has seen a drain and taken\
                      \ the site's turn. WhileHealthy: also while no site has the\
                      \ turn, which AKS and Gatekeeper require; simultaneous drains\
                      \ in two sites can then interrupt the quorum. Default: DuringTurn."
                    enum:
                    - "DuringTurn"
                    - "WhileHealthy"
                    type: "string"
                  join:
                    description: "The running cluster to join. A StoreCluster with\
                      \ join never bootstraps a cluster of its own. kubectl coxswain\
                      \ add-site prints it."
                    properties:
                      credentialsSecretName:
                        description: "A Secret with a peer certificate of another\
                          \ site: ca.crt, tls.crt and tls.key. The operator uses it\
                          \ until the other sites trust this site's own CA. Delete\
                          \ the Secret after the join."
                        maxLength: 253
                        pattern: "^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$"
                        type: "string"
                      endpoints:
                        description: "Peer URLs of members in other sites."
                        items:
                          maxLength: 253
                          type: "string"
                        maxItems: 16
                        minItems: 1
                        type: "array"
                        x-kubernetes-validations:
                        - message: "each of site.join.endpoints must be an https URL\
                            \ with a port and no path, such as https://config-0.east.example.com:2380"
                          rule: "self.all(item, item.matches(r'^https://[-A-Za-z0-9.]+:[0-9]{1,5}$'))"
                    required:
                    - "endpoints"
                    type: "object"
                  leave:
                    description: "Removes this site's members from the cluster, one\
                      \ at a time, as a scale-in does. Set it and wait before you\
                      \ delete the StoreCluster. Default: false."
                    type: "boolean"
                  name:
                    description: "Name of this site, such as west. Immutable."
                    maxLength: 63
                    pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?$"
                    type: "string"
                  peerCertificateName:
                    description: "A DNS name that the peer certificates of all sites\
                      \ contain; it need not resolve. Default: NAME-peers.NAMESPACE.svc\
                      \ of this StoreCluster. A joining site uses the value of the\
                      \ first site. Immutable."
                    maxLength: 253
                    pattern: "^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$"
                    type: "string"
                  peerURL:
                    description: "The URL at which the members and operators of all\
                      \ sites reach port 2380 of a member here, such as https://{member}.west.example.com:2380.\
                      \ {member} is the pod's name and {ordinal} its number. A running\
                      \ member gets a changed URL only after it has responded there."
                    maxLength: 253
                    type: "string"
                    x-kubernetes-validations:
                    - message: "site.peerURL must be a lowercase https URL with a\
                        \ port and no path, such as https://{member}.west.example.com:2380"
                      rule: "self.matches(r'^https://[-a-z0-9.{}]+:[0-9]*(\\{ordinal\\\
                        })?$')"
                  role:
                    description: "Full: the members serve clients, and lead if that\
                      \ gives the fastest writes. Preferred: the leader is placed\
                      \ here. TieBreaker: the members vote and store all data, but\
                      \ serve no clients. A change causes a rolling update. Default:\
                      \ Full."
                    enum:
                    - "Full"
                    - "Preferred"
                    - "TieBreaker"
                    type: "string"
                required:
                - "name"
                - "peerURL"
                type: "object"
                x-kubernetes-validations:
                - message: "site.name and site.peerCertificateName cannot be changed;\
                    \ add a new site, and let this one leave"
                  rule: "self.name == oldSelf.name && has(self.peerCertificateName)\
                    \ == has(oldSelf.peerCertificateName) && (!has(self.peerCertificateName)\
                    \ || self.peerCertificateName == oldSelf.peerCertificateName)"
                - message: "site.join cannot be removed, because it keeps this site\
                    \ from bootstrapping a second cluster"
                  rule: "has(self.join) || !has(oldSelf.join)"
                - message: "a tie-breaker serves no clients, so it cannot be the first\
                    \ site; set site.join"
                  rule: "has(self.join) || !has(self.role) || self.role != 'TieBreaker'"
                - message: "site.peerURL must give each member its own https URL with\
                    \ a port, by {member} or {ordinal}, such as https://{member}.west.example.com:2380"
                  rule: "self.peerURL.contains('{member}') || self.peerURL.contains('{ordinal}')"
              standby:
                description: "Pairs this cluster with one in another site, as primary\
                  \ and standby. Set it in both. Requires tls. See docs/standby.md."
                properties:
                  credentialsSecretName:
                    description: "A Secret with the credentials for root access to\
                      \ the other cluster: ca.crt, tls.crt and tls.key, and username\
                      \ and password if needed."
                    maxLength: 253
                    pattern: "^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$"
                    type: "string"
                  initialRole:
                    default: "Standby"
                    description: "Standby: a new cluster bootstraps from a snapshot\
                      \ of the other one. Primary: it keeps its own data. Immutable;\
                      \ a promotion changes only status.standby.role."
                    enum:
                    - "Primary"
                    - "Standby"
                    type: "string"
                  remoteBackups:
                    description: "The other cluster's spec.backup.storage. A standby\
                      \ catches up from it after a long outage. Without it, such a\
                      \ standby must be created again."
                    properties:
                      azure:
                        description: "A container in Azure Blob Storage. Set one of\
                          \ s3, azure and claimName."
                        properties:
                          account:
                            description: "Name of the storage account, without .blob.core.windows.net."
                            maxLength: 24
                            minLength: 3
                            pattern: "^[a-z0-9]+$"
                            type: "string"
                          caSecretName:
                            description: "A Secret whose ca.crt is the CA of the endpoint's\
                              \ certificate. Default: the public CAs."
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
                            description: "A Secret with either AZURE_STORAGE_KEY or\
                              \ AZURE_STORAGE_SAS_TOKEN. Default: the workload identity\
                              \ of serviceAccountName."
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
                              \ writes under PREFIX/CLUSTER_ID, so clusters can share\
                              \ a prefix."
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
                        description: "An existing PersistentVolumeClaim in this namespace.\
                          \ Set one of s3, azure and claimName."
                        maxLength: 253
                        pattern: "^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$"
                        type: "string"
                      encryptionSecretName:
                        description: "A Secret whose entry named key holds at least\
                          \ 32 random bytes. Backups are encrypted with this key and\
                          \ cannot be restored without it, so keep a copy outside\
                          \ Kubernetes."
                        maxLength: 253
                        pattern: "^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$"
                        type: "string"
                      s3:
                        description: "A bucket in AWS S3 or an S3-compatible service.\
                          \ Set one of s3, azure and claimName."
                        properties:
                          bucket:
                            description: "Name of an existing bucket, without s3://."
                            maxLength: 63
                            minLength: 3
                            pattern: "^[-_.A-Za-z0-9]+$"
                            type: "string"
                          caSecretName:
                            description: "A Secret whose ca.crt is the CA of the endpoint's\
                              \ certificate. Default: the public CAs."
                            maxLength: 253
                            pattern: "^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$"
                            type: "string"
                          credentialsSecretName:
                            description: "A Secret with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.\
                              \ Default: the pod's workload identity."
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
                            description: "Whether to use path-style addressing, with\
                              \ the bucket in the path instead of the host name. Default:\
                              \ true if endpoint is set."
                            type: "boolean"
                          prefix:
                            description: "Key prefix in the bucket. Each cluster writes\
                              \ under PREFIX/CLUSTER_ID, so clusters can share a prefix."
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
                  remoteEndpoints:
                    description: "Client URLs of the cluster in the other site. They\
                      \ must use https."
                    items:
                      maxLength: 253
                      type: "string"
                    maxItems: 16
                    minItems: 1
                    type: "array"
                    x-kubernetes-validations:
                    - message: "each of standby.remoteEndpoints must be one https\
                        \ URL, such as https://config.east.example.com:2379"
                      rule: "self.all(item, item.matches(r'^https://[^\\s,$]+$'))"
                required:
                - "credentialsSecretName"
                - "remoteEndpoints"
                type: "object"
                x-kubernetes-validations:
                - message: "standby.initialRole is immutable: to switch roles, run\
                    \ kubectl coxswain promote in the standby's site"
                  rule: "self.initialRole == oldSelf.initialRole"
              storage:
                description: "The persistent volume of each member."
                properties:
                  adoptAsNewCluster:
                    description: "Whether to create a new cluster, with new IDs, from\
                      \ adopted volumes that come from a StoreCluster with another\
                      \ namespace or name. It starts from the first member's volume.\
                      \ If false, the members on such volumes stay stopped. Default:\
                      \ false."
                    type: "boolean"
                  adoptExisting:
                    description: "Whether to start from the volumes that a deleted\
                      \ StoreCluster of the same name left behind. If false, such\
                      \ volumes block the cluster's creation and are left untouched.\
                      \ Default: false."
                    type: "boolean"
                  annotations:
                    additionalProperties:
                      type: "string"
                    description: "Additional annotations for the members' PVCs. They\
                      \ cannot override the operator's own."
                    type: "object"
                  labels:
                    additionalProperties:
                      type: "string"
                    description: "Additional labels for the members' PVCs. They cannot\
                      \ override the operator's own."
                    type: "object"
                  retention:
                    description: "Whether PVCs are kept or deleted after a scale-down\
                      \ or deletion."
                    properties:
                      whenDeleted:
                        default: "Retain"
                        description: "What happens to the PVCs and Secrets when the\
                          \ StoreCluster is deleted. With Retain, applying the same\
                          \ manifest with storage.adoptExisting brings the cluster\
                          \ back."
                        enum:
                        - "Delete"
                        - "Retain"
                        type: "string"
                      whenScaled:
                        default: "Delete"
                        description: "What happens to a member's PVC on scale-down.\
                          \ With Retain, delete the PVC yourself before you scale\
                          \ up to that ordinal again."
                        enum:
                        - "Delete"
                        - "Retain"
                        type: "string"
                    type: "object"
                  size:
                    anyOf:
                    - type: "integer"
                    - type: "string"
                    description: "Size of each member's volume, such as 8Gi. If the\
                      \ size shrinks or the volumes cannot be expanded, the operator\
                      \ migrates members to new volumes one at a time."
                    x-kubernetes-int-or-string: true
                  storageClassName:
                    description: "StorageClass of the volumes. Changing it migrates\
                      \ members to new volumes one at a time. Default: the default\
                      \ StorageClass."
                    maxLength: 253
                    type: "string"
                  volumeAttributesClassName:
                    description: "VolumeAttributesClass of the PVCs, such as one with\
                      \ more IOPS. A change applies without a restart. It needs Kubernetes\
                      \ 1.34 and support by the CSI driver. PVCs keep their class\
                      \ if you remove this field."
                    maxLength: 253
                    pattern: "^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$"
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
                description: "Storage quota, history compaction, request limits and\
                  \ corruption checks."
                properties:
                  compaction:
                    description: "Automatic compaction of old revisions. Changes apply\
                      \ without a restart."
                    properties:
                      retention:
                        description: "How long old revisions can be read and watched\
                          \ before they are compacted, such as 5m or 1h30m. 0 disables\
                          \ automatic compaction: history then grows until a client\
                          \ compacts it. Default: 5m."
                        maxLength: 20
                        type: "string"
                        x-kubernetes-validations:
                        - message: "compaction.retention must be whole hours, minutes\
                            \ or seconds, such as 5m, 1h30m or 24h, or '0' to disable\
                            \ automatic compaction"
                          rule: "self.matches('^(0|([1-9][0-9]{0,3}h)?([1-9][0-9]{0,4}m)?([1-9][0-9]{0,5}s)?)$')"
                    type: "object"
                  corruptionCheckInterval:
                    description: "Interval at which the leader compares the hashes\
                      \ of all members' data, such as 30m or 12h (--corrupt-check-time).\
                      \ A difference raises etcd's CORRUPT alarm. 0 disables the check.\
                      \ A change causes a rolling update. Default: 1h, or 0 for a\
                      \ cluster that was created by operator 0.1 or 0.2."
                    maxLength: 20
                    type: "string"
                    x-kubernetes-validations:
                    - message: "corruptionCheckInterval must be whole hours, minutes\
                        \ or seconds, such as 30m, 1h30m or 168h, or '0' to disable\
                        \ the check"
                      rule: "self.matches('^(0|[1-9][0-9]{0,3}h([0-9]{1,2}m)?([0-9]{1,2}s)?|[1-9][0-9]{0,4}m([0-9]{1,2}s)?|[1-9][0-9]{0,5}s)$')"
                  cors:
                    description: "The origins of the web pages that may call the members,\
                      \ such as https://ui.example.com, or * for all (--cors). A change\
                      \ causes a rolling update. Default: none."
                    items:
                      maxLength: 270
                      pattern: "^(\\*|[a-z][-+.a-z0-9]*://[^/,\\s$]+)$"
                      type: "string"
                    maxItems: 32
                    type: "array"
                  maxRequestBytes:
                    description: "Maximum size of a client request in bytes, from\
                      \ 64 KiB to 10 MiB (--max-request-bytes). A change causes a\
                      \ rolling update. Default: 1572864."
                    maximum: 1.048576E7
                    minimum: 65536.0
                    type: "integer"
                  maxTxnOps:
                    description: "Maximum number of operations in a transaction (--max-txn-ops).\
                      \ A change causes a rolling update. Default: 128."
                    maximum: 65536.0
                    minimum: 1.0
                    type: "integer"
                  prefixLimits:
                    description: "Limits and scheduling weights of key prefixes. They\
                      \ apply to all clients, also without auth. Requires feature\
                      \ level 2. Changes apply without a restart. See docs/tenants.md."
                    items:
                      properties:
                        bytes:
                          anyOf:
                          - type: "integer"
                          - type: "string"
                          description: "Maximum size of the keys, values and uncompacted\
                            \ history under the prefix, such as 200Mi. Default: unlimited."
                          minimum: 1.0
                          pattern: "^([1-9][0-9]{0,14}(Ki|k)?|([1-9][0-9]{0,5}([.][0-9]{1,3})?|0[.][0-9]{0,2}[1-9]0?)([KMGT]i|[kMGT]))$"
                          x-kubernetes-int-or-string: true
                        keys:
                          description: "Maximum number of keys under the prefix. Default:\
                            \ unlimited."
                          minimum: 1.0
                          type: "integer"
                        mode:
                          default: "Enforce"
                          description: "Enforce rejects requests that exceed a limit.\
                            \ Observe accepts them, ignores the weight and only reports\
                            \ the usage."
                          enum:
                          - "Enforce"
                          - "Observe"
                          type: "string"
                        name:
                          description: "Name of this entry. Metrics and kubectl coxswain\
                            \ top show it as coxswain:prefix:NAME."
                          maxLength: 40
                          minLength: 1
                          pattern: "^[a-z0-9]([-a-z0-9]*[a-z0-9])?$"
                          type: "string"
                        prefix:
                          description: "The key prefix, such as /registry/events/.\
                            \ Required. Limited prefixes may be nested, but not equal."
                          maxLength: 1024
                          type: "string"
                        weight:
                          description: "Share of a busy member's capacity, relative\
                            \ to other tenants, users and connections. Default: 1."
                          maximum: 1000.0
                          minimum: 1.0
                          type: "integer"
                      required:
                      - "name"
                      type: "object"
                      x-kubernetes-validations:
                      - message: "an entry of prefixLimits must set prefix, such as\
                          \ prefix: /registry/events/"
                        rule: "has(self.prefix)"
                    maxItems: 64
                    type: "array"
                    x-kubernetes-list-map-keys:
                    - "name"
                    x-kubernetes-list-type: "map"
                  quota:
                    anyOf:
                    - type: "integer"
                    - type: "string"
                    description: "Storage quota of each member. Above it, the cluster\
                      \ raises etcd's NOSPACE alarm and rejects writes. At most half\
                      \ of storage.size. Changes apply without a restart. Default:\
                      \ 40 % of storage.size, up to 8Gi."
                    x-kubernetes-int-or-string: true
                  redirectClients:
                    description: "Whether a sick member sends its clients to other\
                      \ members (--redirect-clients). A change causes a rolling update.\
                      \ See docs/sick-members.md. Default: true."
                    type: "boolean"
                  watchProgressNotifyInterval:
                    description: "Interval between progress notifications to an idle\
                      \ watch that requests them, such as 500ms, 5s or 1m30s (--watch-progress-notify-interval).\
                      \ A change causes a rolling update. Default: 10m."
                    maxLength: 20
                    type: "string"
                    x-kubernetes-validations:
                    - message: "watchProgressNotifyInterval must be a duration of\
                        \ at least 100ms, such as 500ms, 5s or 1m30s"
                      rule: "self.matches('^([1-9][0-9]{0,3}h([0-9]{1,2}m)?([0-9]{1,2}s)?|[1-9][0-9]{0,4}m([0-9]{1,2}s)?|[1-9][0-9]{0,5}s|[1-9][0-9]{2,5}ms)$')"
                type: "object"
                x-kubernetes-validations:
                - fieldPath: ".quota"
                  message: "store.quota must be a quantity above 0, such as 2Gi, 1.5Gi\
                    \ or 500M"
                  rule: "!has(self.quota) || (type(self.quota) == int ? self.quota\
                    \ > 0 : isQuantity(self.quota) && quantity(self.quota).isGreaterThan(quantity('0')))"
              timing:
                description: "Raft heartbeat interval and election timeout."
                properties:
                  electionMillis:
                    description: "Election timeout in milliseconds: how long a follower\
                      \ waits without a heartbeat before it starts an election. At\
                      \ least 5 times heartbeatMillis. Only for mode Fixed."
                    maximum: 50000.0
                    minimum: 50.0
                    type: "integer"
                  heartbeatMillis:
                    description: "Heartbeat interval in milliseconds. Only for mode\
                      \ Fixed."
                    maximum: 10000.0
                    minimum: 10.0
                    type: "integer"
                  maxElectionMillis:
                    description: "The longest election timeout that Auto may choose,\
                      \ in milliseconds."
                    maximum: 50000.0
                    minimum: 300.0
                    type: "integer"
                  minHeartbeatMillis:
                    description: "The shortest heartbeat interval that Auto may choose,\
                      \ in milliseconds."
                    maximum: 10000.0
                    minimum: 20.0
                    type: "integer"
                  mode:
                    default: "Auto"
                    description: "Auto: the leader tunes the heartbeat interval and\
                      \ election timeout from measurements. Fixed: heartbeatMillis\
                      \ and electionMillis apply, without a restart. Observe: the\
                      \ values stay unchanged, and status.timing.recommended shows\
                      \ what Auto would set."
                    enum:
                    - "Auto"
                    - "Fixed"
                    - "Observe"
                    type: "string"
                  profile:
                    description: "Trade-off between failover time and leader changes.\
                      \ Standard: a timeout of ten round trips, as etcd recommends,\
                      \ unless recurring stalls call for another. Fast: five round\
                      \ trips and at least 160 ms instead of 300, heartbeats from\
                      \ 20 ms, and a leader change for a smaller gain. Default: Standard."
                    enum:
                    - "Fast"
                    - "Standard"
                    type: "string"
                type: "object"
                x-kubernetes-validations:
                - message: "timing.mode Fixed requires both heartbeatMillis and electionMillis"
                  rule: "self.mode != 'Fixed' || (has(self.heartbeatMillis) && has(self.electionMillis))"
                - message: "heartbeatMillis and electionMillis require timing.mode\
                    \ Fixed: remove them, or set mode to Fixed"
                  rule: "self.mode == 'Fixed' || (!has(self.heartbeatMillis) && !has(self.electionMillis))"
                - message: "electionMillis must be at least 5 times heartbeatMillis,\
                    \ so that one late heartbeat does not start an election"
                  rule: "!has(self.heartbeatMillis) || !has(self.electionMillis) ||\
                    \ self.electionMillis >= 5 * self.heartbeatMillis"
                - message: "maxElectionMillis must be at least 5 times minHeartbeatMillis;\
                    \ otherwise no valid timeout fits within the bounds"
                  rule: "!has(self.minHeartbeatMillis) || !has(self.maxElectionMillis)\
                    \ || self.maxElectionMillis >= 5 * self.minHeartbeatMillis"
              tls:
                description: "Mutual TLS (mTLS) for client and peer connections; {}\
                  \ enables it with defaults. Clients then need the certificate in\
                  \ the Secret NAME-client-tls. A new cluster needs either tls or\
                  \ plaintext."
                properties:
                  allowPlaintext:
                    description: "Whether members also accept clients without TLS.\
                      \ Members use TLS with each other. Use it while you enable or\
                      \ disable TLS on a running cluster. Default: false."
                    type: "boolean"
                  authorityTrustDelay:
                    description: "During CA rotation, how long the new CA is trusted\
                      \ before it signs certificates. Clients that keep a copy of\
                      \ ca.crt must update it within this time. Default: 168h."
                    maxLength: 20
                    type: "string"
                    x-kubernetes-validations:
                    - message: "authorityTrustDelay must be whole hours, minutes or\
                        \ seconds above 0, such as 30m, 1h30m or 168h"
                      rule: "self.matches('^([1-9][0-9]{0,3}h)?([1-9][0-9]{0,4}m)?([1-9][0-9]{0,5}s)?$')"
                  cipherSuites:
                    description: "The cipher suites for TLS 1.2, by their IANA names.\
                      \ Those of TLS 1.3 are always enabled. A change causes a rolling\
                      \ restart. Default: the JDK's."
                    items:
                      maxLength: 64
                      type: "string"
                    maxItems: 15
                    type: "array"
                    x-kubernetes-validations:
                    - message: "cipherSuites must be IANA names of ECDHE suites with\
                        \ AES or ChaCha20, such as TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256"
                      rule: "self.all(item, item.matches('^TLS_((ECDHE_(ECDSA|RSA)_WITH_)?(AES_128_GCM_SHA256|AES_256_GCM_SHA384|CHACHA20_POLY1305_SHA256)|ECDHE_(ECDSA|RSA)_WITH_(AES_128_CBC_SHA256|AES_(128|256)_CBC_SHA|CHACHA20_POLY1305))$'))"
                  clientCASecretName:
                    description: "A Secret in this namespace whose ca.crt holds additional\
                      \ CAs to trust for client certificates. A certificate's common\
                      \ name is its user name, so anyone who can obtain a certificate\
                      \ for root from these CAs has full access."
                    maxLength: 253
                    pattern: "^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$"
                    type: "string"
                  clientCertificates:
                    description: "Whether clients must present a certificate. Optional\
                      \ admits clients with only a password while authentication is\
                      \ enabled; it needs spec.auth. A change causes a rolling restart.\
                      \ Default: Required."
                    enum:
                    - "Optional"
                    - "Required"
                    type: "string"
                  clientSecretTemplate:
                    description: "Labels and annotations for the Secret NAME-client-tls."
                    properties:
                      annotations:
                        additionalProperties:
                          type: "string"
                        description: "Additional annotations."
                        type: "object"
                      labels:
                        additionalProperties:
                          type: "string"
                        description: "Additional labels. The operator's own labels\
                          \ take precedence."
                        type: "object"
                    type: "object"
                  hosts:
                    description: "Additional DNS names or IPv4 addresses for the server\
                      \ certificate, such as those of a load balancer. In-cluster\
                      \ names are included automatically."
                    items:
                      maxLength: 253
                      type: "string"
                    maxItems: 20
                    type: "array"
                    x-kubernetes-validations:
                    - message: "each of tls.hosts must be a DNS name or an IPv4 address,\
                        \ such as config.example.com, *.example.com or 192.0.2.1;\
                        \ for an IPv6 address, use a DNS name"
                      rule: "self.all(item, item.matches(r'^((\\*\\.)?([A-Za-z0-9]([-A-Za-z0-9]*[A-Za-z0-9])?\\\
                        .)*[A-Za-z]([-A-Za-z0-9]*[A-Za-z0-9])?|((25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])\\\
                        .){3}(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9]))$'))"
                  minVersion:
                    description: "The oldest TLS version that members accept: TLS1.2\
                      \ or TLS1.3. Members and the operator always use TLS 1.3 with\
                      \ each other. A change causes a rolling restart. Default: TLS1.2."
                    maxLength: 6
                    pattern: "^TLS1[.][23]$"
                    type: "string"
                  peer:
                    description: "Source of the certificate that members present to\
                      \ each other. Default: the operator issues it."
                    properties:
                      issuerRef:
                        description: "A cert-manager issuer. The operator requests\
                          \ a certificate with the required names from it."
                        properties:
                          group:
                            description: "API group of the issuer. Default: cert-manager.io."
                            maxLength: 253
                            type: "string"
                          kind:
                            description: "Issuer, ClusterIssuer, or the kind of an\
                              \ external issuer. Default: Issuer."
                            maxLength: 63
                            type: "string"
                          name:
                            description: "Name of the issuer."
                            maxLength: 253
                            pattern: "^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$"
                            type: "string"
                        required:
                        - "name"
                        type: "object"
                      secretName:
                        description: "A Secret in this namespace with tls.crt, tls.key\
                          \ and ca.crt. You renew it; the operator validates and copies\
                          \ it."
                        maxLength: 253
                        pattern: "^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$"
                        type: "string"
                    type: "object"
                    x-kubernetes-validations:
                    - message: "set exactly one of issuerRef and secretName, or omit\
                        \ the field to have the operator issue the certificate"
                      rule: "has(self.issuerRef) != has(self.secretName)"
                  server:
                    description: "Source of the certificate that members present to\
                      \ clients. Default: the operator issues it."
                    properties:
                      issuerRef:
                        description: "A cert-manager issuer. The operator requests\
                          \ a certificate with the required names from it."
                        properties:
                          group:
                            description: "API group of the issuer. Default: cert-manager.io."
                            maxLength: 253
                            type: "string"
                          kind:
                            description: "Issuer, ClusterIssuer, or the kind of an\
                              \ external issuer. Default: Issuer."
                            maxLength: 63
                            type: "string"
                          name:
                            description: "Name of the issuer."
                            maxLength: 253
                            pattern: "^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$"
                            type: "string"
                        required:
                        - "name"
                        type: "object"
                      secretName:
                        description: "A Secret in this namespace with tls.crt, tls.key\
                          \ and ca.crt. You renew it; the operator validates and copies\
                          \ it."
                        maxLength: 253
                        pattern: "^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$"
                        type: "string"
                    type: "object"
                    x-kubernetes-validations:
                    - message: "set exactly one of issuerRef and secretName, or omit\
                        \ the field to have the operator issue the certificate"
                      rule: "has(self.issuerRef) != has(self.secretName)"
                type: "object"
                x-kubernetes-validations:
                - message: "cipherSuites applies only to TLS 1.2; remove it, or set\
                    \ minVersion to TLS1.2"
                  rule: "!has(self.cipherSuites) || size(self.cipherSuites) == 0 ||\
                    \ !has(self.minVersion) || self.minVersion == 'TLS1.2'"
                - message: "the operator issues ECDSA certificates, so cipherSuites\
                    \ must include a TLS_ECDHE_ECDSA suite"
                  rule: "!has(self.cipherSuites) || size(self.cipherSuites) == 0 ||\
                    \ has(self.server) || self.cipherSuites.exists(suite, suite.startsWith('TLS_ECDHE_ECDSA_'))"
              update:
                description: "Update strategy for changes that require a member restart."
                properties:
                  featureLevelSoak:
                    description: "How long all members must run a new version before\
                      \ the operator raises the feature level, such as 72h or 30m.\
                      \ Raising it enables the version's new features and rules out\
                      \ a rollback. 0s raises it as soon as all members are updated\
                      \ and healthy. Never keeps the current level. Default: 24h."
                    maxLength: 20
                    type: "string"
                    x-kubernetes-validations:
                    - message: "featureLevelSoak must be whole hours, minutes or seconds,\
                        \ such as 0s, 30m or 72h, or Never"
                      rule: "self.matches('^(Never|[0-9]{1,4}h([0-9]{1,2}m)?([0-9]{1,2}s)?|[0-9]{1,5}m([0-9]{1,2}s)?|[0-9]{1,6}s)$')"
                  minStableSeconds:
                    default: 10
                    description: "How many seconds all members must be healthy before\
                      \ the next one restarts. Only for QuorumAware."
                    maximum: 3600.0
                    minimum: 5.0
                    type: "integer"
                  type:
                    default: "QuorumAware"
                    description: "QuorumAware: the operator performs a rolling update,\
                      \ with the leader last. OnDelete: a member is updated when you\
                      \ delete its pod."
                    enum:
                    - "OnDelete"
                    - "QuorumAware"
                    type: "string"
                  windows:
                    description: "Maintenance windows for restarts and volume migrations\
                      \ of healthy members, in UTC, such as 22:00-04:00 (daily), Sat\
                      \ 01:00-05:00 or Mon-Fri 02:00-03:00. Repairs do not wait for\
                      \ a window. Default: any time."
                    items:
                      maxLength: 32
                      type: "string"
                    maxItems: 20
                    type: "array"
                    x-kubernetes-validations:
                    - message: "each of update.windows must be a time range in UTC,\
                        \ optionally after a day or a range of days, such as 22:00-04:00,\
                        \ Sat 01:00-05:00 or Mon-Fri 02:00-03:00"
                      rule: "self.all(item, item.matches('^((Mon|Tue|Wed|Thu|Fri|Sat|Sun)(-(Mon|Tue|Wed|Thu|Fri|Sat|Sun))?\
                        \ )?([01][0-9]|2[0-3]):[0-5][0-9]-([01][0-9]|2[0-3]):[0-5][0-9]$'))"
                type: "object"
              version:
                description: "Store version, which is also the image tag unless image\
                  \ overrides it. A change causes a rolling update; docs/upgrade.md\
                  \ lists the allowed upgrades and rollbacks. If empty, the operator\
                  \ records its own version when it creates the cluster, so upgrading\
                  \ the operator does not upgrade the cluster."
                maxLength: 64
                pattern: "^([0-9]+\\.[0-9]+\\.[0-9]+(-[0-9A-Za-z.-]+)?)?$"
                type: "string"
            required:
            - "storage"
            type: "object"
            x-kubernetes-validations:
            - fieldPath: ".replicas"
              message: "replicas must be odd (1, 3, 5, 7 or 9), or 0 to hibernate:\
                \ an even number needs a larger quorum without tolerating more failures"
              rule: "self.replicas == 0 || self.replicas % 2 == 1 || has(self.site)"
            - message: "store.quota must be at most half of storage.size: compaction,\
                \ snapshots and the WAL need the rest"
              rule: "!has(self.store) || !has(self.store.quota) || !(type(self.store.quota)\
                \ == int || isQuantity(self.store.quota)) || !(type(self.storage.size)\
                \ == int || isQuantity(self.storage.size)) || (type(self.store.quota)\
                \ == int ? quantity('0').add(self.store.quota).add(self.store.quota)\
                \ : quantity(self.store.quota).add(quantity(self.store.quota))).compareTo(type(self.storage.size)\
                \ == int ? quantity('0').add(self.storage.size) : quantity(self.storage.size))\
                \ <= 0"
            - fieldPath: ".auth"
              message: "auth requires tls, which encrypts passwords and lets the operator\
                \ authenticate with a certificate: set tls first"
              rule: "!has(self.auth) || has(self.tls)"
            - message: "tls.clientCertificates: Optional requires auth, because a\
                \ client without a certificate must log in: set auth, or set tls.clientCertificates\
                \ to Required"
              rule: "has(self.auth) || !has(self.tls) || !has(self.tls.clientCertificates)\
                \ || self.tls.clientCertificates == 'Required'"
            - message: "restore and import cannot be combined, because a cluster bootstraps\
                \ from one source: remove one of them"
              rule: "!has(self.restore) || !has(self.__import__)"
            - message: "an import needs a store.maxRequestBytes of at least 1572864,\
                \ because it copies keys in batches of that size: lower it after you\
                \ have removed import"
              rule: "!has(self.__import__) || !has(self.store) || !has(self.store.maxRequestBytes)\
                \ || self.store.maxRequestBytes >= 1572864"
            - fieldPath: ".standby"
              message: "standby requires tls, because all data travels between the\
                \ sites: set tls first"
              rule: "!has(self.standby) || has(self.tls)"
            - message: "a standby bootstraps from its primary: remove restore and\
                \ import, or set standby.initialRole to Primary"
              rule: "!has(self.standby) || self.standby.initialRole == 'Primary' ||\
                \ !(has(self.restore) || has(self.__import__))"
            - fieldPath: ".site"
              message: "site requires tls without allowPlaintext, because traffic\
                \ between sites must be encrypted"
              rule: "!has(self.site) || (has(self.tls) && !(has(self.tls.allowPlaintext)\
                \ && self.tls.allowPlaintext))"
            - message: "site cannot be removed; to take this site out of the cluster,\
                \ set site.leave"
              rule: "has(self.site) || !has(oldSelf.site)"
            - fieldPath: ".replicas"
              message: "a site cannot hibernate, because the other sites count on\
                \ its votes; to remove its members, set site.leave"
              rule: "!has(self.site) || self.replicas > 0"
            - message: "site cannot be combined with standby, nor site.join with restore\
                \ or import; remove one of them"
              rule: "!has(self.site) || !(has(self.standby) || (has(self.site.join)\
                \ && (has(self.restore) || has(self.__import__))))"
          status:
            default:
              observedGeneration: -1
            properties:
              backup:
                description: "Summary of the backups. Absent without spec.backup.\
                  \ The BackupReady condition reports whether they are up to date."
                properties:
                  location:
                    description: "Where this cluster's backups are stored."
                    maxLength: 512
                    type: "string"
                  newestAt:
                    description: "When the newest snapshot was taken."
                    maxLength: 32
                    type: "string"
                  oldestAt:
                    description: "The earliest time that the cluster can be restored\
                      \ to. After a change of the encryption key, older snapshots\
                      \ need the key that they were written with."
                    maxLength: 32
                    type: "string"
                  snapshots:
                    description: "Number of verified snapshots."
                    type: "integer"
                type: "object"
              bootstrapped:
                description: "Whether the cluster has completed bootstrap with all\
                  \ its initial members."
                type: "boolean"
              clusterId:
                description: "Cluster ID, as etcdctl prints it."
                maxLength: 16
                type: "string"
              conditions:
                description: "The cluster's conditions. docs/conditions.md lists every\
                  \ reason."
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
                maxItems: 24
                type: "array"
                x-kubernetes-list-map-keys:
                - "type"
                x-kubernetes-list-type: "map"
              connection:
                description: "The endpoints and Secrets with which clients connect."
                properties:
                  clientSecretName:
                    description: "The Secret that clients mount. Set with spec.tls\
                      \ and without spec.auth."
                    maxLength: 253
                    type: "string"
                  endpoint:
                    description: "URL of the client Service inside Kubernetes."
                    maxLength: 256
                    type: "string"
                  externalEndpoints:
                    description: "URLs for clients outside Kubernetes: the advertised\
                      \ addresses, then those of the load balancer."
                    items:
                      maxLength: 300
                      type: "string"
                    maxItems: 64
                    type: "array"
                  users:
                    description: "The users whose Secrets exist, including root."
                    items:
                      properties:
                        name:
                          description: "User name in the spec."
                          maxLength: 40
                          type: "string"
                        secretName:
                          description: "The Secret with the user's credentials and\
                            \ the endpoint."
                          maxLength: 253
                          type: "string"
                      required:
                      - "name"
                      - "secretName"
                      type: "object"
                    maxItems: 65
                    type: "array"
                type: "object"
              genesis:
                description: "The initial members that bootstrap the cluster. Recorded\
                  \ before the first pod is created."
                items:
                  maxLength: 64
                  type: "string"
                maxItems: 9
                type: "array"
              import:
                description: "Progress of the import from etcd. Absent unless the\
                  \ cluster was created with spec.import."
                properties:
                  lagRevisions:
                    description: "Number of revisions that the cluster is behind etcd.\
                      \ Absent if unknown."
                    type: "integer"
                  message:
                    description: "Result of the switchover."
                    maxLength: 1024
                    type: "string"
                  phase:
                    description: "Following: the cluster replicates from etcd and\
                      \ rejects client writes. Open: the switchover is complete and\
                      \ the cluster accepts writes."
                    enum:
                    - "Following"
                    - "Open"
                    type: "string"
                type: "object"
              lastReplacement:
                description: "The most recent replacement of a member that lost its\
                  \ data, if any."
                properties:
                  code:
                    description: "Why the member was replaced: an error code from\
                      \ docs/errors.md, NODE_GONE, or NODE_EXCLUDED (spec.pod excludes\
                      \ every node that can mount its volume)."
                    maxLength: 64
                    type: "string"
                  member:
                    description: "Name of the replaced member's pod."
                    maxLength: 64
                    type: "string"
                  startedAt:
                    description: "When the replacement started."
                    maxLength: 32
                    type: "string"
                type: "object"
              leader:
                description: "The current leader."
                properties:
                  memberId:
                    description: "The leader's member ID, as etcdctl prints it."
                    maxLength: 16
                    type: "string"
                  name:
                    description: "Name of the leader's pod."
                    maxLength: 64
                    type: "string"
                  since:
                    description: "When the operator first observed this leader in\
                      \ this term."
                    maxLength: 32
                    type: "string"
                  term:
                    description: "The leader's Raft term."
                    type: "integer"
                type: "object"
              learners:
                description: "Number of learners in the member list."
                type: "integer"
              members:
                description: "All members, by pod name."
                items:
                  properties:
                    lastError:
                      description: "The container's last termination message."
                      maxLength: 512
                      type: "string"
                    memberId:
                      description: "Member ID, as etcdctl prints it."
                      maxLength: 16
                      type: "string"
                    name:
                      description: "Name of the member's pod."
                      maxLength: 64
                      minLength: 1
                      type: "string"
                    node:
                      description: "The node that the pod runs on."
                      maxLength: 253
                      type: "string"
                    phase:
                      description: "Pending: no pod is scheduled. Starting: the container\
                        \ runs but is not ready. Running: it is ready. Failing: it\
                        \ exited and will be restarted. Leaving: the pod is being\
                        \ deleted."
                      enum:
                      - "Failing"
                      - "Leaving"
                      - "Pending"
                      - "Running"
                      - "Starting"
                      type: "string"
                    podUid:
                      description: "UID of the member's pod."
                      maxLength: 64
                      type: "string"
                    restarts:
                      description: "Restart count of the member's container."
                      type: "integer"
                    role:
                      description: "The member's Raft role. Absent if it is not in\
                        \ the member list."
                      enum:
                      - "Leader"
                      - "Learner"
                      - "Voter"
                      type: "string"
                    since:
                      description: "When the member entered this phase."
                      maxLength: 32
                      type: "string"
                    version:
                      description: "The version that the member reports."
                      maxLength: 64
                      type: "string"
                    volumeUid:
                      description: "UID of the PVC that holds the member's data."
                      maxLength: 64
                      type: "string"
                    zone:
                      description: "The node's zone. Absent if the operator lacks\
                        \ permission to read nodes."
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
                description: "The metadata.generation that this status is based on."
                type: "integer"
              operation:
                description: "The membership operation in progress, if any."
                properties:
                  attempts:
                    description: "Number of attempts at the current step."
                    type: "integer"
                  failedJoins:
                    description: "Earlier failed attempts to add this member."
                    properties:
                      count:
                        description: "Number of failed attempts."
                        type: "integer"
                      retryAt:
                        description: "When the next attempt starts."
                        maxLength: 32
                        type: "string"
                      why:
                        description: "Why the member failed to join."
                        maxLength: 512
                        type: "string"
                    type: "object"
                  leaving:
                    description: "The member and volume that this operation removes.\
                      \ It deletes no other volume."
                    properties:
                      memberId:
                        description: "ID of the member to remove."
                        maxLength: 16
                        type: "string"
                      volumeUid:
                        description: "UID of the PersistentVolumeClaim to delete afterwards.\
                          \ Absent if the PVC is kept."
                        maxLength: 64
                        type: "string"
                    type: "object"
                  member:
                    description: "Name of the affected member's pod."
                    maxLength: 64
                    type: "string"
                  startedAt:
                    description: "When the operation started."
                    maxLength: 32
                    type: "string"
                  step:
                    description: "The current step."
                    maxLength: 64
                    type: "string"
                  type:
                    description: "The kind of operation."
                    enum:
                    - "AddMember"
                    - "MigrateVolume"
                    - "RemoveMember"
                    - "ReplaceMember"
                    - "ReplaceOnRequest"
                    type: "string"
                type: "object"
              ready:
                description: "Ready and desired members, such as 3/3."
                maxLength: 16
                type: "string"
              readyReplicas:
                description: "Number of member pods that are ready."
                type: "integer"
              recoveries:
                description: "Recent quorum recoveries from a single survivor, oldest\
                  \ first."
                items:
                  properties:
                    lostClusterId:
                      description: "ID of the cluster that lost its quorum. Members\
                        \ other than the survivor cannot start from that cluster's\
                        \ data again."
                      maxLength: 16
                      type: "string"
                    others:
                      additionalProperties:
                        type: "string"
                      description: "Names and UIDs of the other pods that may still\
                        \ run with the lost cluster's data. The operator recreates\
                        \ them first."
                      type: "object"
                    startedAt:
                      description: "When the recovery, or the StoreTask that requested\
                        \ it, started."
                      maxLength: 32
                      type: "string"
                    supersededVolumes:
                      description: "Set if the recovery follows a restore of the volumes:\
                        \ the UIDs of the PVCs that hold nothing which the survivor\
                        \ lacks. The operator deletes each when a new member needs\
                        \ its name."
                      items:
                        maxLength: 36
                        type: "string"
                      maxItems: 64
                      type: "array"
                    survivor:
                      description: "Name of the pod whose data the cluster is recovered\
                        \ from."
                      maxLength: 64
                      type: "string"
                  type: "object"
                maxItems: 4
                type: "array"
              replicas:
                description: "Number of member pods that exist."
                type: "integer"
              restore:
                description: "The most recent restore, if any."
                properties:
                  id:
                    description: "ID of the restore, used in the names of its pod\
                      \ and of its directories on the first member's volume."
                    maxLength: 32
                    pattern: "^[0-9a-z]+$"
                    type: "string"
                  message:
                    description: "What was restored, or why the restore failed."
                    maxLength: 1024
                    type: "string"
                  phase:
                    description: "Running: all members are stopped. Succeeded: the\
                      \ members start from the restored data. Failed: they start from\
                      \ their previous data."
                    enum:
                    - "Failed"
                    - "Running"
                    - "Succeeded"
                    type: "string"
                  startedAt:
                    description: "When the restore started."
                    maxLength: 32
                    type: "string"
                  taskUid:
                    description: "UID of the StoreTask that requested the restore.\
                      \ Absent if spec.restore requested it."
                    maxLength: 64
                    type: "string"
                type: "object"
              selector:
                description: "Label selector of the member pods, for the scale subresource."
                maxLength: 512
                type: "string"
              sites:
                description: "All sites of the cluster. Absent without spec.site."
                properties:
                  expectedWriteMillis:
                    additionalProperties:
                      type: "integer"
                    description: "For each site that can lead, the mean time in milliseconds\
                      \ that a write would spend between members if the leader were\
                      \ there."
                    type: "object"
                  members:
                    description: "The members of all sites. The operator calls these\
                      \ URLs when no member of its own site responds."
                    items:
                      properties:
                        name:
                          description: "The member's name, or its ID until it has\
                            \ started."
                          maxLength: 64
                          type: "string"
                        peerURL:
                          description: "The member's peer URL."
                          maxLength: 512
                          type: "string"
                        site:
                          description: "The member's site. Absent until it has started."
                          maxLength: 63
                          type: "string"
                      type: "object"
                    maxItems: 32
                    type: "array"
                  owner:
                    description: "The site whose spec sets the users, limits, timing,\
                      \ quota and backups."
                    maxLength: 63
                    type: "string"
                  turn:
                    description: "The site that may stop a voter at the moment, if\
                      \ any."
                    maxLength: 63
                    type: "string"
                type: "object"
              standby:
                description: "Role and replication lag. Absent without spec.standby."
                properties:
                  declaredUsers:
                    description: "The users that spec.auth has listed since this cluster\
                      \ became the primary. The operator deletes no others."
                    items:
                      maxLength: 253
                      type: "string"
                    maxItems: 256
                    type: "array"
                  lagSeconds:
                    description: "In a standby, a forced promotion would lose at most\
                      \ the writes of this many seconds. Absent if unknown. It is\
                      \ updated less often than the metric."
                    type: "integer"
                  role:
                    description: "Primary: the cluster accepts writes. Standby: it\
                      \ follows the other cluster. Fenced: the other cluster has taken\
                      \ over, and this one must be created again."
                    enum:
                    - "Fenced"
                    - "Primary"
                    - "Standby"
                    type: "string"
                type: "object"
              timing:
                description: "The current heartbeat interval and election timeout,\
                  \ and the measurements behind them."
                properties:
                  appliedMembers:
                    description: "Number of members that have applied these values."
                    type: "integer"
                  binding:
                    description: "The constraint that determines the election timeout,\
                      \ such as RoundTrip. See docs/timing.md."
                    maxLength: 64
                    type: "string"
                  changedAt:
                    description: "When the operator first observed these values."
                    maxLength: 32
                    type: "string"
                  contactGapP999Micros:
                    description: "99.9th percentile of the time that the leader went\
                      \ without hearing from a quorum, in microseconds."
                    type: "integer"
                  electionMillis:
                    description: "Current election timeout in milliseconds."
                    type: "integer"
                  epoch:
                    description: "Sequence number of the current timing settings."
                    type: "integer"
                  findings:
                    description: "Problems that the diagnosis found, most harmful\
                      \ first. See docs/diagnosis.md."
                    items:
                      properties:
                        culprit:
                          description: "The affected member, or the link between two\
                            \ members."
                          maxLength: 140
                          type: "string"
                        harmful:
                          description: "Whether the problem affects the cluster. If\
                            \ false, the current timeouts absorb it."
                          type: "boolean"
                        message:
                          description: "The measurement and its threshold, the action\
                            \ taken, and what to do."
                          maxLength: 1024
                          type: "string"
                        reason:
                          description: "The kind of problem, such as SlowDisk."
                          maxLength: 64
                          type: "string"
                        since:
                          description: "When the problem started."
                          maxLength: 32
                          type: "string"
                      type: "object"
                    maxItems: 16
                    type: "array"
                  fsyncP99Micros:
                    description: "99th percentile fsync latency of the slowest member,\
                      \ in microseconds."
                    type: "integer"
                  heartbeatMillis:
                    description: "Current heartbeat interval in milliseconds."
                    type: "integer"
                  leftOut:
                    description: "Voters excluded from tuning because they need a\
                      \ much longer timeout than the others."
                    maxLength: 512
                    type: "string"
                  pauseP99Micros:
                    description: "99th percentile process pause of the most affected\
                      \ member, in microseconds."
                    type: "integer"
                  reason:
                    description: "Why these values were chosen."
                    maxLength: 512
                    type: "string"
                  recommended:
                    description: "The values that Auto would set. Present only if\
                      \ they differ from the current values."
                    properties:
                      electionMillis:
                        description: "Recommended election timeout in milliseconds."
                        type: "integer"
                      heartbeatMillis:
                        description: "Recommended heartbeat interval in milliseconds."
                        type: "integer"
                      reason:
                        description: "Why these values are recommended."
                        maxLength: 512
                        type: "string"
                    type: "object"
                  rtt:
                    description: "Echo times from the leader to the voters: the network's\
                      \ round trip plus the delays in both members."
                    properties:
                      p50Micros:
                        description: "Median echo time of the slowest pair, in microseconds."
                        type: "integer"
                      p99Micros:
                        description: "99th percentile echo time of the slowest pair,\
                          \ in microseconds."
                        type: "integer"
                      worstPair:
                        description: "The pair of members with the longest echo time."
                        maxLength: 140
                        type: "string"
                    type: "object"
                  settlesAt:
                    description: "When Auto expects to finish lowering the values,\
                      \ if conditions stay stable."
                    maxLength: 32
                    type: "string"
                type: "object"
              version:
                description: "Current and target versions of the members."
                properties:
                  current:
                    description: "The version that all members run."
                    maxLength: 64
                    type: "string"
                  defaults:
                    description: "Recorded defaults for fields that the spec omits,\
                      \ so that an operator upgrade does not change them."
                    properties:
                      repository:
                        description: "The repository to use if spec.image.repository\
                          \ is not set: the operator's setting when the cluster was\
                          \ created."
                        maxLength: 255
                        type: "string"
                      version:
                        description: "The version to use if spec.version is empty:\
                          \ the operator's version when the cluster was created, or\
                          \ the last version rolled out to all members."
                        maxLength: 64
                        type: "string"
                    type: "object"
                  featureLevel:
                    description: "The feature level, which determines the data format\
                      \ and how far the members can be rolled back (docs/upgrade.md)."
                    properties:
                      current:
                        description: "The feature level in force."
                        type: "integer"
                      message:
                        description: "When the supported level will be put in force,\
                          \ or what prevents it."
                        maxLength: 512
                        type: "string"
                      raiseAt:
                        description: "The end of the soak time. From then on, the\
                          \ operator raises the level as soon as all members are healthy."
                        maxLength: 40
                        type: "string"
                      raising:
                        description: "True if the operator is about to raise the level\
                          \ or may have done so. Recorded before the request is sent."
                        type: "boolean"
                      supported:
                        description: "The highest feature level that all members support."
                        type: "integer"
                      supportedSince:
                        description: "The start of the soak time: when all members\
                          \ first ran the target image and supported a higher level\
                          \ than the current one."
                        maxLength: 40
                        type: "string"
                    type: "object"
                  image:
                    description: "The image of the target version."
                    maxLength: 512
                    type: "string"
                  target:
                    description: "The version that all members should run."
                    maxLength: 64
                    type: "string"
                type: "object"
              votingMembers:
                description: "Number of voters in the member list."
                type: "integer"
            type: "object"
        required:
        - "spec"
        type: "object"
        x-kubernetes-validations:
        - message: "the name must be 1 to 40 lowercase letters, digits or '-', start\
            \ with a letter and not end with '-', because it becomes part of Service\
            \ and pod names"
          rule: "size(self.metadata.name) <= 40 && self.metadata.name.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$')"
        - message: "import can be set only when a StoreCluster is created, and removed\
            \ only after the switchover; to cancel the import, delete the StoreCluster"
          rule: "has(self.spec.__import__) == has(oldSelf.spec.__import__) || (has(oldSelf.status)\
            \ && has(oldSelf.status.__import__) && has(oldSelf.status.__import__.phase)\
            \ && oldSelf.status.__import__.phase == 'Open') || (has(oldSelf.status)\
            \ && has(oldSelf.status.conditions) && oldSelf.status.conditions.exists(c,\
            \ has(c.reason) && c.reason == 'FieldsPruned' && has(c.message) && c.message.contains('spec.import')))"
        - message: "standby cannot be removed while the cluster is the standby: promote\
            \ or delete the cluster first"
          rule: "has(self.spec.standby) || !has(oldSelf.spec.standby) || (has(oldSelf.status)\
            \ && has(oldSelf.status.standby) && has(oldSelf.status.standby.role) ?\
            \ oldSelf.status.standby.role : oldSelf.spec.standby.initialRole) != 'Standby'"
        - fieldPath: ".spec.tls"
          message: "adding or removing tls in one step would disconnect clients: first\
            \ set tls: {allowPlaintext: true}, and continue after all clients have\
            \ switched"
          rule: "has(self.spec.tls) == has(oldSelf.spec.tls) || (has(self.spec.tls)\
            \ && has(self.spec.tls.allowPlaintext) && self.spec.tls.allowPlaintext)\
            \ || (has(oldSelf.spec.tls) && has(oldSelf.spec.tls.allowPlaintext) &&\
            \ oldSelf.spec.tls.allowPlaintext) || (has(self.spec.tls) && (has(oldSelf.status)\
            \ && has(oldSelf.status.restore) && has(oldSelf.status.restore.phase)\
            \ && oldSelf.status.restore.phase == 'Running' && !(has(oldSelf.status.bootstrapped)\
            \ && oldSelf.status.bootstrapped) || (has(oldSelf.status) && has(oldSelf.status.conditions)\
            \ && oldSelf.status.conditions.exists(c, c.type == 'SpecAccepted' && has(c.status)\
            \ && c.status == 'False' && has(c.reason) && c.reason == 'TransportNotChosen'))\
            \ || (has(oldSelf.status) && has(oldSelf.status.conditions) && oldSelf.status.conditions.exists(c,\
            \ has(c.reason) && c.reason == 'TlsKept')))) || (has(oldSelf.status) &&\
            \ has(oldSelf.status.conditions) && oldSelf.status.conditions.exists(c,\
            \ has(c.reason) && c.reason == 'FieldsPruned' && has(c.message) && c.message.contains('spec.tls')))"
        - fieldPath: ".spec.auth"
          message: "enabling auth in one step would lock out clients: first set auth.enabled\
            \ to false to create the users and their Secrets, then set it to true\
            \ after all clients use them"
          rule: "!has(self.spec.auth) || has(oldSelf.spec.auth) || (has(self.spec.auth.enabled)\
            \ && !self.spec.auth.enabled) || (has(self.spec.auth) && has(oldSelf.status)\
            \ && has(oldSelf.status.restore) && has(oldSelf.status.restore.phase)\
            \ && oldSelf.status.restore.phase == 'Running' && !(has(oldSelf.status.bootstrapped)\
            \ && oldSelf.status.bootstrapped)) || (has(oldSelf.status) && has(oldSelf.status.conditions)\
            \ && oldSelf.status.conditions.exists(c, c.type == 'AuthReady' && has(c.status)\
            \ && c.status == 'True')) || (has(oldSelf.status) && has(oldSelf.status.conditions)\
            \ && oldSelf.status.conditions.exists(c, c.type == 'SpecAccepted' && has(c.status)\
            \ && c.status == 'False' && has(c.reason) && c.reason == 'TransportNotChosen'))\
            \ || (has(oldSelf.status) && has(oldSelf.status.conditions) && oldSelf.status.conditions.exists(c,\
            \ has(c.reason) && c.reason == 'FieldsPruned' && has(c.message) && c.message.contains('spec.auth')))"
        - fieldPath: ".spec.restore"
          message: "restore can be set only when a StoreCluster is created: create\
            \ a new StoreCluster, or restore this one with a StoreTask"
          rule: "!has(self.spec.restore) || has(oldSelf.spec.restore) || (has(oldSelf.status)\
            \ && has(oldSelf.status.conditions) && oldSelf.status.conditions.exists(c,\
            \ has(c.reason) && c.reason == 'FieldsPruned' && has(c.message) && c.message.contains('spec.restore')))"
        - fieldPath: ".spec.standby"
          message: "an existing cluster cannot become a standby: set standby.initialRole\
            \ to Primary, or create a new StoreCluster"
          rule: "!has(self.spec.standby) || has(oldSelf.spec.standby) || self.spec.standby.initialRole\
            \ == 'Primary' || (has(oldSelf.status) && has(oldSelf.status.conditions)\
            \ && oldSelf.status.conditions.exists(c, has(c.reason) && c.reason ==\
            \ 'FieldsPruned' && has(c.message) && c.message.contains('spec.standby')))"
        - fieldPath: ".spec.site"
          message: "an existing cluster can only become the first site; remove site.join\
            \ and site.peerCertificateName, or create a new StoreCluster"
          rule: "!has(self.spec.site) || has(oldSelf.spec.site) || !(has(self.spec.site.join)\
            \ || has(self.spec.site.peerCertificateName)) || (has(oldSelf.status)\
            \ && has(oldSelf.status.conditions) && oldSelf.status.conditions.exists(c,\
            \ has(c.reason) && c.reason == 'FieldsPruned' && has(c.message) && c.message.contains('spec.site')))"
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
                description: "Name of the StoreCluster to back up, in the same namespace.\
                  \ The snapshot goes to the storage in its spec.backup."
                maxLength: 40
                minLength: 1
                pattern: "^[a-z]([-a-z0-9]*[a-z0-9])?$"
                type: "string"
            required:
            - "cluster"
            type: "object"
            x-kubernetes-validations:
            - message: "the spec of a StoreBackup is immutable: create a new one"
              rule: "self.cluster == oldSelf.cluster"
          status:
            properties:
              message:
                description: "What the backup is waiting for, or what to do."
                maxLength: 1024
                type: "string"
              phase:
                description: "Pending: the snapshot is not verified yet. Verified:\
                  \ it was read back, loaded and compared with the cluster. Rejected:\
                  \ no snapshot will be taken, or its key is gone. Expired: it was\
                  \ removed from the storage."
                enum:
                - "Expired"
                - "Pending"
                - "Rejected"
                - "Verified"
                type: "string"
              snapshot:
                description: "Details of the snapshot. Present once it is verified."
                properties:
                  clusterId:
                    description: "ID of the source cluster."
                    maxLength: 16
                    type: "string"
                  id:
                    description: "Name of the snapshot in the storage."
                    maxLength: 32
                    type: "string"
                  location:
                    description: "The source cluster's directory in the storage."
                    maxLength: 512
                    type: "string"
                  revision:
                    description: "The store revision of the snapshot."
                    type: "integer"
                  sha256:
                    description: "SHA-256 checksum of the snapshot file."
                    maxLength: 64
                    type: "string"
                  sizeBytes:
                    description: "Stored size of the snapshot in bytes."
                    type: "integer"
                  storage:
                    description: "A copy of spec.backup.storage at the time of the\
                      \ backup."
                    properties:
                      azure:
                        description: "A container in Azure Blob Storage. Set one of\
                          \ s3, azure and claimName."
                        properties:
                          account:
                            description: "Name of the storage account, without .blob.core.windows.net."
                            maxLength: 24
                            minLength: 3
                            pattern: "^[a-z0-9]+$"
                            type: "string"
                          caSecretName:
                            description: "A Secret whose ca.crt is the CA of the endpoint's\
                              \ certificate. Default: the public CAs."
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
                            description: "A Secret with either AZURE_STORAGE_KEY or\
                              \ AZURE_STORAGE_SAS_TOKEN. Default: the workload identity\
                              \ of serviceAccountName."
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
                              \ writes under PREFIX/CLUSTER_ID, so clusters can share\
                              \ a prefix."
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
                        description: "An existing PersistentVolumeClaim in this namespace.\
                          \ Set one of s3, azure and claimName."
                        maxLength: 253
                        pattern: "^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$"
                        type: "string"
                      encryptionSecretName:
                        description: "A Secret whose entry named key holds at least\
                          \ 32 random bytes. Backups are encrypted with this key and\
                          \ cannot be restored without it, so keep a copy outside\
                          \ Kubernetes."
                        maxLength: 253
                        pattern: "^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$"
                        type: "string"
                      s3:
                        description: "A bucket in AWS S3 or an S3-compatible service.\
                          \ Set one of s3, azure and claimName."
                        properties:
                          bucket:
                            description: "Name of an existing bucket, without s3://."
                            maxLength: 63
                            minLength: 3
                            pattern: "^[-_.A-Za-z0-9]+$"
                            type: "string"
                          caSecretName:
                            description: "A Secret whose ca.crt is the CA of the endpoint's\
                              \ certificate. Default: the public CAs."
                            maxLength: 253
                            pattern: "^[a-z0-9]([-.a-z0-9]*[a-z0-9])?$"
                            type: "string"
                          credentialsSecretName:
                            description: "A Secret with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.\
                              \ Default: the pod's workload identity."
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
                            description: "Whether to use path-style addressing, with\
                              \ the bucket in the path instead of the host name. Default:\
                              \ true if endpoint is set."
                            type: "boolean"
                          prefix:
                            description: "Key prefix in the bucket. Each cluster writes\
                              \ under PREFIX/CLUSTER_ID, so clusters can share a prefix."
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
                  takenAt:
                    description: "When the snapshot was taken. It contains no later\
                      \ write."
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
    app.kubernetes.io/version: "0.6.0-SNAPSHOT"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: coxswain-0.6.0-SNAPSHOT
---
# Source: coxswain/templates/rbac.yaml
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: coxswain
  labels:
    app.kubernetes.io/name: coxswain-operator
    app.kubernetes.io/instance: coxswain
    app.kubernetes.io/version: "0.6.0-SNAPSHOT"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: coxswain-0.6.0-SNAPSHOT
rules:
  - apiGroups: [coxswain.dev]
    resources: [storeclusters]
    verbs: [get, list, watch]
  - apiGroups: [coxswain.dev]
    resources: [storetasks]
    verbs: [list, watch, patch]
  - apiGroups: [coxswain.dev]
    resources: [storebackups]
    verbs: [list, watch, create, patch, delete]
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
    resources: [resourcequotas]
    verbs: [list]
  - apiGroups: [""]
    resources: [pods/eviction]
    verbs: [create]
  - apiGroups: [""]
    resources: [persistentvolumeclaims]
    verbs: [get, list, watch, create, patch, delete]
  - apiGroups: [""]
    resources: [services, configmaps, serviceaccounts]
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
    app.kubernetes.io/version: "0.6.0-SNAPSHOT"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: coxswain-0.6.0-SNAPSHOT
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
    app.kubernetes.io/version: "0.6.0-SNAPSHOT"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: coxswain-0.6.0-SNAPSHOT
rules:
  - apiGroups: [coxswain.dev]
    resources: [storeclusters, storetasks, storebackups]
    verbs: [get, list, watch]
---
# Source: coxswain/templates/rbac.yaml
# Lets the operator read the members' zones and detect a permanently lost node.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: coxswain-coxswain-system-nodes
  labels:
    app.kubernetes.io/name: coxswain-operator
    app.kubernetes.io/instance: coxswain
    app.kubernetes.io/version: "0.6.0-SNAPSHOT"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: coxswain-0.6.0-SNAPSHOT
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
    app.kubernetes.io/version: "0.6.0-SNAPSHOT"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: coxswain-0.6.0-SNAPSHOT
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
    app.kubernetes.io/version: "0.6.0-SNAPSHOT"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: coxswain-0.6.0-SNAPSHOT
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
    app.kubernetes.io/version: "0.6.0-SNAPSHOT"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: coxswain-0.6.0-SNAPSHOT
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
    app.kubernetes.io/version: "0.6.0-SNAPSHOT"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: coxswain-0.6.0-SNAPSHOT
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
    app.kubernetes.io/version: "0.6.0-SNAPSHOT"
    app.kubernetes.io/managed-by: Helm
    helm.sh/chart: coxswain-0.6.0-SNAPSHOT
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
        app.kubernetes.io/version: "0.6.0-SNAPSHOT"
        app.kubernetes.io/managed-by: Helm
        helm.sh/chart: coxswain-0.6.0-SNAPSHOT
    spec:
      serviceAccountName: coxswain
      # The operator needs up to 8 seconds to finish its reconciles and release its Lease.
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
          image: coxswain/operator:0.6.0-SNAPSHOT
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
              value: "0.6.0-SNAPSHOT"
            - name: COXSWAIN_USER_IDS
              value: "auto"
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
