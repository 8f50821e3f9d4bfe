"""A pasted replay, or the path of a file with a run, opens like a code."""

import os
import re
import shlex
import threading
import zipfile
from dataclasses import replace
from email.message import EmailMessage
from pathlib import Path
from unittest import mock

import pytest
from textual import events

from capgame.game.headless import RunChoices
from capgame.game.runs import ScoredRun
from capgame.i18n import tr
from capgame.levels.loader import load_text
from capgame.records import share_code
from capgame.records.replay_file import format_replay
from capgame.records.share_code import encode_run, replay_comes_first
from capgame.records.share_text import format_share_text
from capgame.records.submissions.dropped_files import (
    find_dropped_files,
    first_as_pasted,
    looks_like_path,
    read_dropped_file,
)
from capgame.records.submissions.extraction import extract_recordings
from capgame.tui.home.tutorial_screen import TutorialScreen
from capgame.tui.sharing import pasting
from capgame.tui.sharing.screens import unverified_view, verdict_screen
from capgame.tui.terminal.capabilities import Platform
from capgame.views.playback.pasted_code import verify_pasted_code
from capgame.views.share_code import CodeState
from tests.support.command import capgame
from tests.support.platforms import needs_posix
from tests.support.players import FIRST_CUT, idle_result, playing

STYLES = {
    "bare": str,
    "quoted": lambda path: f"{shlex.quote(str(path))} ",
    "escaped": lambda path: re.sub(r"([^\w/.:-])", r"\\\1", path.as_posix()) + " ",
    "double-quoted": lambda path: f'"{path}"',
    "powershell": lambda path: "& '{}'".format(str(path).replace("'", "''")),
    "address": lambda path: f"{path.as_uri()}\r\n",
    "localhost": lambda path: path.as_uri().replace("//", "//localhost", 1) + "#spoilers",
    "home": lambda path: f"~/{path.name}",
    "two files": lambda path: shlex.join([str(path), __file__]),
}


def replay_text():
    return format_replay(ScoredRun(FIRST_CUT, idle_result()))


async def notice_after_pasting(player, text):
    notices = []
    player.app.notify = lambda message, **_: notices.append(message)
    player.app.post_message(events.Paste(text))
    await player.until(lambda: notices)
    return notices[0]


@pytest.mark.parametrize("name", ["run.capreplay", "it's 100%20 (对局) #2.html"])
@pytest.mark.parametrize("style", STYLES)
def test_path_is_found_as_each_terminal_pastes_it(tmp_path, monkeypatch, name, style):
    for variable in ("HOME", "USERPROFILE"):
        monkeypatch.setenv(variable, str(tmp_path))
    path = tmp_path / name
    text = STYLES[style](path)
    assert (find_dropped_files(text), looks_like_path(text)) == ([], True)
    path.touch()
    assert Path(find_dropped_files(text)[0]) == path


@needs_posix
def test_only_regular_files_are_opened(tmp_path):
    os.mkfifo(tmp_path / "pipe")
    for text in (tmp_path, tmp_path / "pipe", "", "~\0", "'", "x" * 5_000, f"{__file__} is my file"):
        assert find_dropped_files(str(text)) == []


@pytest.mark.slow
def test_a_file_keeps_its_sender_and_its_claims(tmp_path):
    mail = EmailMessage()
    mail["From"], mail["Subject"] = "Student One <one@example.org>", "run"
    mail.add_attachment(replay_text().encode("utf-16"), "application", "octet-stream", filename="run.capreplay")
    with zipfile.ZipFile(tmp_path / "runs.zip", "w") as archive:
        archive.writestr("a.txt", "no run")
        archive.writestr("b.eml", mail.as_bytes())
    (run,) = extract_recordings(first_as_pasted(read_dropped_file(str(tmp_path / "runs.zip"))), "code")
    assert (run.player, run.replay.claims["digest"]) == ("Student One", idle_result().digest)
    boast = re.sub(r"\d+ of 1000", "999 of 1000", format_share_text(ScoredRun(FIRST_CUT, idle_result())))
    (tmp_path / "chat.txt").write_text(boast, "utf-8")
    assert verify_pasted_code(first_as_pasted(read_dropped_file(str(tmp_path / "chat.txt")))).state is CodeState.REFUSED


def test_a_code_before_a_replay_is_the_one_that_opens():
    assert not replay_comes_first(f"cap7:AAAA\n{replay_text()}")
    assert replay_comes_first(f"look:\n{replay_text()}cap7:AAAA")


@pytest.mark.parametrize("stars", ["2.5", "999999999999"])
def test_replay_may_claim_any_number_of_stars(stars):
    view = unverified_view(re.sub(r"stars: \d", f"stars: {stars}", replay_text()))
    assert len(re.findall("[★☆]", view.sentences[0])) == 3


@pytest.mark.soak
@pytest.mark.parametrize("form", ["text", "my run.capreplay", "my run.html"])
async def test_pasted_replay_or_path_offers_the_run(tmp_path, form):
    level = load_text(f"{FIRST_CUT.source}\n# Built from cap3:AAAA and cap7:BBBB\n")
    result = RunChoices("raft", "PEAR").run(level, until_us=3_000_000).result
    text, path = format_replay(ScoredRun(level, result)), tmp_path / form
    if path.suffix == ".html":
        capgame("report", "-", "--out", str(path), given=text)
        assert first_as_pasted(
            read_dropped_file(str(path))
        ).isprintable()  # only the code, without the rest of the page
    else:
        path.write_text(text, "utf-8")
    async with playing(tmp_path, home=True, platform=Platform(verify_timeout_s=300)) as player:
        player.app.post_message(events.Paste(text.replace("\n", "\r") if form == "text" else shlex.quote(str(path))))
        await player.until(lambda: tr("rival.take-on") in player.text)
        assert player.app.screen.view.result.digest == result.digest


