"""Every strategy with every workload either runs identically on both kernels or is rejected with a reason."""

from __future__ import annotations

import pytest

from capgame.checkers.history.operation import Completion
from capgame.errors import BadInput
from capgame.game.headless import run_level
from capgame.sim.workloads import WORKLOADS
from capgame.strategies import STRATEGIES
from tests.support.quotes import QuotableText, quote
from tests.support.sampling import sample_cases
from tests.support.workload_pairs import ASKED, PAIRS, PLAYED, REFUSED, level_of

TRUTHFUL = {"config": {"differs"}, "bank": {"insufficient"}, "tickets": {"sold-out", "absent"}, "cart": {"absent"}}


def test_cases_cover_every_workload() -> None:
    assert set(ASKED) == set(WORKLOADS)
    assert set(REFUSED) <= set(PAIRS)


@pytest.mark.sampled
@pytest.mark.parametrize("pair", sample_cases(map("-".join, PLAYED), 4))
def test_kernels_give_equal_results_for_each_pair(pair: str) -> None:
    strategy, workload = pair.rsplit("-", 1)
    live, stepped = (run_level(level_of(strategy, workload), kernel=kernel).result for kernel in ("live", "stepped"))
    assert stepped.digest == live.digest
    assert stepped == live


@pytest.mark.slow
@pytest.mark.parametrize("strategy", STRATEGIES)
def test_strategy_answers_every_supported_workload_and_a_valid_no_counts_as_served(strategy: str) -> None:
    """Any answer in time counts towards uptime. Each workload gives a different digest."""
    digests, sentences = [], set()
    for workload in (workload for one, workload in PLAYED if one == strategy):
        run = run_level(level_of(strategy, workload))
        offered = run.session.judge.offered
        answered = [op for op in offered if op.completion is Completion.OK]
        assert len(answered) > len(offered) // (10 if workload == "lock" else 3)
        noes = {op.no for op in answered} - {""}
        assert noes <= TRUTHFUL.get(workload, set())
        assert run.result.uptime.value == pytest.approx(sum(op.in_time for op in answered) / len(offered), abs=1e-4)
        digests.append(run.result.digest)
        sentences |= noes
    assert len(set(digests)) == len(digests)
    assert strategy != "raft" or sentences == set().union(*TRUTHFUL.values())


@pytest.mark.parametrize(("strategy", "workload"), sorted(REFUSED), ids=map("-".join, sorted(REFUSED)))
def test_unsupported_pair_is_rejected_with_its_position(strategy: str, workload: str) -> None:
    with pytest.raises(BadInput) as refused:
        level_of(strategy, workload)
    complaint = QuotableText(refused.value)
    assert complaint.startswith(
        f"level:{11 + (workload == 'lock')}:14: strategies.{strategy}: "
        + quote("errors.is-not", value=f"'{strategy}'", expected=quote("loader.for-workload", kind=workload))
    )
    assert complaint.endswith(" — " + quote("errors.choices", names="raft…"))
