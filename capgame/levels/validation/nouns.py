"""Checks the keys of `debrief.nouns` against the level, because a misspelled one would never be shown."""

from __future__ import annotations

from capgame.errors import BadInput, Problem
from capgame.i18n import tr
from capgame.levels.level import Level
from capgame.levels.schema.diagnostics import locate_problem, node_at
from capgame.levels.schema.suggestions import suggest_word
from capgame.levels.yaml.tree import YamlMapping
from capgame.workloads import WORKLOADS


def check_nouns(level: Level, tree: YamlMapping, name: str) -> None:
    """Raise BadInput with every unknown region and operation. `tree` and `name` belong to the level's file."""
    kinds = [product.workload.kind for product in level.products] or [level.workload.kind]
    operations = tuple(dict.fromkeys(operation for kind in kinds for operation in WORKLOADS[kind].operations))
    regions = tuple(region.name for region in level.cluster.regions)
    problems = []
    for key, nouns in level.debrief.nouns.by_key().items():
        known, expected = (regions, tr("case.a-region")) if key == "places" else (operations, tr("case.an-operation"))
        for word in (word for word in nouns if word not in known):
            mapping = node_at(tree, ("debrief", "nouns", key))
            mark = mapping.key_marks[word] if isinstance(mapping, YamlMapping) else mapping.mark
            problem = Problem(f"debrief.nouns.{key}", str(word), expected, suggest_word(word, known))
            problems.append(locate_problem(mark, problem, name)[1])
    if problems:
        raise BadInput(*problems)
