"""Every move can be entered with keys alone."""

from __future__ import annotations

from collections.abc import Callable
from functools import lru_cache
from pathlib import Path

import pytest

from capgame.game.config import configure_run
from capgame.game.operator.rules import check_move
from capgame.game.session import Session
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.levels.loader import load_text
from capgame.sim.moves import VERBS, Move, parse_move
from capgame.sim.stepped import run_stepped
from capgame.tui.shift.input_state import InputState
from capgame.tui.shift.picture import draft_command_row
from capgame.values.units import SECOND_US
from capgame.views.shift.builder import build_shift_view
from tests.support.every_verb import run_until
from tests.support.players import playing
from tests.support.previews import input_state, instant_preview
from tests.support.quotes import quote

LEVEL = """
capgame: 1
id: everything
title: Everything
act: 5
cluster:
  regions:
    us: {nodes: n1 n2, clients: 20/s}
    eu: {nodes: n3, clients: 10/s}
  rtt: {inside: 2ms, us~eu: 60ms}
products:
  prices:
    share: 40%
    workload: {kind: register, keys: 8, reads: 70%}
    strategies: {pb: {is: primary-backup, primary: n1}, raft: {leader: n1}}
    deadline: 400ms
    score: {uptime: 50%}
  carts:
    share: 30%
    workload: {kind: cart, carts: 8, add: 50%, view: 50%}
    strategies: {quorum: {conflict: siblings}, raft: {leader: n1}}
    deadline: 400ms
    score: {uptime: 50%}
  seats:
    share: 30%
    workload: {kind: tickets, events: 3, seats: 40, reserve: 60%, cancel: 10%, list: 30%}
    strategies: {escrow: {}}
    deadline: 400ms
    score: {uptime: 50%}
duration: 60s
seed: KIWI
faults:
  - {at: 2s, for: 20s, cut: us | eu}
moves:
  budget: 9
  allow: [route, tune, freeze, reads, shed, drain, fence, promote, transfer, reconfigure, force, restart, replace,
    repair, reconcile, rebalance, clock, mend, refund]
  knobs: [prices.replication, prices.detect]
"""
# What is pressed before Enter, and the move that comes of it.
PICKED = {
    "r u 1": "route us n1",
    "r e 0": "route eu home",
    "r tab enter shift+tab": "route us home",
    "t tab enter tab tab": "tune prices.replication semi-sync",
    "t tab tab enter 7 0 0 m s": "tune prices.detect 700ms",
    "z 1": "freeze n1",
    "z 1 3": "freeze n3",
    "o 2 s": "reads n2 stale",
    "s e 3 5": "shed eu 35",
    "s u tab tab": "shed us 25",
    "s u 4 2 backspace 0": "shed us 40",
    "d 2": "drain n2",
    "d 3": "drain n3",
    "f 2": "fence n2",
    "f 1": "fence n1",
    "p 2": "promote n2",
    "x 2": "transfer n2",
    "c 1 2": "reconfigure n1 n2",
    "c 1 tab tab space": "reconfigure n1 n3",
    "u 3": "force n3",
    "u 3 1": "force n3 n1",
    "b 2": "restart n2",
    "w 3": "replace n3",
    "a 1": "repair n1",
    "e enter l": "reconcile all lww",
    "e c 3 enter m": "reconcile c3 merge",
    "n 1 3 5": "rebalance n1 n3 5",
    "v 1": "clock n1",
    "m u e": "mend us eu",
    "m 1 3": "mend n1 n3",
    "$ 1 2": "refund 12",
}
RAFT = "prices=raft"
PRIMARY = "prices=pb"


def four_seconds_on(offer: str) -> Session:
    session = Session(configure_run(load_text(LEVEL), offer=offer), watched=True)
    run_stepped(session.advance(4 * SECOND_US))
    return session


only_looked_at = lru_cache(four_seconds_on)


