"""Free play has two readings instead of budgets, and becomes longer without changing what has happened."""

import re

import pytest

from capgame.checkers.history.operation import OK
from capgame.game.results.builder import build_result
from capgame.game.session import Session
from capgame.levels.catalogue import find_level
from capgame.levels.editing.rewrite import replace_keys
from capgame.playground.cluster_form import level_text_from_form
from capgame.playground.experiments import shipped_experiments
from capgame.playground.free_play import is_free_play, with_longer_duration
from capgame.playground.opening import playground_text
from capgame.playground.state import PlaygroundState
from capgame.playground.traffic import with_traffic
from capgame.sim.stepped import run_stepped
from tests.support.experiments import FreePlay

WIDE = 120, 40


def level_of(text):
    return PlaygroundState(text).level


@pytest.mark.slow
def test_a_new_playground_and_every_experiment_are_free_play_even_with_customers():
    texts = [level_text_from_form({"model": "sequential"})]
    texts += [with_traffic(playground_text(level.source)) for level in shipped_experiments()]
    assert all(is_free_play(level_of(text)) for text in texts)


@pytest.mark.slow
@pytest.mark.parametrize("name", ["first-cut", "moving-day", "rolling-blackouts"])
def test_a_level_that_is_opened_keeps_its_budgets_even_if_it_loses_its_id(name):
    play = FreePlay(playground_text(find_level(name).source)).run_to(1)
    assert re.search(r"max \d+", play.screen(WIDE))


def test_an_own_level_with_the_targets_of_a_new_playground_is_a_level():
    assert not is_free_play(level_of(replace_keys(level_text_from_form({}), {"id": "mine"})))


def test_the_readings_count_what_the_history_has():
    faults = "faults: [{at: 2s, for: 4s, cut: us | eu}, {at: 3s, for: 2s, crash: n2}]\n"
    play = FreePlay(level_text_from_form({"strategy": "crdt"}) + faults).run_to(10)
    judge = play.session.judge
    operations = judge.history.operations
    overdue = [op for op in operations if op.at + op.deadline_us < play.session.now]
    failed = sum(op.completion is not OK or op.ended - op.at > op.deadline_us for op in overdue)
    wrong = len(judge.charges)
    assert 0 < failed != wrong > 0
    assert f"{failed} of {len(operations)} requests failed   {wrong} wrong answers" in play.screen(WIDE)
    assert f"{failed} failed   {wrong} wrong" in play.screen()


@pytest.mark.slow
def test_free_play_cannot_be_lost_but_the_same_night_as_a_level_can():
    text = level_text_from_form({"length": "30s"}) + "faults: [{at: 2s, for: 10s, cut: us | eu}]\n"
    free = FreePlay(text).run_to(25)
    level = FreePlay(replace_keys(text, {"id": "mine"})).run_to(25)
    assert level.view.headline.hopeless
    assert not free.view.headline.hopeless
    assert "max" not in free.screen(WIDE)


@pytest.mark.sampled
@pytest.mark.parametrize(
    "form",
    [
        {},
        {"customers": "0.3/s"},  # the last arrival is over long before the end
        {"customers": "0/s"},
        {"strategy": "quorum", "workload": "bank", "customers": "5/s"},
        {"workload": "lock", "customers": "2/s"},
    ],
    ids=str,
)
@pytest.mark.parametrize("grown_at_us", [1_000_000, 3_999_999])
def test_a_run_that_was_lengthened_equals_one_that_was_always_that_long(form, grown_at_us):
    text = level_text_from_form({"length": "4s", "customers": "8/s", **form}) + "faults: [{at: 2s, cut: us | eu}]\n"
    longer = PlaygroundState(replace_keys(text, {"duration": "12s"})).config
    grown, scripted = Session(PlaygroundState(text).config), Session(longer)
    run_stepped(grown.advance(grown_at_us))
    grown.extend(longer)
    for session in (grown, scripted):
        run_stepped(session.advance(12_000_000))
        run_stepped(session.settle())
    assert build_result(grown) == build_result(scripted)


def test_growth_changes_only_the_duration_and_stops_at_the_limit_of_a_level():
    text = level_text_from_form({"length": "14m50s"})
    longest = with_longer_duration(text)
    assert level_of(longest).duration_us == 15 * 60_000_000
    assert replace_keys(longest, {"duration": "14m50s"}) == text
    assert with_longer_duration(longest) is None


def test_growth_stops_before_a_level_would_be_too_large_to_run():
    text = level_text_from_form({"machines": "5+5+5", "customers": "2000/s", "length": "5s"})
    while (longer := with_longer_duration(text)) is not None:
        text = longer
    assert level_of(text).duration_us < 15 * 60_000_000
