"""Whether weeks are problems, and whether mornings matter: each seed is played many times, and the runs are summed up.

A week is checked on a cluster without any improvement, along the way of somebody who knows every cause and answers it
by the runbook. At each night's first page copies of it go on to dawn: left alone, with last night's moves, and with one
of the blind scripts.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from functools import partial
from statistics import mean
from typing import Any

from capgame.values.units import SECOND_US, sayable
from capgame.week._desk import SHIPPED, aside, load_policy, play_week
from capgame.week._mornings import IMPROVEMENTS
from capgame.week._troubles import NIGHT_US, NIGHTS, TROUBLES, Aim, dice, pick
from capgame.week._week import Moves, Week, par_of

Row = dict[str, Any]  # of one seed, as JSON has it

# What somebody types who has learnt one answer by heart, on the cluster of Monday; and all cheap answers at once.
_MONDAY = Aim.at("n1")
PILE = "all that is cheap"
BLIND = {
    **{", ".join(moves): moves for one in TROUBLES.values() for moves in [tuple(map(_MONDAY.fill, one.fix))]},
    PILE: ("route eu n1", "tune orders.replication semi-sync", "clock n1", "clock n2", "clock n3", "clock n4"),
}
# One that is contained in another is not tried by itself.
BLIND = {
    name: moves
    for name, moves in BLIND.items()
    if not any({*moves} < {*more} for other, more in BLIND.items() if other != PILE)
}
SIMPLE = ("serve", "spare")
PLAYED, WEIGHED = 100, 4  # weeks
ALONE, AGAIN = "left alone", "last night"


def tasks(weeks: int) -> list[tuple[str, str]]:
    """What there is to measure, and of which seed. All weeks are checked, `PLAYED` of them are played by every policy,
    and on `WEIGHED` each improvement is had alone."""
    seeds = [sayable(number) for number in range(1, weeks + 1)]
    parts = (("check", weeks), ("policies", PLAYED), ("worth", WEIGHED))
    return [(part, seed) for place, seed in enumerate(seeds) for part, most in parts if place < most]


def measure(part: str, seed: str) -> Row:
    return {"part": part, "seed": seed, **{"worth": _worth, "check": _checked, "policies": _played}[part](seed)}


def _checked(seed: str) -> Row:
    week, nights = Week(seed), []
    while not week.over:
        week.begin()
        week.advance(week.tonight.paged)
        tried = _check(week)
        _by_the_runbook(week)
        night = week.end()
        nights.append({"troubles": night.troubles, "won": night.won, "cost": night.cost, "tried": tried})
    return {"nights": nights}


def _by_the_runbook(week: Week) -> None:
    """Each trouble at its page; debts when one is called in, and before dawn, as far as the attention goes."""
    tonight = week.tonight
    for (_, trouble), at in zip(tonight.night.troubles, sorted(tonight.alerts), strict=False):
        week.play(tuple((at, tonight.aim.fill(move)) for move in trouble.fix))
    week.advance(tonight.night.calls_at or 0)
    for at in sorted(at for at, alert in tonight.alerts.items() if alert in ("debt", "last")):
        week.advance(at)
        for debt in week.debts:
            week.submit(debt.fix)


def _played(seed: str) -> Row:
    runs = {name: _told(play_week(Week(seed), load_policy(name))) for name in SHIPPED}
    bare = {name: _told(play_week(Week(seed), load_policy(name), improves=False)) for name in SHIPPED}
    return {"runs": runs, "bare": bare}


def _worth(seed: str) -> Row:
    """By how much a week is cheaper with one improvement from Monday on than with none; a wrong answer counts three."""

    def cost(policy: str, *owned: str) -> int:
        week = play_week(Week(seed, owned=owned), load_policy(policy), improves=False)
        return sum(night.cost.uptime + 3 * night.cost.truth for night in week.booked)

    bare = {policy: cost(policy) for policy in SIMPLE}
    return {"saved": {name: {one: bare[one] - cost(one, name) for one in SIMPLE} for name in IMPROVEMENTS}}


def _told(week: Week) -> Row:
    nights = [[*night.cost, night.served, night.offered] for night in week.booked]
    return {
        "won": week.won,
        "score": week.score,
        "owned": week.owned,
        "offered": int(week.session.tally.uptime.offered),
        "costs": nights,
    }


def _check(week: Week) -> dict[str, bool]:
    """Whether scripts win the night from its first page on."""
    blind = pick(dice(week.seed, f"blind/{week.day}"), list(BLIND))
    scripts: dict[str, Moves] = {ALONE: (), blind: tuple((0, move) for move in BLIND[blind])}
    if week.booked and (before := week.booked[-1].moves):
        scripts[AGAIN] = tuple((at - before[0][0], move) for at, move in before)
    return {name: aside(week, partial(_wins, moves)) for name, moves in scripts.items()}


def _wins(moves: Moves, week: Week) -> bool:
    paged, par = week.tonight.now, par_of(len(week.night.troubles))
    for second in range(0, NIGHT_US - paged, SECOND_US):  # most are lost early, and given up then
        due = tuple((paged + at, move) for at, move in moves if second <= at < second + SECOND_US)
        week.play(due, paged + second + SECOND_US)
        if not week.cost().within(par):
            return False
    return week.end().won


def is_fit(row: Row) -> bool:
    """For a date: every night can be won without an improvement, and none by doing nothing."""
    return len(row["nights"]) == NIGHTS and all(night["won"] and not night["tried"][ALONE] for night in row["nights"])


def summary(rows: Sequence[Row]) -> Row:
    checks, played, weighed = ([row for row in rows if row["part"] == part] for part in ("check", "policies", "worth"))
    nights = [night for row in checks for night in row["nights"]]
    tried = Counter(name for night in nights for name in night["tried"])
    won = Counter(name for night in nights for name, wins in night["tried"].items() if wins)
    return {
        "nights": len(nights),
        "can_be_won": sum(night["won"] or any(night["tried"].values()) for night in nights),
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
    return {
        "percent_of_the_best_quarter": round(100 * sum(name in run["owned"] for run in best) / len(best)),
        "saves": {one: round(mean(row["saved"][name][one] for row in weighed)) for one in SIMPLE if weighed},
    }
