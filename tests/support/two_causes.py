"""A level whose outage has one of two hidden causes, and a seed on which the cause is a cut."""

from pathlib import Path

from capgame.levels.loader import load_text
from capgame.levels.nights import seeds_with_cause

TWO_CAUSES_TEXT = (Path(__file__).parent.parent / "levels" / "two-causes.yaml").read_text(encoding="utf-8")

TWO_CAUSES = load_text(TWO_CAUSES_TEXT)

CUT_SEED = next(seeds_with_cause(TWO_CAUSES, "cut"))
