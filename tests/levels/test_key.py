"""One field is a key: read, refused in words, and told to authors and editors."""

from dataclasses import dataclass
from typing import Annotated

import pytest
from quotes import is_not, quote

from capgame.errors import BadInput
from capgame.levels.file_model import model_of
from capgame.levels.key import Key, Row, keys_of
from capgame.levels.names import names_of
from capgame.levels.products import read_checked
from capgame.levels.value_types import Length, count
from capgame.levels.yaml_reader import read_yaml
from capgame.words import say


@dataclass(frozen=True)
class Kettle:
    litres: Annotated[int, count(1, 5), Key("litres", "how much it holds", example="2")]
    boils_us: Annotated[Length, Key("boils-in", "how long one waits")] = 90_000_000
    owner: str = "nobody"


def read(text: str) -> Kettle:
    tree = read_yaml(text.encode(), "k.yaml")
    return read_checked(Kettle, tree, names_of(tree), "k.yaml", [])


def test_a_file_spells_the_fields_that_are_keys() -> None:
    assert read("litres: 3\nboils-in: 2m") == Kettle(3, 120_000_000)
    assert read("litres: 3") == Kettle(3)


@pytest.mark.parametrize(
    ("text", "complaint"),
    [
        (
            "litres: 9",
            "k.yaml:1:9: litres: "
            + is_not("9", "errors.a-number-between", least=1, most=5)
            + " — "
            + quote("cli.in-digits"),
        ),
        (
            "boils-in: 1s",
            "k.yaml:1:1: kettle: "
            + quote("errors.is-not-at-all", expected=quote("loader.missing", key="litres"))
            + " — "
            + quote("loader.add", example="litres: 2"),
        ),
        (
            "litres: 1\nowner: me",
            "k.yaml:2:1: key: "
            + is_not("owner", "loader.a-key-of-a", what="kettle")
            + " — "
            + quote("errors.choices", names="litres, boils-in", count=2),
        ),
    ],
)
def test_what_is_wrong_is_said_with_its_place(text: str, complaint: str) -> None:
    with pytest.raises(BadInput) as refused:
        read(text)
    assert str(refused.value) == complaint


def test_authors_and_editors_are_told_of_it() -> None:
    assert [declared.row() for declared in keys_of(Kettle).values()] == [
        Row("", say("reference.between", low=1, high=5), "", "how much it holds"),
        Row("", say("reference.a-time"), "1m30s", "how long one waits"),
    ]
    schema = model_of(Kettle).model_json_schema()
    assert schema["required"] == ["litres"]
    assert schema["properties"]["boils-in"]["description"] == say(
        "reference.says-default", help="how long one waits", takes=say("reference.a-time"), default="1m30s"
    )
