"""Checks a preview by playing the run again from its start, with the move and without it."""

from __future__ import annotations

from functools import cache
from typing import NamedTuple

from capgame.game.session import Session
from capgame.sim.stepped import run_stepped
from capgame.values.sequential import Bank, Counter
from capgame.views.preview.dispatch import preview_move
from capgame.views.preview.known import KnownState
from tests.oracle.facts import contradictions
from tests.oracle.truth import Truth
from tests.support.previews import preview_now

STAGE_US = 6_000_000


class Plan(NamedTuple):
    """The faults stay as they are at `at` until `heals_at`, and the run is settled at `ends_at`."""

    at: int
    due: int
    heals_at: int
    ends_at: int


def check_preview(truth, view, move, report):
    """Check the preview's claims, and that a move which discards acknowledged updates warns without an outlook."""
    session = truth.session
    preview = preview_now(session, move)
    replay = cache(lambda plan, text: _replay(session, plan, text))
    text = f"{move.text}: {preview.sentence if preview else ''}"
    for claim in preview.claims if preview else ():
        report.add_claim(claim, text, contradictions(claim, truth))
    warning = preview_move(KnownState(session, view.nodes), move, confirming=True)
    if session.is_replayable and not (warning and (warning.harmful or warning.is_noop)) and not move.row.in_fog:
        plan = _plan(session, move)
        report.add("unwarned loss", text, _discarded(plan, move.text, replay))


def _plan(session, move):
    due = session.now + move.row.takes_us
    heals_at, ends_at = (min(due + stages * STAGE_US, session.duration) for stages in (1, 2))
    return Plan(session.now, due, heals_at, ends_at)


def _replay(session, plan, text):
    """Return the truth of the run that follows the plan."""
    copy = Session(session.config, traced=False)
    truth = Truth(copy)
    for record in session.operator.records:
        run_stepped(copy.advance(record.at))
        copy.operator.submit(record.move)
    run_stepped(copy.advance(plan.at))
    copy.nemesis.freeze()
    if text:
        copy.submit(text)
    run_stepped(copy.advance(plan.heals_at))
    truth.record()
    copy.nemesis.end_all()
    if plan.ends_at > plan.heals_at:
        run_stepped(copy.advance(plan.ends_at))
        truth.record()
    run_stepped(copy.settle())
    copy.close()
    return truth


def _discarded(plan, text, replay):
    trial = replay(plan, text)
    for service in trial.session.services:
        if not (gone := _gone(trial, service.name, plan)):
            continue
        usual = _gone(replay(plan, ""), service.name, plan)
        if usual and _loses_arbitrary_updates(service):
            continue
        if discarded := gone - usual:
            yield f"it discards {len(discarded)} acknowledged updates: {len(gone)} are gone, against {len(usual)}"


def _loses_arbitrary_updates(service):
    """Return whether any change to the traffic changes which updates count as lost, so that no move can be blamed.

    A total doesn't show which updates it lacks. Under last-writer-wins, later customers' writes decide what survives.
    """
    is_total = isinstance(service.workload.sequential, Counter | Bank)
    return is_total or service.cluster.knobs.get("conflict") == "lww"


def _gone(truth, product, plan):
    """Return the earlier lost updates, except those on which replicas merely disagree: some replica has those."""
    anomalies = (charge.anomaly for charge in truth.service(product).judge.charges)
    unsynced = {item.operations[0] for item in anomalies if item.kind == "diverged-write" and len(item.nodes) > 1}
    return _lost(truth, product, plan)[0] - unsynced


def _lost(truth, product, plan):
    """Return the ids of the lost updates that had completed when the move was due, and of the later ones."""
    judge = truth.service(product).judge
    is_down = truth.service(product).lacks_leader
    lost = {op_id for op_id in judge.ledger.missing if not is_down or judge.ledger.fates.get(op_id) == "lost"}
    earlier = {op.id for op in judge.history.operations if op.ended is not None and op.ended <= plan.due}
    return lost & earlier, lost - earlier
