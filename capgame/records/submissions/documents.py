"""Reads JSON, HTML and SVG as passages of plain text, each with its author if the document names one."""

from __future__ import annotations

import json
import re
from collections import Counter
from collections.abc import Iterator, Sequence
from contextlib import suppress
from html import unescape
from html.parser import HTMLParser
from typing import NamedTuple

from capgame.errors import CapgameError
from capgame.records.replay_file import find_replays
from capgame.records.share_code import code_format, contains_code, decode_frame, find_codes

JSON_DEPTH_MAX = 100
TAGS_MAX = 300_000  # a page with more is read as plain text, which is ten times faster
MARKUP_SUFFIXES = (".html", ".htm", ".svg")

_MARKUP_START = re.compile(r"\s*<(?:!doctype|\?xml|html|head|meta|body|div|p|span|pre|table|svg)[\s>]", re.IGNORECASE)
_LINE_BREAK_TAGS = frozenset({"br", "div", "p", "pre", "tr", "li", "h1", "h2", "h3", "h4", "blockquote", "title"})
_AUTHOR_CLASS = re.compile(r"(?:\b|_)(?:author|sender|from.?name|user.?name)(?:.?name)?(?:\s|$)", re.IGNORECASE)
_BLANKS = re.compile(r"\s*")
# The keys that may name a person, best first, without their case and punctuation. The value may be another object.
_NAME_KEYS = (
    "realname", "fullname", "displayname", "sendername", "authorname", "studentname", "userprofile", "from", "author",
    "sender", "student", "player", "who", "name", "nickname", "username", "user", "email",
)  # fmt: skip
_IDENTIFYING_KEY = re.compile("mail|(?:first|last|given|family|sur).?name", re.IGNORECASE)
_TEXT_KEYS = ("text", "body", "content")  # of a chat message


class Passage(NamedTuple):
    text: str
    author: str = ""
    fields: tuple[str, ...] = ()  # the names and addresses in its JSON record
    is_repeat: bool = False  # of the text of its own message


class _JsonObject(NamedTuple):
    """Unlike a dict, this keeps the values of a repeated key."""

    pairs: list[tuple[str, object]]


def is_markup(text: str, name: str) -> bool:
    return _MARKUP_START.match(text) is not None or (name.lower().endswith(MARKUP_SUFFIXES) and "</" in text)


def read_markup(markup: str) -> list[Passage]:
    """Return the text of HTML or SVG, with any code that is only in a link, a tag or a comment.

    Whatever the parser makes of the source, each intact code in it is in the result, or repeats its link's text.
    """
    if markup.count("<") > TAGS_MAX:
        return [Passage(markup)]
    reader = _MarkupReader()
    try:
        reader.feed(markup)  # `close` is not called: it takes quadratic time on unfinished tags
        rest = unescape(reader.rawdata)
    except AssertionError, ValueError:  # the parser may reject `<![unknown`, or `&#` with thousands of digits
        return [Passage(markup)]
    reader.end_link()
    reader.passages[-1][1].append(rest)
    passages = [Passage("".join(pieces), author) for author, pieces in reader.passages]
    return [*passages, *_missed_codes(markup, [*(passage.text for passage in passages), *reader.repeated_links])]


def read_json(text: str) -> list[Passage] | None:
    """Return the strings of JSON or JSON Lines that may hold a run, or None if it is neither or nested too deeply."""
    if not text.lstrip().startswith(("[", "{")):
        return None
    decoder = json.JSONDecoder(object_pairs_hook=_JsonObject, parse_int=float, strict=False)
    values, position = [], _skip_blanks(text, 0)
    with suppress(ValueError, RecursionError):
        while position < len(text):
            value, end = decoder.raw_decode(text, position)
            values.append(value)
            position = _skip_blanks(text, end)
        return list(_json_passages(values, Passage(""), 0)) or [Passage("")]
    return None


def _missed_codes(source: str, parsed: Sequence[str]) -> Iterator[Passage]:
    """Yield a passage for each copy of an intact code that the source has and the parsed texts lack."""
    unmatched = Counter(frame for text in parsed for frame, _ in _intact_codes(text))
    for frame, code in _intact_codes(source):
        unmatched[frame] -= 1
        if unmatched[frame] < 0:
            yield Passage(code)


def _intact_codes(text: str) -> Iterator[tuple[tuple[int, bytes], str]]:
    for _, code in find_codes(text):
        with suppress(CapgameError):
            yield decode_frame(code, "", code_format(code)), code


def _skip_blanks(text: str, position: int) -> int:
    blanks = _BLANKS.match(text, position)
    return blanks.end() if blanks else position


def _json_passages(value: object, context: Passage, depth: int) -> Iterator[Passage]:
    """Yield each string in a JSON value that may hold a run.

    `context` has the author and the fields of the enclosing record.
    """
    if depth > JSON_DEPTH_MAX:
        raise RecursionError
    if isinstance(value, str):
        if contains_code(value) or "capgame" in value:
            yield context._replace(text=value)
    elif isinstance(value, list):
        for item in value:
            yield from _json_passages(item, context, depth + 1)
    elif isinstance(value, _JsonObject) and value.pairs:
        yield from _record_passages(value, context, depth)


