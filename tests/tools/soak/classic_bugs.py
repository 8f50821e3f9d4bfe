"""Small protocols with one classic bug each. A bug is one edit to a correct twin in `textbook/`."""

from __future__ import annotations

from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

from capgame.strategies.user_strategies import StrategyFile

TEXTBOOK = Path(__file__).with_name("textbook")
ABD, RAFT = TEXTBOOK / "abd.py", TEXTBOOK / "small_raft.py"
PAXOS, TWO_PHASE = TEXTBOOK / "cas_paxos.py", TEXTBOOK / "two_phase_commit.py"
LEASE, COUNTER = TEXTBOOK / "leased_leader.py", TEXTBOOK / "state_counter.py"
CASES = Path(__file__).with_name("cases")


@dataclass(frozen=True, slots=True)
class Bug:
    twin: Path
    correct: str
    broken: str

    @property
    def source(self) -> str:
        text = self.twin.read_text(encoding="utf-8")
        assert text.count(self.correct) == 1, self.correct
        return text.replace(self.correct, self.broken)


BUGS = {
    "no-write-back": Bug(ABD, "        await self.ask(Store(read.key, newest.tag, newest.value))\n", ""),
    "equal-tags": Bug(ABD, "self.name, self.boot, self.writes)", "self.name, self.boot)"),
    "no-sync": Bug(ABD, "            self.disk.sync()\n", ""),
    "no-overlap": Bug(ABD, "len(self.members) // 2 + 1", "(len(self.members) + 1) // 2"),
    "vote-not-stored": Bug(RAFT, '        self.disk["voted_for"] = self.voted_for\n', ""),
}
TIMING_BUGS = {  # as source; a class with a leading underscore is not registered
    "stale-promise": (CASES / "caspaxos.py").read_text(encoding="utf-8").replace("CasPaxos", "_CasPaxos"),
    "wall-clock": (CASES / "wall_clock.py").read_text(encoding="utf-8"),
    "lease-ignores-pauses": Bug(LEASE, "= asked_at + LEASE_US", "= self.now + LEASE_US").source,
}


@contextmanager
def loaded(source: str) -> Iterator[str]:
    """Register the strategy in this source for the duration of the block, and yield its name."""
    file = StrategyFile("protocol.py", str(TEXTBOOK / "protocol.py"), source.encode())
    (name,) = file.load()
    try:
        yield name
    finally:
        file.unload()
