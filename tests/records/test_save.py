"""The save file: progress is never lost, and no problem with the file ends a game."""

from __future__ import annotations

import json
from itertools import pairwise
from pathlib import Path

import pytest

from capgame.errors import BadInput
from capgame.game.results.schema import RunResult
from capgame.levels.campaign import CampaignRecord, required_level
from capgame.levels.catalogue import find_level, load_all_levels
from capgame.records.progress import BestRun, LevelStats, Progress
from capgame.records.save_file import COUNTER_KEYS, SAVE_FILE_NAME
from capgame.runtime import files
from capgame.runtime.saves_folder import saves_folder
from tests.released.unlock_rules import FIRST_ORDER, FOURTH_ORDER, ON_CALL_ACTS, SECOND_ORDER, THIRD_ORDER, open_on_line
from tests.support.quotes import QuotableText, quote
from tests.support.results import make_result


def ending(
    outcome: str = "won", stars: int = 3, score: int = 861, offer: str = "raft", level: str = "first-cut",
    moves: int = 1, seed: str = "KIWI",
) -> RunResult:  # fmt: skip
    return make_result(
        level={"id": level, "hash": "", "title": ""}, offer=offer, outcome=outcome, stars=stars, score=score, seed=seed,
        moves=[*[{"result": "done"}] * moves, {"result": "refused"}], uptime={"points": 770},
    )  # fmt: skip


def test_missing_save_means_no_progress_and_writes_nothing(tmp_path: Path) -> None:
    progress = Progress(tmp_path / "new")
    assert (progress.played, progress.won_any, progress.warning) == (0, False, "")
    assert progress.best("first-cut") == LevelStats()
    assert not (tmp_path / "new").exists()


def test_the_best_of_each_level_and_offer_is_kept(tmp_path: Path) -> None:
    """A later, worse run changes nothing, and the result persists."""
    progress = Progress(tmp_path / "saves")
    progress.record(ending("lost", 0, 317))
    progress.record(ending("won", 3, 861))
    progress.record(ending("won", 1, 695))
    progress.record(ending("lost", 0, 12, "pb-async"))
    for seen in (progress, Progress(tmp_path / "saves")):
        assert seen.played == 4
        assert seen.won_any
        assert seen.best("first-cut") == LevelStats(played=4, won=2, stars=3, score=861)
        assert seen.best("first-cut", "raft") == LevelStats(played=3, won=2, stars=3, score=861)
        assert seen.best("first-cut", "pb-async") == LevelStats(played=1, won=0, stars=0, score=12)
    assert [path.name for path in (tmp_path / "saves").iterdir()] == [SAVE_FILE_NAME]


def test_best_run_is_stored_with_its_details(tmp_path: Path) -> None:
    """A worse run doesn't replace it."""
    progress = Progress(tmp_path)
    assert progress.best_run("first-cut") is None
    progress.record(ending("won", 3, 861))
    progress.record(ending("lost", 0, 12, "pb-async"))
    for seen in (progress, Progress(tmp_path)):
        assert seen.best_run("first-cut") == BestRun(861, 3, "raft", 1, 770, 1000, "KIWI")


def test_stopped_run_is_not_recorded(tmp_path: Path) -> None:
    progress = Progress(tmp_path)
    progress.record(ending("pending", 0, 900))
    assert progress.played == 0


def test_first_win_unlocks_an_offer_and_a_loss_does_not(tmp_path: Path) -> None:
    level, progress = find_level("first-cut"), Progress(tmp_path)
    assert progress.unlocked(level, "raft")
    progress.record(ending("lost", 0))
    assert not progress.unlocked(level, "pb-async")
    progress.record(ending())
    assert progress.unlocked(level, "pb-async")


