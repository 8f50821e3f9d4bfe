"""Writes a file that the player means to send to somebody."""

from __future__ import annotations

from contextlib import suppress
from itertools import count
from pathlib import Path

from capgame.runtime.files import write_atomically


def save_for_sending(name: str, text: str, fallback_folder: Path) -> Path:
    """Write the file in the working directory, or else in the other folder, and return its path. Raises OSError."""
    with suppress(OSError):
        return _write_new(Path.cwd() / name, text)
    fallback_folder.mkdir(parents=True, exist_ok=True)
    return _write_new(fallback_folder.absolute() / name, text)


def _write_new(wanted: Path, original: str) -> Path:
    """Number the name if a file with other contents has it, also in the command with which a page opens itself."""
    path, text, numbers = wanted, original, count(2)
    while path.exists() or path.is_symlink():
        if path.is_file() and path.read_bytes() == text.encode():
            return path
        path = wanted.with_stem(f"{wanted.stem}-{next(numbers)}")
        text = original.replace(f"capgame try {wanted.name}", f"capgame try {path.name}")
    write_atomically(path, text)
    return path
