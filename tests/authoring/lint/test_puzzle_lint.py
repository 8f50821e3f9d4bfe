"""The lint checks a puzzle's statements about itself by running them."""

from __future__ import annotations

import pytest

from capgame.authoring.lint.linter import lint_level
from capgame.authoring.lint.outcome_cache import OutcomeCache
from capgame.authoring.lint.puzzle_rules import PuzzleAudit, find_skeleton_keys
from capgame.levels.catalogue import find_level
from capgame.levels.editing.rewrite import replace_keys
from capgame.levels.loader import load_text
from capgame.levels.yaml.reader import read_yaml
from capgame.levels.yaml.writer import InlineMapping
from capgame.runtime.pools.base import InlinePool

SOUND = find_level("one-answer")
CHAIR = read_yaml(SOUND.source.encode(), "level")["chair"]
CUT = {"at": "3s", "cut": "n1 | *"}
WORDS = {"cut": InlineMapping({"price": "2", "is": InlineMapping({"cut": "X | *"})})}


def found(**chair):
    keys = {key: value for key, value in {**CHAIR, "words": WORDS, **chair}.items() if value is not None}
    report = lint_level(load_text(replace_keys(SOUND.source, {"chair": keys})), InlinePool(), OutcomeCache(None))
    return {finding.rule for finding in report.findings if not finding.is_note}


@pytest.mark.slow
def test_shipped_puzzle_is_clean_and_lists_its_single_fault_breaks():
    report = lint_level(SOUND, InlinePool(), OutcomeCache(None))
    assert (report.clean, report.findings) == (True, ())
    assert "cut" in report.audit.single_fault_breaks


@pytest.mark.sampled
@pytest.mark.parametrize(
    ("chair", "rules"),
    [
        ({}, set()),
        ({"par": None, "script": None}, {"puzzle"}),
        ({"script": None}, {"par"}),
        ({"script": [InlineMapping({**CUT, "at": "0s", "for": "1ms"})]}, {"par"}),
        ({"par": "4", "script": [InlineMapping(CUT), InlineMapping({**CUT, "cut": "n2 | *"})]}, {"cheaper"}),
        ({"par": None, "script": None, "holds": "2"}, {"cheaper"}),
        ({"obvious": {"a cut": [InlineMapping(CUT)]}}, {"obvious"}),
        ({"remedy": SOUND.offers[0].name}, {"remedy"}),
    ],
)
def test_false_puzzle_statement_triggers_its_rule(chair, rules):
    assert found(**{"par": "2", "script": [InlineMapping(CUT)], "obvious": None, **chair}) == rules


def test_fault_that_alone_breaks_most_puzzles_is_reported():
    def of(*alone):
        audits = [(str(number), PuzzleAudit((), 0, words)) for number, words in enumerate(alone)]
        return [finding.tried for finding in find_skeleton_keys(audits)]

    assert of(("cut",), ("cut", "pause"), ("cut",), ("pause",), None, None) == ["cut"]
    assert of(("cut",), ("cut",), (), ()) == []
