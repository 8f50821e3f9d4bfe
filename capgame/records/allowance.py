"""Limits on the work that one submitted file can cause, together with all the files inside it."""

from __future__ import annotations

from dataclasses import dataclass

from capgame.i18n import tr

FILES_MAX = 10_000
RUNS_MAX = 10_000
ORDINARY_RUNS = 3  # a text with this many is read, whatever its neighbours took
FILE_BYTES_MAX = 64_000_000  # of an archive, of a file in one, and of a mail with its attachments
UNPACKED_BYTES_MAX = 256_000_000
# Keeps the work in proportion to the submitted file's size. Ordinary text packs to a third or a tenth.
RATIO_MAX = 30
DENSE_BYTES_MAX = 4_000_000  # unpacked beyond that ratio
# Sizes of decoded codes, as `ByteReader` counts them. A hundred characters of a code can stand for 10,000 moves.
ORDINARY_CODE_SIZE = 20_000
LARGE_CODES_SIZE_MAX = 50_000_000  # beyond the ordinary size, in all codes together


class CannotRead(Exception):
    """The message says why a file or a mail cannot be read, or which limit it exceeds."""


@dataclass(slots=True)
class Allowance:
    """What is left of the limits. Each method raises CannotRead, and takes nothing, if too little is left."""

    files: int = FILES_MAX
    runs: int = RUNS_MAX
    size_bytes: int = UNPACKED_BYTES_MAX
    dense_bytes: int = DENSE_BYTES_MAX
    large_codes_size: int = LARGE_CODES_SIZE_MAX

    def take_files(self, count: int) -> None:
        if count > self.files:
            raise CannotRead(tr("records.too-many-files", most=FILES_MAX))
        self.files -= count

    def take_runs(self, count: int) -> None:
        if count > max(self.runs, ORDINARY_RUNS):
            raise CannotRead(tr("records.too-many-runs", most=RUNS_MAX))
        self.runs -= count

    def take_decoded(self, size: int, code_size: int) -> None:
        """`code_size` is that of the code so far, with this part. An ordinary code is free."""
        extra = max(0, min(size, code_size - ORDINARY_CODE_SIZE))
        if extra > self.large_codes_size:
            raise CannotRead(tr("records.too-many-large-codes"))
        self.large_codes_size -= extra

    def take_unpacked(self, size_bytes: int) -> None:
        if size_bytes > self.size_bytes:
            raise CannotRead(tr("records.unpacks-too-large", most=UNPACKED_BYTES_MAX))
        self.size_bytes -= size_bytes

    def take_dense(self, size_bytes: int, ratio: float) -> None:
        """`ratio` is by how much the file was compressed. An ordinary one is free, whatever its neighbours took."""
        if ratio <= RATIO_MAX:
            return
        extra = round(size_bytes * (1 - RATIO_MAX / ratio))
        if extra > self.dense_bytes:
            raise CannotRead(tr("records.packed-too-tightly", most=RATIO_MAX))
        self.dense_bytes -= extra
