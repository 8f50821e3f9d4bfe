"""Loads the small levels in tests/support/cases and tests/oracle/levels by name."""

from pathlib import Path

from capgame.levels.loader import load_text
from capgame.levels.parser import parse_level

CASES = Path(__file__).parent / "cases"
ORACLE_LEVELS = Path(__file__).parents[1] / "oracle" / "levels"


def case(name, old="", new=""):
    return parse_level((CASES / f"{name}.yaml").read_text(encoding="utf-8").replace(old, new).encode(), name)


def oracle_level(name):
    return load_text((ORACLE_LEVELS / f"{name}.yaml").read_text(encoding="utf-8"))
