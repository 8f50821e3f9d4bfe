"""Stored games: replays, share codes, the save, rankings, achievements and the daily shift.

A recording is never trusted: `verification` replays it and compares everything that it claims.

- `replay_file` is a run as text. `share_code` and `code_body` are the same run as one line, and `share_text`, `links`
  and `homepage` wrap that for a chat.
- `extraction` finds each `recording` in a submitted file, with `archives`, `mail`, `documents` and `text_search`.
  `senders` guesses their names, `copies` merges them, and `ranking` orders them.
- `progress` is the player's save, built on `save_file`, `save_entries`, `save_merge` and `puzzle_progress`.
- `achievements` and `daily` build on the save.
"""
