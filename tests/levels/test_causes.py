"""A seed picks one of a level's causes, which decides the faults, pages and client rates."""

from __future__ import annotations

from collections import Counter
from pathlib import Path

import pytest

from capgame.authoring.lint.linter import lint_level
from capgame.authoring.lint.outcome_cache import OutcomeCache
from capgame.errors import BadInput
from capgame.game.headless import run_level
from capgame.i18n import tr
from capgame.levels.loader import load_file, load_text
from capgame.levels.nights import NIGHT_SEEDS, draw_night, resolve_play, seeds_with_cause
from capgame.levels.paging import page_calls
from capgame.levels.scenarios import force_cause
from capgame.playground.fault_list import reduce_to_one_cause
from capgame.runtime.pools.base import InlinePool
from capgame.views.briefing.contract import contract_view
from tests.support.quotes import is_not, quote

LEVEL = load_file(Path(__file__).parent / "two-causes.yaml")
CUT = next(seeds_with_cause(LEVEL, "cut"))
REFERENCE = LEVEL.plays[-1]


def changed(old, new):
    assert old in LEVEL.source
    return load_text(LEVEL.source.replace(old, new))


def test_default_seed_has_the_first_cause_and_other_seeds_are_evenly_split():
    assert (LEVEL.cause, [fault.word for fault in LEVEL.faults], LEVEL.pages) == ("dead", ["crash"], ())
    drawn = Counter(draw_night(LEVEL, seed).cause for seed in NIGHT_SEEDS)
    assert min(drawn["dead"], drawn["cut"]) > len(NIGHT_SEEDS) * 0.4


def test_cause_selects_its_own_faults_pages_and_client_rates():
    other = draw_night(LEVEL, CUT)
    assert [fault.word for fault in other.faults] == ["cut"]
    assert [page.say for page in other.pages] == ["The cable is back."]
    assert [region.clients[0].milli for region in other.cluster.regions] == [4_000, 1_000]


def test_redrawing_with_the_default_seed_restores_the_level():
    assert draw_night(draw_night(LEVEL, CUT)) == LEVEL


def test_the_first_page_rings_at_the_same_second_whatever_the_cause():
    for seed in NIGHT_SEEDS[:5]:
        dead, cut = (page_calls(draw_night(force_cause(LEVEL, cause), seed))[0] for cause in ("dead", "cut"))
        assert dead == cut


def test_play_uses_the_moves_for_the_cause_of_its_seed():
    assert REFERENCE.moves == ("page 1 + 2s promote n2", "page 1 + 2s route north n2")
    assert resolve_play(LEVEL, REFERENCE, CUT).moves == ("page 2 + 2s route south n1",)
    assert LEVEL.plays[1].seed == CUT


def test_hash_covers_the_rules_of_a_cause_but_not_its_prose():
    assert changed("n1 was dead.", "Dead.").hash == LEVEL.hash
    assert changed("south: 1/s", "south: 2/s").hash != LEVEL.hash
    assert changed("for: 20s, cut", "for: 19s, cut").hash != LEVEL.hash


@pytest.mark.parametrize(
    ("old", "new", "expected"),
    [
        ("if: dead,", "if: deaf,", ("faults[0].if: " + is_not("deaf", "loader.a-cause") + "…dead").pattern),
        ("back., if: cut", "back., if: cut or gone", ("pages[0].if: " + is_not("gone", "loader.a-cause")).pattern),
        ("n1 if cut", "n1 if cat", ("plays[2].moves[2]: " + is_not("cat", "loader.a-cause")).pattern),
        ("n1 if cut", "n1", r"plays\[2\].moves\[2\]"),  # page 2 does not ring where n1 is dead
        ("page 2 + 2s", "page 3 + 2s", r"plays\[2\].moves\[2\]"),
        ("cause: cut,", "cause: cut, seed: ELK,", quote("cli.with", other="`seed`").pattern),
        ("{south: 1/s}", "{west: 1/s}", is_not("west", "loader.a-region-with-customers").pattern),
        ("  dead: {was: n1 was dead.}\n", "", quote("loader.some-causes", causes_max=12).pattern),
    ],
)
def test_invalid_cause_is_reported_at_its_key(old, new, expected):
    with pytest.raises(BadInput, match=expected):
        changed(old, new)


def test_playground_reduces_a_level_to_its_first_cause():
    one = load_text(reduce_to_one_cause(LEVEL.source))
    assert (one.id, one.causes, [play.name for play in one.plays]) == ("playground", (), ["idle", "reference"])
    assert run_level(one).result.history_digest == run_level(LEVEL).result.history_digest


def found(level):
    report = lint_level(level, InlinePool(), OutcomeCache(None))
    return {(one.rule, one.tried) for one in report.findings if one.rule in ("causes", "blind", "quiet-end")}, report


@pytest.mark.soak
def test_the_lint_finds_a_script_that_wins_without_knowing_the_cause():
    findings, report = found(LEVEL)  # promoting n2 in a cut barely wins on the level's own seed, and not on others
    assert {rule for rule, _ in findings} == {"blind"}
    assert report.nights.blind >= 5  # half of all nights have its own cause
    harmless, _ = found(changed("for: 20s, cut: north | south", "for: 20s, pause: n1"))
    assert ("causes", tr("lint.one-answer", cause="dead")) in harmless


@pytest.mark.slow
def test_lint_reports_a_long_quiet_ending():
    assert ("quiet-end", tr("lint.the-end") + " (dead)") in found(changed("duration: 40s", "duration: 50s"))[0]


def test_cause_can_raise_the_third_star_without_the_briefing_revealing_it():
    level = changed("was: n1 was dead.", "was: n1 was dead., third-star: 990")
    easy, hard = (run_level(one, moves=REFERENCE.moves).result for one in (LEVEL, level))
    assert (easy.stars, hard.stars, hard.score) == (3, 2, easy.score)
    assert (level.stars_at, draw_night(level, CUT).stars_at) == ((600, 990), (600, 800))
    assert contract_view(level).stars_at == contract_view(draw_night(level, CUT)).stars_at == (600, 800, 990)
    assert load_text(reduce_to_one_cause(level.source)).stars_at == (600, 990)
    assert level.hash != LEVEL.hash


def test_cause_cannot_lower_the_third_star():
    with pytest.raises(BadInput) as refused:
        changed("was: n1 was dead.", "was: n1 was dead., third-star: 700")
    assert "causes.dead.third-star" in str(refused.value)
    assert tr("loader.cause-third-star", least=800) in str(refused.value)
