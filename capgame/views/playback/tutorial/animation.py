"""Frames of a recorded tutorial run: the state at one instant, and slow-motion animations of its messages."""

from __future__ import annotations

from dataclasses import replace

from capgame.checkers.history.operation import OK
from capgame.game.request_path import RequestHop
from capgame.game.requests import RequestReport
from capgame.i18n import tr
from capgame.values.sequential import READ
from capgame.views.playback.tutorial.recording import FAR_NODE, NEAR_NODE, TutorialRun
from capgame.views.replica_pair import (
    AnimatedMessage,
    Animation,
    Exchange,
    ExchangeOutcome,
    LinkState,
    PairFrame,
    ReplicaBox,
)


def animate(recording: TutorialRun, since_us: int, until_us: int) -> Animation:
    """Return the messages sent from `since_us` up to, but not at, `until_us`, without the protocol's own chatter."""
    hops = [
        (hop, report)
        for report in recording.reports
        for hop in report.path
        if since_us <= hop.sent_us < until_us and (hop.carries_request or hop.target is None)
    ]
    hops.sort(key=lambda pair: pair[0].sent_us)
    frames = [replace(frame_at(recording, hop.sent_us), message=_message_for_hop(hop, report)) for hop, report in hops]
    lost = [replace(frame.message, progress=1.0) for frame in frames if frame.message and frame.message.lost]
    return Animation(frames, replace(frame_at(recording, until_us - 1), message=lost[-1] if lost else None))


def frame_at(recording: TutorialRun, at_us: int) -> PairFrame:
    """Return the frame at an instant. Each replica shows its latest request, ignoring those from before the cut."""
    state = recording.states[at_us]
    since_us = min((at for at, earlier in recording.states.items() if at <= at_us and earlier.cut), default=0)
    recent = (report for report in recording.reports if since_us < report.request.at <= at_us)
    return PairFrame(
        {node: _replica_box(node, state.prices[node]) for node in (NEAR_NODE, FAR_NODE)},
        (LinkState(tr("tutorial.link-cut" if state.cut else "tutorial.link"), state.cut),),
        {report.request.node: _exchange_at(report, at_us) for report in recent},
    )


def outcome_of(report: RequestReport) -> ExchangeOutcome:
    if report.operation.completion is not OK:
        return ExchangeOutcome.REFUSED
    return ExchangeOutcome.CORRECT if report.anomaly is None else ExchangeOutcome.WRONG


def answer_label(report: RequestReport) -> str:
    """Return the reply in a word."""
    if report.operation.completion is not OK:
        return tr("tutorial.error")
    return format_price(report.operation.value) if report.request.operation == READ else tr("tutorial.saved")


def judged_answer_label(report: RequestReport) -> str:
    """Return the reply, marked as stale if the checker found it wrong."""
    answer = answer_label(report)
    return tr("tutorial.stale", price=answer) if outcome_of(report) is ExchangeOutcome.WRONG else answer


def format_price(value: object) -> str:
    return f"${value}"


def _replica_box(node: str, price: int) -> ReplicaBox:
    title = tr("tutorial.replica", city=tr(f"tutorial.{node}"))
    return ReplicaBox(title, price, currency="$") if price else ReplicaBox(title, lines=(tr("tutorial.no-price"),))


def _exchange_at(report: RequestReport, at_us: int) -> Exchange:
    is_read = report.request.operation == READ
    if is_read:
        exchange = Exchange(tr("tutorial.customer"), tr("tutorial.question-read"))
    else:
        exchange = Exchange(
            tr("tutorial.shopkeeper"), tr("tutorial.question-write", price=format_price(report.request.value))
        )
    if report.operation.ended is None or at_us < report.operation.ended:
        return exchange
    outcome = outcome_of(report)
    verdict = tr(f"tutorial.verdict-{outcome.value}") if is_read else ""
    return replace(exchange, outcome=outcome, answer=judged_answer_label(report), verdict=verdict)


def _message_for_hop(hop: RequestHop, report: RequestReport) -> AnimatedMessage:
    if hop.target is None:
        return AnimatedMessage(hop.source, None, answer_label(report), outcome_of(report), hop.lost)
    label = tr("tutorial.price-asked") if report.request.operation == READ else format_price(report.request.value)
    return AnimatedMessage(hop.source, hop.target, label, ExchangeOutcome.PENDING, hop.lost)
