"""Parse a level file without using a cache: read the YAML, validate the keys, then check the level as a whole."""

from __future__ import annotations

from dataclasses import replace

from capgame.errors import BadInput, Problem
from capgame.levels.hashing import compute_level_hash
from capgame.levels.hazards import find_hazards
from capgame.levels.level import PRODUCTS_KEY, Level
from capgame.levels.nights import draw_night, resolve_play
from capgame.levels.scenarios import nights_by_scenario
from capgame.levels.spellings import describe_as_written, normalize_level
from capgame.levels.validation.cross_checks import check_third_stars
from capgame.levels.validation.drills import complete_drill
from capgame.levels.validation.endings import check_endings
from capgame.levels.validation.message_faults import check_message_faults
from capgame.levels.validation.nouns import check_nouns
from capgame.levels.validation.placement import check_excluded_keys, check_placement
from capgame.levels.validation.plays import check_plays
from capgame.levels.validation.products import read_products
from capgame.levels.validation.requests import check_requests
from capgame.levels.validation.run_size import check_run_size, size_warnings
from capgame.levels.validation.swallowed_lines import find_swallowed_lines
from capgame.levels.validation.unused_keys import find_unused_keys
from capgame.levels.validation.validator import validate_level
from capgame.levels.yaml.reader import read_yaml, reject_no_break_spaces
from capgame.levels.yaml.tree import YamlDocument, YamlMapping
from capgame.runtime.text_encoding import decode_text


def parse_level(data: bytes, name: str) -> Level:
    """Parse a level. `name` is the file name for messages. Raises BadInput with all problems."""
    return parse_level_with_tree(data, name)[0]


def parse_level_with_tree(data: bytes, name: str) -> tuple[Level, YamlMapping]:
    """Parse a level, and also return its YAML tree in canonical spelling, which has the file positions."""
    try:
        return _parse_document(read_yaml(data, name), data, name)
    except BadInput as error:
        reject_no_break_spaces(data, name, error)
        raise


def _parse_document(document: YamlDocument, data: bytes, name: str) -> tuple[Level, YamlMapping]:
    tree = normalize_level(document)
    swallowed = tuple(find_swallowed_lines(document, decode_text(data), name))
    try:
        level = _build_level(tree, data, name)
    except BadInput as error:
        raise BadInput(*describe_as_written(error, document).problems, *swallowed) from None
    return replace(level, warnings=(*document.notices, *swallowed, *level.warnings)), tree


def _build_level(tree: YamlMapping, data: bytes, name: str) -> Level:
    check_excluded_keys(tree, name)
    level = read_products(tree, name) if PRODUCTS_KEY in tree else validate_level(tree, name)
    level = replace(complete_drill(level, tree, name), source=decode_text(data), path=name)
    level = draw_night(replace(level, hash=compute_level_hash(level)))
    _check_whole_level(level, tree, name)
    plays = tuple(resolve_play(level, play) for play in level.plays)
    warnings = (*find_unused_keys(level, tree, name), *size_warnings(level, tree, name))
    return replace(level, plays=plays, warnings=warnings, hazards=find_hazards(level))


def _check_whole_level(level: Level, tree: YamlMapping, name: str) -> None:
    """Run the checks that need a valid level, and raise BadInput with the problems of all of them."""
    checks = (
        check_placement,
        _check_own_plays,
        check_third_stars,
        check_endings,
        check_nouns,
        check_requests,
        check_message_faults,
        _check_size_of_each_cause,
    )
    problems: list[Problem] = []
    for check in checks:
        try:
            check(level, tree, name)
        except BadInput as error:
            problems += error.problems
    if problems:
        raise BadInput(*dict.fromkeys(problems))


def _check_own_plays(level: Level, tree: YamlMapping, name: str) -> None:
    check_plays(level, level.plays, tree, name)


def _check_size_of_each_cause(level: Level, tree: YamlMapping, name: str) -> None:
    for variant in nights_by_scenario(level).values():
        check_run_size(variant, tree, name)
