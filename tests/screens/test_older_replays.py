"""A replay from older rules opens in the viewer, with a notice."""

from pathlib import Path

import pytest

from capgame.cli import terminal
from capgame.game.results.schema import RULES_VERSION
from capgame.levels.catalogue import find_level
from capgame.records.progress import Progress
from capgame.tui.app.application import CapgameApp
from capgame.tui.lookback.screen import LookBackScreen
from capgame.tui.preferences.options import PlayerOptions
from capgame.tui.viewers import recorded
from capgame.views.playback.pasted_code import verify_pasted_code
from capgame.views.share_code import CodeState
from tests.support.command import capgame
from tests.support.players import running
from tests.support.workers import lose_keeper

OLD_CART = Path(__file__).parents[1] / "released" / "old-cart-rules-5.capreplay"


def look(path, monkeypatch):
    """Return the exit code of `replay --look`, and the screens that it would have opened."""
    screens = []
    monkeypatch.setattr(terminal, "has_terminal", lambda: True)
    monkeypatch.setattr(terminal.gc, "collect_less_often", lambda: None)
    monkeypatch.setattr(recorded, "_run_viewer", lambda screen: screens.append(screen) or 0)
    return capgame("replay", "--look", str(path)).returncode, screens


@pytest.mark.slow
async def test_older_replay_opens_unverified_with_both_scores(tmp_path, monkeypatch):
    code, (screen,) = look(OLD_CART, monkeypatch)
    assert code == 0
    app = CapgameApp(find_level("first-cut"), Progress(tmp_path), options=PlayerOptions(), home_screen=screen)
    app.projector.stop()
    lose_keeper(app)
    async with running(app):
        assert isinstance(app.screen, LookBackScreen)
        assert not app.screen.verified
        (notice,) = [notification.message for notification in app._notifications]
        assert "version 5" in notice
        assert notice.count("995") == 2


@pytest.mark.slow
def test_a_mismatch_under_the_current_rules_does_not_open(tmp_path, monkeypatch):
    forged = tmp_path / "forged.capreplay"
    forged.write_text(
        OLD_CART.read_text(encoding="ascii").replace("rules: 5", f"rules: {RULES_VERSION}"), encoding="ascii"
    )
    assert look(forged, monkeypatch) == (1, [])


def test_unplayable_replay_does_not_open(tmp_path, monkeypatch):
    unknown = tmp_path / "unknown.capreplay"
    unknown.write_text(OLD_CART.read_text(encoding="ascii").replace("e8ed0408", "00000000"), encoding="ascii")
    assert look(unknown, monkeypatch) == (3, [])


@pytest.mark.slow
def test_pasted_older_replay_is_undecided_but_viewable():
    view = verify_pasted_code(OLD_CART.read_text(encoding="ascii"))
    assert (view.state, view.result.score) == (CodeState.UNDECIDED, 995)
    assert view.sentences == (view.notice,)
