package io.coxswain.server.config;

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
                Start a member of the store. Flags are etcd's; --x-y is also ETCD_X_Y.

              coxswain-store restore --from FILE [--bump-revision N --mark-compacted] [--skip-hash-check] [flags]
                Make the data directory of a new cluster's member from a snapshot, etcd's or ours.
                Of the flags, --data-dir, --name, --initial-cluster and --initial-cluster-token count.
                --importing, --users and --stage: see docs/backup.md.

              coxswain-store diagnose --endpoints URL
                Shows the timing, and what ails a running cluster: see docs/diagnosis.md.

              coxswain-store backup run | list | export | restore
                Backups in an object store, to any point in time. Each has --help.

              coxswain-store import
                Follow a running etcd, and switch over from it. It has --help.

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
