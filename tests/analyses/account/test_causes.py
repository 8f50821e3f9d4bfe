"""An account starts with what cost most, and keeps separate incidents apart."""

from __future__ import annotations

from itertools import combinations

import pytest

from capgame.analyses.account.causes import MoveCause
from capgame.analyses.account.investigation import account_of, observed_account
from capgame.analyses.account.items import Basis, Meter
from capgame.game.headless import run_level
from capgame.game.runs import ScoredRun
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.levels.loader import load_text
from capgame.render.report.text import text_report
from capgame.views.account.items import describe_theorem
from capgame.views.debrief.ending import describe_broken_limits
from tests.analyses.account.fund import FUND
from tests.analyses.account.reading import cause_seconds, items_of, main_view, views_of
from tests.support.announced_cut import NIGHT
from tests.support.level_files import case
from tests.support.own_units import HOTEL
from tests.support.quotes import QuotableText, quote
from tests.support.shift_moments import logged_lines

S = 1_000_000
RUSH = """
capgame: 1
id: rush
title: Rush
act: 9
cluster:
  regions:
    a: {nodes: n1, clients: %s}
    b: {nodes: n2, clients: {0s: 5/s, 10s: 70/s}}
  rtt: {inside: 2ms, a~b: 3ms}
  chain: [n1, n2]
  capacity: 40/s
  queue: 1s
strategies: {it: {is: chain, reads: clean}}
workload: {kind: register, keys: 40, reads: 95%%}
deadline: 250ms
duration: 16s
seed: OWL
faults: [{at: 2s, for: 4s, slow: n2, factor: 40}]
pages: [{at: 8s, say: A rush is coming.}]
moves: {budget: 6, allow: [route, shed]}
score: {uptime: 70%%}
plays: [{name: wise, strategy: it, moves: [5s route b n1, 9s route b home, 9s shed b 60], expect: [outcome is won]}]
"""
CUT = """
capgame: 1
id: cut
title: Cut
act: 9
cluster:
  regions: {a: {nodes: n1 n2, clients: 10/s}, b: {nodes: n3, clients: 10/s}}
  rtt: {inside: 2ms, a~b: 10ms}
strategies: {raft: {leader: n1}}
workload: {kind: register, keys: 10, reads: 50%}
deadline: 250ms
duration: 20s
seed: OWL
faults: [{at: 2s, crash: n3, page: 500ms}]
moves: {budget: 6, allow: [route, shed]}
score: {uptime: 70%, stars: [700, 980]}
plays: [{name: wise, strategy: raft, moves: [3s route b n1], expect: [outcome is won]}]
"""
LIKES = """
capgame: 1
id: likes
title: Likes
act: 9
cluster:
  regions: {a: {nodes: n1, clients: 10/s}, b: {nodes: n2, clients: 10/s}}
  rtt: {inside: 2ms, a~b: 10ms}
strategies: {it: {is: crdt}}
workload: {kind: counter, add: 70%, read: 30%, keys: 2}
deadline: 250ms
duration: 10s
seed: OWL
faults: [{at: 1s, for: 8s, cut: n1 | n2}, {at: 7s, for: 200ms, crash: n2, disk: wipe}]
moves: {budget: 6, allow: [route]}
score: {uptime: 50%, truth: 70%, prices: {lost-add: 1, stale-read: 0.001}, stars: [700, 990]}
"""
FIRST_ELECTION = """
capgame: 1
id: first-election
cluster: {regions: {city: {nodes: n1 n2, clients: 20/s}, village: {nodes: n3, clients: 20/s}}}
strategies: [raft]
workload: {kind: tickets, seats: 200, reserve: 50%, cancel: 10%, list: 40%}
duration: 16s
score: {uptime: 50%}
"""


@pytest.mark.slow
@pytest.mark.parametrize("seed", ["KIWI", "OWL", "VAN", "FIG"])
def test_a_request_in_flight_at_a_cut_is_not_blamed_on_the_strategy(seed):
    calm = run_level(load_text(FIRST_ELECTION), seed=seed)
    failed_anyway = [op for op in calm.service.judge.offered if not op.in_time]
    level = load_text(FIRST_ELECTION + "faults: [{at: 10s, for: 5s, cut: city | village}]")
    items = account_of(run_level(level, seed=seed)).items
    [election] = [item for item in items if item.basis is Basis.STRATEGY]
    assert (election.count, election.last_us) == (len(failed_anyway), failed_anyway[-1].at)


def test_the_main_item_excludes_an_earlier_incident():
    rush, slowness, *_ = account_of(run_level(load_text(RUSH % "5/s"))).items
    assert rush.basis is Basis.STRATEGY
    assert slowness.first_us < 6 * S < 10 * S <= rush.first_us


