"""A week's share code: verifying, ranking and comparing it, also from earlier releases."""

import json
import shutil
from dataclasses import replace
from datetime import date
from pathlib import Path

import pytest

from capgame import week as weeks
from capgame.cli.app import run
from capgame.cli.class_ranking import table_page
from capgame.errors import NotVerified
from capgame.game.scoring.refusals import IN_TIME, response_status
from capgame.i18n import tr, using_language
from capgame.records import daily
from capgame.records.progress import Progress
from capgame.render.flow import Flow
from capgame.tui.week.dawn import NightFindings, describe_night_details
from capgame.week import Week, WeekRecord
from capgame.week.troubles import dusk_us
from tests.support.quotes import QuotableText, quote
from tests.week.nights import IMPROVEMENTS, TROUBLES, night, played

RELEASED = Path(__file__).parents[1] / "released"


@pytest.mark.soak
def test_week_share_text_verifies_and_has_no_spoilers():
    week = Week("KIWI")
    played(week)
    assert not night(week, "drain n1", "drain n2", pick=week.offers[0]).won
    record = WeekRecord("KIWI").updated_from(week)
    text = weeks.share_text(week, record)
    before, _, code = text.rpartition(" ")
    again = weeks.replay_week_code(code, before=f"Ann: {before} ")
    assert (again.is_verified, again.record) == (True, record)
    assert (again.week.digest, again.week.results) == (week.digest, week.results)
    assert len(text.splitlines()) == 4
    assert not [
        word for word in (*TROUBLES, *IMPROVEMENTS, "promote", "route") if word in before.removesuffix("replay")
    ]
    with using_language(
        "zh_CN"
    ):  # a chat quotes it, somebody has left a line out, and the reader speaks another language
        weeks.replay_week_code(code, before="\n> ".join(before.splitlines()[::3]))
    weeks.replay_week_code(code, before="".join(f"<ann> {line}\n<ben> ouch! #1\n" for line in before.splitlines()))
    higher = before.replace(f"{week.score:,}", "4,999")
    for forged in (higher, higher.replace("capgame", "Capgame"), before.replace("✗", "✓"), before.replace("░", "█")):
        with pytest.raises(NotVerified, match=quote("week.code.text").pattern):
            weeks.replay_week_code(code, before=forged)


@pytest.mark.slow
def test_week_code_with_an_inflated_score_is_rejected():
    week = Week("A")
    night(week)
    record = WeekRecord("A").updated_from(week)
    with pytest.raises(NotVerified, match=quote("week.code.differs").pattern):
        weeks.replay_week_code(weeks.encode_week(replace(record, score=record.score + 1)))


@pytest.mark.slow
@pytest.mark.parametrize(("edition", "name"), [(1, "KIWI/1"), (2, "KIWI")])
def test_released_week_verifies_and_resumes(edition, name, tmp_path):
    assert run(["replay", str(RELEASED / f"week-{edition}.txt")]) == 0
    shutil.copy(RELEASED / f"week-{edition}.json", tmp_path / "progress.json")
    record = weeks.find_record_to_resume(Progress(tmp_path), "KIWI")
    week, found = weeks.resume_week(record)
    assert (found, found.name, week.edition.number, week.day, week.is_night) == (record, name, edition, 1, True)


def day_of(at_us):
    return max(day for day in range(weeks.NIGHTS) if dusk_us(day) <= at_us)


@pytest.mark.soak
def test_an_answer_that_a_later_night_proves_wrong_is_not_counted_as_served():
    code = (RELEASED / "week-1.txt").read_text("utf-8").split()[-1]
    week = weeks.replay_week_code(code).week
    judges = [service.judge for service in week.session.services]
    charged = [(judge, charge.anomaly) for judge in judges for charge in judge.charges]
    blamed = [(judge.history.operations[anomaly.operations[0] - 1], anomaly) for judge, anomaly in charged]
    [late] = [anomaly for op, anomaly in blamed if op.f == "read" and day_of(op.at) < day_of(anomaly.at)]
    assert [night.day for night in week.results for _ in range(night.disproved)] == [day_of(late.at)]
    in_time = [op for judge in judges for op in judge.history.operations if response_status(op) is IN_TIME]
    wrong = {id(op) for op, _ in blamed if response_status(op) is IN_TIME}
    assert sum(night.net_served for night in week.results) == len(in_time) - len(wrong)
    text = Flow(describe_night_details(week.results[day_of(late.at)], NightFindings(is_par_final=True))).plain
    assert tr("week.requests", offered=484, served=404, uptime=76, answers=4) in text
    assert tr("week.disproved", count=1) in text
    result = week.results[day_of(late.at)]
    at_face_value = result._replace(cost=result.cost._replace(truth=4 + 1))
    text = Flow(describe_night_details(at_face_value, NightFindings(is_par_final=True))).plain
    assert tr("week.priced", cost=5) not in text


@pytest.mark.slow
def test_released_chinese_share_text_verifies():
    assert run(["replay", str(RELEASED / "week-1.zh.txt")]) == 0


@pytest.mark.slow
def test_released_weeks_are_all_verified_and_ranked(capsys):
    assert run(["rank", str(RELEASED / "week-1-chat.txt"), "--json", "--jobs", "1"]) == 0
    rows = json.loads(capsys.readouterr().out)["weeks"]
    assert [row["rank"] for row in rows] == [1] * 7


def test_code_with_nights_that_are_not_open_yet_is_rejected(monkeypatch):
    monkeypatch.setattr(daily, "today", lambda: date(2026, 12, 21))
    for record in (WeekRecord("2026-12-21", (("", ()),) * 2), WeekRecord("2027-03-01")):
        with pytest.raises(NotVerified, match=quote("week.code.early").pattern):
            weeks.replay_week_code(weeks.encode_week(record))


@pytest.mark.slow
def test_weeks_are_ranked_and_compared(tmp_path, capsys):
    codes = []
    for play in (night, played):
        week = Week("KIWI")
        play(week)
        codes.append(weeks.encode_week(WeekRecord("KIWI").updated_from(week)))
    (tmp_path / "chat.txt").write_text(f"Ann: {codes[0]}\nBen: {codes[1]}\nCy: {codes[1]}\nDi: {codes[0][:-9]}\n")
    assert run(["rank", str(tmp_path / "chat.txt"), "--json", "--jobs", "1", "--csv", str(tmp_path / "out.csv")]) == 1
    rows = json.loads(capsys.readouterr().out)["weeks"]
    assert [(row["rank"], row["who"]) for row in rows] == [(1, "Ben"), (1, "Cy"), (2, "Ann"), ("", "Di")]
    with using_language("zh_CN"):
        assert '<html lang="zh-CN">' in table_page(tr("week.name"), (), [])
    assert quote("week.note.same", who="Ben") in QuotableText((tmp_path / "out.csv").read_text(encoding="utf-8"))
    assert run(["diff", *codes]) == 0
    assert quote("week.diff.night", day=weeks.day_name(0)) in QuotableText(capsys.readouterr().out)
    assert run(["replay", codes[1]]) == 0
    assert run(["try", codes[1]]) == 2
