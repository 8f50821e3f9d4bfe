"""A code, over whatever is on: the line of a run to share, or what came of one that was pasted."""

from __future__ import annotations

import asyncio
import base64
import os
import subprocess
import sys
from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import partial
from typing import Any, cast

from textual import events
from textual.app import App

from capgame.draw.canvas import Canvas
from capgame.draw.look import Look
from capgame.draw.page import code_page
from capgame.errors import BadInput, CapgameError, Undecided, plain
from capgame.game.result import Result
from capgame.levels.catalogue import editions
from capgame.levels.level import Level
from capgame.moments.past import KeptRun, Past, Race, course_of
from capgame.records.capreplay import Replay
from capgame.records.code import read
from capgame.records.sharing import came
from capgame.records.verification import level_of
from capgame.telling.shared_code import CodeState, CodeView, claimed, judged, shared, verdict
from capgame.tui.attempt import Rewind
from capgame.tui.campaign import Campaign
from capgame.tui.clock import Stops
from capgame.tui.events import GoOn, TryOut
from capgame.tui.game_screen import Game, GameScreen, LongPageScreen
from capgame.tui.past_screen import Played
from capgame.tui.settings import Options
from capgame.tui.terminal import Platform
from capgame.words import later, say

SHARED, PASTED = "shared code", "pasted code"  # the screens' names
TOLD_S = 10  # for which a verdict stands over the run that it is of
NAME = "code"  # how messages call one
SENDING = later("game.sending")
SENT = later("game.sent")
NOT_SENT = later("game.not-sent")


def _page(view: CodeView, width: int, look: Look) -> Canvas:
    return code_page(width, view, look)


def share_screen(level: Level, result: Result, went_back: bool | None = None) -> LongPageScreen:
    """One's own run as a line, sent to the clipboard at once."""
    view = replace(shared(result, level, SENDING), line="")
    sends = partial(_send, level=level, result=result, went_back=went_back)
    return LongPageScreen(SHARED, view.title, partial(_page, view), sends)


async def _send(screen: LongPageScreen, level: Level, result: Result, went_back: bool | None) -> None:
    platform = screen.game.platform
    page = partial(shared, result, level, site=platform.site, bare=not platform.desktop, went_back=went_back)
    view = page(SENDING)
    screen.show(view.title, partial(_page, view))
    if view.line:
        sent = await send(screen.app, view.line)
        screen.show(view.title, partial(_page, page(_sent(platform) if sent else NOT_SENT)))


def _sent(platform: Platform) -> str:
    return say("site.link-sent") if platform.site and not platform.desktop else SENT


def played_again(best: KeptRun, level: Level) -> tuple[Level, Result | None]:
    """On the edition on which it scores as it did, for a save names none; else on today's, if that can play it."""
    today: Result | None = None
    for edition in editions(level):
        with suppress(BadInput):
            result = best.choices.run(edition).result
            if result.score == best.score:
                return edition, result
            today = result if edition is level else today
    return level, today


def share_best(screen: GameScreen, campaign: Campaign) -> None:
    """The best run of the chosen level, played again for its result, which no save keeps."""
    level, best = campaign.level, campaign.best_run
    if best is None:
        played = campaign.progress.best(level.id).played
        screen.notify(say("game.best-not-kept") if played else say("game.nothing-to-share"), markup=False)
        return

    async def play_it(page: LongPageScreen) -> None:
        # In a thread: the postmortems' process may be busy for long, and no frames wait here.
        edition, result = await asyncio.to_thread(played_again, best, level)
        if result is not None and result.score == best.score:
            await _send(page, edition, result, campaign.progress.best_went_back(level.id))
            return
        today = (
            say("game.unplayable") if result is None else say("game.other-score", score=result.score, score2=best.score)
        )
        says = say("game.rules-changed", today=today)
        page.show(title, partial(_page, CodeView(title, CodeState.REFUSED, (says,))))

    title = say("game.share-best")
    begins = CodeView(
        title,
        CodeState.PLAYING,
        (say("game.best-was", score=best.score, offer=best.choices.offer, night=best.choices.seed),),
    )
    screen.app.push_screen(LongPageScreen(SHARED, title, partial(_page, begins), play_it))


