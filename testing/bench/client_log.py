"""The log of an application in `sick-member`, and the figures that follow from it. Each line is one record:

    put START END KEY REVISION STATE    the value is START, and STATE is the key before the put
    get START END KEY REVISION STATE
    put|get START END KEY failed ERROR
    watch NAME PREFIX REVISION          it must deliver every later revision
    event NAME TIME STATE
    ended NAME ERROR                    the watch has ended permanently
    lost LEASE
    stored STATE                        an event of the store's whole history, which the benchmark reads itself

Times are nanoseconds of CLOCK_MONOTONIC. A STATE is KEY,VALUE,CREATE_REVISION,MOD_REVISION,VERSION.
"""

import collections
import dataclasses
import math
import pathlib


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
    arrivals: dict[int, list[float]] = dataclasses.field(default_factory=lambda: collections.defaultdict(list))

    def lag(self, put: Request) -> float:
        """Infinite if the event is missing."""
        if put.revision is None or put.revision <= self.created or not put.key.startswith(self.prefix):
            return 0
        return self.arrivals.get(put.revision, [math.inf])[0] - put.end


@dataclasses.dataclass(frozen=True)
class Figures:
    """Times are seconds."""

    failed_percent: dict[str, float]
    last_failure: float | None  # from the fault to the start of the last failed request
    watch_lag: float | None  # the longest from a put's response to its event
    ended_watches: int
    gaps: int
    duplicates: int
    lost_leases: int


class ClientLog:
    def __init__(self, text: str) -> None:
        self.requests: list[Request] = []
        self.watches: dict[str, Watch] = {}
        self.ended: set[str] = set()
        self.lost_leases = 0
        for line in text.split("\n")[:-1]:  # The application may be writing the last one.
            match line.split():
                case ["put" | "get" as kind, start, end, key, revision, *_]:
                    self.requests.append(Request(kind, int(start) / 1e9, int(end) / 1e9, key, None if revision == "failed" else int(revision)))
                case ["watch", name, prefix, revision]:
                    self.watches[name] = Watch(prefix, int(revision))
                case ["event", name, at, state]:
                    self.watches[name].arrivals[int(state.split(",")[3])].append(int(at) / 1e9)
                case ["ended", name, *_]:
                    self.ended.add(name)
                case ["lost", _]:
                    self.lost_leases += 1
                case _:
                    raise ValueError(f"not a record: {line}")
        self.requests.sort(key=lambda request: request.start)
        self.puts = [request for request in self.requests if request.kind == "put"]

    @classmethod
    def read(cls, file: pathlib.Path) -> "ClientLog":
        return cls(file.read_text())

    def works(self, start: float, end: float) -> bool:
        """Whether puts started in that time, no request of that time has failed, and every open watch has their events."""
        requests = [request for request in self.requests if start <= request.start < end]
        puts = [request for request in requests if request.kind == "put"]
        return (bool(puts) and all(request.revision is not None for request in requests)
                and all(watch.lag(put) < math.inf for name, watch in self.watches.items() if name not in self.ended for put in puts))

    def figures(self, start: float, end: float) -> Figures:
        """For a fault that lasted from `start` to `end`, after the application has exited."""
        during = [request for request in self.requests if start <= request.start < end]
        failed = [request for request in during if request.revision is None]
        sent = collections.Counter(request.kind for request in during)
        lags = [watch.lag(put) for watch in self.watches.values() for put in during if put.kind == "put" and put.revision]
        return Figures(
            failed_percent={kind: 100 * sum(request.kind == kind for request in failed) / count for kind, count in sent.items()},
            last_failure=failed[-1].start - start if failed else None,
            watch_lag=max((max(lag, 0) for lag in lags if lag < math.inf), default=None),
            ended_watches=len(self.ended),
            gaps=sum(watch.lag(put) == math.inf for name, watch in self.watches.items() if name not in self.ended for put in self.puts),
            duplicates=sum(len(times) - 1 for watch in self.watches.values() for times in watch.arrivals.values()),
            lost_leases=self.lost_leases)
