"""Checks a debrief: its counts against the history, and its causes, praise and advice by playing the night again."""

from __future__ import annotations

from collections import Counter
from dataclasses import replace
from math import isclose

from capgame.game.headless import RunChoices
from capgame.history.operation import OK
from capgame.levels.nights import draw_night, freeze_night
from capgame.strategies.cap import CapLabel
from capgame.values.seed import canonical_seed
from capgame.values.units import SECOND_US
from capgame.views.analysis.claims import (
    BetterChoices,
    ChargedTotal,
    Effect,
    FaultsSuffice,
    LostOnOtherNights,
    MechanismAtWork,
    MoveEffect,
    MoveReopensGap,
    RivalScore,
    SpareMove,
    UnservedTotal,
    WithoutMoves,
    WorstHitGroup,
    claims_of,
    join_statements,
)
from capgame.views.analysis.impacts import ranked_impacts
from capgame.views.analysis.move_review import has_no_known_win
from capgame.views.debrief.cap_labels import run_label
from capgame.views.debrief.cost import describe_cost
from capgame.views.debrief.ending import describe_ending, describe_losing_interval
from capgame.views.debrief.summary import summarize_run
from tests.oracle.facts import differs
from tests.oracle.mechanisms import CASES, mechanism_at_work
from tests.oracle.truth import SERVED, Truth
from tests.quotes import QuotableText, quote

# The messages that count, praise, blame or advise, by the claim that must come with them.
MESSAGES = {
    UnservedTotal: "causes.missed causes.missed-weighed causes.all-theirs summary.groups-unserved",
    WorstHitGroup: "causes.most-unserved causes.lost-there",
    ChargedTotal: "causes.cost causes.none-wrong causes.most-at-the-end",
    MoveEffect: (
        "summary.move-led summary.moves-led summary.move-through summary.after-moves summary.saved "
        "summary.saved-together summary.move-cost summary.without-move summary.without-moves summary.right-so-far "
        "summary.then-won summary.left-to-solve summary.saved-by-two advice.own-knob"
    ),
    BetterChoices: (
        "summary.too-late summary.corrected advice.knob advice.shed advice.far advice.majority advice.others-answered "
        "advice.others-right advice.others-kept advice.another-wins advice.same-moves-win verdict.sooner "
        "comparison.timing advice.outlived advice.overloaded advice.ran-out advice.own-copy advice.other-offer "
        "advice.other-verb"
    ),
    FaultsSuffice: "summary.and-fault summary.faults-together summary.faults-not-needed summary.search-cut-short",
    MechanismAtWork: " ".join(f"mechanisms.{name}" for name in CASES),
    MoveReopensGap: "comparison.right-call",
    RivalScore: (
        "verdict.ahead-of-the-best verdict.behind-the-best verdict.even-with-the-best comparison.best-gets "
        "summary.star-beyond summary.star-beyond-ahead"
    ),
    SpareMove: "verdict.all-stars",
    LostOnOtherNights: "lesson.lucky",
}


def check_ending(level, run, report):
    """Check the lines that need no replay."""
    lines = [describe_ending(run.result).sentence, describe_cost(run, ranked_impacts(run))]
    if not run.result.won:
        lines.append(describe_losing_interval(run.result))
    _check_lines(join_statements(*lines), Night(level, run), report)


def check_debrief(level, run, report):
    summary = summarize_run(level, run)
    lines = join_statements(summary.happened, summary.advice, summary.prevented, summary.luck)
    _check_lines(lines, Night(level, run), report)
    if not run.result.won and summary.advice and not has_no_known_win(level, run.result.offer):
        report.add("advice without a replay", summary.advice, [] if claims_of(summary.advice) else ["it has no claim"])
    return summary


