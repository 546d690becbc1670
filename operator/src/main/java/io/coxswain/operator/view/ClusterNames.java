package io.coxswain.operator.view;

import io.coxswain.crd.v1alpha1.UserSpec;
import java.net.URI;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// The names, labels and annotations of a StoreCluster's objects.
///
/// @param namespace the StoreCluster's namespace
/// @param name the StoreCluster's name. It has at most 40 characters, so that derived names stay
///     within the Kubernetes limit of 63.
public record ClusterNames(String namespace, String name) {
  /// The label that holds the cluster's name on each of its objects.
  public static final String CLUSTER_LABEL = "coxswain.dev/cluster";

  /// On a PVC or Secret: the UID of the StoreCluster it was created for. This tells a recreated
  /// StoreCluster from its predecessor of the same name.
  public static final String OWNER_UID_LABEL = "coxswain.dev/cluster-uid";

  /// On a PVC: the UIDs of the StoreClusters from which it was adopted, separated by commas.
  public static final String PREVIOUS_OWNERS_ANNOTATION = "coxswain.dev/previous-cluster-uids";

  /// On the peer Service: the [SpecFields], as JSON.
  public static final String SPEC_FIELDS_ANNOTATION = "coxswain.dev/spec-fields";

  /// On the peer Service of outdated members: their pod template, as JSON.
  public static final String POD_TEMPLATE_ANNOTATION = "coxswain.dev/pod-template";

  /// On a PVC: when the operator last requested its expansion.
  public static final String EXPANDED_AT_ANNOTATION = "coxswain.dev/expansion-requested-at";

  /// On a PVC: the UID of the pod that used it when its expansion was requested.
  public static final String EXPANDED_POD_ANNOTATION = "coxswain.dev/expansion-pod-uid";

  /// On a PVC: the ID of its member, set once the member has joined.
  public static final String MEMBER_ID_ANNOTATION = "coxswain.dev/member-id";

  /// On a PVC: the cluster ID of its data, set once its member has joined.
  public static final String CLUSTER_ID_ANNOTATION = "coxswain.dev/cluster-id";

  /// On a PVC: its own UID, which a copy of the PVC does not have.
  public static final String VOLUME_UID_ANNOTATION = "coxswain.dev/volume-uid";

  /// On an adopted PVC: its [VolumeOrigin], until its data is known to belong to this StoreCluster.
  public static final String ORIGIN_ANNOTATION = "coxswain.dev/origin";

  /// On a PVC: the version that a spec without `version` stands for.
  public static final String DEFAULT_VERSION_ANNOTATION = "coxswain.dev/default-version";

  /// On a PVC: whether its data may hold users that were replicated from another cluster.
  public static final String PAIRED_ANNOTATION = "coxswain.dev/paired";

  /// On a StatefulSet: a fingerprint of the spec that its pods and volumes were created from.
  public static final String MADE_FROM_ANNOTATION = "coxswain.dev/made-from";

  /// On a PVC: the destructive StoreTasks that have succeeded.
  public static final String SUCCEEDED_TASKS_ANNOTATION = "coxswain.dev/succeeded-tasks";

  /// On a PVC: the ID of its member, if that member's hash has differed from the majority's. The
  /// operator keeps the PVC when it removes the member.
  public static final String DATA_DIFFERS_ANNOTATION = "coxswain.dev/data-differs";

  /// On a StoreTask: each new value allows one more run of a task that has already succeeded.
  public static final String REPEAT_ANNOTATION = "coxswain.dev/repeat";

  /// On a StatefulSet and its PVCs: a fingerprint of the storage spec they were created from.
  public static final String VOLUMES_ANNOTATION = "coxswain.dev/volumes";

  /// On a PVC and the StatefulSet's PVC template: [VolumeSettings#summary()].
  public static final String VOLUME_SETTINGS_ANNOTATION = "coxswain.dev/volume-settings";

  /// On a pod and its template: a fingerprint of the user's pod settings.
  public static final String REVISION_ANNOTATION = "coxswain.dev/revision";

  /// On a pod template: a fingerprint of the image and the resources that the operator gave it.
  public static final String CONTAINER_ANNOTATION = "coxswain.dev/container";

  /// On a pod template: written by `kubectl rollout restart`.
  public static final String RESTARTED_AT_ANNOTATION = "kubectl.kubernetes.io/restartedAt";

  /// On a StoreCluster: changing the value triggers a rolling restart.
  public static final String RESTART_ANNOTATION = "coxswain.dev/restart";

