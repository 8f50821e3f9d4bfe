"""Share codes: a replay as one line that survives being pasted into a chat.

    cap1:04XG04K6D5S76X1DCDTQ9FP0GQ94CBR16G474RB6EG44PJAQ94003068T03HCWKFENT6A835EMG6WC800FEGCSBEJEJHZEF14CB51C2P

The frame holds the rules version, the length, a compression flag, the body (see `code_body.py`) and a checksum.

1. The encoding is Crockford's base32, as for seeds. It ignores case, merges look-alike characters, and has nothing that
   a chat reads as markup or that stops a double click from selecting it.
2. A code contains its length, so surrounding text is ignored. So are foreign characters inside it, such as white space,
   quotes, backticks and an e-mail's `>`.
3. The colon may be percent-encoded or full-width, as links and input methods make it. The prefix may be missing, since
   a double click selects only what follows the colon; the checksum then shows that the text is a code.
4. The checksum catches typos and truncation. Only replaying (`verification.py`) catches forgery.
5. Codes stay readable forever but are not canonical: two zlib versions may encode one run differently.
"""

from __future__ import annotations

import base64
import re
import zlib
from collections.abc import Iterator
from dataclasses import replace
from heapq import merge
from itertools import islice
from typing import NamedTuple, NoReturn
from urllib.parse import unquote

from capgame.errors import BadInput, Problem, Undecided
from capgame.game.results.schema import RULES_VERSION
from capgame.game.runs import ScoredRun
from capgame.i18n import tr
from capgame.records.allowance import Allowance, CannotRead
from capgame.records.code_body import ByteReader, MalformedCode, deflate, encode_varint, inflate, read_body, write_body
from capgame.records.replay_file import (
    NEWER_VERSION_ADVICE,
    Replay,
    check_rules_version,
    find_replays,
    needs_scenario_format,
)
from capgame.values.seed import LOOKALIKE_CHARACTERS, SEED_ALPHABET

RUN_CODE_FORMAT, PLAYGROUND_CODE_FORMAT, WEEK_CODE_FORMAT = "1", "3", "7"
PLAYGROUND_FLAG = b"\2"  # in place of a run's compression flag
SCENARIO_CODE_FORMAT = "2"  # a drill, or a run with a forced cause
RUN_CODE_FORMATS = (RUN_CODE_FORMAT, SCENARIO_CODE_FORMAT)
RUN_CODE_PREFIX = f"cap{RUN_CODE_FORMAT}:"
CONTENT_BYTES_MAX = 60_000  # a run takes about 70 bytes, or 1,500 with an embedded level
CODE_TEXT_MAX = 300_000  # characters examined after the prefix

_LINE_WRAP = r"(?:\r?\n[>\s]*)?"  # may occur between any two characters, even in the prefix
_WORD_START = r"(?:(?<![0-9a-z])|(?<=%[0-9a-f]{2}))"
_COLONS = (":", "：", "﹕", "%3A", "%253A", "%EF%BC%9A")
_COLON = "|".join(map(_LINE_WRAP.join, _COLONS))
_CODE_PREFIX = re.compile(
    _WORD_START + _LINE_WRAP.join(["c", "a", "p", "([0-9]{1,9})", f"(?:{_COLON})"]), re.IGNORECASE
)
_HEADER_LETTERS = 16  # enough for the rules version, the length and the compression flag
# The first character holds the top five bits of the rules version.
_BARE_START = re.compile(rf"{_WORD_START}(?=[0-9oil](?:{_LINE_WRAP}[0-9a-z]){{{_HEADER_LETTERS}}})", re.IGNORECASE)
_BARE_SEARCH_MAX = 20 * CODE_TEXT_MAX  # characters decoded per text, so that no text takes quadratic time
_ONE_LONG_WORD = re.compile(r"\W*[0-9a-z]{41,}\W*", re.IGNORECASE)  # longer than a git hash
_CODE_HINT = re.compile(r"\d|.{17}", re.DOTALL)  # rules out the short words that most tags and keys are
_NOT_IN_ALPHABET = re.compile(f"[^{SEED_ALPHABET}]")
_BASE32HEX = "0123456789ABCDEFGHIJKLMNOPQRSTUV"
_TO_CROCKFORD, _TO_BASE32HEX = str.maketrans(_BASE32HEX, SEED_ALPHABET), str.maketrans(SEED_ALPHABET, _BASE32HEX)

_PLAIN = {RUN_CODE_FORMAT: b"\0", SCENARIO_CODE_FORMAT: b"\4"}  # the compression flag also tells the formats apart
_DEFLATED = {RUN_CODE_FORMAT: b"\1", SCENARIO_CODE_FORMAT: b"\6"}
# A week's content is one final deflate block, so it never starts with one of these.
_FORMAT_BY_FLAG = {flag: form for flags in (_PLAIN, _DEFLATED) for form, flag in flags.items()}
_FORMAT_BY_FLAG[PLAYGROUND_FLAG] = PLAYGROUND_CODE_FORMAT
_CHECKSUM_BYTES = 4


