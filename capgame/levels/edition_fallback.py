"""Choose the edition of a shipped level that runs a script, and advise the author on pinning one.

A bare id means the current edition. If that lacks a play, an offer or a time that the script names, the newest earlier
edition that accepts the whole script runs instead. Any other error is raised as usual: an unknown node is just as
likely to be a typo.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass

from capgame.errors import BadInput, CapgameError, sanitize
from capgame.i18n import tr
from capgame.levels.catalogue import is_earlier_edition, load_edition, shipped_editions
from capgame.levels.editions import Edition
from capgame.levels.level import Level
from capgame.levels.nights import draw_night, resolve_play
from capgame.levels.paging import page_times
from capgame.levels.sections.plays import Play, moves_for_cause
from capgame.values.page_instants import parse_leading_instant, starts_with_page_instant


@dataclass(frozen=True, slots=True)
class RunArguments:
    """The unvalidated arguments of one run, as the user wrote them."""

    play: str | None = None
    offer: str = ""
    seed: str = ""
    cause: str = ""
    moves: tuple[str, ...] = ()
    claims: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class EditionChoice[T]:
    """The chosen edition, and in `value` the scripts as parsed for it."""

    value: T
    level: Level
    notice: str = ""  # why the current edition was not used; empty unless this is a fallback
    pin_advice: Callable[[], str] = str  # call after a failed claim; it runs other editions and may return ""

    def edition_document(self) -> dict[str, object] | None:
        """Return the JSON description of an earlier edition, or None for any other level."""
        if not is_earlier_edition(self.level):
            return None
        edition = _edition_of(self.level)
        return {
            "name": edition.name,
            "number": edition.number,
            "hash": edition.hash,
            "fallback": bool(self.notice),
            "notice": self.notice or None,
        }


class EarlierEditionAccepts(BadInput):
    """The current edition rejects a script that an earlier one accepts."""

    def __init__(self, refusal: BadInput, advice: str) -> None:
        super().__init__(*refusal.problems)
        self.args = (f"{refusal}\n{advice}",)


def resolve_edition[T](
    argument: str,
    level: Level,
    scripts: Sequence[RunArguments],
    accept: Callable[[Level], T],
    passes: Callable[[T], bool] = lambda _: True,
) -> EditionChoice[T]:
    """Choose the edition for `scripts`. `level` is what the LEVEL `argument` resolves to without any fallback.

    `accept` parses the scripts for an edition without running them, or raises BadInput. `passes` runs what `accept`
    returned and checks the claims. If there is no fallback, the current edition's BadInput is raised.
    """
    if not level.shipped or argument != level.id:  # a file, or pinned already
        return EditionChoice(accept(level), level)
    search = _EditionSearch(level.id, accept, passes)
    try:
        return EditionChoice(accept(level), level, pin_advice=lambda: search.advice_after_failure(level))
    except BadInput as refusal:
        accepted = next(search.accepting(), None)
        if accepted is None:
            raise
        edition, value = accepted
        missing = next((name for script in scripts for name in _describe_missing(level, script)), None)
        if missing is None:
            pin = search.passing() or edition
            advice = tr("editions.accepted-earlier", level=level.id, name=pin.name, date=pin.date)
            raise EarlierEditionAccepts(refusal, advice) from None
    earlier = load_edition(edition)
    notice = tr("editions.fallback", level=level.id, missing=missing, name=edition.name, date=edition.date)
    return EditionChoice(value, earlier, sanitize(notice), lambda: search.advice_after_failure(earlier))


@dataclass(frozen=True, slots=True)
class _EditionSearch[T]:
    """Tries scripts on the earlier editions of one level, newest first."""

    level: str
    accept: Callable[[Level], T]
    passes: Callable[[T], bool]

    def accepting(self) -> Iterator[tuple[Edition, T]]:
        for edition in reversed(shipped_editions(self.level)[:-1]):
            level = load_edition(edition)
            with suppress(BadInput):
                yield edition, self.accept(level)

    def passing(self, except_hash: str = "") -> Edition | None:
        """Return the newest edition on which the scripts pass, other than `except_hash`, or None."""
        for edition, value in self.accepting():
            with suppress(CapgameError):  # a search for advice must not change the exit code
                if edition.hash != except_hash and self.passes(value):
                    return edition
        return None

    def advice_after_failure(self, failed_on: Level) -> str:
        earlier = shipped_editions(self.level)[:-1]
        if not earlier:
            return ""
        if edition := self.passing(failed_on.hash):
            return tr("editions.passes-earlier", level=self.level, name=edition.name, date=edition.date)
        return tr("editions.passes-nowhere", level=self.level, name=earlier[-1].name)


def _edition_of(level: Level) -> Edition:
    return next(edition for edition in shipped_editions(level.id) if edition.hash == level.hash)


def _describe_missing(level: Level, script: RunArguments) -> Iterator[str]:
    """Yield a description of each play, offer and time of the script that the level does not have."""
    if script.play is not None and all(play.name != script.play for play in level.plays):
        yield tr("editions.missing-play", name=script.play)
    if script.offer and not _has_offer(level, script.offer):
        yield tr("editions.missing-offer", name=script.offer)
    cause = script.cause if any(candidate.name == script.cause for candidate in level.causes) else ""
    tonight = draw_night(level, resolve_play(level, Play("", seed=script.seed, cause=cause)).seed)
    # A claim may refer to the last instant of the shift, but a move must come before it.
    latest = dict.fromkeys(script.claims, level.duration_us)
    latest |= dict.fromkeys(moves_for_cause(script.moves, tonight.cause), level.duration_us - 1)
    for text, latest_us in latest.items():
        if not _has_time(text, page_times(tonight), latest_us):
            yield tr("editions.missing-time", text=text)


def _has_offer(level: Level, name: str) -> bool:
    """Return whether `name` is an offer or its strategy. With several products it may name only some: `bank=raft`."""
    known = {alias for offer in level.offers for alias in (offer.name, offer.strategy)}
    for product in level.products:
        known |= {f"{product.name}={alias}" for offer in product.offers for alias in (offer.name, offer.strategy)}
    return name in known or known.issuperset(name.split(","))


def _has_time(text: str, pages: Sequence[int], latest_us: int) -> bool:
    if not starts_with_page_instant(text) and not text.lstrip()[:1].isdigit():
        return True  # a claim about the result
    try:
        return parse_leading_instant(text, pages) <= latest_us
    except BadInput:  # the level has no such page
        return False
