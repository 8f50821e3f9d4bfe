"""Fuzzes every file format: a corrupted file is read or rejected quickly, and no terminal escape is printed."""

from __future__ import annotations

import io
import json
import random
from collections.abc import Callable
from pathlib import Path
from tempfile import TemporaryDirectory
from time import process_time
from unicodedata import category

import pytest

from capgame.api.history_export import HISTORY_WRITERS
from capgame.checkers.budget import CheckBudget
from capgame.checkers.history.read import read_history
from capgame.checkers.models import MODELS
from capgame.errors import CapgameError
from capgame.errors import sanitize as plain
from capgame.game.headless import run_level
from capgame.levels.catalogue import find_level
from capgame.levels.discovery import shipped_folder
from capgame.levels.loader import load_bytes
from capgame.records.progress import Progress
from capgame.records.save_file import SAVE_FILE_NAME
from capgame.records.submissions.extraction import extract_recordings, read_first_recording
from capgame.render.text import to_printable
from capgame.tui.preferences.options import PlayerOptions
from capgame.tui.preferences.store import (
    AUTOPAUSE_PREFERENCES,
    DISPLAY_PREFERENCES,
    KEYMAP_SAVE_KEY,
    SETTINGS_SAVE_KEY,
    PreferenceStore,
)
from tests.support.sampling import soak_size

RELEASED = Path(__file__).parents[1] / "released"
ODD = (
    *(
        b"\x1b]0;gone\x07",
        b"\x1b[2J",
        b"\0",
        b"\xff\xfe",
        b"\xef\xbb\xbf",
        b"\xed\xa0\x80",
        b"\r",
        b"\r\n",
        b"\t",
        b"\n",
    ),
    *(b'"', b"'", b"\\", b"{", b"}", b"[", b"]", b"[" * 3000, b"(", b":", b": ", b",", b"- ", b"#", b"*", b"&a", b"%"),
    *(b"-1", b"0", b"1e999", b"9" * 400, b"0.1", b"1:30", b"nil", b"true", b"no", b"~", b"=HYPERLINK(1)", b"<script>"),
    *("\u202e".encode(), "\u2028".encode(), "é".encode(), "e\u0301".encode(), b"A" * 20_000),
)
SET = {
    **{setting.name: setting.choices[-1][0] for setting in (*DISPLAY_PREFERENCES, *AUTOPAUSE_PREFERENCES)},
    KEYMAP_SAVE_KEY: {"r": "z", "z": "x", "question_mark": "f1", "q": "é"},
}
SECONDS_MOST = 5
MEGABYTES_MOST = 1_000


def histories() -> list[bytes]:
    """Return the history of a short run in each export format."""
    (service,) = run_level(find_level("first-cut"), until_us=4_000_000).session.services
    return ["\n".join(lines(service.judge.history)).encode() for lines in HISTORY_WRITERS.values()]


def read_levels(data: bytes) -> None:
    load_bytes(data, "x.yaml")


def read_recordings(data: bytes) -> None:
    text = data.decode("utf-8", "replace")
    read_first_recording(text, "mine")
    extract_recordings(text, "chat")


def judge(data: bytes) -> None:
    MODELS["register"].check(read_history(io.BytesIO(data), "x"), CheckBudget(20_000))


def open_save(data: bytes) -> Progress:
    """Load a save file and query everything that the home screen needs."""
    with TemporaryDirectory() as folder:
        (Path(folder) / SAVE_FILE_NAME).write_bytes(data)
        progress = Progress(Path(folder))
    for level in ("first-cut", "two-rooms"):
        for ask in (progress.best, progress.best_run, progress.fewest, progress.tries):
            ask(level)
    assert progress.played >= progress.won_any
    assert all(isinstance(name, str) for name in (*progress.opened, *progress.achievements))
    return progress


def choose(data: bytes) -> str:
    """Return the labels that the settings screen shows for this save."""
    settings = PreferenceStore(open_save(data), PlayerOptions(), {})
    keyboard = settings.options.keymap
    assert all(
        keyboard.to_game_key(keyboard.to_player_key(key)) == key for key in ("a", "q", "r", "z", "question_mark")
    )
    return to_printable(
        " ".join(
            (*map(settings.value_label, (*DISPLAY_PREFERENCES, *AUTOPAUSE_PREFERENCES)), *keyboard.labels.values())
        )
    )


