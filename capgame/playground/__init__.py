"""The playground's model: a level that the player builds while it runs. Every edit returns a new level text.

`cluster_form`, `fault_list`, `request_list` and `traffic` edit the text, and `cleanup` removes what an edit has made
invalid. `state` is the work in progress, which `drafts` saves automatically. `export` and `calibration` turn it into a
finished level, which `own_levels` lists. `archive` moves all of a player's data to another machine.

`quick_faults` are the edits that one click makes. `comparison` runs the level under other `settings`.
"""
