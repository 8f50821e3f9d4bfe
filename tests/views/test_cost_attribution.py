"""A debrief focuses on what cost most: the interval, the move and the anomaly kind."""

from __future__ import annotations

from itertools import combinations

import pytest
from every_verb import level as small_level
from quotes import QuotableText, quote
from results import make_result

from capgame.game.headless import RunChoices, run_level
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.levels.level import Level
from capgame.levels.loader import load_text
from capgame.views.analysis.best_run import best_known_run, compare_with_best
from capgame.views.analysis.gap import find_gap, question_decision
from capgame.views.analysis.impacts import narrow_to_worst_interval, ranked_impacts
from capgame.views.analysis.move_review import correct_moves, corrected_moves
from capgame.views.analysis.rerun import RerunBudget
from capgame.views.debrief.advice import advice_for_impact
from capgame.views.debrief.ending import describe_costliest_interval
from capgame.views.debrief.next_star import next_star_outlook
from capgame.views.debrief.summary import summarize_run
from capgame.views.debrief.view import DebriefSummary
from capgame.views.wording.anomalies import anomaly_name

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


def summary_of(level: Level, *moves: str) -> DebriefSummary:
    return summarize_run(level, run_level(level, moves=moves))


def at(move: str, second: int) -> str:
    return tr("summary.move-at", move=move, at=f"0:{second:02}")


def test_rush_is_not_blamed_on_moves_for_an_earlier_page():
    lines = summary_of(load_text(RUSH % "{0s: 5/s, 10s: 30/s}"), "5s route b n1", "7s route b home", "9s shed b 35")
    assert QuotableText(lines.happened).startswith(quote("summary.after-moves", moves=at("shed b 35", 9)))
    assert QuotableText(lines.advice).startswith(quote("advice.overloaded", node="n2", since="0:10"))
    assert lines.advice.endswith(tr("advice.can-do", most=40))


def test_overload_below_capacity_names_what_used_the_rest():
    text = (RUSH % "20/s").replace("70/s", "30/s").replace("95%", "50%").replace("factor: 40", "factor: 2")
    run = run_level(load_text(text))
    assert quote("advice.the-rest", most=40) in QuotableText(
        advice_for_impact(run, narrow_to_worst_interval(run, ranked_impacts(run)[0]))
    )


@pytest.mark.slow
def test_routing_to_a_node_without_spare_capacity_is_not_advised():
    def asked(rate: str) -> str:
        run = run_level(load_text((RUSH % rate).replace("70/s", "30/s").replace("for: 4s", "for: 14s")))
        return advice_for_impact(run, ranked_impacts(run)[0])

    assert asked("3/s") == quote("advice.others-answered")
    assert asked("25/s") != quote("advice.others-answered")


def test_costliest_interval_excludes_an_earlier_incident():
    run = run_level(load_text(RUSH % "5/s"))
    whole = ranked_impacts(run)[0]
    assert whole.times_us[0] < 6 * S < 10 * S <= narrow_to_worst_interval(run, whole).times_us[0]


@pytest.mark.parametrize(
    ("between", "last", "since", "until"), [(2, 0, 2, 5), (2, 45, 30, 33), (7, 0, 2, 27), (20, 0, 2, 27)]
)
def test_a_few_failures_join_two_incidents_only_if_they_cost_more(between: int, last: int, since: int, until: int):
    missed = [0, 0, 40, 40, 40, *[between] * 20, 40, 40, 0, 0, 0, *[last] * 3]
    rows = [
        {"second": second, "offered": 50, "in_time": 50 - n, "late": 0, "refused": n, "unanswered": 0, "wrong": 0}
        for second, n in enumerate(missed)
    ]
    result = make_result(timeline=rows, refusals=[{"first_us": 2 * S, "last_us": 4 * S}])
    when = tr("causes.from-to", since=f"0:{since:02}", until=f"0:{until:02}")
    assert describe_costliest_interval(result) == tr("causes.most-unserved", when=when, group="EU")


