"""What a strategy has to say about a request that it refused, beyond the reason that it gave the client."""

from __future__ import annotations

from capgame.checkers.history.operation import FAIL, Operation
from capgame.game.inspection import ask
from capgame.game.service import Service


def explain_refusal(service: Service, op: Operation) -> str:
    """Return a sentence, or "" if the operation was not refused or its strategy adds nothing."""
    if op.completion is not FAIL or not op.why:
        return ""
    return str(ask(service.inspector.explain_refusal, op) or "")
