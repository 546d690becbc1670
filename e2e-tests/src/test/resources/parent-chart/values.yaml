etcd:
  persistence: {size: 1Gi}
  spec:
    tls: {}
    auth:
      users:
        - name: traefik
          permissions: [{prefix: traefik}]
