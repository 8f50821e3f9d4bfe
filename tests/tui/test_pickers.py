"""A picker leaves the choice to the player, and its keys mean one thing."""

from __future__ import annotations

from dataclasses import replace

import pytest

from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.render.shift.headline import draw_headline, headline_height
from capgame.render.state import RenderState
from capgame.sim.moves.validation import suggest_arguments
from capgame.sim.moves.verbs import VERBS
from capgame.views.shift.builder import build_shift_view
from capgame.views.shift.view import Headline, KeySuggestion
from tests.support.every_verb import run_until
from tests.support.previews import input_state, instant_preview

S = 1_000_000


def begin(level_id, offer, second, verb, moves=(), focused_node=""):
    session = run_until(find_level(level_id), round(second * S), offer=offer, moves=moves)
    state, view = input_state(session), build_shift_view(session)
    state.begin_move(verb, view, focused_node)
    return state, view


def press(state, *keys):
    return [state.press(key, key if len(key) == 1 else "")[1] for key in keys][-1]


@pytest.mark.sampled
@pytest.mark.parametrize(
    ("level", "offer", "verb", "keys", "move"),
    [
        ("just-looking", "crdt", "freeze", "3", "freeze n3"),
        ("just-looking", "raft", "reads", "3 s", "reads n3 stale"),
        ("two-out-of-three", "majority", "route", "a 1", "route asia n1"),
        ("scan-now-ask-later", "loose", "tune", "r 2", "tune r 2"),
        ("keep-the-receipt", "semi-sync", "promote", "2", "promote n2"),
        ("go-on-without-me", "chain", "reconfigure", "1 2", "reconfigure n1 n2"),
        ("home-crowd", "escrow", "rebalance", "1 3 9 0", "rebalance n1 n3 90"),
    ],
)
def test_a_move_needs_each_of_its_arguments_and_then_one_enter(level, offer, verb, keys, move):
    state, _ = begin(level, offer, 7, verb)
    assert press(state, "enter", "enter", "enter") is None
    assert state.draft.args == ()
    assert press(state, *keys.split()) is None
    assert press(state, "enter").text == move


@pytest.mark.parametrize(
    ("level", "offer", "verb", "keys", "move"),
    [
        ("just-looking", "crdt", "freeze", "enter", "freeze n3"),
        ("just-looking", "crdt", "freeze", "1 enter", "freeze n1"),
        ("just-looking", "raft", "reads", "enter s enter", "reads n3 stale"),
        ("two-out-of-three", "majority", "route", "a enter", "route asia n3"),
        ("home-crowd", "escrow", "rebalance", "1 enter 9 enter", "rebalance n1 n3 9"),
    ],
)
def test_the_focused_node_is_marked_where_it_is_a_candidate(level, offer, verb, keys, move):
    state, _ = begin(level, offer, 7, verb, focused_node="n3")
    assert press(state, *keys.split()).text == move


def test_the_focused_node_does_not_join_a_list_of_other_nodes():
    state, _ = begin("go-on-without-me", "chain", 7, "reconfigure", focused_node="n3")
    press(state, "1", "2")
    assert state.selected == {"n1", "n2"}


def test_an_only_candidate_is_marked():
    state, _ = begin("payday", "escrow", 3, "tune")
    assert press(state, "enter", "enter") is None
    assert state.draft.args == ("stand-in-limit",)


def test_tune_is_previewed_in_the_words_of_the_level():
    state, _ = begin("payday", "escrow", 3, "tune")
    assert state.current_preview.sentence == "Now: An account may go $0 beyond a replica's share."
    press(state, "enter", "7", "5")
    assert state.current_preview.in_business_terms == "An account may go $75 beyond a replica's share."


def test_home_does_not_share_a_key_with_a_group():
    state, _ = begin("shoot-the-other-node", "pb-async", 12, "route")
    state.draft = replace(state.draft, reserved="")  # as on the full screen, where `h` may pick a target
    assert state.draft.shortcuts["hall"] == "h"
    press(state, "h")
    assert state.draft.shortcuts["home"] == "0"
    assert state.draft.candidate_for_key("h") is None


def test_knob_range_covers_every_suggested_value():
    session = run_until(find_level("stampede"), S)
    values = [int(value) for value in suggest_arguments(VERBS["tune"], ("resync-slots",), session.legal_moves)]
    expected = tr("strategies.takes-count", low=min(values), high=max(values))
    assert instant_preview(session, "tune resync-slots").allowed_values == expected


def test_an_amount_of_zero_gets_the_range_and_backspace_never_closes_the_prompt():
    state, _ = begin("home-crowd", "escrow", 15, "rebalance")
    assert press(state, "1", "3", "0", "enter") is None
    assert tr("moves.whole-number", low=1, high=1_000_000) in state.note
    assert tr("moves.in-digits") not in state.note
    assert press(state, *["backspace"] * 6, "1", "3", "7", "enter").text == "rebalance n1 n3 7"


def test_a_narrow_headline_wraps_its_keys():
    _, view = begin("home-crowd", "escrow", 1, "rebalance")
    keys = tuple(KeySuggestion(key, f"profiles.knob-{key}: now semi") for key in "abcde")
    headline = Headline("TUNE", "you", "Which knob?", keys)
    canvas = RenderState().canvas(80, headline_height(view, RenderState(headline=headline), 80))
    draw_headline(canvas, view, RenderState(headline=headline))
    assert [row.count("now semi") for row in canvas.text().splitlines()] == [0, 2, 2, 1]


@pytest.mark.parametrize("typed", ["2o0", "1.5", "0"])
def test_a_mistyped_amount_is_refused_instead_of_becoming_another(typed):
    state, _ = begin("home-crowd", "escrow", 15, "rebalance")
    assert press(state, "1", "3", *typed, "enter") is None
    assert repr(typed) in str(state.draft_problem)
