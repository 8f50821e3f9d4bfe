"""The screens on which random input starts, and the way to each."""

from typing import Any

from capgame.game.runs import ScoredRun
from capgame.levels.editing.open_file import DRAFTS_FOLDER, OpenFile
from capgame.levels.loader import load_text
from capgame.levels.template import new_level_text
from capgame.records.share_code import decode_run, encode_run
from capgame.tui.editor.screen import EditorScreen
from capgame.tui.lookback.screen import LOADING_TEXT
from capgame.tui.messages import CodePasted, OpenBriefing, OpenEnding, OpenLevel, StartShift
from capgame.tui.viewers.recorded import replay_screen
from tests.game.puzzles.clusters import LEASE
from tests.support.players import FIRST_CUT, idle_result

PUZZLE = load_text(f"{LEASE}  par: 5\n")
CODE = "the code of a run"
# The screen, and what leads there from home: a key, a message, or so many frames.
SCENES: dict[str, tuple[Any, ...]] = {
    "home": ("HomeScreen",),
    "deeds": ("AchievementsScreen", "d"),
    "tonight": ("TonightScreen", "t", "o"),
    "weeks": ("WeekListScreen", "t"),
    "day": ("DayScreen", "t", "enter"),
    "night": ("NightScreen", "t", "enter", "enter", "space", 8),
    "settings": ("SettingsScreen", "ctrl+o"),
    "help": ("HelpScreen", "question_mark"),
    "palette": ("SafeCommandPalette", StartShift(), 8, "ctrl+p"),
    "briefing": ("BriefingScreen", OpenBriefing("two-rooms")),
    "cards": ("BriefingScreen", OpenBriefing("sold-out"), "1"),
    "scenario": ("BriefingScreen", OpenBriefing("two-rooms"), "1", "d"),
    "plan": ("BriefingScreen", OpenBriefing("man-overboard"), "2", "shift+tab", "i"),
    "modes": ("HomeScreen", "c", "up"),
    "more": ("HomeScreen", "tab"),
    "runbook": ("TextPageScreen", "t", "enter", "h", "v"),
    "survivors": ("TextPageScreen", OpenLevel(PUZZLE), "2", "w"),
    "strategy experiment": ("PlaygroundScreen", OpenBriefing("two-rooms"), "p"),
    "products": ("BriefingScreen", OpenBriefing("opening-night")),
    "knobs": ("BriefingScreen", OpenBriefing("man-overboard"), "2"),
    "ending": ("EndingScreen", OpenBriefing("opening-bell"), OpenEnding()),
    "shift": ("ShiftScreen", OpenBriefing("two-rooms"), "2", "enter", 8),
    "quit?": ("ConfirmScreen", StartShift(), 8, "ctrl+c"),
    "look back": ("LookBackScreen", StartShift(), 8, "left"),
    "space-time": ("SpaceTimeScreen", StartShift(), 8, "left", "tab"),
    "watching": ("ShiftScreen", StartShift(watch=True), 8),
    "playground": ("PlaygroundScreen", "b", 8),
    "node menu": ("MenuScreen", "b", 8, "3"),
    "comparison": ("StrategyComparisonScreen", "b", "G", 8, "V"),
    "same steps": ("StepComparisonScreen", "b", "w", 8, "V"),
    "customers": ("PlaygroundScreen", "b", "G", 8),
    "experiment": ("PlaygroundScreen", "b", "e", "5", "enter", 8),
    "debrief": ("DebriefScreen", idle_result),
    "lesson": ("DebriefScreen", idle_result, *"hhhh"),
    "plays": ("WhatIfScreen", idle_result, "w", "tab", "down"),
    "causes": ("DebriefScreen", OpenBriefing("read-the-room"), idle_result, "d"),
    "details": ("DebriefScreen", idle_result, "d"),
    "case": ("CaseScreen", idle_result, "v"),
    "show me": ("SequenceScreen", idle_result, "v", "m"),
    "what if": ("WhatIfScreen", idle_result, "w"),
    "code": ("ShareScreen", idle_result, "y"),
    "pasted code": ("CodeScreen", CODE),
    "tutorial": ("TutorialScreen", "u"),
    "manual": ("ManualScreen", "r"),
    "tuning": ("PlaygroundScreen", "b", 8, "t"),
    "form": ("FormScreen", "b", 8, "F"),
    "cluster map": ("ShapeScreen", "b", 8, "W"),
    "moves": ("ShiftScreen", OpenBriefing("shoot-the-other-node"), "1", "enter", "j", 12),
    "design": ("BriefingScreen", OpenBriefing("moving-day"), "2", "left", "plus", "f"),
    "balance": ("ShiftScreen", OpenBriefing("payday"), "3", "enter", "j", 4),
    "retry": (
        "ShiftScreen",
        OpenBriefing("skeleton-crew"),
        StartShift("primary-backup", seed="CREW"),
        "r",
        "c",
        "1",
        "shift+right",
        "enter",
        "k",
        4,
        StartShift("primary-backup", seed="CREW"),
    ),
    "planning": ("ShiftScreen", OpenBriefing("skeleton-crew"), StartShift("primary-backup", seed="CREW")),
    "puzzles": ("PuzzleListScreen", "o"),
    "puzzle": ("PuzzleScreen", OpenLevel(PUZZLE), "2", "3"),
}
# Commands that open their own screen in place of home.
COMMANDS = {
    "editor": lambda folder: EditorScreen(
        OpenFile(folder / "night.yaml", folder / DRAFTS_FOLDER, new_level_text("night"))
    ),
    "replay": lambda _: replay_screen(decode_run(share_code()), idle_result()),
}


def share_code():
    return encode_run(ScoredRun(FIRST_CUT, idle_result()))


async def open_scene(player, screen, *steps):
    for step in steps:
        if step is idle_result:
            await player.end_with(idle_result(player.app.campaign.level.id))
        elif isinstance(step, int):
            await player.frames(step, 250_000)
        elif isinstance(step, str) and step is not CODE:
            await player.press(step)
        else:
            player.app.post_message(CodePasted(share_code()) if step is CODE else step)
            await player.look()
        await player.look()
    await player.until(lambda: type(player.app.screen).__name__ == screen and LOADING_TEXT not in player.text)
