"""Asks Git what has changed in a checkout."""

import os
import subprocess
from pathlib import Path

from selection import Change

RECENT_SECONDS = 4 * 60 * 60


class UnknownHistory(Exception):
    """Git cannot answer. The message says why."""


def find_base(root: Path, revision: str | None) -> str:
    """The commit at which HEAD left `revision`. By default, the last one four hours before HEAD."""
    if not (root / ".git").exists():
        raise UnknownHistory("this is not a Git clone")
    if revision is not None:
        return _git(root, "merge-base", "--end-of-options", revision, "HEAD").strip()
    committed = int(_git(root, "log", "-1", "--no-show-signature", "--format=%ct"))
    base = _git(root, "rev-list", "-1", "--first-parent", f"--min-age={committed - RECENT_SECONDS}", "HEAD").strip()
    if not base:
        raise UnknownHistory("this clone has no commit that is four hours older than HEAD")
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


def describe(root: Path) -> str:
    try:
        return _git(root, "describe", "--always", "--dirty").strip()
    except UnknownHistory:
        return "unknown"


def _git(root: Path, *arguments: str) -> str:
    try:
        done = subprocess.run(["git", *arguments], cwd=root, capture_output=True, check=False)
    except FileNotFoundError as missing:
        raise UnknownHistory("git is not installed") from missing
    if done.returncode != 0:
        message = os.fsdecode(done.stderr).strip() or "no result"
        raise UnknownHistory(f"git {arguments[0]}: {message}")
    return os.fsdecode(done.stdout)
