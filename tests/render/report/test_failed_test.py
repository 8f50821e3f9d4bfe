"""A failed test's report is about what the test asserted."""

import pytest

import capgame
from capgame.render.report.failed_test import explain_failure

LEVEL = """
capgame: 1
id: lab
cluster: {regions: {us: {nodes: n1 n2, clients: 3/s}, eu: {nodes: n3, clients: 3/s}}}
strategies: [crdt, raft]
workload: {kind: register}
duration: 15s
faults: [{at: 3s, cut: us | eu}]
score: {uptime: 90%}
"""


def partitioned(strategy, level=LEVEL):
    game = capgame.start(level, strategy=strategy)
    game.advance("6s")
    return game


def report(*games, message=""):
    lines = explain_failure(games, message)
    assert max(map(len, lines)) <= 80
    return " ".join(" ".join(lines).split())


@pytest.mark.parametrize("model", ["linearizable", "eventual"])
def test_the_tests_read_is_followed_even_if_the_model_allows_its_answer(model):
    game = partitioned("crdt", LEVEL.replace("90%", f"90%, model: {model}"))
    game.write("n1", "flag", 700)
    game.advance("1s")
    game.read("n3", "flag")
    text = report(game)
    assert text.startswith("The messages behind the test's read of flag at n3")
    assert "Write(key='flag', value=700" in text
    assert "[lost" in text
    assert "Read(key='k" not in text


def test_the_request_in_the_assertion_wins_over_later_requests_and_games():
    game = partitioned("raft")
    refused = game.write("n3", "flag", 700)
    game.read("n1", "other")
    game.finish()
    assert repr(refused) == f"<write flag=700 at n3, 6.000s: fail, {refused.why}>"
    text = report(game, partitioned("crdt"), message=f"assert False where False = {refused!r}.ok")
    assert "write of flag at n3" in text
    assert "Refused(" in text


def test_a_request_that_nobody_answers_is_followed():
    game = partitioned("raft")
    game.inject("crash: n3")
    assert "no answer" in repr(game.read("n3", "flag"))
    assert "Read(key='flag'" in report(game)


def test_a_lost_result_names_its_limit_and_cause():
    game = partitioned("raft")
    game.read("n1", "flag")
    result = game.finish()
    limit = f"{result.uptime.spent} failed requests (max {result.uptime.offered // 10})"
    assert limit in repr(result)
    text = report(game, capgame.run(LEVEL), message=repr(result))
    assert limit in text
    assert "EU cut off from US at 0:03" in text
    assert "The messages" not in text


def test_fixtures_have_short_reprs(capgame_start, capgame_run):
    assert (repr(capgame_start), repr(capgame_run)) == ("<capgame.start>", "<capgame.run>")


@pytest.mark.sampled
@pytest.mark.parametrize("is_named", [True, False])
@pytest.mark.parametrize("strategy", ["crdt", "raft"])
def test_a_stale_or_failed_read_wins_over_a_later_sound_one(strategy, is_named):
    game = partitioned(strategy)
    game.write("n1", "flag", 700)
    game.advance("1s")
    reads = [game.read("n3", "flag"), game.read("n1", "flag")]
    assert "read of flag at n3" in report(game, message=repr(reads) if is_named else "")


@pytest.mark.slow
@pytest.mark.parametrize("is_named", [True, False])
def test_a_lost_result_wins_over_a_later_won_one(is_named):
    results = [capgame.run(level, strategy="raft") for level in (LEVEL, LEVEL.replace("90%", "10%"))]
    assert [result.won for result in results] == [False, True]
    assert report(*results, message=repr(results) if is_named else "") == report(results[0])
