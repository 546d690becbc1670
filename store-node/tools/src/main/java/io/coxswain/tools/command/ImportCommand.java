package io.coxswain.tools.command;

import io.coxswain.client.ClientCredentials;
import io.coxswain.client.Connection;
import io.coxswain.client.Endpoints;
import io.coxswain.tools.importer.CopyFeed;
import io.coxswain.tools.importer.EtcdApiClient;
import io.coxswain.tools.importer.Feed;
import io.coxswain.tools.importer.FirstSnapshot;
import io.coxswain.tools.importer.Importer;
import io.coxswain.tools.importer.Journal;
import io.coxswain.tools.importer.Target;
import io.coxswain.tools.learner.LearnerFeed;
import io.coxswain.tools.process.StatusServer;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// Runs the importer, which replicates an etcd cluster into a new Coxswain cluster.
@Command(
    name = "import",
    description = {
      "Replicate a running etcd cluster into a new Coxswain cluster. The importer first saves"
          + " DIRECTORY/snapshot.db. Bootstrap the new cluster from that file with coxswain-store"
          + " restore --importing.",
      "To start the switchover, send POST /requests/NAME with the value of COXSWAIN_REQUEST_TOKEN"
          + " as the bearer token."
    })
final class ImportCommand implements Callable<Integer> {
  @Mixin ClusterOptions cluster = new ClusterOptions();

  @Option(
      names = "--etcd-endpoints",
      required = true,
      split = ",",
      description = "Comma-separated client URLs of etcd.")
  List<URI> urls = new ArrayList<>();

  @Option(
      names = "--etcd-credentials",
      description = "Directory with the credentials for etcd, in the format of --credentials.")
  @Nullable Path credentials;

  @Option(
      names = "--directory",
      required = true,
      description =
          "Working directory. It must survive restarts of the importer and have space for all of"
              + " etcd's data.")
  Path directory = Path.of("");

  @Option(
      names = "--learner-url",
      description =
          "Join etcd as a learner with this peer URL. Default: copy the data as a client.")
  @Nullable URI learnerUrl;

  @Option(
      names = "--learner-port",
      description = "Port on which the learner listens. Default: the port in --learner-url.")
  @Nullable Integer learnerPort;

  @Option(
      names = "--learner-credentials",
      description = "Directory with ca.crt, tls.crt and tls.key for etcd's peer TLS.")
  @Nullable Path learnerCredentials;

  @Option(
      names = "--port",
      description = "HTTP port for /status and /requests. Default: ${DEFAULT-VALUE}.")
  int port = StatusServer.PORT;

  @Mixin ListenAddress listen = new ListenAddress();

  @Override
  public Integer call() throws IOException, InterruptedException {
    StatusServer.Token token = cluster.requestToken().orElse(null);
    if (token == null) {
      return Commands.fail(
          "the importer needs a token to authenticate the switchover request; set"
              + " COXSWAIN_REQUEST_TOKEN to a secret, or use --request-token-from");
    }
    Journal journal = new Journal(directory.resolve("journal"));
    FirstSnapshot snapshot = new FirstSnapshot(directory);
    EtcdApiClient etcd = newEtcdClient();
    Feed feed =
        learnerUrl == null
            ? new CopyFeed(etcd, newEtcdClient(), journal)
            : new LearnerFeed(
                newEtcdClient(),
                journal,
                snapshot,
                new LearnerFeed.Address(
                    learnerUrl,
                    listen.withPort(Objects.requireNonNullElse(learnerPort, learnerUrl.getPort())),
                    ClientCredentials.fromDirectory(learnerCredentials)));
    Importer importer =
        new Importer(
            etcd,
            new Target(new EtcdApiClient(new Connection("the new cluster", cluster.endpoints()))),
            feed,
            snapshot,
            journal);
    try (StatusServer server = new StatusServer(listen.withPort(port), importer::report)) {
      server.acceptRequests(token, importer::requestSwitchover);
      Runtime.getRuntime().addShutdownHook(new Thread(importer::stop));
      importer.start(Commands::haltOnCrash);
      Thread.currentThread().join();
    }
    return 0;
  }

  private EtcdApiClient newEtcdClient() {
    return new EtcdApiClient(
        new Connection(
            "etcd", new Endpoints(urls, ClientCredentials.fromDirectory(credentials), null)));
  }
}
