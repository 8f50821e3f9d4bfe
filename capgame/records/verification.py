"""Verify a recording by replaying it and comparing everything that it claims.

Each per-second digest covers the run from its start, so the first mismatch shows where the runs diverge. Claimed
numbers are compared too, and every difference is reported. A share code has no per-second digests and fewer claims, but
its one digest still covers the whole run. Rankings skip the message digests and compare everything else.

Scoring rules and levels change between releases. An older recording is still replayed and usually matches. If it does
not, or its edition of the level is missing, it is reported as `Unverified` rather than as a forgery.
"""

from __future__ import annotations

import os
import re
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import replace
from typing import Any

from capgame.errors import BadInput, NotVerified, Problem, Undecided, shorten, with_advice
from capgame.game.headless import HeadlessRun, no_hook
from capgame.game.puzzles import defence as attack_defence
from capgame.game.results.comparison import first_difference
from capgame.game.results.schema import RULES_VERSION, MoveResult, RunResult
from capgame.game.runs import PlannedRun, ScoredRun
from capgame.game.script import SessionHook
from capgame.game.session import Session
from capgame.i18n import join_names, tr
from capgame.levels.answers import without_answers
from capgame.levels.catalogue import find_edition
from capgame.levels.level import Level
from capgame.levels.loader import load_text
from capgame.records.replay_file import ASSISTED_KEY, PLAIN_SPACES, REPLAY_SUFFIX, Replay, claims_of_result
from capgame.records.share_code import encode_run_if_it_fits
from capgame.records.share_text import OUTCOME_LABELS
from capgame.runtime import shell
from capgame.runtime.user_files import load_arguments
from capgame.values.units import format_duration

DIFFERENCES_SHOWN_MAX = 8
PLAIN_PUNCTUATION = str.maketrans("\u2018\u2019\u201c\u201d\u2013", "''\"\"-")  # curly quotes and the en dash
DIGEST_KEYS = ("history_digest", "digest")
MESSAGE_DIGEST_KEYS = DIGEST_KEYS[1:]


def verify(
    replay: Replay,
    begun: SessionHook = no_hook,
    hooks: Sequence[tuple[int, SessionHook]] = (),
    *,
    traced: bool = True,
    each_session: SessionHook = no_hook,
) -> ScoredRun:
    """Replay a recording and compare its claims. `begun` is called when the run starts, and `hooks` at their times.

    A drill plays every scenario, and then the worst once more for those two. `each_session` is called for all.
    Without `traced` the run is an eighth faster, and message digests are not compared.

    Raises NotVerified with the differences, BadInput if the recording cannot be played, or Unverified if older rules
    gave another result or its level is missing.
    """
    level = load_replay_level(replay)
    if level.hash != replay.level_hash:
        why = tr("records.other-level", id=level.id, hash=level.hash)
        message = tr("records.other-hash", why=why, level_hash=replay.level_hash)
        raise NotVerified(with_advice(message, tr("records.altered") if replay.whole else ""), of=replay.name)

    def play(planned: PlannedRun, watch: SessionHook, timed: Sequence[tuple[int, SessionHook]]) -> HeadlessRun:
        def read_in_full(session: Session) -> None:
            session.full_rounds = None  # a replay states its number of events
            each_session(session)
            watch(session)

        return planned.play(until_us=replay.until_us, traced=traced, begun=read_in_full, hooks=timed)

    planned = PlannedRun(level, replay.choices)
    try:
        run = play(planned, no_hook, ()) if planned.is_whole_drill else play(planned, begun, hooks)
    except BadInput:
        if replay.rules < RULES_VERSION:
            raise _older_rules_error(replay) from None
        raise
    if planned.is_whole_drill and (hooks or begun is not no_hook):
        play(ScoredRun(level, run.result).planned, begun, hooks)
    differences = list(_describe_differences(replay, run.result, traced))
    if differences and replay.rules < RULES_VERSION:
        raise _older_rules_error(replay, run.result)
    if differences:
        more = len(differences) - DIFFERENCES_SHOWN_MAX
        shown = differences[:DIFFERENCES_SHOWN_MAX] + ([tr("records.and-more", more=more)] if more > 0 else [])
        raise NotVerified("\n  ".join([tr("records.not-verified"), *shown]), of=replay.name, gist="\n".join(shown))
    return ScoredRun(level, run.result)


def _older_rules_error(replay: Replay, today: RunResult | None = None) -> Unverified:
    return Unverified(replay, tr("records.older-rules", theirs=replay.rules, ours=RULES_VERSION), today)


