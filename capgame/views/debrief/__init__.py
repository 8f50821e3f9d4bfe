"""Views and sentences for the pages after a shift.

- `view`: the debrief's view models, built from a result and its account.
- `notes`: what the result adds to the account.
- `lanes`: any play of the night as marks on a timeline.
- `rows`, `verdict`, `outcome`: the result's meters, their meaning and its picture.
- `trade_off`: the run beside the night's other plays.
- `mistake`: the decision with most to gain.
- `ending`: how the run ended, and which limit it broke.
- `lesson`: the closing text.
- `other_causes`: the same moves under each hidden cause.
- `diff`: two runs side by side, for the command line.
"""
