"""What the game says is true, and the oracle notices when it is not."""

from __future__ import annotations

from dataclasses import dataclass, replace
from pathlib import Path
from random import Random

import pytest

from capgame.analyses import measuring
from capgame.analyses.account import attribution, harms, investigation
from capgame.analyses.account.investigation import account_of
from capgame.analyses.account.items import Basis
from capgame.game.headless import RunChoices, run_level
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.levels.loader import load_text
from capgame.sim.moves.parser import parse_immediate_move
from capgame.strategies import STRATEGIES, mechanisms
from capgame.strategies.cap import CapLabel
from capgame.strategies.mechanisms import NO_OVERLAP, Mechanism
from capgame.views.case.sides import ClusterLayout
from capgame.views.claims import Claim, Culprit, CutOff, Failure, Healthy, Leader, NodeDown, RequestsFailing
from capgame.views.playback.cases.narration import CaseNarrator
from capgame.views.preview import risks
from capgame.views.shift import headline
from capgame.views.shift.builder import build_shift_view
from capgame.views.shift.view import Headline
from tests.oracle import debriefs, facts, previews, screens
from tests.oracle.cases import check_cases
from tests.oracle.mechanisms import CASES
from tests.oracle.report import Report
from tests.oracle.runs import check_generated, check_level, check_run, check_runs
from tests.oracle.scenarios import STYLES, levels, scenario
from tests.oracle.truth import Truth
from tests.support.sampling import sample_cases, soak_except, soak_size

S = 1_000_000
FIRST_ROUND = [*(level.id for level in levels()), "week"]
ROUND = len(FIRST_ROUND)
# Every workload, a level with products, one with a monitor, and the levels that are quickest to play.
VARIED_RUNS = (
    "chain-gang", "your-monitor-is-lying", "one-bad-port", "stand-in", "the-undead-leader", "sold-out", "just-looking",
    "overbooked", "two-out-of-three", "keep-the-receipt", "two-box-offices", "opening-night", "the-like-button",
    "nothing-is-broken", "not-for-the-boss", "one-cart-two-phones", "scan-now-ask-later", "anybody-home", "payday",
    "go-on-without-me", "serializable-they-said", "still-in-charge", "gone-after-a-reboot", "week",
)  # fmt: skip
# Generated: two that are near chance, a harmless wipe, a one-way cut, and retries during a cut.
BORDERLINE_LEVELS = (50, 208, 350, 21, 72)
ONE_CULPRIT = """
capgame: 1
id: one-culprit
cluster: {regions: {a: {nodes: n1 n2, clients: 3/s}, b: {nodes: n3, clients: 7/s}}}
strategies: {raft: {leader: n1}}
workload: {kind: register}
duration: 12s
faults: [{at: 2s, for: 4s, link: n1 <-> n2, delay: 1ms}, {at: 3s, for: 4s, cut: a | b}]
moves: {allow: [route]}
score: {uptime: 90%}
"""


def assert_all_true(report):
    assert report.checked
    assert not report.findings, report.summary()


def watch_first_cut():
    """Watch until a few seconds after n3 and its customers in eu were cut off."""
    report = Report()
    check_level(replace(find_level("first-cut"), duration_us=20 * S), RunChoices(), Random(0), report)
    return report


def false_kinds(report):
    return {finding.kind for finding in report.findings}


@pytest.mark.slow
def test_an_outage_is_described_truthfully():
    report = watch_first_cut()
    assert_all_true(report)
    assert {"Healthy", "RequestsFailing", "Culprit"} <= report.checked.keys()


@pytest.mark.slow
@pytest.mark.parametrize("name", soak_except(FIRST_ROUND, *VARIED_RUNS))
def test_one_run_of_each_level_and_a_week_make_no_false_claim(name):
    report = Report()
    check_run(FIRST_ROUND.index(name), report)
    assert_all_true(report)


@pytest.mark.soak
@pytest.mark.parametrize("first", range(0, 1000, 50))
def test_a_thousand_runs_make_no_false_claim(first):
    assert_all_true(check_runs(range(first, first + soak_size(50, 3))))


def test_four_rounds_play_every_level_and_a_week_in_every_style():
    played = {(level and level.id, style) for level, style, _ in map(scenario, range(4 * ROUND))}
    assert played == {(name, style) for name in (None, *(level.id for level in levels())) for style in STYLES}


def test_every_type_of_claim_has_a_check():
    declared = {kind.__name__ for kind in Claim.__subclasses__() if kind.__module__.startswith("capgame.")}
    assert declared == {kind.__name__ for kind in (*facts.CHECKS, *debriefs.CHECKS)}


@dataclass(frozen=True)
class Weather(Claim):
    at: int


