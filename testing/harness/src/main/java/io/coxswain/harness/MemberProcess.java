package io.coxswain.harness;

import com.google.protobuf.ByteString;
import io.coxswain.api.admin.AdminGrpc;
import io.coxswain.api.admin.DescribeRequest;
import io.coxswain.api.admin.SpaceStatus;
import io.coxswain.api.etcd.AlarmMember;
import io.coxswain.api.etcd.AlarmRequest;
import io.coxswain.api.etcd.AuthGrpc;
import io.coxswain.api.etcd.AuthenticateRequest;
import io.coxswain.api.etcd.ClusterGrpc;
import io.coxswain.api.etcd.HashKVRequest;
import io.coxswain.api.etcd.HashKVResponse;
import io.coxswain.api.etcd.KVGrpc;
import io.coxswain.api.etcd.LeaseGrpc;
import io.coxswain.api.etcd.MaintenanceGrpc;
import io.coxswain.api.etcd.PutRequest;
import io.coxswain.api.etcd.RangeRequest;
import io.coxswain.api.etcd.StatusRequest;
import io.coxswain.api.etcd.StatusResponse;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// One member as a process, with a plaintext gRPC client for it.
public final class MemberProcess extends StoreProcess {
  /// Hashing reads every key, which is slow with a million of them.
  private static final Duration HASH_TIMEOUT = Duration.ofMinutes(1);

  private static final int CROWD_WINDOW_BYTES = 64 << 10;

  private final Path data;
  private final int clientPort;
  private final TokenHeader token = new TokenHeader();
  private final ManagedChannel channel;
  private volatile Duration callTimeout = Duration.ofSeconds(20);

  /// Prepares a member without starting it. [ProcessCluster] also chooses the ports and the URL flags.
  ///
  /// @param home receives the directory `data` and the file `log`
  /// @param clientPort where the flags make it listen for clients
  /// @param flags all but the name and the data directory
  public MemberProcess(String name, Path home, int clientPort, List<String> flags) {
    this(name, home.resolve("data"), home.resolve("log"), clientPort, flags);
  }

  MemberProcess(String name, Path data, Path logFile, int clientPort, List<String> flags) {
    super(
        name,
        logFile,
        Stream.concat(Stream.of("--name=" + name, "--data-dir=" + data), flags.stream()).toList());
    this.data = data;
    this.clientPort = clientPort;
    this.channel = connect();
  }

  /// Opens a channel that never retries a call, so that a test sees every failure. The caller closes it.
  public static ManagedChannel connect(int port) {
    return channelTo(port).build();
  }

  /// As [#connect(int)], to this member and with the token of [#logIn(String, String)].
  public ManagedChannel connect() {
    return channelTo(clientPort).intercept(token).build();
  }

  private static NettyChannelBuilder channelTo(int port) {
    return NettyChannelBuilder.forAddress("127.0.0.1", port).usePlaintext().disableRetry();
  }

  /// Authenticates, and sends the token with all later calls. Only a JWT stays valid when the member restarts.
  public void logIn(String user, String password) {
    token.set(
        auth()
            .authenticate(
                AuthenticateRequest.newBuilder().setName(user).setPassword(password).build())
            .getToken());
  }

  /// Opens a channel for many calls that may leave their responses unread. Its flow-control window is small, because unread bytes
  /// take memory in this process. The caller closes it.
  public ManagedChannel connectCrowd() {
    return NettyChannelBuilder.forTarget(address())
        .usePlaintext()
        .flowControlWindow(CROWD_WINDOW_BYTES)
        .build();
  }

  public int clientPort() {
    return clientPort;
  }

  /// Host and port for clients.
  public String address() {
    return "127.0.0.1:" + clientPort;
  }

  public String clientUrl() {
    return FreePorts.url(clientPort);
  }

  /// The data directory.
  public Path data() {
    return data;
  }

  /// Gives later runs so little memory that a missing bound crashes the member at once.
  public void squeeze() {
    limitMemory(96, 32);
  }

  /// Sets the deadline of the stubs that this class returns.
  public void setCallTimeout(Duration timeout) {
    callTimeout = timeout;
  }

