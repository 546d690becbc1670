package io.coxswain.tools.command;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.Struct;
import com.google.protobuf.util.JsonFormat;
import io.coxswain.api.admin.ConfigureSpaceRequest;
import io.coxswain.api.admin.DeleteTenantRequest;
import io.coxswain.api.admin.ListTenantsRequest;
import io.coxswain.api.admin.PutTenantRequest;
import io.coxswain.api.admin.ReadCoordinationRequest;
import io.coxswain.api.admin.SpaceSettings;
import io.coxswain.api.admin.Tenant;
import io.coxswain.api.admin.TenantLimits;
import io.coxswain.api.admin.UpdateCoordinationRequest;
import io.coxswain.api.etcd.Compare;
import io.coxswain.api.etcd.LeaseGrantRequest;
import io.coxswain.api.etcd.LeaseRevokeRequest;
import io.coxswain.api.etcd.PutRequest;
import io.coxswain.api.etcd.RequestOp;
import io.coxswain.api.etcd.TxnRequest;
import io.coxswain.harness.MemberProcess;
import io.coxswain.tools.command.ArchivedMember.Result;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// `backup history` and `backup restore-prefix` with a real member and archive.
@Timeout(300)
class KeyCommandsIT {
  private static final String BEFORE_PLANNING = "Comparing with";
  private static final String BEFORE_WRITING = "To undo";

  @TempDir static Path directory;
  @AutoClose private static @Nullable ArchivedMember shared;

  private final ArchivedMember store = requireNonNull(shared);
  private final MemberProcess member = store.member;

  @BeforeAll
  static void start() throws Exception {
    shared = new ArchivedMember(directory);
    shared.start();
  }

  @BeforeEach
  void reset() throws Exception {
    store.reset();
  }

  @Test
  void historyListsTheChangesThatTookEffectPastCompaction() throws Exception {
    long first = member.put("app/a", "hush");
    var _ =
        member
            .kv()
            .txn(
                TxnRequest.newBuilder()
                    .addCompare(
                        Compare.newBuilder().setKey(ByteString.copyFromUtf8("app/a")).setVersion(9))
                    .addSuccess(put("app/then", 0))
                    .addFailure(put("app/else", 0))
                    .build());
    assertThatThrownBy(() -> member.kv().put(put("app/refused", 404).getRequestPut()))
        .hasMessageContaining("lease not found");
    store.delete("app/absent", "");
    member.logIn("root", "secret");
    store.delete("a", "b");
    revoke(putWithLease("app/revoked", 600));
    putWithLease("app/expired", 2);
    member.await("the expiry", () -> keys().isEmpty());
    member.put("app0", "outside");
    store.compact();
    store.ship();

    Result all = store.history("app/ --prefix=true --values=false --output=TEXT");

    assertThat(all.rows().stream().skip(1).map(row -> row.replaceFirst(" \\S+Z", "")))
        .containsExactly(
            first + " app put put app/a",
            (first + 1) + " app put txn app/else",
            (first + 2) + " root delete delete-range app/a",
            (first + 2) + " root delete delete-range app/else",
            (first + 3) + " root put put app/revoked",
            (first + 4) + " root delete lease-revoke app/revoked",
            (first + 5) + " root put put app/expired",
            (first + 6) + " - delete lease-expiry app/expired");
    assertThat(all.err())
        .containsSubsequence("Covered", "revision " + (first - 1), "revision " + (first + 8));
    Struct.Builder json = Struct.newBuilder();
    JsonFormat.parser().merge(store.history("app/a -o json --values").rows().getFirst(), json);
    assertThat(json.getFieldsOrThrow("value").getStringValue()).isEqualTo("aHVzaA==");
    assertThat(store.history("app/").err()).contains("No changes", "--prefix");
  }

