"""The viewer for Maelstrom-style tests of external node programs, live or recorded.

`screen` handles the keys. `pages` draws the frame and the text pages, `node_map` and `diagrams` draw the graphical
pages, and `state` holds the viewer's position.
"""
