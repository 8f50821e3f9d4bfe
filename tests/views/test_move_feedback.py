"""What the headline says after a move, against the history and against the same night without that move."""

from itertools import product

import pytest

from capgame.levels.catalogue import find_level
from capgame.levels.loader import load_text
from capgame.views.claims import ServedInARow
from capgame.views.shift.builder import build_shift_view
from capgame.views.shift.hold import HeadlineHold
from capgame.views.shift.view import Headline
from tests.oracle.facts import contradictions
from tests.oracle.truth import Truth
from tests.support.every_verb import run_until

S = 1_000_000
LEVEL = """
capgame: 1
id: feedback
cluster:
  regions: {us: {nodes: n1, clients: 15/s}, eu: {nodes: n2, clients: 15/s}, asia: {nodes: n3, clients: 15/s}}
strategies: [raft, primary-backup, chain]
workload: {kind: register}
duration: 60s
faults: [{at: 3s, %s}]
moves: {budget: 5, allow: [route, reads, promote, restart, mend]}
score: {uptime: 10%%, correctness: 10%%}
"""


def watch(level, start_s, end_s, **run):
    """Return the session and four headlines a second, all of whose claims are true."""
    headlines = []

    def look(session):
        truth, headline = Truth(session), build_shift_view(session).headline
        truth.record()
        assert [problem for claim in headline.claims for problem in contradictions(claim, truth)] == []
        headlines.append(headline)

    hooks = [(at, look) for at in range(int(start_s * S), int(end_s * S) + 1, S // 4)]
    return run_until(level, int(end_s * S), hooks=hooks, **run), headlines


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "answers"),
    [
        ("just-looking", ["✓ EU"]),
        ("overbooked", ["N3 IS FROZEN"]),
        ("two-out-of-three", ["✓ ASIA"]),
        ("keep-the-receipt", ["✓ SHOP"]),
        ("two-box-offices", ["✓ WEB", "N1 IS FROZEN", "RECONCILED", "THAWED"]),
        ("home-crowd", ["N3'S SHARE"]),
        ("volunteers-wanted", ["N1 IS FROZEN", "THAWED", "REFUNDED"]),
        ("opening-night", ["✓ WALLET: EU"]),
        ("closing-night", ["SOUTH IS SERVED", "N3 LEADS", "N3 LEADS", "N1 IS FROZEN", "THAWED", "REFUNDED"]),
    ],
)
def test_each_winning_move_is_answered_within_two_seconds(name, answers):
    level = find_level(name)
    play = next(play for play in level.plays if play.name == "reference")
    run = {"offer": play.strategy, "seed": play.seed, "moves": play.moves}
    for record, answer in zip(run_until(level, level.duration_us, **run).operator.records, answers, strict=True):
        _, headlines = watch(level, record.due / S, record.due / S + 2, **run)
        assert any(answer in f"{headline.tag} {headline.note}" for headline in headlines), record


@pytest.mark.soak
@pytest.mark.parametrize("offer", ["raft", "primary-backup"])
@pytest.mark.parametrize("fault", ["cut: n3 | n1 n2", "cut: us | eu asia", "crash: n1"])
@pytest.mark.parametrize("times", [(7,), pytest.param((4, 5, 6, 7), marks=pytest.mark.soak)], ids=["one time", "four"])
def test_a_move_gets_credit_only_for_requests_that_fail_without_it(offer, fault, times):
    moves = ["route asia n2", "route us n3", "route asia n3", "reads n3 stale", "reads n2 strong"]
    moves += ["promote n2"] * (offer == "primary-backup")
    credited = 0
    for lasts in (3, 20):
        level = load_text(LEVEL % f"for: {lasts}s, {fault}")
        idle = run_until(level, 15 * S, offer=offer).judge.history.operations
        for at, move in product(times, moves):
            session, headlines = watch(level, at, at + 5, offer=offer, moves=[f"{at}s {move}"])
            for headline in (own for own in headlines if "✓" in own.tag + own.note):
                served = next(claim for claim in headline.claims if isinstance(claim, ServedInARow))
                since = session.judge.history.operations[served.first - 1].at
                same = [op for op in idle if op.group == served.group and since <= op.at <= served.at]
                assert not all(op.in_time for op in same), (lasts, at, move)
                credited += 1
    assert credited or "cut: us" in fault


