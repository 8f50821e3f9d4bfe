"""Sequence diagrams that show how a debrief cause or a wrong answer came about.

- `view`: the diagram's view models.
- `recording`: repeats a run for some requests' messages and the replicas' contents. Cases use it too.
- `tracing`: follows which replicas hold an operation's update.
- `story`: chooses an example for each cause and writes a sentence per step.
- `layout`: adds the surrounding faults, takeovers and moves, and builds the lifelines.
- `messages`: finds every message behind a wrong answer, through the clients' `attempts`. `rows` and `fields` make a log
  of them, and `listing` prints it.
"""
