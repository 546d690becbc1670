package io.coxswain.e2e;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// An S3 server on this machine that pods reach, with the bucket `backups`: SeaweedFS where `weed` is on the PATH, else gofakes3, which checks no credentials.
final class S3Server implements AutoCloseable {
  /// Each local test cluster has its own port. Otherwise a test would use the server of another cluster's test.
  private static final int PORT = 18333 + testClusterNumber();

  final boolean checksCredentials = Commands.run("sh", "-c", "command -v weed").exitCode() == 0;
  private final Path directory;
  private final String url;
  private @Nullable Process process;

  S3Server(KubernetesClient kubernetes, Path directory) throws IOException {
    this.directory = directory;
    url = urlForPodsOf(kubernetes);
    requireFreePort();
    start();
  }

  private static int testClusterNumber() {
    String number = System.getenv().getOrDefault("COXSWAIN_TESTBED", "");
    return number.isEmpty() ? 0 : Integer.parseInt(number);
  }

  /// Without this check, the test would use whichever server has the port.
  private static void requireFreePort() throws IOException {
    try {
      new ServerSocket(PORT).close();
    } catch (BindException e) {
      throw new IOException(
          "another process listens on the S3 server's port %d. Stop it, or change COXSWAIN_TESTBED."
              .formatted(PORT),
          e);
    }
  }

  /// The server's URL in the network of one local test cluster.
  static String urlForPodsOf(KubernetesClient kubernetes) throws IOException {
    try (DatagramSocket towardsPods = new DatagramSocket()) {
      towardsPods.connect(
          new InetSocketAddress(
              kubernetes
                  .pods()
                  .inNamespace(TestBed.OPERATOR_NAMESPACE)
                  .list()
                  .getItems()
                  .getFirst()
                  .getStatus()
                  .getPodIP(),
              PORT));
      String host = towardsPods.getLocalAddress().getHostAddress();
      return (host.contains(":") ? "http://[%s]:%d" : "http://%s:%d").formatted(host, PORT);
    }
  }

  String url() {
    return url;
  }

  /// In place of the documentation's.
  Map<String, String> endpoint() {
    return Map.of("https://s3.example.com", url);
  }

  void start() throws IOException {
    ProcessBuilder server =
        checksCredentials
            ? new ProcessBuilder(
                "weed",
                "server",
                "-dir=.",
                "-ip=127.0.0.1",
                "-s3",
                "-s3.ip.bind=0.0.0.0",
                "-s3.port=" + PORT,
                "-volume.port=18330",
                "-volume.max=100",
                "-master.volumeSizeLimitMB=64")
            : new ProcessBuilder(
                TestBed.tool("gofakes3"), "-backend=bolt", "-bolt.db=objects.db", "-host=:" + PORT);
    server
        .environment()
        .putAll(Map.of("AWS_ACCESS_KEY_ID", "my-id", "AWS_SECRET_ACCESS_KEY", "my-secret"));
    process =
        server
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("s3.log").toFile())
            .start();
    Await.until(
        "a bucket",
        StoreUnderTest.PATIENCE,
        () ->
            Commands.run(
                    "curl",
                    "-s",
                    "--noproxy",
                    "*",
                    "-X",
                    "PUT",
                    "-w",
                    "%{http_code}",
                    "--aws-sigv4",
                    "aws:amz:us-east-1:s3",
                    "-u",
                    "my-id:my-secret",
                    url + "/backups")
                .text(),
        answer -> answer.endsWith("200") || answer.endsWith("409"));
  }

  void stop() {
    if (process != null) {
      process.destroyForcibly().onExit().join();
    }
  }

  @Override
  public void close() {
    stop();
  }
}
