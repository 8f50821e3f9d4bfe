"""What the briefing's pages show, at any size."""

from __future__ import annotations

from dataclasses import replace
from pathlib import Path

import pytest
from rich.cells import cell_len

from capgame.i18n import current_language, tr, tr_prose, tr_term
from capgame.levels.catalogue import find_level, load_all_levels
from capgame.levels.level import MAIN_CAMPAIGN
from capgame.levels.sections.offers import Offer
from capgame.render.glyphs import RenderMode
from capgame.tui.messages import OpenLevel
from capgame.tui.preferences.keys import Keymap
from capgame.tui.preferences.options import PlayerOptions
from capgame.views.briefing.details import briefing_view
from tests.screens.briefing_levels import LEVELS, SMALL, WIDE
from tests.support.golden import check_golden_with_messages
from tests.support.players import briefing_text, playing
from tests.support.quotes import QuotableText, quote, verbatim
from tests.support.sampling import sample_cases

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


@pytest.mark.parametrize("size", sample_cases([(120, 40), (100, 32), (200, 60), SMALLEST, (80, 60), (160, 24)], 2))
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
        assert verbatim(f"{day.group[:6].upper()}…{tr_term(day.f)} ") in shown
    for name in ("may-fail", "room-for", "pay-with", "the-shift"):
        assert quote(f"screens.{name}") in shown
    assert "~ 93 ms" in shown  # over the deadline


@pytest.mark.soak
@pytest.mark.parametrize("language", ["en", "zh_CN"])
@pytest.mark.parametrize("campaign", [MAIN_CAMPAIGN, pytest.param("others", marks=pytest.mark.soak)])
async def test_the_smallest_screen_shows_every_strategy_and_replica_without_scrolling(tmp_path, language, campaign):
    options = PlayerOptions(ink=RenderMode.FULL, language=language)
    async with playing(tmp_path, size=SMALLEST, home=True, chosen=False, options=options) as player:
        for level in load_all_levels():
            if (level.campaign == MAIN_CAMPAIGN) != (campaign == MAIN_CAMPAIGN):
                continue
            player.app.post_message(OpenLevel(level))
            await player.until(lambda level=level: tr_prose(level.title) in player.text.splitlines()[0])
            cards = player.app.screen.plan.chooser.products[0].cards
            for card in cards:
                await player.press(card.key)
                text = player.text
                selected = f"[{card.name}]" if len(cards) > 1 else f" {card.name} "
                assert selected in text, level.id
                assert all(f" {other.name} " in text for other in cards if other is not card), level.id
                assert all(node in text for region in level.cluster.regions for node in region.nodes), level.id
                assert not player.app.screen.body.max_scroll_y, level.id
                assert campaign != MAIN_CAMPAIGN or unspaced(tr_prose(level.story)) in unspaced(text), level.id


def test_a_long_story_is_cut_after_a_sentence_and_is_whole_in_the_details():
    story = " ".join(f"This is sentence number {n} of a long story." for n in range(12))
    level = replace(SMALL, story=story)
    assert "number 4 of a long story. …" in " ".join(briefing_text(level, size=SMALLEST).split())
    assert unspaced(story) in unspaced(briefing_text(level, "d", size=SMALLEST, whole=True))


def test_where_latency_decides_the_map_marks_what_is_late():
    level, late = find_level("nothing-is-broken"), "84 ms: late"
    assert late in briefing_text(level, size=SMALLEST, offer="raft")
    assert late not in briefing_text(level, size=SMALLEST, offer="crdt")


def test_a_setting_is_shown_before_its_strategy_is_selected():
    lines = briefing_text(find_level("anybody-home"), size=SMALLEST, offer="crdt").splitlines()
    row = next(index for index, line in enumerate(lines) if " raft " in line)
    assert "●" in lines[row + 1]
    assert "Wait 5s for a leader" in lines[row + 1]


def test_the_details_explain_the_selected_strategy():
    text = briefing_text(find_level("sold-out"), "shift+tab", size=SMALLEST, offer="crdt", whole=True)
    assert all(
        quote(name) in text for name in ("cards.crdt-stands-for", "cards.every-node-answers", "cards.crdt-systems")
    )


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
        await player.click("2  raft", times=2)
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
            await player.do("settings")
            for name, value in settings.items():
                setattr(player.app.options, name, value)
            player.app.apply_language()
            await player.press("escape")

        await player.do("hint")
        await change(ink=RenderMode.ASCII, keymap=Keymap({"d": "x"}))
        assert player.text.isascii()
        assert f"x {tr('keys.details')}" in player.text
        await change(ink=RenderMode.FULL, language="zh_CN")
        assert all(text in player.text for text in ("选择", "操作", "提示 1/", "─"))
        await change(language="en")
        await change(ink=RenderMode.LINE)
        assert "╭─" in player.text  # the map has outlines instead of colours
