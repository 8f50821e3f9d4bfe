"""At any second, the shift shows what the run would score if its faults ended then."""

from contextlib import closing
from decimal import Decimal

import pytest

from capgame.analyses.reruns.keeper import RunKeeper, create_keeper
from capgame.checkers.anomaly import AnomalyKind
from capgame.game.config import configure_run
from capgame.game.headless import build_move_script, run_level
from capgame.game.results.projection import ProductProjection, ProjectedLoss, project_run
from capgame.game.scoring.budgets import ErrorBudget, Tally
from capgame.game.script import TimedMoves
from capgame.game.session import Session
from capgame.levels.catalogue import find_level
from capgame.levels.level import Level
from capgame.sim.moves import parse_move
from capgame.sim.stepped import run_headless, run_stepped
from capgame.views.shift.budgets import BudgetStatus
from capgame.views.shift.builder import build_shift_view
from tests.support.sampling import few_levels, sample_cases

SECOND_US = 1_000_000
LATE_US = SECOND_US  # the screen's figure is at most so old while the shift runs
SPLIT = "19s promote n2"  # of two-rooms: a second primary during the cut

PLAYS = {f"{level.id}: {play.name}": (level, play) for level in few_levels()[:2] for play in level.plays}


def until(moves: TimedMoves, at: int) -> TimedMoves:
    return tuple(move for move in moves if move[0] <= at)


def on_screen(level: Level, offer: str, moves: list[str], at: int) -> tuple:
    """Return uptime and correctness in ppm, score and stars, as shown while paused."""
    setting = configure_run(level, offer=offer)
    session, asked = Session(setting), tuple(build_move_script(setting, moves))
    for when, move in until(asked, at):
        run_stepped(session.advance(when))
        session.operator.submit(move)
    run_stepped(session.advance(at))
    with closing(create_keeper(setting)) as keeper:
        seen = build_shift_view(session, lambda then: keeper.follow(until(asked, then), then, project_run))
    return seen.uptime.value_ppm, seen.truth.value_ppm, seen.score, seen.stars


@pytest.mark.slow
def test_projecting_ahead_does_not_advance_the_run() -> None:
    """A move is then made before the projected instant."""
    setting, moves = configure_run(find_level("two-rooms")), ((19 * SECOND_US, parse_move("promote n2")),)
    with closing(create_keeper(setting)) as ahead, closing(create_keeper(setting)) as there:
        ahead.follow((), 18 * SECOND_US, project_run, 4 * SECOND_US)
        found = ahead.follow(moves, 20 * SECOND_US, project_run, 5 * SECOND_US)
        assert found == there.follow(moves, 25 * SECOND_US, project_run)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("level", "offer", "moves", "at"),
    [
        ("first-cut", "raft", [], 13_100_000),  # a deadline has passed since the last thing that happened
        ("two-rooms", "pb-async", [SPLIT], 25_000_000),
        pytest.param("odd-one-out", "pb-async", [], 70_000_000, marks=pytest.mark.soak),
    ],
)
def test_stopped_run_scores_what_the_screen_showed(level: str, offer: str, moves: list[str], at: int) -> None:
    """`run --until 25s --json` has the figures of the screen at 0:25."""
    result = run_level(find_level(level), strategy=offer, moves=moves, until_us=at).result
    ppm = [int(half.value * 1_000_000) for half in (result.uptime, result.truth)]
    assert on_screen(find_level(level), offer, moves, at) == (*ppm, result.score, result.stars)


@pytest.mark.slow
@pytest.mark.parametrize(
    "steps", [17 * SECOND_US, pytest.param(5 * SECOND_US, marks=pytest.mark.soak)], ids=["few", "all"]
)
@pytest.mark.parametrize("name", sample_cases(PLAYS, 1))
def test_projection_from_a_second_ago_is_still_accurate(name: str, steps: int) -> None:
    """Within two points of correctness and one of uptime. Win or loss agrees, unless it is that close."""
    level, play = PLAYS[name]
    setting = configure_run(level, offer=play.strategy, knobs=dict(play.knobs), seed=play.seed)
    asked = tuple(build_move_script(setting, play.moves))
    with closing(create_keeper(setting)) as early, closing(create_keeper(setting)) as exact:
        _compare(Session(setting), asked, early, exact, range(steps, level.duration_us + 1, steps))


