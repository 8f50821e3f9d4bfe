"""Finds the runs in what people paste or hand in, and ranks them.

- `extraction` finds each `recording` in a file, with `archives`, `mail`, `documents` and `text_search`.
  `dropped_files` does so for a file that was dropped on the terminal.
- `senders` guesses who played a run, and `copies` decides when two copies of it count once.
- `roster` matches runs to the students of a class list, which `roster_file` reads.
- `ranking` verifies the runs and orders them.

The formats of replays and codes are in `capgame.records`.

Anybody can send a submission, so reading one must take linear time; `tests/bench/submissions.py` and
`tests/bench/rosters.py` measure that. The limits are constants named `..._MAX`:

- `capgame.records.allowance`: the files, runs, unpacked size and compression ratio of one submitted file
- `extraction`: how deeply archives and attachments nest
- `mail`: the mails in a mailbox, and each mail's lines, parts and headers
- `documents`: the depth of JSON and the tags of a page, beyond which they are read as plain text
- `capgame.records.share_code` and `capgame.records.code_body`: the size of one code
"""
