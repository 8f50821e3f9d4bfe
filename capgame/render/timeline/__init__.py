"""The timeline that all screens share.

`axis`, `faults`, `moves`, `load` and `outcomes` each draw one kind of lane from plain data. `shift`, `forecast`,
`result`, `script` and `puzzle` stack those lanes for a screen.
"""