def test_a_win_short_of_a_star_names_the_move_that_cost_points():
    lines = summary_of(load_text(CUT), "3s route b n1", "12s shed a 50")
    assert quote("summary.move-cost", move=at("shed a 50", 12)) in QuotableText(lines.happened)
    assert quote("verdict.more-served") in QuotableText(lines.happened)


def test_move_that_a_winning_play_makes_at_that_time_is_not_said_to_cost_points():
    level = load_text(CUT.replace("[3s route b n1]", "[3s route b n1, 12s shed a 50, 13s shed a 0]"))
    assert quote("summary.move-cost") not in QuotableText(summary_of(level, "3s route b n1", "12s shed a 50").happened)


@pytest.mark.parametrize(("moves", "expected"), [(1, "summary.move-failed"), (2, "summary.moves-failed")])
def test_failed_moves_are_reported_with_a_reason(moves: int, expected: str):
    level = load_text(CUT.replace("[route, shed]", "[route, transfer]"))
    lines = summary_of(level, *("3s transfer n3", "9s transfer n3")[:moves])
    assert quote(expected, move=at("transfer n3", 3), why=tr("console.silent", node="n3")) in QuotableText(
        lines.happened
    )


def test_next_star_advice_mentions_a_failed_move():
    lines = summary_of(load_text(CUT.replace("[route, shed]", "[route, transfer]")), "3s transfer n3", "5s route b n1")
    assert quote("summary.move-failed", move=at("transfer n3", 3)) in QuotableText(lines.advice)


def test_beating_the_best_run_is_acknowledged_even_if_a_star_is_out_of_reach():
    level = load_text(CUT.replace("name: wise", "name: reference").replace("n1], expect", "n1, 15s shed b 20], expect"))
    ahead = quote("summary.star-beyond-ahead", stars="★★★", wanted=980)
    assert summary_of(level, "3s route b n1").advice == ahead


def test_a_move_that_had_to_be_corrected_is_not_praised():
    level = load_text(CUT.replace("500ms}]", "500ms}, {at: 14s, cut: n2 -/- c:b, page: 10m}]"))
    lines = summary_of(level, "3s route b n2", "17s route b n1")
    assert quote("summary.saved") not in QuotableText(lines.happened)
    assert quote("summary.corrected", move=at("route b n2", 3), later=at("route b n1", 17)) in QuotableText(
        lines.happened
    )


def test_second_route_is_not_a_correction_if_the_first_did_no_harm():
    lines = summary_of(load_text(CUT), "3s route b n2", "17s route b n1")
    assert quote("summary.corrected") not in QuotableText(lines.happened)


def test_undoing_a_move_is_not_a_correction():
    level = load_text(CUT)
    assert not corrected_moves(level, run_level(level, moves=("3s route b n2", "17s route b home")))


def test_ending_a_shed_is_not_a_correction():
    level = find_level("stampede")
    moves = ("page 1 + 0s tune resync-slots 1", "page 1 + 3s shed dc 60", "page 1 + 8s shed dc 0")
    assert not corrected_moves(level, run_level(level, moves=moves))


def test_route_home_is_not_a_correction_just_because_winners_make_it():
    level = load_text(CUT.replace("[3s route b n1]", "[3s route b n1, 15s route b home]"))
    assert not corrected_moves(level, run_level(level, moves=("4s route b n2", "15s route b home")))


def test_comparison_names_the_group_that_the_best_run_routes():
    level = small_level("majority", faults=("at: 2s, cut: n1 n2 n3 | n4 n5",), duration="8s")
    best, run = (run_level(level, moves=(move,)) for move in ("2s route eu n1", "2s route us n2"))
    lacking = quote("verdict.other-verbs", verbs=tr("common.quoted", move="route eu"))
    assert lacking in QuotableText(compare_with_best(level, run.result, best.result))


def test_anomalies_found_at_settle_have_no_interval():
    result = run_level(load_text(LIKES)).result
    assert describe_costliest_interval(result) == quote("causes.most-at-the-end", count=result.counts["lost-add"])


