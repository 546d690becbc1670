"""Chooses the checks of .ci/run. Pure functions: they read neither Git nor the clock."""

from dataclasses import dataclass

from table import Check, Table, covers

# An optional check starts only if it should end by then. The five minutes that remain of the 70
# are for a last check that takes longer than its row says.
BUDGET_SECONDS = 65 * 60


@dataclass(frozen=True)
class Change:
    paths: tuple[str, ...]
    """One path, or the old and the new path of a renamed file."""
    lines: int


@dataclass(frozen=True)
class Choice:
    check: Check
    reason: str
    required: bool = False
    """Whether the check runs even if the budget is spent."""


def changed_lines(patterns: tuple[str, ...], changes: list[Change]) -> int:
    """A change without lines, such as a rename, counts as one."""
    return sum(max(change.lines, 1) for change in changes if any(covers(patterns, path) for path in change.paths))


def reason_for_all_core_checks(table: Table, changes: list[Change] | None) -> str:
    """Empty if the paths decide. `changes` is None if the base is unknown."""
    if changes is None:
        return "the base is unknown"
    known = tuple({pattern for check in table.checks for pattern in check.patterns})
    for path in (path for change in changes for path in change.paths):
        if covers(table.everything, path):
            return f"{path} changed"
        if not covers(known, path):
            return f"no check covers {path}"
    return ""


def by_paths(table: Table, changes: list[Change] | None, requested: list[Check]) -> list[Choice]:
    """The checks that a change calls for, those with the most changed lines first."""
    all_core = reason_for_all_core_checks(table, changes)
    lines = {check: changed_lines(check.patterns, changes or []) for check in table.checks}
    choices = []
    for check in sorted(table.checks, key=lambda check: -lines[check]):
        if check.when in ("setup", "every"):
            choices.append(Choice(check, "every run", required=True))
        elif check in requested:
            choices.append(Choice(check, "requested", required=True))
        elif lines[check]:
            unit = "line" if lines[check] == 1 else "lines"
            choices.append(Choice(check, f"{lines[check]} changed {unit}", required=check.when == "core"))
        elif check.when == "core" and all_core:
            choices.append(Choice(check, all_core, required=True))
    return choices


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
