"""Everything that a move needs besides its row in `VERBS`. A failure lists all that the move still lacks.

Each function in `REQUIREMENTS` yields what to add, and where. "Add a move" in docs/extending.md has the same steps.
"""

from __future__ import annotations

import json
from collections.abc import Iterator
from dataclasses import replace
from functools import cache
from importlib import import_module
from pathlib import Path
from string import ascii_letters

import pytest
from textual.binding import Binding

from capgame.game.operator.handlers import HANDLERS
from capgame.i18n.catalogues import catalogue, translation
from capgame.sim.moves import VERBS, MoveKind, Verb
from capgame.sim.moves.verbs import MoveTrait
from capgame.strategies import STRATEGIES
from capgame.tui.app.application import CapgameApp
from capgame.tui.app.key_catalogue import SCREEN_MODULES
from capgame.tui.lookback.screen import LookBackScreen
from capgame.tui.playground.request_keys import TAKEN_KEYS
from capgame.tui.shift.screen import ShiftScreen
from capgame.views.preview.dispatch import PREVIEWERS
from capgame.views.preview.risks import RISKS
from tests.support.every_verb import PROTOCOL_MOVES, PROTOCOL_OUTCOMES, level, run_until

SCHEMA = Path(__file__).parents[3] / "levels" / "level.schema.json"


def check_row(verb: Verb) -> Iterator[str]:
    if verb.name not in set(MoveKind):
        yield "a member of MoveKind in capgame/values/move_kind.py"
    if verb.takes_us <= 0:
        yield "a `takes_us` above 0"
    if not verb.arguments or len(verb.questions) < len(verb.arguments):
        yield "at least one argument, and a question for each"
    if verb.undoes and (verb.cost, verb.key) != (0, verb.origin.key):
        yield f"a cost of 0 and the key {verb.origin.key!r}, because it undoes {verb.undoes}"


def check_traits(verb: Verb) -> Iterator[str]:
    if verb.traits is None:
        choices = "".join(f"\n      {trait}: {trait.value}" for trait in MoveTrait)
        yield f"`traits` in its row, with those of these that apply, or () if none does:{choices}"


def check_key(verb: Verb) -> Iterator[str]:
    taken = {row.key: row.name for row in VERBS.values() if row.origin.name != verb.origin.name} | other_bindings()
    if verb.key in taken:
        free = " ".join(letter for letter in ascii_letters if letter not in taken)
        yield f"a key of its own: {verb.key!r} is taken by {taken[verb.key]}; the free letters are {free}"


def check_messages(verb: Verb) -> Iterator[str]:
    texts = (verb.help, *verb.questions, *filter(None, [verb.needs]))
    yield from (f"`tr_lazy` for the text {text!r}" for text in texts if not hasattr(text, "_id"))
    ids = [*(text._id for text in texts if hasattr(text, "_id")), f"display.move-{verb.name}"]
    if verb.undone_by:
        ids.append(f"display.move-{verb.name}-or-undo")
    if verb.undoes or verb.free_reset or verb.recovers:
        ids.append(f"outlook.means-{verb.name}")
    for id_ in [*ids, f"terms.{verb.sets}"] if verb.sets else ids:
        name = id_.partition(".")[0]
        if id_ not in catalogue(name):
            yield f"the message {id_} in capgame/i18n/{name}.po"
        if id_ not in translation("zh_CN", name):
            yield f"the message {id_} in capgame/i18n/zh_CN/{name}.po"


def check_effect(verb: Verb) -> Iterator[str]:
    if verb.name not in HANDLERS:
        yield "a handler in HANDLERS, in capgame/game/operator/handlers.py"
    if verb.sets and not hasattr(run_until(level("raft"), 0).cluster.machines["n1"], verb.sets):
        yield f"the attribute `{verb.sets}` of Machine, in capgame/sim/machine.py"
    if verb.protocol and not verb.needs:
        yield "`needs` in its row, to explain why other strategies refuse it"
    if verb.protocol and not any(verb.name in strategy.verbs for strategy in STRATEGIES.values()):
        yield "a strategy that lists it in `verbs` and implements it in `operate`"


