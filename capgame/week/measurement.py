"""Measures the balance of weeks: whether nights are real problems, and whether mornings matter.

A week is checked without improvements, following a player who knows every cause, makes the runbook's safe play and pays
the debts each morning. At each night's first page, copies run on to dawn: with the fast play, with no moves, with the
previous night's moves, and with some blind scripts.

A blind script knows the primary and the freshest backup, but nothing about the trouble. All its moves are submitted at
the first page, and those that it cannot afford are refused.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Sequence
from functools import partial
from statistics import mean
from typing import Any

from capgame.analyses.reruns.forking import run_on_copy
from capgame.runtime import gc
from capgame.values.seed import pronounceable_seed
from capgame.values.units import SECOND_US
from capgame.week.editions import EDITIONS, LATEST_EDITION, PAY_DEBTS
from capgame.week.lifecycle import NightCost, Week, raise_par
from capgame.week.night import NightMoves
from capgame.week.policy import SHIPPED_POLICIES, load_policy, play_week
from capgame.week.troubles import NIGHT_US, NIGHTS, READ_NEAREST, SEMI_SYNC, SLOPPY_QUORUM, seeded_rng, shuffled

JsonObject = dict[str, Any]

MEASURED_EDITION = EDITIONS[LATEST_EDITION]
_RESTART = "restart {primary}"
_PROMOTE = "promote {fresh}"
# The blind scripts: each runbook play aimed at its default victims, and scripts that combine several remedies.
_RUNBOOK_SCRIPTS = (
    play.replace("{sick}", "{beside}").replace("{also}", "{far}")
    for trouble in MEASURED_EDITION.troubles.values()
    for play in (trouble.safe, trouble.fast)
    if play and trouble.id not in ("spread", "creep", "near-door", "far-door")  # these only occur on top of another
)
_CATCH_ALL_SCRIPTS = (
    f"{_RESTART}, drain {{other}}, route {{here}} {{far}}",
    f"{_RESTART}, route {{here}} {{far}}, borrow, {SLOPPY_QUORUM}, {READ_NEAREST}",
    f"{_PROMOTE}, route {{here}} {{far}}",
    f"{_PROMOTE}, drain {{primary}}, borrow, route {{here}} {{far}}, {SLOPPY_QUORUM}",
    f"{READ_NEAREST}, {SLOPPY_QUORUM}, drain {{primary}}",
    f"{READ_NEAREST}, drain {{primary}}, tune profiles.r 1",
    f"{SEMI_SYNC}, drain {{beside}}, drain {{other}}",
    f"drain {{beside}}, drain {{other}}, {SLOPPY_QUORUM}",
    f"route {{there}} {{primary}}, {SEMI_SYNC}, drain {{beside}}, {SLOPPY_QUORUM}",
    f"route {{here}} {{far}}, {SEMI_SYNC}, drain {{other}}, {SLOPPY_QUORUM}",
)
BLIND_SCRIPTS = tuple(dict.fromkeys((*_RUNBOOK_SCRIPTS, *_CATCH_ALL_SCRIPTS)))
BLIND_SCRIPTS_PER_WEEK = 6  # each is tried on every night of the week
SIMPLE_POLICIES = ("serve", "spare")  # these choose improvements at random; `search` chooses by merit
POLICY_WEEKS, IMPROVEMENT_WEEKS = 100, 5  # how many weeks each of these measurements uses
NO_MOVES = "left alone"
LAST_NIGHTS_MOVES = "last night"


def measurement_tasks(weeks: int) -> list[tuple[str, str]]:
    """Return the (measurement, seed) pairs to run.

    All weeks are checked. The policies play the first `POLICY_WEEKS`, and each improvement is tested alone on the first
    `IMPROVEMENT_WEEKS`.
    """
    seeds = [pronounceable_seed(number) for number in range(4001, 4001 + weeks)]  # none was used for tuning
    parts = (("check", weeks), ("policies", POLICY_WEEKS), ("worth", IMPROVEMENT_WEEKS))
    return [(part, seed) for index, seed in enumerate(seeds) for part, limit in parts if index < limit]


def run_measurement(part: str, seed: str) -> JsonObject:
    return {
        "part": part,
        "seed": seed,
        **{"check": _check_week, "policies": _measure_policies, "worth": _measure_improvements}[part](seed),
    }


@gc.gc_paused()
def _check_week(seed: str) -> JsonObject:
    """Check every night of a week. A drawn script is tried on all of them, so that it meets each kind of night."""
    week = Week(seed, fair=False)
    nights = []
    scripts = shuffled(seeded_rng(seed, "scripts"), BLIND_SCRIPTS)[:BLIND_SCRIPTS_PER_WEEK]
    while not week.over:
        week.begin_night(PAY_DEBTS if week.debts else "")
        tonight = week.tonight
        week.advance(tonight.first_page_us)
        timed = {NO_MOVES: (), **{script: _script_moves(script, week) for script in scripts}}
        if week.results:
            last = week.results[-1]
            timed[LAST_NIGHTS_MOVES] = tuple(
                (at - last.first_page_us + tonight.first_page_us, move) for at, move in last.moves
            )
        costs = [run_on_copy(week, partial(_play_to_dawn, moves)) for moves in tonight.runbook_scripts]
        table = tonight.par
        tonight.par = tuple(
            raise_par(par, cost) if cost.is_near(par) else par for par, cost in zip(table, costs, strict=True)
        )
        tried = {name: run_on_copy(week, partial(_makes_par, moves)) for name, moves in timed.items()}
        _play_to_dawn(tonight.runbook_scripts[0], week)
        night = week.results[-1]
        ways = [night.is_par(cost) for cost in costs]
        nights.append({"troubles": night.troubles, "par": table, "costs": costs, "ways": ways, "tried": tried})
    return {"nights": nights}


def _script_moves(script: str, week: Week) -> NightMoves:
    aim = week.tonight.aim
    machines = week.session.orders.cluster.machines
    alive = machines[aim.fresh].up and not machines[aim.fresh].paused
    moves = aim._replace(fresh=aim.fresh if alive else aim.far).fill(script).split(", ")
    return tuple((week.tonight.first_page_us, move) for move in moves)


def _play_to_dawn(moves: NightMoves, week: Week) -> NightCost:
    week.play(moves)
    return week.end_night().cost


def _makes_par(moves: NightMoves, week: Week) -> bool:
    for second in range(week.tonight.now, NIGHT_US, SECOND_US):  # most scripts fail early, so check every second
        week.play(tuple(move for move in moves if second <= move[0] < second + SECOND_US), second + SECOND_US)
        # no debt is called in here, so par cannot rise
        if not week.cost().within(week.tonight.par, trades=week.edition.trades_uptime):
            return False
    return week.end_night().won


def _measure_policies(seed: str) -> JsonObject:
    """Play the week with each policy, and once more without mornings using a policy that the seed picks."""
    runs = {name: _week_row(play_week(Week(seed, fair=False), load_policy(name))) for name in SHIPPED_POLICIES}
    name = shuffled(seeded_rng(seed, "bare"), SHIPPED_POLICIES)[0]
    return {
        "runs": runs,
        "bare": {name: _week_row(play_week(Week(seed, fair=False), load_policy(name), improves=False))},
    }


def _measure_improvements(seed: str) -> JsonObject:
    """Return the week's damage with each improvement alone and with none; None if a split brain ends it."""

    def damage(policy: str, *owned: str) -> int | None:
        week = play_week(Week(seed, owned=owned, fair=False), load_policy(policy), improves=False)
        return sum(night.cost.damage for night in week.results) if len(week.results) == NIGHTS else None

    names = ("", *MEASURED_EDITION.improvements)
    return {
        "damage": {
            name: {policy_name: damage(policy_name, *name.split()) for policy_name in SIMPLE_POLICIES} for name in names
        }
    }


