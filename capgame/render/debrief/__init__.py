"""The debrief shown after a shift.

The pages are `summary`, `trade_off`, `details`, `explanation`, `comparison` and `case`. They share the sections in
`header`, `causes`, `takeaway` and `choices`.
"""
