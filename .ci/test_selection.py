"""Tests the selection with a small table, and with the project's own."""

import subprocess
import unittest
from pathlib import Path

from selection import (
    BUDGET_SECONDS,
    Change,
    Changes,
    Choice,
    by_paths,
    fitting,
    with_rotation,
)
from table import Table, UsageError, covers, parse

HERE = Path(__file__).parent
PROJECT = parse((HERE / "checks").read_text(), (HERE / "paths").read_text())
FILES = subprocess.check_output(["git", "ls-files"], cwd=HERE.parent, text=True).splitlines()
SMALL = parse(f"""
verify  every    {BUDGET_SECONDS - 250}  docs  true
core    core     50   both  true
a       1        100  a     X=1 bin/a --flag some/argument
b       2        100  b     bin/run BTest
c       3        100  c     true
long    nightly  1    a     true
""", """
everything pom.xml
docs       *.md
a          src/a
b          src/b
c          src/{c,d}
both       @a
both       @b
""")


def names(choices: list[Choice]) -> list[str]:
    return [choice.check.name for choice in choices]


def select(table: Table, *paths: str) -> list[Choice]:
    return select_changes(table, *(Change((path,), 10) for path in paths))


def select_changes(table: Table, *changes: Change) -> list[Choice]:
    return by_paths(table, Changes(changes, changes, FILES if table is PROJECT else []), [])


def optional(choices: list[Choice]) -> list[str]:
    return names([choice for choice in choices if not choice.required])


class TableTest(unittest.TestCase):
    def test_a_pattern_matches_whole_names(self) -> None:
        self.assertTrue(covers(("src/a",), "src/a/deep/File.java"))
        self.assertTrue(covers(("src/*/wal",), "src/x/y/wal/File.java"))
        self.assertFalse(covers(("src/a",), "src/ab/File.java"))

    def test_a_check_covers_its_script_and_test_class(self) -> None:
        self.assertEqual(SMALL.checks[2].patterns, ("src/a", "bin/a"))
        self.assertEqual(SMALL.checks[3].patterns, ("src/b", "bin/run", "*/BTest.java"))

    def test_a_part_covers_its_integration_tests(self) -> None:
        part = parse("full/a 1 10 - io/a/**/*IT.java,io/b/OneIT.java", "everything pom.xml").checks[0]
        self.assertEqual(part.patterns, ("*/io/a/*IT.java", "*/io/b/OneIT.java"))

    def test_mistakes_are_named(self) -> None:
        with self.assertRaisesRegex(UsageError, "group 'typo'"):
            parse("a 1 10 typo true", "everything pom.xml")
        with self.assertRaisesRegex(UsageError, "five columns"):
            parse("a 1 10 bin/a", "everything pom.xml")


class SelectionTest(unittest.TestCase):
    def test_the_most_changed_lines_come_first(self) -> None:
        choices = select_changes(SMALL, Change(("src/a/1",), 5), Change(("src/b/1",), 6), Change(("src/c/1",), 4), Change(("src/d/1",), 4))
        self.assertEqual(optional(choices), ["c", "b", "a", "long"])
        self.assertEqual(optional(fitting(choices, BUDGET_SECONDS)), ["c", "b"])

    def test_a_narrow_pattern_is_nearer_than_a_broad_one_even_in_a_large_change(self) -> None:
        table = parse("broad 1 10 all true\nnarrow 1 20 one true", "everything pom.xml\nall src\none src/0")
        files = [f"src/{number}" for number in range(100)]
        changes = [Change((file,), 10) for file in files[:5]]
        self.assertEqual(names(by_paths(table, Changes(changes, changes, files), [])), ["narrow", "broad"])

    def test_earlier_changes_select_checks_and_come_after_the_recent_ones(self) -> None:
        recent = [Change(("src/c/1",), 1)]
        choices = by_paths(SMALL, Changes([*recent, Change(("src/b/1",), 1000)], recent, []), [])
        self.assertEqual(names(fitting(choices, BUDGET_SECONDS)), ["c", "b", "core", "verify"])

    def test_parts_and_other_checks_take_turns(self) -> None:
        table = parse("full every 0 - true\nfull/x 1 3 a X\nfull/y 1 4 a Y\nm 1 1 a true\nn 1 2 a true", "everything pom.xml\na a")
        self.assertEqual(optional(select(table, "a/file")), ["m", "full/x", "n", "full/y"])
        self.assertEqual(optional(select(table, "pom.xml")), ["full/x", "full/y"])

    def test_the_clock_drops_the_least_important_and_never_a_required_check(self) -> None:
        choices = select(SMALL, "src/a/1", "src/b/1", "src/b/2")
        self.assertEqual(names(fitting(choices, BUDGET_SECONDS - 1)), ["b", "core", "verify"])
        self.assertEqual(names(fitting(choices, -1)), ["core", "verify"])

    def test_a_nightly_check_never_fits(self) -> None:
        self.assertNotIn("long", names(fitting(select(SMALL, "src/a/1"), 10 * BUDGET_SECONDS)))

    def test_a_rename_without_changed_lines_selects_both_sides(self) -> None:
        self.assertEqual(set(names(select_changes(SMALL, Change(("src/b/1", "src/c/1"), 0)))), {"core", "b", "c", "verify"})

    def test_doubt_selects_all_core_checks(self) -> None:
        for choices in by_paths(SMALL, None, []), select(SMALL, "pom.xml"), select(SMALL, "new/file"):
            self.assertEqual(names(choices), ["core", "verify"])
        self.assertEqual(names(select(SMALL, "README.md")), ["verify"])

    def test_the_number_of_commits_changes_only_the_rotation(self) -> None:
        choices = select(SMALL, "src/c/1")
        self.assertEqual([names(with_rotation(SMALL, choices, commits)) for commits in range(4)],
                         [["c", "verify", other] for other in "abaa"])


