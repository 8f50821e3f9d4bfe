"""What a probe or a late finding reports about clocks, cuts and fencing tokens."""

from __future__ import annotations

import re

import pytest

from capgame.game.session import Session
from capgame.i18n import capitalize, tr
from capgame.render.shift.side_panel import draw_side_panel
from capgame.render.state import RenderState
from capgame.views.shift.builder import build_shift_view
from capgame.views.shift.findings import current_findings
from tests.support.every_verb import level, run_until
from tests.support.quotes import QuotableText, quote

S = 1_000_000
REBOOT = (
    "at: 0s, lose-sync: [n1, n2, n3, n4, n5], unseen: 1m",
    "at: 8s, for: 200ms, crash: [n1, n2, n3, n4, n5], disk: lose",
)


def read_out(session: Session) -> QuotableText:
    return QuotableText(" ".join(current_findings(session, S)))


def probed(node: str, *faults: str, strategy: str = "quorum") -> QuotableText:
    return read_out(run_until(level(strategy, faults=faults), 3 * S, moves=[f"2s probe {node}"]))


def test_late_finding_notes_that_a_drained_node_has_no_clients():
    faults = ("at: 1s, clock: n1, jump: -30s, unseen: 5s", "at: 3s, clock: n2, jump: 45s, unseen: 20s")
    session = run_until(level("quorum", faults=faults), 6 * S, moves=["1s drain n1"])
    assert tr("console.found-unused", nodes="n1") in read_out(session)


def test_probe_names_the_other_nodes_on_a_bad_time_server():
    shared = "at: 1s, clock: [n1, n3], skew: 45s, unseen: 20s"
    assert quote("console.same-server", others="n3") in probed("n1", shared, "at: 1s, clock: n2, skew: 5s, unseen: 9s")
    assert "n3" not in probed("n1", "at: 1s, clock: [n1, n3], jump: 45s, unseen: 20s")


@pytest.mark.slow
def test_late_finding_gives_its_age_and_whether_the_node_is_used():
    faults = ("at: 1s, clock: n1, jump: -30s, unseen: 5s", "at: 3s, clock: n2, jump: 45s, unseen: 20s")
    text = read_out(run_until(level("quorum", faults=faults), 6 * S, moves=["1s route us n2"]))
    assert tr("console.found-since", at="0:01") in text
    assert tr("console.found-unused", nodes="n1") in text
    assert "n2" not in text
    assert quote("console.found-unused") not in read_out(run_until(level("quorum", faults=faults), 6 * S))


def test_probe_reports_the_extent_of_a_cut():
    eu, others = tr("faults.customers", group="eu"), "n2 and n3"
    cut_off = tr("faults.found-cut-off", peers=eu, count=1)
    wide = probed("n1", 'at: 1s, cut: "c:eu -/- [n1 n2 n3]", unseen: 20s')
    assert tr("faults.found-so-are", found=cut_off, others=others, count=2) in wide
    apart = probed("n1", "at: 1s, cut: c:eu -/- n1, unseen: 20s", "at: 1s, cut: c:eu -/- n2, unseen: 20s")
    assert cut_off in apart
    assert "n2" not in apart


@pytest.mark.slow
def test_probes_show_the_fencing_tokens_of_resource_and_lock_service():
    session = run_until(level("raft", "lock", faults=REBOOT), 11 * S, moves=["10s probe r1", "10s probe n1"])
    nodes = {node.name: node for node in build_shift_view(session).nodes}
    seen, issued = nodes["r1"].notes[0], nodes["n1"].notes[0]
    assert (seen, issued) == (quote("console.tokens-seen"), quote("console.tokens-issued"))
    assert max(map(int, re.findall(r"\d+", issued))) < min(map(int, re.findall(r"\d+", seen)))
    assert capitalize(seen) in read_out(session)
    assert capitalize(issued) in read_out(session)


def test_pager_fits_all_findings_of_a_probe():
    faults = (REBOOT[0], "at: 1s, slow: n1, factor: 3, unseen: 9s")
    session = run_until(level("raft", "lock", faults=faults), 3 * S, moves=["2s probe n1"])
    seen, canvas = build_shift_view(session), RenderState().canvas(39, 23)
    draw_side_panel(canvas, seen, RenderState())
    assert "".join(seen.log[0].text.split()) in "".join(canvas.text().split())
