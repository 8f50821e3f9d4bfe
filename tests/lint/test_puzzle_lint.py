"""What a puzzle says of itself is played: each rule finds the puzzle that breaks it."""

from __future__ import annotations

import pytest

from capgame.levels.catalogue import find, load_text
from capgame.levels.open_file import Line, rewritten
from capgame.levels.yaml_reader import read_yaml
from capgame.lint.linter import Audit, Remembered, lint, skeleton_keys
from capgame.pool import ThisProcess

SOUND = find("one-answer")
CHAIR = read_yaml(SOUND.source.encode(), "level")["chair"]
CUT = {"at": "3s", "cut": "n1 | *"}
WORDS = {"cut": Line({"price": "2", "is": Line({"cut": "X | *"})})}


def found(**chair):
    keys = {key: value for key, value in {**CHAIR, "words": WORDS, **chair}.items() if value is not None}
    report = lint(load_text(rewritten(SOUND.source, {"chair": keys})), ThisProcess(), Remembered(None))
    return {finding.rule for finding in report.findings if not finding.note}


def test_a_shipped_puzzle_is_clean_and_says_what_breaks_it_alone():
    report = lint(SOUND, ThisProcess(), Remembered(None))
    assert (report.clean, report.findings) == (True, ())
    assert "cut" in report.audit.alone


@pytest.mark.parametrize(
    ("chair", "rules"),
    [
        ({}, set()),
        ({"par": None, "script": None}, {"puzzle"}),
        ({"script": None}, {"par"}),
        ({"script": [Line({**CUT, "at": "0s", "for": "1ms"})]}, {"par"}),
        ({"par": "4", "script": [Line(CUT), Line({**CUT, "cut": "n2 | *"})]}, {"cheaper"}),
        ({"par": None, "script": None, "holds": "2"}, {"cheaper"}),
        ({"obvious": {"a cut": [Line(CUT)]}}, {"obvious"}),
        ({"remedy": SOUND.offers[0].name}, {"remedy"}),
    ],
)
def test_what_is_not_so_is_found(chair, rules):
    assert found(**{"par": "2", "script": [Line(CUT)], "obvious": None, **chair}) == rules


def test_a_fault_that_breaks_most_puzzles_by_itself_is_named():
    def of(*alone):
        audits = [(str(number), Audit((), 0, words)) for number, words in enumerate(alone)]
        return [finding.tried for finding in skeleton_keys(audits)]

    assert of(("cut",), ("cut", "pause"), ("cut",), ("pause",), None, None) == ["cut"]
    assert of(("cut",), ("cut",), (), ()) == []
