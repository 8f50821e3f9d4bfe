"""What a transaction answered: the steps that it was asked, in their order, with what was read.

An `ok` that says something else is refused, for nobody knows which of the two happened. One without any value says that
it happened, and nothing of what it read. What failed, or was never heard of again, may say less: what was asked counts.
"""

from __future__ import annotations

from collections.abc import Callable, Iterator
from typing import Any, NamedTuple

from capgame.errors import Problem, shorten
from capgame.history.formats.edn import NAMES, spell
from capgame.history.formats.source import Source
from capgame.history.operation import TRUE, Literal, Operation
from capgame.words import later, say

STEPS = ("r", "w", "append", "add", "inc", "read", "write", "cas")
SHORT = {"read": "r", "write": "w"}
WRITES = ("w", "append")
READ = NAMES["r"]  # the quick reader's own object, which `is` tells five times sooner
ADVICE = later("formats.steps-advice")


def is_transaction(value: Any) -> bool:
    """Whether a value is a list of steps, [[:append 1 2] [:r 1 nil]]."""
    step = value[0]
    return type(step) is tuple and len(step) == 3 and getattr(step[0], "keyword", step[0]) in STEPS


class Answers:
    """To the transactions of one file."""

    def __init__(self, source: Source) -> None:
        self._source = source
        self._silent = 0  # that said nothing of what they read

    def learn(self, op: Operation, told: Any, line: int, asked_line: int) -> None:
        """A transaction was answered with `ok`, and with this. Raises BadInput."""
        asked = op.value
        if told is None and type(asked) is tuple:
            op.value = tuple(step for step in asked if type(step) is not tuple or _name(step) != "r")
            self._silent += len(op.value) < len(asked)
        elif told is not None:
            if not may_answer(asked, told):
                self._refuse(asked, told, line, asked_line, same_step)
            op.value = told

    def expect_on_logs(self, asked: Any, told: Any, line: int, asked_line: int) -> None:
        """Sends and polls were answered with `ok`, and with this. Raises BadInput."""
        steps = _without_rebalance(told)
        if told is not None and not (_begins(steps, asked) and len(steps) == len(asked)):
            self._refuse(asked, steps, line, asked_line, _same_on_log)

    def _refuse(self, asked: Any, told: Any, line: int, asked_line: int, same: Callable[[Any, Any], bool]) -> None:
        thing, value = "transaction", told
        expected = say("formats.all-steps", asked_line=asked_line, asked=shorten(spell(asked)))
        if type(told) is tuple and len(told) == len(asked):
            place = next(place for place, pair in enumerate(zip(asked, told, strict=True)) if not same(*pair))
            thing, value = say("formats.step", place=place + 1), told[place]
            expected = say("formats.one-step", asked=shorten(spell(asked[place])), asked_line=asked_line)
        self._source.refuse_at(line, 1, Problem(thing, spell(value), expected, ADVICE))

    def notes(self) -> list[str]:
        """How answers were taken that might have said more."""
        if not self._silent:
            return []
        return [say("formats.silent", count=self._silent)]


def may_answer(asked: Any, told: Any) -> bool:
    """Whether a transaction that was asked for these steps can have been answered so."""
    if asked == told or type(asked) is not tuple or (asked and not is_transaction(asked)):
        return True  # or the file does not say which steps were asked
    if type(told) is not tuple or len(told) != len(asked):
        return False
    for one, two in zip(asked, told, strict=True):  # noqa: SIM110 - twice as fast as `all`, for each transaction
        if one != two and not same_step(one, two):
            return False
    return True


def same_step(asked: Any, told: Any) -> bool:
    """Whether both do the same to the same key. What a read found is new, and so may be what an `inc` made of it."""
    if type(asked) is not tuple or type(told) is not tuple or asked[1:2] != told[1:2]:
        return bool(asked == told)
    if asked and told and asked[0] is READ is told[0]:
        return True
    name = _name(asked)
    return name == _name(told) and (name not in WRITES or asked[2:] == told[2:])


def _name(step: tuple[Any, ...]) -> Any:
    """What a step does, "r", however it is spelt."""
    name = getattr(step[0], "keyword", step[0]) if step else ""
    return SHORT.get(name, name) if type(name) is str else name


# ── Operations on logs, as Jepsen's and Maelstrom's `kafka` write them: lists of steps.
#
#     [:send key message]                             asked for; answered with [offset message] in place of the message
#     [:poll]                                         asked for
#     [:poll {key [[offset message] ...], ...}]       answered
#
# Rules:
# 1. An offset may be nil, where a client did not learn it. A key is a text, as JSON has it in an object.
# 2. What a poll showed stands in the log, whatever became of its operation. So `fail` and `info` tell steps as well.
# 3. What a line says beside its value becomes a part of it: an assign ends with `:seek-to-beginning?`, and a
#    transaction with a step [:rebalanced key ...], for logs that came or went meanwhile.

