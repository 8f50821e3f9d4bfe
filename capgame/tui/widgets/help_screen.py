"""The help: the keys that another screen binds, the level's moves and knobs, the legend and the glossary."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence

from textual.app import ComposeResult
from textual.binding import Binding

from capgame.game.config import RunConfig
from capgame.i18n import tr, tr_lazy
from capgame.render.canvas import Span
from capgame.render.flow import COLUMN, StyledText, join_styled
from capgame.render.pages.help import GLOSSARY, LEGEND, HelpEntry, HelpSection
from capgame.strategies.registry import BUILTIN_STRATEGIES
from capgame.tui.preferences.keys import key_label
from capgame.tui.widgets.game_screen import GameScreen
from capgame.tui.widgets.group import Group
from capgame.tui.widgets.text import Text, heading
from capgame.tui.widgets.widget_screen import WidgetScreen

HELP_SCREEN_NAME = "help"
MAX_KEYS_IN_ROW = 5


class HelpScreen(WidgetScreen):
    """Lists the keys that work on `subject` now. A `legend` replaces the game's legend and glossary.

    A binding is described by its tooltip, or else by its description. Bindings with the same text share a row.
    """

    BINDINGS = [Binding("escape,enter,space,question_mark", "dismiss", tr_lazy("keys.back"), id="page.close")]

    def __init__(self, subject: GameScreen, config: RunConfig | None = None, legend: str = "") -> None:
        super().__init__(HELP_SCREEN_NAME)
        self._keys = [binding for binding in subject.listed_bindings() if binding.key != "question_mark"]
        self._mouse_help = subject.MOUSE_HELP
        self._strategy = subject.studied_strategy
        self._reworded = {"scroll_lines": "", "scroll_pages": "", **subject.REWORDED}
        self._config, self._legend = config, legend

    def page_title(self) -> str:
        return tr("game.help")

    def compose_body(self) -> ComposeResult:
        if self._config is not None and (level := _sections_text(self._level_sections(self._config))):
            yield Text(level, id="level")
        if self._strategy in BUILTIN_STRATEGIES:
            title = heading(tr("help.simplified", strategy=self._strategy))
            yield Text([title, "\n", Span(tr(f"help.simplified-{self._strategy}"), "data")], id="simplified")
        with Group(id="columns"):
            yield Text(_sections_text(self._key_sections()), id="bindings")
            yield Text(
                self._legend or [_sections_text((*LEGEND, *GLOSSARY)), "\n\n", tr("help.stretched")], id="legend"
            )

    def _key_sections(self) -> Iterator[HelpSection]:
        of_shift = [binding for binding in self._keys if str(binding.id).startswith("shift.")]
        own = [binding for binding in self._keys if binding not in of_shift]
        mouse = [HelpEntry(tr("keys.mouse"), self._mouse_help, "you")] if self._mouse_help else []
        yield HelpSection(tr("help.keys"), (*self._key_rows(own), *(() if of_shift else mouse)))
        yield HelpSection(tr("keyhelp.shift"), (*self._key_rows(of_shift), *(mouse if of_shift else ())))
        anywhere = (binding for binding in Binding.make_bindings(self.app.BINDINGS) if binding.tooltip)
        back = HelpEntry(self._describe_keys(["esc", "q"]), tr("keys.back"), "you")
        yield HelpSection(tr("keyhelp.anywhere"), (back, *self._key_rows(anywhere)))

    def _key_rows(self, bindings: Iterable[Binding]) -> list[HelpEntry]:
        rows = keys_by_description(bindings, self._reworded)
        return [HelpEntry(self._describe_keys(keys), text, "you") for text, keys in rows.items()]

    def _describe_keys(self, keys: Sequence[str]) -> str:
        if len(keys) > 2 and all(map(str.isdecimal, keys)):
            return f"{keys[0]}–{keys[-1]}"
        labels = [self.game.appearance.key_labels.get(key, key) for key in keys]
        return " ".join(labels if len(keys) <= MAX_KEYS_IN_ROW else [*labels[: MAX_KEYS_IN_ROW - 1], "…"])

    def _level_sections(self, config: RunConfig) -> Iterator[HelpSection]:
        from capgame.views.preview.help import describe_knobs, describe_verbs

        moves = (
            HelpEntry(f"{self._describe_keys([verb.key])}  {verb.name} {'◆' * verb.cost}", text, "you")
            for verb, text in describe_verbs(config)
        )
        yield HelpSection(tr("help.moves"), tuple(moves))
        yield HelpSection(tr("help.knobs"), tuple(HelpEntry(*knob, "you") for knob in describe_knobs(config)))


def keys_by_description(bindings: Iterable[Binding], reworded: Mapping[str, str]) -> dict[str, list[str]]:
    """`reworded` has other descriptions, by action. An empty one hides the key."""
    rows: dict[str, list[str]] = {}
    for binding in bindings:
        action = binding.action if binding.action in reworded else binding.action.partition("(")[0]
        if text := reworded.get(action, binding.tooltip or binding.description):
            rows.setdefault(str(text), []).append(key_label(binding.key))
    return rows


def _sections_text(sections: Iterable[HelpSection]) -> StyledText:
    def row(entry: HelpEntry) -> StyledText:
        return ["\n", Span(entry.term, entry.colour, bold=True), COLUMN, Span(entry.meaning, "data")]

    return join_styled("\n\n", ([heading(title), *map(row, entries)] for title, entries in sections if entries))
