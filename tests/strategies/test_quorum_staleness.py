"""The rate of stale reads in the simulator, against an independent Monte Carlo model.

Bailis, Venkataraman, Franklin, Hellerstein & Stoica 2012 (Probabilistically Bounded Staleness for Practical Partial
Quorums), section 4: a write takes W to reach a replica and A to be acknowledged; a read takes R and S. The read is
stale if the write had reached none of the first `r` replicas to respond. Read repair and anti-entropy are off, quorums
are strict, nothing fails, and each key is written once and read once, so only W, A, R and S matter.

Staleness comes from the variance of W, since a uniformly longer W delays the acknowledgement too. "Late writes"
therefore have a tail, like the paper's disks: half of them take up to four one-way delays longer.

Unlike the paper's, a replica syncs its disk: it has a write on arrival, but sends any reply a millisecond later.
"""

from __future__ import annotations

import random
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field

import pytest

from capgame.sim.cluster import Cluster, client_endpoint
from capgame.sim.geography import Geography
from capgame.sim.machine import DISK_SYNC_US
from capgame.sim.requests import Ok, Read, Write, format_message
from capgame.sim.stepped import SteppedTimeline, run_stepped
from capgame.sim.timeline import RANK_ARRIVAL
from capgame.strategies.quorum import Quorum
from tests.support.sampling import sample_cases

MS = 1_000
TRIALS = 3_000
DRAWS = 40_000
CLOSE = 0.02
JITTER = 0.9  # of the middle, either way: a link takes from a tenth of it to nearly twice of it
WRITER, READER = "writer", "reader"  # who coordinates, unless a home does


class Quiet(Quorum):
    """A quorum node without heartbeats or background repair."""

    async def main(self) -> None:
        pass


@dataclass(frozen=True)
class Setting:
    """The replicas' mean one-way delays in ms, R, W, and the time from the acknowledgement to the read."""

    one_way_ms: tuple[int, ...]
    r: int
    w: int
    after_ms: int = 0
    late: float = 0  # the share of W that takes longer, by up to four times the middle; not where a home writes
    reader_ms: tuple[int, ...] = ()  # the homes' distances from the reader, where they differ from the writer's
    writer: str = WRITER
    reader: str = READER
    between_ms: int = 10  # homes among themselves, where one of them coordinates

    @property
    def homes(self) -> tuple[str, ...]:
        return tuple(f"n{number}" for number in range(1, len(self.one_way_ms) + 1))

    def one_way_us(self, coordinator: str, home: str) -> int:
        """Return the mean one-way delay, which is zero from a replica to itself."""
        if coordinator == home:
            return 0
        if coordinator in self.homes:
            return self.between_ms * MS
        distances = self.reader_ms if coordinator == READER and self.reader_ms else self.one_way_ms
        return distances[self.homes.index(home)] * MS


EVEN, FIVE, SPREAD = (10,) * 3, (10,) * 5, (4, 20, 60)
NEAR = (2,) * 5  # what a reader beside the homes has
SETTINGS = {
    "n3 r1 w1": Setting(EVEN, 1, 1),
    "n3 r1 w1, late writes": Setting(EVEN, 1, 1, late=0.5),
    "n3 r1 w1, late writes, 10 ms later": Setting(EVEN, 1, 1, after_ms=10, late=0.5),
    "n3 r1 w2, late writes": Setting(EVEN, 1, 2, late=0.5),
    "n3 r2 w1, late writes, near reader": Setting(EVEN, 2, 1, late=0.5, reader_ms=NEAR),
    "n3 r2 w2, late writes, spread": Setting(SPREAD, 2, 2, late=0.5, reader_ms=SPREAD[::-1]),
    "n3 r1 w1, spread, 20 ms later": Setting(SPREAD, 1, 1, after_ms=20, reader_ms=SPREAD[::-1]),
    "n3 r2 w1, homes coordinate": Setting(EVEN, 2, 1, writer="n1", reader="n2"),
    "n5 r1 w1, late writes, near reader": Setting(FIVE, 1, 1, late=0.5, reader_ms=NEAR),
    "n5 r2 w2, late writes, near reader": Setting(FIVE, 2, 2, late=0.5, reader_ms=NEAR),
    "n5 r1 w3, late writes, near reader": Setting(FIVE, 1, 3, late=0.5, reader_ms=NEAR),
    "n5 r3 w3, late writes, near reader": Setting(FIVE, 3, 3, late=0.5, reader_ms=NEAR),
}


# ── by the cluster