def always_well(state):
    return Headline("ALL GOOD", "calm", "All is well.", claims=(Healthy("", state.since, state.now),))


def forgets_timeouts(state):
    traffic = state.traffic[-1]
    count = traffic.misses.counts.get(Failure.LATE, 0)
    claim = RequestsFailing("", (traffic.group,), state.since, state.now, tuple(Failure), count, traffic.requests)
    return Headline("EU", "trouble", f"{count} requests failed.", claims=(claim,))


def takes_a_cut_for_a_crash(state):
    return Headline("N3", "trouble", "n3 is down.", claims=(NodeDown("n3", state.now),)) if state.faults else None


def blames_the_cut_for_the_wrong_group(state):
    claim = Culprit("", "us", ("n1", "n3"), CutOff(("n1",), ("n3",), state.now))
    return Headline("US", "trouble", "n1 can't reach n3.", claims=(claim,)) if state.faults else None


def names_the_wrong_leader(state):
    return Headline("N2", "trouble", "n2 leads.", claims=(Leader("", "n2", state.now),))


def is_calm_about_the_past(state):
    return Headline("ALL GOOD", "calm", "All is well.", claims=(Healthy("", 0, min(state.now, 5 * S)),))


def claims_nothing(_state):
    return Headline("TROUBLE", "trouble", "Half of all requests fail.")


def says_more_than_it_claims(state):
    return Headline("N1", "trouble", "n1 leads, and n2 is down.", claims=(Leader("", "n1", state.now),))


def misquotes_its_claim(state):
    claim = Healthy("", state.since, state.now)
    return None if state.faults else Headline("US", "trouble", "37 requests failed.", claims=(claim,))


def makes_an_unknown_claim(state):
    return Headline("RAIN", "trouble", "It is raining.", claims=(Weather(state.now),))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("rule", "kind"),
    [
        (always_well, "Healthy"),
        (forgets_timeouts, "RequestsFailing"),
        (takes_a_cut_for_a_crash, "NodeDown"),
        (blames_the_cut_for_the_wrong_group, "Culprit"),
        (names_the_wrong_leader, "Leader"),
        (is_calm_about_the_past, "called well"),
        (claims_nothing, "headline without a claim"),
        (says_more_than_it_claims, "headline without a claim"),
        (misquotes_its_claim, "count without a claim"),
        (makes_an_unknown_claim, "Weather"),
    ],
)
def test_a_false_headline_rule_is_caught(monkeypatch, rule, kind):
    monkeypatch.setattr(headline, "RULES", (rule, *headline.RULES))
    assert kind in false_kinds(watch_first_cut())


@pytest.mark.slow
def test_skipping_time_during_an_outage_is_caught(monkeypatch):
    monkeypatch.setattr(screens, "is_quiet", lambda _: True)
    assert false_kinds(watch_first_cut()) == {"called quiet"}


def check_promotion_during_a_cut():
    session = run_level(find_level("two-rooms"), until_us=22 * S, traced=False).session
    truth, report = Truth(session), Report()
    truth.record()
    previews.check_preview(truth, build_shift_view(session), parse_immediate_move("promote n2"), report)
    return report


@pytest.mark.slow
def test_a_loss_without_a_warning_is_caught(monkeypatch):
    monkeypatch.delitem(risks.RISKS, "promote")
    assert "unwarned loss" in false_kinds(check_promotion_during_a_cut())


@pytest.mark.slow
@pytest.mark.parametrize("number", [*sample_cases(range(12), 4), *BORDERLINE_LEVELS])
def test_a_generated_level_has_no_false_cause_mechanism_advice_or_label(number):
    report = Report()
    check_generated(number, report)
    assert_all_true(report)


# In level 17, the named fault alone gives one stale read for an item of two, 0.4 s before the oracle's window.
# In level 98, the cure for R + W <= N gives a counter more stale reads, so it cannot confirm that mechanism.
UNCONFIRMED = {0: ["17"], 50: ["98"]}


@pytest.mark.soak
@pytest.mark.parametrize("first", range(0, 300, 50))
def test_three_hundred_generated_levels_have_no_new_finding(first):
    report = Report()
    numbers = range(first, first + soak_size(50, 3))
    for number in numbers:
        check_generated(number, report)
    expected = [number for number in UNCONFIRMED.get(first, []) if int(number) in numbers]
    assert [finding.where.split()[2] for finding in report.findings] == expected, report.summary()


def test_every_mechanism_has_a_check():
    assert {each.name for each in vars(mechanisms).values() if isinstance(each, Mechanism)} == set(CASES)


