"""Checksummed cache files, and a digest of capgame's code to use in their keys.

A file that is damaged, unwritable or torn by two concurrent writers counts as a cache miss.
"""

from __future__ import annotations

import hashlib
from contextlib import suppress
from functools import cache
from pathlib import Path

_CHECKSUM_BYTES = 64


def user_folder(name: str) -> Path | None:
    """Return a folder in the user's cache; None for a user without a home, as in some containers."""
    from platformdirs import user_cache_path

    try:
        folder = user_cache_path("capgame", appauthor=False) / name
    except RuntimeError, KeyError:
        return None
    return None if folder.parts[0] == "~" else folder


def read(file: Path, key: bytes) -> bytes | None:
    """Return what `write` stored with the same key, or None."""
    with suppress(OSError):
        content = file.read_bytes()
        checksum, payload = content[:_CHECKSUM_BYTES], content[_CHECKSUM_BYTES:]
        if checksum == _checksum(key, payload):
            return payload
    return None


def write(file: Path, key: bytes, content: bytes) -> None:
    with suppress(OSError):
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_bytes(_checksum(key, content) + content)


def _checksum(key: bytes, content: bytes) -> bytes:
    return hashlib.sha256(hashlib.sha256(key).digest() + content).hexdigest().encode()


_PACKAGE = Path(__file__).parents[1]


@cache
def code_digest(*patterns: str) -> str:
    """Hash the package's files that match the glob patterns, or all its Python files."""
    files = {file for pattern in patterns or ("**/*.py",) for file in _PACKAGE.glob(pattern)}
    digest = hashlib.sha256()
    for file in sorted(files):
        digest.update(f"{file.relative_to(_PACKAGE).as_posix()}\0".encode() + file.read_bytes())
    return digest.hexdigest()
