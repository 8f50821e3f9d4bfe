"""`capgame test --logs DIR`: writes what each node printed on standard error.

A log may hold any text, so its content doesn't show who wrote it. A hidden file lists the logs that may be replaced.
"""

from __future__ import annotations

from collections.abc import Iterable
from contextlib import suppress
from pathlib import Path

from capgame.runtime.file_kinds import ANY_FILE, NODE_LOG
from capgame.runtime.named_files import read_text, write_text
from capgame.runtime.output_guard import check_output
from capgame.tools.maelstrom.recording import MaelstromRecording

OPTION = "--logs"
LIST_FILE = ".capgame-logs"


def check_node_logs(folder: str, nodes: Iterable[str]) -> None:
    """Raise BadInput if a node's log would replace a file that no earlier test wrote."""
    if not Path(folder).is_dir():
        return
    earlier = _earlier_logs(folder)
    for name in map(_log_name, nodes):
        check_output(str(Path(folder, name)), OPTION, ANY_FILE if name in earlier else NODE_LOG)


def write_node_logs(folder: str, recording: MaelstromRecording) -> None:
    with suppress(OSError):  # reported when the first file is written
        Path(folder).mkdir(parents=True, exist_ok=True)
    names = {*_earlier_logs(folder), *map(_log_name, recording.plan.nodes)}
    write_text(str(Path(folder, LIST_FILE)), OPTION, [f"{name}\n" for name in sorted(names)])
    for node in recording.plan.nodes:
        text = recording.stderr(node).encode(errors="replace").decode()
        write_text(str(Path(folder, _log_name(node))), OPTION, [text])


def _earlier_logs(folder: str) -> list[str]:
    listing = Path(folder, LIST_FILE)
    return read_text(str(listing), OPTION).splitlines() if listing.is_file() else []


def _log_name(node: str) -> str:
    return f"{node.replace('/', '_')}.log"
