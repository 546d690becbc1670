package io.coxswain.server.base.config;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The arguments of `coxswain-store restore`, which extend those of `etcdutl snapshot restore`. The
/// member is configured as for a normal start: by flags, environment variables or a file.
///
/// @param file the snapshot file
/// @param bumpRevision added to the snapshot's revision, which is then marked compacted; 0 disables
///     both
/// @param skipHashCheck whether to accept a file with a missing or wrong checksum
/// @param users how to treat the snapshot's users
/// @param follows whether the new cluster replicates from the snapshot's source cluster, and
///     rejects writes until a switchover
/// @param stage the name under which to stage the restore next to the existing data; if empty, the
///     restore writes directly into the data directory
public record RestoreConfig(
    String file,
    long bumpRevision,
    boolean skipHashCheck,
    Users users,
    Follows follows,
    String stage,
    NodeConfig member) {
  /// The default of `--bump-revision`. It exceeds the writes that any cluster can have accepted since
  /// a recent snapshot.
  public static final long DEFAULT_BUMP = 1_000_000_000;

  /// Values of `--users`.
  public enum Users {
    /// Keeps the snapshot's users and authentication setting.
    KEEP,
    /// Like `KEEP`, but rejects a snapshot that has authentication enabled.
    KEEP_IF_OFF,
    /// Revokes the users' roles and enables authentication. `root` has no password and
    /// authenticates with a certificate.
    LOCK,
    /// Like `LOCK`, but disables authentication.
    LOCK_AND_OFF
  }

  /// The kind of source cluster that the restored cluster replicates from.
  public enum Follows {
    NONE,
    /// An etcd cluster that is being imported (`--importing`).
    ETCD,
    /// The primary cluster of a standby (`--standby`).
    PRIMARY
  }

  private static final String USERS = "users";
  private static final String IMPORTING = "importing";
  private static final String STANDBY = "standby";
  private static final String STAGE = "stage";
  private static final String FROM = "from";
  private static final String BUMP = "bump-revision";
  private static final String MARK = "mark-compacted";
  private static final String SKIP = "skip-hash-check";
  private static final Pattern RESTORE_FLAG =
      Pattern.compile(
          "--?(%s)(?:=(.*))?"
              .formatted(
                  String.join("|", FROM, BUMP, MARK, SKIP, USERS, IMPORTING, STANDBY, STAGE)));

  /// @param arguments the arguments after `restore`; the first may be the snapshot file
  /// @throws ConfigRefused if they are invalid
  public static RestoreConfig read(
      List<String> arguments, Map<String, String> environment, Machine machine) {
    Map<String, String> flags = new HashMap<>();
    List<String> others = new ArrayList<>();
    Deque<String> rest = new ArrayDeque<>(arguments);
    if (!rest.isEmpty() && !rest.getFirst().startsWith("-")) {
      flags.put(FROM, rest.removeFirst());
    }
    while (!rest.isEmpty()) {
      String argument = rest.removeFirst();
      Matcher flag = RESTORE_FLAG.matcher(argument);
      if (!flag.matches()) {
        others.add(argument);
      } else if (flag.group(2) != null) {
        flags.put(flag.group(1), flag.group(2));
      } else {
        flags.put(
            flag.group(1),
            Set.of(MARK, SKIP, IMPORTING, STANDBY).contains(flag.group(1))
                ? "true"
                : Objects.requireNonNullElse(rest.pollFirst(), ""));
      }
    }
    String file = flags.getOrDefault(FROM, "");
    if (file.isEmpty()) {
      throw new ConfigRefused(
          "restore needs --from FILE, a snapshot file such as etcdctl snapshot save writes.");
    }
    NodeConfig member = NodeConfig.read(others, environment, machine);
    if (member.bootstrap().discovery().isPresent() || member.bootstrap().srv().isPresent()) {
      throw new ConfigRefused(
          "restore cannot use discovery. List the members in --initial-cluster.");
    }
    var _ = member.bootstrap().cluster().requireMember(member.name());
    if (flags.containsKey(STAGE) && !member.walDir().isEmpty()) {
      throw new ConfigRefused(
          "--stage cannot be used with --wal-dir. Move both directories aside and restore"
              + " without --stage.");
    }
    return new RestoreConfig(
        file,
        parseBumpRevision(flags),
        isTrue(flags, SKIP),
        parseUsersMode(flags),
        parseReplicationSource(flags),
        validateStageName(flags.getOrDefault(STAGE, "")),
        member);
  }

  private static Follows parseReplicationSource(Map<String, String> flags) {
    if (!isTrue(flags, STANDBY)) {
      return isTrue(flags, IMPORTING) ? Follows.ETCD : Follows.NONE;
    }
    if (isTrue(flags, IMPORTING)
        || parseBumpRevision(flags) > 0
        || parseUsersMode(flags) != Users.KEEP) {
      throw new ConfigRefused(
          "--standby keeps the primary's revisions and users; remove --importing and --users, and"
              + " set --bump-revision to 0.");
    }
    return Follows.PRIMARY;
  }

  private static Users parseUsersMode(Map<String, String> flags) {
    try {
      return Users.valueOf(
          flags.getOrDefault(USERS, "keep").toUpperCase(Locale.ROOT).replace('-', '_'));
    } catch (IllegalArgumentException _) {
      throw new ConfigRefused("--users must be keep, keep-if-off, lock or lock-and-off.");
    }
  }

  static String validateStageName(String text) {
    if (!text.matches("[\\w-]{0,64}")) {
      throw new ConfigRefused(
          "the name of a staged restore must be at most 64 letters, digits and dashes, was \"%s\"."
              .formatted(text));
    }
    return text;
  }

  private static long parseBumpRevision(Map<String, String> flags) {
    boolean keepsByDefault =
        flags.containsKey(MARK)
            ? !isTrue(flags, MARK)
            : isTrue(flags, STANDBY) || isTrue(flags, IMPORTING);
    String text = flags.getOrDefault(BUMP, Long.toString(keepsByDefault ? 0 : DEFAULT_BUMP));
    if (!text.matches("\\d{1,16}")) {
      throw new ConfigRefused(
          "--bump-revision must be a number of at most 16 digits, such as 1000000000, was \"%s\"."
              .formatted(text));
    }
    long bump = Long.parseLong(text);
    if (flags.containsKey(MARK) && (bump > 0) != isTrue(flags, MARK)) {
      throw new ConfigRefused(
          "--mark-compacted contradicts --bump-revision=%d. A restore compacts the history exactly if it raises the revision, so that watchers list their keys again. Remove --mark-compacted."
              .formatted(bump));
    }
    if (bump > 0 && isTrue(flags, IMPORTING)) {
      throw new ConfigRefused(
          "--importing preserves etcd's revisions; remove --bump-revision and --mark-compacted.");
    }
    return bump;
  }

  private static boolean isTrue(Map<String, String> flags, String flag) {
    return GoText.parseBoolean(flags.getOrDefault(flag, "false"))
        .orElseThrow(() -> new ConfigRefused("--%s must be true or false.".formatted(flag)));
  }
}
