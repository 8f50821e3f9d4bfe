"""The binary content of a share code: a run and its claimed result.

    level, hash, offer, seed, knobs, moves, stop time, outcome and stars, score, digest, level text

1. Numbers are varints: seven bits per byte, lowest first, with the top bit set on all bytes but the last.
2. A new string is the number 2 * length followed by its bytes. A repeated string is the number 2 * index + 1, since
   moves often repeat.
3. A code claims less than a replay file: only the outcome, stars, score and the digest of the whole run, which implies
   the rest. The level's text is included only if it is not shipped; an attack on a shipped puzzle has the short form
   from `game/puzzles/defence.py`.
4. The bytes are untrusted. Anything that does not fit this format raises `MalformedCode`.
5. Compression and repeats make a short code stand for a lot, so `ByteReader` limits every count and length, and the
   size of all that it has read.
6. In format 2, for a drill or a forced cause, the moves are preceded by the cause, and each is one string with its
   time and condition.
"""

from __future__ import annotations

import zlib
from collections.abc import Sequence
from dataclasses import dataclass, field, replace

from capgame.errors import BadInput
from capgame.game.results.schema import MoveResult
from capgame.game.runs import ScoredRun
from capgame.levels.level import Level
from capgame.levels.yaml.tree import FILE_BYTES_MAX as LEVEL_BYTES_MAX
from capgame.records.allowance import Allowance
from capgame.records.replay_file import MOVES_MAX, Replay, check_replay_value, check_runbook_line, needs_scenario_format
from capgame.sim.moves.parser import parse_timed_move
from capgame.values.units import format_duration

OUTCOMES = ("won", "lost", "pending")
REWIND_FLAGS = (None, False, True)  # whether the player rewound: unknown (as for a script), no, yes
STAR_VALUES = 4  # 0 to 3
HASH_BYTES = 8
NUMBER_BYTES_MAX = 9
NUMBER_MAX = 1 << 62
KNOBS_MAX = 1_000
STRING_BYTES_MAX = 10_000
BODY_BYTES_MAX = LEVEL_BYTES_MAX + 60_000
ITEM_SIZE = 200  # about the bytes that a move or a knob takes in memory, besides its text
DECODED_SIZE_MAX = 4_000_000  # fits the largest level with `MOVES_MAX` moves of 100 characters

_RAW_DEFLATE = -15  # deflate without zlib's own header and checksum


class MalformedCode(Exception):
    """The bytes are not a valid code."""


def write_body(run: ScoredRun, went_back: bool | None = None) -> bytes:
    """Encode a run. `went_back` says whether the player rewound; None if that is unknown."""
    result = run.result
    strings = StringTable()
    knobs = run.plan_knobs
    stop_us = result.stopped_us
    body = strings.write(run.loaded_level.id) + bytes.fromhex(run.loaded_level.hash) + strings.write(result.offer)
    body += strings.write(result.seed.strip()) + encode_varint(len(knobs))
    body += b"".join(strings.write(name) + strings.write(value) for name, value in knobs.items())
    if needs_scenario_format(result):
        choices = run.requested.choices
        body += strings.write(choices.cause) + encode_varint(len(choices.moves))
        body += b"".join(map(strings.write, choices.moves))
    else:
        body += encode_varint(len(result.moves)) + _encode_moves(result.moves, strings)
    body += encode_varint(0 if stop_us is None else stop_us + 1)
    ending = (
        REWIND_FLAGS.index(went_back) * len(OUTCOMES) + OUTCOMES.index(result.outcome)
    ) * STAR_VALUES + result.stars
    body += bytes([ending]) + encode_varint(result.score) + bytes.fromhex(result.digest)
    return body + _embedded_level_text(run.loaded_level).encode()


def _embedded_level_text(level: Level) -> str:
    if level.is_attack:
        from capgame.game.puzzles.defence import to_short_form

        return to_short_form(level)
    return "" if level.shipped else level.source


def _encode_moves(moves: Sequence[MoveResult], texts: StringTable) -> bytes:
    """Encode each move with the time since the previous one."""
    before = [0, *(move.at_us for move in moves)]
    timed = zip(moves, before, strict=False)
    return b"".join(encode_varint(move.at_us - earlier) + texts.write(move.text) for move, earlier in timed)


def encode_varint(value: int) -> bytes:
    assert 0 <= value <= NUMBER_MAX, value
    groups = []
    while value > 0x7F:
        groups.append(value & 0x7F | 0x80)
        value >>= 7
    return bytes([*groups, value])


def deflate(body: bytes, dictionary: bytes = b"") -> bytes:
    compressor = zlib.compressobj(9, zlib.DEFLATED, _RAW_DEFLATE, zdict=dictionary)
    return compressor.compress(body) + compressor.flush()


def inflate(payload: bytes, dictionary: bytes = b"", most: int = BODY_BYTES_MAX) -> bytes:
    """Raises MalformedCode, also if the result would have more than `most` bytes."""
    decompressor = zlib.decompressobj(_RAW_DEFLATE, zdict=dictionary)
    try:
        body = decompressor.decompress(payload, most)
    except zlib.error:
        raise MalformedCode from None
    if not decompressor.eof or decompressor.unused_data:
        raise MalformedCode
    return body


