"""The state of a recording at any time, for the screen. The live view is the last frame of a growing recording.

A node's data is known only from the last client read, because polling it would add load that is not in the plan.
"""

from __future__ import annotations

from bisect import bisect_left, bisect_right
from collections.abc import Sequence
from functools import lru_cache
from typing import NamedTuple

from capgame.i18n import tr
from capgame.tools.maelstrom.analysis.findings import format_value
from capgame.tools.maelstrom.faults import REPAIR_KINDS, FaultState, describe_fault_event
from capgame.tools.maelstrom.recording import MaelstromRecording, RecordedMessage, RecordedOperation
from capgame.tools.maelstrom.transport.network import describe_storm
from capgame.tools.maelstrom.transport.services import SERVICE_NAMES
from capgame.tools.maelstrom.workloads import WORKLOADS
from capgame.values.units import SECOND_US

MESSAGE_DISPLAY_US = 400_000  # how long a message stays on screen, whatever its latency
MESSAGES_SAMPLED_PER_TICK = 200
MAX_FRAME_EVENTS = 30


class NodeReading(NamedTuple):
    """A node's latest answer to a client, formatted for display."""

    since: int = 0  # when the answer was given
    text: str = ""
    good: bool = True  # False if the answer differs from the expected one
    brief: str = ""  # a shorter form of `text`


class PlaybackEvent(NamedTuple):
    at: int
    kind: str  # "fault", "repair", "note" or "phase"
    sentence: str


class PlaybackFrame(NamedTuple):
    at: int
    phase: str  # "start", "load", "rest", "final" or "over"
    fault_state: FaultState
    readings: dict[str, NodeReading]
    services: Sequence[str]  # the services that nodes have been seen to use
    flights: Sequence[RecordedMessage]  # a sample of the messages that have just arrived
    events: Sequence[PlaybackEvent]  # oldest first
    storm: str  # a sentence about a message storm; empty if there is none
    asked: int  # operations invoked so far
    ok: int
    failed: int  # completed as `fail` or `info`
    messages: int  # between servers
    lost: int
    asked_rate: int  # operations invoked in the last second
    message_rate: int


