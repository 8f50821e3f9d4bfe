"""Which request the map shows for a region, what it may show of it, and its rows."""

import pickle
from dataclasses import replace

import pytest

from capgame.analyses.reruns.keeper import ReplayKeeper
from capgame.checkers.history.operation import Operation
from capgame.game.config import configure_run
from capgame.game.headless import run_level
from capgame.game.past import Moment
from capgame.game.session import Session
from capgame.levels.catalogue import find_level
from capgame.render.report.capture import FrameRecorder
from capgame.sim.stepped import run_stepped
from capgame.tui.engine.autopause import AutoPause
from capgame.tui.engine.rewind_history import RewindHistory
from capgame.tui.preferences.options import PlayerOptions
from capgame.values.legs import CUSTOMER, Leg, LegKind
from capgame.views.playback.moments import shift_view_query
from capgame.views.request_path import Outcome, path_to_show
from capgame.views.shift.builder import build_shift_view
from capgame.views.shift.request_samples import DecidedRequest, choose_sample
from tests.support.paths import MS, S, cape_write, row_level, watched_until
from tests.support.shift_moments import session_at

CUT = "faults: [{at: 1s, cut: cape | bay mesa glen}]"


def request(time_ms, outcome=Outcome.SERVED, f="read", deadline_ms=100):
    op = Operation(1, 0, "cape", f, "k0", None, 0, 0, deadline_ms * MS, ended=time_ms * MS)
    return DecidedRequest(time_ms * MS, outcome, op, outcome in (Outcome.SERVED, Outcome.LATE))


def view_at(level, seconds):
    return build_shift_view(watched_until(level, seconds))


def test_a_healthy_region_shows_a_typical_request_of_the_kind_nearest_its_deadline():
    reads = [request(time_ms) for time_ms in (2, 3, 4, 5, 6)]
    writes = [request(time_ms, f="write") for time_ms in (40, 50, 99)]
    sample = choose_sample(reads + writes)
    assert (sample.answer_us, sample.typical) == (5 * MS, writes[1])


@pytest.mark.parametrize(("served", "shown"), [(9, Outcome.LATE), (10, Outcome.SERVED)])
def test_a_region_suffers_once_a_tenth_of_its_requests_fail(served, shown):
    assert choose_sample([request(5)] * served + [request(300, Outcome.LATE)]).typical.outcome is shown


def test_a_suffering_region_shows_its_commonest_failure():
    refused = [request(time_ms, Outcome.REFUSED) for time_ms in (2, 3, 900)]
    sample = choose_sample([request(5)] * 7 + [request(300, Outcome.LATE)] * 2 + refused)
    assert (sample.typical, sample.failed_share) == (refused[1], 5 / 12)


def test_the_path_has_the_regions_own_figure_instead_of_one_that_nearly_equals_it():
    requests = [request(time_ms, Outcome.LATE) for time_ms in (196, 200)]
    requests += [request(time_ms, Outcome.LATE, "write") for time_ms in (202, 204, 206)]
    sample = choose_sample(requests)
    assert sample.typical.time_us == sample.answer_us == 202 * MS


def test_the_region_that_suffers_most_is_shown_unless_another_is_selected():
    paths = view_at(row_level(), 3).paths
    assert [paths[region].outcome for region in ("bay", "mesa", "cape")] == ["served", "served", "late"]
    assert (path_to_show(paths).region, path_to_show(paths, "mesa").region) == ("cape", "mesa")


def test_without_suffering_the_slowest_region_is_shown():
    path = cape_write(outcome=Outcome.SERVED)
    paths = {name: replace(path, region=name, total_us=ms * MS) for name, ms in (("a", 40), ("b", 95), ("c", 100))}
    assert path_to_show(paths).region == "b"  # as slow as "c", but for jitter
    paths["a"] = replace(paths["a"], outcome=Outcome.REFUSED, failures_per_second=1)
    assert path_to_show(paths).region == "a"


