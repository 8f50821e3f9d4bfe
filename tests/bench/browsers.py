"""Load-test the class server: `python tests/bench/browsers.py [--players 10] [--seconds 10] [--level first-cut]`.

It starts `capgame serve`, and each player runs a shift without moves, in headless Chromium or, with `--sockets`, over a
plain WebSocket. It prints each player's frame rate while the clock runs, the CPU use of the games and the browser, the
memory per game, and any browser request that did not go to the game. `--picture FILE.png` saves the first player's
screen. It fails if a player gets fewer than 10 frames/s, which is the target for ten players on two idle cores.

Without a GPU, a browser uses five times the CPU of its game, and real players bring their own machines. Therefore only
the first browser paints what it receives; `--paint N` raises that number.
"""

from __future__ import annotations

import argparse
import asyncio
import base64
import json
import os
import re
import shutil
import signal
import sys
import tempfile
import time
from collections.abc import AsyncIterator, Sequence
from contextlib import AbstractAsyncContextManager, AsyncExitStack, asynccontextmanager, suppress
from pathlib import Path
from typing import Any, NamedTuple, Protocol

from aiohttp import ClientSession, CookieJar, WSMsgType

from capgame.i18n import tr
from capgame.web.server.processes import memory_by_group_mb

MIN_FPS = 10
CHROMIUM_PROGRAMS = ("chromium", "chromium-browser", "google-chrome", "chromium-headless-shell")
FRAME_GAP_S = 0.03  # messages that are closer together belong to one frame
# The clock pauses by itself on events. The footer's label for the space bar shows whether it is paused.
PAUSED_MARKER, RUNNING_MARKER = tr("keys.resume"), tr("keys.pause")
READ_DELAY_S = 0.5  # the game ignores a key that arrives before a player could have read the screen
# Counts frames while the clock runs, and resumes it after every pause. `SocketPlayer` does the same in Python.
COUNT_FRAMES = f"""(() => {{
  window.counted = {{frames: 0, ms: 0}};
  let lastAt = 0, paused = true, changedAt = 0;
  const decoder = new TextDecoder();
  window.WebSocket = class extends WebSocket {{
    constructor(url) {{
      super(url);
      setInterval(() => {{
        if (paused && performance.now() - changedAt > {READ_DELAY_S * 1000}) {{
          changedAt = performance.now();
          this.send(JSON.stringify(["stdin", " "]));
        }}
      }}, 100);
      this.addEventListener("message", ({{data}}) => {{
        const now = performance.now(), gap = now - lastAt;
        lastAt = now;
        if (!paused) {{ counted.frames += gap > {FRAME_GAP_S * 1000}; counted.ms += gap; }}
        const text = typeof data === "string" ? data : decoder.decode(data);
        const pausedIndex = text.lastIndexOf("{PAUSED_MARKER}"), runningIndex = text.lastIndexOf("{RUNNING_MARKER}");
        if (pausedIndex !== runningIndex && paused !== pausedIndex > runningIndex) {{
          paused = !paused;
          changedAt = now;
        }}
      }});
    }}
  }};
}})()"""
DISABLE_PAINTING = "; window.requestAnimationFrame = () => 0"
CHROMIUM_FLAGS = (
    "--headless=new", "--disable-gpu", "--disable-quic", "--no-first-run", "--disable-background-networking",
    "--disable-component-update", "--disable-sync", "--disable-background-timer-throttling",
    "--disable-renderer-backgrounding", "--disable-3d-apis", "--disable-backgrounding-occluded-windows",
    "--remote-debugging-port=0",
)  # fmt: skip


