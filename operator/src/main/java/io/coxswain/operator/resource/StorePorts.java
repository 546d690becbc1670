package io.coxswain.operator.resource;

import io.coxswain.operator.assess.Encryption;
import io.coxswain.operator.view.ClusterNames;
import io.coxswain.operator.view.ClusterView;
import io.coxswain.operator.view.SecretView;
import io.coxswain.operator.view.SiteUrls;
import io.coxswain.operator.view.Transport;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.ContainerPortBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// What a member listens on, and the certificates it needs for that.
///
/// @param transport what its ports take
record StorePorts(ClusterNames names, Transport transport, String peerCertificateName) {
  private static final String SERVER = "server-tls";
  private static final String PEER = "peer-tls";
  static final String MOUNTS = "/etc/coxswain/";

  /// The group of the process may read it, and nobody else.
  static final int MODE = 0440;

  static StorePorts of(ClusterView view) {
    return new StorePorts(view.names(), Encryption.wanted(view), SiteUrls.certificateName(view));
  }

  /// Flags, as etcd has them.
  List<String> arguments(String host) {
    List<String> arguments = new ArrayList<>();
    arguments.add("--listen-peer-urls=" + listen(ClusterNames.PEER_PORT));
    arguments.add("--listen-client-urls=" + listen(ClusterNames.CLIENT_PORT));
    if (!transport.takesTls()) {
      // With TLS a member advertises what the member list says: its URL may be either.
      arguments.add("--initial-advertise-peer-urls=http://" + host + ":" + ClusterNames.PEER_PORT);
    }
    // Clients that follow it came without TLS, as long as they may.
    arguments.add(
        "--advertise-client-urls=%s://%s:%d"
            .formatted(
                transport.takesPlaintext() ? "http" : "https", host, ClusterNames.CLIENT_PORT));
    if (transport.takesTls()) {
      arguments.addAll(certificates("", SERVER));
      arguments.addAll(certificates("peer-", PEER));
      // Whoever else the same authority may have signed for is no peer.
      arguments.add("--peer-cert-allowed-hostname=" + peerCertificateName);
      // Neither the kubelet nor Prometheus has a certificate.
      arguments.add("--listen-metrics-urls=http://0.0.0.0:" + ClusterNames.METRICS_PORT);
    }
    return arguments;
  }

  private String listen(int port) {
    List<String> urls = new ArrayList<>();
    if (transport.takesPlaintext()) {
      urls.add("http://0.0.0.0:" + port);
    }
    if (transport.takesTls()) {
      urls.add("https://0.0.0.0:" + port);
    }
    return String.join(",", urls);
  }

  private static List<String> certificates(String side, String mount) {
    String directory = MOUNTS + mount + "/";
    return List.of(
        "--%scert-file=%s".formatted(side, directory + SecretView.CERTIFICATE),
        "--%skey-file=%s".formatted(side, directory + SecretView.KEY),
        "--%strusted-ca-file=%s".formatted(side, directory + SecretView.TRUSTED),
        "--%sclient-cert-auth=true".formatted(side));
  }

  /// The ports by name.
  List<ContainerPort> ports() {
    List<ContainerPort> ports =
        new ArrayList<>(
            List.of(
                port("client", ClusterNames.CLIENT_PORT), port("peer", ClusterNames.PEER_PORT)));
    if (transport.takesTls()) {
      ports.add(port("metrics", ClusterNames.METRICS_PORT));
    }
    return ports;
  }

  static ContainerPort port(String name, int number) {
    return new ContainerPortBuilder().withName(name).withContainerPort(number).build();
  }

  /// Where probes are answered without a certificate.
  String probed() {
    return transport.takesTls() ? "metrics" : "client";
  }

  /// Where the container finds its certificates. They change under it when they are renewed, and the member reads them again.
  List<VolumeMount> mounts() {
    return mounted()
        .map(mount ->
            new VolumeMountBuilder()
                .withName(mount)
                .withMountPath(MOUNTS + mount)
                .withReadOnly(true)
                .build())
        .toList();
  }

  List<Volume> volumes() {
    return mounted()
        .map(mount ->
            new VolumeBuilder()
                .withName(mount)
                .withNewSecret()
                .withSecretName(mount.equals(SERVER) ? names.serverSecret() : names.peerSecret())
                .withDefaultMode(MODE)
                .endSecret()
                .build())
        .toList();
  }

  private Stream<String> mounted() {
    return transport.takesTls() ? Stream.of(SERVER, PEER) : Stream.empty();
  }
}
