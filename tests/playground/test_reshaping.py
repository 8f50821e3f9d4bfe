"""Shaping the playground's cluster: what is written into the level, and what is said about its steps."""

import random
import re

import pytest

from capgame.errors import BadInput
from capgame.game.headless import run_level
from capgame.levels.catalogue import find_level
from capgame.playground.cluster_form import apply_form, form_from_level, level_text_from_form
from capgame.playground.experiments import TOPICS, shipped_experiments
from capgame.playground.fault_list import add_fault
from capgame.playground.opening import playground_text
from capgame.playground.request_list import with_request
from capgame.playground.reshaping import reshape
from capgame.playground.state import PlaygroundState
from capgame.render.briefing.design_map import ADD, LEAD, MACHINE, REMOVE, SELECT
from capgame.sim.moves.parser import parse_immediate_move
from capgame.tui.playground.form import FormState
from capgame.tui.playground.setup_form import SetupForm
from capgame.tui.playground.shape_draft import ShapeDraft
from capgame.values.units import SECOND_US
from capgame.views.shift.builder import build_shift_view
from tests.support.sampling import soak_except

NEW = level_text_from_form({"customers": "0/s", "length": "6s"})  # n1 and n2 in us, n3 in eu
READ_AT_N3 = with_request(NEW, {"at": "2s", "to": "n3", "op": "read", "key": "x"})
UNUSUAL = """\
capgame: 1
id: unusual
cluster:
  regions:
    east: {nodes: db-east w, clients: {0s: 2/s, 10s: 6/s}}  # busy
    west: {nodes: db-west spare}
    edge: {clients: 1/s}
  rtt: {inside: 1ms, east~west: 60ms, edge~east: 20ms, west~edge: 140ms}
  client-rtt: {edge~west: 90ms}
  witness: [w]
  lag: {spare: 1s, db-west: 2s}
  monitor: {sites: [east, spare], quorum: 2}
strategies:
  primary-backup: {primary: spare}
workload: {kind: register, keys: 4}
duration: 30s
faults:
  - {at: 4s, for: 2s, crash: spare}
  - {at: fault 1 + 5s, for: 2s, cut: east | west}
score: {uptime: 75%}
"""


def shaped(state, *edits):
    """Return the new state and the notes. An edit is a click target, or the name of a method of the draft."""
    state = PlaygroundState(state) if isinstance(state, str) else state
    draft = ShapeDraft(state.config)
    for edit in edits:
        if isinstance(edit, str):
            getattr(draft, edit)()
        else:
            draft.edit(*edit)
    text, notes = reshape(state, draft.shape)
    return state._replace(text=text), " ".join(notes)


def nodes_of(state):
    return {region.name: " ".join(region.nodes) for region in state.level.cluster.regions}


def removed_lines(before, after):
    return [line.strip() for line in before.splitlines() if line not in after.splitlines()]


def test_a_machine_added_to_an_earlier_region_renames_no_other():
    state, notes = shaped(READ_AT_N3, (ADD, "us"))
    assert nodes_of(state) == {"us": "n1 n2 n4", "eu": "n3"}
    assert ([request.node for request in state.level.requests], notes) == (["n3"], "")


def test_a_machine_removed_from_an_earlier_region_renames_no_other():
    state, notes = shaped(READ_AT_N3, (REMOVE, "us"))
    assert nodes_of(state) == {"us": "n1", "eu": "n3"}
    assert (len(state.level.requests), notes) == (1, "")


def test_a_moved_machine_keeps_its_steps_and_the_player_is_told_where_they_act():
    state, notes = shaped(READ_AT_N3, (MACHINE, "eu:0"), (SELECT, "us"))
    assert nodes_of(state) == {"us": "n1 n2 n3", "eu": ""}
    assert len(state.level.requests) == 1
    assert notes.startswith("n3 is now in US, not EU.")


