"""An account says that the cluster failed over by itself, or what kept its monitor from doing so."""

from __future__ import annotations

from pathlib import Path

import pytest

from capgame.analyses.account import reasons
from capgame.analyses.account.investigation import observed_account
from capgame.game.headless import run_level
from capgame.game.results.serialization import as_json
from capgame.i18n import Reason, ReasonCode, tr
from capgame.levels.catalogue import find_level
from capgame.levels.loader import load_text
from capgame.strategies.primary_backup.failover import FailoverController
from capgame.strategies.primary_backup.messages import Promote
from capgame.values.declined_failover import FailoverObstacle
from capgame.values.wire import wire_name
from capgame.views.debrief.lanes import lane_marks
from tests.analyses.account.fund import FUND, play
from tests.analyses.account.reading import cause_seconds, main_view, views_of
from tests.oracle.causes import promoted_nobody
from tests.oracle.debriefs import Night

LEVEL = """
capgame: 1
id: declined
cluster:
  regions:
    east: {{nodes: n1, clients: 3/s}}
    west: {{nodes: n2 n3, clients: 3/s}}
    far: {{nodes: w1}}
  witness: [w1]
  monitor: {{{monitor}}}
strategies:
  primary-backup: {{primary: n1, failover: auto, detect: 1s, {knobs}}}
workload: {{kind: register}}
duration: 20s
faults: [{faults}]
moves: {{allow: [promote, fence]}}
score: {{uptime: 99%}}
"""
LEASED = """
capgame: 1
id: leased
cluster:
  regions:
    east: {{nodes: n1, clients: 3/s}}
    west: {{nodes: n2 n3, clients: 3/s}}
  monitor: {{sites: [n3]}}
products:
  directory:
    share: 50%
    workload: {{kind: config}}
    strategies: {{raft: {{leader: n2}}}}
    score: {{uptime: 1%}}
  shop:
    share: 50%
    workload: {{kind: register}}
    strategies:
      primary-backup: {{primary: n1, failover: auto, detect: 1s, lease: directory, lease-length: 10s}}
    score: {{uptime: 99%}}
duration: 20s
faults: [{{at: 5s, crash: {crashed}}}]
"""
DEAD = "{at: 5s, crash: n1}"


def night(faults=DEAD, knobs="replication: async", monitor="sites: [cloud]"):
    return LEVEL.format(faults=faults, knobs=knobs, monitor=monitor)


def explain(text, moves=()):
    """Return the run, its main item and the obstacle that this names, if any, which the oracle has checked."""
    level = load_text(text)
    run = run_level(level, moves=moves)
    view = views_of(run)[0]
    if not isinstance(view.item.failover, reasons.NoFailover):
        return run, view, []
    assert not list(promoted_nobody(view.item, Night(level, run)))
    return run, view, [view.item.failover.first.obstacle]


@pytest.mark.slow
def test_the_account_says_that_the_monitor_promoted_nobody():
    level = load_text(
        (Path(__file__).parents[2] / "views" / "explanations" / "monitor-declines.yaml").read_text(encoding="utf-8")
    )
    run = run_level(level)
    sentence = "From 0:19 to 0:49 the monitor promoted nobody: failover-scope was off."
    view = views_of(run)[0]
    assert (cause_seconds(view), view.failover) == ([10], sentence)
    assert run.result.digest == "9074f28c5dc57a3c"
    assert "declined_failovers" not in as_json(run.result)


@pytest.mark.sampled
@pytest.mark.parametrize(
    ("obstacle", "text", "words"),
    [
        (FailoverObstacle.SCOPE_OFF, night(knobs="failover-scope: off"), "failover-scope was off"),
        (FailoverObstacle.NO_CANDIDATE_IN_REGION, night(knobs="failover-scope: region"), "only n1's region"),
        (FailoverObstacle.NO_CANDIDATE, night(DEAD + ", {at: 5s, cut: cloud | n2 n3}"), "no replica to promote"),
        (FailoverObstacle.RECOVERY_BLOCK, night(DEAD + ", {at: 9s, crash: n2}"), "less than 20s ago"),
        (FailoverObstacle.NO_WITNESS_MAJORITY, night("{at: 5s, crash: n1 w1}", "witness-vote: on"), "witnesses"),
        (FailoverObstacle.TOO_FEW_FENCED, night(knobs="fencing: must"), "fence 3 of the replicas"),
        (
            FailoverObstacle.TOO_FEW_FENCED,
            night(DEAD + ", {at: 5s, for: 100ms, crash: n2, disk: wipe}", "fencing: must, replication: semi-sync"),
            "fence 2 of the replicas",
        ),
        (FailoverObstacle.FEW_SITES, night("{at: 5s, crash: n1 n2}", monitor="sites: [n1, n2, n3]"), "2 of its sites"),
        (
            FailoverObstacle.FEW_SITES,
            night("{at: 5s, cut: east | west}", monitor="sites: [east, west]"),
            "2 of its sites",
        ),
        (FailoverObstacle.LEASE_HELD, LEASED.format(crashed="n1"), "n1 still held its lease"),
        (FailoverObstacle.DIRECTORY_SILENT, LEASED.format(crashed="n1 n2"), "the directory didn't say"),
    ],
    ids=lambda value: value if isinstance(value, FailoverObstacle) else "",
)
def test_the_main_item_names_what_kept_the_monitor_from_failing_over(obstacle, text, words):
    _, view, obstacles = explain(text)
    assert obstacles == [obstacle]
    assert words in view.failover


