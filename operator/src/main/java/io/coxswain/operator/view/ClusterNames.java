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

/// What everything that belongs to one StoreCluster is called.
///
/// @param namespace its namespace
/// @param name its name, at most 40 characters: the suffixes below leave Kubernetes' limit of 63
///     alone
public record ClusterNames(String namespace, String name) {
  /// Names the cluster on everything that belongs to it.
  public static final String CLUSTER_LABEL = "coxswain.dev/cluster";

  /// The UID of the StoreCluster that a volume or a Secret was made for: a later one of the same name is another.
  public static final String OWNER_UID_LABEL = "coxswain.dev/cluster-uid";

  /// On a PVC: the UIDs of the StoreClusters from which it was adopted, separated by commas.
  public static final String PREVIOUS_OWNERS_ANNOTATION = "coxswain.dev/previous-cluster-uids";

  /// On the peer Service: the [SpecFields], as JSON.
  public static final String SPEC_FIELDS_ANNOTATION = "coxswain.dev/spec-fields";

  /// On a PVC: when the operator last requested its expansion.
  public static final String EXPANDED_AT_ANNOTATION = "coxswain.dev/expansion-requested-at";

  /// On a PVC: the UID of the pod that used it when its expansion was requested.
  public static final String EXPANDED_POD_ANNOTATION = "coxswain.dev/expansion-pod-uid";

  /// The member that writes to a volume, once it has joined.
  public static final String MEMBER_ID_ANNOTATION = "coxswain.dev/member-id";

  /// The cluster that a volume's data belongs to, once its member has joined.
  public static final String CLUSTER_ID_ANNOTATION = "coxswain.dev/cluster-id";

  /// On a StatefulSet: a fingerprint of the spec that its pods and volumes were made from.
  public static final String MADE_FROM_ANNOTATION = "coxswain.dev/made-from";

  /// On a PVC: the destructive StoreTasks that have succeeded.
  public static final String SUCCEEDED_TASKS_ANNOTATION = "coxswain.dev/succeeded-tasks";

  /// On a StoreTask: each new value allows one more run of a task that has already succeeded.
  public static final String REPEAT_ANNOTATION = "coxswain.dev/repeat";

  /// On a StatefulSet and the volumes that it makes: a fingerprint of what they were to be.
  public static final String VOLUMES_ANNOTATION = "coxswain.dev/volumes";

  /// On a pod and its template: a fingerprint of what the user settled for the pods.
  public static final String REVISION_ANNOTATION = "coxswain.dev/revision";

  /// On a pod template: a fingerprint of the image and the resources that the operator gave it.
  public static final String CONTAINER_ANNOTATION = "coxswain.dev/container";

  /// On a pod template: written by `kubectl rollout restart`.
  public static final String RESTARTED_AT_ANNOTATION = "kubectl.kubernetes.io/restartedAt";

  /// On a StoreCluster: another text restarts all members, one after the other.
  public static final String RESTART_ANNOTATION = "coxswain.dev/restart";

  /// On a StoreCluster: the id of another cluster that its members may belong to from now on.
  public static final String ACCEPT_CLUSTER_ID_ANNOTATION = "coxswain.dev/accept-cluster-id";

  /// By which members hear who goes on alone from a lost quorum.
  public static final String SURVIVORS_VARIABLE = "ETCD_QUORUM_SURVIVORS";

  /// By which the first member hears of a restore. A template that has it has the one above, too.
  public static final String STAGED_VARIABLE = "ETCD_TAKE_STAGED";

