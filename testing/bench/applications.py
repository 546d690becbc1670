"""The applications of `sick-member`. Each runs for the length of a `with` block, and writes the records of client_log.py.

Most are programs with the arguments PREFIX ENDPOINT... They put and read at a fixed rate, watch, and hold leases, until their input ends.
For each line of input, those with quiet watches put a key that these see. They read these variables:

    INTERVAL_MILLIS     between two puts, and between two reads
    DEADLINE_SECONDS    of each request; 0 is none
    CATCH_UP_SECONDS    how long open requests, and then the watches, may take after the input has ended
    FIRST_MEMBER_ID     the member behind the first endpoint
    CA_FILE, PASSWORD   set only for TLS, and for a login as root
"""

import contextlib
import dataclasses
import functools
import http.client
import itertools
import json
import os
import pathlib
import subprocess
import sys
import threading
import time
from collections.abc import Callable, Iterator, Mapping, Sequence
from concurrent.futures import Future, ThreadPoolExecutor

import postgres
from client_log import ClientLog
from injections import repeated
from kube_apiserver import CORE, ApiServer, send
from partial_faults import RESET, packet_rule
from servers import ROOT, Cluster, Member, encoded, tool
from sick_cluster import PATIENCE_SECONDS, retried, status, wait_for

CONFIG_MAPS = 32
JETCD = ROOT / "testing/clients/jetcd"
CACHE = pathlib.Path(os.environ.get("XDG_CACHE_HOME") or pathlib.Path.home() / ".cache") / "coxswain/applications"


@dataclasses.dataclass(frozen=True)
class Session:
    """One application during one fault."""

    name: str
    cluster: Cluster
    first: Member  # where an application that uses one member at a time starts
    urls: list[str]
    log: pathlib.Path
    deadline: int  # seconds; 0: none
    catch_up: int  # seconds
    interval_millis: int = 200
    password: str | None = None
    prefix: Sequence[str] = ()  # runs a program on another host
    inputs: list[int] = dataclasses.field(default_factory=list)  # the file descriptor of a program's input, while it runs

    def variables(self) -> dict[str, str]:
        settings = {"INTERVAL_MILLIS": self.interval_millis, "DEADLINE_SECONDS": self.deadline, "CATCH_UP_SECONDS": self.catch_up,
                    "FIRST_MEMBER_ID": retried("a member's ID", lambda: status(self.first, "member_id")), "CA_FILE": self.ca_file(), "PASSWORD": self.password}
        inherited = {name: value for name, value in os.environ.items() if name not in settings}
        return inherited | {name: str(value) for name, value in settings.items() if value is not None}

    def ca_file(self) -> str | None:
        return str(self.cluster.tls[0]) if self.cluster.tls else None

    def put_rare_key(self) -> None:
        for descriptor in self.inputs:
            with contextlib.suppress(BrokenPipeError):  # The exit code tells of the crash.
                os.write(descriptor, b"\n")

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
def program(command: list[str], variables: Mapping[str, str], session: Session) -> Iterator[None]:
    errors = session.log.with_suffix(".err")
    with (session.log.open("w") as log, errors.open("w") as stderr,
          subprocess.Popen([*session.prefix, *command, f"{session.name}/", *session.urls], env={**session.variables(), **variables},
                           stdin=subprocess.PIPE, stdout=log, stderr=stderr) as process):
        try:
            wait_for(session.name, lambda: process.poll() is not None or ClientLog.read(session.log).puts)
            if process.poll() is None and process.stdin:
                session.inputs.append(process.stdin.fileno())
                yield
                session.inputs.clear()
            process.communicate(timeout=PATIENCE_SECONDS)
        finally:
            process.kill()
    if process.returncode:
        raise SystemExit(f"{session.name} exited with {process.returncode}:\n{errors.read_text()[-1500:]}")


def go(version: str) -> Application:
    return functools.partial(program, [str(tool(f"client-{version}") / "application")], {})


def jetcd(version: str | None = None) -> Application:
    """It is compiled against the version in its pom, which is also the default."""
    class_path = JETCD / f"target/classpath-{version or 'default'}"
    if not class_path.exists() or any(file.stat().st_mtime > class_path.stat().st_mtime for file in [JETCD / "pom.xml", *JETCD.rglob("*.java")]):
        maven: list[str | pathlib.Path] = [ROOT / "mvnw", "-q", "-B", "-f", JETCD]
        subprocess.run([*maven, "test-compile"], cwd=ROOT, check=True)
        subprocess.run([*maven, "dependency:build-classpath", f"-Dmdep.outputFile={class_path}", *([f"-Djetcd.version={version}"] if version else [])], cwd=ROOT, check=True)
        class_path.touch()
    java = [str(ROOT / "testing/bin/harness-java"), "-cp", f"{JETCD}/target/test-classes:{class_path.read_text()}"]
    return functools.partial(program, [*java, "io.coxswain.clients.Application"], {})


def installed(package: str, commands: Callable[[pathlib.Path], list[list[object]]]) -> pathlib.Path:
    """Runs the commands that fill a directory of the cache, unless that has happened."""
    home = CACHE / package
    if not (home / "installed").exists():
        for command in commands(home):
            subprocess.run(list(map(str, command)), check=True)
        (home / "installed").touch()
    return home


