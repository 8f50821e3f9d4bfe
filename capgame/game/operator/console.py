"""The operator's console: accepts or refuses a move immediately, and schedules its effect.

1. An accepted move takes effect (`effects.py`) after its verb's `takes_us`, which must be within the shift.
2. Attention is spent when a move is accepted. It is refunded if the move fails later, unless the level turns `refund`
   off. Every refusal has a reason.
3. A move that would change nothing is refused: the requested state already holds, or the same move is pending.
4. Moves that are due at the same instant apply in the order of their submission.
"""

from __future__ import annotations

from collections.abc import Callable, Container, Sequence
from dataclasses import dataclass, field

from capgame.errors import BadInput
from capgame.game.config import RunConfig
from capgame.game.operator.effects import MoveEffects
from capgame.game.operator.rules import (
    allowed_moves,
    check_move,
    describe_unsupported_verb,
    has_fog,
    is_verb_useful,
    leaves_no_primary,
    supports_verb,
    why_inapplicable,
)
from capgame.game.service import Service
from capgame.i18n import tr, tr_lazy, tr_reason
from capgame.levels.paging import console_opens_at
from capgame.sim.moves import Attention, LegalMoves, Move, MoveKind, MoveStatus
from capgame.sim.moves.verbs import RepeatEffect, Verb
from capgame.sim.nemesis.runner import Nemesis
from capgame.sim.timeline import RANK_MOVE, Timeline
from capgame.values.units import TENTH_US, format_duration, format_instant, format_seconds

TOO_SOON = tr_lazy("console.too-soon")


@dataclass(frozen=True, slots=True)
class MoveResponse:
    """The immediate response to a move. `why` is the reason for a refusal, or a warning about an accepted move."""

    accepted: bool
    why: str = ""
    advice: str = ""  # the end of `why` that suggests what to type instead, if any


@dataclass(slots=True)
class MoveRecord:
    """A submitted move, with its submission time and current status."""

    at: int
    move: Move
    fate: MoveStatus = MoveStatus.PENDING
    why: str = ""  # the reason, if it was refused or failed

    @property
    def due(self) -> int:
        """The virtual time at which the move takes effect or fails."""
        return self.at + self.move.row.takes_us

    @property
    def accepted(self) -> bool:
        """Whether the console accepted the move, even if it failed later."""
        return self.fate is not MoveStatus.REFUSED

    @property
    def pending(self) -> bool:
        return self.fate is MoveStatus.PENDING

    @property
    def done(self) -> bool:
        return self.fate is MoveStatus.DONE


