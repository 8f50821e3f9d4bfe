"""`capgame test`: Maelstrom's `test` command, with its flags and exit codes.

The harness is `capgame.tools.maelstrom`.
"""

from __future__ import annotations

import argparse
import os
import shlex
import shutil
import sys
import time
import traceback
from collections.abc import Iterable, Sequence
from contextlib import suppress
from dataclasses import replace
from pathlib import Path
from typing import TYPE_CHECKING

from capgame import __version__
from capgame.cli import arguments
from capgame.cli.arguments import CliCommand
from capgame.cli.maelstrom import ignored_flags
from capgame.cli.maelstrom.ignored_flags import IgnoredFlag
from capgame.cli.maelstrom.node_logs import check_node_logs, write_node_logs
from capgame.cli.maelstrom.options import (
    AGAIN,
    BIN,
    CHALLENGE,
    OUT,
    SEED,
    TEST_ARGUMENTS,
    TEST_SETTINGS,
    build_test_plan,
    given_flags,
    parse_choice,
    parse_integer,
    reject_together,
    split_program_arguments,
)
from capgame.cli.maelstrom.runner_process import run_in_subprocess
from capgame.cli.output import print_error, print_json, print_log
from capgame.cli.outputs import check_declared_outputs
from capgame.errors import BadInput, CapgameError, Crashed, Problem, sanitize
from capgame.i18n import tr, tr_lazy
from capgame.render.text import hanging_indent
from capgame.runtime import gc
from capgame.runtime.named_files import write_text
from capgame.runtime.output_guard import is_stream
from capgame.tools import maelstrom
from capgame.tools.maelstrom import MaelstromPlan, MaelstromRecording, MaelstromReport, ReplayScript, VerdictLine
from capgame.values.seed import pronounceable_seed

if TYPE_CHECKING:
    from capgame.records.progress import Progress


PROGRAM, SUMMARY = "capgame test", tr_lazy("usage.test")
VERDICT_EXIT_CODES = {"valid": 0, "invalid": 1, "unknown": 2}
EXIT_BAD_ARGUMENTS, EXIT_CRASHED, EXIT_INTERRUPTED = 254, 255, 130
STORE_FOLDER, RECORDING_SUFFIX = "store", ".captest"
LATEST_LINK = f"latest{RECORDING_SUFFIX}"
ANSI_STYLES = {
    "valid": "1;32", "invalid": "1;31", "unknown": "1;33", "title": "1", "wrong": "35", "fault": "31", "lost": "31",
    "muted": "2",
}  # fmt: skip
TEST_EXAMPLES = (
    "capgame test -w echo --bin ./node.py --node-count 1 --time-limit 10",
    "capgame test -w broadcast --bin ./node --time-limit 20 --nemesis partition",
)
PROGRAM_ARGUMENTS = arguments.CliArgument("ARGS", "", repeatable=True)  # those after `--`, which may name its inputs
TEST_ABOUT = (tr_lazy("usage.test-about"),)


def main(argv: Sequence[str]) -> int:
    """Return 0 if valid, 1 if invalid, 2 if unknown, 254 for bad arguments, 255 if the nodes or capgame failed."""
    try:
        capgame_args, program_args = split_program_arguments(argv)
        options = arguments.parse_arguments(PROGRAM, TEST_ARGUMENTS, capgame_args)
        if options.help or options.version:
            help_text = arguments.help_text(PROGRAM, SUMMARY, TEST_ARGUMENTS, TEST_EXAMPLES, TEST_ABOUT)
            print(help_text if options.help else f"capgame {__version__}")
            return 0
        options.args = program_args
        check_declared_outputs((*TEST_ARGUMENTS, PROGRAM_ARGUMENTS), options)
        return run_test(options)
    except CapgameError as error:
        print_error(str(error))
        return EXIT_CRASHED if isinstance(error, Crashed) else EXIT_BAD_ARGUMENTS
    except Exception as error:
        print_error(tr("cli.crashed", name=type(error).__name__, traceback=traceback.format_exc()))
        return EXIT_CRASHED


def run_test(options: argparse.Namespace) -> int:
    flags = given_flags(options)
    if options.explain is not None:
        topic = parse_choice("--explain", options.explain, maelstrom.TOPICS)
        _report_ignored(options, ignored_flags.ignored_by_mode(flags, "--explain", ["--plain"]))
        _print_lines(maelstrom.explain_topic(topic))
        return 0
    if options.challenges:
        used = ["--plain", "--json", "--saves"]
        _report_ignored(options, ignored_flags.ignored_by_mode(flags, "--challenges", used))
        return _list_challenges(options)
    if options.look is not None:
        reject_together(options, "--look", [*TEST_SETTINGS, BIN, AGAIN, CHALLENGE, SEED, OUT])
        used = [
            "--plain",
            "--json",
            "--history",
            "--logs",
            *(["--saves", "--ink"] if _look_uses_screen(options) else []),
        ]
        _report_ignored(options, ignored_flags.ignored_by_mode(flags, "--look", used))
        recording = MaelstromRecording(Path(options.look))
        _check_logs_option(options, recording.plan)
        return _view_recording(options, recording)
    plan, script = build_test_plan(options)
    _check_logs_option(options, plan)
    runs = parse_integer("--test-count", options.test_count or "1", 1_000_000)
    if runs > 1:
        reject_together(options, "--test-count", [arguments.JSON] * options.json)
    live = runs == 1 and _uses_screen(options)
    _report_ignored(options, ignored_flags.ignored_by_run(flags, plan, live=live))
    for _ in range(runs):
        seeded = replace(plan, seed=plan.seed or pronounceable_seed(int.from_bytes(os.urandom(4))))
        if code := _run_once(options, seeded, script, live=live):
            return code
    return 0