def at_the_console(offer: str, of: Callable[[str], Session] = only_looked_at) -> tuple[Session, InputState]:
    session = of(offer)
    return session, input_state(session)


def test_risky_move_needs_confirmation_and_shows_its_warning() -> None:
    session, console = at_the_console("prices=pb")
    assert press(console, session, ["w", "1"]) is None
    assert draft_command_row(console.draft, 8).text == tr("game.confirm", move="replace n1")
    assert console.current_preview is not None
    assert tr("preview.risk-only-copy", node="n1", updates="writes") in console.current_preview.sentence
    assert press(console, session, ["w", "2"]) is None
    assert draft_command_row(console.draft, 8).note == tr("game.price", price="◆◆◆", seconds=8.0)


def press(console: InputState, session: Session, keys: list[str]) -> Move | None:
    seen, (first, *rest) = build_shift_view(session), keys
    console.begin_move(next(verb.name for verb in VERBS.values() if verb.key == first), seen)
    move = None
    for key in rest:
        assert move is None, (keys, key, move)
        known, move = console.press(key, key if len(key) == 1 else "")
        assert known, (keys, key, console.draft)
    return move


@pytest.mark.sampled
@pytest.mark.parametrize(("keys", "move"), PICKED.items())
def test_keys_build_the_expected_move_and_only_enter_makes_it(keys: str, move: str) -> None:
    session, console = at_the_console(RAFT if VERBS[move.split()[0]].key in "xcu" else "")
    made = press(console, session, [*keys.split(), "enter"])
    assert made == parse_move(move)
    check_move(session.config, made)
    assert console.draft is None


@pytest.mark.parametrize("key", sorted({keys[0] for keys in PICKED}))
def test_enter_alone_makes_no_move(key: str) -> None:
    session, console = at_the_console(RAFT if key in "xcu" else "")
    assert press(console, session, [key, *["enter"] * 4]) is None
    assert console.note in (tr("game.choose-first"), tr("game.type-first"))
    assert not console.selected


def test_pointer_previews_a_node_but_does_not_change_the_chosen_one() -> None:
    session, console = at_the_console("")
    press(console, session, ["z"])
    console.hover("n1")
    assert (console.draft.previewed_move.text, console.draft.ready_move) == ("freeze n1", None)
    console.select("n3")
    console.hover("n2")
    assert console.press("enter") == (True, parse_move("freeze n3"))


def test_a_levels_only_knob_is_not_asked_for() -> None:
    session = run_until(find_level("payday"), 2 * SECOND_US, offer="escrow")
    assert press(input_state(session), session, ["t", "2", "5", "0", "enter"]) == parse_move("tune stand-in-limit 250")


def test_a_simple_screen_replays_all_keys_without_asking() -> None:
    session = run_until(find_level("two-box-offices"), 39 * SECOND_US, moves=["5s promote n2"])
    assert press(input_state(session), session, ["e", "enter"]) == parse_move("reconcile all replay")


def test_cases_cover_every_kind_of_argument() -> None:
    picked = {VERBS[move.split()[0]].arguments for move in PICKED.values()}
    assert picked == {verb.arguments for verb in VERBS.values()}


@pytest.mark.slow
def test_same_key_undoes_freeze_fence_and_drain_for_free() -> None:
    for verb, undoing in (("freeze", "thaw"), ("fence", "unfence"), ("drain", "undrain")):
        session, console = at_the_console("", four_seconds_on)
        assert session.submit(f"{verb} n2").accepted
        run_stepped(session.advance(8 * SECOND_US))
        seen = build_shift_view(session)
        assert undoing in {each.verb for each in seen.verbs}
        assert instant_preview(session, f"{verb} n2") is not None
        assert press(console, session, [VERBS[verb].key, "2", "enter"]) == (undone := Move(undoing, ("n2",)))
        assert undone.cost == 0
        session.submit(f"{undoing} n2")
        run_stepped(session.advance(12 * SECOND_US))
        assert undoing not in {each.verb for each in build_shift_view(session).verbs}


