"""Replays as codes: one line that survives a chat, to paste instead of a file.

    cap1:04XG04K6D5S76X1DCDTQ9FP0GQ94CBR16G474RB6EG44PJAQ94003068T03HCWKFENT6A835EMG6WC800FEGCSBEJEJHZEF14CB51C2P

    rules · length · how it is packed · what was played and what came of it · checksum

Rules:
1. Crockford's base32, as in seeds: what looks alike is alike, case does not matter, and there is nothing in it that a
   chat takes for italics, an e-mail for the end of a line, or a double click for the end of a word.
2. A code knows its own length. So what stands before and behind it does no harm, nor does anything inside it that is
   no letter of it: white space, quotes, backticks, a mail's `>`.
3. The checksum is against typos and lost ends. Against liars there is only `verification.py`, which plays it again.
4. Codes are read for good, but written anew each time: two packers may spell one run in two ways.
"""

from __future__ import annotations

import base64
import re
import zlib
from collections.abc import Sequence
from dataclasses import dataclass, field, replace
from typing import NoReturn

from capgame.errors import BadInput, Problem, Undecided
from capgame.game.headless import knobs_of
from capgame.game.result import MoveMade, Result
from capgame.levels.level import Level
from capgame.levels.names import BYTES_MAX as LEVEL_BYTES_MAX
from capgame.moves import parse_timed
from capgame.records.capreplay import MOVES_MAX, NEWER, Replay, check_rules, check_value, is_replay, parse
from capgame.values.units import ALIKE, ALPHABET, show_duration
from capgame.words import say

FORMAT, WEEK = "1", "7"
PREFIX = f"cap{FORMAT}:"
BYTES_MAX = 60_000  # a run of a shipped level needs some 70, a level of one's own 1,500
TEXT_MAX = 300_000  # characters that are looked at

_WRAPPED = r"(?:\r?\n[>\s]*)?"  # between any two letters, also of the prefix
_BEGINS = re.compile(r"(?<![0-9a-z])" + _WRAPPED.join(["c", "a", "p", "([0-9]{1,9})", ":"]), re.IGNORECASE)
_STRANGE = re.compile(f"[^{ALPHABET}]")
_BASE32HEX = "0123456789ABCDEFGHIJKLMNOPQRSTUV"
_TO_OURS, _TO_HEX = str.maketrans(_BASE32HEX, ALPHABET), str.maketrans(ALPHABET, _BASE32HEX)

_PLAIN, _DEFLATED = b"\0", b"\1"
_RAW = -15  # deflate without zlib's own header and checksum
_SUM_BYTES = 4


def encode(result: Result, level: Level, went_back: bool | None = None) -> str:
    """The code of a run. Raises BadInput where the level that has to travel along is too large."""
    content = _packed(write_body(result, level, went_back))
    if len(content) > BYTES_MAX:
        advice = say("records.share-file")
        raise BadInput(Problem("code", level.id, say("records.a-small-level"), advice))
    return framed(content, result.rules)


def framed(content: bytes, rules: int, form: str = FORMAT) -> str:
    """Any content as a code. One that is no run has a form of its own: `WEEK`."""
    frame = number(rules) + number(len(content)) + content
    return f"cap{form}:{_spell(frame + _sum(frame))}"


def unframed(text: str, name: str, form: str = FORMAT) -> tuple[int, bytes]:
    """The rules and the content of the first code in a text. Raises as `decode` does."""
    rules, content = _unframed(_letters(text, name, form), name)
    return check_rules(rules, name), content


def is_code(text: str) -> bool:
    """Whether there is a code somewhere in a text, whole or not."""
    return _BEGINS.search(text) is not None


def decode(text: str, name: str = "code") -> Replay:
    """The replay that the first code in a text spells; `name` is how messages call it.

    Raises BadInput for what is no code, and Undecided where a newer capgame wrote it.
    """
    rules, content = unframed(text, name)
    try:
        return replace(read_body(_unpacked(content), name), rules=rules)
    except Unfit:
        advice = say("records.only-capgame")
        raise BadInput(Problem(name, "", say("records.of-a-run"), advice)) from None


def codes_in(text: str) -> list[tuple[int, str]]:
    """Every code of a text, with the place where it begins and all that stands behind it, up to the next one."""
    begins = [found.start() for found in _BEGINS.finditer(text)]
    return [(begin, text[begin:end]) for begin, end in zip(begins, [*begins[1:], None], strict=False)]


