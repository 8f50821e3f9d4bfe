"""A container that is quick to paint."""

from __future__ import annotations

from typing import TYPE_CHECKING, cast

from rich.style import Style
from textual.containers import VerticalGroup
from textual.geometry import Region
from textual.strip import Strip
from textual.widget import Widget

if TYPE_CHECKING:
    from capgame.tui.widgets.game_screen import GameContext


class Group(VerticalGroup):
    """As tall as its children. It may have any layout, padding and background, but no border."""

    def render_lines(self, crop: Region) -> list[Strip]:
        return background_lines(self, crop)


def background_lines(container: Widget, crop: Region) -> list[Strip]:
    """Return a container's blank lines. Textual would style and filter each, which doubles the time to open a page."""
    is_coloured = cast("GameContext", container.app).appearance.ink.coloured
    style = Style(bgcolor=container.background_colors[1].rich_color) if is_coloured else Style()
    return [Strip.blank(crop.width, style)] * crop.height
