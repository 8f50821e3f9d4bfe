"""Sending single requests in the playground, by keys and clicks."""

import pytest

from capgame.checkers.history.operation import OK
from capgame.game.headless import run_level
from capgame.game.session import Session
from capgame.levels.catalogue import find_level
from capgame.levels.level import has_traffic
from capgame.levels.loader import load_file, load_text
from capgame.playground.cleanup import describe_dropped
from capgame.playground.cluster_form import apply_form, form_from_level, level_text_from_form, supported_workloads
from capgame.playground.drafts import DraftStore
from capgame.playground.fault_list import add_fault
from capgame.playground.request_list import with_request
from capgame.playground.state import PlaygroundState
from capgame.playground.traffic import with_traffic, without_traffic
from capgame.sim.stepped import run_stepped
from capgame.tui.playground.form import FormState
from capgame.tui.playground.form_screen import FormScreen
from capgame.tui.playground.request_form import RequestForm
from capgame.tui.playground.screen import PlaygroundScreen
from capgame.tui.playground.start import open_playground as playground
from capgame.values.units import SECOND_US
from tests.support.players import playing
from tests.support.quotes import quote

QUIET = level_text_from_form({"customers": "0/s", "length": "6s"})
CUT = add_fault(QUIET, {"at": "1s", "cut": "us | eu"})
WRITE = {"at": "2s", "to": "n1", "op": "write", "key": "x", "value": "7"}
READ = {"at": "3s", "to": "n3", "op": "read", "key": "x"}


async def settled(player):
    """Return the playground screen once it has replayed the level."""
    app = player.app
    await player.until(lambda: isinstance(app.screen, PlaygroundScreen) and not app.screen.workshop.is_replaying)
    await player.until(lambda: app.screen.is_mounted and not app.screen.live.busy)
    await player.frames(1, real_us=1)
    return app.screen


async def open_playground(player, text):
    player.app.switch_screen(playground(player.app, PlaygroundState(text)))
    return await settled(player)


async def form(player, key, *keys):
    await player.press(key)
    await player.until(lambda: isinstance(player.app.screen, FormScreen))
    await player.press(*keys, "enter")
    return await settled(player)


@pytest.mark.parametrize(
    ("earlier", "focus", "expected"), [((), "", "n1"), ((WRITE, READ), "", "n3"), ((WRITE, READ), "n2", "n2")]
)
def test_the_form_offers_the_node_in_focus_or_else_the_last_one_asked(earlier, focus, expected):
    text = QUIET
    for request in earlier:
        text = with_request(text, request)
    rows = RequestForm(text, Session(PlaygroundState(text).config), focus).rows({})
    defaults = {row.name: row.default for row in rows}
    assert defaults["to"] == expected


@pytest.mark.slow
@pytest.mark.parametrize("size", [(80, 24), (120, 40)])
async def test_a_request_runs_a_paused_clock_until_its_answer(tmp_path, size):
    async with playing(tmp_path, size=size) as player:
        await open_playground(player, level_text_from_form({"customers": "1/s", "length": "6s"}))
        await player.frames(1, real_us=SECOND_US)
        await player.pause()
        screen = await form(player, "R", "left", "down", "w")
        await player.frames(8)
        assert not screen.live.running
        assert screen.live.session.request_report(0).operation.completion is OK
        assert "n3: write 1 → ok" in player.text
        await player.do("next_request")
        for words in ("write 1 (x)", "✓ ok, after", "n1=1", "─ forward ─"):
            assert words in player.text
        await player.click(quote("keys.close"))
        assert "write 1 (x)" not in player.text
        await player.do("next_request")
        assert "write 1 (x)" in player.text


