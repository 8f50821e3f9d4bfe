"""`capgame replay`: exit codes, JSON, and what goes to which stream."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from capgame.game.results.schema import RULES_VERSION
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from tests.support.command import capgame
from tests.support.quotes import is_not, quote
from tests.support.run_cache import replayed_once  # noqa: F401 - a fixture

pytestmark = pytest.mark.usefixtures("replayed_once")


@pytest.fixture(scope="module")
def saved(tmp_path_factory: pytest.TempPathFactory) -> str:
    """The text of a replay written by `capgame run --save`."""
    path = tmp_path_factory.mktemp("saved") / "mine.capreplay"
    completed = capgame("run", "first-cut", "--move", "16s route eu n1", "--save", str(path))
    assert (completed.returncode, completed.stderr) == (0, "")
    return path.read_text(encoding="ascii")


@pytest.mark.slow
def test_verified_replay_prints_its_level_offer_seed_and_outcome(saved: str) -> None:
    completed = capgame("replay", "-", given=saved)
    assert (completed.returncode, completed.stderr) == (0, "")
    assert completed.stdout.startswith(
        quote(
            "cli.verified",
            id="first-cut",
            offer="raft",
            seed="KIWI",
            how=quote("cli.outcome", outcome=tr("records.ended-won")),
        )
    )


@pytest.mark.slow
def test_json_equals_the_result_of_the_run(saved: str) -> None:
    """Except for the wall time."""
    completed = capgame("replay", "-", "--json", "--verify", given=saved)
    assert (completed.returncode, completed.stderr) == (0, "")
    found = json.loads(completed.stdout)
    ran = json.loads(capgame("run", "first-cut", "--play", "reference", "--json").stdout)
    del ran["wall_s"]
    assert found == ran


@pytest.mark.parametrize(
    ("old", "new", "code", "says"),
    [
        (
            "outcome: won",
            "outcome: lost",
            1,
            quote("records.claim-differs", key="outcome", claimed="lost", found="won"),
        ),
        ("move: 16s", "move: 17s", 1, quote("records.second-differs", second=17)),
        (f"rules: {RULES_VERSION}", f"rules: {RULES_VERSION + 1}", 3, quote("records.newer")),
        ("move: 16s", "move: soon", 2, "-:7: move: " + is_not("soon", "moves.a-verb")),
        ("seed: KIWI", "seed: \x1b[31m", 2, "-:6: character: 'U+001B'"),
        ("capgame replay 1", "\x1b]0;gone\x07", 2, "-:1: file: "),
    ],
)
def test_tampered_replay_fails_with_a_sanitized_reason_on_stderr(
    saved: str, old: str, new: str, code: int, says: str
) -> None:
    completed = capgame("replay", "-", "--json", given=saved.replace(old, new))
    assert (completed.returncode, completed.stdout) == (code, "")
    assert says in completed.stderr
    assert not {"\x1b", "\x07"} & set(completed.stderr)


def test_custom_level_with_a_shipped_id_is_flagged(tmp_path: Path) -> None:
    """The replay verifies without the level's file."""
    level = tmp_path / "first-cut.yaml"
    level.write_text(find_level("first-cut").source.replace("deadline: 400ms", "deadline: 900ms"), encoding="utf-8")
    kept = tmp_path / "mine.capreplay"
    assert capgame("run", str(level), "--until", "5s", "--save", str(kept)).returncode == 0
    level.unlink()
    completed = capgame("replay", str(kept), "--json")
    assert completed.returncode == 0
    assert json.loads(completed.stdout)["outcome"] == "pending"
    assert quote("cli.own-level") in completed.stderr


@pytest.mark.slow
def test_printed_share_code_verifies(saved: str) -> None:
    """As an argument, and on standard input with a chat's quoting and line breaks."""
    *lines, last = capgame("replay", "-", given=saved).stdout.splitlines()
    code = last.removeprefix("as a code: ")
    for again in (capgame("replay", code), capgame("replay", "-", given=f"> look:\n> `{code[:50]}\n> {code[50:]}`\n")):
        assert (again.returncode, again.stderr) == (0, "")
        assert again.stdout.splitlines() == lines


@pytest.mark.parametrize(
    ("code", "exit_code", "says"),
    [
        ("cap1:04XG", 2, "code: " + quote("errors.is-not-at-all", expected=quote("records.whole"))),
        ("cap9:04XG", 3, "code: " + quote("records.newer-form", version=9)),
        ("cap1:", 2, "code: " + quote("errors.is-not-at-all", expected=quote("records.whole"))),
    ],
)
def test_invalid_share_code_is_rejected(code: str, exit_code: int, says: str) -> None:
    completed = capgame("replay", code)
    assert (completed.returncode, completed.stdout) == (exit_code, "")
    assert completed.stderr.startswith(says)


@pytest.mark.parametrize("content", [b"", b"\0" * 100, b"\xff\xfe", b"x" * 10_000_000, None], ids=range(5))
def test_garbage_file_exits_2_with_a_short_error(tmp_path: Path, content: bytes | None) -> None:
    path = tmp_path / "rubbish.capreplay"
    if content is not None:
        path.write_bytes(content)
    completed = capgame("replay", str(path))
    assert (completed.returncode, completed.stdout) == (2, "")
    assert "rubbish.capreplay" in completed.stderr
    assert len(completed.stderr) < 1_000
