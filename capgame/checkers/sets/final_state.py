"""Sets at the end of a run: lost adds, resurrected elements and diverged replicas."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from capgame.checkers.anomaly import Anomaly, AnomalyKind, make_anomaly
from capgame.checkers.events import had_no_effect, took_effect
from capgame.checkers.final_state import FinalState, FinalValues, divergence_anomaly
from capgame.checkers.history.operation import Operation
from capgame.checkers.messages import phrases
from capgame.checkers.messages.timed_text import tr
from capgame.checkers.sets.flags import SetElement
from capgame.values.sequential import CART_ADD, REMOVE

AddsByElement = dict[tuple[str, SetElement], list[Operation]]  # (key, element) -> its adds


def set_final_anomalies(ending: FinalState) -> list[Anomaly]:
    """Return the anomalies for lost adds, undone removes, failed adds that are present, and diverged replicas."""
    adds = _adds_by_element(ending, CART_ADD)
    undone, refused = undone_removes(ending, CART_ADD, REMOVE), _present_failed_adds(adds, ending.finals)
    return [
        *(
            final_state_anomaly(AnomalyKind.LOST_ADD, op, "judge.gone", ending)
            for op in lost_adds(ending, CART_ADD, REMOVE)
        ),
        *(final_state_anomaly(AnomalyKind.RESURRECTED_ITEM, op, "judge.undone", ending) for op in undone),
        *(final_state_anomaly(AnomalyKind.PHANTOM_READ, op, "judge.there", ending) for op in refused),
        *set_divergences(ending, {key_element: element_adds[-1] for key_element, element_adds in adds.items()}),
    ]


def lost_adds(ending: FinalState, add: str, remove: str) -> Iterator[Operation]:
    """Yield the acknowledged adds that no replica shows and that no remove can have undone."""
    operations, finals = ending.operations, ending.finals
    removes: dict[tuple[str, SetElement], list[Operation]] = {}
    for op in operations:
        if op.f == remove and not had_no_effect(op):
            removes.setdefault((op.key, op.value), []).append(op)
    anywhere = {key: {element for value in replicas.values() for element in value} for key, replicas in finals.items()}
    for op in operations:
        if op.f == add and took_effect(op) and finals.get(op.key) and op.value not in anywhere[op.key]:
            undone = removes.get((op.key, op.value), ())
            if not any(
                other.returned is None or not took_effect(other) or other.returned > op.called for other in undone
            ):
                yield op


def undone_removes(ending: FinalState, add: str, remove: str) -> Iterator[Operation]:
    """Yield, for each element that all replicas show, the first acknowledged remove invoked after all its adds."""
    adds = _adds_by_element(ending, add)
    everywhere = {key: set.intersection(*map(set, copies.values())) for key, copies in ending.finals.items() if copies}
    for op in ending.operations:
        if op.f == remove and took_effect(op) and op.value in everywhere.get(op.key, ()):
            others = [other for other in adds.get((op.key, op.value), ()) if not had_no_effect(other)]
            if others and all(took_effect(other) and (other.returned or 0) < op.called for other in others):
                everywhere[op.key].remove(op.value)
                yield op


def _adds_by_element(ending: FinalState, add: str) -> AddsByElement:
    adds: AddsByElement = {}
    for op in ending.operations:
        if op.f == add:
            adds.setdefault((op.key, op.value), []).append(op)
    return adds


def _present_failed_adds(adds: AddsByElement, finals: FinalValues) -> Iterator[Operation]:
    """Yield the last add of each element that is present although all its adds failed."""
    anywhere = {key: {element for value in replicas.values() for element in value} for key, replicas in finals.items()}
    present = (element_adds for (key, element), element_adds in adds.items() if element in anywhere.get(key, ()))
    return (element_adds[-1] for element_adds in present if all(map(had_no_effect, element_adds)))


def set_divergences(ending: FinalState, added: Mapping[tuple[str, SetElement], Operation]) -> list[Anomaly]:
    """Return an anomaly for each key whose replicas differ. It names an update of a differing element."""
    anomalies = []
    for key, replicas in ending.finals.items():
        held = [frozenset(value) for value in replicas.values()]
        if len(set(held)) > 1:
            differing = frozenset.union(*held) - frozenset.intersection(*held)
            updates = [added[key, element] for element in differing if (key, element) in added]
            touched = updates or [op for op in ending.operations if op.key == key]
            anomalies.append(divergence_anomaly(key, replicas, touched, ending.at))
    return anomalies


def final_state_anomaly(kind: AnomalyKind, op: Operation, id_: str, ending: FinalState) -> Anomaly:
    message = tr(id_, update=phrases.describe_update(op), copies=phrases.format_replica_values(ending.finals[op.key]))
    return make_anomaly(kind, phrases.with_node_context(message, op, ending.context), op, at=ending.at)
