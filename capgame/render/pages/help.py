"""The help's legend of glyphs, and its glossary."""

from __future__ import annotations

from typing import NamedTuple

from capgame.i18n import tr_lazy


class HelpEntry(NamedTuple):
    """One line of help. `colour` is the name of a `Palette` field."""

    term: str
    meaning: str
    colour: str = "text"


class HelpSection(NamedTuple):
    """A heading and its entries."""

    title: str
    entries: tuple[HelpEntry, ...]


LEGEND = (
    HelpSection(
        tr_lazy("help.nodes"),
        (
            HelpEntry("♛", tr_lazy("help.leads"), "ok"),
            HelpEntry("♙ ◐", tr_lazy("help.follows"), "muted"),
            HelpEntry("◂ ▸ △ ▣", tr_lazy("help.chain"), "muted"),
            HelpEntry("◇", tr_lazy("help.candidate"), "unanswered"),
            HelpEntry("✕ ‖ ≈", tr_lazy("help.states"), "fault"),
            HelpEntry("⊘ □ ▽", tr_lazy("help.set"), "unanswered"),
            HelpEntry("t4 e7", tr_lazy("help.epoch"), "muted"),
            HelpEntry("#88 -17", tr_lazy("help.lag"), "data"),
            HelpEntry("#71 +9", tr_lazy("help.fork"), "wrong"),
        ),
    ),
    HelpSection(
        tr_lazy("copies.heading"),
        (
            HelpEntry("■", tr_lazy("copies.help-shared"), "muted"),
            HelpEntry("●", tr_lazy("copies.help-ahead"), "ok"),
            HelpEntry("○ ▪", tr_lazy("copies.help-missing"), "unanswered"),
            HelpEntry("⊘ ◆ ↶", tr_lazy("copies.help-recovery"), "you"),
            HelpEntry("✕ !", tr_lazy("copies.help-harm"), "wrong"),
            HelpEntry("· ░ ┃", tr_lazy("copies.help-stock"), "data"),
            HelpEntry("▅", tr_lazy("copies.help-amount"), "muted"),
        ),
    ),
    HelpSection(
        tr_lazy("help.between"),
        (
            HelpEntry("╱╲ ≈≈≈", tr_lazy("help.cut"), "fault"),
            HelpEntry("╏ ╍", tr_lazy("help.crossable"), "fault"),
            HelpEntry("80 ms", tr_lazy("help.round-trip"), "data"),
            HelpEntry("● • ◆ ■", tr_lazy("help.messages"), "data"),
            HelpEntry("◎", tr_lazy("help.seats"), "data"),
            HelpEntry("✕", tr_lazy("help.lost-message"), "fault"),
            HelpEntry("┏━▸", tr_lazy("help.road"), "ok"),
        ),
    ),
    HelpSection(
        tr_lazy("help.customers"),
        (
            HelpEntry("⌂", tr_lazy("help.group"), "text"),
            HelpEntry("█ ✓", tr_lazy("help.served"), "ok"),
            HelpEntry("▓ ~", tr_lazy("help.late"), "unanswered"),
            HelpEntry("╱ –", tr_lazy("help.refused"), "unanswered"),
            HelpEntry("╱ ?", tr_lazy("help.unanswered"), "unanswered"),
            HelpEntry("╳ ▒", tr_lazy("help.wrong"), "wrong"),
        ),
    ),
    HelpSection(
        tr_lazy("help.you"),
        (
            HelpEntry("◆ ◇", tr_lazy("help.attention"), "you"),
            HelpEntry("▲", tr_lazy("help.move"), "you"),
            HelpEntry("‖", tr_lazy("help.stopped"), "you"),
            HelpEntry(tr_lazy("help.page-word"), tr_lazy("help.page"), "fault"),
            HelpEntry("★ ✧ ☆", tr_lazy("help.stars"), "text"),
            HelpEntry("◉ ●", tr_lazy("help.frontier"), "you"),
        ),
    ),
)

GLOSSARY = (
    HelpSection(
        tr_lazy("help.promises"),
        (
            HelpEntry(tr_lazy("screens.uptime"), tr_lazy("help.uptime")),
            HelpEntry(tr_lazy("screens.truth"), tr_lazy("help.truth")),
            HelpEntry(tr_lazy("help.budget-word"), tr_lazy("help.budget")),
            HelpEntry(tr_lazy("help.points-word"), tr_lazy("help.points")),
            HelpEntry(tr_lazy("screens.score"), tr_lazy("help.score")),
            HelpEntry(tr_lazy("help.deadline-word"), tr_lazy("help.deadline")),
        ),
    ),
    HelpSection(
        tr_lazy("help.ceilings"),
        (
            HelpEntry(tr_lazy("help.majority-word"), tr_lazy("help.majority")),
            HelpEntry(tr_lazy("help.side-word"), tr_lazy("help.side")),
            HelpEntry(tr_lazy("help.any-word"), tr_lazy("help.any")),
            HelpEntry(tr_lazy("help.nobody-word"), tr_lazy("help.nobody")),
        ),
    ),
    HelpSection(
        tr_lazy("help.field"),
        (
            HelpEntry(tr_lazy("help.linearizable-word"), tr_lazy("help.linearizable")),
            HelpEntry(tr_lazy("help.stale-word"), tr_lazy("help.stale")),
            HelpEntry(tr_lazy("help.lost-word"), tr_lazy("help.lost")),
            HelpEntry(tr_lazy("terms.replica"), tr_lazy("help.replica")),
            HelpEntry(tr_lazy("help.quorum-word"), tr_lazy("help.quorum")),
            HelpEntry(tr_lazy("terms.leader"), tr_lazy("help.leader")),
            HelpEntry(tr_lazy("help.election-word"), tr_lazy("help.election")),
            HelpEntry(tr_lazy("help.commit-word"), tr_lazy("help.commit")),
            HelpEntry(tr_lazy("help.lease-word"), tr_lazy("help.lease")),
            HelpEntry(tr_lazy("help.fence-word"), tr_lazy("help.fence")),
            HelpEntry(tr_lazy("help.split-word"), tr_lazy("help.split")),
            HelpEntry(tr_lazy("help.settle-word"), tr_lazy("help.settle")),
        ),
    ),
)
