"""The briefing screen. It opens on the choice of strategy and its knobs; further pages show the details."""

from __future__ import annotations

from dataclasses import replace
from enum import Enum, auto

from textual import events
from textual.app import ComposeResult
from textual.binding import Binding

from capgame.errors import BadInput, sanitize
from capgame.game.config import RunConfig, configure_run
from capgame.i18n import tr, tr_lazy
from capgame.levels.forecast import reveals_night
from capgame.levels.nights import hides_cause
from capgame.render.actions import DETAILS, HINT, RETRY, SHARE, WATCH
from capgame.render.briefing.design_map import ADD, LEAD, REMOVE, SELECT
from capgame.render.canvas import ClickTarget, Span
from capgame.render.flow import StyledText, join_styled
from capgame.render.timeline.forecast import FAULT_TARGET
from capgame.tui.briefing.choice import ChoicePage
from capgame.tui.briefing.designing import DesignEditor
from capgame.tui.briefing.details import PlanPage, ScenarioPage
from capgame.tui.briefing.planning import MAP_ROW, PlanEditor
from capgame.tui.briefing.strategy_row import StrategyRow
from capgame.tui.engine.scheduler import Priority
from capgame.tui.messages import GoHome, StartShift
from capgame.tui.preferences.keys import bind
from capgame.tui.progress.campaign import Campaign
from capgame.tui.widgets.canvas_widget import click_target
from capgame.tui.widgets.map_draft import MAP_TARGETS
from capgame.tui.widgets.text import Text, stars
from capgame.tui.widgets.widget_screen import WidgetScreen
from capgame.views.briefing.chooser import ProductChoice
from capgame.views.briefing.saved_designs import saved_design_rows
from capgame.views.race import Opponent
from capgame.views.rival import describe_target

PREPARE_DETAILS_S = 0.2  # their widgets are mounted while the player reads the story


class Page(Enum):
    CHOICE = auto()
    SCENARIO = auto()
    PLAN = auto()  # a wide screen shows it beside the scenario