@pytest.mark.parametrize(
    "damage",
    [
        b"",
        b"{",
        b"[]",
        b"\xff\x00",
        b"[" * 100_000,
        b'{"levels": []}',
        b'{"levels": {"first-cut": {"won": "many"}}}',
        b'{"levels": {"first-cut": {"won": -1}}}',
        b'{"levels": {"first-cut": {"offers": {"raft": 3}}}}',
        b'{"capgame": "new"}',
        b'{"levels": {"x": {"won": ' + b"9" * 5_000 + b"}}}",
    ],
    ids=range(11),
)
def test_damaged_save_is_backed_up_with_a_warning(tmp_path: Path, damage: bytes) -> None:
    (tmp_path / SAVE_FILE_NAME).write_bytes(damage)
    progress = Progress(tmp_path)
    assert f"{SAVE_FILE_NAME}.damaged" in progress.warning
    assert not progress.won_any
    progress.record(ending())
    assert (tmp_path / f"{SAVE_FILE_NAME}.damaged").read_bytes() == damage
    assert Progress(tmp_path).won_any


def test_second_damaged_save_gets_its_own_backup(tmp_path: Path) -> None:
    for content in ("one", "two"):
        (tmp_path / SAVE_FILE_NAME).write_text(content)
        Progress(tmp_path)
    assert (tmp_path / f"{SAVE_FILE_NAME}.damaged").read_text() == "one"
    assert (tmp_path / f"{SAVE_FILE_NAME}.damaged.2").read_text() == "two"


def test_unknown_keys_are_preserved_at_every_depth(tmp_path: Path) -> None:
    theirs = {
        "options": {"ink": "full"},
        "levels": {"first-cut": {"won": 1, "medal": "gold", "offers": {"x": {"y": 1}}}},
    }
    (tmp_path / SAVE_FILE_NAME).write_text(json.dumps(theirs))
    Progress(tmp_path).record(ending())
    kept = json.loads((tmp_path / SAVE_FILE_NAME).read_text())
    assert kept["options"] == {"ink": "full"}
    assert kept["levels"]["first-cut"]["medal"] == "gold"
    assert kept["levels"]["first-cut"]["won"] == 2
    assert kept["levels"]["first-cut"]["offers"]["x"] == {"y": 1}


def test_save_in_a_newer_format_is_read_but_not_written(tmp_path: Path) -> None:
    newer = json.dumps({"capgame": 2, "levels": {"first-cut": {"won": 1}}})
    (tmp_path / SAVE_FILE_NAME).write_text(newer)
    progress = Progress(tmp_path)
    assert progress.won_any
    assert quote("records.saved-by-newer") in QuotableText(progress.warning)
    progress.record(ending())
    assert (tmp_path / SAVE_FILE_NAME).read_text() == newer


def test_two_games_at_once_keep_both_runs(tmp_path: Path) -> None:
    one, other = Progress(tmp_path), Progress(tmp_path)
    one.record(ending())
    other.record(ending(offer="pb-async"))
    assert Progress(tmp_path).played == 2


def test_unwritable_folder_warns_and_keeps_progress_in_memory(tmp_path: Path) -> None:
    (tmp_path / "file").write_text("")
    progress = Progress(tmp_path / "file" / "saves")
    progress.record(ending())
    assert quote("records.not-saved") in QuotableText(progress.warning)
    assert progress.won_any


