"""The applications of `sick-member`. Each runs for the length of a `with` block, and writes the records of client_log.py."""

import contextlib
import dataclasses
import functools
import http.client
import itertools
import json
import pathlib
import subprocess
import threading
import time
from collections.abc import Callable, Iterator
from concurrent.futures import Future, ThreadPoolExecutor

import postgres
from client_log import ClientLog
from injections import repeated
from kube_apiserver import CORE, ApiServer, send
from partial_faults import RESET, packet_rule
from servers import ROOT, Cluster, Member, encoded, tool

DEADLINE_SECONDS = 3
PATIENCE_SECONDS = 300
CATCH_UP_SECONDS = 30
CONFIG_MAPS = 32
JETCD = ROOT / "testing/clients/jetcd"


def wait_for(what: str, holds: Callable[[], object]) -> None:
    deadline = time.monotonic() + PATIENCE_SECONDS
    while not holds():
        if time.monotonic() > deadline:
            raise SystemExit(f"waited {PATIENCE_SECONDS} s for {what}")
        time.sleep(0.5)


@dataclasses.dataclass(frozen=True)
class Session:
    """One application during one fault. An application that uses a single member starts at the victim."""

    name: str
    cluster: Cluster
    victim: Member
    log: pathlib.Path

    def urls(self) -> list[str]:
        return [member.client_url() for member in sorted(self.cluster.members, key=lambda member: member is not self.victim)]

    def record(self, *fields: object) -> None:
        with self.log.open("a") as log:
            log.write(" ".join(map(str, fields)) + "\n")

    def request(self, kind: str, call: Callable[[], object]) -> None:
        """`call` returns the revision."""
        start = time.monotonic_ns()
        try:
            outcome = call()
        except (OSError, http.client.HTTPException, subprocess.CalledProcessError) as error:
            outcome = f"failed {error!r}"
        self.record(kind, start, time.monotonic_ns(), self.name, outcome)

    def await_puts(self) -> None:
        wait_for(f"the first puts in {self.log}", lambda: sum(put.revision is not None for put in ClientLog.read(self.log).puts) >= 3)


Application = Callable[[Session], contextlib.AbstractContextManager[None]]


@contextlib.contextmanager
def program(command: list[str], session: Session, endpoints: slice = slice(None)) -> Iterator[None]:
    errors = session.log.with_suffix(".err")
    with (session.log.open("w") as log, errors.open("w") as stderr,
          subprocess.Popen([*command, f"{session.name}/", *session.urls()[endpoints]], stdin=subprocess.PIPE, stdout=log, stderr=stderr) as process):
        try:
            wait_for(session.name, lambda: process.poll() is not None or ClientLog.read(session.log).puts)
            if process.poll() is None:
                yield
            process.communicate(timeout=PATIENCE_SECONDS)
        finally:
            process.kill()
    if process.returncode:
        raise SystemExit(f"{session.name} exited with {process.returncode}:\n{errors.read_text()[-1500:]}")


def go(version: str, endpoints: slice = slice(None)) -> Application:
    return functools.partial(program, [str(tool(f"client-{version}") / "application")], endpoints=endpoints)


def jetcd() -> Application:
    class_path = JETCD / "target/classpath"
    if not class_path.exists() or any(file.stat().st_mtime > class_path.stat().st_mtime for file in [JETCD / "pom.xml", *JETCD.rglob("*.java")]):
        subprocess.run([ROOT / "mvnw", "-q", "-B", "-f", JETCD, "test-compile", "dependency:build-classpath", f"-Dmdep.outputFile={class_path}"], cwd=ROOT, check=True)
        class_path.touch()
    java = [str(ROOT / "testing/bin/harness-java"), "-cp", f"{JETCD}/target/test-classes:{class_path.read_text()}"]
    return functools.partial(program, [*java, "io.coxswain.clients.Application"])


def watch_config_maps(server: ApiServer, session: Session, revision: str, stopping: threading.Event) -> None:
    session.record("watch", "informer", session.name, revision)
    with contextlib.suppress(OSError, http.client.HTTPException), contextlib.closing(server.connect(None)) as connection:
        for line in send(connection, "GET", f"{CORE}/configmaps?watch=true&resourceVersion={revision}"):
            if (event := json.loads(line))["type"] != "ERROR":
                session.record("event", "informer", time.monotonic_ns(), f"{session.name},,0,{event['object']['metadata']['resourceVersion']},0")
    if not stopping.is_set():
        session.record("ended", "informer")


