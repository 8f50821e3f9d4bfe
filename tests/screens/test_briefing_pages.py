"""What the briefing's pages show, at any size."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import pytest
from golden import check_golden_with_messages
from players import briefing_text, playing
from quotes import QuotableText, quote, verbatim
from rich.cells import cell_len

from capgame.i18n import current_language, tr, tr_prose, tr_term
from capgame.levels.catalogue import find_level, load_all_levels
from capgame.levels.level import MAIN_CAMPAIGN
from capgame.levels.loader import load_text
from capgame.levels.sections.offers import Offer
from capgame.render.glyphs import RenderMode
from capgame.tui.messages import OpenLevel
from capgame.tui.preferences.keys import Keymap
from capgame.tui.preferences.options import PlayerOptions
from capgame.views.briefing.details import briefing_view
from tests.screens.briefing_levels import LEVELS, SMALL, WIDE

pytestmark = pytest.mark.slow

GOLDENS = Path(__file__).parents[1] / "golden" / "draw"
HOSTILE = "\x1b[31m[red]\u202en1\n\t漢"
SMALLEST = 80, 24


def unspaced(text):
    return "".join(text.split())


@pytest.mark.parametrize("level", LEVELS)
@pytest.mark.parametrize("page", ["choice", "details"])
def test_page_matches_its_golden(level, page):
    def make():
        keys = ("d", "i") if page == "details" else ()
        options = PlayerOptions(ink=RenderMode.FULL, language=current_language())
        return briefing_text(LEVELS[level], *keys, offer="raft", options=options) + "\n"

    check_golden_with_messages(GOLDENS / f"briefing_{level}_{page}.txt", make)


@pytest.mark.parametrize("size", [(120, 40), (100, 32), (200, 60), SMALLEST, (80, 60), (160, 24)])
async def test_details_show_offer_knobs_latencies_and_promises_at_any_size(tmp_path, size):
    view = briefing_view(WIDE)
    async with playing(tmp_path, size=size, level=WIDE, skip_home=True, offer="raft") as player:
        shown = ""
        for key in ("d", "pagedown", "tab", "pagedown"):
            await player.press(key)
            shown += player.text
    shown = QuotableText(shown)
    assert view.presets[0] in shown
    for knob in view.knobs:
        assert knob.name in shown
        assert f"[{knob.value}]" in shown
    for day in view.baseline_latencies:
        assert verbatim(f"{day.group[:6]}…{tr_term(day.f)} ") in shown
    for name in ("may-fail", "room-for", "pay-with", "the-shift"):
        assert quote(f"screens.{name}") in shown
    assert "~ 93 ms" in shown  # over the deadline


@pytest.mark.parametrize("language", ["en", "zh_CN"])
@pytest.mark.parametrize("campaign", [MAIN_CAMPAIGN, pytest.param("others", marks=pytest.mark.soak)])
async def test_the_smallest_screen_opens_on_the_whole_story_and_shows_each_selected_card(tmp_path, language, campaign):
    options = PlayerOptions(ink=RenderMode.FULL, language=language)
    async with playing(tmp_path, size=SMALLEST, home=True, chosen=False, options=options) as player:
        for level in load_all_levels():
            if (level.campaign == MAIN_CAMPAIGN) != (campaign == MAIN_CAMPAIGN):
                continue
            player.app.post_message(OpenLevel(level))
            await player.until(lambda level=level: tr_prose(level.title) in player.text.splitlines()[0])
            assert unspaced(tr_prose(level.story)) in unspaced(player.text), level.id
            cards = player.app.screen.plan.chooser.products[0].cards
            has_forecast = bool(player.app.screen.query(".-forecast"))  # it takes the room of the cards' details
            summary = tr("chooser.in-a-partition" if cards[0].expects_partition else "chooser.when-healthy")
            assert has_forecast or player.page_text.count(summary) == len(cards), level.id
            for card in cards:
                await player.press(card.key)
                assert f"[{card.name}]" in player.text, level.id
                last_fact = summary if has_forecast else card.card.description.systems
                assert unspaced(last_fact) in unspaced(player.text).replace("▌", ""), level.id


def test_without_a_partition_the_cards_open_on_latency_and_staleness():
    text = briefing_text(find_level("nothing-is-broken"), size=SMALLEST)
    assert tr("chooser.in-a-partition") not in text
    assert text.count(" ms, writes ") == 2
    assert "reads can lag" in text


@pytest.mark.parametrize(
    ("script", "count"),
    [
        ("faults: [{at: 5s, crash: n3}]", 0),
        ("faults: [{at: 5s, cut: us | eu}]", 2),
        ("faults: [{at: 5s, crash: n3, unseen: 5s}]", 2),
        ("causes: {a: {was: A}, b: {was: B}}\nfaults: [{at: 5s, crash: n3, if: a}, {at: 5s, crash: n2, if: b}]", 2),
    ],
)
def test_the_cards_rule_out_a_partition_only_if_no_fault_is_hidden(script, count):
    level = load_text(f"{find_level('nothing-is-broken').source}\n{script}\n")
    assert briefing_text(level, size=SMALLEST).count(tr("chooser.in-a-partition")) == count


def test_on_the_smallest_screen_detail_belongs_to_the_selected_card():
    payday = find_level("payday")
    assert briefing_text(payday, size=SMALLEST).count(tr("chooser.in-a-partition")) == 3
    text = briefing_text(payday, size=SMALLEST, offer="escrow")
    assert text.count(tr("chooser.in-a-partition")) == text.count(tr("chooser.real-systems")) == 1
    assert all(name in text for name in ("raft", "crdt", "◂ ●"))


def test_sliders_name_w_and_r():
    text = briefing_text(find_level("man-overboard"), size=SMALLEST, offer="quorum")
    assert "W = 3: Confirm" in text
    assert "R = 3: Ask" in text


async def test_the_selected_card_is_visible_among_many_offers(tmp_path):
    offers = tuple(Offer(f"raft{n}", "raft", (("snapshot-every", str(n)),)) for n in range(15))
    level = replace(SMALL, offers=offers, plays=(), plan_knobs=())
    async with playing(tmp_path, size=SMALLEST, level=level, skip_home=True, chosen=False) as player:
        for card in reversed(player.app.screen.plan.chooser.products[0].cards):
            await player.press("up")
            assert f"[{card.name}]" in player.text


async def test_the_selected_knob_has_its_note(tmp_path):
    async with playing(tmp_path, size=SMALLEST, level=WIDE, skip_home=True, offer="raft") as player:
        await player.press("shift+tab")
        for knob in player.app.screen.plan.briefing.knobs:
            assert verbatim(str(knob.help)) in player.text
            assert f"▸ {knob.name}" in player.text
            await player.press("down")


async def test_a_double_click_starts_the_card_that_its_first_click_selected(tmp_path):
    async with playing(tmp_path, size=SMALLEST, level=find_level("payday"), skip_home=True, offer="crdt") as player:
        await player.click("2  raft", times=2)  # it moves up when the card above it folds
        assert player.shift.config.offer.name == "raft"


def test_level_without_moves_shows_no_move_costs():
    text = briefing_text(replace(SMALL, moves=replace(SMALL.moves, allow=())), "d")
    assert quote("screens.only-watch") in text
    assert quote("screens.pay-with") not in text


def test_a_level_without_hints_says_so():
    assert quote("screens.no-hints") in briefing_text(replace(SMALL, hints=(), plays=()), "i")


@pytest.mark.parametrize("size", [SMALLEST, (120, 40)])
def test_control_characters_in_level_text_are_not_drawn(size):
    text = briefing_text(replace(SMALL, title=HOSTILE, story=HOSTILE * 9, hints=(HOSTILE,)), "i", size=size)
    assert "[red]" in text
    assert not {"\x1b", "\u202e", "\t"} & set(text)
    assert all(cell_len(row) <= size[0] for row in text.split("\n"))


async def test_line_mode_has_no_colours(tmp_path):
    options = PlayerOptions(ink=RenderMode.LINE)
    async with playing(tmp_path, level=SMALL, skip_home=True, options=options) as player:
        for key in ("i", "d"):
            await player.press(key)
            styles = [segment.style for strip in player.app.screen._compositor.render_strips() for segment in strip]
            assert not any(style and (style.color or style.bgcolor) for style in styles)


@pytest.mark.parametrize("from_page", [True, False])
def test_briefing_says_when_moves_must_wait_for_the_first_page(from_page):
    text = briefing_text(
        replace(SMALL, moves=replace(SMALL.moves, from_page=from_page)), "d", size=SMALLEST, whole=True
    )
    assert (quote("screens.from-page") in text) is from_page


async def test_a_change_of_ink_keys_or_language_reaches_every_part_of_the_page(tmp_path):
    async with playing(tmp_path, level=find_level("payday"), skip_home=True, offer="escrow") as player:

        async def change(**settings):
            await player.press("ctrl+o")
            for name, value in settings.items():
                setattr(player.app.options, name, value)
            player.app.apply_language()
            await player.press("escape")

        await player.press("i")
        await change(ink=RenderMode.ASCII, keymap=Keymap({"d": "x"}))
        assert player.text.isascii()
        assert f"x {tr('keys.details')}" in player.text
        await change(ink=RenderMode.FULL, language="zh_CN")
        assert all(text in player.text for text in ("选一个策略", "操作", "提示 1/", "─"))
        await change(language="en")
        await player.press("x")
        await change(ink=RenderMode.LINE)
        assert "╭─" in player.text  # the cluster's drawing has outlines instead of colours
