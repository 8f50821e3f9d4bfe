"""Brute-force checks of serializability and snapshot isolation.

A transaction with an unknown outcome may or may not have happened, and its reads are unknown.
"""

from capgame.checkers.history.operation import Completion

READS = ("r", ":r")


def never(_other, _op):
    return False


def in_real_time(other, op):
    return other.returned < op.called


def in_sessions(other, op):
    return other.process == op.process and other.called < op.called


def serializable(recorded, lists=True, before=never):
    """Return whether some serial order that respects `before` explains every read."""

    def possible(left, state):
        if not any(binds(op) for op in left):
            return True
        for op in left:
            if any(binds(other) and before(other, op) for other in left):
                continue
            after = performed(op, state, lists)
            if after is not None and possible([other for other in left if other is not op], after):
                return True
        return False

    return possible(happened(recorded), {})


def at_snapshots(recorded, lists=True):
    """Return whether some commit order gives each transaction a snapshot that explains its reads, with no conflicting
    write since.
    """

    def possible(left, states, wrote):
        if not any(binds(op) for op in left):
            return True
        for op in left:
            keys = {key for name, key, _ in op.value if str(name) not in READS}
            for snapshot in range(len(states)):
                if any(keys & others for others in wrote[snapshot:]) or performed(op, states[snapshot], lists) is None:
                    continue
                after = written(op, states[-1], lists)
                if possible([other for other in left if other is not op], [*states, after], [*wrote, keys]):
                    return True
        return False

    return possible(happened(recorded), [{}], [])


def happened(recorded):
    return [op for op in recorded.operations if op.completion is not Completion.FAIL]


def binds(op):
    return op.completion is Completion.OK


def performed(op, state, lists):
    """Return the state after the transaction, or None if its reads do not match."""
    for step in op.value:
        name, key, value = step
        if str(name) not in READS:
            state = written_step(state, key, value, lists)
        elif binds(op) and (state.get(key) or None) != (value or None):
            return None
    return state


def written(op, state, lists):
    for name, key, value in op.value:
        if str(name) not in READS:
            state = written_step(state, key, value, lists)
    return state


def written_step(state, key, value, lists):
    return {**state, key: (*state.get(key, ()), value) if lists else value}
