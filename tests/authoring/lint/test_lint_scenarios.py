"""The lint of levels whose night can go several ways: with causes, with alternatives, and drills."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path

import pytest

from capgame.analyses.reruns.outcome import TrialOutcome
from capgame.analyses.reruns.trials import make_trial
from capgame.authoring.lint.findings import LintFinding
from capgame.authoring.lint.linter import lint_level
from capgame.authoring.lint.outcome_cache import OutcomeCache
from capgame.authoring.lint.promises import advise_easier
from capgame.authoring.lint.report import LintReport
from capgame.authoring.lint.rules import LINT_RULES, delayed_reference_trials
from capgame.authoring.lint.scenarios import looks_like_own_night, trial_per_scenario
from capgame.authoring.lint.variations import play_per_cause, reference_play, trial_without_lesson
from capgame.game.headless import run_level
from capgame.game.scenarios import drill_result
from capgame.i18n import tr
from capgame.levels.level import Level
from capgame.levels.loader import load_text
from capgame.levels.nights import cause_for_seed
from capgame.runtime.pools.base import InlinePool
from tests.support.results import make_result

# A majority survives the loss of any region only with 1-1-1. The starting layout loses it with the east.
LAYOUT = """\
capgame: 1
id: layout
cluster:
  regions:
    east: {nodes: n1 n2, clients: 2/s}
    west: {nodes: n3, clients: 2/s}
    eu: {clients: 2/s}
plan: {place: on}
strategies: {majority: {}}
workload: {kind: register, retry: 2}
deadline: 800ms
duration: 12s
seed: KIWI
faults:
  - {at: 1s, for: 11s, crash: east or west or eu}
forecast: [{faults: range}]
score: {uptime: 50%, stars: [600, 800]}
lesson: {without: plan}
plays:
  - {name: reference, knobs: {place: 1-1-1}}
  - {name: tempting, expect: [outcome is lost]}
