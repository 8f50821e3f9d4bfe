"""The meter of a contract that would break if the shift ended now."""

from __future__ import annotations

from contextlib import closing
from dataclasses import replace
from decimal import Decimal

import pytest

from capgame.game.config import configure_run
from capgame.game.session import Session
from capgame.levels.catalogue import find_level
from capgame.views.shift.budget_usage import correctness_usage


@pytest.mark.parametrize(("price", "text"), [(34, "promise at risk (34)"), (0, "promise at risk")])
def test_it_has_the_number_at_risk_unless_the_harm_is_free(price, text):
    with closing(Session(configure_run(find_level("keep-the-receipt")), traced=False)) as session:
        tally = session.judge.meters.tally
        projected = replace(
            tally, truth=replace(tally.truth, spent=Decimal(price)), contracts={"no-lost-writes": False}
        )
        assert correctness_usage(session, tally, projected, itemized=False).texts[-1] == text
