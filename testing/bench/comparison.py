"""Decides whether this build lost a draw against etcd or the last release. Less is better in every measure."""

import collections
import dataclasses
import math
from collections.abc import Callable, Mapping, Sequence
from typing import NamedTuple

from client_log import Figures
from draw import Draw

OURS, ETCD, RELEASE = "ours", "etcd", "release"
SYSTEMS = (ETCD, RELEASE, OURS)
RUNS_MAX, RUNS_FOR_A_LOSS = 3, 2
STANDARD_ERRORS = 3
LAG_FACTOR, LAG_MARGIN_SECONDS = 1.5, 4
LEASE_LOTTERY_SECONDS = 6  # The leases last 10 s, and are renewed after a third of that.
REQUESTS = {"put": "failed puts", "get": "failed reads", "stream": "failed RangeStream reads"}
WATCH_LAG, QUIET_WATCH_LAG = "watch lag, s", "lag of quiet watches without progress, s"
DEAD_WATCHES, EARLY_REPEATS = "ended or silent watches", "writes repeated during the fault"
REPEATS, UNANSWERED = "repeated writes", "writes applied without a response"
LOST_LEASES, ALL_CLIENTS = "lost leases", "all clients"


class Value(NamedTuple):
    amount: float
    out_of: int = 0  # the number of requests, if the amount counts failed ones

    def __str__(self) -> str:
        return f"{round(self.amount, 1):g}" + (f" of {self.out_of}" if self.out_of else "")


Outcome = Mapping[str, Mapping[str, Value]]  # by client and measure
Run = Mapping[str, Outcome]  # by system


@dataclasses.dataclass(frozen=True, order=True)
class Deficit:
    """A measure in which a client did worse on this build."""

    client: str
    measure: str
    against: str


def is_limited(draw: Draw, kind: str, strength_max: int) -> bool:
    return draw.fault.kind == kind and (draw.fault.strength or 0) <= strength_max


def depends_on_victims(draw: Draw, name: str) -> bool:
    """Whether the fault afflicts a quorum, or all endpoints of the client."""
    victims = set(draw.fault.episodes[0].members)
    return len(victims) > draw.size // 2 or any(client.name == name and set(client.members) <= victims for client in draw.clients)


# The reason for each intended loss, and the deficits that it covers.
INTENDED: dict[str, Callable[[Draw, Deficit], bool]] = {
    "a quiet watcher that did not ask for progress may stay on a sick member, as on etcd":
        lambda _, deficit: deficit.measure == QUIET_WATCH_LAG and deficit.against == RELEASE,
    "a young JVM needs several times etcd's CPU for these clients":
        lambda draw, deficit: is_limited(draw, "cpu-quota", 5) and deficit.against == ETCD,
    "with TLS and a password, the clients that cannot leave a JVM need more CPU than it has":
        lambda draw, deficit: (is_limited(draw, "cpu-quota", 10) and draw.has_tls and draw.has_password
                               and depends_on_victims(draw, deficit.client) and deficit.against == ETCD),
    "the writes alone fill this link, and health reports and probes take a part of it":
        lambda draw, deficit: is_limited(draw, "thin-link", 256) and depends_on_victims(draw, deficit.client) and deficit.against == ETCD,
    "members of the last release keep its losses against etcd":
        lambda draw, deficit: bool(draw.released) and deficit.against == ETCD,
}


def measures(figures: Figures, repeated_writes: int, repeated_during_fault: int, unanswered_writes: int) -> dict[str, Value]:
    """The writes that are repeated during the fault are all that a client sees if the member never recovers."""
    return {
        **{REQUESTS[kind]: Value(figures.failed[kind], count) for kind, count in figures.sent.items()},
        WATCH_LAG: Value(figures.watch_lag or 0),
        QUIET_WATCH_LAG: Value(figures.quiet_watch_lag or 0),
        DEAD_WATCHES: Value(figures.ended_watches + figures.silent_watches),
        "repeated events": Value(figures.duplicates),
        "empty watch responses": Value(figures.flaws["empty-response"]),
        "events without prev_kv": Value(figures.flaws["no-prev-kv"]),
        LOST_LEASES: Value(figures.lost_leases),
        REPEATS: Value(repeated_writes),
        UNANSWERED: Value(unanswered_writes),
        EARLY_REPEATS: Value(repeated_during_fault),
    }