def _check_lines(lines, night, report):
    text = QuotableText(lines)
    for claim in dict.fromkeys(claims_of(lines)):
        check = CHECKS.get(type(claim))
        report.add_claim(claim, text, check(claim, night) if check else ["there is no check for it"])
    claimed = {type(getattr(claim, "fact", claim)) for claim in claims_of(lines)}
    unsupported = (id_ for kind, ids in MESSAGES.items() if kind not in claimed for id_ in ids.split())
    report.add("debrief without a claim", text, [id_ for id_ in unsupported if quote(id_) in text])


class Night:
    def __init__(self, level, run):
        self.level, self.run, self.result = level, run, run.result
        self.choices = RunChoices.of_result(run.result, level)
        self._replays = {}

    def replay(self, choices):
        """Return the same night played with these choices."""
        if choices not in self._replays:
            self._replays[choices] = Night(self.level, choices.run(self.level, traced=False))
        return self._replays[choices]

    def without(self, moves):
        kept = list(self.result.moves)
        for move in moves:
            kept.remove(move)
        return self.replay(replace(self.choices, moves=tuple(move.line for move in kept)))


def goes_better(result, other):
    if result.won != other.won:
        return result.won
    broken, other_broken = (list(run.contracts.values()).count("broken") for run in (result, other))
    spent, other_spent = (
        sum(slo.spent / (slo.budget or 1) for slo in (run.uptime, run.truth)) for run in (result, other)
    )
    return broken < other_broken or result.score > other.score or spent < other_spent


def unserved_total(claim, night):
    requests = Truth(night.run.judged).outcomes(claim.product)
    outcomes = [outcome for op, outcome in requests if claim.group in ("", op.group)]
    yield from differs("the count", claim.count, sum(outcome in claim.failures for outcome in outcomes))
    if claim.total is not None:
        yield from differs("the total", claim.total, len(outcomes))


