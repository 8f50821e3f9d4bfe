"""Probe findings are shown node by node, with the new information first, without hiding the map."""

from __future__ import annotations

from types import SimpleNamespace
from typing import Any

import pytest

from capgame.game.session import Session
from capgame.levels.catalogue import find_edition
from capgame.render.shift.row_sharing import MIN_MAP_HEIGHT
from capgame.render.shift.screen import draw_shift, shift_layout
from capgame.render.state import RenderState
from capgame.tui.engine.autopause import AutoPause
from capgame.tui.preferences.options import PlayerOptions
from capgame.tui.shift.headlines import _paused_headline
from capgame.views.shift.builder import build_shift_view
from capgame.views.shift.findings import current_findings
from tests.support.every_verb import level, run_until
from tests.support.quotes import QuotableText, quote

S = 1_000_000
TAPE = 'at: 1s, link: "[n1 n2 n3] <-> [n4 n5]", delay: 2500ms, unseen: 1m'


def probed(nodes: str, *faults: str) -> Session:
    return run_until(level("quorum", faults=faults), 4 * S, moves=[f"3s probe {node}" for node in nodes.split()])


def findings(session: Session) -> list[QuotableText]:
    return [QuotableText(text) for text in current_findings(session, S)]


def read_out(session: Session) -> RenderState:
    run: Any = SimpleNamespace(pause_reason=AutoPause(PlayerOptions()).check_page(session), session=session)
    return RenderState(headline=_paused_headline(build_shift_view(session), run, brief=True))


def test_each_finding_starts_a_row_and_the_map_moves_down():
    session = probed("n1 n4", TAPE)
    look, seen = read_out(session), build_shift_view(session)
    rows = [QuotableText(row[1:]) for row in draw_shift((80, 24), seen, look).text().splitlines()]
    assert any(row.startswith(quote("console.seen-running", node="n4")) for row in rows)
    parts = shift_layout(80, 24, seen, look)
    assert parts.headline.height > 2
    assert parts.map.y == parts.headline.bottom


def test_findings_that_arrive_with_a_page_stay_whole():
    session = probed("n1 n4", TAPE)
    message = "Smoke. " * 30 + "\n\nn4 is fine."
    run: Any = SimpleNamespace(pause_reason=SimpleNamespace(kind="page", message=message), session=session)
    view = build_shift_view(session)
    assert (
        "n4 is fine."
        in draw_shift((80, 24), view, RenderState(headline=_paused_headline(view, run, brief=True))).text()
    )


def test_many_findings_leave_the_map_its_minimum_height():
    session = probed("n1 n2 n3 n4 n5", TAPE, "at: 1s, slow: [n1, n2, n3, n4, n5], factor: 2, unseen: 1m")
    assert shift_layout(80, 24, build_shift_view(session), read_out(session)).map.height == MIN_MAP_HEIGHT


@pytest.mark.slow
def test_load_and_resync_are_listed_with_the_finding_of_their_node():
    stampede = find_edition("stampede", "f208480ccf27f25e")
    first, second = findings(run_until(stampede, 25 * S, moves=["24s probe n1", "24s probe n2"]))
    assert quote("trouble.load-of", node="n1") in first
    assert "n2" not in first
    assert quote("trouble.resyncing") in second


def test_link_that_was_already_measured_comes_last_without_figures():
    first, second = findings(probed("n1 n2", TAPE, "at: 2s, slow: n2, factor: 4, unseen: 1m"))
    assert quote("faults.figure-trip") in first
    assert quote("faults.figure-trip") not in second
    news = quote("console.seen-up", trouble=quote("console.is-slow"))
    assert quote("console.as-measured", found=news, trouble=quote("faults.found-slow-link-again")) in second


def test_newest_bad_link_is_reported_first():
    (found,) = findings(probed("n4", TAPE, "at: 2s, link: n4 <-> n5, delay: 100ms, unseen: 1m"))
    assert found.index("n5") < found.index("n1")


def test_client_reachability_is_omitted_in_a_level_without_cuts():
    assert findings(probed("n1", TAPE))[0] != quote("console.in-reach") + "…"


def test_probe_confirms_a_sound_disk_only_where_disks_may_lose_syncs():
    honest, lying = findings(probed("n1 n2", "at: 1s, lose-sync: n2, unseen: 1m"))
    assert quote("console.disk-honest") in honest
    assert quote("console.disk-honest") not in lying
    assert quote("console.disk-honest") not in findings(probed("n1", TAPE))[0]


def test_probe_distinguishes_paused_from_dead_workers():
    faults = ("at: 2s, crash: holder, unseen: 1m", "at: 2500ms, for: 9s, pause: holder, unseen: 1m")
    (found,) = findings(run_until(level("raft", "lock", faults=faults), 4 * S, moves=["3s probe r1"]))
    assert quote("console.workers-out", paused=1, dead=1) in found
