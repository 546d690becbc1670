"""A draw is one random scenario of `sick-member --draws`: a fault, a cluster and its clients. It depends on nothing but its seed.

Member 0 leads when the fault begins.
"""

import dataclasses
import itertools
import random
from collections.abc import Mapping
from typing import TypeVar

T = TypeVar("T")

FAULT_SECONDS = 20

# The strengths of each fault, with their unit. The others are total while they last, and their strength is their duration.
STRENGTHS = {
    "slow-fsync": ((20, 100, 300, 700, 1200, 1500, 2500), "ms"),
    "loss": ((1, 5, 15, 30, 60, 90), "%"),
    "thin-link": ((10_000, 1000, 256, 128, 32), "kbit/s"),
    "delay": ((5, 25, 100, 250, 600, 1500), "ms"),
    "cpu-quota": ((50, 20, 10, 5, 3, 1), "% of a core"),
}
LINK_FAULTS = ("cut", "cut-inbound", "cut-outbound", "loss", "thin-link", "delay")

# The numbers in these tables are weights.
FAULTS = {"slow-fsync": 6, "disk-hang": 7, "cut": 4, "cut-inbound": 1, "cut-outbound": 1, "loss": 2, "thin-link": 2, "delay": 2, "cpu-quota": 4, "pause": 3}
PATTERNS = {"steady": 5, "flapping": 2, "in-turn": 2, "all-members": 1, "lost-quorum": 1}
LIBRARIES = {"go-3.7": 3, "go-3.6": 2, "go-3.5": 2, "go-3.5.7": 2, "node": 3, "etcd3gw": 3, "python-etcd3": 1}
# At most one of these runs in a draw, because each takes seconds of CPU to start.
HEAVY_LIBRARIES = {None: 18, "jetcd": 5, "jetcd-0.7.7": 3, "patroni": 1, "patroni-4.0.5": 1, "kube-apiserver": 2}
ENDPOINTS = {"one": 3, "two": 2, "all": 3, "proxy": 2}
DEADLINES = {1: 2, 3: 3, 10: 2, 30: 1, 0: 2}
SINGLE_ENDPOINT_LIBRARIES = ("etcd3gw", "python-etcd3")
# Patroni 4.0.5 lists the members before it logs in, which etcd 3.7 rejects.
LIBRARIES_WITHOUT_LOGIN = ("kube-apiserver", "patroni-4.0.5")


@dataclasses.dataclass(frozen=True)
class Episode:
    """The fault afflicts these members for a time. Episodes do not overlap."""

    start: float
    seconds: float
    members: tuple[int, ...]


@dataclasses.dataclass(frozen=True)
class Fault:
    kind: str
    strength: int | None
    pattern: str
    episodes: tuple[Episode, ...]
    peer: int | None  # a fault of one link names its other end

    def __str__(self) -> str:
        first = self.episodes[0]
        strength = f" of {self.strength} {STRENGTHS[self.kind][1]}" if self.strength else ""
        members = " ".join(f"m{member}" for member in first.members) + ("" if self.peer is None else f" (only its link to m{self.peer})")
        repeats = f", every {self.episodes[1].start:g} s" if len(self.episodes) > 1 else ""
        return f"{self.kind}{strength}, {self.pattern}: {members} for {first.seconds:g} s{repeats}"


@dataclasses.dataclass(frozen=True)
class Client:
    name: str
    library: str
    members: tuple[int, ...]  # its endpoints or those of its proxy, in order
    has_proxy: bool
    deadline: int  # seconds; 0: none

    def __str__(self) -> str:
        members = " ".join(f"m{member}" for member in self.members)
        return f"{self.name}: {'a proxy to ' if self.has_proxy else ''}{members}, {f'deadline {self.deadline} s' if self.deadline else 'no deadline'}"