@pytest.mark.slow
@pytest.mark.parametrize("later", [(), ("9s transfer n3",), ("5s route b n1",)])
def test_failed_moves_are_reported_with_a_reason(later):
    level = load_text(CUT.replace("[route, shed]", "[route, transfer]"))
    report = text_report(run_level(level, moves=["3s transfer n3", *later]))
    assert tr("console.silent", node="n3") in " ".join(report.split())


@pytest.mark.parametrize(("price", "little"), [("0.001", True), ("0.2", False)])
def test_many_cheap_anomalies_are_said_to_cost_little(price: str, little: bool):
    text = LIKES.replace("0.001", price).replace(", {at: 7s, for: 200ms, crash: n2, disk: wipe}", "")
    view = main_view(load_text(text.replace("lost-add: 1", "lost-own-write: 1")))  # so that the meter counts points
    assert view.item.kind == "stale-read"
    assert (view.item.share < 0.01) is little
    assert view.harm == quote("account.nearly-free" if little else "account.counted-as")


BOOTS = """
capgame: 1
id: boots
title: Boots
act: 9
cluster:
  regions: {a: {nodes: n1 n2 n3, clients: 10/s}}
  rtt: {inside: 2ms}
strategies: {pb: {is: primary-backup, primary: n1, replication: async}}
workload: {kind: register, keys: fresh, reads: 0%}
deadline: 250ms
duration: 14s
seed: OWL
faults: [{at: 1s, for: 4s, crash: n1}, {at: 5s, cut: n2 | n1 n3}, {at: 9s, crash: n2, disk: wipe}]
moves: {budget: 9, allow: [promote, route, clock]}
score: {uptime: 10%, contracts: [no-lost-writes]}
"""


@pytest.mark.slow
def test_a_primary_that_boots_in_its_old_epoch_is_not_said_to_take_over():
    level = load_text(BOOTS)
    run = run_level(level, moves=("1s promote n2", "1s route a n2", "9s promote n3"))
    assert [reign.node for reign in run.service.cluster.leaderships] == ["n1", "n2", "n1", "n3"]
    assert quote("mechanisms.lossy-failover", node="n3", acknowledger="n2") in QuotableText(views_of(run)[0].why)
    lines = [line.text for line in logged_lines(run.session) if quote("console.leads") in QuotableText(line.text)]
    assert [text.split()[0] for text in lines] == ["n2", "n3"]


def test_primary_reboot_is_not_a_takeover():
    cluster = run_level(load_text(BOOTS), until_us=8_000_000).session.cluster
    assert [reign.node for reign in cluster.leaderships] == ["n1", "n1"]
    assert len(cluster.takeovers) == 1


def test_reboot_of_an_old_primary_does_not_make_lost_writes_a_split_brain():
    run = run_level(load_text(BOOTS), moves=("1s promote n2", "1s route a n2", "9s promote n3"))
    assert set(run.result.counts) == {"lost-write"}


def test_every_badly_affected_group_is_named():
    regions = "{a: {nodes: n1 n2, clients: 10/s}, b: {nodes: n3, clients: 10/s}}"
    four = "{" + ", ".join(f"{name}: {{nodes: n{n}, clients: 5/s}}" for n, name in enumerate("abcd", 1)) + "}"
    text = CUT.replace(regions, four).replace(
        "a~b: 10ms", ", ".join(f"{a}~{b}: 4ms" for a, b in combinations("abcd", 2))
    )
    view = main_view(load_text(text.replace("crash: n3", "crash: [n1, n3]")))
    assert sorted(view.item.regions) == list("abcd")


@pytest.mark.parametrize("moves", [("drain n1", "drain n2"), ("route a n3",)])
def test_a_refusing_node_that_clients_are_stuck_on_is_named(moves):
    """n4 leads a majority, but no client gets as far as asking it."""
    text = CUT.replace("n1 n2, clients: 10/s}, b: {nodes: n3, clients: 10/s}", "n1 n2 n3 n4, clients: %s}")
    text = text.replace(", a~b: 10ms", "").replace("leader: n1", "leader: n4").replace("crash: n3", "cut: n3 | *")
    text = text.replace("%s", "{0s: 1/s, 5s: 10/s}").replace("shed]", "drain]").replace("20s", "12s")
    level = load_text(text.partition("plays:")[0])
    view = main_view(level, *(f"1s {move}" for move in moves))
    assert view.item.reason.node == "n3"
    assert tuple(cause.move.text for cause in view.item.causes if isinstance(cause, MoveCause)) == moves


@pytest.mark.parametrize(("contract", "meter"), [("money-conserved", Meter.CORRECTNESS), ("", Meter.UPTIME)])
def test_a_broken_contract_comes_before_a_larger_harm(contract, meter):
    text = FUND.replace("85%, correctness: 90%", f"99%, correctness: 10%, contracts: [{contract}]")
    run = run_level(load_text(text.replace("9000", "90000")), moves=["2s promote n2"])
    assert observed_account(run).main_item.meter is meter


