"""Writes a recording during the run: a header, then one JSON array per event, `[kind, microseconds, ...]`.

The header holds the plan and, for a run that repeats a recording, the number of operations in its script (`scripted`).

    ["phase", at, "load" | "rest" | "final"]
    ["invoke", at, process, worker, node, f, key, value, final]
    ["done", at, process, "ok" | "fail" | "info", value, node that answered, error]
    ["m", arrived, sent, src, dest, why it was lost, body]
    ["fault", at, kind, nodes, by hand, aimed at the leader]
    ["note", at, kind, sentence]                      a protocol violation or other problem of a program
    ["stale", at, node, key, value, newest]           a read of seq-kv that was answered from an old state
    ["log", at, node, text]                           the node's stderr
    ["tick", at, between servers, with clients, lost, not recorded, storm]     message totals, ten times a second
    ["end", at, "done" | "stopped" | "failed", count of each kind of note]

All operations and faults are recorded. Messages are rate-limited per link and stderr per node, so that a message storm
neither fills the disk nor crowds out the other nodes.
"""

from __future__ import annotations

import json
from collections import Counter, defaultdict
from collections.abc import Callable
from pathlib import Path
from typing import Any, TextIO

from capgame import __version__
from capgame.errors import BadInput, Problem, sanitize
from capgame.i18n import tr
from capgame.tools.maelstrom.plan import MaelstromPlan
from capgame.values.wire import wire_dict

RECORDING_FORMAT = "capgame-test-1"
TICK_S = 0.1
LINK_QUOTA, ALL_LINKS_QUOTA, STDERR_QUOTA = (
    (40_000, 500_000),
    (3_000_000, 30_000_000),
    (100_000, 2_000_000),
)  # (bytes per second, burst size)
STALE_READ_QUOTA = (5_000, 50_000)
STDERR_TAIL_BYTES = 2_000  # always kept per tick, so that a dying node's last output is recorded
MAX_NOTES_PER_KIND = 3

encode_json = json.JSONEncoder(separators=(",", ":"), allow_nan=False).encode


class TokenBucket:
    """Limits a stream to `rate` bytes per second, with bursts of up to `capacity` bytes."""

    __slots__ = ("_capacity", "_rate", "_tokens", "_updated_at")

    def __init__(self, rate: int, capacity: int) -> None:
        self._rate = rate / 1e6
        self._capacity = capacity
        self._tokens = float(capacity)
        self._updated_at = 0

    def take(self, size: int, at: int) -> bool:
        self._tokens, self._updated_at = min(self._capacity, self._tokens + (at - self._updated_at) * self._rate), at
        if size > self._tokens:
            return False
        self._tokens -= size
        return True


class RecordingWriter:
    """Buffers events until `flush`. `now` returns microseconds since the start; `on_note` gets each note at once."""

    def __init__(
        self,
        path: Path,
        plan: MaelstromPlan,
        now: Callable[[], int],
        on_note: Callable[[str], None],
        scripted: int | None = None,
    ) -> None:
        self.now, self._on_note, self._path = now, on_note, path
        header = {"format": RECORDING_FORMAT, "capgame": __version__, "plan": wire_dict(plan), "scripted": scripted}
        self._lines = [encode_json(header) + "\n"]
        self._links: defaultdict[tuple[str, str], TokenBucket] = defaultdict(lambda: TokenBucket(*LINK_QUOTA))
        self._stale: defaultdict[str, TokenBucket] = defaultdict(lambda: TokenBucket(*STALE_READ_QUOTA))
        self._all_links = TokenBucket(*ALL_LINKS_QUOTA)
        self._logs: defaultdict[str, TokenBucket] = defaultdict(lambda: TokenBucket(*STDERR_QUOTA))
        self._pending_stderr: defaultdict[str, bytearray] = defaultdict(bytearray)  # since the last tick
        self._noted_subjects: defaultdict[str, set[str]] = defaultdict(set)
        self._counts: Counter[str] = Counter()
        self.unrecorded = 0  # messages
        self.history_bytes = 0
        try:
            self._file: TextIO = path.open("w", encoding="ascii")
        except OSError as error:
            raise self._write_error(error) from None
        self.flush()

    def event(self, kind: str, *fields: Any) -> None:
        self._lines.append(line := encode_json([kind, self.now(), *fields]) + "\n")
        if kind == "done":
            self.history_bytes += len(line)

    def message(self, sent: int, src: str, dest: str, lost: str, body: str) -> None:
        """Record a message if the quotas allow it. `src`, `dest` and `body` are already JSON."""
        at, size = self.now(), len(body) + 40
        if self._links[src, dest].take(size, at) and self._all_links.take(size, at):
            self._lines.append(f'["m",{at},{sent},{src},{dest},"{lost}",{body}]\n')
        else:
            self.unrecorded += 1

    def stale(self, node: str, *values: str) -> None:
        if self._stale[node].take(sum(map(len, values)) + 40, self.now()):
            self.event("stale", node, *values)

    def count(self, kind: str) -> None:
        """Count an event that the verdict may mention, without recording a note."""
        self._counts[kind] += 1

    def note(self, kind: str, subject: str, sentence: Callable[[], str]) -> None:
        """Count a problem. Record its sentence once per subject, and at most `MAX_NOTES_PER_KIND` times per kind."""
        self.count(kind)
        noted = self._noted_subjects[kind]
        if len(noted) < MAX_NOTES_PER_KIND and subject not in noted:
            noted.add(subject)
            text = sanitize(sentence())
            self.event("note", kind, text)
            self._on_note(text)

    def log(self, node: str, text: bytes) -> None:
        logged = self._pending_stderr[node]
        logged += text
        del logged[: -STDERR_QUOTA[1]]

    def flush(self) -> None:
        """Write the buffered events. Raises BadInput if the file cannot be written."""
        for node, logged in self._pending_stderr.items():
            text = bytes(logged)
            if len(text) > STDERR_TAIL_BYTES and not self._logs[node].take(len(text), self.now()):
                tail = text[-STDERR_TAIL_BYTES:]
                text = f"{tr('nodes.log-left-out', count=len(text) - len(tail))}\n".encode() + tail
            self.event("log", node, text.decode(errors="replace"))
        self._pending_stderr.clear()
        lines, self._lines = self._lines, []
        try:
            self._file.writelines(lines)
            self._file.flush()
        except OSError as error:
            raise self._write_error(error) from None

    def close(self, end_status: str) -> None:
        try:
            self.flush()
            self.event("end", end_status, self._counts)
            self.flush()
        finally:
            try:
                self._file.close()
            except OSError as error:
                raise self._write_error(error) from None

    def _write_error(self, error: OSError) -> BadInput:
        return BadInput(Problem("--out", str(self._path), tr("errors.a-writable-file"), error.strerror or ""))
