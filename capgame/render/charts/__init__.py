"""Charts and diagrams that screens and reports embed.

- Histories: `history_slice` and `sessions`.
- Messages: `request`, `sequence` and `space_time`.
- Results: `availability`, `frontier` and `promise_chart`.
"""
