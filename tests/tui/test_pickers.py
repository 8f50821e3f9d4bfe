"""A picker starts on a sensible choice, and its keys mean one thing."""

from __future__ import annotations

from every_verb import run_until
from previews import input_state, instant_preview

from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.moves.validation import suggest_arguments
from capgame.moves.verbs import VERBS
from capgame.views.shift.builder import build_shift_view

S = 1_000_000


def begin(level_id, offer, second, verb, moves=()):
    session = run_until(find_level(level_id), round(second * S), offer=offer, moves=moves)
    state, view = input_state(session), build_shift_view(session)
    state.begin_move(verb, view)
    return state, view


def press(state, view, *keys):
    return [state.press(key, view, key if len(key) == 1 else "")[1] for key in keys][-1]


def test_promote_does_not_start_on_the_dead_node():
    state, view = begin("the-last-two-seconds", "pb-sync", 29, "promote")
    states = {node.name: node.state for node in view.nodes}
    assert states["n1"] == "down"
    assert states[state.draft.marked_candidate] == "ok"


def test_reconfigure_suggests_the_larger_side_of_a_partition():
    state, view = begin("go-on-without-me", "chain", 7, "reconfigure")
    assert not state.current_preview.harmful
    assert press(state, view, "enter").text == "reconfigure n1 n2"


def test_a_list_picked_by_keys_replaces_the_suggestion():
    assert press(*begin("go-on-without-me", "chain", 7, "reconfigure"), "1", "3", "enter").text == "reconfigure n1 n3"


def test_fence_starts_on_the_node_that_is_cut_off():
    assert press(*begin("go-on-without-me", "crdt", 7, "fence"), "enter").text == "fence n3"


def test_rebalance_starts_with_most_of_the_largest_share_for_the_other_region():
    move = press(*begin("home-crowd", "escrow", 4, "rebalance"), "enter", "enter", "enter")
    assert move.args[:2] == ("n1", "n3")
    assert 140 < int(move.args[2]) < 180


def test_home_does_not_share_a_key_with_a_group():
    state, view = begin("shoot-the-other-node", "pb-async", 12, "route")
    assert state.draft.shortcuts["hall"] == "h"
    press(state, view, "h")
    assert state.draft.shortcuts["home"] == "0"
    assert state.draft.candidate_for_key("h") is None


def test_knob_range_covers_every_suggested_value():
    session = run_until(find_level("stampede"), S)
    values = [int(value) for value in suggest_arguments(VERBS["tune"], ("resync-slots",), session.legal_moves)]
    expected = tr("strategies.takes-count", low=min(values), high=max(values))
    assert instant_preview(session, "tune resync-slots").allowed_values == expected