class ProjectTest(unittest.TestCase):
    def selected(self, path: str) -> set[str]:
        return {choice.check.name for choice in select(PROJECT, path) if choice.check.when not in ("setup", "every")}

    def test_every_run_has_the_test_command_of_the_readme(self) -> None:
        self.assertIn("./mvnw -B -ntp verify", [choice.check.command for choice in fitting(select(PROJECT), 0)])

    def test_the_required_checks_take_at_most_two_thirds_of_the_budget(self) -> None:
        required = fitting(by_paths(PROJECT, None, []), 0)
        self.assertLessEqual({"fault/upgrade", "fault/chaos-short", "maven/full/seeds"}, set(names(required)))
        self.assertLessEqual(sum(choice.check.seconds for choice in required), BUDGET_SECONDS * 2 // 3)

    def test_a_small_change_runs_its_own_checks_even_beside_all_core_checks(self) -> None:
        for name, own in {
            "RedirectPolicy": {"clients/redirect", "fault/sick-member"},
            "HealthMonitor": {"fault/sick-member", "e2e/SickMember", "exhaustive/health"},
            "GrowVolumes": {"e2e/VolumeExpansion"},
            "QuorumLostIT": {"maven/full/server-processes"},
        }.items():
            with self.subTest(name):
                path = next(file for file in FILES if file.endswith(f"/{name}.java"))
                self.assertLessEqual(own, set(names(fitting(select(PROJECT, path, "pom.xml"), BUDGET_SECONDS))))

    def test_rotation_reaches_every_check_in_a_shard(self) -> None:
        reached = {choice.check for commits in range(100) for choice in with_rotation(PROJECT, select(PROJECT), commits)}
        self.assertEqual([check.name for check in PROJECT.checks if check.shard and check not in reached], [])

    def test_a_page_selects_only_the_test_that_executes_it(self) -> None:
        self.assertEqual(self.selected("docs/concepts.md"), set())
        self.assertEqual(self.selected("docs/runbooks/more-memory.md"), {"e2e/MoreMemory"})

    def test_the_operator_selects_no_test_of_the_member(self) -> None:
        selected = self.selected("operator/src/main/java/io/coxswain/operator/plan/volume/GrowVolumes.java")
        self.assertLessEqual({"maven/full/operator", "e2e/FirstLight", "e2e/VolumeExpansion"}, selected)
        self.assertEqual({name for name in selected if name.startswith(("fault/", "maven/full/server"))}, set())

    def test_storage_selects_the_disk_faults(self) -> None:
        group = next(check for check in PROJECT.checks if check.name == "fault/power-loss").patterns[0]
        selected = self.selected(group.replace("*", "java/io/coxswain") + "/Any.java")
        self.assertLessEqual({"maven/full/server-processes", "fault/chaos-short", "fault/upgrade", "fault/disks", "e2e/FirstLight"}, selected)
        self.assertNotIn("maven/full/operator", selected)

    def test_the_checks_that_change_the_test_cluster_come_last(self) -> None:
        *shared, last = PROJECT.checks
        with_three = ["COXSWAIN_TESTBED_NODES=3" in check.command for check in shared]
        self.assertEqual(with_three, sorted(with_three))
        self.assertEqual(last.command, "deploy/local/down && e2e-tests/run ManyClustersTest")
