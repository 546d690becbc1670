package io.coxswain.operator.multisite;

import io.coxswain.operator.assess.Encryption;
import io.coxswain.operator.decision.Step;
import io.coxswain.operator.status.Outcome;
import io.coxswain.operator.storeclient.Answer;
import io.coxswain.operator.storeclient.Endpoint;
import io.coxswain.operator.storeclient.MembershipChange;
import io.coxswain.operator.view.ClusterNames;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.PodView;
import io.coxswain.operator.view.VolumeView;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/// Carries out a step that was planned from a view, which may be stale by now.
///
/// @param owner the true owner site at the time of the view
record SiteSteps(ModelSite site, ClusterView view, String owner) {
  Outcome run(Step step) {
    SiteKubernetes kubernetes = site.kubernetes;
    return switch (step) {
      case Step.LatchBirth(var genesis, var version) -> new Outcome.Latched(genesis, version);
      case Step.SetVersion(var version) -> new Outcome.VersionSet(version);
      case Step.BeginOperation _, Step.BeginRecovery _ -> new Outcome.Done();
      case Step.BeginTask(var answer) -> done(() -> site.tasks.write(answer));
      case Step.CreateStatefulSet(int replicas) ->
          done(() -> kubernetes.setTemplate(view, replicas));
      case Step.UpdateTemplate(var set) -> done(() -> kubernetes.setTemplate(view, set.replicas()));
      case Step.ResizeStatefulSet(var _, int replicas) -> done(() -> kubernetes.resize(replicas));
      case Step.EvictPod(var seen) ->
          onPod(
              seen,
              pod ->
                  kubernetes.evict(pod)
                      ? new Outcome.Done()
                      : new Outcome.NotDone("it would violate the PodDisruptionBudget"));
      case Step.DeletePod(var seen) -> onPod(seen, pod -> done(pod::terminate));
      case Step.RecordTasks(var seen, var lines) ->
          onVolume(seen, volume -> volume.succeededTasks = lines);
      case Step.DeleteVolume(var seen) -> onVolume(seen, this::delete);
      default ->
          inStore(step).response().isPresent()
              ? new Outcome.Done()
              : new Outcome.NotDone("the store did not accept it");
    };
  }

  private Answer<?> inStore(Step step) {
    SiteAdmin store = new SiteAdmin(site);
    if (changesSharedSetting(step)) {
      site.world.invariants.checkSharedSetting(site, owner);
    }
    return switch (step) {
      case Step.AddLearner(String pod, long index) ->
          store.change(
              leader(), index, new MembershipChange.AddLearner(Encryption.peerUrl(view, pod)));
      case Step.Promote(String _, var id, long index) ->
          store.change(leader(), index, new MembershipChange.Promote(id));
      case Step.RemoveMember(String _, var id, long index) ->
          store.change(leader(), index, new MembershipChange.Remove(id));
      case Step.ChangePeerUrl(String _, var id, String url, long index) ->
          store.change(leader(), index, new MembershipChange.ChangePeerUrl(id, url));
      case Step.MoveLeader(String _, var to) -> store.transferLeadership(leader(), to);
      case Step.UpdateSites(String _, var changed) -> {
        Answer<Long> answer = store.updateSites(leader(), changed);
        // A lost race causes no back-off.
        yield answer instanceof Answer.Refused<Long>
            ? new Answer.Answered<>(changed.version())
            : answer;
      }
      case Step.SetTimingPolicy(var policy) -> store.setTimingPolicy(leader(), policy);
      case Step.ConfigureSpace(String pod, var settings) ->
          store.configureSpace(local(pod), settings);
      case Step.ChangeUsers(var task) ->
          task.changes().stream()
              .<Answer<?>>map(change -> store.change(local(site.names.pod(0)), change))
              .filter(answer -> answer.response().isEmpty())
              .findFirst()
              .orElseGet(() -> new Answer.Answered<>(task));
      default -> throw new AssertionError("unexpected step " + step.key());
    };
  }

  private boolean changesSharedSetting(Step step) {
    return switch (step) {
      case Step.SetTimingPolicy _, Step.ChangeUsers _ -> true;
      case Step.UpdateSites(String _, var changed) ->
          !changed
              .content()
              .getSettings()
              .equals(view.sites().record().orElseThrow().content().getSettings());
      default -> false;
    };
  }

  private Endpoint leader() {
    return view.sites()
        .remoteLeader()
        .orElseGet(() -> local(view.confirmedLeader().orElseThrow().pod()));
  }

  private static Endpoint local(String pod) {
    return new Endpoint(pod, ClusterNames.CLIENT_PORT);
  }

  private void delete(StoreVolume volume) {
    site.world.invariants.checkDeletion(volume);
    volume.deletedAt = Optional.of(site.world.instant());
  }

  Outcome onVolume(VolumeView seen, Consumer<StoreVolume> change) {
    StoreVolume volume = site.kubernetes.volumes.get(seen.pod());
    return volume != null && volume.uid.equals(seen.uid())
        ? done(() -> change.accept(volume))
        : new Outcome.NotDone("it is another PVC");
  }

  private Outcome onPod(PodView seen, Function<StorePod, Outcome> change) {
    StorePod pod = site.kubernetes.pods.get(seen.name());
    return pod != null && pod.uid.equals(seen.uid())
        ? change.apply(pod)
        : new Outcome.NotDone("it is another pod");
  }

  private static Outcome done(Runnable write) {
    write.run();
    return new Outcome.Done();
  }
}
