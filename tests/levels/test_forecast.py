"""What a forecast announces, where it is drawn, and how the clock and previews use it."""

import pytest

import capgame
from capgame.api.forecast import observe_forecast
from capgame.game.config import configure_run
from capgame.game.session import Session
from capgame.i18n import tr
from capgame.levels import forecast
from capgame.levels.catalogue import find_level
from capgame.levels.forecast import BEFORE_SHIFT, forecast_at, reveals_night
from capgame.levels.loader import load_text
from capgame.levels.nights import NIGHT_SEEDS, draw_night, seeds_with_cause
from capgame.render.shift.screen import draw_shift
from capgame.render.state import RenderState
from capgame.render.timeline.forecast import draw_forecast
from capgame.sim.nemesis.variation import TimeRange
from capgame.sim.stepped import run_stepped
from capgame.tui.briefing.screen import BriefingScreen
from capgame.tui.engine.autopause import AutoPause
from capgame.tui.messages import StartShift
from capgame.tui.preferences.options import PlayerOptions
from capgame.values.units import SECOND_US as S
from capgame.views.briefing.chooser import LevelExperience
from capgame.views.briefing.details import briefing_view
from capgame.views.forecast.builder import forecast_view
from capgame.views.playback.chooser import chooser_view
from capgame.views.shift.aftermath import CATCH_UP_US
from capgame.views.shift.builder import build_shift_view
from capgame.views.shift.decisions import next_decision_time, skip_target
from tests.support.announced_cut import ANNOUNCED, NIGHT
from tests.support.players import playing
from tests.support.previews import instant_preview, outlook_of, tried_preview
from tests.support.shift_moments import run, screen

LEVEL = """
capgame: 1
id: weather
cluster:
  regions:
    us: {nodes: n1, clients: 2/s}
    eu: {nodes: n2 n3, clients: 3/s}
causes:
  calm: {was: Calm.}
  late: {was: Late., clients: {eu: {0s: 3/s, 20s: 9/s}}}
  busy: {was: Busy., clients: {eu: {0s: 5/s, 20s: 12/s}}}
strategies: [primary-backup]
workload: {kind: tickets, seats: 90, reserve: 50%, list: 50%}
duration: 60s
faults:
  - {at: 10s..14s, for: 12s..15s, cut: us | eu, page: never}
  - {at: fault 1 + 22s, for: 3s, crash: n2 or n3, page: never, if: late}
  - {at: 42s, for: 4s, pause: n1, page: never, if: calm or late}
  - {at: 42s, for: 11s, pause: n1, page: never, if: busy}
  - {at: 55s, for: 2s, crash: n1, unseen: 2s}
pages:
  - {at: 3s, say: News.}
moves: {allow: [promote]}
score: {uptime: 50%}
"""


def level_with(announcements):
    return load_text(f"{LEVEL}forecast: [{announcements}]\n", "weather.yaml")


def nights(level):
    return [draw_night(level, seed) for seed in NIGHT_SEEDS[:30]]


def seconds(low, high):
    return TimeRange(low * S, high * S)


def session_at(level, second, seed=""):
    session = Session(configure_run(level, seed=seed), traced=False)
    run_stepped(session.advance(second * S))
    return session


def test_a_range_is_the_same_on_every_night():
    level = level_with("{faults: range, crowds: range}")
    first, *others = (forecast_at(night, 9 * S) for night in nights(level))
    assert all(other == first for other in others)
    assert [(fault.begins, fault.ends, fault.certain, len(fault.variants)) for fault in first.faults] == [
        (seconds(10, 14), seconds(22, 29), True, 1),
        (seconds(32, 36), seconds(35, 39), False, 2),
        (seconds(42, 42), seconds(46, 53), True, 1),
    ]
    assert first.crowds["eu"] == ((0, 20 * S, 3000, 5000), (20 * S, 60 * S, 3000, 12000))
    assert first.requests == (300, 700)
    assert not reveals_night(level)


def test_a_fault_under_way_keeps_the_range_of_its_end():
    for night in nights(level_with("{faults: range}")):
        assert [fault.ends for fault in forecast_at(night, 45 * S).faults] == [seconds(46, 53)]
        assert len(forecast_at(night, 46 * S).faults) == (night.cause == "busy")


@pytest.mark.parametrize("cause", ["late", "busy"])
def test_an_exact_forecast_is_what_then_happens_except_for_unseen_faults(cause):
    level = level_with("{faults: exact}")
    seed = next(seeds_with_cause(level, cause))
    with capgame.start(level, seed=seed) as game:
        announced = [(fault.targets, fault.start, fault.end) for fault in game.observe().forecast.faults]
    *happened, _ = session_at(level, 59, seed).nemesis.begun
    assert announced == [((one.target,), (one.began / S,) * 2, (one.ended / S,) * 2) for one in happened]


