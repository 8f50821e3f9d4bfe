"""Which trials the lint generates. Nothing is run."""

from __future__ import annotations

from concurrent.futures import Future
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from capgame.analyses.reruns.outcome import TrialOutcome
from capgame.analyses.reruns.trials import trial_of_play
from capgame.authoring.lint.findings import describe_ending, schema_findings
from capgame.authoring.lint.linter import lint_level
from capgame.authoring.lint.outcome_cache import OutcomeCache
from capgame.authoring.lint.rules import LINT_RULES
from capgame.authoring.lint.variations import (
    delayed_trial,
    idle_trials,
    latest_page_time,
    opening_move_trials,
    other_night_trials,
    reference_play,
    route_all_to_one_node_trials,
    single_move_trials,
    trial_without_lesson,
)
from capgame.errors import BadInput, Undecided
from capgame.game.headless import RunChoices
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.levels.level import Level
from capgame.levels.loader import load_text
from capgame.levels.nights import draw_night
from capgame.levels.paging import page_times
from capgame.levels.sections.plays import Play
from capgame.levels.sections.rules import Lesson, ScriptedPage
from capgame.runtime.pools.base import InlinePool, WorkerLost
from tests.support.quotes import is_not, quote
from tests.support.results import make_result

S = 1_000_000
FIRST_CUT = find_level("first-cut")


def level(*moves: str, pages: tuple[int, ...] = ()) -> tuple[Level, Play]:
    """Return The First Cut, which pages at 14 s, with extra pages and another reference play."""
    play = Play("reference", moves=moves)
    more = tuple(ScriptedPage(at * S, "look") for at in pages)
    return replace(FIRST_CUT, plays=(play,), pages=more), play


def test_move_belongs_to_the_latest_page_at_or_before_it() -> None:
    played, _ = level(pages=(20,))
    assert [latest_page_time(played, at * S) for at in (13, 14, 19, 20, 50)] == [None, 14 * S, 14 * S, 20 * S, 20 * S]


def test_delayed_trial_shifts_the_moves_of_each_page_together() -> None:
    """The first comes 8 s after its page, and the others keep their spacing."""
    moves = ("1s route us n2", "16s route eu n1", "17s route us n1", "33s route eu home")
    assert delayed_trial(*level(*moves, pages=(32,))).moves == (
        "1s route us n2",
        "22s route eu n1",
        "23s route us n1",
        "40s route eu home",
    )


def test_move_that_is_already_late_is_not_delayed() -> None:
    played, play = level("23s route eu n1")
    assert delayed_trial(played, play) == trial_of_play(played, play)


def test_trials_use_ten_fixed_seeds_other_than_the_default() -> None:
    played, play = level()
    there = replace(played, seed="a3")
    seeds = [one.seed for one in other_night_trials(there, play)]
    assert len(set(seeds)) == 10
    assert "A3" not in seeds
    assert seeds == [one.seed for one in other_night_trials(there, play)]


def test_each_failed_seed_adds_a_trial_on_another() -> None:
    """Eight good seeds are enough, out of at most ten."""
    played, play = level("16s route eu n1")
    nights = other_night_trials(played, play)
    good, bad = TrialOutcome(make_result(stars=3)), TrialOutcome(make_result(stars=2))
    robust = next(rule for rule in LINT_RULES if rule.name == "robust")
    for unkind, asked in ((0, 8), (1, 9), (2, 10), (5, 10)):
        known = {
            trial_of_play(played, play): good,
            **dict.fromkeys(nights, good),
            **dict.fromkeys(nights[:unkind], bad),
        }
        assert robust.trials(played, known) == nights[:asked]


def test_trial_without_the_lesson_drops_its_moves_or_plan() -> None:
    played, play = level("16s route eu n1", "17s freeze n3")
    assert trial_without_lesson(played, play).moves == ("17s freeze n3",)
    planned = replace(play, knobs=(("reads", "local"),))
    assert trial_without_lesson(replace(played, lesson=Lesson(("plan",))), planned) == trial_of_play(played, play)


def test_trick_trials_cover_every_offer_node_and_non_lesson_move() -> None:
    assert len(list(route_all_to_one_node_trials(FIRST_CUT))) == 6
    assert next(one.moves for one in route_all_to_one_node_trials(FIRST_CUT)) == ("14s route us n1", "14s route eu n1")
    assert list(single_move_trials(FIRST_CUT)) == []  # the only verb is the lesson's
    freezing = replace(FIRST_CUT, moves=replace(FIRST_CUT.moves, allow=("route", "freeze")))
    tried = [one.moves for one in single_move_trials(freezing) if one.offer == "raft"]
    assert tried == [("14s freeze n1",), ("14s freeze n2",), ("14s freeze n3",)]