@pytest.mark.slow
async def test_file_that_cannot_be_opened_says_why(tmp_path):
    (tmp_path / "notes.txt").write_text("nothing", "utf-8")
    async with playing(tmp_path, home=True) as player:
        assert tr("records.no-run") in await notice_after_pasting(player, str(tmp_path / "notes.txt"))
        assert await notice_after_pasting(player, str(tmp_path / "gone.txt")) == tr("game.no-such-file")


@pytest.mark.slow
async def test_hosted_game_answers_alike_whether_or_not_the_server_has_the_file(tmp_path):
    (tmp_path / "run.capreplay").write_text(replay_text(), "utf-8")
    async with playing(tmp_path, home=True, platform=Platform(desktop=False)) as player:
        for name in ("run.capreplay", "gone.capreplay"):
            for style in STYLES.values():
                assert await notice_after_pasting(player, style(tmp_path / name)) == tr("game.no-files-here")


@pytest.mark.soak
async def test_friends_run_in_a_new_save_plays_at_once_and_returns_to_the_tutorial(tmp_path):
    async with playing(tmp_path, size=(80, 24), tutorial=None, platform=Platform(verify_timeout_s=300)) as player:
        player.app.post_message(events.Paste(encode_run(ScoredRun(FIRST_CUT, idle_result()))))
        await player.until(lambda: tr("rival.take-on") in player.text)
        await player.do("watch")
        await player.until(lambda: f"space {tr('site.key-pause')}" in player.text)
        await player.do("play")
        await player.until(lambda: f"space {tr('keys.play')}" in player.text)
        await player.press("escape", "escape")
        assert isinstance(player.app.screen, TutorialScreen)


@pytest.mark.soak
async def test_notice_counts_the_runs_and_files_that_were_given(tmp_path):
    first = encode_run(ScoredRun(FIRST_CUT, idle_result()))
    second = encode_run(ScoredRun(FIRST_CUT, RunChoices("raft", "PEAR").run(FIRST_CUT, until_us=1_000_000).result))
    longer = encode_run(ScoredRun(FIRST_CUT, RunChoices("raft", "PEAR").run(FIRST_CUT, until_us=2_000_000).result))
    chat, copies = tmp_path / "chat.txt", tmp_path / "copies.txt"
    chat.write_text(f"A: {first}\nB: {second}\nC: {first}\n", "utf-8")
    copies.write_text(f"{first}\n\n{replay_text()}", "utf-8")
    expected = {
        str(chat): [tr("game.first-of-runs", total=2)],
        chat.read_text("utf-8"): [tr("game.first-of-runs", total=2)],
        f"{first}\n\n{second}\n\n{longer}": [tr("game.first-of-runs", total=3)],
        str(copies): [],
        f"{first}\n\n{encode_run(ScoredRun(FIRST_CUT, replace(idle_result(), rules=17, score=7)))}": [],
        f"{first}\n\nA preview of the link: {first[:12]}…": [],
        copies.read_text("utf-8"): [],
        f"{copies}\n{chat}\n{__file__}": [tr("game.first-of-files", total=3, name="copies.txt")],
    }
    notices = []
    async with playing(tmp_path, home=True, platform=Platform(verify_timeout_s=300)) as player:
        player.app.notify = lambda message, **_: notices.append(message)
        for text, messages in expected.items():
            player.app.post_message(events.Paste(text))
            await player.until(lambda: tr("rival.take-on") in player.text)
            await player.until(lambda: all(worker.group != "pasted runs" for worker in player.app.workers))
            assert (player.app.screen.view.result.digest, notices) == (idle_result().digest, messages)
            notices.clear()
            await player.press("escape")


@pytest.mark.slow
@pytest.mark.parametrize("dropped", [False, True])
async def test_later_paste_cancels_an_unfinished_count(tmp_path, monkeypatch, dropped):
    codes = [encode_run(ScoredRun(FIRST_CUT, replace(idle_result(), seed=seed))) for seed in ("FIG", "LIME", "PEAR")]
    chat = tmp_path / "chat.txt"
    chat.write_text("\n\n".join(codes), "utf-8")
    started, released, notices = threading.Event(), threading.Event(), []

    def count_runs(runs):
        if len(runs) == 3:
            started.set()
            released.wait()
        return len(runs)

    monkeypatch.setattr(pasting, "_count_runs", count_runs)
    async with playing(tmp_path, home=True) as player:
        player.app.notify = lambda message, **_: notices.append(message)
        try:
            player.app.post_message(events.Paste(str(chat) if dropped else chat.read_text("utf-8")))
            await player.until(started.is_set)
            player.app.post_message(events.Paste("\n\n".join(codes[:2])))
            await player.until(lambda: notices)
        finally:
            released.set()
        await player.until(lambda: all(worker.group != "pasted runs" for worker in player.app.workers))
    assert notices == [tr("game.first-of-runs", total=2)]


def test_page_of_a_long_chat_decodes_only_its_first_code():
    codes = [encode_run(ScoredRun(FIRST_CUT, replace(idle_result(), score=score))) for score in range(701, 720)]
    with mock.patch.object(share_code, "read_body", wraps=share_code.read_body) as read_body:
        page = verdict_screen("\n".join(f"Player {index}: {code}" for index, code in enumerate(codes)))
    assert "701" in page.view.sentences[0]
    assert len({call.args[0] for call in read_body.call_args_list}) == 1
