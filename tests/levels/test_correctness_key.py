"""`correctness` and its former name, `truth`, mean the same in level files and in claims."""

import json
from pathlib import Path

import jsonschema
import pytest

from capgame.errors import BadInput
from capgame.levels.expectations import ClaimFailed, ClaimHeld, Expectation
from capgame.levels.loader import load_text

LEVELS = Path(__file__).parents[2] / "levels"
ONE_PRODUCT = (LEVELS / "1-copies/two-rooms.yaml").read_text(encoding="utf-8")
TWO_PRODUCTS = (LEVELS / "5-gray/the-long-night.yaml").read_text(encoding="utf-8")


@pytest.mark.parametrize("text", [ONE_PRODUCT, TWO_PRODUCTS], ids=["one product", "two products"])
def test_truth_and_correctness_keys_give_the_same_level(text):
    renamed = text.replace("truth", "correctness")
    assert renamed != text
    old, new = load_text(text, "old.yaml"), load_text(renamed, "new.yaml")
    assert (new.hash, new.score) == (old.hash, old.score)
    assert new.score.truth_ppm in (970_000, 980_000)


@pytest.mark.parametrize(
    "text",
    [
        ONE_PRODUCT.replace("  truth: 97%", "  correctness: 97%\n  truth: 97%"),
        TWO_PRODUCTS.replace("truth: 98%", "truth: 98%, correctness: 98%", 1),
    ],
    ids=["one product", "two products"],
)
def test_truth_and_correctness_together_are_rejected(text):
    with pytest.raises(BadInput, match=r"not allowed beside `correctness`.*delete `truth`"):
        load_text(text, "both.yaml")


@pytest.mark.parametrize("name", ["truth", "correctness"])
def test_an_error_names_the_key_as_it_was_written(name):
    line = ONE_PRODUCT.splitlines().index("  truth: 97%") + 1
    with pytest.raises(BadInput, match=f"bad.yaml:{line}:.*score.{name}"):
        load_text(ONE_PRODUCT.replace("truth: 97%", f"{name}: lots"), "bad.yaml")


@pytest.mark.parametrize(
    ("names", "valid"), [(["truth"], True), (["correctness"], True), (["truth", "correctness"], False)]
)
def test_the_editor_schema_agrees_with_the_loader(names, valid):
    schema = json.loads((LEVELS / "level.schema.json").read_text(encoding="utf-8"))["$defs"]["ScoreRules"]
    assert jsonschema.Draft7Validator(schema).is_valid({"uptime": "90%", **dict.fromkeys(names, "99%")}) is valid


@pytest.mark.parametrize("name", ["truth", "correctness"])
def test_claims_accept_truth_and_correctness(name):
    result = {"truth": {"value": 0.98, "charged": 4}}
    assert isinstance(Expectation.parse(f"{name} >= 99%").judge(result), ClaimFailed)
    assert Expectation.parse(f"{name}.charged is 4").judge(result) == ClaimHeld()


def test_a_misspelt_claim_is_corrected_to_the_new_name():
    with pytest.raises(BadInput, match=r"correctness\.charged"):
        Expectation.parse("correctness.charge is 4")


def test_availability_beside_uptime_is_called_the_same_key_and_not_an_invalid_one():
    with pytest.raises(BadInput, match=r"not allowed beside `uptime`.*delete `availability`"):
        load_text(ONE_PRODUCT.replace("  truth: 97%", "  availability: 97%"), "both.yaml")
