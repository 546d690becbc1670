package io.coxswain.cli.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.coxswain.certificates.Pem;
import io.fabric8.kubernetes.api.model.AuthInfo;
import io.fabric8.kubernetes.api.model.ExecConfig;
import io.fabric8.kubernetes.api.model.NamedAuthInfo;
import io.fabric8.kubernetes.api.model.NamedContext;
import io.fabric8.kubernetes.api.model.NamedExtension;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.internal.KubeConfigUtils;
import io.fabric8.kubernetes.client.utils.Utils;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.interfaces.ECKey;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Loads the Kubernetes client's configuration. Exec plugins are run by [ExecPlugin] and hidden
/// from fabric8, because fabric8 mixes a plugin's stderr into its response and ignores its failure.
final class Kubeconfig {
  private static final String EXEC_EXTENSION = "client.authentication.k8s.io/exec";

  private final List<io.fabric8.kubernetes.api.model.Config> files = new ArrayList<>();

  /// The users by name. If several kubeconfig files define a user, the first file wins.
  private final Map<String, User> users = new HashMap<>();

  private record User(AuthInfo login, Optional<ExecConfig> exec, Path file) {
    /// Whether the user has static credentials, in which case kubectl does not run the plugin.
    boolean hasStaticCredentials() {
      return Stream.of(
              login.getToken(),
              login.getUsername(),
              login.getClientCertificate(),
              login.getClientCertificateData())
          .anyMatch(Utils::isNotNullOrEmpty);
    }
  }

  private Kubeconfig() {}

  /// @param context the kubeconfig context, or null for the current one
  static Config load(@Nullable String context) {
    Kubeconfig kubeconfig = new Kubeconfig();
    Config.getKubeconfigFilenames().stream()
        .map(File::new)
        .filter(file -> file.isFile() && file.length() > 0)
        .forEach(kubeconfig::read);
    Config config =
        kubeconfig.configWithExecPlugin(context).orElseGet(() -> Config.autoConfigure(context));
    Optional.ofNullable(config.getCurrentContext())
        .filter(current -> context == null || context.equals(current.getName()))
        .flatMap(kubeconfig::clusterOf)
        .ifPresent(cluster -> ApiRoute.configureClient(cluster, config));
    return config;
  }

  private void read(File file) {
    var parsed = KubeConfigUtils.parseConfig(file);
    files.add(parsed);
    for (NamedAuthInfo user : orEmpty(parsed.getUsers())) {
      AuthInfo login = user.getUser();
      if (login != null) {
        users.putIfAbsent(
            user.getName(), new User(login, Optional.ofNullable(login.getExec()), file.toPath()));
        login.setExec(null);
      }
    }
  }

  /// Builds the configuration for a context whose user has an exec plugin. Returns empty for any
  /// other context.
  private Optional<Config> configWithExecPlugin(@Nullable String context) {
    Config config = Config.empty();
    KubeConfigUtils.merge(
        config, context, files.toArray(io.fabric8.kubernetes.api.model.Config[]::new));
    NamedContext current = config.getCurrentContext();
    User user = current == null ? null : users.get(current.getContext().getUser());
    if (current == null || user == null || user.exec().isEmpty()) {
      return Optional.empty();
    }
    Config.configFromSysPropsOrEnvVars(config);
    // Drop the context's file references, so that fabric8 cannot reread the kubeconfig and run the
    // plugin itself.
    config.setCurrentContext(new NamedContext(current.getContext(), current.getName()));
    // If the requested context is unknown, fabric8 falls back to the current one. Do not run that
    // context's plugin, because the caller rejects the unknown name.
    if (!user.hasStaticCredentials() && (context == null || context.equals(current.getName()))) {
      logIn(config, new ExecPlugin(user.exec().get(), user.file(), clusterInfo(config, current)));
    }
    return Optional.of(config);
  }

  private static void logIn(Config config, ExecPlugin plugin) {
    ExecPlugin.Credential first = plugin.credential();
    if (!first.key().isEmpty()) {
      config.setClientCertData(base64(first.certificate().getBytes(UTF_8)));
      config.setClientKeyData(base64(first.key().getBytes(UTF_8)));
      config.setClientKeyAlgo(algorithmOf(first.key()));
    }
    if (!first.token().isEmpty()) {
      config.setOauthTokenProvider(() -> plugin.credential().token());
    }
  }

  /// Detects the key's algorithm, because fabric8 assumes that every PKCS#8 key is RSA.
  private static String algorithmOf(String key) {
    try {
      return new Pem("the exec plugin's clientKeyData", key).privateKey() instanceof ECKey
          ? "EC"
          : "RSA";
    } catch (IOException unusable) {
      throw new UserError("%s", String.valueOf(unusable.getMessage()));
    }
  }

  private Optional<io.fabric8.kubernetes.api.model.Cluster> clusterOf(NamedContext context) {
    return files.stream()
        .flatMap(file -> orEmpty(file.getClusters()).stream())
        .filter(named ->
            named.getCluster() != null && named.getName().equals(context.getContext().getCluster()))
        .findFirst()
        .map(named -> named.getCluster());
  }

  /// The `spec.cluster` of an ExecCredential.
  private Map<String, Object> clusterInfo(Config config, NamedContext context) {
    Map<String, Object> info = new HashMap<>();
    clusterOf(context)
        .ifPresent(cluster -> {
          info.put("server", cluster.getServer());
          info.put("tls-server-name", cluster.getTlsServerName());
          info.put("insecure-skip-tls-verify", cluster.getInsecureSkipTlsVerify());
          info.put("proxy-url", cluster.getProxyUrl());
          info.put("certificate-authority-data", caData(config));
          orEmpty(cluster.getExtensions()).stream()
              .filter(extension -> EXEC_EXTENSION.equals(extension.getName()))
              .map(NamedExtension::getExtension)
              .forEach(extension -> info.put("config", extension));
        });
    info.values().removeIf(value -> value == null);
    return info;
  }

  private static @Nullable String caData(Config config) {
    if (config.getCaCertData() != null || config.getCaCertFile() == null) {
      return config.getCaCertData();
    }
    try {
      return base64(Files.readAllBytes(Path.of(config.getCaCertFile())));
    } catch (IOException _) {
      throw new UserError(
          "cannot read %s, the kubeconfig's certificate-authority.", config.getCaCertFile());
    }
  }

  private static String base64(byte[] bytes) {
    return Base64.getEncoder().encodeToString(bytes);
  }

  private static <T> List<T> orEmpty(@Nullable List<T> list) {
    return list == null ? List.of() : list;
  }
}
