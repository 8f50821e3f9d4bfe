"""What a verdict leans on is said only where it does."""

from __future__ import annotations

from capgame.checkers.budget import CheckBudget
from capgame.checkers.models import MODELS
from capgame.checkers.specs.sensitivity import sensitivity_notes
from tests.checkers.recording import Recording


def test_the_number_that_was_refused_is_the_number_that_was_read():
    shift = Recording()
    shift.fail(shift.begin("write", 9))
    shift.did("read", 9)
    model, recorded = MODELS["register"], shift.recorded()
    assert list(sensitivity_notes(model, recorded, model.check(recorded, CheckBudget()), frozenset())) == []


def test_a_model_is_proposed_only_if_it_takes_the_history():
    """A set whose reads may come late is one from which nobody removes anything."""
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
