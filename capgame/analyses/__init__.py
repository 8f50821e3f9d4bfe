"""What can be learned by playing a night again: functions from a run to plain data. They know of no screen.

`reruns` has the means to play a night again, and uses no analysis.

Analyses that play runs:

- `account`: where each point went, and what caused it.
- `outlook`: where the meters will end, with or without a move.
- `measuring`: what one play comes to. `comparison` measures the plays that a result is compared with.
- `mistake`: the decision with most to gain. `hindsight` rejects a change that gains only as this night turned out.
- `luck`: how an unexpected win goes on other nights.
- `budgets`: a night's limits before its shift, for which `stand_in` replaces the strategy.

Their data and rules, which play nothing and which views may import:

- `plays`: a measured play, with its `cap_labels` and its `correctness` in the level's unit.
- `known_plays`: the level's own plays on one night.
- `space`: what a player can vary. `anchors`: the events to which moves respond.
- `what_if`: a play's decisions, and a dial of other plays for each. `changes`: which stops of those dials to try.
"""