def _check_logs_option(options: argparse.Namespace, plan: MaelstromPlan) -> None:
    if options.logs is not None:
        check_node_logs(options.logs, plan.nodes)


def _report_ignored(options: argparse.Namespace, ignored: Sequence[IgnoredFlag]) -> None:
    """Print them to stderr now, and keep them for `--json`."""
    options.ignored = ignored
    for entry in ignored:
        print_error(str(entry))


def _uses_screen(options: argparse.Namespace) -> bool:
    logs = options.log_stderr or options.log_net_send or options.log_net_recv
    terminal = all(stream is not None and stream.isatty() for stream in (sys.stdin, sys.stdout))
    return terminal and os.environ.get("TERM") != "dumb" and not (options.json or options.plain or logs)


def _look_uses_screen(options: argparse.Namespace) -> bool:
    """Whether `--look` opens the screen."""
    return _uses_screen(options) and not (options.history or options.logs)


def _run_once(options: argparse.Namespace, plan: MaelstromPlan, script: ReplayScript | None, *, live: bool) -> int:
    path = _create_recording_file(options, plan)
    if not options.json:  # also before the screen, which takes a moment to load
        duration = f"{maelstrom.planned_duration_s(plan):g}"
        print_error(tr("nodes.begins", workload=plan.workload, count=len(plan.nodes), seconds=duration, path=path))
    if live:
        return _report_result(options, _run_with_screen(options, plan, path, script), ran=True)
    try:
        maelstrom.run_plan(plan, path, script, _logging_hooks(options))
    except KeyboardInterrupt:
        print_error(tr("nodes.interrupted", path=shlex.quote(str(path))))
        return EXIT_INTERRUPTED
    with gc.gc_paused():
        return _report_result(options, maelstrom.analyze_recording(MaelstromRecording(path)), ran=True)


def _logging_hooks(options: argparse.Namespace) -> maelstrom.HarnessHooks:
    def stderr(node: str, text: bytes) -> None:
        print_log("\n".join(f"{node}  {line.expandtabs(4)}" for line in text.decode(errors="replace").splitlines()))

    def trace(direction: str, line: str) -> None:
        if options.log_net_send if direction == "send" else options.log_net_recv:
            print_log(f"{direction} {line}")

    traced = options.log_net_send or options.log_net_recv
    return maelstrom.HarnessHooks(print_error, stderr if options.log_stderr else None, trace if traced else None)


def _create_recording_file(options: argparse.Namespace, plan: MaelstromPlan) -> Path:
    """Create an empty recording file: `--out`, or a new one in `store/`, the folder that Maelstrom uses."""
    if options.out is not None and is_stream(options.out):  # the recording is read back
        raise BadInput(Problem("--out", options.out, tr("errors.a-file"), tr("cli.another-name")))
    try:
        if options.out is not None:
            Path(options.out).write_bytes(b"")
            return Path(options.out)
        Path(STORE_FOLDER).mkdir(exist_ok=True)
        stem, number = f"{plan.workload}-{time.strftime('%Y%m%d-%H%M%S')}", 1
        while True:
            path = Path(STORE_FOLDER, f"{stem}{f'-{number}' * (number > 1)}{RECORDING_SUFFIX}")
            with suppress(FileExistsError):
                path.touch(exist_ok=False)
                break
            number += 1
    except OSError as error:
        advice = tr("nodes.out-advice", why=error.strerror)
        raise BadInput(Problem("--out", options.out or STORE_FOLDER, tr("cli.a-writable-place"), advice)) from None
    with suppress(OSError):  # a file system without symbolic links
        Path(STORE_FOLDER, LATEST_LINK).unlink(missing_ok=True)
        Path(STORE_FOLDER, LATEST_LINK).symlink_to(path.name)
    return path


