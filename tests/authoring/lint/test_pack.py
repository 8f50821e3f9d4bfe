"""The lint's warnings about several levels together."""

from __future__ import annotations

import json
from dataclasses import replace
from pathlib import Path

import pytest

from capgame.analyses.reruns.outcome import LOST_EARLY, TrialOutcome
from capgame.analyses.reruns.trials import trial_of_play
from capgame.authoring.lint.pack_rules import (
    best_win_per_strategy,
    outclassed_strategies,
    pack_warnings,
    strategy_standings,
)
from capgame.authoring.lint.variations import idle_trials
from capgame.cli.app import run
from capgame.game.headless import RunChoices
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.levels.level import Level
from capgame.levels.template import new_level_text
from tests.support.quotes import QuotableText, quote
from tests.support.results import make_result

FIRST_CUT = find_level("first-cut")


def won(score: int) -> TrialOutcome:
    return TrialOutcome(make_result(score=score))


def outcomes(level: Level, **scores: int) -> dict[RunChoices, TrialOutcome]:
    """Return outcomes in which only the named plays win. Write spaces in names as `_`."""
    found = dict.fromkeys(idle_trials(level), LOST_EARLY)
    return found | {
        trial_of_play(level, play): won(scores[name]) if (name := play.name.replace(" ", "_")) in scores else LOST_EARLY
        for play in level.plays
    }


def test_best_win_per_strategy_is_the_highest_scoring_play() -> None:
    assert best_win_per_strategy(FIRST_CUT, outcomes(FIRST_CUT, reference=800)) == {
        "raft": "reference",
        "primary-backup": "",
    }
    assert best_win_per_strategy(FIRST_CUT, outcomes(FIRST_CUT, reference=800, idle=900))["raft"] == tr(
        "linter.by-itself"
    )


def test_strategy_that_wins_every_level_or_none_gets_a_warning() -> None:
    """Winning everywhere is allowed if only one or two levels offer it."""
    table = strategy_standings([
        ("one", {"raft": "reference", "crdt": "", "chain": "reference", "quorum": "x"}),
        ("two", {"raft": "left alone", "crdt": "", "chain": "reference", "quorum": ""}),
        ("three", {"raft": "reference", "quorum": "x"}),
    ])  # fmt: skip
    warnings_by_name = {warning.tried.partition(",")[0]: warning.happened for warning in pack_warnings([], table)}
    assert list(warnings_by_name) == ["crdt", "raft"]
    assert QuotableText(warnings_by_name["crdt"]).startswith(quote("linter.wins-none"))
    assert QuotableText(warnings_by_name["raft"]).startswith(quote("linter.wins-all"))


def test_clashing_or_repetitive_levels_get_warnings() -> None:
    again = replace(FIRST_CUT, id="again", number=2, path="again.yaml")
    twin = replace(FIRST_CUT, path="other/first-cut.yaml")
    assert [(w.rule, w.tried) for w in pack_warnings([FIRST_CUT, again], [])] == [("nothing-new", "again")]
    assert next((w.rule, w.tried) for w in pack_warnings([FIRST_CUT, twin], [])) == ("clash", "id first-cut")
    beside = replace(again, number=FIRST_CUT.number)
    assert ("clash", tr("linter.place", act=1, number=1)) in [
        (w.rule, w.tried) for w in pack_warnings([FIRST_CUT, beside], [])
    ]


def test_linting_a_folder_adds_pack_warnings(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    """They don't fail the lint, and a single level gets none."""
    for name in ("one", "two"):
        (tmp_path / f"{name}.yaml").write_text(new_level_text(name).replace(", choice: on", ""), encoding="utf-8")
    assert run(["lint", "--fast", str(tmp_path)]) == 0
    output = QuotableText(capsys.readouterr().out)
    assert (
        quote("pages.lint-together")
        + " "
        + quote("unused.warning", problem="[clash]")
        + " "
        + quote("linter.place", act=1, number=1)
        + " (one, two)"
        in output
    )
    assert run(["lint", "--fast", "--json", str(tmp_path)]) == 0
    pack = json.loads(capsys.readouterr().out)["pack"]
    assert [warning["rule"] for warning in pack["warnings"]] == ["clash", "nothing-new"]
    assert run(["lint", "--fast", "--json", str(tmp_path / "one.yaml")]) == 0
    assert json.loads(capsys.readouterr().out)["pack"] is None


def test_a_strategy_that_wins_everywhere_is_no_free_lunch_if_another_earns_more_stars_somewhere():
    results = outcomes(FIRST_CUT)
    for trial in idle_trials(FIRST_CUT):
        results[trial] = TrialOutcome(make_result(stars=2))
    assert outclassed_strategies(FIRST_CUT, results) == set()
    reference = next(play for play in FIRST_CUT.plays if play.name == "reference")
    results[trial_of_play(FIRST_CUT, reference)] = TrialOutcome(make_result(stars=3))
    assert outclassed_strategies(FIRST_CUT, results) == {"primary-backup"}

    table = strategy_standings((name, {"raft": "x", "primary-backup": "x"}) for name in ("one", "two", "three"))
    assert [warning.tried.partition(",")[0] for warning in pack_warnings([], table, {"primary-backup"})] == ["raft"]
