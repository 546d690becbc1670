"""The CPU time of a cluster by kind of thread. It reads the kernel's counters, so it does not slow the measured processes."""

import collections
import contextlib
import dataclasses
import os
import pathlib
import re
from collections.abc import Iterable

# By the start of a thread's name. An event loop also runs Raft and apply steps while their own threads sleep.
KINDS = {
    "JIT compilers": ("C1 ", "C2 "),
    "garbage collection": ("GC ", "G1 ", "VM Thread"),
    "client event loops": ("client",),
    "peer event loops": ("peer-",),
    "Raft, WAL and apply": ("consensus", "wal", "applier"),
    "watches": ("watch",),
    "RocksDB background work": ("rocksdb",),
    "tuning": ("pauses", "tuner"),
}
TICKS_PER_SECOND = os.sysconf("SC_CLK_TCK")


@dataclasses.dataclass(frozen=True)
class Thread:
    name: str = ""
    seconds: float = 0
    wake_ups: int = 0


def read_thread(task: pathlib.Path) -> Thread:
    status = dict(re.findall(r"^(\w+):\s+(.*)$", (task / "status").read_text(), re.MULTILINE))
    return Thread(status["Name"], int((task / "schedstat").read_text().split()[0]) / 1e9, int(status["voluntary_ctxt_switches"]))


def process_ticks(pid: int) -> tuple[int, int]:
    """The CPU time in user mode and in the kernel."""
    fields = pathlib.Path(f"/proc/{pid}/stat").read_text().rsplit(")", 1)[1].split()
    return int(fields[11]), int(fields[12])


def machine_ticks() -> list[int]:
    """The machine's counters from user to steal."""
    return [int(ticks) for ticks in pathlib.Path("/proc/stat").read_text().split()[1:9]]


def machine_shares(before: list[int]) -> str:
    """How the machine has spent its time since an earlier call of `machine_ticks`."""
    ticks = [end - start for start, end in zip(before, machine_ticks(), strict=True)]
    columns = {"user": 0, "kernel": 2, "idle": 3, "I/O wait": 4, "steal": 7}
    return ", ".join(f"{name} {100 * ticks[column] / max(1, sum(ticks)):.0f} %" for name, column in columns.items())


class Sample:
    """The counters of some processes. Without processes, it is the baseline for those that start later."""

    def __init__(self, pids: Iterable[int] = ()) -> None:
        self.machine = machine_ticks()
        self.threads: dict[str, Thread] = {}
        self.user_ticks = self.kernel_ticks = 0
        for pid in pids:
            user, kernel = process_ticks(pid)
            self.user_ticks += user
            self.kernel_ticks += kernel
            for task in pathlib.Path(f"/proc/{pid}/task").iterdir():
                with contextlib.suppress(FileNotFoundError, ProcessLookupError):  # the thread has exited
                    self.threads[task.name] = read_thread(task)

    def since(self, before: "Sample", operations: int = 0, prefix: str = "profile") -> dict[str, float]:
        """Table rows for the time between two samples. Threads that have exited count only toward the total."""
        kernel = self.kernel_ticks - before.kernel_ticks
        total = max(1, kernel + self.user_ticks - before.user_ticks)
        machine = [end - start for start, end in zip(before.machine, self.machine, strict=True)]
        idle, io_wait, steal = machine[3], machine[4], machine[7]
        rows: dict[str, float] = collections.defaultdict(float)
        for name, ticks in (("members", total), ("idle", idle + io_wait), ("steal", steal)):
            rows[f"{name}, % of the machine"] = 100 * ticks / max(1, sum(machine))
        rows["kernel, % of their CPU"] = 100 * kernel / total
        for thread_id, thread in self.threads.items():
            earlier = before.threads.get(thread_id, Thread())
            if operations:
                rows["wake-ups per operation"] += (thread.wake_ups - earlier.wake_ups) / operations
            for kind, names in KINDS.items():
                if thread.name.startswith(names):
                    rows[f"{kind}, % of their CPU"] += 100 * (thread.seconds - earlier.seconds) * TICKS_PER_SECOND / total
        return {f"{prefix}: {name}": value for name, value in rows.items()}
