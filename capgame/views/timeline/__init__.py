"""The timeline as plain data: a row for each region, with its customers' outcomes and its faults.

The forecast, the shift, the result and the report all draw a `TimelineView`. `builder` makes it from the other views,
and `finished` makes that of a run that is over.
"""
