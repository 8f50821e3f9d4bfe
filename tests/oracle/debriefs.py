"""Checks a debrief: its counts against the history, and its causes and advice by playing the night again."""

from __future__ import annotations

from dataclasses import replace
from math import isclose

from capgame.game.headless import RunChoices
from capgame.history.operation import OK
from capgame.levels.nights import draw_night, freeze_night
from capgame.strategies.cap import CapLabel
from capgame.values.seed import canonical_seed
from capgame.values.units import SECOND_US
from capgame.views.analysis.claims import (
    ChargedTotal,
    DirtyReadsBehind,
    FailedOver,
    FaultsSuffice,
    LedgerCount,
    LeftOn,
    LostOnOtherNights,
    MechanismAtWork,
    PromotedNobody,
    RivalScore,
    UnservedDuring,
    UnservedTotal,
    claims_of,
    join_statements,
)
from capgame.views.debrief.cap_labels import run_label
from capgame.views.debrief.cost import describe_cost
from capgame.views.debrief.diagnosis import diagnose
from capgame.views.debrief.ending import describe_ending
from capgame.views.debrief.ranking import ranked_impacts
from capgame.views.debrief.summary import summarize_run
from tests.oracle.causes import dirty_reads_behind, promoted_nobody
from tests.oracle.facts import differs
from tests.oracle.mechanisms import CASES, mechanism_at_work
from tests.oracle.truth import SERVED, Truth
from tests.quotes import QuotableText, quote

# The messages that count, blame or advise, by the claim that must come with them.
MESSAGES = {
    UnservedTotal: "causes.missed causes.missed-weighed summary.groups-unserved",
    ChargedTotal: "causes.cost causes.none-wrong summary.diverged",
    FaultsSuffice: "summary.and-fault summary.faults-together summary.faults-not-needed",
    MechanismAtWork: " ".join(f"mechanisms.{name}" for name in CASES),
    DirtyReadsBehind: "diagnosis.dirty-read mechanisms.dirty-read",
    PromotedNobody: "diagnosis.declined",
    RivalScore: "whatif.better summary.without",
    LostOnOtherNights: "lesson.lucky",
}


def check_ending(level, run, report):
    """Check the lines that need no replay."""
    lines = [
        describe_ending(level, run.result).sentence,
        describe_cost(run, ranked_impacts(run)),
        diagnosis.text if (diagnosis := diagnose(level, run.result)) else "",
    ]
    _check_lines(join_statements(*lines), Night(level, run), report)


def check_debrief(level, run, report):
    summary = summarize_run(level, run)
    lines = join_statements(summary.happened, summary.advice, summary.luck)
    _check_lines(lines, Night(level, run), report)
    if summary.advice:
        is_better = any(claim.score > run.result.score for claim in claims_of(summary.advice))
        report.add("advice without a replay", summary.advice, [] if is_better else ["it claims no better score"])
    return summary


def _check_lines(lines, night, report):
    text = QuotableText(lines)
    for claim in dict.fromkeys(claims_of(lines)):
        check = CHECKS.get(type(claim))
        report.add_claim(claim, text, check(claim, night) if check else ["there is no check for it"])
    claimed = {type(claim) for claim in claims_of(lines)}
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


def unserved_total(claim, night):
    requests = Truth(night.run.judged).outcomes(claim.product)
    outcomes = [outcome for op, outcome in requests if claim.group in ("", op.group)]
    yield from differs("the count", claim.count, sum(outcome in claim.failures for outcome in outcomes))
    if claim.total is not None:
        yield from differs("the total", claim.total, len(outcomes))


def unserved_during(claim, night):
    requests = Truth(night.run.judged).outcomes(claim.product)
    sent = (outcome for op, outcome in requests if op.group in claim.groups and op.at // SECOND_US in claim.seconds)
    missed = [outcome for outcome in sent if outcome != SERVED]
    yield from differs("the count", claim.count, len(missed))
    yield from differs("the failures", set(claim.failures), set(missed))


def ledger_count(claim, night):
    """`tests/recount` checks the ledger itself."""
    totals = Truth(night.run.judged).service(claim.product).judge.ledger.totals
    yield from differs("the count", claim.count, getattr(totals, claim.total))


def left_on(claim, night):
    session = night.run.judged
    records = (record for record in session.operator.records if record.done and record.due <= claim.until_us)
    *_, last = (
        each for each in records if (each.move.row.origin.name, *each.move.args[:1]) == (claim.verb, claim.args[0])
    )
    yield from differs(
        "the move in force", (claim.verb, claim.args), (last.move.verb, last.move.args[: len(claim.args)])
    )
    if last.at > claim.healed_us or not last.move.cost:
        yield f"{last.move.text} was made at {last.at}"
    *_, state = (change for change in session.nemesis.changes if change.at <= claim.healed_us)
    if state.down:
        yield "links were still cut"


def failed_over(claim, night):
    change, reigns = claim.change, Truth(night.run.judged).service(claim.product).cluster.reigns
    if (change.at_us, change.node) not in [(reign.at, reign.node) for reign in reigns]:
        yield "it did not begin to lead then"
    if change.previous not in [reign.node for reign in reigns if reign.at <= change.at_us]:
        yield "the other had never led"
    moves = [record.move.text for record in night.run.judged.operator.records if record.due == change.at_us]
    if change.automatic and f"promote {change.node}" in moves:
        yield "the player promoted it"


def charged_total(claim, night):
    results = (part for part in night.result.products if part.name == claim.product)
    times = {wrong.operations[0]: wrong.at_us for wrong in next(results, night.result).anomalies}
    prices = [
        charge.price
        for charge in Truth(night.run.judged).service(claim.product).judge.charges
        if not charge.refunded
        and (not claim.kinds or charge.anomaly.kind in claim.kinds)
        and (claim.seconds is None or times[charge.anomaly.operations[0]] // SECOND_US in claim.seconds)
    ]
    yield from differs("the count", claim.count, len(prices))
    if claim.cost is not None and not isclose(claim.cost, sum(prices), abs_tol=0.05):
        yield f"they cost {sum(prices)}"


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


def rival_score(claim, night):
    other = night.replay(claim.choices).result
    yield from _other_night(claim, night)
    yield from differs("the score", claim.score, other.score)


def _other_night(claim, night):
    yield from differs("the night", canonical_seed(claim.choices.seed), canonical_seed(night.result.seed))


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
    UnservedDuring: unserved_during,
    LedgerCount: ledger_count,
    LeftOn: left_on,
    FailedOver: failed_over,
    FaultsSuffice: faults_suffice,
    MechanismAtWork: mechanism_at_work,
    DirtyReadsBehind: dirty_reads_behind,
    PromotedNobody: promoted_nobody,
    RivalScore: rival_score,
    LostOnOtherNights: lost_on_other_nights,
}
