"""The logs, stamps and hints in the table of replicas are those on the nodes' disks."""

import random
import re
from dataclasses import replace

import pytest

from capgame.game.headless import run_level
from capgame.levels.loader import load_text
from capgame.render.glyphs import RenderMode
from capgame.render.map.chip_layout import chip_inside
from capgame.render.map.cluster_map import map_layout
from capgame.render.shift.screen import draw_shift, shift_layout
from capgame.render.state import RenderState
from capgame.strategies.raft.strategy import RaftInspector
from capgame.strategies.stored import Amounts, Hint, Log, Stamped
from capgame.values.vector import Dot
from capgame.views.shift.builder import build_shift_view
from capgame.views.shift.stores.cells import key_cell
from capgame.views.shift.stores.pictures import with_stores
from capgame.views.wording.versions import format_vector
from tests.support.experiments import Experiment
from tests.support.replica_table import drawn_logs, table_rows

CUT = "cut eu | us"
SMALL, LARGE = (80, 24), (200, 60)
STUBBORN_RAFT = "raft: {leader: n1, check-quorum: off, pre-vote: off}"
FORK = CUT, "write n1", "write n1", "write n3"


def level_text(strategy, workload="register", cluster="", more=""):
    return f"""
capgame: 1
id: stores
cluster:
  regions:
    us: {{nodes: n1 n2, clients: 0/s}}
    eu: {{nodes: n3 n4 n5, clients: 0/s}}
  {cluster}
strategies:
  {strategy}
workload: {{kind: {workload}}}
deadline: 400ms
duration: 90s
score: {{uptime: 90%}}
{more}
"""


def chips(experiment, size=SMALL):
    """Return the text inside each chip, in ASCII."""
    view, state = experiment.view, RenderState(mode=RenderMode.ASCII, is_editable=True)
    area = shift_layout(*size, view, state).map
    rows = draw_shift(size, view, state).text().splitlines()[area.y :]
    rects = {name: chip_inside(rect) for name, rect in map_layout(area.width, area.height, view).chips.items()}
    return {name: "\n".join(row[own.x : own.right] for row in rows[own.y : own.bottom]) for name, own in rects.items()}


def rows(experiment, size=SMALL):
    return table_rows(experiment.view, size)


def random_steps(strategy, seed):
    rng, experiment = random.Random(seed), Experiment(level_text(strategy))
    for action in ("write", CUT, "write", "write", "heal"):
        yield experiment.do(f"write n{rng.randint(1, 5)}" if action == "write" else action)


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(3))
@pytest.mark.parametrize("strategy", [STUBBORN_RAFT, "chain: {}", "primary-backup: {}"])
def test_drawn_logs_equal_the_disks_and_share_their_columns(strategy, seed):
    for experiment in random_steps(strategy, seed):
        for name, drawn in drawn_logs(experiment.view, LARGE).items():
            machine = experiment.session.cluster.machines[name]
            start = machine.disk.get("start", (0, 0))[0]
            stored = dict(enumerate(machine.disk.log("log").slice(0, 99), start + 1))
            assert {index: cell.term for index, cell in drawn.items()} == {at: own[0] for at, own in stored.items()}
            for index, (_, write) in stored.items():
                assert drawn[index].command == (f"x={write.value}" if write else "")
                if "primary" not in strategy:
                    assert drawn[index].is_committed == (index <= machine.node.log.commit)


@pytest.mark.slow
@pytest.mark.parametrize("seed", range(4))
def test_drawn_stamps_and_hints_equal_the_disks(seed):
    for experiment in random_steps("quorum: {sloppy: on}", seed):
        machines = experiment.session.cluster.machines
        for name, text in rows(experiment, LARGE).items():
            disk = machines[name].disk
            hints = {(home, str(cell.versions[0].value)) for home in machines if (cell := disk.get((home, "x")))}
            assert set(re.findall(r"hint for (\w+): (\d+)", text)) == hints
            assert not (hints and "doesn't store" in chips(experiment)[name])
            versions = disk["x"].versions if "x" in disk else ()
            stamps = [(float(at), node) for at, node in re.findall(r"stamped (\S+) s by (\w+)", text)]
            assert stamps == [(pytest.approx(own.at / 1e6, abs=6e-4), own.dot.actor[:2]) for own in versions]


