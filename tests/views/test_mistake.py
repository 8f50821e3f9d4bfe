"""The debrief names the decision that was got wrong, and keeps the better value to itself."""

import asyncio
from dataclasses import replace

import pytest

from capgame.analyses import measuring
from capgame.analyses.changes import MAX_RUNS, Change, find_mistake
from capgame.analyses.reruns.inline import InlineRunner
from capgame.analyses.what_if import Decision, DecisionKind
from capgame.game.headless import RunChoices
from capgame.game.runs import ScoredRun
from capgame.levels.catalogue import find_level
from capgame.levels.loader import load_text
from capgame.tui.debrief.analysis import DebriefAnalysis
from capgame.views.analysis.claims import claims_of
from tests.support.quotes import QuotableText, quote
from tests.support.results import make_result
from tests.support.workers import measure_play

pytestmark = pytest.mark.slow

# A level without plays, so nothing suggests a change.
CORNER_SHOP = """
capgame: 1
id: corner-shop
title: Corner Shop
act: 1
cluster:
  regions:
    town: {nodes: n1 n2, clients: 4/s}
    hill: {nodes: n3, clients: 8/s}
  rtt: {inside: 2ms, town~hill: 40ms}
strategies:
  raft: {leader: n1}
workload: {kind: register, keys: 3, reads: 70%}
deadline: 400ms
duration: 20s
seed: KIWI
faults: [{at: 2s, for: 17s, cut: n3 | n1 n2, page: 1s}]
moves: {budget: 1, allow: [route], from: page}
score: {uptime: 75%, correctness: 90%}
"""


def analyse(level, offer, *moves, **knobs):
    """Return the finished analysis, and the plays that it ran."""
    level, played = find_level(level) if isinstance(level, str) else level, []

    class RecordingRunner(InlineRunner):
        async def run(self, job):
            if job.function in (measuring.measure_play, measuring.measure_refunding_play):
                played.append(job.args[0].choices)
            return await super().run(job)

    result = RunChoices(offer, level.seed, tuple(knobs.items()), moves).run(level, traced=False).result
    offers = [offer.name for offer in level.offers]
    analysis = DebriefAnalysis(ScoredRun(level, result), best=None, unlocked=offers)
    asyncio.run(analysis.load_rows(RecordingRunner()))
    asyncio.run(analysis.load_advice(RecordingRunner()))
    return analysis, played


def opened(analysis):
    what_if = analysis.open_what_if()
    what_if.start_from(what_if.own, analysis.mistake_row)
    return what_if


@pytest.mark.soak
@pytest.mark.parametrize(
    ("level", "play", "knobs", "kind", "named", "secret"),
    [
        ("opening-bell", ("raft", "3s reads n3 stale"), {}, DecisionKind.NEW_MOVE, "one more move", "strong"),
        ("read-the-room", ("crdt", "7s freeze n3"), {}, DecisionKind.MOVE, "“freeze n3” at 0:07", "n1"),
        ("overbooked", ("crdt", "28s freeze n3"), {}, DecisionKind.TIME, "“freeze n3” at 0:28", "0:19"),
        (
            "man-overboard",
            ("quorum", "13s route ferry n3"),
            {"w": "1", "r": "2"},
            DecisionKind.SETTING,
            "1 of 5",
            "2 of",
        ),
        ("home-crowd", ("escrow", "4s rebalance n1 n3 40"), {}, DecisionKind.AMOUNT, "n3 40", "180"),
        ("sold-out", ("crdt",), {}, DecisionKind.STRATEGY, "crdt", "raft"),
        (load_text(CORNER_SHOP, "shop.yaml"), ("raft", "4s route town n2"), {}, DecisionKind.MOVE, "town n2", "hill"),
    ],
    ids=lambda value: value if isinstance(value, str) else "",
)
def test_a_deliberate_mistake_is_named_and_its_dial_has_the_fix(level, play, knobs, kind, named, secret):
    analysis, played = analyse(level, *play, **knobs)
    sentence = analysis.trade_off.mistake
    assert named in sentence
    assert secret not in sentence
    (claim,) = claims_of(sentence)
    assert (
        claim.choices.run(analysis.run.loaded_level, traced=False).result.score == claim.score > analysis.result.score
    )
    what_if = opened(analysis)
    assert what_if.decision.kind is kind
    assert claim.choices in [what_if.choices(stop.play) for stop in what_if.stops]
    assert len(played) <= len(analysis.run.loaded_level.plays) + MAX_RUNS


LONG_PLAY = ("5.1s probe n3", "6.1s route ap n1", "6.6s repair n3", "24.5s route ap home", "24.5s repair n1")


@pytest.mark.soak
@pytest.mark.parametrize(
    ("last", "kind"), [((), DecisionKind.NEW_MOVE), (("26.1s freeze n3",), DecisionKind.MOVE)], ids=["missing", "wrong"]
)
def test_one_mistake_among_six_moves_takes_few_runs_to_find(last, kind):
    analysis, played = analyse("the-cart-that-came-back", "crdt", *LONG_PLAY, *last)
    decision = opened(analysis).decision
    assert (decision.kind, decision.slot) == (kind, 5)
    # Each other offer is tried with the best moves, and with none.
    for_rows = 2 * (len(analysis.run.level.offers) - 1)
    assert len(played) - for_rows <= 12