class StringTable:
    """Encodes strings, replacing repeats by their index."""

    def __init__(self) -> None:
        self._indexes: dict[str, int] = {}

    def write(self, text: str) -> bytes:
        """Return the encoding of a string (rule 2)."""
        if text in self._indexes:
            return encode_varint(self._indexes[text] * 2 + 1)
        self._indexes[text] = len(self._indexes)
        data = text.encode()
        return encode_varint(len(data) * 2) + data


@dataclass(slots=True)
class ByteReader:
    """Reads values from bytes in sequence. Every method raises MalformedCode if the data does not fit.

    The codes of one file share an `allowance`, which raises CannotRead when it is used up.
    """

    data: bytes
    at: int = 0
    texts: list[str] = field(default_factory=list)
    allowance: Allowance = field(default_factory=Allowance)
    decoded_size: int = 0

    def take(self, count: int) -> bytes:
        if count > len(self.data) - self.at:
            raise MalformedCode
        self.at += count
        return self.data[self.at - count : self.at]

    def number(self, most: int = NUMBER_MAX) -> int:
        """Read a varint that is at most `most`."""
        value = 0
        for index in range(NUMBER_BYTES_MAX):
            byte = self.take(1)[0]
            value |= (byte & 0x7F) << 7 * index
            if byte <= 0x7F and value <= most:
                return value
        raise MalformedCode

    def items(self, most: int) -> range:
        """Read the length of a list, and return its indexes."""
        count = self.number(most)
        self._grow(count * ITEM_SIZE)
        return range(count)

    def knobs(self) -> dict[str, str]:
        return {self.text(): self.text() for _ in self.items(KNOBS_MAX)}

    def text(self) -> str:
        """Read a new string or a reference to an earlier one."""
        length_or_index, is_repeat = divmod(self.number(), 2)
        if is_repeat:
            if length_or_index >= len(self.texts):
                raise MalformedCode
            self._grow(len(self.texts[length_or_index]))
            return self.texts[length_or_index]
        if length_or_index > STRING_BYTES_MAX:
            raise MalformedCode
        self._grow(length_or_index)
        text = _decode_utf8(self.take(length_or_index))
        if not text.isprintable():
            raise MalformedCode
        self.texts.append(text)
        return text

    def remaining_text(self) -> str:
        length = len(self.data) - self.at
        self._grow(length)
        return _decode_utf8(self.take(length))

    def _grow(self, size: int) -> None:
        self.decoded_size += size
        if self.decoded_size > DECODED_SIZE_MAX:
            raise MalformedCode
        self.allowance.take_decoded(size, self.decoded_size)


def read_body(data: bytes, name: str, allowance: Allowance | None = None, *, has_scenarios: bool = False) -> Replay:
    """Decode a run. `name` stands for it in messages. Raises like `ByteReader`, or BadInput for an invalid value."""
    try:
        return _read_replay(ByteReader(data, allowance=allowance or Allowance()), name, has_scenarios=has_scenarios)
    except BadInput as error:
        raise BadInput(*(replace(problem, where=name) for problem in error.problems)) from None


def _read_replay(body: ByteReader, name: str, *, has_scenarios: bool) -> Replay:
    level, level_hash, offer, seed = body.text(), body.take(HASH_BYTES).hex(), body.text(), body.text()
    check_replay_value("level", level)
    check_replay_value("seed", seed)
    knobs = body.knobs()
    cause = body.text() if has_scenarios else ""
    moves = _read_runbook(body) if has_scenarios else _read_moves(body)
    stop = body.number()
    went_back, claims = _read_claims(body)
    return Replay(
        name=name,
        level=level,
        level_hash=level_hash,
        offer=offer,
        seed=seed,
        knobs=knobs,
        moves=moves,
        until_us=stop - 1 if stop else None,
        claims=claims,
        digests=(),
        source=body.remaining_text() or None,
        whole=False,
        went_back=went_back,
        cause=cause,
    )


def _read_moves(body: ByteReader) -> tuple[str, ...]:
    at, moves = 0, []
    for _ in body.items(MOVES_MAX):
        at += body.number()
        moves.append(parse_timed_move(f"{format_duration(at)} {body.text()}").line)
    return tuple(moves)


def _read_runbook(body: ByteReader) -> tuple[str, ...]:
    return tuple(check_runbook_line(body.text()) for _ in body.items(MOVES_MAX))


def _read_claims(body: ByteReader) -> tuple[bool | None, dict[str, str]]:
    flag_and_outcome, stars = divmod(body.number(len(REWIND_FLAGS) * len(OUTCOMES) * STAR_VALUES - 1), STAR_VALUES)
    rewind_flag, outcome = divmod(flag_and_outcome, len(OUTCOMES))
    claims = {"outcome": OUTCOMES[outcome], "stars": str(stars), "score": str(body.number())}
    return REWIND_FLAGS[rewind_flag], claims | {"digest": body.take(HASH_BYTES).hex()}


def _decode_utf8(data: bytes) -> str:
    try:
        return data.decode()
    except UnicodeDecodeError:
        raise MalformedCode from None