def test_comparison_does_not_count_cheap_anomalies_with_costly_ones():
    level = load_text(LIKES)
    run, best = run_level(level), run_level(level, moves=("0s route b n1",))
    count = run.result.counts["lost-add"] - best.result.counts.get("lost-add", 0)
    assert run.result.counts["stale-read"] > best.result.counts.get("stale-read", 0)
    fewer = quote("verdict.fewer-wrong", count=count, kind=anomaly_name("lost-add", count))
    assert fewer in QuotableText(compare_with_best(level, run.result, best.result))


@pytest.mark.parametrize(("price", "little"), [("0.001", True), ("0.2", False)])
def test_many_cheap_anomalies_are_said_to_cost_little(price: str, little: bool):
    text = LIKES.replace("0.001", price).replace(", {at: 7s, for: 200ms, crash: n2, disk: wipe}", "")
    cost = QuotableText(summary_of(load_text(text)).cost)
    assert quote("harm.stale-read.became") in cost
    assert (quote("causes.took-little") in cost) is little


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


def test_a_primary_that_boots_in_its_old_epoch_is_not_said_to_take_over():
    level = load_text(BOOTS)
    run = run_level(level, moves=("1s promote n2", "1s route a n2", "9s promote n3"))
    assert [reign.node for reign in run.service.cluster.reigns] == ["n1", "n2", "n1", "n3"]
    assert quote("mechanisms.lossy-failover", node="n3", acknowledger="n2") in QuotableText(
        summarize_run(level, run, events=1).happened
    )
    lines = [line.text for line in run.session.log.lines if quote("console.leads") in QuotableText(line.text)]
    assert [text.split()[0] for text in lines] == ["n2", "n3"]


def test_primary_reboot_is_not_a_takeover():
    cluster = run_level(load_text(BOOTS), until_us=8_000_000).session.cluster
    assert [reign.node for reign in cluster.reigns] == ["n1", "n1"]
    assert len(cluster.takeovers) == 1


def test_reboot_of_an_old_primary_does_not_make_lost_writes_a_split_brain():
    run = run_level(load_text(BOOTS), moves=("1s promote n2", "1s route a n2", "9s promote n3"))
    assert set(run.result.counts) == {"lost-write"}


def test_prevented_harm_mentions_stale_reads_once():
    text = CUT.replace("raft: {leader: n1}", "raft: {is: primary-backup, primary: n1, reads: nearest}")
    level = load_text(text.replace("crash: n3", "cut: n3 | n1 n2").replace("uptime: 70%", "uptime: 50%, truth: 95%"))
    prevented = QuotableText(summary_of(level, "3s route b n1").prevented)
    assert quote("harm.stale-read.became") in prevented
    assert quote("harm.stale-read.how") not in prevented


def test_every_badly_affected_group_is_named():
    regions = "{a: {nodes: n1 n2, clients: 10/s}, b: {nodes: n3, clients: 10/s}}"
    four = "{" + ", ".join(f"{name}: {{nodes: n{n}, clients: 5/s}}" for n, name in enumerate("abcd", 1)) + "}"
    text = CUT.replace(regions, four).replace(
        "a~b: 10ms", ", ".join(f"{a}~{b}: 4ms" for a, b in combinations("abcd", 2))
    )
    cost = QuotableText(summary_of(load_text(text.replace("crash: n3", "crash: [n1, n3]"))).cost)
    assert all(
        quote("summary.of-next-group", group=g) in cost or quote("summary.of-group", group=g) in cost for g in "ABCD"
    )


@pytest.mark.parametrize(
    ("moves", "is_told"), [(("drain n1", "drain n2"), True), (("route a n3",), False), (("drain n4",), False)]
)
def test_summary_names_a_refusing_node_that_clients_are_stuck_on(moves: tuple[str, ...], is_told: bool):
    """n4 leads a majority, but no client gets as far as asking it."""
    text = CUT.replace("n1 n2, clients: 10/s}, b: {nodes: n3, clients: 10/s}", "n1 n2 n3 n4, clients: %s}")
    text = text.replace(", a~b: 10ms", "").replace("leader: n1", "leader: n4").replace("crash: n3", "cut: n3 | *")
    text = text.replace("%s", "{0s: 1/s, 5s: 10/s}").replace("shed]", "drain]").replace("20s", "12s")
    level = load_text(text.partition("plays:")[0])
    lines = summarize_run(level, run_level(level, moves=[f"1s {move}" for move in moves]), 0)
    assert (quote("summary.stuck", node="n3") in QuotableText(lines.happened)) is is_told


