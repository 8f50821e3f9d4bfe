"""Checks a dirty read with the models of `capgame check`, and a declined failover against the knobs and the faults."""

from __future__ import annotations

from capgame.checkers.budget import CheckBudget
from capgame.checkers.models import MODELS
from capgame.checkers.verdict import Verdict
from capgame.history.operation import OK
from capgame.history.recorded import RecordedHistory
from capgame.values.declined_failover import Obstacle
from capgame.values.sequential import READ_OPERATIONS
from tests.oracle.truth import Truth

MODEL_AND_INITIAL = {
    "register": ("cas-register", 0),
    "config": ("cas-register", 0),
    "counter": ("counter", 0),
    "cart": ("set", ()),
}
# The knob value without which an obstacle cannot arise.
NEEDED_KNOB = {
    Obstacle.SCOPE_OFF: ("failover-scope", "off"),
    Obstacle.NO_CANDIDATE_IN_REGION: ("failover-scope", "region"),
    Obstacle.LEASE_HELD: ("lease", "directory"),
    Obstacle.DIRECTORY_SILENT: ("lease", "directory"),
    Obstacle.NO_WITNESS_MAJORITY: ("witness-vote", "on"),
    Obstacle.TOO_FEW_FENCED: ("fencing", "must"),
}


def dirty_reads_behind(claim, night):
    judge = Truth(night.run.judged).service(claim.product).judge
    operations = judge.history.operations
    model, initial = MODEL_AND_INITIAL.get(judge.workload.id, (None, None))

    def is_valid(ops):
        recorded = RecordedHistory(sorted(ops, key=lambda op: op.id), initial=initial)
        return MODELS[model].judge(recorded, CheckBudget()).verdict is Verdict.VALID

    charged_ids = {charge.anomaly.operations[0] for charge in judge.standing_charges}
    for case in claim.cases[:: len(claim.cases) // 20 + 1]:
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


def promoted_nobody(claim, night):
    service = Truth(night.run.judged).service(claim.product)
    takeovers = [each for each in service.cluster.takeovers if each.at < claim.until_us]
    if takeovers[-1].node != claim.primary or takeovers[-1].at > claim.since_us:
        yield f"{takeovers[-1].node} took over at {takeovers[-1].at}"
    if not any(active.began < claim.since_us for active in night.run.judged.nemesis.begun) and not night.result.moves:
        yield "nothing had happened to the primary"
    if claim.obstacle is Obstacle.RECOVERY_BLOCK and len(takeovers) < 2:
        yield "there had been no failover"
    tuned = [move.text for move in night.result.moves_done]
    for name, value in filter(None, [("failover", "auto"), NEEDED_KNOB.get(claim.obstacle)]):
        name = service.config.begins + name
        if night.result.knobs[name] != value and f"tune {name} {value}" not in tuned:
            yield f"{name} was never {value}"