class Browser:
    """A minimal client of the Chrome DevTools Protocol."""

    def __init__(self, socket: Any, group: int) -> None:
        self.group = group  # the process group id
        self._socket, self._last_id = socket, 0
        self._pending: dict[int, asyncio.Future[Any]] = {}
        self.requested_urls: list[str] = []
        self._receiver = asyncio.create_task(self._receive())

    async def _receive(self) -> None:
        async for message in self._socket:
            if message.type != WSMsgType.TEXT:
                continue
            payload = json.loads(message.data)
            if "id" in payload:
                self._pending.pop(payload["id"]).set_result(payload.get("result", payload))
            elif payload["method"] == "Network.requestWillBeSent":
                self.requested_urls.append(payload["params"]["request"]["url"])
            elif payload["method"] == "Network.webSocketCreated":
                self.requested_urls.append(payload["params"]["url"])

    async def call(self, method: str, page: str | None = None, **params: Any) -> Any:
        self._last_id += 1
        response = self._pending[self._last_id] = asyncio.get_running_loop().create_future()
        session = {"sessionId": page} if page else {}
        await self._socket.send_json({"id": self._last_id, "method": method, "params": params, **session})
        return await response

    async def open_page(self, *, paints: bool = True) -> str:
        """Open a page in a new context without cookies, and return its session id."""
        context = (await self.call("Target.createBrowserContext"))["browserContextId"]
        target = (await self.call("Target.createTarget", url="about:blank", browserContextId=context))["targetId"]
        page = str((await self.call("Target.attachToTarget", targetId=target, flatten=True))["sessionId"])
        for method in ("Network.enable", "Page.enable"):
            await self.call(method, page)
        size = {"width": 1280, "height": 800, "deviceScaleFactor": 1, "mobile": False}
        await self.call("Emulation.setDeviceMetricsOverride", page, **size)
        script = COUNT_FRAMES if paints else COUNT_FRAMES + DISABLE_PAINTING
        await self.call("Page.addScriptToEvaluateOnNewDocument", page, source=script)
        return page

    async def evaluate(self, page: str, script: str) -> Any:
        return (await self.call("Runtime.evaluate", page, expression=script))["result"].get("value")

    async def wait_until(self, page: str, condition: str) -> None:
        while not await self.evaluate(page, f"Boolean({condition})"):
            await asyncio.sleep(0.2)

    async def press(self, page: str, key: str, code: int) -> None:
        for event in ("rawKeyDown", "keyUp"):
            await self.call("Input.dispatchKeyEvent", page, type=event, key=key, code=key, windowsVirtualKeyCode=code)

    async def screenshot(self, page: str) -> bytes:
        return base64.b64decode((await self.call("Page.captureScreenshot", page))["data"])


@asynccontextmanager
async def launch_chromium(program: str, profile: Path) -> AsyncIterator[Browser]:
    flags = [*CHROMIUM_FLAGS, f"--user-data-dir={profile}"]
    if hasattr(os, "geteuid") and os.geteuid() == 0:
        flags.append("--no-sandbox")  # as root, Chromium does not start without it
    process = await asyncio.create_subprocess_exec(
        program, *flags, stdout=asyncio.subprocess.DEVNULL, stderr=asyncio.subprocess.DEVNULL, start_new_session=True
    )
    port_file = profile / "DevToolsActivePort"
    while not port_file.exists() or not port_file.read_text().count("\n"):
        await asyncio.sleep(0.1)
    port, path = port_file.read_text().split()
    try:
        async with ClientSession() as http, http.ws_connect(f"ws://127.0.0.1:{port}{path}", max_msg_size=0) as socket:
            yield Browser(socket, process.pid)
    finally:
        os.killpg(process.pid, signal.SIGTERM)  # a wrapper script would leave the browser running
        await process.wait()


@asynccontextmanager
async def run_server(saves: Path, players: int, level: str) -> AsyncIterator[tuple[str, int]]:
    """Start `capgame serve`, and yield its link and process id."""
    arguments = ("--port", "8799", "--players", str(players), "--level", level, "--seed-per", "--saves", str(saves))
    process = await asyncio.create_subprocess_exec(
        sys.executable, "-m", "capgame", "serve", *arguments, stdout=asyncio.subprocess.PIPE
    )
    assert process.stdout is not None
    first_line = (await process.stdout.readline()).decode()
    try:
        yield re.findall(r"http\S+", first_line)[0], process.pid
    finally:
        process.terminate()
        await process.wait()


