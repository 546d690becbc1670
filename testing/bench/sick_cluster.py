"""The cluster of `sick-member`: each member has its own network namespace and file system, and the first one leads."""

import contextlib
import functools
import http.client
import json
import os
import pathlib
import ssl
import subprocess
import tempfile
import threading
import time
import urllib.request
from collections.abc import Callable, Iterator, Sequence
from typing import TypeVar

from harness import Process
from network import Switch
from partial_faults import SLOW_FSYNCS, prepared
from servers import ROOT, Cluster, Member, certificate
from slow_fsync import SlowFsync

PATIENCE_SECONDS = 300
PROBE_SECONDS = 3
SWITCH_ADDRESS = "10.0.0.1"
TERMINATED = threading.Event()

T = TypeVar("T")
System = str | pathlib.Path  # "etcd", "ours" or a launcher


def terminate(*_: object) -> None:
    """The handler of SIGTERM. It also ends the waits in other threads."""
    TERMINATED.set()
    raise SystemExit("terminated")


def wait_for(what: str, holds: Callable[[], object]) -> None:
    deadline = time.monotonic() + PATIENCE_SECONDS
    while not holds():
        if time.monotonic() > deadline:
            raise SystemExit(f"waited {PATIENCE_SECONDS} s for {what}")
        if TERMINATED.wait(0.25):
            raise SystemExit("terminated")


def retried(what: str, call: Callable[[], T]) -> T:
    """On a busy machine, a member can turn sick without a fault, and then closes its connections."""
    results: list[T] = []

    def succeeds() -> bool:
        with contextlib.suppress(OSError, http.client.HTTPException):
            results.append(call())
        return bool(results)
    wait_for(what, succeeds)
    return results[0]


@functools.cache
def released_launcher() -> pathlib.Path:
    return pathlib.Path(subprocess.check_output([ROOT / "deploy/release.d/released-store"], text=True).strip())


@contextlib.contextmanager
def started(systems: Sequence[System], switch: Switch, logs: pathlib.Path, flags: Sequence[str], tls: bool = False, slow_fsyncs: bool = False) -> Iterator[Cluster]:
    """Starts one member of each system. Only with `slow_fsyncs` can a fault delay their fsyncs."""
    with contextlib.ExitStack() as running:
        folder = running.enter_context(tempfile.TemporaryDirectory(prefix="sick-member-"))
        os.chmod(folder, 0o755)  # for the user postgres
        cluster = Cluster(systems[0], len(systems), folder)
        for member in cluster.members:
            switch.house(member)
        if tls:
            cluster.tls = certificate(pathlib.Path(folder), "DNS:localhost", f"IP:{SWITCH_ADDRESS}", *(f"IP:{member.host}" for member in cluster.members))
        for member, system in zip(cluster.members, systems):
            member.system, member.tls, member.peer_tls = system, cluster.tls, tls
            running.enter_context(prepared(member))
            member.arguments += ["--initial-cluster-token=sick-member", *flags]
            (cluster.folder / f"{member.name}.log").symlink_to(logs / f"{member.name}.log")
        for member in cluster.members:
            running.callback(member.stop)
            namespace = member.prefix
            if slow_fsyncs:
                SLOW_FSYNCS[member] = SlowFsync(f"{folder}/{member.name}.fsync")
                member.prefix = [*namespace, *SLOW_FSYNCS[member].prefix]
            cluster.start(member)
            member.prefix = namespace
        yield cluster


def process(member: Member) -> Process:
    assert isinstance(member.process, Process), f"{member.name} was not started"
    return member.process


def request(member: Member, path: str, body: object = None, seconds: float = PROBE_SECONDS) -> http.client.HTTPResponse:
    """Unlike Member.call, it leaves the response open."""
    trust = ssl.create_default_context(cafile=member.tls[0]) if member.tls else None
    content = None if body is None else json.dumps(body).encode()
    response: http.client.HTTPResponse = urllib.request.urlopen(
        urllib.request.Request(member.client_url() + path, content, member.headers), timeout=seconds, context=trust)
    return response


def status(member: Member, field: str, seconds: float = PATIENCE_SECONDS) -> int:
    return int(member.call("/v3/maintenance/status", {}, seconds)["header"][field])


def serves(member: Member) -> bool:
    try:
        member.put(b"settled", bytes(2048), PROBE_SECONDS)
        request(member, "/readyz").close()
    except (OSError, http.client.HTTPException):
        return False
    return True


def settle(cluster: Cluster) -> None:
    """Waits until every member serves, and the first one leads."""
    first = cluster.members[0]

    def settled() -> bool:
        for member in cluster.members:
            member.await_healthy(PATIENCE_SECONDS)
        if all(map(serves, cluster.members)):
            if (leader := cluster.leader()) is first:
                return True
            with contextlib.suppress(OSError):
                leader.call("/v3/maintenance/transfer-leadership", {"targetID": str(status(first, "member_id"))})
        return False
    wait_for(f"a healthy cluster that {first.name} leads", settled)


def require_password(cluster: Cluster, password: str) -> None:
    """Enables authentication for the user root, and logs the benchmark in."""
    first = cluster.members[0]
    user = {"name": "root", "password": password}
    for path, body in (("user/add", user), ("role/add", {"name": "root"}), ("user/grant", {"user": "root", "role": "root"}), ("enable", {})):
        first.call(f"/v3/auth/{path}", body, PATIENCE_SECONDS)
    for member in cluster.members:
        member.await_healthy(PATIENCE_SECONDS)  # Its linearizable read waits until the member has applied these changes.
        member.headers["Authorization"] = retried("a login", functools.partial(member.call, "/v3/auth/authenticate", user, PATIENCE_SECONDS))["token"]
