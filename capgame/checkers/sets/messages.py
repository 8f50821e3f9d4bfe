"""Message fragments about set elements, shared by the set and tickets checkers."""

from __future__ import annotations

from capgame.checkers.history.operation import Operation
from capgame.checkers.messages import phrases
from capgame.checkers.messages.phrases import by_node, from_node, session_name
from capgame.checkers.messages.timed_text import tr
from capgame.checkers.sets.flags import ElementViolation, SetElement, ViolationKind


def first_duplicate(elements: tuple[SetElement, ...]) -> SetElement:
    """Return the first element that occurs a second time. There must be one."""
    seen: set[SetElement] = set()
    for element in elements:
        if element in seen:
            return element
        seen.add(element)
    raise AssertionError(elements)


def describe_evidence(fault: ElementViolation, never: str) -> str:
    """Describe the evidence for a violation. `never` is the message id for an element that was never added."""
    kind, _, blamed, evidence = fault
    if evidence is None:
        return tr("judge.was-there") if kind is ViolationKind.MISSING else tr(never)
    if kind is ViolationKind.PHANTOM:
        assert blamed.returned is not None
        assert evidence.returned is not None
        id_ = "judge.its-was-refused" if evidence.returned < blamed.returned else "judge.its-then-refused"
        return tr(id_, noun=phrases.operation_noun(evidence), when=by_node(evidence))
    if evidence.f in phrases.OPERATIONS_WITH_NOUNS:
        return tr("judge.its-was-acknowledged", noun=phrases.operation_noun(evidence), when=by_node(evidence))
    return describe_sighting(evidence, there=kind is ViolationKind.MISSING)


def describe_sighting(view: Operation, *, there: bool) -> str:
    return tr("judge.seen-there" if there else "judge.seen-gone", who=session_name(view), when=from_node(view))


def describe_membership(answer: str, element: str, *, there: bool) -> str:
    return tr("judge.with" if there else "judge.without", answer=answer, element=element)
