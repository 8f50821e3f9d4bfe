"""A history file read as a stream of text: decompression, decoding, and error locations.

1. Consumed text is dropped. Each chunk is at least as long as the text still held, so even a single huge line is read
   in linear time.
2. An invalid byte or a NUL is an error, reported at its location.
3. CR and CRLF are read as LF. Lines and columns count from 1, columns in characters.
4. A `place` is a character offset from the start of the file. It can be located until `mark`, the start of the current
   operation, moves past it.
"""

from __future__ import annotations

import codecs
import gzip
import io
import zlib
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import replace
from gzip import BadGzipFile
from typing import Any, BinaryIO, NoReturn, Protocol

from capgame.checkers.history.entry import EVENT_TYPES, FINAL_READ, KNOSSOS_DIALECT, NEMESIS, HistoryEntry
from capgame.checkers.history.skipped import AffectedVerdicts, SkipLog, SkippedKind
from capgame.errors import BadInput, Problem
from capgame.i18n import tr
from capgame.runtime.text_encoding import BYTE_ORDER_MARK, START_BYTES, encoding_of

CHUNK_BYTES = 1 << 18
SNIFF_LENGTH = 1 << 16  # characters used to detect the format


class HistorySource:
    """A sliding window over a file's text, and the state that its reader accumulates.

    `text[at:]` has been read but not consumed, and `base` is the offset of `text[0]` in the file.
    """

    def __init__(self, file: BinaryIO, name: str, operations: Mapping[str, str] | None = None) -> None:
        self.name = name
        self.operations = operations or {}  # the file's operation names or codes -> the model's names
        self.expected: Sequence[str] = ()  # the operations of the model, if one was named
        self.renamed: set[str] = set()  # the keys of `operations` that occurred
        self.skips = SkipLog()
        self.dialect = KNOSSOS_DIALECT  # set once the format and the options are known
        self.details: dict[int, Any] = {}  # by the number of an invocation; see `history/details.py`
        self.stray_infos: list[tuple[str, int]] = []  # (f, line) of `info` lines whose process invoked nothing
        self.quiet_from = 0  # the number of the first entry after the last action of the nemesis
        self.final_from: int | None = None  # the first entry after the test began waiting for recovery
        self.text = ""
        self.at = 0
        self.base = 0
        self.mark = 0  # index in `text` from which `more` keeps the text
        self.over = False  # the end of the file was reached
        self._counted = 0  # `_line` includes the newlines before this index of `text`
        self._line = 1
        self._column = 0  # of text[0] in its line
        self._begin = -1  # index of the last newline before `_counted`; negative if it was dropped
        self._file, encoding = self._catch_gzip_errors(lambda: open_decompressed(file))
        self._decoder = io.IncrementalNewlineDecoder(codecs.getincrementaldecoder(encoding)(), translate=True)
        self.more()
        self.text = self.text.removeprefix(BYTE_ORDER_MARK)

    def more(self) -> bool:
        """Read another chunk and drop the text before `mark`. Return False if the file had already ended."""
        if self.over:
            return False
        self._drop_consumed()
        size = max(CHUNK_BYTES, len(self.text))
        chunk = self._catch_gzip_errors(lambda: self._file.read(size))
        self.over = not chunk
        self.text += self._decode(chunk)
        return True

    def rename(self, f: str) -> str:
        """Return the name that `--operation` gives this operation, or its own."""
        key = f if f in self.operations else f.lower()
        if key not in self.operations:
            return f
        self.renamed.add(key)
        return self.operations[key]

    def renaming(self, entries: Iterator[HistoryEntry]) -> Iterator[HistoryEntry]:
        """Apply `rename` to the operations of clients."""
        return map(self._rename_entry, entries) if self.operations else entries

    def _rename_entry(self, entry: HistoryEntry) -> HistoryEntry:
        if entry.type not in EVENT_TYPES:
            return entry
        return entry._replace(f=self.rename(entry.f), final=entry.final or entry.f == FINAL_READ)

    def skip_stray_answer(self, process: str, type_: object, f: object, line: int) -> None:
        """Handle a line of a named process that never invoked anything: a nemesis, or a client whose line is lost."""
        if process == NEMESIS:
            return
        if type_ in ("ok", "fail"):
            self.skips.add(
                SkippedKind.OPERATION,
                tr("formats.without-invocation", f=f"{process} {type_}"),
                line,
                AffectedVerdicts.BOTH,
            )
        elif type_ == "info":
            self.stray_infos.append((self.rename(str(f).removeprefix(":")), line))

    def head(self) -> str:
        """Return the start of the unconsumed text, for format detection."""
        return self.text[self.at : self.at + SNIFF_LENGTH]

    def lines(self) -> Iterator[tuple[int, str]]:
        """Yield the number and text of each line, without its newline."""
        number = 0
        while True:
            end = self.text.find("\n", self.at)
            if end < 0:
                if self.more():
                    continue
                if self.at < len(self.text):
                    yield number + 1, self.text[self.at :]
                return
            number += 1
            start, self.at = self.at, end + 1
            self.mark = self.at
            yield number, self.text[start:end]

    def locate(self, place: int) -> tuple[int, int]:
        """Return the line and column of an offset. The cost is proportional to the distance from the previous call."""
        index, counted, text = place - self.base, self._counted, self.text
        if index >= counted:
            newlines = text.count("\n", counted, index)
            if newlines:
                self._line += newlines
                self._begin = text.rfind("\n", counted, index)
        else:
            self._line -= self.text.count("\n", index, self._counted)
            begin = self.text.rfind("\n", 0, index)
            self._begin = begin if begin >= 0 else -1 - self._column
        self._counted = index
        return self._line, index - self._begin

    def refuse(self, place: int, thing: str, value: str, expected: str, advice: str = "") -> NoReturn:
        """Raise BadInput for a problem at a character offset."""
        self.refuse_at(*self.locate(place), Problem(thing, value, expected, advice))

    def refuse_at(self, line: int, column: int, problem: Problem) -> NoReturn:
        """Raise BadInput for a problem at a line and column."""
        raise BadInput(replace(problem, where=f"{self.name}:{line}:{column}"))

    def refuse_entry(self, entry: HistoryEntry, thing: str, value: str, expected: str, advice: str = "") -> NoReturn:
        self.refuse_at(entry.line, entry.column, Problem(thing, value, expected, advice))

    def _drop_consumed(self) -> None:
        mark = min(self.mark, self.at)
        self._line, column = self.locate(self.base + mark)
        self._column = column - 1
        self.text = self.text[mark:]
        self.at, self.base = self.at - mark, self.base + mark
        self.mark = self._counted = 0
        self._begin = -column

    def _catch_gzip_errors[T](self, read: Callable[[], T]) -> T:
        try:
            return read()
        except (EOFError, BadGzipFile, zlib.error) as error:
            return self._reject_after("", "gzip", tr("formats.whole"), tr("formats.gzip-cut-off", error=error))

    def _decode(self, chunk: bytes) -> str:
        try:
            text = self._decoder.decode(chunk, final=not chunk)
        except UnicodeDecodeError as error:
            valid_prefix = error.object[: error.start].decode(error.encoding)
            value = f"byte 0x{error.object[error.start]:02x}"
            self._reject_after(
                valid_prefix, value, tr("formats.text-in", encoding=error.encoding.upper()[:6]), tr("formats.convert")
            )
        if "\0" in text:
            self._reject_after(text[: text.index("\0")], "NUL", tr("formats.a-character"), tr("formats.binary"))
        return text

    def _reject_after(self, before: str, value: str, expected: str, advice: str) -> NoReturn:
        self.text += before.replace("\r\n", "\n").replace("\r", "\n")
        self.refuse(self.base + len(self.text), "history", value, expected, advice)


GZIP_MAGIC = b"\x1f\x8b"


class Readable(Protocol):
    def read(self, size: int, /) -> bytes: ...


class _PrefixedReader:
    """A stream with its already consumed first bytes put back in front."""

    def __init__(self, begin: bytes, file: Readable) -> None:
        self._begin, self._file = begin, file

    def read(self, size: int, /) -> bytes:
        begin, self._begin = self._begin[:size], self._begin[size:]
        return begin if len(begin) == size else begin + self._file.read(size - len(begin))

    def seek(self, _offset: int, /) -> int:
        raise OSError("it is read once")


def open_decompressed(file: BinaryIO) -> tuple[Readable, str]:
    """Return a stream of the file's bytes, gunzipped if necessary, and their encoding.

    Reading it may raise OSError, EOFError or zlib.error.
    """
    begin = file.read(START_BYTES)
    if not begin.startswith(GZIP_MAGIC):
        return _PrefixedReader(begin, file), encoding_of(begin)
    decompressed = gzip.GzipFile(fileobj=_PrefixedReader(begin, file), mode="rb")
    begin = decompressed.read(START_BYTES)
    return _PrefixedReader(begin, decompressed), encoding_of(begin)
