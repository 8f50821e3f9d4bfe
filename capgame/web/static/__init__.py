"""The whole game as static files, for `capgame site`: Pyodide runs it in a web worker, with xterm.js as the terminal.

- `build`: writes the site's folder.
- `packages`: fetches and verifies the dependencies listed in `pins.txt`.
- `image` and `image.mjs`: build the memory snapshot under Node. `paths` names its folders.
- `tab`: the game's side of the message protocol with the page.
- `adapters`: Textual's driver, the worker pool and the saves folder, implemented over that protocol.
- `page/`: the page (`page.js`), its terminal (`terminal.js`) and the workers' start-up (`worker.js`).

Code outside this package does not know about browsers: screens ask their `Platform` what it supports.
"""

from capgame.web.static.build import write_site

__all__ = ["write_site"]
