"""CPU and memory control groups of version 1 or 2, which are removed on exit. Needs root."""

import contextlib
import pathlib
import subprocess
from collections.abc import Iterator

VERSION_1 = pathlib.Path("/sys/fs/cgroup/cpu/cpu.cfs_quota_us").exists()
ROOT = pathlib.Path("/sys/fs/cgroup/cpu" if VERSION_1 else "/sys/fs/cgroup")
MEMORY_ROOT = pathlib.Path("/sys/fs/cgroup/memory") if VERSION_1 else ROOT


class Group:
    def __init__(self, path: pathlib.Path = ROOT) -> None:
        self.path = path

    def write(self, name: str, value: object) -> None:
        (self.path / name).write_text(str(value))

    def weigh(self, weight: float) -> None:
        """The weight is relative to that of an ordinary process."""
        self.write("cpu.shares" if VERSION_1 else "cpu.weight", round(weight * (1024 if VERSION_1 else 100)))

    @contextlib.contextmanager
    def child(self, name: str, weight: float = 1) -> Iterator["Group"]:
        if not VERSION_1:
            self.write("cgroup.subtree_control", "+cpu")
        child = Group(self.path / name)
        child.path.mkdir()
        try:
            child.weigh(weight)
            yield child
        finally:
            child.path.rmdir()

    def prefix(self) -> list[str]:
        """Runs the command that follows it in this group."""
        return ["sh", "-c", 'echo $$ >"$0" && exec "$@"', str(self.path / "cgroup.procs")]

    @contextlib.contextmanager
    def holding(self, pid: int) -> Iterator[None]:
        """Moves a process into the group, and back on exit."""
        entries = [line.split(":", 2) for line in pathlib.Path(f"/proc/{pid}/cgroup").read_text().splitlines()]
        before = next(path for _, controllers, path in entries if ("cpu" if VERSION_1 else "") in controllers.split(","))
        self.write("cgroup.procs", pid)
        try:
            yield
        finally:
            Group(ROOT / before.lstrip("/")).write("cgroup.procs", pid)

    def limit(self, cores: float, period_millis: int) -> None:
        period = 1000 * period_millis
        if VERSION_1:
            self.write("cpu.cfs_period_us", period)
            self.write("cpu.cfs_quota_us", round(cores * period))
        else:
            self.write("cpu.max", f"{round(cores * period)} {period}")

    @contextlib.contextmanager
    def limited(self, cores: float, period_millis: int) -> Iterator[None]:
        self.limit(cores, period_millis)
        try:
            yield
        finally:
            self.write(*(("cpu.cfs_quota_us", "-1") if VERSION_1 else ("cpu.max", "max")))

    @contextlib.contextmanager
    def busy_loops(self, count: int) -> Iterator[None]:
        loops: list[subprocess.Popen[bytes]] = []
        try:
            for _ in range(count):
                loops.append(subprocess.Popen([*self.prefix(), "sh", "-c", "while :; do :; done"]))
            yield
        finally:
            for loop in loops:
                loop.kill()
            for loop in loops:
                loop.wait()


@contextlib.contextmanager
def memory_limit(name: str, mebibytes: int) -> Iterator[Group]:
    """A group whose processes are OOM-killed beyond the limit, as a container's are."""
    if not VERSION_1:
        Group().write("cgroup.subtree_control", "+memory")
    group = Group(MEMORY_ROOT / name)
    group.path.mkdir()
    try:
        group.write("memory.limit_in_bytes" if VERSION_1 else "memory.max", mebibytes << 20)
        yield group
    finally:
        group.path.rmdir()
