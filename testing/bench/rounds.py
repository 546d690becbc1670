"""Rounds of a benchmark on two systems, and their medians, spreads and ratios."""

import argparse
import os
import pathlib
import statistics
from collections.abc import Callable, Iterable, Mapping, Sequence

System = str | pathlib.Path
Figures = Mapping[str, float]


def parse(arguments: argparse.ArgumentParser, rounds: int | None, memory: int = 768) -> argparse.Namespace:
    """Adds the common options, and applies the memory limit to every member that is started later."""
    if rounds:
        arguments.add_argument("--rounds", type=int, default=rounds, help="default: %(default)s")
    arguments.add_argument("--against", type=pathlib.Path, metavar="LAUNCHER", help="a program to run in the place of etcd")
    arguments.add_argument("--memory", type=int, default=memory, metavar="MIB", help="the limit that Coxswain plans for; default: %(default)s")
    options = arguments.parse_args()
    options.against = options.against.resolve() if options.against else "etcd"
    if lacks_aot_cache(options.against):
        arguments.error(f"{options.against} has no AOT cache, so its JIT compiles at other times and the figures would not compare."
                        " Check out its commit, and run ./mvnw -DskipTests package there.")
    os.environ["COXSWAIN_STORE_MEMORY_MIB"] = str(options.memory)
    return options


def lacks_aot_cache(system: System) -> bool:
    """Whether it is the launcher of a Coxswain package without a cache, such as the releases that the upgrade tests build."""
    lib = pathlib.Path(system).parent.parent / "lib"
    return any(lib.glob("coxswain-store-server-*.jar")) and not (lib / "coxswain-store.aot").exists()


def alternate(other: System, rounds: int, measure: Callable[[System], Figures]) -> tuple[list[Figures], list[Figures]]:
    """The other system's rounds and ours. The systems take turns to go first."""
    results: dict[System, list[Figures]] = {other: [], "ours": []}
    for turn in range(rounds):
        for system in reversed(results) if turn % 2 else results:
            results[system].append(measure(system))
    return results[other], results["ours"]


def spread(values: Iterable[float]) -> str:
    """The median, followed by the lowest and the highest value."""
    ordered = sorted(values)
    median = statistics.median(ordered)
    form = ".0f" if median >= 100 else ".1f" if median >= 10 else ".2f"
    return f"{median:{form}}" + (f" ({ordered[0]:{form}} to {ordered[-1]:{form}})" if len(ordered) > 1 else "")


def ratio(theirs: Sequence[Figures], ours: Sequence[Figures], name: str) -> str:
    """Our figure divided by theirs, within each round."""
    ratios = [b[name] / a[name] for a, b in zip(theirs, ours, strict=True) if a.get(name) and name in b]
    return f"**{spread(ratios)}**" if ratios else "-"


def print_header(other: System) -> None:
    print(f"\n| median (lowest to highest) | {other} | ours | ratio |\n|---|---|---|---|")


def print_rows(theirs: Sequence[Figures], ours: Sequence[Figures]) -> None:
    for name in {**ours[0], **theirs[0]}:
        sides = ([figures[name] for figures in side if name in figures] for side in (theirs, ours))
        cells = " | ".join(spread(values) if values else "-" for values in sides)
        print(f"| {name} | {cells} | {ratio(theirs, ours, name)} |", flush=True)
