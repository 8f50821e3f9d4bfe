"""The pages of the manual that are for players, shown inside the game."""

from __future__ import annotations

from textual.app import ComposeResult
from textual.binding import Binding

from capgame.i18n import current_language, tr, tr_lazy
from capgame.levels.discovery import shipped_folder
from capgame.tui.widgets.widget_screen import WidgetScreen

MANUAL_PAGES = ("playing", "cap")


def page_text(name: str) -> str:
    """Return a page's Markdown in the current language, or in English if it has no translation."""
    docs = shipped_folder().parent / "docs"
    translated = docs / current_language() / f"{name}.md"
    return (translated if translated.is_file() else docs / f"{name}.md").read_text(encoding="utf-8")


class ManualScreen(WidgetScreen):
    BINDINGS = [
        Binding("tab", "other_page", tr_lazy("home.other-page"), id="manual.other_page"),
        Binding("escape", "dismiss", tr_lazy("keys.back"), id="manual.close"),
    ]
    _index = 0

    def page_title(self) -> str:
        return tr("home.manual-name")

    def compose_body(self) -> ComposeResult:
        # Imported here to keep the Markdown parser out of the static site's first download.
        from textual.widgets import Markdown

        yield Markdown(page_text(MANUAL_PAGES[self._index]), open_links=False)

    def action_other_page(self) -> None:
        self._index = (self._index + 1) % len(MANUAL_PAGES)
        self.repaint()
        self.body.scroll_home(animate=False)
