"""Overlays that show a run's share code or the verdict on a pasted one."""

from __future__ import annotations

import asyncio
from collections.abc import Callable
from dataclasses import replace
from functools import partial

from capgame.errors import CapgameError, Undecided, sanitize
from capgame.game.past import RewindableRun
from capgame.game.results.schema import RunResult
from capgame.game.runs import PlannedRun, ScoredRun
from capgame.game.session import Session
from capgame.i18n import tr
from capgame.levels.answers import without_answers
from capgame.levels.index import level_key
from capgame.records.replay_file import Replay
from capgame.records.share_code import without_later_codes
from capgame.records.share_text import format_outcome
from capgame.records.submissions.extraction import read_first_recording
from capgame.records.verification import load_replay_level
from capgame.render.actions import DETAILS, GO_ON, WATCH
from capgame.tui.engine.in_process import run_in_thread
from capgame.tui.lookback.played_run import PlayedRun
from capgame.tui.messages import OpenLevel, ResumeRun
from capgame.tui.preferences.options import PlayerOptions
from capgame.tui.progress.campaign import Campaign
from capgame.tui.sharing.code_screen import CodeScreen
from capgame.tui.sharing.share_screen import ShareScreen
from capgame.tui.terminal.capabilities import Platform
from capgame.tui.widgets.game_screen import GameScreen
from capgame.values.units import format_clock
from capgame.views.playback.best_run import replay_best_run
from capgame.views.playback.pasted_code import verify_pasted_code
from capgame.views.race import Opponent
from capgame.views.share_code import CodeState, CodeView, code_verdict_view, own_code_view, pending_code_view

PASTED_SCREEN_NAME = "pasted code"
VERDICT_NOTIFICATION_S = 10  # how long the verdict is shown over the replay
PROGRESS_INTERVAL_S = 0.25
CODE_SOURCE_NAME = "code"  # names the input in error messages


def share_screen(run: ScoredRun, went_back: bool | None = None) -> ShareScreen:
    """Return a page that shows the run's share code and copies it to the clipboard."""
    if not run.result.digest:
        waiting = CodeView(tr("shared.title"), CodeState.PLAYING, (tr("game.making-code"),))
        return ShareScreen(waiting, partial(_replay_and_copy_code, run=run, went_back=went_back))
    view = replace(own_code_view(run, tr("game.sending")), line="")
    send = partial(_copy_code, run=run, went_back=went_back)
    return ShareScreen(view, send)


async def _replay_and_copy_code(screen: ShareScreen, run: ScoredRun, went_back: bool | None) -> None:
    """Play the run again with all its final reads, which a code's digest covers."""
    sessions: list[Session] = []
    task = asyncio.ensure_future(run_in_thread(run.requested.play, begun=sessions.append))
    while not (await asyncio.wait([task], timeout=PROGRESS_INTERVAL_S))[0]:
        progress = tr("game.replayed-to", time=format_clock(sessions[0].now if sessions else 0, tenths=False))
        screen.show_view(CodeView(tr("shared.title"), CodeState.PLAYING, (tr("game.making-code"), progress)))
    await _copy_code(screen, ScoredRun(run.loaded_level, task.result().result), went_back)


async def _copy_code(screen: ShareScreen, run: ScoredRun, went_back: bool | None, notice: str = "") -> None:
    """Show the run's share code with any `notice`, and copy it to the clipboard."""
    level = run.loaded_level
    result = run.result
    platform = screen.game.platform
    earned = screen.game.campaign.progress.for_text(level).distinctions(level_key(level))
    known = next((best.known for best in earned if (best.night, best.score) == (result.seed, result.score)), None)
    challenge = without_answers(level)
    shared = run if screen.has_answers else ScoredRun(challenge, result)
    about_answers = ""
    file_contents = ""
    if challenge is not level:
        screen.offer_answers(partial(_copy_code, screen, run, went_back, notice))
        about_answers = tr("answers.included" if screen.has_answers else "answers.left-out")
        file_contents = tr("answers.in-file" if screen.has_answers else "answers.not-in-file")

    sent = tr("site.link-sent" if platform.site and not platform.desktop else "game.sent")
    view = own_code_view(
        shared, sent, site=platform.site, bare=not platform.desktop, went_back=went_back, best_known=known
    )
    sentences = tuple(filter(None, (*view.sentences, about_answers, notice)))
    screen.offer_files(shared, went_back, file_contents)
    screen.show_view(replace(view, sentences=sentences))
    screen.app.copy_to_clipboard(view.line)


