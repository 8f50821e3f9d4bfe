"""Builds what a result shows of one example: the steps of a case, and a sequence diagram. Both repeat the run.

- `story`: the jobs.
- `example`: chooses the run and the requests for an item of the account, a rival or an anomaly.
- `recording`: repeats a run for some requests' messages and the replicas' contents.
- `narration` makes the steps of a case from those, and `diagram` a sequence diagram.

`views/case` and `views/sequence` have the views and their words.
"""
