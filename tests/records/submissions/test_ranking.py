"""`capgame rank`: every run is replayed, and ranked by its verified result."""

from __future__ import annotations

import csv
import json
import sys
from concurrent.futures import Future
from dataclasses import replace
from pathlib import Path
from typing import Any

import pytest

from capgame.cli.app import run
from capgame.cli.recordings import load_recordings
from capgame.errors import BadInput
from capgame.game.headless import run_level
from capgame.game.results.schema import RunResult
from capgame.game.runs import ScoredRun
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.levels.loader import load_text
from capgame.records.replay_file import format_replay
from capgame.records.share_code import encode_run
from capgame.records.share_text import format_share_text
from capgame.records.submissions import ranking
from capgame.records.submissions.extraction import extract_recordings
from capgame.records.submissions.ranking import JudgedRecording, judge_recording, judge_recordings, rank_recordings
from capgame.records.submissions.recording import Recording
from capgame.render.report.spreadsheet import ranking_row
from capgame.runtime.pools.base import InlinePool, WorkerLost
from capgame.values.seed import seed_from_name
from tests.support.quotes import QuotableText, quote
from tests.support.results import make_result
from tests.support.run_cache import replayed_once  # noqa: F401 - a fixture

pytestmark = pytest.mark.usefixtures("replayed_once")

FIRST = find_level("first-cut")


def short(*moves: str, seed: str = "", us: int = 1_200_000) -> RunResult:
    return run_level(FIRST, moves=moves, seed=seed, until_us=us).result


@pytest.fixture(scope="module")
def evening(tmp_path_factory: pytest.TempPathFactory) -> Path:
    """A folder with a chat, a form's table, replays and unrelated files."""
    folder = tmp_path_factory.mktemp("evening")
    moved, calm = short("1s route eu n1"), short(seed="LEMON")
    lie = replace(calm, score=31)
    chat = [
        f"[21:03] Ann: {format_share_text(ScoredRun(FIRST, moved))}",
        f"[21:04] Ben: nice!\nmine is {encode_run(ScoredRun(FIRST, calm))}",
        f"[21:05] Cem: {encode_run(ScoredRun(FIRST, moved))}",
        f"[21:07] Dan: {encode_run(ScoredRun(FIRST, lie))}\n",
    ]
    (folder / "chat.txt").write_text("\n".join(chat), encoding="utf-8")
    (folder / "form.csv").write_text(
        f'"=cmd()",{encode_run(ScoredRun(FIRST, short("1s route eu n1", seed="MANGO")))}\n'
    )
    (folder / "eve.capreplay").write_text(format_replay(ScoredRun(FIRST, calm)))
    (folder / "notes.md").write_text("Bring pizza.")
    (folder / "picture.png").write_bytes(b"\x89PNG\0\xff")
    return folder


