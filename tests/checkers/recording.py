"""Hand-written histories of any object. Every call is one event, a tenth of a second after the previous one."""

from __future__ import annotations

from capgame.checkers.history.events import History
from capgame.checkers.history.operation import Completion, Operation
from capgame.checkers.history.recorded import RecordedHistory
from capgame.values.sequential import READ_OPERATIONS


class Recording:
    """A history and an optional online checker. By default each operation has its own process."""

    def __init__(self, referee=None, key="k2", group="eu"):
        self.history = History()
        self.referee = referee
        self.key, self.group = key, group
        self.charges = []

    @property
    def operations(self):
        return self.history.operations

    @property
    def now(self):
        return 100_000 * len(self.history)

    def begin(self, f, value=None, key=None, process=None, attempts=1, anew=0):
        number = len(self.operations)
        process = number if process is None else process
        op = Operation(number, process, self.group, f, key or self.key, value, at=self.now, called=-1)
        op.attempts, op.anew = attempts, anew
        self.history.invoke(op)
        if self.referee is not None:
            self.referee.invoke(op)
        return op

    def end(self, op, value=None, completion=Completion.OK, node="n1", no=""):
        self.history.complete(op, completion, self.now, value, node, no=no)
        anomaly = self.referee.complete(op) if self.referee is not None else None
        if anomaly:
            self.charges.append(anomaly)
        return anomaly

    def fail(self, op, node="n1", no=""):
        return self.end(op, completion=Completion.FAIL, node=node, no=no)

    def info(self, op):
        return self.end(op, completion=Completion.INFO, node=None)

    def did(self, f, value=None, node="n1", no="", **more):
        """Invoke an operation and complete it with `ok` at once. For a read, `value` is the result."""
        op = self.begin(f, None if f in READ_OPERATIONS else value, **more)
        self.end(op, value if f in READ_OPERATIONS else None, node=node, no=no)
        return op

    def recorded(self, **parameters):
        return RecordedHistory(self.operations, parameters=parameters)

    @property
    def kinds(self):
        return [str(anomaly.kind) for anomaly in self.charges]

    @property
    def findings(self):
        return self.charges[-1].sentence