@pytest.mark.slow
def test_overwritten_entries_are_marked_where_they_stood_and_again_in_a_replay():
    experiment = Experiment(level_text(STUBBORN_RAFT)).do(*FORK)
    before = drawn_logs(experiment.view, LARGE)
    after = drawn_logs(experiment.do("heal").view, LARGE)
    for name in ("n1", "n2"):
        unconfirmed = [index for index, cell in before[name].items() if not cell.is_committed]
        assert [index for index, cell in after[name].items() if cell.is_overwritten] == unconfirmed == [2, 3]
        assert "* replaced (1 x=1) (1 x=2)" in rows(experiment, LARGE)[name]
    assert "*" not in rows(experiment, LARGE)["n4"]
    replayed = run_level(load_text(experiment.level.source, "replay"), until_us=experiment.session.now).session
    assert with_stores(build_shift_view(replayed), replayed).stores == experiment.view.stores


@pytest.mark.slow
def test_the_end_of_a_short_log_stays_in_sight_beside_a_long_one():
    experiment = Experiment(level_text(STUBBORN_RAFT)).do(*FORK, *["write n3"] * 20)
    drawn = drawn_logs(experiment.view, SMALL)
    assert max(drawn["n1"]) == 3
    assert max(drawn["n3"]) == experiment.session.cluster.machines["n3"].node.log.entries.last > 20
    assert drawn["n1"][1].term == drawn["n3"][1].term
    assert drawn["n1"][2].term != drawn["n3"][2].term


@pytest.mark.sampled
@pytest.mark.parametrize(
    ("strategy", "workload", "actions", "node", "pattern"),
    [
        ("majority: {}", "register", ["write n1", "write n3"], "n2", "2 version 2 by n3"),
        ("crdt: {register: mv}", "register", [*FORK, "heal"], "n5", r"2 \[n1:2] \| 3 \[n3:1]"),
        ("quorum: {n: 5, conflict: siblings}", "register", [*FORK, "heal"], "n5", r"2 \[n1:2] \| 3 \[n3:1]"),
        ("quorum: {sloppy: on}", "register", [CUT, "write n1"], "n2", r"hint for n\d: 1"),
        ("crdt: {}", "counter, add: 100%", ["add n1", CUT, "add n3"], "n2", r" n1:1$"),
        ("escrow: {}", "tickets, seats: 10, reserve: 100%", [CUT, "reserve n3"], "n4", "n1:2 n2:2 n3:1 n4:2 n5:2"),
        ("escrow: {}", "tickets, seats: 10, reserve: 100%", [CUT, "reserve n3"], "n1", "n1:2 n2:2 n3:2 n4:2 n5:2"),
    ],
)
def test_a_node_shows_what_it_has_heard(strategy, workload, actions, node, pattern):
    assert re.search(pattern, rows(Experiment(level_text(strategy, workload)).do(*actions))[node])


def test_a_stamp_is_the_time_on_the_writers_clock():
    more = "faults: [{at: 1s, clock: n3, skew: +18s}]\nrequests: [{at: 7s, to: n3, op: write, key: x, value: 1}]"
    experiment = Experiment(level_text("crdt: {}", more=more)).do("next", "next")
    drawn = rows(experiment)
    assert "clock +18 s" in chips(experiment)["n3"]
    assert all(re.search(r"stamped (25\.0|24\.9)\d+ s by n3", text) for text in drawn.values())