@pytest.mark.parametrize(
    "edits", [(), ((MACHINE, "east:0"), (ADD, "east")), ((SELECT, "edge"), "remove_region", "add_region", "remove")]
)
def test_edits_that_cancel_out_leave_the_text_as_it_was(edits):
    assert shaped(UNUSUAL, *edits) == (PlaygroundState(UNUSUAL), "")


def test_requests_faults_and_moves_of_a_removed_machine_are_named():
    text = add_fault(add_fault(READ_AT_N3, {"at": "3s", "pause": "n2"}), {"at": "4s", "crash": "n3"})
    moves = tuple((SECOND_US, parse_immediate_move(line)) for line in ("route us n3", "route eu n2"))
    state, notes = shaped(PlaygroundState(text, moves, 5 * SECOND_US), (REMOVE, "eu"))
    assert notes == "n3 is gone. 2 steps are removed: n3: read; n3 down. 1 move is removed: route us n3."
    assert [fault.target for fault in state.level.faults] == ["n2"]
    assert state.past.moves == moves[1:]


@pytest.mark.slow
def test_a_long_list_of_removed_steps_ends_with_a_count():
    text = NEW
    for number in range(1, 15):
        text = with_request(text, {"at": "2s", "to": "n3", "op": "write", "key": "x", "value": str(number)})
    assert shaped(text, (REMOVE, "eu"))[1].endswith("n3: write 12; 2 more.")


def test_removing_a_machine_repairs_and_reports_whatever_named_it():
    state, notes = shaped(UNUSUAL, (REMOVE, "west"))
    cluster = state.level.cluster
    assert (cluster.lag_us, cluster.monitor.sites) == ({"db-west": 2 * SECOND_US}, ("east",))
    assert state.config.first_leader == "db-east"
    assert [(fault.word, fault.at) for fault in state.level.faults] == [("cut", 9 * SECOND_US)]
    for words in ("spare down", "primary-backup is now db-east, not spare", "cluster.lag and cluster.monitor"):
        assert words in notes


def test_adding_a_machine_rewrites_only_its_region():
    state, _ = shaped(UNUSUAL, (ADD, "edge"))
    assert removed_lines(UNUSUAL, state.text) == ["edge: {clients: 1/s}"]
    assert nodes_of(state)["edge"] == "n1"


def test_a_new_region_is_as_far_as_the_farthest_and_the_other_round_trips_stay():
    state, _ = shaped(UNUSUAL, "add_region")
    cluster = state.level.cluster
    assert PlaygroundState(UNUSUAL).level.cluster.rtt_us.items() <= cluster.rtt_us.items()
    assert [cluster.rtt_us["us", other] for other in ("east", "west", "edge", "us")] == [140_000] * 3 + [1_000]
    assert (nodes_of(state)["us"], cluster.regions[-1].clients[0].milli) == ("n1", 2_000)


def test_removing_a_region_removes_its_round_trips_and_the_faults_that_name_it():
    state, notes = shaped(UNUSUAL, (SELECT, "west"), "remove_region", "add", "add")
    assert nodes_of(state) == {"east": "db-east w db-west spare", "edge": ""}
    assert state.level.cluster.rtt_us["east", "edge"] == 20_000
    assert [fault.word for fault in state.level.faults] == ["crash"]
    assert notes.startswith("WEST is gone. 1 step is removed: ")


@pytest.mark.sampled
@pytest.mark.parametrize("strategy", ["raft", "primary-backup", "chain"])
def test_the_crowned_machine_leads_the_run(strategy):
    text = level_text_from_form({"strategy": strategy, "customers": "0/s"})
    state, _ = shaped(text, (ADD, "us"), (LEAD, "eu"))
    session = run_level(state.level, until_us=SECOND_US).session
    assert [node.name for node in build_shift_view(session).nodes if node.leads] == ["n3"]


def test_a_chain_includes_a_new_machine():
    text = level_text_from_form({"strategy": "chain"})
    state, _ = shaped(shaped(text, (LEAD, "eu"))[0], (ADD, "us"))
    assert state.level.cluster.chain == ("n3", "n1", "n2", "n4")