class _CodeStart(NamedTuple):
    """Where a code and its base32 characters begin in a text, and its format number."""

    offset: int
    body: int
    form: str


def encode_run(run: ScoredRun, went_back: bool | None = None) -> str:
    """Return a run's share code. Raises BadInput if its embedded level is too large."""
    form = SCENARIO_CODE_FORMAT if needs_scenario_format(run.result) else RUN_CODE_FORMAT
    content = _compress(write_body(run, went_back), form)
    if len(content) > CONTENT_BYTES_MAX:
        advice = tr("records.share-file")
        raise BadInput(Problem("code", run.loaded_level.id, tr("records.a-small-level"), advice))
    return encode_frame(content, run.result.rules, form)


def encode_run_if_it_fits(run: ScoredRun, went_back: bool | None = None) -> str:
    """Return a run's share code, or "" if its embedded level is too large."""
    try:
        return encode_run(run, went_back)
    except BadInput:
        return ""


def encode_frame(content: bytes, rules: int, form: str = RUN_CODE_FORMAT) -> str:
    """Wrap any content as a code. `form` is the number in its prefix, such as `WEEK_CODE_FORMAT`."""
    frame = encode_varint(rules) + encode_varint(len(content)) + content
    return f"cap{form}:{_to_base32(frame + _checksum(frame))}"


def decode_frame(text: str, name: str, form: str = RUN_CODE_FORMAT) -> tuple[int, bytes]:
    """Return the rules version and content of the first code in a text. Raises like `decode_run`."""
    rules, content = _parse_frame(_extract_base32(text, name, form), name)
    return check_rules_version(rules, name), content


def clean_code(text: str) -> str:
    """Return the first code in a text as one word, without any wrapping or quoting; "" if it is missing or damaged."""
    form = code_format(text)
    try:
        rules, content = decode_frame(text, "", form)
    except BadInput, Undecided:
        return ""
    return encode_frame(content, rules, form)


def contains_code(text: str) -> bool:
    """Return whether a text contains a code. One that has its prefix may still be incomplete."""
    return _CODE_HINT.search(text) is not None and bool(code_format(text))


def code_format(text: str) -> str:
    """Return the format number of the first code in a text, such as `WEEK_CODE_FORMAT`, or "" if there is none."""
    return next((start.form for start in _find_starts(text)), "")


def replay_comes_first(text: str) -> bool:
    """Return whether a text has a replay before any code. Such a replay's level may itself mention codes."""
    replay = next(find_replays(text.replace("\r", "\n")), None)  # terminals paste line ends as CR
    return replay is not None and not contains_code(text[: replay[0]])


def is_playground_code(text: str) -> bool:
    return code_format(text) == PLAYGROUND_CODE_FORMAT


def decode_run(text: str, name: str = "code", allowance: Allowance | None = None) -> Replay:
    """Decode the first code in a text. `name` stands for it in messages, and `allowance` is that of its file.

    Raises BadInput for an invalid code, or Undecided if a newer capgame wrote it.
    """
    has_scenarios = code_format(text) == SCENARIO_CODE_FORMAT
    form = SCENARIO_CODE_FORMAT if has_scenarios else RUN_CODE_FORMAT
    rules, content = decode_frame(text, name, form)
    try:
        replay = read_body(_decompress(content, form), name, allowance, has_scenarios=has_scenarios)
        return replace(replay, rules=rules)
    except CannotRead as error:
        raise BadInput(Problem(name, "", str(error), missing=True)) from None
    except MalformedCode:
        advice = tr("records.only-capgame")
        raise BadInput(Problem(name, "", tr("records.of-a-run"), advice)) from None


def find_codes(text: str) -> list[tuple[int, str]]:
    """Return (offset, text up to the next code) for every code in a text."""
    starts = [start.offset for start in _find_starts(text)]
    return [(start, text[start:end]) for start, end in zip(starts, [*starts[1:], None], strict=False)]


def without_later_codes(text: str) -> str:
    """Cut a text before its second code, unless a replay comes first."""
    second = next(islice(_find_starts(text), 1, None), None)
    return text if second is None or replay_comes_first(text) else text[: second.offset]


def _find_starts(text: str) -> Iterator[_CodeStart]:
    """Yield the start of every code, in order."""
    prefixed = (_CodeStart(match.start(), match.end(), match[1]) for match in _CODE_PREFIX.finditer(text))
    previous: _CodeStart | None = None
    for start in merge(prefixed, _find_bare_starts(text)):
        is_body_of_previous = previous and start.offset == start.body and not _letters(text[previous.body : start.body])
        if not is_body_of_previous:
            yield start
        previous = start


