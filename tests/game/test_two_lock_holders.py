"""Two primaries that grant the same lock give wrong answers, and `check` agrees with the game."""

from dataclasses import replace
from functools import cache

import pytest

import capgame
from capgame.analyses.account.investigation import account_of
from capgame.checkers.history.operation import OK
from capgame.game.headless import run_level
from capgame.levels.loader import load_text
from capgame.strategies import Choice, NodeStatus, Ok, Strategy, Write, declare_knobs, on
from capgame.strategies.locks import TTL
from capgame.strategies.primary_backup import PrimaryBackup

TWO_PRIMARIES = """
capgame: 1
id: two-lock-holders
cluster:
  regions: {a: {nodes: n1, clients: 2/s}, b: {nodes: n2 n3, clients: 2/s}, r: {nodes: n4}}
  rtt: {a~b: 10ms, a~r: 10ms, b~r: 10ms}
  resource: [n4]
  monitor: {auto: on, detect: 2s}
strategies: {primary-backup: {primary: n1, fencing: off, ttl: 1s}}
workload: {kind: lock, locks: 1, work: 100%}
deadline: 2s
duration: 40s
faults:
  - {at: 4s, for: 30s, cut: a | b}
score: {uptime: 60%, correctness: 99%}
"""
MODELS = ("invariant", "linearizable")


def level_under(model, text=TWO_PRIMARIES):
    return load_text(text.replace("score: {", f"score: {{model: {model}, "))


@cache
def played(model, tokens="off"):
    return run_level(level_under(model, TWO_PRIMARIES.replace("ttl: 1s", f"ttl: 1s, tokens: {tokens}")), traced=False)


def count_holds_that_begin_inside_another(run):
    """No worker pauses here, so a hold lasts from its grant to its release."""
    steps = run.service.judge.history.operations
    releases = {op.part_of: op.at for op in steps if op.f == "release"}
    grants = [op for op in steps if op.f == "acquire" and op.completion is OK and not op.no]
    holds = [(op.ended, releases[op.part_of]) for op in grants]
    return sum(any(begins < own < ends for begins, ends in holds) for own, _ in holds)


def test_under_linearizable_each_hold_that_begins_inside_another_is_wrong():
    run = played("linearizable")
    assert count_holds_that_begin_inside_another(run) == 29
    assert run.result.counts == {"double-execution": 29}
    assert not run.result.won


@pytest.mark.slow
def test_under_the_invariant_fencing_tokens_prevent_every_wrong_job_and_raise_the_score():
    careless, fenced = played("invariant").result, played("invariant", tokens="on").result
    assert 0 < careless.counts["double-execution"] < 29
    assert not careless.won
    assert fenced.counts == {}
    assert fenced.score > careless.score


@pytest.mark.slow
def test_the_account_blames_the_cut_and_explains_it_by_two_primaries():
    item = account_of(played("linearizable")).main_item
    assert [cause.fault.word for cause in item.causes] == ["cut"]
    assert item.reason.name == "two-leaders"


@pytest.mark.sampled
@pytest.mark.parametrize("suffix", [".edn", ".jsonl"])
@pytest.mark.parametrize("model", MODELS)
def test_check_finds_the_same_anomalies_in_the_exported_history(tmp_path, model, suffix):
    text = TWO_PRIMARIES.replace("faults:\n", "faults:\n  - {at: 9s, for: 5s, clock: n1, drift: 50%}\n")
    text += "moves: {allow: [tune], knobs: [ttl]}\n"
    result = capgame.run(level_under(model, text), moves=["20s tune ttl 100ms"])
    [path] = result.save_history(tmp_path / f"run{suffix}")
    checked = capgame.check_history(path)
    assert result.anomalies
    assert sorted(wrong.at for wrong in checked.anomalies) == sorted(wrong.at_us for wrong in result.anomalies)


def test_a_history_from_before_these_parameters_keeps_its_verdict(tmp_path):
    [path] = capgame.run(level_under("linearizable")).save_history(tmp_path / "run.jsonl")
    _, *events = path.read_text().splitlines(keepends=True)
    header = '{"index":0,"process":"about","type":"info","f":"lock","value":{"locks":1,"hold":150000}}\n'
    path.write_text("".join([header, *events]))
    assert not capgame.check_history(path).anomalies


