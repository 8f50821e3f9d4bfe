"""Choosing a strategy, seeing how it works, and the trade-off afterwards, by keys."""

from __future__ import annotations

import re
from dataclasses import replace
from types import SimpleNamespace
from unittest.mock import AsyncMock

import pytest

from capgame.analyses.reruns.jobs import Worker
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.strategies.cap import CapLabel
from capgame.tui.briefing.screen import BriefingScreen
from capgame.tui.debrief.what_if_screen import WhatIfScreen
from capgame.tui.playground.screen import PlaygroundScreen
from capgame.views.briefing.cards import strategy_card
from tests.support.briefings import open_briefing
from tests.support.players import idle_result, playing
from tests.support.quotes import quote

SOLD_OUT = find_level("sold-out")  # 1 is crdt, 2 is raft
SIZES = [(80, 24), (120, 40)]


def briefed(folder, level=SOLD_OUT, **how):
    return playing(folder, level=level, skip_home=True, chosen=False, **how)


@pytest.mark.parametrize("size", SIZES)
@pytest.mark.slow
async def test_nothing_starts_until_a_strategy_is_chosen(tmp_path, size):
    async with briefed(tmp_path, size=size) as player:
        assert quote("chooser.choose") in player.text
        assert "[" not in player.text
        assert tr("verdict.no-known-win") not in player.text
        await player.press("enter", "enter")
        await player.do("watch", "details")
        await player.press("enter")
        assert isinstance(player.app.screen, BriefingScreen)
        assert quote("chooser.choose-first") in player.text
        await player.press("down", "down", "enter")
        assert player.shift.config.offer.name == "raft"
    async with briefed(tmp_path, size=size) as player:
        assert "[raft]" in player.text


async def test_the_shift_has_the_limits_that_the_choice_showed(tmp_path):
    async with briefed(tmp_path, find_level("overbooked"), won=True) as player:  # so the night is a random one
        limits = re.findall(r"max (\d+)", player.text)
        await player.choose_strategy("crdt")
        await player.press("enter")
        assert len(limits) == 2
        assert re.findall(r"max (\d+)", player.text) == limits


async def test_the_only_visible_offer_needs_no_choosing(tmp_path):
    async with briefed(tmp_path, find_level("first-cut")) as player:
        assert quote("chooser.only-one") in player.text
        await player.press("enter")
        assert player.shift.config.offer.name == "raft"


@pytest.mark.slow
async def test_each_product_is_chosen_in_turn(tmp_path):
    async with briefed(tmp_path, find_level("opening-night"), size=(80, 24)) as player:
        for product, key in (("cart", "1"), ("seats", "2"), ("wallet", "2")):
            await player.press("enter")
            assert f"{product} ✓" not in player.text
            await player.press(key)
            assert f"{product} ✓" in player.text
            await player.press("enter")
        assert player.shift.config.offer.name == "cart=crdt,seats=escrow,wallet=raft"


async def test_a_hint_names_the_offers_with_no_known_win_and_choosing_closes_it(tmp_path):
    async with briefed(tmp_path, size=(80, 24)) as player:
        await player.do(*["hint"] * (len(SOLD_OUT.hints) + 1))
        assert quote("chooser.no-known-win-hint", offers="crdt") in player.text
        await player.choose_strategy("raft")
        assert quote("chooser.no-known-win-hint") not in player.text


async def test_narrow_footer_keeps_key_hints_apart(tmp_path):
    async with briefed(tmp_path, find_level("opening-night"), size=(80, 24)) as player:
        await player.do("offer(1)")
        assert f"  h {tr('keys.hint')}  " in player.text
        assert f"  ? {tr('keys.help')}" in player.text


@pytest.mark.slow
async def test_a_strategy_opens_in_the_playground_and_escape_returns_to_the_same_choice(tmp_path):
    async with briefed(tmp_path, find_level("overbooked"), size=(80, 24)) as player:
        await player.choose_strategy("escrow")
        choice = player.text
        await player.do("experiment")
        await player.press("enter", "enter")
        await player.do("write", "undo")
        await player.until(lambda: isinstance(player.app.screen, PlaygroundScreen) and "esc back" in player.text)
        assert (player.shift.config.strategy.id, player.shift.config.level.workload.kind) == ("escrow", "tickets")
        assert player.app._navigation.current_link.code
        await player.press("escape")
        assert player.text == choice


@pytest.mark.slow
@pytest.mark.parametrize("size", SIZES)
async def test_the_debrief_opens_on_the_trade_off_and_one_key_replays_the_night(tmp_path, size):
    lost = idle_result("sold-out", strategy="crdt", seed="MANGO")
    async with briefed(tmp_path, size=size) as player:
        await player.end_with(lost)
        await player.until(lambda: quote("account.theorem-answered") in player.text)
        assert quote("result.needs-strategy") in player.text
        await player.do("what_if")  # the first press shows the better play
        await player.press("escape")
        await player.do("what_if")
        await player.until(lambda: quote("whatif.name-strategy", offer="crdt") in player.text)
        await player.press("escape")
        await player.do("details")
        assert quote("report.happened") in player.text
        await player.press("escape")
        await player.do("again(2)")
        assert (player.shift.config.offer.name, player.shift.config.seed) == ("raft", "MANGO")


