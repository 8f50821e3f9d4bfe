"""Tests of the static site in Chromium, which a plain `pytest` doesn't collect.

They need Node.js, a browser and `pip install -e '.[browser]'`. $SITE may name a site that is already built.

    pytest -n0 tests/site/in_browser.py            what CI runs
    pytest -n0 tests/site/in_browser.py -m soak    every reference replay, and opening a level file offline
"""

from __future__ import annotations

import os
import shutil
from pathlib import Path

import pytest

from capgame.i18n import set_language, tr
from capgame.levels.catalogue import find_level, load_all_levels
from capgame.levels.editing.open_file import DRAFTS_FOLDER, OpenFile
from capgame.levels.level import MAIN_CAMPAIGN
from capgame.playground.codes import encode_playground
from capgame.playground.own_levels import register_own_level
from capgame.playground.state import PlaygroundState
from capgame.records.progress import Progress
from capgame.render.text import text_width
from tests.site.browser import CHROMIUM, Visitor, profile, served
from tests.support.command import capgame
from tests.support.shared_playground import FIVE_STEPS

ROOT = Path(__file__).parents[2]
FONT = '100px "capgame mono", "capgame braille", serif'
MEASURE_WIDTHS = f"""glyphs => {{
  const canvas = Object.assign(document.createElement("canvas").getContext("2d"), {{ font: '{FONT}' }});
  return [...glyphs].map((glyph) => Math.round(canvas.measureText(glyph).width));
}}"""
BACKGROUND = "getComputedStyle(document.querySelector('.xterm-rows > div:nth-child(3) > span')).backgroundColor"
IS_GAME_FOCUSED = "() => document.activeElement.closest('#terminal')"
WAIT_FOR_CACHE = "navigator.serviceWorker.ready.then(() => true)"

pytestmark = pytest.mark.skipif(not (CHROMIUM and shutil.which("npm")), reason="needs Chromium and npm")


@pytest.fixture(scope="module")
def site(tmp_path_factory: pytest.TempPathFactory) -> Path:
    if prebuilt := os.environ.get("SITE"):
        return Path(prebuilt).absolute()
    folder = tmp_path_factory.mktemp("host") / "capgame"
    result = capgame("site", str(folder))
    assert result.returncode == 0, result.stderr
    return folder


def rendered_glyphs() -> str:
    """Return the narrow non-ASCII characters that the game can draw. Chinese uses the visitor's own fonts."""
    sources = [path for package in ("render", "tui", "views") for path in (ROOT / "capgame" / package).rglob("*.py")]
    sources = [path for path in sources if path.name != "keyboard_layouts.py"]  # its letters are typed, not drawn
    texts = (path.read_text(encoding="utf-8") for path in (*sources, *(ROOT / "capgame" / "i18n").glob("*.po")))
    return "".join(
        sorted({glyph for text in texts for glyph in text if not glyph.isascii() and text_width(glyph) == 1})
    )


def finish_tutorial(player: Visitor) -> None:
    """Send no key too many: it would start the first level, and a running shift refuses links."""
    player.press("w")
    player.until(tr("tutorial.do-read"))
    player.press(*"rcwr12wh")
    for prompt, key in (
        (tr("tutorial.do-rewind"), "Enter"),
        (tr("tutorial.c-heading"), "1"),
        (tr("tutorial.a-heading"), "2"),
        (tr("tutorial.do-play"), "Enter"),
    ):
        player.until(prompt)
        player.press(key)


