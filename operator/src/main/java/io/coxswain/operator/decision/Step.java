package io.coxswain.operator.decision;

import io.coxswain.crd.v1alpha1.OperationStatus;
import io.coxswain.crd.v1alpha1.RecoveryStatus;
import io.coxswain.crd.v1alpha1.RestoreStatus;
import io.coxswain.crd.v1alpha1.VersionStatus;
import io.coxswain.operator.backup.RestoreSource;
import io.coxswain.operator.storeclient.MemberId;
import io.coxswain.operator.storeclient.SiteRecord;
import io.coxswain.operator.storeclient.SpaceSettings;
import io.coxswain.operator.storeclient.TenantChange;
import io.coxswain.operator.storeclient.Tuning;
import io.coxswain.operator.user.UserPlan;
import io.coxswain.operator.view.PodView;
import io.coxswain.operator.view.StatefulSetView;
import io.coxswain.operator.view.VolumeView;
import io.coxswain.tempo.Timing;
import java.util.List;

/// One thing to do. Whatever it rests on goes along as a precondition to where it is judged: a
/// membership index or an epoch to the store, a UID or resourceVersion to Kubernetes. So a second
/// operator, or a stale look, can do no harm.
public sealed interface Step {
  /// Write into status, once and for all, with which members and which image the cluster is born.
  record LatchBirth(List<String> genesis, VersionStatus version) implements Step {
    public LatchBirth {
      genesis = List.copyOf(genesis);
    }
  }

  /// Write into status what is about to be done.
  record BeginOperation(OperationStatus operation) implements Step {}

  /// Write into status that a quorum is given up, and who goes on alone.
  record BeginRecovery(RecoveryStatus recovery) implements Step {}

  /// Write into a StoreTask what is about to be done for it.
  record BeginTask(TaskAnswer answer) implements Step {}

  /// Annotate a PVC with the destructive StoreTasks that have succeeded.
  record RecordTasks(VolumeView volume, List<String> lines) implements Step {}

  /// Write into status that a restore begins, or how it has ended.
  record SetRestore(RestoreStatus restore) implements Step {}

  /// Claim the first member's volume before the StatefulSet does.
  record CreateFirstVolume() implements Step {}

  /// Create the pod that restores.
  record StartRestore(RestoreStatus restore, RestoreSource.Found source) implements Step {}

  /// Delete a pod that has restored, or is no longer to.
  record DeleteRestorePod(PodView pod) implements Step {}

  /// Tell the importer or the replicator to switch over, which it tries once for each request.
  record OrderSwitch(String address, String request) implements Step {}

  /// Create the StatefulSet.
  record CreateStatefulSet(int replicas) implements Step {}

  /// Delete the StatefulSet and its pods, not its volumes.
  record DeleteStatefulSet(StatefulSetView present) implements Step {}

  /// Delete the StatefulSet alone. Its pods run on, and the next one takes them over.
  record OrphanPods(StatefulSetView present) implements Step {}

  /// Tell the StatefulSet to keep another number of pods.
  record ResizeStatefulSet(StatefulSetView present, int replicas) implements Step {}

  /// Write into status which version and which image all members are to run.
  record SetVersion(VersionStatus version) implements Step {}

  /// Raise the cluster's feature level, which rules out a rollback.
  record RaiseFeatureLevel(int level) implements Step {}

  /// Make the StatefulSet's next pods from the present spec. No pod restarts because of it.
  record UpdateTemplate(StatefulSetView present) implements Step {}

  /// Let the StatefulSet make a pod anew, if the disruption budget allows it.
  record EvictPod(PodView pod) implements Step {}

  /// The same for a pod that does not run: nobody misses it. One that is being deleted already goes without a word of its node.
  record DeletePod(PodView pod) implements Step {}

  /// Add a pod's member to the list, as a learner.
  record AddLearner(String pod, long expectedMembershipIndex) implements Step {}

  /// Let a learner vote.
  record Promote(String pod, MemberId member, long expectedMembershipIndex) implements Step {}

  /// Remove a member from the list.
  record RemoveMember(String pod, MemberId member, long expectedMembershipIndex) implements Step {}

