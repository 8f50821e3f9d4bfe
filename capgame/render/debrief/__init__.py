"""The text and the drawings of the debrief's pages. `capgame.tui.debrief` places them."""
