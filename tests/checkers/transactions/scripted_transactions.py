"""Transactional histories in the notation of Elle's tests: "ax1 ry12" appends 1 to x and reads y as [1 2].

`wx1` writes 1 and `rx` reads nil. The prefix `!` means failed, `?` an unknown outcome, and `3:` that process 3 ran it.
"""

from capgame.checkers.history.operation import TXN, Completion, EdnLiteral, Operation
from capgame.checkers.history.recorded import RecordedHistory

NAMES = {"a": EdnLiteral(":append"), "r": EdnLiteral(":r"), "w": EdnLiteral(":w")}
ENDS = {"!": Completion.FAIL, "?": Completion.INFO}


def history(*texts, in_turn=False, lists=True):
    """Build a history of concurrent transactions, or of consecutive ones with `in_turn`."""
    operations = [transaction(number, text, lists) for number, text in enumerate(texts)]
    for index, op in enumerate(operations):
        op.called = op.at = 2 * index if in_turn else index
        if op.completion is not None:
            op.returned = op.ended = op.called + 1 if in_turn else len(texts) + index
    return RecordedHistory(operations, None, timed=False)


def transaction(number, text, lists=True):
    process, colon, rest = text.rpartition(":")
    end = ENDS.get(rest[0], Completion.OK)
    steps = tuple(step(word, lists) for word in rest.strip("!?").split())
    return Operation(
        number + 1, int(process) if colon else number, "", TXN, "", steps, 0, 0, completion=end, timed=False
    )


def step(word, lists):
    name, key, digits = word[0], word[1], word[2:]
    if name == "r" and lists:
        return NAMES[name], key, tuple(map(int, digits)) or None
    return NAMES[name], key, int(digits) if digits else None
