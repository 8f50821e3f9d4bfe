"""A share code opens after a link, an input method or a double click has changed its prefix."""

import random
import string
from urllib.parse import quote as percent_encode

import pytest

from capgame.game.headless import run_level
from capgame.game.runs import ScoredRun
from capgame.levels.catalogue import find_level
from capgame.records.links import parse_link_fragment
from capgame.records.share_code import (
    WEEK_CODE_FORMAT,
    code_format,
    contains_code,
    decode_frame,
    decode_run,
    encode_frame,
    encode_run,
)
from capgame.records.submissions.extraction import extract_recordings
from tests.support.command import capgame
from tests.support.quotes import refusal

LEVEL = find_level("first-cut")
PREFIXES = ["cap1%3A", "cap1%3a", "cap1%253A", "cap1：", "CAP1：", "cap1%EF%BC%9A", "cap1: ", "1:", ":", ""]


@pytest.fixture(scope="module")
def code():
    return encode_run(ScoredRun(LEVEL, run_level(LEVEL, moves=["10ms route eu n1"], until_us=20_000).result))


@pytest.fixture(scope="module")
def body(code):
    return code.partition(":")[2]


@pytest.mark.parametrize("prefix", PREFIXES)
@pytest.mark.parametrize("text", ["{}", "look at this: {} and beat it", "看这个{}。", "> `{}`\r\n"])
def test_code_with_a_damaged_prefix_decodes_to_the_same_run(code, body, prefix, text):
    assert decode_run(text.format(prefix + body)) == decode_run(code)


@pytest.mark.parametrize("prefix", ["cap1%3A", "cap1：", ""])
def test_commands_and_links_accept_a_damaged_prefix(code, body, prefix):
    assert capgame("replay", prefix + body).stdout == capgame("replay", code).stdout != ""
    assert decode_run(parse_link_fragment(percent_encode(prefix + body)).code) == decode_run(code)


def test_each_code_of_a_chat_is_found_once(code, body):
    chat = f"Ada: {code}\nBen: {body}\nCai: cap1：{body[:50]}\n{body[50:]}\nDee: cap1%3A{body.lower()}\n"
    recordings = extract_recordings(chat, "chat")
    assert [recording.who for recording in recordings] == ["Ada", "Ben", "Cai", "Dee"]
    assert {recording.replay.moves for recording in recordings} == {("10ms route eu n1",)}


def test_week_code_is_recognized_without_its_prefix():
    content = b"\x4b" + bytes(range(40))  # begins like a final deflate block
    bare = encode_frame(content, 1, WEEK_CODE_FORMAT).partition(":")[2]
    assert code_format(bare) == WEEK_CODE_FORMAT
    assert decode_frame(bare, "code", WEEK_CODE_FORMAT) == (1, content)


def test_a_truncated_code_without_a_prefix_is_reported_as_damaged(body):
    with refusal("records.whole"):
        decode_run(body[:-6])


def test_hashes_and_random_words_are_not_codes():
    rng = random.Random(1)
    hashes = [f"{rng.getrandbits(160):040x}" for _ in range(300)]
    words = ["".join(rng.choices(string.ascii_letters + string.digits, k=80)) for _ in range(300)]
    assert not any(map(contains_code, hashes))
    assert not contains_code(" ".join(words))