class BriefingScreen(WidgetScreen, inherit_bindings=False):
    """The briefing of the campaign's level. Posts `StartShift` once every product has a strategy, or `GoHome`."""

    BINDINGS = [
        *(
            Binding(
                str(n),
                f"offer({n})",
                tr_lazy("game.strategy-n", n=n),
                tooltip=tr_lazy("keyhelp.strategy"),
                id=f"plan.offer{n}",
            )
            for n in range(1, 10)
        ),
        Binding(
            "up,k",
            "move_vertically(-1)",
            tr_lazy("keys.previous-knob"),
            show=False,
            tooltip=tr_lazy("keys.choose"),
            id="plan.up",
        ),
        Binding(
            "down,j",
            "move_vertically(1)",
            tr_lazy("keys.next-knob"),
            show=False,
            tooltip=tr_lazy("keys.choose"),
            id="plan.down",
        ),
        Binding("left", "move_horizontally(-1)", tr_lazy("keys.turn-down"), show=False, id="plan.left"),
        Binding("right,l", "move_horizontally(1)", tr_lazy("keys.turn-up"), id="plan.right"),
        Binding("minus", f"design('{REMOVE}')", tr_lazy("placement.key-remove"), show=False, id="plan.remove"),
        Binding("plus,equals_sign", f"design('{ADD}')", tr_lazy("placement.key-add"), id="plan.add"),
        Binding("c", f"design('{LEAD}')", tr_lazy("placement.key-lead"), id="plan.lead"),
        Binding("f", "next_fault", tr_lazy("placement.key-fault"), id="plan.fault"),
        Binding("enter", "start", tr_lazy("keys.start"), id="plan.start"),
        Binding(
            "r", "rival_design", tr_lazy("rival.show-design"), tooltip=tr_lazy("rival.help-design"), id="plan.rival"
        ),
        Binding("p", "experiment", tr_lazy("keys.how-the-strategy-works"), id="plan.paper"),
        bind(DETAILS, "details", "plan.details"),
        Binding("tab", "page(1)", tr_lazy("chooser.next-page"), id="plan.page"),
        Binding("shift+tab", "page(-1)", tr_lazy("chooser.previous-page"), show=False, id="plan.page_back"),
        bind(HINT, "hint", "plan.hint", aliases="i"),
        Binding("b", "best_plan", tr_lazy("planner.key-best"), tooltip=tr_lazy("planner.help-best"), id="plan.best"),
        Binding("m", "designs", tr_lazy("drill.key-designs"), tooltip=tr_lazy("drill.help-designs"), id="plan.designs"),
        Binding(f"s,{RETRY.key}", "same_night", tr_lazy("keys.the-same-night-again"), id="plan.same"),
        Binding("a", "another_night", tr_lazy("tradeoff.another-night"), id="plan.another"),
        bind(WATCH, "watch", "plan.watch", aliases="w", tooltip=tr_lazy("keyhelp.watch")),
        bind(SHARE, "share", "plan.share", tooltip=tr_lazy("keyhelp.share-best"), show=False),
        Binding("pageup", "scroll_pages(-1)", tr_lazy("keys.page-up"), show=False, id="plan.page_up"),
        Binding("pagedown", "scroll_pages(1)", tr_lazy("keys.page-down"), id="plan.page_down"),
        Binding("escape", "back", tr_lazy("keys.home"), id="plan.back"),
        Binding("question_mark", "app.help", tr_lazy("keys.help"), id="plan.help"),
    ]

    def __init__(self, campaign: Campaign) -> None:
        super().__init__()
        self.use_words(campaign.level.words)
        self._campaign = campaign
        self.plan = PlanEditor(campaign)
        self.design = DesignEditor(campaign, self.plan) if campaign.level.placement else None
        self.page = Page.CHOICE
        self._best_plan = campaign.best_plan
        self._product_index = self.plan.undecided_product or 0
        self._hints_asked = 0
        self._is_hint_open = False
        self._nudge = False  # the player tried to start without a strategy
        self._clicked_card = False
        self._choice: ChoicePage  # the pages and rows are created by `compose_body` and `compose_pinned`
        self._details: tuple[ScenarioPage, PlanPage] | None = None  # None until they are mounted
        self._shows_rival_design = False
        self._target = Text(classes="pinned")
        self._hint = Text(id="hint", classes="pinned")

    def compose_body(self) -> ComposeResult:
        self._choice, self._details = self._new_choice_page(), None
        if self.page is not Page.CHOICE:
            self._details = ScenarioPage(), PlanPage()
        self._show()
        yield self._choice
        yield from self._details or ()

    def _new_choice_page(self) -> ChoicePage:
        return ChoicePage(self.plan.chooser.story, self._product)

    def compose_pinned(self) -> ComposeResult:
        if self._rival:
            self._show_rival(self._rival)
            yield self._target
        yield self._hint

    @property
    def _rival(self) -> Opponent | None:
        """The shared run to beat on this night, if there is one."""
        night = self.plan.briefing.night
        return self._campaign.opponent_on(night) if night else None

    def _show_rival(self, rival: Opponent) -> None:
        self._target.update(Span(f" ◆ {self._rival_text(rival)}", "you"))

    def _rival_text(self, rival: Opponent) -> str:
        return describe_target(rival.describe(with_design=self._shows_rival_design), rival.name)

    def action_rival_design(self) -> None:
        assert self._rival is not None, "the key works only with a rival"
        self._shows_rival_design = not self._shows_rival_design
        self._show_rival(self._rival)

    def on_mount(self) -> None:
        self.set_timer(PREPARE_DETAILS_S, self._mount_details)
        self.set_timer(PREPARE_DETAILS_S, self._prepare_maps)
        self.set_timer(PREPARE_DETAILS_S, self._prepare_result)

    def _prepare_maps(self) -> None:
        if self.is_active:  # once the shift has started, it would reserve the next night
            self.plan.prepare_maps(self._product)

    def _prepare_result(self) -> None:
        """Start on the rows of the coming night's result. Most of them don't depend on what the player chooses."""
        campaign = self._campaign
        leads_to_rows = not campaign.drill and not campaign.backend  # these have a table or a comparison of their own
        is_wanted = self.is_active and self.game.options.prepares_result
        if not (leads_to_rows and is_wanted and campaign.requested_night):
            return
        from capgame.game.runs import PlannedRun
        from capgame.tui.debrief.preparation import prepare_rows

        run = PlannedRun(campaign.level, replace(campaign.design, seed=campaign.requested_night))
        jobs = self.game.scheduler.client(Priority.AHEAD)
        self.run_worker(prepare_rows(jobs, run, campaign.unlocked), exit_on_error=False)

    @property
    def run_config(self) -> RunConfig:
        return configure_run(self._campaign.level, offer=self._campaign.offer)

    def retranslate(self) -> None:
        self.plan.refresh()
        self.repaint()

    def layout_changed(self) -> None:
        self._show()

    def page_title(self) -> StyledText:
        briefing = self.plan.briefing
        number = Span(briefing.level_number, "muted") if briefing.level_number else ""
        is_plain = self.page is Page.CHOICE and len(self.plan.chooser.products) == 1
        return join_styled(
            "  ", (Span(briefing.title, bold=True), number, tr("chooser.goal") if is_plain else self._tabs())
        )

    def title_note(self) -> StyledText:
        """Return the requested seed and the best run."""
        night = self.plan.briefing.night
        if self._is_night_seen:
            return Span(tr("verdict.seen-night", night=tr("screens.night", night=night)), "ok")
        seed = Span(tr("screens.night", night=night), "muted") if night else ""
        return join_styled("  ", (seed, self._best_text()))

    def _best_text(self) -> StyledText:
        best = self.plan.briefing.best
        parts: list[StyledText] = []
        if best is not None and best.is_from_earlier_text:
            parts.append(Span(tr("saving.earlier-best", score=best.score), "muted"))
        elif best is not None:
            score = Span(f" {best.score} ", bold=True)
            parts.append([Span(tr("screens.best"), "muted"), score, stars(best.stars, best.hollow_stars)])
        if best is not None and best.is_replayable:
            parts.append(self.hint_text(*SHARE))
        return join_styled("  ", parts)

    @property
    def _is_night_seen(self) -> bool:
        """Whether the coming night would earn only hollow stars."""
        return self._campaign.has_hindsight(self.plan.briefing.night)

    def _mark_if_hollow(self, label: str, night: str) -> str:
        return tr("verdict.hollow-label", label=label) if self._campaign.has_hindsight(night) else label

    def check_action(self, action: str, parameters: tuple[object, ...]) -> bool | None:
        is_designing = self.design is not None and self.page is Page.CHOICE
        if action == "design":
            return is_designing
        if action == "designs":
            return bool(self._campaign.saved_designs)
        if action == "another_night":
            return self._is_night_seen
        if action == "rival_design":
            return self._rival is not None
        if action == "next_fault":
            return is_designing and bool(self.plan.chooser.scenes)
        return super().check_action(action, parameters)

    def key_hint(self, binding: Binding) -> tuple[str, str] | None:
        if binding.id in ("plan.rival", "plan.another"):
            return super().key_hint(binding)
        if self.design is not None and self.page is Page.CHOICE:
            return self._design_hint(binding, self.design)
        if binding.id == "plan.best" and self.page is Page.CHOICE and self._best_plan is not None:
            return "b", self._mark_if_hollow(binding.description, self._best_plan.config.seed)
        return self._plan_hint(binding)

    def _design_hint(self, binding: Binding, design: DesignEditor) -> tuple[str, str] | None:
        """Return a hint for the map's keys. They take the place of the rarer ones, which the help lists."""
        is_chosen = self.plan.undecided_product is None
        match binding.id:
            case "plan.offer1" if not is_chosen or self.is_wide:
                return self._plan_hint(binding)
            case "plan.right" if self.plan.briefing.knobs:
                return "↑↓ ←→", tr("placement.hint-region" if design.cursor.has_focus else "chooser.set-key")
            case "plan.right":
                return "←→", tr("placement.hint-region")
            case "plan.add":
                return "- +", tr("placement.hint-machines")
            case "plan.lead" if design.leader_knob:
                return "c", tr("placement.hint-lead")
            case "plan.fault":
                return "f", tr("placement.hint-fault")
            case "plan.start" | "plan.hint" | "plan.help":
                return self._plan_hint(binding)
            case "plan.details" | "plan.designs" if self.is_wide:
                return self._plan_hint(binding)
        return None

    def _plan_hint(self, binding: Binding) -> tuple[str, str] | None:
        """Return a hint for the keys that matter now. A narrow screen shows the rarer ones with the details only."""
        count = len(self._product.cards)
        on_choice = self.page is Page.CHOICE
        is_complete = self.plan.undecided_product is None
        knob_count = len(self.plan.briefing.knobs) if on_choice or self._shows_knobs else 0
        offers_extras = is_complete and (self.is_wide or self.page is Page.SCENARIO)
        match binding.action:
            case "offer(1)" if count > 1 and (self.is_wide or (on_choice and not knob_count)):
                return "1 2" if count == 2 else f"1–{count}", tr("chooser.choose-key")
            case "move_horizontally(1)" if knob_count:
                return "↑↓ ←→" if knob_count > 1 else "←→", tr("chooser.set-key")
            case "start" if is_complete or self._product.selected:
                return "↵", tr("keys.start" if is_complete else "chooser.next-product")
            case "experiment" if on_choice and (self.is_wide or not self._is_night_seen):
                return "p", tr("screens.how-key")
            case "hint" if self.plan.chooser.hints:
                return HINT
            case "same_night" if offers_extras:
                return self._same_night_hint()
            case "watch" if offers_extras:
                return WATCH
            case "scroll_pages(1)" if self.body.show_vertical_scrollbar and not on_choice:
                return "pagedown" if knob_count else "↑↓", tr("keys.scroll")
            case "back":
                return "esc", tr("keys.home" if on_choice else "keys.back")
        is_plain = binding.action in ("app.help", "designs", "details" if on_choice else "page(1)")
        return super().key_hint(binding) if is_plain else None

    def _same_night_hint(self) -> tuple[str, str] | None:
        night = self.plan.briefing.last_night
        if not night:
            return None
        if hides_cause(self._campaign.level) or self._campaign.has_hindsight(night):
            return "s", self._mark_if_hollow(tr("game.same-night"), night)
        return RETRY

    @property
    def _product(self) -> ProductChoice:
        return self.plan.chooser.products[self._product_index]

    @property
    def _detail_pages(self) -> tuple[Page, ...]:
        return (Page.SCENARIO,) if self.is_wide else (Page.SCENARIO, Page.PLAN)

    @property
    def _open_tab(self) -> Page:
        return Page.SCENARIO if self.is_wide and self.page is Page.PLAN else self.page

    @property
    def _shows_plan(self) -> bool:
        return self._open_tab is self._detail_pages[-1]

    @property
    def _shows_knobs(self) -> bool:
        return self._shows_plan and bool(self.plan.briefing.knobs)

    def _tabs(self) -> StyledText:
        def tab(label: str, target: ClickTarget, is_open: bool) -> Span:
            if is_open:
                return Span(f" {label} ", "background", True, "you", target)
            return Span(f" {label} ", "muted", meta=target)

        tabs = []
        for index, product in enumerate(self.plan.chooser.products):
            label = f"{product.name}{' ✓' if product.selected else ''}" if product.name else tr("chooser.tab")
            tabs.append(tab(label, ("product", str(index)), self.page is Page.CHOICE and index == self._product_index))
        labels = {Page.SCENARIO: tr("keys.details"), Page.PLAN: tr("screens.plan")}
        return [*tabs, *(tab(labels[page], ("page", page.name), page is self._open_tab) for page in self._detail_pages)]

    def _show(self) -> None:
        """Bring the widgets up to date with the plan and the page."""
        on_choice = self.page is Page.CHOICE
        self._choice.display = on_choice
        if on_choice:
            self._show_choice()
        else:
            self._mount_details()
        if self._details is not None:
            self._show_details(*self._details)
        self._hint.display = self._is_hint_open
        self._hint.update(self._hint_text() if self._is_hint_open else "")
        self.repaint_frame()

    def _show_choice(self) -> None:
        plan = self.plan
        if self.design is not None:
            self._choice.show_design(self.design.view, self.design.cursor, plan.chooser, plan.briefing)
        elif self._product.start is not None:
            state = replace(self.render_state(), side_panel_hidden=True)
            self._choice.show_start(self._product.start, state, plan.chooser, plan.briefing)
        self._choice.show_offers(self._product, plan.chooser, plan.briefing, plan.knob_index, nudge=self._nudge)

    def _mount_details(self) -> None:
        if self._details is None and self.body.is_attached:
            self._details = ScenarioPage(), PlanPage()
            self._show_details(*self._details)
            self.body.mount(*self._details)

    def _show_details(self, scenario: ScenarioPage, plan: PlanPage) -> None:
        scenario.display, plan.display = self._open_tab is Page.SCENARIO, self._shows_plan
        if scenario.display:
            scenario.show(self.plan.briefing, self.plan.chooser)
        if plan.display:
            plan.show(self.plan.briefing, self.plan.chooser, self.plan.knob_index)

    def _hint_text(self) -> StyledText:
        hints = self.plan.chooser.hints
        if not hints:
            return [Span(tr("screens.hint"), bold=True), "\n", tr("screens.no-hints")]
        number = min(self._hints_asked, len(hints))
        title = Span(tr("screens.hint-of", number=number, most=len(hints)), bold=True)
        return [title, "\n", " ".join(hints[number - 1].split())]

    def _show_page(self, page: Page, product: int | None = None, *, nudge: bool = False) -> None:
        if page is not self.page:
            self.body.scroll_home(animate=False, immediate=True)
            if self.design is not None:  # only the choice page has a map to select
                self.plan.knob_index = MAP_ROW if page is Page.CHOICE else 0
        self.page, self._nudge, self._is_hint_open = page, nudge, False
        if product is None or product == self._product_index:
            self._show()
            return
        self._product_index = product
        self._choice.display = False
        self._choice.remove()
        self._choice = self._new_choice_page()
        self._show()
        self.body.mount(self._choice)

    def _start_shift(self, *, seed: str = "", watch: bool = False) -> None:
        if self._check_plan_complete():
            self.post_message(StartShift(self._campaign.offer, seed=seed, watch=watch))

    def _check_plan_complete(self) -> bool:
        """Return whether the plan is complete. If not, show what is missing: a machine's place, or a strategy."""
        undecided = self.plan.undecided_product
        if self.design is not None and not self.design.draft.check_complete():
            self._show_page(Page.CHOICE)
            return False
        if undecided is not None:
            self._show_page(Page.CHOICE, undecided, nudge=self._product.selected is None)
        return undecided is None

    def _select_offer(self, name: str) -> None:
        self.plan.choose(self._product.name, name)
        if self.design is not None:
            self.design.draft.problem = ""
        if self.page is not Page.CHOICE:
            self.plan.knob_index = max(0, self.plan.knob_index)
        self._show_page(Page.CHOICE if self.page is Page.CHOICE else Page.PLAN)

    def _select_next_offer(self, delta: int) -> None:
        cards, selected = self._product.cards, self._product.selected
        index = min(0, delta) if selected is None else cards.index(selected) + delta
        self._select_offer(cards[index % len(cards)].name)

    def action_start(self) -> None:
        self._start_shift()

    def action_best_plan(self) -> None:
        if self._best_plan is None:
            self.notify(tr("planner.no-best"), markup=False)
            return
        best = self._best_plan.choices
        self._campaign.set_plan(best.offer, {name: value for name, value in best.knobs if value})
        self.post_message(StartShift(best.offer, seed=best.seed, from_best=True))

    def action_designs(self) -> None:
        from capgame.tui.briefing.designs_screen import DesignsScreen

        if rows := saved_design_rows(self._campaign.level, self._campaign.saved_designs):
            self.app.push_screen(DesignsScreen(rows))
        else:
            self.notify(tr("drill.no-usable-design"), markup=False)

    def action_same_night(self) -> None:
        """Start the shift on the same night as the last attempt, or first show its forecast if that differs."""
        level, night = self._campaign.level, self.plan.briefing.last_night
        if night and reveals_night(level) and night != self.plan.briefing.night:
            self._show_night(night)
        elif night:
            self._start_shift(seed=night)

    def action_another_night(self) -> None:
        self._show_night("")

    def _show_night(self, night: str) -> None:
        """Show the choice for a night, or for a new one if `night` is empty."""
        self._campaign.request_level(self._campaign.level, "", night)
        self.plan.refresh()
        self._show_page(Page.CHOICE)

    def action_watch(self) -> None:
        self._start_shift(watch=True)

    def action_share(self) -> None:
        from capgame.tui.sharing.screens import share_best_run

        self.run_before_input(share_best_run(self, self._campaign))

    def action_offer(self, number: int) -> None:
        if number <= len(self._product.cards):
            self._select_offer(self._product.cards[number - 1].name)

    def action_move_vertically(self, delta: int) -> None:
        """Select another card or knob, or scroll the details. A card's knobs precede the next card."""
        on_choice = self.page is Page.CHOICE
        if on_choice and not self.plan.first_row <= self.plan.knob_index + delta < len(self.plan.briefing.knobs):
            self._select_next_offer(delta)
        elif on_choice:
            self.plan.knob_index += delta
            self._show()
        elif self._shows_knobs:
            self.plan.select_knob(delta)
            self._show()
        else:
            self.body.scroll_lines(delta)

    def action_move_horizontally(self, delta: int) -> None:
        """Select another region, or change the selected knob. With neither on the choice page, select another card."""
        if self.design is not None and self.page is Page.CHOICE and self.plan.knob_index == MAP_ROW:
            self.design.draft.select_next(delta)
            self._show()
        elif self.page is Page.CHOICE and not self.plan.chooser.knob_count:
            self._select_next_offer(delta)
        elif self.page is Page.CHOICE or self._shows_knobs:
            self.plan.step_knob(delta)
            self._show()

    def action_design(self, action: str, region: str = "") -> None:
        if self.design is not None:
            self.design.edit(action, region)
            self._show()

    def action_next_fault(self, fault_index: int | None = None) -> None:
        if self.design is not None:
            self.design.show_next_fault(fault_index)
            self._show()

    def action_page(self, delta: int) -> None:
        """Cycle through each product's cards and the details."""
        pages = [(Page.CHOICE, index) for index in range(len(self.plan.chooser.products))]
        pages += [(page, self._product_index) for page in self._detail_pages]
        self._show_page(*pages[(pages.index((self._open_tab, self._product_index)) + delta) % len(pages)])

    def action_details(self) -> None:
        self._show_page(Page.SCENARIO if self.page is Page.CHOICE else Page.CHOICE)

    def action_experiment(self) -> None:
        from capgame.playground.state import PlaygroundState
        from capgame.playground.strategy_experiment import strategy_experiment
        from capgame.tui.playground.start import open_playground

        try:
            text = strategy_experiment(self.plan.offer_config(self._product_index))
            self.app.push_screen(open_playground(self.game, PlaygroundState(text)))
        except BadInput as error:  # a user's strategy or workload may need more than a small cluster has
            self.notify(sanitize(str(error)), severity="warning", markup=False)

    def action_hint(self) -> None:
        self._hints_asked += 1
        self._is_hint_open = True
        self._show()

    def action_back(self) -> None:
        """Close a hint, then the details, then what is open on the map, then the briefing."""
        if self._is_hint_open:
            self._show_page(self.page)
        elif self.page is not Page.CHOICE:
            self._show_page(Page.CHOICE)
        elif self.design is not None and self.design.cancel():
            self._show()
        else:
            self.post_message(GoHome())

    def on_click(self, event: events.Click) -> None:
        """Select a card. A double click starts the shift, wherever the first click has moved the card."""
        widget = next((widget for widget, _ in self.get_widgets_at(*event.screen_offset)), None)
        card = widget if isinstance(widget, StrategyRow) and click_target(event.style) is None else None
        if event.chain > 1 and self._clicked_card:
            event.prevent_default()
            self.clear_selection()
            self.action_start()
        elif card is not None and card.is_attached and event.chain != 2 and not self.selections:
            self._select_offer(card.offer)
        self._clicked_card = card is not None and event.chain != 2

    def on_mouse_move(self, event: events.MouseMove) -> None:
        """Select the region over which a machine is being dragged."""
        dragged = self.design and self.design.draft.dragged_machine(self.game.pointer.drag(event))
        if self.design and dragged and dragged[1] != self.design.draft.region:
            self.action_design(SELECT, dragged[1])

    def on_mouse_up(self, event: events.MouseUp) -> None:
        if self.design and (dragged := self.design.draft.dragged_machine(self.game.pointer.drag(event))):
            self.clear_selection()
            self.design.move_machine(*dragged)
            self._show()

    def handle_click(self, target: ClickTarget, clicks: int) -> None:  # noqa: ARG002 (the base class's)
        """Set a knob, edit the design or switch pages."""
        kind, name = target
        if kind in {"knob", "step"}:
            index, _, value = name.partition(":")
            if int(index) < len(self.plan.briefing.knobs):
                self.plan.knob_index = int(index)
                if value:
                    self.plan.set_knob(self.plan.briefing.knobs[int(index)].name, value)
            self._show_page(self.page)
        elif kind in MAP_TARGETS:
            self.action_design(kind, name)
        elif kind == FAULT_TARGET:
            self.action_next_fault(int(name))
        elif kind == "page":
            self._show_page(Page[name])
        elif kind == "product":
            self._show_page(Page.CHOICE, int(name))
