"""Flags of `capgame test` that have no effect on what was asked.

They are reported and not refused, because Maelstrom accepts them and people reuse its command lines.
"""

from __future__ import annotations

from collections.abc import Collection, Iterable, Iterator
from typing import NamedTuple

from capgame.i18n import join_names, tr
from capgame.tools.maelstrom import WORKLOADS, MaelstromPlan

JEPSEN_SWITCHES = ("--no-ssh", "--leave-db-running", "--logging-json", "--strict-host-key-checking")
JEPSEN_VALUE_FLAGS = ("--username", "--password", "--ssh-private-key")
NODE_NAME_FLAGS = ("--nodes", "--node", "--nodes-file")
PROGRAM_ARGUMENTS = "-- ARGS"


class IgnoredFlag(NamedTuple):
    flag: str
    why: str

    def __str__(self) -> str:
        return tr("nodes.no-effect", flag=self.flag, why=self.why)


def ignored_by_mode(flags: Iterable[str], mode: str, used: Collection[str]) -> list[IgnoredFlag]:
    """For a mode that starts no nodes, such as `--explain`: every flag but those it uses."""
    why = tr("nodes.no-effect-with", other=mode)
    return [IgnoredFlag(flag, why) for flag in flags if flag != mode and flag not in used]


def ignored_by_run(flags: Collection[str], plan: MaelstromPlan, *, live: bool) -> list[IgnoredFlag]:
    ignored = [IgnoredFlag(flag, why) for flag, why in _unused_flags(flags, plan, live=live) if flag in flags]
    if "--nemesis" in flags and "partition" in plan.nemesis and len(plan.nodes) == 1:
        ignored.append(IgnoredFlag("--nemesis partition", tr("nodes.no-effect-one-node")))
    return ignored


def _unused_flags(flags: Collection[str], plan: MaelstromPlan, *, live: bool) -> Iterator[tuple[str, str]]:
    """Every flag that this run would not use, given or not, with the reason."""
    for flag in (*JEPSEN_SWITCHES, *JEPSEN_VALUE_FLAGS):
        yield flag, tr("nodes.no-effect-jepsen")
    for flag, workloads in _workloads_by_flag().items():
        if plan.workload not in workloads:
            yield flag, tr("nodes.no-effect-workload", workloads=join_names(workloads), workload=plan.workload)
    if "--node-count" in flags:
        yield from ((flag, tr("nodes.no-effect-node-count")) for flag in NODE_NAME_FLAGS)
    if not plan.nemesis:
        yield "--nemesis", tr("nodes.no-effect-empty")
    if not plan.nemesis or (plan.nemesis == ("partition",) and len(plan.nodes) == 1):
        yield "--nemesis-interval", tr("nodes.no-effect-no-faults")
    if not plan.latency_ms:
        yield "--latency-dist", tr("nodes.no-effect-no-latency")
    if not live:
        yield "--ink", tr("nodes.no-effect-no-screen")
    if not live and "--again" in flags:  # a rerun passes no challenge, and only the screen reads the settings
        yield "--saves", tr("nodes.no-effect-with", other="--again")


def _workloads_by_flag() -> dict[str, list[str]]:
    workloads = {"--recovery": [name for name, workload in WORKLOADS.items() if workload.has_final_reads]}
    for name, workload in WORKLOADS.items():
        for flag in workload.flags:
            workloads.setdefault(flag, []).append(name)
    return workloads
