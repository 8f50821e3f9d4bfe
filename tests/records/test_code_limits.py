"""However little a code takes, what it unpacks to is limited."""

import json
import subprocess
import sys
from pathlib import Path

import pytest

from capgame.errors import BadInput
from capgame.i18n import tr
from capgame.playground.codes import decode_playground
from capgame.records.allowance import ORDINARY_CODE_SIZE, Allowance
from capgame.records.share_code import decode_run
from capgame.week import replay_week_code
from tests.records.odd_codes import frame, playground_with, run_with

needs_caps = pytest.mark.skipif(sys.platform != "linux", reason="only Linux enforces a cap on memory")


def open_under_caps(form, seed, count):
    command = [sys.executable, "-m", "tests.records.odd_codes", form, str(seed), str(count)]
    done = subprocess.run(command, cwd=Path(__file__).parents[2], capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr[-3_000:]
    return json.loads(done.stdout)


def route(length):
    return "route eu ".ljust(length, "n")


@needs_caps
@pytest.mark.slow
@pytest.mark.parametrize("form", ["1", "3", "7"])
@pytest.mark.parametrize(("seed", "count"), [(0, 30), pytest.param(30, 630, marks=pytest.mark.soak)])
def test_generated_codes_open_or_are_refused_under_caps(form, seed, count):
    endings = open_under_caps(form, seed, count)
    assert min(endings["opened"], endings["refused"]) > count // 10


@needs_caps
@pytest.mark.soak
def test_a_chat_full_of_large_codes_is_read_under_caps():
    assert open_under_caps("chat", 0, 1) == {"opened": 1}


@pytest.mark.parametrize(
    ("moves", "length", "level"), [(10_000, 99, 1_000_000), (1, 10_000, 0)], ids=["most moves", "longest move"]
)
def test_a_run_at_the_limits_is_decoded(moves, length, level):
    replay = decode_run(run_with(moves, route(length), "#" * level))
    assert (replay.moves, len(replay.source or "")) == ((f"0s {route(length)}",) * moves, level)


@pytest.mark.parametrize(
    ("moves", "length", "level"), [(10_001, 11, 0), (1, 10_001, 0), (400, 10_000, 0), (1, 11, 1_060_000)]
)
def test_a_run_beyond_a_limit_is_refused(moves, length, level):
    with pytest.raises(BadInput) as refusal:
        decode_run(run_with(moves, route(length), "#" * level))
    assert refusal.value.problems[0].expected == tr("records.of-a-run")


@pytest.mark.parametrize(
    ("knobs", "length", "pins"),
    [(1_001, 1, 1), (1, 1, 101), (1, 493, 100), (1_000, 1, 100), (400, 10_000, 1), (200_000, 400_000, 1)],
)
def test_a_playground_with_repeated_knobs_is_refused(knobs, length, pins):
    with pytest.raises(BadInput) as refusal:
        decode_playground(playground_with(knobs, "1" * length, pins))
    assert refusal.value.problems[0].expected == tr("records.of-a-playground")


def test_a_playground_with_the_most_pins_opens():
    assert len(decode_playground(playground_with(knobs=30, value="1" * 492, pins=100)).pins) == 100


@pytest.mark.parametrize(("edition", "padding"), [("true", 0), ("2", 40_000)])
def test_a_week_with_an_odd_edition_or_length_is_refused(edition, padding):
    record = f'[{edition},"KIWI",[],null,0,null,false,false,"pending",0,"",""]'.ljust(padding + 1)
    with pytest.raises(BadInput):
        replay_week_code(frame("7", record.encode()))


def test_only_what_exceeds_an_ordinary_code_counts_against_its_file():
    allowance, large = Allowance(large_codes_size=7_000), run_with(level="#" * (ORDINARY_CODE_SIZE + 3_000))
    for code in (large, run_with(moves=90), large, run_with(moves=90)):
        decode_run(code, allowance=allowance)
    with pytest.raises(BadInput):
        decode_run(large, allowance=allowance)
