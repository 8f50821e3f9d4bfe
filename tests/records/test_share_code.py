"""Share codes: short, robust against accidental changes, and verified like a replay file."""

from __future__ import annotations

import random
import zlib
from collections.abc import Callable
from dataclasses import replace
from typing import Any

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from capgame.errors import BadInput, NotVerified, Undecided
from capgame.game.headless import run_level
from capgame.game.results.schema import RULES_VERSION, MoveResult, RunResult
from capgame.game.runs import ScoredRun
from capgame.levels.catalogue import find_level
from capgame.records import share_code as codes
from capgame.records.code_body import encode_varint, write_body
from capgame.records.replay_file import claims_of_result, format_replay
from capgame.records.share_code import RUN_CODE_PREFIX, contains_code, decode_run, encode_run
from capgame.records.submissions.extraction import read_first_recording
from capgame.records.verification import Unverified, verify
from capgame.values.seed import SEED_ALPHABET
from tests.support.quotes import QuotableText, is_not, quote, refusal
from tests.support.results import make_result
from tests.support.run_cache import replayed_once  # noqa: F401 - a fixture

pytestmark = pytest.mark.usefixtures("replayed_once")
FIRST = find_level("first-cut")
MOVES = ("16.123456s route eu n1", "30.000001s route us n2", "30.000001s route us home")
KEPT = ("outcome", "stars", "score", "digest")


@pytest.fixture(scope="module")
def result() -> RunResult:
    """A shift with moves, two of them in one instant."""
    return run_level(FIRST, moves=MOVES).result


@pytest.fixture(scope="module")
def code(result: RunResult) -> str:
    return encode_run(ScoredRun(FIRST, result))


@pytest.fixture(scope="module")
def lost() -> RunResult:
    return run_level(FIRST).result


@pytest.fixture(scope="module")
def blink() -> RunResult:
    """A 20 ms run, which is cheap to verify repeatedly."""
    return run_level(FIRST, moves=["10ms route eu n1"], until_us=20_000).result


def spelled(content: bytes, rules: int = RULES_VERSION) -> str:
    """Return a code with this content and a valid checksum."""
    framed = encode_varint(rules) + encode_varint(len(content)) + content
    return RUN_CODE_PREFIX + codes._to_base32(framed + codes._checksum(framed))


def bad(text: str) -> str:
    with pytest.raises(BadInput) as caught:
        decode_run(text)
    return QuotableText(caught.value)


# ── what was really played


def test_a_code_verifies_to_the_whole_result(result: RunResult, code: str) -> None:
    verified = verify(decode_run(code))
    assert verified.result == result
    assert verified.level.shipped


def test_code_embeds_a_custom_level(code: str) -> None:
    """The recipient needs no file, and the level is marked as not shipped."""
    own = replace(FIRST, shipped=False, source=FIRST.source.replace("The First Cut", "La Première Coupure"))
    played = run_level(own, until_us=20_000)
    sent = encode_run(ScoredRun(own, played.result))
    assert len(sent) < 3_000
    verified = verify(decode_run(sent))
    assert not verified.level.shipped
    assert verified.level.title == "La Première Coupure"


def test_oversized_custom_level_is_rejected_with_advice_to_share_a_file(blink: RunResult) -> None:
    noise = random.Random(1).randbytes(codes.CONTENT_BYTES_MAX).hex()
    with refusal("records.share-file"):
        encode_run(ScoredRun(replace(FIRST, shipped=False, source=f"# {noise}"), blink))


def test_stopped_run_is_verified_up_to_where_it_stopped(blink: RunResult) -> None:
    replayed = decode_run(encode_run(ScoredRun(FIRST, blink)))
    assert replayed.until_us == 20_000
    assert verify(replayed).result.outcome == "pending"


NAMES = st.from_regex(r"[a-z]{1,9}(-[a-z0-9]{1,9})?", fullmatch=True)
TIMES = st.lists(st.tuples(st.integers(0, 3_600_000_000), st.sampled_from(["n1", "n2", "home"])), max_size=40)


