"""Runs Traefik, Vault or etcd3gw against three members, before and after the leader is killed.

    applications.py traefik|vault|etcd3gw SYSTEM FOLDER

The program must be on the PATH, or importable. `run` installs it and provides a network namespace.
"""

import base64
import contextlib
import importlib
import json
import pathlib
import queue
import subprocess
import sys
import time
import urllib.request
from collections.abc import Callable, Iterator
from typing import Any

from servers import Cluster, free_port  # type: ignore[import-not-found]

TIMEOUT_SECONDS = 120


@contextlib.contextmanager
def running(*command: str) -> Iterator[subprocess.Popen[bytes]]:
    with subprocess.Popen(command) as process:
        try:
            yield process
        finally:
            process.kill()


def request(url: str, body: object = None, token: str = "") -> Any:
    """Sends a GET, or a POST if there is a body, and repeats it until it succeeds. Returns the parsed response."""
    message = urllib.request.Request(url, None if body is None else json.dumps(body).encode(), {"X-Vault-Token": token} if token else {})
    deadline = time.monotonic() + TIMEOUT_SECONDS
    while True:
        try:
            with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(message, timeout=TIMEOUT_SECONDS) as response:
                return json.loads(response.read() or "null")
        except OSError as failure:
            if time.monotonic() > deadline:
                raise SystemExit(f"{url} still fails after {TIMEOUT_SECONDS} s: {failure}") from failure
            time.sleep(0.2)


def put_all(values: dict[str, str]) -> dict[str, object]:
    """Returns a transaction that writes all values in one revision."""
    pairs = ([base64.b64encode(text.encode()).decode() for text in pair] for pair in values.items())
    return {"success": [{"request_put": {"key": key, "value": value}} for key, value in pairs]}


def around_failover(cluster: Cluster, leader: Any, check: Callable[[str], None]) -> None:
    check("before")
    leader.process.kill()
    leader.process.wait()
    for member in cluster.members:
        if member is not leader:
            member.await_healthy()
    check("after")


def traefik(cluster: Cluster, leader: Any, follower: Any) -> None:
    """Traefik serves each route that is added to the store. The backend is a member's /version."""
    address = f"127.0.0.1:{free_port()}"

    def check_route(name: str) -> None:
        follower.call("/v3/kv/txn", put_all({
            f"traefik/http/routers/{name}/rule": f"Query(`route`, `{name}`)",
            f"traefik/http/routers/{name}/service": "member"}), TIMEOUT_SECONDS)
        assert "etcdserver" in request(f"http://{address}/version?route={name}")

    follower.put(b"traefik/http/services/member/loadbalancer/servers/0/url", follower.client_url().encode())
    with running("traefik", "--global.checknewversion=false", f"--entrypoints.web.address={address}",
                 f"--providers.etcd.endpoints={cluster.endpoints()}"):
        around_failover(cluster, leader, check_route)


@contextlib.contextmanager
def vault_server(cluster: Cluster) -> Iterator[tuple[subprocess.Popen[bytes], str]]:
    """Yields the process and the URL of its API."""
    address, internal = (f"127.0.0.1:{free_port()}" for _ in range(2))
    config = cluster.folder / f"vault-{address}.json"
    config.write_text(json.dumps({
        "disable_mlock": True, "api_addr": f"http://{address}", "cluster_addr": f"https://{internal}",
        "listener": {"tcp": {"address": address, "cluster_address": internal, "tls_disable": True}},
        "storage": {"etcd": {"address": cluster.urls(), "etcd_api": "v3", "ha_enabled": "true", "request_timeout": "30s"}}}))
    with running("vault", "server", f"-config={config}") as process:
        yield process, f"http://{address}/v1"


def vault(cluster: Cluster, leader: Any, _follower: Any) -> None:
    """The standby of a pair takes over the lock of a killed Vault, and reads every secret."""
    with vault_server(cluster) as (process, active), vault_server(cluster) as (_, standby):
        created = request(f"{active}/sys/init", {"secret_shares": 1, "secret_threshold": 1})
        token = created["root_token"]
        request(f"{active}/sys/unseal", {"key": created["keys"][0]})
        request(f"{active}/sys/mounts/secret", {"type": "kv"}, token)
        request(f"{standby}/sys/unseal", {"key": created["keys"][0]})
        written: list[str] = []

        def write_secrets(phase: str) -> None:
            for name in (f"{phase}-{number}" for number in range(20)):
                request(f"{active}/secret/{name}", {"value": name}, token)
                written.append(name)

        around_failover(cluster, leader, write_secrets)
        process.kill()
        request(f"{standby}/sys/health")  # This fails until the standby is active.
        assert [request(f"{standby}/secret/{name}", token=token)["data"]["value"] for name in written] == written


def etcd3gw(cluster: Cluster, leader: Any, follower: Any) -> None:
    """One watch delivers small values, large values and large transactions. A lock excludes others."""
    client = importlib.import_module("etcd3gw").client(host=follower.host, port=follower.client_port, api_path="/v3/")
    events: queue.Queue[Any] = queue.Queue()
    watcher = importlib.import_module("etcd3gw.watch").Watcher(client, "k", events.put, range_end="l", start_revision=1)

    def check_events(phase: str) -> None:
        for count, size in ((1, 10), (1, 60_000), (60, 1_000), (1, 1_200_000)):
            values = {f"k/{phase}/{size}/{number}": "x" * size for number in range(count)}
            client.transaction(put_all(values))
            received = [events.get(timeout=TIMEOUT_SECONDS)["kv"] for _ in values]
            assert {kv["key"].decode(): kv["value"].decode() for kv in received} == values
        with client.lock(phase) as lock:
            assert lock.is_acquired() and not client.lock(phase).acquire()

    try:
        around_failover(cluster, leader, check_events)
    finally:
        watcher.stop()


def main() -> None:
    name, system, folder = sys.argv[1:]
    checks: dict[str, Callable[[Cluster, Any, Any], None]] = {"traefik": traefik, "vault": vault, "etcd3gw": etcd3gw}
    with Cluster(system, 3, pathlib.Path(folder)) as cluster:
        leader = cluster.leader()
        checks[name](cluster, leader, next(member for member in cluster.members if member is not leader))


if __name__ == "__main__":
    main()
