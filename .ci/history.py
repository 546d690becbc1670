"""Asks Git what has changed in a checkout."""

import os
import subprocess
from pathlib import Path

from selection import Change, Changes

# Without a revision, the changes of a day select checks, and the latest of them decide the order first.
RECENT_HOURS = 4
ALL_HOURS = 24


class UnknownHistory(Exception):
    """Git cannot answer. The message says why."""


def read_changes(root: Path, revision: str | None) -> Changes:
    base, recent_base = (find_base(root, revision, hours) for hours in (ALL_HOURS, RECENT_HOURS))
    files = _git(root, "ls-files", "-z", "--cached", "--others", "--exclude-standard").split("\0")[:-1]
    return Changes(changes_since(root, base), changes_since(root, recent_base), files)


def find_base(root: Path, revision: str | None, hours: int) -> str:
    """The commit at which HEAD left `revision`. Without one, the last commit that is so many hours older than HEAD."""
    if not (root / ".git").exists():
        raise UnknownHistory("this is not a Git clone")
    if revision is not None:
        return _git(root, "merge-base", "--end-of-options", revision, "HEAD").strip()
    committed = int(_git(root, "log", "-1", "--no-show-signature", "--format=%ct"))
    base = _git(root, "rev-list", "-1", "--first-parent", f"--min-age={committed - hours * 3600}", "HEAD").strip()
    if not base:
        raise UnknownHistory(f"this clone has no commit that is {hours} hours older than HEAD")
    return base


def changes_since(root: Path, base: str) -> list[Change]:
    """Includes uncommitted changes and untracked files."""
    changes = []
    fields = iter(_git(root, "diff", "--numstat", "-z", "--find-renames", base, "--").split("\0")[:-1])
    for field in fields:
        added, deleted, path = field.split("\t", 2)
        paths = (path,) if path else (next(fields), next(fields))
        is_binary = added == "-"
        changes.append(Change(paths, 0 if is_binary else int(added) + int(deleted)))
    for path in _git(root, "ls-files", "-z", "--others", "--exclude-standard").split("\0")[:-1]:
        file = root / path
        changes.append(Change((path,), file.read_bytes().count(b"\n") if file.is_file() else 0))
    return changes


def count_commits(root: Path) -> int:
    """0 without a history."""
    try:
        return int(_git(root, "rev-list", "--count", "HEAD"))
    except UnknownHistory:
        return 0


def seed_of_commit(root: Path) -> int:
    """The first 32 bits of HEAD's hash; 0 without a history."""
    try:
        return int(_git(root, "rev-parse", "HEAD")[:8], 16)
    except UnknownHistory:
        return 0


def clean_commit(root: Path) -> str:
    """HEAD's hash; empty with uncommitted changes, or without a history."""
    try:
        return "" if uncommitted(root) else _git(root, "rev-parse", "HEAD").strip()
    except UnknownHistory:
        return ""


def uncommitted(root: Path) -> str:
    """The changed and the untracked files, one on each line."""
    return _git(root, "--no-optional-locks", "status", "--porcelain")


def git_directory(root: Path) -> Path:
    if not (root / ".git").exists():
        raise UnknownHistory("this is not a Git clone")
    return root / _git(root, "rev-parse", "--git-common-dir").strip()


def _git(root: Path, *arguments: str) -> str:
    try:
        done = subprocess.run(["git", *arguments], cwd=root, capture_output=True, check=False)
    except FileNotFoundError as missing:
        raise UnknownHistory("git is not installed") from missing
    if done.returncode != 0:
        message = os.fsdecode(done.stderr).strip() or "no result"
        raise UnknownHistory(f"git {arguments[0]}: {message}")
    return os.fsdecode(done.stdout)
