"""Views and sentences for the pages after a shift.

- `view`: the debrief's view models, built from a result alone.
- `trade_off`, `theorem`: the first page, which relates the run to other offers and to the CAP theorem.
- `ending`, `causes`: how the run ended, and the list of causes with the points that each cost.
- `summary`: the three lines on what happened, what it cost and what to try. `faults` names the faults in them.
- `lesson`, `cap_labels`: the closing text, and whether the run was CP or AP.
- `advice`, `offer_advice`, `next_star`: the sources of the "what to try" line.
- `comparison`, `diff`: two runs side by side, for the screen and for the command line.

Reruns take time, so the advice arrives in three steps, each replacing the last: `advice_from_result` needs no run,
`preliminary_summary` needs one rerun and the best known run (precomputed during the shift), and `summarize_result`
needs all of them.
"""
