"""Records the raw inputs of a cluster's meters, with the injected causes, for TraceReplayTest.

A Java agent (TraceAgent) writes each member's events, and `Recorder.save` merges them into one gzipped text file. All members share the
machine's monotonic clock. The file has one section for each member, kind and peer, because similar lines compress well:

    @ MEMBER KIND [PEER]
    MILLISECONDS-SINCE-THE-PREVIOUS-LINE VALUE...

Durations are in milliseconds. "New" values count from the previous line. Events of the same millisecond happen in the order of the sections.

start    The member starts.
wake     The pause monitor wakes: how late, new run-queue delay, new throttled periods. Punctual wake-ups are recorded only every 200 ms.
up, down The link to the peer connects, or breaks.
tcp      TCP_INFO of that link: round trip, its variation, its minimum in microseconds, RTO, retransmissions, duplicates, 1 without a proxy.
lost     Segments of that link that are confirmed as lost.
resent   TCP_INFO of the connection that carries echoes to the peer: retransmissions, duplicates.
echo     An echo arrives: the time since its probe was sent, until the peer read the probe, and that the peer held it; 1 if the peer is
         settling; how far the peer's clock is ahead, rounded to 100 ms.
submit, persist   New batches are submitted to the WAL writer, or are on disk.
fsync    An fsync ends: its duration.
quorum   A quorum responds to the leader late: by how much.
host     In thousandths: throttled periods, CPU limit, steal time, and the CPU pressure of the cgroup and of the host. The last one
         shows the load that other processes put on the machine.
round    A tuning round: the leader's number or -1, term, timing epoch, heartbeat interval, election timeout, jitter, 1 if the member is
         settling, the wait for the consensus lane, new entries to apply, entries not yet applied.
report   The peer's telemetry arrives: the time since the request, and how many rounds the peer has run since it measured it.

The section "@ - mark" has text instead of values: "inject MEMBER CAUSE FINDING SIZE", "remove", and "end" once the findings have cleared.
"""

import bisect
import collections
import gzip
import pathlib
import time
import zipfile
from collections.abc import Iterator
from typing import NamedTuple

from servers import ROOT

CLASSES = ROOT / "testing/bench/target/classes"
KINDS = ("start", "wake", "up", "down", "tcp", "lost", "resent", "echo", "submit", "fsync", "persist", "quorum", "host", "round", "report")
KINDS_WITH_PEER = ("up", "down", "tcp", "lost", "resent", "echo", "report")
UPTIME_OF_ROUND = 7


class Event(NamedTuple):
    nanos: int
    kind: str
    values: list[int]


def millis(nanos: int) -> int:
    return (nanos + 500_000) // 1_000_000


def read_events(file: pathlib.Path) -> list[Event]:
    complete = file.read_text().rpartition("\n")[0]
    events = [Event(int(nanos), kind, list(map(int, values))) for nanos, kind, *values in map(str.split, complete.splitlines())]
    return sorted(events, key=lambda event: event.nanos)


