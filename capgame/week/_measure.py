"""Whether weeks are problems, and whether mornings matter: each seed is played many times, and the runs are summed up.

A week is checked without any improvement, along the way of somebody who knows every cause, makes the runbook's safe
play, and pays the debts each morning. At each night's first page copies go on to dawn: with the fast play, left alone,
with last night's moves, and with some of the blind scripts. Where the fast play fails, the safe one is also tried with
one more move.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from functools import partial
from statistics import mean
from typing import Any

from capgame import garbage
from capgame.values.units import SECOND_US, sayable
from capgame.week._desk import SHIPPED, aside, load_policy, play_week
from capgame.week._mornings import IMPROVEMENTS, PAY
from capgame.week._night import Moves
from capgame.week._troubles import (
    NEAREST,
    NIGHT_US,
    NIGHTS,
    SEMI_SYNC,
    SLOPPY,
    TROUBLES,
    Aim,
    dice,
    nights_of,
    shuffled,
)
from capgame.week._week import Cost, Week

Row = dict[str, Any]  # of one seed, as JSON has it

# What somebody types who has learnt one play by heart, with n1 as primary; and shotguns, of several answers at once.
_PLAYS = [moves for one in TROUBLES.values() if one.page in ("silent", "some") for moves in one.plays(Aim.at("n1", {}))]
_SHOTGUNS = (
    [SEMI_SYNC, SLOPPY, NEAREST, "route eu n1", "borrow", "drain n1", "clock n2", "clock n4"],
    [SLOPPY, NEAREST, "route us n3"],
    ["restart n1", "route us n3"],
    ["restart n1", SLOPPY, "borrow", "route us n3", NEAREST],
    ["promote n3", "route us n3"],
    ["promote n2", NEAREST, "borrow", SLOPPY, "drain n1"],
)
BLIND = {", ".join(moves): moves for moves in (*_PLAYS, *_SHOTGUNS)}
DRAWN = 4  # of them are tried on each night
SIMPLE = ("serve", "spare")
PLAYED, WEIGHED = 100, 5  # weeks
ALONE, AGAIN = "left alone", "last night"


def tasks(weeks: int) -> list[tuple[str, str]]:
    """What there is to measure, and of which seed. All weeks are checked, `PLAYED` of them are played by every policy,
    and on `WEIGHED` each improvement is had alone."""
    seeds = [sayable(number) for number in range(1, weeks + 1)]
    parts = (("check", weeks), ("policies", PLAYED), ("worth", WEIGHED))
    return [(part, seed) for place, seed in enumerate(seeds) for part, most in parts if place < most]


def measure(part: str, seed: str) -> Row:
    return {"part": part, "seed": seed, **{"worth": _worth, "check": _checked, "policies": _played}[part](seed)}


@garbage.ignored()
def _checked(seed: str) -> Row:
    week, nights = Week(seed), []
    while not week.over:
        week.begin(PAY if week.debts else "")
        week.advance(week.tonight.paged)
        draw, tonight = dice(seed, f"check/{week.day}"), week.tonight
        scripts = {ALONE: [], **{name: BLIND[name] for name in shuffled(draw, list(BLIND))[:DRAWN]}}
        timed = {name: tuple((tonight.paged, move) for move in moves) for name, moves in scripts.items()}
        if week.booked:
            timed[AGAIN] = tuple(
                (at - week.booked[-1].paged + tonight.paged, move) for at, move in week.booked[-1].moves
            )
        tried = {name: aside(week, partial(_cost, moves)) for name, moves in timed.items()}
        safe, *others = tonight.plays
        ways = [aside(week, partial(_cost, moves)) for moves in others]
        more = (f"drain {tonight.aim.primary}", NEAREST) if ways and not ways[0].within(tonight.par) else ()
        mixed = [aside(week, partial(_cost, (*safe, (tonight.paged, move)))) for move in more]
        week.play(safe)
        night = week.end()
        nights.append({"troubles": night.troubles, "ways": [night.cost, *ways], "mixed": mixed, "tried": tried})
    return {"nights": nights}


def _played(seed: str) -> Row:
    runs = {name: _told(play_week(Week(seed), load_policy(name))) for name in SHIPPED}
    bare = {name: _told(play_week(Week(seed), load_policy(name), improves=False)) for name in SHIPPED}
    return {"runs": runs, "bare": bare}


def _worth(seed: str) -> Row:
    """The damage of a week with one improvement from Monday on, and with none; None, where a split brain ends it."""

    def damage(policy: str, *owned: str) -> int | None:
        week = play_week(Week(seed, owned=owned), load_policy(policy), improves=False)
        return sum(night.cost.damage for night in week.booked) if len(week.booked) == NIGHTS else None

    return {"damage": {name: {one: damage(one, *name.split()) for one in SIMPLE} for name in ("", *IMPROVEMENTS)}}


def _told(week: Week) -> Row:
    nights = [[*night.cost, night.served, night.offered] for night in week.booked]
    return {
        "won": week.won,
        "score": week.score,
        "owned": week.owned,
        "offered": int(week.session.tally.uptime.offered),
        "costs": nights,
    }


def _cost(moves: Moves, week: Week) -> Cost:
    for second in range(week.tonight.now, NIGHT_US, SECOND_US):  # most are lost early, and given up then
        week.play(tuple(move for move in moves if second <= move[0] < second + SECOND_US), second + SECOND_US)
        if not week.cost().within(week.night.par):
            return week.cost()
    return week.end().cost


def _verdicts(row: Row) -> list[Row]:
    """The nights of a check, with whether each cost is within par."""
    return [
        {
            "ways": [Cost(*cost).within(night.par) for cost in found["ways"]],
            "winnable": any(Cost(*cost).within(night.par) for cost in (*found["ways"], *found["mixed"])),
            "tried": {name: Cost(*cost).within(night.par) for name, cost in found["tried"].items()},
        }
        for found, night in zip(row["nights"], nights_of(row["seed"]), strict=False)
    ]


def is_fit(row: Row) -> bool:
    """For a date: every night can be won without an improvement, and none by doing nothing."""
    return len(row["nights"]) == NIGHTS and all(any(it["ways"]) and not it["tried"][ALONE] for it in _verdicts(row))


def summary(rows: Sequence[Row]) -> Row:
    checks, played, weighed = ([row for row in rows if row["part"] == part] for part in ("check", "policies", "worth"))
    nights = [night for row in checks for night in _verdicts(row)]
    tried = Counter(name for night in nights for name in night["tried"])
    won = Counter(name for night in nights for name, wins in night["tried"].items() if wins)
    return {
        "nights": len(nights),
        "can_be_won": sum(night["winnable"] for night in nights),
        "choices": sum(len(night["ways"]) > 1 for night in nights),
        "won_both_ways": sum(sum(night["ways"]) > 1 for night in nights),
        "won_by": {name: {"won": won[name], "of": tried[name]} for name in (ALONE, AGAIN, *BLIND)},
        "fit": [row["seed"] for row in checks if is_fit(row)],
        "weeks": len(played),
        "policies": {name: _of_policy(name, played) for name in SHIPPED if played},
        "improvements": {name: _of_improvement(name, played, weighed) for name in IMPROVEMENTS if played},
    }


def _of_policy(name: str, played: Sequence[Row]) -> Row:
    return {
        "won": sum(row["runs"][name]["won"] for row in played),
        "won_where_search_wins": sum(row["runs"][name]["won"] and row["runs"]["search"]["won"] for row in played),
        "score": round(mean(row["runs"][name]["score"] for row in played)),
        "score_without_mornings": round(mean(row["bare"][name]["score"] for row in played)),
    }


def _of_improvement(name: str, played: Sequence[Row], weighed: Sequence[Row]) -> Row:
    """The best weeks are those, of all policies, with the greatest share of their requests served."""
    runs = [run for row in played for run in row["runs"].values()]
    best = sorted(runs, key=lambda run: -run["score"] / run["offered"])[: max(1, len(runs) // 4)]
    pairs = {one: [(row["damage"][""][one], row["damage"][name][one]) for row in weighed] for one in SIMPLE}
    saved = {one: [bare - cost for bare, cost in both if bare and cost] for one, both in pairs.items()}
    return {
        "percent_of_the_best_quarter": round(100 * sum(name in run["owned"] for run in best) / len(best)),
        "saves": {one: round(mean(saved[one])) for one in SIMPLE if saved[one]},
    }
