"""Finds the replays and share codes in one text: a replay file, a chat log, a table, JSON or a web page."""

from __future__ import annotations

import re
from bisect import bisect_right
from collections import Counter
from collections.abc import Iterator, Sequence
from functools import cache
from itertools import groupby, takewhile
from typing import NamedTuple

from capgame.errors import CapgameError
from capgame.i18n import languages, tr, using_language
from capgame.records.allowance import Allowance
from capgame.records.links import strip_trailing_url
from capgame.records.replay_file import REPLAY_SUFFIX, Replay, find_replays, is_replay, parse_replay
from capgame.records.share_code import clean_code, decode_run, find_codes
from capgame.records.share_text import add_header_claims
from capgame.records.submissions.documents import is_markup, read_json, read_markup
from capgame.records.submissions.recording import Recording
from capgame.records.submissions.senders import (
    SEARCHED_LINE_MAX,
    credit,
    forwarded_author,
    guess_sender,
    last_author,
    looks_like_name,
    tidy_name,
)
from capgame.records.submissions.tables import TABLE_SUFFIXES, TITLE_ROWS_MAX, Row, read_rows

# These identify `capgame report` output in any language: the HTML page's data, and the Markdown budget table.
_REPORT_MARKERS = ('<script type="application/octet-stream" id="data">', "|---|---:|---:|---:|---|")
_REPORT_DATA = re.compile(f"({re.escape(_REPORT_MARKERS[0])})[A-Za-z0-9+/=]+(?=</script>)")
_TABLE_LINES_MAX, _CELLS_MAX = 200_000, 100
_JSON_KEY = re.compile(r'"(\w{1,40})": ?"[^"\n]{0,200}\Z')  # in JSON that could not be parsed
_LABELLED_COMMAND = re.compile(r"(.+)capgame (?:try|report|replay --look) ")
_OPENING_FENCE = re.compile(r"```\w{0,20}\s*\Z")


class _Match(NamedTuple):
    """A code and the text after it, or a replay, with the line on which it starts."""

    line: int
    content: str
    is_code: bool
    before: str
    offset: int = 0
    before_offset: int = 0


class _Context(NamedTuple):
    """What the record around a run says about its sender. See `Recording`."""

    guess: str
    fields: tuple[str, ...]
    top_rows: tuple[tuple[str, ...], ...] = ()
    doubt: str = ""


class _Sender(NamedTuple):
    """A recording's `sender` and `label`."""

    name: str
    label: str


def search_text(text: str, name: str, allowance: Allowance, *, lines: Sequence[int] = ()) -> list[Recording]:
    """Return the recordings in a text. Several get their line numbers; `lines` are those in an enclosing file."""
    text = _REPORT_DATA.sub(r"\1", text)  # base64 has thousands of words that start like a code
    passages = read_json(text)
    is_page = passages is None and is_markup(text, name)
    if is_page:
        passages = read_markup(text)
    if passages is None:
        return _search_plain_text(text, name, allowance, lines)

    matches_by_passage = [list(_find_matches(passage.text)) for passage in passages]
    count = sum(map(len, matches_by_passage))
    if len(lines) != count:
        lines = _lines_in_source(text, count)
    places = _name_places(name, lines)
    is_named_by_file = count == 1 and (is_page or _is_written_by_game(text, name))
    recordings = []
    for passage, matches in zip(passages, matches_by_passage, strict=True):
        author = tidy_name(passage.author)
        for match, context in zip(matches, _text_contexts(matches), strict=True):
            place = next(places)
            if passage.is_repeat:
                continue
            sender = _sender_from_guess(context.guess, count, is_named_by_file=is_named_by_file)
            if author:
                credited = credit(sender.label, author) if len(matches) > 1 else author
                sender = _Sender(credited, label=credited)
            record = context._replace(fields=passage.fields or context.fields)
            recordings.append(_make_recording(place, _read_match(match, place, allowance), match, record, sender))
    return recordings


