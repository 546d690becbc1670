"""Reads the timeouts of Coxswain members, and waits for them to change."""

import contextlib
import time
from collections.abc import Callable, Iterable
from typing import Any, NamedTuple

from servers import Member

POLL_SECONDS = 2
Json = dict[str, Any]


class Timeouts(NamedTuple):
    heartbeat_millis: int
    election_millis: int

    @classmethod
    def of(cls, described: Json) -> "Timeouts":
        current = described["timing"]["current"]
        return cls(int(current["heartbeat_nanos"]) // 1_000_000, int(current["election_nanos"]) // 1_000_000)

    def __str__(self) -> str:
        return f"{self.heartbeat_millis}/{self.election_millis}"


def describe(members: Iterable[Member]) -> Json:
    """The state of the first member that responds, since one may be frozen or restarting. Empty if none responds."""
    for member in members:
        with contextlib.suppress(OSError):
            described = dict(member.call("/coxswain.admin.v1.Admin/Describe", {}, seconds=0.5))
            if "timing" in described:
                return described
    return {}


def await_timeouts(read: Callable[[], Json], wanted: Callable[[Timeouts], bool], seconds_max: float) -> tuple[Timeouts, float]:
    """Returns the first timeouts that are wanted, and the seconds until then."""
    began, last = time.monotonic(), None
    while (seconds := time.monotonic() - began) < seconds_max:
        if described := read():
            last = Timeouts.of(described)
            if wanted(last):
                return last, seconds
        time.sleep(POLL_SECONDS)
    raise TimeoutError(f"the timeouts are {last or 'unknown'} after {seconds_max:.0f} s")