def _record_passages(record: _JsonObject, context: Passage, depth: int) -> Iterator[Passage]:
    """Yield the passages in a JSON object's keys and values, with the author that it names or inherits."""
    strings = [(key, item) for key, item in record.pairs if isinstance(item, str)]
    author = _json_author(record)
    fields = tuple(item for key, item in strings if _IDENTIFYING_KEY.search(key))
    if author or fields:
        context = Passage("", author or context.author, fields)
    text_key = next((key for key, _ in record.pairs if key in _TEXT_KEYS), None)
    # {"Ada": CODE, "Ben": CODE}
    is_keyed_by_name = not (author or text_key) and sum(contains_code(item) for _, item in strings) > 1
    passages: list[tuple[str, Passage]] = []
    for key, item in record.pairs:
        item_context = Passage("", key) if is_keyed_by_name else context
        in_key = _json_passages(key, Passage(""), depth)
        in_item = _json_passages(item, item_context, depth + 1)
        passages += [(key, passage) for passage in (*in_key, *in_item)]
    yield from _mark_repeats(passages, text_key)


def _mark_repeats(passages: Sequence[tuple[str, Passage]], text_key: str | None) -> Iterator[Passage]:
    """Yield a message's passages, given with their keys, and mark those that only repeat the runs under `text_key`.

    Telegram and Slack store a message's text a second time, with its formatting.
    """
    in_text: set[tuple[str, object]] = set()
    for key, passage in passages:
        if key == text_key:
            in_text.update((passage.author, run) for run in _runs(passage.text))
    for key, passage in passages:
        if in_text and key != text_key and all((passage.author, run) in in_text for run in _runs(passage.text)):
            yield passage._replace(is_repeat=True)
        else:
            yield passage


def _runs(text: str) -> Iterator[object]:
    """Yield something that identifies each replay and code, whether or not it is intact."""
    yield from (replay for _, _, replay in find_replays(text))
    for _, code in find_codes(text):
        yield next((frame for frame, _ in _intact_codes(code)), code.split()[0])


def _json_author(record: _JsonObject, depth: int = 0) -> str:
    values = {re.sub(r"[\W_]", "", key.lower()): value for key, value in record.pairs}
    for value in filter(None, map(values.get, _NAME_KEYS)):
        if isinstance(value, str) and not contains_code(value):
            return value
        if isinstance(value, _JsonObject) and depth < 2 and (name := _json_author(value, depth + 1)):
            return name
    return ""


class _MarkupReader(HTMLParser):
    """Starts a passage at each element whose class says that it names an author."""

    def __init__(self) -> None:
        super().__init__()
        self.passages: list[tuple[str, list[str]]] = [("", [])]  # the author, and the pieces of the text
        self.repeated_links: list[str] = []  # the addresses that were left out
        self._expects_author = False
        self._is_between_cells = False
        self._link, self._link_text = "", list[str]()

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        if contains_code(" ".join([tag, *(name for name, _ in attrs)])):  # not a tag, but `<CODE>` or `<ADDRESS#CODE>`
            self.handle_data(self.get_starttag_text() or "")
            return
        self._mark_boundary(tag)
        self._is_between_cells = tag == "tr"
        for name, value in attrs:
            if name == "class" and _AUTHOR_CLASS.search(value or ""):
                self._expects_author = True
            elif name == "href" and tag == "a":
                self.end_link()
                self._link = value or ""
            elif value and not value.startswith("data:"):
                self.handle_comment(value)

    def handle_endtag(self, tag: str) -> None:
        if tag == "a":
            self.end_link()
        self._mark_boundary(tag)
        self._is_between_cells = tag in ("td", "th")
        if self._is_between_cells:
            self._write("\t")

    def handle_data(self, data: str) -> None:
        if data.isspace() and (self._is_between_cells or self._expects_author):
            return
        if self._expects_author and not contains_code(data):
            self.passages.append((data, []))
        else:
            self._write(data)
        self._expects_author = False
        if self._link:
            self._link_text.append(data)

    def handle_comment(self, data: str) -> None:
        if contains_code(data):
            self._write(f"{data} ")

    def unknown_decl(self, data: str) -> None:
        self.handle_comment(data)  # CDATA

    def end_link(self) -> None:
        """Write the link's address, unless its text was the whole code, as that of a bare link is."""
        text = "".join(self._link_text).strip()
        if self._link.endswith(text) and contains_code(text):
            self.repeated_links.append(self._link)
        else:
            self.handle_comment(self._link)
        self._link, self._link_text = "", []

    def _mark_boundary(self, tag: str) -> None:
        if tag in _LINE_BREAK_TAGS:
            self._write("\n")

    def _write(self, text: str) -> None:
        self.passages[-1][1].append(text)
