"""Lists where a release has the promised names: `python -P tests/released/paths.py`, with that release installed.

A promised name that moved or was renamed is promised at its new place too, and in each package that exports it.
"""

import re
from collections import defaultdict
from contextlib import suppress
from importlib import import_module
from pathlib import Path

import capgame

PROMISED_NAMES = Path(__file__).with_name("python-names-1f3bce3e.txt")


def promised_names():
    yield from (("capgame", name) for name in getattr(capgame, "__all__", ()))
    for line in PROMISED_NAMES.read_text("utf-8").splitlines():
        if not line.startswith(" "):
            module = line
        elif not module.startswith("capgame.telling"):  # only reading the fields of its views is promised
            yield from ((module, name) for name in re.sub(r"\(.*?\)|:.*", "", line).split())


def places_of(module, name):
    """Yield the module and name of a promised name's definition, and of its exports."""
    target = getattr(import_module(module), name)
    if name not in vars(import_module(module)):
        with suppress(ImportError, KeyError):
            from capgame.compat.hooks import _old_names

            yield _old_names(module)[name]  # a constant doesn't know its own module
    module, name = target.__module__, target.__name__
    while module.startswith("capgame"):
        if getattr(import_module(module), name, None) is target:
            yield module, name
        module = module.rpartition(".")[0]


if __name__ == "__main__":
    promised, names = set(promised_names()), defaultdict(set)
    for place in promised:
        with suppress(ImportError, AttributeError):
            for module, name in places_of(*place):
                if (module, name) not in promised and "._" not in f"{module}.{name}" and "." not in name:
                    names[module].add(name)
    for module in sorted(names):
        print(module, *sorted(names[module]))