def test_no_op_moves_are_not_tried() -> None:
    """These are verbs that the strategy lacks, and tuning a knob to its current value."""
    rules = replace(FIRST_CUT.moves, allow=("transfer", "tune"), knobs=("reads",))
    tried = [
        (one.offer, one.moves[0].removeprefix("14s ")) for one in single_move_trials(replace(FIRST_CUT, moves=rules))
    ]
    assert [move for offer, move in tried if offer == "pb-async"] == [
        "tune reads primary", "tune reads confirmed",
    ]  # fmt: skip
    assert [move for offer, move in tried if offer == "raft"] == [
        *(f"tune reads {way}" for way in ("log", "lease", "local")),
        *(f"transfer n{number}" for number in (1, 2, 3)),
    ]


def test_equivalent_trials_are_equal_so_that_rules_share_runs() -> None:
    trials = [one for rule in LINT_RULES for one in rule.trials(FIRST_CUT, {})]
    assert len(set(trials)) < len(trials)
    idle = next(play for play in FIRST_CUT.plays if play.name == "idle")
    assert trial_of_play(FIRST_CUT, idle) in idle_trials(FIRST_CUT)
    spelt = Play("x", "primary-backup", seed="KIWI", moves=("16s  route eu n1", "3s route us n1"))
    assert trial_of_play(FIRST_CUT, spelt) == RunChoices("pb-async", "KIWI", (), ("3s route us n1", "16s route eu n1"))


def test_level_without_a_reference_gets_only_idle_and_opening_trials() -> None:
    bare = replace(FIRST_CUT, plays=())
    assert reference_play(bare) is None
    needless = {*idle_trials(bare), *opening_move_trials(bare)}
    assert {one for rule in LINT_RULES for one in rule.trials(bare, {})} == needless


def test_opening_trials_make_every_move_at_time_zero() -> None:
    """So does one trial with all the reference's moves. There are none if the console opens at the first page."""
    played, _ = level("16s route eu n1", "20s route us n2")
    tried = [one.moves for one in opening_move_trials(replace(played, moves=replace(played.moves, from_page=False)))]
    assert ("0s route eu n1",) in tried
    assert tried[-1] == ("0s route eu n1", "0s route us n2")
    called = replace(played, moves=replace(played.moves, from_page=True))
    assert list(opening_move_trials(called)) == []
    assert next(one.moves for one in route_all_to_one_node_trials(called)) == ("14s route us n1", "14s route eu n1")


def test_reference_moves_follow_the_pages_of_each_seed() -> None:
    text = FIRST_CUT.source.replace("at: 12s", "at: 10s..16s").replace("[16s route", "[page 1 + 2s route")
    played = load_text(text)
    play = reference_play(played)
    assert play is not None
    assert len({one.moves for one in other_night_trials(played, play)}) > 5
    assert {latest_page_time(played, 60 * S, one.seed) for one in other_night_trials(played, play)} == {
        page_times(draw_night(played, one.seed))[0] for one in other_night_trials(played, play)
    }


def test_lost_worker_makes_the_lint_undecided() -> None:
    """Running out of memory must not make a level look clean or broken."""

    class Fragile(InlinePool):
        def submit(self, _: object) -> Future[Any]:
            lost: Future[Any] = Future()
            lost.set_exception(WorkerLost())
            return lost

    with pytest.raises(
        Undecided, match=quote("linter.not-linted", path="…first-cut.yaml", lost=quote("pool.killed")).pattern
    ):
        lint_level(FIRST_CUT, Fragile(), OutcomeCache(None))


def test_ending_lists_missed_promises_and_refused_moves() -> None:
    """Shares are truncated, so that a missed promise never reads as kept."""
    kept = {"value": 0.99999, "slo": 0.99, "spent": 1, "budget": 2}
    missed = {"value": 0.929999, "slo": 0.93, "spent": 3, "budget": 2}
    moves = [{"at_us": 16 * S, "text": "route eu n1", "result": "refused", "why": "nothing is left"}]
    lost = make_result(outcome="lost", uptime=missed, truth=kept, contracts={"no-lost-writes": "broken"}, moves=moves)
    assert describe_ending(lost) == (
        tr(
            "linter.lost",
            reasons=tr("cli.head-uptime")
            + " "
            + tr("linter.of-promised", value="92.99%", slo="93%")
            + ", "
            + tr("pages.contract-broken", name="no-lost-writes"),
        )
        + "; "
        + tr("linter.refused", line="16s route eu n1", why="nothing is left")
    )


def test_schema_findings_keep_position_value_and_advice() -> None:
    text = (Path(__file__).parent / "small.yaml").read_text(encoding="utf-8")
    text = text.replace("uptime: 72%", "uptime: 72").replace("act: 1", "act: one")
    with pytest.raises(BadInput) as refused:
        load_text(text, "bad.yaml")
    found = schema_findings(refused.value)
    assert [(finding.rule, finding.where, finding.tried) for finding in found] == [
        ("schema", "bad.yaml:5:6", "act"),
        ("schema", "bad.yaml:23:11", "score.uptime"),
    ]
    assert found[1].happened == is_not("72", "values.share") + " — " + quote("moves.write-usage", usage="72%")
