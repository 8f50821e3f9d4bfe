"""Under random faults, an inspector gives a reason for exactly the replies that are refusals on the wire."""

import pytest

from capgame.game.config import configure_run
from capgame.game.session import Session
from capgame.sim.causality import trace_messages
from capgame.sim.stepped import run_stepped
from capgame.soak.generation.case import generate_case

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


@pytest.mark.slow
@pytest.mark.parametrize("strategy", ["raft", "chain", "primary-backup", "majority", "escrow", "causal"])
def test_refusals_have_reasons_and_asking_for_them_changes_nothing(monkeypatch, strategy):
    monkeypatch.setattr("capgame.game.inspection.print_notice", pytest.fail)
    rejections = 0
    for seed in range(12):
        level = generate_case(strategy, str(seed))
        session, messages = run(level, observed=True)
        for reply in messages:
            is_refusal = IS_REFUSAL.get(type(reply.payload).__name__)
            if is_refusal and reply.trigger and reply.trigger.source == reply.target:
                assert is_refusal(reply.trigger.payload, reply.payload) == bool(reply.rejection), (seed, reply)
        unobserved, _ = run(level, observed=False)
        assert session.timeline.trace.digests == unobserved.timeline.trace.digests
        assert session.cluster.reached == unobserved.cluster.reached
        rejections += len(session.cluster.evidence.rejections)
    assert rejections