def check_preview(verb: Verb) -> Iterator[str]:
    if verb.name not in PREVIEWERS:
        yield "a preview in PREVIEWERS, in capgame/views/preview/dispatch.py"
    if verb.irreversible and verb.name not in RISKS:
        yield "a warning in RISKS, in capgame/views/preview/risks.py"


def check_schema(verb: Verb) -> Iterator[str]:
    if verb.name not in verbs_in_schema():
        yield "an entry in levels/level.schema.json: rewrite the generated files, as in CONTRIBUTING.md"


def check_examples(verb: Verb) -> Iterator[str]:
    if verb.protocol and verb.name not in PROTOCOL_MOVES:
        yield "an example in PROTOCOL_MOVES, in tests/support/every_verb.py"
    for name, strategy in STRATEGIES.items():
        if verb.name in strategy.verbs and (name, verb.name) not in PROTOCOL_OUTCOMES:
            yield f"its outcome on {name} in PROTOCOL_OUTCOMES, in tests/support/every_verb.py"


REQUIREMENTS = (
    check_row,
    check_traits,
    check_key,
    check_messages,
    check_effect,
    check_preview,
    check_schema,
    check_examples,
)


def missing_parts(verb: Verb) -> list[str]:
    return [part for check in REQUIREMENTS for part in check(verb)]


@cache
def other_bindings() -> dict[str, str]:
    """Return the binding's id for each key that does something else on a screen where moves can be made."""
    for name in SCREEN_MODULES:
        import_module(f"capgame.tui.{name}")
    screens = [ShiftScreen]
    for screen in screens:
        screens += screen.__subclasses__()
    return {
        key: str(binding.id)
        for owner in (CapgameApp, LookBackScreen, *reversed(screens))
        for binding in Binding.make_bindings(owner.BINDINGS)
        for key in binding.key.split(",")
        if not binding.action.startswith("move('")
        if not (key in TAKEN_KEYS and str(binding.id).startswith("build."))  # such a move is in the playground's menu
    }


@cache
def verbs_in_schema() -> list[str]:
    moves = json.loads(SCHEMA.read_text("utf-8"))["$defs"]["MoveRules"]
    return moves["properties"]["allow"]["items"]["enum"]


@pytest.mark.parametrize("name", dict.fromkeys([*MoveKind, *VERBS]), ids=str)
def test_move_has_all_its_parts(name: str) -> None:
    missing = missing_parts(VERBS[name]) if name in VERBS else ["a row in VERBS, in capgame/sim/moves/verbs.py"]
    if missing:
        pytest.fail("\n  - ".join([f"the move {name} needs:", *missing]), pytrace=False)


def test_every_missing_part_of_an_incomplete_move_is_listed() -> None:
    row = replace(VERBS["replace"], name="example", help="untranslated", takes_us=0, sets="marked", protocol=True)
    missing = "\n".join(missing_parts(row))
    expected = (
        "MoveKind takes_us tr_lazy i18n/display.po zh_CN/display.po terms.marked HANDLERS Machine needs operate "
        "PREVIEWERS RISKS level.schema.json PROTOCOL_MOVES"
    )
    assert [word for word in expected.split() if word not in missing] == []


def test_a_row_that_omits_its_traits_has_none_and_is_asked_about_each() -> None:
    clock = VERBS["clock"]
    row = Verb(clock.name, clock.key, clock.arguments, clock.help, clock.questions, cost=1, takes_us=1)
    [missing] = missing_parts(row)
    for trait in MoveTrait:
        assert not row.has_trait(trait)
        assert trait.name in missing


@pytest.mark.parametrize(
    ("key", "owner"),
    [
        ("g", "shift.pager"),
        ("r", "route"),
        ("k", "shift.run_plan"),
        ("V", "build.compare"),
        ("equals_sign", "shift.faster"),
        ("home", "past.end_back"),
        ("ctrl+p", "app.palette"),
    ],
)
def test_a_key_clash_names_the_owner_of_the_key(key: str, owner: str) -> None:
    [clash] = check_key(replace(VERBS["restart"], key=key))
    assert f"is taken by {owner};" in clash
