"""An invalid level is rejected with all its errors, each with a position and advice.

`tests/golden/level-errors.txt` holds the edits (lines with `-` become lines with `+`) and the expected errors.
"""

from __future__ import annotations

from pathlib import Path

import pytest

from capgame.errors import BadInput
from capgame.levels.loader import load_bytes, load_text
from tests.support.golden import FOOTER, check_golden_with_messages
from tests.support.quotes import QuotableText, is_not, quote

HARBOUR = (Path(__file__).parent / "harbour.yaml").read_text(encoding="utf-8")
GOLDEN = Path(__file__).parent.parent / "golden" / "level-errors.txt"


def complaint_of(text: str) -> str:
    with pytest.raises(BadInput) as refused:
        load_text(text, "harbour.yaml")
    return QuotableText(refused.value)


def complaints() -> str:
    """Return the golden file's text: each edit, a rule, and the error that the edit causes now."""
    errors = []
    for case in GOLDEN.read_text(encoding="utf-8").partition(FOOTER)[0].split("\n\n"):
        change = case.partition("----\n")[0]
        was, now = ("\n".join(line[2:] for line in change.splitlines() if line[:2] == sign) for sign in ("- ", "+ "))
        assert was in HARBOUR, was
        sabotaged = HARBOUR.replace(was if now else f"{was}\n", now, 1)  # a line that goes, goes with its end
        errors.append(f"{change}----\n{complaint_of(sabotaged)}")
    return "\n\n".join(errors) + "\n"


@pytest.mark.slow
def test_level_errors_match_the_golden_file() -> None:
    check_golden_with_messages(GOLDEN, complaints)


def test_all_errors_are_reported_at_once_in_file_order() -> None:
    wrong = HARBOUR.replace("act: 1", "act: one").replace("n3 | n1 n2", "n9 | n8")
    wrong = (
        wrong.replace("uptime: 93%", "uptime: 93")
        .replace("route eu n1", "rout eu n1")
        .replace("us~eu: 80ms", "us~eu: 80")
    )
    places = [line.split(": ")[1] for line in complaint_of(wrong).splitlines()]
    assert places == [
        "act",
        "cluster.rtt.us~eu",
        "faults[0].cut",
        "faults[0].cut",
        "score.uptime",
        "plays[1].moves[0]",
    ]


@pytest.mark.parametrize(
    ("was", "now"),
    [
        ("[route, tune]", "[rout, tune]"),
        ("[route, tune]", "route"),
        (", allow: [route, tune]", ""),
        ("knobs: [reads]", "knobs: [raeds]"),
        ("knobs: [election-timeout]", "knobs: [election-timout]"),
    ],
    ids=["a misspelt verb", "no list", "no verbs", "a misspelt knob of moves", "a misspelt knob of the plan"],
)
def test_one_mistake_gives_one_error(was: str, now: str) -> None:
    """The plays and the lesson that use the invalid list aren't reported too."""
    complaint = complaint_of(HARBOUR.replace(was, now))
    assert len(complaint.splitlines()) == 1, complaint


def test_knob_out_of_range_error_gives_the_range() -> None:
    complaint = complaint_of(HARBOUR.replace("pre-vote: on", "election-timeout: 1h"))
    assert complaint.startswith(
        "harbour.yaml:12:40: strategies.raft.election-timeout: " + is_not("1h", "strategies.takes-time")
    )


def test_invalid_knob_value_is_reported_before_the_knob_being_outside_the_plan() -> None:
    complaint = complaint_of(HARBOUR.replace("{election-timeout: 2s}", "{reads: never}"))
    assert complaint.startswith(
        "harbour.yaml:36:20: plays[1].knobs.reads: " + is_not("never", "strategies.takes-choice")
    )


def test_play_may_name_a_strategy_as_its_offer() -> None:
    level = load_text(HARBOUR.replace("strategy: plain", "strategy: raft"))
    assert level.plays[1].strategy == "raft"


def test_control_characters_are_escaped_in_level_errors() -> None:
    complaint = complaint_of(HARBOUR.replace("seed: oil", 'seed: "\\e[31m\\u202eoil"'))
    assert complaint.startswith("harbour.yaml:17:7: seed: " + is_not("?[31m?oil", "values.seed-length"))


@pytest.mark.sampled
@pytest.mark.parametrize(
    ("data", "complaint"),
    [
        (b"", "x.yaml:1:1: file: " + quote("errors.is-not-at-all", expected=quote("loader.empty"))),
        (b"# nothing\n", "x.yaml:1:1: file: " + quote("errors.is-not-at-all", expected=quote("loader.empty"))),
        (b"- a\n", "x.yaml:1:1: file: " + quote("errors.is-not-at-all", expected=quote("loader.no-mapping"))),
        (b"a: \0", "x.yaml:1:4: character: " + is_not("U+0000", "loader.a-character")),
        (b"a: b\nc: \xff\xfe", "x.yaml:2:4: text: " + quote("errors.is-not", value="'byte 0xff'", expected="UTF-8")),
        (b"a: b\n---\nc: d\n", "x.yaml:2:1: document: " + is_not("---", "loader.only-document")),
        (
            b"a: " + b"[" * 5000,
            "x.yaml:1:2001: line: "
            + quote("errors.is-not-at-all", expected=quote("loader.a-short-line", line_max=2000)),
        ),
        (
            b"a: " + b"[" * 1000,
            "x.yaml:1:20: nesting: " + quote("errors.is-not-at-all", expected=quote("loader.depth", depth_max=16)),
        ),
        (b"a: [*b]\n", "x.yaml:1:5: alias: " + is_not("*b", "spelling.known-anchor")),
        (b"? [a]\n: b\n", "x.yaml:1:3: key: " + quote("errors.is-not-at-all", expected=quote("loader.key-word"))),
        (b'a: "\\UFFFFFFFF"\n', "x.yaml:1:1: file: " + quote("errors.is-not-at-all", expected="YAML…")),
        (
            b"a: 1\n" * 2_000_000,
            "x.yaml:1:1: file: "
            + quote("errors.is-not-at-all", expected=quote("records.within-bytes", bytes_max=1000000)),
        ),
    ],
)
def test_malformed_yaml_is_rejected_with_a_clear_error(data: bytes, complaint: str) -> None:
    with pytest.raises(BadInput) as refused:
        load_bytes(data, "x.yaml")
    assert QuotableText(refused.value).startswith(complaint)


def test_very_long_number_is_reported_as_text() -> None:
    assert "'999999" in complaint_of(HARBOUR.replace("act: 1", "act: " + "9" * 1500))
