"""Every prefix of valid and invalid values, typed on the real screen while its previews and outlooks run."""

import asyncio

import pytest

from capgame.analyses.reruns.jobs import Worker
from capgame.playground.state import PlaygroundState
from capgame.sim.moves import VERBS
from capgame.sim.moves.validation import enumerate_moves
from capgame.sim.nemesis.kinds import FAULTS
from capgame.tui.playground.form_screen import FormScreen
from capgame.tui.playground.start import open_playground
from tests.random_input.events import key_event
from tests.random_input.game import KEEPER
from tests.support.every_verb import PROTOCOL_MOVES, TUNED
from tests.support.experiments import own_level_text
from tests.support.players import playing
from tests.support.sampling import soak_except

pytestmark = pytest.mark.slow
ODD_VALUES = ("21x", "-1", "0.5s", "1e9")
WORKLOADS = {"escrow": "tickets", "crdt": "cart"}


async def open_paused(player, strategy="raft"):
    """Open a level in the playground. It is short and quiet, so that its outlooks are quick."""
    form = {"machines": "3+2", "length": "10s", "customers": "2/s", "workload": WORKLOADS.get(strategy, "register")}
    player.app.scheduler.adopt(Worker.KEEPER, KEEPER)
    state = PlaygroundState(own_level_text(form | {"strategy": strategy}))
    await player.app.switch_screen(open_playground(player.app, state))
    await player.look()
    await player.frames(4, 1_000_000)
    await player.pause()
    await wait_for_outlooks(player)
    return player.shift.move_input


async def send(player, keys):
    for key in keys:
        player.app.post_message(key_event(key))
    await player.look()


async def wait_for_outlooks(player):
    """Run frames until every outlook that the screen asks for has arrived. Return their number."""
    requests = player.shift.move_input.outlooks._requests
    await player.clock.tick()
    awaited = [request.answer for request in requests._awaited]
    await asyncio.gather(*awaited)
    await player.clock.tick()
    return len(awaited)


async def type_with_outlooks(player, text):
    count = 0
    for character in text:
        await send(player, character)
        count += await wait_for_outlooks(player)
    return count


async def test_enter_refuses_an_unfinished_value_and_typing_goes_on(tmp_path):
    async with playing(tmp_path, size=(80, 24), won=True, projected=True) as player:
        await open_paused(player)
        records = player.shift.live.session.operator.records
        assert await type_with_outlooks(player, "te2") == 0
        await player.press("enter")
        assert ("try 2s" in player.text, records) == (True, [])
        assert await type_with_outlooks(player, "s") == 1
        await player.frames(1, 1_000_000)
        await player.press("enter")
        assert [record.move.text for record in records] == ["tune election-timeout 2s"]


@pytest.mark.soak
@pytest.mark.parametrize("way", soak_except(("keys", "command line"), "keys"))
@pytest.mark.parametrize("strategy", soak_except(TUNED, "raft"))
async def test_every_prefix_of_a_knobs_value(tmp_path, strategy, way):
    async with playing(tmp_path, size=(80, 24), won=True, projected=True) as player:
        move_input = await open_paused(player, strategy)
        legal, outlooks = move_input.state.legal_moves, 0
        for knob, choices in legal.knobs.items():
            for value in (*(choices or legal.examples.get(knob, ()))[-1:], *ODD_VALUES[: 1 if choices else None]):
                await send(player, "t" if way == "keys" else f":tune {knob} ")
                if way == "keys" and len(legal.knobs) > 1:  # a sole knob is chosen without a key
                    await send(player, move_input.state.draft.shortcuts[knob])
                outlooks += await type_with_outlooks(player, value)
                await send(player, ["escape"])
        assert outlooks
        assert not player.shift.live.session.operator.records


@pytest.mark.soak
@pytest.mark.parametrize("strategy", soak_except(TUNED, "escrow"))
async def test_every_prefix_of_a_move(tmp_path, strategy):
    async with playing(tmp_path, size=(80, 24), won=True, projected=True) as player:
        move_input = await open_paused(player, strategy)
        examples = {move.verb: move.text for move in enumerate_moves(move_input.state.legal_moves)} | PROTOCOL_MOVES
        for verb in VERBS:
            text = examples.get(verb, f"{verb} n1") + "0 -"
            await send(player, ":")
            await type_with_outlooks(player, text)
            assert move_input.line.value == text
            await send(player, ["enter"])
            assert move_input.state.refused, text
            await send(player, ["escape"])


@pytest.mark.soak
@pytest.mark.parametrize(
    "key", soak_except(("N", "R", "ctrl+s", *(spec.key for spec in FAULTS.values() if spec.key)), "R")
)
async def test_every_prefix_in_a_forms_fields(tmp_path, monkeypatch, key):
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(FormScreen, "_validate_soon", FormScreen._validate)
    async with playing(tmp_path, size=(80, 24), won=True, projected=True) as player:
        await open_paused(player)
        await player.press(key)
        if key == "R":
            await player.press("down")
            await player.type_text("w")  # only a write has a value
        form, refusals = player.app.screen, 0
        for row in [row for row in form.form_state.rows if not row.choices_only]:
            before = form.form_state.text(row)
            for value in (*ODD_VALUES, "[中: |", *row.choices[-1:]):
                form._focus_row(row.name)
                for character in value:
                    await send(player, character)
                    refusals += bool(form._error)
                assert form._fields[row.name].text == value
            await form._answer(row.name, before)
        assert refusals
