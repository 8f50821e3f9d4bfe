"""Checks `debrief.nouns` and `unit` against the level, because a misplaced word would never be shown."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence

from capgame.errors import BadInput, Problem
from capgame.i18n import join_names, tr
from capgame.levels.inflection import looks_plural
from capgame.levels.level import Level
from capgame.levels.schema.diagnostics import locate_problem, node_at
from capgame.levels.schema.suggestions import suggest_word
from capgame.levels.sections.workload_advice import main_read, main_update
from capgame.levels.yaml.tree import YamlMapping
from capgame.sim.workloads import WORKLOADS
from capgame.values.sequential import READ, WRITE


def check_nouns(level: Level, tree: YamlMapping, name: str) -> None:
    """Raise BadInput with every wrong region, operation and unit. `tree` and `name` belong to the level's file."""
    kinds = [product.workload.kind for product in level.products] or [level.workload.kind]
    operations = tuple(dict.fromkeys(operation for kind in kinds for operation in WORKLOADS[kind].operations))
    regions = tuple(region.name for region in level.cluster.regions)
    problems = []
    for key, nouns in level.debrief.nouns.by_key().items():
        known, expected = (regions, tr("case.a-region")) if key == "places" else (operations, tr("case.an-operation"))
        for word in (word for word in nouns if word not in known):
            mapping = node_at(tree, ("debrief", "nouns", key))
            mark = mapping.key_marks[word] if isinstance(mapping, YamlMapping) else mapping.mark
            advice = suggest_word(word, known) if key == "places" else _suggest_operation(word, kinds, known)
            problem = Problem(f"debrief.nouns.{key}", str(word), expected, advice)
            problems.append(locate_problem(mark, problem, name)[1])
    for index, problem in _unit_problems(level, list(dict.fromkeys(kinds))):
        problems.append(locate_problem(node_at(tree, ("unit", index)).mark, problem, name)[1])
    if problems:
        raise BadInput(*problems)


def _suggest_operation(word: str, kinds: Sequence[str], known: Sequence[str]) -> str:
    """Translate a register's operations, which a level keeps from the template when its workload changes."""
    counterpart = {READ: main_read, WRITE: main_update}.get(word)
    if counterpart is None or len(kinds) > 1:
        return suggest_word(word, known)
    return tr("errors.did-you-mean", names=counterpart(WORKLOADS[kinds[0]]))


def _unit_problems(level: Level, kinds: list[str]) -> Iterator[tuple[int, Problem]]:
    """Yield each problem with the index of its unit. `kinds` are the level's kinds of workload."""
    named = [unit.workload for unit in level.words.units]
    choose = tr("unit.choose-workload", kinds=join_names(kinds, "or"), kind=kinds[0])
    for index, unit in enumerate(level.units):
        has_article = re.match(r"(an?|the) ", unit.one)
        is_plural = not unit.many and looks_plural(unit.one)
        if unit.workload and unit.workload not in kinds:
            yield index, Problem("unit.workload", unit.workload, tr("unit.a-workload"), choose)
        elif not unit.workload and len(kinds) > 1:
            yield index, Problem("unit", unit.one, tr("unit.with-workload"), choose)
        elif named[index] in named[:index]:
            yield index, Problem("unit", unit.one, tr("unit.one-each"), tr("unit.one-each-advice"))
        elif has_article or is_plural:
            yield index, Problem("unit", unit.one, tr("unit.a-singular"), tr("unit.singular-advice"))