class MaelstromPlayback:
    def __init__(self, recording: MaelstromRecording) -> None:
        self.recording = recording
        self._model = WORKLOADS[recording.plan.workload].model
        self._readings: dict[str, list[NodeReading]] = {node: [NodeReading()] for node in recording.plan.nodes}
        self._answers = dict.fromkeys(recording.plan.nodes, 0)
        self._ok: list[int] = []  # completion times
        self._failed: list[int] = []
        self._added: list[tuple[int, int]] = [(0, 0)]  # (time, acknowledged total so far)
        self._indexed = 0  # how many completed operations have been indexed
        self._services: set[str] = set()
        self._sample = lru_cache(32)(self._read_sample)

    def frame_at(self, at: int) -> PlaybackFrame:
        recording = self.recording
        for op in recording.completed[self._indexed :]:
            if op.request.f != "crash":  # a planned client crash is not a failure
                self._index_operation(op)
        self._indexed = len(recording.completed)
        tick, before = recording.tick_at(at), recording.tick_at(at - SECOND_US)
        invoked = bisect_right(recording.ops, at, key=lambda op: op.at)
        phases = [name for name, since in recording.phases.items() if since <= at]
        phase = phases[-1] if phases else "start"
        if recording.end_status and at >= recording.now:
            phase = "over"
        flights = self._recent_messages(at)
        return PlaybackFrame(
            at=at,
            phase=phase,
            fault_state=recording.fault_state_at(at),
            readings={
                node: readings[bisect_right(readings, at, key=lambda reading: reading.since) - 1]
                for node, readings in self._readings.items()
            },
            services=[name for name in SERVICE_NAMES if name in self._services],
            flights=flights,
            events=self._events(at),
            storm=describe_storm(tick.storm) if tick.storm else "",
            asked=invoked,
            ok=bisect_right(self._ok, at),
            failed=bisect_right(self._failed, at),
            messages=tick.servers,
            lost=tick.lost,
            asked_rate=invoked - bisect_right(recording.ops, at - SECOND_US, key=lambda op: op.at),
            message_rate=(tick.servers - before.servers) * SECOND_US // max(1, tick.at - before.at),
        )

    def count_completions(self, since: int, until: int) -> tuple[int, int]:
        """Return how many operations succeeded in [`since`, `until`), and how many did not."""
        ok, failed = (bisect_left(ends, until) - bisect_left(ends, since) for ends in (self._ok, self._failed))
        return ok, failed

    def _index_operation(self, op: RecordedOperation) -> None:
        (self._ok if op.ok else self._failed).append(op.ended)
        self._answers[op.node] += op.ok
        if op.ok and op.request.f in ("add", "broadcast"):
            self._added.append(
                (op.ended, self._added[-1][1] + (op.request.value if self._model == "pn-counter" else 1))
            )
        if (reading := self._reading_from(op)) is not None:
            self._readings[op.node].append(reading)

    def _reading_from(self, op: RecordedOperation) -> NodeReading | None:
        if not op.ok:
            return None if op.error == "precondition-failed" else NodeReading(op.ended, op.error, False)
        if self._model in ("set-full", "pn-counter"):
            if op.request.f != "read":
                return None
            acknowledged = self._added[bisect_right(self._added, op.at, key=lambda added: added[0]) - 1][1]
            observed = len(op.result) if self._model == "set-full" else op.result
            expected = max(observed, acknowledged) if self._model == "set-full" else acknowledged
            return NodeReading(
                op.ended, tr("nodes.holds", has=observed, all=expected), observed == expected, f"{observed}/{expected}"
            )
        if op.request.key is not None:
            value = op.result[1] if op.request.f == "cas" else op.result
            return NodeReading(op.ended, f"k{op.request.key} = {format_value(value, 10)}")
        return NodeReading(op.ended, tr("nodes.answered", count=self._answers[op.node]))

    def _recent_messages(self, at: int) -> list[RecordedMessage]:
        ticks = self.recording.ticks
        first, last = (bisect_left(ticks, time, key=lambda tick: tick.at) for time in (at - MESSAGE_DISPLAY_US, at))
        samples = (self._sample(index) for index in range(max(1, first), min(last + 1, len(ticks))))
        return [message for sample in samples for message in sample if at - MESSAGE_DISPLAY_US < message.arrived <= at]

    def _read_sample(self, index: int) -> list[RecordedMessage]:
        """Return one message for each link that was used during a tick. Busy ticks are sampled."""
        before, tick = self.recording.ticks[index - 1 : index + 1]
        recorded = sum(
            sign * (totals.servers + totals.clients - totals.unrecorded) for sign, totals in ((1, tick), (-1, before))
        )
        messages = self.recording.messages(
            before.at + 1, tick.at, stride=1 + max(0, recorded) // MESSAGES_SAMPLED_PER_TICK | 1
        )
        links = {(message.src, message.dest): message for message in messages}
        self._services.update(dest for _, dest in links if dest in SERVICE_NAMES)
        return list(links.values())

    def _events(self, at: int) -> list[PlaybackEvent]:
        recording = self.recording
        faults = [fault for fault in recording.faults if fault.at <= at][-MAX_FRAME_EVENTS:]
        rest_text = (
            tr("nodes.event-rest") if WORKLOADS[recording.plan.workload].has_final_reads else tr("nodes.event-drain")
        )
        phases = {"load": tr("nodes.event-load"), "rest": rest_text, "final": tr("nodes.event-final")}
        events = [
            *(PlaybackEvent(since, "phase", phases[name]) for name, since in recording.phases.items()),
            *(
                PlaybackEvent(
                    fault.at,
                    "fault" if fault.kind in REPAIR_KINDS else "repair",
                    describe_fault_event(fault, recording.plan.nodes),
                )
                for fault in faults
            ),
            *(PlaybackEvent(note.at, "note", note.sentence) for note in recording.notes),
        ]
        return sorted(event for event in events if event.at <= at)[-MAX_FRAME_EVENTS:]
