"""The headlines that the playground shows, each with the keys for what to do next."""

from __future__ import annotations

from pathlib import Path

from capgame.game.results.schema import RunResult, standing_counts
from capgame.i18n import punctuate, tr, tr_lazy
from capgame.values.units import format_clock
from capgame.views.shift.view import Headline, KeySuggestion

RESUME_KEY = ("space", tr_lazy("keys.resume"))
PLAYS_REMOVED_TAG = tr_lazy("sandbox.less")


def replaying_banner(until: int) -> Headline:
    return Headline(tr("sandbox.wait"), "you", tr("sandbox.replaying", until=format_clock(until)))


def draft_restored_banner(at: int) -> Headline:
    return _banner(tr("sandbox.as-it-stood"), tr("sandbox.at", at=format_clock(at)), RESUME_KEY)


def plays_removed_banner(lost: str) -> Headline | None:
    """Report the plays that were removed along with their faults; None if `lost` is empty."""
    return edit_notice_banner(punctuate("{}.", lost)) if lost else None


def edit_notice_banner(sentences: str) -> Headline:
    """Report what else an edit has changed."""
    return _banner(PLAYS_REMOVED_TAG, sentences, ("ctrl+z", tr_lazy("keys.undo")), RESUME_KEY)


def is_plays_removed_banner(banner: Headline | None) -> bool:
    return banner is not None and banner.tag is PLAYS_REMOVED_TAG


def night_over_banner(result: RunResult) -> Headline:
    outcome = tr("sandbox.came-to", value=result.uptime.value, count=sum(standing_counts(result).values()))
    return _banner(
        tr("sandbox.over"),
        outcome,
        ("V", tr_lazy("playground.compare")),
        ("←", tr_lazy("keys.go-back-into-it")),
        ("ctrl+r", tr_lazy("keys.again")),
        ("ctrl+s", tr_lazy("keys.save-it-as-a-level")),
    )


def saved_banner(file: Path, status: str, *, web: bool) -> Headline:
    """Report where the level was saved and what it promises. In a browser, omit the path and the editor keys."""
    editor_keys = () if web else (("f2", tr_lazy("keys.edit-it")), ("f4", tr_lazy("keys.lint-it")))
    return _banner(
        tr("sandbox.saved"),
        f"{file.name if web else file}\n{status}",
        ("f5", tr_lazy("keys.play-it")),
        *editor_keys,
        RESUME_KEY,
    )


def _banner(tag: str, sentence: str, *keys: tuple[str, str]) -> Headline:
    return Headline(tag, "you", sentence, tuple(KeySuggestion(*key) for key in keys))