def _run_with_screen(
    options: argparse.Namespace, plan: MaelstromPlan, path: Path, script: ReplayScript | None
) -> MaelstromReport:
    """Run the test in a subprocess while this process shows its recording as it grows.

    Drawing therefore never delays a message, and watching live uses the same code as viewing a finished recording.
    """
    ink = _parse_ink(options)
    with run_in_subprocess(plan, path, script) as (orders, errors):
        with gc.gc_paused():
            from capgame.tools.maelstrom.viewer.screen import RunnerPipes, watch_test
        report = watch_test(path, RunnerPipes(orders, errors), saves=options.saves, ink=ink)
    return report or maelstrom.analyze_recording(MaelstromRecording(path))


def _parse_ink(options: argparse.Namespace) -> str:
    return parse_choice("--ink", options.ink, ("full", "line", "ascii")) if options.ink else ""


def _view_recording(options: argparse.Namespace, recording: MaelstromRecording) -> int:
    with gc.gc_paused():
        report = maelstrom.analyze_recording(recording)
    if _look_uses_screen(options):
        with gc.gc_paused():
            from capgame.tools.maelstrom.viewer.screen import inspect_report
        inspect_report(report, saves=options.saves, ink=_parse_ink(options))
    return _report_result(options, report, ran=False)


def _report_result(options: argparse.Namespace, report: MaelstromReport, *, ran: bool) -> int:
    recording = report.recording
    if options.json:
        print_json(maelstrom.report_to_json(report) | {"ignored_flags": [entry._asdict() for entry in options.ignored]})
    else:
        _print_lines(maelstrom.report_lines(report))
    passed = _save_passed_challenges(options, report) if ran and report.passed and options.again is None else []
    if not options.json:
        _print_lines([*passed, *(_next_steps(options, report) if ran and recording.ops else ())])
    _export_files(options, recording)
    if recording.end_status == "failed":
        return EXIT_CRASHED
    return EXIT_INTERRUPTED if ran and recording.end_status != "done" else VERDICT_EXIT_CODES[report.verdict]


def _next_steps(options: argparse.Namespace, report: MaelstromReport) -> list[VerdictLine]:
    path = shlex.quote(str(report.recording.path))
    program = shlex.join([options.bin, *["--"] * bool(options.args), *options.args])
    steps = [VerdictLine(""), VerdictLine(tr("nodes.next-look"), f"capgame test --look {path}", "code")]
    if report.verdict == "invalid":
        rerun = f"--again {path}"
        if all(finding.kind == "target" for finding in report.findings):  # --again would repeat a low load
            rerun = f"--challenge {report.recording.plan.challenge}"
        steps.append(VerdictLine(tr("nodes.next-again"), f"capgame test {rerun} --bin {program}", "code"))
    return steps


def _export_files(options: argparse.Namespace, recording: MaelstromRecording) -> None:
    if options.history is not None:
        edn = not options.history.lower().endswith((".json", ".jsonl"))
        write_text(options.history, "--history", maelstrom.export_history(recording, edn=edn))
    if options.logs is not None:
        write_node_logs(options.logs, recording)


def _open_save(options: argparse.Namespace) -> Progress:
    from capgame.records.progress import Progress
    from capgame.runtime.saves_folder import saves_folder

    return Progress(saves_folder(options.saves))


def _save_passed_challenges(options: argparse.Namespace, report: MaelstromReport) -> list[VerdictLine]:
    """Record the passed challenges in the save, and return the lines that announce them."""
    progress = _open_save(options)
    progress.pass_challenges(report.passed, report.recording.plan.seed)
    if progress.warning:
        print_error(progress.warning)
    next_name = maelstrom.next_challenge(progress.challenges, after=report.passed[-1])
    lines = [
        VerdictLine(""),
        VerdictLine("", tr("nodes.passed", names=", ".join(report.passed), count=len(report.passed)), "valid"),
    ]
    return [*lines, VerdictLine("", tr("nodes.path-next", name=next_name), "code")] if next_name else lines


def _list_challenges(options: argparse.Namespace) -> int:
    passed = _open_save(options).challenges
    if options.json:
        print_json(
            [
                {"name": name, "about": challenge.describe(), "passed": name in passed}
                for name, challenge in maelstrom.CHALLENGES.items()
            ]
        )
    else:
        _print_lines(maelstrom.challenge_list_lines(passed))
    return 0


def _print_lines(lines: Iterable[VerdictLine]) -> None:
    """Print the lines. They are wrapped only on a terminal, and commands meant for copying never are."""
    terminal = sys.stdout.isatty()
    width = min(120, shutil.get_terminal_size().columns) if terminal else 0
    coloured = terminal and not os.environ.get("NO_COLOR") and os.environ.get("TERM") != "dumb"
    for head, text, tone in lines:
        line = (
            "\n".join(hanging_indent(head, text, width)) if width and text and tone != "code" else sanitize(head + text)
        )
        print(f"\x1b[{ANSI_STYLES[tone]}m{line}\x1b[0m" if coloured and tone in ANSI_STYLES else line)


TEST_COMMAND = CliCommand(TEST_ARGUMENTS, TEST_EXAMPLES, run_test, TEST_ABOUT, main)
