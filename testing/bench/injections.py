"""The causes that `culprits` injects. Each is a context manager that afflicts one member and yields the size that it drew."""

import collections
import contextlib
import dataclasses
import fcntl
import mmap
import os
import pathlib
import random
import select
import socket
import struct
import subprocess
import sys
import threading
import time
from collections.abc import Callable, Iterable, Iterator
from concurrent.futures import ThreadPoolExecutor

import faults
from cgroups import Group
from network import ip
from servers import ROOT, Member

TUNSETIFF, IFF_TUN, IFF_NO_PI = 0x400454CA, 0x0001, 0x1000
# Fields of the page in faults.c.
SYNC_DELAY_MICROS, WALL_CLOCK_OFFSET_NANOS = 0, 2


@dataclasses.dataclass(frozen=True)
class Victim:
    member: Member
    peers: list[Member]
    group: Group

    def run(self, command: str) -> None:
        """Runs a command in the member's network namespace."""
        subprocess.run(["nsenter", f"--net=/run/netns/{self.member.host}", *command.split()], check=True)


@contextlib.contextmanager
def repeated(step: Callable[[threading.Event], object]) -> Iterator[None]:
    """Repeats a step in another thread. The event is set on exit."""
    over = threading.Event()

    def repeat() -> None:
        while not over.is_set():
            step(over)

    with ThreadPoolExecutor(1) as pool:
        running = pool.submit(repeat)
        try:
            yield
        finally:
            over.set()
            running.result()


@contextlib.contextmanager
def concurrently(contexts: Iterable[contextlib.AbstractContextManager[object]]) -> Iterator[None]:
    """Enters all contexts at the same time, and later exits them at the same time."""
    stacks = {contextlib.ExitStack(): context for context in contexts}

    def on_all(step: Callable[[contextlib.ExitStack], object]) -> None:
        with ThreadPoolExecutor(len(stacks) or 1) as pool:
            list(pool.map(step, stacks))

    try:
        on_all(lambda stack: stack.enter_context(stacks[stack]))
        yield
    except BaseException:
        failure = sys.exc_info()
        on_all(lambda stack: stack.__exit__(*failure))
        raise
    on_all(contextlib.ExitStack.close)


class DelayLine:
    """Delays IP packets from a member to its peers, in order. Unlike a TCP relay, it also delays the kernel's acknowledgements.
    It takes the place of netem, which not every kernel has."""

    IDLE_SECONDS = 0.1

    def __init__(self, device: int, onward: socket.socket) -> None:
        self.device, self.onward = device, onward
        self.seconds = 0.0
        self.queue: collections.deque[tuple[float, bytes]] = collections.deque()

    def carry(self) -> None:
        wait = max(0, self.queue[0][0] - time.monotonic()) if self.queue else self.IDLE_SECONDS
        if select.select([self.device], [], [], wait)[0]:
            packet = os.read(self.device, 1 << 16)
            if packet[0] >> 4 == 4:  # The kernel also sends IPv6 router solicitations.
                self.queue.append((time.monotonic() + self.seconds, packet))
        while self.queue and self.queue[0][0] <= time.monotonic():
            packet = self.queue.popleft()[1]
            self.onward.sendto(packet, (socket.inet_ntoa(packet[16:20]), 0))


@contextlib.contextmanager
def delay_line(member: Member, peers: list[Member]) -> Iterator[DelayLine]:
    host = member.host
    name = f"t{host}"
    with open("/dev/net/tun", "r+b", buffering=0) as device, socket.socket(socket.AF_INET, socket.SOCK_RAW, socket.IPPROTO_RAW) as onward:
        fcntl.ioctl(device, TUNSETIFF, struct.pack("16sH22x", name.encode(), IFF_TUN | IFF_NO_PI))
        ip(f"link set {name} netns {host}")
        ip(f"-n {host} link set {name} up")
        ip(f"netns exec {host} sysctl -q net.ipv4.conf.all.rp_filter=0 net.ipv4.conf.eth0.rp_filter=0")  # Responses arrive by another device.
        line = DelayLine(device.fileno(), onward)
        with repeated(lambda _: line.carry()):
            for peer in peers:
                ip(f"-n {host} route add {peer.host} dev {name} src {host}")
            yield line
            # The queue drains first, so that removing the line neither drops nor reorders packets.
            drain_seconds, line.seconds = line.seconds, 0
            time.sleep(drain_seconds + 1.5)
            ip(f"-n {host} route flush dev {name}")
            time.sleep(0.5)


@contextlib.contextmanager
def delay(victim: Victim, draw: random.Random) -> Iterator[str]:
    millis = draw.randint(120, 500)
    with delay_line(victim.member, victim.peers) as line:
        line.seconds = millis / 1000
        yield f"{millis} ms"


