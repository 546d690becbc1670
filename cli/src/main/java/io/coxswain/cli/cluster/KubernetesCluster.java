package io.coxswain.cli.cluster;

import com.google.common.collect.Maps;
import io.coxswain.cli.cluster.Members.Address;
import io.coxswain.client.ClientCredentials;
import io.coxswain.crd.v1alpha1.Condition;
import io.coxswain.crd.v1alpha1.StoreCluster;
import io.coxswain.crd.v1alpha1.StoreClusterStatus;
import io.coxswain.crd.v1alpha1.StoreTask;
import io.coxswain.crd.v1alpha1.UserSpec;
import io.coxswain.operator.view.ClusterNames;
import io.coxswain.operator.view.SecretView;
import io.coxswain.operator.view.Transport;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesResourceList;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.LocalPortForward;
import io.fabric8.kubernetes.client.dsl.NonNamespaceOperation;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A cluster given by a StoreCluster. Its members are reached by port forwarding, which bypasses
/// Services and NetworkPolicies.
public final class KubernetesCluster implements Cluster {
  private final AtomicReference<@Nullable String> firstSeenClusterId = new AtomicReference<>();
  private final Namespace namespace;
  private final ClusterNames names;
  private final Map<String, String> givenCredentials;
  private final Map<String, LocalPortForward> forwards = new ConcurrentHashMap<>();
  private @Nullable Members members;

  /// @param namespace closed when this cluster is closed
  /// @param givenCredentials credentials that override those in Secrets; a username without a password selects
  ///     that user's Secret
  public KubernetesCluster(Namespace namespace, String name, Map<String, String> givenCredentials) {
    this.namespace = namespace;
    this.names = new ClusterNames(namespace.name(), name);
    this.givenCredentials = givenCredentials;
  }

  public ClusterNames names() {
    return names;
  }

  public KubernetesClient client() {
    return namespace.client();
  }

  /// The client for objects of a kind in the cluster's namespace.
  public <T extends HasMetadata>
      NonNamespaceOperation<T, KubernetesResourceList<T>, Resource<T>> resourceClient(
          Class<T> kind) {
    return client().resources(kind).inNamespace(names.namespace());
  }

  /// Lists the objects of a kind that match the cluster's label selector.
  public <T extends HasMetadata> List<T> ownedObjects(Class<T> kind) {
    return resourceClient(kind).withLabels(names.selector()).list().getItems();
  }

  @Override
  public String displayName() {
    return names.namespace() + "/" + names.name();
  }

  /// Fetches the current StoreCluster from the API server.
  public StoreCluster fetchStoreCluster() {
    StoreCluster resource =
        Optional.ofNullable(resourceClient(StoreCluster.class).withName(names.name()).get())
            .orElseThrow(() -> namespace.notFoundError("no StoreCluster " + names.name()));
    firstSeenClusterId.compareAndSet(
        null, status(resource).idForTasks(resource.getMetadata().getUid()));
    return resource;
  }

  /// The `clusterId` for a task, from the first StoreCluster that this command has read, which is the
  /// one that the user was asked about. Empty if it has read none.
  public Optional<String> firstSeenClusterId() {
    return Optional.ofNullable(firstSeenClusterId.get());
  }

  public static StoreClusterStatus status(StoreCluster resource) {
    return Objects.requireNonNullElse(resource.getStatus(), StoreClusterStatus.UNWRITTEN);
  }

  public static Optional<Condition> condition(StoreCluster resource, String type) {
    return Optional.ofNullable(status(resource).conditions()).stream()
        .flatMap(List::stream)
        .filter(condition -> condition.type().equals(type))
        .findFirst();
  }

  /// Lists the cluster's StoreTasks, oldest first.
  public List<StoreTask> tasks() {
    return resourceClient(StoreTask.class).list().getItems().stream()
        .filter(task -> task.getSpec().cluster().equals(names.name()))
        .sorted(Comparator.comparing(task -> task.getMetadata().getCreationTimestamp()))
        .toList();
  }

  /// Lists the members' pods, sorted by ordinal.
  public List<Pod> pods() {
    return ownedObjects(Pod.class).stream()
        .filter(pod -> names.ordinal(pod.getMetadata().getName()).isPresent())
        .sorted(
            Comparator.comparing(pod -> names.ordinal(pod.getMetadata().getName()).orElseThrow()))
        .toList();
  }

  @Override
  public List<Address> addresses() {
    return pods().stream().map(this::address).toList();
  }

  @Override
  public List<Address> entryAddresses() {
    List<Address> addresses = addresses();
    if (addresses.isEmpty()) {
      // There are no pods, perhaps because the name is misspelled. In that case this call throws an
      // error that lists the existing StoreClusters.
      fetchStoreCluster();
    }
    return addresses;
  }