def test_link_of_a_won_shift_verifies_in_the_cli_and_the_offline_page(site: Path) -> None:
    """This is one long scenario, because starting the game in a browser is slow."""
    requested_urls, console_messages = [], []
    with profile() as context:
        context.on("request", lambda request: requested_urls.append(request.url.removeprefix("blob:")))
        context.on("console", lambda message: console_messages.append(message.text))
        with served(site) as address:
            player = Visitor(context, address)
            player.until(tr("tutorial.no-price"))
            glyphs = rendered_glyphs()
            widths = dict(zip(glyphs, player.page.evaluate(MEASURE_WIDTHS, glyphs), strict=True))
            assert {glyph for glyph, width in widths.items() if width != 60} == set()
            finish_tutorial(player)
            first_title = next(level.title for level in load_all_levels() if level.campaign == MAIN_CAMPAIGN)
            player.until(first_title)
            player.page.goto(f"{address}#level=first-cut&seed={find_level('first-cut').seed}&strategy=raft")
            player.until("The First Cut")
            while tr("screens.attention-head") not in player.text:
                player.press("Enter")
                player.page.wait_for_timeout(2_000)
            player.press("+", "+", "+", "+")
            player.until("‖ 0:14")
            player.until(tr("outlook.estimate"))
            player.move("route eu n1")
            player.until("◆◆◇")
            player.to_the_debrief()
            player.until(tr("whatif.key"))
            player.page.wait_for_timeout(3_000)  # a debrief ignores keys at first
            player.press("i", "ArrowRight")
            player.until(tr("whatif.gain", gain=0).removeprefix("+0"))
            player.press("Escape")
            player.until(tr("whatif.key"))
            player.press("F6", "Tab", "Enter")  # "Files", without a mouse
            assert player.page.is_visible("#export")
            player.press("Escape")
            player.page.wait_for_function(IS_GAME_FOCUSED)
            player.press("F6", "Enter")  # "Copy link"
            player.until(tr("terminal.copy-unconfirmed")[:20], tr("site.link-sent")[:20])
            copied = player.page.evaluate("navigator.clipboard.readText()")
            link = player.shared()
            assert copied == link
            assert player.page.evaluate(WAIT_FOR_CACHE)
            player.page.close()

        replayed = capgame("replay", link)
        assert (replayed.returncode, link.partition("#")[0]) == (0, address), replayed.stderr
        assert "digest" in replayed.stdout

        offline = Visitor(context, link)  # the server has stopped
        verdict = offline.until(tr("shared.tag-refused"), tr("shared.tag-undecided"), tr("site.verified-replay"))
        assert verdict == tr("site.verified-replay"), offline.text
        offline.press("Escape", "Escape")
        offline.until(first_title)
        offline.press("c")  # the level that was won is in On Call
        offline.until("★ 3 of")
        assert console_messages == []  # no security policy violation, and the memory image had every module
        offline.press("b")
        offline.until("x = ")
        offline.press("w")
        offline.until("write 1 → ok")
        offline.page.wait_for_timeout(5_000)  # the last messages arrive
        offline.press("m", "5", "l")
        offline.until("write 1 → unknown")
    assert [url for url in requested_urls if not url.startswith(address.removesuffix(f"{site.name}/"))] == []


@pytest.mark.soak
def test_a_design_that_is_built_in_the_browser_verifies_in_the_cli(site: Path) -> None:
    with profile() as context, served(site) as address:
        player = Visitor(context, f"{address}#level=moving-day&seed=VAN&strategy=escrow")
        player.until(tr("placement.heading", count=3))
        player.press("ArrowLeft", "+", "+", "f")
        player.until(tr("placement.side", number=2, machines=3))
        player.press("Enter")
        player.until("‖ 0:00")
        player.press("k")
        player.until("escrow 1-0-2")
        player.page.wait_for_timeout(3_000)  # a debrief ignores keys at first
        link = player.shared()
    replayed = capgame("replay", link, "--json")
    assert replayed.returncode == 0, replayed.stderr
    assert "west:1 mid:0 east:2" in replayed.stdout


@pytest.mark.soak
def test_the_finale_is_tested_in_the_browser_and_verifies_in_the_cli(site: Path) -> None:
    with profile() as context, served(site) as address:
        player = Visitor(context, f"{address}#level=launch-day&strategy=raft")
        player.until(tr("drill.goal"))
        player.press("+", "Enter")
        player.until(tr("report.lost").upper())
        player.press("ArrowDown")
        player.until(tr("drill.key-on-call"))
        link = player.shared()
    replayed = capgame("replay", link, "--json")
    assert replayed.returncode == 0, replayed.stderr
    assert "asia:1 west:0 east:4 eu:0" in replayed.stdout
    assert all(cause.name in replayed.stdout for cause in find_level("launch-day").causes)


def test_page_uses_the_browser_language(site: Path) -> None:
    set_language("zh_CN")
    with profile("zh-CN") as context, served(site) as address:
        page = Visitor(context, address).page
        page.wait_for_function("() => document.documentElement.lang === 'zh-CN'")
        assert page.inner_text("#link") == tr("tab.link")
        assert page.get_attribute("#files", "title") == tr("tab.files-title")
        assert all(page.locator("[data-say]").all_text_contents())


