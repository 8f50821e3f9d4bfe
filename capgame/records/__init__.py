"""Stored games: replays, share codes, the save, achievements and the daily shift.

A recording is never trusted: `verification` replays it and compares everything that it claims.

- `replay_file` is a run as text. `share_code` and `code_body` are the same run as one line, and `share_text`, `links`
  and `homepage` wrap that for a chat.
- `progress` is the player's save, built on `save_file`, `save_entries`, `save_merge` and `puzzle_progress`.
- `achievements` and `daily` build on the save.
- `submissions` finds runs in pasted text, mail and archives, and ranks them. The other modules don't use it.
"""
