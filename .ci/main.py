"""The commands behind .ci/run and .ci/nightly, whose headers describe the options."""

import argparse
import os
import sys
import time
from pathlib import Path

import history
import selection
from journal import Journal, Result
from runner import Runner
from selection import BUDGET_SECONDS, Changes, Choice
from table import Check, Table, UsageError, parse

ROOT = Path()


def main(command: str, arguments: list[str]) -> int:
    try:
        table = parse((ROOT / ".ci/checks").read_text(), (ROOT / ".ci/paths").read_text())
        options = parse_options(command, arguments, table)
        return run(table, options) if command == "run" else nightly(table, options)
    except UsageError as error:
        print(f".ci/{command}: {error}", file=sys.stderr)
        return 2
    except BrokenPipeError:  # as in `.ci/run --list | head`
        return 1


def parse_options(command: str, arguments: list[str], table: Table) -> argparse.Namespace:
    script = (ROOT / ".ci" / command).read_text()
    header = script[script.index("\n") + 1:script.index("\nset -")]
    parser = argparse.ArgumentParser(f".ci/{command}", usage="--help lists the options", add_help=False, allow_abbrev=False)
    parser.add_argument("-h", "--help", action="store_true")
    parser.add_argument("--only", action="append", default=[])
    parser.add_argument("--skip", action="append", default=[])
    parser.add_argument("--shard")
    parser.add_argument("--list", action="store_true")
    if command == "run":
        parser.add_argument("--base")
    else:
        parser.add_argument("--resume", action="store_true")
        parser.add_argument("--status", action="store_true")
    options = parser.parse_args(arguments)
    if options.help:
        print("\n".join(line[2:] for line in header.splitlines()))
        sys.exit(0)
    # A misspelled name must not pass as a run of no checks.
    for glob in options.only + options.skip:
        if not any(check.is_named_by([glob]) for check in table.checks):
            raise UsageError(f"no row of .ci/checks matches '{glob}'. .ci/nightly --list shows them all.")
    if options.shard is not None and not any(check.when == options.shard for check in table.checks):
        raise UsageError(f"no row of .ci/checks has '{options.shard}' in the column \"when\".")
    return options


def restrict(checks: list[Check], only: list[str], table: Table) -> list[Check]:
    """The checks that --only allows, in the order of the table, with those that they need."""
    named = [check for check in checks if check.is_named_by(only or ["*"])]
    if not named or (not only and all(check.when == "setup" for check in named)):
        raise UsageError("these options select no check. --list shows what runs, and .ci/checks when.")
    return [check for check in table.checks
            if check.when == "setup" or check in named or any(part.is_part_of(check) for part in named)]


def steps(checks: list[Check], skip: list[str]) -> list[tuple[Check, list[Check]]]:
    """Each check that has a process of its own, with the parts that run in it."""
    def runs_in(part: Check, check: Check) -> bool:
        return part.is_part_of(check) and not part.is_named_by(skip)
    return [(check, [part for part in checks if runs_in(part, check)])
            for check in checks if not any(runs_in(check, other) for other in checks)]


def read_changes(revision: str | None) -> Changes | None:
    try:
        changes = history.read_changes(ROOT, revision)
    except history.UnknownHistory as reason:
        print(f"The base is unknown ({reason}), so all core checks are selected.")
        return None
    if revision is None:
        print(f"Files changed in the {history.ALL_HOURS} hours before HEAD: {len(changes.all)}, "
              f"and in the last {history.RECENT_HOURS} of them: {len(changes.recent)}")
    else:
        print(f"Files changed since HEAD left {revision}: {len(changes.all)}")
    return changes


def export_seed(default: int) -> str:
    seed = os.environ["SEED"] = os.environ.get("SEED") or str(default)
    print(f"SEED={seed}")
    return seed


def choose(table: Table, options: argparse.Namespace) -> list[Choice]:
    """The candidates of this run, the most important first."""
    exact = [name for name in options.only if not set(name) & set("*?[")]
    requested = [check for check in table.checks if check.when == options.shard or check.is_named_by(exact)]
    for check in requested:
        if check.when == "nightly":
            raise UsageError(f"{check.name} is a nightly check. Run: .ci/nightly --only {check.name}")
    choices = selection.by_paths(table, read_changes(options.base), requested)
    if options.shard is None:
        choices = selection.with_rotation(table, choices, history.count_commits(ROOT))
    allowed = restrict([choice.check for choice in choices], options.only, table)
    return [choice for choice in choices if choice.check in allowed]


