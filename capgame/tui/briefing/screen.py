"""The briefing screen. It opens on the choice of strategy and its knobs; further pages show the details."""

from __future__ import annotations

from dataclasses import replace

from textual.app import ComposeResult
from textual.binding import Binding

from capgame.game.config import RunConfig, configure_run
from capgame.i18n import tr, tr_lazy
from capgame.render.briefing.screen import (
    CHOOSER_PAGE,
    PLAN_PAGE,
    STORY_PAGE,
    BriefingState,
    draw_briefing,
    is_paged,
)
from capgame.render.canvas import Canvas, ClickTarget
from capgame.render.footer import draw_footer
from capgame.render.screen import is_too_small
from capgame.render.text import text_width
from capgame.tui.briefing.planning import PlanEditor
from capgame.tui.messages import GoHome, StartShift
from capgame.tui.preferences.keys import BACK_KEY, HELP_KEY, HOME_KEY, KeyHints
from capgame.tui.progress.campaign import Campaign
from capgame.tui.widgets.help_screen import REAL_SHIFT_HELP
from capgame.tui.widgets.page_screen import PageScreen, ScreenSize
from capgame.tui.widgets.scroll_pane import ScrollPane
from capgame.tui.widgets.scrolling_page import SCROLL_KEY
from capgame.views.briefing.chooser import ProductChoice


