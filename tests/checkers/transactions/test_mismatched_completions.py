"""Random histories are accepted, and rejected once a completion's steps differ from its invocation's."""

import io
import random

import pytest

from capgame.checkers.history.edn import to_edn
from capgame.checkers.history.operation import Completion
from capgame.checkers.history.read import read_history
from capgame.errors import BadInput
from tests.checkers.transactions.toy_store import LEVELS, run
from tests.support.sampling import seeds

READ = ":r"


def lines(recorded):
    """Return each event as [index, process, type, steps], in order."""
    events = []
    for op in recorded.operations:
        asked = tuple((name, key, None if str(name) == READ else value) for name, key, value in op.value)
        events.append([op.called, op.process, "invoke", asked])
        answered = op.value if op.completion is Completion.OK else asked
        events.append([op.returned, op.process, op.completion.value, answered])
    return sorted(events, key=lambda event: event[0])


def to_stream(events) -> io.BytesIO:
    text = "".join(
        f"{{:process {process}, :type :{type_}, :f :txn, :value {to_edn(steps)}}}\n"
        for _, process, type_, steps in events
    )
    return io.BytesIO(text.encode())


def dropped(steps, place):
    return steps[:place] + steps[place + 1 :]


def replaced(steps, place):
    name, key, _ = steps[place]
    other = next(step for step in (("append", key, 99), ("r", key, None)) if (step[0] == "r") != (str(name) == READ))
    return (*steps[:place], other, *steps[place + 1 :])


def of_another_key(steps, place):
    name, key, value = steps[place]
    return (*steps[:place], (name, key + 7, value), *steps[place + 1 :])


@pytest.mark.parametrize("some", seeds(50, 1_000))
def test_a_mismatched_completion_is_rejected_with_its_line(some: range) -> None:
    for seed in some:
        rng = random.Random(seed)
        events = lines(run(seed, LEVELS[seed % len(LEVELS)], lists=seed % 2 == 0))
        assert len(read_history(to_stream(events), "h").operations) == len(events) // 2
        line = rng.choice([place for place, event in enumerate(events) if event[2] == "ok"])
        steps = events[line][3]
        events[line][3] = rng.choice((dropped, replaced, of_another_key))(steps, rng.randrange(len(steps)))
        with pytest.raises(BadInput, match=f"^h:{line + 1}:"):
            read_history(to_stream(events), "h")
