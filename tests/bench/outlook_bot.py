"""Report the stars of a bot that follows the outlook, on the main line. The hard levels should not give it three.

    python tests/bench/outlook_bot.py [--all-moves] [LEVEL[:SEED] ...]

It has the reference's strategy. Wherever a skip would stop, it makes the move with the best outlook until none gains.
It chooses among the reference's moves, with their amounts, or with `--all-moves` among all that the keys offer.
"""

from __future__ import annotations

import sys

import capgame
from capgame.analyses.outlook.answer import OutlookQuery
from capgame.analyses.outlook.run import play_outlook
from capgame.game.headless import RunChoices, build_move_script, finish_run
from capgame.game.scoring.budgets import compute_score
from capgame.game.session import Session
from capgame.moves import Move
from capgame.moves.validation import suggest_arguments
from capgame.reruns.steps import finish
from capgame.sim.stepped import run_stepped
from capgame.views.preview.dispatch import wants_outlook
from capgame.views.preview.known import KnownState
from capgame.views.shift.builder import build_shift_view
from capgame.views.shift.decisions import next_decision_time

MAIN_LINE = (
    "just-looking overbooked two-out-of-three keep-the-receipt two-box-offices home-crowd volunteers-wanted "
    "opening-night closing-night rain-or-shine skeleton-crew any-port"
)
MIN_GAIN = 5  # points; less would not show on a bar


def merit(session: Session, move: Move | None) -> int:
    """Return the outlook's score, without the cap on a loss."""
    outlook = finish(play_outlook(OutlookQuery.of(session, move)))
    scores = []
    for service, end in zip(session.services, outlook.products, strict=True):
        tally = service.judge.meters.tally
        scores.append(0 if end.broken else compute_score(end.failed, tally.uptime.size, end.charged, tally.truth.size))
    return min(scores)


def offered_moves(session: Session) -> list[Move]:
    moves = []
    for verb in session.legal_moves.verbs:
        choices = [()]
        for _ in verb.arguments:
            choices = [(*args, name) for args in choices for name in suggest_arguments(verb, args, session.legal_moves)]
        moves += [Move(verb.name, args) for args in choices]
    return moves


def best_move(session: Session, candidates: list[Move]) -> Move | None:
    known = KnownState(session, build_shift_view(session).nodes)
    affordable = [move for move in candidates if session.operator.attention.affords(move.cost, session.now)]
    merits = {move: merit(session, move) for move in affordable if wants_outlook(known, move)}
    best = max(merits, key=merits.get, default=None)
    return best if best and merits[best] >= merit(session, None) + MIN_GAIN else None


def play(name: str, seed: str, *, all_moves: bool) -> None:
    level = capgame.load_level(name)
    reference = RunChoices.of_result(capgame.run(level, play="reference", seed=seed or None), level)
    session = Session(reference.config(level), traced=False)
    candidates = [Move(move.verb, move.args) for _, move in build_move_script(session.config, reference.moves)]
    if all_moves:
        candidates = offered_moves(session)
    run_stepped(session.advance(0))
    while session.now < session.duration:
        while move := best_move(session, candidates):
            session.operator.submit(move)
        run_stepped(session.advance(next_decision_time(session)))
    result = run_stepped(finish_run(session))
    print(f"{level.number:2} {name:18} {result.stars} stars {result.score:4}  {', '.join(result.script)}", flush=True)


if __name__ == "__main__":
    names = [argument for argument in sys.argv[1:] if argument != "--all-moves"]
    for argument in names or MAIN_LINE.split():
        name, _, seed = argument.partition(":")
        play(name, seed, all_moves="--all-moves" in sys.argv)
