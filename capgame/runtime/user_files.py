"""The Python files that the user has asked to load, which worker processes must load too.

Every task carries these files with their source. So a worker runs the same code as its parent even if it was started
earlier, is on another machine, or the file has been edited since.
"""

from __future__ import annotations

from abc import ABC, abstractmethod
from collections.abc import Sequence
from dataclasses import dataclass


@dataclass(frozen=True, slots=True)
class UserFile(ABC):
    name: str  # as the user wrote it
    path: str  # absolute
    source: bytes

    @abstractmethod
    def load(self) -> object:
        """Execute the source, and enter the file in `LOADED_FILES`."""

    @abstractmethod
    def unload(self) -> None:
        """Undo the registrations of `load`, and remove the file from `LOADED_FILES`."""


LOADED_FILES: dict[str, UserFile] = {}  # by path, in the order of loading


def match_loaded_files(wanted: Sequence[UserFile]) -> None:
    """Make a worker's loaded files equal to its parent's. A Dask worker may still have another command's."""
    if list(wanted) == list(LOADED_FILES.values()):
        return
    for file in reversed(list(LOADED_FILES.values())):
        file.unload()
    for file in wanted:
        file.load()


def load_arguments() -> list[str]:
    """Return the arguments with which another command loads the same files."""
    return [word for file in LOADED_FILES.values() for word in ("--load", file.name)]
