package io.coxswain.operator.multisite;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.coxswain.api.site.Turn;
import io.coxswain.crd.v1alpha1.StoreClusterStatus;
import io.coxswain.operator.schema.StoreClusterReader;
import io.coxswain.operator.storeclient.Answer;
import io.coxswain.operator.storeclient.Endpoint;
import io.coxswain.operator.storeclient.MemberReport;
import io.coxswain.operator.view.AuxiliaryView;
import io.coxswain.operator.view.CertificateSources;
import io.coxswain.operator.view.ClusterMemory;
import io.coxswain.operator.view.ClusterNames;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.ClusterViewBuilder;
import io.coxswain.operator.view.NodeView;
import io.coxswain.operator.view.Platform;
import io.coxswain.operator.view.PodView;
import io.coxswain.operator.view.SecretView;
import io.coxswain.operator.view.SitesView;
import io.coxswain.operator.view.SpecFields;
import io.coxswain.operator.view.UserAnnotations;
import io.coxswain.operator.view.VolumeView;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// One StoreCluster, as its user edits and reads it.
final class ModelSite {
  /// Reads specs in YAML's flow style.
  static final JsonMapper JSON =
      JsonMapper.builder()
          .enable(JsonReadFeature.ALLOW_UNQUOTED_FIELD_NAMES, JsonReadFeature.ALLOW_SINGLE_QUOTES)
          .build();

  final SiteWorld world;
  final String name;
  final ClusterNames names;
  final String uid;
  final SiteKubernetes kubernetes;
  final SiteTasks tasks;
  final SiteOperator operator;
  final Map<String, SecretView> userSecrets = new HashMap<>();

  /// The DNS domains under which all sites reach these pods.
  final Set<String> domains = new HashSet<>();

  StoreClusterStatus status = StoreClusterStatus.UNWRITTEN;
  long generation;
  private JsonNode json = JSON.createObjectNode();
  private StoreClusterReader.Reading spec = StoreClusterReader.spec(json);
  private Optional<String> restart = Optional.empty();

  ModelSite(SiteWorld world, String name, String storeCluster) {
    this.world = world;
    this.name = name;
    this.names = new ClusterNames("demo", storeCluster);
    this.uid = "cluster-" + world.nextId();
    this.kubernetes = new SiteKubernetes(this);
    this.tasks = new SiteTasks(this);
    this.operator = new SiteOperator(this);
    domains.add(name + ".test");
  }

  /// Merges fields into the spec.
  void edit(String patch) {
    world.note(name + " is edited: " + patch);
    try {
      json = JSON.readerForUpdating(json).readValue(patch);
    } catch (JsonProcessingException invalid) {
      throw new IllegalArgumentException(patch, invalid);
    }
    spec = StoreClusterReader.spec(json);
    generation++;
  }

  void declareSite() {
    edit("{site: {name: '%s', peerURL: 'https://{member}.%s.test:2380'}}".formatted(name, name));
  }

  /// Requests a rolling restart.
  void roll() {
    world.note(name + " is to restart");
    restart = Optional.of("restart-" + world.nextId());
  }

  StorePod pod(int ordinal) {
    return Objects.requireNonNull(kubernetes.pods.get(names.pod(ordinal)));
  }

  List<StorePod> pods() {
    return List.copyOf(kubernetes.pods.values());
  }

  Optional<StorePod> resolve(ModelSite from, String host) {
    int dot = host.indexOf('.');
    String domain = host.substring(dot + 1);
    return Optional.ofNullable(kubernetes.pods.get(host.substring(0, dot)))
        .filter(_ -> domains.contains(domain) || (from == this && domain.equals(names.peerHost())));
  }

  /// As `STATUS REASON: MESSAGE`; empty if the status lacks it.
  String condition(String type) {
    return Optional.ofNullable(status.conditions()).orElse(List.of()).stream()
        .filter(condition -> condition.type().equals(type))
        .map(found -> found.status() + " " + found.reason() + ": " + found.message())
        .findFirst()
        .orElse("");
  }

  /// Runs until the condition contains a text, and returns it.
  String await(String type, String text) {
    world.await(
        "%s of %s has '%s'".formatted(type, name, text), () -> condition(type).contains(text));
    return condition(type);
  }

  boolean hasOpenTurn() {
    return world.turn().getSite().equals(name) && world.turn().getState() == Turn.State.OPEN;
  }

  boolean isSettled(long since) {
    return operator.restedAt > since
        && condition("Ready").startsWith("True")
        && tasks.open().isEmpty()
        && pods().size() == spec.spec().wantedReplicas()
        && pods().stream().allMatch(pod -> pod.ready && !pod.draining && !pod.isTerminating());
  }

  /// What the operator's watches see; a change starts a reconcile.
  List<Object> watched() {
    return List.of(
        generation,
        restart,
        tasks.open(),
        kubernetes.minAvailable(),
        pods().stream().map(pod -> List.of(pod.view(), pod.cordoned)).toList());
  }

  /// The objects and members of this site alone.
  ClusterView localView(ClusterMemory memory) {
    SortedMap<String, PodView> pods = new TreeMap<>();
    SortedMap<String, Answer<MemberReport>> answers = new TreeMap<>();
    for (StorePod pod : pods()) {
      pods.put(pod.name, pod.view());
      answers.put(
          pod.name, new SiteAdmin(this).describe(new Endpoint(pod.name, ClusterNames.CLIENT_PORT)));
    }
    SortedMap<String, VolumeView> volumes = new TreeMap<>();
    kubernetes.volumes.forEach((pod, volume) -> volumes.put(names.volume(pod), volume.view()));
    return ClusterViewBuilder.builder()
        .now(world.instant())
        .upMillis(world.now * 1000)
        .names(names)
        .uid(uid)
        .generation(generation)
        .resourceVersion("rv-" + generation)
        .spec(spec.spec())
        .specFields(SpecFields.NONE)
        .specProblems(spec.problems())
        .status(status)
        .annotations(new UserAnnotations(Optional.empty(), restart))
        .tasks(Optional.of(tasks.open()))
        .statefulSet(kubernetes.statefulSet)
        .genesis(kubernetes.genesis)
        .pods(pods)
        .podBlockers(new TreeMap<>())
        .volumes(volumes)
        .nodes(
            pods().stream()
                .map(StorePod::node)
                .collect(Collectors.toMap(NodeView::name, node -> node)))
        .platform(Platform.UPSTREAM)
        .objects(List.copyOf(kubernetes.objects.values()))
        .secrets(kubernetes.secrets)
        .sources(new CertificateSources(userSecrets, Map.of()))
        .unreadable(Map.of())
        .answers(answers)
        .leader(Optional.empty())
        .memory(memory)
        .helpers(AuxiliaryView.NONE)
        .sites(SitesView.NONE)
        .build();
  }

  @Override
  public String toString() {
    return "%s: Ready %s; SitesHealthy %s"
        .formatted(name, condition("Ready"), condition("SitesHealthy"));
  }
}
