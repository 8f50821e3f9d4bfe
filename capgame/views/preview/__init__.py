"""Previews of what a move would do, shown while the player picks it and before any attention is spent.

- `dispatch`: builds a preview (`view`) from what the player knows (`known`) and the parts below.
- `leadership`, `routing`, `maintenance`: what each verb does by definition, with labels in `common`.
- `claims`: what only a preview asserts.
- `evidence`: what was last heard of a target, where something is hidden.
- `risks`: the warnings about moves that can discard acknowledged updates.
- `help`: what the level's verbs and knobs do in general.
"""
