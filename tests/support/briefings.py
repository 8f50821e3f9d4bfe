"""Opens a level's briefing from another screen."""

from capgame.tui.briefing.screen import BriefingScreen
from capgame.tui.messages import OpenBriefing


async def open_briefing(player, name):
    player.app.post_message(OpenBriefing(name))
    await player.until(lambda: isinstance(player.app.screen, BriefingScreen))