@pytest.mark.soak
def test_moves_that_only_help_together_are_missing_together():
    analysis, _ = analyse("opening-bell", "raft")
    assert quote("whatif.name-new-move", count=2) in QuotableText(analysis.trade_off.mistake)


@pytest.mark.soak
def test_a_sound_strategy_is_not_blamed_because_another_would_have_won_too():
    analysis, _ = analyse("mind-the-gap", "primary-backup", "25s promote n2")
    assert opened(analysis).decision.kind is DecisionKind.MOVE


@pytest.mark.soak
def test_a_strategy_that_cannot_win_is_blamed_before_its_moves():
    analysis, _ = analyse("read-the-room", "raft")
    assert opened(analysis).decision.kind is DecisionKind.STRATEGY


def test_three_stars_have_no_mistake_and_cost_no_search():
    analysis, played = analyse("just-looking", "raft", "6s reads n3 stale")
    assert (analysis.trade_off.mistake, analysis.mistake_row) == ("", None)
    without_moves, *known = played
    assert without_moves == RunChoices("raft", analysis.run.loaded_level.seed)
    # Only the best known play of each, and the CRDT with Raft's moves.
    assert sorted(choices.offer for choices in known) == ["crdt", "crdt", "raft"]


def test_losses_with_equal_scores_are_ordered_by_how_near_they_came():
    level = find_level("overbooked")
    near, far = (measure_play(level, RunChoices("crdt", "FARE", (), (f"{at}s freeze n3",)), "") for at in (28, 31))
    assert near.score == far.score == 499
    assert 499 > near.merit > far.merit
    assert near.overspent == pytest.approx(60 / 59 - 1, abs=0.02)  # oversold seats, and those allowed
    assert replace(near, summary=replace(near.result, contracts={"no-lost-writes": "broken"})).merit < far.merit


def scored(point, choices, *, overspent, **figures):
    return replace(point, choices=choices, summary=make_result(uptime={"spent": 100 + 100 * overspent}, **figures))


def test_a_near_miss_counts_only_on_the_way_to_a_known_win():
    won = measure_play(find_level("overbooked"), RunChoices("crdt", "FARE", (), ("22s freeze n3",)), "")

    def lost(second, overspent):
        choices = replace(won.choices, moves=(f"{second}s freeze n1",))
        return scored(won, choices, stars=0, score=499, overspent=overspent)

    own, dead_end, step, no_help = lost(4, 2), lost(5, 0.1), lost(6, 1), lost(6, 2)
    changes = [
        Change(2, Decision(DecisionKind.TIME, ""), dead_end.choices, is_suggested=False),
        Change(1, Decision(DecisionKind.MOVE, ""), step.choices, is_suggested=True),
    ]

    def found(*points):
        mistake = find_mistake(changes, own, {point.choices: point for point in points})
        return mistake.change.row, mistake.better

    assert found(dead_end, step) == (2, dead_end)
    assert found(dead_end, step, won) == (1, step)
    assert found(dead_end, no_help, won) == (1, None)


@pytest.mark.parametrize(
    ("moved", "own_best", "other", "blamed"),
    [
        (600, 900, 700, DecisionKind.MOVE),  # the strategy is the best one, and more than one move is wrong
        (520, 520, 950, DecisionKind.STRATEGY),
        (490, 490, 600, DecisionKind.STRATEGY),  # the move gains more, but only the other strategy wins
    ],
)
def test_another_strategy_gains_only_what_it_adds_to_the_best_of_the_players_own(moved, own_best, other, blamed):
    base = measure_play(find_level("sold-out"), RunChoices("raft", "FARE"), "")

    def point(name, offer, merit):
        stars = int(merit > 499)
        choices = RunChoices(offer, "FARE", (), (name,))
        return scored(base, choices, stars=stars, score=merit, overspent=0 if stars else 499 / merit - 1)

    points = point("moved", "crdt", moved), point("other", "raft", other), point("best", "crdt", own_best)
    kinds = DecisionKind.MOVE, DecisionKind.STRATEGY
    changes = [Change(0, Decision(kind, ""), each.choices, True) for kind, each in zip(kinds, points, strict=False)]
    mistake = find_mistake(changes, point("own", "crdt", 200), {each.choices: each for each in points})
    assert mistake.change.decision.kind is blamed


@pytest.mark.soak
def test_a_placement_is_tried_with_the_first_leader_that_is_known_to_win_on_it():
    analysis, _ = analyse("rolling-blackouts", "raft", place="bay:2 mesa:1 cape:2")
    (winner,) = (stop for stop in opened(analysis).stops if stop.label == ("0-2-2-1", "♛mesa"))
    level = analysis.run.loaded_level
    assert winner.play.moves == ()
    assert measure_play(level, RunChoices("raft", level.seed, winner.play.knobs)).won
    assert "Changing that wins this night" in analysis.trade_off.mistake
