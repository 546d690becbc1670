package io.coxswain.tools.command;

import io.coxswain.api.mvcc.Event;
import io.coxswain.api.text.KeyText;
import io.coxswain.tools.standby.GrpcCluster;
import io.coxswain.tools.standby.LostWrites;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/// Lists the writes that a forced promotion has lost.
@Command(
    name = "lost-writes",
    description =
        "After a forced promotion of the local cluster, list the changes of keys that only the"
            + " fenced remote cluster has: revision, operation and key. Fails if the list is"
            + " incomplete.")
final class LostWritesCommand implements Callable<Integer> {
  @Spec CommandSpec spec = CommandSpec.create();
  @Mixin PairOptions pair = new PairOptions();

  @Option(names = "--values", description = "Also print the values, which may be secret.")
  boolean values;

  @Override
  public Integer call() throws IOException {
    PrintWriter out = spec.commandLine().getOut();
    LostWrites.Range lost;
    try (GrpcCluster local = pair.openLocalCluster();
        GrpcCluster remote = pair.openRemoteCluster()) {
      lost = LostWrites.list(local, remote, event -> out.println(formatEvent(event)));
    }
    if (out.checkError()) {
      return Commands.fail("the list is incomplete because the output cannot be written");
    }
    if (lost.compactedBefore() != 0) {
      return Commands.fail(
          "revisions %d to %d are lost, but those below %d are compacted, so the list has only the last of their changes to each key"
              .formatted(lost.first(), lost.last(), lost.compactedBefore()));
    }
    System.err.println(
        lost.last() < lost.first()
            ? "No change of a key is lost."
            : "Revisions %d to %d are lost.".formatted(lost.first(), lost.last()));
    return 0;
  }

  private String formatEvent(Event event) {
    boolean put = event.getType() == Event.EventType.PUT;
    long revision = event.getKv().getModRevision();
    return "%s %s %s%s"
        .formatted(
            revision == 0 ? "?" : String.valueOf(revision),
            put ? "put" : "delete",
            KeyText.formatName(event.getKv().getKey()),
            put && values ? " " + KeyText.formatValue(event.getKv().getValue()) : "");
  }
}
