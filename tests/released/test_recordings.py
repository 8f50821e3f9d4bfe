"""Recordings from released versions still open, and either verify or say why not and what they scored."""

from __future__ import annotations

import json
import os
from datetime import date
from pathlib import Path
from typing import Any

import pytest

from capgame.cli.app import run
from capgame.game.headless import run_level
from capgame.game.puzzles.attempt import restore_attempt
from capgame.game.puzzles.puzzle import build_puzzle
from capgame.game.puzzles.runner import run_attack
from capgame.game.results.schema import RULES_VERSION
from capgame.game.results.serialization import as_json
from capgame.i18n import tr
from capgame.levels.catalogue import find_edition, find_level
from capgame.levels.discovery import EARLIER_EDITIONS_FOLDER, shipped_folder
from capgame.levels.loader import load_file, load_text
from capgame.playground.codes import decode_playground
from capgame.playground.drafts import DraftStore
from capgame.records import puzzle_progress
from capgame.records.daily import DailyBest, daily_best
from capgame.records.progress import Progress
from capgame.records.submissions.extraction import extract_recordings, read_first_recording
from capgame.records.verification import Unverified, verify
from capgame.tui.preferences.options import PlayerOptions
from capgame.tui.preferences.store import PreferenceStore
from capgame.tui.progress.campaign import Campaign
from capgame.views.playback.best_run import replay_best_run
from capgame.week.rival import load_rival
from tests.support.quotes import QuotableText, quote
from tests.support.run_cache import replayed_once  # noqa: F401 - a fixture

FOLDERS = sorted(path for path in Path(__file__).parent.iterdir() if path.is_dir() and not path.name.startswith("_"))
REPLAYS = {path.stem: path.read_text(encoding="ascii") for folder in FOLDERS for path in folder.glob("*.capreplay")}
CODES = dict(
    line.split(": ", 1)
    for folder in FOLDERS
    for line in (folder / "codes.txt").read_text(encoding="ascii").splitlines()
)
RESULTS = [path for folder in FOLDERS for path in folder.glob("*.json")]
pytestmark = pytest.mark.usefixtures("replayed_once")
STOPPED = "first-cut-stopped"  # what a run that was stopped comes to is judged otherwise since rules 5
SLOW = "unfriend-slow-replication"
HINTED = "somebody-elses-disk-hints"
REBOOTED = "your-monitor-is-lying-rebooted"
HIDDEN_SPLIT = "split-brain-won"
REPEATED = "repeated-withdrawals"
LATE_FENCE = "late-fence-rules-16"
WAIVED = "waived-reads-rules-17"
SECOND_PROMOTION = "second-promotion-rules-18"
TWO_HOLDERS = "two-lock-holders-rules-19"
# The recorded score, and today's. Where they are equal, the run's harms have other names.
CORRECTED_BY_RULES_21 = {
    "hidden-loss-rules-20": (1000, 0),
    "second-promotion-rules-19": (874, 835),
    "split-brain-lost": (499, 348),
    "waived-reads-rules-18": (1, 1),
    "wiped-side": (499, 499),
}
REFUNDED = {"volunteers-wanted-reference": (684, 670), "closing-night-rules-15": (783, 759)}  # recorded, and today
# They come out otherwise today than under the rules that they were played by.
MENDED = {"chain-gang-never-caught-up": 7, "the-leap-stale-outsider": 7, "somebody-elses-disk-two-repairs": 8}


@pytest.mark.slow
@pytest.mark.parametrize(
    "name",
    sorted(
        {*REPLAYS, *CODES}
        - {STOPPED, SLOW, HINTED, REBOOTED, HIDDEN_SPLIT, REPEATED, LATE_FENCE, WAIVED, SECOND_PROMOTION, TWO_HOLDERS}
        - {*MENDED, *REFUNDED, *CORRECTED_BY_RULES_21}
    ),
)
def test_released_recording_verifies(name: str) -> None:
    """On its own edition of the level, as a file and as a code."""
    for samples in (REPLAYS, CODES):
        if text := samples.get(name):
            replay = read_first_recording(text, name)
            assert replay.rules <= RULES_VERSION
            result = verify(replay).result
            assert str(result.score) == replay.claims["score"]


