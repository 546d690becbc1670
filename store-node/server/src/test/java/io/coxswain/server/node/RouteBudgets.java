package io.coxswain.server.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.coxswain.api.backup.LogGrpc;
import io.coxswain.api.migration.ImportGrpc;
import io.coxswain.api.standby.StandbyGrpc;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// For every RPC and HTTP page, the budget that bounds it and the request with which [HostileClientsIT] exercises that budget.
final class RouteBudgets {
  /// What bounds the memory of a call, beside the pool for open requests.
  enum Budget {
    /// Other users than root are rejected.
    ROOT_ONLY,
    /// The call ends by itself with a response that the fixed cost of its stream covers.
    SMALL_RESPONSE,
    /// An unread call keeps its stream.
    STREAMS,
    WAITING_CALLS,
    RESPONSES,
    WATCHES
  }

  /// @param request in JSON without quotes around names, where `<text>` stands for the text in Base64
  record Case(Budget budget, String request) {}

  /// Above the size from which responses are counted.
  static final String LARGE = "v".repeat(8 << 10);

  private static final Pattern TEXT = Pattern.compile("<([^>]*)>");
  private static final String BIG_KEY = "{key: <a/big>}";

  private final Map<String, Case> cases = new TreeMap<>();

  private RouteBudgets() {}

  /// By full method name, or by the path of a page.
  static Map<String, Case> all() {
    RouteBudgets table = new RouteBudgets();
    table.addData();
    table.addAdministration();
    table.addPages();
    return table.cases;
  }

  static String json(String request) {
    return TEXT.matcher(request.replaceAll("\\b(\\w++):", "\"$1\":").replace('\'', '"'))
        .replaceAll(
            text -> '"' + Base64.getEncoder().encodeToString(text.group(1).getBytes(UTF_8)) + '"');
  }

  private void addData() {
    String kv = "etcdserverpb.KV/";
    add(kv, "Range RangeStream", Budget.RESPONSES, BIG_KEY);
    add(kv, "Put", Budget.RESPONSES, "{key: <a/big>, ignore_value: true, prev_kv: true}");
    add(kv, "DeleteRange", Budget.RESPONSES, "{key: <a/big>, prev_kv: true}");
    add(kv, "Txn", Budget.RESPONSES, "{success: [{request_range: " + BIG_KEY + "}]}");
    add(kv, "Compact", Budget.ROOT_ONLY, "{}");
    add("etcdserverpb.Watch/", "Watch", Budget.WATCHES, "{create_request: " + BIG_KEY + "}");

    String lease = "etcdserverpb.Lease/";
    add(lease, "LeaseGrant", Budget.SMALL_RESPONSE, "{TTL: 600}");
    add(lease, "LeaseRevoke", Budget.SMALL_RESPONSE, "{ID: 3}");
    add(lease, "LeaseKeepAlive", Budget.STREAMS, "{ID: 1}");
    add(lease, "LeaseTimeToLive", Budget.RESPONSES, "{ID: 1, keys: true}");
    add(lease, "LeaseLeases", Budget.RESPONSES, "{}");

    add("v3lockpb.Lock/", "Lock", Budget.WAITING_CALLS, "{name: <a/e>, lease: 2}");
    add("v3lockpb.Lock/", "Unlock", Budget.SMALL_RESPONSE, "{key: <a/none>}");
    String election = "v3electionpb.Election/";
    add(election, "Campaign", Budget.WAITING_CALLS, "{name: <a/e>, lease: 2}");
    add(election, "Observe", Budget.WAITING_CALLS, "{name: <a/e>}");
    add(election, "Leader", Budget.RESPONSES, "{name: <a/e>}");
    add(election, "Proclaim Resign", Budget.SMALL_RESPONSE, "{leader: {key: <a/none>, rev: 1}}");
  }

  private void addAdministration() {
    String auth = "etcdserverpb.Auth/";
    add(auth, "AuthStatus", Budget.SMALL_RESPONSE, "{}");
    add(auth, "Authenticate", Budget.SMALL_RESPONSE, "{name: 'alice', password: 'secret'}");
    add(auth, "UserGet", Budget.RESPONSES, "{name: 'alice'}");
    add(auth, "RoleGet", Budget.RESPONSES, "{role: 'alice'}");
    add(auth, "UserAdd UserChangePassword", Budget.ROOT_ONLY, "{name: 'bob', password: 'x'}");
    rootOnly(auth, "AuthEnable AuthDisable UserList UserDelete UserGrantRole UserRevokeRole");
    rootOnly(auth, "RoleAdd RoleList RoleDelete RoleGrantPermission RoleRevokePermission");

    add("etcdserverpb.Cluster/", "MemberList", Budget.SMALL_RESPONSE, "{}");
    rootOnly("etcdserverpb.Cluster/", "MemberAdd MemberRemove MemberUpdate MemberPromote");
    add("etcdserverpb.Maintenance/", "Alarm Status", Budget.SMALL_RESPONSE, "{}");
    rootOnly("etcdserverpb.Maintenance/", "Defragment Hash HashKV Snapshot MoveLeader Downgrade");
    add("grpc.health.v1.Health/", "Check", Budget.SMALL_RESPONSE, "{}");
    add("grpc.health.v1.Health/", "Watch", Budget.STREAMS, "{}");

    String admin = "coxswain.admin.v1.Admin/";
    add(admin, "Describe DescribeTimingHistory", Budget.SMALL_RESPONSE, "{}");
    add(admin, "WatchLeader", Budget.STREAMS, "{}");
    rootOnly(admin, "SetTiming SetTimingPolicy ChangeMembership TransferLeadership ConfigureSpace");
    rootOnly(admin, "DescribeAuth ExportAuth RaiseFeatureLevel PutTenant DeleteTenant ListTenants");
    rootOnly(admin, "ReadCoordination UpdateCoordination DisarmRemovedMember");
    rootOnly("coxswain.admin.v1.Usage/", "SampleTraffic MeasureKeys");
    rootOnly("coxswain.admin.v1.Redirect/", "DrainClients");
    rootOnly(LogGrpc.SERVICE_NAME + "/", "Read");
    rootOnly(ImportGrpc.SERVICE_NAME + "/", "Apply");
    rootOnly(StandbyGrpc.SERVICE_NAME + "/", "Describe Change Publish HashVoters");
  }

  private void addPages() {
    add("/", "metrics", Budget.RESPONSES, "");
    add("/", "version debug/vars health livez livez/serializable_read readyz", Budget.STREAMS, "");
    add(
        "/readyz/",
        "data_corruption serializable_read linearizable_read non_learner",
        Budget.STREAMS,
        "");
  }

  private void rootOnly(String prefix, String names) {
    add(prefix, names, Budget.ROOT_ONLY, "{}");
  }

  private void add(String prefix, String names, Budget budget, String request) {
    for (String name : names.split(" ", -1)) {
      cases.put(prefix + name, new Case(budget, request));
    }
  }
}
