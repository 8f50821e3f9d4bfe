"""Serves a site on 127.0.0.1 and drives it in Chromium, for `in_browser.py` and `tests/bench/page_speed.py`."""

from __future__ import annotations

import os
import shutil
import time
from collections.abc import Iterator
from contextlib import contextmanager
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from threading import Thread

from playwright.sync_api import BrowserContext, sync_playwright

from capgame.i18n import tr

NAMES = ("chromium-headless-shell", "chromium", "chromium-browser", "google-chrome")
CHROMIUM = os.environ.get("CHROMIUM") or next(filter(None, map(shutil.which, NAMES)), None)
# No background traffic. Without WebGL the terminal renders to the DOM, where its text can be read.
FLAGS = (
    "--disable-background-networking", "--disable-component-update", "--disable-sync", "--disable-quic",
    "--no-first-run", "--disable-gpu", "--disable-3d-apis",
)  # fmt: skip
PATIENT_S = 90
STANDS = ("‖ 0:", "‖ 1:")  # how the paused clock starts
OWN_ROW = tr("result.you", offer="")  # only the result has it


class Files(SimpleHTTPRequestHandler):
    def log_message(self, *_: object) -> None: ...


@contextmanager
def served(folder: Path, handler: type[Files] = Files) -> Iterator[str]:
    """Serve the folder and yield its URL, which is a subpath of the host."""
    with ThreadingHTTPServer(("127.0.0.1", 0), partial(handler, directory=str(folder.parent))) as server:
        Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield f"http://127.0.0.1:{server.server_port}/{folder.name}/"
        finally:
            server.shutdown()


@contextmanager
def profile(locale: str = "en-GB") -> Iterator[BrowserContext]:
    """Yield a fresh browser context whose window fits 120x40 cells."""
    with sync_playwright() as playwright:
        browser = playwright.chromium.launch(executable_path=CHROMIUM, args=FLAGS)
        context = browser.new_context(
            viewport={"width": 1080, "height": 760}, permissions=["clipboard-read", "clipboard-write"], locale=locale
        )
        context.set_default_timeout(PATIENT_S * 1_000)
        yield context
        browser.close()


class Visitor:
    """A player in one browser tab."""

    def __init__(self, context: BrowserContext, link: str) -> None:
        self.page = context.new_page()
        self.page.goto(link, wait_until="commit")

    @property
    def text(self) -> str:
        return "\n".join(self.page.locator(".xterm-rows > div").all_text_contents()).replace("\xa0", " ")

    def until(self, *words: str) -> str:
        """Wait until one of the texts is on the screen, and return it."""
        end = time.monotonic() + PATIENT_S
        while time.monotonic() < end and not self.page.is_visible("#again"):
            text = self.text
            if match := next((word for word in words if word in text), None):
                return match
            self.page.wait_for_timeout(200)
        raise AssertionError(f"none of {words} is on\n{self.text}\n{self.page.inner_text('#cover')}")

    def press(self, *keys: str) -> None:
        for key in keys:
            self.page.keyboard.press(key)

    def move(self, text: str) -> None:
        self.page.keyboard.type(f":{text}\n")

    def to_the_debrief(self) -> None:
        """Play on to the debrief, resuming whenever the clock pauses."""
        while self.until(OWN_ROW, *STANDS) != OWN_ROW:
            self.press("Space")
            self.page.wait_for_timeout(500)

    def shared(self) -> str:
        self.press("y")
        self.until(tr("site.link-sent")[:20])
        return self.page.evaluate("navigator.clipboard.readText()")
