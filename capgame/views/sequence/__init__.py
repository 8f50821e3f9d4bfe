"""Sequence diagrams that show how a harm came about. `views/playback/cases/diagram.py` makes those of a debrief.

- `view`: the diagram's view models.
- `tracing`: follows which replicas hold an operation's update.
- `layout`: adds the surrounding faults, takeovers and moves, and builds the lifelines.
- `messages`: finds every message behind a wrong answer, through the clients' `attempts`. `rows` and `fields` make a log
  of them, and `listing` prints it.
"""
