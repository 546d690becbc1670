package io.coxswain.operator.resource;

import io.coxswain.operator.assess.Encryption;
import io.coxswain.operator.assess.Sites;
import io.coxswain.operator.view.ClusterView;
import java.util.Collection;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// etcd's `--initial-cluster` form: `name=url,name=url`.
final class InitialCluster {
  private InitialCluster() {}

  static String of(ClusterView view, Collection<String> pods) {
    return Stream.concat(
            pods.stream().map(pod -> pod + "=" + Encryption.peerUrl(view, pod)),
            Sites.remoteMembers(view).stream()
                .map(member -> member.name() + "=" + member.peerURL()))
        .collect(Collectors.joining(","));
  }
}
