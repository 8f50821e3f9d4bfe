"""The shift screen.

`screen` lays out its parts: `top_bar`, `headline`, the map, `side_panel` (with `inspector`), the
timeline, `move_bar` and `command_line`. `request_panel` is the playground's overlay for manual requests.
"""