ONE_SERVICE = """
capgame: 1
id: one-service
cluster:
  regions: {dc: {nodes: n1 n2 n3 r1, clients: 8/s}}
  resource: [r1]
strategies: {it: {is: raft, leader: n1, ttl: 1s, fencing: on}}
workload: {kind: lock, hold: 100ms, locks: 1}
deadline: 3s
duration: 14s
faults:
  - {at: 1s, for: 3s, pause: holder}
  - {at: 5s, for: 3s, clock: n1, drift: 90%}
  - {at: 5500ms, for: 3s, pause: holder}
  - {at: 10s, crash: holder}
  - {at: 10300ms, crash: n1}
moves: {allow: [tune], knobs: [ttl]}
score: {uptime: 10%}
"""


@pytest.mark.sampled
@pytest.mark.parametrize("seed", ["KIWI", "OWL", "FIG"])
def test_naps_a_fast_clock_a_shorter_lease_and_a_new_leader_are_no_double_grant(seed):
    run = run_level(level_under("linearizable", ONE_SERVICE), seed=seed, moves=["9s tune ttl 300ms"], traced=False)
    assert run.result.counts == {}
    assert run.result.uptime.in_time > 40


@pytest.mark.slow
@pytest.mark.parametrize("strategy", ["raft", "chain", "primary-backup"])
def test_the_grants_of_every_built_in_lock_service_are_checked(tmp_path, strategy):
    text = TWO_PRIMARIES.replace("primary-backup: {primary: n1, fencing: off,", f"{strategy}: {{")
    text = text.replace("  monitor: {auto: on, detect: 2s}\n", "")
    [path] = capgame.run(level_under("linearizable", text)).save_history(tmp_path / "run.jsonl")
    first_line = path.read_text(encoding="utf-8").splitlines()[0]
    assert "ttl-us" in first_line


class ShortLeases(PrimaryBackup):
    id = "short-leases"
    knobs = PrimaryBackup.knobs | declare_knobs(replace(TTL, default="1s"))


@pytest.mark.slow
def test_a_subclass_with_another_default_lease_is_judged_like_its_base():
    text = TWO_PRIMARIES.replace("primary: n1, fencing: off, ", "")
    level = level_under("linearizable", text)
    counts = capgame.run(level, strategy=ShortLeases).counts
    assert counts == capgame.run(level).counts
    assert counts != capgame.run(level_under("invariant", text)).counts  # so the leases matter on this night


class GrantsEveryLock(Strategy):
    """It has no tokens, and its `ttl` is not the length of a lease."""

    id = "grants-every-lock"
    title = promises = fails = paper = "none"
    leaderless = True
    knobs = declare_knobs(Choice(name="ttl", default="long", words=("short", "long"), help="of a cache"))

    @on(Write)
    def write(self, client, write):
        return Ok(True, self.name)

    def view(self):
        return NodeStatus(role="copy", leads=False, epoch=0, newest=0)


def run_with_a_paused_holder(model):
    text = TWO_PRIMARIES.replace("faults:\n", "faults:\n  - {at: 2s, for: 3s, pause: holder}\n")
    text = text.replace("locks: 1", "locks: 1, hold: 900ms")
    return capgame.run(level_under(model, text), strategy=GrantsEveryLock)


@pytest.mark.parametrize("model", MODELS)
def test_a_users_strategy_without_tokens_or_leases_is_judged_by_the_order_of_its_jobs(tmp_path, model):
    result = run_with_a_paused_holder(model)
    [path] = result.save_history(tmp_path / "run.jsonl")
    assert result.counts == {"double-execution": 1}  # the job of the worker that was paused
    assert len(capgame.check_history(path).anomalies) == 1


def test_the_account_does_not_take_a_users_ttl_for_a_lease(capsys):
    account = run_with_a_paused_holder("linearizable").account()
    assert account[0].text == "1 double execution: a-w1 paused at 0:02"
    assert capsys.readouterr().err == ""