  /// Runs `coxswain-store restore` with this member's flags, and returns the exit code.
  public int restore(Path snapshot, String... flags) throws IOException, InterruptedException {
    launch(List.of("restore", "--from=" + snapshot), List.of(flags));
    return awaitExit();
  }

  /// Deletes the data directory. The member must not be running.
  public void wipe() throws IOException, InterruptedException {
    var _ = Programs.run("rm", "-rf", data.toString());
  }

  public KVGrpc.KVBlockingStub kv() {
    return KVGrpc.newBlockingStub(channel).withDeadlineAfter(callTimeout);
  }

  public LeaseGrpc.LeaseBlockingStub lease() {
    return LeaseGrpc.newBlockingStub(channel).withDeadlineAfter(callTimeout);
  }

  public ClusterGrpc.ClusterBlockingStub cluster() {
    return ClusterGrpc.newBlockingStub(channel).withDeadlineAfter(callTimeout);
  }

  public MaintenanceGrpc.MaintenanceBlockingStub maintenance() {
    return MaintenanceGrpc.newBlockingStub(channel).withDeadlineAfter(callTimeout);
  }

  public AuthGrpc.AuthBlockingStub auth() {
    return AuthGrpc.newBlockingStub(channel).withDeadlineAfter(callTimeout);
  }

  public AdminGrpc.AdminBlockingStub admin() {
    return AdminGrpc.newBlockingStub(channel).withDeadlineAfter(callTimeout);
  }

  public StoreContent content() {
    return new StoreContent(channel);
  }

  public StatusResponse status() {
    return maintenance().status(StatusRequest.getDefaultInstance());
  }

  public SpaceStatus space() {
    return admin().describe(DescribeRequest.getDefaultInstance()).getSpace();
  }

  public List<AlarmMember> alarms() {
    return maintenance().alarm(AlarmRequest.getDefaultInstance()).getAlarmsList();
  }

  public HashKVResponse hash(long revision) {
    return maintenance()
        .withDeadlineAfter(HASH_TIMEOUT)
        .hashKV(HashKVRequest.newBuilder().setRevision(revision).build());
  }

  /// Writes a key, and returns the revision.
  public long put(String key, String value) {
    PutRequest put = PutRequest.newBuilder().setKey(bytes(key)).setValue(bytes(value)).build();
    return kv().put(put).getHeader().getRevision();
  }

  /// Reads the keys from `first` up to but not including `beyond`, linearizably.
  public Map<String, String> pairs(String first, String beyond) {
    Map<String, String> found = new TreeMap<>();
    kv().range(RangeRequest.newBuilder().setKey(bytes(first)).setRangeEnd(bytes(beyond)).build())
        .getKvsList()
        .forEach(kv -> found.put(kv.getKey().toStringUtf8(), kv.getValue().toStringUtf8()));
    return found;
  }

  /// Waits until the member has applied all that was committed before this call, and returns its revision.
  public long readIndex() {
    return kv().range(RangeRequest.newBuilder().setKey(bytes("-")).build())
        .getHeader()
        .getRevision();
  }

  /// Makes the client reconnect at once after the member was down, instead of waiting for its backoff.
  public void reconnect() {
    channel.resetConnectBackoff();
  }

  /// Waits until the member responds and knows a leader.
  public void awaitLeader() throws InterruptedException {
    await("to know a leader", () -> status().getLeader() != 0);
  }

  /// Waits for a condition. A failed gRPC call counts as "not yet".
  ///
  /// @param what completes "Waited 120 s for NAME"
  /// @throws HarnessFailure on a timeout, or if the member exits unexpectedly
  public void await(String what, Poller.Condition condition) throws InterruptedException {
    new Poller(List.of(this))
        .until(
            name() + " " + what,
            () -> {
              reconnect();
              return condition.holds();
            });
  }

  /// Kills the process and closes the client.
  @Override
  public void close() {
    super.close();
    channel.shutdownNow();
  }

  private static ByteString bytes(String text) {
    return ByteString.copyFromUtf8(text);
  }
}
