"""A week's result as a JSON document, for scripts."""

from __future__ import annotations

from typing import Any

from capgame.values.units import SECOND_US
from capgame.week.codes import ReplayedWeek, encode_week
from capgame.week.editions import strip_edition
from capgame.week.lifecycle import NightResult, Week
from capgame.week.names import is_dated
from capgame.week.record import WeekRecord, week_outcome

JSON_FORMAT = "capgame-week-1"


def week_as_json(week: Week, record: WeekRecord) -> dict[str, Any]:
    tally = week.session.tally
    return {
        "format": JSON_FORMAT,
        "week": strip_edition(record.name),
        "edition": week.edition.number,
        "seed": None if is_dated(record.name) else strip_edition(week.seed),
        "outcome": week_outcome(week),
        "score": week.score,
        "uptime": {"spent": int(tally.uptime.spent), "budget": int(tally.uptime.size)},
        "truth": {"spent": int(tally.truth.spent), "budget": int(tally.truth.size)},
        "practice": record.practice,
        "late": record.late,
        "coffee": record.coffee,
        "nights": [_night_as_json(night) for night in week.results],
        "digest": week.digest,
        "code": encode_week(record),
    }


def claim_as_json(replayed: ReplayedWeek) -> dict[str, Any]:
    """Return what a week from older rules claims, which is not verified."""
    claimed = replayed.claimed
    return {
        "verified": False,
        "rules": replayed.rules,
        "outcome": claimed.outcome,
        "score": claimed.score,
        "marks": claimed.marks,
    }


def _night_as_json(night: NightResult) -> dict[str, Any]:
    return {
        "day": night.day,
        "morning": night.pick,
        "troubles": list(night.troubles),
        "moves": [{"at_s": at / SECOND_US, "move": move} for at, move in night.moves],
        "won": night.won,
        "cost": night.cost._asdict(),
        "par": night.par,
        "lost_orders": night.lost_orders,
        "served": night.served,
        "offered": night.offered,
        "disproved": night.disproved,
        "score": night.score,
        "helped": list(night.helped),
        "called_in": night.called_debt and night.called_debt._asdict(),
        "debts": [debt._asdict() for debt in night.debts],
    }
