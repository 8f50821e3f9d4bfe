"""Which scenarios a level has, and what forcing one of them changes."""

from itertools import combinations

import pytest

from capgame.errors import BadInput
from capgame.levels.nights import NIGHT_SEEDS, draw_night
from capgame.levels.scenarios import cause_name, force_cause, is_cause_forced, scenario_names
from tests.support.drills import (
    ANY_REGION,
    CLUSTER,
    DRILL,
    NAMED_CAUSES,
    NAMED_DRILL,
    REGIONS,
    SHORTHAND_DRILL,
    level_of,
)
from tests.support.quotes import quote

SEEDS = NIGHT_SEEDS[:12]
MIXED = NAMED_CAUSES + "  - {at: 5s, pause: east or eu, if: west-down}\n"
TWO_FAULTS = ANY_REGION + "  - {at: 5s, pause: east or eu}\n"


@pytest.mark.parametrize(
    ("text", "names"),
    [
        (CLUSTER, ()),
        (ANY_REGION, REGIONS),
        (SHORTHAND_DRILL, REGIONS),
        (NAMED_CAUSES, ("calm", "east-down", "west-down")),
        (MIXED, ("calm", "east-down", "west-down/east", "west-down/eu")),
        (TWO_FAULTS, ("fault 1/east", "fault 1/west", "fault 1/eu", "fault 2/east", "fault 2/eu")),
    ],
)
def test_scenarios_are_the_causes_and_the_alternatives(text, names):
    assert scenario_names(level_of(text)) == names


@pytest.mark.parametrize("text", [ANY_REGION, SHORTHAND_DRILL])
def test_a_forced_alternative_is_hit_on_every_seed(text):
    level = force_cause(level_of(text), "eu")
    assert {draw_night(level, seed).faults[0].target for seed in SEEDS} == {"eu"}


def test_a_forced_alternative_leaves_the_other_faults_and_the_times_to_the_seed():
    level = level_of(TWO_FAULTS.replace("at: 1s", "at: 1s..4s"))
    for seed in SEEDS:
        natural = draw_night(level, seed)
        forced = draw_night(force_cause(level, "fault 2/eu"), seed)
        assert forced.faults[0] == natural.faults[0]
        assert forced.faults[1].target == "eu"


def test_a_cause_can_be_forced_without_its_alternative():
    level = force_cause(level_of(MIXED), "west-down")
    assert {draw_night(level, seed).faults[1].target for seed in SEEDS} == {"east", "eu"}


@pytest.mark.parametrize("text", [ANY_REGION, NAMED_CAUSES])
def test_a_cause_counts_as_forced_only_if_the_seed_has_another(text):
    level = level_of(text)
    for seed in SEEDS:
        natural = cause_name(draw_night(level, seed), seed)
        for name in scenario_names(level):
            night = draw_night(force_cause(level, name), seed)
            assert (cause_name(night, seed), is_cause_forced(night, seed)) == (name, name != natural)


def test_an_unknown_cause_gets_the_closest_name():
    with pytest.raises(BadInput, match="east-down"):
        force_cause(level_of(NAMED_CAUSES), "east-dwon")
    with pytest.raises(BadInput, match=quote("drill.no-scenarios", level="three-regions").pattern):
        force_cause(level_of(CLUSTER), "east")


def test_drill_is_part_of_the_hash_unless_it_is_off():
    plain = level_of(NAMED_CAUSES).hash
    assert level_of(NAMED_CAUSES + "drill: off\n").hash == plain
    assert level_of(NAMED_DRILL).hash != plain


def with_causes(count):
    causes = ", ".join(f"c{number}: {{was: Nothing.}}" for number in range(count))
    return f"{CLUSTER}{DRILL}causes: {{{causes}}}\n"


def with_alternatives(count):
    nodes = [f"n{number}" for number in range(1, 6)]
    targets = [*nodes, *map(" ".join, combinations(nodes, 2))][:count]
    fixed_layout = CLUSTER.replace("plan: {place: on}", "").replace("leader: east, ", "")
    return f"{fixed_layout}{DRILL}faults: [{{at: 1s, crash: {' or '.join(targets)}}}]\n"


def test_a_drill_may_have_twelve_scenarios():
    assert len(scenario_names(level_of(with_causes(12)))) == 12
    assert scenario_names(level_of(with_alternatives(12)))[4:6] == ("n5", "n1 n2")


def with_play(keys):
    return f"{NAMED_DRILL}plays:\n  - {{{keys}}}\n"


@pytest.mark.parametrize(
    ("text", "key", "message"),
    [
        (CLUSTER + DRILL, "drill", quote("drill.needs-scenarios")),
        (with_causes(13), "causes", quote("loader.some-causes", causes_max=12)),
        (with_alternatives(13), "faults[0].crash", quote("drill.too-many", count=13, most=12)),
        (NAMED_DRILL.replace("calm:", "a#b:"), "causes.a#b", quote("drill.a-scenario-name")),
        (MIXED + DRILL, "faults[2].pause", quote("drill.more-alternatives")),
        (TWO_FAULTS + DRILL, "faults[1].pause", quote("drill.more-alternatives")),
        (NAMED_DRILL.replace("route]}", "route], from: start}"), "moves.from", quote("drill.moves-from-page")),
        (
            NAMED_DRILL.replace("happened.", "happened., third-star: 990"),
            "causes.calm.third-star",
            quote("drill.shared-stars"),
        ),
        (
            with_play("name: a, strategy-by-cause: {calm: majority}"),
            "plays[0].strategy-by-cause",
            quote("drill.one-design"),
        ),
        (
            with_play("name: a, knobs-by-cause: {calm: {place: 2-2-1}}"),
            "plays[0].knobs-by-cause",
            quote("drill.one-design"),
        ),
        (with_play("name: reference, cause: calm"), "plays[0].cause", quote("drill.whole-reference")),
        (with_play("name: a, expect: [3s leader is n1]"), "plays[0].expect[0]", quote("drill.timed-claim-advice")),
        (with_play("name: a, moves: [page 2 + 1s restart n1]"), "plays[0].moves[0]", quote("values.page-that-rings")),
        (with_play("name: a, moves: [page 1 + 1s restart n1 if calm]"), "plays[0].moves[0]", quote("values.no-pages")),
    ],
)
def test_what_a_drill_cannot_have_is_reported_at_its_key(text, key, message):
    with pytest.raises(BadInput, match=message.pattern) as refused:
        level_of(text)
    assert [(problem.thing, bool(problem.where)) for problem in refused.value.problems] == [(key, True)]


def test_a_play_keeps_the_seed_in_a_drill_and_picks_one_elsewhere():
    play = "plays: [{name: a, cause: west-down}]\n"
    assert level_of(NAMED_DRILL + play).plays[0].seed == ""
    level = level_of(NAMED_CAUSES + play)
    assert draw_night(level, level.plays[0].seed).cause == "west-down"
