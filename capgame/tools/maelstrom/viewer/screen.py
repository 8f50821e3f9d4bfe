"""The screen of `capgame test`, which shows a recording during or after its run.

It reads the run only from the recording file and controls it only through a pipe. Going back in time during a run
suspends the run, including the node programs.
"""

from __future__ import annotations

import asyncio
import json
import os
import select
from contextlib import suppress
from pathlib import Path

from textual.app import ComposeResult
from textual.binding import Binding

from capgame.i18n import tr, tr_lazy
from capgame.levels.catalogue import find_level
from capgame.records.progress import Progress
from capgame.render.actions import INSPECT
from capgame.render.canvas import Canvas, ClickTarget
from capgame.render.glyphs import RenderMode
from capgame.runtime.saves_folder import saves_folder
from capgame.tools import maelstrom
from capgame.tools.maelstrom import MaelstromPlayback, MaelstromRecording, MaelstromReport
from capgame.tools.maelstrom.viewer.pages import PAGES, ROWS_BELOW_PAGE, draw_maelstrom
from capgame.tools.maelstrom.viewer.state import MaelstromViewState, render_text_lines
from capgame.tui.app.application import CapgameApp
from capgame.tui.preferences.keys import HELP_KEY, KeyHints, bind
from capgame.tui.preferences.options import default_options
from capgame.tui.progress.campaign import FIRST_LEVEL_ID
from capgame.tui.terminal.crashes import save_crash_report
from capgame.tui.terminal.signals import handle_exit_signals
from capgame.tui.widgets.drawing import Drawing
from capgame.tui.widgets.drawing_screen import DrawingScreen, ScreenSize
from capgame.tui.widgets.help_screen import HelpScreen
from capgame.tui.widgets.scrolling import ScrollArea

WIDE_FOOTER_WIDTH = 110
PAGE_ROWS = 15
MAX_ROW_US = 200_000
TEXT_PAGES = ("why", "verdict")  # these do not depend on the time
MAX_LAG_US = 300_000  # how far the display may trail a live recording


class RunnerPipes:
    """The pipes to the test's process: one for commands, and one that it closes on exit."""

    def __init__(self, command_fd: int, exit_fd: int) -> None:
        self._command_fd, self._exit_fd = command_fd, exit_fd

    def send(self, kind: str, *arguments: str) -> None:
        with suppress(BrokenPipeError):  # the runner has just exited
            os.write(self._command_fd, json.dumps([kind, arguments]).encode() + b"\n")

    def has_ended(self, wait_s: float = 0) -> bool:
        return bool(select.select([self._exit_fd], [], [], wait_s)[0])


def watch_test(path: Path, runner: RunnerPipes, *, saves: str | None, ink: str) -> MaelstromReport | None:
    """Show a running test until the player leaves or it passes untouched. Return its report, if it finished."""
    while not (ended := runner.has_ended(0.01)) and not path.stat().st_size:
        pass
    if ended:
        return None
    screen = MaelstromScreen(MaelstromRecording(path), runner)
    _run_viewer(screen, saves, ink)
    return screen.scene.report


def inspect_report(report: MaelstromReport, *, saves: str | None, ink: str) -> None:
    _run_viewer(MaelstromScreen(report.recording, report=report), saves, ink)


def _run_viewer(screen: MaelstromScreen, saves: str | None, ink: str) -> None:
    """Run the app. `launch.run_app` would start the game's workers and exit before the verdict is printed."""
    options = default_options(ink=RenderMode(ink) if ink else None)
    app = CapgameApp(find_level(FIRST_LEVEL_ID), Progress(saves_folder(saves)), options=options, home_screen=screen)

    async def until_it_ends() -> None:
        with handle_exit_signals(asyncio.get_running_loop(), lambda code: app.exit(code, code), app.abandon_terminal):
            await app.run_async()

    asyncio.run(until_it_ends())
    if app.failure.error is not None:
        raise save_crash_report(app.failure.error, app.progress.folder, "")


