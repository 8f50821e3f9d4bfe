"""Under random placements, the strategies keep their guarantees, and the screens say what is true."""

from dataclasses import replace
from random import Random

import pytest

from capgame.game.headless import RunChoices
from capgame.levels.catalogue import find_level
from capgame.levels.placement import format_placement
from capgame.strategies.registry import BUILTIN_STRATEGIES
from capgame.tools.soak.generation.case import generate_case
from capgame.tools.soak.trial import run_case
from tests.oracle.runs import Report, check_level
from tests.placement.support import example_level
from tests.support.sampling import seeds

pytestmark = pytest.mark.slow


def placed_at_random(case, rng):
    """Return a case of the fuzzer with its nodes in random regions, and with client failover."""
    cluster = case.cluster
    homes = sorted(rng.randrange(len(cluster.regions)) for _ in cluster.nodes)
    regions = []
    for index, region in enumerate(cluster.regions):
        nodes = tuple(node for node, home in zip(cluster.nodes, homes, strict=True) if home == index)
        regions.append(replace(region, nodes=nodes))
    return replace(case, cluster=replace(cluster, regions=tuple(regions), client_failover=True))


@pytest.mark.parametrize("numbers", seeds(2, 60))
@pytest.mark.parametrize("strategy", BUILTIN_STRATEGIES)
def test_a_strategy_keeps_its_claim_under_random_placements_and_faults(strategy, numbers):
    for number in numbers:
        case = placed_at_random(generate_case(strategy, f"P{number}"), Random(number))
        assert run_case(case).violation is None, number


@pytest.mark.soak
@pytest.mark.parametrize("numbers", seeds(1, 20))
@pytest.mark.parametrize("name", ["moving-day", "five-machines"])
def test_headlines_previews_and_debriefs_are_true_under_random_placements(name, numbers):
    level = find_level(name) if name == "moving-day" else example_level(name)
    report = Report()
    for number in numbers:
        rng = Random(number)
        placement = format_placement(rng.choice(list(level.placement.placements())))
        choices = RunChoices(rng.choice(level.offers).name, f"P{number}", (("place", placement),))
        check_level(level, choices, rng, report, previews=1, debrief=True)
    assert report.checked.total()
    assert not report.findings, report.summary(3)