  @Test
  void historyKeepsToThePeriodAndNamesGaps() throws Exception {
    long one = member.put("a\n b", "one\033[2J");
    Instant afterOne = store.ship();
    member.put("a\n b", "two");
    Instant afterTwo = store.ship();
    Path segment = store.newestSegment();
    store.snapshot("second");
    member.put("a\n b", "three");
    store.ship();
    String query = "a\\x0a\\x20b --values";

    assertThat(store.history(query).rows())
        .hasSize(4)
        .element(1)
        .asString()
        .endsWith(" a\\x0a\\x20b one\\x1b[2J");
    assertThat(store.history(query + " --since %s --until %s".formatted(afterOne, afterTwo)).rows())
        .hasSize(2)
        .last()
        .asString()
        .endsWith("two");

    Files.writeString(segment, "damaged");
    assertThat(store.history(query).err()).contains("Gap", "cannot be decoded");
    Files.delete(segment);
    Result gap = store.history(query);
    assertThat(gap.exitCode()).isEqualTo(2);
    assertThat(gap.out()).contains("one", "three").doesNotContain("two");
    assertThat(gap.err())
        .containsSubsequence("Gap", "revision " + one, "revision " + (one + 1), "is missing");
    assertThat(store.restore("a --yes --time " + afterTwo).error()).contains("cannot be restored");
  }

  @Test
  void aTimeAfterTheEndOfTheBackupsGivesAWarning() throws Exception {
    long first = member.put("app/a", "1");
    Instant afterFirst = store.ship();
    member.put("app/a", "2");
    Instant afterSecond = store.ship();
    assertThat(store.describeRestore(afterFirst))
        .contains("revision " + first)
        .doesNotContain("Warning");

    Files.delete(store.newestSegment());

    assertThat(store.describeRestore(afterSecond))
        .contains("revision " + first, "Warning: the backups end before " + afterSecond);
    assertThat(store.describeRestore(null)).doesNotContain("Warning");
    assertThat(store.restore("app/ --yes --time " + afterSecond).error())
        .contains("may lack writes");
  }

  @Test
  void aPrefixIsRestoredAndTheRestoreUndone() throws Exception {
    List.of("app/deleted", "app/changed", "app/same", "app0")
        .forEach(key -> member.put(key, "old"));
    Map<String, String> before = keys();
    Instant time = store.ship();
    store.delete("app/deleted", "");
    List.of("app/changed", "app/added", "app0").forEach(key -> member.put(key, "new"));
    store.compact();
    Map<String, String> after = keys();
    long last = revision();
    store.ship();

    List<String> planned = store.restore("app/ --dry-run --time " + time).rows();
    assertThat(planned)
        .containsExactly("delete app/added", "update app/changed", "create app/deleted");
    assertThat(revision()).isEqualTo(last);

    Result restored =
        store.restore(
            "app/ --yes --detach-expired=false --time " + time,
            at(BEFORE_WRITING, () -> member.put("apq", "busy")));
    assertThat(restored.rows()).isEqualTo(planned);
    assertThat(restored.err())
        .contains("--revision " + last, "verified the prefix at revision " + (last + 2));
    assertThat(keys()).isEqualTo(before);
    assertThat(member.pairs("app0", "b")).isEqualTo(Map.of("app0", "new", "apq", "busy"));

    assertThat(store.restore("app/ --yes --time " + time).rows()).isEmpty();
    assertThat(store.restore("app/ --yes --revision " + last).rows()).hasSize(3);
    assertThat(keys()).isEqualTo(after);
  }

  /// The snapshot lacks the sites' record, so the replay meets an update with an unknown version.
  @Test
  void aRestoreReplaysPastAnUpdateOfTheSitesRecord() throws Exception {
    updateSitesRecord();
    store.snapshot("with-sites");
    updateSitesRecord();
    long wanted = member.put("app/a", "wanted");
    member.put("app/a", "later");
    store.ship();

    assertThat(store.restore("app/ --yes --revision " + wanted).rows())
        .containsExactly("update app/a");
    assertThat(keys()).isEqualTo(Map.of("app/a", "wanted"));
  }