def why_left_out(choice: Choice) -> str:
    cause = "runs only in .ci/nightly" if choice.check.when == "nightly" else f"its {choice.check.seconds} s do not fit the budget"
    return f"{choice.reason}; {cause}"


def print_plan(table: Table, choices: list[Choice]) -> None:
    fit = selection.fitting(choices, BUDGET_SECONDS)
    print(f"\nSelected, {sum(choice.check.seconds for choice in fit)} s on a slow machine, with a budget of {BUDGET_SECONDS} s:")
    for choice in sorted(fit, key=lambda choice: table.checks.index(choice.check)):
        print(f"  {choice.check.name:<34} {choice.check.seconds:>5} s  {choice.reason}")
    if len(fit) < len(choices):
        print("\nLeft out. A faster machine runs those for which it has time:")
        for choice in (choice for choice in choices if choice not in fit):
            print(f"  {choice.check.name:<34} {why_left_out(choice)}")


def run(table: Table, options: argparse.Namespace) -> int:
    seed = export_seed(history.seed_of_commit(ROOT))
    choices = choose(table, options)
    by_check = {choice.check: choice for choice in choices}
    pending = [choice for choice in choices if not choice.check.is_named_by(options.skip)]
    print_plan(table, pending)
    if options.list:
        return 0
    with Runner(f"SEED={seed} .ci/run") as runner:
        for check, parts in steps([check for check in table.checks if check in by_check], options.skip):
            if check.is_named_by(options.skip):
                runner.record(check, "skipped")
                continue
            fit = {choice.check for choice in selection.fitting(pending, BUDGET_SECONDS - runner.elapsed())}
            for each in (each for each in [check, *parts] if each not in fit):
                runner.record(each, "left out", note=why_left_out(by_check[each]))
            if check in fit and not runner.run(check, [part for part in parts if part in fit]):
                return 1
            pending = [choice for choice in pending if choice.check not in [check, *parts]]
    return 0


def nightly(table: Table, options: argparse.Namespace) -> int:
    checks = [check for check in table.checks if check.when == "setup" or options.shard in (None, check.when)]
    checks = restrict(checks, options.only, table)
    journal = Journal(ROOT, table)
    if options.resume or options.status:
        outstanding = journal.outstanding([check for check in checks if not check.is_named_by(options.skip)])
        if options.status or not outstanding:
            return print_status(outstanding)
        checks = restrict([check for check in checks if check in outstanding], ["*"], table)
    seed = export_seed(int(time.time()))
    if options.list:
        for check in (check for check in checks if not check.is_named_by(options.skip)):
            print(f"{check.name:<34} {check.when:<8} {check.seconds:<5} {check.command}")
        return 0
    if not history.clean_commit(ROOT):
        print("This checkout is not a clean commit, so the results count neither for --resume nor for a release.")
    return run_nightly(steps(checks, options.skip), options.skip, seed, journal)


def print_status(outstanding: dict[Check, str]) -> int:
    for check, reason in outstanding.items():
        print(f"{check.name:<34} {reason}")
    print(f"Checks that have not passed on this code: {len(outstanding)}")
    return 1 if outstanding else 0


def is_still_clean() -> bool:
    if files := history.uncommitted(ROOT):
        print(f"These files changed during the check, so no later result of this run counts:\n{files}"
              "Make the check write only to ignored paths, restore the files, and continue with --resume.")
    return not files


def run_nightly(plan: list[tuple[Check, list[Check]]], skip: list[str], seed: str, journal: Journal) -> int:
    status = 0
    with Runner(f"SEED={seed} .ci/nightly") as runner:
        for check, parts in plan:
            if check.is_named_by(skip):
                runner.record(check, "skipped")
                continue
            began, commit = runner.elapsed(), history.clean_commit(ROOT)
            passed = runner.run(check, parts, is_still_clean if commit else lambda: True)
            status = status if passed else 1
            for each in [check, *parts]:
                journal.append(Result(each.name, "passed" if passed else "FAILED", str(runner.elapsed() - began), commit, seed, each.command))
    return status


if __name__ == "__main__":
    sys.exit(main(sys.argv[1], sys.argv[2:]))