def find_game_groups() -> set[int]:
    """Return the process group of every game. A group holds the game and its workers."""
    groups = set()
    for folder in Path("/proc").glob("[0-9]*"):
        pid = int(folder.name)
        with suppress(OSError):
            if os.getpgid(pid) == pid and "multiprocessing.forkserver" in (folder / "cmdline").read_text():
                groups.add(pid)
    return groups


def cpu_time_s(groups: set[int], server_pid: int = 0) -> float:
    """Return the CPU time of these process groups and the server, including children that have exited."""
    ticks = 0
    for folder in Path("/proc").glob("[0-9]*"):
        with suppress(OSError):
            fields = (folder / "stat").read_text().rpartition(")")[2].split()
            if int(fields[2]) in groups or int(folder.name) == server_pid:
                ticks += sum(map(int, fields[11:15]))
    return ticks / os.sysconf("SC_CLK_TCK")


class FrameCount(NamedTuple):
    """The frames received, and the time elapsed, while the shift's clock was running."""

    frames: int
    seconds: float


class Player(Protocol):
    """A player connected to the server."""

    async def join(self, link: str, name: str) -> None: ...

    async def frame_count(self) -> FrameCount: ...

    async def start(self) -> None:
        """Start the shift from the briefing. This has no effect during a shift."""


class BrowserPlayer:
    def __init__(self, browser: Browser, page: str) -> None:
        self.browser, self.page = browser, page

    async def join(self, link: str, name: str) -> None:
        browser, page = self.browser, self.page
        await browser.call("Page.navigate", page, url=link)
        await browser.wait_until(page, "document.querySelector('[name=key]')?.value")
        await browser.evaluate(page, f"document.querySelector('[name=name]').value = '{name}'")
        await browser.evaluate(page, "document.querySelector('button').click()")
        await browser.wait_until(page, "document.querySelector('.-first-byte')")

    async def frame_count(self) -> FrameCount:
        frames, ms = (await self.browser.evaluate(self.page, "`${counted.frames} ${counted.ms}`")).split()
        return FrameCount(int(frames), float(ms) / 1000)

    async def start(self) -> None:
        await self.browser.press(self.page, "Enter", 13)


class SocketPlayer:
    """A player on a plain WebSocket, without a browser."""

    def __init__(self, http: ClientSession) -> None:
        self._http = http
        self._count = FrameCount(0, 0.0)
        self._paused, self._changed_at = True, 0.0

    async def join(self, link: str, name: str) -> None:
        address, _, key = link.partition("/#")
        origin = {"Origin": address}
        async with self._http.post(f"{address}/join", data={"key": key, "name": name}, headers=origin) as response:
            response.raise_for_status()
        self._socket = await self._http.ws_connect(f"{address}/socket?width=120&height=36", headers=origin)
        self._tasks = [asyncio.create_task(loop()) for loop in (self._count_frames, self._resume_when_paused)]

    async def _count_frames(self) -> None:
        last = time.perf_counter()
        async for message in self._socket:
            now = time.perf_counter()
            if not self._paused:
                gap_s = now - last
                self._count = FrameCount(self._count.frames + (gap_s > FRAME_GAP_S), self._count.seconds + gap_s)
            last = now
            paused_index = message.data.rfind(PAUSED_MARKER.encode())
            running_index = message.data.rfind(RUNNING_MARKER.encode())
            if paused_index != running_index and self._paused != (paused_index > running_index):
                self._paused, self._changed_at = not self._paused, now

    async def _resume_when_paused(self) -> None:
        while not self._socket.closed:
            await asyncio.sleep(0.1)
            if self._paused and time.perf_counter() - self._changed_at > READ_DELAY_S:
                self._changed_at = time.perf_counter()
                with suppress(ConnectionError):
                    await self._socket.send_json(["stdin", " "])

    async def frame_count(self) -> FrameCount:
        return self._count

    async def start(self) -> None:
        await self._socket.send_json(["stdin", "\r"])