@settings(max_examples=15)
@given(
    times=TIMES, seed=st.text(SEED_ALPHABET, min_size=1, max_size=5), offer=NAMES, score=st.integers(0, 1000),
    stars=st.integers(0, 3), outcome=st.sampled_from(["won", "lost", "pending"]), at=st.integers(0, 600_000_000),
    digest=st.binary(min_size=8, max_size=8), knobs=st.dictionaries(NAMES, NAMES, max_size=4), shipped=st.booleans(),
)  # fmt: skip
@pytest.mark.slow
def test_code_round_trips(
    times: list[tuple[int, str]], seed: str, offer: str, score: int, stars: int, outcome: str, at: int, digest: bytes,
    knobs: dict[str, str], shipped: bool,
) -> None:  # fmt: skip
    """Covers microsecond times, the order of moves, plan knobs and custom levels."""
    level = replace(FIRST, plan_knobs=tuple(knobs), shipped=shipped)
    moves = [{"at_us": us, "text": f"route eu {node}"} for us, node in sorted(times)]
    run = make_result(
        offer=offer, seed=seed, knobs=knobs | {"heartbeat": "never said"}, moves=moves, outcome=outcome, stars=stars,
        score=score, digest=digest.hex(), virtual_s=at / 1_000_000,
    )  # fmt: skip
    found = decode_run(encode_run(ScoredRun(level, run)))
    assert (found.level, found.level_hash, found.offer, found.seed) == (level.id, level.hash, offer, seed)
    assert found.moves == tuple(move.line for move in run.moves)
    assert found.knobs == knobs
    assert found.until_us == (at if outcome == "pending" else None)
    assert found.claims == {key: str(getattr(run, key)) for key in KEPT}
    assert found.source == (None if shipped else level.source)


# ── what chats and people do to it


@pytest.mark.parametrize(
    "way",
    [
        lambda code: f"  {code}\n",
        lambda code: f"`{code}`",
        lambda code: f"```\n{code}\n```",
        lambda code: f'"{code}"',
        lambda code: f"‘{code}’",
        lambda code: f"{code} ★★★ 861 seed KIWI",
        lambda code: f"look at recap1 and this: {code}, said n3",
        lambda code: code.lower(),
        lambda code: code.replace("0", "O").replace("1", "l").replace("capl:", "Cap1:"),
        lambda code: "\n> ".join(code[at : at + 30] for at in range(0, len(code), 30)),
        lambda code: "\r\n\t".join(code[at : at + 7] for at in range(0, len(code), 7)),
        lambda code: "\u200b".join(code[at : at + 9] for at in range(0, len(code), 9)),
        lambda code: "\\\n".join(code[at : at + 40] for at in range(0, len(code), 40)),
    ],
)
def test_code_survives_quoting_and_surrounding_text(code: str, way: Callable[[str], str]) -> None:
    assert decode_run(way(code)) == decode_run(code)


@pytest.mark.slow
def test_checksum_detects_every_substitution_and_adjacent_swap(code: str) -> None:
    letters = code[len(RUN_CODE_PREFIX) :]
    for at, right in enumerate(letters):
        for wrong in SEED_ALPHABET.replace(right, "") + "U":
            assert quote("records.whole") in bad(RUN_CODE_PREFIX + letters[:at] + wrong + letters[at + 1 :])
        swapped = letters[:at] + letters[at : at + 2][::-1] + letters[at + 2 :]
        if swapped != letters:
            assert quote("records.whole") in bad(RUN_CODE_PREFIX + swapped)


def test_every_truncation_is_detected(code: str) -> None:
    for length in range(len(RUN_CODE_PREFIX), len(code)):
        assert quote("records.checksum-advice") in bad(code[:length])


@pytest.mark.parametrize("text", ["", " ", "cap", "first-cut", "recap1:00", "http://example.org/cap1/:"])
def test_text_without_a_code_is_rejected_with_advice(text: str) -> None:
    assert not contains_code(text)
    assert quote("records.code-advice", prefix="cap1:") in bad(text)


def test_code_from_newer_rules_or_format_is_undecided(code: str) -> None:
    for text in (spelled(b"whatever", rules=RULES_VERSION + 1), spelled(b"", rules=99), code.replace("cap1:", "cap4:")):
        with pytest.raises(Undecided, match=quote("records.newer").pattern):
            decode_run(text)


# ── what was changed on purpose