def node(package: str) -> Application:
    home = installed(package, lambda home: [["npm", "install", "--silent", "--ignore-scripts", "--prefix", home, package]])
    return functools.partial(program, ["node", str(ROOT / "testing/clients/node/application.cjs")], {"NODE_PATH": str(home / "node_modules")})


def python(library: str, version: str, *constraints: str) -> Application:
    home = installed(f"python-{library}-{version}", lambda home: [
        [sys.executable, "-m", "venv", home], [home / "bin/pip", "install", "-q", "--disable-pip-version-check", f"{library}=={version}", *constraints]])
    return functools.partial(program, [str(home / "bin/python"), str(ROOT / "testing/bench/python_application.py"), library], {})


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
    flags = [f"--etcd-prefix=/{session.name}", "--etcd-compaction-interval=0", *([f"--etcd-cafile={session.ca_file()}"] if session.ca_file() else [])]
    server = ApiServer(session.cluster, programs, *flags, urls=",".join(session.urls))
    rounds, stopping = itertools.count(), threading.Event()
    calls: list[Future[None]] = []

    def call(method: str, name: str, body: object = None, seconds: int = session.deadline) -> str:
        with contextlib.closing(server.connect(seconds or None)) as connection:
            return str(json.load(send(connection, method, f"{CORE}/configmaps/{name}", body))["metadata"]["resourceVersion"])

    def one_round(over: threading.Event) -> None:
        number = next(rounds)
        name = f"c{number % CONFIG_MAPS}"
        calls.append(pool.submit(session.request, "put", lambda: call("PATCH", name, {"data": {"round": f"{number:2048}"}})))
        calls.append(pool.submit(session.request, "get", lambda: call("GET", name)))
        over.wait(session.interval_millis / 1000)

    with ThreadPoolExecutor(512) as pool, server.running():
        revisions = [call("POST", "", {"metadata": {"name": f"c{number}"}}, PATIENCE_SECONDS) for number in range(CONFIG_MAPS)]
        watch = pool.submit(watch_config_maps, server, session, revisions[-1], stopping)
        with repeated(one_round):
            session.await_puts()
            yield
        for request in calls:
            request.result()
        deadline = time.monotonic() + session.catch_up
        wait_for("the watch", lambda: time.monotonic() > deadline or not ClientLog.read(session.log).figures(0, 0).gaps)
        stopping.set()
    watch.result()


@contextlib.contextmanager
def primary(binaries: pathlib.Path, version: str, session: Session) -> Iterator[None]:
    """A put is a row in PostgreSQL, and a lost lease is a demotion."""
    folder = session.cluster.folder / session.name
    folder.mkdir()
    others = ", ".join(member.host for member in session.cluster.members if member is not session.first)
    # Without use_proxies, Patroni replaces its endpoints with those of all members.
    store: dict[str, object] = {"hosts": ",".join(url.partition("://")[2] for url in session.urls), "use_proxies": len(session.urls) < len(session.cluster.members)}
    if ca_file := session.ca_file():
        store |= {"protocol": "https", "cacert": ca_file}
    if session.password:
        store |= {"username": "root", "password": session.password}

    def is_primary() -> bool:
        log = database.log.read_text()
        if log.endswith("waiting for leader to bootstrap\n"):  # Its own request for this key has timed out, and then succeeded.
            session.first.call("/v3/kv/deleterange", {"key": encoded(f"/service/{session.name}/initialize".encode())}, PATIENCE_SECONDS)
        return "the leader with the lock" in log

    def add_row(over: threading.Event) -> None:
        session.request("put", lambda: int(database.add_row()))
        over.wait(1)

    with contextlib.ExitStack() as running:
        # Patroni picks a member at random, and keeps it until a request fails.
        with packet_rule([], "output", f"meta skuid postgres ip daddr {{ {others} }} {RESET}"):
            database = postgres.Postgres(binaries, 0, folder, store, version=version, scope=session.name)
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
    endpoints: int | None = None  # how many it gets in the table; by default all


CLIENTS = {
    **{f"go-{version}": Client(functools.partial(go, version), has_history=True, is_redirected=True) for version in ("3.5", "3.6", "3.7")},
    "go-3.5.7": Client(lambda: go("3.5.7")),
    "go-one-endpoint": Client(lambda: go("3.7"), has_history=True, endpoints=1),
    "jetcd": Client(jetcd, has_history=True),
    "jetcd-0.7.7": Client(lambda: jetcd("0.7.7")),
    "node": Client(lambda: node("etcd3@1.1.2")),
    "etcd3gw": Client(lambda: python("etcd3gw", "2.8.0"), endpoints=1),
    "python-etcd3": Client(lambda: python("etcd3", "0.12.0", "protobuf<3.21"), endpoints=1),
    "kube-apiserver": Client(lambda: functools.partial(kube_apiserver, tool("kubernetes", "--quick"))),
    "patroni-4.0.5": Client(lambda: patroni("4.0.5")),
    "patroni": Client(lambda: patroni(postgres.NEWEST)),
}
