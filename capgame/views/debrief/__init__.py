"""Views and sentences for the pages after a shift.

- `view`: the debrief's view models, built from a result and its account.
- `account_turns`, `notes`: the account for a screen, and what the result adds to it.
- `plays`, `lanes`: any play of the night as a measured point, and as marks on a timeline.
- `rows`, `verdict`, `outcome`: the result's meters, their meaning and its picture.
- `trade_off`: the run beside the night's other plays.
- `what_if`: the run's decisions, and the plays that differ in one of them. `mistake` finds the costliest.
- `ending`: how the run ended, and which limit it broke.
- `summary`: the account and the advice for a report.
- `lesson`, `cap_labels`: the closing text, and whether the run was CP or AP.
- `other_causes`: the same moves under each hidden cause.
- `diff`: two runs side by side, for the command line.
"""
