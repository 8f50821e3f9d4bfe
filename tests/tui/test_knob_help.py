"""A knob's range and the meaning of its values are shown wherever it is set or looked up."""

from __future__ import annotations

from dataclasses import replace
from types import SimpleNamespace

import pytest

from capgame.game.config import configure_run
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.strategies import STRATEGIES
from capgame.tui.shift.headlines import choose_headline
from capgame.views.preview.help import describe_knobs, describe_verbs
from capgame.views.shift.builder import build_shift_view
from tests.support.every_verb import level, run_until
from tests.support.previews import input_state
from tests.support.quotes import QuotableText, quote

KNOBS = STRATEGIES["raft"].knobs
RANGE = tr("help.takes", values=KNOBS["election-timeout"].takes)


def raft():
    plain = level("raft")
    return replace(plain, moves=replace(plain.moves, knobs=("reads", "election-timeout")))


def console_of(played):
    session = run_until(played, 1_000_000)
    seen = build_shift_view(session)
    return input_state(session), seen


def prompt_text(console, seen):
    headline = choose_headline(seen, SimpleNamespace(error=None, paused=False), console, coach=False, settling=False)
    return headline.sentence if headline else ""


def typed(played, text):
    console, seen = console_of(played)
    console.begin_typing()
    console.update_text(text)
    return prompt_text(console, seen)


def test_help_gives_the_range_of_a_knob_and_what_each_value_means():
    descriptions = dict(describe_knobs(configure_run(raft())))
    assert RANGE in descriptions["election-timeout"]
    assert all(descriptions[f"  {value}"] == KNOBS["reads"].risks[value].text for value in KNOBS["reads"].words)


@pytest.mark.parametrize("rest", ["", " ", " 3", " 300ms", " 99s"])
def test_range_is_shown_while_a_knob_is_typed(rest):
    assert RANGE in typed(raft(), f"tune election-timeout{rest}")


def test_range_is_shown_while_a_value_is_picked():
    console, seen = console_of(raft())
    console.begin_move("tune", seen)
    console.select("election-timeout")
    assert RANGE in prompt_text(console, seen)


@pytest.mark.parametrize(("words", "asked"), [("", "who-gives"), ("n1 ", "who-gets"), ("n1 n2 ", "how-many")])
def test_rebalance_prompts_for_each_argument_while_typed(words, asked):
    assert tr(f"moves.{asked}") in typed(level("escrow", "tickets"), f"rebalance {words}")


def test_help_explains_the_arguments_of_rebalance():
    descriptions = {verb.name: does for verb, does in describe_verbs(configure_run(level("escrow", "tickets")))}
    assert quote("help.more-rebalance") in QuotableText(descriptions["rebalance"])


@pytest.mark.parametrize("text", ["", "tun", "route eu "])
def test_other_half_typed_moves_leave_the_headline_alone(text):
    assert not typed(raft(), text)


def test_no_empty_range_is_shown_before_the_first_page():
    prompt = typed(find_level("stand-in"), "tune stand-in-limit 4000")
    assert prompt
    assert tr("help.takes", values="") not in prompt