  private void updateSitesRecord() {
    long version =
        member
            .admin()
            .readCoordination(ReadCoordinationRequest.getDefaultInstance())
            .getRecord()
            .getVersion();
    var _ =
        member
            .admin()
            .updateCoordination(
                UpdateCoordinationRequest.newBuilder()
                    .setExpectedVersion(version)
                    .setContent(ByteString.copyFromUtf8("sites"))
                    .build());
  }

  @Test
  void aKeyKeepsItsLeaseOrIsSkippedIfThatIsGone() throws Exception {
    long alive = putWithLease("app/alive", 600);
    long gone = putWithLease("app/gone", 600);
    String restore = "app/ --yes --revision " + revision();
    revoke(gone);
    store.delete("app/alive", "");
    store.ship();

    assertThat(store.restore(restore + " --recreate-leased=true").rows())
        .containsExactly(
            "create app/alive (lease %x)".formatted(alive),
            "skip app/gone (lease %x is gone)".formatted(gone));
    assertThat(keys()).containsOnlyKeys("app/alive");
    assertThat(store.restore(restore + " --detach-expired").rows()).hasSize(1);
    revoke(alive);
    assertThat(keys()).containsOnlyKeys("app/gone");
  }

  @Test
  void aKeyThatHasLeftItsLeaseIsRestoredOnlyOnRequest() throws Exception {
    long lease = putWithLease("app/released", 600);
    for (String key : List.of("app/detached", "app/held", "app/moved")) {
      var _ = member.kv().put(put(key, lease).getRequestPut());
    }
    Map<String, String> before = keys();
    String restore = "app/ --yes --revision " + revision();
    store.delete("app/released", "");
    member.put("app/detached", "new");
    var _ =
        member.kv().put(put("app/held", lease).getRequestPut().toBuilder().clearValue().build());
    putWithLease("app/moved", 600);
    store.ship();

    Result cautious = store.restore(restore + " --detach-expired");
    assertThat(cautious.rows().stream().map(row -> row.replace(" (lease %x)".formatted(lease), "")))
        .containsExactly(
            "skip app/detached", "update app/held", "skip app/moved", "skip app/released");
    assertThat(cautious.err()).contains("--recreate-leased attaches them");
    assertThat(keys()).doesNotContainKey("app/released").containsEntry("app/detached", "new");

    assertThat(store.restore(restore + " --recreate-leased").rows()).hasSize(3);
    assertThat(keys()).isEqualTo(before);
    revoke(lease);
    assertThat(keys()).isEmpty();
  }

  @Test
  void thePrintedUndoBringsBackALeasedKeyThatTheRestoreDeleted() throws Exception {
    String restore = "app/ --yes --revision " + revision();
    long lease = putWithLease("app/registered", 600);
    store.ship();

    String undo =
        store.restore(restore).err().replaceFirst("(?s).*same prefix with (\\V+).*", "$1");

    assertThat(keys()).isEmpty();
    assertThat(store.restore("app/ --yes " + undo).rows())
        .containsExactly("create app/registered (lease %x)".formatted(lease));
  }

