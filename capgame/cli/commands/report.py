"""`capgame report`: export a run as a playback page, an image, Markdown or an asciicast, or a history as a page."""

from __future__ import annotations

import argparse
from collections.abc import Callable, Collection, Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from typing import NamedTuple

from capgame import week as weeks
from capgame.checkers.history.formats.etcd_folder import group_reports
from capgame.cli.arguments import LOAD, CliArgument, CliCommand, available_cores, parse_arguments
from capgame.cli.checking.summary import worst_exit_code
from capgame.cli.commands import check
from capgame.cli.hidden_answers import ANSWER_FLAGS, check_answer_flags, level_to_share
from capgame.cli.output import print_error
from capgame.cli.outputs import check_command_output
from capgame.cli.progress import account_status
from capgame.cli.recordings import STDIN, load_one_recording, names_a_file, protect_other_run, verify_with_progress
from capgame.cli.report_worker import analysis_in_worker
from capgame.cli.week_codes import open_week_code
from capgame.errors import BadInput, Problem, Undecided, sanitize, suggest_name
from capgame.game.results.schema import RunResult
from capgame.game.script import SessionHook
from capgame.i18n import about_another_player, join_names, tr, tr_lazy
from capgame.records.replay_file import BYTES_MAX
from capgame.records.submissions.extraction import find_recordings
from capgame.records.submissions.recording import Recording
from capgame.records.verification import Unverified, load_replay_level
from capgame.render.report.asciicast import asciicast, parse_size
from capgame.render.report.capture import CapturedRun, FrameRecorder
from capgame.render.report.card import social_card
from capgame.render.report.history_page import history_page
from capgame.render.report.markdown import markdown_report
from capgame.render.report.playback_page import playback_page
from capgame.runtime import file_kinds
from capgame.runtime.named_files import write_text
from capgame.runtime.text_encoding import decode_text
from capgame.tui.terminal.capabilities import configured_site_url


class ReportFile(NamedTuple):
    """What a format may need to know besides the run."""

    name: str
    site: str  # where the game can be played in a browser
    size: tuple[int, int]  # of a recorded terminal


REPORT_FORMATS: Mapping[str, Callable[[CapturedRun, ReportFile], str]] = {
    "html": lambda run, file: playback_page(run, file.name, file.site),
    "svg": lambda run, _: social_card(run),
    "md": lambda run, file: markdown_report(run, file.name, file.site),
    "cast": lambda run, file: asciicast(run, file.size),
}
FORMATS_WITH_FRAMES = ("html", "cast")
REPORT_ARGUMENTS = (
    CliArgument("RUN", tr_lazy("usage.report-run"), repeatable=True),
    CliArgument("--out", tr_lazy("usage.report-out"), "FILE", repeatable=True, writes=file_kinds.REPORT),
    CliArgument("--format", tr_lazy("usage.report-format", forms=", ".join(REPORT_FORMATS)), "F", repeatable=True),
    CliArgument("--size", tr_lazy("usage.report-size"), "WxH"),
    CliArgument("--replace", tr_lazy("usage.report-replace")),
    *ANSWER_FLAGS,
    CliArgument("--model", tr_lazy("usage.report-model"), "M"),
    CliArgument("--workload", tr_lazy("usage.report-workload"), "W"),
    LOAD,
)
REPORT_EXAMPLES = ("capgame report mine.capreplay --out mine.html", "capgame report history.edn --model cas-register")


def run_report(options: argparse.Namespace) -> int:
    """Simulate the recording again and report on that run, not on what the recording claims.

    A run scored under older rules is reported under today's and exits with 3, as in `capgame replay`.
    """
    if _is_history(options):
        check_answer_flags(options, shares_level=False, advice=tr("cli.leave-out"))
        return _report_history(options)
    recording = load_one_recording(options.run, "report")
    if not options.replace:
        for path in options.out:
            protect_other_run(path, "--out", recording, options.argv, tr("cli.other-file-there"))
    is_week = weeks.is_week_code(recording.code)
    check_answer_flags(options, shares_level=not is_week, advice=tr("cli.leave-out"))
    if is_week:
        return _report_week(recording, options)
    replay = recording.replay
    outputs = _output_formats(options, f"{replay.level}-{replay.seed.strip()}", REPORT_FORMATS)
    size, site = parse_size(options.size), configured_site_url()
    level = load_replay_level(replay)
    if (shared := level_to_share(level, options)) is not level:
        recording = replace(recording, found=replace(replay, source=shared.source))
    recorder = FrameRecorder(shared)
    needs_frames = any(format_ in FORMATS_WITH_FRAMES for format_ in outputs.values())
    hooks = recorder.hooks if needs_frames else ()
    jobs = available_cores()
    worker_jobs = jobs if needs_frames else 1  # without frames, this process has nothing to do meanwhile
    texts = {}
    with analysis_in_worker(recording.replay, shared, worker_jobs) as analysis:
        result, code = _play_recording(recording, recorder.on_session_start, hooks)
        with account_status(result.events), about_another_player():
            captured = recorder.finish(result, replay.went_back, jobs=jobs, analysis=analysis)
            for path, format_ in outputs.items():
                texts[path] = REPORT_FORMATS[format_](captured, ReportFile(path.name, site, size))
    _write_files(texts)
    return code