def test_failed_write_leaves_the_old_save(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """The new file is synced before it replaces the old one."""
    progress = Progress(tmp_path)
    progress.record(ending("lost"))
    before = (tmp_path / SAVE_FILE_NAME).read_bytes()

    def full(_: int) -> None:
        raise OSError(28, "No space left on device")

    monkeypatch.setattr(files.os, "fsync", full)
    progress.record(ending())
    assert "No space left" in progress.warning
    assert (tmp_path / SAVE_FILE_NAME).read_bytes() == before
    assert [path.name for path in tmp_path.iterdir()] == [SAVE_FILE_NAME]


def test_unsaved_runs_are_kept_in_memory(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """Covers a temporarily full disk and a save from a newer version."""
    progress = Progress(tmp_path / "full")
    progress.record(ending())
    with monkeypatch.context() as patched:
        patched.setattr(files.os, "fsync", lambda _: (_ for _ in ()).throw(OSError(28, "No space left on device")))
        progress.record(ending(level="two-rooms"))
        progress.record(ending(level="odd-one-out"))
    assert progress.played == 3
    progress.record(ending())
    assert Progress(tmp_path / "full").played == 4
    (tmp_path / SAVE_FILE_NAME).write_text(json.dumps({"capgame": 2}))
    newer = Progress(tmp_path)
    newer.record(ending())
    newer.record(ending(level="two-rooms"))
    assert newer.played == 2
    assert quote("records.saved-by-newer") in QuotableText(newer.warning)


def test_preferences_persist_and_malformed_ones_are_ignored(tmp_path: Path) -> None:
    """The format version stays, so older releases can read the save."""
    progress = Progress(tmp_path)
    assert progress.chosen("theme") is None
    progress.choose(theme="gruvbox")
    progress.record(ending())
    progress.choose(night=7)
    assert json.loads((tmp_path / SAVE_FILE_NAME).read_text())["capgame"] == 1
    assert [Progress(tmp_path).chosen(name) for name in ("theme", "night", "ink")] == ["gruvbox", 7, None]
    (tmp_path / SAVE_FILE_NAME).write_text('{"player": ["?"], "levels": {"first-cut": {"won": 1}}}')
    strange = Progress(tmp_path)
    assert (strange.chosen("theme"), strange.won_any) == (None, True)
    strange.choose(theme="nord")
    assert Progress(tmp_path).chosen("theme") == "nord"


def test_counter_gives_distinct_numbers_to_concurrent_games(tmp_path: Path) -> None:
    """A malformed counter starts again."""
    one, other = Progress(tmp_path), Progress(tmp_path)
    assert [one.count("nights", 7), other.count("nights", 9), one.count("nights", 7)] == [7, 8, 9]
    one.choose(nights="many")
    assert other.count("nights", 3) == 3


def test_replace_is_retried_while_windows_locks_the_file(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """If the lock persists, there is a warning and the old file stays."""
    monkeypatch.setattr(files, "WINDOWS", True)
    waits: list[float] = []
    monkeypatch.setattr(files.time, "sleep", waits.append)
    taken, replace = [True, True], Path.replace

    def refuse_for_a_while(path: Path, target: Path) -> Path:
        if taken:
            taken.pop()
            raise PermissionError(13, "Access is denied")
        return replace(path, target)

    monkeypatch.setattr(Path, "replace", refuse_for_a_while)
    progress = Progress(tmp_path)
    progress.record(ending())
    assert (progress.warning, len(waits)) == ("", 2)
    before = (tmp_path / SAVE_FILE_NAME).read_bytes()
    taken += [True] * 100
    progress.record(ending())
    assert "Access is denied" in progress.warning
    assert (tmp_path / SAVE_FILE_NAME).read_bytes() == before


@pytest.mark.parametrize(
    ("commit", "played", "known"),
    [
        ("bfe882b", 5, 3),
        ("b8832d3", 4, 2),
        ("9fe108b", 3, 3),
        ("3f5960f", 2, 2),
        ("1dcd161", 1, 1),
        ("ebd895e", 1, 1),
        ("85a7d0d", 3, 2),
    ],
)
def test_released_save_opens_with_all_its_progress(tmp_path: Path, commit: str, played: int, known: int) -> None:
    """Recording another run loses nothing and keeps the format."""
    text = (Path(__file__).parents[1] / "released" / commit / "save" / SAVE_FILE_NAME).read_text()
    (tmp_path / SAVE_FILE_NAME).write_text(text)
    progress, levels = Progress(tmp_path), json.loads(text)["levels"]
    before_acts = {"two-rooms", "odd-one-out"} if "two-rooms" in levels else {}  # one win opened the next level then
    assert (progress.warning, progress.played, len(levels)) == ("", played, known)
    began_an_act = {act.split()[0] for act in (*FIRST_ORDER, *SECOND_ORDER, *ON_CALL_ACTS)}
    pairs = [pair for act in ON_CALL_ACTS for pair in pairwise(act.split())]
    after_a_win = {later for earlier, later in pairs if levels.get(earlier, {}).get("stars")}
    opened = set(json.loads(text).get("opened", before_acts)) | began_an_act | after_a_win
    for order in (THIRD_ORDER, FOURTH_ORDER):
        opened |= open_on_line(order, {"levels": levels, "opened": opened})
    assert progress.opened == opened
    assert set(progress.achievements) == set(json.loads(text).get("deeds", {}))
    for level, entry in levels.items():
        assert progress.best(level) == LevelStats(*(entry[name] for name in COUNTER_KEYS))
        best = progress.best_run(level)
        assert best is not None
        assert {name: getattr(best, name) for name in entry["best"]} == entry["best"]
        for offer, its in entry["offers"].items():
            assert progress.best(level, offer) == LevelStats(*(its[name] for name in COUNTER_KEYS))
    again = list(levels)[-1]
    progress.record(ending("lost", 0, 3, level=again))
    progress.choose(theme="cap-day")
    kept = json.loads((tmp_path / SAVE_FILE_NAME).read_text())
    assert kept["capgame"] == 1
    assert {**kept["levels"], again: None} == {**levels, again: None}
    assert kept["levels"][again]["best"] == levels[again]["best"]


def test_the_save_of_the_last_release_before_the_reordering_keeps_its_wins_and_its_next_level() -> None:
    progress = Progress(Path(__file__).parents[1] / "released" / "0cbf77f6" / "save")
    scores = {"sold-out": 836, "the-like-button": 910, "nothing-is-broken": 913, "just-looking": 853}
    assert {name: progress.best(name).score for name in scores} == scores
    record = CampaignRecord(dict.fromkeys(scores, 3), progress.opened)
    assert required_level(find_level("two-out-of-three"), load_all_levels(), record) is None


def test_a_win_in_a_new_save_unlocks_only_the_next_level_in_the_present_order(tmp_path: Path) -> None:
    Progress(tmp_path).record(ending("won", 2, 700, level="the-like-button"))
    assert Progress(tmp_path).opened == frozenset()


def test_the_fewest_moves_with_three_stars_are_kept(tmp_path: Path) -> None:
    """The score doesn't matter. An older save uses the moves of its best run."""
    progress = Progress(tmp_path)
    progress.record(ending(stars=2, moves=0))
    assert progress.fewest("first-cut") is None
    progress.record(ending(score=990, moves=3))
    progress.record(ending(score=861))
    progress.record(ending(score=900, moves=2))
    assert Progress(tmp_path).fewest("first-cut") == 1
    progress.record(ending(level="two-rooms", moves=1))
    progress.record(ending(level="two-rooms", score=990, moves=2))
    assert Progress(tmp_path).fewest("two-rooms") == 1
    old = {
        "levels": {"first-cut": {"best": {"score": 9, "stars": 3, "offer": "", "moves": 4, "uptime": 0, "truth": 0}}}
    }
    (tmp_path / SAVE_FILE_NAME).write_text(json.dumps(old))
    assert Progress(tmp_path).fewest("first-cut") == 4


def test_the_last_tries_are_kept(tmp_path: Path) -> None:
    progress = Progress(tmp_path)
    for number in range(12):
        progress.record(ending(stars=number % 4, seed=f"N{number}"))
    tries = Progress(tmp_path).tries("first-cut")
    assert [(it.night, it.stars) for it in tries] == [(f"N{number}", number % 4) for number in range(3, 12)]


def test_malformed_optional_keys_are_ignored(tmp_path: Path) -> None:
    for strange in ("x", [], {"moves": "x"}, [{"night": 3}], None, -1):
        level = {"won": 1, "fewest": strange, "tries": strange}
        (tmp_path / SAVE_FILE_NAME).write_text(
            json.dumps({"opened": strange, "deeds": strange, "levels": {"first-cut": level}})
        )
        progress = Progress(tmp_path)
        assert (progress.warning, progress.won_any, progress.fewest("first-cut")) == ("", True, None)
        progress.record(ending())
        progress.earn(["one"], ending())
        assert (len(progress.tries("first-cut")), progress.achievements) == (1, {"one": "first-cut"})
        assert isinstance(progress.opened, frozenset)


def test_saves_folder_precedence(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    """`--saves`, else $CAPGAME_SAVES, else the checkout's own folder, else the user's data folder."""
    monkeypatch.setenv("CAPGAME_SAVES", str(tmp_path / "named"))
    assert saves_folder(str(tmp_path / "chosen")) == tmp_path / "chosen"
    assert saves_folder() == tmp_path / "named"
    monkeypatch.setenv("CAPGAME_SAVES", "")
    assert saves_folder() == Path(__file__).parents[2] / "saves"
    monkeypatch.setattr(
        "capgame.runtime.saves_folder.__file__", str(tmp_path / "site-packages" / "capgame" / "files.py")
    )
    monkeypatch.setenv("XDG_DATA_HOME", str(tmp_path / "data"))
    assert saves_folder().name == "capgame"
    assert not saves_folder().is_relative_to(tmp_path / "site-packages")


def test_file_is_rejected_as_the_saves_folder(tmp_path: Path) -> None:
    (tmp_path / "file").write_text("")
    with pytest.raises(BadInput, match="--saves"):
        saves_folder(str(tmp_path / "file"))


@pytest.mark.parametrize("step", [1, -1])
def test_best_run_is_ranked_by_stars_before_score(tmp_path: Path, step: int) -> None:
    """In either order, and when saves are merged."""
    runs = [ending("won", 2, 974), ending("won", 3, 943, seed="MOSS")][::step]
    both, one, other = (Progress(tmp_path / name) for name in ("both", "one", "other"))
    for run, apart in zip(runs, (one, other), strict=True):
        for progress in (both, apart):
            progress.record(run, went_back=run.stars == 3)
    one.take_in(json.loads((other.folder / SAVE_FILE_NAME).read_text("utf-8")))
    for progress in (both, one):
        best = progress.best("first-cut")
        assert (best.stars, best.score) == (3, 943)
        assert progress.best_run("first-cut") == BestRun(943, 3, "raft", 1, 770, 1000, "MOSS")
        assert progress.best_went_back("first-cut")
        assert progress.best_in_one_go("first-cut") == 974


def test_older_save_with_mixed_stars_and_score_is_corrected_by_a_new_best_run(tmp_path: Path) -> None:
    Progress(tmp_path).record(ending("won", 2, 880))
    document = json.loads((tmp_path / SAVE_FILE_NAME).read_text("utf-8"))
    document["levels"]["first-cut"]["stars"] = 3
    (tmp_path / SAVE_FILE_NAME).write_text(json.dumps(document), "utf-8")
    progress = Progress(tmp_path)
    progress.record(ending("won", 3, 820))
    assert (progress.best("first-cut").score, progress.best_run("first-cut").score) == (820, 820)


def test_older_save_without_a_best_run_keeps_its_score(tmp_path: Path) -> None:
    Progress(tmp_path).record(ending("won", 3, 900))
    document = json.loads((tmp_path / SAVE_FILE_NAME).read_text("utf-8"))
    del document["levels"]["first-cut"]["best"]
    (tmp_path / SAVE_FILE_NAME).write_text(json.dumps(document), "utf-8")
    progress = Progress(tmp_path)
    progress.record(ending("won", 3, 820))
    assert progress.best("first-cut").score == 900
