"""Varies a play and runs it again, for the lint, the search, the what-if and the debrief's advice.

A trial is a `RunChoices` with every default filled in, so that identical runs compare equal. `plays` makes trials of a
level's plays. `space` lists what a player can vary, and `anchors` the events to which moves respond. `runner` runs each
trial once, `branching` simulates what several have in common only once, and `outcome` is what comes back.
`snapshots` keeps a moment of a run, for those that don't know in advance what they will try from it.
"""
