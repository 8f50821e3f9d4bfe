"""Policies, which play a week through a `Desk`."""

import json
import sys
from datetime import date
from types import SimpleNamespace

import pytest

from capgame import week as weeks
from capgame.analyses.reruns.forking import run_on_copy
from capgame.cli.app import run
from capgame.i18n import using_language
from capgame.records import daily
from capgame.week import Desk, Week, load_policy, play_week
from capgame.week.editions import EDITIONS
from tests.support.quotes import QuotableText, quote
from tests.week.nights import only


@pytest.mark.slow
def test_trial_leaves_the_week_unchanged_with_or_without_fork(monkeypatch):
    week = Week("A")
    week.begin_night()
    week.advance(week.tonight.first_page_us)
    digest, forked = week.digest, Desk(week).trial(["promote n3"])
    monkeypatch.setattr("capgame.analyses.reruns.forking.PLATFORM_CAN_FORK", False)
    assert Desk(week).trial(["promote n3"]) == forked
    assert run_on_copy(week, lambda copy: copy.digest) == week.digest == digest


@pytest.mark.soak
def test_searching_policy_wins_a_week_that_simple_policies_lose():
    assert [play_week(Week("VIJE7"), load_policy(name)).won for name in weeks.SHIPPED_POLICIES] == [False, False, True]


@pytest.mark.soak
def test_a_policy_plays_alike_in_chinese():
    english = play_week(Week("KIWI"), load_policy("serve"))
    with using_language("zh_CN"):
        assert play_week(Week("KIWI"), load_policy("serve")).digest == english.digest


def test_a_policy_finds_the_slow_region_in_the_page(monkeypatch):
    only(monkeypatch, "rollout")
    week = Week("A")
    week.begin_night()
    week.advance(week.tonight.first_page_us)
    desk = Desk(week)
    desk.alert, desk.page = "slow", week.tonight.page_text(week.tonight.first_page_us)
    load_policy("spare").page(desk)
    assert [record.move.text for record in week.session.operator.records] == [week.tonight.aim.fill("drain {sick}")]


@pytest.mark.soak
def test_custom_policy_plays_and_its_output_stays_out_of_the_json(tmp_path, capsys):
    (tmp_path / "mine.py").write_text("def page(desk):\n    print(desk.page)\n    desk.move('promote n3')\n")
    assert run(["week", "--seed", "kiwi", "--policy", str(tmp_path / "mine.py"), "--json"]) == 0
    found = json.loads(capsys.readouterr().out)
    assert (found["week"], found["nights"][0]["moves"][0]["move"]) == ("KIWI", "promote n3")


@pytest.mark.parametrize(
    ("source", "expected"),
    [
        ("x = 1", quote("week.desk.define-page")),
        ("def page(desk:", "SyntaxError"),
        ("def page(desk):\n    1 / 0", quote("week.desk.line", line=2, what="ZeroDivisionError…")),
        ("def page(desk):\n    desk.move('promot n2')", "promote"),
    ],
)
def test_policy_error_is_explained(source, expected, tmp_path, capsys):
    (tmp_path / "mine.py").write_text(source)
    assert run(["week", "--seed", "A", "--policy", str(tmp_path / "mine.py")]) == 2
    assert expected in QuotableText(capsys.readouterr().err)


@pytest.mark.skipif(sys.version_info < (3, 15), reason="Wine has no Python 3.15")
def test_a_policy_may_import_its_callbacks_lazily(tmp_path, monkeypatch):
    monkeypatch.syspath_prepend(tmp_path)
    (tmp_path / "shared_callbacks.py").write_text("def morning(desk):\n    return 'replay'\n")
    (tmp_path / "mine.py").write_text("lazy from shared_callbacks import morning\ndef page(desk):\n    pass\n")
    assert load_policy(str(tmp_path / "mine.py")).morning(None) == "replay"


def test_policy_api_still_supports_the_first_edition():
    assert all(Desk(Week("A")).plays(cause) for cause in EDITIONS[1].troubles)
    week = Week("A/1")
    debts = tuple(weeks.Debt("hints", node, 1) for node in ("n1", "n2", "n3", "n4"))
    for order in (debts, debts[::-1]):
        week.results = [SimpleNamespace(debts=order, cost=weeks.NightCost(0, 0))]
        assert (Desk(week).debts, len(Desk(week).due)) == (order, 2)
    assert Desk(week).may_help("cable") == [1, 2, 3, 4, 5, 6]


def test_policy_cannot_play_nights_that_are_not_open_yet(monkeypatch, capsys):
    monkeypatch.setattr(daily, "today", lambda: date(2026, 12, 23))
    for week in ([], ["--date", "2026-12-22"]):
        assert run(["week", "--policy", "spare", *week]) == 2
        assert quote("week.policy-advice") in QuotableText(capsys.readouterr().err)
