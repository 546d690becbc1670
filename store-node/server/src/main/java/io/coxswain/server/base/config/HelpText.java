package io.coxswain.server.base.config;

import java.util.Locale;

/// The text of `--help`.
public final class HelpText {

  private HelpText() {}

  /// All flags by group, with defaults.
  public static String render() {
    StringBuilder text =
        new StringBuilder(
            """
            Usage:

              coxswain-store [flags]
                Start a member of the store. It accepts etcd's flags; --x-y can also be set as ETCD_X_Y.

              coxswain-store restore --from FILE [--bump-revision N] [--skip-hash-check] [flags]
                Create the data directory of a new cluster's member from an etcd or Coxswain snapshot.
                It uses --data-dir, --wal-dir, --name, --initial-cluster and --initial-cluster-token.
                It raises the revision by a billion, so that clients see no revision twice. To keep the
                revisions and the history in a migration, set --bump-revision 0.
                For --importing, --users and --stage, see docs/backup.md; for --standby, docs/standby.md.

              coxswain-store check-swap [flags]
                Check whether a member with these flags could replace etcd in its data directory.
                It changes nothing, and etcd can keep running. See docs/migrate-from-etcd.md.

              coxswain-store diagnose --endpoints URL
                Show the timeouts and the problems of a running cluster. See docs/diagnosis.md.

              coxswain-store health [URL]
                Exit with 0 if a member is ready. See docs/containers.md.

              coxswain-store smoke-test --endpoints URLS
                Write, read and delete one key in a running cluster.

              coxswain-store backup run | list | export | restore | history | restore-prefix
                Back up to an object store and restore to a point in time. Each command has --help.

              coxswain-store export | rebuild
                Turn the data directory of a stopped member into a snapshot file, or into the data
                directory of a new cluster. Each command has --help.

              coxswain-store feature-level --endpoints URLS [--raise]
                Show the cluster's feature level, or raise it after an upgrade. See docs/upgrade.md.

              coxswain-store standby seed | run | status | promote | fence | lost-writes | check-bootstrap
                Replicate a primary into a standby cluster, and switch between them. See docs/standby.md.

              coxswain-store history | promote | fence | lost-writes
                The kubectl plugin's names for these commands of backup and standby.

              coxswain-store import
                Replicate a running etcd cluster and switch over from it. See import --help.

              coxswain-store --version
              coxswain-store -h | --help
            """);
    for (Flag.Group group : Flag.Group.values()) {
      String name = group.name();
      text.append('\n')
          .append(name.charAt(0))
          .append(name.substring(1).toLowerCase(Locale.ROOT))
          .append(":\n");
      for (Flag flag : Flag.values()) {
        if (flag.group() == group) {
          text.append("  %s '%s'%n".formatted(flag.option(), flag.defaultValue()))
              .append("    %s%n".formatted(flag.help()));
        }
      }
    }
    return text.toString();
  }
}