def find_lines(text: str) -> list[int]:
    """Return the line on which each run starts in a plain text."""
    return [match.line for match in _find_matches(text)]


def is_report(text: str) -> bool:
    return any(marker in text for marker in _REPORT_MARKERS)


def read_replay(text: str, name: str) -> Recording:
    """Return a text that should be a replay file as a recording, with the error if it is not."""
    return Recording(name, _read_match(_Match(1, text, False, ""), name, Allowance()))


def _search_plain_text(text: str, name: str, allowance: Allowance, lines: Sequence[int]) -> list[Recording]:
    """Return the recordings in a text that is neither JSON nor markup, such as a replay file, a chat log or a table."""
    matches = list(_find_matches(text))
    is_damaged_replay = is_replay(text) and all(match.is_code for match in matches)
    if is_damaged_replay:
        return [read_replay(text, name)]
    if not matches:
        return []
    if len(lines) != len(matches):
        lines = [match.line for match in matches]
    is_named_by_file = len(matches) == 1 and _is_written_by_game(text, name)
    rows = _table_rows(text, name)
    contexts = _row_contexts(matches, rows, name) if rows else _text_contexts(matches)
    recordings = []
    for match, context, place in zip(matches, contexts, _name_places(name, lines), strict=True):
        sender = _sender_from_guess(context.guess, len(matches), is_named_by_file=is_named_by_file)
        replay = _read_match(match, place if match.is_code else name, allowance)  # a replay's errors have their lines
        recordings.append(_make_recording(place, replay, match, context, sender))
    return recordings


def _lines_in_source(source: str, count: int) -> Sequence[int]:
    """Return the lines of the `count` runs in JSON or markup, or 1, 2, 3... if the source shows another number."""
    if count > 1:  # a single run is named without its line
        lines = find_lines(source)
        if len(lines) == count:
            return lines
    return range(1, count + 1)


def _is_written_by_game(text: str, name: str) -> bool:
    return name.endswith(REPLAY_SUFFIX) or is_report(text)


def _sender_from_guess(guess: str, run_count: int, *, is_named_by_file: bool) -> _Sender:
    """Decide whether the words before a run, `guess`, serve as its sender's name and as its label."""
    if is_named_by_file:
        return _Sender("", label="")
    if looks_like_name(guess):
        return _Sender(guess, label=guess)
    if run_count > 1:
        return _Sender(guess, label="")
    return _Sender("", label="")  # a file's name says more than `Here is my run`


def _make_recording(
    place: str, replay: Replay | CapgameError, match: _Match, context: _Context, sender: _Sender
) -> Recording:
    return Recording(
        place,
        replay,
        sender.name,
        match.content if match.is_code else "",
        match.before,
        label=sender.label,
        fields=context.fields or (sender.name or context.guess,),
        top_rows=context.top_rows,
        doubt=context.doubt,
        replay_text="" if match.is_code else match.content,
    )


def _table_rows(text: str, name: str) -> list[Row]:
    is_table = name.lower().endswith(TABLE_SUFFIXES) and max(map(text.count, "\r\n")) <= _TABLE_LINES_MAX
    return read_rows(text) if is_table else []


def _text_contexts(matches: Sequence[_Match]) -> Iterator[_Context]:
    """Yield the guessed sender of each run, with the cells before it on its line.

    Outside a CSV file, as in a web page's table, cells are separated by tabs.
    """
    for match, guess in zip(matches, _guess_senders(matches), strict=True):
        yield _Context(guess, _short_cells(match.before.rpartition("\n")[2].split("\t")[:-1]))


