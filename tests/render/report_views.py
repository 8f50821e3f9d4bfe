"""Hand-made run results, and helpers that draw the help screen."""

from __future__ import annotations

from collections import Counter
from dataclasses import replace
from decimal import Decimal
from typing import Any

from capgame.analyses.account.causes import FaultCause
from capgame.analyses.account.items import Account, Basis
from capgame.game.results.schema import PlayedFault, RunResult
from capgame.game.runs import ScoredRun
from capgame.game.scoring.budgets import compute_points, compute_score
from capgame.game.scoring.outcome_log import OutcomeTimes
from capgame.levels.sections.cluster import ClusterSpec, RateStep, RegionSpec
from capgame.levels.sections.rules import Debrief, ScoreRules
from capgame.sim.nemesis.faults import Fault
from capgame.views.debrief.view import DebriefView, WinScore, debrief_view
from tests.support.accounts import failed_item, wrong_item
from tests.support.results import SMALL_CUT, make_result

S = 1_000_000
OFFERED, UPTIME, TRUTH = 1_800, Decimal(126), Decimal(18)  # total requests, and the budgets for 93% and 99%

LEVEL = replace(
    SMALL_CUT,
    cluster=ClusterSpec(
        (RegionSpec("us", ("n1", "n2"), (RateStep(0, 20_000),)), RegionSpec("eu", ("n3",), (RateStep(0, 10_000),))),
        {},
        {},
    ),
    faults=(Fault(12 * S, "cut", "n3 | n1 n2", 30 * S),),
    score=ScoreRules("linearizable", 930_000, 990_000, contracts=("no-lost-writes",)),
    teaches="When the network is cut, someone waits or someone is wrong.",
    story="02:13. The fibre is down. Europe still has customers, and they can still see both continents.",
    debrief=Debrief(
        "The theorem cuts replicas apart, not always customers. n3 alone could only wait or be wrong; its customers "
        "had another way, and nobody had to choose.",
        "Which of your own customers could reach a healthy region, if the one they ask had nobody to agree with?",
        ("Gilbert and Lynch 2002: Brewer's conjecture", "Kleppmann 2015"),
    ),
)


def refusal(cause: str, count: int, first: float, last: float, ceiling: str, sentence: str) -> dict[str, Any]:
    spans = {"first_us": round(first * S), "last_us": round(last * S)}
    return {"cause": cause, "group": "eu", "count": count, **spans, "ceiling": ceiling, "sentence": sentence}


def anomaly(kind: str, at: float, price: int, node: str, sentence: str) -> dict[str, Any]:
    return {
        "kind": kind, "at_us": round(at * S), "price": price, "operations": [7], "nodes": [node], "sentence": sentence,
    }  # fmt: skip


def result(
    *, offer: str = "raft", refusals: tuple[dict[str, Any], ...] = (), anomalies: tuple[dict[str, Any], ...] = (),
    moves: tuple[str, ...] = (), ceilings: tuple[float | None, ...] = (1.0, 1.0, 1.0), **changed: Any,
) -> RunResult:  # fmt: skip
    """Return a run result with consistent totals and points."""
    fates = Counter[str]()
    for cause in refusals:
        fates[cause["cause"].split(":")[0]] += cause["count"]
    missed, spent = Decimal(sum(fates.values())), Decimal(sum(one["price"] for one in anomalies))
    lost = missed > UPTIME or spent > TRUTH
    whole = compute_score(missed, UPTIME, spent, TRUTH)
    shown = min(whole, 499) if lost else whole
    served = OFFERED - int(missed)
    run = {
        "level": {"id": LEVEL.id, "hash": "", "title": LEVEL.title}, "offer": offer, "strategy": offer,
        "moves": [{"at_us": 16 * S, "text": text} for text in moves],
        "outcome": "lost" if lost else "won",
        "stars": 0 if lost else 1 + (shown >= 700) + (shown >= 850),
        "score": shown,
        "uptime": {
            "value": served / OFFERED, "slo": 0.93, "points": compute_points(missed, UPTIME), "spent": int(missed),
            "budget": int(UPTIME), "offered": OFFERED, "in_time": served, "late": fates["late"],
            "refused": fates["refused"], "unanswered": fates["unanswered"],
            "ceilings": dict(zip(("majority", "one_history", "any_replica"), ceilings, strict=True)),
        },
        "truth": {
            "value": max(0.0, 1 - float(spent) / OFFERED), "slo": 0.99, "points": compute_points(spent, TRUTH),
            "spent": int(spent), "budget": int(TRUTH), "answered": served, "charged": int(spent),
        },
        "contracts": {"no-lost-writes": "broken" if any(a["kind"] == "lost-write" for a in anomalies) else "kept"},
        "counts": dict(Counter(one["kind"] for one in anomalies)),
        "anomalies": anomalies, "refusals": refusals,
        "timeline": [second(number, refusals, anomalies) for number in range(60)],
    }  # fmt: skip
    return replace(make_result(**run | changed), outcomes=outcomes(refusals, anomalies), faults=played_faults())


