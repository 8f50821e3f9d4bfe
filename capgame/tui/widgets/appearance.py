"""Themes, line filters and the choice of render mode for the terminal."""

from __future__ import annotations

import os
from collections.abc import Mapping
from dataclasses import asdict, dataclass, field

from rich.segment import Segment
from rich.style import Style
from textual.color import Color
from textual.filter import LineFilter
from textual.theme import Theme

from capgame.render.canvas import Canvas
from capgame.render.glyphs import ENTER, GLYPH_TO_ASCII, RenderMode
from capgame.render.palette import DARK_THEME, LIGHT_THEME, Palette

DARK_THEME_NAME, LIGHT_THEME_NAME = "cap-night", "cap-day"
_FAINT_CONTRAST, _HIGHLIGHT_CONTRAST = (
    0.5,
    0.12,
)  # Brightness differences: text against its background, and that background against the widget's.
ASCII_TERMINALS = frozenset({"dumb", "linux", "vt100", "vt220", "ansi"})


def game_themes() -> tuple[Theme, Theme]:
    """Return the game's dark and light themes."""
    return _make_theme(DARK_THEME_NAME, DARK_THEME, dark=True), _make_theme(LIGHT_THEME_NAME, LIGHT_THEME, dark=False)


def css_variables(palette: Palette) -> dict[str, str]:
    """Return the palette as Textual CSS variables: `you_band` is `$cap-you-band`."""
    return {f"cap-{name.replace('_', '-')}": colour for name, colour in asdict(palette).items()}


def _make_theme(name: str, colours: Mapping[str, str], *, dark: bool) -> Theme:
    return Theme(
        name=name,
        dark=dark,
        primary=colours["primary"],
        accent=colours["primary"],
        success=colours["success"],
        warning=colours["warning"],
        error=colours["error"],
        foreground=colours["foreground"],
        background=colours["background"],
        surface=colours["surface"],
        panel=colours["panel"],
        variables={"wrong": colours["wrong"]},
    )


class _AsciiFilter(LineFilter):
    """Replaces the borders, scrollbars and symbols of Textual's widgets with ASCII. Typed text is unchanged."""

    def apply(self, segments: list[Segment], background: Color) -> list[Segment]:  # noqa: ARG002 (Textual's)
        return [segment._replace(text=segment.text.translate(GLYPH_TO_ASCII)) for segment in segments]


class _MonochromeFilter(LineFilter):
    """Removes colour from Textual's widgets, using reverse video where a cell was highlighted."""

    def apply(self, segments: list[Segment], background: Color) -> list[Segment]:
        return [segment._replace(style=_to_monochrome(segment.style, background)) for segment in segments]


def _to_monochrome(style: Style | None, background: Color) -> Style:
    if style is None:
        return Style()
    cell_background = Color.from_rich_color(style.bgcolor) if style.bgcolor else background
    faint = (
        style.color is not None
        and abs(Color.from_rich_color(style.color).brightness - cell_background.brightness) < _FAINT_CONTRAST
    )
    highlighted = abs(cell_background.brightness - background.brightness) > _HIGHLIGHT_CONTRAST
    reverse = highlighted != bool(style.reverse)
    return style.without_color + Style(reverse=reverse, dim=faint and not (reverse or style.bold))


ASCII_FILTER, MONOCHROME_FILTER = _AsciiFilter(), _MonochromeFilter()


def key_label_overrides(mode: RenderMode, labels: Mapping[str, str]) -> Mapping[str, str]:
    """Return the key labels to replace on screen: those of rebound keys, plus `enter` in ASCII mode."""
    return {ENTER: "enter", **labels} if mode is RenderMode.ASCII else labels


def detect_render_mode(*, no_color: bool, colours: int, environment: Mapping[str, str] = os.environ) -> RenderMode:
    """Return ASCII if the terminal lacks our glyphs, LINE if it has at most 16 `colours`, and FULL otherwise."""
    if environment.get("TERM", "") in ASCII_TERMINALS or not _locale_is_utf8(environment):
        return RenderMode.ASCII
    if no_color or colours <= 16:
        return RenderMode.LINE
    return RenderMode.FULL


def _locale_is_utf8(environment: Mapping[str, str]) -> bool:
    """Return whether the locale uses UTF-8. An unset locale is assumed to."""
    locale = next((environment[name] for name in ("LC_ALL", "LC_CTYPE", "LANG") if environment.get(name)), "")
    return not locale or "UTF" in locale.upper()


@dataclass(frozen=True, slots=True)
class Appearance:
    """Everything that determines how screens are painted."""

    palette: Palette
    ink: RenderMode
    reduced_motion: bool = False
    key_labels: Mapping[str, str] = field(default_factory=dict)  # default key label -> label to show instead

    def canvas(self, width: int, height: int, background: str | None = None) -> Canvas:
        canvas = Canvas(width, height, self.palette, self.ink, background)
        canvas.key_labels = self.key_labels
        return canvas