@pytest.mark.slow
def test_an_update_waits_while_the_owner_of_its_cause_is_down():
    placement = Experiment(level_text("causal: {}")).session.cluster.machines["n3"].node.placement
    key = next(key for key in "abcdefgh" if placement.here(key) != placement.here("x"))
    more = f"""faults: [{{at: 1s, for: 20s, crash: {placement.here("x")}}}]
requests: [{{at: 7s, to: n1, op: write, key: x, value: 1}}, {{at: 9s, to: n1, op: write, key: {key}, value: 2}}]"""
    experiment = Experiment(level_text("causal: {}", more=more)).do("next", "next", "next")
    assert "2 waits for x" in rows(experiment)[placement.here(key)]
    assert "waits" not in rows(experiment.do("next"))[placement.here(key)]


def test_a_strategy_that_reports_nothing_shows_each_replicas_value(monkeypatch):
    experiment = Experiment(level_text("crdt: {}")).do(CUT, "write n1", "write n3")
    monkeypatch.setattr(type(experiment.session.service.inspector), "stored", lambda *_: ())
    assert [text.split()[-1] for text in rows(experiment).values()] == ["1", "1", "2", "2", "2"]


@pytest.mark.parametrize("fog", ["on", "off"])
def test_a_level_reads_stores_only_on_request_and_never_in_fog(fog):
    text = level_text("raft: {}", cluster=f"fog: {fog}\n  monitor: {{sites: [cloud]}}").replace("0/s", "5/s")
    session = run_level(load_text(text, "level"), until_us=2_000_000).session
    view = build_shift_view(session)
    assert not view.stores
    assert bool(with_stores(replace(view, shows_everything=True), session).stores) == (fog == "off")


@pytest.mark.parametrize(
    "result",
    [None, 7, ["x"], [Log([1])], [Log([(1, "a")], "b")], [Stamped("x", 1, "n1", "noon")], [Amounts("a", 3)]],
)
def test_a_bad_result_gives_a_notice_and_no_drawing(monkeypatch, result):
    notices = []
    monkeypatch.setattr(RaftInspector, "stored", lambda *_: result)
    monkeypatch.setattr("capgame.views.shift.stores.pictures.print_notice", notices.append)
    assert not Experiment().do("write n1").view.stores
    assert "RaftInspector.stored" in notices[0]


@pytest.mark.parametrize(
    ("items", "drawn"),
    [
        ([Log([(1, "a")], term=(1, 2))], "(1,"),
        ([Amounts(5, {"n1": 77})], "n1:77"),
        ([Amounts("x", {"n1": 77}), Stamped("x", 3, "n1")], "3 written by n1, n1:77"),
    ],
)
def test_unusual_results_are_drawn(monkeypatch, items, drawn):
    monkeypatch.setattr(RaftInspector, "on_disk", lambda *_: items)
    assert drawn in rows(Experiment().do("crash n1"), LARGE)["n1"]


@pytest.mark.parametrize(("length", "shown"), [(0, "[]"), (4, "[0 1 2 3]"), (5, "[…1 2 3 4]")])
def test_a_stored_list_shows_its_last_four_elements(length, shown):
    cell = key_cell([Hint("x", tuple(range(length)), "n3")], "x")
    assert cell.texts[0] == f"hint for n3: {shown}"


@pytest.mark.parametrize(("key", "stand_ins"), [("w", 0), ("x", 2), ("y", 0)])
def test_a_node_stands_in_only_with_a_hint_for_the_shown_key(monkeypatch, key, stand_ins):
    experiment = Experiment(level_text("quorum: {n: 3, sloppy: on}"))
    monkeypatch.setattr(type(experiment.session.service.inspector), "stored", lambda *_: [Hint(key, 1, "n3")])
    assert experiment.do("write n1").screen(LARGE).count("stands in") == stand_ins


