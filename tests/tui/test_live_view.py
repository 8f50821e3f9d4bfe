"""What the screen knows of a run, however late the process beside the game answers."""

from __future__ import annotations

from capgame.game.session import Session
from capgame.game.setting import choose
from capgame.levels.catalogue import find
from capgame.sim.stepped import step
from capgame.tui.background import KeeperProcess, Projector
from capgame.tui.headlines import LiveView
from capgame.words import say

S = 1_000_000


def test_a_budget_that_was_charged_away_is_gone_without_an_answer() -> None:
    """On a busy machine the clock went on for a quarter of the shift."""
    session = Session(choose(find("first-cut")))
    seen, found = LiveView(Projector(KeeperProcess()), session, watched=False), []
    for at in (20 * S, 30 * S):
        step(session.advance(at))
        seen.renew(session, everything=True)
        found.append(seen.gone(session))
    assert found == [None, say("game.budget-gone", name="uptime")]
