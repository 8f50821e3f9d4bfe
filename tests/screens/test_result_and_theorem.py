"""A result never looks as if a run had beaten the CAP theorem."""

import pytest

from capgame.game.headless import RunChoices, run_level
from capgame.i18n import tr
from capgame.levels.catalogue import find_level
from capgame.levels.loader import load_text
from capgame.render.report.text import text_report
from capgame.views.debrief.theorem import count_allowed_stale_reads
from tests.placement.support import fixed_level
from tests.support.result_screen import result_on_screen

LEVEL = """
capgame: 1
id: stale
cluster:
  regions: {us: {nodes: n1 n2, clients: 0/s}, eu: {nodes: n3, clients: 0/s}}
strategies: [crdt]
workload: {kind: %s}
duration: 10s
faults: [{at: 1s, for: 6s, cut: us | eu}]
requests:
  - {at: 2s, to: n1, op: %s, key: x, value: 5}
  - {at: 3s, to: n3, op: read, key: x}
  - {at: 4s, to: n3, op: read, key: x}
  - {at: 5s, to: n1, op: read, key: x}
  - {at: 9s, to: n3, op: read, key: x}
score: {%s, uptime: 10%%, correctness: 10%%}
"""


@pytest.mark.parametrize("workload", [("register", "write"), ("counter, add: 60%, read: 40%", "add")])
@pytest.mark.parametrize(
    ("score", "count"),
    [
        ("model: eventual", 2),
        ("model: sessions", 2),
        ("model: linearizable, prices: {stale-read: 0}", 2),
        ("model: linearizable", None),
    ],
)
def test_the_stale_reads_that_cost_nothing_are_counted(workload, score, count):
    assert count_allowed_stale_reads(run_level(load_text(LEVEL % (*workload, score))).session.services) == count


@pytest.mark.parametrize(("model", "is_told"), [("eventual", True), ("linearizable", False)])
def test_the_text_of_a_run_says_how_many_stale_reads_were_allowed(model, is_told):
    run = run_level(load_text(LEVEL % ("register", "write", f"model: {model}")))
    assert ("2 reads were stale" in text_report(run)) == is_told


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "choices", "message"),
    [
        ("one-cart-two-phones", RunChoices("crdt", "SETO3"), "stale. This level allows that"),
        ("just-looking", RunChoices("raft", "WASA8", moves=("6s reads n3 stale",)), "stale. This level allows that"),
        ("one-cart-two-phones", RunChoices("siblings", "SETO3"), "stale. This level allows that"),
        ("one-cart-two-phones", RunChoices("raft", "SETO3"), tr("account.stale-not-counted")),
        ("sold-out", RunChoices("raft", "KIWI"), tr("account.theorem-refused")),
    ],
)
async def test_the_result_cites_the_theorem_only_if_no_row_contradicts_it(tmp_path, name, choices, message):
    async with result_on_screen(tmp_path, find_level(name), choices) as (player, _):
        await player.look()
        assert message in player.text
        assert ("CAP theorem" in player.text) == (name == "sold-out")


def test_a_model_that_charges_stale_reads_under_another_name_allows_none():
    level = fixed_level(
        (1, 1, 1),
        workload={"kind": "tickets", "seats": 9, "reserve": "50%", "list": "50%"},
        score={"model": "invariant", "uptime": "50%"},
    )
    assert count_allowed_stale_reads(run_level(level).session.services) is None


def test_the_stale_reads_of_a_workload_with_cas_are_not_searched_for():
    level = load_text(LEVEL % ("register, read: 50%, write: 25%, cas: 25%", "write", "model: eventual"))
    assert count_allowed_stale_reads(run_level(level).session.services) is None
