package io.coxswain.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.coxswain.harness.SpeedTargets;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/// Clients of a cluster while its authority is exchanged: none may be refused.
final class AuthorityChange {
  /// The kubelet brings a changed Secret to those who have mounted it within so long.
  private static final Duration MOUNTED_AFTER = Duration.ofSeconds(100);

  private static final Duration PATIENCE = Duration.ofMinutes(12);

  private AuthorityChange() {}

  /// Some clients stay connected, others come anew with what their pod has mounted.
  ///
  /// @param secret reads the clients' Secret
  /// @param change begins the exchange
  static void refusesNobody(
      StoreUnderTest store, Supplier<ClientCertificate> secret, Runnable change) {
    store.awaitSettled(3);
    ClientCertificate first = secret.get();
    AtomicReference<ClientCertificate> mounted = new AtomicReference<>(first);
    try (Load staying = Load.start(2, store::endpoints, member -> mounted.get().connect(member))) {
      change.run();
      long deadline = System.nanoTime() + PATIENCE.toNanos();
      List<String> refused = new ArrayList<>();
      Duration stalled = Duration.ZERO;
      long mountedNanos = System.nanoTime();
      for (int turn = 0; !isRenewed(mounted.get(), first); turn++) {
        assertThat(System.nanoTime() - deadline).as("the old authority goes in time").isNegative();
        if (System.nanoTime() - mountedNanos > MOUNTED_AFTER.toNanos()) {
          mounted.set(secret.get());
          mountedNanos = System.nanoTime();
        }
        List<String> members = store.endpoints();
        String member = members.get(turn % members.size());
        long began = System.nanoTime();
        try {
          mounted.get().put(member, "newcomer");
        } catch (StatusRuntimeException failed) {
          if (SpeedTargets.isCausedByStall(failed.getStatus())) {
            stalled = stalled.plusNanos(System.nanoTime() - began);
          } else {
            refused.add("%s: %s, %s".formatted(member, failed, failed.getCause()));
          }
        }
      }
      assertThat(refused).isEmpty();
      SpeedTargets.OF_THIS_RUN.noStalls("puts over new connections", stalled);
      staying.assertNoFailures(store::describe);
      assertThat(staying.stop().violations()).isEmpty();
    }
  }

  /// Whether the authority before is forgotten.
  private static boolean isRenewed(ClientCertificate now, ClientCertificate first) {
    return now.authorities().size() == 1 && !now.authorities().equals(first.authorities());
  }
}
