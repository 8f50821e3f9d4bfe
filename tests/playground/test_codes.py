"""A playground's share code, and the commands that are given one."""

import zlib

import pytest

from capgame.errors import BadInput
from capgame.game.results.schema import RULES_VERSION
from capgame.playground import codes
from capgame.playground.codes import decode_playground, encode_playground
from capgame.playground.settings import StrategySetting
from capgame.playground.state import PlaygroundState
from capgame.records.share_code import encode_frame
from tests.support.command import capgame
from tests.support.quotes import quote
from tests.support.shared_playground import FIVE_STEPS, SAMPLE_CODE, WITH_MOVES

LEVEL = FIVE_STEPS.encode()


def code_of(body: bytes, rules: int = RULES_VERSION) -> str:
    return encode_frame(b"\2" + zlib.compress(body, wbits=-15), rules, "3")


def test_released_code_keeps_opening():
    assert decode_playground(SAMPLE_CODE) == WITH_MOVES
    assert zlib.crc32(codes._ZLIB_DICTIONARY) == 0x7A4390C8  # the sample uses only a part of it


def test_five_steps_are_short_and_open_at_the_start():
    code = encode_playground(PlaygroundState(FIVE_STEPS, at=27_000_000))
    assert len(code) < 100
    assert decode_playground(code) == PlaygroundState(FIVE_STEPS)


@pytest.mark.parametrize(("sent_at", "opens_at"), [(7_000_001, 7_000_001), (90_000_000, 89_900_000)])
def test_moves_open_at_the_senders_time_but_before_the_end(sent_at, opens_at):
    assert decode_playground(encode_playground(WITH_MOVES._replace(at=sent_at))) == WITH_MOVES._replace(at=opens_at)


def test_pin_of_a_strategy_that_is_not_loaded_is_kept():
    sent = WITH_MOVES._replace(pins=(StrategySetting("mine"), *WITH_MOVES.pins))
    assert decode_playground(encode_playground(sent)) == sent


def test_level_too_large_for_a_code_is_refused(monkeypatch):
    monkeypatch.setattr(codes, "CONTENT_BYTES_MAX", 20)
    with pytest.raises(BadInput, match=quote("records.share-level-file").pattern):
        encode_playground(WITH_MOVES)


def test_every_truncation_and_typo_is_caught():
    for index in range(len("cap3:"), len(SAMPLE_CODE)):
        typo = "A" if SAMPLE_CODE[index] != "A" else "B"
        for text in (SAMPLE_CODE[:index], SAMPLE_CODE[:index] + typo + SAMPLE_CODE[index + 1 :]):
            with pytest.raises(BadInput, match=quote("records.whole").pattern):
                decode_playground(text)


@pytest.mark.parametrize("command", ["try", "playground"])
def test_commands_open_a_code_in_any_wrapping(command, monkeypatch):
    opened = []
    monkeypatch.setattr("capgame.cli.commands.playground.run_on_terminal", lambda load, _: load()())
    monkeypatch.setattr("capgame.tui.app.launch.launch_shared_playground", lambda state, **_: opened.append(state) or 0)
    texts = (
        SAMPLE_CODE.removeprefix("cap3:"),
        f"https://example.org/capgame/#{SAMPLE_CODE.replace(':', '%3A')}",
        f"Ada: {SAMPLE_CODE[:40]}\n> {SAMPLE_CODE[40:].lower()} enjoy",
    )
    assert [capgame(command, text).returncode for text in texts] == [0, 0, 0]
    assert opened == [WITH_MOVES] * 3


BAD_CODES = {
    "newer rules": (code_of(b"", RULES_VERSION + 1), 3, quote("records.newer")),
    "newer format": (SAMPLE_CODE.replace("cap3", "cap4"), 3, quote("records.newer")),
    "own strategy": (code_of(b"\0\0\0" + LEVEL.replace(b"raft", b"mine")), 2, "--load FILE.py"),
    "invalid level": (code_of(b"\0\0\0" + LEVEL.replace(b"to: n3", b"to: n9")), 2, "'n9'"),
    "escape": (code_of(b"\0\0\0" + LEVEL.replace(b"90s", b'"\\e[2J"')), 2, quote("records.its-level", name="code")),
    "illegal move": (code_of(b"\1\0\x16route eu n9\0\0" + LEVEL), 2, "'n9'"),
    "invalid pin": (code_of(b"\0\0\1\x0cquorum\1\2r\2z" + LEVEL), 2, "'z'"),
    "escape in a pin": (code_of(b"\0\0\1\x08\x1b[2J\0" + LEVEL), 2, quote("records.of-a-playground")),
    "after the end": (code_of(b"\0\xff\xff\xff\x7f\0" + LEVEL), 2, quote("records.of-a-playground")),
    "not UTF-8": (code_of(b"\0\0\0\xff"), 2, quote("records.of-a-playground")),
    "too large": (code_of(b"\0\0\0" + LEVEL + b" " * 2_000_000), 2, quote("records.of-a-playground")),
}


@pytest.mark.parametrize("command", ["try", "playground"])
@pytest.mark.parametrize(("code", "exit_code", "reason"), BAD_CODES.values(), ids=BAD_CODES)
def test_bad_code_is_refused_with_its_reason(command, code, exit_code, reason):
    result = capgame(command, code)
    assert result.returncode == exit_code
    assert reason in result.stderr
    assert "\x1b" not in result.stderr


@pytest.mark.parametrize("words", [["replay"], ["report"], ["diff", SAMPLE_CODE], ["rank"]], ids=lambda words: words[0])
def test_commands_for_scored_runs_say_what_opens_it(words):
    result = capgame(*words, SAMPLE_CODE)
    assert result.returncode != 0
    assert "`try`" in " ".join((result.stdout + result.stderr).split())


def test_playground_refuses_a_runs_code_and_options_that_it_would_ignore():
    assert "`try`" in capgame("playground", encode_frame(b"\0", RULES_VERSION)).stderr
    assert quote("cli.with-code") in capgame("playground", SAMPLE_CODE, "--strategy", "crdt").stderr


def test_too_many_pins_are_refused_with_advice():
    pins = tuple(StrategySetting(f"mine{number}") for number in range(101))
    assert decode_playground(encode_playground(WITH_MOVES._replace(pins=pins[:100]))).pins == pins[:100]
    with pytest.raises(BadInput, match="unpin some"):
        encode_playground(WITH_MOVES._replace(pins=pins))
