"""These modules take all their sentences from the catalogues, so that they can be translated."""

from __future__ import annotations

import ast
import re
from collections.abc import Iterator
from pathlib import Path

import pytest

import capgame

TOP = Path(capgame.__file__).parent
DONE = (
    "checkers/messages/*.py",
    "checkers/registers/diagnosis.py",
    "checkers/registers/phantoms.py",
    "checkers/registers/steps.py",
    "checkers/numeric/ledger.py",
    "checkers/numeric/reconciliation.py",
    "errors.py",
    "runtime/files.py",
    "runtime/saves_folder.py",
    "cli/app.py",
    "cli/commands/break_claim.py",
    "cli/commands/soak.py",
    "cli/checking/summary.py",
    "cli/checking/text_report.py",
    "cli/output.py",
    "cli/progress.py",
    "records/submissions/extraction.py",
    "records/submissions/ranking.py",
    "records/verification.py",
    "analyses/*.py",
    "views/**/*.py",
    "game/scoring/refusals.py",
    "render/**/*.py",
    "sim/workloads/*.py",
)
# These hold a level, or the markup, styles and column names of a file.
NOT_TEXT = (
    "views/playback/tutorial/recording.py",
    "render/report/html.py",
    "render/report/overview_html.py",
    "render/report/spreadsheet.py",
)
# Texts with words in them that are no sentences: a move as it is typed, kinds.
IDS = {
    " esc ",
    "~/Library/Application Support",
    "<details open>",
    "as a code:",
    "LETTER SMALL",
    "list change",
    "list changes",
    "conditional write",
    "conditional writes",
    "page {} + {} {}",
    "reads {} stale",
    "rebalance {} {} {}",
    "{} shed {} {}",
    "{} shed {} 0",
    "route {} {}",
    "shed {} 0",
    "tune {} {}",
    "cas {}{}→{}",
    "tr {}→{} {}",
    "takes over",
    "in time",
}
TYPED = ("capgame ", "#capgame ", "play {} --", "LATIN (")
CODE = re.compile(r'="|\(\?[:P]|(?:sans-serif|monospace| · capgame)$')  # markup, a pattern, fonts, the name of the game
WORD = re.compile(r"(?<![\w.-])[A-Za-z]{2,}(?![\w-]|\.\w)")
UNITS = {"ms"}


def sentences(source: str) -> Iterator[tuple[int, str]]:
    """Yield the strings that have a space and a word, except docstrings, assertion messages and wire names."""
    tree, skipped = ast.parse(source), set()
    for node in ast.walk(tree):  # parents come first
        if isinstance(node, ast.Expr) and isinstance(node.value, ast.Constant):
            skipped.add(node.value)
        elif isinstance(node, ast.Assert) or (isinstance(node, ast.Call) and getattr(node.func, "id", "") == "wire"):
            skipped.update(ast.walk(node))
        elif isinstance(node, ast.JoinedStr | ast.Constant) and node not in skipped:
            parts = node.values if isinstance(node, ast.JoinedStr) else [node]
            skipped.update(parts)
            text = "".join(str(part.value) if isinstance(part, ast.Constant) else "{}" for part in parts)
            wordy = " " in text and set(WORD.findall(text)) - UNITS
            if wordy and text not in IDS and not text.startswith(TYPED) and not CODE.search(text):
                yield node.lineno, text


@pytest.mark.sampled
@pytest.mark.parametrize("room", DONE)
def test_no_user_facing_text_is_hard_coded(room: str) -> None:
    paths = sorted(path for path in TOP.glob(room) if path.relative_to(TOP).as_posix() not in NOT_TEXT)
    assert paths
    found = [f"{path.name}:{line}: {text}" for path in paths for line, text in sentences(path.read_text("utf-8"))]
    assert not found, "capgame/i18n/__init__.py says how these get into a catalogue"


def test_hard_coded_text_is_detected_in_f_strings_and_concatenations() -> None:
    source = '"""A docstring."""\nsay("room.an-id", a=f"{n} ms")\nx = f"{who} is down"\ny = who + " leads"\n'
    assert sorted(sentences(source)) == [(3, "{} is down"), (4, " leads")]
