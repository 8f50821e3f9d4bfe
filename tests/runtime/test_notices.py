"""Notices while the game has the terminal."""

from functools import partial

import pytest

from capgame.runtime.pools.processes import ProcessPool
from capgame.runtime.user_errors import holding_notices, print_notice


@pytest.mark.slow
def test_held_notices_are_printed_afterwards_and_a_worker_prints_none(capfd):
    print_notice.cache_clear()
    with holding_notices(), ProcessPool(1) as pool:
        print_notice("in the game")
        pool.submit(partial(print_notice, "in a worker")).result()
        assert not capfd.readouterr().err
    print_notice("afterwards")
    assert [line.rpartition(": ")[2] for line in capfd.readouterr().err.splitlines()] == ["in the game", "afterwards"]
