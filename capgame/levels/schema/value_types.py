"""The common value types of the level format. Each parses a scalar and rejects bad input with a clear message.

`scalar_type` builds a type from a function of the text, and `scalar_type_with_names` from one that also needs the
level's declared names. The `...Field` aliases are ready to use as dataclass annotations.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable
from decimal import Decimal
from functools import partial
from typing import TYPE_CHECKING, Annotated, Any

from capgame.errors import BadInput, Problem
from capgame.i18n import tr, tr_lazy
from capgame.levels.schema.declared_names import DeclaredNames
from capgame.levels.schema.diagnostics import DiagnosticCollector, validation_error
from capgame.levels.schema.json_schema import (
    ANY_SCALAR_SCHEMA,
    NON_NULL_SCALAR_SCHEMA,
    SHARE_SCHEMA,
    SLO_SCHEMA,
    SWITCH_SCHEMA,
    JsonSchema,
    duration_schema,
    enum_schema,
    integer_schema,
    pattern_schema,
)
from capgame.levels.schema.keys import CheckedBy, SchemaExtras, ValueType
from capgame.levels.schema.suggestions import suggest_word
from capgame.levels.schema.vocabulary import SWITCH_SPELLINGS
from capgame.levels.yaml.tree import YamlNode
from capgame.values.seed import canonical_seed
from capgame.values.units import (
    MINUTE_US,
    WHOLE_PPM,
    format_duration,
    format_share,
    parse_duration,
    parse_share,
    read_integer,
)

if TYPE_CHECKING:
    from pydantic import ValidationInfo

type Suggester = Callable[[str, Iterable[str]], str]  # gives advice for an unknown word, from the known ones

SLUG_MAX = 60
LINE_MAX = 120
TEXT_MAX = 4_000
DURATION_MAX_US = 15 * MINUTE_US
NODES_MAX = 15

_SLUG = re.compile(r"[a-z0-9]+(?:-[a-z0-9]+)*")
_DECIMAL = re.compile(r"[0-9]{1,6}(?:\.[0-9]{1,6})?")


def scalar_type(
    read: Callable[[str], Any], shape: JsonSchema = ANY_SCALAR_SCHEMA, takes: str = "", show: Callable[[Any], str] = str
) -> ValueType:
    """Return the type of a scalar that `read` parses. The other arguments are those of `ValueType`."""
    return scalar_type_with_names(lambda text, _: read(text), shape, takes, show)


def scalar_type_with_names(
    read: Callable[[str, DeclaredNames], Any],
    shape: JsonSchema | Callable[[], JsonSchema] = ANY_SCALAR_SCHEMA,
    takes: str = "",
    show: Callable[[Any], str] = str,
) -> ValueType:
    """Return the type of a scalar that `read` parses with the help of the level's declared names."""

    def check(node: YamlNode, info: ValidationInfo) -> object:
        notes = DiagnosticCollector()
        value = notes.attempt(node, lambda text: read(text, declared_names_in(info)))
        notes.close()
        return value

    return ValueType(check, shape, takes, show)


def declared_names_in(info: ValidationInfo) -> DeclaredNames:
    assert isinstance(info.context, DeclaredNames), "a level is validated with its names"
    return info.context


def integer_type(low: int, high: int) -> ValueType:
    read = partial(read_integer, low=low, high=high)
    return scalar_type(read, integer_schema(low, high), tr_lazy("reference.between", low=low, high=high))


def duration_type(low_us: int, high_us: int) -> ValueType:
    """Return the type of a bounded duration, which is parsed to microseconds."""
    return scalar_type(
        duration_reader(low_us, high_us), duration_schema(low_us, high_us), tr_lazy("reference.a-time"), format_duration
    )


def duration_reader(low_us: int, high_us: int) -> Callable[[str], int]:
    """Return a function that parses a duration to microseconds, and raises BadInput if it is out of bounds."""

    def read(text: str) -> int:
        us = parse_duration(text)
        if not low_us <= us <= high_us:
            low, high = format_duration(low_us), format_duration(high_us)
            expected = tr("loader.a-time-between", low=low, high=high)
            raise BadInput(Problem("", text, expected, tr("loader.within-advice")))
        return us

    return read


def choice_type(words: Iterable[str], expected: str, suggest: Suggester = suggest_word) -> ValueType:
    known = tuple(words)
    takes = ", ".join(map(as_inline_code, known))
    read = partial(read_choice, known=known, expected=expected, suggest=suggest)
    return scalar_type(read, enum_schema(known), takes, as_inline_code)


def read_choice(text: str, known: Iterable[str], expected: str, suggest: Suggester = suggest_word) -> str:
    """Return `text` if it is one of `known`; otherwise raise BadInput suggesting the closest."""
    words = tuple(known)
    if text not in words:
        raise BadInput(Problem("", text, expected, suggest(text, words)))
    return text


def as_inline_code(word: str) -> str:
    """Wrap a word in Markdown backticks."""
    return f"`{word}`"