def _played(replay: Replay, options: Options, result: Result | None = None) -> Played:
    """A verified replay, as if it had been played here; `result` is what came of it."""
    past = Past.of(level_of(replay), replay.choices, replay.until_us)
    race = Race()
    race.course = [] if result is None else course_of(result)
    return Played(past, Rewind(past.setting, Stops(options)), race, 0, ())


def look_at(screen: LongPageScreen, replay: Replay, result: Result | None, *, plays: bool = False) -> None:
    """A verified run from the inside, where another way may be tried."""
    played = _played(replay, screen.game.options, result)
    past = played.look_back(screen.game, 0)
    past.verified = True

    def go_on(_: None) -> None:
        if past.taken is not None:
            screen.app.post_message(GoOn(played, past.taken, borrowed=True))

    screen.app.push_screen(past, go_on)
    if plays:
        past.action_play()


def _post(screen: LongPageScreen, message: TryOut) -> None:
    screen.app.post_message(message)


def verdict_screen(text: str, *, plays: bool = False) -> LongPageScreen:
    """What came of a pasted code: first what it claims, then what is so; and then, if it `plays`, the run."""
    claimed = at_first(text)

    async def judge_it(screen: LongPageScreen) -> None:
        view = await judge(text, screen.game.platform)
        if view.is_attack:
            defend = TryOut(level_of(read(text, NAME)), view.result)
            screen.offer(say("chair.defend-it"), partial(_post, screen, defend))
        elif view.standing is CodeState.VERIFIED:
            screen.offer(say("keys.look-at-it"), partial(look_at, screen, read(text, NAME), view.result))
        screen.show(view.title, partial(_page, view))
        if plays and view.result is not None and not view.is_attack and screen.is_active:
            look_at(screen, read(text, NAME), view.result, plays=True)
            ended = came(view.result.outcome, view.result.stars, view.result.score)
            told = say("site.link-plays", ended=ended)
            screen.notify(told, title=say("shared.tag-verified"), timeout=TOLD_S, markup=False)

    return LongPageScreen(PASTED, claimed.title, partial(_page, claimed), None if claimed.settled else judge_it)


# ── A pasted code is judged in a process of its own.
#
# Whoever made the code chose what is simulated, so it gets neither this process, which draws frames, nor all the time
# it wants.


def at_first(text: str) -> CodeView:
    """What can be said without playing it: what it claims, or that it is no code."""
    try:
        return claimed(read(text, NAME))
    except CapgameError as error:
        return verdict(error.exit_code, None, str(error))


async def judge(text: str, platform: Platform, limit_s: float = 0, by: Callable[[str], CodeView] = judged) -> CodeView:
    limit_s = limit_s or platform.patience_s
    try:
        with platform.worker() as worker:
            return await asyncio.wait_for(asyncio.wrap_future(worker.submit(partial(by, text))), limit_s)
    except TimeoutError:
        why = say("game.too-slow", limit_s=limit_s)
    except Exception as error:  # also a bug that the code has found: it ends that process, and not the game
        why = say("game.not-played", error=plain(str(error)))
    return verdict(Undecided.exit_code, None, why)


# ── The clipboard: asked through the terminal and through the desktop, because neither says whether it listened.
#
# Rules:
# 1. OSC 52 first: it reaches the machine one sits at, also over ssh. It is never answered, so nothing here was
#    "copied".
# 2. In tmux it is sent wrapped as well: tmux takes the bare one only if told to, and hands the wrapped one on only if
#    told to.
# 3. Terminals drop or cut long ones, so none is sent that is longer than all are known to take.
# 4. pyperclip has no time limit, hangs behind stale displays, and its tools write on the terminal. It gets a process of
#    its own with a second to live and nowhere to write.
# 5. Whatever fails, the text is on the screen too.
# 6. In a browser there is only the browser's: the desktop is somebody else's.