def test_shares_lose_a_region_that_is_gone():
    text = level_text_from_form({"strategy": "escrow", "machines": "1+1+1", "shares": "us:5 eu:3 asia:2"})
    state, notes = shaped(text, (SELECT, "eu"), "remove_region")
    assert dict(state.level.offers[0].presets)["shares"] == "us:5 asia:2"
    assert "shares of escrow" in notes


@pytest.mark.parametrize(
    ("form", "edit", "error"),
    [
        ({"machines": "1"}, (REMOVE, "us"), "needs a machine that stores data"),
        ({"workload": "lock"}, (MACHINE, "us:2"), "shop: is the server that the locks protect"),
    ],
)
def test_a_shape_without_a_needed_machine_is_refused(form, edit, error):
    with pytest.raises(BadInput, match=error):
        shaped(level_text_from_form(form), edit)


def test_a_draft_stops_at_the_limits_and_says_why():
    draft = ShapeDraft(PlaygroundState(level_text_from_form({"machines": "1"})).config)
    draft.remove_region()
    assert draft.problem == "A cluster needs at least one region."
    for _ in range(15):
        draft.add()
    assert (draft.placement, draft.problem) == ((("us", 15),), "US is full: its limit is 15.")
    for _ in range(5):
        draft.add_region()
    assert (len(draft.placement), draft.problem) == (5, "The map has room for 5 regions.")


@pytest.mark.sampled
@pytest.mark.parametrize(
    "change", [{"customers": "5/s"}, {"apart": "10ms"}, {"workload": "lock"}, {"strategy": "chain"}]
)
def test_the_form_keeps_the_names_and_places_of_the_machines(change):
    state, _ = shaped(NEW, (ADD, "us"), (MACHINE, "us:0"))
    after = PlaygroundState(apply_form(state.text, form_from_level(state.level), change))
    assert {name: nodes.removesuffix(" shop") for name, nodes in nodes_of(after).items()} == {"us": "n2 n4", "eu": "n3"}


def test_the_form_restores_the_workload_after_a_strategy_that_cannot_serve_it():
    text = level_text_from_form({"strategy": "crdt", "workload": "cart"})
    answers = form_from_level(PlaygroundState(text).level)
    state = FormState(SetupForm(text, answers, title="", does=""), dict(answers))
    state.set("strategy", "escrow")
    assert state.answers["workload"] != "cart"
    state.set("strategy", "crdt")
    assert state.form.updated_text(state.answers) == text


EXPERIMENTS = {level.id: level for topic in TOPICS for level in shipped_experiments(topic)}
LEVELS = ["opening-night", "moving-day", "not-for-the-boss", "chain-gang", "overbooked"]


@pytest.mark.slow
@pytest.mark.parametrize("name", soak_except([*EXPERIMENTS, *LEVELS], "figure-8", "opening-night", "not-for-the-boss"))
def test_random_shapes_are_written_as_drawn_and_lose_no_step_unreported(name):
    before = PlaygroundState(playground_text((EXPERIMENTS.get(name) or find_level(name)).source))
    rng = random.Random(name)
    for _ in range(4):
        draft = ShapeDraft(before.config)
        for _ in range(4):
            draft.select_next(rng.randrange(3))
            draft.select_next_machine(rng.randrange(3))
            rng.choice([draft.add, draft.remove, draft.remove, draft.add_region, draft.remove_region])()
        if not draft.shape.replicas or set(draft.held) & set(before.level.cluster.resource):
            continue
        text, notes = reshape(before, draft.shape)
        after = PlaygroundState(text).config
        assert after.topology.regions == draft.shape.nodes
        assert not draft.shape.leader or after.first_leader == draft.shape.leader
        named = [request.node for request in after.level.requests]
        named += [word for fault in after.level.faults for word in re.split(r"[ |]+", fault.target)]
        assert not set(named) & set(draft.held)
        lost = len((*before.level.faults, *before.level.requests)) - len((*after.level.faults, *after.level.requests))
        assert re.findall(r"(\d+) steps? \w+ removed", " ".join(notes)) == ([str(lost)] if lost else [])
