"""A call costs the same however many came before. The work is counted, and not timed."""

import sys

import pytest

import capgame
from capgame.game.session import Session
from capgame.levels.editing import draft

LEVEL = """
capgame: 1
id: many-requests
cluster: {regions: {us: {nodes: n1 n2 n3, clients: 0/s}}}
strategies: {raft: {leader: n1}}
workload: {kind: register}
duration: 20s
moves: {allow: [route]}
score: {uptime: 75%}
"""


def count_calls(action) -> int:
    """Return how many Python functions `action` calls."""
    calls = 0

    def count(_frame, event, _argument):
        nonlocal calls
        calls += event == "call"

    previous = sys.getprofile()
    sys.setprofile(count)
    try:
        action()
    finally:
        sys.setprofile(previous)
    return calls


def write(game, number):
    assert game.write("n1", "price", number).ok


def read(game, _number):
    assert game.read("n2", "price").ok


def refuse_write(game, _number):
    with pytest.raises(capgame.BadInput):
        game.write("n1", "price", 1)


def inject_and_heal(game, _number):
    fault = game.inject("pause: n3")
    game.advance("1234us")
    game.heal(fault)
    game.advance("1234us")


@pytest.mark.slow
def test_a_call_does_no_more_work_after_many_requests():
    def cheapest(action, first_number):  # a heartbeat may fall into some of the calls
        return min(count_calls(lambda n=number: action(game, n)) for number in range(first_number, first_number + 3))

    actions = write, read, refuse_write, inject_and_heal
    with capgame.start(LEVEL) as game:
        game.advance("2s")
        for number in range(1, 21):  # more than the requests whose messages are followed at once
            write(game, number)
        early = [cheapest(action, 100) for action in actions]
        for number in range(1_000, 1_200):
            write(game, number)
        late = [cheapest(action, 200) for action in actions]
    for action, before, after in zip(actions, early, late, strict=True):
        assert after < 1.3 * before, action.__name__


def test_requests_faults_and_heals_continue_one_session_and_equal_the_scripted_run(monkeypatch):
    game = capgame.start(LEVEL.replace("20s", "3s"))
    with monkeypatch.context() as patch:
        patch.delattr(Session, "_start")  # no other session can be created
        game.advance("1001ms")
        game.inject("crash: n3")
        game.inject("pause: n2", at="1100ms")
        write(game, 1)
        game.advance("200ms")
        assert game.heal() == 2
        read(game, 2)
        result = game.finish()
    assert result.to_dict() == capgame.run(result._level.source).to_dict()


@pytest.mark.slow
def test_a_request_that_would_make_the_replay_too_large_is_refused(monkeypatch):
    """The limit is the YAML reader's, so both are lowered."""
    monkeypatch.setattr("capgame.levels.yaml.reader.NODES_MAX", 100)
    monkeypatch.setattr(draft, "NODES_MAX", 100)
    game = capgame.start(LEVEL.replace("20s", "3s"))
    game.advance("1s")
    for number in range(1, 6):  # the level has 37 values, the list 2, and each write 11
        write(game, number)
    with pytest.raises(capgame.BadInput, match="100"):
        write(game, 6)
    assert capgame.verify(game.finish().share_code()).uptime.offered == 5
