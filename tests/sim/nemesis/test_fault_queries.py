"""The properties that describe a fault's effects."""

import pytest

from capgame.sim.nemesis.faults import Fault, Flap
from capgame.sim.nemesis.runner import ActiveFault

LINKS = (("n1", "n2"), ("n2", "n1"))
NODE_QUERIES = ("stopped_nodes", "crashed_nodes", "wiped_nodes", "loaded_nodes", "wrong_clock_nodes")


@pytest.mark.parametrize(
    ("kind", "options", "expected"),
    [
        ("crash", (("disk", "lose"),), ["stopped_nodes", "crashed_nodes"]),
        ("crash", (("disk", "wipe"),), ["stopped_nodes", "crashed_nodes", "wiped_nodes"]),
        ("pause", (), ["stopped_nodes"]),
        ("slow", (("factor", 2),), []),
        ("load", (("rate", 1000),), ["loaded_nodes"]),
        ("clock", (("jump", 1),), ["wrong_clock_nodes"]),
        ("restart", (), []),
        ("disk-full", (), []),
    ],
)
def test_a_machine_fault_lists_its_nodes_under_its_effects(kind, options, expected):
    active = ActiveFault(Fault(0, kind, "n1", options=options), 0, machines=("n1",))
    assert [query for query in NODE_QUERIES if getattr(active, query) == ("n1",)] == expected


@pytest.mark.parametrize(
    ("kind", "closed", "expected"),
    [("cut", True, (LINKS, LINKS, ())), ("cut", False, (LINKS, (), ())), ("link", True, ((), (), LINKS))],
)
def test_links_are_blocked_only_while_a_cut_is_closed(kind, closed, expected):
    active = ActiveFault(Fault(0, kind, ""), 0, pairs=LINKS, closed=closed)
    assert (active.cut_links, active.blocked_links, active.degraded_links) == expected


@pytest.mark.parametrize(
    ("fault", "names"),
    [
        (Fault(0, "crash", "n1 n2"), ("n1", "n2")),
        (Fault(0, "crash", "[n1 n2]"), ("n1", "n2")),
        (Fault(0, "cut", "n4 | *"), ("n4",)),
        (Fault(0, "cut", "n4 -/- *"), ("n4",)),
        (Fault(0, "cut", "n4 | *", flap=Flap(1, 2)), ()),
        (Fault(0, "cut", "n4 | n1"), ()),
        (Fault(0, "cut", "n4 -/> *"), ()),
        (Fault(0, "pause", "n4"), ()),
    ],
)
def test_only_a_crash_or_an_isolation_removes_nodes(fault, names):
    assert fault.removed_names == names