def test_a_path_stays_for_a_second():
    session = watched_until(row_level(jitter="10%", deadline="400ms"), 3)
    seen = []
    for tenth in range(30, 41):
        run_stepped(session.advance(tenth * S // 10))
        seen.append(build_shift_view(session).paths)
    assert seen[:-1] == [seen[0]] * 10
    assert seen[-1] != seen[0]


def test_the_beginning_of_trouble_shows_before_the_second_is_over():
    level = row_level(deadline="200ms", extra="faults: [{at: 3s, crash: n1}]")
    assert view_at(level, 3.9).paths["cape"].outcome is Outcome.UNANSWERED


def test_in_fog_a_path_has_only_what_the_customer_knows():
    level = row_level(cluster="fog: on\n  monitor: {sites: [n1]}", extra=CUT)
    paths = view_at(level, 5).paths
    for path in paths.values():
        assert {leg.source for leg in path.legs if leg.time_us} == {CUSTOMER}
        assert not any(leg.replied for leg in path.legs)
    assert (paths["cape"].outcome, paths["cape"].error) == (Outcome.REFUSED, "")
    assert "leader" in view_at(row_level(extra=CUT), 5).paths["cape"].error


def test_a_failed_request_does_not_point_at_an_undiscovered_fault():
    def nodes_named(options):
        level = row_level("majority: {}", extra=f"faults: [{{at: 1s, cut: cape | bay mesa glen{options}}}]")
        return {name for leg in view_at(level, 4).paths["cape"].legs for name in (leg.target, *leg.missing)}

    assert {"n1", "n2", "n3"} <= nodes_named("")
    assert nodes_named(", unseen: 20s") <= {"n4", "n5"}


def test_an_answered_request_does_not_point_at_an_undiscovered_slow_link():
    def targets(options):
        level = row_level(extra=f"faults: [{{at: 1s, link: bay <-> cape, delay: 50ms{options}}}]", deadline="1s")
        return {leg.target for leg in view_at(level, 4).paths["cape"].legs}

    assert "n1" in targets("")
    assert targets(", unseen: 20s") <= {"n4", "n5"}


def test_paths_do_not_tell_which_cause_the_night_has():
    causes = """causes: {one: {was: "A lost answer."}, two: {was: "A crash."}}
faults: [{at: 20s, lose: answer n1 -> client, if: one}, {at: 20s, crash: n2, if: two}]"""
    kinds = {}
    for seed in "AB":
        session = Session(configure_run(row_level(extra=causes), seed=seed), watched=True)
        run_stepped(session.advance(3 * S))
        kinds[session.level.faults[0].word] = [leg.kind for leg in build_shift_view(session).paths["cape"].legs]
    assert kinds["lose"] == kinds["crash"]


def test_a_node_that_answered_each_try_for_a_lock_is_not_called_silent_in_fog():
    workload = "{kind: lock, locks: 1, work: 100%, hold: 400ms}"
    level = row_level(workload=workload, deadline="1s", cluster="resource: [n5]\n  fog: on\n  monitor: {}")
    path = view_at(level, 6).paths["bay"]
    assert [row.labels[0] for row in path.rows(3)] == [f"2,000 ms, last asked {path.legs[0].target}"]


def test_a_region_out_of_sight_has_no_path():
    view = view_at(row_level(cluster="ops: bay", extra=f"{CUT}\nshow: {{far-side: off}}"), 3)
    assert "cape" not in view.paths
    assert view.groups[-1].answer_us is None
    assert view.paths["bay"].legs[-1].replied == ("n1", "n2", "n3")


def test_a_session_that_nobody_watches_has_answer_times_but_no_paths():
    view = build_shift_view(session_at(row_level(), 2))
    assert not view.paths
    assert view.groups[-1].answer_us > 140 * MS


@pytest.mark.slow
def test_looking_back_rewinding_and_a_report_show_the_paths_of_the_live_run():
    level = row_level(jitter="10%", extra="faults: [{at: 6s, crash: n3}]")
    config, at = configure_run(level), 7_500_000
    live = view_at(level, at / S).paths
    assert any(leg.kind is LegKind.QUORUM for leg in live["cape"].legs)

    keeper = ReplayKeeper(config)
    assert pickle.loads(pickle.dumps(keeper.query_past((), at, shift_view_query(0)))).paths == live
    keeper.close()

    rewind = RewindHistory(config, AutoPause(PlayerOptions()))
    rewind.prepare_in_background(Moment(at, 0), (), float("inf"))
    assert build_shift_view(rewind.take_session(rewind.point_at(Moment(at, 0)), ())).paths == live

    recorder = FrameRecorder(level)
    hooks = [(time, hook) for time, hook in recorder.hooks if time == at]
    run = run_level(level, hooks=hooks, begun=recorder.on_session_start)
    assert recorder.finish(run.result).views[0][0].paths == live


def test_rows_keep_every_long_leg_if_there_is_room_and_join_a_route_if_not():
    path = cape_write()
    assert len(path.rows(4)) == 2, "2 ms to the first node need no row"
    far = replace(path, legs=(path.legs[0].lengthened(38_000), *path.legs[1:]), total_us=path.total_us + 38_000)
    assert [row.labels[0] for row in far.rows(4)] == [
        "40 ms to n5", "101 ms to leader n2", "101 ms for 3 of 5: n2 n3 n4"
    ]  # fmt: skip
    assert len(far.rows(2)) == 2
    route, quorum = path.rows(2)
    assert route.labels[0] == "103 ms to leader n2 via n5"
    assert [stop.region for stop in (*route.stops, *quorum.stops)] == ["cape", "cape", "bay", "bay", "cape"]


@pytest.mark.parametrize("most", [1, 2, 3, 4])
def test_the_rows_add_up_to_the_total_although_each_is_rounded(most):
    kinds = [LegKind.TRIP, LegKind.QUEUE, LegKind.QUORUM, LegKind.WAIT, LegKind.QUEUE]
    legs = tuple(Leg(kind, "n2", "n4" if kind is LegKind.QUORUM else "n2", 10_400) for kind in kinds)
    path = cape_write(legs=legs, total_us=52 * MS)
    rows = path.rows(most)
    assert len(rows) == most
    assert sum(row.time_ms for row in rows) == 52
    for row in rows:
        for label in row.labels:
            assert sum(int(part.split()[0]) for part in label.split(" + ")) == row.time_ms


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "second", "choices", "region", "words"),
    [
        ("aftershocks", 45, {"offer": "majority", "knobs": {"place": "0-5-2"}}, "hills", "2 of 7, needs 4"),
        ("storm-warning", 8, {"offer": "r3-w3", "seed": "OAK", "knobs": {"place": "3-1-1"}}, "south", "needs 3"),
    ],
)
def test_a_quorum_that_falls_short_says_how_many_it_needed(name, second, choices, region, words):
    session = Session(configure_run(find_level(name), **choices), kernel="stepped", watched=True)
    run_stepped(session.advance(second * 1_000_000))
    assert words in build_shift_view(session).paths[region].rows(2)[-1].labels[0]
