"""A step's diagram has the messages that decided its request, each with its term."""

import re

import pytest

from capgame.render.canvas import Canvas
from capgame.render.charts.request import draw_messages
from capgame.render.palette import DARK_PALETTE
from capgame.sim.stepped import run_stepped
from capgame.strategies.progress import MessageKind
from tests.support.experiments import Experiment


def report_after_lost_acks(node, election_timeout):
    """Write at `node`, and lose the first ack of each follower. Heartbeats come ten times per election timeout."""
    text = Experiment().level.source.replace("raft: {", f"raft: {{election-timeout: {election_timeout}, ")
    experiment = Experiment(text).begin(f"write {node}")
    followers = {"n2", "n3"}
    for _ in experiment.steps():
        for message in experiment.pacer.activity.in_flight:
            if message.kind is MessageKind.ACK and message.sent.source in followers:
                followers.remove(message.sent.source)
                experiment.take("lose", message)
    assert not followers
    run_stepped(experiment.session.advance(5_000_000))
    return experiment.session.request_report(0)


def labels(report, width):
    canvas = Canvas(width, len(report.path), DARK_PALETTE)
    draw_messages(report, canvas)
    return [re.sub("[│─▸◂✕]", "", row[7:]).strip() for row in canvas.text().splitlines()]


@pytest.mark.sampled
@pytest.mark.parametrize("node", ["n1", "n3"])
@pytest.mark.parametrize(("election_timeout", "completion"), [("1s", "ok"), ("10s", "info")])
def test_the_heartbeat_that_commits_a_write_after_lost_acks_is_drawn(node, election_timeout, completion):
    report = report_after_lost_acks(node, election_timeout)
    assert (report.operation.completion, [replica.value for replica in report.replicas]) == (completion, [1, 1, 1])
    hops = [(hop.source, hop.target, hop.kind) for hop in report.path if not hop.lost]
    first = hops.index(("n1", "n2", MessageKind.HEARTBEAT))
    asker = None if node == "n1" else node
    assert hops[first + 1 : first + 3] == [("n2", "n1", MessageKind.ACK), ("n1", asker, MessageKind.ANSWER)]


def test_a_reply_after_the_clients_timeout_is_not_labelled_with_its_outcome():
    assert labels(report_after_lost_acks("n1", "10s"), 116)[-1] == "answer"


@pytest.mark.parametrize(("width", "suffix"), [(116, " (term 2)"), (36, " t2")])
def test_messages_between_raft_nodes_show_their_term(width, suffix):
    session = Experiment().do("crash n1", "write n2").session
    assert {status.epoch for name, status in session.service.statuses().items() if name != "n1"} == {2}
    shown = labels(session.request_report(0), width)
    assert {"write 1", "copy" + suffix, "ack" + suffix, "ok"} <= set(shown)
    assert not {"copy", "ack"} & set(shown)


def test_messages_of_a_strategy_without_terms_show_none():
    report = Experiment(strategy="quorum").do("write n1").session.request_report(0)
    assert set(labels(report, 116)) == {"write 1", "copy", "ack", "ok"}