"""
TWO_MOVES = (Path(__file__).parent / "two-moves.yaml").read_text(encoding="utf-8")
HIDDEN_CAUSES = TWO_MOVES.partition("  - {name: tempting")[0].replace("drill: on\n", "")
DRILL = ("lesson:", "drill: on\nlesson:")
FIXED_TIMES = (("2s..4s", "3s"), ("5s..6s", "5s"))

type Change = tuple[str, str]
type Lint = Callable[..., LintReport]


def changed(text: str, *changes: Change) -> Level:
    for old, new in changes:
        assert old in text, old
        text = text.replace(old, new, 1)
    return load_text(text, "level.yaml")


def with_stars(stars: int) -> TrialOutcome:
    return TrialOutcome(make_result(stars=stars, outcome="won" if stars else "lost"))


def of_rule(report: LintReport, rule: str) -> list[LintFinding]:
    return [finding for finding in report.findings if finding.rule == rule]


@pytest.fixture
def lint(tmp_path_factory: pytest.TempPathFactory, monkeypatch: pytest.MonkeyPatch) -> Lint:
    """Lint a changed level on two other seeds. The tests share their runs."""
    monkeypatch.setattr("capgame.authoring.lint.variations.OTHER_NIGHTS", 2)
    monkeypatch.setattr("capgame.authoring.lint.rules.GOOD_NIGHTS_MIN", 2)
    cache = OutcomeCache(tmp_path_factory.getbasetemp() / "scenario-runs")
    return lambda text, *changes: lint_level(changed(text, *changes), InlinePool(), cache)


def test_each_cause_is_played_on_the_levels_own_seed_with_its_own_moves() -> None:
    level = changed(HIDDEN_CAUSES, *FIXED_TIMES)
    plays = play_per_cause(level, reference_play(level))
    assert [(name, play.scenario, play.moves) for name, play in plays.items()] == [
        ("calm", "", ()),
        ("dead", "dead", ("6s promote n2",)),
        ("late", "late", ("8s promote n3",)),
    ]
    assert {play.seed for play in plays.values()} == {level.seed}


def test_slow_player_of_a_drill_answers_the_pages_of_each_scenario() -> None:
    trials = delayed_reference_trials(changed(TWO_MOVES, *FIXED_TIMES))
    assert [(trial.cause, trial.moves) for trial in trials] == [
        ("dead", ("13s promote n2",)),
        ("late", ("15s promote n3",)),
    ]


def test_runbook_without_the_lesson_keeps_the_conditions_of_its_other_moves() -> None:
    level = changed(TWO_MOVES, ("if late]", "if late, page 1 + 0s freeze n4 if dead or late]"))
    assert trial_without_lesson(level, reference_play(level)).moves == ("page 1 + 0s freeze n4 if dead or late",)


@pytest.mark.parametrize(("precision", "possible"), [("range", 3), ("exact", 1)])
def test_exact_forecast_rules_out_the_other_alternatives(precision: str, possible: int) -> None:
    level = changed(LAYOUT, ("faults: range", f"faults: {precision}"))
    trials = trial_per_scenario(level, make_trial(level)).values()
    assert sum(looks_like_own_night(level, trial) for trial in trials) == possible


@pytest.mark.parametrize(("forced", "second", "is_reported"), [(2, 3, False), (2, 2, True), (0, 3, True)])
def test_lost_star_in_another_scenario_counts_only_if_it_happens_again(
    forced: int, second: int, is_reported: bool
) -> None:
    """A loss always counts."""
    level = changed(HIDDEN_CAUSES)
    winnable = next(rule for rule in LINT_RULES if rule.name == "winnable")
    outcomes = {trial: with_stars(forced if trial.cause == "dead" else 3) for trial in winnable.trials(level, {})}
    for trial in winnable.trials(level, outcomes):
        if trial not in outcomes:
            assert (cause_for_seed(level, trial.seed).name, trial.cause) == ("dead", "")
            outcomes[trial] = with_stars(second)
    assert bool([*winnable.judge(level, outcomes)]) == is_reported


@pytest.mark.parametrize(("second", "is_reported"), [(1, False), (0, True)])
def test_slow_loss_in_another_scenario_counts_only_if_it_happens_again(second: int, is_reported: bool) -> None:
    level = changed(HIDDEN_CAUSES)
    in_time = next(rule for rule in LINT_RULES if rule.name == "in-time")
    outcomes = {trial: with_stars(0 if trial.cause == "late" else 3) for trial in delayed_reference_trials(level)}
    outcomes[make_trial(level)] = with_stars(3)  # the reference, which makes no move on the level's own night
    outcomes = dict.fromkeys(in_time.trials(level, outcomes), with_stars(second)) | outcomes
    assert bool([*in_time.judge(level, outcomes)]) == is_reported


def test_advised_promises_fit_every_scenario_of_a_drill_and_not_only_the_worst() -> None:
    failing = make_result(score=300, uptime={"value": 0.405}, truth={"value": 0.99})
    wrong = make_result(score=450, uptime={"value": 0.9}, truth={"value": 0.755})
    drill = TrialOutcome(drill_result([failing, wrong], ()))
    assert "uptime: 40%, correctness: 75%" in advise_easier(changed(TWO_MOVES), [], [drill])


def test_no_promise_below_40_percent_is_advised() -> None:
    failing = TrialOutcome(make_result(score=300, uptime={"value": 0.4}))
    assert advise_easier(changed(TWO_MOVES), [], [failing]) == ""


@pytest.mark.slow
def test_layout_that_wins_by_luck_gets_a_note_that_suggests_a_drill(lint: Lint) -> None:
    (note,) = lint(LAYOUT).findings
    assert (note.rule, note.is_note) == ("lesson", True)
    assert tr("lint.wins-in-some", won="west and eu", lost="east") in note.happened
    assert "`drill: on`" in note.happened
    assert "--cause west" in note.rerun_command


@pytest.mark.slow
def test_lucky_win_on_the_levels_own_night_is_a_finding_that_suggests_a_drill(lint: Lint) -> None:
    report = lint(LAYOUT, ("east or west or eu", "west or east or eu"))
    for rule in ("left-alone", "lesson"):
        (finding,) = of_rule(report, rule)
        assert not finding.is_note
        assert "`drill: on`" in finding.happened


@pytest.mark.slow
def test_cause_under_which_the_reference_does_without_the_lesson_gets_no_note(lint: Lint) -> None:
    """The level's own night is such a cause, and needs no move at all."""
    assert of_rule(lint(HIDDEN_CAUSES), "lesson") == []


@pytest.mark.slow
def test_reference_must_survive_every_alternative(lint: Lint) -> None:
    (finding,) = of_rule(lint(LAYOUT, ("place: 1-1-1", "place: 0-2-1")), "winnable")
    assert finding.tried == tr("linter.the-reference-play") + " (west)"
    assert "--cause west" in finding.rerun_command