@pytest.mark.sampled
@pytest.mark.parametrize(
    ("change", "says"),
    [
        ({"score": 1000}, quote("records.claim-differs", key="score", claimed=1000).pattern),
        ({"stars": 3}, quote("records.claim-differs", key="stars", claimed=3, found=0).pattern),
        ({"outcome": "won"}, quote("records.claim-differs", key="outcome", claimed="won", found="lost").pattern),
        (
            {"digest": "0123456789abcdef"},
            quote("records.claim-differs", key="digest", claimed="0123456789abcdef").pattern,
        ),
        ({"seed": "MANGO"}, quote("records.claim-differs", key="digest").pattern),
        (
            {"moves": [MoveResult(15_000_000, "route eu n1", "done", "")]},
            quote("records.claim-differs", key="digest").pattern,
        ),
    ],
)
def test_forged_code_with_a_valid_checksum_fails_verification(
    lost: RunResult, change: dict[str, Any], says: str
) -> None:
    with pytest.raises(NotVerified, match=says):
        verify(decode_run(encode_run(ScoredRun(FIRST, replace(lost, **change)))))


def test_code_for_an_unknown_edition_is_unverified(result: RunResult) -> None:
    with pytest.raises(Unverified, match=quote("records.other-edition", level="first-cut").pattern):
        verify(decode_run(encode_run(ScoredRun(replace(FIRST, hash="0" * 16), result))))


@pytest.mark.parametrize(
    ("change", "says"),
    [
        ({"seed": "FULL"}, ("code: seed: " + is_not("FULL", "values.seed-letter")).pattern),
        (
            {"moves": [MoveResult(5, "rout eu n1", "done", "")]},
            ("code: move: " + is_not("rout", "moves.a-verb")).pattern,
        ),
        ({"offer": "paxos"}, ("strategy: " + is_not("paxos", "console.offered-by", id="first-cut")).pattern),
        ({"offer": "a\x1b[31m"}, quote("records.of-a-run").pattern),
        ({"moves": [MoveResult(99_000_000, "route eu n1", "done", "")]}, quote("console.within-shift").pattern),
    ],
)
def test_code_with_an_invalid_seed_or_move_is_bad_input(blink: RunResult, change: dict[str, Any], says: str) -> None:
    with pytest.raises(BadInput, match=says):
        verify(decode_run(encode_run(ScoredRun(FIRST, replace(blink, **change)))))


def test_level_id_in_a_code_cannot_be_a_path(blink: RunResult) -> None:
    """A code must not choose which files are opened."""
    assert "level: " + is_not("../first-cut.yaml", "records.a-level-id") in bad(
        encode_run(ScoredRun(replace(FIRST, id="../first-cut.yaml"), blink))
    )


@pytest.mark.slow
def test_decompression_bomb_is_rejected() -> None:
    packer = zlib.compressobj(9, zlib.DEFLATED, -15)
    bomb = b"".join(packer.compress(bytes(1_000_000)) for _ in range(50)) + packer.flush()
    assert quote("records.of-a-run") in bad(spelled(b"\1" + bomb))


# ── anything


@given(st.text() | st.text(SEED_ALPHABET).map(RUN_CODE_PREFIX.__add__) | st.binary().map(spelled))
def test_arbitrary_text_raises_a_user_error(text: str) -> None:
    with pytest.raises((BadInput, Undecided)):
        decode_run(text)


@settings(max_examples=30)
@given(data=st.data())
def test_mutated_body_with_a_valid_checksum_is_rejected_or_verified(blink: RunResult, data: st.DataObject) -> None:
    level = replace(FIRST, shipped=data.draw(st.booleans()))
    body = bytearray(write_body(ScoredRun(level, blink)))
    for _ in range(data.draw(st.integers(1, 3))):
        at = data.draw(st.integers(0, len(body) - 1))
        body[at : at + data.draw(st.integers(0, 2))] = data.draw(st.binary(max_size=2))
    text = ""
    try:
        verify(decode_run(spelled(b"\0" + bytes(body))))
    except (BadInput, Undecided, NotVerified) as error:
        text = str(error)
    assert "\x1b" not in text


# ── beside files


def test_replay_file_and_code_decode_to_the_same_run(result: RunResult, code: str) -> None:
    """The file makes more claims than the code."""
    file, line = (
        read_first_recording(format_replay(ScoredRun(FIRST, result)), "mine"),
        read_first_recording(f"`{code}`\n", "mine"),
    )
    assert (file.whole, line.whole) == (True, False)
    assert (file.moves, file.seed, file.knobs) == (line.moves, line.seed, line.knobs)
    assert line.claims == {key: value for key, value in claims_of_result(result).items() if key in KEPT}


def test_replay_whose_level_contains_a_code_is_read_as_a_file(blink: RunResult, code: str) -> None:
    own = replace(FIRST, shipped=False, source=f"# {code}\n{FIRST.source}")
    assert read_first_recording(format_replay(ScoredRun(own, blink)), "mine").whole
