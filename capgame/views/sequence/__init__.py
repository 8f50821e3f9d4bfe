"""Sequence diagrams that show how each debrief cause came about.

- `view`: the diagram's view models.
- `tracing`: records the messages and replica contents for chosen operations during a rerun.
- `story`: chooses an example for each cause and writes a sentence per step.
- `layout`: adds the surrounding faults, takeovers and moves, and builds the lifelines.
"""
