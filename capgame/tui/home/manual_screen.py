"""The pages of the manual that are for players, shown inside the game."""

from __future__ import annotations

from textual.binding import Binding

from capgame.i18n import current_language, tr, tr_lazy
from capgame.levels.discovery import shipped_folder
from capgame.tui.preferences.keys import BACK_KEY, KeyHints
from capgame.tui.widgets.scrolling_page import ScrollScreen

MANUAL_PAGES = ("playing", "cap")
KEYS = (("↑↓", tr_lazy("keys.scroll")), ("tab", tr_lazy("home.other-page")), BACK_KEY)


def page_text(name: str) -> str:
    """Return a page's Markdown in the current language, or in English if it has no translation."""
    docs = shipped_folder().parent / "docs"
    translated = docs / current_language() / f"{name}.md"
    return (translated if translated.is_file() else docs / f"{name}.md").read_text(encoding="utf-8")


class ManualScreen(ScrollScreen):
    DEFAULT_CSS = """
    ManualScreen ScrollArea { align-horizontal: center; }
    ManualScreen Markdown { max-width: 100; }
    """
    BINDINGS = [
        Binding("escape", "dismiss", tr_lazy("keys.close"), id="manual.close"),
        Binding("tab", "other_page", tr_lazy("home.other-page"), id="manual.other_page"),
    ]

    def __init__(self) -> None:
        # Imported here to keep the Markdown parser out of the static site's first download.
        from textual.widgets import Markdown

        self._markdown = Markdown(page_text(MANUAL_PAGES[0]), open_links=False)
        super().__init__(contents=self._markdown)
        self._index = 0

    def page_title(self) -> str:
        return tr("home.manual-name")

    def footer_keys(self) -> KeyHints:
        return KEYS

    def retranslate(self) -> None:
        super().retranslate()
        self._markdown.update(page_text(MANUAL_PAGES[self._index]))

    def action_other_page(self) -> None:
        self._index = (self._index + 1) % len(MANUAL_PAGES)
        self.retranslate()
        self.scroll_area.scroll_home(animate=False)
