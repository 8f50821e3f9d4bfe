"""Shifts on real etcd or Redis servers.

`starting.py` starts the servers (`engine/server_run.py`) and hands them to `shift.py` or `playground.py`, which end in
`debrief.py`. Whichever screen holds the run closes it when it is unmounted, and the app's exit cancels it in any case.

The runner shares its thread with the screen, so time spent painting counts as its lag. Nothing here may block.
"""
