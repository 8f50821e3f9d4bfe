"""A playground without traffic: its workload, and saving it."""

from __future__ import annotations

import pytest

from capgame.levels.loader import load_text
from capgame.playground.calibration import calibrate_slos
from capgame.playground.cluster_form import apply_form, form_from_level, level_text_from_form, with_fitting_workload
from capgame.playground.export import export_level_text
from capgame.playground.request_list import with_request
from capgame.playground.state import PlaygroundState
from capgame.playground.traffic import with_traffic, without_traffic

QUIET = level_text_from_form({"customers": "0/s"})


@pytest.mark.sampled
@pytest.mark.parametrize(("kind", "size"), [("tickets", "seats: 3,"), ("bank", "accounts: 1,"), ("lock", "locks: 1,")])
def test_the_default_workload_follows_the_traffic(kind: str, size: str) -> None:
    busy, quiet = (level_text_from_form({"workload": kind, "customers": rate}) for rate in ("20/s", "0/s"))
    assert (size in quiet, size in busy) == (True, False)
    assert with_fitting_workload(without_traffic(busy)) == quiet
    assert with_fitting_workload(with_traffic(quiet)) == busy
    assert size in apply_form(busy, form_from_level(load_text(busy)), {"customers": "0/s"})
    assert size in apply_form(QUIET, form_from_level(load_text(QUIET)), {"workload": kind})


def test_a_workload_that_is_edited_or_needed_stays() -> None:
    text = without_traffic(level_text_from_form({"workload": "bank"}))
    needed = with_request(text, {"at": "1s", "to": "n1", "op": "balance", "key": "k5"})
    for kept in (text.replace("accounts: 8", "accounts: 7"), needed):
        assert load_text(with_fitting_workload(kept)).source == kept


def test_a_saved_experiment_keeps_its_steps_and_is_not_rated() -> None:
    state = PlaygroundState(with_request(QUIET, {"at": "1s", "to": "n1", "op": "read", "key": "x"}))
    text, status = calibrate_slos(export_level_text(state, "mine", "Mine", "", ""), "mine.yaml")
    assert (load_text(text).requests, load_text(text).score) == (state.level.requests, state.level.score)
    assert "experiment" in status
