"""Runs that begin alike, played together: what they have in common is simulated once.

Rules:
1. All runs here have one setting: the same offer, knobs and night. They part where their moves do.
2. Where they part, each way is played by a copy of this process (`os.fork`), because a running shift cannot be copied
   otherwise. Where a process cannot copy itself, each run is played from its beginning.
3. Moves that are refused at once change nothing: whoever made no others goes on with those who made none.
4. Of most runs only a win is news. Budgets drain and contracts break, and neither is ever mended: such a run ends as
   soon as it is lost.
5. No run here is compared with another, so its messages are not traced, unless a play claims a digest.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from functools import partial
from typing import Any

from capgame import garbage
from capgame.game.claims import Claims
from capgame.game.conclusion import conclude
from capgame.game.console import Record
from capgame.game.headless import script_of
from capgame.game.result import brief
from capgame.game.session import Session
from capgame.game.setting import Setting, choose
from capgame.levels.level import Level
from capgame.levels.night import rings
from capgame.lint.tries import LOST, Trial, TrialOutcome
from capgame.moves.move import Move
from capgame.pool.pool import CAN_FORK, in_a_copy
from capgame.sim.stepped import step
from capgame.values.units import SECOND_US

Found = dict[Trial, TrialOutcome]


@dataclass(slots=True)
class Remainder:
    """One run, as far as it is still to come."""

    trial: Trial
    whole: bool  # it is played to its end, even if it is lost
    moves: list[tuple[int, Move]]  # earliest first
    claims: Claims
    hooks: list[tuple[int, Any]]  # what claims have to look at, earliest first
    refused: list[Record] = field(default_factory=list)  # moves that it made and the session does not know of


def carry_out(level: Level, trials: Mapping[Trial, bool], claimed: Mapping[Trial, Iterable[str]]) -> Found:
    """Play trials of one setting. True: to the end; else a lost one may end as `LOST`."""
    first = next(iter(trials))
    setting = choose(level, offer=first.offer, knobs=dict(first.knobs), seed=first.seed)
    everybody = [_ahead(setting, one, whole, claimed.get(one, ())) for one, whole in trials.items()]
    traced = any("digest" in claim for one in trials for claim in claimed.get(one, ()))
    found: Found = {}
    for together in [everybody] if CAN_FORK else [[one] for one in everybody]:
        session = Session(setting, traced=traced)
        try:
            with garbage.ignored():
                found |= _go_on(session, together)
        finally:
            session.close()
    return found


def _ahead(setting: Setting, one: Trial, whole: bool, claimed: Iterable[str]) -> Remainder:
    claims = Claims(claimed, rings(setting.level))
    hooks = sorted(claims.hooks(), key=lambda hook: hook[0])
    return Remainder(one, whole, script_of(setting, one.moves), claims, hooks)


def _go_on(session: Session, ahead: list[Remainder]) -> Found:
    """From where the session stands to the end of every run that has come this far."""
    found: Found = {}
    while ahead:
        step(session.advance(_next_stop(session, ahead)))
        if _is_lost(session):
            found |= {one.trial: LOST for one in ahead if not one.whole}
            ahead = [one for one in ahead if one.whole]
        ahead = _part(session, ahead, found)
        for one in ahead:
            _look(session, one)
        if session.now >= session.duration:
            break
    return found | _end(session, ahead) if ahead else found


def _next_stop(session: Session, ahead: list[Remainder]) -> int:
    """The next instant at which anybody does or claims something; else in a second, to see whether it is lost."""
    known = [queue[0][0] for one in ahead for queue in (one.moves, one.hooks) if queue]
    return min([*known, session.duration, session.now + SECOND_US])


def _is_lost(session: Session) -> bool:
    """Whether nothing can win it any more."""
    for service in session.services:
        service.judge.meters.look(session.now)
    return not all(service.judge.meters.tally.holds for service in session.services)


def _look(session: Session, one: Remainder) -> None:
    while one.hooks and one.hooks[0][0] <= session.now:
        one.hooks.pop(0)[1](session)


def _end(session: Session, ahead: list[Remainder]) -> Found:
    """Whoever is left has done the same."""
    step(session.settle())
    if _is_lost(session) and not any(one.whole for one in ahead):
        return {one.trial: LOST for one in ahead}
    return {one.trial: _judge(session, one) for one in ahead}


def _judge(session: Session, one: Remainder) -> TrialOutcome:
    operator = session.operator
    operator.records = sorted([*operator.records, *one.refused], key=lambda record: record.at)
    result = conclude(session)
    return TrialOutcome(brief(result), tuple(one.claims.failed(result)))


# ── where runs part


def _part(session: Session, ahead: list[Remainder], found: Found) -> list[Remainder]:
    """Send everybody who acts now on a way of their own; whoever is left goes on here."""
    ways: dict[tuple[str, ...], list[Remainder]] = {}
    for one in ahead:
        ways.setdefault(tuple(move.text for at, move in one.moves if at <= session.now), []).append(one)
    staying = ways.pop((), [])
    while ways:
        _, going = ways.popitem()
        if not staying and not ways:  # nobody else needs this session
            _ask(session, going)
            return going
        answer = in_a_copy(partial(_try, session, going))
        if isinstance(answer, dict):
            found |= answer
            continue
        for one in going:  # nothing was changed: they go on with the others
            one.moves = [timed for timed in one.moves if timed[0] > session.now]
            one.refused += answer
        staying += going
    return staying


def _ask(session: Session, going: list[Remainder]) -> bool:
    """Make the moves of now; whether any was accepted."""
    now = [move for at, move in going[0].moves if at <= session.now]
    for one in going:
        one.moves = [timed for timed in one.moves if timed[0] > session.now]
    answers = [session.operator.submit(move) for move in now]
    return any(answer.accepted for answer in answers)


def _try(session: Session, going: list[Remainder]) -> Found | list[Record]:
    """What comes of their way, or the moves that were refused, if that is all that came of them."""
    before = len(session.operator.records)
    if not _ask(session, going):
        return session.operator.records[before:]
    for one in going:
        _look(session, one)
    return _go_on(session, going)
