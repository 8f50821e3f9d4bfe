"""Draws a seeded sample of cosmic-ray's mutants."""

from __future__ import annotations

import ast
import re
import sys
from collections import Counter, defaultdict
from collections.abc import Container, Iterator, Mapping
from dataclasses import dataclass
from difflib import ndiff
from itertools import islice
from pathlib import Path
from random import Random

from cosmic_ray.ast import ast_nodes, get_ast
from cosmic_ray.mutating import mutate_code
from cosmic_ray.plugins import get_operator, operator_names
from parso.tree import NodeOrLeaf

# Slips that nobody makes, such as `<<` for `+` or `<` for `is`. Nearly any test kills them, which flatters the result.
IMPLAUSIBLE = re.compile(
    r"Binary.*_(Pow|.Shift|BitXor)$|Binary\w+_(Add|Sub|Mul|Div|FloorDiv|Mod|Pow)_Bit\w+$|Unary.*_Invert$"
    r"|Comparison\w+_(Eq|NotEq|[LG]tE?)_Is(Not)?$|Comparison\w+_Is(Not)?_(Eq|NotEq|[LG]tE?)$|Variable"
)

Position = tuple[int, int]  # line and column


@dataclass(frozen=True, slots=True)
class Mutant:
    path: str
    position: Position
    operator: str
    occurrence: int

    def apply(self, source: str) -> str:
        return mutate_code(source, get_operator(self.operator)(), self.occurrence)

    def diff(self, source: str) -> list[str]:
        lines = ndiff(source.splitlines(), self.apply(source).splitlines())
        return [f"{line[0]} {line[1:].strip()}" for line in lines if line[0] in "+-"]


def all_lines(root: Path, patterns: list[str]) -> dict[str, range]:
    paths = (path for pattern in patterns for path in _match(root / "capgame", pattern))
    return {path.relative_to(root).as_posix(): range(sys.maxsize) for path in paths}


def draw(root: Path, lines: Mapping[str, Container[int]], seed: int, size: int) -> list[Mutant]:
    """Draw places in these lines of each file with equal probability, and one mutant at each."""
    places = defaultdict(list)
    for path in sorted(lines):
        for mutant in (mutant for mutant in _mutants(root, root / path) if mutant.position[0] in lines[path]):
            places[mutant.path, mutant.position].append(mutant)
    rng = Random(seed)
    drawn = (rng.choice(places[place]) for place in rng.sample(sorted(places), len(places)))
    return list(islice((mutant for mutant in drawn if _compiles(root, mutant)), size))


def _compiles(root: Path, mutant: Mutant) -> bool:
    """Return False for a mutant such as `{/a}` for `{**a}`, where cosmic-ray takes unpacking for an operator."""
    try:
        ast.parse(mutant.apply((root / mutant.path).read_text(encoding="utf-8")))
    except SyntaxError:
        return False
    return True


def _match(folder: Path, pattern: str) -> list[Path]:
    if paths := list(folder.glob(pattern)):
        return paths
    raise FileNotFoundError(f"no {pattern} in {folder}: update tests/mutation/scopes.py")


def _mutants(root: Path, path: Path) -> Iterator[Mutant]:
    source = path.read_text(encoding="utf-8")
    skipped = [
        ((node.lineno, node.col_offset), (node.end_lineno, node.end_col_offset))
        for node in _declarations(ast.parse(source))
    ]
    nodes = [node for node in ast_nodes(get_ast(source)) if _can_mutate(node)]
    occurrences = Counter()
    for name in sorted(operator_names()):
        if IMPLAUSIBLE.search(name):
            continue
        operator = get_operator(name)()
        for node in nodes:
            for start, _ in operator.mutation_positions(node):
                if not any(first <= start < last for first, last in skipped):
                    yield Mutant(path.relative_to(root).as_posix(), start, name, occurrences[name])
                occurrences[name] += 1


def _can_mutate(node: NodeOrLeaf) -> bool:
    """Rule out the commonest nodes at once, instead of asking every operator about each."""
    if node.type == "operator":
        return node.value not in "()[]{},.:="
    return node.type not in ("name", "string", "newline", "trailer", "simple_stmt", "arglist", "param")


def _declarations(tree: ast.AST) -> Iterator[ast.AST]:
    """Yield what mypy checks and no run depends on: annotations, `TYPE_CHECKING` and the options of `@dataclass`."""
    for node in ast.walk(tree):
        match node:
            case ast.arg(annotation=ast.expr() as annotation) | ast.AnnAssign(annotation=annotation):
                yield annotation
            case ast.FunctionDef(returns=ast.expr() as returns) | ast.AsyncFunctionDef(returns=ast.expr() as returns):
                yield returns
            case ast.If(test=ast.Name(id="TYPE_CHECKING")):
                yield node
            case ast.Call(func=ast.Name(id="dataclass")):
                yield from node.keywords
