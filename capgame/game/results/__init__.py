"""The result of a run.

- `schema` and `serialization`: the result's types and their JSON form.
- `builder`: builds the result from a settled session.
- `faults`: the faults as they happened.
- `latency`: the answer times in a result.
- `projection`: the result that a run in progress would get if it were settled now.
- `final_loss`: whether any move could still undo such a result.
- `comparison`: where two runs diverge, and which did better.
"""
