"""One short history for each kind of anomaly, with the model that finds it."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, replace
from typing import Any

from capgame.checkers.explanation.diagram import HistoryAnnotation
from capgame.checkers.history.recorded import RecordedHistory
from tests.checkers.recording import Recording

WRONG: dict[str, Wrong] = {}
CUT = HistoryAnnotation("cut n3 | n1 n2", 150_000, 900_000)


@dataclass(frozen=True)
class Wrong:
    """A history with one anomaly."""

    model: str
    recorded: RecordedHistory
    happenings: tuple[HistoryAnnotation, ...] = ()


def wrong(
    kind: str, model: str, *happenings: HistoryAnnotation, initial: Any = 0, **parameters: Any
) -> Callable[..., None]:
    """Register a history under the kind that it shows."""

    def register(script: Callable[[Recording], None]) -> None:
        history = Recording(key="k2")
        script(history)
        recorded = replace(history.recorded(**parameters), initial=initial)
        WRONG[kind] = Wrong(model, recorded, happenings)

    return register


@wrong("stale-read", "register", CUT, HistoryAnnotation("route eu n1", 420_000, None, "move"))
def _(history: Recording) -> None:
    history.did("write", 41, process=0)
    history.did("write", 57, process=0)
    history.did("read", 57, process=1)
    history.did("read", 41, process=2, node="n3")


@wrong("new-old-inversion", "register", CUT)
def _(history: Recording) -> None:
    history.did("write", 41, process=0)
    slow = history.begin("write", 57, process=1)
    history.did("read", 57, process=2)
    history.did("read", 41, process=3, node="n3")
    history.end(slow)


@wrong("phantom-read", "register")
def _(history: Recording) -> None:
    history.did("write", 41, process=0)
    history.fail(history.begin("write", 99, process=1), node="n2")
    history.did("read", 99, process=2, node="n3")


@wrong("lost-write", "durability")
def _(history: Recording) -> None:
    history.did("write", 41, process=0)
    history.did("write", 57, process=1, node="n3")
    history.did("read", 41, process=2, node="n1")
    history.did("read", 41, process=3, node="n2")


@wrong("diverged-write", "convergence")
def _(history: Recording) -> None:
    history.did("write", 41, process=0)
    history.did("write", 57, process=1, node="n3")
    history.did("read", 41, process=2, node="n1")
    history.did("read", 57, process=2, node="n3")


@wrong("lost-add", "durability", initial=())
def _(history: Recording) -> None:
    history.did("add", 3, process=0)
    history.did("add", 5, process=1, node="n3")
    history.did("view", (3,), process=2, node="n1")


@wrong("double-add", "counter")
def _(history: Recording) -> None:
    history.did("add", 5, process=0, attempts=2)
    history.did("add", 2, process=1)
    history.did("read", 12, process=2, node="n2")


@wrong("resurrected-item", "durability", initial=())
def _(history: Recording) -> None:
    history.did("add", 3, process=0)
    history.did("remove", 3, process=0)
    history.did("view", (), process=1)
    history.did("view", (3,), process=2, node="n3")
    history.did("view", (3,), process=2, node="n1")


@wrong("oversold", "tickets", seats=2)
def _(history: Recording) -> None:
    history.did("reserve", 7, process=0)
    history.did("reserve", 8, process=1)
    history.did("reserve", 9, process=2, node="n3")


@wrong("lost-seat", "durability", initial=(), seats=2)
def _(history: Recording) -> None:
    history.did("reserve", 7, process=0)
    history.did("list", (7,), process=1)
    history.did("list", (), process=2, node="n3")
    history.did("list", (), process=2, node="n1")


@wrong("overdraft", "bank", opening=100)
def _(history: Recording) -> None:
    history.did("withdraw", 70, process=0)
    history.did("withdraw", 60, process=1, node="n3")


@wrong("money-made", "bank", opening=100)
def _(history: Recording) -> None:
    history.did("transfer", ("k5", 30), process=0)
    history.did("balance", 160, process=1, node="n3", key="k5")


@wrong("money-lost", "bank", opening=100)
def _(history: Recording) -> None:
    history.did("deposit", 20, process=0)
    history.did("balance", 90, process=1, node="n3")


@wrong("double-charge", "bank", opening=100)
def _(history: Recording) -> None:
    history.did("withdraw", 30, process=0, attempts=2)
    history.did("balance", 40, process=1, node="n2")


@wrong("double-execution", "lock")
def _(history: Recording) -> None:
    history.did("acquire", process=0)
    history.did("acquire", process=1, node="n3")
    history.did("job", process=1, node="n2")
    history.did("job", process=0, node="n2")


@wrong("leak", "causal")
def _(history: Recording) -> None:
    history.did("write", 1, process=0, key="acl")
    history.did("write", 2, process=0, key="post")
    history.did("read", 2, process=1, key="post", node="n3")
    history.did("read", 0, process=1, key="acl", node="n3")


@wrong("lost-own-write", "sessions")
def _(history: Recording) -> None:
    history.did("write", 41, process=0)
    history.did("read", 0, process=0, node="n3")


@wrong("went-back", "sessions")
def _(history: Recording) -> None:
    history.did("write", 41, process=0)
    history.did("read", 41, process=1)
    history.did("read", 0, process=1, node="n3")
