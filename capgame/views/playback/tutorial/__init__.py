"""The tutorial: two replicas, one price, five requests and a cut, run on the real engine.

`recording` has the level and runs it under each of its two strategies. `animation` turns part of a run into frames with
one message each, and `steps` arranges those into the lesson. The runs use no threads or processes, so they also work in
the browser.
"""