@pytest.mark.parametrize("text", [REPLAYS[STOPPED], CODES[STOPPED]], ids=["file", "code"])
def test_result_that_differs_under_older_rules_is_reported_with_both_scores(
    text: str, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    path = tmp_path / "old"
    path.write_text(text, encoding="ascii")
    assert run(["replay", str(path), "--json"]) == 3
    output = capsys.readouterr()
    assert output.err == (
        f"{path}: "
        + tr(
            "records.own-account",
            why=tr("records.older-rules", theirs=4, ours=RULES_VERSION),
            replay="first-cut, raft, "
            + tr("cli.night", seed="KIWI")
            + ", 16s route eu n1: "
            + tr("records.came", ended=tr("records.stopped-at", stop="25s"), score=861, stars=0, count=0),
        )
        + "\n  "
        + tr(
            "records.by-today",
            came=tr("records.came", ended=tr("records.ended-stopped"), score=861, stars=3, count=0),
        )
        + "\n  "
        + tr("records.night-again", command="capgame play first-cut --seed KIWI")
        + "\n"
    )
    document = json.loads(output.out)
    assert (document["verified"], document["rules"], document["level"]["id"]) == (False, 4, "first-cut")
    assert (document["seed"], document["moves"]) == ("KIWI", ["16s route eu n1"])
    assert (document["outcome"], document["stars"], document["score"]) == ("pending", 0, 861)
    assert document["today"] == {"outcome": "pending", "stars": 3, "score": 861}
    assert document["command"] == "capgame play first-cut --seed KIWI"


@pytest.mark.slow
def test_replay_with_a_verdict_corrected_since_is_not_called_a_forgery(tmp_path: Path) -> None:
    """Rules 6 charged replicas as diverged whose next round of replication was yet to come."""
    path = tmp_path / "old.capreplay"
    path.write_text(REPLAYS[SLOW], encoding="ascii")
    assert run(["replay", str(path)]) == 3


@pytest.mark.slow
@pytest.mark.parametrize("samples", [REPLAYS, CODES], ids=["file", "code"])
@pytest.mark.parametrize("name", MENDED)
def test_run_that_differs_today_still_reports_its_recorded_result(
    name: str, samples: dict[str, str], tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    """Under rules 7 a chain's newcomer could starve, and a forced-out node that read its own copy was a split brain.
    Under rules 8 two repairs at once stopped each other's handoff."""
    path, recorded = tmp_path / "old", read_first_recording(REPLAYS[name], name)
    path.write_text(samples[name], encoding="ascii")
    assert run(["replay", str(path), "--json"]) == 3
    document = json.loads(capsys.readouterr().out)
    assert (document["rules"], document["seed"]) == (MENDED[name], recorded.choices.seed)
    assert name.startswith(document["level"]["id"])
    assert document["moves"] == list(recorded.choices.moves)
    assert (document["outcome"], str(document["score"])) == (recorded.claims["outcome"], recorded.claims["score"])
    assert document["today"]["outcome"] == "won"


@pytest.mark.slow
def test_loss_that_is_charged_differently_today_is_not_called_a_forgery(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    """Under rules 9 a deposed primary that booted counted as promoted. The code claims only the score, which stays."""
    path = tmp_path / "old.capreplay"
    path.write_text(REPLAYS[REBOOTED], encoding="ascii")
    assert run(["replay", str(path), "--json"]) == 3
    document = json.loads(capsys.readouterr().out)
    assert (document["rules"], document["outcome"], len(document["moves"])) == (9, "lost", 5)
    assert run(["replay", CODES[REBOOTED], "--json"]) == 0


@pytest.mark.slow
def test_hinted_writes_once_charged_as_lost_are_not_called_a_forgery(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    """Under rules 10 a write that only a hint held counted as lost. The code is of the whole shift, which stays."""
    path = tmp_path / "old.capreplay"
    path.write_text(REPLAYS[HINTED], encoding="ascii")
    assert run(["replay", str(path), "--json"]) == 3
    document = json.loads(capsys.readouterr().out)
    assert (document["rules"], document["score"], len(document["moves"])) == (10, 47, 2)
    assert document["today"]["score"] == 959
    assert run(["replay", CODES[HINTED], "--json"]) == 0


def test_unknown_edition_is_reported_with_the_recorded_result(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    """The level has changed, so it isn't a forgery."""
    path = tmp_path / "old.capreplay"
    path.write_text(REPLAYS["two-rooms-won"].replace("97e56a52fa892303", "0123456789abcdef"), encoding="ascii")
    assert run(["replay", str(path)]) == 3
    output = capsys.readouterr()
    assert output.out == ""
    assert quote("records.other-edition", level="two-rooms") in QuotableText(output.err)
    assert quote("records.came", ended=tr("records.ended-won"), score=868, stars=3) + " " in QuotableText(output.err)
    assert QuotableText(output.err).endswith(
        quote("records.night-again", command="capgame play two-rooms --seed MANGO") + " "
    )


@pytest.mark.slow
def test_no_released_level_or_puzzle_has_changed_without_its_edition_being_kept() -> None:
    lines = (Path(__file__).parent / "editions.txt").read_text(encoding="ascii").splitlines()
    assert len(lines) >= 39
    assert [line for line in lines if find_edition(*line.split()) is None] == []


@pytest.mark.slow
def test_every_earlier_edition_is_found_by_its_hash() -> None:
    files = [path for path in (shipped_folder() / EARLIER_EDITIONS_FOLDER).iterdir() if path.suffix == ".level"]
    assert len(files) >= 3
    for path in files:
        name, level_hash, _ = path.name.split(".")
        edition = find_edition(name, level_hash)
        assert edition is not None
        assert (edition.id, edition.hash, edition.shipped) == (name, level_hash, True)
        assert find_level(name).title == edition.title


@pytest.mark.parametrize("sample", RESULTS, ids=lambda path: path.stem)
@pytest.mark.slow
def test_result_json_keeps_every_released_key(sample: Path) -> None:
    recorded = json.loads(sample.read_text(encoding="utf-8"))
    recorded.pop("wall_s", None)
    edition = find_edition(recorded["level"]["id"], recorded["level"]["hash"])
    assert edition is not None
    moves = [f"{move['at_us']}us {move['text']}" for move in recorded["moves"]]
    found = as_json(run_level(edition, strategy=recorded["offer"], seed=recorded["seed"], moves=moves).result)
    assert not missing(recorded, found)
    judged = ("outcome", "stars", "score", "uptime", "truth", "counts", "digest", "history_digest")
    assert {key: found[key] for key in judged} == {key: recorded[key] for key in judged}


def test_released_preferences_daily_results_and_drafts_still_load() -> None:
    folder = Path(__file__).parent / "1dcd161" / "save"
    progress, options = Progress(folder), PlayerOptions()
    PreferenceStore(progress, options, {})
    assert (options.reduced_motion, options.map_fps, options.stop_at_pages) == (True, 30, False)
    assert options.keymap.to_player_key("r") == "f12"
    assert daily_best(progress, date(2026, 12, 5)) == DailyBest(stars=3, score=875, moves=1, tries=1)
    drafts = list(DraftStore(folder))
    assert [(number, stage.level.seed, len(stage.moves), stage.at) for number, stage in drafts] == [
        (2, "MOON", 1, 6_000_000),
        (1, "KIWI", 0, 4_000_000),
    ]


def test_released_share_text_still_has_its_claims_verified() -> None:
    text = (Path(__file__).parent / "ebd895e" / "shared.txt").read_text(encoding="utf-8")
    (shared,) = extract_recordings(text, "chat")
    assert str(verify(shared.replay).result.score) == shared.replay.claims["score"] == "1000"
    (lie,) = extract_recordings(text.replace(" 1000 of", " 999 of"), "chat")
    then, today = (quote("records.came", score=score) for score in (999, 1000))
    both = quote("records.own-account", replay="…" + then) + " " + quote("records.by-today", came=today)
    with pytest.raises(Unverified, match=both.pattern):
        verify(lie.replay)


def test_released_draft_still_knows_its_file(tmp_path: Path) -> None:
    kept = (Path(__file__).parent / "ebd895e" / "save" / "playground.json").read_text(encoding="utf-8")
    (tmp_path / "playground.json").write_text(
        kept.replace("/games/ann/", json.dumps(f"{tmp_path}{os.sep}")[1:-1]), encoding="utf-8"
    )
    ((number, stage),) = list(DraftStore(tmp_path))
    file = tmp_path / "mine.yaml"
    file.write_text(stage.text, encoding="utf-8", newline="\n")
    assert DraftStore(tmp_path, number).is_file_unchanged(file)


def test_released_export_still_imports_runs_and_drafts(tmp_path: Path) -> None:
    archive = Path(__file__).parent / "85a7d0d" / "save" / "archive.json"
    assert run(["save", "import", str(archive), "--saves", str(tmp_path)]) == 0
    assert Progress(tmp_path).played == 3
    assert [stage.level.seed for _, stage in list(DraftStore(tmp_path))] == ["MOON"]


@pytest.mark.slow
def test_released_best_run_can_still_be_replayed() -> None:
    campaign = Campaign(find_level("two-rooms"), Progress(Path(__file__).parent / "85a7d0d" / "save"))
    best = campaign.best_run
    assert best is not None
    edition, result = replay_best_run(best, campaign.level)
    assert result.score == best.score == 355
    assert edition.hash != campaign.level.hash  # the level has been shortened since


def test_released_hollow_stars_and_puzzle_progress_still_load() -> None:
    progress = Progress(Path(__file__).parent / "e10be76" / "save")
    assert [progress.hollow(level) for level in ("first-cut", "odd-one-out")] == [3, 0]
    assert puzzle_progress.puzzle_stars(progress) == {"one-answer": 3}
    best = restore_attempt(
        build_puzzle(find_level("one-answer")),
        puzzle_progress.puzzle_entry(progress, "one-answer")[puzzle_progress.BEST_SCRIPT_KEY],
    )
    assert run_attack(best.puzzle, best.script).violation is not None


@pytest.mark.slow
def missing(recorded: Any, found: Any, path: str = "result") -> list[str]:
    """Return the keys of `recorded` that `found` lacks."""
    if not isinstance(recorded, dict):
        return []
    gone = [f"{path}.{key}" for key in recorded if key not in found]
    return gone + [
        one for key in recorded if key in found for one in missing(recorded[key], found[key], f"{path}.{key}")
    ]


@pytest.mark.parametrize("samples", [REPLAYS, CODES], ids=["file", "code"])
@pytest.mark.slow
def test_a_split_brain_that_rules_11_missed_shows_both_results(samples, tmp_path, capsys):
    path = tmp_path / "old"
    path.write_text(samples[HIDDEN_SPLIT], encoding="ascii")
    assert run(["replay", str(path), "--json"]) == 3
    document = json.loads(capsys.readouterr().out)
    assert (document["rules"], document["stars"], document["today"]["outcome"]) == (11, 3, "lost")


@pytest.mark.parametrize("samples", [REPLAYS, CODES], ids=["file", "code"])
def test_reads_that_rules_12_charged_for_a_repeated_withdrawal_show_both_results(samples, tmp_path, capsys):
    path = tmp_path / "old"
    path.write_text(samples[REPEATED], encoding="ascii")
    assert run(["replay", str(path), "--json"]) == 3
    document = json.loads(capsys.readouterr().out)
    assert (document["rules"], document["score"], document["today"]["score"]) == (12, 0, 272)


@pytest.mark.slow
@pytest.mark.parametrize("name", REFUNDED)
@pytest.mark.parametrize("samples", [REPLAYS, CODES], ids=["file", "code"])
def test_refunds_that_rules_15_counted_as_traffic_show_both_results(name, samples, tmp_path, capsys):
    path = tmp_path / "old"
    path.write_text(samples[name], encoding="ascii")
    assert run(["replay", str(path), "--json"]) == 3
    document = json.loads(capsys.readouterr().out)
    assert (document["score"], document["today"]["score"], document["today"]["stars"]) == (*REFUNDED[name], 3)


@pytest.mark.slow
@pytest.mark.parametrize("samples", [REPLAYS, CODES], ids=["file", "code"])
def test_a_loss_that_a_fence_hid_under_rules_16_shows_both_results(samples, tmp_path, capsys):
    path = tmp_path / "old"
    path.write_text(samples[LATE_FENCE], encoding="ascii")
    assert run(["replay", str(path), "--json"]) == 3
    document = json.loads(capsys.readouterr().out)
    assert (document["score"], document["today"]["score"]) == (745, 3)


@pytest.mark.slow
@pytest.mark.parametrize("samples", [REPLAYS, CODES], ids=["file", "code"])
def test_reads_that_rules_17_waived_without_limit_show_both_results(samples, tmp_path, capsys):
    path = tmp_path / "old"
    path.write_text(samples[WAIVED], encoding="ascii")
    assert run(["replay", str(path), "--json"]) == 3
    document = json.loads(capsys.readouterr().out)
    assert (document["score"], document["today"]["score"]) == (42, 1)


@pytest.mark.slow
@pytest.mark.parametrize("samples", [REPLAYS, CODES], ids=["file", "code"])
def test_a_split_brain_that_rules_18_priced_by_side_shows_both_results(samples, tmp_path, capsys):
    path = tmp_path / "old"
    path.write_text(samples[SECOND_PROMOTION], encoding="ascii")
    assert run(["replay", str(path), "--json"]) == 3
    document = json.loads(capsys.readouterr().out)
    assert (document["score"], document["today"]["score"]) == (848, 835)


@pytest.mark.slow
@pytest.mark.parametrize("samples", [REPLAYS, CODES], ids=["file", "code"])
def test_two_holders_of_a_lock_that_rules_19_let_pass_show_both_results(samples, tmp_path, capsys):
    path = tmp_path / "old"
    path.write_text(samples[TWO_HOLDERS], encoding="ascii")
    assert run(["replay", str(path), "--json"]) == 3
    document = json.loads(capsys.readouterr().out)
    assert (document["score"], document["today"]["outcome"]) == (988, "lost")


@pytest.mark.slow
@pytest.mark.parametrize("name", CORRECTED_BY_RULES_21)
def test_a_run_that_rules_21_judge_otherwise_shows_both_results_and_has_its_digest(name, tmp_path, capsys):
    path = tmp_path / "old"
    path.write_text(REPLAYS[name], encoding="ascii")
    assert run(["replay", str(path), "--json"]) == 3
    document = json.loads(capsys.readouterr().out)
    recorded_score, score = CORRECTED_BY_RULES_21[name]
    assert (document["score"], document["today"]["score"]) == (recorded_score, score)
    assert run(["replay", CODES[name]]) == (0 if score == recorded_score else 3)  # a code claims no counts

    replay = read_first_recording(REPLAYS[name], name)
    with pytest.raises(Unverified) as raised:
        verify(replay)
    assert raised.value.today.digest == replay.claims["digest"]


def test_released_distinction_still_loads():
    (distinction,) = Progress(Path(__file__).parent / "e95e5167" / "save").distinctions("two-box-offices")
    assert (distinction.night, distinction.score, distinction.lead) == ("PLAY", 844, 0)


def test_released_rival_of_a_week_still_loads():
    (night,) = load_rival(Progress(Path(__file__).parent / "e95e5167" / "save"), "KIWI").nights
    assert (night.score, night.cost[:2]) == (412, (31, 7))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("commit", "expected"),
    [
        ("b57e081e", [("n3", "write", True), ("n1", "write", True), ("n3", "read", False)]),
        ("854b686b", [("n1", "write", False), ("n1", "read", True), ("n3", "write", True), ("n3", "read", False)]),
        ("52aa69a7", [("n3", "write", False), ("n1", "read", True), ("n3", "read", True)]),
        ("80af6014", [("n3", "write", True), ("n1", "write", True), ("n3", "read", False)]),
    ],
)
def test_released_experiment_gives_the_same_answers_as_a_draft_a_file_and_a_code(commit, expected):
    folder = Path(__file__).parent / commit
    shared = decode_playground((folder / "playground.txt").read_text("ascii").split()[-1])
    for level in (
        dict(DraftStore(folder / "save"))[1].level,
        load_file(folder / "save" / "my-shift.yaml"),
        shared.level,
    ):
        answers = [(op.asked, op.f, op.in_time) for op in run_level(level).service.judge.offered]
        assert answers == expected


def test_released_save_keeps_a_best_run_for_each_text_of_a_level():
    folder = Path(__file__).parent / "52aa69a7" / "save"
    edited = load_file(folder / "inn.yaml")
    original = load_text(edited.source.replace("for: 6s", "for: 2s"))
    assert Campaign(original, Progress(folder)).best_run.score == 959
    assert Campaign(edited, Progress(folder)).best_run.score == 814


def test_released_pin_keeps_its_strict_quorum():
    (pin,) = dict(DraftStore(Path(__file__).parent / "b57e081e" / "save"))[2].pins
    assert (pin.strategy, pin.presets) == ("quorum", {"sloppy": "off", "r": "1"})


@pytest.mark.slow
@pytest.mark.parametrize(
    ("commit", "level", "score", "moves"),
    [
        ("b57e081e", "rain-or-shine", 925, ["1s transfer n3", "31s transfer n1"]),
        ("854b686b", "overbooked", 857, ["21s freeze n3"]),
        ("52aa69a7", "first-cut", 757, ["18s route eu n1"]),
    ],
)
def test_released_save_keeps_a_planned_run(commit, level, score, moves):
    campaign = Campaign(find_level(level), Progress(Path(__file__).parent / commit / "save"))
    _, result = replay_best_run(campaign.best_run, campaign.level)
    assert (result.score, list(result.script)) == (score, moves)


def test_released_save_keeps_the_placement_of_its_best_run():
    campaign = Campaign(find_level("moving-day"), Progress(Path(__file__).parent / "80af6014" / "save"))
    _, result = replay_best_run(campaign.best_run, campaign.level)
    assert (result.score, result.knobs["place"]) == (720, "west:1 mid:0 east:2")


@pytest.mark.slow
def test_released_save_keeps_a_drills_designs_and_their_runbooks():
    drill = find_level("launch-day")
    progress = Progress(Path(__file__).parent / "9c019404" / "save")
    designs = progress.designs("launch-day")
    assert [(dict(design.knobs)["place"], len(design.runbook), design.stars) for design in designs] == [
        ("asia:0 west:0 east:5 eu:0", 0, 0),
        ("asia:1 west:0 east:4 eu:0", 5, 3),
        ("asia:1 west:1 east:3 eu:0", 5, 0),
    ]
    _, result = replay_best_run(Campaign(drill, progress).best_run, drill)
    assert (result.score, len(result.scenarios)) == (791, 7)
    assert list(result.runbook) == [move.written for move in designs[1].runbook]
