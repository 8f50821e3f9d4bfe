"""An account names the faults that did harm only together, and the alternatives among them."""

from __future__ import annotations

import pytest

from capgame.levels.loader import load_text
from capgame.views.account.items import describe_theorem
from tests.analyses.account.reading import items_of
from tests.support.account_levels import WRONG_TERMINAL, small_level

TWO_ASLEEP = """
capgame: 1
id: two-asleep
cluster: {regions: {hall: {nodes: [n1, n2, n3, n4, n5], clients: 20/s}}}
strategies: {raft: {leader: n1}}
workload: {kind: register, keys: 8, reads: 50%}
duration: 50s
faults:
  - {at: 4s, pause: n4 n5, unseen: 30s, page: never}
  - {at: 20s, crash: n1}
score: {uptime: 75%}
"""
WIPES = """
  - {at: 18s, for: 2s, crash: db2, disk: wipe}
  - {at: 25s, for: 5s, crash: db1, disk: wipe}
"""


@pytest.mark.slow
def test_lost_majority_needs_the_pause_and_the_crash():
    [main] = items_of(load_text(TWO_ASLEEP))
    assert main.cause == "n4 and n5 paused at 0:04, plus n1 down at 0:20"
    assert main.why == "2 of 5 replicas were running, and a leader needs 3."


@pytest.mark.slow
def test_writes_that_the_standby_had_also_needed_its_wipe():
    losses = [view.item for view in items_of(load_text(WRONG_TERMINAL + WIPES)) if view.is_wrong_answer]
    assert [[cause.target for cause in item.causes] for item in losses] == [
        ["db1 -> db2", "db1"],
        ["db1 -> db2", "db2", "db1"],
    ]
    assert losses[1].last_us < 8_000_000 <= losses[0].first_us
    assert [item.count for item in losses] == [179, 90]


@pytest.mark.slow
def test_majority_that_crashes_alone_would_end_is_not_put_down_to_the_partition():
    level = small_level("majority", "{at: 3s, cut: n1 | n2}", "{at: 3s, crash: n2}", "{at: 3s, crash: n3}")
    items = items_of(level)
    assert items[0].cause == "n3 down at 0:03, plus either n1 cut off from n2 at 0:03 or n2 down at 0:03"
    assert not describe_theorem(items)


@pytest.mark.slow
def test_every_choice_of_three_crashes_among_four_is_named_once():
    crashes = ", ".join(f"{{at: 2s, crash: {node}}}" for node in ("n2", "n3", "n4", "n5"))
    text = TWO_ASLEEP.partition("duration")[0] + f"duration: 9s\nscore: {{uptime: 75%}}\nfaults: [{crashes}]"
    main, *_ = items_of(load_text(text))
    assert main.cause == "any 3 of n2 down at 0:02, n3 down at 0:02, n4 down at 0:02 and n5 down at 0:02"


@pytest.mark.soak
@pytest.mark.parametrize("seed", ["WAVE", "JOWA8"])
def test_the_leaders_half_fails_only_because_the_fifth_node_is_lost_too(seed):
    causes = {view.item.regions[0]: view.cause for view in items_of("man-overboard", strategy="raft", seed=seed)[:3]}
    assert causes["port"] == "PORT cut off from DEPOT at 0:18"
    fifth_node = "either n5 cut off at 0:02 or n5 down, wiped at 0:12"
    assert causes["depot"] == f"PORT cut off from DEPOT at 0:18, plus {fifth_node}"
