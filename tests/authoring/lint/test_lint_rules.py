"""Each deliberately broken copy of a valid level triggers exactly the expected lint rules."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from pathlib import Path

import pytest

from capgame.authoring.lint.linter import lint_level
from capgame.authoring.lint.outcome_cache import OutcomeCache
from capgame.authoring.lint.report import LintReport
from capgame.i18n import tr
from capgame.levels.loader import load_text
from capgame.runtime.pools.processes import ProcessPool
from tests.support.quotes import QuotableText, quote, verbatim
from tests.support.sampling import sample_cases

SOUND = (Path(__file__).parents[2] / "authoring" / "lint" / "small.yaml").read_text(encoding="utf-8")
REFERENCE = "moves: [page 1 + 2s route eu n1], expect: [stars is 3]"
ALLOW = "allow: [route]"
LESSON = "lesson: {without: [route]}"
SLO = "uptime: 72%"
STARS = "stars: [700, 800]"
CALLED = ", from: page"
SEED = "seed: KIWI"
LIE = "  - {name: the lie"

Change = tuple[str, str]
type Linted = Callable[..., LintReport]

# What is done to the level, and the rules that must speak; each in the order of the rules.
SABOTAGE: dict[str, tuple[list[Change], list[str]]] = {
    "the reference does not win": (
        [(REFERENCE, "moves: [20s route eu n1], expect: [outcome is lost]")],
        ["winnable"],
    ),
    "the reference knows before the page": (
        [("page 1 + 2s route", "4s route"), (CALLED, "")],
        ["winnable", "foresight"],
    ),
    "the reference may answer at the page": ([("page 1 + 2s route", "page 1 + 0s route")], []),
    "who knows what will come wins at once": ([(CALLED, "")], ["foresight"]),
    "there is no reference": ([("name: reference", "name: mine")], ["winnable"]),
    "eight seconds are too long": ([(SLO, "uptime: 74%")], ["in-time"]),
    "left alone it is won": (
        [("for: 18s", "for: 1s"), ("outcome is lost, truth is 100%", "truth is 100%")],
        ["left-alone", "lesson", "stars", "plays"],  # the lie tells none in one second
    ),
    "the lesson is not needed": (
        [
            (ALLOW, "allow: [route, freeze]"),
            (REFERENCE, "moves: [page 1 + 2s route eu n1, page 1 + 4s freeze n3], expect: [stars is 3]"),
            (LESSON, "lesson: {without: [freeze]}"),
        ],
        ["lesson", "tricks"],
    ),
    "the reference has no lesson": (
        [(ALLOW, "allow: [route, freeze]"), (LESSON, "lesson: {without: [freeze]}")],
        ["lesson", "tricks"],
    ),
    "one move wins as well": (
        [
            (ALLOW, "allow: [route, freeze, thaw]"),
            (REFERENCE, "moves: [7s route eu n1, 8s freeze n1, 8600ms thaw n1], expect: [stars >= 1]"),
            (LESSON, "lesson: {without: [thaw]}"),
        ],
        ["tricks"],
    ),
    "only some seeds are kind": ([(SEED, "seed: A5"), (STARS, "stars: [700, 890]")], ["robust"]),
    "a mistake gets three stars": (
        [(LIE, "  - {name: tempting, strategy: raft, moves: [7s route eu n2]}\n" + LIE)],
        ["stars"],
    ),
    "a hint names what nobody can type": (
        [(LESSON, LESSON + "\nhints: [Try `route eu n1`., Or `route north n1`., Never `unplug n1`.]")],
        ["hints"],
    ),
    "a claim is false": ([("counts.stale-read >= 5", "counts.stale-read >= 5000")], ["plays"]),
    "a claim about an instant is false": ([("[stars is 3]", '[stars is 3, "12s leader is n3"]')], ["plays"]),
}


@pytest.fixture(scope="module")
def report(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Linted]:
    """Lint the level with changes. Runs that a change doesn't affect are cached."""
    remembered = OutcomeCache(tmp_path_factory.mktemp("runs"))

    def changed(*changes: Change) -> LintReport:
        text = SOUND
        for was, now in changes:
            assert was in text, was
            text = text.replace(was, now, 1)
        return lint_level(load_text(text, "sabotaged.yaml"), pool, remembered)

    with ProcessPool(1) as pool:
        yield changed


