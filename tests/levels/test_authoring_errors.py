"""Indentation, the names of prices, and refund windows that depend on the night."""

from pathlib import Path

import pytest

import capgame
from capgame.i18n import tr
from capgame.levels.loader import load_text
from capgame.levels.nights import NIGHT_SEEDS, draw_night, freeze_night
from capgame.levels.sections.rules import priced_kinds
from capgame.sim.workloads import WORKLOADS
from capgame.values.units import SECOND_US as S
from capgame.views.briefing.chooser import LevelExperience
from capgame.views.playback.chooser import chooser_view

LEVEL = """capgame: 1
id: office
cluster:
  regions:
    west: {nodes: n1, clients: 2/s}
    east: {nodes: n2 n3, clients: 2/s}
strategies: [primary-backup]
workload: {kind: tickets, seats: 80, reserve: 100%}
duration: 25s
faults:
  - at: 2s..6s
    for: 8s
    cut: west | east
  - {at: 20s, for: 1s, crash: n3}
moves: {allow: [refund], refund-window: {from: fault 1 + 8s, until: fault 1 + 9s}}
score: {uptime: 85%, prices: {no-seat: 2}}
"""


def error_of(text):
    with pytest.raises(capgame.BadInput) as caught:
        load_text(text, "office.yaml")
    return str(caught.value)


@pytest.mark.sampled
@pytest.mark.parametrize(("number", "spaces"), [(5, 5), (5, 3), (6, 3), (6, 5), (9, 1), (12, 5), (13, 3), (14, 1)])
def test_a_misaligned_line_is_named(number, spaces):
    lines = LEVEL.splitlines()
    lines[number - 1] = " " * spaces + lines[number - 1].lstrip()
    message = error_of("\n".join(lines))
    assert f"office.yaml:{number}:" in message
    assert tr("authoring.misaligned") in message


def test_a_missing_brace_is_not_blamed_on_indentation():
    assert tr("authoring.misaligned") not in error_of(LEVEL.replace("2/s}", "2/s", 1))


def test_an_unknown_price_lists_those_of_the_workload():
    message = error_of(LEVEL.replace("no-seat", "lost-sale"))
    assert all(name in message for name in ("lost-seat", "no-seat", "oversold", "refund"))
    assert "overdraft" not in message


@pytest.mark.parametrize("workload", WORKLOADS)
def test_the_manual_lists_the_prices_of_each_workload(workload):
    manual = (Path(__file__).parents[2] / "docs" / "level-reference.md").read_text(encoding="utf-8")
    row = next(line for line in manual.partition("## Prices")[2].splitlines() if f"`{workload}`" in line)
    assert row.split("|")[2].replace("`", "").strip().split(", ") == priced_kinds(workload)


def test_a_refund_window_moves_with_its_fault():
    level = load_text(LEVEL, "office.yaml")
    for seed in NIGHT_SEEDS[:3]:
        night = draw_night(level, seed)
        opens_ms = (night.faults[0].at + 8 * S) // 1000
        moves = [f"{opens_ms + offset}ms refund {count}" for count, offset in enumerate((-1, 0, 1000, 1001), 1)]
        assert [move.text for move in capgame.run(level, seed=seed, moves=moves).moves_done] == ["refund 2", "refund 3"]
        assert draw_night(freeze_night(night), "Z9").moves.refund_window.from_us == opens_ms * 1000
    assert "0:10–0:14" in chooser_view(level, {}, LevelExperience()).moves[0].note


@pytest.mark.parametrize("until", ["fault 3 + 1s", "fault 1 + 7s", "13s"])
def test_a_refund_window_must_exist_on_every_night(until):
    assert "moves.refund-window" in error_of(LEVEL.replace("fault 1 + 9s", until))
