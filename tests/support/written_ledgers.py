"""Closes the ledger on a written history and written final values, without a run."""

from capgame.checkers.final_state import FinalState
from capgame.checkers.history.operation import FAIL, INFO, OK, Operation
from capgame.checkers.numeric.bank_final_state import bank_final_anomalies
from capgame.checkers.numeric.counter import counter_final_anomalies
from capgame.checkers.registers.durability import lost_writes
from capgame.checkers.reservations.tickets_final_state import tickets_final_anomalies
from capgame.game.ledger.entries import NO_REPORT, StrategyReport
from capgame.game.ledger.final import close_ledger
from capgame.game.ledger.records import Copies, build_records
from capgame.sim.workloads.copies import UpdateReport, reader_for
from capgame.values.sequential import Bank, Counter, Register, Tickets

CHECKERS = {
    Bank: lambda ending: bank_final_anomalies(ending, 100),
    Counter: counter_final_anomalies,
    Register: lost_writes,
    Tickets: tickets_final_anomalies,
}
BANK, COUNTER, REGISTER = Bank(100), Counter(), Register()


def history(text):
    """Parse operations on the key `k`, such as "n1 add 3, n2 add 4 ?". `?` is an unknown outcome, and `!` a failure."""
    operations = []
    for number, step in enumerate(text.split(", "), 1):
        node, f, value, *mark = step.split()
        argument = ("other", int(value)) if f == "transfer" else int(value)
        completion = {"?": INFO, "!": FAIL}[mark[0]] if mark else OK
        times = {"at": 10 * number, "ended": 10 * number + 5, "called": 2 * number, "returned": 2 * number + 1}
        operations.append(Operation(number, number, "a", f, "k", argument, completion=completion, node=node, **times))
    return operations


def by_node(*values):
    return {"k": {f"n{number}": value for number, value in enumerate(values, 1)}}


def records_of(spec, operations, values, applied=None, **copies):
    """`applied` has a set of ids or an `UpdateReport` for each value."""
    reader = reader_for(spec)
    reports = {
        part: {node: ids if isinstance(ids, UpdateReport) else UpdateReport(ids) for node, ids in nodes.items()}
        for key, nodes in (applied or {}).items()
        if nodes
        for part in spec.keys("read", key, None)
    }
    return build_records(reader, operations, Copies(reader.split(values), reports, **copies))


def close_keys(spec, operations, values, applied=None, *, refunds=None, counts_seats=False, **copies):
    report = StrategyReport(copies.pop("discarded", ()), copies.pop("replayed", set()))
    records, run = records_of(spec, operations, values, applied, **copies), FinalState(operations, {}, at=999)
    options = {"report": report, "refunds": refunds or {}, "counts_seats": counts_seats}
    return close_ledger(reader_for(spec), run, records, CHECKERS[type(spec)], **options)


def close(spec, text, *values, applied=(), **options):
    return close_keys(spec, history(text), by_node(*values), by_node(*applied), **options)


def fates(ledger):
    return " ".join(ledger.fates.values())


def charges(ledger):
    return [(anomaly.kind, anomaly.operations[0]) for anomaly in ledger.anomalies]


def settle(judge, finals, silent=()):
    """Make a judge's final check on written final values. The copies of the `silent` keys need not agree."""
    reader = judge.workload.reader
    values = reader.split(finals)
    may_lag = {key: set(values[key]) for key in silent}
    records = build_records(reader, judge.history.operations, Copies(values, may_lag=may_lag), ())
    judge.close(records, (), NO_REPORT)
