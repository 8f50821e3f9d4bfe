"""The entries of the command palette."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from functools import partial
from typing import NamedTuple

from textual.command import DiscoveryHit, Hit, Hits, Provider

from capgame.i18n import as_sentence, join_sentences, tr
from capgame.sim.moves.validation import enumerate_moves
from capgame.tui.preferences.keys import FIXED_KEYS, key_label
from capgame.tui.widgets.game_screen import GameScreen

UNLISTED_ACTIONS = ("move('", "app.quit")  # already listed under another name


class PaletteCommand(NamedTuple):
    name: str
    help: str
    run: Callable[[], object]


class PaletteProvider(Provider):
    """Lists every legal move with its cost and effect, then the screen's key actions, then the app's commands.

    Key actions are listed for keyboards that lack Latin letters.
    """

    def _commands(self) -> Iterator[PaletteCommand]:
        from capgame.tui.shift.screen import ShiftScreen

        screen = self.screen
        if isinstance(screen, ShiftScreen):
            input_state = screen.move_input.state
            for move in enumerate_moves(input_state.legal_moves):
                preview = input_state.preview(move.verb, move.args)
                effect = preview.sentence if preview is not None and preview.sentence else as_sentence(move.row.help)
                price = tr("game.costs", price="◆" * move.cost or tr("game.nothing"))
                yield PaletteCommand(
                    move.text, join_sentences(effect, price), partial(screen.move_input.confirm_or_submit, move)
                )
        if isinstance(screen, GameScreen):
            to_player_key = screen.game.options.keymap.to_player_key
            seen = set(FIXED_KEYS)
            for key, (_, binding, _, _) in screen.active_bindings.items():
                listed = (
                    binding.id and not binding.id.startswith("app.") and not binding.action.startswith(UNLISTED_ACTIONS)
                )
                if listed and not seen & {key, binding.id}:
                    yield PaletteCommand(
                        str(binding.description),
                        tr("game.key", key=key_label(to_player_key(key))),
                        partial(self.app.simulate_key, to_player_key(key)),
                    )
                seen.add(binding.id)
        for name, help_text, run, _ in self.app.get_system_commands(screen):
            yield PaletteCommand(name, help_text, run)

    async def discover(self) -> Hits:
        for name, help_text, run in self._commands():
            yield DiscoveryHit(name, run, help=help_text)

    async def search(self, query: str) -> Hits:
        matcher = self.matcher(query)
        for name, help_text, run in self._commands():
            score = matcher.match(name)
            if score > 0:
                yield Hit(score, matcher.highlight(name), run, help=help_text)
