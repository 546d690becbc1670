package io.coxswain.server.disk;

/// Layout of the data directory. The names on disk never change: members are upgraded in place.
///
/// ```
/// restoring/                there while `member` is made from a snapshot file
/// staged/NAME/              a restored data directory that waits for --take-staged
/// staging/LOCK              held while a restore is staged or taken
/// replaced/NAME/            the data directory that it has replaced; never removed
/// proxy                     keeps etcd out while its files are replaced
/// pairing                   names the --wal-dir, which then holds wal* and reserve in the place of `member`
/// mounts                    the parts of `member` that were mount points or links at the last start
/// member/
///   owner, wal/owner        the same ID in both says that the log belongs to this state
///   damaged                 says that the state store was found corrupt
///   format                  the data format; absent in formats 1 and 2
///   wal/                    the log, in etcd's format
///   wal.recovering/         a log that is being written anew after a lost quorum
///   wal.recovered/          ... and is complete, but not in place yet
///   wal.before-recovery/    the log that it has replaced
///   state/CURRENT           names the directory beside it that holds the state
///   incoming/, outgoing/    snapshots on their way; emptied at each start
///   reserve                 room that is held back for the log
///   applying                names a large entry while it is applied
///   boot-counter            how often this member has started
///   birth-mark, births      the id of this directory until there is a log, and those of other members
///   converted, snap         say that the data came from etcd, and keep etcd out
///   reverted                says that this directory has lost entries that peers remember
///   recovered               says that a lost quorum was recovered here
///   space, disk-was-full    quota and compaction as told while it ran; why the NOSPACE alarm was raised
/// ```
public final class DataLayout {
  public static final String RESTORING = "restoring";
  public static final String STAGED = "staged";
  public static final String STAGING_LOCK = "staging";
  public static final String REPLACED = "replaced";
  public static final String MEMBER = "member";
  public static final String FORMAT_FILE = "format";
  public static final String OWNER_FILE = "owner";
  public static final String WAL = MEMBER + "/wal";
  public static final String WAL_RECOVERING = WAL + ".recovering";
  public static final String WAL_RECOVERED = WAL + ".recovered";
  public static final String WAL_BEFORE_RECOVERY = WAL + ".before-recovery";
  public static final String STATE = MEMBER + "/state";
  public static final String INCOMING = MEMBER + "/incoming";
  public static final String OUTGOING = MEMBER + "/outgoing";
  static final String RESERVE = MEMBER + "/reserve";

  /// etcd does not start in a data directory that has this name.
  public static final String ETCD_FENCE = "proxy";

  /// A directory of etcd's, or a file beside [#CONVERTED].
  public static final String ETCD_SNAP = MEMBER + "/snap";

  public static final String ETCD_DATABASE = ETCD_SNAP + "/db";
  public static final String CONVERTED = MEMBER + "/converted";

  private DataLayout() {}
}