def load_replay_level(replay: Replay) -> Level:
    """Return the embedded level, or the shipped edition that was played. Raises like `verify`."""
    if replay.source is None:
        try:
            edition = find_edition(replay.level, replay.level_hash)
        except BadInput:
            reason, advice = tr("records.level-missing", level=replay.level), tr("records.level-missing-advice")
            raise BadInput(Problem(replay.name, "", reason, advice, missing=True)) from None
        if edition is None:
            raise Unverified(replay, tr("records.other-edition", level=replay.level, level_hash=replay.level_hash))
        return edition
    is_short_form = replay.source.startswith(attack_defence.SHORT_FORM_PREFIX)
    name = tr("records.its-level", name=replay.name)
    level = attack_defence.from_short_form(replay.source) if is_short_form else _repaired_level(replay, name)
    if level is None:
        raise Unverified(replay, tr("records.other-edition", level=replay.level, level_hash=replay.level_hash))
    if level.id != replay.level:
        raise NotVerified(tr("records.brings-other", level=replay.level, id=level.id), of=replay.name)
    return level


def _repaired_level(replay: Replay, name: str) -> Level:
    """Load the embedded level. If that is not the level that was played, undo what a mail program did to its text."""
    source = replay.source or ""
    spaced = source.translate(PLAIN_SPACES)
    repairs = [text for text in dict.fromkeys((spaced, spaced.translate(PLAIN_PUNCTUATION))) if text != source]
    for text in (source, *repairs) if repairs else ():
        with suppress(BadInput):
            if (level := load_embedded_level(text, name)).hash == replay.level_hash:
                return level
    return load_embedded_level(source, name, may_be_altered=replay.whole)


def load_embedded_level(source: str, name: str, *, may_be_altered: bool = False) -> Level:
    """Load a recording's level. Its plays do not affect the run, so they are dropped if they are no longer valid.

    A replay's text `may_be_altered` on its way, unlike a code, which has a checksum.
    """
    try:
        return load_text(source, name)
    except BadInput as refusal:
        from capgame.levels.editing.rewrite import replace_keys

        with suppress(BadInput):
            return load_text(replace_keys(source, {"plays": None}), name)
        problems = refusal.problems
    strategy_problem = _with_load_advice(problems)
    if may_be_altered and (strategy_problem is None or _has_collapsed_spaces(source)):
        raise BadInput(replace(problems[0], advice=tr("records.altered")))  # a recipient has no file to mend
    raise BadInput(*([strategy_problem] if strategy_problem else problems))


def _with_load_advice(problems: Sequence[Problem]) -> Problem | None:
    """Return the first offer of an unknown strategy, if any. The other problems follow from it.

    It advises `--load`, since the reader of a recording cannot pick another strategy.
    """
    for problem in problems:
        if problem.value and re.search(r"\bstrategies(\.[^.]+|\[\d+\])?$", problem.thing):
            return replace(problem, advice=tr("api.load-strategy"))
    return None


def _has_collapsed_spaces(source: str) -> bool:
    """Return whether every indentation is one space, which makes an offer's knobs look like strategies."""
    return "\n " in source and "  " not in source


def _describe_differences(replay: Replay, result: RunResult, traced: bool) -> Iterator[str]:
    """Yield a message for each difference, starting with where the runs diverge."""
    divergence = _describe_divergence(replay.digests, result.digests) if replay.whole and traced else None
    if divergence is not None:
        yield divergence
    skipped_keys: tuple[str, ...] = ()
    if divergence:  # the overall digests would add nothing
        skipped_keys = DIGEST_KEYS
    elif not traced:
        skipped_keys = MESSAGE_DIGEST_KEYS
    if not result.scenarios:  # a runbook's move need not be made in the worst scenario
        yield from _describe_unmade_move(replay.moves, result.moves)
    claims = claims_of_result(result)
    for key in dict.fromkeys((*replay.claims, *(claims if replay.whole else ()))):
        claimed, actual = replay.claims.get(key, "nothing"), claims.get(key, "nothing")
        if claimed != actual and key not in skipped_keys:
            yield tr("records.claim-differs", key=key, claimed=shorten(claimed), found=actual)


def _describe_unmade_move(claimed: tuple[str, ...], actual: Sequence[MoveResult]) -> Iterator[str]:
    """Report the first claimed move that was not made. A move after the run's stop would leave no other trace."""
    for move in claimed[len(actual) :][:1]:
        yield tr("records.move-differs", move=shorten(move))


def _describe_divergence(claimed: tuple[str, ...], digests: tuple[str, ...]) -> str | None:
    index = first_difference(claimed, digests)
    if index is None:
        return None
    if index < min(len(claimed), len(digests)):
        return tr("records.second-differs", second=index + 1, one=claimed[index], other=digests[index])
    return tr("records.seconds-differ", claimed=len(claimed), found=len(digests))


UNVERIFIED_FORMAT = "capgame-recording-1"
MOVES_SHOWN = 3


