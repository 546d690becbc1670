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
