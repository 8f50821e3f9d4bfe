"""The view of a running shift, limited to what the player may see.

- `view`: `ShiftView` and its parts. `builder` assembles one from a session.
- `observe` derives the `ObservedState` (`state`) through `visibility`, which hides what fog and undiscovered faults
  conceal. `traffic`, `timeline` and `pager` derive parts of it.
- `nodes`, `cluster_map`, `budgets`, `controls`: the node chips, the map, the budgets, and the verbs and knobs.
- `workload_state`, `load`: what nodes hold, and what keeps them busy.
- `replica_status`, `customer`, `budget_usage`: how requests fare at a replica, for one customer and in a budget.
- `headline`: the rules for the one message to read now. `causes` finds its cause, and `hold` keeps it readable.
- `quiet`: when a shift may be fast-forwarded.
- `latency`, `losses`, `resyncs`: explanations for headlines and previews.
- `findings`, `outlook`: what an alert reports when the clock stops, and where the meters are heading.
"""