def worst_hit_group(claim, night):
    requests = Truth(night.run.judged).outcomes(claim.product)
    groups = Counter(op.group for op, outcome in requests if outcome != SERVED and op.at // SECOND_US in claim.seconds)
    if 2 * groups[claim.group] <= groups.total():
        yield f"the unserved requests came from {dict(groups)}"


def charged_total(claim, night):
    prices = [
        charge.price
        for charge in Truth(night.run.judged).service(claim.product).judge.charges
        if (not claim.kinds or charge.anomaly.kind in claim.kinds)
        and (claim.seconds is None or charge.anomaly.at // SECOND_US in claim.seconds)
    ]
    yield from differs("the count", claim.count, len(prices))
    if claim.cost is not None and not isclose(claim.cost, sum(prices), abs_tol=0.05):
        yield f"they cost {sum(prices)}"


def without_moves(claim, night):
    yield from CHECKS[type(claim.fact)](claim.fact, night.without(claim.moves))


def move_effect(claim, night):
    without = night.without(claim.moves).result
    holds = {
        Effect.NEEDED: night.result.won and not without.won,
        Effect.HELPED: goes_better(night.result, without),
        Effect.HURT: goes_better(without, night.result),
    }
    if not holds[claim.effect]:
        yield f"the night scores {night.result.score} with it and {without.score} without"
    if claim.score is not None:
        yield from differs("the score", claim.score, without.score)


def move_reopens_gap(claim, night):
    def harm(moves):
        truth = Truth(night.replay(replace(night.choices, moves=moves)).run.judged)
        anomalies = (charge.anomaly for charge in truth.service(claim.product).judge.charges)
        events = [(anomaly.kind, anomaly.at) for anomaly in anomalies]
        events += [(op.group, op.at) for op, outcome in truth.outcomes(claim.product) if outcome != SERVED]
        return sum(kind in claim.kinds and at // SECOND_US in claim.seconds for kind, at in events)

    added = [*(Counter(claim.with_move) - Counter(claim.without))]
    if len(added) != 1 or added[0] not in night.choices.moves:
        yield f"the scripts differ by {added}"
    if harm(claim.with_move) <= harm(claim.without):
        yield f"{harm(claim.with_move)} requests are harmed with it and {harm(claim.without)} without"


def faults_suffice(claim, night):
    level, harm = freeze_night(draw_night(night.level, night.result.seed)), claim.harm

    def count(run):
        truth = Truth(run.judged)
        if harm.kinds:
            anomalies = (charge.anomaly for charge in truth.service(harm.product).judge.charges)
            times = [anomaly.at for anomaly in anomalies if anomaly.kind in harm.kinds]
        else:
            unserved = (op for op, outcome in truth.outcomes(harm.product) if outcome != SERVED)
            times = [op.at for op in unserved if op.group == harm.group]
        return sum(harm.since <= at and (harm.until is None or at <= harm.until) for at in times)

    def count_with(indices):
        faults = tuple(level.faults[index] for index in sorted(indices))
        return count(night.choices.run(replace(level, faults=faults), traced=False))

    total = count(night.run)
    if 2 * (alone := count_with(claim.faults)) <= total:
        yield f"these faults alone harm {alone} requests of {total}"
    for index in claim.faults if claim.is_minimal else ():
        if 2 * (without := count_with({*claim.faults} - {index})) > total:
            yield f"{without} requests of {total} are harmed without fault {index}"


def check_labels(level, run, report):
    """Check each product's CAP label against its history. CP must hold even where the level allows stale reads."""
    for service in run.judged.services:
        label, reasons = run_label(service.config, run.result), []
        if label is CapLabel.CP:
            reasons = [charge.anomaly.sentence for charge in _strict_charges(level, run, service)]
        elif label is CapLabel.AP:
            reasons = [f"a request got {op.why}" for op in service.judge.offered if op.why and op.completion is not OK]
            machines = service.cluster.machines.values()
            reasons += [f"{machine.name} refuses" for machine in machines if machine.fenced or machine.frozen]
        report.add(f"label {label.value}", label.value, reasons[:1])


def _strict_charges(level, run, service):
    if service.judge.model in ("linearizable", "invariant"):
        return service.judge.charges
    products = tuple(replace(each, score=replace(each.score, model="linearizable")) for each in level.products)
    strict = replace(level, score=replace(level.score, model="linearizable"), products=products)
    again = RunChoices.of_result(run.result, level).run(strict, traced=False)
    return Truth(again.judged).service(service.name).judge.charges


def better_choices(claim, night):
    other = night.replay(claim.choices).result
    yield from _other_night(claim, night)
    if not goes_better(other, night.result) or (claim.wins and not other.won):
        yield f"that is {other.outcome} with {other.score}, and the run has {night.result.score}"


def rival_score(claim, night):
    other = night.replay(claim.choices).result
    yield from _other_night(claim, night)
    yield from differs("the score", claim.score, other.score)


def _other_night(claim, night):
    yield from differs("the night", canonical_seed(claim.choices.seed), canonical_seed(night.result.seed))


def spare_move(claim, night):
    yield from differs("the stars", 3, night.without([claim.move]).result.stars)


def lost_on_other_nights(claim, night):
    results = [night.replay(choices).result for choices in claim.nights]
    yield from differs("the nights", len(results), len({result.seed for result in results} - {night.result.seed}))
    yield from differs("the losses", claim.lost, sum(not result.won for result in results))
    for result in results:
        yield from differs("the plan", (night.result.offer, night.result.knobs), (result.offer, result.knobs))
        yield from differs("the moves", [move.text for move in night.result.moves_done], [m.text for m in result.moves])


CHECKS = {
    UnservedTotal: unserved_total,
    ChargedTotal: charged_total,
    WorstHitGroup: worst_hit_group,
    WithoutMoves: without_moves,
    MoveEffect: move_effect,
    MoveReopensGap: move_reopens_gap,
    FaultsSuffice: faults_suffice,
    MechanismAtWork: mechanism_at_work,
    BetterChoices: better_choices,
    RivalScore: rival_score,
    SpareMove: spare_move,
    LostOnOtherNights: lost_on_other_nights,
}
