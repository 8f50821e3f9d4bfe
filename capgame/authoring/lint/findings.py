"""Lint findings, and the one-line descriptions of runs that they contain."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, replace

from capgame.analyses.reruns.outcome import TrialOutcome, TrialOutcomes
from capgame.errors import BadInput, with_advice
from capgame.game.results.schema import RunResult, SloResult
from capgame.game.runs import ScoredRun
from capgame.game.scenarios import severity
from capgame.game.shell_commands import command_for_result
from capgame.i18n import join_names, tr, tr_lazy
from capgame.levels.level import Level
from capgame.values.units import PERCENT_PPM, format_share

SCHEMA_RULE = "schema"
CRASH_RULE = "crash"  # listed only in a report that has such a finding
CRASH_ADVICE = tr_lazy("crashes.lint-advice")


@dataclass(frozen=True, slots=True)
class LintFinding:
    """A problem in a level: the rule, what was `tried` and what `happened`. A note does not fail the lint."""

    rule: str
    where: str  # file:line:column, or the file
    tried: str
    happened: str
    rerun_command: str = ""  # a shell command that reproduces it; empty if no run does
    is_note: bool = False
    advice: str = ""  # overrides the rule's advice
    unwanted_win: RunResult | None = None  # a run that has to lose
    better_run: RunResult | None = None  # a run that beats the play that is called best
    position: str = ""  # see `Problem.position`
    measured: str = ""  # `happened` with only the advice that runs have confirmed


def schema_findings(error: BadInput) -> list[LintFinding]:
    findings = []
    for problem in error.problems:
        happened = with_advice(problem.complaint, problem.advice)
        findings.append(
            LintFinding(SCHEMA_RULE, problem.where, str(problem.thing), happened, position=problem.position)
        )
    return findings


def finding_for_run(
    level: Level,
    rule: str,
    tried: str,
    outcome: TrialOutcome,
    *,
    where: str = "",
    note: bool = False,
    advice: str = "",
) -> LintFinding:
    """Return a finding that describes how a run ended, with the command to rerun it, or a drill's worst scenario."""
    if outcome.crash is not None:
        happened = tr("crashes.happened", reason=outcome.crash.reason)
        return LintFinding(rule, where or level.path, tried, happened, outcome.crash.command, note, CRASH_ADVICE)
    worst = max(outcome.result.scenarios, key=severity, default=outcome.result)
    command = command_for_result(ScoredRun(level, worst))
    return LintFinding(rule, where or level.path, tried, describe_ending(outcome.result), command, note, advice)


def finding_for_unwanted_win(
    level: Level, rule: str, tried: str, outcome: TrialOutcome, where: str = ""
) -> LintFinding:
    return replace(finding_for_run(level, rule, tried, outcome, where=where), unwanted_win=outcome.result)


def crash_findings(level: Level, outcomes: TrialOutcomes) -> Iterator[LintFinding]:
    """Yield a finding for each run that crashed."""
    for trial, outcome in outcomes.items():
        if outcome.crash is not None:
            finding = finding_for_run(level, CRASH_RULE, ", ".join((trial.offer, *trial.moves)), outcome)
            yield replace(finding, happened=with_advice(finding.happened, finding.advice))


def describe_ending(result: RunResult) -> str:
    """Describe a run's score or the reasons for its loss, a drill's worst scenario, and any moves that were refused."""
    refused = [tr("linter.refused", line=move.line, why=move.why) for move in result.moves if move.refused]
    ending = _describe_win(result) if result.won else _describe_loss(result)
    if result.scenarios:
        ending = tr("lint.in-worst-scenario", ending=ending, scenario=result.cause)
    return tr("words.semicolon").join([ending, *refused])


def _describe_win(result: RunResult) -> str:
    return tr("linter.won", score=result.score, stars=result.stars)


def _describe_loss(result: RunResult) -> str:
    slos = (("uptime", result.uptime), ("truth", result.truth))
    missed = [tr(f"cli.head-{name}") + f" {_describe_missed_slo(slo)}" for name, slo in slos if slo.overspent]
    broken = [tr("pages.contract-broken", name=name) for name, state in result.contracts.items() if state == "broken"]
    return tr("linter.lost", reasons=join_names([*missed, *broken], ""))


def _describe_missed_slo(slo: SloResult) -> str:
    return tr("linter.of-promised", value=_format_percent(slo.value), slo=_format_percent(slo.slo))


def _format_percent(share: float) -> str:
    """Format a share with two decimals, rounding down so that a missed SLO never appears to be met."""
    return format_share(int(share * 1_000_000) // (PERCENT_PPM // 100) * (PERCENT_PPM // 100))