class MaelstromScreen(DrawingScreen, inherit_bindings=False):
    """The viewer. Leaving it exits the app, after which the command prints the verdict."""

    BINDINGS = [
        Binding(
            "space",
            "toggle_hold",
            tr_lazy("keys.hold-everything-or-resume"),
            tooltip=tr_lazy("nodes.help-space"),
            id="nodes.hold",
        ),
        Binding("left", "seek(-1)", tr_lazy("keys.earlier"), tooltip=tr_lazy("nodes.help-time"), id="nodes.earlier"),
        Binding("right", "seek(1)", tr_lazy("keys.later"), tooltip=tr_lazy("nodes.help-time"), id="nodes.later"),
        Binding("home", "seek(-1000000000)", tr_lazy("keys.to-the-beginning"), id="nodes.first"),
        Binding("end", "seek(1000000000)", tr_lazy("keys.to-the-end"), id="nodes.last"),
        Binding(
            "left_square_bracket",
            "step(-1)",
            tr_lazy("keys.previous-step"),
            tooltip=tr_lazy("nodes.help-step"),
            id="nodes.last_step",
        ),
        Binding(
            "right_square_bracket",
            "step(1)",
            tr_lazy("keys.next-step"),
            tooltip=tr_lazy("nodes.help-step"),
            id="nodes.next_step",
        ),
        Binding("left_curly_bracket", "finding(-1)", tr_lazy("keys.previous-wrong-answer"), id="nodes.last_wrong"),
        Binding("right_curly_bracket", "finding(1)", tr_lazy("keys.next-wrong-answer"), id="nodes.next_wrong"),
        Binding("up", "scroll_by(-1)", tr_lazy("keys.up"), id="nodes.up"),
        Binding("down", "scroll_by(1)", tr_lazy("keys.down"), id="nodes.down"),
        Binding("pageup", "scroll_pages(-1)", tr_lazy("keys.page-up"), id="nodes.page_up"),
        Binding("pagedown", "scroll_pages(1)", tr_lazy("keys.page-down"), id="nodes.page_down"),
        Binding("minus", "zoom(1)", tr_lazy("keys.more-time"), id="nodes.out"),
        Binding("plus,equals_sign", "zoom(-1)", tr_lazy("keys.less-time"), id="nodes.in"),
        Binding("tab", "focus_node(1)", tr_lazy("keys.next-node"), id="nodes.next_node"),
        Binding("shift+tab", "focus_node(-1)", tr_lazy("keys.previous-node"), id="nodes.previous_node"),
        *(
            Binding(
                str(number),
                f"page('{page}')",
                tr_lazy(f"screens.page-{page}"),
                tooltip=tr_lazy("nodes.help-pages"),
                id=f"nodes.page{number}",
            )
            for number, page in enumerate(PAGES, 1)
        ),
        bind(INSPECT, "page('stderr')", "nodes.inspect", tooltip=tr_lazy("nodes.help-stderr")),
        Binding(
            "C",
            "inject_fault('cut')",
            tr_lazy("keys.cut-the-node-off-or-reconnect-it"),
            tooltip=tr_lazy("nodes.help-cut"),
            id="nodes.cut",
        ),
        Binding("X", "inject_fault('kill')", tr_lazy("keys.kill-the-node-or-start-it-again"), id="nodes.kill"),
        Binding("B", "inject_fault('restart')", tr_lazy("keys.restart-the-node"), id="nodes.restart"),
        Binding("P", "inject_fault('pause')", tr_lazy("keys.pause-the-node-or-resume-it"), id="nodes.pause"),
        Binding("S", "inject_fault('slow')", tr_lazy("keys.slow-the-node-down-or-stop-doing-so"), id="nodes.slow"),
        Binding("H", f"inject_fault('{maelstrom.ORDER_REPAIR}')", tr_lazy("keys.heal-everything"), id="nodes.heal"),
        Binding("E", f"inject_fault('{maelstrom.ORDER_FINISH}')", tr_lazy("keys.end-the-load-now"), id="nodes.finish"),
        Binding("question_mark", "help", tr_lazy("keys.help"), id="nodes.help"),
        Binding(
            "escape,ctrl+c,ctrl+q",
            "leave",
            tr_lazy("keys.leave"),
            tooltip=tr_lazy("nodes.help-leave"),
            id="nodes.leave",
        ),
    ]

    def __init__(
        self, recording: MaelstromRecording, runner: RunnerPipes | None = None, report: MaelstromReport | None = None
    ) -> None:
        super().__init__()
        self.scene = MaelstromViewState(MaelstromPlayback(recording), at=recording.now, focus=recording.plan.nodes[0])
        # so that a row shows some of each
        row_us = max(2_000, 200 * recording.plan.latency_ms, 250_000 / max(1, recording.plan.rate))
        self.scene.row_us = min(MAX_ROW_US, int(row_us))
        self._recording, self._runner = recording, runner  # no runner: the run is over
        self._interacted = False  # after any input, stay open even if the test passes
        self._text = Drawing(self._draw_text)
        self._text_pane = ScrollArea(self._text, id="text-pane")
        self._shown_text = ("", 0)  # the page and the finding that the pane's position belongs to
        if report is not None:
            self._show_report(report)

    def compose(self) -> ComposeResult:
        yield from super().compose()
        yield self._text_pane

    def on_mount(self) -> None:
        self.game.clock.start(self, self._frame)

    def paint(self, size: ScreenSize) -> Canvas:
        keys = _footer_keys(self.scene, live=self._runner is not None, wide=size[0] >= WIDE_FOOTER_WIDTH)
        canvas = draw_maelstrom(size, self.scene, self.render_state(keys))
        rows, styles = self.scene.text_rows, self._text_pane.styles
        self._text_pane.display = rows > 0
        if rows > 0:
            styles.offset, styles.width, styles.height = (1, size[1] - ROWS_BELOW_PAGE - rows), size[0] - 1, rows
            self._text.update()
        if self._shown_text != (text := (self.scene.page, self.scene.finding_index)):
            self._shown_text = text
            self._text_pane.scroll_target_y = self._text_pane.scroll_y = 0
        return canvas

    def _draw_text(self, canvas: Canvas) -> int:
        lines = render_text_lines(canvas, canvas.width, self.scene.text)
        canvas.paste(0, 0, lines)
        return lines.height

    async def _frame(self, elapsed_us: int) -> None:
        scene, recording, runner = self.scene, self._recording, self._runner
        if runner is None and scene.paused:
            return
        if runner is not None:
            ended = runner.has_ended()
            recording.refresh()
            if ended:
                self._runner, scene.paused, scene.at = None, True, recording.now
                self.run_worker(self._check_recording())
        if not scene.paused:
            scene.at = min(
                recording.now, max(scene.at + elapsed_us, (recording.now - MAX_LAG_US) * (runner is not None))
            )
            scene.paused = runner is None and scene.at == recording.now
        self.repaint()

    async def _check_recording(self) -> None:
        if self._recording.end_status != "done":
            self.app.exit(0)
            return
        self._show_report(report := await asyncio.to_thread(maelstrom.analyze_recording, self._recording))
        if report.verdict == "valid" and not self._interacted:
            self.app.exit(0)
        self.repaint()

    def _show_report(self, report: MaelstromReport) -> None:
        scene = self.scene
        scene.report, scene.verdict = report, maelstrom.report_lines(report)
        scene.paused, scene.remark = True, ""
        self._show_finding(0)
        scene.page = "why" if scene.trail.steps else "verdict"

    def _show_finding(self, index: int) -> None:
        scene = self.scene
        scene.finding_index = index
        if (finding := scene.finding) is not None:
            scene.trail = maelstrom.build_trail(self._recording, finding)
            if finding.ops:
                wrong = finding.ops[0]
                scene.at, scene.focus = wrong.ended or wrong.at, wrong.node
            lost = [step.message for step in scene.trail.steps if step.message and step.message.lost]
            if lost and finding.element is not None:  # show the lost message; the final read itself shows nothing
                scene.at = lost[0].arrived

    def _go_to(self, at: int) -> None:
        if not self.scene.paused:
            self.action_toggle_hold()
        self.scene.at, self.scene.scroll = max(0, min(self._recording.now, at)), 0
        if self.scene.page in TEXT_PAGES:
            self.scene.page = "map"

    def resolve_key(self, key: str) -> str:
        """Clear the previous key's remark and schedule a repaint on every key."""
        self._interacted, self.scene.remark = True, ""
        self.call_next(self.repaint)
        return super().resolve_key(key)

    def handle_click(self, target: ClickTarget, _clicks: int) -> None:
        self._interacted = True
        if target[0] == "node":
            self.scene.focus = target[1]
        elif target[0] == "second":
            self._go_to(int(target[1]))
        self.repaint()

    def on_mouse_scroll_up(self) -> None:
        self.action_scroll_by(-3)
        self.repaint()

    def on_mouse_scroll_down(self) -> None:
        self.action_scroll_by(3)
        self.repaint()

    def action_toggle_hold(self) -> None:
        scene = self.scene
        scene.paused = not scene.paused
        if self._runner is not None:
            self._runner.send(maelstrom.ORDER_HOLD if scene.paused else maelstrom.ORDER_RESUME)
            scene.at = self._recording.now
        elif not scene.paused:
            scene.at *= scene.at < self._recording.now
            scene.page = "map" if scene.page in TEXT_PAGES else scene.page

    def action_seek(self, delta: int) -> None:
        scene = self.scene
        self._go_to(scene.at + delta * {"space-time": 4 * scene.row_us, "map": 500_000}.get(scene.page, 100_000))

    def action_step(self, delta: int) -> None:
        """Step along the selected finding's trail, or from fault to fault if there is none."""
        scene, recording = self.scene, self._recording
        steps = [(item.message.arrived if item.message else item.at, item.sentence) for item in scene.trail.steps]
        steps = steps or [
            (fault.at, maelstrom.describe_fault_event(fault, recording.plan.nodes)) for fault in recording.faults
        ]
        if next_step := next((step for step in sorted(steps)[::delta] if (step[0] - scene.at) * delta > 0), None):
            self._go_to(next_step[0])
            scene.remark = next_step[1]

    def action_finding(self, delta: int) -> None:
        if self.scene.report is not None and self.scene.report.findings:
            self._show_finding((self.scene.finding_index + delta) % len(self.scene.report.findings))
            self.scene.paused, self.scene.page = True, "why" if self.scene.page == "verdict" else self.scene.page

    def action_scroll_by(self, rows: int) -> None:
        scene = self.scene
        if scene.page == "space-time":
            self._go_to(scene.at + rows * scene.row_us)
        elif scene.page == "map":
            self.action_focus_node(1 if rows > 0 else -1)
        elif scene.page in TEXT_PAGES:
            self._text_pane.scroll_lines(rows)
        else:
            scene.scroll = max(0, scene.scroll - rows)

    def action_scroll_pages(self, count: int) -> None:
        if self.scene.page in TEXT_PAGES:
            self._text_pane.scroll_pages(count)
        else:
            self.action_scroll_by(count * PAGE_ROWS)

    def action_zoom(self, delta: int) -> None:
        self.scene.zoomed_in = delta < 0

    def action_focus_node(self, delta: int) -> None:
        """Focus another node. The message list can also show all nodes."""
        names = [*self._recording.plan.nodes, *[""] * (self.scene.page == "messages")]
        self.scene.focus = names[(names.index(self.scene.focus) + delta) % len(names)]

    def action_page(self, page: str) -> None:
        scene = self.scene
        scene.page, scene.scroll = "map" if page == scene.page == "stderr" else page, 0
        scene.focus = scene.focus or self._recording.plan.nodes[0]

    def action_inject_fault(self, kind: str) -> None:
        recording, runner = self._recording, self._runner
        if runner is None or list(recording.phases) != ["load"]:
            self.scene.remark = tr("nodes.only-under-load")
            return
        recording.refresh()
        self.scene.at = recording.now
        for command, *arguments in _toggle_commands(
            kind, self.scene.focus or recording.plan.nodes[0], recording.fault_state_at(recording.now)
        ):
            runner.send(command, *arguments)

    def action_help(self) -> None:
        self.app.push_screen(HelpScreen(self, legend=tr_lazy("nodes.legend")))

    def action_leave(self) -> None:
        self.app.exit(0)


