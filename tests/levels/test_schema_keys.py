"""One annotated field declares a key: its parsing, its errors, its reference row and its schema."""

from dataclasses import dataclass
from typing import Annotated

import pytest

from capgame.errors import BadInput, list_choices
from capgame.i18n import tr
from capgame.levels.schema.declared_names import collect_names
from capgame.levels.schema.keys import FileKey, ReferenceRow, declared_keys
from capgame.levels.schema.models import pydantic_model_for
from capgame.levels.schema.value_types import DurationField, integer_type
from capgame.levels.validation.validator import validate_tree
from capgame.levels.yaml.reader import read_yaml
from tests.support.quotes import is_not, quote


@dataclass(frozen=True)
class Kettle:
    litres: Annotated[int, integer_type(1, 5), FileKey("litres", "how much it holds", example="2")]
    boils_us: Annotated[DurationField, FileKey("boils-in", "how long one waits")] = 90_000_000
    owner: str = "nobody"


def read(text: str) -> Kettle:
    tree = read_yaml(text.encode(), "k.yaml")
    return validate_tree(Kettle, tree, collect_names(tree), "k.yaml", [])


def test_annotated_fields_are_read_from_their_file_keys() -> None:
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
            + quote("loader.at-most", most=5),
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
            + quote("spelling.remove-or", choices=list_choices(["boils-in"])),
        ),
    ],
)
def test_key_error_is_reported_with_its_position(text: str, complaint: str) -> None:
    with pytest.raises(BadInput) as refused:
        read(text)
    assert str(refused.value) == complaint


def test_declared_key_appears_in_the_reference_and_the_schema() -> None:
    assert [declared.row() for declared in declared_keys(Kettle).values()] == [
        ReferenceRow("", tr("reference.between", low=1, high=5), "", "how much it holds"),
        ReferenceRow("", tr("reference.a-time"), "1m30s", "how long one waits"),
    ]
    schema = pydantic_model_for(Kettle).model_json_schema()
    assert schema["required"] == ["litres"]
    assert schema["properties"]["boils-in"]["description"] == tr(
        "reference.says-default", help="how long one waits", takes=tr("reference.a-time"), default="1m30s"
    )
