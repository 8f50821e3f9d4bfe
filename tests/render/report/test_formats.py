"""A run as a social card, a Markdown report and an asciicast."""

from __future__ import annotations

import json
import re
from dataclasses import replace
from html import unescape
from pathlib import Path
from xml.etree import ElementTree

import pytest

from capgame.cli.recordings import load_one_recording, load_recordings
from capgame.game.headless import run_level
from capgame.game.results.schema import MoveResult
from capgame.game.runs import ScoredRun
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.levels.loader import load_file
from capgame.records.replay_file import format_replay, parse_replay
from capgame.records.share_code import decode_run
from capgame.render.report import overview
from capgame.render.report.asciicast import asciicast
from capgame.render.report.capture import CapturedRun, FrameRecorder
from capgame.render.report.card import social_card
from capgame.render.report.markdown import escape_markdown, markdown_report
from capgame.render.report.playback_page import playback_page
from capgame.render.report.text import text_report
from capgame.render.shift.screen import draw_shift
from capgame.render.state import RenderState
from capgame.runtime import shell
from capgame.sim.moves import MoveStatus
from capgame.views.account.items import describe_theorem
from tests.render.report.taken import EVIL, shot
from tests.support.command import capgame
from tests.support.run_cache import replayed_once  # noqa: F401 - a fixture

pytestmark = pytest.mark.usefixtures("replayed_once")

SIZE = (100, 30)
SENT = re.compile("\x1b\\[(?:([0-9]+);([0-9]+)H|[?0-9;]*[a-zA-Z])")


@pytest.mark.slow
def test_card_is_valid_svg_without_external_references() -> None:
    picture = social_card(shot())
    words = "".join(element.text or "" for element in ElementTree.fromstring(picture).iter())
    assert str(shot().result.score) in words
    assert "href" not in picture
    assert "<img" not in picture


def test_card_has_the_timeline_with_a_row_for_each_region() -> None:
    (timeline,) = ElementTree.fromstring(social_card(shot())).findall(".//{*}svg")
    row_of = {text.text: int(text.attrib["y"]) for text in timeline.findall("{*}text")}
    assert row_of["US"] < row_of["EUcutoff"] < row_of["EU"]


@pytest.mark.slow
def test_markdown_report_escapes_untrusted_text() -> None:
    """Code blocks are exempt, and every table row keeps its number of cells."""
    prose = markdown_report(shot()).partition("```")[0]
    assert EVIL not in prose
    assert not re.search(r"(?<!\\)<(?!/?(?:details|summary)\b)", prose)
    tables = [line for line in prose.splitlines() if line.startswith("|")]
    assert {len(re.findall(r"(?<!\\)\|", line)) for line in tables} == {3, 6}


@pytest.mark.parametrize(
    ("text", "escaped"),
    [("2008. A cable", "2008\\. A cable"), ("- a", "\\- a"), ("---", "\\---"), ("2.5 s", "2.5 s"), ("-5 s", "-5 s")],
)
def test_a_paragraph_does_not_become_a_list_or_a_rule(text: str, escaped: str) -> None:
    assert escape_markdown(text) == escaped


def test_refused_move_is_in_the_timeline_with_its_reason() -> None:
    refused = MoveResult(4_000_000, "promote n2", MoveStatus.REFUSED, "n2 leads already")
    run = shot().run
    captured = CapturedRun(replace(run, result=replace(run.result, moves=(refused,))), shot().views)
    vars(captured)["summary"] = shot().summary
    assert "| 0:04.0 | " + tr(
        "pages.move-refused", text="promote n2", why="n2 leads already"
    ) + " |" in markdown_report(captured)


def test_report_shows_the_first_anomaly_of_an_item() -> None:
    first, *_, last = shot().result.anomalies
    assert first.kind == last.kind
    markdown = markdown_report(shot())
    assert f"First case: A customer in EU saw an old version of k7 ({first.nodes[0]})." in markdown


def test_report_command_embeds_a_custom_level() -> None:
    command, *_ = shot().commands
    assert decode_run(command).level_hash == shot().level.hash


def test_rerun_command_omits_a_move_that_was_refused_at_once() -> None:
    """The console isn't open yet, so the run is the same without the move."""
    level = find_level("first-cut")
    camera = FrameRecorder(level)
    early = run_level(
        level, moves=["1ms route eu n1"], until_us=20_000, hooks=camera.hooks, begun=camera.on_session_start
    ).result
    seen = camera.finish(early)
    assert (
        seen.commands[0]
        == text_report(seen.run, shot().summary).splitlines()[-1]
        == "capgame run first-cut --until 20ms"
    )
    assert run_level(level, until_us=20_000).result.digest == early.digest
    captured = CapturedRun(shot().run, shot().views)
    vars(captured)["code"] = ""
    assert captured.commands == []  # the reader has no file of a custom level


