"""Read YAML into a tree of strings with file positions (see `tree.py`).

1. Every scalar is a string: `no` is not a boolean and `1E5` is not a number. The schema assigns types.
2. Anchors, aliases and merge keys are expanded. Tags, tabs and multiple documents are rejected.
3. Size, depth and node count are capped while reading the event stream, so no input can be expensive. An alias counts
   as much as the value that it stands for, but shares that value's nodes, so a bomb is refused before it takes memory.
4. Every error has a position. If missing quotes are the likely cause, it shows the quoted form.
"""

from __future__ import annotations

import io
import re
from collections.abc import Iterator
from dataclasses import dataclass
from typing import NoReturn

from ruamel.yaml import YAML
from ruamel.yaml.error import MarkedYAMLError, StreamMark
from ruamel.yaml.events import (
    AliasEvent,
    CollectionEndEvent,
    CollectionStartEvent,
    DocumentStartEvent,
    Event,
    MappingStartEvent,
    NodeEvent,
    ScalarEvent,
    SequenceStartEvent,
    StreamEndEvent,
)

from capgame.errors import BadInput, Notice, Problem, close_matches, shorten
from capgame.i18n import tr, tr_lazy
from capgame.levels.yaml.indentation import find_misaligned_line, indentation
from capgame.levels.yaml.lookalikes import describe_invisible, describe_lookalike, find_lookalikes
from capgame.levels.yaml.quoting import apostrophe_advice, quoting_advice
from capgame.levels.yaml.tree import (
    FILE_BYTES_MAX,
    FilePosition,
    YamlDocument,
    YamlMapping,
    YamlNode,
    YamlScalar,
    YamlSequence,
    format_position,
    make_mapping,
    make_scalar,
    make_sequence,
)
from capgame.runtime.text_encoding import decode_text

NO_BREAK_SPACE = "[\u00a0\u202f]"  # these look like spaces, but YAML treats them as text
PROSE_KEYS = ("title", "story", "teaches", "hints", "debrief", "say", "name", "claim", "foresight")
_ACCIDENTAL_COMMENT = re.compile(r":? (#(?:[^\s#]| \d).*)")  # `Rack #2` and `ask in #ops`, but not `text # a remark`
LINE_MAX = 2_000
DEPTH_MAX = 16
NODES_MAX = 20_000
CHARACTERS_MAX = FILE_BYTES_MAX  # in all scalars together
MERGE_KEY = "<<"
_SURROGATE = re.compile(r"[\ud800-\udfff]")
_ANCHOR_NAME = re.compile(r"[\w-]+")

# Control characters and YAML's other line breaks, which would make line numbers differ from an editor's.
FORBIDDEN_CHARACTER = re.compile(
    r"[^\n\x20-\x7e\xa0-\u2027\u202a-\ud7ff\ue000-\ufefe\uff00-\ufffd\U00010000-\U0010ffff]"
)
README_ADVICE = tr_lazy("loader.readme")


@dataclass(frozen=True, slots=True)
class _Anchor:
    """An anchored value, and what an alias of it adds to the document's size."""

    node: YamlNode
    node_count: int
    character_count: int
    height: int


def read_yaml(data: bytes, name: str) -> YamlDocument:
    """Parse a file's top-level mapping, or raise BadInput with a position. `name` is the file name for messages."""
    return YamlTreeBuilder(_decode(data, name), name).document()


def read_events(text: str) -> tuple[str, list[Event]]:
    """Return the text as it is parsed, and the parser's events. Raises BadInput wherever `read_yaml` does."""
    text = _decode(text.encode("utf-8", "surrogatepass"), "level")
    builder = YamlTreeBuilder(text, "level")
    builder.document()
    return text, builder.events_read


