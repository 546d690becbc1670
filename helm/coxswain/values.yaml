# Where the operator's image comes from. Change it for a private registry.
image:
  repository: coxswain/operator
  # Empty: the chart's appVersion.
  tag: ""
  pullPolicy: IfNotPresent

# Where the image of new StoreClusters comes from, unless a StoreCluster names its own.
storeImage:
  repository: coxswain/store-node
  # Empty: the chart's appVersion. It is the version that a new StoreCluster without spec.version gets.
  tag: ""
  # Names of Secrets with registry credentials, for StoreClusters that name none. They have to be in the namespace of each.
  pullSecrets: []

# Registry credentials for the operator's own image.
imagePullSecrets: []

# In which namespaces the operator serves StoreClusters. Empty: in the release's own, with a Role.
# A list: in each of these, with a Role in each. ["*"]: everywhere, with a ClusterRole.
# No namespace may be served by two releases: both would work on the same StoreClusters.
watchNamespaces: []

rbac:
  # Turn it off where roles are handed out by somebody else.
  create: true
  # Lets the operator read nodes and volumes, with a ClusterRole. Without it zones are not known, the leader does not leave a node that is
  # about to be drained, and members whose node is gone for good are not replaced.
  nodes: true
  # Lets the operator write Secrets, and cert-manager's Certificates: it makes the certificates of clusters with spec.tls. Without it they stay without, and say so in status.
  secrets: true

serviceAccount:
  create: true
  # Empty: the release's full name.
  name: ""

# One operator works at a time; a second replica only takes over faster.
replicas: 1

# Enough for some hundred clusters.
resources:
  requests:
    cpu: 50m
    memory: 256Mi
  limits:
    memory: 512Mi

# OpenShift assigns its own user: set runAsUser, runAsGroup and fsGroup to null there.
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 65532
  runAsGroup: 65532
  fsGroup: 65532
  seccompProfile:
    type: RuntimeDefault

# text: for people. json: for log collectors; the keys namespace and storecluster say which StoreCluster a line is about.
logFormat: text

# Lets the Prometheus Operator scrape the operator, and the members and backup agents in the namespaces that it serves.
# Its own selector may want a label, such as release: prometheus. Any other Prometheus takes monitoring/scrape.yaml.
podMonitor:
  enabled: false
  labels: {}

# Alerts, for the Prometheus Operator. They need the scrapes above, and cover those of all releases: turn them on in one.
prometheusRule:
  enabled: false
  labels: {}
  # Names of alerts to leave out.
  disabledAlerts: []

# A ConfigMap with the dashboards, for Grafana's sidecar. One release is enough here, too.
grafanaDashboards:
  enabled: false
  # Where the sidecar looks. Empty: the release's namespace.
  namespace: ""
  labels:
    grafana_dashboard: "1"
  annotations: {}

# More environment for the operator's container, as Kubernetes EnvVar objects.
extraEnv: []

# Where the operator's pod may run.
nodeSelector: {}
tolerations: []
affinity: {}
priorityClassName: ""
podAnnotations: {}
podLabels: {}