@dataclass
class Experiment:
    """Writes many keys once, and reads each once."""

    setting: Setting
    stale: int = 0
    read: int = 0
    keys: dict[int, str] = field(default_factory=dict)  # of writes under way, by call
    values: dict[int, int] = field(default_factory=dict)  # what a read should find, by call

    def run(self) -> float:
        """Return the share of stale reads."""
        self.timeline = SteppedTimeline("PBS")
        self.cluster = Cluster(self.timeline, self._geography(), lambda *where: Quiet(*where), self._knobs())
        writes = [(WRITER, home) for home in self.setting.homes]
        self.cluster.network.impair(writes, {"reorder_ppm": int(self.setting.late * 1_000_000)})
        self.cluster.attach_clients(WRITER, self)
        self.cluster.attach_clients(READER, self)
        self.cluster.boot()
        for number in range(1, TRIALS + 1):
            self.timeline.at(number * 500 * MS, RANK_ARRIVAL, self.timeline.world, self._write, number)
        run_stepped(self.timeline.advance((TRIALS + 2) * 500 * MS))
        assert self.read == TRIALS
        return self.stale / TRIALS

    def _write(self, number: int) -> None:
        self.keys[number] = f"k{number}"
        self._send(WRITER, self.setting.writer, number, Write(f"k{number}", number, number))

    def arrive(self, envelope: tuple[str, int, object]) -> None:
        """Handle a reply. Reads have call ids above `TRIALS`."""
        _, call_id, reply = envelope
        assert isinstance(reply, Ok)
        number = -call_id
        if number <= TRIALS:
            when = self.timeline.now + self.setting.after_ms * MS
            self.timeline.at(when, RANK_ARRIVAL, self.timeline.world, self._read, number)
        else:
            self.read += 1
            self.stale += reply.value != number - TRIALS

    def _read(self, number: int) -> None:
        self._send(READER, self.setting.reader, TRIALS + number, Read(self.keys[number], TRIALS + number))

    def _send(self, group: str, node: str, call_id: int, request: Read | Write) -> None:
        self.cluster.links[client_endpoint(group)][node].carry(call_id, request, format_message(request))

    def _geography(self) -> Geography:
        """Put each node in its own region, and each client beside its coordinator."""
        setting = self.setting
        names = (*setting.homes, WRITER, READER)
        rtt_us = {
            (a, b): 2 * setting.one_way_us(*((b, a) if a in setting.homes else (a, b)))
            for a in names
            for b in names
            if {a, b} & set(setting.homes)
        }
        rtt_us |= {(a, b): 0 for a in (WRITER, READER) for b in (WRITER, READER)}
        near = dict.fromkeys(rtt_us, 0)
        nodes = {name: name for name in names}
        groups = {WRITER: WRITER, READER: READER}
        return Geography(nodes, groups, rtt_us, near, int(JITTER * 1_000_000), prefer=setting.homes)

    def _knobs(self) -> Mapping[str, object]:
        texts = {
            "n": str(len(self.setting.homes)),
            "r": str(self.setting.r),
            "w": str(self.setting.w),
            "sloppy": "off",
            "read-repair": "off",
            "anti-entropy-every": "off",
        }
        return {name: knob.parse(texts.get(name, knob.default)) for name, knob in Quorum.knobs.items()}


# ── by arithmetic


def expected(setting: Setting) -> float:
    """Return the share of stale reads from random draws of W, A, R and S alone."""
    dice = random.Random(1).random
    ways = [[setting.one_way_us(who, home) for home in setting.homes] for who in (setting.writer, setting.reader)]
    return sum(misses(setting, *ways, dice) for _ in range(DRAWS)) / DRAWS


def misses(setting: Setting, writer_us: list[int], reader_us: list[int], dice: Callable[[], float]) -> bool:
    """Return whether one read misses one write. A delay of zero marks the coordinator itself."""

    def leg(middle_us: int) -> float:
        return middle_us * (1 - JITTER + 2 * JITTER * dice())

    reached = [leg(way) + (4 * way * dice() if dice() < setting.late else 0) for way in writer_us]
    acknowledged = sorted(at + DISK_SYNC_US + leg(way) for at, way in zip(reached, writer_us, strict=True))
    begun = acknowledged[setting.w - 1] + setting.after_ms * MS
    answers = []
    for at, way in zip(reached, reader_us, strict=True):
        asked = begun + leg(way)
        fresh = asked >= at
        leaves = max(asked, at + DISK_SYNC_US) if fresh and way else asked
        answers.append((leaves + leg(way), fresh))
    return not any(fresh for _, fresh in sorted(answers)[: setting.r])


@pytest.mark.slow
@pytest.mark.parametrize("name", sample_cases(SETTINGS, 1))
def test_stale_read_rate_matches_the_pbs_model(name: str) -> None:
    """Within two percentage points, and exactly zero if R + W > N."""
    setting = SETTINGS[name]
    measured, predicted = Experiment(setting).run(), expected(setting)
    print(f"{name}: measured {measured:.4f}, expected {predicted:.4f}")
    assert measured == pytest.approx(predicted, abs=CLOSE)
    if setting.r + setting.w > len(setting.homes):
        assert measured == predicted == 0
    else:
        assert 0.05 < predicted < 0.95, "a cluster that is never stale, or always, would nearly pass"
