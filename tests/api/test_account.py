"""The account in the Python API and in the JSON."""

import json
from dataclasses import asdict, replace

import pytest

import capgame
from capgame.cli.app import run as run_command

LEVEL = """
capgame: 1
id: lab
cluster: {regions: {us: {nodes: n1 n2, clients: 3/s}, eu: {nodes: n3, clients: 7/s}}}
strategies: {raft: {leader: n1}}
workload: {kind: register}
duration: 12s
faults: [{at: 1s, link: n1 <-> n2, delay: 1ms}, {at: 3s, for: 4s, cut: us | eu}]
moves: {allow: [shed]}
score: {uptime: 90%, weights: {write: 3}}
"""
CUT = capgame.Cause("fault", "cut", "us | eu", 3_000_000)


def test_items_name_their_causes_and_add_up_to_the_meter():
    result = capgame.run(LEVEL, moves=["8s shed us 100"])
    items = result.account()
    assert [item.causes for item in items] == [(CUT,), (capgame.Cause("move", "shed", "us 100", 8_000_000),)]
    assert sum(item.cost for item in items) == result.uptime.spent
    assert sum(item.count for item in items) == result.uptime.offered - result.uptime.in_time


def test_an_injected_fault_is_a_cause_in_an_unfinished_game():
    game = capgame.start(LEVEL)
    game.advance("1s")
    game.inject("crash: n3")
    game.advance("1.9s")
    [item] = game.result().account()
    assert item.causes == (capgame.Cause("fault", "crash", "n3", 1_000_000),)


def test_an_unharmed_run_has_no_items():
    assert capgame.run(LEVEL, until="2s").account() == ()


def test_a_run_that_can_not_be_repeated_is_undecided():
    with pytest.raises(capgame.Undecided):
        replace(capgame.run(LEVEL), history_digest="0").account()


@pytest.mark.slow
def test_the_json_has_the_same_items_but_only_on_request(tmp_path, capsys):
    path = tmp_path / "lab.yaml"
    path.write_text(LEVEL, encoding="utf-8")
    run_command(["run", str(path), "--json"])
    plain = json.loads(capsys.readouterr().out)
    run_command(["run", str(path), "--json", "--account"])
    document = json.loads(capsys.readouterr().out)
    assert document.keys() - plain.keys() == {"account"}
    assert document["account"] == json.loads(json.dumps([asdict(item) for item in capgame.run(LEVEL).account()]))
