"""How a replica's copy shows its updates: one `CopyReader` for each data type."""

from __future__ import annotations

from capgame.sim.workloads.copies.reader import CopyReader, Gaps, Limit, LockReader, PictureKind, UpdateReport
from capgame.sim.workloads.copies.registers import FeedReader, RegisterReader
from capgame.sim.workloads.copies.sets import CartReader, SetReader, TicketsReader
from capgame.sim.workloads.copies.sums import BankReader, CounterReader, SumReader
from capgame.values.sequential import SequentialSpec

__all__ = [
    "CopyReader",
    "Gaps",
    "Limit",
    "PictureKind",
    "RegisterReader",
    "SetReader",
    "SumReader",
    "UpdateReport",
    "reader_for",
]

READERS = (RegisterReader, FeedReader, CounterReader, BankReader, CartReader, TicketsReader, LockReader)


def reader_for(spec: SequentialSpec) -> CopyReader:
    """Return the reader of a shipped data type, or else one that assumes nothing."""
    return next((reader for reader in READERS if isinstance(spec, reader.data_type)), CopyReader)(spec)
