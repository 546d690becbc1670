"""Starts processes through the Java harness, which also kills them when this script ends."""

import contextlib
import functools
import os
import pathlib
import queue
import signal
import subprocess
import threading
import urllib.parse
from collections.abc import Mapping, Sequence
from typing import NamedTuple

COMMAND = pathlib.Path(__file__).resolve().parents[1] / "bin/members"


class Urls(NamedTuple):
    client: str
    listen_peer: str
    advertised_peer: str
    initial_cluster: str


class Process:
    """A running or exited process. It behaves like a subprocess.Popen, but after signal N its code is 128 + N."""

    def __init__(self, pid: int) -> None:
        self.pid = pid
        self.returncode: int | None = None
        self._exited = threading.Event()

    def record_exit(self, code: int) -> None:
        self.returncode = code
        self._exited.set()

    def poll(self) -> int | None:
        return self.returncode

    def wait(self, timeout: float | None = None) -> None:
        if not self._exited.wait(timeout):
            raise subprocess.TimeoutExpired(f"process {self.pid}", timeout or 0)

    def send_signal(self, number: int) -> None:
        if self.returncode is None:
            with contextlib.suppress(ProcessLookupError):
                os.kill(self.pid, number)

    def terminate(self) -> None:
        self.send_signal(signal.SIGTERM)

    def kill(self) -> None:
        self.send_signal(signal.SIGKILL)


class Harness:
    """The connection to testing/bin/members. Thread-safe."""

    def __init__(self) -> None:
        # In its own process group, it survives Ctrl-C for long enough that the script can stop the members.
        self._command = subprocess.Popen([COMMAND], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True, process_group=0)
        self._started: queue.Queue[Process | None] = queue.Queue()
        self._lock = threading.Lock()
        assert self._command.stdout
        if self._command.stdout.readline() != "ready\n":
            raise SystemExit("the harness did not start; its error is above")
        threading.Thread(target=self._read, daemon=True).start()

    def start(
        self, program: Sequence[object], arguments: Sequence[object], log: pathlib.Path, variables: Mapping[str, str], urls: Urls | None = None
    ) -> Process:
        """Starts `program` with the flags for `urls`, and then `arguments`. `variables` are added to this script's environment."""
        fields = {
            "program": [str(word) for word in program],
            "argument": [str(word) for word in arguments],
            "variable": [f"{name}={value}" for name, value in {**os.environ, **variables}.items()],
            "log": [str(log.absolute())],
            **{name.replace("_", "-"): [url] for name, url in (urls._asdict() if urls else {}).items()},
        }
        with self._lock:
            if self._command.poll() is None:
                print(urllib.parse.urlencode(fields, doseq=True), file=self._command.stdin, flush=True)
                if process := self._started.get():
                    return process
        raise SystemExit("the harness has exited; its error is above")

    def _read(self) -> None:
        assert self._command.stdout
        running: dict[int, Process] = {}
        for line in self._command.stdout:
            event, pid, *code = line.split()
            if event == "started":
                running[int(pid)] = Process(int(pid))
                self._started.put(running[int(pid)])
            else:
                running.pop(int(pid)).record_exit(int(code[0]))
        self._command.wait()
        for process in running.values():
            process.kill()
            process.record_exit(128 + signal.SIGKILL)
        self._started.put(None)


@functools.cache
def shared() -> Harness:
    """The script's harness. It runs in the namespaces that the script has at the first call."""
    return Harness()