SEND, POLL = "send", "poll"
SEEK, REBALANCED = Literal(":seek-to-beginning?"), Literal(":rebalanced")
REBALANCES = "rebalance-log"  # what a line has: events, {:keys [key ...]}


class Message(NamedTuple):
    """What a step sent to a log, or polled from it."""

    op: Operation
    step: str  # SEND or POLL
    key: str
    offset: int | None
    value: Any


def messages(op: Operation) -> Iterator[Message]:
    """In the order of the steps. A poll that is still open has shown nothing."""
    for name, *told in op.value if is_of_logs(op.value) else ():
        step = _word(name)
        if step == SEND:
            key, sent = told
            offset, value = sent if _is_placed(sent) else (None, sent)
            yield Message(op, SEND, key_of(key), offset, value)
        elif step == POLL and told and op.completion is not None:
            for key, pairs in told[0] or ():
                text = key_of(key)
                yield from (Message(op, POLL, text, offset, value) for offset, value in pairs)


def key_of(value: Any) -> str:
    return value if type(value) is str else spell(value)


def rebalanced(op: Operation) -> list[str]:
    """The logs that came or went during an operation."""
    last = op.value[-1] if op.value else ()
    return [key_of(key) for key in last[1:]] if last[:1] == (REBALANCED,) else []


def is_of_logs(value: Any) -> bool:
    """Whether it begins with a step on a log."""
    return type(value) is tuple and bool(value) and type(value[0]) is tuple and _word((*value[0], 0)[0]) in (SEND, POLL)


def are_steps(value: Any) -> bool:
    """Whether all of it is as the head of this file says."""
    return type(value) is tuple and all(type(step) is tuple and step and _is_step(*step) for step in value)


def with_what_stands_beside(value: Any, seek: Any, rebalances: Any) -> Any:
    """The value, and what its line says beside it; only what Jepsen means by these names counts."""
    if type(value) is not tuple:
        return value
    if seek == TRUE:
        return (*value, SEEK)
    fields = [field for event in _tuple(rebalances) for field in _tuple(event) if _is_pair(field)]
    keys = [key for name, held in fields if _word(name) == "keys" for key in _tuple(held)]
    return (*value, (REBALANCED, *keys)) if keys else value


def as_far_as_told(asked: Any, told: Any) -> Any:
    """The steps of an operation that did not end with `ok`: what it tells of the first ones, and the rest as asked."""
    if not is_of_logs(asked):
        return told
    steps = _without_rebalance(told)
    return (*steps, *asked[len(steps) :], *told[len(steps) :]) if _begins(steps, asked) else asked


def _without_rebalance(told: Any) -> Any:
    return told[:-1] if _tuple(told) and _tuple(told[-1])[:1] == (REBALANCED,) else told


def _begins(told: Any, asked: tuple[Any, ...]) -> bool:
    """Whether these answer the first steps that were asked."""
    return type(told) is tuple and len(told) <= len(asked) and all(map(_same_on_log, asked, told))


def _same_on_log(asked: Any, told: Any) -> bool:
    """Whether both poll, or send the same message to the same log. Its offset is new."""
    if not _tuple(asked) or not _tuple(told) or _word(asked[0]) != _word(told[0]):
        return bool(asked == told)
    if _word(asked[0]) != SEND or len(asked) != 3 or len(told) != 3:
        return True  # whether a step is well formed is for the model to say
    return key_of(asked[1]) == key_of(told[1]) and _message(told[2]) in (asked[2], _message(asked[2]))


def _message(sent: Any) -> Any:
    return sent[1] if _is_placed(sent) else sent


def _is_step(name: Any, *told: Any) -> bool:
    if _word(name) == SEND:
        return len(told) == 2
    if _word(name) == POLL:
        return not told or (len(told) == 1 and (told[0] is None or _is_answer(told[0])))
    return bool(name == REBALANCED)


def _is_answer(logs: Any) -> bool:
    return type(logs) is tuple and all(
        _is_pair(log) and type(log[1]) is tuple and all(map(_is_placed, log[1])) for log in logs
    )


def _is_placed(value: Any) -> bool:
    """Whether it is [offset message]."""
    return _is_pair(value) and (value[0] is None or type(value[0]) is int)


def _is_pair(value: Any) -> bool:
    return type(value) is tuple and len(value) == 2


def _tuple(value: Any) -> tuple[Any, ...]:
    return value if type(value) is tuple else ()


def _word(name: Any) -> str:
    """A keyword, or the text that JSON has in its place; "" for anything else."""
    return name if type(name) is str else name.keyword if type(name) is Literal else ""
