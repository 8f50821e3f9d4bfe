"""A test suite that uses the booleans of results, and the members' present names."""

import pytest

import capgame
from capgame.strategies.raft import Raft


def test_booleans(capgame_run, capgame_start):
    result = capgame_run("sold-out", strategy="crdt")
    assert (result.finished, result.had("oversold"), result.kept("no-oversell")) == (True, True, False)
    with pytest.raises(capgame.BadInput):
        result.had("over_sold")
    with capgame_start("first-cut", strategy="raft") as game:
        game.advance("1s")
        assert game.read("n1", "price").ok


def test_a_subclass_overrides_quorum():
    needs = set()

    class Counting(Raft):
        async def quorum(self, body, *, need, within, accept=None, to=None):
            needs.add(need)
            return await super().quorum(body, need=need, within=within, accept=accept, to=to)

    capgame.run("sold-out", strategy=Counting, faults=["2s crash: leader"], until="8s")
    assert needs == {2}
