"""Whether weeks are problems, and whether mornings matter: each seed is played many times, and the runs are summed up.

A week is checked without any improvement, along the way of somebody who knows every cause, makes the runbook's safe
play, and pays the debts each morning. At each night's first page copies go on to dawn: with the fast play, left alone,
with last night's moves, and with some of the blind scripts.

A blind script knows who is primary and which backup is freshest, and nothing of the trouble. All of it is typed at the
first page; what it cannot pay for is refused.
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
from capgame.week._editions import EDITION, EDITIONS, PAY
from capgame.week._night import Moves
from capgame.week._troubles import NEAREST, NIGHT_US, NIGHTS, SEMI_SYNC, SLOPPY, dice, shuffled
from capgame.week._week import Cost, Week, raised

Row = dict[str, Any]  # of one seed, as JSON has it

LATEST = EDITIONS[EDITION]
_RESTART, _PROMOTE = "restart {primary}", "promote {fresh}"
# Each play of the runbook, aimed at its first victims; and shotguns, of several answers at once.
_PLAYS = (
    play.replace("{sick}", "{beside}").replace("{also}", "{far}")
    for trouble in LATEST.troubles.values()
    for play in (trouble.safe, trouble.fast)
    if play and trouble.id not in ("spread", "creep", "near-door", "far-door")  # they come only on top of another
)
_SHOTGUNS = (
    f"{_RESTART}, drain {{other}}, route {{here}} {{far}}",
    f"{_RESTART}, route {{here}} {{far}}, borrow, {SLOPPY}, {NEAREST}",
    f"{_PROMOTE}, route {{here}} {{far}}",
    f"{_PROMOTE}, drain {{primary}}, borrow, route {{here}} {{far}}, {SLOPPY}",
    f"{NEAREST}, {SLOPPY}, drain {{primary}}",
    f"{NEAREST}, drain {{primary}}, tune profiles.r 1",
    f"{SEMI_SYNC}, drain {{beside}}, drain {{other}}",
    f"drain {{beside}}, drain {{other}}, {SLOPPY}",
    f"route {{there}} {{primary}}, {SEMI_SYNC}, drain {{beside}}, {SLOPPY}",
    f"route {{here}} {{far}}, {SEMI_SYNC}, drain {{other}}, {SLOPPY}",
)
BLIND = tuple(dict.fromkeys((*_PLAYS, *_SHOTGUNS)))
DRAWN = 6  # of them are tried on each night
SIMPLE = ("serve", "spare")  # they pick improvements at random, and `search` by merit
PLAYED, WEIGHED = 100, 5  # weeks
ALONE, AGAIN = "left alone", "last night"


def tasks(weeks: int) -> list[tuple[str, str]]:
    """What there is to measure, and of which seed. All weeks are checked, `PLAYED` of them are played, and on
    `WEIGHED` each improvement is had alone."""
    seeds = [sayable(number) for number in range(4001, 4001 + weeks)]  # none of them was seen in tuning
    parts = (("check", weeks), ("policies", PLAYED), ("worth", WEIGHED))
    return [(part, seed) for place, seed in enumerate(seeds) for part, most in parts if place < most]


def measure(part: str, seed: str) -> Row:
    return {"part": part, "seed": seed, **{"check": _checked, "policies": _played, "worth": _worth}[part](seed)}


@garbage.ignored()
def _checked(seed: str) -> Row:
    """A script that is drawn is tried on the whole week, and so on as many nights of each sort as it has."""
    week, nights, scripts = Week(seed, fair=False), [], shuffled(dice(seed, "scripts"), BLIND)[:DRAWN]
    while not week.over:
        week.begin(PAY if week.debts else "")
        tonight = week.tonight
        week.advance(tonight.paged)
        timed = {ALONE: (), **{script: _typed(script, week) for script in scripts}}
        if week.booked:
            last = week.booked[-1]
            timed[AGAIN] = tuple((at - last.paged + tonight.paged, move) for at, move in last.moves)
        costs, table = [aside(week, partial(_cost, moves)) for moves in tonight.plays], tonight.par
        tonight.par = tuple(
            raised(par, cost) if cost.is_near(par) else par for par, cost in zip(table, costs, strict=True)
        )
        tried = {name: aside(week, partial(_makes_par, moves)) for name, moves in timed.items()}
        _cost(tonight.plays[0], week)
        night = week.booked[-1]
        ways = [night.is_par(cost) for cost in costs]
        nights.append({"troubles": night.troubles, "par": table, "costs": costs, "ways": ways, "tried": tried})
    return {"nights": nights}


def _typed(script: str, week: Week) -> Moves:
    aim, machines = week.tonight.aim, week.session.orders.cluster.machines
    alive = machines[aim.fresh].up and not machines[aim.fresh].paused
    moves = aim._replace(fresh=aim.fresh if alive else aim.far).fill(script).split(", ")
    return tuple((week.tonight.paged, move) for move in moves)


def _cost(moves: Moves, week: Week) -> Cost:
    week.play(moves)
    return week.end().cost


def _makes_par(moves: Moves, week: Week) -> bool:
    for second in range(week.tonight.now, NIGHT_US, SECOND_US):  # most are lost early, and given up then
        week.play(tuple(move for move in moves if second <= move[0] < second + SECOND_US), second + SECOND_US)
        if not week.cost().within(week.tonight.par, trades=week.edition.trades):  # no debt is called in here
            return False
    return week.end().won


def _played(seed: str) -> Row:
    """By each policy; and by one of them, which the seed draws, once more without any morning."""
    runs = {name: _told(play_week(Week(seed, fair=False), load_policy(name))) for name in SHIPPED}
    name = shuffled(dice(seed, "bare"), SHIPPED)[0]
    return {"runs": runs, "bare": {name: _told(play_week(Week(seed, fair=False), load_policy(name), improves=False))}}


def _worth(seed: str) -> Row:
    """The damage of a week with one improvement from Monday on, and with none; None, where a split brain ends it."""

    def damage(policy: str, *owned: str) -> int | None:
        week = play_week(Week(seed, owned=owned, fair=False), load_policy(policy), improves=False)
        return sum(night.cost.damage for night in week.booked) if len(week.booked) == NIGHTS else None

    names = ("", *LATEST.improvements)
    return {"damage": {name: {one: damage(one, *name.split()) for one in SIMPLE} for name in names}}


def _saves(name: str, weighed: Sequence[Row]) -> dict[str, int]:
    """Of the damage of a week, by policy."""
    pairs = {one: [(row["damage"][""][one], row["damage"][name][one]) for row in weighed] for one in SIMPLE}
    saved = {one: [bare - cost for bare, cost in both if bare and cost] for one, both in pairs.items()}
    return {one: round(mean(saved[one])) for one in SIMPLE if saved[one]}


def _told(week: Week) -> Row:
    return {
        "won": week.won,
        "score": week.score,
        "served": sum(night.served for night in week.booked),
        "owned": week.owned,
        "offered": int(week.session.tally.uptime.offered),
        "costs": [night.cost for night in week.booked],
    }


def is_fit(row: Row) -> bool:
    """For a date: on every night each play of the runbook makes par without an improvement, and doing nothing not."""
    return len(row["nights"]) == NIGHTS and all(all(it["ways"]) and not it["tried"][ALONE] for it in row["nights"])


def summary(rows: Sequence[Row]) -> Row:
    checks, played, weighed = ([row for row in rows if row["part"] == part] for part in ("check", "policies", "worth"))
    nights = [night for row in checks for night in row["nights"]]
    tried = Counter(name for night in nights for name in night["tried"])
    won = Counter(name for night in nights for name, wins in night["tried"].items() if wins)
    by_chance, by_merit = (_best_quarter(played, names) for names in (SIMPLE, ("search",)))
    return {
        "nights": len(nights),
        "can_be_won": sum(any(night["ways"]) for night in nights),
        "choices": sum(len(night["ways"]) > 1 for night in nights),
        "won_both_ways": sum(sum(night["ways"]) > 1 for night in nights),
        "won_by": {_plain(name): {"won": won[name], "of": tried[name]} for name in (ALONE, AGAIN, *BLIND)},
        "fit": [row["seed"] for row in checks if is_fit(row)],
        "weeks": len(played),
        "policies": {name: _of_policy(name, played) for name in SHIPPED if played},
        "improvements": {
            name: {
                "percent_of_the_best_quarter": by_chance[name],
                "percent_when_picked_by_merit": by_merit[name],
                "saves": _saves(name, weighed),
            }
            for name in LATEST.improvements
            if played
        },
    }


def _plain(script: str) -> str:
    return script.replace("{", "").replace("}", "")


def _of_policy(name: str, played: Sequence[Row]) -> Row:
    pairs = [(row["runs"][name], row["bare"][name]) for row in played if name in row["bare"]]

    def lost(what: str) -> float:
        """In percent, without mornings."""
        return round(100 - 100 * sum(it[what] for _, it in pairs) / sum(it[what] for it, _ in pairs), 1) if pairs else 0

    score = round(mean(row["runs"][name]["score"] for row in played))
    return {
        "won": sum(row["runs"][name]["won"] for row in played),
        "won_where_search_wins": sum(row["runs"][name]["won"] and row["runs"]["search"]["won"] for row in played),
        "score": score,
        "score_without_mornings": round(score * (1 - lost("score") / 100)),
        "pairs": len(pairs),
        "percent_less_score": lost("score"),
        "percent_less_served": lost("served"),
    }


def _best_quarter(played: Sequence[Row], policies: Sequence[str]) -> Counter[str]:
    """In how many percent of the best weeks each improvement is: those with the greatest share of requests served."""
    runs = [row["runs"][name] for row in played for name in policies]
    best = sorted(runs, key=lambda run: -run["score"] / run["offered"])[: max(1, len(runs) // 4)]
    had = Counter(name for run in best for name in run["owned"])
    return Counter({name: round(100 * count / len(best)) for name, count in had.items()})
