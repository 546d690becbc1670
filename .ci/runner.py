"""Runs checks as processes, and prints a table of their results."""

import os
import signal
import subprocess
import sys
import time
from collections import Counter
from collections.abc import Callable
from types import TracebackType
from typing import Self

from table import Check


class Runner:
    """Leaving its context removes the test cluster and prints the results."""

    def __init__(self, command: str) -> None:
        """`command` starts the same run again."""
        self._command = command
        self._began = time.monotonic()
        self._results: list[tuple[str, str, str, str]] = []
        self._has_cluster = False
        # The checks get a test cluster of their own, and leave that of a developer alone.
        self._environment = {"COXSWAIN_TESTBED": "9", **os.environ, "AWS_EC2_METADATA_DISABLED": "true"}

    def __enter__(self) -> Self:
        for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
            if signal.getsignal(number) != signal.SIG_IGN:  # as under nohup
                signal.signal(number, lambda received, _: sys.exit(128 + received))
        return self

    def __exit__(self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None) -> None:
        self._remove_cluster()
        print()
        for name, result, seconds, note in [("check", "result", "seconds", ""), *self._results, ("total", "", str(self.elapsed()), "")]:
            print(f"{name:<34} {result:<8} {seconds:>7}  {note}".rstrip())
        counts = Counter(result for _, result, _, _ in self._results)
        print(f"\n{counts['passed']} passed, {counts['FAILED']} failed, {counts['skipped']} skipped")

    def elapsed(self) -> int:
        return int(time.monotonic() - self._began)

    def record(self, check: Check, result: str, seconds: object = "-", note: str = "") -> None:
        self._results.append((check.name, result, str(seconds), note))

    def run(self, check: Check, parts: list[Check], postcondition: Callable[[], bool] = lambda: True) -> bool:
        """Returns whether the check's command succeeded and the postcondition holds."""
        began = self.elapsed()
        note = " ".join(part.name.removeprefix(check.name + "/") for part in parts)
        print(f"\n=== [{began:5} s] {check.name}: {check.command}")
        if check.name.startswith("e2e/") and not self._has_cluster:
            self._has_cluster = True
            self._call("deploy/local/down")  # removes what an interrupted run has left
        limit = 3 * sum(each.seconds for each in [check, *parts]) + 1800
        passed = False
        try:
            succeeded = self._call(check.command, limit, PARTS=",".join(part.command for part in parts) or "none")
            passed = postcondition() and succeeded
        finally:
            result, seconds = "passed" if passed else "FAILED", self.elapsed() - began
            self.record(check, result, seconds, note and f"with {note}")
            print(f"=== [{self.elapsed():5} s] {check.name}: {result} in {seconds} s")
        if not passed:
            print("Repeat it with:", self._command, *(f"--only {each.name}" for each in parts or [check]))
            self._remove_cluster()  # its state could fail the next test
        elif check.name == "maven/full":
            self._environment["COXSWAIN_BUILT"] = "1"  # later scripts skip their own builds
        return passed

    def _remove_cluster(self) -> None:
        if self._has_cluster:
            self._call("deploy/local/down")
            self._has_cluster = False

    def _call(self, command: str, limit: int = 600, **variables: str) -> bool:
        # `timeout` gives the command its own process group, and passes signals on to all of it.
        words = ["timeout", "--verbose", "--kill-after", "60", str(limit), "bash", "-c", command]
        with subprocess.Popen(words, stdin=subprocess.DEVNULL, env=self._environment | variables) as process:
            try:
                return process.wait() == 0
            finally:
                process.terminate()
