"""Random fault scripts: each uses a few kinds, together they cover every option, and all are valid in a level."""

from __future__ import annotations

import pytest

from capgame.sim.nemesis.faults import Fault
from capgame.sim.nemesis.kinds import FAULTS
from capgame.sim.nemesis.parser import parse_fault
from capgame.sim.nemesis.partitions.topology import Topology
from capgame.sim.nemesis.serialization import fault_to_mapping
from capgame.sim.nemesis.swarm import FAULT_MAKERS, FaultMix, fault_keyword, generate_faults
from capgame.sim.rng import RandomStreams
from tests.support.fault_runs import swarm_kinds

S = 1_000_000
FIVE = Topology({"us": ("n1", "n2"), "eu": ("n3", "n4"), "ap": ("n5",)}, ("us", "eu", "ap"))
PAIR = Topology({"us": ("n1",), "eu": ("n2",)}, ("us",))
ANYTHING = FaultMix(S, 58 * S, kinds=swarm_kinds(defying=True), disks=("keep", "lose", "wipe"))


def scripts(count: int, mix: FaultMix = ANYTHING, topology: Topology = FIVE) -> list[list[Fault]]:
    return [generate_faults(topology, mix, RandomStreams(f"S{number}").draw("swarm")) for number in range(count)]


@pytest.mark.parametrize("topology", [FIVE, PAIR], ids=["five", "pair"])
def test_generated_faults_round_trip_through_level_syntax(topology: Topology) -> None:
    for script in scripts(200, topology=topology):
        for fault in script:
            assert parse_fault(fault_to_mapping(fault), topology) == fault


def test_every_fault_keyword_and_option_is_generated() -> None:
    seen: set[tuple[str, str]] = set()
    for script in scripts(400):
        for fault in script:
            seen.add((fault.word, ""))
            seen.update((fault.word, name) for name, _ in fault.options)
    assert seen == {
        (word, name) for word, row in FAULTS.items() if row.random for name in ("", *(o.name for o in row.options))
    }


def test_generated_script_uses_a_limited_subset_of_fault_kinds() -> None:
    """As in swarm testing, some scripts have one kind only, and none has more than `together`."""
    words = [{fault.word for fault in script} for script in scripts(300)]
    assert min(map(len, words)) == 1
    assert max(map(len, words)) <= ANYTHING.together + 1  # the kind `holder` is of two words


def test_faults_that_break_protocol_assumptions_are_opt_in() -> None:
    gentle = {fault_keyword(kind) for kind in swarm_kinds()}
    assert not any(FAULTS[word].violated_assumption for word in gentle)
    assert {fault_keyword(kind) for kind in swarm_kinds(defying=True)} == set(FAULTS) - {
        "lose",
        "hold",
        "repeat",
        "time-out",
    }
    assert set(swarm_kinds()) < set(FAULT_MAKERS)


def test_generated_scripts_are_deterministic_and_sorted_by_time() -> None:
    first, again = scripts(20), scripts(20)
    assert first == again
    for script in first:
        assert [fault.at for fault in script] == sorted(fault.at for fault in script)
