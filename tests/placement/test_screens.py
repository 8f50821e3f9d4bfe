"""Build, run and revise, as a player does."""

import re
from contextlib import asynccontextmanager

import pytest

from capgame.analyses.what_if import DecisionKind, WhatIf
from capgame.game.headless import RunChoices
from capgame.game.runs import PlannedRun
from capgame.i18n import set_language, tr
from capgame.levels.catalogue import find_level
from capgame.sim.moves.parser import parse_immediate_move
from capgame.tui.briefing.screen import BriefingScreen
from capgame.tui.messages import OpenBriefing
from capgame.views.wording.designs import describe_relocations
from tests.placement.support import example_level, open_level
from tests.random_input.events import drag_events
from tests.support.players import playing
from tests.support.raw_input import send
from tests.support.result_screen import result_on_screen

pytestmark = pytest.mark.slow

NEXT_REGION, PREVIOUS_REGION, PICK_UP, PUT_DOWN = "right", "left", "minus", "plus"
LEAD_HERE, SHOW_FAULT, START, REDESIGN, WHAT_IF = "c", "f", "enter", "p", "w"


@asynccontextmanager
async def designing(folder, level, size=(80, 24)):
    async with playing(folder, level=level, size=size, home=True, chosen=False) as player:
        player.app.campaign.request_level(level, "", level.seed)
        player.app.post_message(OpenBriefing())
        await player.until(lambda: isinstance(player.app.screen, BriefingScreen))
        await player.look()
        yield player


async def choose(player, offer):
    cards = player.app.screen.plan.chooser.products[0].cards
    await player.press(next(card.key for card in cards if card.name == offer))


async def click_button(player, label, region_index, times=1):
    """Click a button of one of three regions."""
    y, row = next((y, row) for y, row in enumerate(str(player.text).splitlines()) if row.count("[-]") == 3)
    region_starts = [match.start() for match in re.finditer(re.escape("[-]"), row)]
    await player.click_at((row.index(label, region_starts[region_index]) + 1, y), times)


def design(offer, placement, *moves, seed="VAN"):
    return RunChoices(offer, seed, (("place", placement),), moves)


async def test_keys_build_a_design_that_survives_a_change_of_strategy(tmp_path):
    async with designing(tmp_path, open_level(strategies={"raft": {}, "crdt": {}})) as player:
        await player.press(NEXT_REGION, PUT_DOWN, PUT_DOWN)
        await choose(player, "crdt")
        await player.press(NEXT_REGION, PUT_DOWN)
        await choose(player, "raft")
        await player.press(LEAD_HERE)
        assert "♛ n5" in player.text
        await player.press(START)
        assert player.shift.config.topology.regions == {"asia": ("n1", "n2"), "eu": ("n3", "n4"), "us": ("n5",)}
        assert player.shift.config.first_leader == "n5"
    async with designing(tmp_path, open_level(strategies={"raft": {}, "crdt": {}})) as player:
        assert "♛ n5" in player.text, "the save keeps the design"


async def test_clicks_build_a_design_and_draw_a_fault(tmp_path):
    faults = [{"at": "2s", "for": "6s", "cut": "us | asia eu"}]
    level = open_level(strategies={"raft": {}}, faults=faults, forecast=[{"faults": "exact"}])
    async with designing(tmp_path, level) as player:
        await click_button(player, "[+]", 1, times=2)
        await player.click("♙ n1")
        await player.click("no machines")
        await click_button(player, "[put", 1)
        await player.click("cut off")
        assert tr("placement.side", number=1, machines=5) in player.text
        assert player.app.campaign.knobs("raft") == {"place": "asia:2 eu:2 us:1", "leader": "eu"}


async def test_repeated_clicks_hit_one_button_although_its_region_fills_up(tmp_path):
    async with designing(tmp_path, open_level()) as player:
        await click_button(player, "[+]", 2, times=5)
        assert player.app.campaign.placement == (("asia", 0), ("eu", 0), ("us", 5))
        narrow_x, _ = player.where("▸US")
        await player.press(PREVIOUS_REGION, NEXT_REGION)
        assert player.where("▸US")[0] < narrow_x, "then the region grows with its machines"


async def test_dragging_moves_a_machine_and_the_leader_keeps_its_crown(tmp_path):
    async with designing(tmp_path, open_level(strategies={"raft": {"leader": "asia"}})) as player:
        await send(player, drag_events(player.where("♙ n2"), player.where("▗EU")))
        assert player.app.campaign.knobs("raft") == {"place": "asia:4 eu:1 us:0", "leader": "asia"}
        await send(player, drag_events(player.where("♛ n1"), player.where("▗US")))
        assert player.app.campaign.knobs("raft") == {"place": "asia:3 eu:1 us:1", "leader": "us"}


@pytest.mark.parametrize("target", ["♙ n3", "CHOOSE"], ids=["its own region", "off the map"])
async def test_a_drag_that_reaches_no_other_region_changes_nothing(tmp_path, target):
    async with designing(tmp_path, open_level(strategies={"raft": {}, "crdt": {}})) as player:
        await send(player, drag_events(player.where("♙ n2"), player.where(target)))
        assert player.app.screen.design.draft.placement == (("asia", 5), ("eu", 0), ("us", 0))


