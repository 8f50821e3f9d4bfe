"""The table of replicas tells who holds what without colours or sentences, with and without customers."""

import re
from dataclasses import replace

import pytest

from capgame.game.headless import run_level
from capgame.levels.catalogue import find_level
from capgame.playground.cluster_form import level_text_from_form
from capgame.playground.experiments import FOLDER
from capgame.render.map.cluster_map import map_layout
from capgame.render.shift.screen import draw_shift, shift_layout
from capgame.render.state import RenderState
from capgame.views.shift.builder import build_shift_view
from capgame.views.shift.stores.pictures import with_stores
from tests.support.experiments import Experiment, FreePlay
from tests.support.replica_table import STATE, drawn_logs, table_lines, table_rows

SIZES = (80, 24), (120, 40)
CUT = "faults: [{at: 5s, for: 10s, cut: us | eu}]\n"
# Figure 8 of the Raft paper. A node that has restarted no longer knows that the first entry is committed, and in (d)
# the followers learn of the commit only with the next heartbeat.
FIGURE_8 = {
    "(a)": ["[1](2)", "[1](2)", "[1]", "[1]", "[1]"],
    "(b)": ["(1)(2)", "[1](2)", "[1]", "[1]", "[1](3)"],
    "(c)": ["(1)(2)(4)", "[1](2)", "[1](2)(4)", "[1]", "(1)(3)"],
    "(d)": ["(1)(2)(4)", "[1](3)*(5)", "[1](3)*(5)*", "[1](3)(5)", "[1][3][5]"],
}


def written(log):
    cells = []
    for cell in log.values():
        text = f"[{cell.term}]" if cell.is_committed else f"({cell.term})"
        cells.append(text + "*" * cell.is_overwritten)
    return "".join(cells)


def test_each_stage_of_figure_8_can_be_read_from_the_table():
    experiment = Experiment((FOLDER / "figure-8.yaml").read_text(encoding="utf-8"))
    for stage, expected in FIGURE_8.items():
        while not experiment.view.headline.sentence.startswith(stage):
            experiment.do("next")
        for size in SIZES:
            assert [written(log) for log in drawn_logs(experiment.view, size).values()] == expected, (stage, size)


def test_terms_differ_in_colour_and_a_committed_entry_from_an_uncommitted_one():
    experiment = Experiment((FOLDER / "figure-8.yaml").read_text(encoding="utf-8"))
    while not experiment.view.headline.sentence.startswith("(c)"):
        experiment.do("next")
    view, state = experiment.view, RenderState()
    area = shift_layout(80, 24, view, state).table
    canvas = draw_shift((80, 24), view, state)
    runs = [run for y in range(area.y + 1, area.bottom) for run in canvas.line_runs(y)]
    committed = {run.bg for run in runs if "[ 1 ]" in run.text}
    uncommitted = {run.bg for run in runs if run.text.strip() in ("1", "2", "3", "4") and run.bg != canvas.background}
    assert (len(committed), len(uncommitted), len(committed | uncommitted)) == (1, 4, 5)


@pytest.mark.parametrize("size", SIZES)
def test_a_fork_stays_in_view_under_traffic_and_so_does_its_overwrite(size):
    play = FreePlay(level_text_from_form({"strategy": "primary-backup"}) + CUT).run_to(7)
    assert play.session.submit("promote n3").accepted
    disks = {name: machine.disk for name, machine in play.run_to(14.9).session.cluster.machines.items()}
    old, new = ([term for term, _ in disks[name].log("log").slice(0, 999)] for name in ("n1", "n3"))
    fork = new.index(2) + 1
    assert len(old) - fork > 30

    drawn = drawn_logs(play.view, size)
    assert [drawn[name][fork - 1].term for name in drawn] == [1, 1, 1]
    assert [drawn[name][fork].term for name in drawn] == [1, 1, 2]
    assert (max(drawn["n1"]), max(drawn["n3"])) == (len(old), len(new))

    drawn = drawn_logs(play.run_to(22).view, size)
    assert [(drawn[name][fork].term, drawn[name][fork].is_overwritten) for name in drawn] == [(2, True)] * 2 + [
        (2, False)
    ]
    assert "replaced" not in table_rows(play.run_to(30).view, size)["n1"]


