"""The panel for one request: before its answer, with several products, and in a large cluster."""

import pytest

from capgame.game.request_path import RequestHop
from capgame.playground.cluster_form import supported_workloads
from capgame.render.canvas import Canvas
from capgame.render.palette import DARK_PALETTE
from capgame.render.shift.request_panel import draw_request_panel
from capgame.sim.stepped import run_stepped
from capgame.tui.playground.request_panel import RequestSelection
from capgame.views.experiment.short_path import shorten_path
from tests.support.experiments import Experiment

TWO_PRODUCTS = """
capgame: 1
id: two-products
title: Two products
cluster:
  regions:
    us: {nodes: n1 n2 n3, clients: 0/s}
  rtt: {inside: 2ms}
products:
  safe:
    share: 50%
    workload: {kind: register, reads: 70%}
    strategies: {raft: {}}
    deadline: 400ms
    score: {uptime: 90%, correctness: 99%}
  fast:
    share: 50%
    workload: {kind: register, reads: 70%}
    strategies: {primary-backup: {primary: n1, failover: auto}}
    deadline: 400ms
    score: {uptime: 90%, correctness: 99%}
duration: 90s
faults:
  - {at: 3s, for: 10s, cut: n1 | *}
requests:
  - {at: 3.5s, product: fast, to: n1, op: write, key: x, value: 2}
"""


def panel_rows(experiment):
    canvas = Canvas(80, 18, DARK_PALETTE)
    draw_request_panel(canvas, RequestSelection(0).view(experiment.session, experiment.view))
    return canvas.text().splitlines()


def test_a_reply_in_flight_has_a_label():
    experiment = Experiment(strategy="crdt").begin("read n1")
    session = experiment.session
    run_stepped(session.advance(session.request_report(0).path[0].arrives_us + 100))
    report = session.request_report(0)
    assert (report.operation.completion, report.path[-1].target) == (None, None)
    assert "answer" in panel_rows(experiment)[6]


@pytest.mark.slow
def test_a_lost_write_is_marked_while_another_product_is_shown():
    experiment = Experiment(TWO_PRODUCTS).do("next", "next")
    assert "✓ ok" in panel_rows(experiment)[2]
    assert experiment.do("next").session.service.name == "safe"
    assert "✕ n1 acknowledged" in panel_rows(experiment)[2]


@pytest.mark.sampled
@pytest.mark.parametrize("workload", supported_workloads("raft"))
def test_nine_nodes_leave_room_for_the_request_and_its_answer(workload):
    experiment = Experiment(machines="5+4", workload=workload)
    button = experiment.view.requests.buttons[0]
    rows = panel_rows(experiment.do(f"{button.operation} n9"))
    arrows = [row for row in rows if "▸" in row or "◂" in row]
    assert (button.label in arrows[0], sum(" ok " in row for row in arrows), "left out" in rows[0]) == (True, 1, True)
    assert not any("…" in row for row in arrows)


@pytest.mark.sampled
@pytest.mark.parametrize("limit", [6, 8, 10])
@pytest.mark.parametrize(("machines", "node"), [("3+2", "n5"), ("5+4", "n9")])
def test_a_short_diagram_still_shows_that_the_leader_waits_for_an_ack(machines, node, limit):
    hops = shorten_path(Experiment(machines=machines).do(f"write {node}").session.request_report(0).path, limit)
    links = [(hop.source, hop.target) for hop in hops]
    assert (len(links), links[:2], links[-2:]) == (limit, [(None, node), (node, "n1")], [("n1", node), (node, None)])
    acks = [hop for hop in hops if hop.kind == "ack"]
    assert acks
    assert all(("n1", ack.source) in links and ack.arrives_us <= hops[-2].sent_us for ack in acks)


def test_a_late_answer_is_marked_at_the_node_too():
    text = Experiment().level.source.replace("deadline: 400ms", "deadline: 50ms")
    experiment = Experiment(text).do("write n3", "write n1")
    assert [experiment.view.requests.nodes[name].answer.marked for name in ("n3", "n1")] == ["ok ✕ late", "ok"]
    assert "past the deadline" in panel_rows(experiment)[2]


def test_an_ack_that_was_still_on_its_way_at_the_answer_is_left_out_first():
    messages = [
        (None, "n1", 0, 1, "Write"),
        ("n1", "n2", 1, 2, "Copy"),
        ("n1", "n3", 1, 3, "Copy"),
        ("n2", "n1", 2, 5, "Ack"),
        ("n3", "n1", 3, 6, "Ack"),
        ("n1", None, 5, 6, "Ok"),
    ]
    path = [RequestHop(*message, lost=False, carries_request=message[-1] in ("Write", "Copy")) for message in messages]
    assert shorten_path(path, 4) == [hop for hop in path if "n3" not in (hop.source, hop.target)]


def test_the_quorum_rule_does_not_head_another_products_request():
    text = (
        TWO_PRODUCTS.replace("raft", "quorum").split("faults:")[0]
        + """requests:
  - {at: 1s, product: safe, to: n1, op: write, key: x, value: 1}
  - {at: 3s, product: safe, to: n1, op: read, key: x}
  - {at: 5s, product: fast, to: n1, op: read, key: x}
"""
    )
    experiment = Experiment(text).do("next", "next")
    assert "R + W" in experiment.screen()
    assert "R + W" not in experiment.do("next").screen()
