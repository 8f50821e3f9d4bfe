"""Lists the signatures that a release promises: `python -P tests/released/signatures.py`, with that release installed.

`name=` has a default.
"""

import inspect
import pkgutil
from annotationlib import Format
from enum import Enum
from pathlib import Path

import capgame

PROMISED_NAMES = Path(__file__).with_name("python-names-1f3bce3e.txt")
PREFIXES = {inspect.Parameter.VAR_POSITIONAL: "*", inspect.Parameter.VAR_KEYWORD: "**"}


def promised_objects():
    """Yield (module, qualified name) for the API, and for each name of the snapshot that this release has."""
    for name in getattr(capgame, "__all__", ()):
        yield "capgame", name
        if isinstance(exported := getattr(capgame, name), type):
            yield from (("capgame", f"{name}.{member}") for member in vars(exported) if not member.startswith("_"))
    for line in PROMISED_NAMES.read_text("utf-8").splitlines():
        if not line.startswith(" "):
            module = line
            continue
        if module.startswith("capgame.telling"):  # only reading the fields of its views is promised
            continue
        cls, _, entries = line.strip().rpartition(":")
        if cls:
            yield module, cls
        for name in (entry.partition("(")[0] for entry in entries.split() if not entry.startswith("_")):
            yield module, f"{cls}.{name}" if cls else name


def parameters_of(module, name):
    """Return the parameters as text, or None if this is neither a function nor a class of capgame's."""
    try:
        target = pkgutil.resolve_name(f"{module}:{name}")
        parameters = inspect.signature(target, annotation_format=Format.STRING).parameters.values()
    except ImportError, AttributeError, TypeError, ValueError:
        return None
    if not str(getattr(target, "__module__", "")).startswith("capgame") or isinstance(target, type(Enum)):
        return None
    words = []
    for parameter in parameters:
        if parameter.kind is parameter.KEYWORD_ONLY and not any(word.startswith("*") for word in words):
            words.append("*")
        words.append(
            PREFIXES.get(parameter.kind, "") + parameter.name + "=" * (parameter.default is not parameter.empty)
        )
    return ",".join(words)


if __name__ == "__main__":
    for module, name in promised_objects():
        if (parameters := parameters_of(module, name)) is not None:
            print(f"{module}:{name}({parameters})")
