package io.coxswain.cli.command;

import com.google.protobuf.ByteString;
import io.coxswain.api.text.KeyText;
import io.coxswain.cli.cluster.UserError;
import io.coxswain.cli.keys.KeyClient;
import io.coxswain.cli.keys.KeySpan;
import io.coxswain.cli.screen.KeyPrinter;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// The base class of the commands that read and write keys.
///
/// On Kubernetes, the first argument is always the StoreCluster's name. If it were optional,
/// `put config greeting` could mean two different writes.
abstract class KeyCommand extends Subcommand {
  static final String ARGUMENTS =
      "NAME is the StoreCluster; omit it with --endpoints. In a key, write any byte as \\xNN.";
  static final String PREFIX = "Include all keys that start with KEY.";
  static final String SERIALIZABLE =
      "Read one member's data, which may be stale. Works on a standby and without a quorum.";

  /// The exit code that a shell reports for a process that SIGPIPE has killed.
  private static final int EXIT_BROKEN_PIPE = 141;

  @Option(
      names = {"-o", "--output"},
      paramLabel = "FORMAT",
      description = "Output format: text, or json for one object per line. Default: text.")
  LineFormat format = LineFormat.TEXT;

  /// The positional arguments of a command.
  ///
  /// @param cluster the StoreCluster's name, if one was given
  /// @param operands the arguments after that name
  record Arguments(@Nullable String cluster, List<String> operands) {
    /// The first operand as bytes, or empty if there is none.
    ByteString key() {
      return operands.isEmpty() ? ByteString.EMPTY : KeyText.parse(operands.getFirst());
    }

    KeySpan span(boolean prefix) {
      return prefix ? KeySpan.ofPrefix(key()) : KeySpan.ofKey(key());
    }
  }

  abstract void run(KeyPrinter printer) throws IOException, InterruptedException;

  @Override
  public final Integer call() throws IOException, InterruptedException {
    try {
      run(new KeyPrinter(terminal(), format == LineFormat.JSON));
      return 0;
    } catch (StatusRuntimeException failed) {
      throw new UserError("%s", KeyClient.explain(failed));
    } catch (UncheckedIOException failed) {
      if (String.valueOf(failed.getMessage()).endsWith("Broken pipe")) {
        return EXIT_BROKEN_PIPE;
      }
      throw failed;
    }
  }

  /// Separates the StoreCluster's name from the operands, and checks their number.
  ///
  /// @param usage the operands for the error message, such as `KEY [VALUE]`
  final Arguments parse(List<String> words, String usage, int operandsMin, int operandsMax) {
    boolean endpoints = target().usesEndpoints();
    Arguments arguments =
        endpoints || words.isEmpty()
            ? new Arguments(null, words)
            : new Arguments(words.getFirst(), words.subList(1, words.size()));
    if (arguments.operands().size() < operandsMin || arguments.operands().size() > operandsMax) {
      throw endpoints
          ? new UserError("with --endpoints or ETCDCTL_ENDPOINTS, specify only %s.", usage)
          : new UserError(
              "specify the StoreCluster's name and then %s, or use --endpoints.", usage);
    }
    return arguments;
  }

  final KeyClient connect(Arguments arguments, KeySpan span, KeyClient.Access access) {
    return new KeyClient(target().openCluster(arguments.cluster()), access, span.key());
  }

  static KeyClient.Access readAccess(boolean serializable) {
    return serializable ? KeyClient.Access.SERIALIZABLE : KeyClient.Access.LINEARIZABLE;
  }

  static void requireValidRevision(long revision) {
    if (revision < 0) {
      throw new UserError("--revision must not be negative.");
    }
  }
}
