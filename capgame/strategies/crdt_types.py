"""The CRDT that represents each workload's data type, and how an update becomes a delta."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any, NamedTuple

from capgame.values.crdt import LWWRegister, MVRegister, ORSet, PNCounter
from capgame.values.sequential import (
    CART_ADD,
    RESERVE,
    Bank,
    Cart,
    Counter,
    Feed,
    Register,
    SequentialSpec,
    State,
    Tickets,
)
from capgame.values.wire import wire


@wire("Change", "actor stamp f argument was now")
class KeyUpdate(NamedTuple):
    """One update of one key, with the state before (`was`) and after (`now`)."""

    actor: str
    stamp: int  # the actor's wall-clock time in microseconds; strictly increasing
    f: str
    argument: Any
    was: State
    now: State


@wire("Sum", "value")
class OperationSum(NamedTuple):
    """The state of an operation-based counter. It cannot be joined: merging an operation twice counts it twice."""

    value: int = 0


@dataclass(frozen=True, slots=True)
class CrdtMapping:
    """Represents a data type as a CRDT: its empty state, how to read it, and how to make a delta."""

    empty: Any
    value: Callable[[Any, SequentialSpec], State]  # converts the CRDT state to the data type's state
    delta: Callable[[Any, KeyUpdate], Any]
    joins: bool = True  # if false, deltas are operations and merging is not idempotent

    def merge(self, state: Any, delta: Any) -> Any:
        """Return `state` with `delta` applied."""
        return state.join(delta) if self.joins else OperationSum(state.value + delta.value)


def has_concurrent_values(state: Any) -> bool:
    """Return whether the state is a multi-value register with more than one value."""
    return type(state) is MVRegister and len(state.store.entries) > 1


def crdt_mapping_for(sequential: SequentialSpec, operations: bool = False, register: str = "lww") -> CrdtMapping | None:
    """Return the mapping for a data type, or None if the type needs consensus."""
    match sequential:
        case Counter() | Bank():
            return _OPERATION_COUNTER if operations else _PN_COUNTER
        case Cart() | Tickets():
            return _OR_SET
        case Register() | Feed():
            return _MV_REGISTER if register == "mv" else _LWW_REGISTER
    return None


def _set_delta(state: ORSet, change: KeyUpdate) -> ORSet:
    if len(change.now) > len(change.was):  # a new element has no earlier add to look for
        return ORSet(state.store.put(change.actor, change.argument, ()))
    adds = change.f in (CART_ADD, RESERVE)
    return state.add(change.actor, change.argument) if adds else state.remove(change.argument)


_PN_COUNTER = CrdtMapping(
    PNCounter(),
    value=lambda state, sequential: sequential.initial + state.value,
    delta=lambda state, change: state.add(change.actor, change.now - change.was),
)
_OPERATION_COUNTER = CrdtMapping(
    OperationSum(),
    value=lambda state, sequential: sequential.initial + state.value,
    delta=lambda _, change: OperationSum(change.now - change.was),
    joins=False,
)
_OR_SET = CrdtMapping(ORSet(), value=lambda state, _: state.value, delta=_set_delta)
_LWW_REGISTER = CrdtMapping(
    LWWRegister(),
    value=lambda state, sequential: sequential.initial if state.at < 0 else state.value,
    delta=lambda _, change: LWWRegister(change.stamp, change.actor, change.now),
)
_MV_REGISTER = CrdtMapping(
    MVRegister(),
    value=lambda state, sequential: state.values[-1] if state.values else sequential.initial,
    delta=lambda state, change: state.write(change.actor, change.now),
)
