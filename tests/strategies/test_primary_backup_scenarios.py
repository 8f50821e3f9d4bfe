"""The classic failures of primary-backup, with golden transcripts."""

from __future__ import annotations

import pytest

from capgame.sim.geography import MonitorConfig
from capgame.sim.requests import Ok
from tests.strategies.missing_writes import count_missing_writes
from tests.support.golden import check_golden
from tests.support.harness import GOLDEN, MS, Lab, S

DC = {"n1": "dc", "n2": "dc", "n3": "dc"}


def as_recorded(lab: Lab, name: str) -> None:
    """Compare the transcript with its golden file."""
    golden = GOLDEN / f"{name}.txt"
    check_golden(golden, lab.transcript())


def survivors(lab: Lab, writes: list[int]) -> list[int]:
    """Return the writes that every replica has at the end."""
    return [number for number in writes if set(lab.settled(f"f{number}").values()) == {number}]


def test_async_failover_loses_exactly_what_was_not_shipped() -> None:
    """n2 lags by 800 ms and n3 by two seconds. The monitor promotes n2, which loses the last eight writes."""
    lab = Lab(
        "primary-backup",
        nodes=DC,
        jitter_ppm=0,
        lag_us={"n2": 800 * MS, "n3": 2 * S},
        monitor=MonitorConfig(sites=("a", "b", "c")),
        failover="auto",
    )
    asked = {}
    for number in range(1, 31):
        lab.later(
            number * 100 * MS, lambda number=number: asked.update({number: lab.write("n1", number, f"f{number}")})
        )
    lab.later(3_050 * MS, lab.crash, "n1")
    lab.later(9 * S, lab.boot, "n1")
    debts: dict[str, int] = {}
    lab.later(4 * S, lambda: debts.update(count_missing_writes(lab.cluster)))
    lab.play(12 * S)
    assert all(isinstance(write.reply, Ok) for write in asked.values())
    assert debts == {"n1": 0, "n2": 8, "n3": 20}
    assert survivors(lab, list(asked)) == list(range(1, 23))
    assert lab.roles() == {"n1": "backup 2", "n2": "primary 2", "n3": "backup 2"}
    as_recorded(lab, "primary-backup-async-tail")


@pytest.mark.parametrize("fencing", ["off", "must"])
def test_failover_causes_split_brain_unless_fencing_is_mandatory(fencing: str) -> None:
    """n1 and n2 in the east are cut off from the three nodes in the west and from the monitor."""
    nodes = {"n1": "east", "n2": "east", "n3": "west", "n4": "west", "n5": "west"}
    lab = Lab(
        "primary-backup",
        nodes=nodes,
        jitter_ppm=0,
        monitor=MonitorConfig(sites=("cloud",)),
        failover="auto",
        replication="semi-sync",
        fencing=fencing,
    )
    east, west = "n1 n2 c:east", "n3 n4 n5 c:west m:cloud"
    asked = {}
    lab.later(1 * S, lab.cut, east, west)
    for number in (1, 2, 3):
        lab.later((5 + number) * S, lambda n=number: asked.update({n: lab.write("n1", n, f"f{n}")}))
        lab.later((5 + number) * S, lambda n=number + 10: asked.update({n: lab.write("n3", n, f"f{n}")}))
    lab.later(10 * S, lab.heal, east, west)
    lab.play(14 * S)
    acknowledged = [number for number, write in asked.items() if isinstance(write.reply, Ok)]
    if fencing == "off":
        assert sorted(acknowledged) == [1, 2, 3, 11, 12, 13]
        assert survivors(lab, sorted(asked)) == [11, 12, 13]
        assert lab.cluster.reached["duel"] == 1
        as_recorded(lab, "primary-backup-split")
    else:
        assert sorted(acknowledged) == [1, 2, 3]
        assert survivors(lab, sorted(asked)) == [1, 2, 3]
