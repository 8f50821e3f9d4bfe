"""Under random faults, an inspector gives a reason for exactly the replies that are refusals on the wire."""

import random

import pytest

from capgame.game.config import configure_run
from capgame.game.session import Session
from capgame.levels.loader import load_text
from capgame.sim.causality import trace_messages
from capgame.sim.stepped import run_stepped
from capgame.strategies.chain import messages as chain
from capgame.strategies.primary_backup import messages as pb
from capgame.tools.soak.generation.case import generate_case
from capgame.values.version import Version

IS_REFUSAL = {
    "RequestVoteReply": lambda _, reply: not reply.granted,
    "AppendEntriesReply": lambda _, reply: not reply.ok,
    "WipedReply": lambda _, reply: not reply.answer.ok,
    "ConfirmLeadershipReply": lambda ask, reply: reply.term != ask.term,
    "Promise": lambda _, reply: not reply.granted,
    "Accepted": lambda _, reply: not reply.granted,
    "CommitQueryReply": lambda _, reply: not reply.sure,
    "CommitAck": lambda *_: False,
    "ShipAck": lambda *_: False,
    "ShipReject": lambda *_: True,
    "Deposed": lambda *_: True,
    "PromoteReply": lambda _, reply: not reply.done,
    "ConfirmEpochReply": lambda ask, reply: reply.epoch != ask.epoch,
    "FenceEpochReply": lambda ask, reply: reply.epoch != ask.epoch,
    "WitnessVote": lambda _, reply: not reply.granted,
    "RightsGrant": lambda _, reply: not reply.n,
    "StoreAck": lambda *_: False,
    "OwnerPutReply": lambda _, reply: not reply.version.node,
    "GossipAck": lambda ask, reply: bool(getattr(ask, "deltas", ())) and reply.upto < ask.upto,
}


def run(level, *, observed):
    session = Session(configure_run(level))
    session.service.requests.traces_paths = False
    messages = []
    if observed:
        trace_messages(session.cluster, messages.append)
    run_stepped(session.advance(session.duration))
    return session, messages


def check_replies(messages):
    for reply in messages:
        is_refusal = IS_REFUSAL.get(type(reply.payload).__name__)
        if is_refusal and reply.trigger and reply.trigger.source == reply.target:
            assert is_refusal(reply.trigger.payload, reply.payload) == bool(reply.rejection), reply


@pytest.fixture(autouse=True)
def _fail_if_an_inspector_raises(monkeypatch):
    monkeypatch.setattr("capgame.game.inspection.print_notice", pytest.fail)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("strategy", "seed"),
    [("raft", 17), ("raft", 52), ("raft", 73), ("primary-backup", 1), ("majority", 15), ("escrow", 9), ("causal", 3)],
)
def test_refusals_have_reasons_and_asking_for_them_changes_nothing(strategy, seed):
    level = generate_case(strategy, str(seed))
    session, messages = run(level, observed=True)
    check_replies(messages)
    assert session.cluster.evidence.rejections
    unobserved, _ = run(level, observed=False)
    assert session.timeline.trace.digests == unobserved.timeline.trace.digests
    assert session.cluster.reached == unobserved.cluster.reached


def chain_requests(number):
    return [chain.CommitQuery(number), chain.Prepare(Version(number, "n2"))]


def primary_backup_requests(number):
    kinds = pb.Promote, pb.ConfirmEpoch, pb.FenceEpoch, pb.FailoverRequest
    fallback = pb.FallbackRequest(number, (1, 1)), pb.FallbackEnd(number, (1, 1))
    return [*(kind(number) for kind in kinds), pb.FailsafeRequest(number, 900_000), *fallback]


@pytest.mark.parametrize(
    ("strategy", "more", "requests", "labels"),
    [
        ("chain", "", chain_requests, {"old epoch", "new epoch", "promised", "not the tail"}),
        ("primary-backup", ", witness: [n3]", primary_backup_requests, {"old epoch", "promised", "has primary"}),
    ],
)
def test_requests_from_any_epoch_have_a_reason_if_they_are_refused(strategy, more, requests, labels):
    text = f"""
capgame: 1
id: epochs
cluster: {{regions: {{us: {{nodes: n1 n2 n3, clients: 0/s}}}}{more}}}
strategies: {{{strategy}: {{}}}}
workload: {{kind: register}}
score: {{uptime: 50%}}
"""
    config = configure_run(load_text(text, "epochs"))
    messages = []
    for seed in range(30):
        rng = random.Random(seed)
        session = Session(config)
        trace_messages(session.cluster, messages.append)
        for call_id in range(10**6, 10**6 + 20):
            run_stepped(session.advance(session.now + 50_000))
            request = rng.choice(requests(rng.randrange(4)))
            session.cluster.machines["n1"].node.send(rng.choice(["n2", "n3"]), request, call_id)
    check_replies(messages)
    assert {message.rejection.label for message in messages if message.rejection} >= labels