OSC52_MOST = 100_000  # characters of the whole sequence: 74,994 bytes of text
DESKTOP_S = 1.0
FETCHED_MOST = 1_000_000

_COPY = "import sys, pyperclip; pyperclip.copy(sys.stdin.buffer.read().decode())"
_PASTE = "import sys, pyperclip; sys.stdout.buffer.write(pyperclip.paste().encode())"


async def send(app: App[Any], text: str) -> bool:
    """Offer the text to every clipboard there may be; whether anything could be sent."""
    through_terminal = _to_terminal(app, text)
    if not _has_desktop(app):
        return through_terminal
    return await _desktop(_COPY, text) is not None or through_terminal


async def paste(app: App[Any]) -> None:
    """Paste, as a terminal would."""
    app.post_message(events.Paste(await fetch(app)))


async def fetch(app: App[Any]) -> str:
    """What is on the desktop's clipboard, or else what was last copied in here."""
    found = await _desktop(_PASTE, answers=True) if _has_desktop(app) else None
    return found[:FETCHED_MOST] if found else app.clipboard


def _has_desktop(app: App[Any]) -> bool:
    return cast("Game", app).platform.desktop


def osc52(text: str) -> str:
    """The sequence that asks a terminal to keep a text."""
    return f"\x1b]52;c;{base64.b64encode(text.encode()).decode()}\a"


def for_tmux(sequence: str) -> str:
    """A sequence that tmux hands on to the terminal around it."""
    return "\x1bPtmux;" + sequence.replace("\x1b", "\x1b\x1b") + "\x1b\\"


def _to_terminal(app: App[Any], text: str, environment: Mapping[str, str] = os.environ) -> bool:
    sequence = osc52(text)
    if len(sequence) > OSC52_MOST:
        return False
    app.copy_to_clipboard(text)
    if environment.get("TMUX") and app._driver is not None:
        app._driver.write(for_tmux(sequence))
    return True


async def _desktop(program: str, given: str = "", *, answers: bool = False) -> str | None:
    """What pyperclip answers; None if it cannot, or takes too long."""
    try:
        ended = await run_python(("-c", program), given, DESKTOP_S, answers=answers)
    except OSError:
        return None
    return None if ended is None or ended.code else ended.answer.decode("utf-8", "replace")


# ── Another Python for a moment: given something, it answers within its time, or it is ended.
#
# A thread talks to it, so that nothing has to be awaited on the way out: a process that is killed lets its thread go.


@dataclass(frozen=True, slots=True)
class Ended:
    code: int
    answer: bytes = b""
    said: bytes = b""  # on standard error


async def run_python(words: Sequence[str], given: str, limit_s: float, *, answers: bool = True) -> Ended | None:
    """Run this Python with these words, and `given` on standard input; None if it took too long. Raises OSError.

    Without `answers` it has nowhere to write: what it starts may live on, and would keep a pipe open as long.
    """
    output = subprocess.PIPE if answers else subprocess.DEVNULL
    # -P: not what happens to lie in the folder one stands in.
    process = subprocess.Popen([sys.executable, "-P", *words], stdin=subprocess.PIPE, stdout=output, stderr=output)
    try:
        return await asyncio.to_thread(_talk, process, given.encode("utf-8", "replace"), limit_s)
    finally:
        process.kill()  # one that has ended does not mind


def _talk(process: subprocess.Popen[bytes], given: bytes, limit_s: float) -> Ended | None:
    with process:
        try:
            answer, said = process.communicate(given, limit_s)
        except subprocess.TimeoutExpired:
            process.kill()
            return None
    return Ended(process.returncode, answer or b"", said or b"")