def test_the_end_of_a_lagging_log_stays_in_view_beside_the_first_entry_that_it_lacks():
    play = FreePlay(level_text_from_form({}) + CUT).run_to(14)
    last = len(play.session.cluster.machines["n3"].disk.log("log"))
    drawn = drawn_logs(play.view, SIZES[0])
    assert max(drawn["n3"]) == last
    assert {last, last + 1} <= drawn["n1"].keys()


@pytest.mark.parametrize("size", SIZES)
def test_a_key_is_marked_while_its_copies_differ_and_shows_both_siblings_after(size):
    experiment = Experiment(strategy="crdt", register="mv").do("cut eu | us", "write n1", "write n3")
    assert "x ≠" in table_lines(experiment.view, size)[0]
    experiment.do("heal")
    assert "≠" not in table_lines(experiment.view, size)[0]
    assert all("siblings 1 [n1:1] | 2 [n3:1]" in row for row in table_rows(experiment.view, size).values())


def test_a_table_in_two_halves_marks_a_difference_between_the_halves():
    experiment = Experiment(strategy="crdt", machines="7+7").do("write n1", "cut us | eu", "write n1")
    assert table_lines(experiment.view, SIZES[0])[0].count("x ≠") == 2


def test_hints_for_keys_without_a_column_are_counted():
    form = {"strategy": "quorum", "sloppy": "on", "machines": "3+2"}
    play = FreePlay(level_text_from_form(form) + CUT).run_to(12)
    assert "more keys" in table_lines(play.view, SIZES[0])[0]
    for name, row in table_rows(play.view, SIZES[0]).items():
        disk = play.session.cluster.machines[name].disk
        count = sum(type(key) is tuple and bool(disk[key]) for key in disk)
        assert count > 1
        assert row.endswith(f" {count} hints")


@pytest.mark.sampled
@pytest.mark.parametrize("size", [*SIZES, (100, 30)])
@pytest.mark.parametrize("machines", ["2+1", "5", "4+3", "3+3+3", "4+4+4+3"])
def test_customers_move_no_card_and_every_node_has_a_row(machines, size):
    quiet = Experiment(machines=machines).view
    busy = FreePlay(level_text_from_form({"machines": machines})).run_to(1).view
    layouts = [shift_layout(*size, view, STATE) for view in (quiet, busy)]
    assert layouts[0].map == layouts[1].map
    assert layouts[0].table == layouts[1].table
    assert layouts[1].side is None
    area = layouts[0].map
    assert map_layout(area.width, area.height, quiet).chips == map_layout(area.width, area.height, busy).chips
    words = " ".join(table_lines(busy, size)).split()
    assert all(node.name in words for node in busy.nodes)


def test_a_card_under_traffic_marks_the_standing_of_the_key_that_it_names():
    play = FreePlay(level_text_from_form({}) + CUT).run_to(12)
    copies = {name: machine.node.copy_of("k0") for name, machine in play.session.cluster.machines.items()}
    assert copies["n1"] != copies["n3"]
    screen = play.screen()
    assert re.search(rf"k0 = {copies['n1']} +● ahead", screen)
    assert re.search(rf"k0 = {copies['n3']} +○ behind", screen)


def test_timers_and_votes_are_shown_under_traffic():
    play = FreePlay(level_text_from_form({}) + "faults: [{at: 8s, crash: n1}]\n")
    assert play.run_to(7).screen(SIZES[1]).count("election timer") == 2
    assert "votes ●●○ needs 2" in play.run_to(11).screen(SIZES[1])
    assert "vote" not in play.run_to(17).screen(SIZES[1])


@pytest.mark.parametrize("size", SIZES)
def test_a_level_shows_the_table_among_its_details(size):
    session = run_level(find_level("first-cut"), strategy="raft", until_us=3_000_000).session
    view = build_shift_view(session)
    assert shift_layout(*size, view, STATE).table is None
    view = with_stores(replace(view, shows_everything=True), session)
    assert list(table_rows(view, size)) == list(session.cluster.copies)
