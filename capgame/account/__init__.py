"""The account of a run: where each point went, and what caused it. It is plain data, and `views` has its words.

Arrivals depend only on the seed, so a harmed request can be looked up in a run without one fault or one move.

- `items`, `causes`, `reasons`: the data.
- `harms`: reads the failed requests and the charges from a session.
- `recording`: plays the night as it was, and notes what the rest needs. `suspects` lists its possible causes.
- `reruns`: plays it with a change, from a snapshot. `comparison` says which harms are gone, and `budget` pays.
- `attribution`: decides which changes to try, and what they show. `sufficiency` finds causes that are each enough.
- `obstacles`, `true_state`, `failures`: why a request failed. The live headline uses `obstacles` too.
- `evidence`, `fallbacks`, `wrong_answers`: why an answer was wrong. `failovers`: what the cluster did by itself.
- `builder`: makes items of all that. `investigation` drives it, and is where callers start.
"""
