"""Views of a share code: the text to share, or the result of verifying a pasted code."""

from __future__ import annotations

from dataclasses import dataclass, replace
from enum import Enum

from capgame.errors import BadInput
from capgame.game.decisions import describe_settings
from capgame.game.results.schema import RunResult
from capgame.game.runs import ScoredRun
from capgame.i18n import tr, tr_prose
from capgame.records.homepage import find_homepage
from capgame.records.links import ShareLink
from capgame.records.replay_file import Replay
from capgame.records.share_code import encode_run
from capgame.records.share_text import STARS_MAX, format_outcome, format_share_text
from capgame.sim.nemesis.descriptions import fault_label
from capgame.values.units import format_duration
from capgame.views.wording.scenarios import describe_scenario

MAX_MOVES_SHOWN = 6
PASTED_CODE_NAME = "code"  # the name that error messages use for it


class CodeState(Enum):
    """The verification state of a code. The values are the words shown on screen."""

    SHARED = "shared"
    PLAYING = "playing"
    VERIFIED = "verified"
    REFUSED = "refused"
    NONE = "none"
    UNDECIDED = "undecided"
    UNUSABLE = "unusable"


STATE_BY_EXIT_CODE = {
    0: CodeState.VERIFIED,
    1: CodeState.REFUSED,
    2: CodeState.NONE,
    3: CodeState.UNDECIDED,
}


@dataclass(frozen=True, slots=True)
class CodeView:
    title: str
    state: CodeState
    sentences: tuple[str, ...]
    facts: tuple[tuple[str, str], ...] = ()  # ("came to", "won ★★★ 861 of 1000")
    line: str = ""  # the text to select and copy; may span several lines
    result: RunResult | None = None  # set if the code could be replayed
    is_attack: bool = False  # an attack with no defence yet, which the reader can play against
    notice: str = ""  # set if it was recorded under older rules
    player: str = ""  # who sent it, if the text around it says so
    target: str = ""  # names the score to beat
    files: tuple[str, ...] = ()  # a line about each file that the player has saved
    heading: str = ""  # of `line`, if that is not a run's code
    design: tuple[tuple[str, str], ...] = ()  # more facts, which would spoil the run for a reader who takes it on

    @property
    def settled(self) -> bool:
        """Whether the replay of the code has ended."""
        return self.state is not CodeState.PLAYING

    def with_design_shown(self) -> CodeView:
        return replace(self, facts=(*self.facts, *self.design), design=())


def own_code_view(
    run: ScoredRun,
    sent: str,
    *,
    site: str = "",
    bare: bool = False,
    went_back: bool | None = None,
    best_known: int | None = None,
) -> CodeView:
    """Return the view for sharing the player's own run. `sent` reports what happened to the clipboard.

    With a `site` the code becomes a link to it. `bare` shows only that link, for a player who has no shell.
    """
    try:
        share_text = format_share_text(run, find_homepage(), site, went_back, best_known=best_known)
        line = ShareLink(encode_run(run, went_back)).at(site) if site and bare else share_text
        sentences = (sent,)
    except BadInput as error:
        line = ""
        sentences = (str(error),)
    if is_attack_run(run):
        return CodeView(tr("puzzles.share-title"), CodeState.SHARED, sentences, attack_facts(run), line)
    facts = (*result_facts(run.result, went_back, is_own=True), *design_facts(run))
    return CodeView(tr("shared.title"), CodeState.SHARED, sentences, facts, line)


def pending_code_view(replay: Replay) -> CodeView:
    """Return the view shown while a code is being replayed, which presents its claims as unverified."""
    claims = replay.claims
    what = tr("shared.run", level=replay.level, seed=replay.seed)
    stars = min(STARS_MAX, int(float(claims["stars"])))  # a replay may claim any number
    outcome = format_outcome(claims["outcome"], stars, claims["score"], went_back=bool(replay.went_back))
    claim = tr("shared.claim", what=what, claims=outcome)
    return CodeView(tr("shared.pasted"), CodeState.PLAYING, (tr("shared.claims", says=claim),))


def code_verdict_view(exit_code: int, result: RunResult | None, message: str) -> CodeView:
    """Return the view of a checked code. `message` holds any accompanying messages, one per line."""
    state = STATE_BY_EXIT_CODE.get(exit_code, CodeState.UNDECIDED)
    sentences = tuple(filter(None, map(str.strip, message.splitlines())))
    if state is CodeState.VERIFIED:
        sentences = (tr("shared.verified"), *sentences)
    return CodeView(tr("shared.pasted"), state, sentences, result=result)


def is_attack_run(run: ScoredRun) -> bool:
    return run.level.is_attack and not run.result.moves


def attack_facts(run: ScoredRun) -> tuple[tuple[str, str], ...]:
    """Return an attack's facts. The faults come last, so that they can be hidden from a defender."""
    from capgame.game.puzzles.defence import describe_attack  # imported late to keep start-up fast

    assert run.level.puzzle_spec is not None, "an attack keeps its puzzle's `chair` key"
    what, outcome = describe_attack(run)
    return (
        (tr("puzzles.fact-what"), what),
        (tr("puzzles.fact-claim"), tr_prose(run.level.puzzle_spec.claim)),
        (tr("puzzles.fact-alone"), outcome),
        (
            tr("puzzles.fact-faults"),
            " · ".join(f"{format_duration(fault.at)} {fault_label(fault)}" for fault in run.level.faults),
        ),
    )


def result_facts(result: RunResult, went_back: bool | None, *, is_own: bool = False) -> tuple[tuple[str, str], ...]:
    """A replay can't show whether its player rewound, so for somebody else's run that is only their word."""
    unassisted = tr("shared.unassisted" if is_own else "verdict.in-one-go")
    how = tr("records.assisted") if went_back else unassisted
    scenario = describe_scenario(result)
    return (
        (tr("shared.level"), f"{tr_prose(result.level.title)} ({result.level.id})"),
        (
            tr("shared.result"),
            tr(
                "shared.of-1000",
                outcome=format_outcome(result.outcome, result.stars, result.score, went_back=bool(went_back)),
            ),
        ),
        *([(tr("drill.scenario"), scenario)] if scenario else []),
        *([] if went_back is None else [(tr("verdict.fact-how"), how)]),
        (tr("shared.points"), tr("shared.halves", points=result.uptime.points, points2=result.truth.points)),
    )


def design_facts(run: ScoredRun) -> tuple[tuple[str, str], ...]:
    """Return how a run was played: its strategy, its settings and its moves."""
    done = list(run.result.runbook) or [move.display_text for move in run.result.moves_done]
    more = [tr("screens.and-more", count=len(done) - MAX_MOVES_SHOWN)] if len(done) > MAX_MOVES_SHOWN else []
    return (
        (tr("shared.with"), tr("shared.offer-night", offer=run.result.offer, seed=run.result.seed)),
        *([(tr("shared.settings"), " · ".join(plan.values()))] if (plan := describe_settings(run)) else []),
        (tr("screens.moves-row"), " · ".join([*done[:MAX_MOVES_SHOWN], *more]) or tr("report.none")),
    )
