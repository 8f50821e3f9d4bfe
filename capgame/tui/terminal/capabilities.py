"""What the host can do: a terminal, a server's browser session or the static site.

Screens check these capabilities instead of asking where they are running.
"""

from __future__ import annotations

import os
import re
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from functools import partial

from capgame.errors import BadInput, Problem
from capgame.i18n import tr
from capgame.runtime.pools.base import Pool
from capgame.runtime.pools.processes import ProcessPool

SITE_VARIABLE = "CAPGAME_SITE"
_SITE_URL_PATTERN = re.compile(r"https?://[\w.:\[\]-]+(/[\w./~%+@=-]*)?", re.ASCII)  # excludes shell metacharacters


@dataclass(frozen=True, slots=True)
class Platform:
    """The host's capabilities. The defaults describe a local terminal."""

    # Creates a worker that runs tasks one at a time. It starts with its first task and ends when closed.
    worker: Callable[[], Pool] = partial(ProcessPool, 1)  # noqa: RUF009 (it is called, never changed)
    desktop: bool = True  # this machine's files, shell, editor and clipboard are the player's
    verify_timeout_s: float = 20  # for a pasted code; a shipped level takes under a second
    site: str = ""  # base URL for share links
    offers_servers: bool = False  # a debrief may offer to play on an installed database server
    download: Callable[[str, str], None] | None = None  # in a browser: gives the player a file, by its name and text


def configured_site_url(environment: Mapping[str, str] = os.environ) -> str:
    """Return the base URL for share links from $CAPGAME_SITE, or "" if unset. Raises BadInput."""
    address = environment.get(SITE_VARIABLE, "").strip().partition("#")[0]
    if address and not _SITE_URL_PATTERN.fullmatch(address):
        raise BadInput(Problem(f"${SITE_VARIABLE}", address, tr("site.address"), tr("site.address-example")))
    return address
