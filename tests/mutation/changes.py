"""Asks git which lines of the source have changed since a commit."""

from __future__ import annotations

import re
import subprocess
from pathlib import Path

_FILE_OR_HUNK = re.compile(
    r"^\+\+\+ (?P<path>.+\.py)\t?$|^@@ \S+ \+(?P<first>\d+)(?:,(?P<count>\d+))? @@", re.MULTILINE
)


def changed_lines(root: Path, commit: str) -> dict[str, set[int]]:
    """Return the added or changed lines of each file in the working tree. A file that only moved has none.

    Raises CalledProcessError for an unknown commit.
    """
    diff = _git(root, "diff", "-U0", "-M", "--no-prefix", "--no-color", "--no-ext-diff", commit, "--", "capgame/*.py")
    changed: dict[str, set[int]] = {}
    lines: set[int] = set()
    for match in _FILE_OR_HUNK.finditer(diff):
        if match["path"]:
            lines = changed.setdefault(match["path"], set())
        else:
            lines.update(range(int(match["first"]), int(match["first"]) + int(match["count"] or 1)))
    for path in _git(root, "ls-files", "--others", "--exclude-standard", "--", "capgame/*.py").splitlines():
        changed[path] = set(range(1, (root / path).read_text(encoding="utf-8").count("\n") + 2))
    return {path: lines for path, lines in changed.items() if lines}


def resolve_commit(root: Path, name: str) -> str:
    """Return the short hash. Raises CalledProcessError for an unknown commit."""
    return _git(root, "rev-parse", "--short=12", "--verify", "--end-of-options", f"{name}^{{commit}}").strip()


def _git(root: Path, *words: str) -> str:
    return subprocess.run(["git", *words], cwd=root, capture_output=True, encoding="utf-8", check=True).stdout
