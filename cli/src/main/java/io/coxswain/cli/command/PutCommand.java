package io.coxswain.cli.command;

import com.google.protobuf.ByteString;
import io.coxswain.api.etcd.KVGrpc;
import io.coxswain.api.etcd.PutRequest;
import io.coxswain.cli.cluster.UserError;
import io.coxswain.cli.keys.KeyClient;
import io.coxswain.cli.keys.KeySpan;
import io.coxswain.cli.screen.KeyPrinter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "put", description = "Write a key.")
final class PutCommand extends KeyCommand {
  private static final int REPLACEMENT_CHARACTER = 0xfffd;

  /// The size limit of a value from stdin, so that endless input cannot exhaust the memory. By
  /// default, members accept only 1.5 MiB.
  private static final int VALUE_MIB_MAX = 64;

  @Parameters(
      paramLabel = "NAME KEY [VALUE]",
      hideParamSyntax = true,
      description = ARGUMENTS + " VALUE is stored as typed. Default: stdin.")
  List<String> words = new ArrayList<>();

  @Override
  void run(KeyPrinter printer) throws IOException {
    Arguments arguments = parse(words, "KEY [VALUE]", 1, 2);
    KeySpan span = KeySpan.ofKey(arguments.key());
    ByteString value =
        arguments.operands().size() == 2
            ? encodeValue(arguments.operands().getLast())
            : readValue();
    PutRequest request = PutRequest.newBuilder().setKey(span.key()).setValue(value).build();
    try (KeyClient client = connect(arguments, span, KeyClient.Access.LINEARIZABLE)) {
      printer.printWritten(
          span.key(), client.write(KVGrpc.getPutMethod(), request).getHeader().getRevision());
    }
  }

  private static ByteString encodeValue(String argument) {
    if (argument.indexOf(REPLACEMENT_CHARACTER) >= 0) {
      throw new UserError("the value has bytes that this locale cannot decode. Pass it on stdin.");
    }
    return ByteString.copyFromUtf8(argument);
  }

  /// Reads the value from stdin. Empty input is an error, so that a failed command earlier in a
  /// pipeline does not overwrite the key with an empty value.
  private ByteString readValue() throws IOException {
    boolean interactive = terminal().keyboard() != null;
    byte[] value =
        interactive ? new byte[0] : terminal().bytes().in().readNBytes((VALUE_MIB_MAX << 20) + 1);
    if (value.length == 0) {
      throw new UserError(
          "the value is missing. Specify %sKEY VALUE, or pass the value on stdin. For an empty"
              + " value, specify ''.",
          target().usesEndpoints() ? "" : "NAME ");
    }
    if (value.length > VALUE_MIB_MAX << 20) {
      throw new UserError("the value on stdin is larger than %d MiB.", VALUE_MIB_MAX);
    }
    return ByteString.copyFrom(value);
  }
}