def _mean_damage_saved(name: str, rows: Sequence[JsonObject]) -> dict[str, int]:
    """Return the mean damage per week that the improvement saves, by policy."""
    pairs = {
        policy: [(row["damage"][""][policy], row["damage"][name][policy]) for row in rows] for policy in SIMPLE_POLICIES
    }
    saved = {
        policy: [baseline - cost for baseline, cost in both if baseline and cost] for policy, both in pairs.items()
    }
    return {policy: round(mean(saved[policy])) for policy in SIMPLE_POLICIES if saved[policy]}


def _week_row(week: Week) -> JsonObject:
    return {
        "won": week.won,
        "score": week.score,
        "served": sum(night.net_served for night in week.results),
        "owned": week.owned,
        "offered": int(week.session.tally.uptime.offered),
        "costs": [night.cost for night in week.results],
    }


def is_fit_for_date(row: JsonObject) -> bool:
    """Return whether the seed suits a dated week: every runbook play makes par each night, and doing nothing never."""
    return len(row["nights"]) == NIGHTS and all(
        all(night["ways"]) and not night["tried"][NO_MOVES] for night in row["nights"]
    )


def summarize_measurements(rows: Sequence[JsonObject]) -> JsonObject:
    """Combine the results of `run_measurement` into figures on the nights, the policies and the improvements."""
    checks = [row for row in rows if row["part"] == "check"]
    played = [row for row in rows if row["part"] == "policies"]
    weighed = [row for row in rows if row["part"] == "worth"]
    return {
        **_summarize_nights([night for row in checks for night in row["nights"]]),
        "fit": [row["seed"] for row in checks if is_fit_for_date(row)],
        "weeks": len(played),
        "policies": {name: _summarize_policy(name, played) for name in SHIPPED_POLICIES if played},
        "improvements": _summarize_improvements(played, weighed),
    }


