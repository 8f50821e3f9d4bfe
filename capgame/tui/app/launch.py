"""Entry points that take over the terminal, run the app and restore the terminal."""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Sequence
from datetime import date
from functools import partial
from pathlib import Path
from typing import TYPE_CHECKING, Any

from textual.screen import Screen

from capgame.game.config import configure_run
from capgame.levels.catalogue import find_level
from capgame.levels.index import with_pack_of
from capgame.levels.level import Level
from capgame.records.progress import Progress
from capgame.render.glyphs import RenderMode
from capgame.runtime.saves_folder import saves_folder
from capgame.runtime.user_errors import holding_notices
from capgame.tui.app.application import CapgameApp, ScreenFactory
from capgame.tui.preferences.options import default_options, external_overrides
from capgame.tui.progress.campaign import find_first_level, single_level_campaign
from capgame.tui.terminal.capabilities import Platform, configured_site_url
from capgame.tui.terminal.crashes import save_crash_report
from capgame.tui.terminal.signals import handle_exit_signals, schedule_exit
from capgame.tui.widgets.game_screen import GameContext

if TYPE_CHECKING:
    from capgame.game.results.schema import RunResult
    from capgame.levels.editing.open_file import OpenFile
    from capgame.playground.state import PlaygroundState
    from capgame.views.race import Opponent

NOTICE_S = 10
WARM_UP_DELAY_S = 5.0  # after the first screen is shown, but before any shift can be over


def launch_game(
    level: str | Level | None = None, *, offer: str = "", seed: str = "", saves: str | None = None,
    folders: Sequence[Path] = (), ink: str = "", on_over: Callable[[RunResult], None] | None = None,
    tonight: date | None = None, against: Opponent | None = None, link: str = "",
    first_screen: ScreenFactory | None = None, tutorial: bool | None = None,
    backend: str = "", is_received: bool = False, notice: str = "",
) -> int:  # fmt: skip
    """Run the game and return its exit code.

    It opens on `level`, the daily shift of `tonight`, the target of `link` or `first_screen`, if one is given;
    otherwise on the home screen or tutorial. `against` is another player's run of `level` to race against;
    `is_received` marks the level as theirs even without one.
    With a `backend`, which must support it, `level` is played on real servers. `notice` is shown at the start.
    """
    chosen = level if isinstance(level, Level) else _find_opening_level(level, folders)
    if level or offer or seed:
        configure_run(chosen, offer=offer, seed=seed)  # reject bad arguments before taking over the terminal
    if chosen.is_puzzle:
        from capgame.game.puzzles.attempt import check_scored

        check_scored(chosen)
    mode = RenderMode(ink) if ink else None
    options, overrides = default_options(ink=mode), external_overrides(ink=mode)
    progress = Progress(saves_folder(saves), on_over)
    is_visit = against is not None or is_received
    is_senders_own = is_visit and not chosen.shipped
    is_in_campaign = not (chosen.is_puzzle or is_senders_own)
    app = CapgameApp(
        chosen if is_in_campaign else find_first_level(folders),
        progress,
        skip_home=level is not None,
        offer=offer,
        seed="" if is_senders_own else seed,
        options=options,
        overrides=overrides,
        folders=with_pack_of(chosen, folders),
        tonight=tonight,
        link=link,
        tutorial=tutorial,
        platform=Platform(site=configured_site_url(), offers_servers=True),
        first_screen=partial(_puzzle_screen, chosen) if chosen.is_puzzle else first_screen,
    )
    if is_senders_own:
        app.campaign.is_visiting = True  # so that home opens where the player left off
        app.campaign = single_level_campaign(chosen, progress, seed=seed)
    if is_visit:
        app.campaign.mark_received(against)
    if notice:
        app.call_later(app.notify, notice, severity="warning", timeout=NOTICE_S, markup=False)
    if backend:
        from capgame.tui.real.campaign import RealCampaign

        app.campaign = RealCampaign(chosen, backend, progress, offer=offer, seed=seed)
    return run_app(app, warm_up=not backend)


def _find_opening_level(name: str | None, folders: Sequence[Path]) -> Level:
    return find_level(name, folders) if name else find_first_level(folders)


def _puzzle_screen(level: Level, _: GameContext) -> Screen[None]:
    from capgame.tui.puzzles.screens import PuzzleScreen

    return PuzzleScreen(level)


def run_app(app: CapgameApp, *, warm_up: bool = True) -> int:
    """Run the app until it exits and return its exit code. Raises Crashed after writing a crash report.

    Warming up would take CPU time from a shift on real servers.
    """
    try:
        asyncio.run(_run_until_exit(app, warm_up=warm_up))
    except Exception as error:  # setting up or restoring the terminal failed
        app.failure.record(error, None)
    app.progress.catch_up()  # a disk that was full may have room again
    schedule_exit(app.return_code or 0)
    if app.failure.error is not None:
        raise save_crash_report(app.failure.error, app.progress.folder, app.failure.replay_command)
    return app.return_code or 0


async def _run_until_exit(app: CapgameApp, *, warm_up: bool) -> None:
    loop = asyncio.get_running_loop()
    warm_up_timer = loop.call_later(WARM_UP_DELAY_S, app.warm_up)
    if not warm_up:
        warm_up_timer.cancel()
    with holding_notices(), handle_exit_signals(loop, lambda code: app.exit(code, code), app.abandon_terminal):
        await app.run_async()
    warm_up_timer.cancel()


def launch_editor(file: OpenFile, *, saves: str | None = None, ink: str = "", follows: bool = False) -> int:
    """Run the level editor on a file and return the exit code."""
    from capgame.tui.editor.screen import EditorScreen

    return run_app(_make_app(saves, ink, home_screen=EditorScreen(file, follows=follows)))


def launch_playground(text: str, *, saves: str | None = None, ink: str = "") -> int:
    """Run the playground on a level's text and return the exit code. With empty text, on a new cluster."""
    from capgame.playground.opening import playground_text
    from capgame.playground.state import PlaygroundState
    from capgame.tui.playground.start import open_new_playground, open_playground

    first = partial(open_playground, state=PlaygroundState(playground_text(text))) if text else open_new_playground
    return run_app(_make_app(saves, ink, first_screen=first))


def launch_shared_playground(state: PlaygroundState, *, saves: str | None = None, ink: str = "") -> int:
    from capgame.tui.playground.start import open_playground

    return run_app(_make_app(saves, ink, first_screen=partial(open_playground, state=state)))


def launch_real_playground(text: str, backend: str, *, saves: str | None = None, ink: str = "") -> int:
    """Run the playground on real servers and return the exit code."""
    from capgame.playground.state import PlaygroundState
    from capgame.tui.real.playground import start_playground

    config = PlaygroundState(text).config
    return run_app(_make_app(saves, ink, first_screen=lambda _: start_playground(config, backend)), warm_up=False)


def _make_app(saves: str | None, ink: str, **screens: Any) -> CapgameApp:
    options, platform = default_options(ink=RenderMode(ink) if ink else None), Platform(site=configured_site_url())
    return CapgameApp(
        find_first_level(()), Progress(saves_folder(saves)), options=options, platform=platform, **screens
    )
