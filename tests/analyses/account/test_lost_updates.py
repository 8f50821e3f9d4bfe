"""Lost updates get all their causes and a reason, however few they are."""

from __future__ import annotations

import pytest

from capgame.analyses.account import reasons
from tests.analyses.account.reading import checked_views
from tests.oracle.debriefs import check_account
from tests.support.three_regions import ASYNC, request, three_regions

pytestmark = pytest.mark.slow

ONLY_READS = "kind: register, keys: 1, reads: 100%"
WRITES = "kind: register, keys: fresh, reads: 20%"


def test_the_cut_is_named_for_the_one_of_two_lost_writes_that_needed_it():
    # The promotion lands at 5 s. Without the cut, only the second write is still on its way to n2.
    requests = [request("3s", "n1", "write", 901), request("4900ms", "n1", "write", 902)]
    faults = "{at: 0s, link: n1 -> n2 n3, delay: 500ms}, {at: 2s, for: 5s, cut: n1 | n2 n3}"
    level = three_regions(ASYNC, ONLY_READS, faults, rate=1, requests=requests)
    views = checked_views(level, "3s promote n2", check=check_account)
    causes = {view.item.first_operation.value: view.cause for view in views if view.item.kind == "lost-write"}
    assert "n1 cut off from n2 and n3 at 0:02" in causes[901]
    assert all("promote n2" in cause for cause in causes.values())
    assert "the price of" not in causes[901]
    assert causes[901] != causes[902]


@pytest.mark.parametrize(
    ("workload", "faults", "moves", "acknowledger"),
    [
        (WRITES, "{at: 3s, cut: a b | c}, {at: 6s, crash: n1, disk: wipe}", ["6s force n3"], "n1"),
        (
            "kind: counter, add: 60%, read: 40%",
            "{at: 3s, for: 5s, cut: a b | c}",
            ["4s force n3", "8s force n1 n2 n3"],
            "n3",
        ),
    ],
    ids=["the new cluster survives", "the old cluster survives"],
)
def test_updates_that_force_lost_have_a_reason(workload, faults, moves, acknowledger):
    level = three_regions("raft: {leader: n1}", workload, faults, rate=4, allow="force")
    loss = next(view for view in checked_views(level, *moves) if view.item.kind in ("lost-write", "lost-add"))
    assert loss.item.reason == reasons.ForcedCluster((acknowledger,), ("n3",))
    assert loss.why.startswith("Your “force” made a new cluster of n3 alone")


def test_a_force_after_every_copy_was_wiped_is_not_the_reason():
    faults = "{at: 1s, for: 5s, crash: n3}, {at: 5s, crash: n1, disk: wipe}, {at: 5s, crash: n2, disk: wipe}"
    level = three_regions("raft: {leader: n1}", WRITES, faults, rate=4, allow="force")
    loss = next(view for view in checked_views(level, "6s force n3") if view.item.kind == "lost-write")
    assert loss.item.reason.name == "lost-disk"
