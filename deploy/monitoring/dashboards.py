"""The dashboards. `deploy/monitoring/check --rewrite` writes them into the chart."""

from grafana import dashboard, graph, stat, variable

MEMBERS = 'job="coxswain-etcd/$namespace/$storecluster"'
CLUSTER = 'namespace="$namespace", storecluster="$storecluster"'
OPERATOR = 'job="coxswain-operator", namespace="$namespace", release="$release"'

BAD_FROM_ONE = {None: "green", 1: "red"}
FILLING = {None: "green", 0.8: "orange", 0.95: "red"}


def of(metric, *matchers, scope=MEMBERS):
    return "%s{%s}" % (metric, ", ".join((scope, *matchers)))


def rate(metric, *matchers, by, scope=MEMBERS):
    return f"sum by ({by}) (rate({of(metric, *matchers, scope=scope)}[$__rate_interval]))"


def p99(histogram, *matchers, by, scope=MEMBERS):
    return f"histogram_quantile(0.99, {rate(histogram + '_bucket', *matchers, by=f'{by}, le', scope=scope)})"


def each(metric, *matchers):
    """A line for each member."""
    return {"{{instance}}": of(metric, *matchers)}


def links(expression):
    """A line for each link. Metrics know its far end by the member id, people by the pod; one that is down keeps its id."""
    names = f'label_replace(label_replace({of("etcd_server_id")}, "To", "$1", "server_id", "(.+)"), "peer", "$1", "instance", "(.+)")'
    named = f"{expression} * on (To) group_left (peer) max by (To, peer) ({names})"
    return {"{{instance}} to {{peer}}": f'{named} or on (instance, To) label_replace({expression}, "peer", "$1", "To", "(.+)")'}


def alerts(scope):
    firing = of("ALERTS", 'alertstate="firing"', scope=scope)
    return graph("Alerts", "docs/monitoring.md explains each alert.", "none", {"{{alertname}}": f"count by (alertname) ({firing})"}, empty="None")


def quota_used():
    return f'max({of("etcd_mvcc_db_total_size_in_bytes")} / {of("etcd_server_quota_backend_bytes")})'


def overview():
    in_touch = f'sum({of("etcd_server_has_leader")})'
    listed = f'(max({of("coxswain_site_members")} > 0) or max(count by (instance) ({of("etcd_network_known_peers")})))'
    snapshot = of("coxswain_backup_last_snapshot_timestamp_seconds", scope=CLUSTER)
    certificate = of("coxswain_certificate_expires_timestamp_seconds")
    return [
        [
            stat("Leader", "The current leader, unless it is in another site.", f'{of("etcd_server_is_leader")} == 1', label="instance", colours={None: "red", 1: "green"}, empty="None"),
            stat("Members missing", "Members that are down, not scraped, or without a leader.", f"{listed} - {in_touch}", colours=BAD_FROM_ONE),
            stat("Election timeout", "The election timeout in effect.", f'max({of("coxswain_timing_election_seconds")})', "s"),
            stat("Quota used", "Writes are rejected at 100 %.", quota_used(), "percentunit", FILLING),
            stat("Snapshot age", "The age of the newest verified snapshot.", f"time() - max({snapshot} > 0)", "s", empty="No backup"),
            stat("Certificate expiry", "Time until the first member certificate expires.", f"min({certificate}) - time()", "s", empty="No TLS"),
        ],
        [
            alerts(CLUSTER),
            graph("Findings", "2: harmful. 1: informational. kubectl coxswain diagnose names the member or link at fault and the fix.", "none",
                  {"{{cause}}": f'max by (cause) ({of("coxswain_finding")}) > 0'}, empty="None"),
            graph("Leadership", "1 while a member is the leader. A gap means that the member is down.", "none", each("etcd_server_is_leader")),
        ],
    ]


def clients():
    unary = 'grpc_type="unary"'
    failed = rate("grpc_server_handled_total", unary, 'grpc_code!="OK"', by="grpc_code")
    return [
        [
            graph("Requests", "Unary gRPC requests to all members.", "reqps",
                  {"{{grpc_method}}": rate("grpc_server_handled_total", unary, by="grpc_method") + " > 0"}),
            graph("Failed requests", "ResourceExhausted: full or overloaded. Unavailable: no leader, or a timeout. Most other codes are client errors.", "reqps",
                  {"{{grpc_code}}": failed + " > 0"}, empty="None"),
            graph("Request latency, p99", "Time inside the member until the request is applied or read.", "s", {"{{type}}": p99("etcd_server_request_duration_seconds", by="type")}),
        ],
        [
            graph("Connections", "Client connections per member.", "short", each("coxswain_client_connections")),
            graph("Watches", "Slow watchers are catching up from history.", "short",
                  {"all": f'sum({of("etcd_debugging_mvcc_watcher_total")})', "slow": f'sum({of("etcd_debugging_mvcc_slow_watcher_total")})'}),
            graph("Client traffic", "Bytes received from and sent to gRPC clients.", "Bps",
                  {"received": rate("etcd_network_client_grpc_received_bytes_total", by="job"), "sent": rate("etcd_network_client_grpc_sent_bytes_total", by="job")}),
        ],
    ]


