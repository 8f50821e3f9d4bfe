"""When the clock stops by itself: for every page, when customers fall below half, when two are in charge, and when the
shift is lost.

Rules:
1. A page always stops it, and so does what a probe or the monitoring has found.
2. A fall within 5 s after a stop, or after the end of a fault, waits until they are over, and stops it then if it still
   holds. Right before a page it leaves the word to that. Who falls within 3 s after a stop is the same news.
3. The same fall does not stop it again while nothing new can be done about it. Where few ask, a group may fall every
   few seconds: that is one fall until a page, a fault or a move has changed something, or a verb can be paid again.
   Whoever is still down when something has changed and 8 s have passed is news: what was done did not help.
   As long as the console takes no moves at all, no fall stops it.
4. It is lost when the run would not win if it ended now. That may be mended, and lost once more is news once more; so
   is a second primary. What that costs is known a moment later, and is the same stop.
"""

from __future__ import annotations

from dataclasses import dataclass, field, replace

from capgame.game.session import Session, found
from capgame.tui.settings import Options
from capgame.words import joined, phrase, say

HOLD_OFF_US = 5_000_000
SOON_US = 2_500_000  # a fault that is felt at once pages 2 s after it began
FEW = 8  # of all who ask, one in so many
TOGETHER_US = 3_000_000
LASTS_US = 8_000_000


@dataclass(frozen=True, slots=True)
class Stop:
    """Why the clock stopped by itself: "page", "found", "fall", "split" or "loss", and what the pager says, who fell,
    what has begun, or what is gone."""

    kind: str
    at: int
    say: str
    product: int | None = None  # the one of several whose customers fell

    @property
    def why(self) -> str:
        """In a few words."""
        if self.kind == "fall":
            return say("game.stop-fall", who=self.say)
        return say(f"game.stop-{self.kind}") if self.kind in {"page", "found", "loss"} else self.say


@dataclass(slots=True)
class Stops:
    """What has stopped the clock of one run, and so what is no news any more."""

    options: Options  # what may stop it at all
    last: Stop | None = None
    _down: tuple[str, ...] = ()
    _told: dict[str, int] = field(default_factory=dict)  # who stopped it: how much had happened by then
    _had: int = 0  # attention, when it stopped last
    _seen: dict[str, int] = field(default_factory=dict)  # when it was last seen to be lost, or split
    _lasting: set[str] = field(default_factory=set)  # what it was at the last look; only asked for membership

    def copy(self) -> Stops:
        """The same, apart from what comes."""
        return replace(self, _told=dict(self._told), _seen=dict(self._seen))

    def stop_at(self, now: int) -> Stop | None:
        """What stopped the clock at this instant."""
        return self.last if self.last is not None and self.last.at == now else None

    def next_page(self, session: Session, until: int) -> int | None:
        """When the next page or finding stops it, if that is by `until`."""
        if not self.options.stop_at_pages:
            return None
        pages = [page.at for page in session.pages_between(session.now, until)]
        return min(pages + session.diagnosis.reports(session.now, until), default=None)

    def stop_for_page(self, session: Session) -> Stop:
        """It has come. Whose fall has just stopped the clock, or lasts, is no news after it."""
        pages = session.pages_between(session.now - 1, session.now)
        just_fell = self.last is not None and self.last.kind == "fall" and session.now - self.last.at < HOLD_OFF_US
        for group in {**self._told, **dict.fromkeys(self._down)}:
            if just_fell or group in self._down:
                self._told[group] = _turn(session)
        says = [says for page in pages for says in session.read(page)]
        return self._stop(session, Stop("page" if pages else "found", session.now, joined(*says, *_found(session))))

    def stop_for_fall(self, session: Session) -> Stop | None:
        """Whether somebody has fallen who is worth a stop now. To be asked again and again."""
        if not self.options.stop_at_falls:
            return None
        fallen, turn = under_half(session), _turn(session)
        down = tuple(fallen)
        since = HOLD_OFF_US if self.last is None else session.now - self.last.at
        together = since < TOGETHER_US
        for group in down:
            if group not in self._down and self._told.get(group) != turn:  # another fall
                self._told.pop(group, None)
                if together:
                    self._told[group] = turn
        self._down = down
        if min(since, _healing_us(session)) < HOLD_OFF_US or session.operator.too_soon(session.now):
            return None
        if self.next_page(session, session.now + SOON_US) is not None:
            return None
        news = [
            group
            for group in down
            if group not in self._told
            or self._can_pay_again(session)
            or (since >= LASTS_US and self._told[group] != turn)
        ]
        if not news:
            return None
        self._told.update(dict.fromkeys(down, turn))
        return self._stop(session, Stop("fall", session.now, news[0], fallen[news[0]]))

    def stop_for_news(self, session: Session, kind: str, say: str) -> Stop | None:
        """What is gone as it stands ("loss") or who is in charge twice ("split"), or nothing: whether that is worth a
        stop, however lately it stood. To be asked again and again."""
        if not self.options.stop_at_losses or session.operator.too_soon(session.now):
            return None
        if self.last is not None and self.last.kind == "split" and 0 < session.now - self.last.at < HOLD_OFF_US:
            return None  # what follows of that is told there, or later
        before, lasts = self._seen.get(kind), kind in self._lasting
        self._lasting = {*self._lasting, kind} if say else self._lasting - {kind}
        if say:
            self._seen[kind] = session.now
        if not say or lasts or (before is not None and session.now - before < HOLD_OFF_US):
            return None
        if kind == "split" and self.next_page(session, session.now + SOON_US) is not None:
            return None  # the page is about it
        return self._stop(session, Stop(kind, session.now, say))

    def _can_pay_again(self, session: Session) -> bool:
        """Whether there is attention for a verb that could not be paid when the clock stopped last."""
        have = session.operator.attention.at(session.now).have
        return have > self._had and any(self._had < verb.cost <= have for verb in session.board.verbs)

    def _stop(self, session: Session, stop: Stop) -> Stop:
        self._had, self.last = session.operator.attention.at(session.now).have, stop
        return stop


def under_half(session: Session) -> dict[str, int]:
    """The groups of which less than half are served now, `eu of prices` where there are several products, and the place
    of each one's product. So few that they hardly count are none."""
    several = len(session.services) > 1
    lately = [
        (
            say("game.group-of", group=group, product=service.name) if several else group,
            place,
            service.judge.meters.group_window(group, session.now),
        )
        for place, service in enumerate(session.services)
        for group in service.clients
    ]
    least = sum(window.decided for _, _, window in lately) // FEW
    return {name: place for name, place, window in lately if window.fallen and window.decided > least}


def _found(session: Session) -> list[str]:
    """What probes and the monitoring report at this instant."""
    now = session.now
    if not session.diagnosis.reports(now - 1, now):
        return []
    probed = [phrase("{}.", text) for at, text in session.cluster.news if at == now]
    return probed + [found(active) for _, active in session.diagnosis.by_monitoring(now - 1, now)]


def _healing_us(session: Session) -> int:
    """For how long the last fault has been over: what it did to customers may not be over yet."""
    ended = [active.ended for active in session.nemesis.begun if active.ended is not None]
    return session.now - max(ended, default=-HOLD_OFF_US)


def _turn(session: Session) -> int:
    """How much has happened that may change what can be done: pages, faults and their ends, moves."""
    begun = session.nemesis.begun
    return (
        len(session.pages_between(-1, session.now))
        + len(begun)
        + sum(active.ended is not None for active in begun)
        + sum(record.accepted and not record.pending for record in session.operator.records)
    )
