"""The log of an application in `sick-member`, and the figures that follow from it. Each line is one record:

    put START END KEY REVISION STATE    the value is START, and STATE is the key before the put
    get START END KEY REVISION STATE
    stream START END KEY REVISION STATE a read with RangeStream
    put|get|stream START END KEY failed ERROR
    watch NAME PREFIX REVISION          it must deliver every later revision
    event NAME TIME STATE
    ended NAME ERROR                    the watch has ended permanently
    flaw NAME empty-response|no-prev-kv a response that the watcher did not ask for, or an event that lacks what it asked for
    lost LEASE
    stored STATE                        an event of the store's whole history, which the benchmark reads itself

Times are nanoseconds of CLOCK_MONOTONIC. A STATE is KEY,VALUE,CREATE_REVISION,MOD_REVISION,VERSION.
A watch whose name ends in "quiet" and a number sees only rare events, and has not asked for progress notifications.
"""

import collections
import dataclasses
import math
import pathlib
import re


@dataclasses.dataclass(frozen=True)
class Request:
    kind: str
    start: float
    end: float
    key: str
    revision: int | None  # None: it failed


@dataclasses.dataclass
class Watch:
    prefix: str
    created: int
    is_quiet: bool
    arrivals: dict[int, list[float]] = dataclasses.field(default_factory=lambda: collections.defaultdict(list))

    def lag(self, put: Request, from_start: bool = False) -> float:
        """Infinite if the event is missing."""
        if put.revision is None or put.revision <= self.created or not put.key.startswith(self.prefix):
            return 0.0
        return self.arrivals.get(put.revision, [math.inf])[0] - (put.start if from_start else put.end)

    def wait_for_first_event(self, puts: list[Request]) -> float:
        """From the start of the first put that it should see. A failed put is repeated, and may have been applied."""
        starts = [put.start for put in puts if put.key.startswith(self.prefix)]
        if not starts:
            return 0.0
        return min((time for times in self.arrivals.values() for time in times if time >= starts[0]), default=math.inf) - starts[0]


@dataclasses.dataclass(frozen=True)
class Figures:
    """Times are seconds."""

    sent: collections.Counter[str]  # requests by kind
    failed: collections.Counter[str]
    last_failure: float | None  # from the fault to the start of the last failed put or plain read
    last_failed_stream: float | None  # the same for RangeStream
    watch_lag: float | None  # the longest from a put's response to its event
    quiet_watch_lag: float | None  # the same for quiet watches, which may stay on a sick member
    ended_watches: int
    silent_watches: int  # those that are open and have gaps
    gaps: int
    duplicates: int  # events that a watch delivered again, or from before its creation
    flaws: collections.Counter[str]
    lost_leases: int

    def failed_percent(self, kind: str) -> float | None:
        return 100 * self.failed[kind] / self.sent[kind] if self.sent[kind] else None


def stored_writes(stored: str, prefix: str, through: float = math.inf) -> list[tuple[str, str]]:
    """The key and value of each put under a prefix that the store applied, up to a revision."""
    states = (line.removeprefix("stored ").split(",") for line in stored.splitlines())
    return [(key, value) for key, value, _, revision, _ in states if value and key.startswith(prefix) and int(revision) <= through]


def repeated_writes(stored: str, prefix: str, through: float = math.inf) -> int:
    """Counts the puts under a prefix that the store applied again, up to a revision. Each put has a value of its own."""
    writes = stored_writes(stored, prefix, through)
    return len(writes) - len(set(writes))


class ClientLog:
    def __init__(self, text: str) -> None:
        self.requests: list[Request] = []
        self.watches: dict[str, Watch] = {}
        self.ended: set[str] = set()
        self.flaws: collections.Counter[str] = collections.Counter()
        self.lost_leases = 0
        for line in text.split("\n")[:-1]:  # The application may be writing the last one.
            match line.split():
                case ["put" | "get" | "stream" as kind, start, end, key, revision, *_]:
                    self.requests.append(Request(kind, int(start) / 1e9, int(end) / 1e9, key, None if revision == "failed" else int(revision)))
                case ["watch", name, prefix, revision]:
                    self.watches[name] = Watch(prefix, int(revision), bool(re.search(r"quiet\d+$", name)))
                case ["event", name, at, state]:
                    self.watches[name].arrivals[int(state.split(",")[3])].append(int(at) / 1e9)
                case ["ended", name, *_]:
                    self.ended.add(name)
                case ["flaw", _, flaw]:
                    self.flaws[flaw] += 1
                case ["lost", _]:
                    self.lost_leases += 1
                case _:
                    raise ValueError(f"not a record: {line}")
        self.requests.sort(key=lambda request: request.start)
        self.puts = [request for request in self.requests if request.kind == "put"]

    @classmethod
    def read(cls, file: pathlib.Path) -> "ClientLog":
        return cls(file.read_text())

    def revision_at(self, time: float) -> int:
        """The newest revision that a response had named by then."""
        return max((request.revision or 0 for request in self.puts if request.end < time), default=0)

    def works(self, start: float, end: float) -> bool:
        """Whether puts started in that time, no request of that time has failed, and every open watch but the quiet ones has their events."""
        requests = [request for request in self.requests if start <= request.start < end]
        puts = [request for request in requests if request.kind == "put"]
        return (bool(puts) and all(request.revision is not None for request in requests)
                and all(watch.lag(put) < math.inf for name, watch in self.watches.items() if name not in self.ended and not watch.is_quiet for put in puts))

    def figures(self, start: float, end: float, lag_from_start: bool = False) -> Figures:
        """For a fault that lasted from `start` to `end`, after the application has exited.

        A lag from the start of the put does not favour the system that responds later, or fails the put.
        The lag of a failed put ends with the next event."""
        during = [request for request in self.requests if start <= request.start < end]
        failed = [request for request in during if request.revision is None]
        gaps = [sum(watch.lag(put) == math.inf for put in self.puts) for name, watch in self.watches.items() if name not in self.ended]

        def longest_lag(is_quiet: bool) -> float | None:
            watches = [watch for watch in self.watches.values() if watch.is_quiet == is_quiet]
            puts = [request for request in during if request.kind == "put"]
            if is_quiet and lag_from_start:
                lags = [watch.wait_for_first_event(puts) for watch in watches]
            else:
                lags = [watch.lag(put, lag_from_start) if put.revision else watch.wait_for_first_event([put])
                        for watch in watches for put in puts if put.revision or lag_from_start]
            return max((max(lag, 0.0) for lag in lags if lag < math.inf), default=None)

        return Figures(
            sent=collections.Counter(request.kind for request in during),
            failed=collections.Counter(request.kind for request in failed),
            last_failure=max((request.start - start for request in failed if request.kind != "stream"), default=None),
            last_failed_stream=max((request.start - start for request in failed if request.kind == "stream"), default=None),
            watch_lag=longest_lag(False),
            quiet_watch_lag=longest_lag(True),
            ended_watches=len(self.ended),
            silent_watches=sum(map(bool, gaps)),
            gaps=sum(gaps),
            duplicates=sum(len(times) - (revision > watch.created) for watch in self.watches.values() for revision, times in watch.arrivals.items()),
            flaws=self.flaws,
            lost_leases=self.lost_leases)