def read(text: str, name: str) -> Replay:
    """The replay in a text, whichever form it has. Raises as `decode` and `parse` do."""
    return decode(text, name) if is_code(text) and not is_replay(text) else parse(text, name)


# ── letters


def _spell(data: bytes) -> str:
    return base64.b32hexencode(data).decode("ascii").rstrip("=").translate(_TO_OURS)


def _bytes(letters: str) -> bytes:
    """All whole bytes that the letters spell."""
    padded = letters + "0" * (-len(letters) % 8)
    return base64.b32hexdecode(padded.translate(_TO_HEX))[: len(letters) * 5 // 8]


def _letters(text: str, name: str, form: str) -> str:
    """Everything behind the prefix that may be a letter of the code."""
    begins = _BEGINS.search(text)
    if begins is None:
        advice = say("records.code-advice", prefix=PREFIX)
        raise BadInput(Problem(name, text.strip(), say("records.a-code"), advice))
    if begins[1] == WEEK != form:
        raise BadInput(Problem(name, "", say("records.a-code-of-one"), say("records.week-advice")))
    if begins[1] != form:
        raise Undecided(say("records.newer-form", format=FORMAT, newer=NEWER, version=begins[1]), of=name)
    found = text[begins.end() : begins.end() + TEXT_MAX].upper().translate(ALIKE)
    return _STRANGE.sub("", found)


# ── frame


def _unframed(letters: str, name: str) -> tuple[int, bytes]:
    """The version of the rules, and the content; what stands behind them is not the code's."""
    frame = Reader(_bytes(letters))
    try:
        rules, content = frame.number(), frame.take(frame.number(BYTES_MAX))
        whole = frame.data[: frame.at]
        checksum = frame.take(_SUM_BYTES)
    except Unfit:
        _refuse_typo(name)
    # The last letter has bits to spare: a typo there would change none of the bytes.
    if checksum != _sum(whole) or not letters.startswith(_spell(whole + checksum)):
        _refuse_typo(name)
    return rules, content


def _sum(data: bytes) -> bytes:
    """CRC-32: it misses no single wrong letter, and no two neighbours that changed places."""
    return zlib.crc32(data).to_bytes(_SUM_BYTES, "big")


def _refuse_typo(name: str) -> NoReturn:
    advice = say("records.checksum-advice")
    raise BadInput(Problem(name, "", say("records.whole"), advice))


def _packed(body: bytes) -> bytes:
    packer = zlib.compressobj(9, zlib.DEFLATED, _RAW)
    packed = packer.compress(body) + packer.flush()
    return _DEFLATED + packed if len(packed) < len(body) else _PLAIN + body


def _unpacked(content: bytes) -> bytes:
    how, packed = content[:1], content[1:]
    if how == _PLAIN:
        return packed
    opener = zlib.decompressobj(_RAW)
    try:
        body = opener.decompress(packed, LEVEL_BYTES_MAX + BYTES_MAX)  # a few letters may swell to gigabytes
    except zlib.error:
        raise Unfit from None
    if how != _DEFLATED or not opener.eof or opener.unused_data:
        raise Unfit
    return body


# ── What is in a code, as bytes: a run, and what is claimed of it.
#
#     level · hash · offer · seed · knobs · moves · where it was stopped · ending, stars, score · digest · level's text
#
# Rules:
# 1. A number takes seven bits a byte, the lowest first; all of its bytes but the last have the eighth bit.
# 2. A text is twice its length and its bytes, or, where it was written before, twice its place and one: moves repeat.
# 3. A code claims less than a file: the ending, stars and score, and the digest of the whole run, which all else
#    follows from. The text of the level is there only where it is not a shipped one; of an attack on a shipped
#    puzzle, that puzzle's name and the script (`chair/puzzle.py`).
# 4. Who made these bytes may have meant anything: whatever does not fit is `Unfit`.

OUTCOMES = ("won", "lost", "pending")
WAYS = (None, False, True)  # whether its player went back in time: not said, as by a script; no; yes
STARS = 4  # none to three
HASH_BYTES = 8
NUMBER_BYTES_MAX = 9
NUMBER_MAX = 1 << 62


class Unfit(Exception):
    """These bytes are no run."""


# ── writing


def write_body(result: Result, level: Level, went_back: bool | None = None) -> bytes:
    texts = _Texts()
    knobs, moves, stop = knobs_of(result, level), result.moves, result.stopped_us
    what = texts.write(level.id) + bytes.fromhex(level.hash) + texts.write(result.offer)
    how = texts.write(result.seed.strip()) + number(len(knobs))
    how += b"".join(texts.write(name) + texts.write(value) for name, value in knobs.items())
    how += number(len(moves)) + _moves(moves, texts) + number(0 if stop is None else stop + 1)
    ending = (WAYS.index(went_back) * len(OUTCOMES) + OUTCOMES.index(result.outcome)) * STARS + result.stars
    came = bytes([ending]) + number(result.score) + bytes.fromhex(result.digest)
    return what + how + came + _travelling(level).encode()


def _travelling(level: Level) -> str:
    if level.is_attack:
        from capgame.chair.puzzle import shortened

        return shortened(level)
    return "" if level.shipped else level.source


def _moves(moves: Sequence[MoveMade], texts: _Texts) -> bytes:
    """Each with the time that has passed since the one before."""
    before = [0, *(move.at_us for move in moves)]
    timed = zip(moves, before, strict=False)
    return b"".join(number(move.at_us - earlier) + texts.write(move.text) for move, earlier in timed)


def number(value: int) -> bytes:
    """A number, as rule 1 has it."""
    assert 0 <= value <= NUMBER_MAX, value
    groups = []
    while value > 0x7F:
        groups.append(value & 0x7F | 0x80)
        value >>= 7
    return bytes([*groups, value])


class _Texts:
    """All texts so far, with their places."""

    def __init__(self) -> None:
        self._places: dict[str, int] = {}

    def write(self, text: str) -> bytes:
        """A text, as rule 2 has it."""
        if text in self._places:
            return number(self._places[text] * 2 + 1)
        self._places[text] = len(self._places)
        data = text.encode()
        return number(len(data) * 2) + data


# ── reading


@dataclass(slots=True)
class Reader:
    """Takes one thing after the other off some bytes."""

    data: bytes
    at: int = 0
    texts: list[str] = field(default_factory=list)

    def take(self, count: int) -> bytes:
        if count > len(self.data) - self.at:
            raise Unfit
        self.at += count
        return self.data[self.at - count : self.at]

    def number(self, most: int = NUMBER_MAX) -> int:
        """A number that is not larger than `most`."""
        value = 0
        for place in range(NUMBER_BYTES_MAX):
            byte = self.take(1)[0]
            value |= (byte & 0x7F) << 7 * place
            if byte <= 0x7F and value <= most:
                return value
        raise Unfit

    def text(self) -> str:
        """A new text, or one that was read before."""
        amount, known = divmod(self.number(), 2)
        if known:
            if amount >= len(self.texts):
                raise Unfit
            return self.texts[amount]
        text = _decoded(self.take(amount))
        if not text.isprintable():
            raise Unfit
        self.texts.append(text)
        return text


def read_body(data: bytes, name: str) -> Replay:
    """The replay in these bytes; `name` is how messages call it. Raises Unfit, and BadInput for a value in it."""
    try:
        return _replay(Reader(data), name)
    except BadInput as bad:
        raise BadInput(*(replace(problem, where=name) for problem in bad.problems)) from None


def _replay(body: Reader, name: str) -> Replay:
    level, level_hash, offer, seed = body.text(), body.take(HASH_BYTES).hex(), body.text(), body.text()
    check_value("level", level)
    check_value("seed", seed)
    knobs = {body.text(): body.text() for _ in range(body.number(MOVES_MAX))}
    moves, stop = _read_moves(body), body.number()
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
        source=_decoded(body.data[body.at :]) or None,
        whole=False,
        went_back=went_back,
    )


def _read_moves(body: Reader) -> tuple[str, ...]:
    at, moves = 0, []
    for _ in range(body.number(MOVES_MAX)):
        at += body.number()
        moves.append(parse_timed(f"{show_duration(at)} {body.text()}").line)
    return tuple(moves)


def _read_claims(body: Reader) -> tuple[bool | None, dict[str, str]]:
    how, stars = divmod(body.number(len(WAYS) * len(OUTCOMES) * STARS - 1), STARS)
    way, outcome = divmod(how, len(OUTCOMES))
    claims = {"outcome": OUTCOMES[outcome], "stars": str(stars), "score": str(body.number())}
    return WAYS[way], claims | {"digest": body.take(HASH_BYTES).hex()}


def _decoded(data: bytes) -> str:
    try:
        return data.decode()
    except UnicodeDecodeError:
        raise Unfit from None