@pytest.mark.soak
async def test_requests_survive_another_strategy_a_rewind_and_saving(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    async with playing(tmp_path) as player:
        await open_playground(player, with_request(with_request(CUT, WRITE), READ))
        await player.press("enter", "enter", "enter", "enter")
        await player.do("next_request")
        assert "Refused after" in player.text
        await form(player, "N", "c", "r")
        for words in ("✕ n3", "─ 0 ─", "n1=7  n2=7  n3=0"):
            assert words in player.text
        await player.do("again")
        await settled(player)
        assert "It is sent when" in player.text
        await player.press("enter", "enter", "enter", "enter")
        await player.frames(1)
        assert "✕ n3" in player.text
        await form(player, "ctrl+s")
        await player.until((tmp_path / "my-shift.yaml").exists)
    assert run_level(load_file(tmp_path / "my-shift.yaml")).result.counts == {"stale-read": 1}
    ((_, draft),) = list(DraftStore(tmp_path))
    assert len(draft.level.requests) == 2


@pytest.mark.slow
async def test_a_request_is_removed_and_restored(tmp_path):
    async with playing(tmp_path) as player:
        await open_playground(player, with_request(with_request(QUIET, WRITE), READ))
        await player.press("enter", "enter")
        await player.do("previous_request", "previous_request", "marker_drop")
        screen = await settled(player)
        assert [request.operation for request in screen.live.session.level.requests] == ["read"]
        assert "1 request was removed" in player.text
        await player.do("undo")
        assert len((await settled(player)).live.session.level.requests) == 2


@pytest.mark.slow
async def test_manual_write_value_is_unique_and_traffic_can_be_toggled(tmp_path):
    async with playing(tmp_path) as player:
        await open_playground(player, level_text_from_form({"length": "6s"}))
        await player.frames(2, real_us=SECOND_US)
        screen = await form(player, "R", "down", "w", "down", "down", "2")
        await player.frames(1, real_us=SECOND_US)
        operations = screen.live.session.judge.history.operations
        assert [op.key for op in operations if op.f == "write" and op.value == 2] == ["x"]
        await player.do("traffic")
        assert [op.key for op in (await settled(player)).live.session.judge.history.operations] == ["x"]
        await player.do("traffic")
        assert len((await settled(player)).live.session.judge.history.operations) > 50


@pytest.mark.slow
@pytest.mark.parametrize("text", [QUIET, with_request(CUT, READ)], ids=["nothing asked", "one request"])
async def test_a_shift_without_traffic_grows_instead_of_ending(tmp_path, text):
    async with playing(tmp_path) as player:
        await open_playground(player, text)
        await player.resume()
        await player.frames(20, real_us=SECOND_US)
        session = (await settled(player)).live.session
        assert session.duration > session.now > 6 * SECOND_US
        assert not session.over


@pytest.mark.slow
@pytest.mark.parametrize("workload", supported_workloads("raft"))
def test_the_form_proposes_a_valid_request_for_every_operation(workload):
    text = level_text_from_form({"workload": workload, "customers": "0/s"})
    session = Session(PlaygroundState(text).config)
    for operation in session.service.workload.operations:
        run_stepped(session.advance(session.now + SECOND_US))
        sheet = FormState(RequestForm(text, session, "n2"), {"op": operation})
        assert sheet.form.validate(sheet.answers) == ""
        text = sheet.form.updated_text(sheet.answers)
        session = Session(PlaygroundState(text).config)
        run_stepped(session.advance(session.level.requests[-1].at + SECOND_US))
        assert session.request_report(len(session.level.requests) - 1).operation.completion is OK


@pytest.mark.parametrize(("change", "left"), [({"workload": "cart"}, 0), ({"length": "3s"}, 1)])
def test_requests_that_no_longer_fit_are_removed_with_a_notice(change, left):
    text = with_request(with_request(QUIET, WRITE), READ)
    before = form_from_level(load_text(text))
    after = apply_form(text, before, before | change)
    assert len(load_text(after).requests) == left
    assert describe_dropped(text, after).startswith(f"{2 - left} request")


@pytest.mark.slow
@pytest.mark.parametrize("level", ["first-cut", "stampede"])
def test_restoring_traffic_restores_the_level_hash(level):
    text = find_level(level).source
    quiet = without_traffic(text)
    assert not has_traffic(load_text(quiet))
    assert load_text(with_traffic(quiet, text)).hash == find_level(level).hash
    assert has_traffic(load_text(with_traffic(quiet)))