def _compare(session: Session, asked: TimedMoves, early: RunKeeper, exact: RunKeeper, instants: range) -> None:
    for at in instants:
        for when, move in asked:
            if session.now <= when < at:
                run_stepped(session.advance(when))
                session.operator.submit(move)
        run_stepped(session.advance(at))
        session.judge.meters.update(at)
        live = session.judge.meters.tally
        projected = early.follow(until(asked, at - LATE_US), at - LATE_US, project_run).products[0].on(live)
        came = exact.follow(until(asked, at), at, project_run).products[0].on(live)
        truth, uptime = (abs(half(projected) - half(came)) for half in (_truth, _uptime))
        assert truth <= 20_000, f"truth at {at} us"
        assert uptime <= 10_000, f"uptime at {at} us"
        assert projected.holds == came.holds or max(truth, uptime) <= 20_000


def _truth(tally: Tally) -> int:
    return tally.truth.value_ppm


def _uptime(tally: Tally) -> int:
    return tally.uptime.value_ppm


@pytest.mark.slow
def test_writes_that_will_be_lost_are_projected_before_any_read_sees_it() -> None:
    """With two primaries, the old one's writes are charged from the moment that it acknowledged them."""
    setting = configure_run(find_level("two-rooms"), offer="pb-async")
    with closing(create_keeper(setting)) as keeper:
        moves = ((19 * SECOND_US, parse_move("promote n2")),)
        found = keeper.follow(moves, 22 * SECOND_US, project_run).products[0]
    assert isinstance(found, ProductProjection)
    assert {loss.nodes for loss in found.losses} == {("n1",)}
    assert found.charged > 100


@pytest.mark.slow
def test_projected_loss_stays_on_screen_when_a_fault_ends() -> None:
    """The last projection holds until the next arrives; otherwise doomed writes would count as kept."""
    setting, promote = configure_run(find_level("two-rooms"), offer="pb-async"), parse_move("promote n2")
    with closing(create_keeper(setting)) as keeper:
        found = keeper.follow(((19 * SECOND_US, promote),), 26 * SECOND_US, project_run)
    session = Session(setting)
    run_stepped(session.advance(19 * SECOND_US))
    session.operator.submit(promote)
    left = []
    for second in range(26, 50):
        run_stepped(session.advance(second * SECOND_US))
        left.append(build_shift_view(session, lambda _: found).truth.left_ppm)
    assert any(active.ended is not None for active in session.nemesis.begun)
    assert max(left) < 0


def test_score_with_writes_at_risk_also_gives_the_score_if_they_are_saved() -> None:
    played, settled = (Session(configure_run(find_level("two-rooms"), offer="pb-async")) for _ in range(2))
    for session in (played, settled):
        run_stepped(session.advance(19 * SECOND_US))
        session.operator.submit(parse_move("promote n2"))
        run_stepped(session.advance(22 * SECOND_US))
    found = run_stepped(project_run(settled))
    live, seen = build_shift_view(played), build_shift_view(played, lambda _: found)
    assert not live.if_saved
    assert seen.score < seen.if_saved == live.score


@pytest.mark.slow
def test_no_score_if_saved_is_shown_after_a_disk_wipe() -> None:
    played, settled = (Session(configure_run(find_level("somebody-elses-disk"), offer="sloppy")) for _ in range(2))
    for session in (played, settled):
        run_stepped(session.advance(session.duration - SECOND_US))
    found = run_stepped(project_run(settled))
    seen = build_shift_view(played, lambda _: found)
    assert seen.score < build_shift_view(played).score
    assert not seen.if_saved


@pytest.mark.parametrize(("is_certain", "spent"), [(False, 1), (True, 8)])
def test_the_best_case_includes_a_projected_loss_only_if_it_is_certain(is_certain: bool, spent: int) -> None:
    def tally(wrong: int) -> Tally:
        return Tally(ErrorBudget(900_000, Decimal(100)), ErrorBudget(900_000, Decimal(100), Decimal(wrong)), (700, 900))

    loss = ProjectedLoss(AnomalyKind.LOST_WRITE, "write", ("n1",), 7, Decimal(7), is_certain)
    status = BudgetStatus(0, tallies=(tally(8),), live=(tally(1),), losses=((loss,),))
    assert status.at_best == (tally(spent),)


@pytest.mark.parametrize("offer", ["async", "semi-sync"])
@pytest.mark.slow
def test_forecast_does_not_revive_a_wiped_node_for_a_pending_promotion(offer):
    level = find_level("keep-the-receipt")
    session, losses = Session(configure_run(level, offer=offer)), []

    async def main():
        await session.advance(8_000_000)
        session.submit("promote n1")
        losses.extend((await project_run(session)).products[0].losses)

    run_headless(session.timeline, main)
    counts = run_level(level, strategy=offer, moves=["8s promote n1"]).result.counts
    assert sum(loss.count for loss in losses) == counts.get("lost-write", 0) == {"async": 34, "semi-sync": 0}[offer]