  /// Orders the pods of one cluster. An ordinal has no leading zeros, so a longer name has a higher one.
  static final Comparator<String> BY_ORDINAL =
      Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder());

  private static final Pattern ORDINAL = Pattern.compile("0|[1-9][0-9]{0,3}");

  /// Where clients connect.
  public static final int CLIENT_PORT = 2379;

  /// Where members connect.
  public static final int PEER_PORT = 2380;

  /// Where members with TLS answer probes and show metrics, without it.
  public static final int METRICS_PORT = 2381;

  /// On a pod, its template and its PVC: what the member's ports take, a [Transport].
  public static final String TRANSPORT_ANNOTATION = "coxswain.dev/transport";

  private static final String VOLUME_CLAIM = "data";

  /// The StatefulSet.
  public String statefulSet() {
    return name;
  }

  /// The headless Service that gives each member its DNS name.
  public String peerService() {
    return name + "-peers";
  }

  /// The Service for clients, ready members only.
  public String clientService() {
    return name + "-client";
  }

  /// The immutable ConfigMap with the list the cluster was born with.
  public String genesisConfig() {
    return name + "-genesis";
  }

  /// The ConfigMap from which a member with an empty volume learns how to start.
  public String membersConfig() {
    return name + "-members";
  }

  /// The PodDisruptionBudget.
  public String disruptionBudget() {
    return name;
  }

  /// The NetworkPolicy.
  public String networkPolicy() {
    return name;
  }

  /// With a dot, which no StoreCluster's name has, so that it is never the policy of another cluster.
  public String helperNetworkPolicy() {
    return name + ".helpers";
  }

  /// The members' ServiceAccount.
  public String serviceAccount() {
    return name + "-store";
  }

  /// The Secret with the certificate authority of the members, which no pod mounts.
  public String memberAuthoritySecret() {
    return name + "-ca";
  }

  /// The Secret with the certificate authority of the clients, which no pod mounts.
  public String clientAuthoritySecret() {
    return name + "-client-ca";
  }

  /// The Secret with the members' certificate for clients.
  public String serverSecret() {
    return name + "-server-tls";
  }

  /// The Secret with the members' certificate for each other.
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

  /// The Secret by which a user of the store is known; `root`'s is for administrators.
  public String userSecret(String user) {
    return user.equals(UserSpec.ROOT) ? name + "-root" : name + "-user-" + user;
  }

  /// Whether no member needs an object: a helper's, the Secret of one user, or one that a certificate is copied from.
  public boolean isOptional(ObjectView.Key object) {
    return AuxiliaryPod.owns(this, object)
        || (object.kind().equals("Secret") && !secrets().contains(object.name()));
  }

  /// All Secrets of a cluster with TLS, but for those of users.
  public List<String> secrets() {
    return List.of(
        memberAuthoritySecret(),
        clientAuthoritySecret(),
        serverSecret(),
        peerSecret(),
        clientSecret(),
        operatorSecret());
  }

  /// The name of the volume claim template.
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

  /// The first so many pods.
  public List<String> pods(int count) {
    return IntStream.range(0, count).mapToObj(this::pod).toList();
  }

  /// How many pods there must be so that these are among them: one more than the highest ordinal; 0: none of them is ours.
  public int podsWith(Collection<String> pods) {
    return pods.stream()
        .flatMap(pod -> ordinal(pod).stream())
        .mapToInt(ordinal -> ordinal + 1)
        .max()
        .orElse(0);
  }

  /// The ordinal of one of our pods; empty for a name that isn't one.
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

  /// The DNS name of the members' Service, which every peer's certificate must have.
  public String peerHost() {
    return peerService() + "." + namespace + ".svc";
  }

  /// The DNS name of the Service for clients.
  public String clientHost() {
    return clientService() + "." + namespace + ".svc";
  }

  /// The URL by which its peers reach a pod's member.
  public String peerUrl(String pod, boolean tls) {
    return (tls ? "https://" : "http://") + host(pod) + ":" + PEER_PORT;
  }

  /// The pod behind a peer URL; empty if the URL isn't one of ours.
  public Optional<String> podOfPeerUrl(String url) {
    // Asked for every member in every pass: most URLs are as we write them, and need no parser.
    int host = url.indexOf("//") + 2;
    int dot = url.indexOf('.', host);
    if (host > 1 && dot > 0) {
      String pod = url.substring(host, dot);
      if (url.equals(peerUrl(pod, url.startsWith("https:"))) && ordinal(pod).isPresent()) {
        return Optional.of(pod);
      }
    }
    return podOfAnyUrl(url);
  }

  private Optional<String> podOfAnyUrl(String url) {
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

  /// What selects the members' pods. Part of the StatefulSet's selector, so it can never change.
  public Map<String, String> selector() {
    return Map.of(CLUSTER_LABEL, name);
  }

  /// What the user types to have the members belong to another cluster than before.
  public String acceptCommand(String clusterId) {
    return "kubectl -n %s annotate stc %s --overwrite %s=%s"
        .formatted(namespace, name, ACCEPT_CLUSTER_ID_ANNOTATION, clusterId);
  }
}