class Unverified(Undecided):
    """A recording that cannot be verified because it used older rules or a level edition that is missing.

    `today` is its result under the current rules, if it could be played.
    """

    def __init__(self, replay: Replay, why: str, today: RunResult | None = None) -> None:
        lines = [tr("records.own-account", why=why, replay=_summarize_replay(replay))]
        if today:
            outcome = _describe_outcome(OUTCOME_LABELS[today.outcome], today.score, today.stars)
            lines.append(tr("records.by-today", came=outcome))
        self.command, advice = _next_step(replay, today)
        super().__init__("\n  ".join([*lines, advice]), of=replay.name)
        self.replay = replay
        self.why = why
        self.today = today

    @property
    def document(self) -> dict[str, Any]:
        """The JSON form of this error. The recording's values in it are unverified claims."""
        replay, claims = self.replay, self.replay.claims
        return {
            "format": UNVERIFIED_FORMAT,
            "verified": False,
            "why": self.why,
            "rules": replay.rules,
            "level": {"id": replay.level, "hash": replay.level_hash},
            "seed": replay.seed,
            **({"cause": replay.cause} if replay.cause else {}),
            "offer": replay.offer,
            "knobs": dict(replay.knobs),
            "moves": list(replay.moves),
            "outcome": claims["outcome"],
            "stars": _parse_number(claims["stars"]),
            "score": _parse_number(claims["score"]),
            "today": self.today and {name: getattr(self.today, name) for name in ("outcome", "stars", "score")},
            "command": self.command,
            **({ASSISTED_KEY: True} if replay.went_back else {}),
        }


def older_rules_notice(replay: Replay, today: RunResult) -> str:
    """Return the viewer's notice for a recording made under older rules, or "" for any other."""
    if replay.rules >= RULES_VERSION:
        return ""
    claims = replay.claims
    then = _describe_outcome(OUTCOME_LABELS[claims["outcome"]], claims["score"], claims["stars"])
    now = _describe_outcome(OUTCOME_LABELS[today.outcome], today.score, today.stars)
    return tr("editions.older-rules", theirs=replay.rules, ours=RULES_VERSION, then=then, now=now)


def _next_step(replay: Replay, today: RunResult | None) -> tuple[str, str]:
    """Return the command for an unverified recording's JSON, and the advice for its reader."""

    def command_of(*words: str) -> str:
        return shell.join(["capgame", *words, *load_arguments()])

    if replay.source is None:
        command = command_of("play", replay.level, *replay.night_arguments)
        return command, tr("records.night-again", command=command)
    if today:
        command = command_of("replay", "--look", _name_for_command(replay, today))
        return command, tr("records.look-and-take-over", command=command)
    advice = tr("records.night-again-own")
    if replay.source.startswith(attack_defence.SHORT_FORM_PREFIX) and not attack_defence.from_short_form(replay.source):
        puzzle = attack_defence.split_short_form(replay.source)[0]
        advice = tr("records.puzzle-again", command=command_of("play", puzzle))
    # Scripts get the released command. It needs the level's file, which a person who got the recording may not have.
    return command_of("play", f"{replay.level}.yaml", *replay.night_arguments), advice


def _name_for_command(replay: Replay, today: RunResult) -> str:
    """Return the replay's file, or today's code if it has no file of its own, as in a chat, a zip or a pipe."""
    has_file = replay.name.endswith(REPLAY_SUFFIX) and os.path.isfile(replay.name)  # noqa: PTH113 (takes any name)
    if has_file or not today.digest:
        return shell.as_operand(replay.name)
    run = ScoredRun(without_answers(load_replay_level(replay)), today)
    return encode_run_if_it_fits(run, replay.went_back) or replay.name


def _summarize_replay(replay: Replay) -> str:
    """Summarize a replay's claims: `first-cut, raft, night KIWI, 16s route eu n1: won with 861 of 1000 and 3 stars`."""
    claims, moves = replay.claims, replay.moves
    more = [tr("pages.more", more=len(moves) - MOVES_SHOWN)] if len(moves) > MOVES_SHOWN else []
    shown_moves = [shorten(move) for move in moves[:MOVES_SHOWN]] + more or [tr("records.no-moves")]
    inputs = join_names([replay.level, shorten(replay.offer), tr("cli.night", seed=replay.seed), *shown_moves], "")
    stop = replay.until_us
    ended = (
        tr(f"records.ended-{claims['outcome']}")
        if stop is None
        else tr("records.stopped-at", stop=format_duration(stop))
    )
    outcome = _describe_outcome(ended, claims["score"], claims["stars"])
    return f"{inputs}: {join_names([outcome, tr('records.assisted')], '') if replay.went_back else outcome}"


def _describe_outcome(ended: str, score: object, stars: object) -> str:
    return tr("records.came", ended=ended, score=score, stars=stars, count=1 if str(stars) == "1" else 0)


def _parse_number(claimed: str) -> int | float:
    """Parse a claimed number. It is unverified, so even a star count may be fractional."""
    return int(claimed) if claimed.isdigit() else float(claimed)
