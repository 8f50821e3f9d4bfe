"""Sweeps: one run for each combination of offer, knob values, scenario and seed.

`plan` lists the runs, with the values that `knob_values` reads. `running` plays them, and `ranking` orders the designs.
"""

from capgame.game.sweep.plan import sweep_seeds

__all__ = ["sweep_seeds"]
