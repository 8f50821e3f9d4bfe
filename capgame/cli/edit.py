"""Levels of one's own: `capgame edit`, `new`, `schema` and `playground`. A shipped one is never written to."""

from __future__ import annotations

import argparse
import shlex
from collections.abc import Callable, Sequence
from contextlib import suppress
from functools import partial
from pathlib import Path

from capgame.cli import arguments
from capgame.cli.arguments import Argument, Command
from capgame.cli.output import print_json
from capgame.cli.play import ink_named, on_terminal
from capgame.cli.run_options import LOAD, loaded, offering
from capgame.errors import BadInput, Problem, nearest
from capgame.levels.catalogue import SUFFIX, begin, find, id_for, is_shipped, shipped_ids
from capgame.levels.guide import editor_schema
from capgame.levels.level import Level
from capgame.levels.open_file import DRAFTS, OpenFile
from capgame.playground import cluster_form
from capgame.records.progress import saves_folder
from capgame.strategies import STRATEGIES
from capgame.words import ENGLISH, later, say, speaking

ARGUMENTS = (
    Argument("LEVEL", later("usage.edit-level")),
    Argument("--follow", later("usage.edit-follow")),
    arguments.SAVES,
    arguments.INK,
)
EXAMPLES = ("capgame edit first-cut", "capgame edit my-night.yaml --follow")
OWN = "my-"  # before the name of a copy


def act(options: argparse.Namespace) -> int:
    """Nothing is written before it is saved."""
    ink, drafts = ink_named(options.ink), saves_folder(options.saves) / DRAFTS
    path, like = _wanted(options.level)
    text = "" if path.exists() else begin(id_for(path), like.source if like else "")

    def load() -> Callable[[], int]:
        from capgame.tui.open_game import edit

        return partial(edit, OpenFile(path, drafts, text), saves=options.saves, ink=ink, follows=options.follow)

    return on_terminal(load)


def _wanted(text: str) -> tuple[Path, Level | None]:
    """The file that is meant, and the level that it begins as where that is shipped."""
    if text.lower().endswith(SUFFIX):
        if not is_shipped(Path(text)):
            return Path(text), None
        text = Path(text).stem
    elif text not in shipped_ids():
        advice = say("cli.file-suffix", text=nearest(text, shipped_ids()), suffix=SUFFIX)
        raise BadInput(Problem("LEVEL", text, say("cli.a-level-or-file"), advice))
    return Path(f"{OWN}{text}{SUFFIX}"), find(text)


EDIT_COMMAND = Command(ARGUMENTS, EXAMPLES, act)


# ── `capgame new`: a level to begin with, and what to do next.

NEW_ARGUMENTS = (
    Argument("PATH", later("usage.new-path")),
    Argument("--like", later("usage.new-like"), "LEVEL"),
)
NEW_EXAMPLES = ("capgame new my-cut.yaml --like first-cut", "capgame new node.py")


def new_act(options: argparse.Namespace) -> int:
    path = Path(options.path)
    if path.suffix == ".py":
        return _new_node(path, options.like)
    name = id_for(path)
    like = find(options.like) if options.like else None
    _write(path, begin(name, like.source if like else ""))
    shown = shlex.quote(str(path))
    print(say("cli.new-level", path=path))
    print(say("cli.new-schema", path=shlex.quote(str(path.parent / "level.schema.json"))))
    print(say("cli.new-lint", shown=shown))
    print(f"  capgame play {shown}")
    if like:
        print(say("cli.new-like", id=like.id))
    return 0


def _new_node(path: Path, like: str | None) -> int:
    from capgame.nodes import first_node

    if like is not None:
        raise BadInput(Problem("--like", like, say("cli.with-node"), say("cli.leave-out")))
    _write(path, first_node())
    with suppress(OSError):  # a disk without modes: `capgame test` says what to do then
        path.chmod(path.stat().st_mode | 0o111)
    print(say("nodes.new-node", path=path))
    print(f"  capgame test --challenge echo --bin {shlex.quote(str(path))}")
    print("  capgame test --challenges")
    return 0


def _write(path: Path, text: str) -> None:
    """Never over a file that is there, nor through a link to one."""
    try:
        path.touch(exist_ok=False)
        try:
            path.write_text(text, encoding="utf-8", newline="\n")
        except OSError:  # the disk is full: what is half written would be in the way the next time
            path.unlink()
            raise
    except FileExistsError:
        raise BadInput(Problem("PATH", str(path), say("cli.a-new-file"), say("cli.exists"))) from None
    except (OSError, ValueError) as error:
        why = str(getattr(error, "strerror", None) or error).lower()
        raise BadInput(Problem("PATH", str(path), say("cli.not-written", why=why))) from None


NEW_COMMAND = Command(NEW_ARGUMENTS, NEW_EXAMPLES, new_act)


# ── `capgame schema`: what an editor has to know to help with a level.

SCHEMA_ARGUMENTS = ()
SCHEMA_EXAMPLES = ("capgame schema > level.schema.json", "capgame schema | head")


def schema_act(_: argparse.Namespace) -> int:
    from capgame.levels.guide import said_schema

    with speaking(ENGLISH):
        schema = editor_schema()
    print_json(said_schema(schema))
    return 0


SCHEMA_COMMAND = Command(SCHEMA_ARGUMENTS, SCHEMA_EXAMPLES, schema_act)


# ── `capgame playground`: a cluster of your own, to break and mend; what was built is saved as a level.

PLAYGROUND_ARGUMENTS = (
    Argument("LEVEL", later("usage.playground-level"), optional=True),
    Argument("--strategy", later("usage.playground-strategy"), "S"),
    LOAD,
    arguments.SAVES,
    arguments.INK,
)
PLAYGROUND_EXAMPLES = ("capgame playground", "capgame playground --strategy quorum")


def playground_act(options: argparse.Namespace) -> int:
    ink, text = ink_named(options.ink), _text(options.level, options.strategy, loaded(options))

    def load() -> Callable[[], int]:
        from capgame.tui.open_game import build

        return partial(build, text, saves=options.saves, ink=ink)

    return on_terminal(load)


def _text(level: str | None, strategy: str | None, own: Sequence[str]) -> str:
    """What it begins with; nothing: with the form. `own` are strategies that were loaded."""
    if level is None and own:
        strategy = strategy or own[0]
    if strategy is None:
        return offering(find(level), own).source if level else ""
    if level is not None:
        raise BadInput(Problem("--strategy", strategy, say("cli.with-level"), say("cli.playground-advice")))
    if strategy not in STRATEGIES:
        raise BadInput(Problem("--strategy", strategy, say("cli.a-strategy"), nearest(strategy, STRATEGIES)))
    return cluster_form.begin({"strategy": strategy})


PLAYGROUND_COMMAND = Command(PLAYGROUND_ARGUMENTS, PLAYGROUND_EXAMPLES, playground_act)
