"""The preview of a move that leaves two primaries in place."""

import pytest

from capgame.game.config import configure_run
from capgame.game.session import Session
from capgame.i18n import tr
from capgame.levels.loader import load_text
from capgame.sim.stepped import run_stepped
from capgame.values.units import SECOND_US as S
from tests.support.previews import instant_preview, tried_preview

LEVEL = """
capgame: 1
id: split
cluster:
  regions:
    west: {nodes: n1, clients: 2/s}
    east: {nodes: n2 n3, clients: 2/s}
strategies:
  primary-backup: {primary: n1, failover: auto, fencing: off, old-primary: MANNER}
workload: {kind: cart, carts: 3, add: 70%, view: 30%}
duration: 30s
faults:
  - {at: 1s, for: 14s, cut: west | east}
moves: {budget: 9, allow: [restart, repair, fence]}
score: {uptime: 80%}
"""


def primaries_after(session, move):
    assert session.submit(move).accepted
    run_stepped(session.advance(session.now + 4 * S))
    return sum(status.leads for status in session.service.statuses().values())


@pytest.mark.sampled
@pytest.mark.parametrize("move", ["repair n1", "restart n1"])
@pytest.mark.parametrize(("manner", "second"), [("stays", 17), ("steps-down", 8)])
def test_the_preview_says_what_would_end_the_split(move, manner, second):
    session = Session(configure_run(load_text(LEVEL.replace("MANNER", manner), "split.yaml")))
    run_stepped(session.advance(second * S))
    expected = tr("preview.split-until-heal", old="n1", new="n2")
    if manner == "stays":
        expected = tr("preview.split-stays", old="n1", moves="fence n1")
        assert expected in tried_preview(session, move).sentence
    assert expected in instant_preview(session, move).sentence
    assert primaries_after(session, move) == 2
    assert primaries_after(session, "fence n1") == 1
