"""Injects the fault of a draw. Needs nftables and tc."""

import contextlib
import os
import signal
import time
from collections.abc import Callable, Iterator, Sequence

from cgroups import Group
from draw import Episode, Fault
from injections import DelayLine, concurrently, delay_line
from partial_faults import SLOW_FSYNCS, hung_disk, packet_rule, run
from servers import Member
from sick_cluster import process

CPU_PERIOD_MILLIS = 100  # as in Kubernetes
QUEUE_SECONDS, QUEUE_BYTES_MIN = 0.2, 4000

Context = contextlib.AbstractContextManager[object]


@contextlib.contextmanager
def paused(member: Member) -> Iterator[None]:
    member.signal(signal.SIGSTOP)
    try:
        yield
    finally:
        member.signal(signal.SIGCONT)


@contextlib.contextmanager
def delayed(line: DelayLine, seconds: float) -> Iterator[None]:
    line.seconds = seconds
    try:
        yield
    finally:
        line.seconds = 0


@contextlib.contextmanager
def thin_link(member: Member, senders: Sequence[Member], kbit: int) -> Iterator[None]:
    """Queues the senders' packets at the switch's port to the member. Those of clients match no filter, and pass at once."""
    port = ["dev", member.host]
    run("tc", "qdisc", "add", *port, "root", "handle", "1:", "htb")
    try:
        run("tc", "class", "add", *port, "parent", "1:", "classid", "1:1", "htb", "rate", f"{kbit}kbit", "quantum", 1514)
        run("tc", "qdisc", "add", *port, "parent", "1:1", "bfifo", "limit", max(QUEUE_BYTES_MIN, round(QUEUE_SECONDS * kbit * 1000 / 8)))
        for sender in senders:
            run("tc", "filter", "add", *port, "parent", "1:", "protocol", "ip", "u32", "match", "ip", "src", sender.host, "flowid", "1:1")
        yield
    finally:
        run("tc", "qdisc", "delete", *port, "root")


class Injector:
    def __init__(self, fault: Fault, members: list[Member]) -> None:
        self.fault, self.members, self.strength = fault, members, fault.strength or 0
        self.victims = [members[number] for number in sorted({number for episode in fault.episodes for number in episode.members})]
        self.lines: dict[Member, DelayLine] = {}
        self.groups: dict[Member, Group] = {}

    def peers(self, victim: Member) -> list[Member]:
        return [member for member in self.members if member is not victim] if self.fault.peer is None else [self.members[self.fault.peer]]

    @contextlib.contextmanager
    def prepared(self) -> Iterator["Injector"]:
        """Installs what would take too long in each episode."""
        with concurrently(map(self._prepared, self.victims)):
            yield self

    @contextlib.contextmanager
    def _prepared(self, victim: Member) -> Iterator[None]:
        with contextlib.ExitStack() as installed:
            if self.fault.kind == "delay":
                self.lines[victim] = installed.enter_context(delay_line(victim, self.peers(victim)))
            if self.fault.kind == "cpu-quota":
                self.groups[victim] = installed.enter_context(Group().child(f"coxswain-{os.getpid()}-{victim.name}"))
                installed.enter_context(self.groups[victim].holding(process(victim).pid))
            yield

    def senders(self, receiver: Member, victims: list[Member]) -> list[Member]:
        """The members whose packets to the receiver the fault afflicts."""
        inbound = self.peers(receiver) if receiver in victims and self.fault.kind != "cut-outbound" else []
        outbound = [victim for victim in victims if receiver in self.peers(victim) and self.fault.kind != "cut-inbound"]
        return list(dict.fromkeys(inbound + outbound))

    def link_fault(self, receiver: Member, senders: list[Member]) -> Context:
        if self.fault.kind == "thin-link":
            return thin_link(receiver, senders, self.strength)
        share = f"numgen random mod 100 < {self.strength}" if self.fault.kind == "loss" else ""
        return packet_rule(receiver.prefix, "input", f"ip saddr {{ {', '.join(sender.host for sender in senders)} }} {share} drop")

    def contexts(self, episode: Episode) -> list[Context]:
        victims = [self.members[number] for number in episode.members]
        at_member: dict[str, Callable[[Member], Context]] = {
            "slow-fsync": lambda victim: SLOW_FSYNCS[victim].delayed(self.strength / 1000),
            "disk-hang": lambda victim: hung_disk(victim, []),
            "delay": lambda victim: delayed(self.lines[victim], self.strength / 1000),
            "cpu-quota": lambda victim: self.groups[victim].limited(self.strength / 100, CPU_PERIOD_MILLIS),
            "pause": paused,
        }
        if self.fault.kind in at_member:
            return list(map(at_member[self.fault.kind], victims))
        return [self.link_fault(receiver, senders) for receiver in self.members if (senders := self.senders(receiver, victims))]

    def play(self) -> None:
        began = time.monotonic()
        for episode in self.fault.episodes:
            time.sleep(max(0, began + episode.start - time.monotonic()))
            with concurrently(self.contexts(episode)):
                time.sleep(max(0, began + episode.start + episode.seconds - time.monotonic()))
