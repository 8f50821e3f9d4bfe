"""All use of Textual's private parts, in one module per platform. Check them whenever Textual is upgraded.

- `common`: every platform.
- `posix_driver`: terminals on Linux and macOS. Windows uses Textual's driver unchanged.
- `socket_driver`: the games of `capgame serve`.
- `page_driver`: the game of `capgame site`, which runs in the browser.

`tests/tui/test_private_textual.py` fails if a private name is used anywhere else.
"""
