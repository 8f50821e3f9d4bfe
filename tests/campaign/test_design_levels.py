"""The main line's shape, and the four levels in which the player designs the cluster for one night."""

from functools import cache
from itertools import pairwise

import pytest

from capgame.analyses.reruns.runner import Runner
from capgame.authoring.lint.linter import lint_level
from capgame.authoring.lint.outcome_cache import OutcomeCache
from capgame.authoring.lint.variations import reference_play
from capgame.authoring.search.by_cause import keys_by_cause, written_choices
from capgame.authoring.search.frontier import proposed_keys, search_frontier
from capgame.authoring.search.messages import describe_play
from capgame.authoring.search.tuning import Tuner
from capgame.errors import BadInput
from capgame.game.headless import RunChoices
from capgame.game.sweep.plan import SweepRequest, plan_sweep, sweep_seeds
from capgame.levels.campaign import levels_in_campaign, main_line
from capgame.levels.catalogue import find_level, load_all_levels
from capgame.levels.level import MAIN_CAMPAIGN
from capgame.levels.loader import load_text
from capgame.levels.nights import resolve_play, seeds_with_cause
from capgame.levels.placement import format_placement, role_knob_names
from capgame.levels.reference_plays import winning_offers, winning_plays
from capgame.playground.opening import playground_text
from capgame.runtime.pools.base import InlinePool
from capgame.sim.moves.parser import parse_timed_move
from capgame.strategies import STRATEGIES
from tests.placement.support import open_level

CHAOTIC = ["rolling-blackouts", "storm-warning", "aftershocks"]
DESIGNED = ["moving-day", *CHAOTIC]
CAUSES = {"calm": {"was": "Calm."}, "rush": {"was": "A rush."}, "fog": {"was": "Fog."}}


def line():
    return main_line(levels_in_campaign(load_all_levels(), MAIN_CAMPAIGN))


@cache
def three_star_results(name):
    level = find_level(name)
    results = (RunChoices.of_play(play).run(level, traced=False).result for play in winning_plays(level))
    return [result for result in results if result.stars == 3]


def designs(level):
    for offer in level.offers:
        roles = role_knob_names(STRATEGIES[offer.strategy])
        for placement in level.placement.placements():
            place = ("place", format_placement(placement))
            leaders = [((role, region),) for role in roles for region, count in placement if count]
            for leader in leaders or [()]:
                yield RunChoices(offer.name, level.seed, tuple(sorted((place, *leader))))


def test_the_line_is_short_and_has_a_design_and_then_a_drill_early():
    ids = [level.id for level in line()]
    assert len(ids) <= 14
    assert [level.id for level in line() if level.placement][:2] == ids[3:5] == ["moving-day", "fire-drill"]
    assert [level.id for level in line() if level.drill][:2] == ["fire-drill", "second-opinion"]


@pytest.mark.soak
def test_two_levels_in_a_row_never_have_one_winning_offer():
    """Where the player sets a knob such as W, each of its values counts as an offer."""

    def has_choice(level):
        if len(winning_offers(level)) > 1:
            return True
        results = (RunChoices.of_play(play).run(level, traced=False).result for play in level.plays)
        wins = [result for result in results if result.won]
        return len({(result.offer, *map(result.knobs.get, level.plan_knobs)) for result in wins}) > 1

    choices = [(level.id, has_choice(level)) for level in line()]
    assert [(one[0], other[0]) for one, other in pairwise(choices) if not (one[1] or other[1])] == []


def test_a_level_needs_at_most_one_move_that_no_earlier_level_offered():
    met = set()
    for level in line():
        play = reference_play(level)
        moves = (text.partition(" if ")[0] for text in play.written or play.moves)
        needed = {parse_timed_move(f"0s {text.split('s ', 1)[1]}").row.origin.name for text in moves}
        assert len(needed - met) <= 1, level.id
        met.update(level.moves.allow)


@pytest.mark.slow
@pytest.mark.parametrize("name", DESIGNED)
def test_three_offers_win_and_two_earn_three_stars_with_different_placements(name):
    assert len(winning_offers(find_level(name))) >= 3
    best = [(result.offer, result.knobs["place"]) for result in three_star_results(name)]
    assert any(one[0] != other[0] and one[1] != other[1] for one in best for other in best)


@pytest.mark.slow
@pytest.mark.parametrize("name", CHAOTIC)
def test_one_three_star_design_spends_uptime_and_another_correctness(name):
    spends_correctness = set()
    for result in three_star_results(name):
        assert result.moves_done
        spends_correctness.add(result.truth.spent / result.truth.budget > result.uptime.spent / result.uptime.budget)
    assert spends_correctness == {True, False}


@pytest.mark.parametrize(("name", "count"), [("rolling-blackouts", 2), ("storm-warning", 1)])
def test_the_reference_changes_its_design_only_with_the_forecast(name, count):
    level = find_level(name)
    seeds = [next(seeds_with_cause(level, cause.name)) for cause in level.causes]
    assert len({resolve_play(level, reference_play(level), seed).knobs for seed in seeds}) == count


@pytest.mark.soak
@pytest.mark.parametrize("name", DESIGNED)
def test_few_designs_win_without_moves_and_none_earns_three_stars(name):
    level = find_level(name)
    outcomes = Runner(level).measure(designs(level)).values()
    assert 0 < sum(outcome.won for outcome in outcomes) <= len(outcomes) / 3
    assert max(outcome.stars for outcome in outcomes) < 3


