"""The tutorial's level, and a run of it under one strategy."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass
from typing import NamedTuple

from capgame.analyses.reruns.rerun import Rerun
from capgame.checkers.history.operation import OK
from capgame.game.config import configure_run
from capgame.game.requests import RequestReport
from capgame.levels.level import Level

LEVEL_NAME = "tutorial"
NEAR_NODE, FAR_NODE = "n1", "n2"
REFUSE_OFFER, ANSWER_OFFER = "refuse", "answer"  # named for what the far replica does when cut off

# A backup forwards every request to its primary, so it refuses when cut off. A CRDT replica answers locally.
LEVEL_TEXT = """\
capgame: 1
id: tutorial
title: Tutorial
act: 1
cluster:
  regions:
    us: {nodes: n1, clients: 0/s}
    eu: {nodes: n2, clients: 0/s}
  rtt: {inside: 20ms, us~eu: 80ms}
strategies:
  refuse: {is: primary-backup, primary: n1}
  answer: {is: crdt, gossip: 200ms}
workload: {kind: register, keys: 1, reads: 50%}
deadline: 1s
duration: 16s
seed: KIWI
faults:
  - {at: 4s, for: 9s, cut: us | eu}
requests:
  - {at: 1s, to: n1, op: write, key: price, value: 10}
  - {at: 3s, to: n2, op: read, key: price}
  - {at: 5s, to: n1, op: write, key: price, value: 12}
  - {at: 7s, to: n2, op: read, key: price}
  - {at: 10s, to: n2, op: write, key: price, value: 8}
score: {model: linearizable, uptime: 50%}
"""


class ClusterState(NamedTuple):
    prices: Mapping[str, int]  # by node; 0 before the first write
    cut: bool


@dataclass(frozen=True, slots=True)
class TutorialRun:
    """A settled run. `states` has the cluster at each instant when a message is sent, and around each event."""

    reports: tuple[RequestReport, ...]
    states: Mapping[int, ClusterState]

    @property
    def consistent(self) -> bool:
        return all(report.anomaly is None for report in self.reports)

    @property
    def available(self) -> bool:
        return all(report.operation.completion is OK for report in self.reports)


def record_run(level: Level, offer: str) -> TutorialRun:
    """Record a run in two passes: the first finds the instants at which the second samples the replicas."""
    config = configure_run(level, offer=offer)
    with Rerun.start(config) as rerun:
        rerun.advance(level.duration_us)
        rerun.settle()
        reports = tuple(filter(None, map(rerun.session.request_report, range(len(level.requests)))))

    events = [request.at for request in level.requests] + [level.duration_us]
    events += [at for fault in level.faults for at in (fault.at, fault.at + (fault.for_us or 0))]
    instants = {0, *events, *(at - 1 for at in events), *(hop.sent_us for report in reports for hop in report.path)}
    states = {}
    with Rerun.start(config) as rerun:
        for at in sorted(instants):
            rerun.advance(at)
            replicas = rerun.session.service.requests.replicas(reports[0].request.key)
            is_cut = bool(rerun.session.cluster.network.links[NEAR_NODE, FAR_NODE].down)
            states[at] = ClusterState({replica.node: replica.value for replica in replicas}, is_cut)
    return TutorialRun(reports, states)
