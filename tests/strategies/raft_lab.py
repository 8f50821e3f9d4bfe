"""Helpers that set up Raft clusters in a given state."""

from __future__ import annotations

from capgame.sim.requests import Write
from capgame.strategies.raft import AppendEntriesReply, Leader, Raft
from capgame.values.log import LogEntry
from tests.support.harness import MS, Lab, S

FIVE = {f"n{number}": "us" for number in range(1, 6)}


def led(by: str = "n1", **knobs: str) -> Lab:
    """Return a cluster (n1 and n2 in us, n3 in eu) in which `by` leads term 1 and all have its first entry."""
    lab = Lab("raft", leader=by, **knobs)
    lab.advance(1 * S)
    return lab


def leaders(lab: Lab) -> list[str]:
    return [f"{node.name} {node.server.term}" for node in lab.cluster.nodes if isinstance(node.role, Leader)]


def fill(lab: Lab, name: str, *terms: int, term: int) -> Raft:
    """Give a node one log entry for each of `terms`, and set its current term."""
    node: Raft = lab.node(name)
    node.server.save_vote(term, None)
    for number, entry_term in enumerate(terms, 1):
        node.log.entries.append(
            LogEntry(entry_term, Write(f"k{number}", 10 * entry_term + number, 100 * entry_term + number))
        )
    node.disk.sync()
    return node


def agreed(term: int, upto: int) -> AppendEntriesReply:
    return AppendEntriesReply(term, True, upto, term, 0)


def idle(**knobs: str) -> Lab:
    """Return three nodes whose election timeout is too long to fire during a test."""
    lab = Lab("raft", election_timeout="10s", **knobs)
    lab.advance(10 * MS)
    return lab


class MemoryStorage(list[LogEntry]):
    """An in-memory `LogStorage`."""

    def slice(self, start: int, stop: int) -> tuple[LogEntry, ...]:
        return tuple(self[start:stop])

    def cut(self, length: int) -> None:
        del self[length:]

    def drop(self, count: int) -> None:
        del self[:count]
