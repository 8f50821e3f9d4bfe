"""Keeps a headline on the screen long enough to be read while the clock runs."""

from __future__ import annotations

from dataclasses import dataclass

from capgame.i18n import mask_numbers
from capgame.views.claims import Healthy
from capgame.views.shift.contradictions import is_contradicted
from capgame.views.shift.view import Headline, ShiftView

READING_US_PER_BYTE = 45_000  # of UTF-8, in which a Chinese character takes as much room as it takes longer to read
MIN_READING_US, MAX_READING_US = 2_500_000, 4_000_000


@dataclass(slots=True)
class HeadlineHold:
    """Delays the next headline until the current one has been read.

    Numbers are updated at once. A headline that has been superseded stays with its age, and loses its colour.
    Nothing waits if it is urgent or answers a move, or if the current headline says that requests are served and that
    is no longer true. Call `release_if_contradicted` before `show`, so that a headline never outlasts its facts.
    """

    _shown: Headline | None = None
    _shown_real_us: int = 0  # when its words appeared
    _true_at: int = 0  # the virtual time that it describes

    def show(self, latest: Headline, now: int, real_us: int) -> Headline:
        """Return the headline to show, given the one for the virtual time `now`."""
        shown = self._shown
        if shown is None or _wording(shown) != _wording(latest):
            if shown is not None and not _may_replace(shown, latest, real_us - self._shown_real_us):
                mood = shown.mood if _topic(shown) == _topic(latest) else "past"
                return shown._replace(mood=mood, age_us=now - self._true_at, note=latest.note)
            self._shown_real_us = real_us
        self._shown, self._true_at = latest, now
        return latest

    def release_if_contradicted(self, view: ShiftView) -> None:
        """Let the next headline through if the view's map contradicts the current one, as after a heal."""
        if self._shown is not None and any(is_contradicted(claim, view) for claim in self._shown.claims):
            self.release()

    def release(self) -> None:
        """Let the next headline through at once, as after a pause or a change of product."""
        self._shown = None


def reading_time_us(headline: Headline) -> int:
    size = len(f"{headline.tag} {headline.sentence}".encode())
    return max(MIN_READING_US, min(MAX_READING_US, size * READING_US_PER_BYTE))


def _wording(headline: Headline) -> tuple[str, str]:
    """Return what stays the same while only the numbers in a headline change."""
    return _topic(headline), mask_numbers(headline.sentence)


def _topic(headline: Headline) -> str:
    return mask_numbers(headline.tag)


def _may_replace(shown: Headline, latest: Headline, shown_for_us: int) -> bool:
    if shown_for_us >= reading_time_us(shown) or (latest.urgent and not shown.urgent):
        return True
    if latest.mood in ("you", "good") and _topic(latest) != _topic(shown):
        return True
    if latest.mood == "trouble" and (shown.mood in ("you", "good") or (latest.note and not shown.note)):
        return True
    return not _health(shown) <= _health(latest)


def _health(headline: Headline) -> set[tuple[str, bool]]:
    """Return (product, False) if a headline says that requests are served, and (product, True) if also correctly."""
    healthy = [claim for claim in headline.claims if isinstance(claim, Healthy)]
    return {(claim.product, False) for claim in healthy} | {(claim.product, claim.correct) for claim in healthy}
