"""Draws a run of `tuning` as an SVG with three panels over one time axis."""

import dataclasses
import html
import math
from typing import TypedDict

# Pairs of the seconds since the recording began and a value in milliseconds.
Series = list[tuple[float, float]]

WIDTH, HEIGHT = 760, 492
LEFT, RIGHT = 62, 740
# The chart has a background of its own, because a page's theme need not match the reader's color scheme.
STYLE = """
svg { font: 13px sans-serif }
.paper { fill: #fff } text { fill: #1c2733 } .note { fill: #475569; font-size: 12px } .grid { stroke: #dde3ea } .freeze { fill: #e8ecf1 }
path { fill: none; stroke-width: 2; stroke-linejoin: round }
path.ours { stroke: #1d64b0 } text.ours { fill: #1d64b0 } path.etcd { stroke: #b86e00 } text.etcd { fill: #9c5d00 }
path.added { stroke: #64748b; stroke-dasharray: 4 3; stroke-width: 1.5 } path.grid { stroke-width: 1 }
/* Side by side, so that neither stall hides the other. */ path.etcd.stalls { transform: translateX(-4px) }
.title, text.ours, text.etcd { font-weight: bold } .end { text-anchor: end } .middle { text-anchor: middle }
@media (prefers-color-scheme: dark) {
  .paper { fill: #0d1117 } text { fill: #e6edf3 } .note { fill: #9fb0c3 } .grid { stroke: #2a323d } .freeze { fill: #222a35 }
  path.ours { stroke: #6cb2ff } text.ours { fill: #6cb2ff } path.etcd { stroke: #f0a93b } text.etcd { fill: #f0a93b }
  path.added { stroke: #9fb0c3 }
}
"""


class Run(TypedDict):
    """What `tuning` measures. The dictionaries have the keys "etcd" and "ours"."""

    seconds: float
    added: Series
    measured: Series
    election: dict[str, Series]
    # Each gap between two acknowledged writes, by its start.
    gaps: dict[str, Series]
    # The start and the length of each freeze of the leaders, in seconds.
    freezes: list[tuple[float, float]]


def stall(gaps: Series, freeze: tuple[float, float]) -> float:
    """The longest gap that overlaps a freeze."""
    start, length = freeze
    return max(millis for at, millis in gaps if at < start + length and at + millis / 1000 > start)


def text(x: float, y: float, classes: str, content: str) -> str:
    return f'<text x="{x:.0f}" y="{y:.0f}" class="{classes}">{html.escape(content)}</text>'


def round_above(value: float) -> float:
    """A round number that leaves some room above the value, and whose half is round too."""
    unit = 10.0 ** math.floor(math.log10(value))
    return next(unit * factor for factor in (1.2, 1.6, 2, 2.4, 3, 4, 5, 6, 8, 10, 12) if unit * factor >= 1.1 * value)


@dataclasses.dataclass
class Panel:
    run: Run
    top: int
    height: int
    top_millis: float

    def x(self, seconds: float) -> float:
        return LEFT + (RIGHT - LEFT) * min(seconds / self.run["seconds"], 1)

    def y(self, millis: float) -> float:
        return self.top + self.height * (1 - millis / self.top_millis)

    def frame(self, title: str) -> list[str]:
        parts = [text(LEFT, self.top - 9, "title", title)]
        for start, length in self.run["freezes"]:
            width = self.x(start + length) - self.x(start)
            parts.append(f'<rect x="{self.x(start):.1f}" y="{self.top}" width="{width:.1f}" height="{self.height}" class="freeze"/>')
        for millis in (0, self.top_millis / 2, self.top_millis):
            parts.append(f'<path d="M{LEFT} {self.y(millis):.0f}H{RIGHT}" class="grid"/>')
            parts.append(text(LEFT - 8, self.y(millis) + 4, "note end", f"{millis:.0f}"))
        return parts

    def steps(self, series: Series, style: str) -> str:
        """Each value holds until the next."""
        path, height = f"M{LEFT} {self.y(series[0][1]):.0f}", round(self.y(series[0][1]))
        for seconds, millis in series:
            if round(self.y(millis)) != height:
                height = round(self.y(millis))
                path += f"H{self.x(seconds):.1f}V{height}"
        return f'<path d="{path}H{RIGHT}" class="{style}"/>'


def longest_each_second(gaps: Series) -> Series:
    longest: dict[float, float] = {}
    for at, millis in gaps:
        longest[math.floor(at)] = max(millis, longest.get(math.floor(at), 0))
    return [(second, longest.get(second, 0)) for second in range(math.ceil(gaps[-1][0]))]


def panel(run: Run, top: int, height: int, *series: Series) -> Panel:
    return Panel(run, top, height, round_above(max(millis for one in series for _, millis in one)))


def legend() -> list[str]:
    parts = []
    for x, style, label in ((LEFT, "ours", "Coxswain"), (190, "etcd", "etcd, default timeouts"), (400, "added", "added delay")):
        parts += [f'<path d="M{x} 20h22" class="{style}"/>', text(x + 28, 24, style, label)]
    return [*parts, '<rect x="545" y="12" width="12" height="16" class="freeze"/>', text(563, 24, "", "both leaders are frozen")]


def svg(run: Run) -> str:
    trips = panel(run, 64, 70, run["added"], run["measured"])
    timeouts = panel(run, 174, 100, *run["election"].values())
    stalls = panel(run, 314, 140, *run["gaps"].values())
    parts = [*legend(), *trips.frame("Round trip between members, ms")]
    parts += [trips.steps(run["added"], "added"), trips.steps(run["measured"], "ours")]
    parts += timeouts.frame("Election timeout, ms") + stalls.frame("Time without writes, ms")
    for system, align, offset in (("etcd", "end", -10), ("ours", "", 18)):
        parts += [timeouts.steps(run["election"][system], system), stalls.steps(longest_each_second(run["gaps"][system]), f"{system} stalls")]
        for freeze in run["freezes"]:
            millis = stall(run["gaps"][system], freeze)
            parts.append(text(stalls.x(freeze[0]) + offset, stalls.y(millis) + 4, f"{system} {align}", f"{millis:.0f}"))
    parts += [text(stalls.x(60 * minute), 474, "note middle", f"{minute} min") for minute in range(int(run["seconds"]) // 60 + 1)]
    body = "\n".join(parts)
    return (
        f'<svg xmlns="http://www.w3.org/2000/svg" width="{WIDTH}" height="{HEIGHT}" viewBox="0 0 {WIDTH} {HEIGHT}">\n'
        "<title>Round trip, election timeout and time without writes, for Coxswain and etcd</title>\n"
        f'<style>{STYLE}</style>\n<rect width="{WIDTH}" height="{HEIGHT}" rx="6" class="paper"/>\n{body}\n</svg>\n'
    )
