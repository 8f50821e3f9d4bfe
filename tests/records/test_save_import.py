"""Exporting and importing progress: the best of both saves is kept, without duplicates."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from capgame.cli.app import run
from capgame.game.results.schema import RunResult
from capgame.i18n import tr
from capgame.playground.cluster_form import level_text_from_form
from capgame.playground.drafts import DRAFTS_FILE, DraftStore
from capgame.playground.state import PlaygroundState
from capgame.records import puzzle_progress
from capgame.records.progress import Progress
from capgame.records.save_file import SAVE_FILE_NAME
from capgame.records.save_merge import merge_saves
from capgame.values.units import SECOND_US
from tests.support.quotes import QuotableText, quote
from tests.support.results import make_result

RELEASED = sorted((Path(__file__).parents[1] / "released").glob("*/save"))


def ending(level: str, score: int, offer: str = "raft", moves: int = 1) -> RunResult:
    return make_result(
        level={"id": level, "hash": "", "title": ""}, offer=offer, outcome="won", stars=3, score=score, seed="KIWI",
        moves=[{"result": "done"}] * moves,
    )  # fmt: skip


def test_import_merges_progress_and_is_idempotent(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    here, there, file = tmp_path / "here", tmp_path / "there", str(tmp_path / "mine.json")
    Progress(here).record(ending("first-cut", 900, moves=2))
    assert run(["save", "export", file, "--saves", str(here)]) == 0
    assert capsys.readouterr().out == tr("building.runs-in", count=1, place=file) + "\n"
    Progress(here).record(ending("two-rooms", 700))
    Progress(here).choose(theme="nord", night=3)
    Progress(there).record(ending("first-cut", 800, "pb-async"))
    Progress(there).choose(theme="cap-day")
    assert run(["save", "export", file, "--saves", str(here)]) == 0
    for _ in range(2):
        assert run(["save", "import", file, "--saves", str(there)]) == 0
        found = Progress(there)
        assert (found.played, found.fewest("first-cut"), found.chosen("theme")) == (2, 1, "cap-day")
        best = found.best_run("first-cut")
        assert best is not None
        assert (best.score, best.offer, len(found.tries("first-cut"))) == (900, "raft", 2)
        assert found.best("first-cut", "pb-async").won == found.best("first-cut", "raft").won == 1
    assert capsys.readouterr().out.splitlines() == [
        tr("building.runs-in", count=2, place=file),
        *[tr("building.runs-in", count=2, place=there)] * 2,
    ]


def test_export_does_not_overwrite_an_unrelated_file(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    Progress(tmp_path).record(ending("first-cut", 900))
    replay = tmp_path / "mine.capreplay"
    replay.write_text("capgame replay 1")
    assert run(["save", "export", str(replay), "--saves", str(tmp_path)]) == 2
    assert quote("outputs.other-file") in QuotableText(capsys.readouterr().err)
    assert replay.read_text() == "capgame replay 1"


def test_import_appends_playground_drafts_without_duplicates(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    """They survive saving the next draft."""
    here, there, file = tmp_path / "here", tmp_path / "there", str(tmp_path / "mine.json")
    theirs = [
        PlaygroundState(level_text_from_form({}).replace("Playground", f"Number {number}"), (), SECOND_US)
        for number in range(5)
    ]
    for stage in theirs:
        DraftStore(here).save(stage)
    ours, next_one = (
        PlaygroundState(level_text_from_form({"strategy": "quorum"})),
        PlaygroundState(level_text_from_form({"strategy": "crdt"})),
    )
    DraftStore(there).save(ours)
    assert run(["save", "export", file, "--saves", str(here)]) == 0
    for _ in range(2):
        assert run(["save", "import", file, "--saves", str(there)]) == 0
    assert capsys.readouterr().out.endswith(f"0 runs and 6 playgrounds are in {there}\n")
    assert [stage for _, stage in list(DraftStore(there))] == [ours, *reversed(theirs)]
    mine = DraftStore(there)
    mine.save(next_one)
    assert [stage for _, stage in mine] == [next_one, ours, *reversed(theirs)]
    assert "playgrounds" not in (there / SAVE_FILE_NAME).read_text()


def test_drafts_imported_by_an_older_version_are_found_in_the_save(tmp_path: Path) -> None:
    """They survive saving the next draft, and are exported with the rest."""
    here, there, file = tmp_path / "here", tmp_path / "there", tmp_path / "mine.json"
    old, new = PlaygroundState(level_text_from_form({})), PlaygroundState(level_text_from_form({"strategy": "crdt"}))
    DraftStore(here).save(old)
    assert run(["save", "export", str(file), "--saves", str(here)]) == 0
    there.mkdir()
    file.rename(there / SAVE_FILE_NAME)
    Progress(there).choose(theme="nord")
    assert [stage for _, stage in list(DraftStore(there))] == [old]
    DraftStore(there).save(new)
    assert [stage for _, stage in list(DraftStore(there))] == [new, old]
    assert run(["save", "export", str(file), "--saves", str(there)]) == 0
    assert len(json.loads(file.read_text())["playgrounds"]) == 2


@pytest.mark.parametrize("strange", [b"", b'{"drafts": {"of": "a newer one"}}'])
def test_unreadable_drafts_file_is_backed_up_before_it_is_replaced(tmp_path: Path, strange: bytes) -> None:
    kept = tmp_path / DRAFTS_FILE
    for place, aside in enumerate((".damaged", ".damaged.2")):
        kept.write_bytes(strange)
        DraftStore(tmp_path).import_rows([{"text": "", "moves": []}]) if place else DraftStore(tmp_path).save(
            PlaygroundState(level_text_from_form({}))
        )
        assert kept.with_name(DRAFTS_FILE + aside).read_bytes() == strange
        assert len(DraftStore(tmp_path).exportable_rows) == 1


def test_merge_keeps_the_latest_tries_of_both_saves() -> None:
    """The usual limit applies, and the local tries come last."""
    ours, theirs = ([{"night": f"{whose}{number}"} for number in range(6)] for whose in "AB")
    joined = merge_saves(*({"levels": {"first-cut": {"tries": tries}}} for tries in (ours, theirs)))
    assert joined["levels"]["first-cut"]["tries"] == [*theirs[3:], *ours]


@pytest.mark.slow
def test_released_saves_merge_idempotently(tmp_path: Path) -> None:
    """Also with malformed optional keys."""
    saves = [json.loads((folder / SAVE_FILE_NAME).read_text()) for folder in RELEASED]
    saves += [
        {"levels": {"first-cut": {"won": 1, "fewest": strange, "tries": strange}}, "opened": strange}
        for strange in ("x", None, [1])
    ]
    for one in saves:
        for other in saves:
            joined = merge_saves(one, other)
            assert merge_saves(joined, other) == joined
            assert {*joined["levels"]} == {*one["levels"], *other["levels"]}
            (tmp_path / SAVE_FILE_NAME).write_text(json.dumps(joined))
            assert Progress(tmp_path).warning == ""


@pytest.mark.parametrize(
    ("content", "code", "says"),
    [
        ("{}]", 2, quote("errors.is-not", expected=quote("building.an-export"))),
        ("[]", 2, quote("errors.is-not", expected=quote("building.an-export"))),
        ('{"capgame": 2, "levels": []}', 3, quote("building.newer")),
        (None, 2, quote("errors.is-not", expected=quote("errors.a-readable-file"))),
    ],
)
def test_importing_an_invalid_file_changes_nothing(
    tmp_path: Path, capsys: pytest.CaptureFixture[str], content: str | None, code: int, says: str
) -> None:
    file, saves = tmp_path / "theirs", tmp_path / "saves"
    if content is not None:
        file.write_text(content)
    assert run(["save", "import", str(file), "--saves", str(saves)]) == code
    assert says in QuotableText(capsys.readouterr().err)
    assert not saves.exists()
    assert run(["save", "export", str(tmp_path / "export.json"), "--saves", str(saves)]) == 2
    assert quote("building.nothing-played") in QuotableText(capsys.readouterr().err)


def test_import_merges_achievements_and_puzzle_stars_but_not_the_keymap(tmp_path):
    """A keymap only makes sense as a whole, so the local one stays."""
    here, there = Progress(tmp_path / "here"), Progress(tmp_path / "there")
    for progress, deed, keys in ((here, "one", {"r": "x"}), (there, "other", {"t": "x"})):
        progress.earn([deed], ending("first-cut", 900))
        progress.choose(settings={"keys": keys})
    for progress, puzzle, stars in ((here, "a", 3), (there, "a", 1), (here, "b", 1), (there, "b", 2), (there, "c", 3)):
        puzzle_progress.record_puzzle_stars(progress, puzzle, stars, 2)
    puzzle_progress.update_puzzle_entry(there, "a", {"missed": True})
    here.take_in(json.loads((tmp_path / "there" / SAVE_FILE_NAME).read_text(encoding="utf-8")))
    joined = Progress(tmp_path / "here")
    assert puzzle_progress.puzzle_stars(joined) == {"a": 3, "b": 2, "c": 3}
    assert set(joined.achievements) == {"one", "other"}
    assert joined.chosen("settings") == {"keys": {"r": "x"}}


def test_concurrent_game_does_not_overwrite_puzzle_stars(tmp_path):
    one, other = Progress(tmp_path), Progress(tmp_path)
    assert puzzle_progress.puzzle_stars(other) == {}
    puzzle_progress.record_puzzle_stars(one, "a", 3, 2)
    puzzle_progress.update_puzzle_entry(other, "a", {puzzle_progress.DRAFT_SCRIPT_KEY: []})
    assert puzzle_progress.puzzle_stars(Progress(tmp_path)) == {"a": 3}
