"""Runs .ci/run and .ci/nightly in a small repository whose checks only record that they ran."""

import os
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

from history import UnknownHistory, changes_since, find_base, read_changes
from selection import BUDGET_SECONDS, Change

CHECKS = f"""
setup/a       setup    0  -  echo setup >>ran
maven/full    every    0  -  echo "full:$PARTS" >>ran
maven/full/a  core     0  a  A
maven/full/b  core     0  b  B
fault/a       1        0  a  echo "a:$COXSWAIN_BUILT" >>ran; [ ! -e broken ]
fault/huge    2        {BUDGET_SECONDS + 1}  a  echo huge >>ran
e2e/b         3        0  b  echo "b:$COXSWAIN_TESTBED" >>ran
seeds/a       nightly  0  -  echo "seed:$SEED:$COXSWAIN_SPEED_TARGETS" >>ran
"""


class RepositoryTest(unittest.TestCase):
    def setUp(self) -> None:
        self.temporary = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.root = self.temporary / "repository"
        shutil.copytree(Path(__file__).parent, self.root / ".ci")
        self.write(".ci/checks", CHECKS)
        self.write(".ci/paths", "everything pom.xml\na a\nb b\n")
        self.write(".gitignore", "ran\nbroken\ntarget\n")
        self.write("deploy/local/down", "#!/bin/sh\necho down >>ran\n").chmod(0o755)
        self.write("a/file", "1\n2\n3\n")
        self.git("init")
        self.first = self.commit(hour=1)

    def write(self, path: str, text: str) -> Path:
        file = self.root / path
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(text)
        return file

    def git(self, *arguments: str, **variables: str) -> str:
        environment = {"PATH": os.environ["PATH"], **variables}
        return subprocess.check_output(["git", "-c", "user.name=test", "-c", "user.email=test@example.com", *arguments],
                                       cwd=self.root, env=environment, text=True, stderr=subprocess.DEVNULL).strip()

    def commit(self, hour: int) -> str:
        self.git("add", "--all")
        self.git("commit", "--allow-empty", "--message=change", GIT_COMMITTER_DATE=f"2020-01-{1 + hour // 24:02}T{hour % 24:02}:00:00Z")
        return self.git("rev-parse", "HEAD")

    def ci(self, *words: str, status: int = 0, seed: str = "7") -> list[str]:
        """Returns what ran, and keeps the output."""
        ran = self.write("ran", "")
        done = subprocess.run([self.root / ".ci" / words[0], *words[1:]], env={"PATH": os.environ["PATH"], "SEED": seed},
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)
        self.output = done.stdout
        self.assertEqual(done.returncode, status, self.output)
        return ran.read_text().split()

    def test_by_default_the_changes_of_a_day_count_and_those_of_four_hours_are_recent(self) -> None:
        for hour in 5, 7, 25, 27, 30:
            self.write(f"at-{hour}", "")
            self.commit(hour)
        changes = read_changes(self.root, None)
        self.assertCountEqual([change.paths[0] for change in changes.all], ["at-7", "at-25", "at-27", "at-30"])
        self.assertCountEqual([change.paths[0] for change in changes.recent], ["at-27", "at-30"])

    def test_a_branch_is_compared_with_the_commit_at_which_it_began(self) -> None:
        ahead = self.commit(hour=2)
        self.git("checkout", "--detach", self.first)
        self.commit(hour=3)
        self.assertEqual(find_base(self.root, ahead, 4), self.first)

    def test_a_shallow_clone_and_a_wrong_revision_have_no_base(self) -> None:
        self.commit(hour=10)
        self.git("clone", "--depth=1", self.root.as_uri(), str(self.temporary / "shallow"))
        for root, revision in (self.temporary / "shallow", None), (self.root, "0" * 40), (self.root, ""), (self.root, "--all"):
            with self.assertRaises(UnknownHistory):
                find_base(root, revision, 4)

    def test_renamed_binary_and_untracked_files_are_changes(self) -> None:
        self.git("mv", "a/file", "a/new\tnäme")
        self.write("binary", "\0")
        self.commit(hour=2)
        self.write("b/untracked", "1\n2\n")
        self.assertCountEqual(changes_since(self.root, self.first),
                              [Change(("a/file", "a/new\tnäme"), 0), Change(("binary",), 0), Change(("b/untracked",), 2)])

    def test_an_uncommitted_deletion_selects_checks_and_reports_those_left_out(self) -> None:
        (self.root / "a/file").unlink()
        self.assertEqual(self.ci("run", "--base", "HEAD"), ["setup", "full:A", "a:1", "down", "b:9", "down"])
        self.assertRegex(self.output, r"fault/huge +left out +- +3 changed lines; its \d+ s do not fit")

    def test_a_part_that_does_not_fit_is_left_out_of_its_check(self) -> None:
        self.write(".ci/checks", CHECKS.replace("core     0  b  B", f"1 {BUDGET_SECONDS + 1} b B"))
        self.assertEqual(self.ci("run", "--only", "maven/*"), ["setup", "full:A"])
        self.assertRegex(self.output, "maven/full/b +left out")

    def test_each_commit_has_its_own_seed_and_a_failure_prints_the_command_that_repeats_it(self) -> None:
        self.write(".ci/checks", 'other every 0 - true\nseeded every 0 - echo "$SEED" >>ran; false')
        first = self.ci("run", status=1, seed="")
        self.assertEqual(self.ci("run", status=1, seed=""), first)
        repeat = self.output.split("Repeat it with: ")[1].splitlines()[0]
        self.assertEqual(repeat, f"SEED={first[0]} .ci/run --only seeded")
        self.commit(hour=2)
        self.assertNotEqual(self.ci("run", status=1, seed=""), first)
        self.assertEqual(self.ci(*repeat.split(" .ci/")[1].split(), status=1, seed=first[0]), first)

    def test_without_git_all_core_checks_run(self) -> None:
        shutil.rmtree(self.root / ".git")
        self.assertEqual(self.ci("run", "--only", "maven/*"), ["setup", "full:A,B"])

    def test_only_skip_shard_and_list(self) -> None:
        self.assertEqual(self.ci("run", "--base", "HEAD", "--shard", "2"), ["setup", "full:none", "huge"])
        self.assertEqual(self.ci("run", "--base", "HEAD", "--only", "maven/full/b"), ["setup", "full:B"])
        self.assertEqual(self.ci("run", "--skip", "maven/full/a", "--skip", "e2e/*"), ["setup", "full:B", "a:1"])
        self.assertEqual(self.ci("run", "--skip", "maven/full", "--skip", "e2e/*"), ["setup", "a:"])
        self.assertEqual(self.ci("run", "--list"), [])

    def test_options_that_select_nothing_are_rejected(self) -> None:
        for options in ["--only", "typo"], ["--shard", "9"], ["--only", "seeds/*"], ["--only", "seeds/a"]:
            self.assertEqual(self.ci("run", *options, status=2), [])

    def test_run_stops_at_a_failure(self) -> None:
        self.write("broken", "")
        self.assertEqual(self.ci("run", status=1), ["setup", "full:A,B", "a:1"])

    def test_nightly_continues_after_a_failure_and_resumes_with_it(self) -> None:
        broken = self.write("broken", "")
        self.assertEqual(self.ci("nightly", status=1), ["setup", "full:A,B", "a:1", "huge", "down", "b:9", "seed:7:1", "down"])
        broken.unlink()
        self.assertEqual(self.ci("nightly", "--resume"), ["setup", "a:"])
        self.assertEqual(self.ci("nightly", "--resume"), [])

    def outstanding(self) -> list[str]:
        self.assertEqual(self.ci("nightly", "--status", status=1), [])
        return [line.split()[0] for line in self.output.splitlines()[:-1]]

    def test_a_result_holds_until_a_file_changes_that_its_check_depends_on(self) -> None:
        self.write(".ci/checks", CHECKS + "files/docs 1 0 docs true\n")
        self.write(".ci/paths", "everything pom.xml\na a\nb b\ndocs *.md\n")
        base = self.commit(hour=2)
        everything = self.outstanding()
        self.ci("nightly")
        self.ci("nightly", "--status")
        for path, expected in {
            "README.md": ["maven/full", "files/docs"],
            "b/file": ["maven/full", "maven/full/b", "e2e/b", "seeds/a"],
            "pom.xml": everything,
            "uncovered": everything,
        }.items():
            with self.subTest(path):
                self.git("checkout", "--detach", base)
                self.write(path, "")
                self.commit(hour=3)
                self.assertEqual(self.outstanding(), expected)

    def test_resume_runs_only_the_parts_that_a_change_affects(self) -> None:
        self.ci("nightly")
        self.write("b/file", "")
        self.commit(hour=2)
        self.assertEqual(self.ci("nightly", "--resume", "--only", "maven/*"), ["setup", "full:B"])

    def test_a_partial_run_keeps_the_other_results_and_a_later_failure_counts(self) -> None:
        self.ci("nightly")
        self.write("broken", "")
        self.ci("nightly", "--only", "fault/a", status=1)
        self.assertEqual(self.outstanding(), ["fault/a"])
        self.assertIn("failed with SEED=7", self.output)

    def test_a_result_needs_a_clean_and_known_commit_and_the_same_command(self) -> None:
        self.ci("nightly")
        untracked = self.write("a/untracked", "")
        self.ci("nightly", "--only", "fault/a")
        untracked.unlink()
        self.assertEqual(self.outstanding(), ["fault/a"])
        journal = self.root / ".git/nightly.tsv"
        journal.write_text(journal.read_text().replace("echo huge", "echo other") + "cut off")
        self.assertEqual(self.outstanding(), ["fault/a", "fault/huge"])
        journal.write_text(journal.read_text().replace(self.first, "1" * 40))
        self.assertIn("e2e/b", self.outstanding())

    def test_a_nightly_check_that_changes_the_checkout_fails(self) -> None:
        for path in "a/file", "untracked":
            with self.subTest(path):
                self.write(".ci/checks", f"writer nightly 0 - echo more >>{path}\nlater nightly 0 - echo later >>ran")
                self.commit(hour=2)
                self.assertEqual(self.ci("nightly", status=1), ["later"])
                self.assertRegex(self.output, f"(?s)changed during the check.* {path}\n.*writer +FAILED.*later +passed")

    def test_a_signal_stops_the_check_and_removes_the_cluster(self) -> None:
        self.write(".ci/checks", "e2e/a 1 0 - trap 'echo stopped >>ran; exit' TERM; echo waiting; while :; do sleep 0.1; done")
        with subprocess.Popen([self.root / ".ci/run"], stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True) as run:
            assert run.stdout
            self.assertIn("waiting\n", run.stdout)
            run.terminate()
            self.assertRegex(run.stdout.read(), "e2e/a +FAILED")
        self.assertEqual(run.returncode, 143)
        ran = (self.root / "ran").read_text().split()
        self.assertEqual((ran[0], ran[1], ran[-1]), ("down", "stopped", "down"))

    def test_the_clock_leaves_out_a_check_that_fitted_at_the_start(self) -> None:
        self.write(".ci/checks", f"slow every 0 - sleep 1\nlate 1 {BUDGET_SECONDS} - echo late >>ran")
        self.assertEqual(self.ci("run"), [])
        self.assertRegex(self.output, "late +left out")
