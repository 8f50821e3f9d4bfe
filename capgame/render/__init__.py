"""Draw the game's screens on a canvas of terminal cells.

Rendering is pure: a picture is a function of a frozen view (what the run is), a `RenderState` (theme, focus, input and
animation) and a size. This package imports no terminal library and reads no clock, so reports and tests share it.

Start with `canvas.py`, then `shift/screen.py`.

- `canvas`, `text`, `glyphs`, `narrow_glyphs`: the cell grid, text measurement and wrapping, and substitute glyphs.
- `flow`: wrapping of styled text, for those widgets.
- `palette`, `palette_256`: colours.
- `state`, `animation`: the player's view state and its changes between frames.
- `screen`, `footer`, `indicators`: the page frame, key hints, budget bars and stars that all screens share.
- `map`, `charts`: the cluster map and the diagrams that screens embed.
- `shift`, `pages`: the screens that are one drawing.
- `briefing`, `debrief`, `week`: the drawings on pages that are made of widgets.
- `report`: exports for readers without the game. It alone may play a run, and the drawings don't use it.

Conventions:
1. A part of a screen is drawn by `draw_part(canvas, view, state)`, which fills the canvas that it is given. A widget
   can draw one part at its own size, and `draw_shift` pastes the same parts together.
2. Read colours from `canvas.palette`, not from the state: in line and ASCII mode the canvas has only two tones.
3. Measure text with `text.py`, never with `len`: a Chinese character fills two cells and a combining accent none.
4. Cells carry click targets, such as `("node", "n1")`, `("verb", "route")` or `("key", "space")`. The TUI reads them
   with `Canvas.click_target_at`.
5. Widths, heights and coordinates are in cells, and times in virtual microseconds, unless a name says otherwise.

The golden file of each screen is in `tests/golden/draw/`.
"""
