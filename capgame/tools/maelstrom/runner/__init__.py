"""Runs a test in real time: `harness` drives the phases, using a `cluster` of processes, `worker`s and a `nemesis`."""
