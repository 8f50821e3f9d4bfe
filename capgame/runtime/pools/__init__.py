"""Pools that run tasks in other processes: for `lint`, `soak`, `rank` and `sweep`, and for the TUI's background work.

`base` has the interface and the format of tasks and results, `processes` the local pool (`--jobs`), `dask` the
distributed one (`--dask`), and `fork` the means to copy a process with a run in progress. The web server and the static
site have pools of their own that carry the same bytes. `user_modules` sends the user's code to other machines.
"""
