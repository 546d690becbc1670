package io.coxswain.cli.command;

import io.coxswain.cli.cluster.KubernetesCluster;
import io.coxswain.cli.cluster.UserError;
import io.coxswain.client.ClientCredentials;
import io.coxswain.crd.v1alpha1.SiteSpec;
import io.coxswain.crd.v1alpha1.UserSpec;
import io.coxswain.operator.view.ClusterNames;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
    name = "connect",
    description =
        "Open a shell or run a command with etcdctl's endpoints, certificates and user set.")
final class ConnectCommand extends Subcommand {
  private static final Map<String, String> FILES =
      Map.of(
          ClientCredentials.CA_CERTIFICATE, "ETCDCTL_CACERT",
          ClientCredentials.CERTIFICATE, "ETCDCTL_CERT",
          ClientCredentials.KEY, "ETCDCTL_KEY");

  /// The dial timeout for etcdctl. It is longer than etcdctl's default of 2 s, because it must
  /// cover the port forwarding, the TLS handshake and the login.
  private static final String DIAL_TIMEOUT = "15s";

  @Parameters(index = "0", paramLabel = "NAME", description = NAME)
  String name = "";

  @Parameters(
      index = "1..*",
      paramLabel = "COMMAND",
      description =
          "The command to run, after --. Example: -- etcdctl member list. Default: your"
              + " shell.")
  List<String> command = new ArrayList<>();

  @Override
  public Integer call() throws IOException, InterruptedException {
    try (KubernetesCluster cluster =
        target().openKubernetes(name, "Run etcdctl with the same flags instead.")) {
      ClusterNames names = cluster.names();
      SiteSpec site = cluster.fetchStoreCluster().getSpec().site();
      String root = names.userSecret(UserSpec.ROOT);
      // With sites or a standby, prefer the operator's certificate to the root password. That
      // password is valid only if this StoreCluster is currently the owner site or the primary.
      Map<String, String> credentials =
          cluster.resolveCredentials(
              site == null && cluster.fetchStoreCluster().getSpec().standby() == null
                  ? List.of(root, names.clientSecret())
                  : List.of(names.operatorSecret(), root, names.clientSecret()));
      ProcessBuilder process = new ProcessBuilder(command.isEmpty() ? shellCommand() : command);
      process.environment().keySet().removeIf(variable -> variable.startsWith("ETCDCTL_"));
      process.environment().putAll(prepareEnvironment(cluster, credentials));
      if (isEtcdctlWithoutDialTimeout()) {
        process.environment().put("ETCDCTL_DIAL_TIMEOUT", DIAL_TIMEOUT);
      }

      if (site != null && site.wantedRole() == SiteSpec.Role.TIE_BREAKER) {
        terminal()
            .printProgress(
                "This site is a tie-breaker. To read or write keys, connect to another site.");
      }
      if (command.isEmpty()) {
        terminal()
            .printProgress(
                "In this shell, etcdctl and coxswain connect to %s. Type exit to leave. Try: etcdctl endpoint status -w table"
                    .formatted(cluster.displayName()));
      }
      return start(process).waitFor();
    }
  }

  /// Whether the command is etcdctl without `--dial-timeout`. Only then is it safe to set
  /// `ETCDCTL_DIAL_TIMEOUT`, because etcdctl rejects a flag whose variable is also set. A shell
  /// does not get the variable, because the user may pass the flag there.
  private boolean isEtcdctlWithoutDialTimeout() {
    return !command.isEmpty()
        && Path.of(command.getFirst()).endsWith("etcdctl")
        && command.stream().noneMatch(argument -> argument.startsWith("--dial-timeout"));
  }

  private static List<String> shellCommand() {
    return List.of(Objects.requireNonNullElse(System.getenv("SHELL"), "sh"));
  }

  private static Process start(ProcessBuilder process) {
    try {
      return process.inheritIO().start();
    } catch (IOException missing) {
      throw new UserError(
          "cannot run %s. Check that it is installed on this machine and on the PATH.",
          process.command().getFirst());
    }
  }

  /// Builds etcdctl's environment variables. Certificates are written to a private temporary
  /// directory, which is deleted when this process exits.
  private static Map<String, String> prepareEnvironment(
      KubernetesCluster cluster, Map<String, String> credentials) throws IOException {
    List<URI> urls = cluster.addresses().stream().flatMap(one -> one.url().stream()).toList();
    if (urls.isEmpty()) {
      throw new UserError(
          "no member of %s is running. Run the status command to see why.", cluster.displayName());
    }
    if (urls.getFirst().getScheme().equals("https")
        && !credentials.containsKey(ClientCredentials.CA_CERTIFICATE)) {
      throw new UserError(
          "cannot read the Secret %s or %s. Specify your own user with --user.",
          cluster.names().userSecret(UserSpec.ROOT), cluster.names().clientSecret());
    }
    Map<String, String> variables = new HashMap<>();
    variables.put(
        "ETCDCTL_ENDPOINTS", urls.stream().map(URI::toString).collect(Collectors.joining(",")));
    Path directory = Files.createTempDirectory("coxswain-");
    directory.toFile().deleteOnExit();
    for (Map.Entry<String, String> entry : FILES.entrySet()) {
      String content = credentials.get(entry.getKey());
      if (content != null) {
        Path file = directory.resolve(entry.getKey());
        file.toFile().deleteOnExit();
        Files.writeString(file, content, StandardCharsets.ISO_8859_1);
        variables.put(entry.getValue(), file.toString());
      }
    }
    Optional.ofNullable(credentials.get(ClientCredentials.USERNAME))
        .ifPresent(user -> variables.put("ETCDCTL_USER", user));
    Optional.ofNullable(credentials.get(ClientCredentials.PASSWORD))
        .ifPresent(password -> variables.put("ETCDCTL_PASSWORD", password));
    return variables;
  }
}
