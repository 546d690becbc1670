package io.coxswain.operator.model;

import io.coxswain.api.telemetry.Health;
import io.coxswain.operator.storeclient.MemberId;
import io.coxswain.operator.storeclient.MemberReport;
import io.coxswain.operator.storeclient.SpaceSettings;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// A member of the store's list.
public final class ModelMember {
  public final MemberId id;
  public final String pod;
  public boolean learner;

  /// It runs outside of our pods, under an address of its own.
  public boolean elsewhere;

  /// Whether its peers call it over TLS.
  public boolean tls;

  public List<String> plaintextClients = List.of();
  public Optional<Duration> warmingUp = Optional.empty();

  public boolean started;

  /// As its flags say, until it is told otherwise.
  public SpaceSettings space = new SpaceSettings(1, Optional.of(Duration.ZERO));

  /// Whether the NOSPACE alarm stands in its name.
  public boolean full;

  public MemberReport.Disk disk = MemberReport.Disk.ENOUGH;

  /// What its keys take of the 100 MiB there are for them.
  public long keysMebibytes = 1;

  /// Whether its process runs and its peers reach it.
  public boolean up;

  /// The pods that it cannot connect to, although they may be up.
  public final Set<String> cannotDial = new HashSet<>();

  /// Its report of sick members and broken links.
  public final Health.Builder health = Health.newBuilder();

  public Duration uptime = Duration.ofHours(1);

  /// The hash of its data, which is 0 if the data is right.
  public int hash;

  /// Its revision, which matters only during a CORRUPT alarm.
  public long revision = 7;

  /// Whether it has received a snapshot since all members last had equal hashes.
  public boolean unverifiedSnapshot;

  /// False while it computes its hash.
  public boolean reportsHash = true;

  /// The diagnosis finds that it should not lead.
  public boolean unfit;

  /// How far it has copied the log.
  public long matchIndex;

  /// How many entries its own report lacks, because its volume is from an earlier moment.
  public long missingEntries;

  ModelMember(MemberId id, String pod) {
    this.id = id;
    this.pod = pod;
  }
}