  /// The limit is raised to exactly the number in the error, so the check must not underestimate.
  @ParameterizedTest
  @CsvSource({
    "bytes, 1, tenant shop would use",
    "bytes, 50000, tenant shop would use",
    "keys, 1, tenant shop would have",
    "quota, 1, cluster would use",
    "quota, 50000, cluster would use"
  })
  void aRestoreThatDoesNotFitChangesNothingUntilTheLimitIsRaised(
      String resource, int valueBytes, String error) throws Exception {
    String value = "v".repeat(valueBytes);
    for (int i = 0; i < 12; i++) {
      member.put("app/old" + i, value);
    }
    Map<String, String> before = keys();
    String restore = "app/ --revision " + revision();
    store.delete("app/old1", "app0");
    member.put("app/old0", "changed");
    long last = member.put("app/new", value);
    store.ship();
    SpaceSettings settings = member.space().getSettings();
    try {
      limit(resource, 2);

      assertThat(store.restore(restore + " --dry-run").error()).contains(error);
      String refusal = store.restore(restore + " --yes").error();
      assertThat(refusal).contains(error, "nothing was changed").doesNotContain(BEFORE_WRITING);
      assertThat(revision()).isEqualTo(last);

      long needed = Long.parseLong(refusal.split(error + " ", -1)[1].split(" ", -1)[0]);
      limit(resource, resource.equals("quota") ? needed + 1 : needed);
      assertThat(store.restore(restore + " --yes").rows()).hasSize(13);
      assertThat(keys()).isEqualTo(before);
    } finally {
      var _ = member.admin().deleteTenant(DeleteTenantRequest.newBuilder().setName("shop").build());
      limit("quota", settings.getQuotaBytes());
    }
  }

  private void limit(String resource, long limit) throws InterruptedException {
    if (resource.equals("quota")) {
      SpaceSettings.Builder settings = member.space().getSettings().toBuilder();
      var _ =
          member
              .admin()
              .configureSpace(
                  ConfigureSpaceRequest.newBuilder()
                      .setSettings(settings.setQuotaBytes(limit))
                      .build());
      return;
    }
    TenantLimits.Builder limits = TenantLimits.newBuilder();
    Tenant.Builder tenant =
        Tenant.newBuilder()
            .setName("shop")
            .addPrefixes(ByteString.copyFromUtf8("app/"))
            .setLimits(resource.equals("keys") ? limits.setKeys(limit) : limits.setBytes(limit));
    var _ = member.admin().putTenant(PutTenantRequest.newBuilder().setTenant(tenant).build());
    member.await(
        "the tenant's history to be counted",
        () ->
            !member
                .admin()
                .listTenants(ListTenantsRequest.getDefaultInstance())
                .getTenants(0)
                .getCounting());
  }

  @Test
  void aConcurrentWriteStopsTheRestoreAndSurvives() throws Exception {
    member.put("app/same", "old");
    String restore = "app/ --yes --revision " + member.put("app/a", "old");
    Map<String, String> before = keys();
    store.ship();

    for (String step : List.of(BEFORE_PLANNING, BEFORE_WRITING)) {
      for (Runnable write :
          List.<Runnable>of(
              () -> member.put("app/a", "theirs"),
              () -> member.put("app/b", "theirs"),
              () -> store.delete("app/a", ""))) {
        store.delete("app/b", "");
        long last = member.put("app/a", "new");
        assertThat(store.restore(restore, at(step, write)).error()).contains("another client");
        assertThat(revision()).isEqualTo(last + 1);
      }
    }
    assertThat(
            store.restore(restore, at(BEFORE_WRITING, () -> store.delete("app/same", ""))).error())
        .contains("incomplete", "changed app/same", "to undo it");
    assertThat(store.restore(restore).rows()).containsExactly("create app/same");
    assertThat(keys()).isEqualTo(before);
  }

  /// The prefix has too many keys for a range comparison.
  @Test
  void anInterruptedRestoreOfALargePrefixIsFinishedByRepeatingIt() throws Exception {
    int count = 160 * ArchivedMember.TXN_OPS_MAX;
    for (int key = 0; key < count; ) {
      TxnRequest.Builder txn = TxnRequest.newBuilder();
      while (txn.getSuccessCount() < ArchivedMember.TXN_OPS_MAX) {
        txn.addSuccess(put("app/%05d".formatted(key++), 0));
      }
      var _ = member.kv().txn(txn.build());
    }
    Map<String, String> before = keys();
    String restore = "app/ --yes --revision " + revision();
    store.delete("app/", "app0");
    store.ship();
    assertThat(store.history("app/ --prefix").rows()).hasSize(1 + 2 * count);

    assertThat(
            store
                .restore(restore, at(BEFORE_WRITING, () -> member.put("app/05000", "theirs")))
                .error())
        .contains("incomplete after 5000 of " + count);
    assertThat(keys()).hasSize(5001).containsEntry("app/05000", "theirs");

    assertThat(store.restore(restore).rows()).hasSize(count - 5000);
    assertThat(keys()).isEqualTo(before);
  }

