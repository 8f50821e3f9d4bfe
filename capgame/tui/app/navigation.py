"""Navigation between screens.

The first launch opens the tutorial and later ones open the home screen. A level opens with its briefing. Screens are
imported on first use to keep start-up fast.
"""

from __future__ import annotations

import asyncio
from collections.abc import Awaitable, Callable, Sequence
from contextlib import suppress
from datetime import date
from difflib import get_close_matches
from pathlib import Path
from typing import TYPE_CHECKING, Any, cast

from textual.app import App
from textual.screen import Screen

from capgame.errors import BadInput, Problem, sanitize, suggest_name
from capgame.game.config import configure_run
from capgame.i18n import join_names, tr, tr_lazy
from capgame.levels.catalogue import find_level, load_puzzles
from capgame.levels.index import full_name, level_key
from capgame.levels.level import MAIN_CAMPAIGN, Level
from capgame.tui.app.interrupted_shifts import find_kept_shift, forget_kept_shift
from capgame.tui.engine.scheduler import Priority, Scheduler
from capgame.tui.messages import (
    CodePasted,
    GoHome,
    Navigation,
    OpenBriefing,
    OpenDesign,
    OpenEditor,
    OpenEnding,
    OpenLevel,
    OpenPlayground,
    PlanOnServers,
    PlayTonight,
    ResumeRun,
    SaveImported,
    ShiftOver,
    StartShift,
    TutorialOver,
)
from capgame.tui.progress.campaign import Campaign, single_level_campaign
from capgame.tui.progress.first_launch import is_first_launch, keep_tutorial_pending, record_tutorial
from capgame.tui.progress.last_attempts import LastAttempts, Retry
from capgame.tui.progress.way_on import BACK_TO_TABLE, find_way_on
from capgame.tui.widgets.game_screen import BLOCKS_INPUT, GameContext

if TYPE_CHECKING:
    from capgame.game.config import RunConfig
    from capgame.game.headless import RunChoices
    from capgame.game.past import RewindableRun
    from capgame.game.results.schema import RunResult
    from capgame.game.script import TimedMoves
    from capgame.records.achievements import Achievement
    from capgame.records.links import ShareLink
    from capgame.tui.debrief.analysis import DebriefAnalysis
    from capgame.tui.shift.screen import ShiftScreen
    from capgame.views.playback.tutorial.steps import Tutorial

LINK_ERROR_S = 20  # how long a bad link's error stays; the player may not be looking yet
BROKEN_FILES_SHOWN = 4
SHIFT_RUNNING_TEXT = tr_lazy("game.still-on")


