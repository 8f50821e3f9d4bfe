"""Charts and diagrams that screens and reports embed.

- Over time: `timeline` (a live shift), `overview` (a finished one) and `script` (a level file), which share
  `time_axis`.
- Histories: `history_slice` and `sessions`.
- Messages: `request`, `sequence` and `space_time`.
- Results: `availability`, `frontier` and `promise_chart`.
"""
