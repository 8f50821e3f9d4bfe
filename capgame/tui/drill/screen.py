"""The briefing of a drill. The player tests a design on it, and goes on call from it for one scenario at a time."""

from __future__ import annotations

from dataclasses import replace

from textual.binding import Binding

from capgame.analyses.reruns.jobs import Worker, job
from capgame.game.results.schema import RunResult
from capgame.game.runs import ScoredRun
from capgame.i18n import tr, tr_lazy, tr_prose
from capgame.levels.index import level_key
from capgame.levels.paging import console_opens_at
from capgame.records.best_known import BEST_KNOWN_MARK
from capgame.render.actions import WATCH
from capgame.render.briefing.design_map import DesignCursor
from capgame.render.briefing.scenario_table import SCENARIO_TARGET, ScenarioTable
from capgame.render.canvas import ClickTarget, Span
from capgame.render.debrief.figures import stars_text
from capgame.render.debrief.result import outcome_tag
from capgame.render.flow import StyledText, join_styled
from capgame.tui.briefing.planning import MAP_ROW
from capgame.tui.briefing.screen import BriefingScreen, Page
from capgame.tui.debrief.analysis import DebriefAnalysis
from capgame.tui.debrief.case_screen import CaseScreen
from capgame.tui.debrief.examples import Examples
from capgame.tui.drill.page import DrillPage
from capgame.tui.engine.scheduler import JobClient, Priority
from capgame.tui.messages import GoHome, OpenBriefing, OpenEnding, StartShift
from capgame.tui.progress.campaign import Campaign
from capgame.tui.progress.way_on import SIDE_LEVEL_KEYS, WayOn, find_way_on
from capgame.views.briefing.design import design_view
from capgame.views.debrief.view import DebriefView
from capgame.views.drill import (
    RunbookEntry,
    ScenarioRow,
    preview_scenario,
    runbook_entries,
    scenario_report,
    scenario_row,
)
from capgame.views.playback.chooser import scenario_limits
from capgame.views.playback.result import warm_up
from capgame.views.race import Opponent
from capgame.views.rival import describe_race

_ONLY_IN_OTHER_LEVELS = frozenset({"best_plan", "same_night"})


