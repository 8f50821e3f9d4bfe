"""Views and sentences for the pages after a shift.

- `view`: the debrief's view models, built from a result alone.
- `diagnosis`: its first line, the largest avoidable harm.
- `plays`, `lanes`: any play of the night as a measured point, and as marks on a timeline.
- `rows`, `verdict`, `outcome`, `theorem`: the result's meters, their meaning, its picture and its cause.
- `trade_off`: the run beside the night's other plays.
- `what_if`: the run's decisions, and the plays that differ in one of them. `mistake` finds the costliest.
- `ending`, `causes`: how the run ended, and the list of causes with the points that each cost.
- `summary`: the three lines on what happened, what it cost and what to try. `faults` names the faults in them.
- `lesson`, `cap_labels`: the closing text, and whether the run was CP or AP.
- `other_causes`: the same moves under each hidden cause.
- `diff`: two runs side by side, for the command line.
"""