class YamlTreeBuilder:
    """Builds the tree in one pass over the YAML parser's events."""

    def __init__(self, text: str, name: str) -> None:
        self._name = name
        self._lines = text.split("\n")
        self._events = self._parse_events(text)
        self.events_read: list[Event] = []
        self._node_count = 0
        self._character_count = 0
        self._anchors: dict[str, _Anchor | None] = {}  # None while the anchored value is being read
        self._top_level_key = self._latest_key = ""
        self._previous_end = StreamMark(name, 0, 0, 0)  # of a scalar; an empty value has no position of its own
        self._notices: list[Notice] = []
        self._keys_with_anchors: dict[str, None] = {}

    def document(self) -> YamlDocument:
        """Return the file's only document, which must be a mapping."""
        event = self._next_event()
        while not isinstance(event, NodeEvent):
            if isinstance(event, StreamEndEvent):
                self._fail(FilePosition(1, 1), "file", "", tr("loader.empty"), tr("loader.empty-advice"))
            event = self._next_event()
        root = self._build_node(event, 0)
        self._expect_end()
        if not isinstance(root, YamlMapping):
            self._fail(root.mark, "file", "", tr("loader.no-mapping"), tr("loader.begin-advice"))
        document = YamlDocument(root)
        document.mark, document.key_marks = root.mark, root.key_marks
        document.keys_with_anchors = tuple(self._keys_with_anchors)
        document.node_count = self._node_count
        document.notices = tuple(self._notices)
        return document

    def _expect_end(self) -> None:
        event = self._next_event()
        while not isinstance(event, StreamEndEvent):
            if isinstance(event, DocumentStartEvent):
                self._fail(_start_position(event), "document", "---", tr("loader.only-document"), tr("loader.one-file"))
            event = self._next_event()

    def _build_node(self, event: Event, depth: int) -> YamlNode:
        assert isinstance(event, NodeEvent), f"no node begins with {event}"
        if isinstance(event, AliasEvent):
            return self._expand_alias(event, depth)
        if event.anchor is None:
            return self._build_value(event, depth)
        self._anchors[event.anchor] = None
        self._keys_with_anchors[self._top_level_key] = None
        nodes_before, characters_before = self._node_count, self._character_count
        node = self._build_value(event, depth)
        nodes, characters = self._node_count - nodes_before, self._character_count - characters_before
        self._anchors[event.anchor] = _Anchor(node, nodes, characters, _height(node))
        return node

    def _expand_alias(self, event: AliasEvent, depth: int) -> YamlNode:
        mark, written = _start_position(event), f"*{event.anchor}"
        if event.anchor not in self._anchors:
            self._fail(mark, "alias", written, tr("spelling.known-anchor"), self._alias_advice(event.anchor, mark))
        anchor = self._anchors[event.anchor]
        if anchor is None:
            self._fail(mark, "alias", written, tr("spelling.not-recursive"), tr("spelling.write-out"))
        self._node_count += anchor.node_count
        self._character_count += anchor.character_count
        if self._node_count > NODES_MAX or self._character_count > CHARACTERS_MAX:
            expected = tr("spelling.within-expansion", nodes_max=NODES_MAX, characters_max=CHARACTERS_MAX)
            self._fail(mark, "alias", written, expected, tr("spelling.fewer-aliases"))
        self._check_limits(event, depth + anchor.height)
        return _relocated(anchor.node, mark)

    def _alias_advice(self, name: str, mark: FilePosition) -> str:
        if close := close_matches(name, (known for known, anchor in self._anchors.items() if anchor)):
            return tr("errors.did-you-mean", names=f"*{close[0]}")
        # Text such as `*urgent*` or `*|n1` was not meant as an alias.
        quoting = "" if _ANCHOR_NAME.fullmatch(name) else self._quoting_advice(mark)
        return quoting or tr("spelling.define-anchor", name=name)

    def _build_value(self, event: NodeEvent, depth: int) -> YamlNode:
        self._reject_tag(event)
        self._node_count += 1
        self._check_limits(event, depth)
        match event:
            case ScalarEvent():
                return self._build_scalar(event)
            case SequenceStartEvent():
                return self._build_sequence(_start_position(event), depth + 1)
            case MappingStartEvent():
                return self._build_mapping(_start_position(event), depth + 1)
        raise AssertionError(f"no value begins with {event}")

    def _build_scalar(self, event: ScalarEvent) -> YamlScalar:
        self._character_count += len(event.value)
        begin, end = event.start_mark, event.end_mark
        if not event.style and (self._top_level_key in PROSE_KEYS or self._latest_key in PROSE_KEYS):
            self._notice_comment_after(end if event.value else self._previous_end)
        self._previous_end = end
        quotes = 1 if event.style in ("'", '"') else 0
        as_written = begin.line == end.line and end.column - begin.column == len(event.value) + 2 * quotes
        mark = FilePosition(begin.line + 1, begin.column + 1 + quotes * as_written)
        scalar = make_scalar(event.value, mark, as_written)
        scalar.last_line = end.line + (end.column > 0)  # a block ends at the start of the next line
        return scalar

    def _notice_comment_after(self, end: StreamMark) -> None:
        if match := _ACCIDENTAL_COMMENT.match(self._lines[end.line], end.column):
            complaint = tr("loader.cut-by-comment", lost=repr(shorten(match[1])))
            where = format_position(self._name, FilePosition(end.line + 1, match.start(1) + 1))
            self._notices.append(Notice(self._latest_key, "", complaint, where=where, missing=True))

    def _build_sequence(self, mark: FilePosition, depth: int) -> YamlSequence:
        sequence = YamlSequence()
        sequence.mark = mark
        while not isinstance(event := self._next_event(), CollectionEndEvent):
            sequence.append(self._build_node(event, depth))
        return sequence

    def _build_mapping(self, mark: FilePosition, depth: int) -> YamlMapping:
        mapping = YamlMapping()
        mapping.mark, mapping.key_marks = mark, {}
        merges = False
        while not isinstance(event := self._next_event(), CollectionEndEvent):
            key = self._build_key(event, mapping, depth)
            self._latest_key = str(key)
            if depth == 1:
                self._top_level_key = str(key)
            merges = merges or (key == MERGE_KEY and isinstance(event, ScalarEvent) and not event.style)
            mapping.key_marks[key] = key.mark
            mapping[key] = value = self._build_node(self._next_event(), depth)
            if value == "" and value.mark.line != key.mark.line:  # the parser puts an empty value at the next token
                mapping[key] = make_scalar("", key.mark)
        return self._apply_merge(mapping) if merges else mapping

    def _apply_merge(self, mapping: YamlMapping) -> YamlMapping:
        """Replace `<<` with the keys that it names. The mapping's own keys win, then those of earlier sources."""
        value = mapping[MERGE_KEY]
        merged = make_mapping({}, mapping)
        sources = value if isinstance(value, YamlSequence) else [value]
        for source in sources:
            if not isinstance(source, YamlMapping):
                advice = tr("loader.example", example="<<: *defaults")
                self._fail(source.mark, MERGE_KEY, "", tr("spelling.mergeable"), advice)
            for key in (key for key in source if key not in merged):
                merged[key], merged.key_marks[key] = source[key], source.key_marks[key]
        for key in (key for key in mapping if key != MERGE_KEY):
            merged[key], merged.key_marks[key] = mapping[key], mapping.key_marks[key]
        return merged

    def _build_key(self, event: Event, mapping: YamlMapping, depth: int) -> YamlScalar:
        key = self._build_node(event, depth)
        if not isinstance(key, YamlScalar):
            self._fail(key.mark, "key", "", tr("loader.key-word"), self._quoting_advice(key.mark))
        if match := re.search(NO_BREAK_SPACE, key):
            raise BadInput(describe_lookalike(match[0], key[: match.start()], format_position(self._name, key.mark)))
        if key in mapping:
            first = mapping.key_marks[key].line
            advice = tr("spelling.merge-both") if key == MERGE_KEY else tr("loader.keep-one-of-two")
            self._fail(key.mark, "key", key, tr("loader.key-twice", first=first), advice)
        return key

    def _reject_tag(self, event: NodeEvent) -> None:
        """Reject a tag. Levels do not need them, and they are a known way to attack YAML readers."""
        mark = _start_position(event)
        if isinstance(event, ScalarEvent | CollectionStartEvent) and event.ctag is not None:
            written = self._line_at(mark)[mark.column - 1 :].split(" ")[0]
            self._fail(mark, "tag", written, tr("loader.no-tag"), tr("loader.tag-advice"))

    def _check_limits(self, event: Event, depth: int) -> None:
        if depth > DEPTH_MAX:
            self._fail(
                _start_position(event),
                "nesting",
                "",
                tr("loader.depth", depth_max=DEPTH_MAX),
                tr("loader.depth-advice"),
            )
        if self._node_count > NODES_MAX:
            self._fail(
                _start_position(event), "file", "", tr("loader.size", nodes_max=NODES_MAX), tr("loader.size-advice")
            )

    def _next_event(self) -> Event:
        event = next(self._events)
        if isinstance(event, ScalarEvent) and event.style == '"':
            event.value = self._join_surrogates(event)
        self.events_read.append(event)
        return event

    def _join_surrogates(self, event: ScalarEvent) -> str:
        """Return a quoted text with each pair of escapes, as JSON writes an emoji, read as one character.

        Half of a pair gets a notice, and becomes the replacement character.
        """
        text: str = event.value.encode("utf-16", "surrogatepass").decode("utf-16", "surrogatepass")
        for half in _SURROGATE.findall(text):
            where = format_position(self._name, _start_position(event))
            expected = tr("loader.a-whole-character")
            self._notices.append(
                Notice("escape", f"\\u{ord(half):04x}", expected, tr("loader.surrogate-advice"), where)
            )
        return _SURROGATE.sub("\N{REPLACEMENT CHARACTER}", text)

    def _parse_events(self, text: str) -> Iterator[Event]:
        """Yield the parser's events, converting any exception to BadInput with a position."""
        try:
            yield from YAML(typ="safe", pure=True).parse(io.StringIO(text))
        except MarkedYAMLError as error:
            self._fail_on_syntax(error)
        except Exception as error:
            # The scanner raises other exceptions for some bad input, such as OverflowError for `"\UFFFFFFFF"`.
            self._fail(FilePosition(1, 1), "file", "", f"YAML: {shorten(str(error))}", README_ADVICE)

    def _fail_on_syntax(self, error: MarkedYAMLError) -> NoReturn:
        at = error.problem_mark or error.context_mark
        mark = FilePosition(at.line + 1, at.column + 1) if at else FilePosition(1, 1)
        reason = str(error.problem or error.context or tr("loader.unreadable"))
        if advice := apostrophe_advice(line := self._line_at(mark)):
            self._fail(mark, "YAML", line.strip(), tr("loader.parsed", why=tr("loader.apostrophe")), advice)
        if lines := find_misaligned_line(self._lines, mark.line):
            self._fail_on_indentation(*lines)
        advice = self._quoting_advice(mark) or tr("loader.syntax-advice")
        self._fail(mark, "YAML", self._line_at(mark).strip(), tr("loader.parsed", why=reason), advice)

    def _fail_on_indentation(self, number: int, spaces: int) -> NoReturn:
        line = self._lines[number - 1]
        mark, advice = FilePosition(number, indentation(line) + 1), tr("authoring.indent-by", spaces=spaces)
        expected = tr("loader.parsed", why=tr("authoring.misaligned"))
        self._fail(mark, "YAML", line.strip(), expected, advice)

    def _quoting_advice(self, mark: FilePosition) -> str:
        return quoting_advice(self._line_at(mark), mark.column)

    def _line_at(self, mark: FilePosition) -> str:
        return self._lines[mark.line - 1] if mark.line <= len(self._lines) else ""

    def _fail(self, mark: FilePosition, subject: str, value: str, expected: str, advice: str) -> NoReturn:
        raise BadInput(Problem(subject, value, expected, advice, format_position(self._name, mark)))