def test_ranking_handles_ties_duplicates_and_forgeries(
    evening: Path, tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    """Ties share a rank, duplicates are noted, and a forgery comes last and sets exit code 1."""
    table, page = tmp_path / "o.csv", tmp_path / "o.html"
    assert run(["rank", str(evening), "--csv", str(table), "--html", str(page), "--json", "--jobs", "1"]) == 1
    runs = json.loads(capsys.readouterr().out)["runs"]
    other_night = tr("records.seed-differs", seed="KIWI")
    assert [(one["rank"], one["who"], one["note"]) for one in runs[:-1]] == [
        (1, "Ann", ""),
        (1, "Ben", other_night),
        (1, "Cem", tr("records.same-run", other="Ann")),
        (1, "eve", f"{other_night}, {tr('records.same-run', other='Ben')}"),
        (1, "=cmd()", f"{other_night}, {tr('records.same-moves', other='Ann')}"),
    ]
    assert runs[-1]["who"] == "Dan"
    assert quote("records.not-verified") + "; " + quote(
        "records.claim-differs", key="score", claimed=31
    ) in QuotableText(runs[-1]["note"])
    rows = list(csv.DictReader(table.read_text(encoding="utf-8").splitlines()))
    assert [row["who"] for row in rows][4:] == ["'=cmd()", "Dan"]
    assert quote("pages.rank-verified", good=5, count=6) in QuotableText(page.read_text(encoding="utf-8"))


def test_ranking_checks_the_history_digest_but_not_the_trace_digest() -> None:
    """Skipping the trace is faster, and the rank doesn't depend on it."""
    claimed = replace(short(), digest="0" * 16, digests=("0" * 16,))
    assert judge_recording(extract_recordings(format_replay(ScoredRun(FIRST, claimed)), "a")[0]).result
    refused = judge_recording(
        extract_recordings(format_replay(ScoredRun(FIRST, replace(claimed, history_digest="0" * 16))), "b")[0]
    )
    assert quote("records.claim-differs", key="history_digest", claimed="0000000000000000") in QuotableText(refused.why)


def test_excel_csv_in_a_windows_encoding_keeps_its_names(tmp_path: Path) -> None:
    table = tmp_path / "form.csv"
    table.write_bytes(f"Zoë;{encode_run(ScoredRun(FIRST, short()))}\r\n".encode("cp1252"))
    for meant in (table, tmp_path):
        assert [(one.sender, one.replay.level) for one in load_recordings([str(meant)])] == [("Zoë", "first-cut")]


def test_xlsx_is_rejected_with_advice_to_export_csv(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    monkeypatch.chdir(tmp_path)  # a longer path would be told shortened
    Path("class.xlsx").write_bytes(b"PK\x03\x04\x14\x00\x00\x00\x08\x00\xc3\xa9\x81\xff")
    assert run(["rank", "class.xlsx"]) == 2
    assert (
        capsys.readouterr().err
        == "rank: "
        + tr("errors.is-not", value="'class.xlsx'", expected=tr("cli.text"))
        + " — "
        + tr("cli.csv-advice")
        + "\n"
    )


def test_runs_are_ranked_by_score_then_by_fewer_moves() -> None:
    """Stopped runs come last."""

    def judged(name: str, score: int, moves: int, outcome: str = "won") -> JudgedRecording:
        made_moves = [{"text": f"{name} {number}"} for number in range(moves)]
        return JudgedRecording(
            Recording(name, BadInput()), make_result(outcome=outcome, score=score, moves=made_moves, digest=name)
        )

    places = rank_recordings(
        [
            judged("a", 700, 1),
            judged("b", 900, 3),
            judged("c", 900, 2),
            judged("d", 900, 3),
            judged("e", 1000, 0, "pending"),
        ]
    )
    assert [(place.rank, place.judged.recording.who) for place in places] == [
        (1, "c"),
        (2, "b"),
        (2, "d"),
        (4, "a"),
        (5, "e"),
    ]


def test_seed_derived_from_a_name_is_attributed_to_that_player() -> None:
    def judged(sender: str, file: str, seed: str) -> JudgedRecording:
        return JudgedRecording(Recording(file, BadInput(), sender), make_result(seed=seed))

    bens = seed_from_name("Ben")
    places = rank_recordings(
        [judged("Ann", "chat.txt", bens), judged("", "runs/ben.capreplay", bens.lower()), judged("…", "x", "KIWI")]
    )
    assert [place.night_of for place in places] == ["ben", "ben", ""]
    assert [ranking_row(place)[13] for place in places] == ["ben", "ben", ""]
    forms = ["2026-12-20 21:03,Ada Lovelace,4b", "[21:04] Ben", "20.12.26, 21:05 - Jean-Luc"]
    nights = [seed_from_name(name) for name in ("ada lovelace", "ben", "jean-luc")]
    places = rank_recordings([judged(sender, "form.csv", night) for sender, night in zip(forms, nights, strict=True)])
    assert [place.night_of for place in places] == ["Ada Lovelace", "Ben", "Jean-Luc"]


def test_names_are_escaped_in_html_and_on_the_terminal(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    chat, page = tmp_path / "chat.txt", tmp_path / "o.html"
    chat.write_text(
        f"<script>alert(1)</script>\x1b[31m: {encode_run(ScoredRun(FIRST, short(us=20_000)))}", encoding="utf-8"
    )
    assert run(["rank", str(chat), "--html", str(page)]) == 0
    assert "<script>" not in page.read_text()
    output = capsys.readouterr()
    assert "\x1b" not in output.out + output.err


def test_undecidable_run_exits_3_and_no_runs_exits_2(tmp_path: Path, capsys: pytest.CaptureFixture[str]) -> None:
    (tmp_path / "a.txt").write_text("cap9:00")
    assert run(["rank", str(tmp_path)]) == 3
    assert quote("cli.refused") in QuotableText(capsys.readouterr().out)
    (tmp_path / "a.txt").write_text("nothing")
    assert run(["rank", str(tmp_path)]) == 2


def test_custom_level_with_a_shipped_id_is_ranked_separately(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:  # fmt: skip
    own = load_text(FIRST.source.replace("deadline: 400ms", "deadline: 900ms"))
    easy = run_level(own, until_us=20_000).result
    (tmp_path / "a.txt").write_text(
        f"{encode_run(ScoredRun(own, easy))} {encode_run(ScoredRun(FIRST, short(us=20_000)))}"
    )
    assert run(["rank", str(tmp_path), "--json", "--jobs", "1"]) == 0
    levels = [one["level"] for one in json.loads(capsys.readouterr().out)["runs"]]
    assert levels == ["first-cut", tr("records.their-own", id="first-cut", hash=own.hash[:4])]


@pytest.mark.slow
def test_run_of_an_earlier_edition_is_labelled() -> None:
    sample = Path(__file__).parents[2] / "released/bfe882b/two-rooms-won.capreplay"
    (recording,) = extract_recordings(sample.read_text(encoding="ascii"), "old")
    assert judge_recording(recording).level == tr("records.earlier", id="two-rooms", hash="97e5")


def test_oversized_level_is_skipped_as_undecided(
    tmp_path: Path, capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:  # fmt: skip
    (tmp_path / "a.txt").write_text(encode_run(ScoredRun(FIRST, short(us=20_000))))
    monkeypatch.setattr(ranking, "JUDGED_EVENTS_MAX", 1_000)
    monkeypatch.setattr(ranking, "verify", lambda _: pytest.fail("it is played"))
    assert run(["rank", str(tmp_path)]) == 3
    assert quote("records.too-long", level="first-cut") in QuotableText(capsys.readouterr().out)


@pytest.mark.skipif(sys.platform == "win32", reason="needs SIGALRM")
def test_verification_times_out_and_later_runs_are_still_judged(monkeypatch: pytest.MonkeyPatch) -> None:
    (long,) = extract_recordings(encode_run(ScoredRun(FIRST, short(us=6_000_000))), "Ann")
    monkeypatch.setattr(ranking, "JUDGE_TIMEOUT_S", 0.02)
    late = judge_recording(long)
    assert (late.result, late.exit_code) == (None, 3)
    assert QuotableText(late.why).startswith(
        "Ann: " + quote("records.not-judged", why=quote("records.too-long", level="first-cut"))
    )
    monkeypatch.setattr(ranking, "JUDGE_TIMEOUT_S", 60.0)
    assert judge_recording(extract_recordings(encode_run(ScoredRun(FIRST, short(us=20_000))), "Ben")[0]).result


@pytest.mark.skipif(not Path("/dev/full").exists(), reason="it needs a device that is always full")
def test_ranking_is_printed_even_if_the_csv_cannot_be_written(capsys: pytest.CaptureFixture[str]) -> None:
    code = encode_run(ScoredRun(FIRST, short(us=20_000)))
    assert run(["rank", code, "--csv", "/dev/full"]) == 2
    assert "first-cut" in capsys.readouterr().out


def test_a_ranking_page_has_a_translated_title_and_can_be_replaced_in_any_language(tmp_path: Path) -> None:
    page = tmp_path / "o.html"
    rank = ["rank", encode_run(ScoredRun(FIRST, short(us=20_000))), "--jobs", "1", "--html", str(page)]
    assert run([*rank, "--lang", "zh"]) == 0
    assert not page.read_text("utf-8").partition("<title>")[2].partition(" · ")[0].isascii()
    assert run(rank) == 0


def test_output_overwrites_only_an_earlier_ranking_unless_replace_is_given(
    tmp_path: Path, capsys: pytest.CaptureFixture[str]
) -> None:
    """A ranking that a spreadsheet has saved again counts as one."""
    table, page, code = tmp_path / "o.csv", tmp_path / "o.html", encode_run(ScoredRun(FIRST, short(us=20_000)))
    rank = ["rank", code, "--jobs", "1", "--csv", str(table), "--html", str(page)]
    assert run(rank) == 0
    table.write_text(table.read_text("utf-8").replace(",", ";"), "utf-16")
    assert run(rank) == 0
    assert table.read_text("utf-8").startswith("rank,who")
    for file in (table, page):
        file.write_text("my notes")
        capsys.readouterr()
        assert run(rank) == 2
        assert capsys.readouterr().out == ""
        assert file.read_text() == "my notes"
        assert run([*rank, "--replace"]) == 0


class Fragile(InlinePool):
    """A pool whose workers die on one recording."""

    def submit(self, task: Any) -> Any:
        (recording,) = task.args
        if recording.name != "bomb":
            return super().submit(task)
        lost: Future[Any] = Future()
        lost.set_exception(WorkerLost())
        return lost


def test_dead_worker_loses_only_its_own_run(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(ranking, "judge_recording", lambda recording: JudgedRecording(recording, make_result()))
    names = ["a", "b", "bomb", "c", "d"]
    judged = list(judge_recordings([Recording(name, BadInput()) for name in names], Fragile()))
    assert [one.recording.name for one in judged] == names
    assert [one.recording.name for one in judged if not one.result] == ["bomb"]
    assert quote("pool.killed") in QuotableText(judged[2].why)


def test_ctrl_c_ranks_the_finished_runs(
    evening: Path, capsys: pytest.CaptureFixture[str], monkeypatch: pytest.MonkeyPatch
) -> None:  # fmt: skip
    done: list[Recording] = []

    def judge(recording: Recording) -> JudgedRecording:
        if done:
            raise KeyboardInterrupt
        done.append(recording)
        return JudgedRecording(recording, make_result(score=700))

    monkeypatch.setattr(ranking, "judge_recording", judge)
    assert run(["rank", str(evening), "--jobs", "1"]) == 130
    output = capsys.readouterr()
    assert "700" in output.out
    assert output.err.splitlines()[-1] == tr("cli.rank-interrupted", done=1, count=6)