@pytest.mark.slow
def test_tricks_rule_is_silent_if_idling_also_wins(monkeypatch: pytest.MonkeyPatch, report: Linted) -> None:
    monkeypatch.setattr("capgame.authoring.lint.variations.OTHER_NIGHTS", 1)
    found = report(*SABOTAGE["left alone it is won"][0], (ALLOW, "allow: [route, freeze]"))
    rules = {finding.rule for finding in found.findings}
    assert "left-alone" in rules
    assert "tricks" not in rules


@pytest.mark.slow
def test_unmodified_level_passes_every_lint_rule(report: Linted) -> None:
    found = report()
    assert found.clean
    assert len(found.rules) == 17


@pytest.mark.slow
@pytest.mark.parametrize("name", sample_cases(SABOTAGE, 7))
def test_broken_level_triggers_exactly_the_expected_rules(
    name: str, monkeypatch: pytest.MonkeyPatch, report: Linted
) -> None:
    """One other seed is enough, except for the `robust` rule."""
    changes, rules = SABOTAGE[name]
    if "robust" not in rules:
        monkeypatch.setattr("capgame.authoring.lint.variations.OTHER_NIGHTS", 1)
        monkeypatch.setattr("capgame.authoring.lint.rules.GOOD_NIGHTS_MIN", 1)
    spoken = [finding.rule for finding in report(*changes).findings if not finding.is_note]
    assert list(dict.fromkeys(spoken)) == rules


@pytest.mark.slow
def test_finding_has_its_trial_outcome_and_rerun_command(report: Linted) -> None:
    changes, _ = SABOTAGE["eight seconds are too long"]
    (finding,) = [finding for finding in report(*changes).findings if not finding.is_note]
    assert finding.tried == tr("linter.answering-late", play=tr("linter.the-reference"), late="8s")
    assert finding.happened == quote("linter.lost", reasons=tr("cli.head-uptime") + " 7" + verbatim("…"))
    assert QuotableText(finding.happened).endswith(
        quote("linter.of-promised", value="72.88%", slo="74%")
        + " — "
        + quote(
            "linter.or-else",
            first=quote("linter.passes-with", keys="uptime: 72%"),
            second=quote("linter.in-time-advice"),
        )
    )
    assert finding.rerun_command == 'capgame run sabotaged.yaml --move "13s route eu n1"'
    assert finding.where.startswith("sabotaged.yaml:")


@pytest.mark.slow
def test_foresight_lesson_allows_a_winning_move_at_the_start(report: Linted) -> None:
    """Otherwise there is one finding per offer, which names the best such move."""
    early = [finding for finding in report((CALLED, "")).findings if not finding.is_note]
    assert [finding.tried for finding in early] == [
        tr("linter.foresight", name=offer, moves="0s route eu n1") for offer in ("raft", "pb-async")
    ]
    assert all(quote("linter.foresight-advice") in QuotableText(finding.happened) for finding in early)
    reworded = LESSON.replace("}", ", foresight: Who plans for the cut has no night shift.}")
    assert report((CALLED, ""), (LESSON, reworded)).clean


@pytest.mark.slow
def test_level_without_a_tempting_losing_play_gets_a_note(report: Linted) -> None:
    assert report().findings == ()
    honest = ("outcome is lost, counts.stale-read", "counts.stale-read")
    assert [(finding.rule, finding.is_note) for finding in report(honest).findings] == [("tempting", True)]


@pytest.mark.slow
def test_level_without_a_lesson_may_be_won_by_idling(report: Linted) -> None:
    """The lint adds a note about the missing lesson."""
    changes, _ = SABOTAGE["left alone it is won"]
    found = report(*changes, (f"{LESSON}\n", ""))
    assert {(finding.rule, finding.is_note) for finding in found.findings} == {
        ("lesson", True),
        ("stars", False),
        ("plays", False),
    }
