"""Previews of what a move would do, shown while the player picks it and before any attention is spent.

- `dispatch`: builds a preview (`view`) from what the player knows (`known`) and the parts below.
- `leadership`, `routing`, `maintenance`: what each verb does by definition, with labels in `common`.
- `trial`: tries a move on a copy of the run, as far as `horizon` allows. `consequences` and `differences` describe the
  result, and `claims` is its content as data.
- `evidence`: what was last heard of a target, where something is hidden.
- `risks`: the warnings about moves that can discard acknowledged updates.
- `help`: what the level's verbs and knobs do in general.
"""