LATE = """
capgame: 1
id: late
title: Late
act: 9
cluster:
  regions: {a: {nodes: n1 n2, clients: 10/s}}
  rtt: {inside: 2ms}
  lag: {n2: 3s}
strategies: {pb: {is: primary-backup, primary: n1, replication: async}}
workload: {kind: register, keys: fresh, reads: 0%}
deadline: 250ms
duration: 16s
seed: OWL
faults: [{at: 8s, crash: n1, disk: wipe}]
moves: {budget: 9, allow: [promote, route, shed, probe]}
score: {uptime: 20%, contracts: [no-lost-writes]}
"""
TAKE_OVER = ("8s promote n2", "8s route a n2", "10s shed a 0")


def test_data_lost_with_a_promotion_is_not_blamed_on_an_earlier_move_alone():
    """With the customers kept out, n2 would have caught up."""
    lines = summary_of(load_text(LATE), "1s shed a 100", "6s shed a 0", *TAKE_OVER[:2])
    assert QuotableText(lines.happened).startswith(
        tr("summary.move-through", move=at("promote n2", 8), earlier=at("shed a 0", 6))
    )
    assert quote("summary.but-for-it") not in QuotableText(lines.advice)


def test_a_move_is_not_credited_with_what_a_later_one_loses_when_replayed_blindly():
    level = load_text(LATE)
    run = run_level(level, moves=("4s shed a 100", *TAKE_OVER))
    lines = summarize_run(level, run, run.result.events * 3)
    assert run.result.won
    assert "shed a" not in lines.happened
    assert QuotableText(lines.prevented).startswith(
        quote("summary.without-move-through", move="shed a 100", later=at("promote n2", 8))
    )


def test_promotion_that_lost_data_is_not_called_correct_though_winners_make_it():
    play = f"plays: [{{name: wise, moves: [4s shed a 100, {', '.join(TAKE_OVER)}], expect: [outcome is won]}}]"
    level = load_text(LATE + play)
    assert [made.text for made in correct_moves(level, run_level(level, moves=TAKE_OVER[:2]))] == ["route a n2"]


def test_of_two_moves_that_only_do_harm_together_the_last_is_blamed():
    text = CUT.replace("crash: n3", "pause: n3, for: 1ms").replace("shed]", "drain]").partition("plays:")[0]
    lines = summary_of(load_text(text), "3s drain n1", "6s drain n2")
    assert QuotableText(lines.happened).startswith(quote("summary.move-led", move=at("drain n2", 6)))


# ── beside the best known run

TWICE = """
capgame: 1
id: twice
title: Twice
act: 9
cluster:
  regions: {a: {nodes: n1 n2, clients: 10/s}, b: {nodes: n3, clients: 5/s}}
  rtt: {inside: 2ms, a~b: 10ms}
strategies: {pb: {is: primary-backup, primary: n1, replication: async}}
workload: {kind: register, keys: 10, reads: 50%%}
deadline: 250ms
duration: 24s
seed: OWL
faults: [{at: 1s, for: 6s, cut: "c:a -/- [n1 n2 n3]", page: 1s}, %s]
moves: {budget: 6, allow: [route, promote]}
score: {uptime: %d%%, stars: [%s]}
plays: [{name: reference, moves: [%s], expect: [outcome is won]}]
"""
ASTRAY = load_text(TWICE % ("{at: 12s, cut: c:b -/- n3, page: 1s}", 50, "700, 820", "13s route b n1"))
HEIRS = load_text(TWICE % ("{at: 12s, crash: [n1, n2], page: 1s}", 65, "700, 800", "13s promote n3, 13s route a n3"))


