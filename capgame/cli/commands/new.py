"""`capgame new`: create a starter level or Maelstrom node, and print the next steps."""

from __future__ import annotations

import argparse
from contextlib import suppress
from pathlib import Path

from capgame.cli.arguments import LOAD, CliArgument, CliCommand
from capgame.cli.output import print_message
from capgame.errors import BadInput, Problem
from capgame.i18n import tr, tr_lazy
from capgame.levels.catalogue import find_level, pinned_name
from capgame.levels.template import (
    copied_level_text,
    level_id_for_path,
    new_level_text,
)
from capgame.levels.template_files import FAILOVER_TEMPLATE_NAME, load_template
from capgame.runtime import file_kinds, shell
from capgame.runtime.named_files import write_text
from capgame.runtime.user_files import load_arguments

NEW_ARGUMENTS = (
    CliArgument("PATH", tr_lazy("usage.new-path"), writes=file_kinds.EMPTY_FILE),
    CliArgument("--like", tr_lazy("usage.new-like"), "LEVEL"),
    LOAD,
)
NEW_EXAMPLES = (
    "capgame new my-cut.yaml --like first-cut",
    "capgame new placement.yaml --like moving-day",
    "capgame new two-sites.yaml --like failover",
    "capgame new node.py",
)


def run_new(options: argparse.Namespace) -> int:
    path = Path(options.path)
    if path.suffix == ".py":
        return _create_node_program(path, options.like)
    name = level_id_for_path(path)
    like, text = _copy_original(options.like, name) if options.like else ("", new_level_text(name))
    write_text(str(path), "PATH", [text])
    quoted = shell.join([shell.as_operand(str(path)), *load_arguments()])
    print_message(tr("cli.new-level", path=path))
    print(tr("search.new-schema", path=shell.quote(str(path.parent / "level.schema.json"))))
    print(tr("search.new-steps", shown=quoted))
    if like:
        print_message(tr("search.new-like", id=like))
    return 0


def _copy_original(like: str, level_id: str) -> tuple[str, str]:
    """Return the pinned name and a copy of a level. A template has no name, and yields to a level with its id."""
    try:
        level = find_level(like)
    except BadInput:
        if like != FAILOVER_TEMPLATE_NAME:
            raise
        return "", new_level_text(level_id, load_template(like, level_id))
    return pinned_name(level), copied_level_text(level_id, level)


def _create_node_program(path: Path, like: str | None) -> int:
    from capgame.tools.maelstrom import starter_node_source

    if like is not None:
        raise BadInput(Problem("--like", like, tr("cli.with-node"), tr("cli.leave-out")))
    write_text(str(path), "PATH", [starter_node_source()])
    with suppress(OSError):  # a file system without modes; `capgame test` explains what to do
        path.chmod(path.stat().st_mode | 0o111)
    print_message(tr("nodes.new-node", path=path))
    print(f"  capgame test --challenge echo --bin {shell.quote(str(path))}")
    print("  capgame test --challenges")
    return 0


NEW_COMMAND = CliCommand(NEW_ARGUMENTS, NEW_EXAMPLES, run_new)
