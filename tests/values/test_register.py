"""The sequential register."""

from __future__ import annotations

import pytest

from capgame.values.sequential import INITIAL_VALUE, Register, StepResult


def test_a_read_answers_the_last_write_and_changes_nothing():
    register = Register()
    (state,), answer = register.step("read", None, INITIAL_VALUE)
    assert (state, answer) == (0, StepResult(0))
    (state,), answer = register.step("write", 7, state)
    assert (state, answer) == (7, StepResult(7))
    assert register.step("read", None, state) == ((7,), StepResult(7))


def test_cas_writes_only_if_the_expected_value_matches():
    register = Register()
    assert register.step("cas", (7, 9), 7) == ((9,), StepResult((7, 9)))
    assert register.step("cas", (7, 9), 8) == ((8,), StepResult((7, 9), "differs"))


@pytest.mark.parametrize(("f", "value"), [("write", 0), ("write", None), ("cas", 3), ("add", 1)])
def test_invalid_register_operation_raises(f, value):
    with pytest.raises(ValueError, match="register:"):
        Register().step(f, value, 0)
