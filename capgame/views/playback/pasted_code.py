"""Replays a pasted code, and returns the view of its verdict."""

from __future__ import annotations

from dataclasses import replace

from capgame.errors import CapgameError, Undecided
from capgame.game.results.schema import RunResult
from capgame.game.runs import ScoredRun
from capgame.i18n import tr
from capgame.records.replay_file import Replay
from capgame.records.share_code import without_later_codes
from capgame.records.share_text import format_outcome
from capgame.views.rival import describe_target
from capgame.views.share_code import (
    PASTED_CODE_NAME,
    CodeState,
    CodeView,
    attack_facts,
    code_verdict_view,
    design_facts,
    is_attack_run,
    result_facts,
)


def verify_pasted_code(text: str) -> CodeView:
    """Replay the first code or replay in the text, however long that takes, and return the verdict."""
    from capgame.records.submissions.extraction import extract_recordings
    from capgame.records.verification import Unverified, verify

    recording = extract_recordings(without_later_codes(text), PASTED_CODE_NAME)[0]
    try:
        replay = recording.replay
        run = verify(replay)
    except CapgameError as error:
        if isinstance(error, Unverified) and error.today is not None:
            return replayed_code_view(error.replay, error.today, verified=False, player=recording.player)
        return code_verdict_view(error.exit_code, None, error.beside(PASTED_CODE_NAME))
    if is_attack_run(run):
        from capgame.game.puzzles.defence import original_puzzle

        dare = (tr("puzzles.dare"), *(() if original_puzzle(run.level) else (tr("puzzles.own-puzzle"),)))
        facts = attack_facts(run)[:-1]
        return CodeView(
            tr("puzzles.pasted-title"),
            CodeState.VERIFIED,
            dare,
            facts,
            result=run.result,
            is_attack=True,
            player=recording.player,
        )
    custom_level_note = tr("shared.own-level", id=run.level.id)
    return replayed_code_view(
        replay, run.result, message="" if run.level.shipped else custom_level_note, player=recording.player
    )


def replayed_code_view(
    replay: Replay, result: RunResult, *, verified: bool = True, message: str = "", player: str = ""
) -> CodeView:
    """Return the view of a replayed recording. Only one from older rules may differ from `result`."""
    from capgame.records.verification import load_replay_level, older_rules_notice

    notice = older_rules_notice(replay, result)
    view = code_verdict_view(0 if verified else Undecided.exit_code, result, f"{notice}\n{message}")
    outcome = format_outcome(result.outcome, result.stars, result.score, went_back=bool(replay.went_back))
    facts = result_facts(result, replay.went_back)
    design = design_facts(ScoredRun(load_replay_level(replay), result))
    return replace(
        view, target=describe_target(outcome, player), facts=facts, design=design, notice=notice, player=player
    )
