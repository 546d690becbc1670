package io.coxswain.operator.assess;

import io.coxswain.crd.v1alpha1.StoreClusterSpec;
import io.coxswain.crd.v1alpha1.StoreSpec;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.GenesisView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The settings of `spec.store` that a member reads only when it starts.
public final class StoreFlags {
  private static final String CORRUPT_CHECK_TIME = "--corrupt-check-time=";
  private static final String DEFAULT_CHECK_INTERVAL = "1h";

  private StoreFlags() {}

  /// The flags that the spec sets. A change of them restarts the members.
  public static List<String> requested(StoreClusterSpec spec) {
    Optional<StoreSpec> store = Optional.ofNullable(spec.store());
    return Stream.of(
            store.map(StoreSpec::corruptionCheckInterval).map(CORRUPT_CHECK_TIME::concat),
            store.map(StoreSpec::maxRequestBytes).map(bytes -> "--max-request-bytes=" + bytes),
            store.map(StoreSpec::maxTxnOps).map(operations -> "--max-txn-ops=" + operations),
            store
                .map(StoreSpec::watchProgressNotifyInterval)
                .map("--watch-progress-notify-interval="::concat))
        .flatMap(Optional::stream)
        .toList();
  }

  /// The requested flags, and the defaults in which a StoreCluster differs from a plain member.
  public static List<String> of(ClusterView view) {
    List<String> flags = new ArrayList<>(requested(view.spec()));
    if (checksCorruptionByDefault(view)
        && flags.stream().noneMatch(flag -> flag.startsWith(CORRUPT_CHECK_TIME))) {
      flags.add(CORRUPT_CHECK_TIME + DEFAULT_CHECK_INTERVAL);
    }
    return flags;
  }

  /// True only for clusters that were created with the check: the CORRUPT alarm stops a cluster, which no upgrade may cause.
  public static boolean checksCorruptionByDefault(ClusterView view) {
    return view.genesis().map(GenesisView::checksCorruption).orElseGet(() -> !view.hasFormed());
  }
}