def tenants() -> list[list[dict[str, object]]]:
    used = f'max by (tenant, resource) ({of("coxswain_tenant_usage")} / {of("coxswain_tenant_limit")})'
    size = of("coxswain_tenant_usage", 'resource="bytes"')
    return [
        [
            graph("Limits used", "In mode Enforce, a tenant's requests are rejected at 100 %.", "percentunit", {"{{tenant}}: {{resource}}": used}, empty="No limits"),
            graph("Data by tenant", "Keys, values and uncompacted history under each tenant's prefixes.", "bytes", {"{{tenant}}": f"max by (tenant) ({size})"}, empty="No limits"),
            graph("Requests over a limit", "Mode Enforce rejects these requests. Mode Observe only counts them.", "reqps", {
                "{{tenant}}: {{resource}}, rejected": rate("coxswain_tenant_rejected_total", by="tenant, resource") + " > 0",
                "{{tenant}}: {{resource}}, observed": rate("coxswain_tenant_would_reject_total", by="tenant, resource") + " > 0",
            }, empty="None"),
            graph("Queued writes", "Writes that wait for their turn on a busy member. Tenants are served by weight.", "short", each("coxswain_write_queue_length")),
        ]
    ]


def timing():
    return [
        [
            graph("Timeouts", "An election is likely when the leader loses contact with its quorum for nearly the election timeout.", "s", {
                "election timeout": f'max({of("coxswain_timing_election_seconds")})',
                "heartbeat": f'max({of("coxswain_timing_heartbeat_seconds")})',
                "longest gap of the last hour": f'max({of("coxswain_quorum_contact_gap_peak_seconds")})',
            }),
            graph("Election timeout used", "The share of the election timeout that passes between heartbeats. At 100 %, the member starts an election.", "percentunit", each("coxswain_timer_used_ratio")),
            graph("Elections", "Elections started in the last five minutes, by member and trigger.", "short",
                  {"{{instance}}: {{trigger}}": f'round(increase({of("coxswain_campaigns_total")}[5m])) > 0'}, empty="None"),
        ]
    ]


def culprits():
    return [
        [
            graph("Disk: WAL fsync, p99", "Every write waits for an fsync on a majority of members. Aim for less than 10 ms.", "s",
                  {"{{instance}}": p99("etcd_disk_wal_fsync_duration_seconds", by="instance")}),
            graph("Network: echo time, p99", "The round trip between each pair of members, plus their own delays.", "s", links(p99("etcd_network_peer_round_trip_time_seconds", by="instance, To"))),
            graph("Process: longest pause", "The longest pause in the last hour, from garbage collection, CPU throttling or a frozen host.", "s", each("coxswain_pause_max_seconds")),
        ],
        [
            graph("Queues: longest wait", "The age of the oldest item queued for consensus, apply or the WAL.", "s",
                  {"{{instance}}": f'max by (instance) ({of("coxswain_queue_age_seconds")})'}),
            graph("Network: packet loss", "The TCP retransmission rate between members.", "percentunit", links(f'max by (instance, To) ({of("coxswain_peer_loss_ratio")})')),
            graph("Process: CPU throttling and steal", "The share of periods throttled by the CPU limit, and of time taken by the hypervisor.", "percentunit",
                  {"{{instance}} throttled": of("coxswain_cpu_throttled_ratio"), "{{instance}} stolen": of("coxswain_cpu_steal_ratio")}),
        ],
    ]


def resources():
    total = of("coxswain_memory_part_limit_bytes", 'part="total"')
    shares = f'max by (share) ({of("coxswain_memory_share_bytes")} / {of("coxswain_memory_share_limit_bytes")})'
    return [
        [
            graph("Data", "Keys, values and uncompacted history.", "bytes",
                  {"data": f'max({of("etcd_mvcc_db_total_size_in_bytes")})', "quota": f'min({of("etcd_server_quota_backend_bytes")})'}),
            graph("Keys", "The current number of keys.", "short", {"keys": f'max({of("etcd_debugging_mvcc_keys_total")})'}),
            graph("Free disk", "Free space on each member's volume.", "bytes", each("coxswain_disk_free_bytes")),
        ],
        [
            graph("Memory", "Resident memory per member.", "bytes", each("process_resident_memory_bytes") | {"limit": f"min({total})"}),
            graph("Heap usage by purpose", "The highest usage among members. When key_index is full, new keys are rejected. Full caches are normal.", "percentunit", {"{{share}}": shares}),
            graph("CPU", "Cores in use.", "short", {"{{instance}}": rate("process_cpu_seconds_total", by="instance")}),
        ],
    ]