def outcomes(refusals: tuple[dict[str, Any], ...], anomalies: tuple[dict[str, Any], ...]) -> dict[str, OutcomeTimes]:
    """Return two requests a second in each region, with all the harm in eu."""
    steady = tuple(range(0, 60 * S, S // 2))
    refused: list[int] = []
    served = set(steady)
    for cause in refusals:
        period = range(cause["first_us"], cause["last_us"] + 1)
        refused += (period[number * len(period) // cause["count"]] for number in range(cause["count"]))
        served.difference_update(at for at in steady if at in period)
    wrong = sorted(one["at_us"] for one in anomalies)
    eu = OutcomeTimes(tuple(sorted(served)), (), tuple(sorted(refused)), tuple(wrong))
    return {"us": OutcomeTimes(steady), "eu": eu}


def played_faults() -> tuple[PlayedFault, ...]:
    return tuple(PlayedFault(fault, fault.target, "n1", fault.at, fault.at + fault.for_us) for fault in LEVEL.faults)


def second(number: int, refusals: tuple[dict[str, Any], ...], anomalies: tuple[dict[str, Any], ...]) -> dict[str, int]:
    hit = any(cause["first_us"] // S <= number <= cause["last_us"] // S for cause in refusals)
    wrong = sum(one["at_us"] // S == number for one in anomalies)
    refused = 9 if hit else 0
    return {
        "second": number, "offered": 30, "in_time": 30 - refused, "late": 0, "refused": refused, "unanswered": 0,
        "wrong": wrong,
    }  # fmt: skip


def won() -> RunResult:
    """Return a three-star win in which a few requests could not have been served by anyone."""
    return result(
        refusals=(
            refusal("refused: no leader", 21, 12.1, 15.9, "yours", "reads and writes had no leader in reach."),
            refusal("late", 9, 42.0, 43.4, "hindsight", "half of the answers took 460 ms or more, not 400."),
            refusal("unanswered", 4, 12.0, 12.3, "theorem", "writes got no answer from n3."),
        ),
        moves=("route eu n1",),
        ceilings=(0.9928, 0.9978, 1.0),
    )  # fmt: skip


def lost_by_uptime() -> RunResult:
    """Return a loss without moves: all answers were correct, but eu waited for thirty seconds."""
    return result(
        refusals=(
            refusal("refused: no leader", 268, 13.4, 41.9, "yours", "requests were refused: n3 hears no leader."),
            refusal("unanswered", 13, 12.1, 12.7, "nobody", "writes got no answer: n1 has not answered in time."),
        ),
        ceilings=(0.9928, None, 0.9928),
    )  # fmt: skip


def lost_by_truth() -> RunResult:
    """Return a loss in which every request was answered, but 24 reads were stale and a write was lost."""
    stale = tuple(
        anomaly("stale-read", 13 + number, 2, "n3",
                f"eu{number} read k3=v57 at {13 + number}.0 s from n3, although v60 had been acknowledged at 12.8 s by "
                "n1; n3 had been cut off since 12.0 s")
        for number in range(24)
    )  # fmt: skip
    gone = anomaly("lost-write", 60, 8, "n1", "us2's write k1=v90, acknowledged at 41.8 s by n1, was gone at the end")
    refused = refusal("refused: no primary in reach", 90, 12.1, 41.9, "yours", "writes had no primary in reach.")
    return result(offer="pb-async", anomalies=(*stale, gone), refusals=(refused,))


def account(of: RunResult) -> Account:
    """Blame the level's cut, with an item for each kind of wrong answer and each refusal."""
    (fault,) = LEVEL.faults
    cut = FaultCause(12 * S, 42 * S, fault, fault.target, "n1", is_partition=True)
    items = [wrong_item(of, kind) for kind in dict.fromkeys(wrong.kind for wrong in of.anomalies)]
    for cause in of.refusals:
        error = cause.cause.partition(": ")[2]
        median_us = (cause.first_us + cause.last_us) // 2
        items.append(
            failed_item(cause.count, error, first_us=cause.first_us, median_us=median_us, last_us=cause.last_us)
        )
    return Account(tuple(replace(item, basis=Basis.NEEDED, alternatives=((cut,),)) for item in items))


def report(of: RunResult, best: int | None = None, unlocked: tuple[str, ...] | None = None) -> DebriefView:
    best_win = None if best is None else WinScore(of.stars, best)
    return debrief_view(ScoredRun(LEVEL, of), best_win, unlocked, account=account(of))


REPORTS = {
    "won": lambda: report(won()),
    "lost_by_uptime": lambda: report(lost_by_uptime(), unlocked=("raft",)),
    "lost_by_truth": lambda: report(lost_by_truth(), best=861),
}
