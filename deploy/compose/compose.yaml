# Three members on one host, for development. docs/containers.md explains it.
#
#   COXSWAIN_IMAGE=IMAGE docker compose -f deploy/compose/compose.yaml up --wait
x-member: &member
  image: ${COXSWAIN_IMAGE:?Set COXSWAIN_IMAGE to the store-node image}
  restart: on-failure
  # A member sizes itself by its container's limit.
  mem_limit: 768m
  environment:
    ETCD_DATA_DIR: /var/lib/etcd/data
    ETCD_LISTEN_CLIENT_URLS: http://0.0.0.0:2379
    ETCD_LISTEN_PEER_URLS: http://0.0.0.0:2380
    ETCD_INITIAL_CLUSTER: one=http://one:2380,two=http://two:2380,three=http://three:2380
    ETCD_TEMPO: auto
  healthcheck:
    test: [CMD, coxswain-store, health]
    interval: 10s
    timeout: 10s
    start_period: 60s

services:
  one:
    <<: *member
    command: [etcd, --name=one, "--advertise-client-urls=http://one:2379"]
    ports: ["127.0.0.1:2379:2379"]
    volumes: ["one:/var/lib/etcd"]
  two:
    <<: *member
    command: [etcd, --name=two, "--advertise-client-urls=http://two:2379"]
    ports: ["127.0.0.1:22379:2379"]
    volumes: ["two:/var/lib/etcd"]
  three:
    <<: *member
    command: [etcd, --name=three, "--advertise-client-urls=http://three:2379"]
    ports: ["127.0.0.1:32379:2379"]
    volumes: ["three:/var/lib/etcd"]

volumes:
  one:
  two:
  three:
