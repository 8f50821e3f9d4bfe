"""Notes about what a verdict depends on appear only when they apply."""

from __future__ import annotations

from capgame.checkers.budget import CheckBudget
from capgame.checkers.models import MODELS
from capgame.checkers.specs.sensitivity import sensitivity_notes
from tests.checkers.recording import Recording


def test_reading_a_failed_write_gets_no_caveat():
    shift = Recording()
    shift.fail(shift.begin("write", 9))
    shift.did("read", 9)
    model, recorded = MODELS["register"], shift.recorded()
    assert list(sensitivity_notes(model, recorded, model.check(recorded, CheckBudget()), frozenset())) == []


def test_a_model_is_suggested_only_if_it_accepts_the_history():
    """`set-full` allows late reads, but no removals."""
    shift = Recording()
    shift.did("add", 1)
    shift.did("read", ())
    model, recorded = MODELS["set"], shift.recorded()
    shift.did("read", (1,))
    assert "set-full" in "".join(sensitivity_notes(model, recorded, model.check(recorded, CheckBudget()), frozenset()))
    shift.did("remove", 2)
    assert "set-full" not in "".join(
        sensitivity_notes(model, recorded, model.check(recorded, CheckBudget()), frozenset())
    )
