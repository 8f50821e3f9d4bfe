"""An export holds everything that a player has, and nothing is written that can't be read again."""

from __future__ import annotations

import json
import os
import shutil
from pathlib import Path

import pytest

from capgame.cli.language import choose_language
from capgame.i18n import tr
from capgame.levels.editing.open_file import DRAFTS_FOLDER, OpenFile
from capgame.levels.template import new_level_text
from capgame.playground.archive import is_archive
from capgame.playground.cluster_form import level_text_from_form
from capgame.playground.drafts import DRAFTS_FILE, DraftStore
from capgame.playground.own_levels import OWN_LEVELS_KEY, list_own_levels, register_own_level, unregister_own_level
from capgame.playground.state import PlaygroundState
from capgame.records.progress import Progress
from capgame.records.save_file import SAVE_BYTES_MAX, SAVE_FILE_NAME
from capgame.records.save_merge import merge_saves
from capgame.records.tutorial_state import is_tutorial_due
from tests.support.command import CommandResult, capgame
from tests.support.quotes import QuotableText, quote

SMALL_LIMIT = 5_000


def add_level(saves: Path, file: Path, data: bytes) -> Path:
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_bytes(data)
    register_own_level(Progress(saves), file, file.stem.title())
    return file


def export(saves: Path, file: Path | str = "-") -> CommandResult:
    return capgame("save", "export", str(file), "--saves", str(saves))


def load(saves: Path, text: str) -> CommandResult:
    return capgame("save", "import", "-", "--saves", str(saves), given=text)


def files_in(folder: Path) -> dict[str, bytes]:
    return {path.relative_to(folder).as_posix(): path.read_bytes() for path in folder.rglob("*") if path.is_file()}


