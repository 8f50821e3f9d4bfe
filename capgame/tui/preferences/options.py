"""The player's options: automatic pauses, frame rate, render mode, language and keys.

None of them affects a run. In particular, a replay does not record where the clock paused.
"""

from __future__ import annotations

import os
from collections.abc import Mapping
from dataclasses import dataclass, field, replace

from capgame.i18n import current_language
from capgame.render.glyphs import RenderMode
from capgame.tui.preferences.keys import Keymap

MAP_FPS, SSH_FPS, PANEL_FPS = 15, 8, 5


@dataclass(slots=True)
class PlayerOptions:
    """The current options. An `ink` of None picks the render mode that suits the terminal.

    The whole app shares one instance, so changes on the settings screen take effect at once.
    """

    stop_at_pages: bool = True
    stop_at_falls: bool = True
    stop_at_losses: bool = True
    stop_while_typing: bool = True
    map_fps: int = MAP_FPS
    panel_fps: int = PANEL_FPS
    reduced_motion: bool = False
    prepares_rewind: bool = True  # prepare rewind points while running, not only while paused
    prepares_result: bool = True  # play the result's other rows before the shift ends
    kernel: str = "live"  # "stepped" gives the same run without trio, at lower cost
    ink: RenderMode | None = None
    language: str = ""  # empty: the saved language, or else this process's
    keymap: Keymap = field(default_factory=Keymap)

    @property
    def without_autopause(self) -> PlayerOptions:
        """A copy in which only the player pauses the clock."""
        return replace(self, stop_at_pages=False, stop_at_falls=False, stop_at_losses=False)


def default_options(environment: Mapping[str, str] = os.environ, ink: RenderMode | None = None) -> PlayerOptions:
    """Return defaults for this environment: fewer frames over SSH, and no motion if animations are off."""
    over_ssh = "SSH_CONNECTION" in environment
    no_animations = environment.get("TEXTUAL_ANIMATIONS", "").lower() == "none"
    return PlayerOptions(
        map_fps=SSH_FPS if over_ssh else MAP_FPS, reduced_motion=no_animations, ink=ink, language=current_language()
    )


def external_overrides(environment: Mapping[str, str] = os.environ, ink: RenderMode | None = None) -> dict[str, str]:
    """Return the options fixed for this run, each with the flag or variable that fixes it."""
    no_animations = environment.get("TEXTUAL_ANIMATIONS", "").lower() == "none"
    return ({"ink": "--ink"} if ink else {}) | ({"reduced_motion": "$TEXTUAL_ANIMATIONS"} if no_animations else {})
