"""A week in words: each night as it is told at dawn, which morning saved which night, and where two weeks parted."""

from __future__ import annotations

from dataclasses import replace
from functools import partial
from typing import Any, NamedTuple

from capgame import garbage
from capgame.errors import CapgameError
from capgame.records.code import codes_in
from capgame.telling.scene import view
from capgame.telling.shared_code import PASTED, CodeView, verdict
from capgame.telling.shift_view import SecondView, ShiftView
from capgame.values.units import SECOND_US, clock
from capgame.week._desk import aside
from capgame.week._editions import KITS, bare, effects
from capgame.week._night import Moves, cause_of
from capgame.week._record import (
    WeekRecord,
    came,
    code_of,
    day_name,
    is_dated,
    nights_told,
    outcome_of,
    seed_name,
    seed_of,
    verified,
)
from capgame.week._troubles import NIGHT_US, ORDERS, PROFILES, Aim, dusk_of
from capgame.week._week import USE, Booking, Cost, Week
from capgame.words import joined, listed, phrase, say

FORMAT = "capgame-week-1"
FELT = 10  # requests: a morning that has saved fewer has saved no night


def causes(night: Booking) -> str:
    aims = (night.aim, night.struck or night.aim)
    return joined(
        *(cause_of(it, aim) for it, aim in zip(night.troubles, aims, strict=False) if it not in night.averted)
    )


@garbage.ignored()
def ways(seed: str, booked: tuple[Booking, ...]) -> list[tuple[str, Cost]]:
    """The runbook's plays for the last of these nights, the safe one first, and what each would have cost."""
    week = Week(seed, fair=False)
    for night in booked[:-1]:
        week.begin(night.pick)
        week.play(night.moves)
        week.end()
    week.begin(booked[-1].pick)

    def way(moves: Moves, copy: Week) -> tuple[str, Cost]:
        copy.play(moves)
        night = copy.end()
        return ", ".join(move for _, move in night.moves), night.cost  # those that were taken

    return [aside(week, partial(way, moves)) for moves in week.tonight.plays]


def moves_told(moves: Moves) -> str:
    return ", ".join(f"{clock(at, tenths=False)} {move}" for at, move in moves) or say("week.no-moves")


def cost_told(cost: Cost) -> str:
    told = say("week.cost", uptime=cost.uptime, truth=cost.truth)
    return phrase("{}, {}", told, say("week.lost", count=cost.split)) if cost.split else told


def called_told(night: Booking) -> str:
    return "" if night.called is None else say(f"week.came-back.{night.called.kind}", node=night.called.node)


def name_of(pick: str) -> str:
    return say(f"week.name.{pick}") if pick else say("week.unused")