def lost_leases(outcome: Outcome) -> float:
    return sum(values[LOST_LEASES].amount for client, values in outcome.items() if client != ALL_CLIENTS)


def with_total(outcome: Outcome) -> Outcome:
    """A fault that costs leases in every run may take those of other clients each time."""
    return {**outcome, ALL_CLIENTS: {LOST_LEASES: Value(lost_leases(outcome))}}


def is_worse(measure: str, ours: Value, other: Value) -> bool:
    """Whether the difference is more than chance. Shares get a two-proportion z-test. Lags and counts come in bursts, so they get a factor."""
    if ours.out_of and other.out_of:
        pooled = (ours.amount + other.amount) / (ours.out_of + other.out_of)
        standard_error = math.sqrt(pooled * (1 - pooled) * (1 / ours.out_of + 1 / other.out_of))
        return ours.amount / ours.out_of - other.amount / other.out_of > STANDARD_ERRORS * standard_error
    if measure in (WATCH_LAG, QUIET_WATCH_LAG):
        return ours.amount > LAG_FACTOR * other.amount + LAG_MARGIN_SECONDS
    # On any system, the write that is under way when a disk hangs is applied without a response.
    return ours.amount > 2 * other.amount + (1 if measure == EARLY_REPEATS else 0)


def is_comparable(measure: str, ours: Mapping[str, Value], other: Mapping[str, Value]) -> bool:
    """A watch that has died shows no lag, and is worse than a late one."""
    if measure in (WATCH_LAG, QUIET_WATCH_LAG) and other.get(DEAD_WATCHES, Value(0)) > ours.get(DEAD_WATCHES, Value(0)):
        return False
    # Whether a client repeats a write that timed out is its own choice: Node's circuit breaker can prevent it.
    if measure == REPEATS and UNANSWERED in other and ours[UNANSWERED] <= other[UNANSWERED]:
        return False
    return measure in other and measure != UNANSWERED


def deficits(run: Run) -> set[Deficit]:
    found = {Deficit(client, measure, system)
             for system in run.keys() - {OURS} for client, values in run[OURS].items() for measure, value in values.items()
             if is_comparable(measure, values, run[system][client]) and is_worse(measure, value, run[system][client][measure])}
    # Where both systems lose leases, it is chance whose they are.
    return {deficit for deficit in found if deficit.measure != LOST_LEASES or lost_leases(run[OURS]) > lost_leases(run[deficit.against])}


def intention(draw: Draw, deficit: Deficit) -> str | None:
    return next((reason for reason, covers in INTENDED.items() if covers(draw, deficit)), None)


def is_left_to_chance(draw: Draw, deficit: Deficit) -> bool:
    """On any system, a lease outlasts a long pause of its member only if it was renewed just before."""
    return deficit.measure == LOST_LEASES and draw.fault.kind == "pause" and draw.fault.episodes[0].seconds >= LEASE_LOTTERY_SECONDS


def unintended(draw: Draw, runs: Sequence[Run]) -> collections.Counter[Deficit]:
    """The number of runs in which each deficit appeared."""
    return collections.Counter(deficit for run in runs for deficit in deficits(run) if not intention(draw, deficit) and not is_left_to_chance(draw, deficit))


def losses(draw: Draw, runs: Sequence[Run]) -> list[Deficit]:
    return sorted(deficit for deficit, count in unintended(draw, runs).items() if count >= RUNS_FOR_A_LOSS)


def next_systems(draw: Draw, runs: Sequence[Run]) -> list[str]:
    """The systems of the next run, or none once the draw is decided."""
    if not runs:
        return list(SYSTEMS)
    rivals = {deficit.against for deficit in unintended(draw, runs)}
    if not rivals or len(runs) == RUNS_MAX or losses(draw, runs):
        return []
    return [*sorted(rivals), OURS]