@asynccontextmanager
async def browser_players(
    program: str, profile: Path, options: argparse.Namespace
) -> AsyncIterator[list[BrowserPlayer]]:
    async with launch_chromium(program, profile) as browser:
        players = [
            BrowserPlayer(browser, await browser.open_page(paints=index < options.paint))
            for index in range(options.players)
        ]
        yield players
        external = [url for url in browser.requested_urls if not re.match(r"(http|ws)://127\.0\.0\.1:|data:", url)]
        print(f"requests    {len(browser.requested_urls)}, external: {external or 'none'}")
        if options.picture:
            Path(options.picture).write_bytes(await browser.screenshot(players[0].page))


@asynccontextmanager
async def socket_players(players: int) -> AsyncIterator[list[SocketPlayer]]:
    async with AsyncExitStack() as stack:
        clients = [ClientSession(cookie_jar=CookieJar(unsafe=True)) for _ in range(players)]
        yield [SocketPlayer(await stack.enter_async_context(client)) for client in clients]


async def play(players: Sequence[Player], seconds: float) -> None:
    """Play for `seconds`, retrying the start for players who are still on the briefing."""
    deadline = time.perf_counter() + seconds
    while (remaining_s := deadline - time.perf_counter()) > 0:
        await asyncio.gather(*(player.start() for player in players))
        await asyncio.sleep(min(2.0, remaining_s))


async def measure(options: argparse.Namespace, program: str | None) -> bool:
    """Print the results, and return whether every player reached MIN_FPS."""
    with tempfile.TemporaryDirectory(ignore_cleanup_errors=True) as folder:
        saves, profile = Path(folder, "saves"), Path(folder, "chromium")
        clients: AbstractAsyncContextManager[Sequence[Player]]
        clients = browser_players(program, profile, options) if program else socket_players(options.players)
        async with run_server(saves, options.players, options.level) as (link, server_pid), clients as players:
            for index, player in enumerate(players):
                await player.join(link, f"Player {index}")
            await play(players, 3)  # get past the briefing
            game_groups = find_game_groups()
            browser_groups = {player.browser.group for player in players if isinstance(player, BrowserPlayer)}
            before, started_at = [await player.frame_count() for player in players], time.perf_counter()
            games_before_s, browser_before_s = cpu_time_s(game_groups, server_pid), cpu_time_s(browser_groups)
            await play(players, options.seconds)
            games_s = cpu_time_s(game_groups, server_pid) - games_before_s
            browser_s = cpu_time_s(browser_groups) - browser_before_s
            wall_s, after = time.perf_counter() - started_at, [await player.frame_count() for player in players]
            counts = [
                FrameCount(end.frames - start.frames, end.seconds - start.seconds)
                for start, end in zip(before, after, strict=True)
            ]
            rates = [count.frames / max(count.seconds, 1.0) for count in counts]
            memory_mb = sum(memory_by_group_mb(game_groups).values()) / len(players)
            print(f"frames/s    {'  '.join(f'{rate:.1f}' for rate in rates)}")
            print(f"per game    {100 * games_s / wall_s / len(players):.0f}% of a core, {memory_mb:.0f} MB")
            print(f"per frame   {1000 * games_s / sum(count.frames for count in counts):.1f} ms of CPU")
            if browser_groups:
                print(f"browsers    {100 * browser_s / wall_s:.0f}% of a core in total, {options.paint} painting")
            return min(rates) >= MIN_FPS


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--players", type=int, default=10)
    parser.add_argument("--seconds", type=float, default=10)
    parser.add_argument("--level", default="first-cut")
    parser.add_argument("--paint", type=int, default=1)
    parser.add_argument("--sockets", action="store_true")
    parser.add_argument("--picture", default="")
    options = parser.parse_args()
    program = next(filter(None, map(shutil.which, CHROMIUM_PROGRAMS)), None)
    if not options.sockets and program is None:
        raise SystemExit("Chromium was not found; install it, or use --sockets to measure without a browser")
    return int(not asyncio.run(measure(options, None if options.sockets else program)))


if __name__ == "__main__":
    sys.exit(main())