def backups():
    def agent(metric):
        return of(metric, scope=CLUSTER)

    return [
        [
            graph("Backup lag (RPO)", "The age of the newest restorable state. A restore would lose later writes.", "s",
                  {"behind": f'time() - max({agent("coxswain_backup_restorable_until_timestamp_seconds")} > 0)'}, empty="No backup"),
            graph("Snapshot size", "The stored size of the newest snapshot.", "bytes", {"size": f'max({agent("coxswain_backup_last_snapshot_bytes")})'}, empty="No backup"),
            graph("Failed attempts", "Failures in the last five minutes. The condition BackupReady gives the cause.", "short",
                  {"failures": f'sum(increase({agent("coxswain_backup_failures_total")}[5m]))'}, empty="No backup"),
        ]
    ]


def clusters_dashboard():
    variables = [
        variable("namespace", 'up{job=~"coxswain-etcd/.+"}'),
        variable("storecluster", 'up{job=~"coxswain-etcd/.+", namespace="$namespace"}'),
    ]
    sections = {"Overview": overview(), "Clients": clients(), "Tenants": tenants(), "Timing": timing(), "Disk, network and process latency": culprits(), "Space, memory and CPU": resources(), "Backups": backups()}
    return dashboard("coxswain-cluster", "Coxswain / StoreCluster", variables, sections)


def own(metric, *matchers):
    return of(metric, *matchers, scope=OPERATOR)


def operator_overview():
    def clusters(condition, status):
        return "max(%s)" % own("coxswain_operator_clusters", f'condition="{condition}"', f'status="{status}"')

    return [
        [
            stat("Active replica", "The replica that holds the leader lease.", own("coxswain_operator_leader") + " == 1", label="instance", colours={None: "red", 1: "green"}, empty="None"),
            stat("Available", "StoreClusters that can be read and written.", clusters("Available", "True")),
            stat("Unavailable", "StoreClusters that are not available. List them with kubectl get stc -A.", clusters("Available", "False"), colours=BAD_FROM_ONE),
            stat("Degraded", "StoreClusters that are serving but need attention.", clusters("Degraded", "True"), colours={None: "green", 1: "orange"}),
            stat("Stalled", "StoreClusters that need manual action.", clusters("Stalled", "True"), colours=BAD_FROM_ONE),
            stat("Backups failing", "StoreClusters with spec.backup whose BackupReady condition is false.", clusters("BackupReady", "False"), colours=BAD_FROM_ONE),
        ],
        [
            alerts('namespace="$namespace", release="$release"'),
            graph("StoreClusters", "StoreClusters by condition, excluding hibernated ones.", "none",
                  {"available": clusters("Available", "True"), "ready": clusters("Ready", "True"), "degraded": clusters("Degraded", "True"), "stalled": clusters("Stalled", "True")}),
        ],
    ]


def operator_work():
    passes, requests = "coxswain_operator_reconcile_duration_seconds", "coxswain_operator_api_request_duration_seconds"
    return [
        [
            graph("Reconciles", "The result outdated means that the StoreCluster was changed or deleted during the reconcile.", "ops", {"{{result}}": rate(passes + "_count", by="result", scope=OPERATOR)}),
            graph("Reconcile duration, p99", "Includes the changes made during the reconcile.", "s", {"{{result}}": p99(passes, by="result", scope=OPERATOR)}),
            graph("Changes", "Steps performed or rejected since each replica started.", "none", {"{{step}} {{result}}": f'sum by (step, result) ({own("coxswain_operator_steps_total")})'}, empty="None"),
        ],
        [
            graph("API server requests", "404 is normal: the operator looks up optional objects.", "reqps",
                  {"{{method}} {{code}}": rate(requests + "_count", by="method, code", scope=OPERATOR)}),
            graph("API server latency, p99", "Time until the response starts.", "s", {"{{method}}": p99(requests, by="method", scope=OPERATOR)}),
            graph("Requests to members", "The operator's requests by gRPC status.", "reqps", {"{{statusCode}}": rate("grpc_client_processing_duration_seconds_count", by="statusCode", scope=OPERATOR) + " > 0"}),
        ],
    ]


def operator_process():
    heap = 'area="heap"'
    return [
        [
            graph("Heap", "Heap usage and its limit.", "bytes", {
                "{{instance}}": f'sum by (instance) ({own("jvm_memory_used_bytes", heap)})',
                "limit": f'min(sum by (instance) ({own("jvm_memory_max_bytes", heap)}))',
            }),
            graph("CPU", "Usage as a share of the available cores.", "percentunit", {"{{instance}}": own("process_cpu_usage")}),
            graph("Uptime", "Time since each replica started.", "s", {"{{instance}}": own("process_uptime_seconds")}),
        ]
    ]


def operator_dashboard():
    variables = [variable("namespace", 'up{job="coxswain-operator"}'), variable("release", 'up{job="coxswain-operator", namespace="$namespace"}')]
    return dashboard("coxswain-operator", "Coxswain / Operator", variables, {"Overview": operator_overview(), "Reconciliation": operator_work(), "Process": operator_process()})


def by_file():
    return {f"{each['uid']}.json": each for each in (clusters_dashboard(), operator_dashboard())}
