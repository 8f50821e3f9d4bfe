"""Adds the buttons, answers, timers and votes to a playground's view and, in an experiment, its headline."""

from __future__ import annotations

from dataclasses import replace

from capgame.game.session import Session
from capgame.i18n import tr
from capgame.levels.level import has_traffic
from capgame.sim.workloads.base import ArgumentKind, Workload
from capgame.values.sequential import READ_OPERATIONS, WITHDRAW
from capgame.views.experiment.activity import Activity
from capgame.views.experiment.answers import current_answer
from capgame.views.experiment.headline import experiment_headline
from capgame.views.experiment.mechanism import RECENT_US, with_mechanism
from capgame.views.experiment.messages import label_messages, message_caption
from capgame.views.experiment.quorums import values_found
from capgame.views.experiment.steps import describe_request
from capgame.views.experiment.strip import StepStrip
from capgame.views.requests import (
    OTHER_UPDATE_KEY,
    READ_KEY,
    WRITE_KEY,
    Button,
    NodeActivity,
    RequestsView,
)
from capgame.views.shift.view import ReplicaStatus, ShiftView
from capgame.views.wording.operation_labels import operation_verb


def with_requests(view: ShiftView, session: Session, target: str, activity: Activity | None = None) -> ShiftView:
    """Add the request buttons and each node's latest request to a view, and an experiment's headline and messages.

    `activity` is that of an experiment. If `target` takes no requests, the first node that does is chosen.
    """
    service, members = session.service, session.cluster.members
    sent = list(service.requests.sent.values())
    has_one_key = len({manual.request.key for manual in sent}) == 1
    since_us = session.now - RECENT_US
    if activity is not None and activity.last_step is not None:
        since_us = activity.last_step.at
    nodes = {node.name: NodeActivity(takes_requests=node.name in members) for node in view.nodes}
    for name, manual in {manual.request.node: manual for manual in sent}.items():
        is_recent = manual.operation.ended is None or manual.operation.ended >= since_us
        answer = current_answer(view, service, manual.operation)
        if not (is_recent or answer.verdict):  # the strip and the panel of requests have it
            continue
        label = describe_request(manual.request) + ("" if has_one_key else f" ({manual.request.key})")
        nodes[name] = NodeActivity(label, answer, is_recent, found=values_found(service, manual))
    nodes = with_mechanism(nodes, service, activity)
    requests = RequestsView(list_buttons(service.workload), target if target in members else members[0], nodes)
    if activity is None:
        if sent and nodes[name := sent[-1].request.node].is_recent:  # its chip may be too small for the answer
            requests = replace(
                requests, caption=tr("experiment.step-request", node=name, request=nodes[name].wordings[0])
            )
        return replace(view, requests=requests)
    next_step = " + ".join(step.label for step in activity.next_steps)
    requests = replace(requests, is_experiment=True, next_step=next_step)
    view = replace(
        view,
        requests=requests,
        nodes=tuple(replace(node, status=ReplicaStatus.IDLE) for node in view.nodes),  # its answer says more
        headline=experiment_headline(view, activity, requests),
        customer=None,
    )
    return with_messages(view, activity)


def as_past_playground(view: ShiftView, session: Session) -> ShiftView:
    """Return an earlier moment, in which nothing can be sent. Only the messages of requests have labels there."""
    if has_traffic(session.level):
        past = with_requests(view, session, "")
        assert past.requests is not None
        return replace(past, requests=replace(past.requests, buttons=(), target=""))
    activity = Activity(session)
    past = with_requests(view, session, "", activity)
    assert past.requests is not None
    return replace(
        past,
        requests=replace(past.requests, buttons=(), target="", next_step="", strip=StepStrip(activity).view()),
        headline=(past.headline if activity.steps_taken or activity.last_move else view.headline)._replace(
            suggestions=()
        ),
        flights=() if past.requests.messages else view.flights,
    )


def with_messages(view: ShiftView, activity: Activity) -> ShiftView:
    """Update only the messages in flight. They replace the unlabelled ones, unless the player has asked for all."""
    assert view.requests is not None, "`with_requests` comes first"
    requests = replace(view.requests, messages=label_messages(activity), caption=message_caption(activity))
    return replace(view, requests=requests, flights=view.flights if view.shows_everything else ())


def list_buttons(workload: Workload) -> tuple[Button, ...]:
    """Return two updates at most, and the read. An operation with two arguments needs the form."""
    pairs = ArgumentKind.SWAP, ArgumentKind.TRANSFER
    simple = [name for name in workload.operations if workload.arguments.get(name) not in pairs]
    updates = sorted((name for name in simple if name not in READ_OPERATIONS), key=lambda name: name != WITHDRAW)
    keyed = [*zip((WRITE_KEY, OTHER_UPDATE_KEY), updates, strict=False)]
    keyed += [(READ_KEY, name) for name in simple if name in READ_OPERATIONS][:1]
    return tuple(Button(key, name, operation_verb(name)) for key, name in keyed)