def _play_recording(
    recording: Recording, on_start: SessionHook, hooks: Sequence[tuple[int, SessionHook]]
) -> tuple[RunResult, int]:
    """Return the recording's result under today's rules, and the command's exit code."""
    try:
        return verify_with_progress(recording, on_start, hooks).result, 0
    except Unverified as unverified:
        if unverified.today is None:
            raise
        print_error(str(unverified))
        return unverified.today, unverified.exit_code


def _report_week(recording: Recording, options: argparse.Namespace) -> int:
    from capgame.render.report.week_report import WEEK_REPORT_FORMATS

    replayed = open_week_code(recording)
    outputs = _output_formats(options, f"week-{weeks.strip_edition(replayed.record.name)}", WEEK_REPORT_FORMATS)
    site = configured_site_url()
    _write_files({path: WEEK_REPORT_FORMATS[format_](replayed, site) for path, format_ in outputs.items()})
    return replayed.exit_code


def _write_files(texts: Mapping[Path, str]) -> None:
    for path, text in texts.items():
        write_text(str(path), "--out", [text])
        print(sanitize(f"{path}: {len(text.encode()) / 1000:,.0f} kB"))


def _is_history(options: argparse.Namespace) -> bool:
    """Return whether the input is a history: a model is given, or the file has neither a replay nor a share code."""
    if options.model or options.workload:
        return True
    name, *others = options.run or [STDIN]
    if others or name == STDIN or not names_a_file(name) or not Path(name).is_file():  # a pipe can be read only once
        return False
    try:
        with Path(name).open("rb") as file:
            text = decode_text(file.read(BYTES_MAX))
    except UnicodeDecodeError:  # compressed, or cut in the middle of a character
        return True
    except OSError:  # reported when the file is read again
        return False
    return not find_recordings(text, name)


def _report_history(options: argparse.Namespace) -> int:
    """Write a history's page, and return the exit code that `capgame check` would."""
    if len(options.run) != 1 or len(group_reports(options.run)) != 1:
        raise BadInput(Problem("report", " ".join(options.run), tr("cli.one-history"), tr("cli.one-history-advice")))
    name = "history" if options.run[0] == STDIN else Path(options.run[0]).name
    outputs = _output_formats(options, Path(name).stem, ("html",))
    flags = [f"--{name}={value}" for name in ("model", "workload") if (value := getattr(options, name))]
    (checked,) = check.check_histories(parse_arguments("capgame check", check.CHECK_ARGUMENTS, [*options.run, *flags]))
    if checked.model is None or checked.result is None or checked.recorded is None:
        raise checked.input_error or Undecided(f"{checked.name}: {checked.reason}")
    # The page may be shared, so leave out the history's folder.
    lines = [line.replace(checked.name, name) for line in checked.report_lines]
    text = history_page(name, checked.model, checked.result, checked.recorded, lines)
    _write_files(dict.fromkeys(outputs, text))
    return worst_exit_code([checked])


def _output_formats(options: argparse.Namespace, name: str, formats: Collection[str]) -> dict[Path, str]:
    """Return the format of each output file. Raises BadInput if a default name is taken."""
    outputs = {
        Path(out): _validate_format("--out", Path(out).suffix.lower().removeprefix("."), out, formats)
        for out in options.out
    }
    requested = [_validate_format("--format", format_, format_, formats) for format_ in options.format]
    for format_ in requested or ([] if outputs else ["html"]):
        path = f"{name}.{format_}"
        check_command_output(path, "--out", file_kinds.REPORT, REPORT_ARGUMENTS, options)
        outputs[Path(path)] = format_
    return outputs


def _validate_format(option: str, format_: str, value: str, formats: Collection[str]) -> str:
    if format_ not in formats:
        expected = (
            join_names(list(formats), "or")
            if option == "--format"
            else tr("cli.a-file-ending", endings=", ".join(f".{suffix}" for suffix in formats))
        )
        raise BadInput(Problem(option, value, expected, suggest_name(format_, formats)))
    return format_


REPORT_COMMAND = CliCommand(REPORT_ARGUMENTS, REPORT_EXAMPLES, run_report)
