"""`show.settings`, and the values that are offered for a knob."""

import pytest

from capgame.errors import BadInput
from capgame.game.config import configure_run
from capgame.game.settings import plan_settings
from capgame.i18n import tr
from capgame.levels.loader import load_text

LEVEL = """
capgame: 1
id: cash
cluster: {regions: {us: {nodes: n1 n2, clients: 3/s}, eu: {nodes: n3, clients: 9/s}}}
strategies: {escrow: {stand-in-limit: 30}, raft: {}}
workload: {kind: bank, accounts: 2, opening: 100, withdraw: 100%}
plan: {knobs: [stand-in-limit, shares]}
score: {uptime: 60%}
"""


def with_setting(text):
    return load_text(f"{LEVEL}show: {{settings: {{{text}}}}}\n", "cash.yaml")


def test_listed_values_include_the_preset_in_order():
    level = with_setting('stand-in-limit: {say: "Overdraw by ${}", values: [0, 20, 50]}')
    assert plan_settings(configure_run(level))["stand-in-limit"] == ("0", "20", "30", "50")
    assert plan_settings(configure_run(level, offer="raft")) == {}
    assert level.hash == load_text(LEVEL, "cash.yaml").hash


def test_default_knob_values_cover_the_stock_and_the_regions():
    settings = plan_settings(configure_run(load_text(LEVEL, "cash.yaml")))
    assert settings["stand-in-limit"] == tuple(map(str, range(0, 101, 5)))
    assert {"us:90 eu:10", "us:10 eu:90", "even"} <= set(settings["shares"])


def test_missing_placeholder_and_bad_value_in_a_setting_are_reported_together():
    with pytest.raises(BadInput) as refused:
        with_setting("stand-in-limit: {say: Overdraw, values: [0, lots]}")
    assert [(problem.thing, problem.value) for problem in refused.value.problems] == [
        ("show.settings.stand-in-limit.say", "Overdraw"),
        ("show.settings.stand-in-limit.values", "lots"),
    ]


def test_a_setting_for_a_knob_that_the_player_cannot_change_gets_a_warning():
    (warning,) = with_setting('gossip: {say: "Every {}"}').warnings
    assert tr("display.unused-setting") in str(warning)