class Merger:
    """Converts the members' events into the values of a trace."""

    def __init__(self, events: dict[str, list[Event]]) -> None:
        self.events = events
        self.rounds = {name: [event for event in own if event.kind == "round"] for name, own in events.items()}
        self.names = {rounds[0].values[0]: name for name, rounds in self.rounds.items()}
        self.arrivals = {(name, *event.values): event.nanos for name, own in events.items() for event in own if event.kind == "probe"}

    def lines(self, name: str) -> Iterator[tuple[str, str, int, list[int]]]:
        """The kind, peer, time and values of each line of a member."""
        totals: dict[str, int] = {}

        def new(counter: str, total: int) -> int:
            before, totals[counter] = totals.get(counter, 0), total
            return total - before

        first = self.rounds[name][0]
        own_id = first.values[0]
        yield "start", "", first.nanos - 1_000_000 * first.values[UPTIME_OF_ROUND], []
        for nanos, kind, raw in self.events[name]:
            peer = self.names[raw[0]] if kind in KINDS_WITH_PEER else ""
            match kind, raw[1:] if peer else raw:
                case "probe", _:
                    continue
                case "wake", [late, waited, throttled]:
                    values = [millis(late), new("waited", millis(waited)), new("throttled", throttled)]
                case "tcp", [round_trip, variation, minimum, rto, *counters]:
                    values = [millis(round_trip), millis(variation), minimum // 1000, millis(rto), *counters]
                case "echo", [sent, held, settling, clock]:
                    arrived = self.arrivals.get((peer, own_id, sent), sent)
                    values = [millis(nanos - sent), millis(arrived - sent), millis(held), settling, round(millis(clock + nanos - arrived - held), -2)]
                case "submit" | "persist", [sequence]:
                    values = [new(kind, sequence)]
                case "fsync" | "quorum", [duration]:
                    values = [millis(duration)]
                case "round", [_, leader, term, epoch, heartbeat, election, jitter, _, settling, queued, ready, applied]:
                    number = sorted(self.events).index(self.names[leader]) if leader else -1
                    timing = map(millis, (heartbeat, election, jitter))
                    values = [number, term, epoch, *timing, settling, millis(queued), new("ready", ready), ready - applied]
                case "report", [requested, uptime]:
                    values = [millis(nanos - requested), self.rounds_since(peer, uptime, nanos)]
                case _, unchanged:
                    values = unchanged
            yield kind, peer, nanos, values

    def rounds_since(self, name: str, uptime_millis: int, nanos: int) -> int:
        now = bisect.bisect(self.rounds[name], nanos, key=lambda event: event.nanos)
        return max(0, now - bisect.bisect(self.rounds[name], uptime_millis, key=lambda event: event.values[UPTIME_OF_ROUND]))


def merge(folder: pathlib.Path, description: str) -> str:
    merger = Merger({file.stem: read_events(file) for file in sorted(folder.glob("*.events"))})
    sections: dict[tuple[int, str], list[tuple[int, str]]] = collections.defaultdict(list)
    for name in merger.events:
        for kind, peer, nanos, values in merger.lines(name):
            sections[KINDS.index(kind), f"{name} {kind} {peer}"].append((millis(nanos), " ".join(map(str, values))))
    marks = (line.split(" ", 1) for line in (folder / "marks").read_text().splitlines())
    for marked_nanos, text in marks:
        sections[len(KINDS), "- mark"].append((millis(int(marked_nanos)), text))
    began = min(lines[0][0] for lines in sections.values())
    out = [f"# {description}"]
    for (_, heading), lines in sorted(sections.items()):
        out.append(f"@ {heading}".strip())
        previous = began
        for at, text in lines:
            out.append(f"{at - previous} {text}".strip())
            previous = at
    return "\n".join(out) + "\n"


class Recorder:
    """Records one cluster into a new folder."""

    def __init__(self, folder: pathlib.Path) -> None:
        classes = list(CLASSES.glob("io/coxswain/bench/Trace*.class"))
        if not classes:
            raise SystemExit("--record needs the classes of testing/bench, which are not built. Run ./mvnw -DskipTests package first.")
        self.folder = folder
        folder.mkdir()
        (folder / "marks").touch()
        with zipfile.ZipFile(folder / "agent.jar", "w") as jar:
            jar.writestr("META-INF/MANIFEST.MF", "Premain-Class: io.coxswain.bench.TraceAgent\n")
            for file in classes:
                jar.write(file, file.relative_to(CLASSES))

    def java_option(self, member: str) -> str:
        return f"-javaagent:{self.folder}/agent.jar={self.folder}/{member}.events"

    def mark(self, text: str) -> None:
        with open(self.folder / "marks", "a") as marks:
            print(time.monotonic_ns(), text, file=marks)

    def save(self, description: str) -> pathlib.Path:
        """Call it after the members have stopped."""
        trace = self.folder.with_suffix(".trace.gz")
        trace.write_bytes(gzip.compress(merge(self.folder, description).encode(), mtime=0))
        return trace