def test_an_announcement_waits_for_its_page_and_keeps_to_its_period():
    level = level_with("{from: page 1, faults: start, crowds: range, since: 10s, until: 42s}")
    assert forecast_at(level, 3 * S - 1) == forecast_at(level_with(""), 3 * S)
    forecast = forecast_at(level, 3 * S)
    assert [(fault.variants[0].word, fault.ends) for fault in forecast.faults] == [("cut", None)]
    assert forecast.crowds["us"] == ((10 * S, 42 * S, 2000, 2000),)
    assert forecast.requests is None


def test_a_range_leaves_out_only_the_causes_that_exact_announcements_rule_out():
    level = level_with("{crowds: range}, {crowds: exact, until: 20s}")
    rates = {night.cause: forecast_at(night, 0).crowds["eu"][-1][2:] for night in nights(level)}
    assert rates == {"calm": (3000, 9000), "late": (3000, 9000), "busy": (12000, 12000)}


def test_a_forecast_keeps_the_hash():
    assert level_with("{faults: exact}").hash == level_with("").hash


@pytest.mark.parametrize(
    "text", ["{}", "{crowds: start}", "{from: page 0, faults: exact}", "{faults: exact, since: 9s, until: 9s}"]
)
def test_a_meaningless_announcement_is_an_error(text):
    with pytest.raises(capgame.BadInput, match=r"forecast\[0\]"):
        level_with(text)


def test_an_announcement_without_effect_is_noted():
    level = level_with("{from: page 2, crowds: exact}, {faults: exact, since: 43s}, {crowds: exact, since: 60s}")
    assert [note.thing for note in level.warnings] == ["forecast[0].from", "forecast[1].faults", "forecast[2].since"]


def test_the_chart_marks_what_is_uncertain():
    level = level_with("{faults: range, until: 30s}, {crowds: range}")
    canvas = RenderState().canvas(66, 4)  # a column for each second
    draw_forecast(canvas, forecast_view(level, BEFORE_SHIFT))
    heading, us, eu, _ = canvas.text().splitlines()
    assert tr("forecast.for-seats", customers="150–350", seats=90) in heading
    assert us[14:33] == "????" + "╲cut off" + "?" * 7
    assert eu[4:64] == "3–5/s".ljust(20, "░") + "3–12/s".ljust(40, "░")


def test_the_clock_stops_in_time_for_a_promotion_before_the_earliest_start():
    level, pause = level_with("{faults: range}"), AutoPause(PlayerOptions())
    session = session_at(level, 3)
    assert pause.next_page_time(session, 20 * S) == next_decision_time(session) == 7 * S
    assert "0:10–0:14" in pause.check_page(session_at(level, 7)).message
    assert pause.next_page_time(session_at(level_with("{crowds: exact}"), 3), 20 * S) is None


ONE_FAULT = """
capgame: 1
id: one-fault
cluster: {{regions: {{us: {{nodes: n1, clients: 2/s}}, eu: {{nodes: n2 n3, clients: 3/s}}, ap: {{nodes: n4 n5}}}}}}
strategies: {{raft: {{leader: n1}}}}
workload: {{kind: register, keys: 1}}
duration: 20s
faults: [{faults}]
forecast: [{{faults: exact}}]
moves: {{allow: [{verbs}]}}
score: {{uptime: 50%}}
"""


@pytest.mark.parametrize(
    ("fault", "verbs", "ending"),
    [
        ("crash: us", "transfer", "It will hit n1, which leads now. There is still time to transfer."),
        ("crash: eu", "transfer", None),
        ("crash: eu", "route, transfer", "There is still time to route."),
        ("crash: ap", "route, transfer", None),
        ("crash: ap", "freeze", "There is still time to freeze."),
        ("cut: us | eu ap", "route, transfer", "There is still time to transfer."),
        ("cut: n1 | n2 n3 n4 n5", "route", "There is still time to route."),
        ("cut: eu | ap", "transfer", None),
    ],
)
def test_the_clock_stops_before_an_announced_fault_only_if_a_move_could_prepare_for_it(fault, verbs, ending):
    level = load_text(ONE_FAULT.format(faults=f"{{at: 4s, for: 5s, {fault}, page: never}}", verbs=verbs))
    pause = AutoPause(PlayerOptions())
    reason = pause.check_page(session_at(level, 2))
    if ending is None:
        assert reason is None
        assert pause.next_page_time(session_at(level, 1), 20 * S) is None
    else:
        assert reason.message.endswith(ending)
        assert ("leads" in reason.message) == ("leads" in ending)
        assert pause.next_page_time(session_at(level, 1), 20 * S) == 2 * S


def test_a_stop_is_still_checked_for_a_leader_that_is_elected_on_the_way():
    faults = "{at: 1s, crash: n1, page: never}, {at: 9s, crash: eu ap, page: never}"
    level = load_text(ONE_FAULT.format(faults=faults, verbs="transfer"))
    pause = AutoPause(PlayerOptions())
    assert pause.next_page_time(session_at(level, 0), 20 * S) is None
    assert pause.next_check_time(session_at(level, 0), 20 * S) == 7 * S
    assert "which leads now" in pause.check_page(session_at(level, 7)).message


def test_skipping_goes_to_an_announced_heal():
    session = session_at(find_level("two-box-offices"), 13)
    assert skip_target(session, build_shift_view(session)) == 38 * S + CATCH_UP_US