@dataclass(slots=True)
class Operator:
    """Accepts the moves of one run.

    `announce(text, why)` is called when an accepted move finishes. `why` is the reason for a failure, or empty.
    """

    config: RunConfig
    services: Sequence[Service]
    nemesis: Nemesis
    announce: Callable[[str, str], None]
    effects: MoveEffects = field(init=False)
    attention: Attention = field(init=False)
    records: list[MoveRecord] = field(default_factory=list)
    _accepted: list[MoveRecord] = field(default_factory=list)  # recently accepted moves, including all pending ones
    _timeline: Timeline = field(init=False)
    _allowed: LegalMoves = field(init=False)
    _opens_at: int = field(init=False)

    def __post_init__(self) -> None:
        rules = self.config.level.moves
        self.attention = Attention.full(rules.budget, rules.refill_us)
        self.effects = MoveEffects(self.services, self.nemesis)
        self._timeline = self.services[0].timeline
        self._allowed = allowed_moves(self.config)
        self._opens_at = console_opens_at(self.config.level)

    def extend(self, config: RunConfig) -> None:
        """Switch to a configuration with more faults. One of them may page first, and so open the console sooner."""
        self.config = config
        self._opens_at = console_opens_at(config.level)

    def begin_shift(self, config: RunConfig) -> None:
        """Begin another shift now, with no recorded moves and with full attention that does not refill."""
        budget = config.level.moves.budget
        self.config = config
        self.attention = Attention(budget, 0, budget, self._timeline.now)
        self.records.clear()

    def done_at(self, verb: str, nodes: Container[str], since: int) -> int | None:
        """Return the first time from `since` on at which `verb` took effect on one of `nodes`, or None."""
        done = (
            record
            for record in self.records
            if record.done and record.move.verb == verb and record.move.args[0] in nodes
        )
        return min((record.due for record in done if record.due >= since), default=None)

    def submit(self, move: Move) -> MoveResponse:
        """Submit a move at the current time. Call this only between advances. A refused move costs nothing."""
        now = self._timeline.now
        if now >= self.config.level.duration_us:
            return MoveResponse(False, tr("game.shift-over"))
        try:
            check_move(self.config, move, self._allowed)
        except BadInput as error:
            return MoveResponse(False, str(error), error.problems[0].advice)
        why = self._refusal_reason(move, now)
        if not why and self.attention.at(now).have < move.cost:
            why = self._describe_unaffordable(move, now)
        record = MoveRecord(now, move, MoveStatus.REFUSED if why else MoveStatus.PENDING, why)
        self.records.append(record)
        if why:
            return MoveResponse(False, why)
        self._accepted = [*(earlier for earlier in self._accepted if earlier.pending), record]
        self.attention = self.attention.spend(move.cost, now)
        self._timeline.record(f"move {move.text}")
        self._timeline.at(now + move.row.takes_us, RANK_MOVE, self._timeline.world, self._take_effect, record)
        return MoveResponse(True, self._warning(move))

    def _warning(self, move: Move) -> str:
        """Return a warning if the move wipes the only primary, else an empty string. Fog hides who that is."""
        if not move.row.wipes or has_fog(self.config):
            return ""
        for service in self.services:
            leaders = [name for name, status in service.statuses().items() if status.leads]
            if leaves_no_primary(service, move.verb, move.args[0], leaders):
                return tr("console.only-primary", node=move.args[0])
        return ""

    def _refusal_reason(self, move: Move, now: int) -> str:
        """Return why the move cannot be accepted whatever it costs, or an empty string."""
        if not supports_verb(self.config, move.verb):
            return describe_unsupported_verb(self.config.parts, move.verb)
        if why := self.too_soon(now) or self.outside_window(move.verb, now):
            return why
        return self._why_pointless(move) or self.why_no_effect(move) or self.too_late(move, now)

    def times_for(self, verb: Verb, now: int) -> range:
        """Return the times from `now` on at which a verb is neither outside its window nor too late."""
        last = self.config.level.duration_us - verb.takes_us
        if verb.name == MoveKind.REFUND and (window := self.config.level.moves.refund_window):
            now, last = max(now, window.from_us), min(last, window.until_us)
        return range(now, last + 1)

    def too_late(self, move: Move, now: int) -> str:
        """Return a refusal if the move would take effect after the shift, else an empty string."""
        if now + move.row.takes_us > self.config.level.duration_us:
            return tr("console.too-late", verb=move.verb, takes=format_duration(move.row.takes_us))
        return ""

    def duration_us(self, verb: Verb) -> int:
        """Return how long the player is told that a move takes."""
        return verb.takes_us

    def too_soon(self, now: int) -> str:
        """Return a refusal if the console is not open yet, else an empty string.

        The text gives no time, because that would reveal when the pager rings.
        """
        return "" if now >= self._opens_at else TOO_SOON

    def outside_window(self, verb: str, now: int) -> str:
        """Return a refusal if the level accepts this verb only at other times, else an empty string."""
        window = self.config.level.moves.refund_window
        if verb != MoveKind.REFUND or window is None or window.from_us <= now <= window.until_us:
            return ""
        start, end = (format_instant(at) for at in (window.from_us, window.until_us))
        return tr("console.refunds-from", at=start) if now < window.from_us else tr("console.refunds-closed", at=end)

    def _why_pointless(self, move: Move) -> str:
        """Return why a legal move can never have an effect in this level, or an empty string."""
        if not is_verb_useful(self.config, move.verb):
            return tr("console.no-fog")
        return next(filter(None, (why_inapplicable(self.config, move.verb, name) for name in move.args)), "")

    def why_no_effect(self, move: Move) -> str:
        """Return why the move would change nothing, or an empty string.

        A pending move on the same subject counts as done. If only the machines know the answer and the console cannot
        see them (in fog, or out of reach), the move is accepted and checked when it takes effect.
        """
        pending = [record.move for record in self._accepted if record.pending and _has_same_subject(record.move, move)]
        if pending:
            is_duplicate = pending[-1].text == move.text and move.row.again is not RepeatEffect.ADDS
            return tr("console.under-way", text=move.text) if is_duplicate else ""
        # For example a hidden clock fault, which refusing a `clock` move would give away.
        has_hidden_fault = any(
            fault.unseen_us and fault.spec.revealed_by == move.verb for fault in self.config.level.faults
        )
        if move.row.again is not RepeatEffect.SETS and (
            has_fog(self.config) or has_hidden_fault or self.effects.out_of_reach(move)
        ):
            return ""
        return tr_reason(self.effects.why_no_effect(move) or "")

    def _describe_unaffordable(self, move: Move, now: int) -> str:
        """Say that there is too little attention for the move, and when there will be enough."""
        attention = self.attention.at(now)
        affordable_at = attention.affords_at(move.cost, now)
        if affordable_at is None or affordable_at >= self.config.level.duration_us:
            wait = tr("console.never-enough")
        else:  # round up, so that it never says "in 0.0 s"
            wait = tr("console.enough-in", when=format_seconds(affordable_at - now + TENTH_US - 1))
        return tr("console.too-dear", verb=move.verb, cost=move.cost, have=attention.have, wait=wait)

    def _take_effect(self, record: MoveRecord) -> None:
        move = record.move
        why = tr_reason(self.effects.carry_out(move) or "")
        record.fate = MoveStatus.FAILED if why else MoveStatus.DONE
        record.why = why
        if why and self.config.level.moves.refund:
            self.attention = self.attention.refunded(move.cost, self._timeline.now)
        self._timeline.record(f"move {'refused' if why else 'done'} {move.text}")
        self.announce(move.text, why)


def _has_same_subject(earlier: Move, move: Move) -> bool:
    """Return whether two moves act on the same route, knob or node flag. All protocol moves share one subject."""
    if earlier.row.protocol and move.row.protocol:
        return True
    return earlier.row.origin is move.row.origin and earlier.args[:1] == move.args[:1]