@pytest.mark.slow
async def test_advice_that_arrives_while_the_what_if_opens_is_shown(tmp_path, monkeypatch):
    compose_body = WhatIfScreen.compose_body

    def compose_before_the_advice(screen):
        with monkeypatch.context() as patch:
            patch.setattr(screen._analysis, "_mistake", None)
            yield from compose_body(screen)
        screen.follow_analysis()

    monkeypatch.setattr(WhatIfScreen, "compose_body", compose_before_the_advice)
    monkeypatch.setattr(WhatIfScreen, "_measure_with", AsyncMock())  # a new measurement would redraw it too
    async with briefed(tmp_path) as player:
        await player.end_with(idle_result("sold-out", strategy="crdt", seed="MANGO"))
        await player.until_analysed()
        await player.do("what_if")  # the first press shows the better play
        await player.press("escape")
        await player.do("what_if")
        assert quote("whatif.name-strategy", offer="crdt") in player.text


@pytest.mark.slow
async def test_after_a_loss_with_an_offer_that_cannot_win_enter_leads_to_the_chooser(tmp_path):
    async with briefed(tmp_path) as player:
        await player.end_with(idle_result("sold-out", strategy="crdt"))
        await player.press("enter")
        assert isinstance(player.app.screen, BriefingScreen)
        assert player.text.count(tr("verdict.no-known-win")) == 1


@pytest.mark.slow
async def test_trade_off_reports_a_missing_worker_and_keys_still_work(tmp_path):
    def refuse(_):
        raise OSError

    async with briefed(tmp_path, size=(80, 24)) as player:
        player.app.scheduler.adopt(Worker.ANALYSIS, SimpleNamespace(submit=refuse, close=lambda: None))
        await player.end_with(replace(idle_result("sold-out", strategy="crdt"), digest="unseen"))
        await player.until(lambda: tr("tradeoff.not-run") in player.text)
        await player.do("again(2)")
        assert player.shift.config.offer.name == "raft"


@pytest.mark.sampled
@pytest.mark.parametrize("width", [80, 120, 124, 200])
async def test_a_contract_leaves_the_limit_on_other_wrong_answers_in_view(tmp_path, width):
    async with briefed(tmp_path, find_level("the-like-button"), size=(width, 24)) as player:
        assert re.search(r"no lost writes; others: max \d+", player.text)


async def test_a_contract_against_the_only_possible_harm_is_the_whole_limit(tmp_path):
    async with briefed(tmp_path, find_level("sold-out"), size=(120, 40)) as player:
        assert "no oversell" in player.text
        assert "max 0" not in player.text


@pytest.mark.parametrize("size", [(80, 24), (200, 55)], ids=["one line each", "full map"])
async def test_the_map_shows_the_quorum_and_follows_its_setting(tmp_path, size):
    async with briefed(tmp_path, find_level("man-overboard"), size=size) as player:
        await player.choose_strategy("quorum")
        await player.press("right")
        wording = "W4 R3" if size == (80, 24) else tr("chooser.quorums", w=4, r=3, n=5)
        assert player.text.count(wording) == 5
        await player.choose_strategy("raft")
        assert player.text.count(tr("chooser.needs", count=3, n=5)) == 1  # only the leader gathers one


@pytest.mark.sampled
@pytest.mark.parametrize(("name", "times"), [("opening-bell", ["0:22"]), ("read-the-room", []), ("sold-out", [])])
async def test_the_timeline_has_the_crowds_that_change_alike_every_night_and_no_hidden_fault(tmp_path, name, times):
    async with briefed(tmp_path, replace(find_level(name), story="A story."), size=(80, 24)) as player:
        assert re.findall(r"\d:\d[1-46-9]", player.text)[:1] == times
        assert "╱" not in player.text


@pytest.mark.slow
@pytest.mark.parametrize("offer", ["1", "2", "3"])
async def test_how_it_works_explains_the_strategy_before_it_cites_papers(tmp_path, offer):
    async with briefed(tmp_path, find_level("overbooked"), size=(80, 24)) as player:
        await player.press(offer)
        config = player.app.screen.run_config
        await player.do("experiment")
        await player.until(lambda: isinstance(player.app.screen, PlaygroundScreen) and "esc back" in player.text)
        text, description = " ".join(player.text.split()), strategy_card(config).description
        parts = description.summary, description.healthy, config.strategy.paper, "Press ↵"
        positions = [text.index(part) for part in parts]
        assert positions == sorted(positions)


@pytest.mark.slow
@pytest.mark.parametrize("level", ["closing-night", "skeleton-crew"])
async def test_the_forecast_spells_out_a_cut_between_replicas_on_the_smallest_screen(tmp_path, level):
    async with briefed(tmp_path, find_level(level), size=(80, 24)) as player:
        assert "only a machine is cut off, all customers can still reach it" in player.text
        assert "╲n1 cut" in player.text
        assert player.app.screen.body.max_scroll_y == 0


@pytest.mark.slow
@pytest.mark.parametrize("size", [(80, 24), (120, 40)])
async def test_knobs_set_on_the_choice_page_change_the_card_and_the_shift(tmp_path, size):
    async with playing(tmp_path, size=size, home=True) as player:
        await open_briefing(player, "man-overboard")
        assert "force" in player.text
        await player.choose_strategy("quorum")
        card = player.app.screen.plan.chooser.products[0].selected.card
        await player.press("left", "left", "down", "left")
        await player.click("◂ ●")  # W is at its lowest already
        await player.press("down", "left")
        assert "Confirm a scan once 1 of 5" in player.text
        changed = player.app.screen.plan.chooser.products[0].selected.card
        assert (card.label, changed.label) == (CapLabel.NEITHER, CapLabel.AP)
        assert changed.description.summary != card.description.summary
        await player.press("enter")
        assert [player.shift.config.knobs[name] for name in "rw"] == [1, 1]
