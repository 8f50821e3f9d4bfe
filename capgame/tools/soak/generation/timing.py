"""Generates sparse cases that aim at timing: a late message, a paused node, or a wrong clock.

Each episode makes something out of date, lets a newer update succeed, and then brings the two together.
"""

from __future__ import annotations

from capgame.levels.level import Level
from capgame.sim.clock import MIN_DRIFT_PPM
from capgame.sim.nemesis.faults import Fault
from capgame.sim.nemesis.kinds import FaultKind
from capgame.tools.soak.claims import inherited_assumptions
from capgame.tools.soak.generation.aimed import HANDLING_US, isolation, reach_bare_majority
from capgame.tools.soak.generation.recorder import next_millisecond
from capgame.tools.soak.generation.script import RECOVERY_US, CaseScript, record_case
from capgame.values.units import MILLISECOND_US, SECOND_US

EPISODES = 6
CLOCK_PERCENT = 50  # of the cases; the others keep a claim that assumes good clocks
SKEWS_US = (2 * SECOND_US, 10 * SECOND_US, 60 * SECOND_US)
FAILOVER_US = 2 * RECOVERY_US  # a lease must expire before the election
MAX_ROUNDS = 4  # of one update


def generate_timing_case(strategy_id: str, seed: str, *, retries: bool = True) -> Level:
    return record_case(strategy_id, seed, _play, retries=retries)


def _play(script: CaseScript) -> None:
    episodes = [_hold_back_a_message, _hold_back_a_message, _pause_a_node]
    script.avoided -= {*inherited_assumptions(script.recorder.session.config)}
    if FaultKind.CLOCK not in script.avoided and script.rng.chance(CLOCK_PERCENT):
        episodes += [_skew_between_updates, _skew_between_updates, _slow_a_clock]
    for number in range(EPISODES):
        script.requests.start_episode(number)
        script.rng.choice(episodes)(script)
        script.recorder.end_faults()
        script.read_everywhere()


def _hold_back_a_message(script: CaseScript) -> None:
    """Deliver one message, or the reply to it, only after a later update."""
    rng, recorder = script.rng, script.recorder
    script.requests.send(rng.choice(script.requests.servers), recorder.soon, is_read=rng.chance(15))
    message = script.pick_message(skip=0)
    if message is None:
        return
    source, target = message.source, rng.choice(list(message.arrivals_us))
    if rng.chance(25):
        link, sent_us, for_us = f"{target} -> {source}", message.arrivals_us[target], HANDLING_US
    else:
        link, sent_us, for_us = f"{source} -> {target}", recorder.session.now, MILLISECOND_US
    at = max(MILLISECOND_US, next_millisecond(sent_us) - MILLISECOND_US)
    if at <= recorder.session.now:
        recorder.rewind(at - 1)  # a link delays only what is sent after its fault began
    head_start_us = rng.choice((script.rtt_us, script.patience_us))
    delay_us = head_start_us + rng.choice((1, 2)) * script.patience_us
    script.inject(Fault(at, FaultKind.LINK, link, for_us, (("delay", delay_us),)))
    recorder.wait(head_start_us)
    writer = rng.choice(script.other_servers(target))
    _update_bare_majorities(script, writer)
    recorder.wait(max(0, at + delay_us + script.rtt_us - recorder.session.now))
    if rng.chance(75):  # the writer's copy would hide the damage
        script.inject(isolation(writer, script.nodes, recorder.soon))
    script.ask(rng.choice(script.other_servers(writer)), is_read=True)


def _update_bare_majorities(script: CaseScript, node: str) -> None:
    """Send an update, and let each of its rounds reach another random majority."""
    recorder = script.recorder
    until_us = recorder.soon + script.patience_us
    script.requests.send(node, recorder.soon, is_read=False)
    for _ in range(MAX_ROUNDS):
        if message := recorder.wait_for_broadcast(lambda _: True, until_us - recorder.session.now):
            script.inject(*reach_bare_majority(script.rng, script.nodes, message, recorder.session.now))


def _pause_a_node(script: CaseScript) -> None:
    """Pause a node in the middle of its work, and ask it again as it wakes up after a failover."""
    rng, recorder = script.rng, script.recorder
    node = script.serving_node()
    script.requests.send(node, recorder.soon, is_read=rng.chance(50))
    if rng.chance(30):
        recorder.wait(recorder.soon - recorder.session.now + script.client_transit_us)  # until it has the request
    elif message := script.pick_message(skip=0):
        node = message.source
    script.inject(Fault(recorder.soon, FaultKind.PAUSE, node))
    if rng.chance(70):  # it gets the replies that it waits for, but no news of a successor
        script.inject(isolation(node, script.nodes, recorder.soon + script.rtt_us + HANDLING_US))
    script.update_until_success(script.other_servers(node), FAILOVER_US)
    if node in script.requests.servers:
        script.requests.send(node, recorder.soon, is_read=rng.chance(75))
        recorder.wait(script.client_transit_us + MILLISECOND_US)
        recorder.end_faults()
        script.ask(node, is_read=True)


def _skew_between_updates(script: CaseScript) -> None:
    """Make the second of two updates happen at an earlier wall-clock time than the first."""
    rng, recorder = script.rng, script.recorder
    first, skew_us = rng.choice(script.requests.servers), rng.choice(SKEWS_US)
    if rng.chance(50):
        script.inject(Fault(recorder.soon, FaultKind.CLOCK, first, options=(("skew", skew_us),)))
        script.update_until_success([first])
        script.update_until_success(script.other_servers(first))
    else:
        second = rng.choice(script.requests.servers)
        script.update_until_success([first])
        script.inject(Fault(recorder.soon, FaultKind.CLOCK, second, options=(("skew", -skew_us),)))
        script.update_until_success([second])


def _slow_a_clock(script: CaseScript) -> None:
    """Cut off a node whose clock is slow, and read from it after a failover."""
    node = script.serving_node()
    at = script.recorder.soon
    script.inject(Fault(at, FaultKind.CLOCK, node, options=(("drift", MIN_DRIFT_PPM),)))
    script.inject(isolation(node, script.nodes, at))
    script.update_until_success(script.other_servers(node), FAILOVER_US)
    script.ask(node, is_read=True)