def _summarize_nights(nights: Sequence[JsonObject]) -> JsonObject:
    """Count the nights that the runbook's plays win, and those that each other script wins."""
    tried = Counter[str]()
    won = Counter[str]()
    for night in nights:
        for name, wins in night["tried"].items():
            tried[name] += 1
            if wins:
                won[name] += 1
    return {
        "nights": len(nights),
        "can_be_won": sum(any(night["ways"]) for night in nights),
        "choices": sum(len(night["ways"]) > 1 for night in nights),
        "won_both_ways": sum(sum(night["ways"]) > 1 for night in nights),
        "won_by": {
            _strip_braces(name): {"won": won[name], "of": tried[name]}
            for name in (NO_MOVES, LAST_NIGHTS_MOVES, *BLIND_SCRIPTS)
        },
    }


def _summarize_improvements(played: Sequence[JsonObject], weighed: Sequence[JsonObject]) -> JsonObject:
    """Return, for each improvement, how often the best weeks own it and how much damage it saves."""
    if not played:
        return {}
    by_chance = _improvements_in_best_quarter(played, SIMPLE_POLICIES)
    by_merit = _improvements_in_best_quarter(played, ("search",))
    return {
        name: {
            "percent_of_the_best_quarter": by_chance[name],
            "percent_when_picked_by_merit": by_merit[name],
            "saves": _mean_damage_saved(name, weighed),
        }
        for name in MEASURED_EDITION.improvements
    }


def _strip_braces(script: str) -> str:
    return script.replace("{", "").replace("}", "")


def _summarize_policy(name: str, played: Sequence[JsonObject]) -> JsonObject:
    pairs = [(row["runs"][name], row["bare"][name]) for row in played if name in row["bare"]]

    def lost(what: str) -> float:
        """Return the percentage by which this figure drops without mornings."""
        if not pairs:
            return 0
        with_mornings = sum(full[what] for full, _ in pairs)
        without_mornings = sum(bare[what] for _, bare in pairs)
        return round(100 - 100 * without_mornings / with_mornings, 1)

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


def _improvements_in_best_quarter(played: Sequence[JsonObject], policies: Sequence[str]) -> Counter[str]:
    """Return the percentage of the best quarter of weeks, by share of requests served, that own each improvement."""
    runs = [row["runs"][name] for row in played for name in policies]
    best = sorted(runs, key=lambda run: -run["score"] / run["offered"])[: max(1, len(runs) // 4)]
    had = Counter(name for run in best for name in run["owned"])
    return Counter({name: round(100 * count / len(best)) for name, count in had.items()})