@pytest.fixture
def small_limit(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("capgame.records.save_file.SAVE_BYTES_MAX", SMALL_LIMIT)


@pytest.mark.parametrize(
    "data",
    [b"id: typo\r\nduraton: 3s\r\n", b"title: caf\xe9\n", b"", b"# too long\n" * 100_000],
    ids=["typing error", "latin-1", "empty", "too long"],
)
def test_level_with_an_error_is_exported_byte_for_byte(tmp_path: Path, data: bytes) -> None:
    here, there = tmp_path / "here", tmp_path / "there"
    add_level(here, tmp_path / "work" / "typo.yaml", data)
    for _ in range(2):
        assert load(there, export(here).stdout).returncode == 0
    (level,) = list_own_levels(Progress(there))
    assert (level.file, level.title, bool(level.error)) == (there / "typo.yaml", "Typo", True)
    assert level.file.read_bytes() == data


@pytest.mark.slow
def test_everything_arrives_and_is_counted(tmp_path: Path) -> None:
    here, there, file = tmp_path / "here", tmp_path / "there", tmp_path / "mine.json"
    edited = add_level(here, tmp_path / "work" / "edited.yaml", new_level_text("edited").encode())
    add_level(here, here / "typo.yaml", b"id: [")
    unregister_own_level(Progress(here), add_level(here, here / "hidden.yaml", b"only copy"))
    unregister_own_level(Progress(here), add_level(here, tmp_path / "removed.yaml", b"not wanted"))
    never_saved = tmp_path / "work" / "Never saved.yaml"
    OpenFile(edited, here / DRAFTS_FOLDER).keep_draft("half an idea")
    OpenFile(never_saved, here / DRAFTS_FOLDER).keep_draft("another idea")
    DraftStore(here).save(PlaygroundState(level_text_from_form({})))

    counts = "0 runs, 1 playground, 3 levels and 2 editor drafts are in"
    assert export(here, file).stdout == f"{counts} {file}\n"
    for saves in (there, there, here):
        assert load(saves, file.read_text()).stdout == f"{counts} {saves}\n"
    shutil.rmtree(edited.parent)
    assert {level.file for level in list_own_levels(Progress(there))} == {there / "edited.yaml", there / "typo.yaml"}
    assert (there / "hidden.yaml").read_text() == "only copy"
    assert OpenFile(there / "edited.yaml", there / DRAFTS_FOLDER).draft() == "half an idea"
    assert OpenFile(never_saved, there / DRAFTS_FOLDER).draft() == "another idea"


def test_imported_list_cannot_put_a_private_file_into_the_next_export(tmp_path: Path) -> None:
    secret = tmp_path / "secrets.yaml"
    secret.write_text("password: swordfish")
    level = tmp_path / "real.yaml"
    level.write_text(new_level_text("real"))
    listed = {str(secret): "Secret", str(level): "Real", "a\0b": "Odd"}
    assert load(tmp_path / "saves", json.dumps({"capgame": 1, "player": {OWN_LEVELS_KEY: listed}})).returncode == 0
    assert [row["name"] for row in json.loads(export(tmp_path / "saves").stdout)["level_files"]] == ["real"]


def test_export_names_the_files_that_it_leaves_out(tmp_path: Path) -> None:
    add_level(tmp_path, tmp_path / "key", b"swordfish")
    (tmp_path / DRAFTS_FILE).write_text("{")
    result = export(tmp_path)
    assert "swordfish" not in result.stdout
    assert quote("saves.left-out", file=tmp_path / "key") in result.stderr
    assert quote("saves.playgrounds-left-out", file=tmp_path / DRAFTS_FILE) in result.stderr


def test_names_in_an_archive_cannot_leave_the_saves_folder(tmp_path: Path) -> None:
    rows = [{"name": "../../out", "text": "x", "digest": "/../../out"}]
    saves = tmp_path / "deep" / "saves"
    assert load(saves, json.dumps({"capgame": 1, "level_files": rows, "editor_drafts": rows})).returncode == 0
    assert all(name.startswith("deep/saves/") for name in files_in(tmp_path))


def test_export_of_a_save_without_a_version_can_be_imported(tmp_path: Path) -> None:
    (tmp_path / SAVE_FILE_NAME).write_text('{"levels": {"first-cut": {"won": 1}}}')
    assert is_archive(export(tmp_path).stdout.encode())
    assert not is_archive(b'{"name": "left-pad"}')


@pytest.mark.slow
def test_five_large_levels_are_exported_and_imported(tmp_path: Path) -> None:
    here, there, file = tmp_path / "here", tmp_path / "there", tmp_path / "mine.json"
    texts = {f"big-{number}.yaml": f"# {number} {'关' * 283_000}\n".encode() for number in range(5)}
    for name, data in texts.items():
        add_level(here, here / name, data)
    for _ in range(2):
        assert export(here, file).returncode == 0
    shutil.rmtree(here)
    assert capgame("save", "import", str(file), "--saves", str(there)).returncode == 0
    assert texts.items() <= files_in(there).items()


def test_save_of_five_megabytes_opens_in_its_language(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.delenv("CAPGAME_LANG", raising=False)
    Progress(tmp_path).choose(notes="x" * 5_000_000, settings={"language": "zh_CN"})
    assert len(Progress(tmp_path).chosen("notes")) == 5_000_000
    assert choose_language(["--saves", str(tmp_path)])[0] == "zh_CN"


@pytest.mark.usefixtures("small_limit")
def test_save_may_reach_the_limit_but_is_never_written_past_it(tmp_path: Path) -> None:
    progress = Progress(tmp_path)
    progress.choose(notes="")
    room = SMALL_LIMIT - (tmp_path / SAVE_FILE_NAME).stat().st_size
    progress.choose(notes="x" * room)
    assert progress.warning == ""
    progress.choose(notes="x" * (room + 1))
    assert tr("saves.too-large", size=SMALL_LIMIT + 1, bytes_max=SMALL_LIMIT) in progress.warning
    assert Progress(tmp_path).chosen("notes") == "x" * room


def test_change_that_would_corrupt_the_save_is_not_written(tmp_path: Path) -> None:
    progress = Progress(tmp_path)
    progress.choose(theme="nord")
    progress._file.change(lambda document: document.update(levels={"first-cut": {"score": -1}}))
    assert tr("saves.would-be-corrupt") in progress.warning
    assert Progress(tmp_path).chosen("theme") == "nord"


@pytest.mark.usefixtures("small_limit")
def test_save_past_the_limit_is_left_untouched(tmp_path: Path) -> None:
    (tmp_path / SAVE_FILE_NAME).write_text(json.dumps({"capgame": 1, "notes": "x" * SMALL_LIMIT}))
    before = files_in(tmp_path)
    progress = Progress(tmp_path)
    progress.choose(theme="nord")
    assert quote("saves.too-large", bytes_max=SMALL_LIMIT) in QuotableText(progress.warning)
    assert capgame("save", "reset", "--yes", "--saves", str(tmp_path)).returncode == 2
    assert export(tmp_path, tmp_path / "mine.json").returncode == 2
    assert files_in(tmp_path) == before


@pytest.mark.usefixtures("small_limit")
def test_export_or_import_past_the_limit_changes_nothing(tmp_path: Path) -> None:
    Progress(tmp_path).choose(notes="x" * 3_000)
    assert export(tmp_path, tmp_path / "mine.json").returncode == 0
    add_level(tmp_path, tmp_path / "big.yaml", b"#" * 3_000)
    before = files_in(tmp_path)
    other = {"capgame": 1, "player": {"more": "x" * 3_000}, "level_files": [{"name": "new", "text": "x"}]}
    for result in (export(tmp_path, tmp_path / "mine.json"), load(tmp_path, json.dumps(other))):
        assert result.returncode == 2
        assert f"{SMALL_LIMIT:,}" in result.stderr
    assert files_in(tmp_path) == before


def test_page_has_the_same_size_limit() -> None:
    script = Path(__file__).parents[2] / "capgame" / "web" / "static" / "page" / "page.js"
    assert f"SAVE_BYTES_MAX = {SAVE_BYTES_MAX:_};" in script.read_text(encoding="utf-8")


def test_imported_levels_keep_their_order(tmp_path: Path) -> None:
    for name, modified_s in (("b", 300), ("a", 100), ("c", 200)):
        os.utime(add_level(tmp_path, tmp_path / f"{name}.yaml", name.encode()), (modified_s, modified_s))
    load(tmp_path / "there", export(tmp_path).stdout)
    assert [level.file.stem for level in list_own_levels(Progress(tmp_path / "there"))] == ["b", "c", "a"]


PENDING, SKIPPED, FINISHED = ({"player": {"tutorial": state}} for state in ("pending", "skipped", "finished"))
PLAYED = {"levels": {"first-cut": {"played": 1}}}
ONLY_THEME = {"player": {"theme": "nord"}}


@pytest.mark.parametrize(
    ("one", "other", "state", "is_due"),
    [
        (PENDING, FINISHED, "finished", False),
        (PENDING, SKIPPED, "skipped", False),
        (SKIPPED, FINISHED, "finished", False),
        (PENDING, PLAYED, "skipped", False),
        (PENDING, PENDING | PLAYED, "pending", True),
        (PENDING, ONLY_THEME, "pending", True),
        ({}, ONLY_THEME, None, True),
        ({}, PLAYED, None, False),
    ],
)
def test_merge_keeps_the_tutorial_of_the_save_that_got_further(one, other, state, is_due) -> None:
    for merged in (merge_saves(one, other), merge_saves(other, one)):
        assert (merged.get("player", {}).get("tutorial"), is_tutorial_due(merged)) == (state, is_due)