def _height(node: YamlNode) -> int:
    """Return how many levels of nesting there are below a node."""
    if isinstance(node, YamlScalar):
        return 0
    children = node.values() if isinstance(node, YamlMapping) else node
    return max((1 + _height(child) for child in children), default=0)


def _relocated(node: YamlNode, mark: FilePosition) -> YamlNode:
    """Return a collection as if it started at an alias. Its contents keep their positions, and so does a scalar."""
    if isinstance(node, YamlScalar):
        return node
    copy = make_mapping(node, node) if isinstance(node, YamlMapping) else make_sequence(node, mark)
    copy.mark = mark
    return copy


def _start_position(event: Event) -> FilePosition:
    return FilePosition(event.start_mark.line + 1, event.start_mark.column + 1)


def _decode(data: bytes, name: str) -> str:
    """Decode a file and normalize its line endings. Raises BadInput for excess size and forbidden characters."""
    if len(data) > FILE_BYTES_MAX:
        expected = tr("records.within-bytes", bytes_max=FILE_BYTES_MAX)
        raise BadInput(Problem("file", "", expected, tr("loader.usual-size"), f"{name}:1:1"))
    try:
        text = decode_text(data)
    except UnicodeDecodeError as error:
        mark = _position_after(decode_text(data[: error.start]))
        bad = f"byte 0x{data[error.start]:02x}"
        raise BadInput(Problem("text", bad, "UTF-8", tr("loader.utf-8-advice"), format_position(name, mark))) from None
    text = text.replace("\r\n", "\n").replace("\r", "\n")
    if match := FORBIDDEN_CHARACTER.search(text):
        raise BadInput(_forbidden_character_problem(text, match.start(), name))
    for number, line in enumerate(text.split("\n"), 1):
        if len(line) > LINE_MAX:
            where = format_position(name, FilePosition(number, LINE_MAX + 1))
            expected = tr("loader.a-short-line", line_max=LINE_MAX)
            raise BadInput(Problem("line", "", expected, tr("loader.break-line"), where))
    return text


def reject_no_break_spaces(data: bytes, name: str, error: BadInput | None = None) -> None:
    """Raise BadInput for the fences and the invisible or full-width characters that are the likely cause of `error`."""
    places = (re.match(rf"{re.escape(name)}:(\d+)", problem.where) for problem in (error.problems if error else ()))
    if problems := list(find_lookalikes(_decode(data, name), name, [int(place[1]) for place in places if place])):
        raise BadInput(*problems) from None


def _forbidden_character_problem(text: str, offset: int, name: str) -> Problem:
    where = format_position(name, _position_after(text[:offset]))
    if text[offset] == "\t":
        return Problem("tab", "", tr("loader.indent"), tr("loader.tab-advice"), where)
    if text[offset] == "\ufeff":
        return describe_invisible(text[offset], where)
    code = f"U+{ord(text[offset]):04X}"
    return Problem("character", code, tr("loader.a-character"), tr("loader.take-out"), where)


def _position_after(before: str) -> FilePosition:
    """Return the position just after the text `before`."""
    return FilePosition(before.count("\n") + 1, len(before) - (before.rfind("\n") + 1) + 1)
