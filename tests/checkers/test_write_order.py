"""The leader's order decides which read a register checker blames, and never whether it blames one."""

import pytest

from capgame.checkers.online import FallbackChecker
from capgame.checkers.registers.cas import MIN_CHECKPOINT_OPERATIONS, CasRegisterChecker
from capgame.checkers.registers.causal import CausalChecker
from capgame.sim.requests import Write
from capgame.values.log import LogEntry, TermLog
from capgame.values.sequential import Register
from capgame.values.write_order import WriteOrder
from tests.checkers.recording import Recording


class ListStorage(list):
    def slice(self, start, stop):
        return tuple(self[start:stop])

    def cut(self, length):
        del self[length:]


class Leader(Recording):
    """A history, with the log in which a leader applies its updates."""

    def __init__(self, searched):
        self.order = WriteOrder(Register())
        super().__init__(FallbackChecker(CasRegisterChecker(order=self.order), CausalChecker()))
        self.log = TermLog(ListStorage())
        self.term = 1
        if searched:  # a cas switches its key from zones to the search
            self.did("cas", (98, 99), no="differs")

    def apply(self, op, identity=None):
        write = Write(op.key, op.value, op.id if identity is None else identity, op.f)
        self.order.record(self.log, self.log.append(LogEntry(self.term, write)), write, self.now)

    def fail_over(self, keep):
        self.log.cut(keep + 1)
        self.term += 1

    def overlap(self):
        """Write 1 and 2 at once, so that only the log shows that 2 is the newer."""
        first, second = self.begin("write", 1), self.begin("write", 2)
        self.apply(first)
        self.apply(second)
        self.end(second)
        self.end(first)

    def read_older_then_newer(self, stale_node="n2", fresh_node="n1"):
        """Read 1 and then 2, and return the first read."""
        stale = self.did("read", 1, node=stale_node)
        self.did("read", 2, node=fresh_node)
        return stale

    @property
    def blamed(self):
        return [part.operations[0] for anomaly in self.charges for part in anomaly.split()]


@pytest.fixture(params=[False, True], ids=["zones", "search"])
def leader(request):
    return Leader(searched=request.param)


def test_stale_read_is_free_while_the_history_is_linearizable(leader):
    leader.overlap()
    leader.did("read", 1, node="n2")
    assert leader.blamed == []


def test_fresh_read_exposes_every_earlier_stale_read(leader):
    leader.overlap()
    stale = [leader.did("read", 1, node=node) for node in ("n2", "n3", "n2")]
    fresh = leader.did("read", 2)
    leader.did("read", 2)
    assert leader.blamed == [read.id for read in stale]
    anomaly = leader.charges[0].split()[1]
    assert (anomaly.kind, anomaly.at, anomaly.nodes[0]) == ("new-old-inversion", fresh.ended, "n3")
    assert "k2=v1 from n3" in anomaly.sentence
    assert "v2 had been" in anomaly.sentence


def test_read_that_began_before_the_newer_write_was_shown_is_spared(leader):
    first, second = leader.begin("write", 1), leader.begin("write", 2)
    leader.apply(first)
    leader.apply(second)
    leader.end(first)
    leader.did("read", 1, node="n2")
    leader.end(second)
    stale = leader.read_older_then_newer()
    assert leader.blamed == [stale.id]


def test_stale_read_after_a_fresh_one_is_blamed_at_once(leader):
    leader.overlap()
    leader.did("read", 2)
    stale = leader.did("read", 1, node="n2")
    assert leader.blamed == [stale.id]
    assert leader.charges[0].at == stale.ended


def test_neither_of_two_overlapping_writes_is_called_the_newer(leader):
    for value in (1, 2):  # the leader's order stays empty
        leader.begin("write", value)
    for write in leader.operations[-2:]:
        leader.end(write)
    leader.read_older_then_newer()
    assert "had read v1 from n2" in leader.findings
    assert leader.findings.endswith("after v2 had been written")
    assert "newer" not in leader.findings


