"""Under one leader no fresh read is charged, by a recount from the order in which the nodes applied the writes."""

from collections import Counter

import pytest

from capgame.game.ledger.entries import UpdateState
from capgame.levels.catalogue import find_level
from capgame.render.report.text import min_wrong_answers
from tests.recount.applied_writes import run_watched
from tests.recount.leader_runs import (
    Freshness,
    blamed_answers,
    charged_reads,
    generate_case,
    is_linearizable,
    recount_losses,
    register_operations,
)
from tests.support.sampling import soak_except, soak_size

# One case for each offer, and those in which a declined cas misleads (34) and the search is hard (98).
SAMPLE = (*range(11), 34, 98)
MODELS = ("sessions", "causal", "sequential", "linearizable")  # weakest first


def recount(number):
    """Check one generated run, and return how often it had each thing that the check is about."""
    level, moves = generate_case(number)
    run, applied = run_watched(level, moves=moves)
    judge = run.service.judge
    blamed = blamed_answers(run)

    assert Freshness.FRESH not in charged_reads(run, applied).values(), number

    charged_keys = {harm.key for anomaly in blamed.values() for harm in anomaly.harms}
    operations = register_operations(run)
    assert charged_keys == {key for key in operations if not is_linearizable(operations[key])}, number

    lost = {op_id for op_id, fate in judge.ledger.fates.items() if fate is UpdateState.LOST}
    assert lost == recount_losses(run, applied), number

    late = [op_id for op_id, anomaly in blamed.items() if anomaly.at > judge.history.operations[op_id - 1].ended]
    return Counter(charged_later=len(late), lost=len(lost), valid_keys=len(operations) - len(charged_keys))


@pytest.mark.parametrize(
    "numbers",
    [
        pytest.param(SAMPLE, marks=pytest.mark.slow, id="sample"),
        pytest.param(range(soak_size(200, 22)), marks=pytest.mark.soak, id="200 runs"),
    ],
)
def test_charges_and_losses_agree_with_the_applied_writes(numbers):
    totals = sum(map(recount, numbers), Counter())
    assert min(totals["charged_later"], totals["lost"], totals["valid_keys"]) >= 3


@pytest.mark.slow
@pytest.mark.parametrize("number", soak_except(range(soak_size(66, 45)), 44))
def test_each_model_blames_no_fresh_read_and_all_that_a_weaker_one_does(number):
    weaker = set()
    for model in MODELS:
        level, moves = generate_case(number, model)
        run, applied = run_watched(level, moves=moves)
        assert Freshness.FRESH not in charged_reads(run, applied).values(), model
        assert weaker <= blamed_answers(run).keys(), model
        weaker = set(blamed_answers(run))


@pytest.mark.slow
@pytest.mark.parametrize("play", ["reference", "stale followers"])
def test_speed_of_light_charges_only_stale_reads(play):
    level = find_level("speed-of-light")
    moves = ["8.1s reads n2 stale", "8.1s reads n3 stale"]
    if play == "reference":
        moves = next(known.moves for known in level.plays if known.name == play)
    run, applied = run_watched(level, moves=moves)
    charged = Counter(charged_reads(run, applied).values())
    assert list(charged) == [Freshness.STALE]
    assert charged[Freshness.STALE] > 30
    assert min_wrong_answers(run.service.judge) is None