  private Address address(Pod pod) {
    String name = pod.getMetadata().getName();
    Optional<String> trouble = Pods.whyNotRunning(pod);
    if (trouble.isPresent()) {
      return Address.unavailable(name, trouble.get());
    }
    String transport = pod.getMetadata().getAnnotations().get(ClusterNames.TRANSPORT_ANNOTATION);
    boolean tls = transport != null && !transport.equals(Transport.PLAINTEXT.name());
    return Address.of(
        name, URI.create((tls ? "https" : "http") + "://127.0.0.1:" + forwardedPort(name)));
  }

  /// Returns the local port that is forwarded to a pod's client port. It stays valid if the pod is
  /// recreated.
  public int forwardedPort(String pod) {
    return forwards
        .computeIfAbsent(
            pod,
            _ ->
                client()
                    .pods()
                    .inNamespace(names.namespace())
                    .withName(pod)
                    .portForward(ClusterNames.CLIENT_PORT, InetAddress.ofLiteral("127.0.0.1"), 0))
        .getLocalPort();
  }

  /// Returns the client for the members. Unless a user is given, it prefers the operator's
  /// certificate, because a password login needs a quorum.
  @Override
  public synchronized Members members() {
    if (members == null) {
      List<String> secrets =
          List.of(names.operatorSecret(), names.userSecret(UserSpec.ROOT), names.clientSecret());
      members =
          new Members(
              ClientCredentials.of("the cluster's Secret", resolveCredentials(secrets)),
              names.clientHost());
    }
    return members;
  }

  /// Returns the credentials from the command line, with missing entries filled in from a Secret.
  /// If a username was given without a password, that user's Secret is used. Otherwise the first
  /// readable one of `secrets` is used.
  public Map<String, String> resolveCredentials(List<String> secrets) {
    String user = givenCredentials.get(ClientCredentials.USERNAME);
    Map<String, String> credentials = new HashMap<>(givenCredentials);
    if (user != null && !givenCredentials.containsKey(ClientCredentials.PASSWORD)) {
      // Take the username from the Secret. It holds the generated username, which differs from the
      // name in the spec.
      credentials.remove(ClientCredentials.USERNAME);
      readSecret(names.userSecret(user))
          .orElseThrow(() ->
              new UserError(
                  "the Secret %s does not exist, or you lack permission to read it. For a user that"
                      + " is not in spec.auth.users, use --user NAME:PASSWORD.",
                  names.userSecret(user)))
          .forEach(credentials::putIfAbsent);
    } else if (fetchStoreCluster().getSpec().tls() != null || !hasOnlyPlaintext()) {
      secrets.stream()
          .flatMap(name -> readSecret(name).stream())
          .findFirst()
          .ifPresent(secret -> secret.forEach(credentials::putIfAbsent));
    }
    return credentials;
  }

  private boolean hasOnlyPlaintext() {
    return addresses().stream()
        .flatMap(address -> address.url().stream())
        .allMatch(url -> url.getScheme().equals("http"));
  }

  private Optional<Map<String, String>> readSecret(String name) {
    return listOrEmpty(
            () -> Stream.ofNullable(resourceClient(Secret.class).withName(name).get()).toList())
        .stream()
        .map(secret -> toCredentials(SecretView.of(secret)))
        .findFirst();
  }

  private static Map<String, String> toCredentials(SecretView secret) {
    Map<String, String> entries = new HashMap<>(secret.utf8Data());
    entries.putAll(Maps.filterKeys(secret.data(), ClientCredentials.PEM_ENTRIES::contains));
    return entries;
  }

  @Override
  public Map<String, Instant> certificateExpiries() {
    Map<String, Instant> expiries = new TreeMap<>();
    for (Secret secret : listOrEmpty(() -> ownedObjects(Secret.class))) {
      String name = "Secret " + secret.getMetadata().getName();
      CertificateExpiryReader.expiryOf(ClientCredentials.of(name, SecretView.of(secret).data()))
          .ifPresent(end -> expiries.put(name, end));
    }
    return expiries;
  }

  /// Runs an optional read, and returns an empty list if the API request fails.
  public static <T> List<T> listOrEmpty(Supplier<List<T>> read) {
    try {
      return read.get();
    } catch (KubernetesClientException refused) {
      return List.of();
    }
  }

  /// Returns `namespace/name` of the running pod with this IP address. Empty if no pod or several
  /// pods have it, or if pods cannot be listed.
  public Optional<String> findPodByIp(String address) {
    List<Pod> found =
        listOrEmpty(() ->
            client()
                .pods()
                .inAnyNamespace()
                .withField("status.podIP", address)
                .withField("status.phase", "Running")
                .list()
                .getItems());
    return found.size() != 1
        ? Optional.empty()
        : Optional.of(found.getFirst().getMetadata())
            .map(pod -> pod.getNamespace() + "/" + pod.getName());
  }

  @Override
  public synchronized void close() {
    Optional.ofNullable(members).ifPresent(Members::close);
    for (LocalPortForward forward : forwards.values()) {
      try {
        forward.close();
      } catch (IOException ignored) {
        // Ignored: the process is about to exit, which closes the port.
      }
    }
    namespace.close();
  }
}