class BriefingScreen(PageScreen, inherit_bindings=False):
    """The briefing of the campaign's level. Posts `StartShift` once every product has a strategy, or `GoHome`."""

    BINDINGS = [
        Binding("enter", "start", tr_lazy("keys.start"), id="plan.start"),
        *(Binding(str(n), f"offer({n})", tr_lazy("game.strategy-n", n=n), id=f"plan.offer{n}") for n in range(1, 10)),
        Binding("up,k", "move_vertically(-1)", tr_lazy("keys.previous-knob"), id="plan.up"),
        Binding("down,j", "move_vertically(1)", tr_lazy("keys.next-knob"), id="plan.down"),
        Binding("pageup", "scroll_story(-1)", tr_lazy("keys.page-up"), id="plan.page_up"),
        Binding("pagedown", "scroll_story(1)", tr_lazy("keys.page-down"), id="plan.page_down"),
        Binding("left", "move_horizontally(-1)", tr_lazy("keys.turn-down"), id="plan.left"),
        Binding("right,l", "move_horizontally(1)", tr_lazy("keys.turn-up"), id="plan.right"),
        Binding("tab", "page(1)", tr_lazy("chooser.next-page"), id="plan.page"),
        Binding("shift+tab", "page(-1)", tr_lazy("chooser.previous-page"), id="plan.page_back"),
        Binding("d", "details", tr_lazy("keys.details"), id="plan.details"),
        Binding("s", "same_night", tr_lazy("keys.the-same-night-again"), id="plan.same"),
        Binding("p", "demo", tr_lazy("keys.how-the-strategy-works"), id="plan.paper"),
        Binding("i", "hint", tr_lazy("keys.hint"), id="plan.hint"),
        Binding("h", "hint_or_left", tr_lazy("chooser.hint-or-turn"), id="plan.hint_or_left"),
        Binding("w", "watch", tr_lazy("keys.watch-it-left-alone"), id="plan.watch"),
        Binding("y", "share", tr_lazy("keys.share-your-best-run"), id="plan.share"),
        Binding("question_mark", "app.help", tr_lazy("keys.help"), id="plan.help"),
        Binding("escape", "back", tr_lazy("keys.home"), id="plan.back"),
    ]

    def __init__(self, campaign: Campaign) -> None:
        super().__init__()
        self._campaign = campaign
        self.plan = PlanEditor(campaign)
        self._state = BriefingState(product=self.plan.undecided_product or 0)
        self._story_pane = ScrollPane()

    def compose(self) -> ComposeResult:
        yield from super().compose()
        yield self._story_pane

    def on_mount(self) -> None:
        if self._campaign.backend:
            self.help_keys = REAL_SHIFT_HELP

    @property
    def run_config(self) -> RunConfig:
        return configure_run(self._campaign.level, offer=self._campaign.offer)

    def retranslate(self) -> None:
        self.plan.refresh()
        self.repaint()

    def paint(self, size: ScreenSize) -> Canvas:
        state = replace(self._state, knob=self.plan.knob_index)
        canvas = draw_briefing(size, self.plan.briefing, self.plan.chooser, self.render_state(), state)
        self._story_pane.show(canvas.scroll_region)
        if not is_too_small(*size):  # the keys depend on whether the story scrolls
            draw_footer(canvas, self.render_state(self._footer_keys(size)))
        return canvas

    def _footer_keys(self, size: ScreenSize) -> KeyHints:
        """Return the footer's keys, most important first, because a narrow footer drops the last ones."""
        briefing = self.plan.briefing
        count = len(self._product.cards)
        undecided = self.plan.undecided_product
        keys = [("1 2" if count == 2 else f"1–{count}", tr("chooser.choose-key"))] if count > 1 else []
        if undecided is None:
            keys.append(("↵", tr("keys.start")))
        elif self._product.selected is not None:
            keys.append(("↵", tr("chooser.next-product")))
        same = [("s", tr("game.same-night"))] if briefing.last_night and undecided is None else []
        watch = [("w", tr("keys.watch"))] if undecided is None else []
        hint = [("i" if self._shows_knobs(size) else "h", tr("keys.hint"))] if self.plan.chooser.hints else []
        if self._state.page != CHOOSER_PAGE:
            knobs = [("↑↓ ←→", tr("keys.knobs"))] if self._shows_knobs(size) else []
            page = ("tab", tr("chooser.next-page"))
            scroll = [("pagedown" if knobs else SCROLL_KEY[0], SCROLL_KEY[1])] if self._story_pane.display else []
            return _fit_keys((*keys, *knobs, *scroll, page, BACK_KEY, *same, *watch, *hint, HELP_KEY), size[0])
        if briefing.knobs:
            keys.insert(min(1, len(keys) - 1), ("↑↓ ←→" if len(briefing.knobs) > 1 else "←→", tr("chooser.set-key")))
        details = ("d", tr("keys.details"))
        watch = [] if is_paged(*size) else watch  # a narrow footer has it on the details pages
        demo = ("p", tr("screens.how-key"))
        return _fit_keys((*keys, demo, details, *hint, HOME_KEY, *same, *watch, HELP_KEY), size[0])

    @property
    def _product(self) -> ProductChoice:
        return self.plan.chooser.products[self._state.product]

    def _shows_story_only(self, size: ScreenSize) -> bool:
        """Return whether the story page is shown alone, without the knobs."""
        return is_paged(*size) and self._state.page == STORY_PAGE

    def _shows_knobs(self, size: ScreenSize) -> bool:
        return self._state.page != CHOOSER_PAGE and bool(self.plan.briefing.knobs) and not self._shows_story_only(size)

    def _show_page(self, page: int, product: int | None = None) -> None:
        product = self._state.product if product is None else product
        self._state = replace(self._state, page=page, product=product, nudge=False, hint_open=False)
        self.repaint()

    def _start_shift(self, *, seed: str = "", watch: bool = False) -> None:
        """Start the shift, or show the first product that has no strategy yet."""
        undecided = self.plan.undecided_product
        if undecided is None:
            self.post_message(StartShift(self._campaign.offer, seed=seed, watch=watch))
            return
        nudge = self._product.selected is None
        self._state = replace(self._state, page=CHOOSER_PAGE, product=undecided, nudge=nudge, hint_open=False)
        self.repaint()

    def _select_offer(self, name: str) -> None:
        self.plan.choose(self._product.name, name)
        self._show_page(PLAN_PAGE if self._state.page == STORY_PAGE else self._state.page)

    def _select_next_offer(self, delta: int) -> None:
        cards, selected = self._product.cards, self._product.selected
        index = min(0, delta) if selected is None else cards.index(selected) + delta
        self._select_offer(cards[index % len(cards)].name)

    def action_start(self) -> None:
        self._start_shift()

    def action_same_night(self) -> None:
        """Start the shift on the same night as the last attempt."""
        if self.plan.briefing.last_night:
            self._start_shift(seed=self.plan.briefing.last_night)

    def action_watch(self) -> None:
        self._start_shift(watch=True)

    def action_share(self) -> None:
        from capgame.tui.sharing.screens import share_best_run

        share_best_run(self, self._campaign)

    def action_offer(self, number: int) -> None:
        if number <= len(self._product.cards):
            self._select_offer(self._product.cards[number - 1].name)

    def action_move_vertically(self, delta: int) -> None:
        """Select another card or knob, or scroll the story. On the chooser, a card's knobs precede the next card."""
        on_chooser = self._state.page == CHOOSER_PAGE
        if on_chooser and not 0 <= self.plan.knob_index + delta < len(self.plan.briefing.knobs):
            self._select_next_offer(delta)
        elif on_chooser or self._shows_knobs((self.size.width, self.size.height)):
            self.plan.select_knob(delta)
            self.repaint()
        else:
            self._story_pane.scroll_lines(delta)

    def action_scroll_story(self, pages: int) -> None:
        self._story_pane.scroll_pages(pages)

    def action_move_horizontally(self, delta: int) -> None:
        """Change the selected knob. On the chooser of a level without knobs, select another card."""
        if self._state.page == CHOOSER_PAGE and not self.plan.chooser.knob_count:
            self._select_next_offer(delta)
        elif not self._shows_story_only((self.size.width, self.size.height)):
            self.plan.step_knob(delta)
            self.repaint()

    def action_page(self, delta: int) -> None:
        """Cycle through each product's cards and the details."""
        state, paged = self._state, is_paged(*self.size)
        pages = [(CHOOSER_PAGE, index) for index in range(len(self.plan.chooser.products))]
        pages += [(page, state.product) for page in ((STORY_PAGE, PLAN_PAGE) if paged else (STORY_PAGE,))]
        current = (state.page if paged or state.page == CHOOSER_PAGE else STORY_PAGE), state.product
        self._show_page(*pages[(pages.index(current) + delta) % len(pages)])

    def action_details(self) -> None:
        self._show_page(STORY_PAGE if self._state.page == CHOOSER_PAGE else CHOOSER_PAGE)

    def action_demo(self) -> None:
        from capgame.tui.briefing.demo_screen import DemoScreen

        cards, selected = self._product.cards, self._product.selected
        self.app.push_screen(
            DemoScreen(self.plan.offer_configs(self._state.product), cards.index(selected or cards[0]))
        )

    def action_hint(self) -> None:
        hint_count = min(self._state.hints + 1, max(1, len(self.plan.chooser.hints)))
        self._state = replace(self._state, hints=hint_count, hint_open=True)
        self.repaint()

    def action_hint_or_left(self) -> None:
        """`h` is the hint key, except among the knobs, where it is vi's left."""
        if self._shows_knobs((self.size.width, self.size.height)):
            self.action_move_horizontally(-1)
        else:
            self.action_hint()

    def action_back(self) -> None:
        """Close a hint, then the details, then the briefing."""
        if self._state.hints and self._state.hint_open:
            self._show_page(self._state.page)
        elif self._state.page != CHOOSER_PAGE:
            self._show_page(CHOOSER_PAGE)
        else:
            self.post_message(GoHome())

    def handle_click(self, target: ClickTarget, clicks: int) -> None:
        """Select a card (a double click starts the shift), set a knob or switch pages."""
        kind, name = target
        if kind == "offer":
            self._select_offer(name)
            if clicks > 1:
                self.action_start()
        elif kind in {"knob", "step"}:
            index, _, value = name.partition(":")
            self.plan.knob_index = int(index)
            if value:
                self.plan.set_knob(self.plan.briefing.knobs[int(index)].name, value)
            self._show_page(CHOOSER_PAGE if self._state.page == CHOOSER_PAGE else PLAN_PAGE)
        elif kind == "page":
            self._show_page(int(name))
        elif kind == "product":
            self._show_page(CHOOSER_PAGE, int(name))


def _fit_keys(keys: KeyHints, width: int) -> KeyHints:
    """Drop keys before the last one, help, until all fit two columns apart. Any closer, they read as one sentence."""
    while len(keys) > 2 and sum(text_width(f"{key} {label}") + 2 for key, label in keys) > width:
        keys = (*keys[:-2], keys[-1])
    return keys