  /// On a StoreCluster: its own UID, with which it bootstraps although an earlier cluster may exist.
  /// A manifest cannot contain the UID, so applying it again does not repeat that decision.
  public static final String START_ANYWAY_ANNOTATION = "coxswain.dev/start-anyway";

  /// On a StoreCluster: a new cluster ID that the operator should accept from the members.
  public static final String ACCEPT_CLUSTER_ID_ANNOTATION = "coxswain.dev/accept-cluster-id";

  /// The environment variable that names the survivors of a quorum recovery.
  public static final String SURVIVORS_VARIABLE = "ETCD_QUORUM_SURVIVORS";

  /// The environment variable that tells member 0 to start from restored data. A pod template that
  /// has it also has [#SURVIVORS_VARIABLE].
  public static final String STAGED_VARIABLE = "ETCD_TAKE_STAGED";

  /// The key of the members ConfigMap that says whether members must reject applications while
  /// authentication is off.
  public static final String REQUIRE_AUTH_KEY = "require-auth";

  /// Orders the pods of one cluster. An ordinal has no leading zeros, so a longer name has a higher one.
  static final Comparator<String> BY_ORDINAL =
      Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder());

  private static final Pattern ORDINAL = Pattern.compile("0|[1-9][0-9]{0,3}");

  public static final int CLIENT_PORT = 2379;

  public static final int PEER_PORT = 2380;

  /// The plaintext port for probes and metrics on members that use TLS.
  public static final int METRICS_PORT = 2381;

  /// On a pod, its template and its PVC: the [Transport] of the member's client port.
  public static final String TRANSPORT_ANNOTATION = "coxswain.dev/transport";

  /// Beside [#TRANSPORT_ANNOTATION]: the transport of the peer port, if it differs.
  public static final String PEER_TRANSPORT_ANNOTATION = "coxswain.dev/peer-transport";

  private static final String VOLUME_CLAIM = "data";

  public String statefulSet() {
    return name;
  }

  /// The headless Service that gives each member its DNS name.
  public String peerService() {
    return name + "-peers";
  }

  /// The Service for clients, which routes only to ready members.
  public String clientService() {
    return name + "-client";
  }

  /// The immutable ConfigMap that lists the initial members.
  public String genesisConfig() {
    return name + "-genesis";
  }

  /// The ConfigMap from which a member with an empty volume learns how to start.
  public String membersConfig() {
    return name + "-members";
  }

  public String disruptionBudget() {
    return name;
  }

  public String networkPolicy() {
    return name;
  }

  /// The auxiliary pods' NetworkPolicy. A StoreCluster's name cannot contain a dot, so the dot
  /// keeps this name from colliding with another cluster's policy.
  public String auxiliaryNetworkPolicy() {
    return name + ".helpers";
  }

  /// The Secret with the auxiliary pods' token in a cluster without TLS. Its name has a dot for the
  /// same reason as [#auxiliaryNetworkPolicy].
  public String auxiliaryTokenSecret() {
    return name + ".helpers";
  }

  /// The members' ServiceAccount.
  public String serviceAccount() {
    return name + "-store";
  }

  /// The Secret with the certificate authority of the members, which no pod mounts.
  public String memberCaSecret() {
    return name + "-ca";
  }

  /// The Secret with the certificate authority of the clients, which no pod mounts.
  public String clientCaSecret() {
    return name + "-client-ca";
  }

  /// The Secret with the revocation list of client certificates, which the members mount. It is not
  /// part of the server Secret, from which an older operator would remove it after a rollback.
  public String clientCrlSecret() {
    return name + "-client-crl";
  }

  /// The Secret with the members' server certificate.
  public String serverSecret() {
    return name + "-server-tls";
  }

  /// The Secret with the members' peer certificate.
  public String peerSecret() {
    return name + "-peer-tls";
  }

  /// The Secret with the certificate that applications mount.
  public String clientSecret() {
    return name + "-client-tls";
  }

  /// The Secret with the operator's own certificate.
  public String operatorSecret() {
    return name + "-operator-tls";
  }

  /// The Secret with a store user's credentials. The one for `root` is meant for administrators.
  public String userSecret(String user) {
    return user.equals(UserSpec.ROOT) ? name + "-root" : name + "-user-" + user;
  }

  /// The inverse of [#userSecret]; empty if the Secret is not a user's.
  public Optional<String> userOfSecret(String secret) {
    String prefix = userSecret("");
    return secret.startsWith(prefix)
        ? Optional.of(secret.substring(prefix.length()))
        : Optional.of(UserSpec.ROOT).filter(root -> userSecret(root).equals(secret));
  }

  /// Whether members can run without an object. They can do without the objects of auxiliary pods,
  /// the user Secrets and the Secrets that certificates are copied from.
  public boolean isOptional(ObjectView.Key object) {
    return AuxiliaryPod.isAuxiliaryObject(this, object)
        || (object.kind().equals("Secret") && !secrets().contains(object.name()));
  }

  /// All Secrets of a TLS cluster, except the user Secrets.
  public List<String> secrets() {
    return List.of(
        memberCaSecret(),
        clientCaSecret(),
        clientCrlSecret(),
        serverSecret(),
        peerSecret(),
        clientSecret(),
        operatorSecret());
  }

  public String volumeClaimTemplate() {
    return VOLUME_CLAIM;
  }

  /// The PersistentVolumeClaim of a pod, as the StatefulSet controller names it.
  public String volume(String pod) {
    return VOLUME_CLAIM + "-" + pod;
  }

  /// The pod with that ordinal.
  public String pod(int ordinal) {
    return name + "-" + ordinal;
  }

  /// The pods with the ordinals below `count`.
  public List<String> pods(int count) {
    return IntStream.range(0, count).mapToObj(this::pod).toList();
  }

  /// The replica count needed to include the given pods: their highest ordinal plus one, or 0 if
  /// none belongs to this cluster.
  public int replicasToInclude(Collection<String> pods) {
    return pods.stream()
        .flatMap(pod -> ordinal(pod).stream())
        .mapToInt(ordinal -> ordinal + 1)
        .max()
        .orElse(0);
  }

  /// The ordinal in a pod name; empty if the name does not belong to this cluster.
  public Optional<Integer> ordinal(String pod) {
    String prefix = name + "-";
    if (!pod.startsWith(prefix)) {
      return Optional.empty();
    }
    String digits = pod.substring(prefix.length());
    boolean canonical = ORDINAL.matcher(digits).matches();
    return canonical ? Optional.of(Integer.valueOf(digits)) : Optional.empty();
  }

  /// The DNS name of a pod, which outlives the pod.
  public String host(String pod) {
    return pod + "." + peerHost();
  }

  /// The DNS name of the peer Service, which every peer certificate must include.
  public String peerHost() {
    return peerService() + "." + namespace + ".svc";
  }

  /// The DNS name of the Service for clients.
  public String clientHost() {
    return clientService() + "." + namespace + ".svc";
  }

  /// The URL at which the other members reach a pod's member.
  public String peerUrl(String pod, boolean tls) {
    return (tls ? "https://" : "http://") + host(pod) + ":" + PEER_PORT;
  }

  /// The pod that a peer URL points to; empty if it is not a pod of this cluster.
  public Optional<String> podOfPeerUrl(String url) {
    // Fast path, because this runs for every member in every reconcile. Most URLs were written by
    // the operator and need no parser.
    int host = url.indexOf("//") + 2;
    int dot = url.indexOf('.', host);
    if (host > 1 && dot > 0) {
      String pod = url.substring(host, dot);
      if (url.equals(peerUrl(pod, url.startsWith("https:"))) && ordinal(pod).isPresent()) {
        return Optional.of(pod);
      }
    }
    return parsePodFromUrl(url);
  }

  private Optional<String> parsePodFromUrl(String url) {
    URI parsed;
    try {
      parsed = URI.create(url);
    } catch (IllegalArgumentException notAUrl) {
      return Optional.empty();
    }
    String host = parsed.getHost();
    if (host == null || parsed.getPort() != PEER_PORT) {
      return Optional.empty();
    }
    String pod = host.split("\\.", -1)[0];
    boolean ours = host.equals(host(pod)) || host.startsWith(host(pod) + ".");
    return ours && ordinal(pod).isPresent() ? Optional.of(pod) : Optional.empty();
  }

  /// The labels that select member pods. They can never change, because a StatefulSet's selector is
  /// immutable.
  public Map<String, String> selector() {
    return Map.of(CLUSTER_LABEL, name);
  }

  /// The kubectl command with which a user accepts a new cluster ID.
  public String acceptClusterIdCommand(String clusterId) {
    return "kubectl -n %s annotate stc %s --overwrite %s=%s"
        .formatted(namespace, name, ACCEPT_CLUSTER_ID_ANNOTATION, clusterId);
  }

  /// The command that sets [#START_ANYWAY_ANNOTATION].
  public String startAnywayCommand(String uid) {
    return "kubectl -n %s annotate stc %s --overwrite %s=%s"
        .formatted(namespace, name, START_ANYWAY_ANNOTATION, uid);
  }

  /// The cluster's name in the manifests of its backups.
  public String nameInBackups() {
    return namespace + "/" + name;
  }
}