def test_write_that_began_after_the_blamed_value_was_acknowledged_is_called_the_newer(leader):
    leader.did("write", 1)
    leader.begin("write", 2)
    leader.did("read", 2)
    leader.did("read", 1, node="n2")
    assert "had already read the newer v2" in leader.findings


def test_stale_read_of_a_timed_out_write_is_blamed(leader):
    first = leader.begin("write", 1)
    leader.apply(first)
    leader.info(first)
    second = leader.begin("write", 2)
    leader.apply(second)
    leader.end(second)
    stale = leader.read_older_then_newer()
    assert leader.blamed == [stale.id]


def test_unseen_discarded_write_does_not_make_the_new_leader_stale(leader):
    leader.overlap()
    discarded = leader.begin("write", 3)
    leader.apply(discarded)
    leader.info(discarded)
    leader.fail_over(keep=2)
    stale = leader.read_older_then_newer(stale_node="n3", fresh_node="n2")
    assert leader.blamed == [stale.id]


def test_deposed_leader_is_blamed_although_it_applied_its_write_last(leader):
    old, new = leader.begin("write", 1), leader.begin("write", 2)
    leader.term = 2
    leader.apply(new)
    leader.log, leader.term = TermLog(ListStorage()), 1
    leader.apply(old)
    leader.end(new, node="n2")
    leader.end(old)
    stale = leader.read_older_then_newer(stale_node="n1", fresh_node="n2")
    assert leader.blamed == [stale.id]


def test_read_that_misses_an_acknowledged_write_is_blamed_even_at_the_leader(leader):
    discarded = leader.begin("write", 1)
    leader.apply(discarded)
    leader.end(discarded)
    leader.fail_over(keep=0)
    read = leader.did("read", 0, node="n2")
    assert leader.blamed == [read.id]


@pytest.mark.parametrize(("retry_identity", "stale_value", "fresh_value"), [(None, 1, 2), (77, 2, 1)])
def test_retry_is_the_newer_write_only_if_it_was_applied_again(leader, retry_identity, stale_value, fresh_value):
    retried, other = leader.begin("write", 1), leader.begin("write", 2)
    leader.apply(retried)
    leader.apply(other)
    leader.apply(retried, retry_identity)
    leader.end(other)
    leader.end(retried)
    stale = leader.did("read", stale_value, node="n2")
    leader.did("read", fresh_value)
    assert leader.blamed == [stale.id]


def test_inversion_cites_a_read_if_the_other_write_is_not_acknowledged():
    leader = Leader(searched=False)
    first = leader.begin("write", 1)
    leader.begin("write", 2)
    leader.did("read", 2, node="n3")
    leader.end(first)
    blamed, pending = leader.begin("read"), leader.begin("read")
    leader.end(pending, 2, node="n2")
    leader.end(blamed, 1)
    assert "had read v2 from n3 at 0.3 s, and eu4 still read v2 from n2 at 0.7 s" in leader.findings


def test_cas_exposes_an_earlier_stale_read():
    leader = Leader(searched=False)
    leader.overlap()
    stale = leader.did("read", 1, node="n2")
    cas = leader.begin("cas", (2, 3))
    leader.apply(cas)
    leader.end(cas)
    assert leader.blamed == [stale.id]


def test_checkpoint_does_not_forget_the_stale_reads_that_it_rests_on():
    leader = Leader(searched=True)
    leader.overlap()
    stale = [leader.did("read", 1, node="n2") for _ in range(MIN_CHECKPOINT_OPERATIONS + 5)]
    leader.did("read", 2)
    assert leader.blamed == [read.id for read in stale]


def test_declined_cas_stores_nothing():
    leader = Leader(searched=True)
    leader.overlap()
    leader.apply(leader.begin("cas", (1, 3)))
    assert leader.order.newest("k2", leader.now).value == 2
