"""`capgame check` on the fields and folders that current etcd writes."""

from __future__ import annotations

import json
import shutil
from pathlib import Path

import pytest

import capgame
from tests.support.command import capgame as command

REPORT = Path(__file__).parent / "histories" / "etcd-member-id"


def copy_report(target: Path, old: str = "", new: str = "") -> Path:
    """Copy the report, replacing text in the second client's operations."""
    shutil.copytree(REPORT, target)
    file = target / "client-2" / "operations.json"
    file.write_text(file.read_text().replace(old, new))
    return target


@pytest.fixture
def results(tmp_path: Path) -> Path:
    """A test with two runs, and another with one. The very first run read a value that nobody wrote."""
    copy_report(tmp_path / "TestKill" / "1798444000000000001", '"red"', '"blue"')
    copy_report(tmp_path / "TestKill" / "1798444000000000002")
    run = copy_report(tmp_path / "TestPause" / "1798444000000000003")
    (run / "server-TestPause-test-0" / "member").mkdir(parents=True)
    return tmp_path


def test_the_member_and_the_metadata_are_ignored(tmp_path: Path) -> None:
    result = command("check", str(copy_report(tmp_path / "run")))
    assert result.returncode == 0
    assert "Metadata" not in result.stdout
    assert "member-id" not in result.stdout


def test_another_new_field_still_makes_the_verdict_unknown(tmp_path: Path) -> None:
    assert command("check", str(copy_report(tmp_path / "run", "member-id", "raft-term"))).returncode == 3


@pytest.mark.parametrize(
    ("folder", "verdicts"), [("", ["invalid", "valid", "valid"]), ("TestKill", ["invalid", "valid"])]
)
def test_each_run_in_a_folder_is_its_own_history(results: Path, folder: str, verdicts: list[str]) -> None:
    result = command("check", str(results / folder), "--json", "--jobs", "1")
    assert (result.returncode, [entry["verdict"] for entry in json.loads(result.stdout)["histories"]]) == (1, verdicts)


def test_a_test_with_one_run_is_checked_like_that_run(results: Path) -> None:
    assert command("check", str(results / "TestPause")).returncode == 0
    assert capgame.check_history(results / "TestPause").verdict == "valid"


def test_run_without_clients_is_an_error(results: Path) -> None:
    (results / "TestPause" / "1798444000000000004").mkdir()
    assert command("check", str(results / "TestPause"), "--jobs", "1").returncode == 2


def test_single_history_commands_reject_a_folder_of_several_runs(results: Path) -> None:
    assert command("check", str(results), "--look").returncode == 2
    assert command("report", str(results), "--model", "etcd", "--out", str(results / "page.html")).returncode == 2
    with pytest.raises(capgame.BadInput, match="3"):
        capgame.check_history(results)
