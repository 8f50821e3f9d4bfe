"""`capgame test`: runs programs that speak Maelstrom's protocol under load and faults, and checks what clients saw.

Real processes cannot be forked or replayed, so this runs in real time and takes only the seeded random streams from
`capgame.sim`. A run only writes a recording, and everything else only reads one. The verdict, the live screen and
`--again` therefore cannot disagree, and drawing a frame never delays a message.

- `plan`, `challenges`, `workloads` and `faults`: what a test consists of.
- `runner` drives a test over `transport`, and `recorder` writes the recording.
- `recording` reads it back, for `analysis` (the verdict), `playback` (the screen) and `export` (Jepsen histories).
- `viewer`: the screen and its drawings. It alone uses the game's `render` and `tui`, which never import this package.
- `tutorial` and `starter_node`: help for a first test.

A new workload needs a class in `workloads` and a check in `analysis/checks.py`.
"""

from capgame.tools.maelstrom.analysis.findings import MaelstromFinding, format_seconds, format_value, operation_label
from capgame.tools.maelstrom.analysis.output import VerdictLine, report_lines, report_to_json
from capgame.tools.maelstrom.analysis.trail import FindingTrail, TrailStep, build_trail
from capgame.tools.maelstrom.analysis.verdict import MaelstromReport, analyze_recording
from capgame.tools.maelstrom.challenges import CHALLENGES
from capgame.tools.maelstrom.export import export_history
from capgame.tools.maelstrom.faults import REPAIR_KINDS, FaultState, describe_fault_event
from capgame.tools.maelstrom.plan import (
    LATENCY_DISTRIBUTIONS,
    MAX_NODES,
    MAX_RATE,
    MAX_WORKERS,
    NEMESES,
    TOPOLOGIES,
    MaelstromPlan,
    node_names,
)
from capgame.tools.maelstrom.playback import MESSAGE_DISPLAY_US, MaelstromPlayback, PlaybackFrame
from capgame.tools.maelstrom.recording import (
    MaelstromRecording,
    RecordedMessage,
    RecordedOperation,
    ReplayScript,
    node_message_pattern,
)
from capgame.tools.maelstrom.runner.cluster import HarnessHooks
from capgame.tools.maelstrom.runner.harness import ORDER_FINISH, ORDER_HOLD, ORDER_REPAIR, ORDER_RESUME, run_plan
from capgame.tools.maelstrom.transport.network import CLIENT_PATTERN
from capgame.tools.maelstrom.transport.processes import resolve_command
from capgame.tools.maelstrom.transport.services import SERVICE_NAMES
from capgame.tools.maelstrom.tutorial import (
    TOPICS,
    challenge_list_lines,
    explain_topic,
    next_challenge,
    starter_node_source,
)
from capgame.tools.maelstrom.workloads import WORKLOADS, planned_duration_s

__all__ = [
    "CHALLENGES",
    "CLIENT_PATTERN",
    "LATENCY_DISTRIBUTIONS",
    "MAX_NODES",
    "MAX_RATE",
    "MAX_WORKERS",
    "MESSAGE_DISPLAY_US",
    "NEMESES",
    "ORDER_FINISH",
    "ORDER_HOLD",
    "ORDER_REPAIR",
    "ORDER_RESUME",
    "REPAIR_KINDS",
    "SERVICE_NAMES",
    "TOPICS",
    "TOPOLOGIES",
    "WORKLOADS",
    "FaultState",
    "FindingTrail",
    "HarnessHooks",
    "MaelstromFinding",
    "MaelstromPlan",
    "MaelstromPlayback",
    "MaelstromRecording",
    "MaelstromReport",
    "PlaybackFrame",
    "RecordedMessage",
    "RecordedOperation",
    "ReplayScript",
    "TrailStep",
    "VerdictLine",
    "analyze_recording",
    "build_trail",
    "challenge_list_lines",
    "describe_fault_event",
    "explain_topic",
    "export_history",
    "format_seconds",
    "format_value",
    "next_challenge",
    "node_message_pattern",
    "node_names",
    "operation_label",
    "planned_duration_s",
    "report_lines",
    "report_to_json",
    "resolve_command",
    "run_plan",
    "starter_node_source",
]  # fmt: skip