@pytest.mark.soak
def test_every_reference_has_the_same_digest_in_the_browser(site: Path) -> None:
    """A replay records the digest of every second, so verifying it compares them all."""
    with profile() as context, served(site) as address:
        player = Visitor(context, address)
        player.until(tr("tutorial.no-price"))
        for reference in sorted((ROOT / "saves" / "reference").glob("*.capreplay")):
            player.page.set_input_files("#drawer input", reference)
            assert player.until(
                tr("shared.tag-refused"),
                tr("shared.tag-undecided"),
                tr("shared.tag-none"),
                tr("shared.tag-verified"),
            ) == tr("shared.tag-verified"), player.text
            assert f"({reference.stem})" in player.text
            player.press("Escape")
            player.until(tr("tutorial.no-price"))


@pytest.mark.soak
def test_a_level_file_is_opened_and_stored_offline(site: Path, tmp_path: Path) -> None:
    """Parsing a level needs modules that are not in the memory image, so they must come from the offline cache."""
    assert capgame("new", str(tmp_path / "my-night.yaml")).returncode == 0
    with profile() as context:
        with served(site) as address:
            player = Visitor(context, address)
            player.until(tr("tutorial.no-price"))
            assert player.page.evaluate(WAIT_FOR_CACHE)
        player.page.reload()
        player.until(tr("tutorial.no-price"))
        player.page.set_input_files("#drawer input", tmp_path / "my-night.yaml")
        player.until("My night")
        player.page.wait_for_function("() => localStorage.getItem('capgame/my-night.yaml')")


@pytest.mark.soak
def test_an_imported_save_is_shown_at_once_and_exported_again(site: Path, tmp_path: Path) -> None:
    progress = Progress(tmp_path / "saves")
    progress.choose(theme="cap-day", tutorial="finished")
    for number in range(5):
        file = tmp_path / f"big-{number}.yaml"
        file.write_text(f"# {number}" + "x" * 850_000)
        register_own_level(progress, file, "Big")
    OpenFile(file, progress.folder / DRAFTS_FOLDER).keep_draft("half an idea")
    assert capgame("save", "export", str(tmp_path / "mine.json"), "--saves", str(progress.folder)).returncode == 0
    first_title = next(level.title for level in load_all_levels() if level.campaign == MAIN_CAMPAIGN)
    with profile() as context, served(site) as address:
        player = Visitor(context, address)
        player.until(tr("tutorial.no-price"))
        dark = player.page.evaluate(BACKGROUND)
        player.page.set_input_files("#drawer input", tmp_path / "mine.json")
        player.until(first_title)
        light = player.page.evaluate(BACKGROUND)
        assert light != dark
        player.page.wait_for_function("() => Object.keys(localStorage).some((key) => key.includes('drafts/'))")
        player.page.reload()
        player.until(first_title)
        assert player.page.evaluate(BACKGROUND) == light
        player.page.click("#files")
        with player.page.expect_download() as download:
            player.page.click("#export")
        imported = capgame("save", "import", str(download.value.path()), "--saves", str(tmp_path / "back"))
    assert imported.stdout.startswith("0 runs, 5 levels and 1 editor draft are in")


def test_a_reload_returns_to_the_linked_level_and_seed(site: Path) -> None:
    with profile() as context, served(site) as address:
        player = Visitor(context, f"{address}#level=two-rooms&seed=FERN7")
        player.until("FERN7")
        player.page.wait_for_function("() => !location.hash")
        player.page.reload()
        player.until("FERN7")


def test_an_experiment_is_stepped_compared_and_shared(site: Path) -> None:
    with profile() as context, served(site) as address:
        player = Visitor(context, f"{address}#{encode_playground(PlaygroundState(FIVE_STEPS))}")
        player.until("next: n3: write 1")
        for keys, words in (("e", "A stale read"), ("1", "next: EU"), ("w", "write 2 → ok"), ("V", "✕ stale")):
            player.press(keys)
            player.until(words)
        player.press("Escape")
        player.until("next: EU")
        player.press("y")
        player.until("#cap3:")