def _find_bare_starts(text: str) -> Iterator[_CodeStart]:
    """Yield the frames that have a valid checksum, whatever precedes them.

    A text that is nothing but a damaged frame also counts, so that the error says what is wrong with it.
    """
    budget = _BARE_SEARCH_MAX
    for match in _BARE_START.finditer(text):
        start = match.start()
        header = ByteReader(_from_base32(_letters(text[start : start + 4 * _HEADER_LETTERS])))
        try:
            rules, length = header.number(), header.number(CONTENT_BYTES_MAX)
        except MalformedCode:
            continue
        span = 4 * length + 8 * _HEADER_LETTERS  # base32 takes 1.6 characters per byte; the rest allows for quoting
        if (budget := budget - min(span, len(text) - start)) < 0:
            return
        try:
            _, content = _parse_frame(_letters(text[start : start + span]), "")
        except BadInput:
            content = header.data[header.at :]
            if not (0 < rules <= RULES_VERSION and _ONE_LONG_WORD.fullmatch(text)):
                continue
        yield _CodeStart(start, start, _FORMAT_BY_FLAG.get(content[:1], WEEK_CODE_FORMAT))


def _letters(text: str) -> str:
    """Return a text's base32 characters. A link's escapes, such as `%20`, are not among them."""
    return _NOT_IN_ALPHABET.sub("", unquote(text).upper().translate(LOOKALIKE_CHARACTERS))


def _to_base32(data: bytes) -> str:
    return base64.b32hexencode(data).decode("ascii").rstrip("=").translate(_TO_CROCKFORD)


def _from_base32(letters: str) -> bytes:
    """Decode base32, dropping any incomplete final byte."""
    padded = letters + "0" * (-len(letters) % 8)
    return base64.b32hexdecode(padded.translate(_TO_BASE32HEX))[: len(letters) * 5 // 8]


def _extract_base32(text: str, name: str, form: str) -> str:
    """Check the first code's format, and return the base32 characters from its start on."""
    start = next(_find_starts(text), None)
    if start is None:
        advice = tr("records.code-advice", prefix=RUN_CODE_PREFIX)
        raise BadInput(Problem(name, text.strip(), tr("records.a-code"), advice))
    if start.form == PLAYGROUND_CODE_FORMAT != form:
        raise BadInput(Problem(name, "", tr("records.a-scored-run"), tr("records.playground-advice")))
    if form == PLAYGROUND_CODE_FORMAT and start.form in (*RUN_CODE_FORMATS, WEEK_CODE_FORMAT):
        raise BadInput(Problem(name, "", tr("records.a-playground"), tr("records.try-advice")))
    if start.form == WEEK_CODE_FORMAT != form:
        raise BadInput(Problem(name, "", tr("records.a-code-of-one"), tr("records.week-advice")))
    if start.form != form:
        raise Undecided(
            tr("records.newer-form", format=SCENARIO_CODE_FORMAT, newer=NEWER_VERSION_ADVICE, version=start.form),
            of=name,
        )
    return _letters(text[start.body : start.body + CODE_TEXT_MAX])


def _parse_frame(letters: str, name: str) -> tuple[int, bytes]:
    """Check the checksum, and return the rules version and content. Characters after the frame are ignored."""
    frame = ByteReader(_from_base32(letters))
    try:
        rules, content = frame.number(), frame.take(frame.number(CONTENT_BYTES_MAX))
        checked_bytes = frame.data[: frame.at]
        checksum = frame.take(_CHECKSUM_BYTES)
    except MalformedCode:
        _raise_corrupt(name)
    # The last character has unused bits, so a typo there might not change any byte.
    if checksum != _checksum(checked_bytes) or not letters.startswith(_to_base32(checked_bytes + checksum)):
        _raise_corrupt(name)
    return rules, content


def _checksum(data: bytes) -> bytes:
    """Return a CRC-32, which detects any single wrong character and any swap of neighbours."""
    return zlib.crc32(data).to_bytes(_CHECKSUM_BYTES, "big")


def _raise_corrupt(name: str) -> NoReturn:
    advice = tr("records.checksum-advice")
    raise BadInput(Problem(name, "", tr("records.whole"), advice))


def _compress(body: bytes, form: str) -> bytes:
    compressed = deflate(body)
    return _DEFLATED[form] + compressed if len(compressed) < len(body) else _PLAIN[form] + body


def _decompress(content: bytes, form: str) -> bytes:
    method, payload = content[:1], content[1:]
    if method not in (_PLAIN[form], _DEFLATED[form]):
        raise MalformedCode
    return payload if method == _PLAIN[form] else inflate(payload)
