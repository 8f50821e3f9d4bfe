"""The correctness meter is named for the harm that can happen in the level, and keeps that name."""

import re
from decimal import Decimal

import pytest

from capgame.checkers.anomaly import AnomalyKind
from capgame.game.headless import run_level
from capgame.game.results.projection import ProductProjection, ProjectedLoss, RunProjection
from capgame.game.runs import ScoredRun
from capgame.i18n import using_level_words
from capgame.levels.loader import load_text
from capgame.playground.state import with_unlimited_moves
from capgame.render.report.result_text import meter_lines
from capgame.render.shift.meters import draw_meters
from capgame.render.state import RenderState
from capgame.tui.messages import StartShift
from capgame.tui.shift.screen import ShiftScreen
from capgame.views.debrief.meters import final_meters
from capgame.views.shift.builder import build_shift_view
from capgame.views.shift.outlook import outlook_view
from tests.support.own_units import small_level
from tests.support.players import playing

LISTS = "tickets, seats: 30, reserve: 50%, list: 50%"
VOTES = "counter, keys: 1, add: 100%"
QUORUM = "{quorum: {r: 1, w: 1}}"
CAUSES = """\
causes: {link: {was: A cut.}, disk: {was: A wipe.}}
faults: [{at: 3s, for: 10s, cut: a | b}, {at: 4s, for: 2s, crash: n3, disk: wipe, if: disk}]
"""


def load(**parts):
    return load_text(small_level(**parts), "level.yaml")


def meter(level, **choices):
    run = run_level(level, traced=False, **choices)
    return final_meters(ScoredRun.of(run))[1], run.result


@pytest.mark.sampled
@pytest.mark.parametrize(
    ("parts", "name"),
    [
        ({"prices": "stale-read: 2"}, "OVERSOLD DOSES"),
        ({"workload": LISTS, "score": "model: eventual"}, "OVERSOLD DOSES"),
        ({"workload": LISTS, "score": "model: eventual", "prices": "oversold: 3"}, "OVERSOLD DOSES"),
        ({"workload": LISTS}, "WRONG ANSWERS"),
        ({"strategies": QUORUM, "prices": "oversold: 3, lost-seat: 3"}, "WRONG ANSWERS"),
        ({"fault": "crash: n3, disk: wipe"}, "WRONG ANSWERS"),
        ({"workload": VOTES, "strategies": QUORUM}, "LOST DOSES"),
        ({"workload": VOTES, "strategies": QUORUM, "prices": "lost-add: 0.5"}, "LOST DOSES"),
        ({"workload": "register, keys: 2, reads: 50%"}, "STALE READS"),
        ({"workload": "bank, accounts: 1, withdraw: 100%"}, "OVERDRAFTS"),
    ],
)
def test_every_offer_has_the_same_name_and_a_count_of_its_harms(parts, name):
    level = load(**parts)
    for offer in level.offers:
        final, result = meter(level, strategy=offer.name)
        assert final.name.harm == name
        assert final.reading.figure == str(sum(anomaly.price > 0 for anomaly in result.anomalies))


@pytest.mark.parametrize(
    "parts",
    [
        {"workload": LISTS, "prices": "oversold: 3"},
        {"workload": "bank, accounts: 1, sums: 50..250, withdraw: 100%"},
    ],
)
def test_harms_at_different_prices_are_points_under_every_offer(parts):
    level = load(**parts)
    for offer in level.offers:
        final, result = meter(level, strategy=offer.name)
        assert (final.name.harm, final.reading.figure) == ("PENALTY POINTS", f"{result.truth.spent:,.0f}")


def test_name_does_not_give_the_nights_cause_away():
    level = load_text(re.sub(r"faults:.*\n", CAUSES, small_level()), "level.yaml")
    runs = [run_level(level, seed=seed, traced=False) for seed in ("KIWI", "A1", "A2", "A3")]
    assert {run.config.level.cause for run in runs} == {"link", "disk"}
    assert {final_meters(ScoredRun.of(run))[1].name.harm for run in runs} == {"WRONG ANSWERS"}


def test_forbidden_harm_has_a_limit_of_zero():
    final, result = meter(load(score="correctness: 10%, contracts: [no-oversell]"), strategy="crdt")
    assert not result.truth.overspent
    assert (final.name.harm, final.limit, final.is_over) == ("OVERSOLD DOSES", "max 0", True)


def test_harm_from_a_move_of_the_playground_is_shown_beside_the_count():
    level = with_unlimited_moves(load(strategies="[primary-backup]", prices="oversold: 3, lost-seat: 5"))
    result = run_level(level, moves=["5s promote n3"]).result
    oversold = sum(anomaly.price == 3 for anomaly in result.anomalies)
    lost = result.counts["lost-seat"]
    assert re.match(rf"OVERSOLD DOSES .* {oversold} \+{5 * lost} pts", meter_lines(ScoredRun(level, result))[1])


async def start(player, offer):
    player.app.post_message(StartShift(offer, seed="KIWI"))
    await player.until(lambda: isinstance(player.app.screen, ShiftScreen))


async def play_until(player, at_us):
    """Return the screen's text at each frame."""
    screens = []
    while player.shift.view.now < at_us:
        await player.frames(1, 200_000)
        screens.append(str(player.text))
        if not player.shift.live.running:
            await player.press("space")
    return screens


@pytest.mark.soak
async def test_name_is_the_same_from_the_choice_to_the_result(tmp_path):
    async with playing(tmp_path, level=load(prices="stale-read: 2", allow="freeze"), size=(120, 40)) as player:
        screens = [str(player.text)]
        await start(player, "crdt")
        screens += await play_until(player, 12_000_000)
        await player.until_it_is_over()
        await player.until_analysed()
        screens.append(str(player.text))
    assert all("OVERSOLD DOSE" in screen for screen in screens)


@pytest.mark.parametrize("width", [80, 120])
def test_lost_updates_are_at_risk_on_the_meter_beside_an_outlook(width):
    level = load(workload=VOTES, strategies=QUORUM, score="correctness: 10%")
    session = run_level(level, until_us=8_000_000).session
    lost = ProjectedLoss(AnomalyKind.LOST_ADD, "add", ("n3",), 81, Decimal(81))
    projection = RunProjection(session.now, (ProductProjection(Decimal(0), Decimal(81), (), (lost,)),))
    state = RenderState(outlook=outlook_view(session, None, None, None))
    canvas = state.canvas(width, 4)
    with using_level_words(level.words):
        draw_meters(canvas, 0, build_shift_view(session, projected=lambda _: projection), state)
    assert "0 LOST DOSES, 81 at risk" in canvas.text()
