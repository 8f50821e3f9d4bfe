"""No code compares, splits or searches a translated message, which would break in another wording or language."""

from __future__ import annotations

import ast
import re
from collections.abc import Iterator
from pathlib import Path

import pytest

import capgame

TOP = Path(capgame.__file__).parent
SAYING = {
    "tr", "tr_lazy", "tr_reason", "tr_capitalized", "punctuate", "capitalize", "join_sentences", "join_names",
    "join_clauses", "describe_fault", "describe_past_fault", "format_unambiguous",
}  # fmt: skip
SENTENCE = re.compile(r"sentence|says|because|complaint|advice|headline|tag|lead")  # what holds one is called so
SEARCHING = re.compile(r"(starts|ends)with|remove(pre|suf)fix|r?(partition|split|find|index)|[lr]?strip|replace|count")
MATCHING = {"sub", "search", "match", "fullmatch", "findall", "finditer"}
LAYOUT = ("\n", " ")  # where lines and words end is no wording
ALLOWED = {
    "render/text.py": "it lays out any text: a line ends at a space, an excerpt at a full stop",
    "i18n/messages.py": "it builds the sentences",
}


def is_sentence(node: ast.AST, held: set[str]) -> bool:
    match node:
        case ast.Call(func=ast.Name("str"), args=[ast.Name("error" | "bad")]):
            return True
        case ast.Call(func=ast.Name("str" | "sanitize"), args=[inner]):
            return is_sentence(inner, held)
        case ast.Call(func=ast.Name(name) | ast.Attribute(attr=name)):
            return name in SAYING
        case ast.Name(name):
            return name in held or name == "sentence"
        case ast.Attribute(attr=name):
            return bool(SENTENCE.fullmatch(name))
        case ast.BinOp(left=one, right=other) | ast.IfExp(body=one, orelse=other):
            return is_sentence(one, held) or is_sentence(other, held)
    return False


def looked_into(node: ast.AST) -> list[ast.expr]:
    """Return the expressions that this node compares, splits or searches."""
    match node:
        case ast.Call(func=ast.Attribute(), args=[ast.Constant(mark), *_]) if mark in LAYOUT:
            return []
        case ast.Call(func=ast.Attribute(value=text, attr="split"), args=[]):
            return [] if isinstance(text, ast.Name | ast.Attribute) else [text]
        case ast.Call(func=ast.Attribute(value=text, attr=how), args=[what, *_]) if SEARCHING.fullmatch(how):
            return [text, what]
        case ast.Call(func=ast.Attribute(attr=how), args=[*_, text]) if how in MATCHING:
            return [text]
        case ast.Compare(left=left, ops=[ast.Eq() | ast.NotEq() | ast.In() | ast.NotIn()], comparators=[right]):
            return [] if getattr(left, "value", None) in LAYOUT else [left, right]
    return []


def offences(source: str) -> Iterator[str]:
    """Yield the lines that parse a message. Variables are tracked per function; `tr_lazy` constants are exempt."""
    tree = ast.parse(source)
    for part in (each for node in tree.body for each in (node.body if isinstance(node, ast.ClassDef) else [node])):
        nodes = list(ast.walk(part))
        held = held_in(nodes)
        for node in nodes:
            if any(is_sentence(one, held) for one in looked_into(node)):
                yield f"{node.lineno}: {ast.unparse(node)}"


def held_in(nodes: list[ast.AST]) -> set[str]:
    held: set[str] = set()
    for node in (node for node in nodes if isinstance(node, ast.Assign)):
        sides = node.targets[0], node.value
        pairs = zip(*(side.elts for side in sides), strict=False) if {*map(type, sides)} == {ast.Tuple} else [sides]
        held |= {name.id for name, value in pairs if isinstance(name, ast.Name) and is_sentence(value, held)}
    return held


@pytest.mark.slow
def test_no_code_parses_a_translated_message() -> None:
    sources = {path.relative_to(TOP).as_posix(): path.read_text(encoding="utf-8") for path in TOP.rglob("*.py")}
    found = [f"{name}:{one}" for name, text in sources.items() if name not in ALLOWED for one in offences(text)]
    assert not found, "hand on the value that it was made of, or give the part an entry:\n" + "\n".join(found)


@pytest.mark.parametrize(
    "code",
    [
        'wrong.sentence.rstrip(".")',
        'str(error).removeprefix("code: ")',
        'span.text.removeprefix(tr("words.pause"))',
        'told, rest = tr("a.b"), 1; told.partition(name)',
        'tr("week.days").split()',
        'line.text == tr("a.less")',
        '"lost" in sanitize(tr("a.b"))',
        're.sub("[.]$", "", sentence)',
    ],
)
def test_each_kind_of_message_parsing_is_detected(code: str) -> None:
    assert len(list(offences(f"def paint(): {code}"))) == 1
