"""The ledger: what became of each acknowledged update.

Everything here is a pure function of plain data. `records.py` says which updates each replica holds. From those records
`live.py` says how the updates stand during a shift, and `final.py` how they ended, on the replicas that `sides.py`
selects. `game/replica_reports.py` and `game/final_check.py` collect the input.
"""