@dataclasses.dataclass(frozen=True)
class Draw:
    seed: int
    fault: Fault
    size: int
    released: tuple[int, ...]  # the members that run the last release in the cluster of this build
    is_tuned: bool  # Coxswain has the short timeouts that tuning reaches on a calm network
    compactions: str
    has_tls: bool
    has_password: bool
    clients: tuple[Client, ...]
    shares_host: bool  # All clients have one address. Otherwise only proxies, Patroni and kube-apiserver do.

    def __str__(self) -> str:
        options = {"tuned timeouts": self.is_tuned, "TLS": self.has_tls, "a password": self.has_password, "clients on one host": self.shares_host}
        traits = [f"{self.size} members", *(f"m{member} of the last release" for member in self.released), f"compactions {self.compactions}",
                  *(trait for trait, holds in options.items() if holds)]
        return "\n  ".join([f"Seed {self.seed}: {self.fault}", ", ".join(traits), *map(str, self.clients)])


def pick(chance: random.Random, weights: Mapping[T, int]) -> T:
    return chance.choices(list(weights), list(weights.values()))[0]


def repeating(seconds: float, rest: float, turns: list[tuple[int, ...]]) -> tuple[Episode, ...]:
    starts = itertools.takewhile(lambda start: start < FAULT_SECONDS, (round(number * (seconds + rest), 1) for number in itertools.count()))
    return tuple(Episode(start, round(min(seconds, FAULT_SECONDS - start), 1), members) for start, members in zip(starts, itertools.cycle(turns)))


def draw_fault(chance: random.Random, size: int) -> Fault:
    kind, pattern = pick(chance, FAULTS), pick(chance, PATTERNS)
    strength = chance.choice(STRENGTHS[kind][0]) if kind in STRENGTHS else None
    victim = pick(chance, {0: 2, 1: 3})
    ring = [(victim + step) % size for step in range(size)]
    members = tuple(ring[:{"all-members": size, "lost-quorum": size // 2 + 1}.get(pattern, 1)])
    if pattern == "in-turn":
        episodes = repeating(chance.choice((0.5, 1.2, 1.7, 1.7, 3, 5)), 0, [(member,) for member in ring])
    elif pattern == "flapping" or (pattern == "all-members" and chance.random() < 0.5):
        episodes = repeating(chance.choice((0.3, 0.7, 1.2, 2, 2.5, 4)), chance.choice((0.3, 1, 2)), [members])
    else:
        episodes = (Episode(0, FAULT_SECONDS if strength else pick(chance, {0.3: 1, 1: 1, 2: 1, 4: 2, 8: 3, 13: 3, FAULT_SECONDS: 3}), members),)
    is_one_link = kind in LINK_FAULTS and pattern in ("steady", "flapping") and chance.random() < 0.3
    return Fault(kind, strength, pattern, episodes, chance.choice(ring[1:]) if is_one_link else None)


def draw_client(chance: random.Random, number: int, library: str, size: int, victim: int) -> Client:
    endpoints = pick(chance, {"one": 3, "proxy": 1} if library in SINGLE_ENDPOINT_LIBRARIES else ENDPOINTS)
    first = victim if chance.random() < 0.8 else chance.randrange(size)
    members = [first, *chance.sample([member for member in range(size) if member != first], size - 1)]
    return Client(f"{number}-{library}", library, tuple(members[:{"one": 1, "two": 2}.get(endpoints, size)]), endpoints == "proxy", pick(chance, DEADLINES))


def draw(seed: int) -> Draw:
    chance = random.Random(seed)
    size = pick(chance, {3: 5, 5: 1})
    fault = draw_fault(chance, size)
    released = tuple(sorted(chance.sample(range(size), chance.randint(1, size - 1)))) if chance.random() < 0.15 else ()
    is_tuned, compactions = chance.random() < 0.5, pick(chance, {"never": 2, "before": 1, "throughout": 1})
    heavy = pick(chance, HEAVY_LIBRARIES)
    has_tls = chance.random() < 0.3
    has_password = has_tls and chance.random() < 0.7 and heavy not in LIBRARIES_WITHOUT_LOGIN
    libraries = ["go-3.7", *(pick(chance, LIBRARIES) for _ in range(4)), *([heavy] if heavy else [])]
    clients = tuple(draw_client(chance, number, library, size, fault.episodes[0].members[0]) for number, library in enumerate(libraries))
    return Draw(seed, fault, size, released, is_tuned, compactions, has_tls, has_password, clients, shares_host=chance.random() < 0.3)