def test_back_removes_a_character_then_an_argument_then_the_verb() -> None:
    session, console = at_the_console("")
    press(console, session, ["s", "e", "3", "5"])
    words = []
    while console.draft is not None:
        words.append(console.draft.text)
        console.back()
    assert words == ["shed eu 35", "shed eu 3", "shed eu ", "shed "]


@pytest.mark.slow
async def test_list_and_number_arguments_and_product_switching_work_in_the_game(tmp_path: Path) -> None:
    level = load_text(LEVEL)
    async with playing(tmp_path, level=level, offer=RAFT, skip_home=True) as player:
        await player.press("enter")
        shift = player.shift
        for keys, move in (
            (("c", "1", "2", "enter"), "reconfigure n1 n2"),
            (("s", "e", "3", "5", "enter"), "shed eu 35"),
            (("o", "2", "s", "enter"), "reads n2 stale"),
        ):
            await player.press(*keys)
            assert shift.live.session.operator.records[-1].move.text == move, player.text
        await player.press("u", "1")
        assert quote("game.confirm", move="force n1") in player.text
        await player.press("escape")
        await player.press("2")
        assert shift.live.session.service.name == "carts"
        await player.click("seats")
        assert shift.live.session.service.name == "seats"


@pytest.mark.slow
async def test_strategy_specific_move_switches_to_its_product(tmp_path: Path) -> None:
    """Only the prices have a primary, so `promote` must show their state."""
    async with playing(tmp_path, level=load_text(LEVEL), offer=PRIMARY, skip_home=True) as player:
        await player.press("enter", "3")
        assert player.shift.live.session.service.name == "seats"
        await player.press("p")
        assert player.shift.live.session.service.name == "prices"
        assert player.shift.move_input.state.targets["n1"].consequence == tr("preview.tag-leads")
        await player.press("escape", "3")
        await player.burst(":promote n1")
        await player.look()
        assert player.shift.live.session.service.name == "prices"
        assert "n1 is already the primary" in player.text


@pytest.mark.slow
async def test_confirmation_keeps_its_warning_after_a_move_on_another_product(tmp_path: Path) -> None:
    async with playing(tmp_path, level=load_text(LEVEL), offer=PRIMARY, skip_home=True) as player:
        await player.press("enter")
        console, session = player.shift.move_input.state, player.shift.live.session
        while session.now < 4 * SECOND_US:  # into the cut
            player.shift.attempt.set_running(True)
            await player.frames(1, SECOND_US)
        await player.burst(":promote n3\r")
        await player.until(lambda: console.draft is not None)
        warning = console.current_preview
        await player.burst(":rebalance n1 n2 5")
        await player.until(lambda: session.service.name == "seats")
        await player.press("enter")
        await player.until(lambda: session.operator.records and console.draft is not None)
        assert warning is not None
        assert console.current_preview == warning


@pytest.mark.slow
async def test_small_screen_shows_the_response_to_a_move(tmp_path: Path) -> None:
    """At 80x24, two rows of verbs hide the command row unless it has a message."""
    async with playing(tmp_path, level=load_text(LEVEL), offer=PRIMARY, skip_home=True, size=(80, 24)) as player:
        await player.press("enter", "space", "z", "2", "enter")
        assert quote("evidence.accepted-standing", move="freeze n2") in player.text, player.text


@pytest.mark.slow
async def test_a_clicked_node_is_the_target_of_the_next_move(tmp_path: Path) -> None:
    async with playing(tmp_path, level=find_level("just-looking"), offer="crdt", skip_home=True) as player:
        await player.press("enter")
        await player.until_it_stops()
        player.shift.handle_click(("node", "n3"), 1)
        await player.look()
        await player.click("stop writes")
        await player.frames(5)
        await player.press("enter")
        assert [record.move.text for record in player.shift.live.session.operator.records] == ["freeze n3"]
