"""What each node of a playground is waiting for: its timer, its vote, and its tally of votes or acknowledgements.

Votes and tallies are news, and go away. In an experiment they are those of the last step, and with customers those of
the last few seconds.
"""

from __future__ import annotations

from collections.abc import Mapping

from capgame.game.inspection import ask
from capgame.game.service import Service
from capgame.i18n import tr
from capgame.strategies.progress import MessageKind, Tally
from capgame.values.units import SECOND_US
from capgame.views.experiment.activity import Activity
from capgame.views.experiment.quorums import acknowledgements, is_outdated, last_quorums
from capgame.views.experiment.rejections import refused_votes
from capgame.views.requests import NodeActivity
from capgame.views.wording.messages import message_label

RECENT_US = 5 * SECOND_US


def with_mechanism(
    nodes: Mapping[str, NodeActivity], service: Service, activity: Activity | None
) -> dict[str, NodeActivity]:
    """Add the protocol's state to each node. `activity` is that of an experiment, and None with customers."""
    inspector = service.inspector
    tallies = _vote_tallies(service, activity) | _acknowledgement_tallies(service, activity)
    votes = _describe_votes(service, activity)
    write, read, *_ = last_quorums(service)
    if activity is None and not _has_recent_request(service):  # customers have written and read since
        write = read = ()
    return {
        name: node._replace(
            tally=tallies.get(name),
            vote=votes.get(name, ""),
            timer=ask(inspector.timer, name),
            quorums="W" * (name in write) + "R" * (name in read),
        )
        for name, node in nodes.items()
    }


def _has_recent_request(service: Service) -> bool:
    recent = service.requests.recent
    return bool(recent) and service.timeline.now - recent[-1].request.at < RECENT_US


def _vote_tallies(service: Service, activity: Activity | None) -> dict[str, Tally | None]:
    """Return the votes of each candidate, and those of a leader that has just been elected."""
    if activity is not None:
        new_leaders = {activity.new_leader}
    else:
        since_us = max(1, service.timeline.now - RECENT_US)  # the preset leader of 0:00 is no news
        new_leaders = {takeover.node for takeover in service.cluster.takeovers[-1:] if takeover.at >= since_us}
    inspector = service.inspector
    names = [name for name, status in service.statuses().items() if name in new_leaders or not status.leads]
    return {name: ask(inspector.votes, name) for name in names}


def _acknowledgement_tallies(service: Service, activity: Activity | None) -> dict[str, Tally | None]:
    """Return, by collecting node, the replies to the player's open requests and to the last one."""
    recent = service.requests.recent
    is_last_current = _has_recent_request(service) if activity is None else not activity.follows_change
    tallies: dict[str, Tally | None] = {}
    for sent in recent:
        is_current = sent.operation.completion is None or (sent is recent[-1] and is_last_current)
        if is_current and (collected := acknowledgements(service, sent)):
            collector, tally = collected
            if not is_outdated(service, sent.operation, tally):
                tallies[collector] = tally
    return tallies


def _describe_votes(service: Service, activity: Activity | None) -> dict[str, str]:
    """Return each voter's vote, or why it gave none. An older vote goes once its term has a leader."""
    statuses = service.statuses()
    since_us = service.timeline.now - RECENT_US if activity is None else activity.action_began_us
    recent_voters = {vote.voter for vote in service.cluster.evidence.votes if vote.at >= since_us}
    led_terms = {status.epoch for status in statuses.values() if status.leads}
    votes = {}
    if activity is not None:  # only an experiment traces the messages that a refusal is read from
        for rejected in refused_votes(activity):
            votes[rejected.node] = message_label(MessageKind.NO, "", rejected.rejection)
    for name in statuses:
        if not (candidate := ask(service.inspector.voted_for, name)):
            continue
        is_open = statuses[name].epoch not in led_terms and name not in votes
        if name in recent_voters or is_open:
            votes[name] = tr("rejections.label-voted", node=candidate)
    return {name: vote for name, vote in votes.items() if name in statuses}
