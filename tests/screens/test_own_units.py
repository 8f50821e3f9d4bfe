"""A level that names its unit and places shows them on every screen, and leaves them behind afterwards."""

from __future__ import annotations

import re

import pytest

from capgame.i18n import NO_WORDS, level_words, set_language
from capgame.levels.loader import load_text
from capgame.tui.debrief.screen import DebriefScreen
from capgame.tui.home.screen import HomeScreen
from capgame.tui.messages import GoHome, StartShift
from capgame.tui.playground.screen import PlaygroundScreen
from capgame.tui.shift.screen import ShiftScreen
from tests.support.own_units import ARCADE, HOTEL, SIMPLE, STORIES, clinic, default_nouns, forbidden_lines
from tests.support.players import playing
from tests.support.sampling import soak_except

pytestmark = pytest.mark.slow

SMALL = (80, 24)
LARGE = (120, 40)
BARE_REGION = re.compile(r"(?<![(\w])(?<!route )(us|eu)\b(?! n\d)")  # a map's title and a move have the id
REGION_OF_EXPERIMENT = re.compile(r"\b(US|EU)\b")  # "how it works" has a cluster of its own


async def tour(player, offer, move):
    """Return the text of each screen from the choice to the what-if."""
    screens = []

    async def visit(*keys):
        for key in keys:
            await player.press(key)
            screens.append(str(player.text))

    await visit("down", "down", "tab", "pagedown", "tab")
    player.app.post_message(StartShift(offer, seed="KIWI"))
    await player.until(lambda: isinstance(player.app.screen, ShiftScreen))
    while player.shift.view.now < 5_000_000:
        await player.frames(1, 200_000)
        if not player.shift.live.running:
            await visit("space")
    await player.burst(f":{move}")
    await visit("space", "enter")
    await player.frames(5, 200_000)
    await visit("enter", "i", "i", "question_mark", "escape")
    await player.until_it_is_over()
    await player.until_analysed()
    await visit("tab", "pagedown", "tab", "tab")
    for key, *inside in (("o", *["enter"] * 7), ("m", "pagedown"), ("i", "down"), ("left", "left", "left")):
        if key not in player.app.screen.active_bindings:
            await visit("tab")
        await visit(key)
        await player.until(lambda: not isinstance(player.app.screen, DebriefScreen))
        await player.until(lambda: re.search(r"\bn[1-4]\b|escrow|raft", str(player.text)))  # it has finished loading
        screens.append(str(player.text))
        for step in (*inside, "escape"):
            if not isinstance(player.app.screen, DebriefScreen):
                await visit(step)
    return "\n".join(screens)


@pytest.mark.soak
@pytest.mark.parametrize(
    ("source", "offer", "move", "size", "language"),
    [
        pytest.param(HOTEL + SIMPLE, "crdt", "route us n2", SMALL, "en", id="oversold"),
        pytest.param(HOTEL, "primary-backup", "promote n3", LARGE, "en", id="lost-rooms", marks=pytest.mark.soak),
        pytest.param(HOTEL, "escrow", "rebalance n1 n2 2", LARGE, "zh_CN", id="shares"),
        pytest.param(ARCADE + SIMPLE, "crdt", "route us n2", SMALL, "en", id="overdrawn", marks=pytest.mark.soak),
        pytest.param(ARCADE, "primary-backup", "promote n3", LARGE, "en", id="lost-tokens"),
    ],
)
async def test_no_screen_has_the_default_unit_or_a_bare_region(source, offer, move, size, language, tmp_path):
    set_language(language)
    level = load_text(source, "level.yaml")
    async with playing(tmp_path, level=level, size=size) as player:
        text = await tour(player, offer, move)
        assert sorted(set(forbidden_lines(text))) == []
        assert level.units[0].one in text
        assert "LISBON (eu)" in text
        assert [line for line in text.splitlines() if BARE_REGION.search(line)] == []
        player.app.post_message(GoHome())
        await player.until(lambda: isinstance(player.app.screen, HomeScreen))
        assert level_words() == NO_WORDS


@pytest.mark.soak
@pytest.mark.parametrize(("size", "language"), [(LARGE, "en"), pytest.param(SMALL, "zh_CN", marks=pytest.mark.soak)])
@pytest.mark.parametrize("kind", soak_except(STORIES, "counter"))
async def test_no_screen_has_a_default_noun(kind, size, language, tmp_path):
    set_language(language)
    level = load_text(clinic(kind) + SIMPLE * (size == SMALL), "level.yaml")
    async with playing(tmp_path, level=level, size=size) as player:
        text = await tour(player, level.offers[0].name, "route us n2")
    assert default_nouns(kind, text) == []
    assert "nurse" in text


@pytest.mark.parametrize(
    ("source", "phrases"),
    [(HOTEL, ["3 rooms left", "Ann@n1 reserve #1"]), (ARCADE, ["100 tokens"])],
    ids=["rooms", "tokens"],
)
async def test_how_it_works_uses_the_levels_unit(source, phrases, tmp_path):
    level = load_text(source + SIMPLE, "level.yaml")
    async with playing(tmp_path, level=level, size=LARGE) as player:
        await player.press("1", "p")
        await player.until(lambda: isinstance(player.app.screen, PlaygroundScreen))
        text = str(player.text)
    assert [phrase for phrase in phrases if phrase not in text] == []
    assert forbidden_lines(REGION_OF_EXPERIMENT.sub("", text)) == []
