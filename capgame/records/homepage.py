"""Find a public URL at which others can get the game, from where this copy was installed."""

from __future__ import annotations

import json
import re
from collections.abc import Iterator
from functools import cache
from pathlib import Path
from typing import TYPE_CHECKING
from urllib.parse import urlsplit

if TYPE_CHECKING:
    from importlib.metadata import Distribution


GIT_TIMEOUT_S = 2  # git normally answers in milliseconds

# Host names only: an IP address may belong to a private network.
_HOMEPAGE_ADDRESS = re.compile(
    r"https?://([a-z0-9-]+\.)+(?P<top>[a-z][a-z0-9-]*)(:[0-9]+)?(/[\w.~+@-]+)*/?", re.ASCII | re.IGNORECASE
)
# Reserved for private networks by RFC 6761, RFC 6762 (appendix G) and RFC 8375.
_PRIVATE_TOP_LEVEL_DOMAINS = {
    "arpa",
    "corp",
    "home",
    "internal",
    "intranet",
    "lan",
    "local",
    "localdomain",
    "localhost",
    "private",
}


@cache
def find_homepage() -> str:
    """Return the URL, or "" if no public one is known."""
    from importlib.metadata import PackageNotFoundError, distribution  # slow to import, as `urllib.request` is

    try:
        return homepage_of(distribution("capgame"))
    except PackageNotFoundError:
        return ""


def homepage_of(installed: Distribution) -> str:
    return next(filter(None, map(_public_url, _candidate_urls(installed))), "")


def _candidate_urls(installed: Distribution) -> Iterator[str]:
    """Yield the project's declared URLs, the URL it was installed from, and an editable checkout's git origin."""
    for labelled in installed.metadata.get_all("Project-URL") or ():
        yield labelled.rpartition(",")[2].strip()
    try:
        origin = json.loads(installed.read_text("direct_url.json") or "{}")  # PEP 610
    except ValueError:
        return
    url = str(origin.get("url", ""))
    yield url
    if origin.get("dir_info", {}).get("editable"):
        from urllib.request import url2pathname

        yield _git_origin_url(Path(url2pathname(urlsplit(url).path)))


def _git_origin_url(checkout: Path) -> str:
    import subprocess

    command = ["git", "config", "--file", str(checkout / ".git" / "config"), "--get", "remote.origin.url"]
    try:
        return subprocess.run(
            command, capture_output=True, text=True, timeout=GIT_TIMEOUT_S, check=False
        ).stdout.strip()
    except OSError, ValueError, subprocess.SubprocessError:
        return ""


def _public_url(url: str) -> str:
    """Return the URL without credentials, query and fragment, or "" if it is not a public web address."""
    try:
        parts = urlsplit(url)
    except ValueError:
        return ""
    public = parts._replace(netloc=parts.netloc.rpartition("@")[2], query="", fragment="").geturl()
    match = _HOMEPAGE_ADDRESS.fullmatch(public)
    return public if match and match["top"].lower() not in _PRIVATE_TOP_LEVEL_DOMAINS else ""
