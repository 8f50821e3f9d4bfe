"""The README's pictures match what the game draws.

`ACCEPT_GOLDENS=1` redraws them; look at them before you commit.
"""

from __future__ import annotations

import runpy
from pathlib import Path
from xml.etree import ElementTree

import pytest
from golden import check_golden
from players import playing
from run_cache import replayed_once  # noqa: F401 - a fixture

from capgame.game.frontier import compute_frontier
from capgame.game.headless import run_level
from capgame.levels.catalogue import find_level
from capgame.render.canvas import Canvas
from capgame.render.palette import DARK_PALETTE, DARK_THEME
from capgame.render.shift.screen import draw_shift
from capgame.render.state import RenderState
from capgame.report.frontier_chart import frontier_svg
from capgame.report.svg import canvas_to_svg
from capgame.views.shift.builder import build_shift_view

pytestmark = pytest.mark.usefixtures("replayed_once")

PICTURE = Path(__file__).parents[2] / ".github" / "pictures" / "shift.svg"
ANIMATE = PICTURE.with_name("animate.py")
AT = 19_400_000
LEVEL = find_level("first-cut")


def drawn() -> str:
    shots = []
    run_level(
        LEVEL,
        moves=["16s route eu n1"],
        until_us=AT,
        hooks=[(AT, lambda session: shots.append(build_shift_view(session)))],
    )
    canvas = draw_shift((120, 40), shots[0], RenderState())
    return canvas_to_svg(canvas, DARK_THEME["foreground"], DARK_THEME["background"])


def test_readme_picture_is_up_to_date() -> None:
    check_golden(PICTURE, drawn())


@pytest.mark.parametrize(
    ("name", "level", "size"), [("choice", "sold-out", (100, 32)), ("forecast", "rain-or-shine", (100, 24))]
)
async def test_chooser_picture_is_up_to_date(tmp_path, name, level, size) -> None:
    screenshot = runpy.run_path(str(ANIMATE))["screenshot"]
    async with playing(tmp_path, size=size, level=find_level(level), skip_home=True, chosen=False) as player:
        await player.press("1")
        canvas = screenshot(player.app)
    check_golden(
        PICTURE.with_name(f"{name}.svg"), canvas_to_svg(canvas, DARK_THEME["foreground"], DARK_THEME["background"])
    )


def test_animation_shows_exactly_each_frame_in_its_turn() -> None:
    frames = []
    for text in ("cut", "cut off", "healed", "cut"):
        canvas = Canvas(20, 2, DARK_PALETTE)
        canvas.put(0, 0, "title")
        canvas.put(0, 1, text)
        frames.append(canvas_to_svg(canvas, "#ffffff", "#000000"))
    animation = ElementTree.fromstring(runpy.run_path(str(ANIMATE))["combine_frames"](frames))
    assert [visible_texts(animation, share) for share in (0, 0.25, 0.5, 0.99)] == [
        {"title", "cut"}, {"title", "cutoff"}, {"title", "healed"}, {"title", "cut"},
    ]  # fmt: skip


def visible_texts(element: ElementTree.Element, share: float) -> set[str]:
    """Return the texts that show when this share of the animation has passed."""
    for animate in element.findall("{*}animate"):
        changes = zip(animate.attrib["keyTimes"].split(";"), animate.attrib["values"].split(";"), strict=True)
        if [value for time, value in changes if float(time) <= share][-1] == "none":
            return set()
    own = {element.text} if element.tag.endswith("text") else set()
    return own.union(*(visible_texts(child, share) for child in element))


@pytest.mark.slow
def test_animation_script_draws_the_partition_and_the_oversell() -> None:
    script = runpy.run_path(str(ANIMATE))
    animation = ElementTree.fromstring(script["combine_frames"](script["draw_both_strategies"]()))
    before, during = ("".join(visible_texts(animation, share)) for share in (0.05, 0.6))
    assert "cutoff" not in before
    assert "cutoff" in during
    assert "oversold" in during


def test_svg_is_well_formed_and_self_contained() -> None:
    picture = drawn()
    ElementTree.fromstring(picture)
    assert "http" not in picture.replace("http://www.w3.org/2000/svg", "")
    assert "<script" not in picture


@pytest.mark.slow
def test_the_frontier_names_every_offer() -> None:
    picture = frontier_svg(LEVEL, compute_frontier(LEVEL))
    text = "".join(element.text or "" for element in ElementTree.fromstring(picture).iter())
    assert "raft" in text


def test_svg_escapes_text() -> None:
    canvas = Canvas(20, 1, DARK_PALETTE)
    canvas.put(0, 0, "<b>&amp;</b>")
    assert "&lt;b&gt;&amp;amp;&lt;/b&gt;" in canvas_to_svg(canvas, "#ffffff", "#000000")
