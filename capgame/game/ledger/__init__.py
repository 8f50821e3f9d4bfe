"""The ledger: what became of each acknowledged update.

Everything here is a pure function of the history, the replicas' copies and the strategy's report. `final.py` closes the
ledger after the shift, and `live.py` says how it stands during one. `game/replica_reports.py` collects their input.
"""
