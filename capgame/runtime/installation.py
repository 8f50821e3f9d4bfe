"""The command that adds an optional dependency to this installation of capgame.

A plain `pip install` would go into another environment if capgame was installed by `uv tool` or pipx, or if its virtual
environment is not active.
"""

from __future__ import annotations

import json
import sys
import tomllib
from contextlib import suppress
from importlib.metadata import PackageNotFoundError, distribution
from importlib.util import find_spec
from pathlib import Path
from typing import Any

from capgame.runtime import shell

UV_TOOL_RECEIPT, PIPX_METADATA = "uv-receipt.toml", "pipx_metadata.json"  # in the environment's folder


def install_command(extra: str) -> str:
    """Return the shell command that installs `capgame[extra]` into the running environment."""
    environment, requirement = Path(sys.prefix), f"capgame[{extra}]"
    with suppress(OSError, ValueError, LookupError):
        receipt = tomllib.loads((environment / UV_TOOL_RECEIPT).read_text(encoding="utf-8"))
        return shell.join(_uv_tool_command(receipt["tool"]["requirements"], extra))
    if (environment / PIPX_METADATA).exists():
        return shell.join(["pipx", "runpip", environment.name, "install", requirement])
    if find_spec("pip") is None:  # uv creates environments without it
        return shell.join(["uv", "pip", "install", "--python", sys.executable, *_source_arguments(requirement)])
    return shell.join([sys.executable, "-m", "pip", "install", requirement])


def _uv_tool_command(requirements: list[dict[str, Any]], extra: str) -> list[str]:
    """Return the command that installs the tool anew. It repeats the extras and packages that uv would else remove."""
    extras = [name for entry in requirements if entry["name"] == "capgame" for name in entry.get("extras", ())]
    others = [word for entry in requirements if entry["name"] != "capgame" for word in ("--with", entry["name"])]
    requirement = f"capgame[{','.join(dict.fromkeys((*extras, extra)))}]"
    return ["uv", "tool", "install", *others, *_source_arguments(requirement)]


def _source_arguments(requirement: str) -> list[str]:
    """Return the requirement with the folder, file or repository that capgame came from, unless that was an index."""
    try:
        origin = json.loads(distribution("capgame").read_text("direct_url.json") or "")
    except PackageNotFoundError, ValueError:
        return [requirement]
    url = origin["url"]
    if repository := origin.get("vcs_info"):
        url = f"{repository['vcs']}+{url}@{repository.get('requested_revision') or repository['commit_id']}"
    editable = ["--editable"] if origin.get("dir_info", {}).get("editable") else []
    return [*editable, f"{requirement} @ {url}"]