KINDS: dict[str, tuple[Callable[[bytes], object], Callable[[], list[bytes]]]] = {
    "levels": (read_levels, lambda: [path.read_bytes() for path in sorted(shipped_folder().glob("*/*.yaml"))]),
    "replays": (read_recordings, lambda: [path.read_bytes() for path in sorted(RELEASED.glob("*/*.capreplay"))]),
    "codes": (
        read_recordings,
        lambda: [line for path in RELEASED.glob("*/codes.txt") for line in path.read_bytes().splitlines()],
    ),
    "histories": (judge, histories),
    "saves": (open_save, lambda: [path.read_bytes() for path in sorted(RELEASED.glob("*/save/*.json"))]),
    "settings": (choose, lambda: [json.dumps({"player": {SETTINGS_SAVE_KEY: SET}}).encode()]),
}
# The soak's are in parts, so that workers can share them.
TRIED = [
    pytest.param(range(30), id="30 seeds"),
    *(
        pytest.param(range(first, first + soak_size(1_000, 60)), id=f"seeds from {first}", marks=pytest.mark.soak)
        for first in range(30, 17_030, 1_000)
    ),
]


def most_memory_kb() -> int:
    """Return this process's peak memory, which includes earlier tests."""
    resource = pytest.importorskip("resource")  # not on Windows
    return resource.getrusage(resource.RUSAGE_SELF).ru_maxrss


def is_obeyed(letter: str) -> bool:
    """Return whether a terminal could treat the character as a control code."""
    return not letter.isprintable() and letter != "\n" and category(letter) not in {"Zs", "Cn"}


def spoiled(dice: random.Random, data: bytes) -> bytes:
    """Return the data with random pieces deleted, doubled or replaced."""
    for _ in range(dice.randint(1, 4)):
        at, much = dice.randrange(len(data) + 1), dice.choice((0, 1, 2, 8, 40, 400))
        piece = data[at : at + much]
        new = dice.choice((b"", piece * 2, dice.choice(ODD), dice.choice(ODD), dice.randbytes(len(piece))))
        data = data[:at] + new + data[at + much :]
    return data


@pytest.mark.slow
@pytest.mark.parametrize("kind", KINDS)
@pytest.mark.parametrize("tried", TRIED)
def test_corrupted_file_is_read_or_rejected_within_time_and_memory_limits(kind: str, tried: range) -> None:
    read, samples = KINDS[kind]
    whole, before = samples(), most_memory_kb()
    for seed in tried:
        dice = random.Random(seed)
        begun, text = process_time(), ""
        try:
            found = read(spoiled(dice, dice.choice(whole)))
            text = found if isinstance(found, str) else ""
        except CapgameError as error:
            text = str(error)
        assert not set(filter(is_obeyed, text)), (seed, text)
        assert process_time() - begun < SECONDS_MOST, seed
    assert most_memory_kb() - before < MEGABYTES_MOST * 1_000


def test_sanitize_replaces_escapes_and_control_characters() -> None:
    """Direction overrides and Unicode line separators count as control characters."""
    assert plain("a\x1b[2Jb\x9bc\u202ed\u2028e\u2029é\n") == "a?[2Jb?c?d?e?é\n"


def test_invalid_keys_in_a_saved_keymap_are_ignored() -> None:
    strange = {"r": "\ud800", "\x1b[2J": "z"}
    assert choose(json.dumps({"player": {SETTINGS_SAVE_KEY: {KEYMAP_SAVE_KEY: strange}}}).encode()) == choose(b"{}")


def test_wins_count_as_runs_in_a_save_that_lost_its_count() -> None:
    levels = {"first-cut": {"plaed": 3, "won": 2}, "two-rooms": {"played": 5, "won": 1}}
    assert open_save(json.dumps({"levels": levels}).encode()).played == 7
