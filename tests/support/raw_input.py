"""Posts input without waiting between events, and tells which screens it opened."""

from tests.random_input.events import key_event


def stack(player):
    return [type(screen).__name__.removesuffix("Screen") for screen in player.app.screen_stack[1:]]


async def write(player, *inputs):
    """Send keys and events as one write to the terminal would."""
    for event in inputs:
        player.app.post_message(key_event(event) if isinstance(event, str) else event)
    await player.look()


async def send(player, events):
    for event in events:
        player.app.post_message(event)
    await player.look()
    await player.look()