  @Test
  void largeValuesAfterSmallOnesExceedNeitherAPageNorATransaction() throws Exception {
    String large = "v".repeat(1 << 20);
    for (int i = 10; i < 32; i++) {
      member.put("app/" + i, i < 22 ? "small" : large);
    }
    long wanted = revision();
    store.delete("app/29", "app0");
    store.ship();

    assertThat(store.restore("app/ --yes --revision " + wanted).rows()).hasSize(3);
    assertThat(revision()).isEqualTo(wanted + 4);
    assertThat(member.pairs("app/31", "app0")).containsEntry("app/31", large);
  }

  @Test
  void aMistakeIsExplainedAndChangesNothing(@TempDir Path empty) throws Exception {
    long archived = member.put("app/a", "archived");
    store.ship();
    long last = member.put("app/a", "not archived");
    String valid = "app/ --yes --revision " + archived;
    String wrongKey =
        " --encryption-key=" + Files.writeString(directory.resolve("wrong"), "w".repeat(32));

    assertThat(store.restore("app/ --yes --time " + Instant.now()).error())
        .contains("check the backup agent", "may lack writes", "--revision " + archived);
    assertThat(store.restore("app/ --yes --revision " + (last + 9)).error())
        .contains("ends at revision");
    assertThat(store.restore("app/ --yes --revision 0").error()).contains("the oldest is");
    assertThat(store.restore("app/ --yes --time 2999-01-01T00:00:00Z").error()).contains("future");
    assertThat(store.restore("app/ --yes --time 04:00").error()).contains("time zone");
    assertThat(store.restore("app/ --yes").error()).contains("--time and --revision");
    assertThat(store.restore("app/ --revision 1").error()).contains("--dry-run", "--yes");
    assertThat(store.restore(" --yes --revision 1").error()).contains("prefix is empty");
    assertThat(store.restore(valid + wrongKey).error()).contains("encryption key");
    assertThat(store.restore(valid + " --credentials=" + empty).error()).contains("role root");
    assertThat(store.restore("/" + valid).err()).contains("Check the prefix");
    assertThat(store.history("a" + wrongKey).error()).contains("encryption key");
    assertThat(store.history("a --storage=" + empty).error()).contains("no backup");
    assertThat(store.history("a --cluster-id=c0").error()).contains("one of the cluster IDs");
    assertThat(store.history("a --since yesterday").error()).contains("90m");
    assertThat(store.history("a --since 1h --until 2h").error()).contains("earlier than");
    assertThat(store.history("a --until 3d").error()).contains("before the oldest backup");
    assertThat(revision()).isEqualTo(last);
  }

  private static Consumer<String> at(String step, Runnable action) {
    return message -> {
      if (message.startsWith(step)) {
        action.run();
      }
    };
  }

  private Map<String, String> keys() {
    return member.pairs("app/", "app0");
  }

  private long revision() {
    return member.status().getHeader().getRevision();
  }

  private static RequestOp put(String key, long lease) {
    ByteString bytes = ByteString.copyFromUtf8(key);
    return RequestOp.newBuilder()
        .setRequestPut(PutRequest.newBuilder().setKey(bytes).setValue(bytes).setLease(lease))
        .build();
  }

  private long putWithLease(String key, long seconds) {
    long lease =
        member.lease().leaseGrant(LeaseGrantRequest.newBuilder().setTTL(seconds).build()).getID();
    var _ = member.kv().put(put(key, lease).getRequestPut());
    return lease;
  }

  private void revoke(long lease) {
    var _ = member.lease().leaseRevoke(LeaseRevokeRequest.newBuilder().setID(lease).build());
  }
}
