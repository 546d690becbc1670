package io.coxswain.cli.command;

import io.coxswain.cli.cluster.KubernetesCluster;
import io.coxswain.cli.cluster.UserError;
import io.coxswain.cli.screen.Terminal;
import io.coxswain.crd.v1alpha1.MemberStatus;
import io.coxswain.crd.v1alpha1.SitesStatus;
import io.coxswain.crd.v1alpha1.StoreCluster;
import io.coxswain.crd.v1alpha1.StoreTask;
import io.coxswain.crd.v1alpha1.StoreTaskSpec;
import io.coxswain.crd.v1alpha1.StoreTaskStatus;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import picocli.CommandLine.Option;

/// Submits a StoreTask or a StoreBackup to the operator, and prints its progress. Ctrl-C stops the
/// waiting but does not cancel the request.
final class Requests {
  private static final Duration POLL = Duration.ofMillis(500);
  private static final int UNANSWERED_POLLS = 40;
  private static final int FAILED_POLLS_MAX = 60;

  @Option(
      names = "--no-wait",
      description = "Submit the request and exit without waiting for it to finish.")
  boolean noWait;

  /// The progress of a request.
  ///
  /// @param succeeded empty until the request has finished
  record Progress(String message, Optional<Boolean> succeeded) {}

  /// Throws if a name is not that of a member in this site. Called before a request is submitted.
  ///
  /// @return the members of all sites
  static List<String> requireMembers(KubernetesCluster cluster, List<String> memberNames) {
    StoreCluster resource = cluster.fetchStoreCluster();
    List<SitesStatus.Member> everywhere = Sites.members(resource);
    for (SitesStatus.Member member : everywhere) {
      if (memberNames.contains(member.name()) && cluster.names().ordinal(member.name()).isEmpty()) {
        throw new UserError(
            "%s is in another site. Run this command on the StoreCluster of that site.",
            member.name());
      }
    }
    List<String> members =
        Optional.ofNullable(KubernetesCluster.status(resource).members()).stream()
            .flatMap(List::stream)
            .map(MemberStatus::name)
            .toList();
    memberNames.forEach(member -> requireMember(cluster.displayName(), members, member));
    return everywhere.isEmpty()
        ? members
        : everywhere.stream().map(SitesStatus.Member::name).toList();
  }

  static void requireMember(String cluster, List<String> members, String member) {
    if (!members.contains(member)) {
      throw new UserError(
          "%s is not a member of %s. %s",
          member,
          cluster,
          members.isEmpty()
              ? "The cluster has no members yet."
              : "Its members are: " + String.join(", ", members));
    }
  }

  /// Creates a StoreTask with the given spec. A destructive task names the cluster ID.
  ///
  /// @param verb the word for the operation in the task's generated name
  void submitTask(KubernetesCluster cluster, Terminal terminal, String verb, StoreTaskSpec spec)
      throws InterruptedException {
    StoreTask task = new StoreTask();
    boolean keepsData = spec.moveLeader() != null || spec.restart() != null;
    task.setSpec(keepsData ? spec : spec.withClusterId(cluster.firstSeenClusterId().orElse(null)));
    submit(cluster, terminal, verb, task, Requests::progress);
  }

  /// Follows a task that was submitted earlier.
  void resumeWaiting(KubernetesCluster cluster, Terminal terminal, StoreTask task)
      throws InterruptedException {
    terminal.printProgress(
        "The StoreTask %s is in progress.".formatted(task.getMetadata().getName()));
    if (!noWait) {
      awaitCompletion(cluster.client().resource(task), Requests::progress, terminal);
    }
  }

  static boolean isFinished(StoreTask task) {
    return progress(task).flatMap(Progress::succeeded).isPresent();
  }

  private static Optional<Progress> progress(StoreTask task) {
    return Optional.ofNullable(task.getStatus())
        .map(status ->
            new Progress(
                Objects.requireNonNullElse(status.message(), ""),
                Optional.ofNullable(status.phase())
                    .filter(StoreTaskStatus.Phase::isLast)
                    .map(phase -> phase == StoreTaskStatus.Phase.SUCCEEDED)));
  }

  /// @param progress reads the request's status; it returns empty until the operator has written
  ///     one
  <T extends HasMetadata> void submit(
      KubernetesCluster cluster,
      Terminal terminal,
      String verb,
      T request,
      Function<T, Optional<Progress>> progress)
      throws InterruptedException {
    request.setMetadata(
        new ObjectMetaBuilder()
            .withNamespace(cluster.names().namespace())
            .withGenerateName(cluster.names().name() + "-" + verb + "-")
            .build());
    T created = cluster.client().resource(request).create();
    boolean irrevocable =
        request instanceof StoreTask task
            && (task.getSpec().promote() != null || task.getSpec().fence() != null);
    terminal.printProgress(
        irrevocable
            ? "Submitted the StoreTask %s. Once it has started, deleting it does not stop it."
                .formatted(created.getMetadata().getName())
            : "Submitted the request. To cancel it: kubectl delete %s %s -n %s"
                .formatted(
                    created.getSingular(),
                    created.getMetadata().getName(),
                    cluster.names().namespace()));
    if (noWait) {
      terminal.out().println(created.getSingular() + "/" + created.getMetadata().getName());
    } else {
      awaitCompletion(cluster.client().resource(created), progress, terminal);
    }
  }

  private static <T> void awaitCompletion(
      Resource<T> request, Function<T, Optional<Progress>> progress, Terminal terminal)
      throws InterruptedException {
    String printed = "";
    for (int polls = 1; ; polls++) {
      Optional<Progress> now =
          progress.apply(getWithRetries(request, "the request was deleted before it finished."));
      if (now.isEmpty() && polls == UNANSWERED_POLLS) {
        terminal.printProgress(
            "Still waiting for the operator to respond. Check that it is running and watches this"
                + " namespace.");
      }
      String message = now.map(Progress::message).orElse("");
      Optional<Boolean> succeeded = now.flatMap(Progress::succeeded);
      if (succeeded.isPresent()) {
        if (!succeeded.get()) {
          throw new UserError("%s", message);
        }
        terminal.printDone(message);
        return;
      }
      if (!message.equals(printed)) {
        terminal.printProgress(message);
        printed = message;
      }
      Thread.sleep(POLL);
    }
  }

  /// Reads an object with retries, because the operation continues during a short outage of the API
  /// server.
  static <T> T getWithRetries(Resource<T> request, String notFoundMessage)
      throws InterruptedException {
    for (int failed = 0; ; failed++) {
      try {
        return Optional.ofNullable(request.get())
            .orElseThrow(() -> new UserError("%s", notFoundMessage));
      } catch (KubernetesClientException unanswered) {
        if (failed == FAILED_POLLS_MAX || unanswered.getCode() / 100 == 4) {
          throw unanswered;
        }
        Thread.sleep(POLL);
      }
    }
  }
}
