"""Screens as SVG, and the script that makes the README's animations from them."""

from __future__ import annotations

import runpy
from pathlib import Path
from xml.etree import ElementTree

import pytest

from capgame.game.frontier import compute_frontier
from capgame.game.headless import run_level
from capgame.levels.catalogue import find_level
from capgame.render.canvas import Canvas
from capgame.render.palette import DARK_PALETTE, DARK_THEME
from capgame.render.report.frontier_chart import frontier_svg
from capgame.render.report.svg import canvas_to_svg
from capgame.render.shift.screen import draw_shift
from capgame.render.state import RenderState
from capgame.views.shift.builder import build_shift_view
from tests.support.run_cache import replayed_once  # noqa: F401 - a fixture

pytestmark = pytest.mark.usefixtures("replayed_once")

ANIMATE = Path(__file__).parents[3] / ".github" / "pictures" / "animate.py"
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


@pytest.mark.soak
async def test_the_main_animation_goes_from_a_lost_design_through_its_outage_to_a_win(tmp_path) -> None:
    script = runpy.run_path(str(ANIMATE))
    animation = ElementTree.fromstring(script["combine_frames"](await script["draw_play"](tmp_path)))
    for share, text in (0, "CHOOSE"), (0.2, "LOST"), (0.5, "EASTdown"), (0.99, "WON"):
        assert text in "".join(visible_texts(animation, share))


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