def test_win_is_advised_on_its_gap_to_the_best_run_not_on_unavoidable_losses():
    """Group a is cut off for longer, and nothing helps it."""
    lines = summary_of(ASTRAY)
    assert quote("comparison.gap-unserved", groups="B") in QuotableText(lines.advice)
    assert quote("verdict.better-uptime") not in QuotableText(lines.advice)
    assert quote("causes.most-unserved", group="A") not in QuotableText(lines.happened)
    assert lines.advice.endswith(tr("comparison.what-else", since="0:13", until="0:24"))


def test_loss_advice_questions_the_wrong_choice_without_giving_the_answer():
    lines = summary_of(HEIRS, "3s route b n3", "13s promote n2", "13s route a n2")
    assert quote("comparison.best-gets") in QuotableText(lines.advice)
    assert quote("comparison.gap-unserved") in QuotableText(lines.advice)
    assert lines.advice.endswith("?")
    assert "n3" not in lines.advice


@pytest.mark.slow
def test_a_harmless_move_is_not_questioned_along_with_a_harmful_one():
    level = load_text(TWICE % ("{at: 12s, cut: 'c:b -/- [n2 n3]', page: 1s}", 50, "700, 820", "13s route b n1"))
    lines = summary_of(level, "13s route a n2", "13s route b n1", "14s route b n2")
    assert lines.advice.endswith(tr("comparison.right-call", count=1, moves=at("route b n2", 14)))


def test_questioned_decision_is_the_last_from_which_the_best_run_closes_the_gap():
    """The first page was answered differently too, but that did no harm."""
    level = load_text(TWICE % ("{at: 12s, cut: 'c:b -/- [n2 n3]', page: 1s}", 50, "700, 820", "13s route b n1"))
    lines = summary_of(level, "3s route a n2", "13s route b n2")
    assert lines.advice.endswith(tr("comparison.right-call", count=1, moves=at("route b n2", 13)))


def test_choice_as_good_as_that_of_the_best_run_is_not_questioned():
    both = "{at: 12s, cut: c:b -/- n3, page: 1s}, {at: 12s, cut: c:a -/- n2, page: 10m}"
    level = load_text(TWICE % (both, 50, "700, 820", "13s route b n1, 13s route a n3"))
    assert QuotableText(summary_of(level, "13s route a n1").advice).endswith(quote("comparison.what-else"))


def test_routing_is_suggested_only_if_it_could_close_the_gap():
    run = run_level(HEIRS)
    assert not question_decision(HEIRS, find_gap(run, best_known_run(HEIRS, "OWL")), RerunBudget(1, 1)).routing_may_help
    run = run_level(ASTRAY)
    assert question_decision(ASTRAY, find_gap(run, best_known_run(ASTRAY, "OWL")), RerunBudget(1, 1)).routing_may_help
    of_b = next(impact for impact in ranked_impacts(run) if impact.kind == "b")
    assert QuotableText(advice_for_impact(run, of_b)) == quote("advice.others-answered", group="B")
    assert QuotableText(advice_for_impact(run, of_b, routing=False)) != quote("advice.others-answered", group="B")


def test_correct_but_early_move_is_questioned_on_its_timing():
    cut, moves = "{at: 12s, for: 9s, cut: c:b -/- n3, page: 1s}", "13s route b n1, 21s route b home"
    lines = summary_of(load_text(TWICE % (cut, 50, "700, 860", moves)), "13s route b n1", "14s route b home")
    assert lines.advice.endswith(tr("comparison.timing", moves=at("route b home", 14)))


def test_move_is_questioned_only_if_a_replay_shows_it_was_worse():
    level = load_text(TWICE % ("{at: 12s, cut: 'c:b -/- [n2 n3]', page: 1s}", 50, "700, 820", "13s route b n1"))
    gap, spent = find_gap(run_level(level, moves=("13s route b n2",)), best_known_run(level, "OWL")), RerunBudget(1, 1)
    assert QuotableText(question_decision(level, gap, spent).question) == quote("comparison.right-call")
    assert QuotableText(question_decision(level, gap, spent).question) == quote("comparison.what-else")


