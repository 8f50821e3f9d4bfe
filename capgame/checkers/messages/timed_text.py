"""Strings that remember their timestamps, so that a finished sentence can reformat them.

How many decimals a timestamp needs depends on the others in its sentence. So `format_seconds`, `tr`, `phrase`, `listed`
and `with_undated_form` return `str` subclasses that keep their parts as a small tree, which `disambiguate_times` and
`without_timestamps` render again. To all other code (`+`, `join`, formatting, pickle) they are plain strings with
timestamps in tenths of a second.
"""

from __future__ import annotations

from collections.abc import Callable, Collection, Iterable, Sequence
from functools import partial
from typing import Any

from capgame import i18n

MAX_DECIMALS = 6  # timestamps are in microseconds
TENTH_SECOND_US = 100_000


class _TimedText(str):
    __slots__ = ()

    def __reduce__(self) -> tuple[type[str], tuple[str]]:
        return str, (str(self),)


class _InstantText(_TimedText):
    """A single timestamp: "14.2 s"."""

    __slots__ = ("at",)
    at: int


class _CompositeText(_TimedText):
    """The text `render(parts)`, where at least one part contains a timestamp."""

    __slots__ = ("parts", "render")
    parts: Collection[object]
    render: Callable[[Any], str]


class _OptionallyDatedText(_TimedText):
    """The text `dated`, with an alternative `undated()` for screens that show the time separately."""

    __slots__ = ("dated", "undated")
    dated: str
    undated: Callable[[], str]


def format_seconds(at: int) -> str:
    """Format microseconds as seconds with one decimal: "14.2 s"."""
    instant = _InstantText(f"{at // (10 * TENTH_SECOND_US)}.{at // TENTH_SECOND_US % 10} s")
    instant.at = at
    return instant


def tr(id_: str, /, **named: Any) -> str:
    """Translate a message like `i18n.tr`, keeping the timestamps in its parameters reformattable."""
    return compose_text(i18n.tr(id_, **named), named.values(), partial(_tr_with_parts, id_, named))


def _tr_with_parts(id_: str, names: Iterable[str], parts: Iterable[object]) -> str:
    return i18n.tr(id_, **dict(zip(names, parts, strict=True)))


def punctuate(marks: str, *clauses: object) -> str:
    """Combine clauses like `i18n.punctuate`, keeping their timestamps reformattable."""
    return compose_text(i18n.punctuate(marks, *clauses), clauses, lambda parts: i18n.punctuate(marks, *parts))


def join_names(names: Sequence[str], last: str = "and") -> str:
    """Join names like `i18n.join_names`, keeping their timestamps reformattable."""
    return compose_text(i18n.join_names(names, last), tuple(names), partial(i18n.join_names, last=last))


def compose_text(text: str, parts: Collection[object], render: Callable[[Any], str]) -> str:
    for part in parts:
        if isinstance(part, _TimedText):
            clause = _CompositeText(text)
            clause.parts, clause.render = parts, render
            return clause
    return text


def with_undated_form(text: str, without: Callable[[], str]) -> str:
    """Attach the wording to use when the time is shown separately."""
    return optionally_dated(text, without) if isinstance(text, _TimedText) else text


def optionally_dated(dated: str, undated: Callable[[], str]) -> str:
    either = _OptionallyDatedText(dated)
    either.dated, either.undated = dated, undated
    return either


def without_timestamps(text: Any) -> Any:
    """Return the text without its response times, and with other timestamps in tenths of a second."""
    if isinstance(text, _CompositeText):
        return text.render([without_timestamps(part) for part in text.parts])
    return text.undated() if isinstance(text, _OptionallyDatedText) else text


def disambiguate_times(text: str, beside: str = "") -> str:
    """Finish a sentence by adding decimals to timestamps that would look equal: `at 1.92 s` and `at 1.93 s`.

    If the text is only part of a sentence, `beside` is the rest.
    """
    if not isinstance(text, _TimedText):
        return text
    instants = _collect_instants((text, beside), set())
    ambiguous = len({at // TENTH_SECOND_US for at in instants}) < len(instants)
    # Convert to a plain string, so that an enclosing sentence does not reformat it again.
    return optionally_dated(
        str(_reformat_instants(text, instants) if ambiguous else text), partial(without_timestamps, text)
    )


def _collect_instants(parts: Iterable[object], instants: set[int]) -> set[int]:
    for part in parts:
        if isinstance(part, _CompositeText):
            _collect_instants(part.parts, instants)
        elif isinstance(part, _OptionallyDatedText):
            _collect_instants((part.dated,), instants)
        elif isinstance(part, _InstantText):
            instants.add(part.at)
    return instants


def _reformat_instants(part: object, instants: set[int]) -> object:
    if isinstance(part, _CompositeText):
        return part.render([_reformat_instants(child, instants) for child in part.parts])
    if isinstance(part, _OptionallyDatedText):
        return _reformat_instants(part.dated, instants)
    return _shortest_distinct_format(instants, part.at) if isinstance(part, _InstantText) else part


def _shortest_distinct_format(instants: set[int], at: int) -> str:
    formatters = (partial(_truncate_seconds, decimals=decimals) for decimals in range(1, MAX_DECIMALS + 1))
    return next(formatter(at) for formatter in formatters if formatter(at) not in map(formatter, instants - {at}))


def _truncate_seconds(at: int, decimals: int) -> str:
    seconds, rest = divmod(int(at), 10**MAX_DECIMALS)  # a strategy may have slept for a float
    return f"{seconds}.{rest // 10 ** (MAX_DECIMALS - decimals):0{decimals}d} s"