@contextlib.contextmanager
def jitter(victim: Victim, draw: random.Random) -> Iterator[str]:
    millis = draw.randint(700, 1100)

    def spike(over: threading.Event) -> None:
        line.seconds = millis / 1000
        time.sleep(0.5)
        line.seconds = 0
        over.wait(draw.uniform(1, 3.5))

    with delay_line(victim.member, victim.peers) as line, repeated(spike):
        yield f"spikes of {millis} ms"


@contextlib.contextmanager
def loss(victim: Victim, draw: random.Random) -> Iterator[str]:
    share = draw.uniform(0.03, 0.1)
    sources = ",".join(peer.host for peer in victim.peers)
    victim.run(f"iptables -w -A INPUT -s {sources} -m statistic --mode random --probability {share:.3f} -j DROP")
    yield f"{share:.1%}"
    victim.run("iptables -w -F INPUT")


def build_fault_library(folder: pathlib.Path) -> pathlib.Path:
    library = folder / "faults.so"
    subprocess.run(["cc", "-shared", "-fPIC", "-O2", "-o", library, ROOT / "testing/trials/src/main/native/faults.c", "-ldl"], check=True)
    return library


def preload(member: Member, fault_library: pathlib.Path) -> None:
    """Prepares a member for `slow_disk` and `wrong_clock`, before its start. strace could delay fsyncs without this, but it also stops every thread at every
    other system call, which is a second cause of pauses."""
    page = member.folder / f"{member.name}.faults"
    page.write_bytes(bytes(mmap.PAGESIZE))
    member.environment |= {"LD_PRELOAD": str(fault_library), "COXSWAIN_FAULTS": str(page)}


def set_fault(member: Member, field: int, value: int) -> None:
    with open(member.environment["COXSWAIN_FAULTS"], "r+b") as page:
        page.seek(8 * field)
        page.write(struct.pack("q", value))


@contextlib.contextmanager
def slow_disk(victim: Victim, draw: random.Random) -> Iterator[str]:
    millis = draw.randint(400, 1000)
    set_fault(victim.member, SYNC_DELAY_MICROS, 1000 * millis)
    yield f"{millis} ms per fsync"
    set_fault(victim.member, SYNC_DELAY_MICROS, 0)


@contextlib.contextmanager
def wrong_clock(victim: Victim, draw: random.Random) -> Iterator[str]:
    millis = draw.choice([-1, 1]) * round(1500 * 1000 ** draw.random())
    set_fault(victim.member, WALL_CLOCK_OFFSET_NANOS, 1_000_000 * millis)
    yield f"{millis:+} ms"
    set_fault(victim.member, WALL_CLOCK_OFFSET_NANOS, 0)


@contextlib.contextmanager
def cpu_limit(victim: Victim, draw: random.Random) -> Iterator[str]:
    """A busy loop in the member's cgroup uses up the quota. The cgroup gets a higher weight, because on busy cores it might not reach its limit."""
    cores, period_millis = draw.uniform(0.05, 0.15), draw.randint(100, 1000)
    with victim.group.busy_loops(1), victim.group.limited(cores, period_millis):
        victim.group.weigh(10)
        yield f"{1000 * cores:.0f}m, period {period_millis} ms"
        victim.group.weigh(1)


@contextlib.contextmanager
def neighbor(victim: Victim, draw: random.Random) -> Iterator[str]:
    """The busy loops share the member's cgroup, which stands for its host."""
    count = draw.randint(16, 48)
    with victim.group.busy_loops(count):
        yield f"{count} busy loops"


@contextlib.contextmanager
def freezes(victim: Victim, draw: random.Random) -> Iterator[str]:
    millis = draw.randint(700, 1100)

    def freeze(over: threading.Event) -> None:
        faults.pause(victim.member, millis / 1000)
        over.wait(draw.uniform(2, 5) - millis / 1000)

    with repeated(freeze):
        yield f"{millis} ms"


@dataclasses.dataclass(frozen=True)
class Cause:
    name: str
    finding: str
    inject: Callable[[Victim, random.Random], contextlib.AbstractContextManager[str]]


CPU_LIMIT = Cause("cpu-limit", "CpuStarved", cpu_limit)
NEIGHBOR = Cause("neighbor", "CpuStarved", neighbor)
DELAY = Cause("delay", "NetworkSlow", delay)
JITTER = Cause("jitter", "NetworkJitter", jitter)
CLOCK = Cause("clock", "ClockDifference", wrong_clock)
CAUSES = (
    DELAY,
    Cause("loss", "PacketLoss", loss),
    JITTER,
    Cause("slow-disk", "SlowDisk", slow_disk),
    CPU_LIMIT,
    NEIGHBOR,
    Cause("freezes", "LongPauses", freezes),
    CLOCK,
)
