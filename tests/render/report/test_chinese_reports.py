"""Reports of a level written in Chinese: wide characters are aligned, and none is lost."""

from __future__ import annotations

import json
import re
import shutil
import subprocess
from functools import cache
from pathlib import Path

import pytest
from rich.cells import cell_len

import capgame
from capgame.analyses.account.items import Account
from capgame.game.headless import run_level
from capgame.game.runs import ScoredRun
from capgame.render.canvas import Canvas
from capgame.render.palette import DARK_PALETTE
from capgame.render.report.asciicast import asciicast
from capgame.render.report.capture import CapturedRun, FrameRecorder
from capgame.render.report.card import social_card
from capgame.render.report.summary import DebriefSummary
from capgame.render.report.svg import canvas_to_svg
from capgame.render.report.text import debrief_text
from tests.support import chinese
from tests.support.accounts import failed_item

PLACED = re.compile(r"\x1b\[(\d+);(\d+)H")
STYLE = re.compile(r"\x1b\[[\d;?]*[a-zA-Z]")


@cache
def shot() -> CapturedRun:
    camera = FrameRecorder(chinese.level())
    run = run_level(chinese.level(), hooks=camera.hooks, begun=camera.on_session_start)
    taken = camera.finish(run.result)
    account = Account((failed_item(9, "光缆断了。" * 20),))
    vars(taken)["summary"] = DebriefSummary(account)  # finding out takes seconds
    return taken


@pytest.mark.slow
def test_asciicast_positions_are_in_cells_not_characters() -> None:
    _, *events = map(json.loads, asciicast(shot(), (80, 24)).splitlines())
    sent = "".join(text for _, _, text in events if "\r\n" not in text)
    parts = PLACED.split(sent)[1:]
    ends = [int(x) - 1 + cell_len(STYLE.sub("", text)) for x, text in zip(parts[1::3], parts[2::3], strict=True)]
    assert max(ends) == 80
    assert chinese.level().title in STYLE.sub("", sent)
    assert "欧洲" in sent


def test_svg_places_wide_characters_at_their_cells() -> None:
    canvas = Canvas(12, 1, DARK_PALETTE)
    canvas.put(0, 0, "断n🚨e\u0301x")
    drawn = canvas_to_svg(canvas, DARK_PALETTE.text, DARK_PALETTE.background)
    places = dict(reversed(found) for found in re.findall(r'<text x="([\d ]+)"[^>]*>([^<]+)<', drawn))
    assert places == {"🚨": "30", "e\u0301": "50", "断nx": "0 20 60"}


def test_text_report_fits_80_cells() -> None:
    lines = debrief_text(ScoredRun(chinese.level(), shot().result), shot().summary).splitlines()
    assert max(map(cell_len, lines)) <= 80
    assert "".join(line.strip() for line in lines).count("光缆断了。") == 20
    assert chinese.level().title in lines[0]


def test_a_card_names_the_level() -> None:
    assert chinese.level().title in social_card(shot())


@pytest.mark.skipif(shutil.which("node") is None, reason="needs node")
def test_browser_script_clips_text_by_cell_width() -> None:
    script = (Path(capgame.__file__).parent / "render/report/web/common.js").read_text(encoding="utf-8")
    own = script[script.index("const WIDE") : script.index("const calm")]
    asked = 'console.log(JSON.stringify([cells("断n🚨e\\u0301"), clip("断了🚨", 5), clip("abcdef", 4), clip("ab", 4)]))'
    completed = subprocess.run(["node", "-e", own + asked], capture_output=True, text=True, check=True)
    assert json.loads(completed.stdout) == [6, "断了…", "abc…", "ab"]
