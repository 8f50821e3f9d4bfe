"""A level's forecast with labels, for the choice page, the timeline and the editor."""
