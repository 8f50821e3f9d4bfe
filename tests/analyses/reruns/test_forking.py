"""A process that has another thread is never forked, whoever started the thread."""

import subprocess
import sys

import pytest

from capgame.analyses.reruns.forking import PLATFORM_CAN_FORK

pytestmark = pytest.mark.skipif(not PLATFORM_CAN_FORK, reason="needs fork")

PROGRAM = """
import _thread, os, sys, threading
import capgame
from capgame.game.headless import RunChoices
from capgame.analyses.reruns.runner import Runner
from capgame.week import Desk, Week

forks = []
os.register_at_fork(before=lambda: forks.append(1))
if sys.argv[1] == "thread":
    _thread.start_new_thread(threading.Event().wait, ())
assert threading.active_count() == 1  # it doesn't know that thread

def account():
    return [item.kind for item in capgame.run("overbooked", strategy="crdt", moves=["22s freeze n3"]).account()]

def trials():
    plays = [RunChoices("crdt", "FARE", (), (f"{second}s freeze n3",)) for second in (10, 22)]
    return [outcome.score for outcome in Runner(capgame.load_level("overbooked")).measure(plays).values()]

def week():
    week = Week("A")
    week.begin_night()
    week.advance(week.tonight.first_page_us)
    return Desk(week).trial(["promote n3"])

for analysis in (account, trials, week):
    forks.clear()
    result = analysis()
    print(bool(forks), result)
"""


def forked_and_results(argument):
    lines = subprocess.check_output([sys.executable, "-c", PROGRAM, argument], text=True).splitlines()
    return zip(*(line.split(" ", 1) for line in lines), strict=True)


@pytest.mark.slow
def test_a_thread_that_threading_does_not_know_prevents_every_fork_and_changes_no_result():
    forked_alone, results_alone = forked_and_results("alone")
    forked_beside_thread, results_beside_thread = forked_and_results("thread")
    assert forked_alone == ("True",) * 3
    assert forked_beside_thread == ("False",) * 3
    assert results_beside_thread == results_alone