class Navigator:
    """Switches screens in response to messages.

    `campaign` is the player's own, or a temporary one for a single level or daily shift. With `skip_home` the game
    opens on the level's briefing. A `home_screen`, such as the editor, replaces the usual one.
    """

    def __init__(
        self, app: App[int], campaign: Campaign, scheduler: Scheduler, folders: Sequence[Path], *, skip_home: bool,
        home_screen: Screen[None] | None,
    ) -> None:  # fmt: skip
        self._folders = folders
        self._app, self._progress, self._scheduler = app, campaign.progress, scheduler
        self.campaign = self._player_campaign = campaign
        self.home_screen = home_screen
        self._skip_home = skip_home
        self._attempts = LastAttempts()
        self._kept = Retry()  # what the latest shift started with
        self._placeholder: Level | None = None  # selected only because a command opened on another screen
        self._briefing: Screen[None] | None = None  # the briefing opened last
        self._watching = False  # the current or last shift was only watched
        self.followed_link: tuple[str, Screen[None]] | None = None  # code and page of the last run link
        self._borrowed = False  # the current or last shift was resumed from another player's run
        self._owes_tutorial = False  # it then takes the place of the home screen
        self._tutorial: Tutorial | None = None  # as far as the player got before a code interrupted it

    @property
    def running_shift(self) -> ShiftScreen | None:
        """The shift that has started and is not over, even if another screen covers it."""
        from capgame.tui.shift.screen import ShiftScreen

        shift = next((screen for screen in self._app.screen_stack if isinstance(screen, ShiftScreen)), None)
        is_running = shift is not None and shift.is_mounted and shift.live.session.now > 0 and not shift.live.over
        return shift if is_running else None

    @property
    def has_unsaved_shift(self) -> bool:
        """Whether leaving now would lose a shift that the player is playing."""
        return (shift := self.running_shift) is not None and not (self._watching or shift.try_to_save())

    @property
    def intended_run(self) -> RewindableRun | None:
        """The player's own shift on screen, with the moves that they have made or planned."""
        from capgame.tui.shift.screen import ShiftScreen

        shifts = [screen for screen in self._app.screen_stack if type(screen) is ShiftScreen and screen.is_mounted]
        if not shifts or self._watching or self._borrowed:
            return None
        attempt = shifts[-1].attempt
        return attempt.past._replace(moves=attempt.intended_moves)

    async def handle(self, message: Navigation) -> None:
        handlers: dict[type, Callable[[Any], Awaitable[None]]] = {
            StartShift: self.start_shift,
            ResumeRun: self.resume_run,
            OpenBriefing: self.open_briefing,
            OpenDesign: self.open_design,
            PlanOnServers: self.plan_on_servers,
            PlayTonight: self.play_tonight,
            OpenLevel: self.open_level,
            OpenPlayground: self.open_playground,
            OpenEnding: self.open_ending,
            GoHome: self.go_home,
            SaveImported: self.save_imported,
            TutorialOver: self.tutorial_over,
            OpenEditor: self.open_editor,
        }
        await handlers[type(message)](message)

    def _show_save_warning(self) -> None:
        if self._progress.warning:
            self._app.notify(self._progress.warning, severity="warning", markup=False)

    async def open_first_screen(
        self, first: Screen[None] | None, tonight: date | None, link: str, *, tutorial: bool
    ) -> None:
        """Open the first screen. A `link` to a night or puzzle opens it; a link to a run is verified on top."""
        parsed_link = self._parse_link(link) if link else None
        self._placeholder = self.campaign.level if first or tonight or link else None
        code = ""
        if parsed_link:
            first = first or await self._screen_for_link(parsed_link)
            code = parsed_link.code
        if tutorial:
            self._owe_tutorial_on_first_launch()
        screen = await self._prepare_first_screen(first, tonight, tutorial=tutorial and not link)
        if screen is None:
            await self._open_through_splash(tonight, code)
        else:
            await self._app.push_screen(screen)
            self._verify_code(code)
        self._show_save_warning()
        if self.campaign.is_senders_own_level and not self.campaign.level.is_attack:
            self._app.notify(tr("saving.own-level"), severity="warning", timeout=15, markup=False)

    def _owe_tutorial_on_first_launch(self) -> None:
        """Keep the tutorial pending for a new player, unless they asked for a level or another home screen."""
        chose_level = self._skip_home and not self.campaign.is_visiting
        if self.home_screen is None and not chose_level and is_first_launch(self._progress):
            self._owes_tutorial = True
            keep_tutorial_pending(self._progress)

    async def _prepare_first_screen(
        self, requested: Screen[None] | None, tonight: date | None, *, tutorial: bool
    ) -> Screen[None] | None:
        """Return the screen to open at once, or None if the daily shift or the usual home screen must be loaded."""
        if self.home_screen is not None:
            self._app.install_screen(self.home_screen, "desk")
            return self.home_screen
        if requested is not None:
            return requested
        if tonight is not None:
            return None
        if self._skip_home:
            return await self._make_briefing(self.campaign)
        return await self._make_tutorial() if tutorial else None

    async def _open_through_splash(self, tonight: date | None, code: str) -> None:
        """Show the splash screen, and start to open the daily shift or else the home screen, with `code` on top."""
        from capgame.tui.home.screen import SplashScreen

        await self._app.push_screen(SplashScreen())
        if tonight is None:
            self._app.run_worker(self._load_and_go_home(code))  # in a worker, so that keys work meanwhile
        else:
            self._app.post_message(PlayTonight(tonight))
            self._verify_code(code)

    def _verify_code(self, code: str) -> None:
        """Have a link's share code verified and played as if it were pasted. Do nothing if it is empty."""
        if code:
            self._app.post_message(CodePasted(code, autoplay=True))

    async def _load_and_go_home(self, code: str) -> None:
        """Load the levels, then open the home screen where the player left off and verify `code`, if any."""
        needs_all = self._folders or self._progress.played
        await asyncio.to_thread(self.campaign.preload if needs_all else self.campaign.preload_main)
        while len(self._app.screen_stack) > 2:  # the player opened the settings meanwhile
            await asyncio.sleep(0.05)
        self.campaign.select_where_left_off()
        await self._open_home()
        if needs_all:
            self._report_broken_files()
        self._verify_code(code)

    def _report_broken_files(self) -> None:
        if names := self._player_campaign.catalogue.broken_files:
            shown = [*names[:BROKEN_FILES_SHOWN], *["…"] * (len(names) > BROKEN_FILES_SHOWN)]
            message = tr("packs.skipped", names=sanitize(join_names(shown, "")))
            self._app.notify(message, severity="warning", markup=False)

    async def _make_tutorial(self) -> Screen[None]:
        from capgame.tui.home.tutorial_screen import TutorialScreen, load_tutorial

        if self._tutorial is None:
            self._tutorial = await load_tutorial()
        return TutorialScreen(self._tutorial)

    async def tutorial_over(self, message: TutorialOver) -> None:
        from capgame.tui.home.screen import SplashScreen

        self._owes_tutorial = False
        record_tutorial(self._progress, finished=message.finished)
        self._show_save_warning()
        await self._switch_to(SplashScreen())
        self._app.run_worker(
            self._open_first_level() if message.finished else self._load_and_go_home(""), group=BLOCKS_INPUT
        )

    async def _open_first_level(self) -> None:
        await asyncio.to_thread(self.campaign.preload)
        await self.open_briefing(
            OpenBriefing(next((level.id for level in self.campaign.levels if level.campaign == MAIN_CAMPAIGN), ""))
        )

    async def _make_briefing(self, campaign: Campaign) -> Screen[None]:
        from capgame.tui.briefing.screen import BriefingScreen

        await campaign.check_best_run()
        self._restore_interrupted_shift(campaign)
        self.campaign = campaign
        if campaign.drill:
            from capgame.tui.drill.screen import DrillScreen

            self._briefing = DrillScreen(campaign, owes_tutorial=self._owes_tutorial)
        else:
            self._briefing = BriefingScreen(campaign)
        return self._briefing

    def _restore_interrupted_shift(self, campaign: Campaign) -> None:
        """Make the next shift a retry of one that an update interrupted, unless the player wants another night."""
        level = campaign.level
        run = None if campaign.backend else find_kept_shift(self._progress, level)
        if run is None or campaign.current_night not in ("", run.config.seed):
            return
        night, offer = run.config.seed, run.config.offer.name
        if self._attempts.retry(level, night, offer) != Retry():  # it has been restored or played since
            return
        campaign.request_level(level, "", night)
        if campaign.selected_offer in ("", offer):
            campaign.set_plan(offer, {name: value for name, value in run.choices.knobs if value})
        self._attempts.record(level, night, offer, run.moves, run.until, placement=run.config.placement)
        if run.moves:
            self._app.notify(tr("crashes.moves-restored"), markup=False)

    def _make_shift(
        self, *, night: str = "", watch: bool = False, lesson: str = "", from_best: bool = False
    ) -> ShiftScreen:
        from capgame.tui.shift.screen import ShiftScreen

        campaign = self.campaign
        self._watching, self._borrowed = watch, False
        seed = campaign.next_night(night, watch=watch)
        level = campaign.shift_level
        retry = self._attempts.retry(level, seed, campaign.offer, campaign.best_plan, from_best=from_best)
        if campaign.drill:
            retry = campaign.drill.retry(campaign.design, retry.seen_us)
        self._kept = retry
        if not watch:
            forget_kept_shift(self._progress, campaign.level, seed)
        return ShiftScreen(
            level, campaign.offer, knobs=campaign.knobs(campaign.offer),
            seed=seed, coach=not (self._progress.won_any or lesson or campaign.level.is_attack), watch=watch,
            race=None if watch else campaign.race(seed), lesson=lesson, autostart=True,
            retry=None if watch else retry, hindsight=not watch and campaign.has_hindsight(seed),
        )  # fmt: skip

    async def follow_link(self, text: str) -> None:
        """Open a link's target, unless that would discard a running shift or the open editor."""
        link = self._parse_link(text)
        if link is None:
            return
        if link.code:
            self._app.post_message(CodePasted(link.code, autoplay=True))
        elif self.check_can_leave() and (screen := await self._screen_for_link(link)):
            await self._switch_to(screen)

    def check_can_leave(self) -> bool:
        """Return False, and tell the player why, if a shift is running or the editor is open."""
        if self.has_unsaved_shift or self.home_screen is not None:
            self._app.notify(SHIFT_RUNNING_TEXT if self.has_unsaved_shift else tr("site.link-at-desk"), markup=False)
            return False
        return True

    async def open_playground(self, message: OpenPlayground) -> None:
        from capgame.tui.playground.start import open_playground

        await self._switch_to(open_playground(cast("GameContext", self._app), message.state))

    def _parse_link(self, text: str) -> ShareLink | None:
        from capgame.records.links import parse_link_fragment

        try:
            return parse_link_fragment(text)
        except BadInput as error:
            self._report_bad_link(error)
            return None

    async def _screen_for_link(self, link: ShareLink) -> Screen[None] | None:
        """Return the briefing, puzzle or week screen for a link; None if it names none or is invalid."""
        from capgame.game.puzzles.attempt import check_scored
        from capgame.tui.puzzles.screens import PuzzleScreen

        if not (link.level or link.puzzle or link.week):
            return None
        try:
            if link.week:
                from capgame.tui.week.screens import screen_for_week

                return await screen_for_week(link.week, self._progress)
            level = self._find_linked_level(link.level or link.puzzle)
            offer = configure_run(level, offer=link.strategy, seed=link.seed).offer.name
            if level.is_puzzle:
                check_scored(level)
                return PuzzleScreen(level)
        except BadInput as error:
            self._report_bad_link(error)
            return None
        self._placeholder, self._player_campaign.is_visiting = None, False
        self._player_campaign.request_level(level, offer if link.strategy else "", link.seed)
        return await self._make_briefing(self._player_campaign)

    def _find_linked_level(self, name: str) -> Level:
        """Find a level or puzzle by key, or else by id. The error lists neither all levels nor files."""
        levels = (*load_puzzles(self._folders).levels, *self._player_campaign.levels)
        # A link stays valid when a manifest is added to its level's folder.
        by_name = {level.id: level for level in levels} | {level_key(level): level for level in levels}
        if name not in by_name:
            advice = suggest_name(name, by_name) if get_close_matches(name, by_name) else ""
            raise BadInput(Problem("link", name, tr("site.link-level"), advice))
        return by_name[name]

    def _report_bad_link(self, error: BadInput) -> None:
        title = tr("site.link-refused")
        self._app.notify(sanitize(str(error)), title=title, severity="warning", timeout=LINK_ERROR_S, markup=False)

    @property
    def current_link(self) -> ShareLink:
        """A link to what is on screen. It points to the game's start if others could not open that.

        Raises BadInput if a playground or a run is too large for a link.
        """
        from capgame.playground.codes import encode_playground
        from capgame.records.links import ShareLink
        from capgame.tui.debrief.screen import DebriefScreen
        from capgame.tui.playground.screen import PlaygroundScreen
        from capgame.tui.puzzles.screens import PuzzleScreen
        from capgame.tui.shift.screen import ShiftScreen
        from capgame.tui.week.screens import DayScreen, NightScreen

        screen, campaign = self._app.screen_stack[1], self.campaign
        screen = next((own for own in self._app.screen_stack if isinstance(own, PlaygroundScreen)), screen)
        if self.followed_link is not None and self.followed_link[1] in self._app.screen_stack:
            return ShareLink(code=self.followed_link[0])
        if isinstance(screen, DebriefScreen) and screen.has_digest:
            return ShareLink(code=screen.share_code())
        if isinstance(screen, PlaygroundScreen):
            return ShareLink(code=encode_playground(screen.workshop.stage))
        if isinstance(screen, DayScreen | NightScreen):
            return ShareLink(week=screen.week_attempt.record.name)
        if isinstance(screen, PuzzleScreen):
            level = screen.attempt.puzzle.level
            return ShareLink(puzzle=level.id) if self._is_linkable(level) else ShareLink()
        if type(screen) is ShiftScreen:
            seed = screen.config.seed
        elif screen is self._briefing or isinstance(screen, DebriefScreen):
            seed = campaign.current_night
        else:
            return ShareLink()
        level = campaign.level
        strategy = "" if campaign.offer == level.offers[0].name else campaign.offer
        return ShareLink(level=campaign.key, seed=seed, strategy=strategy) if self._is_linkable(level) else ShareLink()

    def _is_linkable(self, level: Level) -> bool:
        if level.forced is not None:  # a link has no cause
            return False
        with suppress(BadInput):
            return find_level(full_name(level), self._folders).hash == level.hash
        return False

    async def _switch_to(self, screen: Screen[None]) -> None:
        """Close all overlays and replace the current screen."""
        while len(self._app.screen_stack) > 2:
            await self._app.pop_screen()
        await self._app.switch_screen(screen)

    async def start_shift(self, message: StartShift) -> None:
        """Save the plan and start a shift, on a new night unless the message names one."""
        if (shift := self.running_shift) is not None:
            self._keep_abandoned_moves(shift)
        self._restore_interrupted_shift(self.campaign)
        offer = message.offer or self.campaign.offer
        self.campaign.set_plan(offer, self.campaign.knobs(offer))
        self.campaign.save_plan()
        if not message.seed and self.campaign.has_unread_forecast:
            await self._switch_to(await self._make_briefing(self.campaign))
        elif self.campaign.backend:
            await self._start_on_servers(running=message.watch)
        else:
            await self.campaign.check_best_run()
            shift = self._make_shift(
                night=message.seed, watch=message.watch, lesson=message.lesson, from_best=message.from_best
            )
            await self._switch_to(shift)
            self._prepare_result(shift)

    def _keep_abandoned_moves(self, shift: ShiftScreen) -> None:
        """Keep the moves that the player made or planned for their next attempt at the shift's night."""
        if not (self._watching or self._borrowed):
            self._record_attempt(shift.config, shift.attempt.intended_moves, shift.view.now)

    def _record_attempt(
        self, config: RunConfig, moves: TimedMoves, until_us: int, result: RunResult | None = None
    ) -> None:
        """Remember an attempt, which has no result if it was abandoned. In a drill, its moves become the runbook's."""
        self._attempts.record(
            self.campaign.shift_level,
            config.seed,
            config.offer.name,
            moves,
            until_us,
            result,
            placement=config.placement,
            kept=self._kept,
        )
        if (drill := self.campaign.drill) and (result is not None or moves):
            unreached = {} if result else self._kept.placements_still_waiting(moves, until_us)
            drill.keep_moves(config, moves, unreached)

    def _prepare_result(self, shift: ShiftScreen) -> None:
        """Start to work out the debrief's rows and account in the background, during the shift.

        The work belongs to the shift's screen, and ends with it.
        """
        from capgame.game.runs import PlannedRun
        from capgame.tui.debrief.preparation import prepare_account, prepare_rows

        def choices_with_plan() -> RunChoices:
            past = shift.attempt.past
            return past._replace(moves=(*past.moves, *shift.attempt.plan.waiting.values())).choices

        async def prepare() -> None:
            jobs = self._scheduler.client(Priority.AHEAD)
            level = self.campaign.shift_level
            run = PlannedRun(level, shift.attempt.past.choices)
            await prepare_rows(jobs, run, self.campaign.unlocked)
            await prepare_account(jobs, level, choices_with_plan)

        if shift.is_attached and shift.game.options.prepares_result:
            shift.run_worker(prepare(), exit_on_error=False)

    async def _start_on_servers(self, *, running: bool) -> None:
        from capgame.tui.real.campaign import planned_config
        from capgame.tui.real.shift import start_shift

        self._watching = self._borrowed = False
        try:
            config = planned_config(self.campaign)
        except BadInput as error:
            self._app.notify(sanitize(str(error)), severity="warning", markup=False)
            return
        await self._switch_to(start_shift(config, self.campaign.backend, running=running))

    async def plan_on_servers(self, message: PlanOnServers) -> None:
        from capgame.tui.real.campaign import RealCampaign

        level, knobs = self.campaign.level, self.campaign.knobs(message.offer)
        campaign = RealCampaign(level, message.backend, self._progress, offer=message.offer, seed=message.seed)
        campaign.adopt_knobs(message.offer, knobs)
        await self._switch_to(await self._make_briefing(campaign))

    async def resume_run(self, message: ResumeRun) -> None:
        """Start a shift from a moment of an earlier run, with that run's night and plan."""
        from capgame.tui.debrief.screen import DebriefScreen
        from capgame.tui.engine.attempt import ResumePoint
        from capgame.tui.shift.screen import ShiftScreen

        if message.borrowed and self.has_unsaved_shift:
            self._app.notify(SHIFT_RUNNING_TEXT, markup=False)
            return
        past, moment = message.played.past, message.takeover.moment
        rewind = message.played.rewind
        is_new_run = message.borrowed or message.is_other_run
        tentative = bool(message.takeover.key) and not is_new_run
        start = ResumePoint(past, moment, rewind, tentative, is_new_run=is_new_run)
        race = message.played.race
        if message.level is None:  # the editor's run was never played to its end, so it is no rival
            race = race.branch(past, moment.at)
        self._watching, self._borrowed = False, self._borrowed or message.borrowed
        self._select_resumed_run(message)
        level, offer = self.campaign.shift_level, past.config.offer.name
        retry = Retry(seen_us=self._attempts.retry(level, past.config.seed, offer).seen_us)
        shift = ShiftScreen(level, offer, race=race, start=start, retry=retry)
        previous_screen, points = self._app.screen, rewind.points

        def restore_earlier_run(_: None) -> None:
            """Go back to the earlier run because the player made no move after all."""
            rewind.restore(points)
            if isinstance(previous_screen, DebriefScreen):
                previous_screen.action_look_back(moment)

        if tentative:
            await self._app.push_screen(shift, restore_earlier_run)
        else:
            await self._switch_to(shift)
        self._prepare_result(shift)
        if self._borrowed and self.home_screen is None:
            self._app.notify(tr("game.borrowed"), markup=False)
        if message.takeover.key:
            self._app.simulate_key(message.takeover.key)

    def _select_resumed_run(self, message: ResumeRun) -> None:
        """Select the level, plan and scenario of a run that is about to be resumed."""
        past = message.played.past
        if message.level is not None:
            self.campaign = single_level_campaign(message.level, self._progress, offer=past.config.offer.name)
        elif message.borrowed:
            self.campaign = self._campaign_for_recorded(past.config.level)
            self.campaign.is_visiting = self.home_screen is None
        elif message.is_other_run:
            self.campaign.set_plan(past.config.offer.name, {name: value for name, value in past.choices.knobs if value})
        if self.campaign.drill:
            self.campaign.drill.scenario = past.config.level.cause

    async def open_briefing(self, message: OpenBriefing) -> None:
        from capgame.tui.shift.screen import ShiftScreen

        if message.night and isinstance(shift := self._app.screen, ShiftScreen):
            self._keep_abandoned_moves(shift)
        self.campaign.select_level(message.level)
        if message.night:
            self.campaign.request_level(self.campaign.level, "", message.night)
        await self._switch_to(await self._make_briefing(self.campaign))

    async def open_design(self, message: OpenDesign) -> None:
        from capgame.records.runbook import schedule_moves

        campaign, design = self.campaign, message.design
        level = campaign.level
        campaign.request_level(level, "", design.night)
        campaign.set_plan(design.offer, dict(design.knobs))
        if campaign.drill:
            campaign.drill.runbook = design.runbook
        else:
            config = configure_run(level, offer=design.offer, knobs=dict(design.knobs), seed=design.night)
            moves = tuple((at, move) for _, at, move in schedule_moves(config, design.runbook))
            self._attempts.set_plan(level, design.night, design.offer, moves, config.placement)
        await self._switch_to(await self._make_briefing(campaign))

    async def open_ending(self, _: OpenEnding) -> None:
        from capgame.tui.home.ending_screen import EndingScreen

        await self._switch_to(EndingScreen(self.campaign))

    async def play_tonight(self, message: PlayTonight) -> None:
        """Open the briefing of a daily shift, leaving the player's campaign unchanged."""
        from capgame.tui.progress.daily import DailyCampaign

        await self._switch_to(await self._make_briefing(DailyCampaign(message.day, self._progress)))

    async def open_level(self, message: OpenLevel) -> None:
        if (message.level.is_puzzle or message.against is not None) and self.has_unsaved_shift:
            self._app.notify(SHIFT_RUNNING_TEXT, markup=False)
        elif message.level.is_puzzle:
            from capgame.game.puzzles.attempt import check_scored
            from capgame.tui.puzzles.screens import PuzzleScreen

            try:
                check_scored(message.level)
            except BadInput as error:
                self._app.notify(sanitize(str(error)), severity="warning", markup=False)
                return
            await self._switch_to(PuzzleScreen(message.level))
        else:
            campaign = single_level_campaign(message.level, self._progress)
            if message.against is not None:
                own = self._player_campaign.resolve_level(message.level)
                if own is not None and own.hash == message.level.hash:
                    campaign, self._placeholder = self._player_campaign, None
                    campaign.level = own
                campaign.request_level(campaign.level, "", message.against.result.seed)
                if campaign.drill:
                    campaign.drill.scenario = message.against.result.cause
                campaign.mark_received(message.against, is_visiting=self.home_screen is None)
            await self._switch_to(await self._make_briefing(campaign))

    def _campaign_for_recorded(self, level: Level) -> Campaign:
        """Select a recorded run's level in the player's campaign, or in a temporary one if they lack the level."""
        own = self._player_campaign.resolve_level(level)
        if own is None:
            return single_level_campaign(level, self._progress)
        self._player_campaign.level = own
        return self._player_campaign

    async def go_home(self, _: GoHome) -> None:
        """Open the home screen. After a debrief or an ending, select the level to continue with."""
        from capgame.tui.debrief.screen import DebriefScreen
        from capgame.tui.home.ending_screen import EndingScreen

        self.campaign.leave_drills()
        is_finished = isinstance(self._app.screen, DebriefScreen | EndingScreen)
        if is_finished and self.home_screen is None and self.campaign is self._player_campaign:
            self.campaign.select_where_left_off(self.campaign.current_list)
        await self._open_home()

    async def save_imported(self, _: SaveImported) -> None:
        """Open the home screen where the merged save left off, unless a shift would be lost or the tutorial is due."""
        self._owes_tutorial = self._owes_tutorial and is_first_launch(self._progress)
        self._player_campaign.reload_runbooks()
        await asyncio.to_thread(self._player_campaign.preload)
        if not (self._owes_tutorial or self.has_unsaved_shift):
            self._player_campaign.select_where_left_off()
            await self._open_home()

    async def _open_home(self) -> None:
        from capgame.tui.home.screen import HomeScreen

        if self.home_screen is not None:
            await self._switch_to(self.home_screen)
            return
        self.campaign = self._player_campaign
        if self.campaign.level is self._placeholder or self.campaign.is_visiting:
            self.campaign.select_where_left_off()
        self._placeholder, self.campaign.is_visiting = None, False
        await self._switch_to(await self._make_tutorial() if self._owes_tutorial else HomeScreen(self.campaign))

    async def open_editor(self, message: OpenEditor) -> None:
        previous_home, self.home_screen = self.home_screen, message.editor
        if message.editor is None:
            from capgame.tui.playground.my_levels_screen import MyLevelsScreen

            self.campaign = self._player_campaign
            await self._switch_to(MyLevelsScreen(self._progress))
        else:
            await self._switch_to(message.editor)
        if previous_home is not None:
            self._app.uninstall_screen(previous_home)
            await previous_home.remove()
        if message.editor is not None:
            self._app.install_screen(message.editor, "desk")

    async def shift_over(self, message: ShiftOver, *, offers_servers: bool) -> None:
        """Record the shift's result, as far as it counts for the player, and open its debrief."""
        from capgame.tui.debrief.screen import DebriefScreen

        campaign, result = self.campaign, message.result
        analysis = self._record_shift(message)
        if result.won and not self._borrowed:  # on the app, so that it is saved even if the player goes on at once
            jobs = self._scheduler.client(Priority.COVERED)
            self._app.run_worker(analysis.save_distinction(jobs, campaign.progress, campaign.key), exit_on_error=False)
        backend = ""
        if offers_servers:
            from capgame.tui.real.campaign import suggest_backend

            backend = suggest_backend(analysis.run)
        onward = BACK_TO_TABLE if campaign.drill else find_way_on(campaign, owes_tutorial=self._owes_tutorial)
        hindsight = campaign.has_hindsight(result.seed)
        await self._switch_to(
            DebriefScreen(analysis, onward=onward, played=message.played, backend=backend, hindsight=hindsight)
        )

    def _record_shift(self, message: ShiftOver) -> DebriefAnalysis:
        """Record a shift, and return its analysis, which compares it with what was on record before."""
        from capgame.game.runs import ScoredRun
        from capgame.tui.debrief.analysis import DebriefAnalysis
        from capgame.views.debrief.view import WinScore

        campaign, result = self.campaign, message.result
        level = campaign.shift_level
        scored = ScoredRun(campaign.level, result)
        previous_best = campaign.results.best(campaign.key)
        best_run = campaign.results.best_run(campaign.key) or previous_best  # an older save may have no run
        earlier = campaign.results.tries(campaign.key)
        last_try = self._attempts.result(level, result.seed)

        self._progress.mark_seen(campaign.level, result.seed)
        achievements: tuple[Achievement, ...] = ()
        is_own = not (message.watched or self._borrowed)
        if is_own and not (message.left or scored.chosen_cause):
            achievements = self._save_result(message)
        if is_own:
            finished = None if message.left else result
            until_us = level.duration_us if result.stopped_us is None else result.stopped_us
            self._record_attempt(scored.planned.config(), message.moves, until_us, finished)
            self._test_drill()

        went_back = message.went_back and not level.drill  # a drill hides nothing, so its stars are never hollow
        abandoned = message.played.race.rival_run if message.played else None
        return DebriefAnalysis(
            scored, best=WinScore(best_run.stars, best_run.score) if previous_best.won else None,
            unlocked=campaign.unlocked, watched=message.watched, left=message.left, achievements=achievements,
            went_back=went_back, earlier=earlier, last_try=last_try,
            abandoned=abandoned.choices if abandoned else None,
            designs=self._attempts.designs(level, result.seed), level_tag=campaign.level_tag,
            opponent=campaign.opponent_on(result.seed),
        )  # fmt: skip

    def _save_result(self, message: ShiftOver) -> tuple[Achievement, ...]:
        """Save a finished shift's score, and return the achievements that it newly earned."""
        samples = None if message.played is None else message.played.race.samples
        achievements = self.campaign.record_result(message.result, samples, went_back=message.went_back)
        forget_kept_shift(self._progress, self.campaign.level, message.result.seed)
        self._show_save_warning()
        return achievements

    def _test_drill(self) -> None:
        """Test a drill's design with its new runbook, so that both are saved even if the player quits at the result."""
        if drill := self.campaign.drill:
            drill.begin_test(self.campaign.design)
            self._app.run_worker(drill.finish_test(self._scheduler.client(Priority.COVERED)), exit_on_error=False)