def test_questioning_a_decision_shares_the_rerun_budget_with_praise(monkeypatch):
    level = load_text(TWICE % ("{at: 12s, cut: 'c:b -/- [n2 n3]', page: 1s}", 50, "700, 820", "13s route b n1"))
    run = run_level(level, moves=("3s route a n2", "8s route a n3", "13s route b n2"))
    gain, runs, real = next_star_outlook(level, run, ranked_impacts(run)[0]), [], RunChoices.run
    monkeypatch.setattr(RunChoices, "run", lambda *args, **more: runs.append(1) or real(*args, **more))
    assert quote("comparison.right-call") in QuotableText(summarize_run(level, run, 3 * run.result.events, gain).advice)
    assert len(runs) == 3


def test_unsafe_promotion_points_back_to_the_missing_earlier_move():
    faults = "{at: 2s, for: 1ms, pause: n2, page: 1s}, {at: 7s, crash: n1, page: 1s}"
    text = LATE.replace("{at: 8s, crash: n1, disk: wipe}", faults).replace("16s", "24s").replace("20%", "50%")
    moves = ", ".join(("3s shed a 100", *TAKE_OVER))
    level = load_text(f"{text}plays: [{{name: reference, moves: [{moves}], expect: [outcome is won]}}]")
    assert summary_of(level).advice.endswith(tr("comparison.what-else", since="0:03", until="0:08"))


def test_gap_does_not_start_with_what_both_runs_lose():
    level = load_text(ASTRAY.source.replace("[route, promote]", "[route, shed]"))
    run = run_level(level, moves=["8s shed a 100", "12s shed a 0", "13s route b n1"])
    assert find_gap(run, best_known_run(level, "OWL")).seconds[0] == 8


@pytest.mark.slow
def test_fewer_breaches_of_a_contract_do_not_count_as_a_fix():
    level = find_level("the-long-night")
    play = next(play for play in level.plays if play.name == "everything to the machine next door")
    run = run_level(level, moves=play.moves, strategy=play.strategy, seed=play.seed, traced=False)
    asked = question_decision(
        level, find_gap(run, best_known_run(level, run.result.seed)), RerunBudget(10**6, 1)
    ).question
    assert asked
    assert "route eu n1" not in asked


def test_unaffordable_move_is_blamed_on_attention_not_on_earlier_timing():
    """The probe takes the attention that the best run's second route needs."""
    cut = "{at: 12s, cut: c:b -/- n3, page: 1s, unseen: 1m, say: Help.}"
    text = TWICE % (cut, 50, "700, 820", "4s route a n2, 13s route b n1")
    level = load_text(text.replace("budget: 6, allow: [", "budget: 2, refill: 1m, allow: [probe, "))
    run = run_level(level, moves=["2s route a n2", "12s probe n1"])
    gap = find_gap(run, best_known_run(level, "OWL"))
    assert question_decision(level, gap, RerunBudget(10**6, 1)).question == tr("comparison.no-attention", at="0:13")


def test_next_star_is_counted_in_the_budget_where_the_run_fell_behind():
    level = find_level("tomorrows-writes")
    play = next(play for play in level.plays if play.name == "back to the only true clock")
    run = run_level(level, moves=[*play.moves, "56s tune r 3"], traced=False)
    unserved = next(impact for impact in ranked_impacts(run) if not impact.is_wrong_answer)
    assert quote("summary.star-right") in QuotableText(next_star_outlook(level, run, unserved).text)


@pytest.mark.slow
def test_loss_is_explained_by_the_incident_that_lost_it_not_a_larger_later_one():
    moves = ["11600ms reconfigure n1 n2 n4", "11600ms route c n1", "33900ms route c n2"]
    level = find_level("chain-gang")
    run = run_level(level, strategy="craq", moves=moves, traced=False)
    assert 28 <= find_gap(run, best_known_run(level, level.seed)).seconds[0] < 35
    assert narrow_to_worst_interval(run, ranked_impacts(run)[0]).onset_us < 35_000_000


def test_late_second_move_of_a_page_is_questioned_on_its_timing():
    level = load_text(ASTRAY.source.replace("[13s route b n1]", "[13s route a n2, 13s route b n1]"))
    assert summary_of(level, "13s route a n2", "21s route b n1").advice.endswith(
        tr("comparison.timing", moves=at("route b n1", 21))
    )
