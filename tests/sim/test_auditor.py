"""The final reads after a shift."""

from __future__ import annotations

from capgame.sim.auditor import Auditor
from tests.support.harness import MS, Lab, S

NODES = ("n1", "n2", "n3")


def written_cluster() -> tuple[Lab, Auditor]:
    lab = Lab("crdt", jitter_ppm=0)
    lab.write("n1", 7)
    lab.advance(2 * S)
    return lab, Auditor(lab.cluster)


def test_a_final_read_takes_two_milliseconds_in_any_region() -> None:
    lab, auditor = written_cluster()
    auditor.ask(["k0", "k1"], NODES)
    lab.advance(2 * MS - 1)
    assert auditor.finals == {"k0": {}, "k1": {}}
    lab.advance(1)
    assert auditor.finals == {"k0": dict.fromkeys(NODES, 7), "k1": dict.fromkeys(NODES, 0)}


def test_replicas_that_refuse_or_are_down_are_left_out() -> None:
    lab, auditor = written_cluster()
    lab.fence("n1")
    lab.crash("n2")
    auditor.ask(["k0"], NODES)
    lab.advance(1 * S)
    assert auditor.finals == {"k0": {"n3": 7}}


def test_replies_to_an_earlier_round_are_ignored() -> None:
    lab, auditor = written_cluster()
    auditor.ask(["k0"], ["n1"])
    auditor.ask(["k0"], ["n2"])
    lab.advance(1 * S)
    assert auditor.finals == {"k0": {"n2": 7}}
