"""The address at which others can get the game."""

from __future__ import annotations

from functools import cache


@cache
def find_homepage() -> str:
    """Return `Homepage` of the package's `[project.urls]`, or "" if it declares none."""
    from importlib.metadata import distributions  # slow to import

    for installed in distributions(name="capgame"):
        for entry in installed.metadata.get_all("Project-URL", ()):
            label, _, url = entry.partition(", ")
            if label == "Homepage":
                return str(url)
    return ""
