"""Bots, from Python and from `run` and `sweep`."""

import json
import shlex
from types import SimpleNamespace

import pytest

import capgame
from capgame.strategies import STRATEGIES
from tests.support.command import capgame as command

BOT = """
calls = []

def page(desk):
    print("paged")
    calls.append(desk.page)
    assert len(calls) == 1, "state leaked from another run"
    desk.wait("1s")
    desk.move(f"route eu {desk.observe().leader}")
"""


@pytest.fixture
def bot(tmp_path):
    path = tmp_path / "bot.py"
    path.write_text(BOT)
    return path


@pytest.mark.slow
def test_policy_gives_the_same_run_as_its_moves_in_the_api_run_and_sweep(bot):
    result = capgame.run("first-cut", policy=bot)
    assert result.stars == 3
    assert result == capgame.run("first-cut", moves=result.script)
    options = "first-cut", "--policy", str(bot), "--json"
    assert json.loads(command("run", *options, "--expect", "20s alive(n1) is yes").stdout)["digest"] == result.digest
    rows = json.loads(command("sweep", *options, "--strategies", "raft", "--seeds", "2", "--jobs", "1").stdout)["runs"]
    assert rows[0]["digest"] == result.digest
    assert rows[1]["outcome"] == "won"


@pytest.mark.slow
def test_a_stopped_run_is_scored_with_the_moves_of_the_policy(bot):
    result = capgame.run("first-cut", policy=bot, until="18s")
    assert result.script == ["15s route eu n1"]
    assert result == capgame.run("first-cut", moves=result.script, until="18s")


def test_pages_are_delivered_after_a_wait_and_ticks_are_skipped():
    calls = []

    def page(desk):
        calls.append(("page", desk.now))
        desk.wait(1.25)

    policy = SimpleNamespace(page=page, tick=lambda desk: calls.append(("tick", desk.now)))
    capgame.run("first-cut", faults=["0s pause: n2", "1s pause: n3"], policy=policy, until="7s")
    assert calls == [("tick", 0), ("tick", 1), ("page", 2), ("page", 3.25), ("tick", 5), ("tick", 6)]


def test_a_policy_that_waits_forever_ends_with_the_run():
    def page(desk):
        while True:
            desk.wait("1s")

    assert capgame.run("first-cut", faults=["0s pause: n2"], policy=page, until="5s").virtual_s == 5


def test_a_refusal_is_returned_to_the_policy():
    accepted = []
    policy = SimpleNamespace(tick=lambda desk: accepted.append(desk.move("route eu n1")))
    capgame.run("first-cut", faults=["0s pause: n2"], policy=policy, until="3s")
    assert accepted == [False, False, True]


@pytest.mark.parametrize(
    ("text", "message", "sweep_code"),
    [
        ("x = 1", "define page(desk) or tick(desk)", 2),
        ("def page(:", "SyntaxError", 2),
        ("async def page(desk): pass", "remove async", 2),
        ("def page(desk): yield", "remove async", 2),
        ("def tick(desk): return 'route eu n1'", "desk.move", 3),
        ("def tick(desk): return ['route eu n1']", "desk.move", 3),
        ("def tick(desk):\n    desk.inject('crash: n1')", "line 2: AttributeError", 3),
        ("def tick(desk):\n    desk.move('route eu n9')", "line 2: ", 3),
    ],
)
def test_a_broken_policy_is_reported(bot, text, message, sweep_code):
    bot.write_text(text)
    done = command("run", "first-cut", "--policy", str(bot))
    assert (done.returncode, message in done.stderr) == (2, True)
    done = command("sweep", "first-cut", "--policy", str(bot), "--seeds", "1", "--jobs", "1")
    assert (done.returncode, message in done.stderr) == (sweep_code, True)


def test_the_command_that_repeats_a_run_has_its_faults():
    done = command("run", "first-cut", "--play", "reference", "--fault", "1s crash: n2", "--until", "2s")
    assert done.returncode == 0
    assert 'capgame run first-cut --fault "1s crash: n2" --until 2s' in done.stdout


def test_a_coroutine_function_is_not_a_policy():
    async def page(desk):
        pass

    for policy in (page, SimpleNamespace(tick=page)):
        with pytest.raises(capgame.BadInput, match="remove async"):
            capgame.run("first-cut", policy=policy)


@pytest.mark.parametrize("option", ["--policy", "--load"])
def test_a_missing_file_is_reported_as_missing(option):
    assert "no such file" in command("run", "first-cut", option, "nothing.py").stderr


@pytest.mark.slow
def test_the_command_that_repeats_a_run_loads_its_strategy(tmp_path, monkeypatch):
    monkeypatch.setitem(STRATEGIES, "repeated", STRATEGIES["majority"])  # removes the entry afterwards
    path = tmp_path / "repeated.py"
    path.write_text("from capgame.strategies import STRATEGIES\nclass Repeated(STRATEGIES['majority']): pass\n")
    first = command("run", "first-cut", "--load", str(path), "--until", "1s")
    again = command(*shlex.split(first.stdout.splitlines()[-1])[1:])
    assert (again.returncode, again.stdout) == (0, first.stdout)
