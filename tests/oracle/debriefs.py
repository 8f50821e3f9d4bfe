"""Checks a debrief: its counts against the history, and its causes and advice by playing the night again."""

from __future__ import annotations

from dataclasses import replace
from functools import cached_property
from math import isclose

from capgame.analyses.account import reasons
from capgame.analyses.account.investigation import observed_account
from capgame.analyses.cap_labels import run_label
from capgame.checkers.history.operation import OK
from capgame.game.results.schema import Takeover
from capgame.game.runs import ScoredRun
from capgame.render.report.summary import summarize_run
from capgame.strategies.cap import CapLabel
from capgame.values.seed import canonical_seed
from capgame.values.units import SECOND_US
from capgame.views.account.items import leading_items
from capgame.views.analysis.claims import (
    ChargedTotal,
    LostOnOtherNights,
    RivalScore,
    UnservedTotal,
    claims_of,
    join_statements,
)
from capgame.views.debrief.ending import describe_ending
from capgame.views.debrief.notes import result_items
from tests.oracle.accounts import CAUSE_CHECKS, ChangedNights, adds_up
from tests.oracle.causes import dirty_reads_behind, failed_over, nobody_promoted, promoted_nobody
from tests.oracle.facts import differs
from tests.oracle.mechanisms import mechanism_at_work
from tests.oracle.named_nodes import did_as_said
from tests.oracle.reasons import failed_as_said
from tests.oracle.replay import WatchedNight
from tests.oracle.theorem import was_obstacle
from tests.oracle.truth import Truth
from tests.support.quotes import QuotableText, quote

# The messages that count, blame or advise, by the claim that must come with them.
MESSAGES = {
    UnservedTotal: "causes.missed causes.missed-weighed",
    ChargedTotal: "causes.cost causes.none-wrong",
    RivalScore: "whatif.better",
    LostOnOtherNights: "lesson.lucky",
}


def check_ending(level, run, report):
    """Check what needs no replay."""
    night = Night(level, run)
    _check_lines(describe_ending(ScoredRun(level, run.result)).sentence, night, report)
    _check_observations(observed_account(run), night, report)


def check_debrief(level, run, report):
    summary = summarize_run(run)
    night = Night(level, run)
    check_account(summary.account, night, report)
    _check_lines(join_statements(summary.advice, summary.luck), night, report)
    if summary.advice:
        is_better = any(claim.score > run.result.score for claim in claims_of(summary.advice))
        report.add("advice without a replay", summary.advice, [] if is_better else ["it claims no better score"])
    return summary


def check_account(account, night, report):
    """Check the sums and reasons of all items, the causes of those that a result shows, and their first mechanism."""
    _check_observations(account, night, report)
    check_reasons(account, night, report)
    shown = leading_items(result_items(ScoredRun(night.level, night.result), account))
    for view in shown:
        if check := CAUSE_CHECKS.get(view.item.basis):
            report.add(f"cause: {view.item.basis.name.lower()}", view.text, check(view.item, night))
    explained = [view for view in shown if isinstance(view.item.reason, reasons.MechanismSeen)]
    for view in explained[:1]:
        report.add("MechanismAtWork", view.text, mechanism_at_work(view.item, night))


def check_reasons(account, night, report):
    """Check what every item's reason says of its nodes, and each mention of the theorem, in a watched replay."""
    for view in result_items(ScoredRun(night.level, night.result), account):
        item = view.item
        if item.reason:
            check = did_as_said if item.anomalies else failed_as_said
            name = item.reason.name if isinstance(item.reason, reasons.MechanismSeen) else type(item.reason).__name__
            report.add(f"reason: {name}", view.text, check(item, night))
        if item.needs_partition:
            report.add("theorem", view.text, was_obstacle(item, night))


def _check_observations(account, night, report):
    views = result_items(ScoredRun(night.level, night.result), account)
    report.add("sums", "; ".join(view.harm for view in views), adds_up(account, night))
    for view in views:
        item = view.item
        if isinstance(item.reason, reasons.DirtyReads):
            report.add("DirtyReadsBehind", view.text, dirty_reads_behind(item, night))
        if isinstance(item.failover, reasons.NoFailover):
            report.add("PromotedNobody", view.text, promoted_nobody(item, night))
        if isinstance(item.failover, reasons.NoPromotion):
            report.add("NobodyPromoted", view.text, nobody_promoted(item, night))
        change = item.failover.earlier if isinstance(item.failover, reasons.NoFailover) else item.failover
        if isinstance(change, Takeover):
            report.add("FailedOver", view.text, failed_over(change, item, night))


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
        scored = ScoredRun(level, run.result)
        self.level = scored.loaded_level  # it keeps a forced cause, so that every replay has the same faults
        self.run = run
        self.result = run.result
        self.choices = scored.choices
        self._replays = {}

    @cached_property
    def changed(self):
        return ChangedNights(self)

    @cached_property
    def watched(self):
        return WatchedNight(self)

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
    again = ScoredRun(level, run.result).choices.run(strict, traced=False)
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
    RivalScore: rival_score,
    LostOnOtherNights: lost_on_other_nights,
}
