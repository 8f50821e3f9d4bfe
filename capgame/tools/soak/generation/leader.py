"""Generates cases in which a leader is cut off with its clients, who keep sending updates.

It loses all other nodes, or only a distant minority. In the second case it goes on committing through the very nodes
that a rival asks for their votes.
"""

from __future__ import annotations

from capgame.checkers.history.operation import OK
from capgame.levels.level import Level
from capgame.sim.nemesis.faults import Fault
from capgame.sim.nemesis.kinds import FaultKind
from capgame.tools.soak.generation.script import RECOVERY_US, CaseScript, record_case

DISTANCE_US = 150_000  # added each way, so that several updates fit into an election
UPDATE_GAP_US = 40_000


def generate_leader_case(strategy_id: str, seed: str, *, retries: bool = True) -> Level:
    return record_case(strategy_id, seed, _play, retries=retries)


def _play(script: CaseScript) -> None:
    others = len(script.nodes) - 1
    for number, cut_off in enumerate((max(1, others // 2), others)):
        script.requests.start_episode(number)
        _cut_leader(script, cut_off)
        script.recorder.end_faults()
        script.recorder.wait(RECOVERY_US // 2)
        script.read_everywhere()


def _cut_leader(script: CaseScript, cut_off: int) -> None:
    recorder, leader = script.recorder, script.serving_node()
    far = script.rng.sample([node for node in script.nodes if node != leader], cut_off)
    script.inject(Fault(recorder.soon, FaultKind.CUT, f"{leader} | {' '.join(far)}"))
    if near := [node for node in script.nodes if node not in (leader, *far)]:
        for sides in ((near, far), (far, near)):
            link = " -> ".join(map(" ".join, sides))
            script.inject(Fault(recorder.soon, FaultKind.LINK, link, options=(("delay", DISTANCE_US),)))
    until_us = recorder.soon + RECOVERY_US
    while recorder.soon < until_us:
        update = script.ask(leader, is_read=False)
        recorder.wait(UPDATE_GAP_US if update.completion is OK else RECOVERY_US // 4)
    for node in script.other_servers(leader):
        script.ask(node, is_read=True)
