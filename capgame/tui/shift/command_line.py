"""The shift's command line, with completion and history."""

from __future__ import annotations

from collections.abc import Awaitable, Callable

from textual import events
from textual.binding import Binding
from textual.suggester import Suggester
from textual.widgets import Input

from capgame.i18n import tr, tr_lazy
from capgame.sim.moves import LegalMoves, Move
from capgame.sim.moves.parser import split_time
from capgame.sim.moves.validation import complete_command
from capgame.sim.moves.verbs import Verb
from capgame.tui.messages import CodePasted


def complete_line(text: str, legal_moves: LegalMoves) -> list[str]:
    """Return the completions of a command, which may follow a time."""
    time, command = split_time(text)
    return [time + line for line in complete_command(command, legal_moves)] if not time[-1:].strip() else []


class MoveSuggester(Suggester):
    """Suggests the first legal completion."""

    def __init__(self, legal_moves: Callable[[], LegalMoves]) -> None:
        super().__init__(use_cache=False, case_sensitive=True)
        self._legal_moves = legal_moves

    async def get_suggestion(self, value: str) -> str | None:
        return next(iter(complete_line(value, self._legal_moves())), None) if value else None


class MoveCommandLine(Input, inherit_bindings=True):
    """A one-row input. Tab completes, Enter runs, Escape closes, and the arrow keys browse the history."""

    DEFAULT_CSS = """
    MoveCommandLine, MoveCommandLine:focus {
        position: absolute; height: 1; padding: 0; border: none; background: $background !important;
        background-tint: $foreground 0% !important; color: $foreground; display: none;
    }
    MoveCommandLine.-open { display: block; }
    """
    BINDINGS = [
        Binding("tab", "complete", tr_lazy("keys.complete"), show=False, id="command.complete"),
        Binding("escape", "close", tr_lazy("keys.close"), show=False, id="command.close"),
        Binding("up", "recall(-1)", tr_lazy("keys.earlier"), show=False, id="command.earlier"),
        Binding("down", "recall(1)", tr_lazy("keys.later"), show=False, id="command.later"),
    ]

    def __init__(
        self, legal_moves: LegalMoves, *, parse: Callable[[str], Move | None], on_text: Callable[[str], None],
        on_run: Callable[[str], Awaitable[None]], on_close: Callable[[], None], duration_s: Callable[[Verb], float],
    ) -> None:  # fmt: skip
        super().__init__(
            id="line", compact=True, suggester=MoveSuggester(lambda: self.legal_moves), select_on_focus=False
        )
        self.legal_moves, self._parse = legal_moves, parse
        self._on_text, self._on_run, self._on_close = on_text, on_run, on_close
        self._duration_s = duration_s
        self._history: list[str] = []
        self._history_index = 0

    def open_line(self, text: str = "") -> None:
        self.add_class("-open")
        with self.prevent(Input.Changed):  # this is not the player's typing
            self.value = text
        self.cursor_position = len(text)
        self._history_index = len(self._history)
        self.screen.set_focus(self)  # focus() is deferred and would miss the next keys

    def close_line(self) -> None:
        self.remove_class("-open")
        self.screen.set_focus(None)

    def add_to_history(self, text: str) -> None:
        self._history.append(text)

    @property
    def note(self) -> str:
        """The legal next words or, for a complete move, its cost."""
        move = self._parse(self.value)
        if move is not None:
            return tr("game.price", price="◆" * move.cost or tr("game.nothing"), seconds=self._duration_s(move.row))
        return " · ".join(line.rpartition(" ")[2] for line in complete_line(self.value, self.legal_moves))

    def on_paste(self, event: events.Paste) -> None:
        """Pass a pasted share code to the app instead of inserting it."""
        from capgame.records.share_code import contains_code  # deferred: keeps the first frame fast

        if contains_code(event.text):
            event.stop()
            event.prevent_default()
            self.app.post_message(CodePasted(event.text))

    async def action_submit(self) -> None:
        """Run the line, or verify it if it is a share code."""
        from capgame.records.share_code import contains_code

        if contains_code(self.value):
            self.app.post_message(CodePasted(self.value))
            self.value = ""
        else:
            await self._on_run(self.value.strip())

    def action_complete(self) -> None:
        """Insert the first completion and a space."""
        completions = complete_line(self.value, self.legal_moves)
        if completions:
            self.value = completions[0] + " "
            self.cursor_position = len(self.value)

    def on_input_changed(self, event: Input.Changed) -> None:
        event.stop()
        self._on_text(event.value)

    def action_close(self) -> None:
        self._on_close()

    def action_recall(self, delta: int) -> None:
        """Step through the history."""
        self._history_index = max(0, min(len(self._history), self._history_index + delta))
        self.value = self._history[self._history_index] if self._history_index < len(self._history) else ""
        self.cursor_position = len(self.value)
