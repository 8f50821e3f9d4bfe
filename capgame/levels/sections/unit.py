"""The `unit` key: what a level's workload counts, such as rooms or tokens. It changes no run."""

from __future__ import annotations

from dataclasses import dataclass
from functools import partial
from typing import Annotated

from capgame.i18n import Unit, tr_lazy
from capgame.levels.inflection import article_of, plural_of
from capgame.levels.schema.json_schema import any_of_schema, enum_schema, object_schema
from capgame.levels.schema.keys import FileKey
from capgame.levels.schema.value_types import choice_type, scalar_type
from capgame.levels.sections.nouns import NOUN_SCHEMA, read_noun
from capgame.levels.yaml.tree import YamlMapping, YamlNode, YamlSequence
from capgame.sim.workloads import WORKLOADS
from capgame.values.wire import wire

ARTICLES = ("a", "an")
GENERAL_MEASURE = "个"

_KEY_SCHEMAS = {
    "one": NOUN_SCHEMA,
    "many": NOUN_SCHEMA,
    "article": enum_schema(ARTICLES),
    "measure": NOUN_SCHEMA,
    "workload": enum_schema(WORKLOADS),
}
_ENTRY_SCHEMA = any_of_schema(NOUN_SCHEMA, object_schema(_KEY_SCHEMAS, ("one",)))
UNIT_SCHEMA = any_of_schema(_ENTRY_SCHEMA, {"type": "array", "items": _ENTRY_SCHEMA})

_Word = Annotated[str, scalar_type(partial(read_noun, example="room"), NOUN_SCHEMA)]


@wire("UnitSpec", "one many article measure workload")
@dataclass(frozen=True, slots=True)
class UnitSpec:
    """A unit as it is written. `validation/nouns.py` checks it against the level."""

    one: Annotated[_Word, FileKey("one", tr_lazy("unit.one-key"), takes="`room`", example="room")]
    many: Annotated[
        _Word, FileKey("many", tr_lazy("unit.many-key"), takes="`rooms`", unset=tr_lazy("unit.by-spelling"))
    ] = ""
    article: Annotated[
        str,
        choice_type(ARTICLES, tr_lazy("unit.an-article")),
        FileKey("article", tr_lazy("unit.article-key"), unset=tr_lazy("unit.by-spelling")),
    ] = ""
    measure: Annotated[_Word, FileKey("measure", tr_lazy("unit.measure-key"), takes="`间`")] = GENERAL_MEASURE
    workload: Annotated[
        str,
        choice_type(WORKLOADS, tr_lazy("unit.a-workload")),
        FileKey("workload", tr_lazy("unit.workload-key"), unset=tr_lazy("unit.only-workload")),
    ] = ""

    def applies_to(self, workload: str) -> bool:
        """Return whether messages about this kind of workload, which must be one of the level's, use the unit."""
        return not self.workload or _worded_as(self.workload) == _worded_as(workload)

    def resolve(self, level_workload: str) -> Unit:
        """Fill in what the author left out."""
        return Unit(
            workload=_worded_as(self.workload or level_workload),
            one=self.one,
            many=self.many or plural_of(self.one),
            article=self.article or article_of(self.one),
            measure=self.measure,
        )


def expand_units(node: YamlNode) -> YamlNode:
    """Expand a word or a single mapping to a list of mappings."""
    entries = node if isinstance(node, YamlSequence) else [node]
    expanded = YamlSequence(map(_expand_word, entries))
    expanded.mark = node.mark
    return expanded


def _worded_as(workload: str) -> str:
    return "register" if workload == "config" else workload  # the two have the same messages


def _expand_word(node: YamlNode) -> YamlNode:
    if isinstance(node, YamlMapping | YamlSequence):
        return node
    expanded = YamlMapping(one=node)
    expanded.mark = node.mark
    expanded.key_marks = {"one": node.mark}
    return expanded
