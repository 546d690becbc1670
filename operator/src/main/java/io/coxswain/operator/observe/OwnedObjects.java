package io.coxswain.operator.observe;

import io.coxswain.operator.view.AuxiliaryView;
import io.coxswain.operator.view.CertificateSources;
import io.coxswain.operator.view.GenesisView;
import io.coxswain.operator.view.ObjectView;
import io.coxswain.operator.view.PodView;
import io.coxswain.operator.view.SecretView;
import io.coxswain.operator.view.SpecFields;
import io.coxswain.operator.view.StatefulSetView;
import io.coxswain.operator.view.TaskView;
import io.coxswain.operator.view.VolumeView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/// The observed Kubernetes objects of a StoreCluster. The components match those of [ClusterView].
/// It is cached while the cluster is idle, so it holds compact views instead of full objects.
record OwnedObjects(
    Optional<StatefulSetView> statefulSet,
    Optional<GenesisView> genesis,
    SortedMap<String, PodView> pods,
    SortedMap<String, String> podBlockers,
    SortedMap<String, VolumeView> volumes,
    List<ObjectView> objects,
    Map<String, SecretView> secrets,
    CertificateSources sources,
    Map<ObjectView.Key, String> unreadable,
    Optional<List<TaskView>> tasks,
    AuxiliaryView helpers,
    Optional<Integer> minAvailable,
    SpecFields specFields) {}
