apiVersion: v2
name: gateway
description: Traefik with its routes in a StoreCluster. ClusterChartTest copies the subchart into charts/.
version: 1.0.0
dependencies:
  - {name: coxswain-cluster, alias: etcd, version: ">=0.0.0-0"}