def helps(week: Week, name: str) -> str:
    return say(f"week.helps.{name}", seconds=week.edition.ended_us // SECOND_US)


# ── which morning saved which night


class Saving(NamedTuple):
    """What a morning was good for: the night that would have been worst off without it, if any."""

    morning: int
    pick: str
    night: int | None = None
    cost: Cost = Cost(0, 0, 0)
    without: Cost = Cost(0, 0, 0)
    saves: bool = False  # that night is won with it, and would be lost without
    others: tuple[int, ...] = ()  # nights on which it was felt as well
    spared: Cost = Cost(0, 0, 0)  # on all nights together
    acted: tuple[int, ...] = ()  # nights on which it did something by itself
    enabled: int = 0  # moves that would have been refused without it

    @property
    def is_felt(self) -> bool:
        return self.night is not None or self.spared.damage >= FELT

    @property
    def told(self) -> str:
        morning, name = day_name(self.morning), name_of(self.pick)
        if self.pick == "monitor":  # what one knows does not show where the moves are the same
            return say("week.saved.fog", morning=morning, name=name)
        spared = cost_told(Cost(max(0, self.spared.uptime), max(0, self.spared.truth)))
        if self.night is not None:
            how = "kit" if self.pick in KITS else "night" if self.saves else "helped"
            night, cost, without = day_name(self.night), cost_told(self.cost), cost_told(self.without)
            told = say(f"week.saved.{how}", morning=morning, name=name, night=night, cost=cost, without=without)
            return joined(told, say("week.saved.also", nights=_days(self.others)) if self.others else "")
        if self.pick in KITS:
            return say("week.saved.unused", morning=morning, name=name)
        if self.is_felt:
            return say("week.saved.little", morning=morning, name=name, spared=spared)
        if self.acted:
            return say("week.saved.acted", morning=morning, name=name, nights=_days(self.acted))
        if self.enabled:
            return say("week.saved.moves", morning=morning, name=name, count=self.enabled)
        return say("week.saved.none", morning=morning, name=name)


def _days(days: tuple[int, ...]) -> str:
    return listed([day_name(day) for day in days])


@garbage.ignored()
def saving(seed: str, booked: tuple[Booking, ...], morning: Booking) -> Saving:
    """It is found by playing the week again without that morning, with the same moves as long after each page. On the
    night of a kit, nobody would have made the same ones without it."""
    used = next((night for night in booked if USE + morning.pick in [move for _, move in night.moves]), None)
    if morning.pick in KITS:
        if used is None:
            return Saving(morning.day, morning.pick)
        return Saving(morning.day, morning.pick, used.day, used.cost, ways(seed, booked[: used.day + 1])[0][1])
    pick, week, found, enabled = morning.pick, Week(seed, without=morning.day, fair=False), [], 0
    for night in booked:
        week.begin(night.pick)
        later = week.tonight.paged - night.paged
        week.play(tuple((at + later, _aimed(move, night.aim, week.tonight.aim)) for at, move in night.moves))
        other = week.end()
        if night.day >= morning.day:
            found.append(
                Saving(morning.day, pick, night.day, night.cost, other.cost, night.won and not night.is_par(other.cost))
            )
            enabled += len(night.moves) - len(other.moves)
        if week.over:
            break
    felt = [one for one in found if _saved(one) >= FELT]
    best = max(felt, key=lambda one: (one.saves, _saved(one)), default=Saving(morning.day, pick))
    return best._replace(
        others=tuple(one.night for one in felt if one is not best and one.night is not None),
        spared=Cost(*(sum(one.without[part] - one.cost[part] for one in found) for part in (0, 1))),
        acted=tuple(night.day for night in booked if effects([pick]).intersection(night.helped)),
        enabled=max(0, enabled),
    )


def _aimed(move: str, was: Aim, now: Aim) -> str:
    """Where another machine has come to be primary, the same move names those that have the same parts."""
    names = dict(zip(was[:6], now[:6], strict=True))
    return " ".join(names.get(word, word) for word in move.split())


def _saved(found: Saving) -> int:
    return found.without.damage - found.cost.damage + 100 * (found.without.split - found.cost.split)


# ── two weeks


def parted(one: WeekRecord, other: WeekRecord) -> tuple[int, str] | None:
    """The first day on which two goes at one week differ, and whether in its "morning" or its "night"."""
    for day, (mine, theirs) in enumerate(zip(one.nights, other.nights, strict=False)):
        if mine != theirs:
            return day, "morning" if mine.pick != theirs.pick else "night"
    return None


def is_same_week(one: WeekRecord, other: WeekRecord) -> bool:
    return seed_name(seed_of(one.name)) == seed_name(seed_of(other.name))


def judged(text: str) -> CodeView:
    """The page of a text with the code of a week. Its first fact is the week's name."""
    begin, code = codes_in(text)[0]
    try:
        week, record = verified(code, PASTED, text[:begin])
    except CapgameError as error:
        return verdict(error.exit_code, None, error.beside(PASTED))
    facts = ((say("week.key.week"), record.name), (say("week.came-to"), came(record)), *nights_told(week, record))
    return replace(verdict(0, None, ""), facts=facts)


# ── for scripts


def as_json(week: Week, record: WeekRecord) -> dict[str, Any]:
    tally = week.session.tally
    return {
        "format": FORMAT,
        "week": bare(record.name),
        "edition": week.edition.number,
        "seed": None if is_dated(record.name) else bare(week.seed),
        "outcome": outcome_of(week),
        "score": week.score,
        "uptime": {"spent": int(tally.uptime.spent), "budget": int(tally.uptime.size)},
        "truth": {"spent": int(tally.truth.spent), "budget": int(tally.truth.size)},
        "practice": record.practice,
        "late": record.late,
        "coffee": record.coffee,
        "nights": [_night_as_json(night) for night in week.booked],
        "digest": week.digest,
        "code": code_of(record),
    }


def _night_as_json(night: Booking) -> dict[str, Any]:
    return {
        "day": night.day,
        "morning": night.pick,
        "troubles": list(night.troubles),
        "moves": [{"at_s": at / SECOND_US, "move": move} for at, move in night.moves],
        "won": night.won,
        "cost": night.cost._asdict(),
        "par": night.par,
        "lost_orders": night.lost,
        "served": night.served,
        "offered": night.offered,
        "score": night.score,
        "helped": list(night.helped),
        "called_in": night.called and night.called._asdict(),
        "debts": [debt._asdict() for debt in night.debts],
    }


# ── views of a night


def from_dusk(seen: ShiftView, day: int, *, whole: bool = True) -> ShiftView:
    """A view of the week's session as one of a night alone; unless `whole`, only what moves from frame to frame."""
    dusk = dusk_of(day)
    flights = tuple(one._replace(sent=one.sent - dusk, arrives=one.arrives - dusk) for one in seen.flights)
    seen = replace(seen, now=min(NIGHT_US, seen.now - dusk), flights=flights)
    if not whole:
        return seen
    as_of = None if seen.uptime.as_of is None else max(0, seen.uptime.as_of - dusk)
    faults = (one for one in seen.faults if one.begins >= dusk)
    return replace(
        seen,
        title=day_name(day),
        place=say("week.night-of", night=day + 1),
        strategy="",
        seed="",  # who knows that of a date could try its nights beforehand
        duration=NIGHT_US,
        stars=1,  # a week goes on, whatever is gone
        uptime=replace(seen.uptime, as_of=as_of),
        truth=replace(seen.truth, as_of=as_of),
        seconds=seen.seconds[dusk // SECOND_US :],
        log=tuple(line._replace(at=line.at - dusk) for line in seen.log if line.at >= dusk),
        faults=tuple(one._replace(begins=one.begins - dusk, ends=one.ends and one.ends - dusk) for one in faults),
        moves=tuple(one._replace(at=one.at - dusk) for one in seen.moves),
    )


def with_boots(seen: ShiftView, week: Week) -> ShiftView:
    """The pause in which a machine replays its log is shown as its restart."""
    boots = week.session.boots
    named = {at: say("faults.restart-label", target=node) for at, node in boots.items()}
    faults = (
        one._replace(label=named[one.begins], tag=say("faults.restart-tag")) if one.begins in named else one
        for one in seen.faults
    )
    return replace(seen, faults=tuple(faults))


def course_of(week: Week) -> ShiftView:
    """Last night without fog, with the seconds of both products together."""
    views = []
    for product in (PROFILES, ORDERS):
        week.session.shown = product
        views.append(from_dusk(with_boots(view(week.session), week), week.day - 1))
    pairs = zip(*(seen.seconds for seen in views), strict=True)
    return replace(views[-1], seconds=tuple(SecondView(*map(sum, zip(*pair, strict=True))) for pair in pairs))