def _toggle_commands(kind: str, node: str, damage: maelstrom.FaultState) -> list[tuple[str, ...]]:
    """Return the commands for a fault key. Pressing it again on the same node undoes the fault."""
    if kind == "cut":
        side = {*damage.cut.nodes} if damage.cut is not None and damage.cut.kind == "cut" else set()
        arguments = [name for name in damage.nodes if name in side ^ {node}]
        return [("cut", *arguments) if 0 < len(arguments) < len(damage.nodes) else ("heal",)]
    if kind == "restart":
        return [("kill", node), ("restart", node)]
    affected = {"kill": damage.down, "pause": damage.paused, "slow": damage.slow}
    return [(maelstrom.REPAIR_KINDS[kind] if node in affected[kind] else kind, node)] if kind in affected else [(kind,)]


def _footer_keys(scene: MaelstromViewState, *, live: bool, wide: bool) -> KeyHints:
    leave, node = ("esc", tr("nodes.key-leave")), ("tab", tr("nodes.key-node"))
    if live and scene.page == "map":
        keys = (
            ("space", tr("nodes.key-go") if scene.paused else tr("nodes.key-stop")), node, ("C", tr("nodes.key-cut")),
            ("X", tr("nodes.key-kill")), ("P", tr("nodes.key-pause")), ("S", tr("nodes.key-slow")),
            ("H", tr("nodes.key-heal")), HELP_KEY, ("←", tr("nodes.key-back")), leave,
        )  # fmt: skip
        return tuple(key for key in keys if wide or key[0] not in ("S", "←"))
    if scene.page in TEXT_PAGES:
        page_keys: KeyHints = (("↑↓", tr("nodes.key-scroll")),)
    else:
        running = tr("nodes.key-go") if live else tr("nodes.key-play")
        page_keys = (("space", running if scene.paused else tr("nodes.key-stop")), ("←→", tr("nodes.key-time")))
        page_keys += (("-+", tr("nodes.key-zoom")),) if scene.page == "space-time" else (node,)
    trail = (("[]", tr("nodes.key-step")), ("{}", tr("nodes.key-wrong"))) if scene.finding else ()
    return (*page_keys, *trail, HELP_KEY, leave)