def read_slug(text: str) -> str:
    if len(text) > SLUG_MAX:
        expected = tr("loader.a-short-name", most=SLUG_MAX)
        raise BadInput(Problem("", text, expected, tr("loader.shorten-name", length=len(text))))
    if not _SLUG.fullmatch(text):
        raise BadInput(Problem("", text, tr("loader.a-slug"), tr("loader.slug-advice", example="first-cut")))
    return text


def title_from_id(level_id: str) -> str:
    return level_id.replace("-", " ").capitalize()


def _read_line(text: str) -> str:
    if not text.strip() or len(text) > LINE_MAX or "\n" in text:
        raise BadInput(
            Problem("", text, tr("loader.a-line", line_max=LINE_MAX), tr("loader.line-advice") if text else "")
        )
    return text.strip()


def read_prose(text: str) -> str:
    if len(text) > TEXT_MAX:
        raise BadInput(Problem("", text, tr("loader.a-short-text", text_max=TEXT_MAX), tr("loader.text-advice")))
    return text.strip()


def _read_slo(text: str) -> int:
    """Parse an SLO to ppm. It must be below 100%, because scoring divides by the error budget."""
    ppm = parse_share(text)
    if not 0 < ppm < WHOLE_PPM:
        raise BadInput(Problem("", text, tr("loader.a-promise"), tr("loader.promise-advice")))
    return ppm


def _read_price(text: str) -> str:
    if not _DECIMAL.fullmatch(text):
        raise BadInput(Problem("", text, tr("loader.a-price"), tr("loader.price-advice")))
    return text


def _read_weight(text: str) -> str:
    """Check a weight. It must not be 0, because error budgets are shares of the total weight."""
    if not _DECIMAL.fullmatch(text) or Decimal(text) == 0:
        raise BadInput(Problem("", text, tr("loader.a-weight"), tr("loader.example", example="0.5")))
    return text


def read_switch(text: str) -> bool:
    return read_choice(SWITCH_SPELLINGS.get(text, text), ("on", "off"), tr("loader.on-or-off")) == "on"


def _read_seed(text: str) -> str:
    canonical_seed(text)
    return text


def check_distinct(names: tuple[str, ...]) -> tuple[str, ...]:
    """Reject a list that names something twice."""
    duplicate = next((name for name in names if names.count(name) > 1), "")
    if duplicate:
        raise validation_error(Problem("", duplicate, tr("loader.named-once"), tr("loader.remove-second")))
    return names


# YAML parses a price, or a name made of digits, as a number, so these types accept numbers too.
SLUG_SCHEMA: JsonSchema = pattern_schema(rf"^{_SLUG.pattern}$", tr_lazy("schema.slug"), maxLength=SLUG_MAX)
SEED_SCHEMA: JsonSchema = pattern_schema(r"^\s*[0-9A-TV-Za-tv-z]{1,5}\s*$", tr_lazy("schema.seed"))
LINE_SCHEMA: JsonSchema = {**NON_NULL_SCALAR_SCHEMA, "pattern": r"^[^\n]*\S[^\n]*$", "maxLength": LINE_MAX}
PRICE_SCHEMA: JsonSchema = {
    **pattern_schema(rf"^{_DECIMAL.pattern}$", tr_lazy("schema.price")),
    "type": ["number", "string"],
    "minimum": 0,
    "exclusiveMaximum": 1_000_000,
}
WEIGHT_SCHEMA: JsonSchema = {
    **pattern_schema(rf"^(?=.*[1-9]){_DECIMAL.pattern}$", tr_lazy("schema.weight")),
    "type": ["number", "string"],
    "exclusiveMinimum": 0,
    "exclusiveMaximum": 1_000_000,
}

SlugField = Annotated[
    str,
    scalar_type(
        read_slug, SLUG_SCHEMA | {"type": ["string", "integer"], "minimum": 0}, tr_lazy("reference.a-kebab-case-name")
    ),
]
LineField = Annotated[str, scalar_type(_read_line, LINE_SCHEMA, tr_lazy("reference.a-line"))]
ProseField = Annotated[
    str, scalar_type(read_prose, {**ANY_SCALAR_SCHEMA, "maxLength": TEXT_MAX}, tr_lazy("reference.prose"))
]
ShareField = Annotated[int, scalar_type(parse_share, SHARE_SCHEMA, tr_lazy("reference.a-share"), format_share)]
SloField = Annotated[int, scalar_type(_read_slo, SLO_SCHEMA, tr_lazy("reference.a-share-below-100"), format_share)]
PriceField = Annotated[str, scalar_type(_read_price, PRICE_SCHEMA)]
WeightField = Annotated[str, scalar_type(_read_weight, WEIGHT_SCHEMA)]
SwitchField = Annotated[
    bool, scalar_type(read_switch, SWITCH_SCHEMA, tr_lazy("reference.on-or-off"), lambda on: "on" if on else "off")
]
SeedField = Annotated[
    str,
    scalar_type(_read_seed, SEED_SCHEMA | {"type": ["string", "integer"], "minimum": 0}, tr_lazy("reference.a-seed")),
]
POSITIVE_DURATION = duration_type(1, DURATION_MAX_US)
DurationField = Annotated[int, POSITIVE_DURATION]

# Annotations for a list without duplicates.
DISTINCT_ITEMS = CheckedBy(check_distinct), SchemaExtras({"uniqueItems": True})
