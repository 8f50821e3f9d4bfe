"""Exports of runs, histories and rankings for readers without the game: HTML, SVG, Markdown, CSV and plain text.

A report is made from a finished run (`capture.CapturedRun`), so replaying the run produces the same report. HTML pages
are single files that make no network requests; their assets are in `web/` and need no build step. Untrusted text is
always escaped. The map and the timeline are the game's own drawings, which a page's script only shows (`drawings.py`).

To add a format, write a function that takes a `CapturedRun` and list it in `REPORT_FORMATS` in
`capgame.cli.commands.report`.
"""
