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
from pathlib import Path
from typing import Any

import pytest

from capgame.game.headless import run_level
from capgame.render.report.playback_page import playback_page
from tests.render.report.taken import EVIL, shot
from tests.support.run_cache import replayed_once  # noqa: F401 - a fixture

pytestmark = pytest.mark.usefixtures("replayed_once")

CHROMIUM = shutil.which("chromium") or shutil.which("google-chrome")
ALONE = "--headless --disable-gpu --disable-quic --no-first-run --disable-background-networking --disable-sync"


@cache
def page() -> str:
    return playback_page(shot())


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
