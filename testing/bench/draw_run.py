"""Runs one draw on one system, in the namespaces of the calling process."""

import contextlib
import dataclasses
import http.client
import pathlib
import threading
import time
from collections.abc import Callable, Iterator, Mapping

from applications import Application, Session
from client_log import ClientLog, repeated_writes, stored_writes
from comparison import ETCD, OURS, RELEASE, Outcome, measures, with_total
from draw import FAULT_SECONDS, HEAVY_LIBRARIES, Client, Draw
from draw_faults import Injector
from injections import concurrently, repeated
from network import Switch
from readiness_proxy import readiness_proxy
from servers import Cluster
from sick_cluster import (
    System,
    process,
    require_password,
    serves,
    settle,
    started,
    wait_for,
)
from store_history import StoreHistory

PASSWORD = "sesame"
TUNED = ["--heartbeat-interval=50", "--election-timeout=300", "--tempo=observe"]
INTERVAL_MILLIS = 330  # Two cores must carry the clients of three clusters.
WARM_UP_SECONDS = 2
AFTERMATH_SECONDS = 3  # Requests count for this long after the fault.
CATCH_UP_SECONDS = 12  # More than gRPC's reconnect backoff after the longest fault.
COMPACTION_INTERVAL_SECONDS = 3
COMPACTION_PATIENCE_SECONDS = 1


@dataclasses.dataclass(frozen=True)
class Programs:
    launchers: Mapping[str, System]  # by system
    applications: Mapping[str, Application]  # by library


class DrawRun:
    def __init__(self, draw: Draw, cluster: Cluster, switch: Switch, programs: Programs, logs: pathlib.Path) -> None:
        self.draw, self.cluster, self.switch, self.programs, self.logs = draw, cluster, switch, programs, logs
        self.history = StoreHistory(logs / "stored.log")
        self.sessions: list[Session] = []

    @contextlib.contextmanager
    def running(self, client: Client) -> Iterator[None]:
        members = [self.cluster.members[number] for number in client.members]
        with contextlib.ExitStack() as parts:
            proxy = parts.enter_context(readiness_proxy(self.cluster, members, self.logs / f"{client.name}-proxy.log")) if client.has_proxy else None
            urls = [proxy.url] if proxy else [member.client_url() for member in members]
            session = Session(client.name, self.cluster, members[0], urls, self.logs / f"{client.name}.log", client.deadline, CATCH_UP_SECONDS,
                              INTERVAL_MILLIS, PASSWORD if self.draw.has_password else None, () if self.draw.shares_host else self.switch.add_host()[1])
            self.sessions.append(session)
            session.log.touch()
            with self.programs.applications[client.library](session):
                if proxy:
                    proxy.use_all_members()
                yield

    def compact_again(self, over: threading.Event) -> None:
        """Compacts the events of the previous round, through the first member that responds. The last members are the least likely victims."""
        if over.wait(COMPACTION_INTERVAL_SECONDS):
            return
        for member in reversed(self.cluster.members):
            with contextlib.suppress(OSError, http.client.HTTPException):
                if self.history.compact(member, COMPACTION_PATIENCE_SECONDS):
                    self.history.read(member, COMPACTION_PATIENCE_SECONDS)
                    return

    def afflict(self, injector: Injector) -> tuple[float, float]:
        """Returns the start and the end of the fault."""
        with contextlib.ExitStack() as meanwhile:
            if self.draw.compactions == "throughout":
                meanwhile.enter_context(repeated(self.compact_again))
                time.sleep(2.5 * COMPACTION_INTERVAL_SECONDS)  # Like a real compactor, it has run before the fault.
            last = self.draw.fault.episodes[-1]
            for session in self.sessions:
                timer = threading.Timer(min(FAULT_SECONDS / 2, last.start + last.seconds), session.put_rare_key)
                meanwhile.callback(timer.cancel)
                timer.start()
            began = time.monotonic()
            injector.play()
            ended = time.monotonic()
            time.sleep(AFTERMATH_SECONDS)
        return began, ended

    def measure(self, await_others: Callable[[], object]) -> Outcome:
        first = self.cluster.members[0]
        settle(self.cluster)
        if self.draw.has_password:
            require_password(self.cluster, PASSWORD)
        await_others()
        with contextlib.ExitStack() as running:
            for is_heavy in (True, False):  # A heavy client starts while the others use no CPU yet.
                running.enter_context(concurrently(self.running(client) for client in self.draw.clients if (client.library in HEAVY_LIBRARIES) == is_heavy))
                await_others()
            injector = running.enter_context(Injector(self.draw.fault, self.cluster.members).prepared())
            if self.draw.compactions != "never":
                self.history.read_all(first)
            time.sleep(WARM_UP_SECONDS)
            if self.draw.compactions != "never":
                wait_for("the compaction", lambda: self.history.compact(first))
            settle(self.cluster)
            await_others()
            lost_early = {session.name: ClientLog.read(session.log).lost_leases for session in self.sessions}
            began, ended = self.afflict(injector)
            if exited := [member.name for member in self.cluster.members if process(member).poll() is not None]:
                raise SystemExit(f"{', '.join(exited)} exited during the fault")
            wait_for("the members to recover", lambda: all(map(serves, self.cluster.members)))
        self.history.read_all(first)
        (self.logs / "times.txt").write_text(f"The fault lasted from {began:.3f} to {ended:.3f}, on the clock of the clients' logs.\n")
        return with_total(self.outcome(began, ended, lost_early))

    def outcome(self, began: float, ended: float, lost_early: Mapping[str, int]) -> Outcome:
        """Leases that were lost before the fault do not count, because starting all the processes can overload the machine."""
        stored = self.history.log.read_text()
        logs = {session.name: ClientLog.read(session.log) for session in self.sessions}
        for name, log in logs.items():
            log.lost_leases -= lost_early[name]
        # Patroni's log has the times of rows in place of revisions.
        revision = max(logs[client.name].revision_at(ended) for client in self.draw.clients if not client.library.startswith("patroni"))
        return {name: measures(log.figures(began, ended + AFTERMATH_SECONDS, lag_from_start=True),
                               repeated_writes(stored, f"{name}/"), repeated_writes(stored, f"{name}/", revision),
                               len(stored_writes(stored, f"{name}/")) - sum(put.revision is not None for put in log.puts))
                for name, log in logs.items()}


def run_draw(draw: Draw, system: str, programs: Programs, logs: pathlib.Path, await_others: Callable[[], object]) -> Outcome:
    """`await_others` keeps the systems that run side by side in step, so that none starts its processes during another's fault."""
    launchers = [programs.launchers[RELEASE if system == OURS and number in draw.released else system] for number in range(draw.size)]
    flags = ["--bcrypt-cost=4", *(TUNED if draw.is_tuned and system != ETCD else [])]
    switch = Switch()
    with started(launchers, switch, logs, flags, draw.has_tls, draw.fault.kind == "slow-fsync") as cluster:
        try:
            return DrawRun(draw, cluster, switch, programs, logs).measure(await_others)
        finally:
            for member in cluster.members:
                process(member).kill()  # A graceful stop would take seconds.