def level_with_play(**play):
    keys = {"strategies": {"raft": {}, "crdt": {}}, "causes": CAUSES, "plays": [{"name": "p", **play}]}
    return open_level(place={"max": {"eu": 2}}, **keys)


def test_a_causes_knobs_replace_the_plays_and_belong_to_that_causes_offer():
    by_cause = {"strategy-by-cause": {"rush": "crdt"}, "knobs-by-cause": {"rush": {"place": {"us": 5}}}}
    level = level_with_play(knobs={"place": "asia:3 eu:2", "leader": "eu"}, **by_cause)
    play = level.plays[0]
    usual = {"leader": "eu", "place": "asia:3 eu:2 us:0"}
    for cause, knobs in (("rush", {"place": "asia:0 eu:0 us:5"}), ("fog", usual)):
        play = resolve_play(level, play, next(seeds_with_cause(level, cause)))
        assert dict(play.knobs) == knobs
    assert load_text(playground_text(level.source)).causes == ()


@pytest.mark.parametrize(
    ("by_cause", "complaint"),
    [
        ({"rusj": {}}, "did you mean rush"),
        ({"rush": {"place": "us:4"}}, "add up to 4"),
        ({"rush": {"place": "eu:5"}}, "knobs-by-cause.rush.place"),
        ({"rush": {"place": "us:5", "leader": "eu"}}, "not a region with a machine"),
        ({"rush": {"gossip": "1s"}}, "gossip"),
        ("rush", "mapping"),
    ],
)
def test_bad_knobs_of_a_cause_are_refused(by_cause, complaint):
    with pytest.raises(BadInput, match=complaint):
        level_with_play(**{"knobs-by-cause": by_cause})


@pytest.mark.slow
def test_a_sweep_and_the_tuner_use_each_nights_own_design():
    level = find_level("rolling-blackouts")
    play = reference_play(level)
    seeds = sweep_seeds(level, 4)
    expected = [RunChoices.of_play(resolve_play(level, play, seed)).config(level).placement for seed in seeds]
    assert len(set(expected)) == 2
    points = plan_sweep(level, SweepRequest(play=play, seeds=len(seeds))).points
    assert [level.placement.placement_in(dict(point.fixed_knobs)) for point in points] == expected
    tuner = Tuner(level, Runner(level), seeds)
    tuner.confirm([written_choices(level, play)])
    (confirmed,) = tuner.plays.values()
    assert [level.placement.placement_in(night.result.knobs) for night in confirmed.nights] == expected


@pytest.mark.slow
def test_a_search_that_rewrites_a_play_keeps_its_plan_for_each_cause():
    keys = {
        "strategies": {"majority": {}, "raft": {}},
        "causes": {"east": {"was": "East."}, "west": {"was": "West."}},
        "faults": [
            {"at": "1s", "for": "8s", "crash": "asia", "if": "east"},
            {"at": "1s", "for": "8s", "crash": "us", "if": "west"},
        ],
        "forecast": [{"faults": "exact"}],
    }
    written = {
        "name": "reference",
        "strategy": "majority",
        "knobs": {"place": "us:5"},
        "strategy-by-cause": {"west": "raft"},
        "knobs-by-cause": {"west": {"place": "asia:5"}},
    }
    level = open_level(**keys, plays=[written])
    result = search_frontier(level, InlinePool(), budget=2, seed_count=2)
    entries = proposed_keys(level, result.targets, result.plays)["plays"]
    (entry,) = (entry for entry in entries if entry.get("knobs-by-cause"))
    (play,) = open_level(**keys, plays=[entry]).plays
    assert dict(play.offers_by_cause) == {"east": "majority", "west": "raft"}
    assert dict(play.knobs_by_cause) == dict(level.plays[0].knobs_by_cause)


def two_causes(play, **keys):
    """Return a level in which asia or us loses power, with this reference play."""
    faults = [{"at": "1s", "for": "8s", "crash": region, "if": region} for region in ("asia", "us")]
    causes = {"asia": {"was": "Asia."}, "us": {"was": "America."}}
    plays = [{"name": "reference", **play}]
    return open_level(strategies={"majority": {}, "crdt": {}}, causes=causes, faults=faults, plays=plays, **keys)


@pytest.mark.slow
def test_a_play_that_switches_its_offer_is_not_taken_for_the_idle_one():
    level = two_causes({"strategy-by-cause": {"us": "crdt"}})
    result = search_frontier(level, InlinePool(), budget=2, seed_count=4)
    (idle,) = (play for play in result.plays if play.is_idle and play.offer == "majority")
    assert {night.result.offer for night in idle.nights} == {"majority"}
    (switching,) = (play for play in result.plays if "crdt if us" in describe_play(play))
    assert {night.result.offer for night in switching.nights} == {"majority", "crdt"}
    assert keys_by_cause(switching.choices) == {"strategy-by-cause": {"us": "crdt"}}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("forecast", "is_guess"),
    [([{"faults": "exact"}], False), ([{"faults": "range"}], True), ([{"from": "page 1", "faults": "exact"}], True)],
)
def test_the_lint_finds_a_design_by_cause_that_the_player_would_have_to_guess(forecast, is_guess):
    play = {"knobs": {"place": "us:5"}, "knobs-by-cause": {"us": {"place": "asia:5"}}}
    level = two_causes(play, forecast=forecast, deadline="900ms")
    findings = lint_level(level, InlinePool(), OutcomeCache(None)).findings
    assert any(finding.tried == "knobs-by-cause" for finding in findings) == is_guess