async def share_best_run(screen: GameScreen, campaign: Campaign) -> None:
    """Share the selected level's best run. It is replayed first, because saves hold no full result."""
    await campaign.check_best_run()
    level, best = campaign.level, campaign.best_run
    if campaign.progress.is_from_earlier_text(level):
        screen.notify(tr("saving.earlier-not-shared"), markup=False)
        return
    if best is None:
        played = campaign.progress.best(campaign.key).played
        screen.notify(tr("game.best-not-kept") if played else tr("game.nothing-to-share"), markup=False)
        return

    async def replay_and_share(page: ShareScreen) -> None:
        # Use a thread: the analysis worker may be busy for long, and this page has no frames to delay.
        edition, result = await run_in_thread(replay_best_run, best, level)
        if result is None:
            page.show_view(CodeView(title, CodeState.REFUSED, (tr("game.rules-changed", today=tr("game.unplayable")),)))
            return
        notice = ""
        if result.score != best.score:
            notice = tr("game.rules-changed", today=tr("game.other-score", score=result.score, score2=best.score))
        await _copy_code(page, ScoredRun(edition, result), campaign.results.best_went_back(campaign.key), notice)

    title = tr("game.share-best")
    initial_view = CodeView(
        title,
        CodeState.PLAYING,
        (tr("game.best-was", score=best.score, offer=best.choices.offer, night=best.choices.seed),),
    )
    screen.app.push_screen(ShareScreen(initial_view, replay_and_share))


def _played_run(replay: Replay, options: PlayerOptions, result: RunResult | None = None) -> PlayedRun:
    """Convert a verified replay to a run that can be looked back at and resumed; for a drill, its worst scenario."""
    level = load_replay_level(replay)
    planned = PlannedRun(level, replay.choices) if result is None else ScoredRun(level, result).planned
    past = RewindableRun.of(planned, replay.until_us)
    return PlayedRun.of_script(past, options, result)


def open_replay(screen: CodeScreen, replay: Replay, view: CodeView, *, autoplay: bool = False) -> None:
    """Open the look-back screen on a replay, playing it at once if `autoplay` is set."""
    played = _played_run(replay, screen.game.options, view.result)
    screen.game.progress.mark_seen(played.past.config.level, played.past.config.seed)
    past = played.look_back_screen(screen.game, 0)
    past.is_replay, past.verified = True, view.state is CodeState.VERIFIED

    def resume(_: None) -> None:
        if past.takeover is not None:
            screen.app.post_message(ResumeRun(played, past.takeover, borrowed=True))

    screen.app.push_screen(past, resume)
    if view.notice:
        title = tr("editions.older-rules-title")
        screen.notify(view.notice, title=title, severity="warning", timeout=VERDICT_NOTIFICATION_S, markup=False)
    if autoplay:
        past.action_play()


def offer_run(screen: CodeScreen, replay: Replay, view: CodeView) -> None:
    """Offer to take on a replayed run, and to watch it unless that would give an attack away."""
    assert view.result is not None, "the run must have been replayed"
    opponent = Opponent(ScoredRun(load_replay_level(replay), view.result), view.player)
    label = tr("puzzles.defend-it" if view.is_attack else "rival.take-on")
    screen.offer(GO_ON, lambda: screen.app.post_message(OpenLevel(opponent.run.loaded_level, opponent)), label)
    if not view.is_attack:
        screen.offer(WATCH, partial(open_replay, screen, replay, view, autoplay=True))
    if view.design:
        screen.offer(DETAILS, partial(screen.show_view, view.with_design_shown()), tr("rival.show-design"))


def verdict_screen(text: str, *, autoplay: bool = False) -> CodeScreen:
    """Return a page that shows a pasted code's claim and then its verdict. `autoplay` then plays the run."""
    text = without_later_codes(text)
    initial_view = unverified_view(text)

    async def verify(screen: CodeScreen) -> None:
        view = await verify_code(text, screen.game.platform)
        if view.result is not None:
            offer_run(screen, read_first_recording(text, CODE_SOURCE_NAME), view)
        screen.show_view(view)
        if autoplay and view.result is not None and not view.is_attack and screen.is_active:
            open_replay(screen, read_first_recording(text, CODE_SOURCE_NAME), view, autoplay=True)
            if view.state is CodeState.VERIFIED:
                went_back = bool(read_first_recording(text, CODE_SOURCE_NAME).went_back)
                ended = format_outcome(view.result.outcome, view.result.stars, view.result.score, went_back=went_back)
                message = tr("site.link-plays", ended=ended)
                screen.notify(message, title=tr("shared.tag-verified"), timeout=VERDICT_NOTIFICATION_S, markup=False)

    return CodeScreen(PASTED_SCREEN_NAME, initial_view, None if initial_view.settled else verify)


def unverified_view(text: str) -> CodeView:
    """Return what the code claims, without playing it, or why it cannot be read."""
    try:
        return pending_code_view(read_first_recording(text, CODE_SOURCE_NAME))
    except CapgameError as error:
        return code_verdict_view(error.exit_code, None, str(error))


async def verify_code(
    text: str, platform: Platform, timeout_s: float = 0, verifier: Callable[[str], CodeView] = verify_pasted_code,
    command: str = "replay",
) -> CodeView:  # fmt: skip
    """Verify a code in a separate process, with a time limit, because its author decides what is simulated.

    `command` is the one to advise, which has no limit.
    """
    timeout_s = timeout_s or platform.verify_timeout_s
    try:
        with platform.worker() as worker:
            return await asyncio.wait_for(asyncio.wrap_future(worker.submit(partial(verifier, text))), timeout_s)
    except TimeoutError:
        reason = tr("game.too-slow", limit_s=timeout_s, command=command)
    except Exception as error:  # includes bugs triggered by the code, which must not end the game
        reason = tr("game.not-played", error=sanitize(str(error)))
    return code_verdict_view(Undecided.exit_code, None, reason)
