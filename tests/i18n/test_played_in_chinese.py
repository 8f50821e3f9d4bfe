"""Playing in another language: recorded data stays the same, and the language can be switched in the game."""

from __future__ import annotations

import asyncio
import json
import re
from pathlib import Path

import pytest

from capgame.game.headless import run_level
from capgame.game.runs import ScoredRun
from capgame.i18n import PSEUDO_LANGUAGE, current_language, punctuate, set_language, tr, tr_reason, using_language
from capgame.levels.catalogue import find_level
from capgame.records.progress import Progress
from capgame.records.share_code import encode_run
from capgame.render.text import text_width
from capgame.tui.playground import fault_form
from capgame.tui.preferences.options import PlayerOptions
from tests.support.chinese import last_translated  # noqa: F401 - a fixture
from tests.support.command import capgame
from tests.support.players import playing

pytestmark = pytest.mark.usefixtures("last_translated")

ZH = "zh_CN"
RUN = ("run", "two-rooms", "--move", "19s promote n2", "--move", "20s promote n1", "--until", "26s")
HAN = re.compile("[\u4e00-\u9fff]")


@pytest.mark.slow
def test_json_and_saved_files_are_the_same_in_every_language(tmp_path: Path) -> None:
    """The run has pages, refusals, anomalies and a refused move."""
    files = {"--save": "run.capreplay", "--history": "run.edn", "--trace": "trace.jsonl"}
    written, stdout = {}, {}
    for language in ("en", "zh"):
        (folder := tmp_path / language).mkdir()
        wanted = [word for flag, name in files.items() for word in (flag, str(folder / name))]
        stdout[language] = capgame(*RUN, *wanted, "--lang", language).stdout
        written[language] = [(folder / name).read_bytes() for name in files.values()]
    assert written["en"] == written["zh"]
    assert HAN.search(stdout["zh"])
    assert not HAN.search(stdout["en"])
    english, chinese = (json.loads(capgame(*RUN, "--json", "--lang", language).stdout) for language in ("en", "zh"))
    assert english | {"wall_s": 0} == chinese | {"wall_s": 0}


@pytest.mark.slow
def test_share_code_is_the_same_in_every_language() -> None:
    def code(language: str) -> str:
        with using_language(language):
            level = find_level("first-cut")
            return encode_run(ScoredRun(level, run_level(level, moves=("1s route eu n1", "16s route eu n1")).result))

    assert code("en") == code(ZH)


def test_plain_text_reason_is_translated_with_the_punctuation_of_the_language() -> None:
    why = "n2 has no share left, and cannot reach n1"
    shown = tr("refusals.shown-no-share-cannot-reach", node="n2")
    assert punctuate("{}: {}.", "eu", tr_reason(why)) == f"eu: {shown}."
    set_language(ZH)
    assert punctuate("{}: {}.", "eu", tr_reason(why)) == f"eu：{tr_reason(why)}。"
    assert re.fullmatch(f"n2 {HAN.pattern}+，{HAN.pattern}+", tr_reason(why))
    assert HAN.search(tr_reason("n1 is already the primary"))  # why a script's order failed
    assert [tr_reason(own) for own in ("my own strategy says no", "my backend is down")] == [
        "my own strategy says no",
        "my backend is down",
    ]


@pytest.mark.slow
def test_language_changed_in_settings_applies_at_once_and_is_saved(tmp_path: Path) -> None:
    async def main() -> None:
        async with playing(tmp_path, won=True) as player:
            await player.until(lambda: "The First Cut" in player.text)
            await player.press("ctrl+o", "down", "right")
            assert current_language() == ZH
            await player.press("escape")
            assert "The First Cut" not in player.text
            assert tr("keys.quit") in player.text.splitlines()[-1]
            await player.press("ctrl+o", "down", "down", "right", "right")  # the ascii ink
            assert current_language() == "en"
            await player.press("escape")
            assert player.text.isascii()
            assert "The First Cut" in player.text

    asyncio.run(main())
    assert Progress(tmp_path).chosen("settings")["language"] == ZH


@pytest.mark.parametrize("language", [ZH, PSEUDO_LANGUAGE])
@pytest.mark.slow
async def test_screens_before_a_shift_fit_80x24_when_translated(language: str, tmp_path: Path) -> None:
    """Covers home, briefing, plan, help and shift, and the main key hint of each."""
    options = PlayerOptions(language=language, reduced_motion=True, kernel="stepped", prepares_rewind=False)
    async with playing(tmp_path, size=(80, 24), won=True, options=options) as player:
        for key, does in (("", "play"), ("enter", "start"), ("tab", "start"), ("?", "scroll"), ("escape", "start")):
            await player.press(*filter(None, [key]))
            lines = player.text.splitlines()
            assert max(map(text_width, lines)) <= 80
            assert tr(f"keys.{does}") in "".join(lines[-2:]), player.text
        await player.press("enter")
        await player.frames(1)
        assert tr("common.uptime").lower() in player.text
        assert tr("screens.attention-head") in player.text


def test_fault_form_round_trips_in_chinese() -> None:
    """Translated placeholders for empty fields must not get into the level."""
    set_language(ZH)
    fault = {"at": "3s", "link": "n1 <-> n2", "delay": "50ms"}
    assert fault_form._fault_entry(fault_form.answers_for_fault(fault)) == fault
