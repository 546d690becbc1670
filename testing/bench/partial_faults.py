"""The faults of `sick-member`. The first member leads when one begins, and the second is "the follower". Needs nftables and ethtool."""

import contextlib
import dataclasses
import functools
import os
import pathlib
import subprocess
from collections.abc import Callable, Iterator

import faults
from injections import delay_line
from servers import Member
from slow_fsync import SlowFsync

LEADER, FOLLOWER = 0, 1
DROP = "drop"
RESET = "meta l4proto tcp reject with tcp reset"
DROP_LARGE = "meta length gt 1400 drop"
FAR_ROUND_TRIP_SECONDS = 0.4
SLOW_FSYNC_SECONDS = 1.2
SLOW_FSYNCS: dict[Member, SlowFsync] = {}  # for the members that were started with one

Injection = Callable[[Member, list[Member]], contextlib.AbstractContextManager[object]]


def run(*command: object) -> None:
    subprocess.run([str(word) for word in command], check=True, stdout=subprocess.DEVNULL)


def mount_point(member: Member) -> pathlib.Path:
    return pathlib.Path(member.folder, f"{member.name}-disk")


@contextlib.contextmanager
def prepared(member: Member) -> Iterator[None]:
    """Gives a housed member a file system of its own, and packets of the size that they would have on a wire."""
    run(*member.prefix, "ethtool", "--offload", "eth0", "tso", "off", "gso", "off")
    image = mount_point(member).with_suffix(".img")
    run("mkfs.ext4", "-q", image, "4G")
    run("mount", "--mkdir", "-o", "loop", image, mount_point(member))
    image.unlink()
    member.arguments.append(f"--data-dir={mount_point(member) / 'data'}")
    try:
        yield
    finally:
        run("umount", "--lazy", mount_point(member))


@contextlib.contextmanager
def packet_rule(namespace: list[str], hook: str, rule: str) -> Iterator[None]:
    run(*namespace, "nft", f"table ip fault {{ chain rules {{ type filter hook {hook} priority filter; {rule}; }}; }}")
    try:
        yield
    finally:
        run(*namespace, "nft", "delete table ip fault")


@contextlib.contextmanager
def filtered(victim: Member, peers: list[Member], action: str, links: slice, inbound: bool, outbound: bool) -> Iterator[None]:
    """The receiver drops the packets, because a sender's kernel would report its own drops to TCP."""
    with contextlib.ExitStack() as rules:
        if inbound:
            rules.enter_context(packet_rule(victim.prefix, "input", f"ip saddr {{ {', '.join(peer.host for peer in peers[links])} }} {action}"))
        for peer in peers[links] if outbound else []:
            rules.enter_context(packet_rule(peer.prefix, "input", f"ip saddr {victim.host} {action}"))
        yield


def network(action: str, links: slice = slice(None), inbound: bool = True, outbound: bool = True) -> Injection:
    # The resets themselves must arrive.
    matched = f"tcp flags & rst == 0 {action}" if action == RESET else action
    return functools.partial(filtered, action=matched, links=links, inbound=inbound, outbound=outbound)


@contextlib.contextmanager
def hung_disk(victim: Member, _: list[Member]) -> Iterator[None]:
    # The shell thaws the file system even if this process is killed. A process that waits for a frozen one cannot be ended.
    script = 'fsfreeze --freeze "$0" && echo frozen && cat; fsfreeze --unfreeze "$0"'
    with subprocess.Popen(["sh", "-c", script, mount_point(victim)], stdin=subprocess.PIPE, stdout=subprocess.PIPE, start_new_session=True) as shell:
        if not (shell.stdout and shell.stdout.readline()):
            raise SystemExit(f"the disk of {victim.name} cannot be frozen; the error is above")
        yield


def slow_disk(victim: Member, _: list[Member]) -> contextlib.AbstractContextManager[None]:
    return SLOW_FSYNCS[victim].delayed(SLOW_FSYNC_SECONDS)


@contextlib.contextmanager
def busy_cores(*_: object) -> Iterator[None]:
    with contextlib.ExitStack() as loops:
        for _loop in range(2 * len(os.sched_getaffinity(0))):
            loops.enter_context(faults.running("sh", "-c", "while kill -0 $PPID; do :; done"))
        yield


@contextlib.contextmanager
def far_apart(victim: Member, peers: list[Member]) -> Iterator[None]:
    members = [victim, *peers]
    with contextlib.ExitStack() as lines:
        for member in members:
            lines.enter_context(delay_line(member, [peer for peer in members if peer is not member])).seconds = FAR_ROUND_TRIP_SECONDS / 2
        yield


@dataclasses.dataclass(frozen=True)
class Fault:
    victim: int
    inject: Injection
    causes: tuple[str, ...] = ()  # `diagnose` must name the victim with one of these; none: the cluster is healthy


TO_LEADER, TO_FOLLOWER = slice(0, 1), slice(1, 2)
LINK, CUT_OFF, DISK, MTU = ("BrokenLink", "OneWayPath"), ("MemberCutOff",), ("SlowDisk",), ("WrongMtu",)
BASIC = {
    "link-cut": Fault(FOLLOWER, network(DROP, TO_LEADER), LINK),
    "follower-isolated": Fault(FOLLOWER, network(DROP), CUT_OFF),
    "leader-isolated": Fault(LEADER, network(DROP), CUT_OFF),
    "follower-disk": Fault(FOLLOWER, hung_disk, DISK),
    "leader-disk": Fault(LEADER, hung_disk, DISK),
    "follower-mtu": Fault(FOLLOWER, network(DROP_LARGE), MTU),
    "leader-mtu": Fault(LEADER, network(DROP_LARGE), MTU),
}
VARIANTS = {
    "followers-link-cut": Fault(FOLLOWER, network(DROP, TO_FOLLOWER), LINK),
    "link-one-way": Fault(FOLLOWER, network(DROP, TO_LEADER, outbound=False), LINK),
    "link-rejected": Fault(FOLLOWER, network(RESET, TO_LEADER), LINK),
    "link-mtu": Fault(FOLLOWER, network(DROP_LARGE, TO_LEADER), MTU),
    **{f"{role}-{name}": Fault(victim, injection, causes)
       for role, victim in (("follower", FOLLOWER), ("leader", LEADER))
       for name, injection, causes in (
           ("rejected", network(RESET), CUT_OFF),
           ("cut-inbound", network(DROP, outbound=False), CUT_OFF),
           ("cut-outbound", network(DROP, inbound=False), CUT_OFF),
           ("mtu-inbound", network(DROP_LARGE, outbound=False), MTU),
           ("mtu-outbound", network(DROP_LARGE, inbound=False), MTU))},
}
SLOW = {
    "follower-slow-disk": Fault(FOLLOWER, slow_disk, DISK),
    "leader-slow-disk": Fault(LEADER, slow_disk, DISK),
}
HEALTHY = {
    "none": Fault(LEADER, lambda *_: contextlib.nullcontext()),
    "busy-cores": Fault(LEADER, busy_cores),
    "far-apart": Fault(LEADER, far_apart),
}
FAULTS = BASIC | VARIANTS | SLOW | HEALTHY