def check_case(name, check=debriefs.check_debrief):
    level = load_text((Path(__file__).parents[1] / "views" / "explanations" / f"{name}.yaml").read_text("utf-8"))
    report = Report()
    check(level, run_level(level, traced=False), report)
    return false_kinds(report)


def check_account_of(text, *moves):
    level = load_text(text)
    run = run_level(level, moves=moves, traced=False)
    report = Report()
    debriefs.check_account(account_of(run), debriefs.Night(level, run), report)
    return false_kinds(report)


def test_a_true_account_passes():
    assert not check_account_of(ONE_CULPRIT, "1s route a n2")


def test_failed_requests_that_no_item_lists_are_caught(monkeypatch):
    failed_requests = harms._failed_requests
    monkeypatch.setattr(harms, "_failed_requests", lambda *given: list(failed_requests(*given))[1:])
    assert check_account_of(ONE_CULPRIT) == {"sums"}


@pytest.mark.sampled
@pytest.mark.parametrize(
    ("basis", "alternatives"),
    [
        pytest.param(Basis.NEEDED, [[1]], id="a harmless fault"),
        pytest.param(Basis.NEEDED, [[1, 2]], id="one fault too many"),
        pytest.param(Basis.NEEDED, [[0, 2]], id="a harmless move"),
        pytest.param(Basis.ENOUGH, [[1], [2]], id="either fault"),
        pytest.param(Basis.STRATEGY, [], id="the strategy"),
    ],
)
def test_a_false_cause_is_caught(monkeypatch, basis, alternatives):
    def blame(groups, suspects, *_):
        causes = tuple(tuple(suspects[index] for index in indices) for indices in alternatives)
        return [attribution.Finding(group, basis, causes) for group in groups]

    monkeypatch.setattr(investigation, "attribute", blame)
    assert check_account_of(ONE_CULPRIT, "1s route a n2") == {f"cause: {basis.name.lower()}"}


def test_a_clean_up_that_would_not_have_helped_is_caught(monkeypatch):
    def blame(groups, _suspects, omissions, *_):
        return [attribution.Finding(group, Basis.NEEDED, ((omissions[0],),)) for group in groups]

    monkeypatch.setattr(investigation, "attribute", blame)
    assert check_account_of(ONE_CULPRIT, "1s route a n2") == {"cause: needed"}


@pytest.mark.slow
def test_blaming_quorum_sizes_for_stand_ins_is_caught(monkeypatch):
    confused = replace(NO_OVERLAP, state=mechanisms.RareState.STAND_IN_COUNTED)
    monkeypatch.setattr(STRATEGIES["quorum"], "mechanisms", (confused,))
    assert check_case("sloppy") == {"MechanismAtWork"}


def test_a_cp_label_on_a_stale_read_is_caught(monkeypatch):
    monkeypatch.setattr(debriefs, "run_label", lambda *_: CapLabel.CP)
    assert check_case("sloppy", debriefs.check_labels) == {"label cp"}


@pytest.mark.slow
def test_advice_with_a_score_that_its_play_does_not_get_is_caught(monkeypatch):
    play_point = measuring.play_point

    def with_best_score(run, product):
        result = replace(run.result, score=999, stars=3)
        return play_point(replace(run, result=result), product)

    monkeypatch.setattr(measuring, "play_point", with_best_score)
    assert "RivalScore" in check_case("sloppy")


@pytest.mark.slow
def test_a_case_that_calls_a_slow_link_cut_is_caught(monkeypatch):
    assert not check_case("slow", check_cases)
    monkeypatch.setattr(CaseNarrator, "_describe_fault", lambda *_: tr("case.cut", sides="n1 and n3"))
    assert check_case("slow", check_cases) == {"case: faults"}


@pytest.mark.slow
def test_a_case_that_takes_a_neighbour_for_an_isolated_node_is_caught(monkeypatch):
    assert not check_case("through", check_cases)
    side_of = ClusterLayout.side_of

    def with_n2_as_n1(layout, node, sides):
        return side_of(layout, node, sides) or side_of(layout, node.replace("n2", "n1"), sides)

    monkeypatch.setattr(ClusterLayout, "side_of", with_n2_as_n1)
    assert check_case("through", check_cases) == {"case: messages"}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "choices"),
    [
        ("man-overboard", RunChoices("quorum", "NIJI5")),
        ("man-overboard", RunChoices("crdt", "NIJI5")),
        ("keep-the-receipt", RunChoices("semi-sync", "MIRE2", (), ("7.5s promote n2",))),
    ],
)
def test_a_case_after_a_crash_has_the_right_time_and_totals(name, choices):
    level, report = find_level(name), Report()
    check_cases(level, choices.run(level), report)
    assert_all_true(report)