@pytest.mark.slow
def test_a_late_route_across_a_cut_is_named_for_the_failures_that_it_adds():
    level = load_text(HOTEL)
    without = run_level(level, strategy="primary-backup", moves=["4s promote n3"])
    run = run_level(level, strategy="primary-backup", moves=["4s promote n3", "8s route us n3"])
    of_cut, of_route = [item for item in account_of(run).items if item.meter is Meter.UPTIME]
    assert of_cut.cost == without.result.uptime.spent
    assert of_route.cost == run.result.uptime.spent - without.result.uptime.spent
    assert [cause.at_us for cause in of_route.causes] == [3 * S, 8 * S]


CROWD = """
capgame: 1
id: crowd
title: Crowd
cluster:
  regions: {a: {nodes: n1 n2, clients: {0s: 2/s, 3s: 80/s}}}
  capacity: 10/s
  queue: 1s
strategies: {primary-backup: {replication: async}}
workload: {kind: register, keys: 5, reads: 50%}
deadline: 250ms
duration: 6s
faults: [{at: 2s, for: 4s, crash: n1}]
score: {uptime: 70%}
"""


def test_what_would_have_failed_anyway_is_not_explained_by_the_crash():
    view = main_view(load_text(CROWD))
    assert view.item.basis is Basis.STRATEGY
    assert view.why in ("", tr("account.overload"))


def test_an_unrelated_move_at_the_start_leaves_the_strategy_its_reason():
    level = load_text("""
capgame: 1
id: too-few
cluster: {regions: {us: {nodes: n1 n2, clients: 9/s}, eu: {nodes: n3, clients: 9/s}}}
duration: 6s
strategies: {primary-backup: {replication: semi-sync, min-replicas: 3}}
workload: {kind: register, keys: 3}
moves: {allow: [route]}
score: {uptime: 90%}
""")
    view = main_view(level, "0s route eu n1")
    assert view.item.basis is Basis.STRATEGY
    assert "too few backups" in view.why


@pytest.mark.slow
def test_a_freeze_before_any_fault_is_not_discounted():
    level = load_text(NIGHT.replace("[route]", "[freeze]").replace("10s, for: 9s", "20s, for: 5s"))
    assert cause_seconds(main_view(level, "1s freeze n1")) == [1]


@pytest.mark.parametrize("more", ["", "  - {at: 17s, for: 3s, crash: n1}\n"])
@pytest.mark.slow
def test_a_forced_fork_is_put_down_to_the_move(more):
    level = case("forced-fork", "moves:", more + "moves:")
    view = main_view(level, "5s force n3")
    assert tr("account.move", move="force n3", at="0:05") in view.cause
    assert view.item.failover is None


@pytest.mark.parametrize("effects", ["300ms, loss: 1%", "1ms, loss: 90%"])
def test_a_bad_link_is_named_with_both_effects_since_either_may_do_the_harm(effects):
    level = case("slow-links", "300ms, loss: 1%", effects)
    assert main_view(level).cause == "messages delayed and lost between A and B at 0:04"


@pytest.mark.soak
def test_weights_are_stated_with_the_limit_and_counted_in_the_items():
    level = find_level("r-plus-w")
    run = run_level(level, strategy="two-and-two", seed="MANGO", traced=False)
    failed = [op for op in run.service.judge.offered if not op.in_time]
    assert "Failed writes count 3x." in describe_broken_limits(ScoredRun(level, run.result))
    assert account_of(run, events=0).total(Meter.UPTIME) == sum(3 if op.f == "write" else 1 for op in failed)


@pytest.mark.soak
def test_wiped_disks_are_blamed_instead_of_the_partition_or_an_idle_move():
    moves = ["10.2s tune cart.gossip 1s"]
    items = items_of("the-long-night", strategy="cart=crdt,bank=escrow", seed="MANGO", moves=moves)
    for view in items[:3]:
        assert "wiped" in view.cause
        assert "tune" not in view.cause
        assert "disk" in view.why
    assert not describe_theorem(items)


@pytest.mark.soak
def test_slow_links_are_blamed_instead_of_an_old_route():
    moves = ["9.1s route ap n4", "9.1s reads n4 stale", "24.1s route eu n2", "24.1s transfer n2"]
    main, *_ = items_of("speed-of-light", strategy="raft", seed="MANGO", moves=moves)
    assert [(cause.fault.word, cause.at_us) for cause in main.item.causes] == [("link", 46_000_000)]


@pytest.mark.soak
def test_clock_jump_is_among_the_first_items():
    items = items_of("tomorrows-writes", seed="MANGO", moves=["4.6s clock n1"])
    assert "bad clock on n1 at 0:22" in [view.cause for view in items[:2]]