async def test_a_shift_does_not_start_with_machines_in_hand_and_escape_puts_them_back(tmp_path):
    async with designing(tmp_path, find_level("moving-day")) as player:
        await choose(player, "raft")
        await player.press(SHOW_FAULT, PICK_UP, PICK_UP, PICK_UP, START)
        assert tr("placement.place-first", count=3) in player.text
        await player.press("escape", START)
        assert player.shift.config.knob_texts["place"] == "west:3 mid:0 east:0"


@pytest.mark.parametrize("strategy", ["raft", "chain"])
async def test_the_help_and_the_details_describe_a_design(tmp_path, strategy):
    async with designing(tmp_path, open_level(strategies={strategy: {}}), (120, 40)) as player:
        await player.press(PREVIOUS_REGION, PUT_DOWN, LEAD_HERE)
        await player.do("details")
        assert [region.nodes[-1:] for region in player.app.screen.plan.briefing.regions] == [("n4",), (), ("n5",)]
        await player.do("details", "help")
        assert "How many machines each region has" in player.page_text


async def test_a_leader_that_had_to_move_stays_when_its_first_region_is_refilled(tmp_path):
    async with designing(tmp_path, find_level("moving-day")) as player:
        await choose(player, "raft")
        await player.press(PREVIOUS_REGION, PUT_DOWN, PUT_DOWN, PUT_DOWN, NEXT_REGION, PUT_DOWN)
        assert player.app.campaign.knobs("raft") == {"place": "west:1 mid:0 east:2", "leader": "east"}


async def test_the_arrows_go_from_the_map_to_a_slider_and_back(tmp_path):
    async with designing(tmp_path, example_level("seven-machines"), (120, 40)) as player:
        await choose(player, "raft")
        await player.press("down", "left", "up", NEXT_REGION, PUT_DOWN)
        knobs = player.app.campaign.knobs("raft")
        assert knobs["place"] == "asia:6 eu:1 us:0 au:0"
        assert knobs["reads"] != "lease"
        assert not player.app.screen.body.show_vertical_scrollbar


@pytest.mark.parametrize("language", ["en", "zh_CN"])
async def test_five_machines_in_one_region_fit_the_smallest_screen(tmp_path, language):
    set_language(language)
    async with designing(tmp_path, example_level("five-machines")) as player:
        await choose(player, "raft")
        await player.press(PUT_DOWN, PUT_DOWN, PUT_DOWN)
        assert "[-] 5 [+]" in player.text
        await player.press(SHOW_FAULT)
        assert all(text in player.text for text in ("♛ n1", "♙ n5"))
        assert not player.app.screen.body.show_vertical_scrollbar


@pytest.mark.soak
async def test_the_result_lists_this_nights_designs_and_hides_the_best_until_asked(tmp_path):
    attempts = (
        design("escrow", "mid:3", seed="A1"), design("crdt", "west:2 mid:1"), design("raft", "east:3"),
        design("escrow", "west:2 east:1"),
    )  # fmt: skip
    async with result_on_screen(tmp_path, find_level("moving-day"), *attempts) as (player, analysis):
        names = [row.name for row in analysis.table.runs]
        assert [name.split(": ")[1] for name in names] == ["escrow 2-0-1", "raft 0-0-3 ♛east", "crdt 2-1-0"]
        assert tr("result.needs-placement-and-more", score=845) in player.text
        assert "1-0-2" not in player.text
        assert tr("result.best-known-hidden") in player.text
        await player.until_analysed()
        assert tr("whatif.name-placement") in analysis.trade_off.mistake
        await player.press(WHAT_IF, "escape")
        assert "1-0-2" in player.text
        assert tr("result.best-known-hidden") not in player.text
        await player.press("down", "down", "enter")
        assert player.app.campaign.knobs(player.app.campaign.offer) == {"place": "west:2 mid:1 east:0"}


@pytest.mark.soak
async def test_a_kept_move_is_marked_when_its_node_has_changed_region(tmp_path):
    level = find_level("moving-day")
    moves = ((18_000_000, parse_immediate_move("freeze n2")),)
    async with designing(tmp_path, level) as player:
        await choose(player, "crdt")
        await player.press(START)
        for placement, is_marked in (("west:3", False), ("west:2 east:1", True)):
            await player.end_with(design("crdt", placement, "18s freeze n2").run(level).result, moves=moves)
            await player.press(REDESIGN, PREVIOUS_REGION, PUT_DOWN, START)
            await player.frames(1)
            assert player.shift.config.seed == "VAN"
            assert player.shift.attempt.plan.moves == moves
            assert ("n2 is now in EAST, not WEST." in player.text) == is_marked
        player.shift.live.set_running(True)
        await player.frames(2, 1_000_000)
        await player.do("again")
        await player.confirm_leaving()
        await player.frames(1)
        assert "n2 is now in EAST, not WEST." in player.text, "a restart before the move keeps the mark"


def test_the_what_if_moves_one_machine_and_says_where_a_moves_node_went():
    level = open_level((1, 1, 1), {"max": {"asia": 1}}, moves={"allow": ["freeze"]})
    what_if = WhatIf(PlannedRun(level, design("crdt", "asia:1 eu:0 us:2", "3s freeze n2")), ["crdt"])
    assert what_if.decision.kind is DecisionKind.PLACEMENT
    notes = {}
    for position, stop in enumerate(what_if.stops):
        what_if.turn_to(position)
        notes[stop.label[0]] = describe_relocations(what_if.placed_moves)
    assert notes == {"1-0-2": [], "0-1-2": [], "0-0-3": [], "1-1-1": ["n2 is now in EU, not US."]}