  /// Tell the members under which URL to call one of them from now on.
  record ChangePeerUrl(String pod, MemberId member, String url, long expectedMembershipIndex)
      implements Step {}

  /// Replace the record that the sites share.
  ///
  /// @param part the part that changes, such as `turn`
  record UpdateSites(String part, SiteRecord changed) implements Step {}

  /// Hand the lead over.
  record MoveLeader(String toPod, MemberId to) implements Step {}

  /// Set heartbeat and election timeout.
  record SetTiming(long expectedEpoch, Timing timing) implements Step {}

  /// Tell the leader whether and within which bounds it tunes them.
  record SetTimingPolicy(Tuning.Policy policy) implements Step {}

  /// Change the users and roles of the store.
  record ChangeUsers(UserPlan.Task task) implements Step {}

  /// Set or remove the limits of one tenant.
  record ChangeLimits(TenantChange change) implements Step {}

  /// Tell a member what it may hold.
  record ConfigureSpace(String pod, SpaceSettings settings) implements Step {}

  /// Delete a claim: one that status names as that of a member the operator removed, or one that never
  /// got a volume.
  record DeleteVolume(VolumeView volume) implements Step {}

  /// Take over a claim that an earlier StoreCluster of this name has left, with whatever is on it.
  record AdoptVolume(VolumeView volume) implements Step {}

  /// Ask for a larger volume.
  record GrowVolume(VolumeView volume, String size) implements Step {}

  /// Whether the status write at the end of the pass is all there is to do.
  default boolean isStatusWrite() {
    return this instanceof LatchBirth
        || this instanceof BeginOperation
        || this instanceof BeginRecovery
        || this instanceof SetVersion
        || this instanceof SetRestore;
  }

  /// What is done to what, without the preconditions: a step with the same key is the same step tried
  /// again.
  default String key() {
    String object =
        switch (this) {
          case LatchBirth _ -> "";
          case BeginOperation(OperationStatus operation) -> operation.member();
          case BeginRecovery(RecoveryStatus recovery) -> recovery.survivor();
          case RecordTasks(VolumeView volume, var _) -> volume.name();
          case BeginTask(TaskAnswer answer) -> answer.task().uid();
          case CreateStatefulSet _ -> "";
          case SetRestore(RestoreStatus restore) -> restore.id();
          case CreateFirstVolume _ -> "";
          case StartRestore(RestoreStatus restore, var _) -> restore.id();
          case DeleteRestorePod(PodView pod) -> pod.name();
          case OrderSwitch(String _, String request) -> request;
          case DeleteStatefulSet _ -> "";
          case OrphanPods _ -> "";
          case ResizeStatefulSet(StatefulSetView _, int replicas) -> "to " + replicas;
          case SetVersion(VersionStatus version) -> version.image();
          case RaiseFeatureLevel(int level) -> "to " + level;
          case UpdateTemplate _ -> "";
          case EvictPod(PodView pod) -> pod.name();
          case DeletePod(PodView pod) -> pod.name();
          case AddLearner(String pod, long _) -> pod;
          case Promote(String _, MemberId member, long _) -> member.toString();
          case RemoveMember(String _, MemberId member, long _) -> member.toString();
          case ChangePeerUrl(String pod, MemberId _, String _, long _) -> pod;
          case UpdateSites(String part, SiteRecord _) -> part;
          case MoveLeader(String _, MemberId to) -> to.toString();
          case SetTiming(long _, Timing timing) -> timing.toString();
          case SetTimingPolicy(var policy) -> policy.toString();
          case ChangeUsers(UserPlan.Task task) -> task.user().orElse("");
          case ChangeLimits(TenantChange change) -> change.name();
          case ConfigureSpace(String pod, SpaceSettings _) -> pod;
          case DeleteVolume(VolumeView volume) -> volume.name();
          case AdoptVolume(VolumeView volume) -> volume.name();
          case GrowVolume(VolumeView volume, String _) -> volume.name();
        };
    return getClass().getSimpleName() + " " + object;
  }
}
