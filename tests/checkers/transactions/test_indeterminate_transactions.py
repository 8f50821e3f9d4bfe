"""Indeterminate transactions can cause anomalies if others read their writes."""

from capgame.checkers.budget import CheckBudget
from capgame.checkers.history.operation import TXN, Completion, Operation
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.models import MODELS


def test_two_indeterminate_transactions_can_form_a_write_cycle():
    both = [((("append", "x", n), ("append", "y", n))) for n in (1, 2)]
    operations = [Operation(n, n, "", TXN, "", steps, n, n) for n, steps in enumerate(both, 1)]
    read = ("r", "x", (1, 2)), ("r", "y", (2, 1))
    operations.append(Operation(3, 3, "", TXN, "", read, 3, 3, 0, Completion.OK, 4, 4))
    (anomaly,) = MODELS["list-append"].check(RecordedHistory(operations, None), CheckBudget()).anomalies
    assert (str(anomaly.kind), anomaly.at) == ("G0", 4)
