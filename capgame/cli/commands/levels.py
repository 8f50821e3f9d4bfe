"""`capgame levels`: list the levels, or the editions of one shipped level."""

from __future__ import annotations

import argparse
from collections.abc import Iterable, Iterator, Sequence

from capgame.cli import arguments
from capgame.cli.arguments import CliArgument, CliCommand, level_folders
from capgame.cli.catalogue import load_and_warn
from capgame.cli.output import column_headings, print_entry, print_json, print_message, print_table
from capgame.errors import BadInput, Problem
from capgame.game.real import SIMULATOR, find_backend, supported_offers
from capgame.i18n import tr, tr_lazy, tr_prose
from capgame.levels.campaign import (
    act_by_number,
    in_map_order,
    is_in_pack,
    levels_in_campaign,
    pack_for_level,
    position_label,
)
from capgame.levels.catalogue import Catalogue, find_level, load_edition, load_puzzles, shipped_editions
from capgame.levels.editions import Edition
from capgame.levels.index import level_key
from capgame.levels.level import ON_CALL_CAMPAIGN, Level
from capgame.levels.packs import Pack
from capgame.render.text import text_width

EDITION_COLUMNS = ("edition", "hash", "date", "commit", "releases")
HASH_DIGITS = 8  # enough to select an edition; the JSON has them all
MAX_NAME_WIDTH = 48  # of a row's position and id, so that its title has room


def list_editions(level: Level, *, as_json: bool) -> None:
    """Print a level's editions, oldest first. Raises BadInput if the level is not shipped."""
    if not level.shipped:
        raise BadInput(Problem("level", level.path, tr("editions.a-shipped-level"), tr("editions.only-shipped")))
    editions = shipped_editions(level.id)
    *earlier, current = editions
    if as_json:
        print_json({"id": level.id, "editions": [_edition_json(edition, edition is current) for edition in editions]})
        return
    print_table([tr(f"editions.head-{column}") for column in EDITION_COLUMNS], map(_edition_row, editions))
    print()
    print_message(tr("editions.current", level=level.id, name=current.name))
    if earlier:
        print_message(tr("editions.pin-example", name=earlier[-1].name))
    print_message(tr("cli.level-offers", names=", ".join(offer.name for offer in level.offers)))


def _edition_row(edition: Edition) -> tuple[str, ...]:
    span = "..".join(dict.fromkeys((*edition.releases[:1], *edition.releases[-1:])))
    return edition.name, edition.hash[:HASH_DIGITS], edition.date or "-", edition.commit or "-", span or "-"


def _edition_json(edition: Edition, current: bool) -> dict[str, object]:
    level = load_edition(edition)
    return {
        "name": edition.name,
        "number": edition.number,
        "hash": edition.hash,
        "current": current,
        "date": edition.date or None,
        "commit": edition.commit or None,
        "releases": list(edition.releases),
        "duration_us": level.duration_us,
        "strategies": [offer.name for offer in level.offers],
        "plays": [play.name for play in level.plays],
    }


LEVELS_ARGUMENTS = (
    CliArgument("LEVEL", tr_lazy("editions.usage-level"), optional=True),
    CliArgument("--backend", tr_lazy("real.usage-levels-backend"), "NAME"),
    arguments.LOAD,
    arguments.JSON,
    arguments.LEVELS,
)
LEVELS_EXAMPLES = ("capgame levels first-cut", "capgame levels --levels my-levels --json")


def run_levels(options: argparse.Namespace) -> int:
    """List each campaign. The table omits what each level teaches, to avoid spoilers."""
    folders = level_folders(options)
    if options.backend not in (None, SIMULATOR):
        list_real_levels(options)
        return 0
    if options.level is not None:
        list_editions(find_level(options.level, folders), as_json=options.json)
        return 0
    catalogue = load_and_warn(folders)
    if options.json:
        print_json(
            {
                "levels": [_level_json(level, catalogue.packs) for level in catalogue.levels],
                "chair": [_puzzle_json(level) for level in load_puzzles(folders).levels],
                "packs": [_pack_json(pack, catalogue.levels) for pack in catalogue.packs],
            }
        )
        return 0
    _print_catalogue(catalogue)
    return 0


