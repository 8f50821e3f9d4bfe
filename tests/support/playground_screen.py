"""Opens the playground, acts in it and reads its steps."""

import asyncio
import re

from capgame.tui.playground.menu_screen import MenuScreen
from capgame.tui.playground.screen import PlaygroundScreen
from capgame.tui.playground.start import open_new_playground
from capgame.views.experiment.steps import list_steps
from tests.support.players import Player, playing

NAVIGATION_KEYS = ("enter", "escape", "right", "down", "shift+tab")


def playground(tmp_path, size=(80, 24)):
    return playing(tmp_path, size=size, first_screen=open_new_playground)


async def act(player, *inputs, by="press"):
    """Give each input, and let any action play to its end."""
    for key_or_words in inputs:
        await getattr(player, by)(key_or_words)
        await play_out(player)


def labels(player):
    return [step.label for step in list_steps(player.shift.workshop.stage.level)]


async def built(player: Player) -> PlaygroundScreen:
    """Return the playground screen once it has replayed up to its clock."""
    for _ in range(2_000):
        screen = player.app.screen
        if isinstance(screen, PlaygroundScreen) and screen.is_mounted and not screen.live.busy:
            return screen
        await asyncio.sleep(0.005)
    raise AssertionError(player.app.screen)


async def perform(player, *steps):
    """Take each step by its key, and let any action play to its end.

    A step is a key such as "enter", the label of an entry in the open menu, a node whose menu opens, or an action.
    """
    for step in steps:
        if step in NAVIGATION_KEYS:
            await player.press(step)
        elif isinstance(player.app.screen, MenuScreen):
            await player.choose(step)
        elif re.fullmatch(r"n\d", step):
            await player.open_node_menu(step)
        else:
            await player.do(step)
        await play_out(player)


async def play_out(player):
    """Run frames until the current action has ended."""
    await player.frames(1)
    while isinstance(player.app.screen, PlaygroundScreen) and player.shift.live.running:
        await player.frames(1, 1_000_000)
