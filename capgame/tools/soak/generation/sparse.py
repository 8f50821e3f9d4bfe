"""Generates sparse cases: no background traffic, a few explicit requests, and faults aimed at messages in flight.

Steady traffic hides many bugs, because the next write repairs the damage before anybody reads it. A sparse case is a
series of episodes, each on its own key if the workload allows that:

1. A few requests start at about the same time.
2. One message is picked, by its type, so that a rare vote is as likely as a frequent heartbeat. If that type is not
   sent, all nodes reboot, which makes them elect a leader or recover.
3. Faults are aimed at it (`aimed`), or at the nodes in which two majorities overlap. Further requests are sent one at
   a time.
4. The faults end, and the nodes are read one at a time.

Nothing here knows a protocol. The strategy runs while its case is generated, so the case depends on its code.
"""

from __future__ import annotations

from collections.abc import Sequence

from capgame.levels.level import Level
from capgame.sim.nemesis.faults import Fault
from capgame.sim.nemesis.kinds import FaultKind
from capgame.tools.soak.generation.aimed import aim_faults, partition, power_failure, reboots_after_reply
from capgame.tools.soak.generation.script import CaseScript, record_case
from capgame.values.units import MILLISECOND_US

EPISODES = 8
OVERLAP_PERCENT = 25  # of the episodes


def generate_sparse_case(strategy_id: str, seed: str, *, retries: bool = True) -> Level:
    return record_case(strategy_id, seed, _play, retries=retries)


def _play(script: CaseScript) -> None:
    for number in range(EPISODES):
        _play_episode(script, number)


def _play_episode(script: CaseScript, number: int) -> None:
    rng, recorder = script.rng, script.recorder
    script.requests.start_episode(number)
    sender = _reboot_the_overlap(script) if rng.chance(OVERLAP_PERCENT) else _aim_at_one_message(script)
    recorder.wait(rng.choice((0, script.rtt_us, script.patience_us)))
    _ask_during_faults(script, sender)
    recorder.end_faults()
    recorder.wait(rng.choice((0, script.patience_us, 4 * script.patience_us)))
    script.read_everywhere()


def _aim_at_one_message(script: CaseScript) -> str:
    """Return the message's sender, or "" if there was none to aim at."""
    rng, recorder = script.rng, script.recorder
    nodes = [rng.choice(script.requests.servers)]
    for _ in range(rng.choice((0, 1, 1, 2))):
        nodes.append(nodes[-1] if rng.chance(50) else rng.choice(script.requests.servers))
    _send_concurrently(script, nodes)
    message = script.pick_message(skip=rng.between(0, len(nodes) - 1))
    if message is None:
        script.inject(partition(rng, script.nodes, recorder.soon))
        return ""
    script.inject(*aim_faults(rng, script.nodes, message, recorder.session.now))
    return message.source


def _reboot_the_overlap(script: CaseScript) -> str:
    """Leave two majorities that overlap as little as possible, and reboot the overlap after it replies to each."""
    rng, recorder, servers = script.rng, script.recorder, script.requests.servers
    overlap = rng.sample(script.nodes, 1 if len(script.nodes) % 2 else rng.choice((0, 2)))  # halves must both refuse
    rest = [node for node in script.nodes if node not in overlap]
    left = rng.sample(rest, len(rest) // 2)
    sides = left, [node for node in rest if node not in left]
    script.inject(Fault(recorder.soon, FaultKind.CUT, " | ".join(map(" ".join, sides))))
    _send_concurrently(script, [rng.choice([node for node in side if node in servers] or servers) for side in sides])
    first = script.pick_message(skip=0)
    if first is None:
        return ""
    script.inject(*reboots_after_reply(first, overlap))
    if second := recorder.wait_for_broadcast(lambda kind: kind is first.kind, script.patience_us):
        script.inject(*reboots_after_reply(second, overlap))
    return first.source


def _send_concurrently(script: CaseScript, nodes: Sequence[str]) -> None:
    """Send an update to the first node, and any request to the others within one round trip."""
    rng, at = script.rng, script.recorder.soon
    for index, node in enumerate(nodes):
        script.requests.send(node, at, is_read=index > 0 and rng.chance(40))
        at += rng.between(1, script.rtt_us // MILLISECOND_US // rng.choice((1, 2, 5))) * MILLISECOND_US


def _ask_during_faults(script: CaseScript, sender: str) -> None:
    """Ask some nodes. Then perhaps wait until an update succeeds without the sender, as after a failover."""
    rng, recorder, servers = script.rng, script.recorder, script.requests.servers
    for _ in range(rng.between(0, 2)):
        script.ask(rng.choice(servers), is_read=rng.chance(60))
    others = script.other_servers(sender)
    if others and any(active.fault.is_permanent for active in recorder.session.nemesis.active) and rng.chance(70):
        if sender in servers and rng.chance(70):
            script.ask(sender, is_read=rng.chance(60))
        script.update_until_success(others)
        if sender in servers and rng.chance(50):
            script.ask(sender, is_read=True)
    if rng.chance(20):
        script.inject(power_failure(rng.sample(script.nodes, rng.between(1, len(script.nodes))), recorder.soon))
