"""Advice for mistakes under `workload`. Its keys depend on one another, so each piece looks at the whole mapping."""

from __future__ import annotations

import re
from collections.abc import Collection, Mapping
from decimal import Decimal

from capgame.i18n import join_names, tr
from capgame.levels.schema.suggestions import suggest_known_key
from capgame.levels.yaml.tree import YamlMapping
from capgame.sim.workloads.base import Workload
from capgame.values.sequential import READ_OPERATIONS
from capgame.values.units import PERCENT_PPM, WHOLE_PPM, format_share

_NUMBER = re.compile(r"[0-9]+(?:\.[0-9]+)?")
_EXAMPLE_READ_PPM = 400_000
_EXAMPLE_MINOR_PPM = 100_000


def example_shares(workload: type[Workload]) -> dict[str, int]:
    """Return a share in ppm for every operation. They add up to 100%."""
    main = main_update(workload)
    others = {}
    for operation in workload.operations:
        if operation != main:
            others[operation] = _EXAMPLE_READ_PPM if operation in READ_OPERATIONS else _EXAMPLE_MINOR_PPM
    return {main: WHOLE_PPM - sum(others.values()), **others}


def shares_advice(written: Mapping[str, int], workload: type[Workload]) -> str:
    """Return the shares to add or to write instead, so that those `written`, in ppm, add up to 100%."""
    if not written:
        return tr("loader.add-keys", keys=_format_shares(example_shares(workload)))
    total = sum(written.values())
    unused = [name for name in (main_update(workload), main_read(workload)) if name not in written]
    if total < WHOLE_PPM and unused:
        return tr("loader.add-keys", keys=_format_shares({unused[0]: WHOLE_PPM - total}))
    scaled = {name: 100 * ppm // max(total, 1) * PERCENT_PPM for name, ppm in written.items()}
    largest = max(scaled, key=scaled.__getitem__)
    scaled[largest] += WHOLE_PPM - sum(scaled.values())
    return tr("loader.write", example=_format_shares(scaled))


def intended_key(key: str, node: YamlMapping, workload: type[Workload], free: Collection[str]) -> str:
    """Return which of the `free` keys an unknown key stands for, or "".

    Authors use their own words, as in `rooms: 20` and `book: 70%`, so the value counts as well as the spelling.
    """
    if similar := suggest_known_key(key, free):
        return similar
    value = str(node[key])
    candidates = []
    if key.removesuffix("s") in READ_OPERATIONS:
        candidates = [main_read(workload)]
    elif value.endswith("%") and "write" not in workload.operations:
        candidates = [main_update(workload), main_read(workload)]
    elif value.isdigit():
        candidates = [parameter.name for parameter in workload.parameters[:1]]  # the first counts its things
    return next((name for name in candidates if name in free), "")


def misplaced_amount(node: YamlMapping, workload: type[Workload]) -> dict[str, str]:
    """Return an operation that is given a sum of money, with the parameter that was meant; or nothing.

    A bank's `balance` is the share of its reads, so `balance: 300` stands for `opening: 300`.
    """
    read = main_read(workload)
    amount = str(node.get(read, "")).removeprefix("$")
    if not (_NUMBER.fullmatch(amount) and Decimal(amount) > 100):  # a smaller number may be a share without its sign
        return {}
    for parameter in workload.parameters:
        if parameter.takes == "money" and not any(suggest_known_key(key, (parameter.name,)) for key in node):
            return {read: parameter.name}
    return {}


def main_update(workload: type[Workload]) -> str:
    return min(workload.operations, key=lambda name: name in READ_OPERATIONS)


def main_read(workload: type[Workload]) -> str:
    """Return the workload's read, or its first operation if it has none."""
    return max(workload.operations, key=lambda name: name in READ_OPERATIONS)


def _format_shares(shares: Mapping[str, int]) -> str:
    return join_names([f"`{name}: {format_share(ppm)}`" for name, ppm in shares.items()])
