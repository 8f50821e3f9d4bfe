"""Lets a benchmark measure another commit in the same run, so that a busy machine slows both alike."""

from __future__ import annotations

import argparse
import subprocess
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]


def add_against_option(parser: argparse.ArgumentParser) -> None:
    parser.add_argument("--against", metavar="COMMIT", help="also measure this commit, in turns with this tree")


@contextmanager
def trees_to_measure(commit: str | None) -> Iterator[list[Path]]:
    """Yield this checkout, followed by the commit's files if there is a commit."""
    if commit is None:
        yield [ROOT]
        return
    with export_commit(commit) as baseline:
        yield [ROOT, baseline]


@contextmanager
def export_commit(commit: str) -> Iterator[Path]:
    """Yield a temporary folder that holds the commit's files."""
    with tempfile.TemporaryDirectory() as folder:
        archive = Path(folder, "tree.tar")  # not in memory: a child's peak includes that of this process
        subprocess.run(["git", "-C", ROOT, "archive", "-o", archive, commit], check=True)
        subprocess.run(["tar", "-x", "-f", archive, "-C", folder], check=True)
        yield Path(folder)
