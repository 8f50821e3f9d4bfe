"""Unit tests of a chain replica's components."""

from __future__ import annotations

from typing import Any

from capgame.sim.requests import Read, Write
from capgame.strategies.chain.configuration import ChainConfiguration
from capgame.strategies.chain.detector import ChainFailureDetector
from capgame.strategies.chain.knobs import KNOBS
from capgame.strategies.chain.log import CommittedLog
from capgame.strategies.chain.register import ConfigurationRegister
from capgame.strategies.strategy import Strategy
from capgame.values.log import LogEntry
from tests.support.harness import MS, Lab, S


class Voter(Strategy):
    """A node with only the configuration register and the failure detector."""

    knobs = KNOBS

    def __init__(self, *made: Any) -> None:
        super().__init__(*made)
        self.register = self.hold(ConfigurationRegister(self, lambda _: self.note(f"knows {self.register.epoch}")))
        self.detector = self.hold(ChainFailureDetector(self, self.register))

    async def main(self) -> None:
        while True:
            self.detector.send_heartbeats(is_caught_up=True)
            await self.sleep(100 * MS)


def lab() -> Lab:
    return Lab(Voter, detect="600ms")


def epochs(lab: Lab) -> list[int]:
    return [lab.node(name).register.epoch for name in ("n1", "n2", "n3")]


def without_last(now: ChainConfiguration) -> ChainConfiguration:
    return now.with_chain(now.chain[:-1])


def test_concurrent_configuration_changes_are_serialized() -> None:
    """The register is a compare-and-set: two proposers never both change the same value."""
    voters = lab()
    for name in ("n1", "n2"):
        voters.node(name).spawn(voters.node(name).register.change, without_last)
    voters.advance(2 * S)
    registers = [voters.node(name).register for name in ("n1", "n2", "n3")]
    assert len({register.decided for register in registers}) == 1
    assert registers[0].epoch == 4 - len(registers[0].configuration.chain)


def test_a_minority_cannot_change_the_configuration() -> None:
    voters = lab()
    voters.cut("n1", "n2 n3")
    voters.node("n1").spawn(voters.node("n1").register.change, without_last)
    voters.advance(2 * S)
    assert epochs(voters) == [1, 1, 1]


def test_a_node_cut_off_from_the_majority_loses_its_lease() -> None:
    voters = lab()
    voters.advance(500 * MS)
    voters.cut("n1", "n2 n3")
    voters.advance(500 * MS)
    assert voters.node("n1").detector.has_lease()
    assert not voters.node("n1").detector.silent()
    voters.advance(600 * MS)
    assert not voters.node("n1").detector.has_lease()
    assert voters.node("n1").detector.silent() == ("n2", "n3")
    assert voters.node("n2").detector.has_lease()


def test_a_key_is_clean_again_once_its_last_entry_is_committed() -> None:
    log = CommittedLog(lab().node("n1"))
    log.append(*(LogEntry(1, Write(key, value, value)) for value, key in enumerate(("k0", "k1", "k0"), 1)))
    assert not log.is_clean(Read("k0", 9))
    log.advance(2)
    assert (log.is_clean(Read("k0", 9)), log.is_clean(Read("k1", 9))) == (False, True)
    assert log.state_machine.read(Read("k0", 9), "n1").value == 1
    log.advance(3)
    assert log.is_clean(Read("k0", 9))
    assert log.state_machine.read(Read("k0", 9), "n1").value == 3