def test_recorder_captures_every_product() -> None:
    level = load_file(Path(__file__).parents[2] / "levels" / "two-products.yaml")
    camera = FrameRecorder(level)
    result = run_level(level, until_us=20_000, hooks=camera.hooks, begun=camera.on_session_start).result
    assert [frames[0].product for frames in camera.finish(result).views] == ["prices", "bank"]


@pytest.mark.slow
def test_reports_beside_a_replay_are_not_counted_as_recordings(tmp_path: Path) -> None:
    """They count only if the folder has no replay."""
    (tmp_path / "best.html").write_text(playback_page(shot()), "utf-8")
    (tmp_path / "best.md").write_text(markdown_report(shot()), "utf-8")
    assert len(load_recordings([str(tmp_path)])) == 2
    assert load_one_recording(str(tmp_path), "try").name == str(tmp_path / "best.html")
    (tmp_path / "best.capreplay").write_text(format_replay(ScoredRun(shot().level, shot().result)))
    assert [one.name for one in load_recordings([str(tmp_path)])] == [str(tmp_path / "best.capreplay")]


@pytest.mark.slow
def test_asciicast_deltas_add_up_to_the_last_frame() -> None:
    head, *events = map(json.loads, asciicast(shot(), SIZE).splitlines())
    assert (head["version"], head["width"], head["height"]) == (2, *SIZE)
    assert [at for at, *_ in events] == sorted(at for at, *_ in events)
    cells = [[" "] * SIZE[0] for _ in range(SIZE[1])]
    for sent in (text for _, _, text in events if "\r\n" not in text):
        x = y = place = 0
        for found in SENT.finditer(f"{sent}\x1b[0m"):
            for letter in sent[place : found.start()]:
                cells[y][x], x = letter, x + 1
            place = found.end()
            if found[1]:
                y, x = int(found[1]) - 1, int(found[2]) - 1
    assert "idle_time_limit" not in head
    assert events[-1][0] - events[-2][0] >= 20  # to read the debrief
    last = shot().views[0][-1]
    drawn = draw_shift(SIZE, last, RenderState(reduced_motion=True)).text().splitlines()
    top = drawn[0].rstrip()
    assert "".join(cells[0]).rstrip() == top
    assert "".join(cells[-1]).strip() == "capgame"


@pytest.mark.parametrize("report", [markdown_report, playback_page])
def test_report_explains_the_run_before_saying_how_to_play_it(report, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(overview, "find_homepage", lambda: "https://example.org/game")
    captured = CapturedRun(shot().run, shot().views)
    debrief = replace(captured.level.debrief, aha="Old leaders lie.", sources=("First 2001", f"Second {EVIL}"))
    vars(captured).update(scored=ScoredRun(replace(captured.level, debrief=debrief), captured.result))
    vars(captured).update(summary=shot().summary, trade_off=shot().trade_off)
    text = report(captured, "my run.txt")
    assert EVIL not in text
    theorem = describe_theorem(captured.items)
    assert theorem
    in_order = [
        tr("overview.own-level"), tr("overview.asked"), tr("overview.chosen"), "promote n4", tr("overview.outcome"),
        captured.items[0].text, theorem, tr("overview.chart"), tr("overview.this-run"),
        "Old leaders lie.", "First 2001", "Second",
        tr("overview.play"), f"capgame try {shell.quote('my run.txt')}", "https://example.org/game", "<details>",
        captured.code, "</details>",
    ]  # fmt: skip
    rest = unescape(text)
    for part in in_order:
        _, found, rest = rest.partition(part)
        assert found, part
    assert text.count(captured.code) == 1  # so that `capgame try` finds one run in it


@pytest.mark.slow
def test_code_is_saved_as_an_equivalent_replay_file(tmp_path: Path) -> None:
    path = tmp_path / "theirs.capreplay"
    assert capgame("replay", shot().code, shot().code, "--save", str(path)).returncode == 2
    assert not path.exists()
    assert capgame("replay", shot().code, "--save", str(path)).returncode == 0
    assert parse_replay(path.read_text(), "theirs").digests == shot().result.digests


@pytest.mark.slow
def test_asciicast_shows_the_whole_report_and_restores_the_cursor() -> None:
    _, *events = map(json.loads, asciicast(shot(), (80, 24)).splitlines())
    pages = [text.partition("\x1b[H")[2].split("\r\n") for _, _, text in events if "\x1b[H" in text]
    assert max(map(len, pages)) < 24
    assert {line for page in pages for line in page} == {*text_report(shot().run, shot().summary).splitlines()[:-1]}
    assert "\x1b[?25h" in events[-1][2]


@pytest.mark.slow
def test_a_better_play_is_named_only_inside_the_spoilers() -> None:
    captured = shot()
    advice = "Better on this night: a secret."
    other = CapturedRun(captured.run, captured.views)
    vars(other).update(summary=replace(captured.summary, advice=advice), trade_off=captured.trade_off)
    report = markdown_report(other)
    assert report.index("<details") < report.index(advice) < report.index("</details>")
    assert advice not in other.text
