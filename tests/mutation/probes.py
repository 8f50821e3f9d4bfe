"""Marks the statements of a sample, so that one run of the unmutated code shows which tests reach each mutant.

Line coverage would show the same, and take more than twice as long.
"""

from __future__ import annotations

import ast
from collections.abc import Iterator, Mapping

FUNCTIONS = (ast.FunctionDef, ast.AsyncFunctionDef)


def add_probes(source: str, lines: Mapping[int, int]) -> str:
    """Make the source set a mutant's flag in `reached.py` before it runs the mutant's line.

    `lines` maps numbers to lines. A line that runs on import, such as a constant, counts as reached by any function of
    its module.
    """
    tree = ast.parse(source)
    functions = [node for node in ast.walk(tree) if isinstance(node, FUNCTIONS)]
    statements = [pair for function in functions for pair in _statements(function)]
    for number, line in lines.items():
        around = [(block, node) for block, node in statements if node.lineno <= line <= node.end_lineno]
        innermost = sorted(around, key=lambda pair: pair[1].end_lineno - pair[1].lineno)[:1]
        for block, node in innermost or [_first_statement(function) for function in functions]:
            block.insert(block.index(node), ast.parse(f"__import__('reached').FLAGS[{number}] = 1").body[0])
    return ast.unparse(tree)


def runs_on_import(source: str, line: int) -> bool:
    """Return whether the line is outside every function's body."""
    functions = (node for node in ast.walk(ast.parse(source)) if isinstance(node, FUNCTIONS))
    return not any(function.body[0].lineno <= line <= function.end_lineno for function in functions)


def _statements(function: ast.AST) -> Iterator[tuple[list[ast.stmt], ast.stmt]]:
    for node in ast.walk(function):
        for _, block in ast.iter_fields(node):
            if isinstance(block, list):
                yield from ((block, child) for child in block if isinstance(child, ast.stmt))


def _first_statement(function: ast.FunctionDef | ast.AsyncFunctionDef) -> tuple[list[ast.stmt], ast.stmt]:
    has_docstring = ast.get_docstring(function) is not None and len(function.body) > 1
    return function.body, function.body[has_docstring]
