"""A workload with a data type of its own, as in "Add a workload"."""

from capgame.checkers.anomaly import AnomalyKind, make_anomaly
from capgame.checkers.events import took_effect
from capgame.sim.workloads.base import ArgumentKind, Workload, WorkloadParameter, WorkloadVocabulary
from capgame.sim.workloads.copies import CopyReader, Gaps
from capgame.values.sequential import SequentialSpec, StepResult


class Flags(SequentialSpec):
    """One bit mask per key. `flag n` sets bit n."""

    def step(self, f, argument, *states):
        (mask,) = states
        return ((mask,), StepResult(mask)) if f == "read" else ((mask | 1 << argument,), StepResult(argument))


class FlagsReader(CopyReader):
    losses = {"flag": AnomalyKind.LOST_ADD}
    shows_updates = True

    def gaps(self, key, updates, value, report):
        return Gaps({op.id for op in updates if took_effect(op) and not value >> op.value & 1})


class FlagsChecker:
    """Eventual consistency: a read shows only bits that somebody has asked to set."""

    requested = 0

    def invoke(self, op):
        if op.f == "flag":
            self.requested |= 1 << op.value

    def complete(self, op):
        if op.f == "read" and op.value is not None and op.value & ~self.requested:
            return make_anomaly(AnomalyKind.PHANTOM_READ, "a read showed a flag that nobody set", op)
        return None


class FlagsWorkload(Workload):
    id = "flags"
    title = "Flags"
    wrong = "a flag that was set is gone"
    operations = {"flag": "set a flag", "read": "read all flags"}
    arguments = {"flag": ArgumentKind.UNIQUE}
    parameters = (WorkloadParameter("keys", "count", "the number of masks", "1"),)
    models = ("eventual",)
    anomalies = frozenset((AnomalyKind.LOST_ADD,))
    words = WorkloadVocabulary(subject="count")
    sequential = Flags()
    reader_class = FlagsReader

    def question(self, arrival, group, process):
        return self.pick(arrival.draw, group), None if arrival.f == "read" else self.next_number()

    def online_checker(self, model, context=None):
        return FlagsChecker()

    def finish(self, ending):
        return []
