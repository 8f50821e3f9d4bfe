"""A planned or scored run has its own night and layout, whichever level it was made from."""

import pickle

import pytest

from capgame.errors import BadInput
from capgame.game.headless import RunChoices
from capgame.game.runs import PlannedRun, ScoredRun
from tests.placement.support import open_level
from tests.support.two_causes import CUT_SEED, TWO_CAUSES

CHAIN = open_level((4, 0, 1), strategies={"chain": {"head": "us"}})
PLACED = RunChoices(knobs=(("place", "asia:1 eu:1 us:3"),))


def nodes_by_region(level):
    return {region.name: region.nodes for region in level.cluster.regions}


def test_a_planned_run_has_its_placement_and_the_order_of_its_chain():
    run = PlannedRun(CHAIN, PLACED)
    assert nodes_by_region(run.level) == {"asia": ("n1",), "eu": ("n2",), "us": ("n3", "n4", "n5")}
    assert run.level.cluster.chain == ("n3", "n4", "n5", "n1", "n2")
    assert len(nodes_by_region(run.loaded_level)["asia"]) == 4


def test_a_scored_run_has_the_level_that_its_session_had():
    played = PlannedRun(CHAIN, PLACED).play(until_us=1_000_000)
    assert ScoredRun(CHAIN, played.result).level == played.session.level
    assert played.session.level != CHAIN


def test_another_run_of_a_placed_level_does_not_inherit_its_layout():
    placed = ScoredRun.of(PlannedRun(CHAIN, PLACED).play(until_us=1_000_000))
    other = placed.planned.with_choices(RunChoices(knobs=(("place", "us:5"),)))
    assert nodes_by_region(other.level) == {"asia": (), "eu": (), "us": ("n1", "n2", "n3", "n4", "n5")}


def test_a_run_has_the_cause_of_its_own_seed():
    played = PlannedRun(TWO_CAUSES, RunChoices(seed=CUT_SEED)).play(until_us=1_000_000)
    assert TWO_CAUSES.cause != "cut"
    assert ScoredRun(TWO_CAUSES, played.result).level.cause == "cut"


def test_a_scored_run_can_be_played_again():
    choices = RunChoices(seed="MANGO", knobs=PLACED.knobs)
    first = PlannedRun(CHAIN, choices).play().result
    assert ScoredRun(CHAIN, first).planned.play().result == first


def test_invalid_choices_are_refused_only_when_they_are_used():
    run = PlannedRun(CHAIN, RunChoices(knobs=(("place", "asia:9"),)))
    with pytest.raises(BadInput):
        run.config()


def test_runs_stay_equal_once_their_levels_are_known():
    """Jobs are cached under their arguments, and sent to workers."""
    used = PlannedRun(CHAIN, PLACED)
    assert used.level != CHAIN
    assert used == PlannedRun(CHAIN, PLACED) == pickle.loads(pickle.dumps(used))
