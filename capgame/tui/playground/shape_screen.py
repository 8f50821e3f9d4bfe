"""The page on which the playground's cluster is shaped, with the map and the keys of a level with placement."""

from __future__ import annotations

from collections.abc import Callable
from functools import partial

from textual import events
from textual.app import ComposeResult
from textual.binding import Binding

from capgame.errors import BadInput
from capgame.i18n import join_names, join_sentences, region_name, tr, tr_lazy
from capgame.playground.cleanup import describe_first_problem
from capgame.playground.reshaping import Reshaping, reshape
from capgame.playground.state import PlaygroundState
from capgame.render.briefing.design_map import ADD, LEAD, MACHINE, REMOVE, SELECT, DesignCursor, draw_regions
from capgame.render.canvas import ClickTarget, Span
from capgame.render.flow import StyledText, join_styled
from capgame.render.glyphs import ENTER
from capgame.tui.playground.shape_draft import ShapeDraft
from capgame.tui.widgets.drawing import Drawing
from capgame.tui.widgets.map_draft import MAP_TARGETS
from capgame.tui.widgets.text import Text
from capgame.tui.widgets.widget_screen import WidgetScreen
from capgame.views.briefing.layout import layout_view

_KEY_HINTS = {
    "shape.right": ("←→ ↑↓", tr_lazy("keys.choose")),
    "shape.add": ("- +", tr_lazy("placement.hint-machines")),
    "shape.lead": ("c", tr_lazy("placement.hint-lead")),
}


