"""The level linter: it plays a level in many ways to check that the level teaches what it says.

Start with `rules`, the table of checks and the runs that each needs. `variations` derives those runs from the
level's plays, `capgame.analyses.reruns.trials` simulates them, and `outcome_cache` keeps the results. `linter`
schedules the work on a pool, and `findings` and `report` hold the output. `scenarios` puts a play under every
cause. `lesson_rule`, `choice_rule`, `puzzle_rules` and `pack_rules` cover the lesson, levels about choosing a strategy,
puzzles, and sets of levels. `promises` finds the numbers that
advice names, `score_notes` what a `score` fails to charge, and `monitor_notes` a monitor in which a minority can
promote.

A new rule needs a row in `rules.LINT_RULES` and a test level that violates it.
"""
