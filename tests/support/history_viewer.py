"""A history with one stale read, and the viewer that shows it."""

import io

from capgame.checkers.budget import CheckBudget
from capgame.checkers.history.read import read_history
from capgame.checkers.models import MODELS
from capgame.tui.viewers.history_screen import HistoryScreen

# Two sessions on one key, with so many reads of another one between an old answer and what proves it.
BETWEEN = 40


def event(process: int, kind: str, f: str, key: str, value: int | None) -> str:
    literal = "null" if value is None else value
    return f'{{"process": {process}, "type": "{kind}", "f": "{f}", "key": "{key}", "value": {literal}}}'


def history() -> str:
    lines = [event(1, "invoke", "write", "x", 5), event(1, "ok", "write", "x", 5)]
    for _ in range(BETWEEN):
        lines += [event(3, "invoke", "read", "y", None), event(3, "ok", "read", "y", 0)]
    return "\n".join([*lines, event(2, "invoke", "read", "x", None), event(2, "ok", "read", "x", 0)])


def judged() -> HistoryScreen:
    recorded, model = read_history(io.BytesIO(history().encode()), "it.jsonl"), MODELS["cas-register"]
    return HistoryScreen("it.jsonl", model, model.check(recorded, CheckBudget(1_000)), recorded)
