"""Draws a `CopyPicture`: `cells` fits it into a grid, `drawing` paints that, and `merge` animates a change."""
