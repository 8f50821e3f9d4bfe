"""An error of `Game.send` speaks of its arguments, and its example is accepted."""

import ast
import re

import pytest

import capgame


@pytest.mark.parametrize("operation", ["write", "cas"])
def test_the_example_for_a_missing_value_is_a_python_argument_that_works(operation):
    with capgame.start("first-cut") as game:
        with pytest.raises(capgame.BadInput) as error:
            game.send("n1", operation, "x")
        example = ast.literal_eval(re.search(r"value=(.+)$", str(error.value))[1])
        assert game.send("n1", operation, "x", example).completion in ("ok", "fail")


@pytest.mark.parametrize("arguments", [("read", "x", 3), ("read", "")])
def test_no_advice_quotes_yaml(arguments):
    with capgame.start("first-cut") as game, pytest.raises(capgame.BadInput) as error:
        game.send("n1", *arguments)
    assert "`" not in str(error.value)
