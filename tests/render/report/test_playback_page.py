"""The playback page of a run is self-contained and agrees with the result."""

from __future__ import annotations

import base64
import json
import os
import re
import shutil
import subprocess
import zlib
from functools import cache
from html import unescape
from itertools import pairwise
from pathlib import Path
from typing import Any

import pytest

from capgame.game.headless import run_level
from capgame.render.palette import DARK_PALETTE
from capgame.render.report.playback_page import playback_page
from capgame.render.report.svg import CELL_WIDTH
from capgame.render.report.timeline import draw_report_timeline
from capgame.views.shift.view import MoveMark
from capgame.views.timeline.finished import result_timeline
from tests.render.report.taken import EVIL, shot
from tests.support.run_cache import replayed_once  # noqa: F401 - a fixture

pytestmark = pytest.mark.usefixtures("replayed_once")

CHROMIUM = shutil.which("chromium") or shutil.which("google-chrome")
ALONE = "--headless --disable-gpu --disable-quic --no-first-run --disable-background-networking --disable-sync"


@cache
def page() -> str:
    return playback_page(shot())


@cache
def data() -> dict[str, Any]:
    packed = re.search(r'id="data">([^<]+)<', page())
    assert packed is not None
    return json.loads(zlib.decompress(base64.b64decode(packed[1])))


def test_final_budgets_match_the_result() -> None:
    """A write found lost after the shift is charged at the time that it was acknowledged."""
    result, (product,) = shot().result, data()["products"]
    assert result.truth.spent > 0 < result.uptime.spent
    uptime, truth, score = product["stands"][-1]
    assert uptime == pytest.approx(1e6 * (1 - result.uptime.spent / result.uptime.budget), abs=2)
    assert truth == pytest.approx(1e6 * (1 - result.truth.spent / result.truth.budget), abs=2)
    assert score == result.score


def drawn_lines(rows: list[int]) -> list[str]:
    """Return the letters of a drawing in their columns, as the page's script places them."""
    drawings = data()["drawings"]
    lines = []
    for row in rows:
        line = ""
        for run in drawings["rows"][row]:
            width, elements = drawings["runs"][run]
            cells = [" "] * width
            for _, attributes, text in (element for element in elements if element[0] == "text"):
                for x, letter in zip(attributes["x"].split(), text, strict=True):
                    cells[int(x) // CELL_WIDTH] = letter
            line += "".join(cells)
        lines.append(line)
    return lines


def frame_at(seconds: float) -> int:
    return data()["products"][0]["at"].index(seconds * 1_000_000)


@pytest.mark.parametrize("size", ["wide", "narrow"])
def test_every_machine_is_drawn_under_its_hotspot_and_inside_its_region(size: str) -> None:
    cluster_map = data()["products"][0][size]["map"]
    lines = drawn_lines(cluster_map["frames"][frame_at(5)]["rows"])
    assert {len(line) for line in lines} == {cluster_map["width"]}
    assert sorted(cluster_map["chips"]) == sorted(shot().level.cluster.nodes)
    for node, (region, (x, y, width, height)) in cluster_map["chips"].items():
        assert any(node in line[x : x + width] for line in lines[y : y + height])
        left, _, region_width, _ = cluster_map["regions"][region]
        assert left <= x < x + width <= left + region_width
    assert cluster_map["regions"]["us"][0] < cluster_map["regions"]["eu"][0]


@pytest.mark.parametrize("size", ["wide", "narrow"])
def test_messages_between_regions_travel_below_them_in_both_directions(size: str) -> None:
    cluster_map = data()["products"][0][size]["map"]
    routes = cluster_map["networks"][cluster_map["frames"][frame_at(1)]["network"]]["routes"]
    (from_x, from_y), (to_x, to_y), _ = routes["n1 n4"]
    assert from_x < to_x
    assert from_y == to_y > cluster_map["regions"]["us"][3]
    assert routes["n4 n1"][:2] == [[to_x, to_y], [from_x, from_y]]


def test_each_region_has_a_path_and_the_one_that_is_cut_off_is_shown() -> None:
    (product,) = data()["products"]
    index = frame_at(3)
    paths = product["wide"]["map"]["frames"][index]["paths"]
    assert [drawn_lines(paths[region])[0].split()[:2] for region in ("us", "eu")] == [["⌂", "US"], ["⌂", "EU"]]
    assert product["frames"][index]["worst"] == "eu"


@pytest.mark.parametrize("size", ["wide", "narrow"])
def test_timeline_has_the_fault_in_its_regions_band_and_tips_that_count_every_request(size: str) -> None:
    timeline = data()["products"][0][size]["timeline"]
    lines = drawn_lines(timeline["rows"])
    us, eu = (" ".join(lines[y : y + height]) for _, y, _, height in timeline["bands"])
    assert ("US" in us, "cut off" in us, "EU" in eu, "cut off" in eu) == (True, False, True, True)
    tips = " ".join(text for _, text in timeline["tips"])
    failed = sum(map(int, re.findall(r"(\d+) (?:late|refused)", tips)))
    uptime = shot().result.uptime
    assert failed == uptime.offered - uptime.in_time > 0


def test_timeline_has_the_moves_that_were_done_under_their_time() -> None:
    moves = [MoveMark(5_000_000, "route eu n1", done=True), MoveMark(9_000_000, "promote n2", done=False)]
    drawn = draw_report_timeline(result_timeline(shot().scored), moves, DARK_PALETTE, 56, 20)
    lane = drawn.canvas.text().splitlines()[-1]
    assert lane.index("▲route eu n1") == drawn.axis.left + drawn.axis.columns // 2
    assert "promote" not in lane


def test_a_frame_is_drawn_every_half_second_and_after_each_event() -> None:
    times = data()["products"][0]["at"]
    assert max(later - earlier for earlier, later in pairwise(times)) == 500_000
    for at, _, _ in data()["log"]:
        assert at > times[-1] or any(0 <= time - at <= 250_000 for time in times)


def test_two_minute_page_is_under_a_megabyte() -> None:
    """Extrapolated from ten seconds of a busy cluster; only the data grows."""
    packed = page().partition('id="data">')[2].partition("<")[0]
    assert 12 * len(packed) + len(page()) - len(packed) < 1_000_000


def test_recording_frames_does_not_change_the_digest() -> None:
    level = shot().level
    assert run_level(level, moves=["3s promote n4"]).result.digest == shot().result.digest


def test_page_escapes_names_and_loads_nothing_from_the_network() -> None:
    head = page().partition('id="data"')[0]
    assert EVIL not in page()
    assert EVIL in unescape(head)
    assert "default-src 'none'" in head
    assert not re.findall(r"<(?!a )[a-z]+ [^>]*(?:src|href)=|url\(\s*['\"]?(?!#)", page())


@pytest.mark.soak
@pytest.mark.skipif(CHROMIUM is None, reason="needs Chromium")
def test_browser_opens_the_page_without_console_errors(tmp_path: Path) -> None:
    file = tmp_path / "page.html"
    file.write_text(page(), "utf-8")
    root = ["--no-sandbox"] if hasattr(os, "geteuid") and os.geteuid() == 0 else []
    flags = [
        *ALONE.split(),
        *root,
        f"--user-data-dir={tmp_path}",
        "--enable-logging=stderr",
        "--virtual-time-budget=2000",
    ]
    done = subprocess.run(
        [str(CHROMIUM), *flags, "--dump-dom", file.as_uri()], capture_output=True, text=True, timeout=60
    )
    assert "CONSOLE" not in done.stderr
    assert 'id="node-n4"' in done.stdout
