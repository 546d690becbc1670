package io.coxswain.cli.command;

import io.coxswain.api.error.WireError;
import io.coxswain.api.etcd.DeleteRangeRequest;
import io.coxswain.api.etcd.DeleteRangeResponse;
import io.coxswain.api.etcd.KVGrpc;
import io.coxswain.api.text.KeyText;
import io.coxswain.cli.cluster.UserError;
import io.coxswain.cli.keys.KeyClient;
import io.coxswain.cli.keys.KeyReader;
import io.coxswain.cli.keys.KeySpan;
import io.coxswain.cli.screen.KeyPrinter;
import io.coxswain.client.Failures;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "del", description = "Delete a key, or all keys with a prefix.")
final class DeleteCommand extends KeyCommand {
  @Parameters(paramLabel = "NAME KEY", hideParamSyntax = true, description = ARGUMENTS)
  List<String> words = new ArrayList<>();

  @Option(names = "--prefix", description = PREFIX)
  boolean prefix;

  @Option(names = "--all-keys", description = "Allow the empty prefix, which deletes every key.")
  boolean allKeys;

  @Mixin final Consent consent = new Consent();

  @Override
  void run(KeyPrinter printer) throws IOException {
    Arguments arguments = parse(words, "KEY", 1, 1);
    KeySpan span = arguments.span(prefix);
    if (arguments.key().isEmpty() && !allKeys) {
      throw new UserError(
          "the empty prefix matches every key. To delete them all, add --all-keys.");
    }
    try (KeyClient client = connect(arguments, span, KeyClient.Access.LINEARIZABLE)) {
      if (prefix) {
        consent.require(
            terminal(),
            "This deletes %s with the prefix '%s' from %s."
                .formatted(
                    describeCount(client, span),
                    KeyText.formatName(arguments.key()),
                    client.clusterName()),
            "delete");
      }
      DeleteRangeResponse response =
          client.write(
              KVGrpc.getDeleteRangeMethod(),
              DeleteRangeRequest.newBuilder()
                  .setKey(span.key())
                  .setRangeEnd(span.rangeEnd())
                  .build());
      printer.printDeleted(response.getDeleted(), response.getHeader().getRevision());
    }
  }

  private static String describeCount(KeyClient client, KeySpan span) {
    try {
      return KeyPrinter.formatKeyCount(new KeyReader(client::range).count(span));
    } catch (StatusRuntimeException failed) {
      // A user with only write permission can delete keys, but cannot count them.
      if (Failures.hasWireError(failed, WireError.PERMISSION_DENIED)) {
        return "all keys";
      }
      throw failed;
    }
  }
}
