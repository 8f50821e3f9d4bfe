"""The terminal interface: Textual screens around a live session.

Start with `app/application.py` (the app and its shared services), `app/navigation.py` (which screen follows which) and
`shift/screen.py` (a running shift). The subpackages, from top to bottom:

- `viewers`: standalone screens for `check --look` and `replay --look`.
- `app`: the Textual app, navigation, the command palette and the settings screen.
- `home`, `drill`, `briefing`, `puzzles`, `week`, `playground`, `editor`, `debrief`, `shift`, `sharing`, `lookback`:
  one feature each. They ask the app for another screen by posting one of `messages`.
- `widgets`: base screens, the canvas widget, themes and the clipboard.
- `engine`: advancing, pausing and rewinding a run in real time, and the scheduler of background jobs.
- `progress`, `preferences`: the player's campaign state and settings.
- `terminal`: what the host can do, keyboard layouts, signals and crash reports.
- `textual_internals`: code that depends on Textual's private parts.

Rules:
1. A screen draws immutable views and posts small messages. Only `engine` starts a run; a screen gives it a job.
2. Nothing may touch a session while it advances; await `LiveRun.wait_idle()` first.
3. Real time must not affect a run: its digest equals the headless one whatever the player does with the clock.
4. Every binding has an id. Events carry the key that was pressed, and `GameScreen.resolve_key` maps it to the game's.
5. Cells are painted in `capgame.render`; this package only turns them into Textual strips.
"""
