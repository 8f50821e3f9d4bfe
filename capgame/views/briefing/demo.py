"""The steps of a strategy's demo as a sequence diagram with captions. Every outcome is read from the run."""

from __future__ import annotations

from dataclasses import dataclass

from capgame.game.demo import FAR, NEAR, SEATS, DemoEvent, DemoReplica, DemoReplicas, DemoStep, StrategyDemo
from capgame.game.request_path import RequestHop
from capgame.game.requests import RequestReport
from capgame.history.operation import OK
from capgame.i18n import join_names, join_sentences, tr, tr_reason, tr_term
from capgame.strategies.knob import FailureMode
from capgame.values.sequential import READ_OPERATIONS, RESERVE, WRITE, State
from capgame.values.units import format_ms
from capgame.views.wording.anomalies import anomaly_name
from capgame.views.wording.messages import message_label


@dataclass(frozen=True, slots=True)
class DemoNodeView:
    name: str
    role: str
    leads: bool
    value: str


@dataclass(frozen=True, slots=True)
class DemoArrow:
    """Lanes count from 0: the western customer, the nodes, the eastern customer."""

    source: int
    target: int
    label: str
    lost: bool
    nodes: tuple[DemoNodeView, ...]  # the replicas' state after the message has arrived


@dataclass(frozen=True, slots=True)
class DemoStepView:
    number: int
    count: int
    caption: str
    near_nodes: int
    partitioned: bool
    before: tuple[DemoNodeView, ...]
    arrows: tuple[DemoArrow, ...]
    after: tuple[DemoNodeView, ...]
    outcome: str
    harm: FailureMode


def demo_step_view(demo: StrategyDemo, index: int) -> DemoStepView:
    step = demo.step(index)
    arrows: tuple[DemoArrow, ...] = ()
    if step.report is None:
        caption = tr("demo.cut" if step.action is DemoEvent.CUT else "demo.heal")
        outcome = _describe_changes(step)
        harm = FailureMode.NONE
    else:
        caption = _caption(step.report)
        outcome, harm = _describe_outcome(step.report)
        arrows = tuple(_arrow(demo, step.report, hop, replicas) for hop, replicas in step.hops)
    return DemoStepView(
        index + 1, len(demo.script), caption, len(demo.near), step.partitioned, _node_views(step.before), arrows,
        _node_views(step.after), outcome, harm,
    )  # fmt: skip


def side_names() -> tuple[str, str]:
    return tr(f"demo.side.{NEAR}"), tr(f"demo.side.{FAR}")


def _node_views(replicas: DemoReplicas) -> tuple[DemoNodeView, ...]:
    return tuple(_node_view(name, replica) for name, replica in replicas.items())


def _node_view(name: str, replica: DemoReplica) -> DemoNodeView:
    role = "replica" if replica.role == "copy" else replica.role
    return DemoNodeView(name, tr_term(role), replica.leads, _format_state(replica.state))


def _format_state(state: State) -> str:
    if state is None:
        return "?"
    return tr("demo.seats-left", number=SEATS - len(state)) if isinstance(state, tuple) else f"x={state}"


def _caption(report: RequestReport) -> str:
    request = report.request
    side = tr(f"demo.side.{report.operation.group}")
    if request.operation == WRITE:
        return tr("demo.writes", side=side, value=request.value, node=request.node)
    return tr(f"demo.asks.{request.operation}", side=side, node=request.node)


def _describe_outcome(report: RequestReport) -> tuple[str, FailureMode]:
    operation = report.operation
    took = format_ms((operation.ended or operation.at) - operation.at)
    if operation.completion is not OK:
        if _was_refused(report):
            return tr("demo.refused", took=took, why=tr_reason(operation.why)), FailureMode.UNANSWERED
        doubt = "" if operation.f in READ_OPERATIONS else tr("demo.may-apply")
        return join_sentences(tr("demo.no-answer", took=took), doubt), FailureMode.UNANSWERED
    if operation.no:
        return tr("demo.sold-out", took=took), FailureMode.NONE
    if operation.f not in READ_OPERATIONS:
        return tr("demo.acknowledged", took=took), FailureMode.NONE
    value = _format_state(operation.value)
    if report.anomaly is None:
        return tr("demo.up-to-date", value=value, took=took), FailureMode.NONE
    return tr("demo.wrong", value=value, took=took, kind=anomaly_name(report.anomaly.kind, 1)), FailureMode.WRONG


def _was_refused(report: RequestReport) -> bool:
    return any(hop.target is None and hop.message == "Refused" for hop in report.path)


def _describe_changes(step: DemoStep) -> str:
    """Describe what the cluster did on its own in the seconds after a cut or a heal."""
    before = _node_views(step.before)
    after = _node_views(step.after)
    roles = [
        tr("demo.new-role", node=new.name, role=new.role)
        for old, new, name in zip(before, after, step.after, strict=True)
        if step.before[name].role != step.after[name].role
    ]
    if step.action is DemoEvent.CUT:
        return join_sentences(tr("demo.after-cut"), *roles)
    updated = [name for name in step.after if step.before[name].state != step.after[name].state]
    values = tr("demo.caught-up", nodes=join_names(updated), count=len(updated)) if updated else tr("demo.no-change")
    return join_sentences(values, *roles)


def _arrow(demo: StrategyDemo, report: RequestReport, hop: RequestHop, replicas: DemoReplicas) -> DemoArrow:
    nodes = (*demo.near, *demo.far)
    customer = 0 if report.operation.group == NEAR else len(nodes) + 1
    source, target = (customer if end is None else nodes.index(end) + 1 for end in (hop.source, hop.target))
    return DemoArrow(source, target, _arrow_label(report, hop), hop.lost, _node_views(replicas))


def _arrow_label(report: RequestReport, hop: RequestHop) -> str:
    operation = report.operation
    if hop.source is None:
        if operation.f == WRITE:
            return f"x={report.request.value}"
        return tr_term(RESERVE if operation.f == RESERVE else "read")
    if hop.target is None:
        if operation.completion is OK:
            return _format_state(operation.value) if operation.f in READ_OPERATIONS else tr("demo.ok")
        return tr_term("refused") if _was_refused(report) else tr("demo.timeout")
    return message_label(hop.kind, hop.class_name)
