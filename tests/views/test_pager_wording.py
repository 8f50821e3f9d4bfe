"""Pages about a fault that is over, and wrong answers after `replace`. Scripts keep the released words."""

import pytest

from capgame.api.observation import observe
from capgame.game.headless import run_level
from capgame.i18n import tr
from capgame.levels.loader import load_text
from capgame.render.report.text import text_report
from capgame.values.units import SECOND_US
from capgame.views.shift.builder import build_shift_view
from capgame.views.shift.pager import read_page
from capgame.views.wording.anomalies import as_shown
from tests.support.account_levels import WRONG_TERMINAL
from tests.support.every_verb import level, run_until
from tests.support.shift_moments import logged_lines, pager_texts
from tests.support.small_shifts import small

LEVEL = """
capgame: 1
id: kiosk
cluster:
  regions:
    east: {nodes: [n1, n2], clients: 10/s}
    west: {nodes: [n3], clients: 10/s}
strategies:
  quorum: {n: 1, r: 1, w: 1}
workload: {kind: register, keys: 20, reads: 60%}
duration: 20s
score: {uptime: 50%}
moves: {budget: 5, allow: [replace]}
"""
S = 1_000_000


def play(*faults, moves=(), until_s=8):
    script = ", ".join(f"{{{fault}}}" for fault in faults)
    return run_until(load_text(f"{LEVEL}faults: [{script}]\n"), until_s * SECOND_US, moves=moves)


def shown_log(session):
    return " ".join(line.text for line in build_shift_view(session).log)


def pager(faults: str, seconds: int) -> list[str]:
    return [line.text for line in logged_lines(run_until(small(faults), seconds * S)) if line.kind == "info"]


@pytest.mark.sampled
@pytest.mark.parametrize(
    ("fault", "text"),
    [
        ("for: 1s, crash: n3", "n3 was down for 1 s."),
        ("for: 2s, crash: n2 n3", "n2 and n3 were down for 2 s."),
        ("for: 2001ms, crash: n3", "n3 is down."),
        ("for: 50ms, pause: n3", "n3 was paused; that lasted 50 ms."),
        ("for: 1.5s, cut: west | east", "WEST was cut off from EAST; that lasted 1.5 s."),
        ("for: 1s, link: n1 <-> n3, loss: 50%", "Messages between n1 and n3 were dropped; that lasted 1 s."),
        ("restart: n3", "n3 restarted."),
        ("for: 1s, crash: n3, say: The till is dark.", "The till is dark."),
    ],
)
def test_page_says_what_was_true_when_it_rang(fault, text):
    session = play(f"at: 2s, {fault}")
    (page,) = session.pages
    assert page.at == 4 * SECOND_US
    assert read_page(session, page) == (text,)
    assert text in shown_log(session)


def test_page_stays_in_the_present_if_the_node_is_down_again():
    session = play("at: 2s, for: 1s, crash: n3", "at: 3.5s, for: 3s, crash: n3")
    assert read_page(session, session.pages[0]) == ("n3 is down.",)


def test_scripts_get_the_released_words_of_a_late_page():
    session = play("at: 2s, for: 1s, crash: n3")
    seen = observe(session)
    assert read_page(session, session.pages[0], for_script=True) == (seen.pages[0].text,) == ("n3 is down.",)
    assert "n3 is down." in seen.log


def test_screens_do_not_call_a_replacement_a_crash():
    session = play(moves=["3s replace n3"], until_s=19)
    assert "you replaced n3" in shown_log(session)
    assert "crashed" not in shown_log(session)
    assert "n3 crashed" in " ".join(observe(session).log)
    anomaly = next(charge.anomaly for charge in session.judge.charges if charge.anomaly.because)
    assert "n3 crashed" in anomaly.sentence
    assert "crashed" not in as_shown(session.service, anomaly).sentence


def test_crash_that_wipes_a_disk_is_still_called_a_crash():
    session = play("at: 6s, for: 1s, crash: n3, disk: wipe", until_s=19)
    assert "n3 crashed at 6.0 s" in shown_log(session)


@pytest.mark.parametrize(("crash_s", "is_told"), [(4, False), (5, False), (6, True)])
def test_fault_end_is_not_reported_for_a_crashed_node(crash_s, is_told):
    faults = ("at: 2s, for: 3s, slow: n2, factor: 5", f"at: {crash_s}s, for: 9s, crash: n2")
    lines = pager_texts(run_until(level("raft", faults=faults), 7 * S))
    assert (tr("faults.slow-over", target="n2", count=1) in lines) is is_told


def test_fault_end_is_still_reported_for_running_nodes():
    faults = ("at: 2s, for: 3s, slow: n2 n3, factor: 5", "at: 5s, for: 9s, crash: n2")
    session = run_until(level("raft", faults=faults), 7 * S)
    assert [line.text for line in logged_lines(session) if line.at == 5 * S] == [
        tr("faults.slow-over", target="n3", count=1)
    ]


def test_a_link_is_not_back_to_normal_if_it_is_cut_in_the_same_instant():
    link = "at: 2s, for: 3s, link: n1 <-> n2, delay: 50ms"
    lines = [
        [line.text for line in logged_lines(run_until(level("raft", faults=(link, cut)), 7 * S)) if line.at == 5 * S]
        for cut in ("at: 4s, for: 9s, cut: n1 | n2 n3", "at: 5s, for: 9s, cut: n1 | n2 n3")
    ]
    assert lines[0][0] in lines[1]


@pytest.mark.slow
def test_replaced_node_is_not_said_to_have_crashed():
    run = run_level(load_text(WRONG_TERMINAL), moves=["15s replace db1"])
    text = " ".join(text_report(run).split())
    assert any("crashed" in wrong.sentence for wrong in run.result.anomalies), "stored sentences keep their words"
    assert "your “replace db1”" in text
    assert "crash" not in text


@pytest.mark.parametrize(
    ("first", "then"),
    [
        ("link: n3 <-> *, delay: 20ms", "link: n3 <-> *, delay: 40ms"),
        ("link: n3 <-> *, delay: 20ms", "cut: n3 | *"),
        ("cut: n3 | *", "cut: n3 | n1"),
        ("slow: n3, factor: 2", "slow: n3, factor: 3"),
    ],
)
def test_recovery_is_not_announced_if_an_unseen_fault_takes_over(first: str, then: str) -> None:
    ends = f"{{at: 1s, for: 3s, {first}}}"
    assert len(pager(ends, 5)) == 1
    assert not pager(f"{ends}, {{at: 4s, unseen: 9s, {then}}}", 5)


@pytest.mark.parametrize(("page", "expected"), [("1s", 1), ("10m", 0)])
def test_link_recovery_is_announced_once_and_only_after_a_page(page: str, expected: int) -> None:
    link = f"link: n3 <-> *, delay: 20ms, page: {page}"
    assert len(pager(f"{{at: 1s, for: 3s, {link}}}, {{at: 2s, for: 2s, {link}}}", 5)) == expected
