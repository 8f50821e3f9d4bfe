"""Checks a dirty read with the models of `capgame check`, and a failover against the knobs and the faults."""

from __future__ import annotations

from dataclasses import replace

from capgame.checkers.budget import CheckBudget
from capgame.checkers.history.operation import OK
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.models import MODELS
from capgame.checkers.verdict import Verdict
from capgame.values.declined_failover import FailoverObstacle
from capgame.values.sequential import READ_OPERATIONS
from tests.oracle.accounts import count_gone, list_harms
from tests.oracle.truth import Truth

MODEL_AND_INITIAL = {
    "register": ("cas-register", 0),
    "config": ("cas-register", 0),
    "counter": ("counter", 0),
    "cart": ("set", ()),
}
# The knob value without which an obstacle cannot arise.
NEEDED_KNOB = {
    FailoverObstacle.SCOPE_OFF: ("failover-scope", "off"),
    FailoverObstacle.NO_CANDIDATE_IN_REGION: ("failover-scope", "region"),
    FailoverObstacle.LEASE_HELD: ("lease", "directory"),
    FailoverObstacle.DIRECTORY_SILENT: ("lease", "directory"),
    FailoverObstacle.NO_WITNESS_MAJORITY: ("witness-vote", "on"),
    FailoverObstacle.TOO_FEW_FENCED: ("fencing", "must"),
}


def dirty_reads_behind(item, night):
    judge = Truth(night.run.judged).service(item.product).judge
    operations = judge.history.operations
    model, initial = MODEL_AND_INITIAL.get(judge.workload.id, (None, None))

    def is_valid(ops):
        recorded = RecordedHistory(sorted(ops, key=lambda op: op.id), initial=initial)
        return MODELS[model].judge(recorded, CheckBudget()).verdict is Verdict.VALID

    charged_ids = {charge.anomaly.operations[0] for charge in judge.standing_charges}
    explained = [wrong for wrong in night.result.anomalies if wrong.operations[0] in item.explanation.operations]
    dirty = [wrong for wrong in explained if wrong.dirty_read]
    if not set(item.reason.nodes) <= {wrong.dirty_read.read.node for wrong in dirty}:
        yield "there was no dirty read at some of these nodes"
    for wrong in dirty[:: len(dirty) // 20 + 1]:
        case = wrong.operations[0], wrong.dirty_read.read.id, wrong.dirty_read.update.id
        charged, read, update = (operations[number - 1] for number in case)
        if update.completion is OK or charged.id not in charged_ids:
            yield f"{case}: the update was confirmed, or the answer was not charged"
        if not (update.key == read.key == charged.key and update.called < read.returned < charged.returned):
            yield f"{case}: they are on different keys, or in another order"
        updates = [op for op in operations if op.key == read.key and op.f not in READ_OPERATIONS and op is not charged]
        if model and charged.f in READ_OPERATIONS and is_valid(updates) and not is_valid([*updates, charged]):
            yield f"{case}: the charged read is wrong by itself"
        if model and is_valid([*(op for op in updates if op.completion is OK), read]):
            yield f"{case}: confirmed updates explain the read"


def promoted_nobody(item, night):
    service = Truth(night.run.judged).service(item.product)
    decline = item.failover.first
    takeovers = [each for each in service.cluster.takeovers if each.at < item.failover.until_us]
    if takeovers[-1].node != decline.primary or takeovers[-1].at > decline.at_us:
        yield f"{takeovers[-1].node} took over at {takeovers[-1].at}"
    if not any(active.began < decline.at_us for active in night.run.judged.nemesis.begun) and not night.result.moves:
        yield "nothing had happened to the primary"
    if decline.obstacle is FailoverObstacle.RECOVERY_BLOCK and len(takeovers) < 2:
        yield "there had been no failover"
    tuned = [move.text for move in night.result.moves_done]
    for name, value in filter(None, [("failover", "auto"), NEEDED_KNOB.get(decline.obstacle)]):
        name = service.config.begins + name
        if night.result.knobs[name] != value and f"tune {name} {value}" not in tuned:
            yield f"{name} was never {value}"


def nobody_promoted(item, night):
    """The primary must have stayed the same, and a promotion must do what is said when a script makes it."""
    missed = item.failover
    earlier = [name for at, name in night.watched.takeovers(item.product) if at <= item.median_us]
    if earlier[-1] != missed.primary:
        yield f"{earlier[-1]} was the primary"
    if missed.promotion is None:
        _, state = night.watched.moments(item.product, item.median_us, item.median_us)[0]
        if state.machines[missed.primary].running:
            yield "the primary was running"
        return
    # A move that the console refused is no part of the night, although it might be accepted after the promotion.
    made = [replace(record.move, at=record.at).line for record in night.run.judged.operator.records if record.accepted]
    script = [*made, replace(missed.promotion.move, at=missed.promotion.at_us).line]
    run = replace(night.choices, moves=tuple(script)).run(night.level, until_us=night.result.stopped_us, traced=False)
    if missed.promotion.wins != (run.result.won and not night.result.won):
        yield f"with the promotion, the shift is {run.result.outcome}"
    gone, _ = count_gone(item, night, list_harms(run.judged))
    if not missed.promotion.wins and not 0.8 * gone <= missed.promotion.saved <= 1.2 * gone:
        yield f"the promotion saves {gone}"


def failed_over(change, item, night):
    reigns = Truth(night.run.judged).service(item.product).cluster.leaderships
    if (change.at_us, change.node) not in [(reign.at, reign.node) for reign in reigns]:
        yield "it did not begin to lead then"
    if change.previous not in [reign.node for reign in reigns if reign.at <= change.at_us]:
        yield "the other had never led"
    moves = [record.move.text for record in night.run.judged.operator.records if record.due == change.at_us]
    if f"promote {change.node}" in moves:
        yield "the player promoted it"
