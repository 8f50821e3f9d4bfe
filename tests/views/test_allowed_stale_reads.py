"""The map labels the stale reads that a level allows, and no others."""

import pytest

from capgame.i18n import tr
from capgame.levels.loader import load_text
from capgame.render.map.cluster_map import draw_map
from capgame.render.state import RenderState
from capgame.views.shift.builder import build_shift_view
from tests.support.every_verb import run_until
from tests.support.shift_moments import S, run, screen

LEVEL = """
capgame: 1
id: stale
cluster:
  regions: {us: {nodes: n1 n2, clients: 15/s}, eu: {nodes: n3, clients: 15/s}}
strategies: [raft, crdt, quorum, primary-backup]
workload: {kind: register}
duration: 20s
faults: [{at: 3s, for: 6s, cut: us | eu}]
score: {model: %s, uptime: 10%%, correctness: 10%%}
"""


def labelled(session):
    return {picture.node for picture in build_shift_view(session).copies if picture.serves_stale}


@pytest.mark.sampled
@pytest.mark.parametrize("height", [8, 10, 11, 12, 13])
def test_the_label_fits_a_small_map(height):
    view = build_shift_view(run("just-looking", "raft", "DERO6", 10, "reads n3 stale"))
    canvas = RenderState().canvas(80, height)
    draw_map(canvas, view, RenderState())
    (row,) = (row for row in canvas.text().splitlines() if tr("copies.stale-allowed") in row)
    assert "n3" in row


def test_a_frozen_replica_says_both():
    view = build_shift_view(run("just-looking", "crdt", "DERO6", 10, "freeze n3"))
    assert f"frozen · {tr('copies.stale-allowed-short')}" in screen(view)


def test_a_replica_that_is_behind_but_refuses_reads_has_no_label():
    assert not labelled(run("just-looking", "raft", "DERO6", 10))


@pytest.mark.slow
@pytest.mark.parametrize("offer", ["raft", "crdt", "quorum", "primary-backup"])
@pytest.mark.parametrize("second", [2, 4, 8, 10, 14])
def test_a_labelled_replica_would_be_charged_under_linearizability(offer, second):
    lenient = run_until(load_text(LEVEL % "eventual"), second * S, offer=offer, seed="A")
    strict = run_until(load_text(LEVEL % "linearizable"), second * S, offer=offer, seed="A")
    charged = {node.name for node in build_shift_view(strict).nodes if node.status.is_incorrect}
    assert labelled(lenient) <= charged
    assert not labelled(strict)
    if (offer, second) == ("crdt", 8):
        assert "n3" in labelled(lenient)
