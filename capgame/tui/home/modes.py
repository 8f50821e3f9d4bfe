"""The home screen's other ways to play: one or two beside the levels, and the rest under "More"."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple

from capgame.i18n import tr
from capgame.levels.level import MAIN_CAMPAIGN
from capgame.render.canvas import Span
from capgame.render.flow import COLUMN, StyledText, unbroken
from capgame.tui.widgets.text import key_cap
from capgame.views.home import HomeView
from capgame.week import NIGHTS, WON_MARK

OWN_LEVELS_NAMED = 3  # the newest; `m` lists all


class Mode(NamedTuple):
    key: str
    name: str
    about: str
    progress: StyledText = ""


def front_modes(home: HomeView, *, is_tall: bool) -> list[Mode]:
    """Return the modes beside the levels. After the finale, they are those that its ending leads to."""
    if _is_after_finale(home):
        modes = [Mode("c", home.next_pack.title, tr("home.next-campaign"))]
        if is_tall:  # otherwise a third row would push a level out of sight
            modes.append(Mode("o", tr("home.chair-name"), tr("home.next-puzzles")))
        return [*modes, Mode("tab", tr("home.more"), tr("home.more-after-line"))]
    more = tr("home.more-about")
    if home.finished and home.next_pack != home.packs[0]:
        more = tr("packs.all-won", campaign=home.next_pack.title)
    return [_playground(), Mode("tab", tr("home.more"), more)]


def other_modes(home: HomeView) -> list[Mode]:
    week = [Span(mark, "ok" if mark == WON_MARK else "unanswered", bold=True) for mark in home.week]
    week_progress: StyledText = [" ", week, Span("·" * (NIGHTS - len(week)), "dim")] if week else ""
    earned, total = home.achievements
    own = tr("screens.yours", titles=", ".join(home.own_levels[:OWN_LEVELS_NAMED]))
    modes = [
        Mode("c", home.next_pack.title, home.next_pack.description),
        Mode("t", tr("home.week-name"), tr("home.week-about"), week_progress),
        Mode("o", tr("home.chair-name"), tr("home.chair-about")),
        Mode("r", tr("home.read-manual"), tr("home.manual-about")),
        Mode("u", tr("tutorial.name"), tr("tutorial.about")),
        Mode("m", tr("home.own-name"), own if home.own_levels else tr("home.own-about")),
        Mode("d", tr("home.achievements-name"), f"{earned} {tr('screens.of-most', most=total)}"),
    ]
    if _is_after_finale(home):  # it has lost its place beside the levels
        modes.insert(1, _playground())
    return modes


def mode_rows(modes: Sequence[Mode], focus: str, key_labels: Mapping[str, str]) -> Iterator[StyledText]:
    """`focus` is the key of the mode that the arrows have reached."""
    for mode in modes:
        key = key_labels.get(mode.key, mode.key)
        yield [_entry(mode, key, has_focus=mode.key == focus), COLUMN, Span(mode.about, "muted", meta=("key", key))]


def _is_after_finale(home: HomeView) -> bool:
    return home.finished and home.campaign == MAIN_CAMPAIGN


def _playground() -> Mode:
    return Mode("b", tr("home.playground-name"), tr("home.playground-about"))


def _entry(mode: Mode, key: str, *, has_focus: bool) -> StyledText:
    name = Span(mode.name, meta=("key", key))
    if has_focus:
        return unbroken([key_cap(key), Span("▸", "you", True), name._replace(fg="you", bold=True), mode.progress])
    return unbroken([key_cap(key), " ", name, mode.progress])
