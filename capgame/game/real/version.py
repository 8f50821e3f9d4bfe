"""Checks that an installed server is recent enough."""

from __future__ import annotations

import re
import subprocess

from capgame.errors import BadInput, Problem
from capgame.game.real.backends import Backend
from capgame.game.real.processes import server_environment
from capgame.i18n import tr

VERSION_PATTERN = re.compile(r"(?:Version: |v=)((\d+)\.(\d+)[\w.-]*)")  # `etcd Version: 3.4.16`, `Redis server v=6.2.6`
VERSION_TIMEOUT_S = 20


def check_version(spec: Backend, program: str) -> None:
    """Raise BadInput if the server program is too old. One that doesn't state its version is given a try."""
    try:
        output = subprocess.run(
            [program, "--version"],
            stdin=subprocess.DEVNULL, capture_output=True, env=server_environment(), timeout=VERSION_TIMEOUT_S,
            check=False,
        ).stdout  # fmt: skip
    except OSError, subprocess.TimeoutExpired:
        return  # starting the server will say what is wrong
    version = VERSION_PATTERN.search(output.decode(errors="replace"))
    if version and (int(version[2]), int(version[3])) < spec.oldest_version:
        oldest = ".".join(map(str, spec.oldest_version))
        complaint = tr("real.too-old", program=program, version=version[1], oldest=oldest)
        raise BadInput(Problem("backend", spec.name, complaint, tr("real.too-old-advice"), missing=True))
