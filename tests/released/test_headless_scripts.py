"""Scripts written against the internal modules of 1f3bce3e, before there was an API. They keep their old imports."""

import pytest
import trio

pytestmark = pytest.mark.slow


def test_old_script_with_moves_still_works():
    from capgame.game.headless import run_level
    from capgame.levels.catalogue import find

    assert run_level(find("first-cut"), moves=["16s route eu n1"]).result.stars == 3


def test_old_bot_using_hooks_still_works():
    from capgame.game.headless import World, run_level
    from capgame.levels.catalogue import find

    responses = []

    def look(session):
        if not responses and session.pages_between(0, session.now) and World(session).served("eu", 1_000_000) == 0:
            responses.append(session.submit("route eu " + World(session).leader()))

    hooks = [(second * 1_000_000, look) for second in range(1, 40)]
    assert run_level(find("first-cut"), hooks=hooks).result.outcome == "won"


def test_old_session_stepping_under_trio_still_works():
    from capgame.game.setting import choose

    from capgame.game.session import Session
    from capgame.levels.catalogue import find

    session = Session(choose(find("first-cut")))
    trio.run(session.advance, 5_000_000)
    assert session.now == 5_000_000