@pytest.mark.sampled
@pytest.mark.parametrize("fate", ["keep", "lose", "wipe"])
@pytest.mark.parametrize(
    ("strategy", "workload", "update"),
    [
        (STUBBORN_RAFT, "register", "write"),
        ("chain: {}", "register", "write"),
        ("primary-backup: {}", "register", "write"),
        ("primary-backup: {persistence: snapshot}", "register", "write"),
        ("majority: {}", "register", "write"),
        ("quorum: {sloppy: on}", "register", "write"),
        ("quorum: {n: 5, conflict: siblings}", "register", "write"),
        ("crdt: {register: mv}", "register", "write"),
        ("causal: {}", "register", "write"),
        ("escrow: {}", "tickets, seats: 10, reserve: 100%", "reserve"),
    ],
)
def test_a_crashed_node_shows_what_it_restarts_with(strategy, workload, update, fate):
    def contents(items):
        return [(item.first, tuple(item.entries)) if isinstance(item, Log) else item for item in items]

    experiment = Experiment(level_text(strategy, workload)).do(f"{update} n1", CUT)
    service = experiment.session.service
    machines = service.cluster.machines
    for machine in machines.values():
        machine.set_disk_lies(True)
    experiment.do(f"{update} n1", f"{update} n3")
    keys = [service.requests.recent[-1].request.key]
    for machine in machines.values():
        machine.crash(fate)
    if fate == "keep":
        assert all(picture.is_disk for picture in experiment.view.stores.values())
        assert "down" in rows(experiment, LARGE)["n1"]
    for name, machine in machines.items():
        on_disk = contents(service.inspector.on_disk(name, keys))
        machine.boot()
        if fate == "wipe":
            assert on_disk in ([], [(1, ())])
        else:
            assert on_disk == contents(service.inspector.stored(name, keys))


@pytest.mark.parametrize("strategy", ["crdt: {register: mv}", "quorum: {n: 5, r: 1, w: 1, conflict: siblings}"])
def test_a_read_shows_the_siblings_that_it_found_and_the_one_that_it_returned(strategy):
    experiment = Experiment(level_text(strategy)).do("write n2", *FORK, "heal", "read n4")
    returned = experiment.session.judge.history.operations[-1].value
    assert f"n4 found siblings 3 [n1:2 n2:1] and 4 [n2:1 n3:1], and returned {returned}." in experiment.screen()
    assert "siblings 3 [n1:2 n2:1] | 4 [n2:1 n3:1]" in rows(experiment)["n5"]
    assert "[n1:2 n2:1 n3:1 n4:1]" in rows(experiment.do("write n4"))["n5"]


@pytest.mark.sampled
@pytest.mark.parametrize("strategy", ["crdt: {register: mv}", "quorum: {n: 5, r: 1, w: 1, conflict: siblings}"])
@pytest.mark.parametrize("writers", [("n1", "n3"), ("n3", "n1")], ids=" ".join)
def test_a_later_sibling_that_reads_pass_over_is_explained_as_lost(strategy, writers):
    writes = [f"write {node}" for node in writers]
    experiment = Experiment(level_text(strategy)).do(FORK[0], *writes, "heal", "read n4")
    *_, later, read = experiment.session.judge.history.operations
    screen = experiment.screen()
    is_passed_over = read.value != later.value
    assert ("1 lost" in screen) == is_passed_over
    assert (f"to clients the later {later.value} is lost" in screen) == is_passed_over
    assert "can miss" not in screen


@pytest.mark.parametrize("strategy", ["majority: {}", "quorum: {n: 5, r: 3, w: 3, sloppy: off}"])
def test_a_read_shows_the_older_value_that_it_found_and_then_repaired(strategy):
    more = """faults: [{at: 1s, for: 2s, cut: us | eu}]
requests: [{at: 2s, to: n3, op: write, key: x, value: 7}, {at: 3001ms, to: n1, op: read, key: x}]"""
    experiment = Experiment(level_text(strategy, more=more)).do("next", "next", "next")
    assert "7 (found 0|7)" in chips(experiment)["n1"]
    assert "found" not in experiment.do("read n1").screen()


@pytest.mark.parametrize(("number", "text"), [(2, "[n1:2 n2.2:4]"), (3, "[n1:1 n2.2:4]+n1:3")])
def test_a_vector_does_not_cover_a_write_that_was_missed(number, text):
    assert format_vector(Stamped("x", 1, "n1", dot=Dot(number, "n1.1"), seen=(("n1.1", 1), ("n2.2", 4)))) == text
