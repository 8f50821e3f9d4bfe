"""A nil read is ignored unless the initial value is nil, even if nil was written."""

from __future__ import annotations

from dataclasses import replace

import pytest

from capgame.checkers.budget import CheckBudget
from capgame.checkers.models import MODELS
from tests.checkers.recording import Recording
from tests.support.quotes import QuotableText, quote

MODELS_OF_REGISTERS = ("register", "cas-register", "sequential", "causal", "causal-convergence", "sessions")


@pytest.mark.parametrize("model", MODELS_OF_REGISTERS)
def test_every_register_model_treats_nil_reads_alike(model):
    shift = Recording()
    for value in (None, 1):
        shift.did("write", value, process=1)
    shift.did("read", None, process=1)
    recorded = shift.recorded()
    assert MODELS[model].check(recorded, CheckBudget()).verdict.value == "valid"
    (anomaly,) = MODELS[model].check(replace(recorded, initial=None), CheckBudget()).anomalies
    assert quote("judge.although", proof=quote("judge.was-acknowledged", value="v1")) in QuotableText(anomaly.sentence)
