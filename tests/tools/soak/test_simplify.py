"""The simplifications that the shrinker tries."""

from __future__ import annotations

from dataclasses import replace

from capgame.levels.catalogue import find_level
from capgame.sim.moves.parser import parse_timed_move
from capgame.tools.soak.case import case_moves, with_moves
from capgame.tools.soak.simplifications import SETUP_SIMPLIFIERS, truncate_case


def test_shrinker_tries_one_key_even_if_the_workload_omits_keys() -> None:
    case = find_level("first-cut")
    case = replace(case, workload=replace(case.workload, parameters={}))
    tried = [change(case) for changes in SETUP_SIMPLIFIERS for change in changes(case)]
    assert 1 in {simpler.workload.keys for simpler in tried}


def test_truncated_case_drops_moves_that_would_take_effect_after_its_end() -> None:
    """A freeze takes half a second."""
    case = with_moves(
        find_level("first-cut"), [parse_timed_move(text) for text in ("3s freeze n1", "9800ms freeze n2")]
    )
    assert [move.line for move in case_moves(truncate_case(case, 10_000_000))] == ["3s freeze n1"]