@pytest.mark.slow
@pytest.mark.parametrize(
    ("offer", "fault", "move", "is_credited"),
    [
        ("primary-backup", "crash: n3", "restart n3", True),
        ("primary-backup", "crash: n1", "restart n1", True),
        ("primary-backup", "pause: n1", "restart n1", True),
        ("raft", "crash: n2 n3", "restart n3", True),
        ("primary-backup", "cut: n1 | n3", "mend n1 n3", True),
        ("primary-backup", "crash: n3", "restart n2", False),
        ("primary-backup", "for: 6s, crash: n3", "restart n3", False),  # it ends just as the restart does
        ("raft", "crash: n1", "restart n1", True),
    ],
)
def test_a_move_that_ends_an_outage_gets_the_credit(offer, fault, move, is_credited):
    _, headlines = watch(load_text(LEVEL % fault), 9, 21, offer=offer, moves=[f"6s {move}"])
    assert any("✓" in headline.tag + headline.note for headline in headlines) == is_credited


@pytest.mark.parametrize("order", [1, -1])
def test_a_route_gets_no_credit_for_another_regions_recovery(order):
    moves = ["5.5s route us n2", "5.5s route asia n1"][::order]
    _, (headline,) = watch(load_text(LEVEL % "cut: n3 | n1 n2"), 7, 7, offer="primary-backup", moves=moves)
    assert headline.tag.startswith("✓ ASIA")
    assert "route asia n1" in headline.sentence


def test_a_route_gets_no_credit_for_what_an_election_restores():
    text = (LEVEL % "crash: n1").replace("[raft, primary-backup, chain]", "{raft: {leader: n1, election-timeout: 3s}}")
    level = load_text(text)
    elected_s = round(run_until(level, 12 * S, offer="raft").cluster.takeovers[1].at / S, 1)
    route = f"{elected_s - 1:.1f}s route eu n3"
    _, headlines = watch(level, elected_s, elected_s + 4, offer="raft", moves=[route])
    assert any("IS SERVED AGAIN" in headline.tag + headline.note for headline in headlines)
    assert not any("✓" in headline.tag + headline.note for headline in headlines)


def test_feedback_does_not_tell_whether_a_hidden_fault_has_ended():
    for lasts in (3, 20):
        level = load_text(LEVEL % f"for: {lasts}s, unseen: 20s, cut: n3 | n1 n2")
        _, headlines = watch(level, 7, 7, offer="primary-backup", moves=["5.5s route asia n1"])
        assert [(own.tag, own.mood) for own in headlines] == [("ASIA IS SERVED AGAIN", "you")]


@pytest.mark.parametrize("mood", ["you", "good"])
def test_feedback_and_alarms_do_not_wait_for_each_other(mood):
    alarm, answer, hold = Headline("REFUSED", "trouble", ""), Headline("SERVED", mood, ""), HeadlineHold()
    assert [hold.show(own, at, at) for at, own in enumerate((alarm, answer, alarm))] == [alarm, answer, alarm]


@pytest.mark.parametrize("seed", ["A", "B", "C"])
def test_a_healthy_chain_starts_without_an_alarm(seed):
    level = load_text(LEVEL % "crash: n1" + "requests: [{at: 20ms, to: n3, op: read, key: k0}]")
    _, headlines = watch(level, 0.25, 2.75, offer="chain", seed=seed)
    assert {own.tag for own in headlines} == {"STARTING UP", "ALL GOOD"}


def test_a_fault_during_start_up_takes_over_the_headline():
    text = (LEVEL % "crash: n1").replace("at: 3s", "at: 400ms") + "requests: [{at: 20ms, to: n3, op: read, key: k0}]"
    _, headlines = watch(load_text(text), 0.25, 0.5, offer="chain", seed="A")
    assert [own.tag == "STARTING UP" for own in headlines] == [True, False]