@pytest.mark.slow
@pytest.mark.parametrize(("text", "changes"), [(LAYOUT, [DRILL]), (TWO_MOVES, [])], ids=["design", "moves"])
def test_sound_drill_has_no_findings(lint: Lint, text: str, changes: list[Change]) -> None:
    report = lint(text, *changes)
    assert report.findings == ()
    assert report.skipped["causes"] == report.skipped["blind"] == tr("lint.skip-drill")


@pytest.mark.slow
def test_finding_in_a_drill_names_and_repeats_the_worst_scenario(lint: Lint) -> None:
    report = lint(TWO_MOVES, *FIXED_TIMES, ("promote n3 if late", "promote n2 if late"))  # n2 is dead by then
    (finding,) = of_rule(report, "winnable")
    assert tr("lint.in-worst-scenario", ending="", scenario="late") in finding.happened
    assert finding.rerun_command == 'capgame run level.yaml --cause late --move "8s promote n2"'


@pytest.mark.slow
def test_slow_loss_in_a_drill_names_its_scenario(lint: Lint) -> None:
    (finding,) = of_rule(lint(TWO_MOVES, ("crash: n1, if: late", "crash: n1, page: 5s, if: late")), "in-time")
    assert "(late)" in finding.tried
    assert "--cause late" in finding.rerun_command


@pytest.mark.slow
def test_drill_that_fails_on_other_seeds_names_the_seed_and_the_scenario(lint: Lint) -> None:
    level = changed(LAYOUT, DRILL)
    scores = {
        (seed, cause): run_level(level, knobs={"place": "1-1-1"}, seed=seed, cause=cause).result.score
        for seed in ("A0", "A1")
        for cause in ("east", "west", "eu")
    }
    seed, cause = min(scores, key=scores.__getitem__)
    (finding,) = of_rule(lint(LAYOUT, DRILL, ("800]", f"{scores[seed, cause] + 1}]")), "robust")
    assert f"seed {seed}" in finding.tried
    assert tr("lint.in-worst-scenario", ending="", scenario=cause) in finding.happened
    assert f"--seed {seed} --cause {cause}" in finding.rerun_command


@pytest.mark.slow
def test_trick_in_a_drill_is_made_only_where_it_is_needed(lint: Lint) -> None:
    one_page = ("  - {at: 1s, crash: n2, if: late}", "  - {at: 1s, crash: n2, page: never, if: late}")
    report = lint(TWO_MOVES, ("without: [promote]", "without: [freeze]"), one_page, ("page 2 +", "page 1 +"))
    assert [finding.tried for finding in of_rule(report, "tricks")] == [
        f"primary-backup: page 1 + 0s promote {node} if dead or late" for node in ("n3", "n4")
    ]


@pytest.mark.slow
@pytest.mark.parametrize(("move", "reported"), [("1s freeze n4", True), ("20s freeze n2", False)])
def test_move_in_a_drill_is_too_early_only_if_every_scenario_refuses_it(lint: Lint, move: str, reported: bool) -> None:
    findings = of_rule(lint(TWO_MOVES, ("if late]", f"if late, {move}]")), "winnable")
    assert (tr("linter.reference-move", line=move) in [finding.tried for finding in findings]) == reported


@pytest.mark.slow
@pytest.mark.parametrize(("duration", "notes"), [("37s", []), ("38s", [" (late)"])])
def test_quiet_end_of_a_drill_is_that_of_its_busiest_scenario(lint: Lint, duration: str, notes: list[str]) -> None:
    text = TWO_MOVES.partition("lesson:")[0] + "plays: [{name: reference}]"
    report = lint(text, *FIXED_TIMES, ("duration: 30s", f"duration: {duration}"))  # the last page is at 7 s
    assert [finding.tried for finding in of_rule(report, "quiet-end")] == [tr("lint.the-end") + note for note in notes]


@pytest.mark.slow
@pytest.mark.parametrize("changes", [[], [DRILL]], ids=["hidden", "drill"])
def test_offer_that_is_said_to_lose_is_judged_by_its_worst_case(lint: Lint, changes: list[Change]) -> None:
    """The best play wins the level's own night, as do several placements. Only 1-1-1 wins every night."""
    offers = ("{majority: {}}", "{majority: {}, other: {is: majority}}")
    best = ("{name: tempting, expect: [outcome is lost]}", "{name: best other, strategy: other, knobs: {place: 0-2-1}}")
    report = lint(LAYOUT, *changes, offers, best, ("{without: plan}", "{choice: on}"))
    (finding,) = of_rule(report, "choice")
    assert finding.better_run.knobs["place"] == "east:1 west:1 eu:1"