def _print_catalogue(catalogue: Catalogue) -> None:
    width = min(MAX_NAME_WIDTH, max(text_width(_row_name(level)) for level in catalogue.levels))
    id_heading, title_heading = column_headings("level", "title")
    print_entry(f"  {'#':3}  {id_heading}", width, "", title_heading)
    for heading, levels in _sections(catalogue):
        print_message(" ".join(heading.split()))
        for level in levels:
            print_entry(_row_name(level), width, "", tr_prose(level.title))
        print()
    print_message(tr("cli.levels-next"))


def _row_name(level: Level) -> str:
    """Return the start of a level's row. Scripts read the id as its second word."""
    return f"  {_position_label(level):3}  {level_key(level)}"


def _sections(catalogue: Catalogue) -> Iterator[tuple[str, Iterable[Level]]]:
    """Yield the heading and the levels of each pack, and last the user's levels that are in no pack."""
    packed = [level for level in catalogue.levels if is_in_pack(level)]
    for pack in catalogue.packs:
        yield _heading(pack), in_map_order(levels_in_campaign(packed, pack.id))
    if loose := [level for level in catalogue.levels if not is_in_pack(level)]:
        yield tr("cli.your-levels"), in_map_order(loose)


def _heading(pack: Pack) -> str:
    title = tr_prose(pack.title)
    return f"{title} · {tr_prose(pack.description)}" if pack.description else title


def _act_name(level: Level, packs: Sequence[Pack]) -> str:
    """Return the level's topic in On Call, and elsewhere the title of its pack."""
    if level.campaign == ON_CALL_CAMPAIGN:
        return act_by_number(level.act).name
    return tr_prose(pack_for_level(level, packs).title)


def _pack_json(pack: Pack, levels: Sequence[Level]) -> dict[str, object]:
    return {
        "id": pack.id,
        "title": pack.title,
        "description": pack.description,
        "sequential": pack.sequential,
        "shipped": pack.shipped,
        "levels": [level.id for level in levels_in_campaign(levels, pack.id)],
    }


def list_real_levels(options: argparse.Namespace) -> None:
    """List the levels that a real backend can play with their own seeds, whether or not it is installed."""
    backend = find_backend(options.backend)
    if options.level is not None:
        raise BadInput(Problem("--backend", backend.name, tr("cli.with", other="LEVEL"), tr("cli.leave-one-out")))
    catalogue = load_and_warn(level_folders(options))
    ordered = [level for pack in catalogue.packs for level in levels_in_campaign(catalogue.levels, pack.id)]
    playable = [(level, offers) for level in ordered if (offers := supported_offers(level, backend.name))]
    if options.json:
        documents = [
            {
                **_level_json(level, catalogue.packs),
                "strategies": list(offers),
                "moves": list(backend.offered(level.moves).allow),
            }
            for level, offers in playable
        ]
        print_json({"backend": backend.name, "levels": documents})
        return
    rows = [
        (level_key(level), ", ".join(offers), ", ".join(backend.offered(level.moves).allow) or "-")
        for level, offers in playable
    ]
    print_table([tr(f"real.head-{column}") for column in ("level", "offers", "moves")], rows)


def _position_label(level: Level) -> str:
    return position_label(level) or f"{level.act}·{level.number}"


def _level_json(level: Level, packs: Sequence[Pack] = ()) -> dict[str, object]:
    return {
        "id": level.id,
        "title": level.title,
        "act": level.act,
        "act_name": _act_name(level, packs),
        "number": level.number,
        "teaches": level.teaches,
        "strategies": [offer.name for offer in level.offers],
        "moves": list(level.moves.allow),
        "duration_us": level.duration_us,
        "seed": level.seed,
        "hash": level.hash,
        "shipped": level.shipped,
        "campaign": level.campaign,
        "builds_on": level.branch.parent if level.branch else None,
    }


def _puzzle_json(level: Level) -> dict[str, object]:
    """Return a level's JSON with the extra fields of a puzzle for `capgame break`."""
    if (spec := level.puzzle_spec) is None:
        return _level_json(level)
    return {**_level_json(level), "claim": spec.claim, "par": spec.par or None, "holds": spec.holds or None}


LEVELS_COMMAND = CliCommand(LEVELS_ARGUMENTS, LEVELS_EXAMPLES, run_levels)
