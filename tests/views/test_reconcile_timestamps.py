"""What `reconcile` says about timestamps and skewed clocks, in its preview and when it is done."""

from __future__ import annotations

import pytest

from capgame.i18n import tr
from capgame.levels.loader import load_text
from capgame.views.preview.dispatch import PREVIEWERS
from tests.support.every_verb import run_until
from tests.support.previews import known_state
from tests.support.shift_moments import pager_texts

S = 1_000_000
CLOCKS = """
capgame: 1
id: clocks
title: Clocks
act: 9
cluster:
  regions: {a: {nodes: n1 n2, clients: 4/s}, b: {nodes: n3, clients: 4/s}}
  rtt: {inside: 2ms, a~b: 20ms}
  prefer: [n1, n2, n3]
strategies: {quorum: {conflict: lww}}
workload: {kind: register, keys: 4, reads: 50%%}
deadline: 400ms
duration: 12s
seed: OWL
score: {uptime: 50%%, truth: 50%%}
moves: {budget: 5, allow: [reconcile]}
faults: [{%s}]
"""


@pytest.mark.parametrize(
    ("jump", "is_set_right", "expected"),
    [
        ("45s", False, "strategies.quorum-done-clocks-apart"),
        ("45s", True, "console.move-done"),
        ("-45s", False, "strategies.quorum-clocks-apart"),
        ("-45s", True, "strategies.quorum-clocks-agree"),
    ],
)
def test_reconcile_reports_whether_skewed_clocks_will_undo_it(jump, is_set_right, expected):
    fault = f"at: 1s, {'for: 4s, ' * is_set_right}clock: n3, jump: {jump}"
    session = run_until(load_text(CLOCKS % fault), 11 * S, moves=["6s reconcile all lww"])
    (record,) = session.operator.records
    assert tr(expected, text=record.move.text) in [record.why, *pager_texts(session)]


@pytest.mark.parametrize(("conflict", "id_"), [("lww", "preview.restamped"), ("siblings", "preview.merged-lww")])
def test_reconcile_preview_says_whether_values_get_new_timestamps(conflict, id_):
    text = (CLOCKS % "at: 1s, clock: n3, jump: 45s").replace("conflict: lww", f"conflict: {conflict}")
    session = run_until(load_text(text), 6 * S)
    assert PREVIEWERS["reconcile"](known_state(session), ("all", "lww")).sentence == tr(id_)
