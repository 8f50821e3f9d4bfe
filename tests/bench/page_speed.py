"""Measure the static site in Chromium: `python tests/bench/page_speed.py DIR`, where `capgame site` wrote DIR.

The server limits all its connections together to 20 Mbit/s, so the limit applies to web workers as well as to the page.
Memory is the proportional set size of the tab's process, including its workers. Needs Linux.
"""

from __future__ import annotations

import sys
import time
from contextlib import suppress
from itertools import pairwise
from pathlib import Path
from threading import Lock
from typing import BinaryIO

sys.path.insert(0, str(Path(__file__).parents[1] / "site"))

from browser import OWN_ROW, STANDS, Files, Visitor, profile, served

from capgame.i18n import tr

BYTES_PER_S, CHUNK_BYTES = 20_000_000 / 8, 32_768
HEAVIEST_RUN = "#level=the-long-night&seed=OWL&strategy=cart%3Draft,bank%3Draft"  # the offer with the most messages
FIRST_PAINT = "performance.getEntriesByName('first-contentful-paint')[0].startTime / 1000"
FIRST_SCREEN = "performance.getEntriesByName('capgame: first screen')[0].startTime / 1000"
# Records frames while the clock runs. A frame in which nothing changed is not painted, so it is not counted.
COUNT_FRAMES = """() => {
  const times = (window.frameTimes = []), rows = document.querySelector(".xterm-rows");
  const record = () => times.push(rows.firstChild.textContent.includes("▸") ? performance.now() : null);
  new MutationObserver(record).observe(rows, { childList: true, subtree: true });
}"""
FRAME_GAP_MS = 20  # changes that are closer together belong to one frame


class ThrottledFiles(Files):
    lock, free_at, sent_bytes = Lock(), 0.0, 0

    def copyfile(self, source: BinaryIO, outputfile: BinaryIO) -> None:
        while chunk := source.read(CHUNK_BYTES):
            with self.lock:
                due = max(self.free_at, time.monotonic() - 0.02) + len(chunk) / BYTES_PER_S
                ThrottledFiles.free_at = due
                ThrottledFiles.sent_bytes += len(chunk)
            time.sleep(max(0, due - time.monotonic()))
            outputfile.write(chunk)


def renderer_memory_mb() -> float:
    """Return the proportional set size of the largest renderer process."""
    sizes_mb = [0.0]
    for process in Path("/proc").glob("[0-9]*"):
        with suppress(OSError, IndexError):
            if b"--type=renderer" in (process / "cmdline").read_bytes():
                sizes_mb.append(int((process / "smaps_rollup").read_text().split("Pss:")[1].split()[0]) * 1024 / 1e6)
    return max(sizes_mb)


def describe_load_times(visitor: Visitor, marker: str) -> str:
    visitor.page.wait_for_selector("#link:enabled")
    visitor.until(marker)
    paint_s, screen_s = (visitor.page.evaluate(script) for script in (FIRST_PAINT, FIRST_SCREEN))
    return f"first paint after {paint_s:.2f} s, first screen after {screen_s:.1f} s"


def measure_shift(visitor: Visitor) -> None:
    peak_mb = 0.0
    visitor.page.evaluate(COUNT_FRAMES)
    visitor.press("Enter")
    while (match := visitor.until(OWN_ROW, *STANDS, "▸ ")) != OWN_ROW:
        visitor.press(*["Space"] * (match in STANDS))
        visitor.page.wait_for_timeout(1_500)
        peak_mb = max(peak_mb, renderer_memory_mb())
    frame_times = visitor.page.evaluate("frameTimes")
    gaps = [later - earlier for earlier, later in pairwise(frame_times) if earlier and later]
    fps = 1_000 * sum(gap > FRAME_GAP_MS for gap in gaps) / sum(gaps)
    print(f"{HEAVIEST_RUN}: {fps:.1f} frames/s, {peak_mb:.0f} MB")
    visitor.until(tr("result.best-known"))
    steps = {"looking back": "ArrowLeft", "one second back": "ArrowLeft", "one second forward": "ArrowRight"}
    for label, key in steps.items():
        started_at = time.monotonic()
        visitor.press(key)
        visitor.page.wait_for_timeout(100)
        visitor.until(tr("game.looking-back"))
        print(f"{label}: {time.monotonic() - started_at:.1f} s, {renderer_memory_mb():.0f} MB")


def main(folder: Path) -> None:
    with profile() as context, served(folder, ThrottledFiles) as address:
        first = Visitor(context, address)
        print(f"first visit: {describe_load_times(first, tr('tutorial.no-price'))}")
        first.page.evaluate("navigator.serviceWorker.ready.then(() => true)")
        print(f"{ThrottledFiles.sent_bytes / 1e6:.1f} MB downloaded until the site was fully cached")
        first.page.close()
        second = Visitor(context, address + HEAVIEST_RUN)
        print(f"second visit: {describe_load_times(second, 'The Long Night')}")
        measure_shift(second)


if __name__ == "__main__":
    main(Path(sys.argv[1]).absolute())
