"""Chooses the checks of .ci/run. Pure functions: they read neither Git nor the clock."""

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass
from functools import cache
from itertools import zip_longest
from math import sqrt

from table import Check, Table, covers

# An optional check starts only if it should end by then. The five minutes that remain of the 70
# are for a last check that takes longer than its row says.
BUDGET_SECONDS = 65 * 60


@dataclass(frozen=True)
class Change:
    paths: tuple[str, ...]
    """One path, or the old and the new path of a renamed file."""
    lines: int

    def is_in(self, patterns: tuple[str, ...]) -> bool:
        return any(covers(patterns, path) for path in self.paths)


@dataclass(frozen=True)
class Changes:
    all: Sequence[Change]
    """These select checks."""
    recent: Sequence[Change]
    """The latest of them, which decide the order first."""
    files: Sequence[str]
    """Every file of the checkout."""


@dataclass(frozen=True)
class Choice:
    check: Check
    reason: str
    required: bool = False
    """Whether the check runs even if the budget is spent."""


def changed_lines(patterns: tuple[str, ...], changes: Sequence[Change]) -> int:
    """A change without lines, such as a rename, counts as one."""
    return sum(max(change.lines, 1) for change in changes if change.is_in(patterns))


def nearness(table: Table, changes: Sequence[Change], files: Sequence[str]) -> dict[Check, float]:
    """Each changed file divides its weight among the checks that cover it, in favor of narrow patterns.

    A check with a pattern of 5 files gets 100 times the share of one with a pattern of 500. The weight is
    the square root of the changed lines, so that one generated file does not outweigh all others. A check's
    sum is divided by the square root of the files that it covers, or the broadest would win every large change.
    """
    @cache
    def size(patterns: tuple[str, ...]) -> int:
        return max(sum(covers(patterns, file) for file in files), 1)

    patterns = {pattern for check in table.checks for pattern in check.patterns}
    result: dict[Check, float] = defaultdict(float)
    for change in changes:
        matching = {pattern for pattern in patterns if change.is_in((pattern,))}
        shares = {check: 1 / min(size((pattern,)) for pattern in own)
                  for check in table.checks if (own := matching.intersection(check.patterns))}
        for check, share in shares.items():
            result[check] += sqrt(max(change.lines, 1)) * share / sum(shares.values()) / sqrt(size(check.patterns))
    return result


def reason_for_doubt(table: Table, changes: Changes | None) -> str:
    """Why the paths cannot tell what a change affects; empty if they can. `changes` is None if the base is unknown."""
    if changes is None:
        return "the base is unknown"
    known = tuple({pattern for check in table.checks for pattern in check.patterns})
    for path in (path for change in changes.all for path in change.paths):
        if covers(table.everything, path):
            return f"{path} changed"
        if not covers(known, path):
            return f"no check covers {path}"
    return ""


def by_paths(table: Table, changes: Changes | None, requested: list[Check]) -> list[Choice]:
    """The checks that a change calls for, the nearest first. Of equally near ones, the shorter comes first."""
    doubt = reason_for_doubt(table, changes)
    changes = changes or Changes([], [], [])
    recent, overall = (nearness(table, each, changes.files) for each in (changes.recent, changes.all))
    choices = []
    for check in sorted(table.checks, key=lambda check: (-recent[check], -overall[check], check.seconds)):
        lines = changed_lines(check.patterns, changes.all)
        if check.when in ("setup", "every"):
            choices.append(Choice(check, "every run", required=True))
        elif check in requested:
            choices.append(Choice(check, "requested", required=True))
        elif lines:
            unit = "line" if lines == 1 else "lines"
            choices.append(Choice(check, f"{lines} changed {unit}", required=check.when == "core"))
        elif doubt and (check.when == "core" or table.is_part(check)):
            choices.append(Choice(check, doubt, required=check.when == "core"))
    return taking_turns(table, choices)


def taking_turns(table: Table, choices: list[Choice]) -> list[Choice]:
    """Alternates between the optional parts and the other optional checks.

    The parts are the integration tests of whole programs. By nearness alone, a large change would run none of them.
    """
    optional = [choice for choice in choices if choice.check.shard and not choice.required]
    parts = [choice for choice in optional if table.is_part(choice.check)]
    others = [choice for choice in optional if choice not in parts]
    turns = [choice for pair in zip_longest(others, parts) for choice in pair if choice]
    return turns + [choice for choice in choices if choice not in optional]


def with_rotation(table: Table, choices: list[Choice], commits: int) -> list[Choice]:
    """Fills the rest of the budget, starting at the shard that the number of commits points to."""
    shards = max(check.shard for check in table.checks)
    chosen = {choice.check for choice in choices}
    others = [check for check in table.checks if check.shard and check not in chosen]
    others.sort(key=lambda check: (check.shard - 1 - commits) % shards)
    rotation = [Choice(check, "rotation") for check in others]
    return choices + [choice for choice in fitting(choices + rotation, BUDGET_SECONDS) if choice in rotation]


def fitting(choices: list[Choice], seconds: float) -> list[Choice]:
    """The required checks, and of the others in their order each one for which time remains."""
    seconds -= sum(choice.check.seconds for choice in choices if choice.required)
    fit = []
    for choice in choices:
        if choice.required:
            fit.append(choice)
        elif choice.check.shard and choice.check.seconds <= seconds:
            fit.append(choice)
            seconds -= choice.check.seconds
    return fit
