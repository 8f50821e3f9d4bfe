"""One run of one level, from its configuration to its result. Nothing here draws a screen or writes a file.

Start with `session`, which builds and advances a run, or `headless`, which plays a whole run from a script.

- `config`: the level, offer, knobs and seed of a run.
- `service`: one product's cluster, clients and judge. Its parts are `probes`, `move_tracker`, `log_growth`,
  `replica_reports`, `wipes` and `final_check`, which see it as a `service_state`.
- `operator`: the player's moves. `scoring`: checks and budgets. `results`: the final result and its JSON.
- `ledger`: what became of each acknowledged update.
- `script`: advances a session through timed moves. `past`: a played run as the inputs that repeat it.
- `settling`: the final reads after the shift. `fog`: what the player learns, and when.
- `clues`: which hidden causes the player can rule out.
- `events`: the typed events that the pager reports. `attribution`: the fault behind a wrong answer.
- `requests` and `request_path`: single requests sent by hand, and the messages that they cause.
- `runs`: a level with the choices or the result of one run, for all code that is about that run.
- `expectations`, `frontier`, `sweep` and `shell_commands`: tools built on headless runs.
- `puzzles`: runs in which the player scripts the faults. `real`: runs on etcd or Redis processes.

Nothing is imported here, so that a command loads only the modules it uses.
"""
