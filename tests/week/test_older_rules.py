"""A shared or saved week that has another result under the current rules opens with both results."""

import json
import pickle
from dataclasses import replace
from functools import cache, partial
from unittest import mock

import pytest

from capgame import week as weeks
from capgame.game.results.schema import RULES_VERSION
from capgame.i18n import tr
from capgame.records.progress import Progress
from capgame.tui.messages import CodePasted
from capgame.tui.week.screens import DayScreen, NightScreen, WeekAttempt, opening_screen
from capgame.views.share_code import CodeState
from capgame.week import WeekRecord, codes
from capgame.week.record import RecordedNight
from capgame.week.rival import load_rival
from tests.support.command import capgame
from tests.support.players import playing
from tests.support.quotes import quote

pytestmark = pytest.mark.slow

OLDER = RULES_VERSION - 1
IDLE = RecordedNight("", ())
SPLIT_BRAIN = RecordedNight("", ((8_500_000, "promote n3"),))  # on the Monday of week AM
REFUSED_MOVE = (9_000_000, "promote n9")
# Today the first goes on after Monday, and the second ends there.
ENDS_LATER = WeekRecord("AM", (IDLE,), outcome="lost", score=9_999, marks="†", digest="00000000")
ENDS_EARLIER = WeekRecord(
    "AM", (SPLIT_BRAIN, RecordedNight("pay", ((9_000_000, "repair n1"),)), IDLE), coffee=2, score=1_234, marks="✓✓✗"
)

resume_once = cache(weeks.resume_week)


@pytest.fixture(autouse=True)
def _share_replays(monkeypatch):
    monkeypatch.setattr(codes, "resume_week", resume_once)


def code_of(record, rules=OLDER):
    with mock.patch.object(codes, "RULES_VERSION", rules):
        return weeks.encode_week(record)


def today():
    return resume_once(ENDS_LATER)[1]


def both_results():
    return (
        tr("week.code.claimed", rules=OLDER, came="lost, 9,999 served †"),
        tr("week.code.today", rules=RULES_VERSION, came=f"1 night so far, {today().score} served ✗"),
    )


def has_both_results(text):
    return all(line in text for line in both_results())


def notifications(player):
    return [notification.message for notification in player.app._notifications]


def test_replay_prints_both_results_and_is_not_verified():
    done = capgame("replay", f"#capgame week AM: lost, 9,999 served\ncapgame replay {code_of(ENDS_LATER)}")
    assert (done.returncode, has_both_results(done.stderr)) == (3, True)
    assert done.stdout.startswith(quote("cli.week-rescored"))
    assert "verified" not in done.stdout
    assert "9,999" not in done.stdout


def test_replay_json_has_the_claim_and_no_verified_result():
    done = capgame("replay", code_of(ENDS_LATER), "--json")
    (document,) = json.loads(done.stdout)["replays"]
    assert (done.returncode, document["verified"], "result" in document) == (3, False, False)
    assert has_both_results(document["why"])
    claim = document["recording"]
    assert (claim["rules"], claim["score"], claim["today"]["score"]) == (OLDER, 9_999, today().score)


@pytest.mark.parametrize(
    ("rules", "message", "exit_code"), [(0, "week.code.differs", 1), (1, "records.newer-rules", 3)]
)
def test_another_result_under_current_or_newer_rules_does_not_open(rules, message, exit_code):
    done = capgame("replay", code_of(ENDS_LATER, RULES_VERSION + rules))
    assert (done.returncode, done.stdout, quote(message) in done.stderr) == (exit_code, "", True)


def test_older_week_with_the_same_result_is_verified_and_its_lines_are_checked():
    assert capgame("replay", code_of(today())).returncode == 0
    assert capgame("replay", f"#capgame week AM: won, 9,999 served\n{code_of(today())}").returncode == 1


def test_report_has_both_results(tmp_path):
    paths = [tmp_path / "week.html", tmp_path / "week.md"]
    done = capgame("report", code_of(ENDS_LATER), *(f"--out={path}" for path in paths))
    assert (done.returncode, has_both_results(done.stderr)) == (3, True)
    assert all(has_both_results(path.read_text("utf-8")) for path in paths)


def test_diff_compares_todays_results_and_marks_the_rescored_side():
    words = "diff", code_of(today()), code_of(ENDS_LATER)
    done, outcome = capgame(*words), weeks.describe_outcome(today())
    assert (done.returncode, has_both_results(done.stderr)) == (3, True)
    assert f"A  {outcome}\nB  {tr('week.diff.rescored', came=outcome)}\n" in done.stdout
    done = capgame(*words, "--json")
    a, b = (json.loads(done.stdout)[side] for side in "ab")
    assert (done.returncode, b.pop("recording")["score"], b) == (3, 9_999, a)


