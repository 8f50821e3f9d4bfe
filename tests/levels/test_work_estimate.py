"""A level's work is estimated before it runs, and limited."""

import pytest

from capgame.errors import BadInput
from capgame.game.headless import run_level
from capgame.i18n import tr
from capgame.levels.loader import load_text
from capgame.levels.validation.run_size import count_operations, estimate_events
from tests.support.quotes import QuotableText, quote, refusal

SHIFT = """capgame: 1
id: shift
title: A shift
act: 1
teaches: Nothing.
cluster:
  regions:
    us: {{nodes: {nodes}, clients: {rate}/s}}
  rtt: {{inside: 2ms}}
strategies: {{{strategy}: {{}}}}
workload: {{kind: register, keys: 8, reads: 60%}}
deadline: 300ms
duration: {duration}
seed: OWL
score: {{uptime: 79%}}
faults:
  - {{at: 1s, cut: n1 | *{flap}}}
"""


def shift(nodes=3, rate=2000, strategy="raft", duration="15m", flap=""):
    names = " ".join(f"n{number}" for number in range(1, nodes + 1))
    text = SHIFT.format(nodes=names, rate=rate, strategy=strategy, duration=duration, flap=flap)
    return load_text(text, "shift.yaml")


def test_level_that_would_run_too_long_is_rejected_with_advice():
    with pytest.raises(BadInput) as refused:
        shift(nodes=15)
    (problem,) = refused.value.problems
    assert problem.where == "shift.yaml:13:1"
    assert problem.value == tr(
        "loader.work", asked=1800000, nodes=tr("soak.nodes", count=15), faults=tr("soak.faults", count=1)
    )
    assert problem.expected == tr("loader.too-much-work", most="12m", takes="17m")
    assert quote("loader.work-advice") in QuotableText(problem.advice)


def test_fast_flapping_cut_counts_towards_the_work_limit():
    with refusal("loader.too-much-work"):
        shift(rate=1, flap=", flap: {down: 10us, every: 20us}")


def test_a_hundred_thousand_operations_are_allowed_on_the_largest_region():
    level = shift(nodes=15, duration="50s")
    assert count_operations(level) == 100_000


@pytest.mark.parametrize("strategy", ["raft", "majority"])
def test_work_estimate_is_within_a_factor_of_three_of_a_run(strategy):
    level = shift(nodes=5, rate=40, strategy=strategy, duration="5s")
    events = run_level(level).result.events
    assert events / 3 < estimate_events(level) < events * 3


@pytest.mark.parametrize(("flap", "transitions"), [("", 2), (", for: 6s, flap: {down: 1s, every: 2s}", 6)])
def test_the_estimate_follows_the_manuals_formula(flap, transitions):
    level = shift(nodes=5, rate=40, duration="10s", flap=flap)
    assert estimate_events(level) == 400 * (8 + 2 * 5) + 10 * 5 * 5**2 + transitions * (20 + 5**2)


def test_a_level_of_exactly_fifty_million_events_is_the_largest_allowed():
    def with_load(rate, seconds):
        return shift(nodes=10, rate=1966, flap=f"}}\n  - {{at: 2s, load: n1, rate: {rate}/s, for: {seconds}s")

    assert estimate_events(with_load(1580, 4)) == 50_000_000
    with refusal("loader.too-much-work"):
        with_load(903, 7)  # one operation more