class DrillScreen(BriefingScreen):
    """Enter tests the design. The arrows go through the table's rows, and then through the sliders below it."""

    BINDINGS = [
        Binding(
            "o", "go_on_call", tr_lazy("drill.key-on-call"), tooltip=tr_lazy("drill.help-on-call"), id="drill.call"
        ),
        Binding(
            "delete", "clear_moves", tr_lazy("drill.key-clear"), tooltip=tr_lazy("drill.help-clear"), id="drill.clear"
        ),
        Binding("n", "go_on", tr_lazy("keys.next-level"), id="drill.next"),
        *(
            Binding(key, f"side_level({index})", tr_lazy("result.key-side"), show=False, id=f"drill.side{index + 1}")
            for index, key in enumerate(SIDE_LEVEL_KEYS)
        ),
    ]
    REWORDED = {
        "start": tr_lazy("drill.help-test"),
        "move_vertically": tr_lazy("drill.help-rows"),
        "move_horizontally": tr_lazy("drill.help-regions"),
        "next_fault": tr_lazy("drill.help-next-scenario"),
        "watch": tr_lazy("drill.help-watch"),
        "share": tr_lazy("drill.help-share"),
    }

    def __init__(self, campaign: Campaign, *, owes_tutorial: bool = False) -> None:
        super().__init__(campaign)
        assert campaign.drill is not None, "the level must be a drill"
        self.drill = campaign.drill
        self.plan.first_row = self.plan.knob_index = MAP_ROW  # the table has the focus, even without placement
        self._owes_tutorial = owes_tutorial
        self._onward: WayOn | None = None  # known once the drill is won
        self._analysis: DebriefAnalysis | None = None  # of the selected scenario, once that has a result
        self._follows_worst = False  # the test's end selects the worst row, unless the player has selected one since
        self._shows_lesson = False

    def _new_choice_page(self) -> DrillPage:
        return DrillPage(self.plan.chooser.story, self._product)

    def on_mount(self) -> None:
        """Start both workers, which share the scenarios of a test. Then bring an earlier table up to date."""
        if self.game.options.prepares_result:
            self.game.warm_up_worker()
            self.game.jobs.submit(job(warm_up).on(Worker.KEEPER))
        if self.drill.was_tested and self.plan.undecided_product is None:
            self._test(follow_worst=self.drill.test is None)

    @property
    def _is_current(self) -> bool:
        """Whether the table is about the design on the map, and the present runbook."""
        test = self.drill.test
        if test is None or self.plan.undecided_product is not None or (self.design and self.design.draft.unplaced):
            return False
        design = replace(test.choices, seed="", moves=())
        return design == self.plan.design and test.runbook == self.drill.runbook

    @property
    def result(self) -> RunResult | None:
        """The drill's result with the design on the map; None until its test is complete."""
        return self.drill.test.result if self.drill.test and self._is_current else None

    @property
    def _is_won(self) -> bool:
        return self._campaign.progress.best(self._campaign.key).won > 0

    @property
    def _has_console(self) -> bool:
        """Whether the player can make a move in the selected scenario."""
        night = self.drill.config(self.plan.design, self.drill.scenario).level
        return bool(night.moves.allow) and console_opens_at(night) < night.duration_us

    def page_title(self) -> StyledText:
        if self.page is not Page.CHOICE or len(self.plan.chooser.products) > 1:
            return super().page_title()
        briefing = self.plan.briefing
        number = Span(briefing.level_number, "muted") if briefing.level_number else ""
        return join_styled("  ", (Span(briefing.title, bold=True), number, self._verdict()))

    def _verdict(self) -> StyledText:
        if (result := self.result) is not None:
            score = Span(f" {result.score}", bold=True) if result.won else ""  # the row has that of a loss
            return [outcome_tag(result.outcome), " ", stars_text(result.stars), score]
        if self.drill.test is None or self._is_current:
            return tr("drill.goal")
        return Span(tr("drill.changed"), "you", bold=True)

    def title_note(self) -> StyledText:
        """Return the seed if it is not the level's own, the score to aim for after a win, and the player's best."""
        parts: list[StyledText] = []
        if not self.drill.is_on_own_seed:
            parts.append(Span(tr("drill.other-night", night=self.drill.seed), "muted"))
        if len(self.plan.chooser.products) > 1:  # the tabs have the verdict's place
            parts.append(self._verdict())
        result, known = self.result, self.drill.best_known
        if result is not None and result.won and result.stars < 3:
            parts.append(Span(tr("drill.third-star", score=self.drill.level.stars_at[-1]), "muted"))
        elif result is not None and result.won and known is not None:
            label = tr("drill.best-known", score=known)
            is_matched = result.score >= known
            parts.append(Span(f"{BEST_KNOWN_MARK} {label}", "ok", True) if is_matched else Span(label, "muted"))
        if self.drill.is_on_own_seed:
            parts.append(self._best_text())
        return join_styled("  ", parts)

    @property
    def _rival(self) -> Opponent | None:
        rival = self._campaign.opponent
        return rival if rival and rival.played_same_seed(self.drill.level, self.drill.seed) else None

    def _rival_text(self, rival: Opponent) -> str:
        """Add who is ahead, or else the one scenario that the rival has played."""
        target = super()._rival_text(rival)
        if not rival.result.scenarios:
            return f"{target} ({tr('drill.forced', cause=rival.result.cause)})"
        if self.result is None or self._shows_rival_design:
            return target
        return describe_race(self.result.score, rival.result.score, rival.name)

    def check_action(self, action: str, parameters: tuple[object, ...]) -> bool | None:
        on_choice = self.page is Page.CHOICE
        match action:
            case "next_fault" | "go_on_call":
                return on_choice
            case "clear_moves":
                return on_choice and any(kept.scenario == self.drill.scenario for kept in self.drill.runbook)
            case "watch":
                return on_choice and self._analysis is not None and bool(self._analysis.report.items)
            case "go_on":
                return self._is_won
            case "side_level":
                return self._is_won and parameters[0] in range(len(self._way_on.side_levels))
        return action not in _ONLY_IN_OTHER_LEVELS and super().check_action(action, parameters)

    def key_hint(self, binding: Binding) -> tuple[str, str] | None:
        if binding.id == "plan.start":
            has_failed = self.drill.test is not None and self.drill.test.has_failed
            return ("↵", tr("drill.key-test")) if has_failed or not self._is_current else None
        if str(binding.id).startswith("drill."):
            return self._drill_hint(binding) if self.page is Page.CHOICE else None
        if binding.id == "plan.page_down" and self.body.show_vertical_scrollbar and not self._is_current:
            return "pagedown", tr("keys.scroll")
        if binding.id == "plan.watch":
            return WATCH if self._is_current and (self.is_wide or not self._can_go_on) else None
        if self.page is not Page.CHOICE or binding.id in ("plan.rival", "plan.help"):
            return super().key_hint(binding)
        return self._choice_hint(binding)

    @property
    def _can_go_on(self) -> bool:
        return self.result is not None and self.result.won

    def _drill_hint(self, binding: Binding) -> tuple[str, str] | None:
        if binding.id == "drill.call" and self._is_current and self._has_console:
            return "o", tr("drill.key-on-call")
        if binding.id == "drill.next" and self._can_go_on:
            return "n", str(self._way_on.label)
        return None

    def _choice_hint(self, binding: Binding) -> tuple[str, str] | None:
        """Return a hint for a key that edits the design. After a test, a narrow screen leaves some to the help."""
        has_room = self.is_wide or not self._is_current
        offers = len(self._product.cards)
        is_choosing = self.plan.undecided_product is not None
        match binding.id:
            case "plan.offer1" if offers > 1 and (self.is_wide or self._is_current or is_choosing):
                return f"1–{offers}", tr("chooser.choose-key")
            case "plan.right" if self.plan.knob_index != MAP_ROW:
                return "←→", tr("chooser.set-key")
            case "plan.right" if self.design and has_room:
                return "←→", tr("placement.hint-region")
            case "plan.add" if self.design and self.plan.knob_index == MAP_ROW:
                return "- +", tr("placement.hint-machines")
            case "plan.lead" if self.design and self.design.leader_knob and (has_room or not self._can_go_on):
                return "c", tr("placement.hint-lead")
            case "plan.fault":
                return "↑↓", tr("drill.hint-rows-and-sliders" if self.plan.briefing.knobs else "drill.hint-rows")
            case "plan.designs" if self.is_wide:
                return self._plan_hint(binding)
        return None

    @property
    def _way_on(self) -> WayOn:
        if self._onward is None:
            self._onward = find_way_on(self._campaign, owes_tutorial=self._owes_tutorial)
        return self._onward

    def retranslate(self) -> None:
        self._explain(None)
        super().retranslate()

    def _show_choice(self) -> None:
        assert isinstance(self._choice, DrillPage), "the page is this screen's own"
        page, plan, drill = self._choice, self.plan, self.drill
        preview = preview_scenario(drill.level, drill.seed, drill.scenario)
        placement = self.design.draft.placement if self.design else ()
        cursor = self.design.cursor if self.design else DesignCursor("", has_focus=False, donor="", problem="")
        page.show_map(design_view(drill.level, placement, plan.chosen_config, preview.regions, preview.scene), cursor)
        self._show_table()
        if drill.test is not None and drill.test.choices.offer == self._campaign.selected_offer:
            self._explain(drill.test.results.get(drill.scenario))
            page.show_result(self._scenario_report, self._lesson_text(), is_tall=self.is_tall)
        else:
            self._explain(None)
            page.show_forecast(preview.forecast)
        chooser = plan.chooser if self.is_tall else replace(plan.chooser, moves=())  # the details list them too
        page.show_offers(self._product, chooser, plan.briefing, plan.knob_index, nudge=self._nudge)
        page.set_class(self._nudge, "-nudged")
        if self._rival:
            self._show_rival(self._rival)

    def _show_table(self) -> None:
        assert isinstance(self._choice, DrillPage), "the page is this screen's own"
        page, plan, drill = self._choice, self.plan, self.drill
        rows = tuple(map(self._row, drill.scenarios))
        selected = drill.scenarios.index(drill.scenario)
        has_focus = plan.knob_index == MAP_ROW
        limits = scenario_limits(drill.night, drill.seed, self._product_index)
        page.show_table(ScenarioTable(rows, limits, selected, has_focus, not self._is_current))

    def _row(self, scenario: str) -> ScenarioRow:
        drill = self.drill
        entries: tuple[RunbookEntry, ...] = ()
        if any(kept.scenario == scenario for kept in drill.runbook):
            result = drill.test.results.get(scenario) if drill.test and self._is_current else None
            entries = runbook_entries(drill.config(self.plan.design, scenario), drill.runbook, result)
        description = preview_scenario(drill.level, drill.seed, scenario).description if drill.test is None else ""
        return scenario_row(scenario, description, drill.test, drill.previous, entries, self._product.name)

    def _lesson_text(self) -> StyledText:
        if not (self._shows_lesson and self._is_current):
            return ""
        titles = [tr_prose(level.title) for level in self._way_on.side_levels]
        hints = list(map(self.hint_text, SIDE_LEVEL_KEYS, titles, strict=False))
        side_levels = join_styled("  ", (Span(tr("result.side-levels"), "muted"), *hints)) if hints else ""
        return join_styled(
            "\n", (Span(self.plan.briefing.lesson, bold=True) if self.plan.briefing.lesson else "", side_levels)
        )

    @property
    def _scenario_report(self) -> DebriefView | None:
        if self._analysis is None:
            return None
        return scenario_report(self._analysis.run, self._analysis.report)

    def _explain(self, result: RunResult | None) -> None:
        """Make `_analysis` that of a scenario's result, and have its account worked out."""
        explained = self._analysis.result if self._analysis else None
        if result is explained:
            return
        self._analysis = None
        self.workers.cancel_group(self, "account")
        if result is not None:
            self._analysis = DebriefAnalysis(ScoredRun(self.drill.level, result), best=None, unlocked=())
            account = self._analysis.load_account(self._later_jobs, self._show)
            self.run_worker(account, group="account", exit_on_error=False)

    @property
    def _later_jobs(self) -> JobClient:
        """Runs jobs that must not delay the table."""
        return self.game.scheduler.client(Priority.COVERED)

    def _test(self, *, follow_worst: bool) -> None:
        self._campaign.save_plan()
        self.drill.begin_test(self.plan.design)
        self._follows_worst = follow_worst
        self._shows_lesson = False
        self._show_page(Page.CHOICE)
        self.run_worker(self._finish_test(), group="test", exclusive=True, exit_on_error=False)

    async def _finish_test(self) -> None:
        result = await self.drill.finish_test(self.jobs, self._show_table)  # the rest would hold up the workers
        if result is None:
            self._show()
            return
        self._campaign.register_own_level()
        if self._campaign.progress.warning:
            self.notify(self._campaign.progress.warning, severity="warning", markup=False)
        if self._follows_worst:
            self.drill.scenario = result.cause
        self._shows_lesson = result.stars == 3
        self._onward = None  # a win may have unlocked a level
        self.plan.refresh()
        self._show()
        if result.stars == 3:
            await self.drill.compare_with_best_known(self._later_jobs, result)
            self.repaint_frame()

    def _select_scenario(self, index: int) -> None:
        self.drill.scenario = self.drill.scenarios[index % len(self.drill.scenarios)]
        self._follows_worst = self._shows_lesson = False
        if self.design is not None:
            self.design.draft.problem = ""
        self._show()

    def action_start(self) -> None:
        if not self._check_plan_complete():
            return
        if self.result is None:
            self._test(follow_worst=True)
        elif self.page is Page.CHOICE:
            self.show_key_notice(tr("drill.already-tested"))
        else:
            self._show_page(Page.CHOICE)

    def action_go_on_call(self) -> None:
        if self._check_plan_complete():
            self.post_message(StartShift(self._campaign.offer))

    def action_clear_moves(self) -> None:
        self.drill.set_moves(self.drill.scenario, ())
        if self._check_plan_complete():
            self._test(follow_worst=False)

    def action_watch(self) -> None:
        """Play an example of the selected scenario's main harm."""
        assert self._analysis is not None, "the key works only on a row with a result"
        self.app.push_screen(CaseScreen(Examples(self._analysis, None)))

    def action_share(self) -> None:
        """Share the test on screen, or without one the best."""
        from capgame.tui.sharing.screens import share_screen

        if (result := self.result) is None:
            super().action_share()
        else:
            self.app.push_screen(share_screen(ScoredRun(self.drill.level, result), went_back=False))

    def action_go_on(self) -> None:
        if self._way_on.ends_act:
            self.post_message(OpenEnding())
        elif self._way_on.next_level:
            self.post_message(OpenBriefing(self._way_on.next_level))
        else:
            self.post_message(GoHome())

    def action_side_level(self, index: int) -> None:
        self.post_message(OpenBriefing(level_key(self._way_on.side_levels[index])))

    def action_next_fault(self, fault_index: int | None = None) -> None:  # noqa: ARG002 (the base class's)
        self._select_scenario(self.drill.scenarios.index(self.drill.scenario) + 1)

    def action_move_vertically(self, delta: int) -> None:
        """Select another row. Past either end of the table come the sliders, and past those the selected row again."""
        if self.page is not Page.CHOICE:
            super().action_move_vertically(delta)
            return
        sliders = range(len(self.plan.briefing.knobs))
        row = self.drill.scenarios.index(self.drill.scenario) + delta
        if self.plan.knob_index != MAP_ROW:
            slider = self.plan.knob_index + delta
            self.plan.knob_index = slider if slider in sliders else MAP_ROW
        elif row in range(len(self.drill.scenarios)) or not sliders:
            self._select_scenario(row)
        else:
            self.plan.knob_index = sliders[0 if delta > 0 else -1]
        self._show()

    def action_move_horizontally(self, delta: int) -> None:
        if self.design is None and self.page is Page.CHOICE and self.plan.knob_index == MAP_ROW:
            self._select_next_offer(delta)
        else:
            super().action_move_horizontally(delta)

    def handle_click(self, target: ClickTarget, clicks: int) -> None:
        """Select a scenario. A double click goes on call for it."""
        kind, name = target
        if kind != SCENARIO_TARGET:
            super().handle_click(target, clicks)
            return
        self.plan.knob_index = MAP_ROW
        self._select_scenario(self.drill.scenarios.index(name))
        if clicks > 1:
            self.action_go_on_call()
