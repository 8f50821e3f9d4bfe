"""Pages that ring after their fault, and wrong answers after `replace`. Scripts keep the released words."""

import pytest

from capgame.api.observation import observe
from capgame.levels.loader import load_text
from capgame.values.units import SECOND_US
from capgame.views.shift.builder import build_shift_view
from capgame.views.shift.pager import read_page
from capgame.views.wording.anomalies import as_shown
from tests.support.every_verb import run_until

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


def play(*faults, moves=(), until_s=8):
    script = ", ".join(f"{{{fault}}}" for fault in faults)
    return run_until(load_text(f"{LEVEL}faults: [{script}]\n"), until_s * SECOND_US, moves=moves)


def shown_log(session):
    return " ".join(line.text for line in build_shift_view(session).log)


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
    assert session.read(session.pages[0]) == (seen.pages[0].text,) == ("n3 is down.",)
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
