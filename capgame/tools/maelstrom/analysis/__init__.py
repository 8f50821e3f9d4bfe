"""Turns a recording into a verdict.

`verdict` combines the workload `checks` with the `load` and `stable_latency` measurements. `trail` traces each of the
`findings` back to its messages, and `output` formats the report.
"""
