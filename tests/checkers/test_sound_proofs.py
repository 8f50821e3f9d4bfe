"""What `check` says about its proof and its search is true."""

import random
from pathlib import Path

import pytest

from capgame.checkers.budget import CheckBudget
from capgame.checkers.explanation.witness import find_witness
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.models import MODELS
from capgame.cli.app import run
from capgame.game.headless import run_level
from capgame.i18n import tr
from tests.recount.recount_runs import TRAFFIC, make_level

CASES = Path(__file__).parents[1] / "recount" / "cases"


def history(tmp_path, steps):
    """Write (f, value) pairs as the sequential operations of one process."""
    lines = [
        f"{{:type :{kind}, :process 0, :f :{f}, :value {value}}}" for f, value in steps for kind in ("invoke", "ok")
    ]
    path = tmp_path / "history.edn"
    path.write_text("\n".join(lines), encoding="utf-8")
    return path


def report(capsys, path, model, *options):
    run(["check", str(path), "--model", model, *options])
    return capsys.readouterr().out


def test_the_proof_of_an_overcount_includes_the_sum_of_the_other_adds(capsys):
    text = report(capsys, CASES / "overcount.edn", "counter")
    assert tr("check.witness-at-most", count=2, base=5 + 3) in text
    assert tr("check.witness", count=2) not in text
    assert report(capsys, CASES / "overcount-valid-twin.edn", "counter").startswith("valid")


def test_the_proof_of_an_undercount_includes_the_other_negative_adds(tmp_path, capsys):
    path = history(tmp_path, [("add", -5), ("add", -3), ("add", -2), ("read", -12)])
    assert tr("check.witness-at-least", count=2, base=-8) in report(capsys, path, "counter")


def test_the_proof_of_an_overdraft_includes_the_deposits(tmp_path, capsys):
    path = history(tmp_path, [("deposit", 10), ("deposit", 15), ("withdraw", 20), ("withdraw", 20)])
    assert tr("check.witness-at-most", count=2, base=25) in report(capsys, path, "bank", "--parameter", "opening=0")


def test_the_proof_of_an_oversold_seat_has_no_cancelled_reservation_without_its_cancellation():
    for seed in range(5):
        faults = ["{at: 3s, for: 4s, cut: a | b}"]
        level = make_level(f"tickets, {TRAFFIC['tickets']}", "crdt", faults=faults, seed=f"P{seed}")
        operations = [op for op in run_level(level).service.judge.history.operations if op.f != "list" and not op.no]
        recorded, model = RecordedHistory(operations, parameters={"seats": 5}), MODELS["tickets"]
        anomalies = model.judge(recorded, CheckBudget()).anomalies
        witness = find_witness(recorded, model.judge, anomalies[0])
        reserved = {op.value for op in witness.operations if op.f == "reserve"}
        cancels = {op.id for op in operations if op.f == "cancel" and op.value in reserved and op.called < witness.end}
        assert cancels <= {op.id for op in witness.operations}


def test_a_proof_that_needs_no_other_update_stands_alone(tmp_path, capsys):
    path = history(tmp_path, [("add", 5), ("add", 3), ("read", 5)])
    assert "the other updates" not in report(capsys, path, "counter")


@pytest.mark.slow
def test_a_search_that_stops_at_an_invalid_key_says_so_and_does_not_blame_the_budget(tmp_path, capsys):
    rng, steps = random.Random(1), []
    for index in range(900):
        steps.append((rng.choice(("read", "write")), f"[{index % 3} {rng.randrange(5)}]"))
    text = report(capsys, history(tmp_path, steps), "cas-register", "--steps", "2000000000")
    assert tr("checkers.stopped-at-key", key="0", count=2) in text
    assert tr("checkers.steps-spent") not in text
