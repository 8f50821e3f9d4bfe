"""The home screen's list of the other ways to play."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import NamedTuple

from capgame.i18n import tr
from capgame.render.canvas import Span
from capgame.render.flow import COLUMN, StyledText, join_styled, unbroken
from capgame.tui.widgets.text import heading, key_cap
from capgame.views.home import HomeView
from capgame.week import NIGHTS, WON_MARK

OWN_LEVELS_NAMED = 3  # the newest; `m` lists all


class Mode(NamedTuple):
    key: str
    name: str
    about: str
    progress: StyledText = ""


def other_modes(home: HomeView) -> list[Mode]:
    week = [Span(mark, "ok" if mark == WON_MARK else "unanswered", bold=True) for mark in home.week]
    week_progress: StyledText = [" ", week, Span("·" * (NIGHTS - len(week)), "dim")] if week else ""
    own = tr("screens.yours", titles=", ".join(home.own_levels[:OWN_LEVELS_NAMED]))
    return [
        Mode("c", home.next_pack.title, home.next_pack.description),
        Mode("b", tr("home.playground-name"), tr("home.playground-about")),
        Mode("t", tr("home.week-name"), tr("home.week-about"), week_progress),
        Mode("o", tr("home.chair-name"), tr("home.chair-about")),
        Mode("r", tr("home.read-manual"), tr("home.manual-about")),
        Mode("u", tr("tutorial.name"), tr("tutorial.about")),
        *([Mode("m", tr("home.own-name"), own)] if home.own_levels else []),
    ]


def describe_modes(home: HomeView, focus: str, key_labels: Mapping[str, str], *, in_full: bool) -> StyledText:
    """`focus` is the key of the mode that the arrows have reached. `in_full` gives each a row and a description."""
    modes = other_modes(home)
    entries = [_entry(mode, key_labels.get(mode.key, mode.key), has_focus=mode.key == focus) for mode in modes]
    is_last = home.next_pack == home.packs[0]
    note = tr("packs.all-won", campaign=home.next_pack.title) if home.finished and not is_last else ""
    title = heading(tr("home.more").upper(), note)
    if in_full:
        rows = ([entry, COLUMN, Span(mode.about, "muted")] for entry, mode in zip(entries, modes, strict=True))
        return join_styled("\n", (title, *rows))
    return join_styled("\n", (title, *_in_rows_of_three(entries)))


def _entry(mode: Mode, key: str, *, has_focus: bool) -> StyledText:
    name = Span(mode.name, meta=("key", key))
    if has_focus:
        return unbroken([key_cap(key), Span("▸", "you", True), name._replace(fg="you", bold=True), mode.progress])
    return unbroken([key_cap(key), " ", name, mode.progress])


def _in_rows_of_three(entries: Sequence[StyledText]) -> list[StyledText]:
    return [join_styled(COLUMN, entries[first : first + 3]) for first in range(0, len(entries), 3)]