def _row_contexts(matches: Sequence[_Match], rows: Sequence[Row], name: str) -> Iterator[_Context]:
    """Describe each run by the row whose characters hold it, and by no other."""
    top = takewhile(lambda row: matches[0].offset >= row.span.stop, rows[:TITLE_ROWS_MAX])
    top_rows = tuple(_short_cells(row.cells) for row in top)
    starts = [row.span.start for row in rows]
    as_text = dict(zip(matches, _guess_senders(matches), strict=True))
    for index, found in groupby(matches, lambda match: bisect_right(starts, match.offset)):
        row, own = rows[index - 1], list(found)
        if row.is_malformed or len(row.cells) == 1:
            doubt = tr("records.stray-quote", where=f"{name}:{row.line}") if row.is_malformed else ""
            yield from (_Context(as_text[match], (), doubt=doubt) for match in own)
            continue
        own[0] = own[0]._replace(before=own[0].before[max(0, row.span.start - own[0].before_offset) :])
        yield from (_Context(guess, _short_cells(row.cells), top_rows) for guess in _guess_senders(own))


def _short_cells(cells: Sequence[str]) -> tuple[str, ...]:
    return tuple(cell if len(cell) <= SEARCHED_LINE_MAX else "" for cell in cells[:_CELLS_MAX])


def _name_places(name: str, lines: Sequence[int]) -> Iterator[str]:
    """Yield `name:line` for each run, or `name:line:1`, `name:line:2` and so on for those that share a line.

    A text's only run gets the bare name.
    """
    if len(lines) == 1:
        yield name
        return
    totals = Counter(lines)
    seen = Counter[int]()
    for line in lines:
        seen[line] += 1
        yield f"{name}:{line}:{seen[line]}" if totals[line] > 1 else f"{name}:{line}"


def _find_matches(text: str) -> Iterator[_Match]:
    replays = list(find_replays(text))
    starts = [start for start, _, _ in replays]
    codes = [
        (start, start, code)
        for start, code in _without_echoes(find_codes(text), text)
        if not (index := bisect_right(starts, start)) or start >= replays[index - 1][1]
    ]
    previous_start, previous_end, line = 0, 0, 1
    for start, end, content in sorted([*replays, *codes]):
        line += text.count("\n", previous_start, start)
        yield _Match(line, content, start == end, strip_trailing_url(text[previous_end:start]), start, previous_end)
        previous_start, previous_end = start, end


def _without_echoes(codes: list[tuple[int, str]], text: str) -> list[tuple[int, str]]:
    """Leave out the copies of a code in the commands that `capgame replay` suggests for it."""
    suggested = {start for start, _ in codes if _is_suggestion(text[max(0, start - SEARCHED_LINE_MAX) : start])}
    if not suggested:
        return codes
    originals: dict[str, int] = {}
    for start, code in sorted(codes, key=lambda entry: entry[0] in suggested):
        originals.setdefault(clean_code(code), start)
    echoes = suggested.difference(originals.values())
    return [(start, code) for start, code in codes if start not in echoes]


def _is_suggestion(before: str) -> bool:
    command = _LABELLED_COMMAND.fullmatch(before.rpartition("\n")[2])
    return command is not None and command[1].strip("> \t") in _suggestion_labels()


@cache
def _suggestion_labels() -> frozenset[str]:
    labels = []
    for language in languages():
        with using_language(language):
            labels += [tr("rival.take-on"), tr("rival.watch"), tr("rival.read"), tr("puzzles.attack-try", command="")]
    return frozenset(map(str.strip, labels))


def _guess_senders(matches: Sequence[_Match]) -> Iterator[str]:
    author = forwarded = ""
    for match in matches:
        author = last_author(match.before) or author
        forwarded = forwarded_author(match.before) or forwarded
        guess = guess_sender(_OPENING_FENCE.sub("", match.before), author)
        key = _JSON_KEY.search(match.before)
        if (key and guess.strip('"') == key[1]) or (not author and _is_suggestion(match.before)):
            guess = ""
        yield guess if looks_like_name(guess) else forwarded or guess


def _read_match(match: _Match, name: str, allowance: Allowance) -> Replay | CapgameError:
    try:
        if match.is_code:
            return add_header_claims(decode_run(match.content, name, allowance), match.before)
        return parse_replay(match.content, name, first_line=match.line)
    except CapgameError as error:
        error.__context__ = None  # tracebacks would keep the whole file, and each unpacked code, alive
        return error.with_traceback(None)