def test_the_account_names_the_obstacle_even_if_no_replica_could_have_served():
    level = load_text(night("{at: 5s, crash: n1 n2 n3}"))
    assert "promoted nobody: it could reach no replica" in main_view(level).failover


def test_a_candidate_that_rejects_its_promotion_is_named():
    _, view, obstacles = explain(night(), ["1s fence n2"])
    assert obstacles == [FailoverObstacle.EPOCH_REFUSED]
    assert "n2, which it chose, rejected the new epoch" in view.failover


@pytest.mark.slow
def test_a_candidate_that_answers_too_late_is_no_decline_because_it_was_promoted():
    run, _, obstacles = explain(night(DEAD + ", {at: 1s, link: n2 -> cloud, delay: 600ms}"))
    assert run.result.takeovers[0].node == "n2"
    assert obstacles == []


@pytest.mark.sampled
@pytest.mark.parametrize(
    ("why", "words"),
    [
        (Reason(ReasonCode.CANDIDATES_BEHIND), "no replica that it could promote was known to be up to date."),
        (
            Reason(ReasonCode.NO_QUORUM, message=wire_name(Promote), got=0, need=1, within_ms=500, answered="nobody"),
            "the replica that it chose didn't answer in time.",
        ),
        ("it is Friday", "promoted nobody: it is Friday."),
    ],
)
def test_any_other_reason_of_an_attempt_is_told(monkeypatch, why, words):
    async def give_up(_):
        return why

    monkeypatch.setattr(FailoverController, "fail_over", give_up)
    assert explain(night())[1].failover.endswith(words)


@pytest.mark.sampled
@pytest.mark.parametrize(
    "text",
    [
        night(),
        night().replace("failover: auto", "failover: manual"),
        night("{at: 5s, for: 500ms, crash: n1}", "failover-scope: off"),
        night("{at: 5s, cut: n3 | n1 n2}", "replication: sync", "sites: [n1, n2, n3]"),
        night("{at: 5s, cut: n1 | n2 n3}", monitor="sites: [n2, n3]"),
    ],
    ids=["it fails over", "failover is manual", "the primary returns in time", "a backup is cut off", "a cut"],
)
def test_nothing_is_said_of_a_monitor_that_declined_nothing(text):
    assert explain(text)[2] == []


@pytest.mark.slow
def test_the_monitor_declines_only_until_the_player_promotes():
    run, view, _ = explain(night(knobs="failover-scope: off"), ["11s promote n2"])
    assert 11_000_000 < view.item.failover.until_us <= run.result.takeovers[0].at_us


def test_the_account_counts_declines_up_to_the_second_of_the_last_failed_request():
    level = load_text(night("{at: 5s, crash: n1 n2 n3}"))
    assert "to 0:19 the monitor promoted nobody" in main_view(level).failover


@pytest.mark.slow
def test_late_answers_are_put_down_to_a_failover_to_a_far_region():
    text = (
        FUND.replace("n1}}", "n1, failover: auto, detect: 1s}}").replace("30ms", "300ms").replace(", clients: 6/s", "")
    )
    _, run, view = play(text=text.replace("8s, cut: west | east", "4s, pause: n1"))
    assert view.failover == tr("account.failover", at="0:03", previous="n1", node="n3")
    assert isinstance(view.item.reason, reasons.TooFar)
    assert [(mark.label, mark.is_automatic) for mark in lane_marks(run.result, 0)] == [("failover n3", True)]
    assert run.service.leader_name() == "n3"


@pytest.mark.slow
@pytest.mark.parametrize(("knob", "moves"), [("auto", []), ("manual", ["2s promote n2"])])
def test_a_primary_that_stayed_is_named_and_a_promotion_is_no_failover(knob, moves):
    text = FUND.replace("n1}}", f"n1, failover: {knob}, fencing: off, old-primary: stays}}}}").replace("9000", "90000")
    view = play(*moves, text=text)[2]
    assert bool(view.item.failover) == (knob == "auto")
    assert "n1" in view.why, view.text


@pytest.mark.slow
def test_a_second_promotion_of_the_same_node_ends_the_time_in_which_nobody_was_promoted():
    moves = ["18s fence n1", "47.9s tune witness-vote on", "1m4.4s tune fencing try"]
    run = run_level(
        find_level("shoot-the-other-node"), strategy="pb-semi", seed="E5", moves=["15.7s unfence n2", *moves]
    )
    _, first, second, *_ = run.service.cluster.takeovers
    assert first.node == second.node
    waited = next(item.failover for item in observed_account(run).items if not item.anomalies)
    assert second.at < waited.first.at_us
