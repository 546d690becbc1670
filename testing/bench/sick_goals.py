"""The rows of `sick-member`'s table, and the goals for those of this build.

A target depends on the machine's speed. A bound is loose enough for a busy machine with two cores.
"""

import dataclasses
import math
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from client_log import Figures

GOAL_SECONDS = 30  # The goals for the share of failed requests assume a fault of this length.
HOLD_SECONDS = 7  # For this long, a cut-off member holds a RangeStream before it rejects it. The only retry can then pick it again.
HEADER = ("System", "Fault", "Client", "Failed puts, %", "Failed reads, %", "Failed RangeStreams, %", "Last failure, s", "Limit, s", "Watch lag, s",
          "Quiet watch lag, s", "Ended watches", "Gaps", "Duplicates", "Lost leases", "Terms", "Found, s", "Diagnosed, s")


@dataclasses.dataclass(frozen=True)
class Row:
    system: str
    fault: str
    client: str
    figures: Figures
    seconds: int
    limit: float  # two election timeouts plus 1 s
    terms: int
    found: float | None  # until the members had the finding, rounded up by at most 1 s
    diagnosed: float | None  # until `diagnose` had printed it
    recovered: float | None  # until the client was seen to work, which is first checked after `seconds`
    is_healthy: bool
    is_redirected: bool

    def cells(self) -> list[object]:
        seen = self.figures
        return [self.system, self.fault, self.client, *map(seen.failed_percent, ("put", "get", "stream")), seen.last_failure, self.limit, seen.watch_lag,
                seen.quiet_watch_lag, seen.ended_watches, seen.gaps, seen.duplicates, seen.lost_leases, self.terms, self.found, self.diagnosed]

    def failed_percent(self) -> float:
        return max(self.figures.failed_percent(kind) or 0 for kind in self.figures.sent)


class Goal(NamedTuple):
    subject: str
    value: float
    target: float
    bound: float


def row_goals(row: Row, rows: Sequence[Row]) -> Iterator[Goal]:
    seen, is_long = row.figures, row.seconds >= GOAL_SECONDS
    yield Goal("seconds until diagnose named the cause", row.diagnosed or 0, 30, 150)
    yield Goal("watch responses that etcd would not send", seen.flaws.total(), 0, 0)
    if row.is_healthy:
        yield Goal("% of failed requests in a healthy cluster", row.failed_percent(), 0, 10 if is_long else math.inf)
    if row.is_redirected:
        if is_long:
            yield Goal("% of failed requests", row.failed_percent(), 5, 20)
        # One late failure may come from the machine, so the bound is on the time until the client works.
        yield Goal("seconds until the last failed request", seen.last_failure or 0, row.limit, math.inf)
        yield Goal("seconds until the last failed RangeStream", seen.last_failed_stream or 0, row.limit + HOLD_SECONDS, math.inf)
        yield Goal("seconds until the client worked", row.recovered or 0, math.inf, row.seconds + 30)
        yield Goal("seconds of watch lag", seen.watch_lag or 0, 5, 30)
        yield Goal("ended or silent watches", seen.ended_watches + seen.silent_watches, 0, 0)
    for other in rows:
        if other.system in ("etcd", "release") and (other.fault, other.client) == (row.fault, row.client):
            yield Goal(f"points of failed requests above {other.system}", row.failed_percent() - other.failed_percent(), 5, 20 if is_long else math.inf)


def goals(rows: Sequence[Row]) -> Iterator[tuple[str, Goal]]:
    ours = [row for row in rows if row.system == "ours"]
    for row in ours:
        yield from ((f"{row.fault}, {row.client}", goal) for goal in row_goals(row, rows))
    # A pause of the machine can cost the leases of one fault. Patroni's lost lease is a demotion.
    for client in dict.fromkeys(row.client for row in ours if row.is_redirected or row.client.startswith("patroni")):
        lost = [row.figures.lost_leases > 0 for row in ours if row.client == client]
        yield client, Goal("faults that cost a lease", sum(lost), 0, max(1, len(lost) // 4))


def missed_targets(rows: Sequence[Row]) -> list[str]:
    return [f"{where}: {round(goal.value, 1):g} {goal.subject}; the target is {goal.target:g}" for where, goal in goals(rows) if goal.target < goal.value <= goal.bound]


def broken_bounds(rows: Sequence[Row]) -> list[str]:
    return [f"{where}: {round(goal.value, 1):g} {goal.subject}; the bound is {goal.bound:g}" for where, goal in goals(rows) if goal.value > goal.bound]
