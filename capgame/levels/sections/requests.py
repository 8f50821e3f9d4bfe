"""The `requests` key: single operations that are sent to a chosen node at a chosen instant."""

from __future__ import annotations

import re
from dataclasses import dataclass
from functools import partial
from typing import Annotated

from capgame.errors import BadInput, Problem
from capgame.i18n import tr, tr_lazy
from capgame.levels.schema.declared_names import DeclaredNames
from capgame.levels.schema.json_schema import NON_NULL_SCALAR_SCHEMA, duration_schema, or_list_schema, pattern_schema
from capgame.levels.schema.keys import FileKey
from capgame.levels.schema.value_types import (
    ProseField,
    SlugField,
    SwitchField,
    read_choice,
    scalar_type,
    scalar_type_with_names,
)
from capgame.values.units import format_duration, parse_instant, parse_whole_number
from capgame.values.wire import wire

NUMBER_MAX = 999_999_999

# One number; the expected and the new number of a cas; or the receiving account and the amount of a transfer.
type RequestValue = int | tuple[int | str, int] | None

_KEY = re.compile(r"[a-z][a-z0-9-]{0,23}")


def _read_instant(text: str, names: DeclaredNames) -> int:
    at = parse_instant(text, "")
    if names.duration_us is not None and at >= names.duration_us:
        within = tr("loader.within-shift-of", duration=format_duration(names.duration_us))
        raise BadInput(Problem("", text, within, tr("loader.earlier-time")))
    return at


def _read_node(text: str, names: DeclaredNames) -> str:
    members = [node for node in names.nodes if node not in names.topology.resource]
    return read_choice(text, members, tr("loader.a-node-here"))


def _read_group(text: str, names: DeclaredNames) -> str:
    return read_choice(text, names.groups, tr("loader.a-group-here"))


def _read_name(text: str, example: str = "price") -> str:
    if not _KEY.fullmatch(text):
        raise BadInput(Problem("", text, tr("requests.a-key"), tr("loader.example", example=example)))
    return text


def _read_value(text: str) -> RequestValue:
    """Parse the syntax of a value. `validation/requests.py` checks that it suits the operation."""
    *first, last = text.split() or [""]
    number = parse_whole_number(last, 0, NUMBER_MAX)
    if number is None or len(first) > 1:
        raise BadInput(Problem("", text, tr("requests.a-value", most=NUMBER_MAX), tr("loader.example", example=12)))
    if not first:
        return number
    expected = parse_whole_number(first[0], 0, NUMBER_MAX)
    return first[0] if expected is None else expected, number


def format_request_value(value: RequestValue) -> str:
    """Format a value as it is written in a level file."""
    if value is None:
        return ""
    return " ".join(map(str, value)) if isinstance(value, tuple) else str(value)


@wire("ManualRequest", "at node operation key value group product retry client say")
@dataclass(frozen=True, slots=True)
class ManualRequest:
    """One operation, sent to `node` at the instant `at`, in microseconds."""

    at: Annotated[
        int,
        scalar_type_with_names(_read_instant, duration_schema(), tr_lazy("reference.a-time")),
        FileKey("at", tr_lazy("requests.at-key"), example="3s"),
    ]
    node: Annotated[
        str,
        scalar_type_with_names(_read_node, NON_NULL_SCALAR_SCHEMA, tr_lazy("requests.takes-node")),
        FileKey("to", tr_lazy("requests.to-key"), example="n1"),
    ]
    operation: Annotated[
        str,
        scalar_type(str, NON_NULL_SCALAR_SCHEMA, "`read`, `write`, `deposit`, ..."),
        FileKey("op", tr_lazy("requests.op-key"), example="read"),
    ]
    key: Annotated[
        str,
        scalar_type(_read_name, pattern_schema(f"^{_KEY.pattern}$", tr_lazy("requests.a-key")), "`k0`, `price`"),
        FileKey("key", tr_lazy("requests.key-key"), example="k0"),
    ]
    value: Annotated[
        RequestValue,
        scalar_type(_read_value, or_list_schema(NON_NULL_SCALAR_SCHEMA, maxItems=2), "`12`, `12 15`, `k1 50`"),
        FileKey("value", tr_lazy("requests.value-key")),
    ] = None
    group: Annotated[
        str,
        scalar_type_with_names(_read_group, NON_NULL_SCALAR_SCHEMA, tr_lazy("requests.takes-group")),
        FileKey("from", tr_lazy("requests.from-key"), unset=tr_lazy("requests.from-default")),
    ] = ""
    product: Annotated[SlugField, FileKey("product", tr_lazy("requests.product-key"))] = ""
    retry: Annotated[SwitchField, FileKey("retry", tr_lazy("requests.retry-key"))] = False
    client: Annotated[
        str,
        scalar_type(
            partial(_read_name, example="ann"),
            pattern_schema(f"^{_KEY.pattern}$", tr_lazy("requests.a-key")),
            "`ann`, `bob`",
        ),
        FileKey("client", tr_lazy("requests.client-key"), unset=tr_lazy("requests.client-default")),
    ] = ""
    say: Annotated[ProseField, FileKey("say", tr_lazy("experiment.say-key"), hashed=False)] = ""

    def as_keys(self) -> dict[str, str]:
        """Return the request's keys as they are written in a level file."""
        keys = {
            "at": format_duration(self.at),
            "to": self.node,
            "op": self.operation,
            "key": self.key,
            "value": format_request_value(self.value),
            "from": self.group,
            "product": self.product,
            "retry": "on" if self.retry else "",
            "client": self.client,
            "say": self.say,
        }
        return {name: text for name, text in keys.items() if text}
