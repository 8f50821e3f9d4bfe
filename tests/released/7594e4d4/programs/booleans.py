"""A test suite that uses the booleans of results, and the members' present names."""

import pytest

import capgame
from capgame.strategies.primary_backup import PrimaryBackup


@pytest.mark.filterwarnings("error::capgame.UnknownNameWarning")
def test_booleans(capgame_run, capgame_start):
    result = capgame_run("sold-out", strategy="crdt")
    assert (result.finished, result.had("oversold"), result.kept("no-oversell")) == (True, True, False)
    with pytest.raises(capgame.BadInput):
        result.had("over_sold")
    with capgame_start("first-cut", strategy="raft") as game:
        game.advance("1s")
        assert game.read("n1", "price").ok


def test_a_subclass_reads_the_replica():
    primaries = set()

    @capgame.register
    class Watched(PrimaryBackup):
        async def main(self):
            primaries.add(self.replica.primary)
            await super().main()

    capgame.run("first-cut", strategy="watched", until="1s")
    assert primaries == {"n1"}