async def test_try_opens_the_week_against_todays_score(tmp_path, monkeypatch):
    launches = []
    monkeypatch.setattr("capgame.cli.commands.try_run.has_terminal", lambda: True)
    monkeypatch.setattr("capgame.cli.commands.week.run_on_terminal", lambda load, _: launches.append(load()) or 0)
    assert capgame("try", code_of(ENDS_LATER)).returncode == 0
    async with playing(tmp_path, first_screen=launches[0].keywords["first_screen"]) as player:
        assert has_both_results(*notifications(player))
    assert load_rival(Progress(tmp_path), "AM").score == today().score


@pytest.mark.soak
async def test_pasted_week_has_both_results_and_is_taken_on_at_todays_score(tmp_path):
    async with playing(tmp_path, size=(80, 24), won=True) as player:
        player.app.post_message(CodePasted(code_of(ENDS_LATER)))
        await player.until(lambda: tr("rival.take-on") in player.text)
        assert has_both_results(player.text)
        assert tr("shared.tag-verified") not in player.text
        await player.press("enter")
        await player.until(lambda: quote("rival.week-to-beat") in player.text)
    assert load_rival(Progress(tmp_path), "AM").score == today().score


def test_week_in_which_only_a_mark_changed_shows_the_difference():
    view = pickle.loads(pickle.dumps(weeks.verify_pasted_week(code_of(replace(today(), marks="✓")))))
    _, claimed, replayed = view.sentences
    assert (view.state, claimed[-1], replayed[-1]) == (CodeState.UNDECIDED, "✓", "✗")


def test_rank_uses_todays_score_and_notes_the_claim(tmp_path):
    (tmp_path / "chat.txt").write_text(code_of(ENDS_LATER), encoding="ascii")
    done = capgame("rank", str(tmp_path / "chat.txt"), "--json", "--jobs", "1")
    (row,) = json.loads(done.stdout)["weeks"]
    assert (done.returncode, row["score"]) == (3, today().score)
    assert f"claims 9999 † under rules {OLDER}" in row["note"]


def test_week_that_now_ends_before_its_coffee_counts_its_lost_choices_and_can_be_shared_again():
    replayed = weeks.replay_week_code(code_of(ENDS_EARLIER))
    assert (replayed.record.marks, replayed.notice[-1]) == ("†", tr("week.dropped", count=2))
    assert weeks.replay_week_code(weeks.encode_week(replayed.record)).is_verified


async def test_saved_week_that_has_not_changed_opens_without_a_warning(tmp_path):
    record = replace(today(), tonight=RecordedNight("", ((15_000_000, "borrow"),)), until=16_000_000)
    attempt = await WeekAttempt.resume(Progress(tmp_path), record)
    assert (attempt.record, any(attempt.warnings)) == (record, False)


async def test_saved_week_that_now_ends_before_its_unfinished_night_opens_at_its_end(tmp_path):
    saved = replace(ENDS_EARLIER, tonight=RecordedNight("pay", ()), until=12_000_000)
    weeks.save_record(Progress(tmp_path), saved)
    async with playing(tmp_path, first_screen=partial(opening_screen, "AM")) as player:
        assert isinstance(player.app.screen, DayScreen)
        assert notifications(player)[0].splitlines()[1:] == [
            tr("week.changed-from", came="3 nights so far, 1,234 served ✓✓✗"),
            tr("week.changed-to", came="lost, 0 served †"),
            tr("week.dropped", count=3),
        ]
    assert weeks.load_record(Progress(tmp_path), "AM") == saved


async def test_saved_week_that_now_ends_later_can_be_played_on(tmp_path):
    weeks.save_record(Progress(tmp_path), ENDS_LATER)
    async with playing(tmp_path, first_screen=partial(opening_screen, "AM")) as player:
        assert tr("week.changed-from", came="lost, 9,999 served †") in notifications(player)[0]
        await player.press("enter", "enter")
        await player.until(lambda: isinstance(player.app.screen, NightScreen))
    record = weeks.load_record(Progress(tmp_path), "AM")
    assert (record.outcome, record.score, record.tonight is not None) == (weeks.PENDING, today().score, True)


async def test_saved_night_resumes_without_the_choice_and_move_that_are_now_refused(tmp_path):
    tonight = RecordedNight("no-longer-offered", (REFUSED_MOVE,))
    weeks.save_record(Progress(tmp_path), replace(today(), tonight=tonight, until=12_000_000))
    async with playing(tmp_path, first_screen=partial(opening_screen, "AM")) as player:
        assert player.app.screen.week_attempt.week.tonight.now == 12_000_000
        assert notifications(player) == [f"{tr('week.changed')}\n{tr('week.dropped', count=2)}"]