@contextlib.contextmanager
def kube_apiserver(programs: pathlib.Path, session: Session) -> Iterator[None]:
    """Updates, reads and watches ConfigMaps. The benchmark compacts, because it must read the history first."""
    server = ApiServer(session.cluster, programs, f"--etcd-prefix=/{session.name}", "--etcd-compaction-interval=0")
    rounds, stopping = itertools.count(), threading.Event()
    calls: list[Future[None]] = []

    def call(method: str, name: str, body: object = None, seconds: int = DEADLINE_SECONDS) -> str:
        with contextlib.closing(server.connect(seconds)) as connection:
            return str(json.load(send(connection, method, f"{CORE}/configmaps/{name}", body))["metadata"]["resourceVersion"])

    def one_round(over: threading.Event) -> None:
        number = next(rounds)
        name = f"c{number % CONFIG_MAPS}"
        calls.append(pool.submit(session.request, "put", lambda: call("PATCH", name, {"data": {"round": f"{number:2048}"}})))
        calls.append(pool.submit(session.request, "get", lambda: call("GET", name)))
        over.wait(0.2)

    with ThreadPoolExecutor(64) as pool, server.running():
        revisions = [call("POST", "", {"metadata": {"name": f"c{number}"}}, PATIENCE_SECONDS) for number in range(CONFIG_MAPS)]
        watch = pool.submit(watch_config_maps, server, session, revisions[-1], stopping)
        with repeated(one_round):
            session.await_puts()
            yield
        for request in calls:
            request.result()
        deadline = time.monotonic() + CATCH_UP_SECONDS
        wait_for("the watch", lambda: time.monotonic() > deadline or not ClientLog.read(session.log).figures(0, 0).gaps)
        stopping.set()
    watch.result()


@contextlib.contextmanager
def primary(binaries: pathlib.Path, version: str, session: Session) -> Iterator[None]:
    """A put is a row in PostgreSQL, and a lost lease is a demotion."""
    folder = session.cluster.folder / session.name
    folder.mkdir()
    others = ", ".join(member.host for member in session.cluster.members if member is not session.victim)

    def is_primary() -> bool:
        log = database.log.read_text()
        if log.endswith("waiting for leader to bootstrap\n"):  # Its own request for this key has timed out, and then succeeded.
            session.victim.call("/v3/kv/deleterange", {"key": encoded(f"/service/{session.name}/initialize".encode())}, PATIENCE_SECONDS)
        return "the leader with the lock" in log

    def add_row(over: threading.Event) -> None:
        session.request("put", lambda: int(database.add_row()))
        over.wait(1)

    with contextlib.ExitStack() as running:
        # Patroni picks a member at random, and keeps it until a request fails.
        with packet_rule([], "output", f"meta skuid postgres ip daddr {{ {others} }} {RESET}"):
            database = postgres.Postgres(binaries, 0, folder, {"hosts": session.cluster.endpoints()}, version=version, scope=session.name)
            running.callback(lambda: session.log.with_suffix(".err").write_bytes(database.log.read_bytes()))
            running.callback(database.stop)
            wait_for("Patroni's primary", is_primary)
        running.enter_context(repeated(add_row))
        session.await_puts()
        yield
        if "demot" in database.log.read_text().lower():
            session.record("lost", "primary")


def patroni(version: str) -> Application:
    postgres.install(version)
    return functools.partial(primary, postgres.find_binaries(), version)


@dataclasses.dataclass(frozen=True)
class Client:
    install: Callable[[], Application]  # needs the network the first time
    has_history: bool = False  # whether its log is complete enough for the history checkers
    is_redirected: bool = False  # whether the goals for Go clients apply


CLIENTS = {
    **{f"go-{version}": Client(functools.partial(go, version), has_history=True, is_redirected=True) for version in ("3.5", "3.6", "3.7")},
    "go-one-endpoint": Client(lambda: go("3.7", slice(1)), has_history=True),
    "jetcd": Client(jetcd, has_history=True),
    "kube-apiserver": Client(lambda: functools.partial(kube_apiserver, tool("kubernetes", "--quick"))),
    "patroni-4.0.5": Client(lambda: patroni("4.0.5")),
    "patroni": Client(lambda: patroni(postgres.NEWEST)),
}
