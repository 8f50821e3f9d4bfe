"""How siblings are combined for a client, and which reconciliations an operator can apply.

The store keeps the versions that it cannot order, and the application reconciles them (Dynamo, section 4.4). A set,
such as a cart, is the union of its siblings: no add is lost, but an element removed on only one side reappears.
Registers cannot be combined, so every node returns the sibling with the greatest dot, regardless of clocks.
"""

from __future__ import annotations

from capgame.i18n import tr
from capgame.values.sequential import Cart, SequentialSpec, State, Tickets
from capgame.values.siblings import VersionSet
from capgame.values.vector import Dot

LWW = "lww"
SIBLINGS = "siblings"
MERGE = "merge"
REPLAY = "replay"

SET_TYPES = (Cart, Tickets)


def visible_state(cell: VersionSet, thing: SequentialSpec) -> State:
    """Return the state that a client reads and an update starts from, for the data type `thing`."""
    if not cell.versions:
        return thing.initial
    return sibling_union(cell) if is_set_type(thing) and len(cell.versions) > 1 else cell.versions[0].value


def visible_dots(cell: VersionSet, thing: SequentialSpec) -> list[Dot]:
    """Return the dots of the versions that make up `visible_state`."""
    versions = cell.versions if is_set_type(thing) else cell.versions[:1]
    return [version.dot for version in versions]


def is_set_type(thing: SequentialSpec) -> bool:
    """Return whether siblings of this data type are combined by union."""
    return isinstance(thing, SET_TYPES)


def sibling_union(cell: VersionSet) -> State:
    return tuple(sorted({element for version in cell.versions for element in version.value}))


def why_cannot_reconcile(way: str, thing: SequentialSpec, rule: str) -> str:
    """Return why the method `way` does not apply to this data type and conflict rule, or "" if it does."""
    if way == REPLAY:
        ways = tr("strategies.quorum-lww-or-merge") if is_set_type(thing) and rule != LWW else "lww"
        return tr("strategies.quorum-no-replay", ways=ways)
    if way == MERGE and not is_set_type(thing):
        return tr("strategies.quorum-no-union", name=type(thing).__name__.lower())
    if way == MERGE and rule == LWW:
        return tr("strategies.quorum-nothing-to-merge")
    return ""
