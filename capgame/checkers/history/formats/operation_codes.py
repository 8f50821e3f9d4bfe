"""A guess at what numeric operation codes mean. It is only ever advice: the user confirms it with `--operation`."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence

from capgame.values.sequential import CAS, READ, READ_OPERATIONS, WRITE

REGISTER_OPERATIONS = (READ, WRITE, CAS)
KEY_VALUE_OPERATIONS = ("get", "put", "append")  # in the order of their codes in Porcupine's tests and MIT 6.5840
WITHOUT_ARGUMENT = frozenset({*READ_OPERATIONS, "dequeue", "drain", "generate", "acquire", "release"})
PLACEHOLDER = "NAME"
MAX_CODES = 12


def guess_names(arguments: Mapping[str, int], expected: Sequence[str], taken: Collection[str]) -> dict[str, str]:
    """Return a name for each code, by the number of `arguments` that it takes.

    `expected` are the model's operations, or empty without a model; `taken` are those that already have a code.
    """
    if not expected:
        appends = list(arguments.values()).count(1) > 1 or any(name in KEY_VALUE_OPERATIONS for name in taken)
        expected = KEY_VALUE_OPERATIONS if appends else REGISTER_OPERATIONS
    if set(expected) == set(KEY_VALUE_OPERATIONS):
        expected = KEY_VALUE_OPERATIONS
    free = [name for name in expected if name not in taken]
    names = {}
    for code in sorted(arguments, key=lambda code: (len(code), code))[:MAX_CODES]:
        names[code] = next((name for name in free if _argument_count(name) == arguments[code]), PLACEHOLDER)
        free = [name for name in free if name != names[code]]
    return names


def _argument_count(name: str) -> int:
    if name == CAS:
        return 2
    return int(name not in WITHOUT_ARGUMENT)
