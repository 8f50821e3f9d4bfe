"""The timeline that all screens share.

`axis`, `faults`, `moves`, `load` and `outcomes` each draw one kind of lane. `chart` stacks them into a row for each
region, in the rows that `layout` shares out, and `shift`, `forecast` and `result` add what their screens need.
`script` and `puzzle`, on which faults are edited, give each fault a lane instead.
"""
