# What Prometheus scrapes, and with which labels: name this file under scrape_config_files. The chart makes its PodMonitors from it.
scrape_configs:
  - job_name: coxswain-members
    kubernetes_sd_configs:
      - role: pod
        selectors: [{role: pod, label: app.kubernetes.io/name=coxswain-store}]
    relabel_configs:
      # A member with TLS has the annotation, and a port on which it asks for no certificate.
      - action: keep
        source_labels: [__meta_kubernetes_pod_annotation_coxswain_dev_transport, __meta_kubernetes_pod_container_port_name]
        regex: ;client|.+;metrics
      - {source_labels: [__meta_kubernetes_namespace], target_label: namespace}
      - {source_labels: [__meta_kubernetes_pod_label_coxswain_dev_cluster], target_label: storecluster}
      - {source_labels: [__meta_kubernetes_pod_name], target_label: instance}
      # etcd's mixin takes each job with "etcd" in its name for a cluster, whose members differ in `instance` and nothing else.
      - {source_labels: [namespace, storecluster], separator: /, target_label: job, replacement: coxswain-etcd/$1}
      - {action: labeldrop, regex: pod|container|endpoint}

  - job_name: coxswain-backup
    kubernetes_sd_configs:
      - role: pod
        selectors: [{role: pod, label: app.kubernetes.io/component=backup}]
    relabel_configs:
      - action: keep
        source_labels: [__meta_kubernetes_pod_label_coxswain_dev_helper_of, __meta_kubernetes_pod_container_port_name]
        regex: .+;metrics
      - {source_labels: [__meta_kubernetes_namespace], target_label: namespace}
      - {source_labels: [__meta_kubernetes_pod_label_coxswain_dev_helper_of], target_label: storecluster}
      - {source_labels: [__meta_kubernetes_pod_name], target_label: instance}
      - {target_label: job, replacement: coxswain-backup}

  - job_name: coxswain-replicator
    kubernetes_sd_configs:
      - role: pod
        selectors: [{role: pod, label: app.kubernetes.io/component=replicator}]
    relabel_configs:
      - action: keep
        source_labels: [__meta_kubernetes_pod_label_coxswain_dev_helper_of, __meta_kubernetes_pod_container_port_name]
        regex: .+;metrics
      - {source_labels: [__meta_kubernetes_namespace], target_label: namespace}
      - {source_labels: [__meta_kubernetes_pod_label_coxswain_dev_helper_of], target_label: storecluster}
      - {source_labels: [__meta_kubernetes_pod_name], target_label: instance}
      - {target_label: job, replacement: coxswain-replicator}

  - job_name: coxswain-operator
    kubernetes_sd_configs:
      - role: pod
        selectors: [{role: pod, label: app.kubernetes.io/name=coxswain-operator}]
    relabel_configs:
      - {action: keep, source_labels: [__meta_kubernetes_pod_container_port_name], regex: http}
      - {source_labels: [__meta_kubernetes_namespace], target_label: namespace}
      - {source_labels: [__meta_kubernetes_pod_label_app_kubernetes_io_instance], target_label: release}
      - {source_labels: [__meta_kubernetes_pod_name], target_label: instance}
      - {target_label: job, replacement: coxswain-operator}
