"""The messages that screens post to the app."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date
from typing import TYPE_CHECKING

from textual.message import Message
from textual.screen import Screen

if TYPE_CHECKING:
    from capgame.game.results.schema import RunResult
    from capgame.game.script import TimedMoves
    from capgame.levels.level import Level
    from capgame.playground.state import PlaygroundState
    from capgame.records.designs import SavedDesign
    from capgame.records.submissions.recording import Recording
    from capgame.tui.lookback.played_run import PlayedRun
    from capgame.tui.lookback.screen import Takeover
    from capgame.views.race import Opponent


class Navigation(Message):
    """A request for another screen, which `Navigator` handles."""


@dataclass
class StartShift(Navigation):
    """Start a shift with `offer`, or with the selected offer if that is empty.

    `seed` names the night; empty means a new one. With `watch` the shift runs unattended and is not recorded.
    """

    offer: str = ""
    watch: bool = False
    seed: str = ""
    lesson: str = ""  # what the previous attempt's debrief taught
    from_best: bool = False  # start from the moves of the level's best run, instead of the last attempt's


@dataclass
class OpenBriefing(Navigation):
    """Open the briefing of the level with this id, or of the current level if it is empty.

    `night` names the night to play; empty means the one that is requested already, or a new one.
    """

    level: str = ""
    night: str = ""


@dataclass
class OpenDesign(Navigation):
    """Open the current level's briefing with a saved design, on its night and with its moves."""

    design: SavedDesign


@dataclass
class OpenEnding(Navigation):
    """Open the ending of the selected level's act."""


@dataclass
class PlanOnServers(Navigation):
    """Open the current level's briefing for a real `backend`, on the night `seed` and preferably with `offer`."""

    backend: str
    offer: str
    seed: str


@dataclass
class ShiftOver(Message):
    """A shift has been settled and checked. A `watched` shift is not recorded.

    If the player `left` early, `result` is what the shift would have come to.
    """

    result: RunResult
    watched: bool = False
    left: bool = False
    played: PlayedRun | None = None  # for the look-back screen
    went_back: bool = False  # the run was resumed from an earlier moment, or its night's cause had been seen
    moves: TimedMoves = ()  # those that were accepted or planned
    ran_plan: bool = False  # the player is waiting for the result, so their next key is meant for it


@dataclass
class ResumeRun(Navigation):
    """Continue a run from an earlier moment.

    A `borrowed` run is someone else's and is not recorded: taking over a won shift in its last second is no win.
    """

    played: PlayedRun
    takeover: Takeover
    borrowed: bool = False
    level: Level | None = None  # the editor's version of the level; None uses the campaign's
    is_other_run: bool = False  # a what-if of the run that was just played, perhaps with another plan


@dataclass
class PlayTonight(Navigation):
    """Open the daily shift of a date."""

    day: date


@dataclass
class GoHome(Navigation):
    """Return to the home screen."""


class SaveImported(Navigation):
    """Another save was merged into the player's, which may change where they left off."""


@dataclass
class TutorialOver(Navigation):
    """The tutorial was finished, which leads to the first level, or skipped, which leads home."""

    finished: bool


@dataclass
class OpenLevel(Navigation):
    """Open a level outside the campaign, optionally racing `against` another player's run."""

    level: Level
    against: Opponent | None = None


@dataclass
class OpenPlayground(Navigation):
    """Open a playground that somebody has shared."""

    state: PlaygroundState


@dataclass
class OpenEditor(Navigation):
    """Open an editor and make it the home screen. None closes the editor and lists the player's levels."""

    editor: Screen[None] | None


@dataclass
class CodePasted(Message):
    """Verify the share code in `text`. With `autoplay`, as for a link, the run then starts playing."""

    text: str
    autoplay: bool = False
    file_runs: Sequence[Recording] = ()  # all runs of the dropped file that `text` is taken from


@dataclass
class FollowLink(Message):
    """Open a share link's target. `link` is the URL's fragment, without the `#`."""

    link: str