class ShapeScreen(WidgetScreen, inherit_bindings=False):
    """Says what the shape would do to the steps, and passes a valid one to `on_apply`.

    `check` gets the new level's text, and may refuse it with BadInput. Applying no change is cancelling.
    """

    ALLOW_SELECT = False
    MOUSE_HELP = tr_lazy("shape.help-click")
    BINDINGS = [
        Binding("left", "select_region(-1)", tr_lazy("shape.key-previous-region"), show=False, id="shape.left"),
        Binding("right,l", "select_region(1)", tr_lazy("shape.key-next-region"), id="shape.right"),
        Binding("up,k", "select_machine(-1)", tr_lazy("shape.key-previous-machine"), show=False, id="shape.up"),
        Binding("down,j", "select_machine(1)", tr_lazy("shape.key-next-machine"), show=False, id="shape.down"),
        Binding("minus", f"edit('{REMOVE}')", tr_lazy("shape.key-remove"), show=False, id="shape.remove"),
        Binding("plus,equals_sign", f"edit('{ADD}')", tr_lazy("placement.key-add"), id="shape.add"),
        Binding("c", f"edit('{LEAD}')", tr_lazy("shape.key-lead"), id="shape.lead"),
        Binding("a", "add_region", tr_lazy("shape.key-add-region"), show=False, id="shape.add_region"),
        Binding("x", "remove_region", tr_lazy("shape.key-remove-region"), show=False, id="shape.remove_region"),
        Binding("pageup", "scroll_pages(-1)", tr_lazy("keys.page-up"), show=False, id="shape.page_up"),
        Binding("pagedown", "scroll_pages(1)", tr_lazy("keys.page-down"), show=False, id="shape.page_down"),
        Binding("enter", "apply", tr_lazy("playground.apply"), id="shape.apply"),
        Binding("escape", "close", tr_lazy("keys.back"), id="shape.close"),
        Binding("question_mark", "app.help", tr_lazy("keys.help"), id="shape.help"),
    ]

    def __init__(
        self,
        state: PlaygroundState,
        on_apply: Callable[[Reshaping], object],
        on_cancel: Callable[[], object] | None = None,
        check: Callable[[str], object] | None = None,
        apply_label: str = "",
    ) -> None:
        super().__init__()
        self.draft = ShapeDraft(state.config)
        self._state = state
        self._on_apply = on_apply
        self._on_cancel = on_cancel
        self._check = check
        self._apply_label = apply_label
        self._previewed = self.draft.shape
        self._preview = Reshaping(state.text, ())
        self._error = ""  # why the shape cannot be applied
        self._advice = Text(id="advice")
        self._map = Drawing(lambda _: 0, id="map")
        self._region_keys = Text(id="region-keys")
        self._notes = Text(id="notes")

    def page_title(self) -> str:
        return tr("sandbox.cluster")

    def title_note(self) -> StyledText:
        return Span(tr("shape.machines", count=len(self.draft.shape.cluster.nodes)), "muted")

    def compose_body(self) -> ComposeResult:
        self.update_body()
        yield from (self._advice, self._map, self._region_keys, self._notes)

    def update_body(self) -> None:
        draft = self.draft
        view = layout_view(draft.shape.cluster, draft.shape.leader, has_leader=draft.has_leader)
        cursor = DesignCursor(
            draft.region, has_focus=True, donor="", problem="", machine=draft.machine, sized_for=draft.sized_for
        )
        self._advice.update(self._advice_text())
        self._map.update(partial(draw_regions, view=view, cursor=cursor))
        add = self.hint_text("a", tr("shape.key-add-region"))
        remove = self.hint_text("x", tr("shape.remove-region", region=region_name(draft.region)))
        self._region_keys.update(join_styled("   ", (add, remove if len(view.regions) > 1 else "")))
        self._notes.update(self._notes_text())

    def layout_changed(self) -> None:
        self.update_body()

    def retranslate(self) -> None:
        self._update_preview()
        self.repaint()

    def key_hint(self, binding: Binding) -> tuple[str, str] | None:
        if binding.id == "shape.lead" and not self.draft.has_leader:
            return None
        if binding.id == "shape.apply" and self._apply_label:
            return ENTER, self._apply_label
        return _KEY_HINTS.get(str(binding.id)) or super().key_hint(binding)

    def action_select_region(self, delta: int) -> None:
        self.draft.select_next(delta)
        self._show()

    def action_select_machine(self, delta: int) -> None:
        self.draft.select_next_machine(delta)
        self._show()

    def action_edit(self, action: str, place: str = "") -> None:
        self.draft.edit(action, place)
        self._show()

    def action_add_region(self) -> None:
        self.draft.add_region()
        self._show()

    def action_remove_region(self) -> None:
        self.draft.remove_region()
        self._show()

    def action_apply(self) -> None:
        if self._error:
            self.draft.problem = tr("shape.not-applied")
            self._show()
        elif self._preview.text == self._state.text:
            self.action_close()
        else:
            self.dismiss()
            self._on_apply(self._preview)

    def action_close(self) -> None:
        self.dismiss()
        if self._on_cancel is not None:
            self._on_cancel()

    def handle_click(self, target: ClickTarget, clicks: int) -> None:  # noqa: ARG002 (the base class's)
        if target[0] in MAP_TARGETS:
            self.action_edit(*target)

    def on_mouse_move(self, event: events.MouseMove) -> None:
        """Select the region over which a machine is being dragged."""
        dragged = self.draft.dragged_machine(self.game.pointer.drag(event))
        if dragged and dragged[1] != self.draft.region:
            self.action_edit(SELECT, dragged[1])

    def on_mouse_up(self, event: events.MouseUp) -> None:
        if dragged := self.draft.dragged_machine(self.game.pointer.drag(event)):
            source, region = dragged
            self.draft.edit(MACHINE, source)
            self.action_edit(SELECT, region)

    def _show(self) -> None:
        if self.draft.shape != self._previewed:
            self._update_preview()
        self.update_body()
        self.repaint_frame()

    def _update_preview(self) -> None:
        self._previewed = self.draft.shape
        self._error = ""
        try:
            self._preview = reshape(self._state, self.draft.shape)
            if self._check is not None:
                self._check(self._preview.text)
        except BadInput as error:
            self._error = describe_first_problem(error)

    def _advice_text(self) -> StyledText:
        """Return why the last key did nothing, or else what `-` and `+` would do."""
        draft = self.draft
        region = region_name(draft.region)
        if draft.problem:
            return Span(f" {draft.problem} ", "background", True, "unanswered")
        if draft.held:
            names = join_names(draft.held[::-1])
            advice = tr("shape.held", count=len(draft.held), names=names, next=draft.next_machine, region=region)
            return Span(f" {advice} ", "background", True, "you")
        add = tr("shape.how-to-add", node=draft.next_machine, region=region)
        remove = tr("shape.how-to-remove", node=draft.machine) if draft.machine else ""
        return Span(" · ".join(filter(None, (remove, add))), "muted")

    def _notes_text(self) -> StyledText:
        if self._error:
            return Span(self._error, "fault")
        if not self._preview.notes:
            return ""
        notes = "\n".join(self._preview.notes) if self.is_tall else join_sentences(*self._preview.notes)
        return [Span(tr("shape.if-applied"), bold=True), "\n", Span(notes, "unanswered")]
