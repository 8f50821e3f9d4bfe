"""Where the game's files are in the browser's file system."""

from pathlib import Path

GAME_ROOT = Path("/game")
LEVEL_FOLDERS = (GAME_ROOT / "levels",)  # the site's own levels
