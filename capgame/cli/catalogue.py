"""Loads the levels of `--levels` for a command, and reports the files that had to be skipped."""

from __future__ import annotations

from collections.abc import Sequence
from pathlib import Path

from capgame.cli.output import print_error
from capgame.errors import BadInput, sanitize
from capgame.i18n import tr
from capgame.levels.catalogue import Catalogue, load_catalogue, load_puzzles, problems_by_file
from capgame.runtime import shell


def load_and_warn(folders: Sequence[Path]) -> Catalogue:
    """Load the catalogue and warn about each bad file. Raises BadInput if none of the user's levels loads."""
    catalogue, puzzles = load_catalogue(folders), load_puzzles(folders) if folders else Catalogue((), ())
    problems = (*catalogue.problems, *puzzles.problems)
    if problems and all(level.shipped for level in (*catalogue.levels, *puzzles.levels)):
        raise BadInput(*problems)
    for path, (first, *others) in problems_by_file(problems).items():
        print_error(tr("unused.warning", problem=first))
        if others:  # a file that is no level at all would fill the screen
            command = shell.join(["capgame", "lint", str(Path(path).parent), "--fast"])
            print_error("  " + sanitize(tr("packs.more-problems", more=len(others), command=command)))
    return catalogue
