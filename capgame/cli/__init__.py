"""The command line: parses arguments, calls the other packages, prints text or one JSON document.

- `app`: the list of commands, dispatch and error handling. Start here.
- `commands/`: one module per command. To add one, define `NAME_COMMAND` there and list it in `app.COMMANDS`.
- `arguments`: argument declarations, parsing and `--help`, which must fit on one screen.
- `run_options`, `recordings`, `language`: arguments that several commands share.
- `output`, `progress`, `terminal`: printing, files, progress bars and starting a screen.
- `checking/`, `maelstrom/`: the parts of `capgame check` and `capgame test`.
- `diff_text`, `week_codes`: output shared by `replay`, `rank`, `diff`, `report` and `try`.
- `completion`, `man_page`: generated from the argument declarations.
"""