def test_refunds_that_open_at_a_heal_share_its_stop():
    assert next_decision_time(session_at(find_level("volunteers-wanted"), 5)) == 32 * S + CATCH_UP_US


def test_a_replay_of_counts_is_not_said_to_overwrite_anything():
    session = session_at(find_level("skeleton-crew"), 3)
    assert session.submit("promote n2").accepted
    run_stepped(session.advance(16 * S))
    preview = instant_preview(session, "reconcile all replay")
    assert preview.looks_good
    assert not preview.harmful


def test_skipping_stops_at_a_silent_cut_that_a_later_page_has_nothing_to_do_with():
    assert next_decision_time(session_at(find_level("any-port"), 8)) == 10 * S


@pytest.mark.parametrize(("announcement", "expected"), [("{faults: range}", True), ("{crowds: exact}", False)])
def test_an_outlook_includes_a_coming_cut_only_if_it_is_announced(announcement, expected):
    outlook = outlook_of(session_at(level_with(announcement), 9))
    assert bool(outlook.products[0].failed) == expected


@pytest.mark.slow
def test_a_preview_includes_a_heal_that_precedes_the_move():
    level = level_with("{faults: exact}")
    session = session_at(level, (level.faults[0].at + level.faults[0].for_us) // S - 1)
    assert tr("preview.two-primaries") not in tried_preview(session, "promote n2").sentence


def test_the_preview_of_a_second_rebalance_allows_for_the_first():
    session = session_at(find_level("any-port"), 0)
    assert session.submit("rebalance n2 n1 9000").accepted
    expected = tr("preview.gives-and-keeps", giver="n2", taker="n3", amount=2000, kept=15680 - 9000 - 2000)
    assert instant_preview(session, "rebalance n2 n3 2000").sentence == expected


def test_the_finale_has_its_cuts_rates_and_seats_on_a_small_screen():
    view = build_shift_view(session_at(find_level("closing-night"), 6))
    text = draw_shift((80, 24), view, RenderState()).text()
    assert all(part in text for part in ("─0:28─", "─0:50─", "⌂ 14/s", "12–14"))
    assert "0:42" not in text
    chips = "675 seats left", "695 seats left", "turned away"
    assert all(chip in " ".join(text.split()) for chip in chips)


@pytest.mark.parametrize(("name", "price"), [("closing-night", "without a seat"), ("43-seconds", "2 per diverged")])
def test_the_choice_page_lists_every_price(name, price):
    assert price in chooser_view(find_level(name), {}, LevelExperience()).products[0].limits.prices


@pytest.mark.slow
async def test_every_night_that_is_played_was_first_on_the_choice_page(tmp_path):
    level, seeds = level_with("{faults: exact, crowds: exact}"), []
    async with playing(tmp_path, size=(80, 24), level=level, skip_home=True, chosen=False) as player:
        for keys in ((), (), ("s",)):
            if seeds:
                player.app.post_message(StartShift())
            await player.until(lambda: isinstance(player.app.screen, BriefingScreen))
            await player.press(*keys)
            shown = player.app.screen.plan.chooser.forecast
            await player.press("enter")
            assert shown == forecast_view(player.shift.config.level, BEFORE_SHIFT)
            seeds.append(player.shift.config.seed)
    assert seeds[0] != seeds[1] == seeds[2]


def test_the_timeline_says_that_only_the_end_of_a_cut_is_unknown():
    text = screen(build_shift_view(run("closing-night", "primary-backup", "BORI6", 1)))
    assert "╲n1 cut off until ?" in text


@pytest.mark.parametrize("hiding", ["", ", unseen: 20s"])
def test_the_forecast_does_not_leak_a_hidden_start(hiding):
    level = load_text(NIGHT.replace("at: 10s", f"at: 5s..15s{hiding}") + "forecast: [{faults: range, crowds: exact}]")
    _, early, *_, late = sorted((draw_night(level, seed) for seed in "ABCDE"), key=lambda night: night.faults[0].at)
    start = early.faults[0].at
    for show in (forecast.forecast_at, forecast_view, observe_forecast):
        assert (show(early, start) == show(late, start)) == bool(hiding)
        for now in (start - 1, 5 * S, -1):  # as after a rewind
            assert show(early, now) == show(late, now)


def test_the_forecast_is_worked_out_once_for_all_frames(monkeypatch):
    level = load_text(ANNOUNCED)
    assert forecast_view(level, 0).faults
    monkeypatch.delattr(forecast, "_covered_faults")
    assert [len(forecast_view(level, at).faults) for at in (S, 19 * S - 1, 19 * S)] == [1, 1, 0]


def test_the_details_have_the_rates_of_the_forecast():
    level = find_level("skeleton-crew")
    brief, night = briefing_view(level, night="WASA6"), draw_night(level, "WASA6")
    for shown, real in zip(brief.regions, night.cluster.regions, strict=True):
        assert list(shown.load) == [(step.at, step.milli, step.milli) for step in real.clients]
    assert brief.contract.requests == brief.contract.max_requests
