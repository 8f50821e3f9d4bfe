"""Verify many recordings and rank them, best first and rejected ones last.

Only runs of one edition of a level share places. A run that was sent twice, or that copies someone else's moves, gets a
note. It keeps its rank; people can judge that.
"""

from __future__ import annotations

import re
import signal
import sys
from bisect import bisect_left
from collections import Counter
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, replace
from functools import partial
from typing import NamedTuple

from capgame.errors import CapgameError, Undecided
from capgame.game.decisions import describe_decisions, unoffered_knobs
from capgame.game.puzzles import defence as attack_defence
from capgame.game.results.schema import RunResult
from capgame.game.runs import PlannedRun, ScoredRun
from capgame.game.scoring.budgets import RunOutcome
from capgame.i18n import join_names, tr
from capgame.levels.catalogue import is_earlier_edition
from capgame.levels.level import Level
from capgame.records.replay_file import Replay
from capgame.records.submissions.recording import Recording, assign_unique_names
from capgame.records.submissions.roster import ClassRuns, NotedRun, Roster
from capgame.records.submissions.senders import NAME_WORDS_MAX
from capgame.records.verification import Unverified, load_replay_level, verify
from capgame.runtime import gc
from capgame.runtime.pools.base import Pool, WorkerLost, submit_in_order
from capgame.values.seed import canonical_seed, normalize_name, seed_from_name

# Limits per run, because an embedded level could take minutes and hold up the rest. Shipped levels have up to 70,000
# events.
JUDGED_EVENTS_MAX = 2_000_000  # estimated events; about 30 s
JUDGE_TIMEOUT_S = 60.0  # in case the estimate is too low

_WORD = re.compile(r"""[^\s,;:|"'<>()\[\]]+""")


class JudgingTimeout(BaseException):
    """A BaseException like KeyboardInterrupt, because the simulator treats any Exception as a strategy's crash."""


@dataclass(frozen=True, slots=True)
class AttackSummary:
    """The price of an attack's faults, and whether they broke the claim in this run."""

    price: int
    broke: bool


@dataclass(frozen=True, slots=True)
class JudgedRecording:
    """A recording with its verified result, or the reason (`why`) and exit code if it has none."""

    recording: Recording
    result: RunResult | None
    level: str = ""  # the level's label; includes the hash unless it is the current shipped edition
    why: str = ""
    exit_code: int = 0
    attacked: AttackSummary | None = None  # set only for a run of an attack level on its own seed
    decisions: str = ""  # the settings and moves, in the level's words
    knobs: tuple[tuple[str, str], ...] = ()  # of the plan
    unoffered: tuple[str, ...] = ()  # the knobs whose values the choice page doesn't offer
    is_current: bool = True  # on a shipped level's current edition
    is_set_apart: bool = False  # it verified, but has no result because it is not what was assigned
    rules_note: str = ""  # set if it claims another result under older rules

    @property
    def attack(self) -> AttackSummary | None:
        """The summary if this run is the attack itself. A run with moves is a defence, and gets None."""
        return self.attacked if self.result and not self.result.moves and self.result.stopped_us is None else None


@dataclass(frozen=True, slots=True)
class RankingEntry:
    """One row of a ranking. Ties share a `rank`, and rejected recordings have rank 0.

    `note` says what makes the run hard to compare, or why it has no rank. `night_of` is the person in the list whose
    name yields this seed with `--seed-per`, or "".
    """

    rank: int
    judged: JudgedRecording
    note: str
    night_of: str = ""
    is_copy: bool = False  # it repeats an earlier entry's run or moves


@dataclass(frozen=True, slots=True)
class Assignment:
    """Which runs count. The default accepts all."""

    level: Level | None = None
    seed: str = ""
    seed_per_player: bool = False


@gc.gc_paused()  # collect a run's garbage once, after it is unreferenced
def judge_recording(recording: Recording) -> JudgedRecording:
    try:
        with _time_limit():
            verified = _verify_if_small(recording.replay)
    except CapgameError as error:
        if isinstance(error, Unverified) and error.today:
            judged = _describe_run(recording, ScoredRun(load_replay_level(error.replay), error.today))
            note = tr("records.rescored", rules=error.replay.rules, score=error.replay.claims["score"])
            return replace(judged, rules_note=note, exit_code=error.exit_code)
        return JudgedRecording(recording, None, why=recording.describe_error(error), exit_code=error.exit_code)
    except JudgingTimeout:
        return JudgedRecording(
            recording, None, why=str(_too_long_error(recording.replay)), exit_code=Undecided.exit_code
        )
    return _describe_run(recording, verified)


def _describe_run(recording: Recording, verified: ScoredRun) -> JudgedRecording:
    level, result = verified.level, verified.result
    knobs = verified.plan_knobs
    return JudgedRecording(
        recording,
        result,
        _level_label(level),
        attacked=_summarize_attack(verified),
        decisions=" · ".join(describe_decisions(verified)[1:]),
        knobs=tuple(knobs.items()),
        unoffered=tuple(unoffered_knobs(level, result.offer, knobs)),
        is_current=level.shipped and not is_earlier_edition(level),
    )


def _summarize_attack(run: ScoredRun) -> AttackSummary | None:
    """Return the summary of an attack level's run, or None. Only runs on the attack's own seed count."""
    on_own_seed = run.level.is_attack and canonical_seed(run.result.seed) == canonical_seed(run.level.seed)
    price = attack_defence.attack_price(run.level) if on_own_seed else None
    if price is None:
        return None
    return AttackSummary(price, attack_defence.first_forbidden_answer(run) is not None)


def _verify_if_small(replay: Replay) -> ScoredRun:
    from capgame.levels.validation.run_size import (
        estimate_events,  # imported late: only rankings need it
    )

    planned = PlannedRun(load_replay_level(replay), replay.choices)
    if planned.night_count * estimate_events(planned.loaded_level) > JUDGED_EVENTS_MAX:
        raise _too_long_error(replay)
    return verify(replay, traced=False)


def _too_long_error(replay: Replay) -> Undecided:
    reason = tr("records.too-long", level=replay.level)
    return Undecided(tr("records.not-judged", why=reason), of=replay.name)


@contextmanager
def _time_limit() -> Iterator[None]:
    """Raise JudgingTimeout after `JUDGE_TIMEOUT_S`. There is no limit on Windows, which lacks SIGALRM."""
    if sys.platform == "win32":
        yield
        return

    def on_alarm(*_: object) -> None:
        raise JudgingTimeout

    previous_handler = signal.signal(signal.SIGALRM, on_alarm)
    signal.setitimer(signal.ITIMER_REAL, JUDGE_TIMEOUT_S)
    try:
        yield
    finally:
        signal.setitimer(signal.ITIMER_REAL, 0)
        signal.signal(signal.SIGALRM, previous_handler)


def _level_label(level: Level) -> str:
    """Return the level's name for a ranking. An embedded level is marked, as it may be easier than its id suggests."""
    if level.is_attack and (puzzle := attack_defence.original_puzzle(level)):
        return puzzle.id
    if not level.shipped:
        return tr("records.their-own", id=level.id, hash=level.hash[:4])
    return tr("records.earlier", id=level.id, hash=level.hash[:4]) if is_earlier_edition(level) else level.id


def judge_recordings(found: Sequence[Recording], pool: Pool) -> Iterator[JudgedRecording]:
    """Judge recordings on a pool, yielding results in input order as they become available."""
    tasks = (partial(judge_recording, recording) for recording in found)
    for recording, judged in zip(found, submit_in_order(pool, tasks), strict=True):
        try:
            yield judged.result()
        except WorkerLost as lost:
            reason = tr("records.not-judged-lost", name=recording.name, lost=lost)
            yield JudgedRecording(recording, None, why=reason, exit_code=lost.exit_code)


def rank_recordings(judged: Sequence[JudgedRecording], assignment: Assignment | None = None) -> list[RankingEntry]:
    """Rank by score, then by fewest moves, with unfinished runs last. Ties keep their input order.

    Each edition of a level has its own places, the most played first. Each puzzle's attacks follow: successful ones
    first, cheapest first.
    """
    assignment = assignment or Assignment()
    named = assign_unique_names([entry.recording for entry in judged])
    owners = _names_by_seed([entry.recording for entry in judged], named)
    judged = [
        _check_assignment(replace(entry, recording=recording), assignment, owners)
        for entry, recording in zip(judged, named, strict=True)
    ]
    return _rank(judged, assignment, owners)


def rank_class(
    judged: Sequence[JudgedRecording], assignment: Assignment, roster: Roster
) -> tuple[list[RankingEntry], ClassRuns]:
    """Rank each student's best run. One on the most played level beats any on another, which may be easier."""
    plays = roster.count_students((entry.level, entry.recording) for entry in judged if entry.result)

    def problem(entry: JudgedRecording) -> str:
        return _unassigned_reason(entry, entry.result, assignment) if entry.result else entry.why

    def merit(entry: JudgedRecording) -> tuple[object, ...]:
        if not entry.result or problem(entry):
            return (True,)
        level = (-plays[entry.level], not entry.is_current, entry.level, not entry.attack)
        return False, level, _sort_key(_Run(entry, entry.result, "")), entry.recording.is_in_quotation

    order = sorted(range(len(judged)), key=lambda index: merit(judged[index]))
    picked = roster.pick_best([NotedRun(judged[index].recording, problem(judged[index])) for index in order])
    named = {order[position]: recording for position, recording in picked.best.items()}
    return _rank([replace(judged[index], recording=named[index]) for index in sorted(named)], assignment, {}), picked


def _rank(judged: Sequence[JudgedRecording], assignment: Assignment, owners: dict[str, str]) -> list[RankingEntry]:
    labelled = list(_label_attacks_and_defences(judged))
    groups: dict[str, list[_Run]] = {}
    for original, (entry, copy_note) in zip(judged, _note_duplicates(labelled), strict=True):
        if entry.result:
            key = original.level if entry.attack else entry.result.level.hash
            groups.setdefault(key, []).append(_Run(entry, entry.result, copy_note))
    entries: list[RankingEntry] = []
    main_editions: dict[str, str] = {}  # the label of the first, by level id
    for runs in sorted(groups.values(), key=_group_order):
        first = runs[0].judged
        level_id = runs[0].result.level.id
        main = "" if first.attacked else main_editions.get(level_id, "")
        main_editions.setdefault(level_id, first.level)
        entries += _rank_group(runs, main, owners, compares_seeds=not (assignment.seed_per_player or first.attacked))
    unranked = sorted((entry for entry in judged if not entry.result), key=lambda entry: not entry.is_set_apart)
    return entries + [RankingEntry(0, entry, entry.why) for entry in unranked]


class _Run(NamedTuple):
    judged: JudgedRecording
    result: RunResult
    copy_note: str


def _group_order(runs: Sequence[_Run]) -> tuple[str, int, bool]:
    first = runs[0].judged
    return first.level if first.attack else "", -len(runs), not first.is_current


def _rank_group(
    runs: Sequence[_Run], main_edition: str, owners: dict[str, str], *, compares_seeds: bool
) -> Iterator[RankingEntry]:
    """`main_edition` is the label of another edition of the level that is listed before this one, or ""."""
    seeds = Counter(canonical_seed(run.result.seed) for run in runs)
    usual = max(runs, key=lambda run: seeds[canonical_seed(run.result.seed)]).result.seed
    keys = sorted(map(_sort_key, runs))
    for run in sorted(runs, key=_sort_key):
        seed = canonical_seed(run.result.seed)
        notes = [
            tr("records.assisted") if run.judged.recording.went_back else "",
            tr("records.edition-differs", other=main_edition) if main_edition else "",
            tr("records.seed-differs", seed=usual.strip()) if compares_seeds and seed != canonical_seed(usual) else "",
            run.judged.rules_note,
            run.copy_note,
        ]
        note = join_names([note for note in notes if note], "")
        rank = 1 + bisect_left(keys, _sort_key(run))
        yield RankingEntry(rank, run.judged, note, owners.get(seed, ""), is_copy=bool(run.copy_note))


def _sort_key(run: _Run) -> tuple[bool, int, int]:
    """A stopped run has not lost yet, so it sorts after finished ones."""
    if attack := run.judged.attack:
        return not attack.broke, attack.price, 0
    move_count = run.result.move_count
    return run.result.outcome == RunOutcome.PENDING, -run.result.score, move_count


def _check_assignment(entry: JudgedRecording, assignment: Assignment, owners: dict[str, str]) -> JudgedRecording:
    """Return the entry, or one without a result that says why it doesn't count."""
    result = entry.result
    if result is None:
        return entry
    seed = canonical_seed(result.seed)
    reason = _unassigned_reason(entry, result, assignment)
    if not reason and assignment.seed_per_player and seed not in map(seed_from_name, _spellings(entry.recording)):
        message = "records.seed-of-another" if seed in owners else "records.seed-of-nobody"
        reason = tr(message, seed=result.seed.strip(), other=owners.get(seed, ""))
    if not reason:
        return entry
    return JudgedRecording(entry.recording, None, why=f"{entry.recording.who}: {reason}", is_set_apart=True)


def _unassigned_reason(entry: JudgedRecording, result: RunResult, assignment: Assignment) -> str:
    """Say how the run's level, seed or cause differs from those assigned to everyone, or return ""."""
    if result.cause_forced:
        return tr("drill.not-ranked", cause=result.cause)
    level = assignment.level
    if level and result.level.hash != level.hash and not (entry.attacked and entry.level == level.id):
        return tr("records.not-assigned-level", level=entry.level, assigned=_level_label(level))
    if assignment.seed and canonical_seed(result.seed) != canonical_seed(assignment.seed):
        return tr("records.not-assigned-seed", seed=result.seed.strip(), assigned=assignment.seed.strip().upper())
    return ""


def _label_attacks_and_defences(judged: Sequence[JudgedRecording]) -> Iterator[JudgedRecording]:
    """Label each attack with its price, and each defence with the attacker's name."""
    attackers = {
        entry.result.level.hash: entry.recording.who for entry in reversed(judged) if entry.result and entry.attack
    }
    for entry in judged:
        if attack := entry.attack:
            yield replace(entry, level=tr("puzzles.rank-attack", puzzle=entry.level, price=attack.price))
        elif entry.attacked and entry.result:
            edition = entry.result.level.hash
            attacker = attackers.get(edition) or tr("puzzles.rank-stranger", edition=edition[:4])
            yield replace(entry, level=tr("puzzles.rank-defence", puzzle=entry.level, attacker=attacker))
        else:
            yield entry


def _names_by_seed(found: Sequence[Recording], named: Sequence[Recording]) -> dict[str, str]:
    """Map seeds to the names that yield them with `--seed-per`. A whole name comes before a part of another."""
    whole = [recording.sender or recording.file.stem for recording in found]
    parts = [name for recording in named for name in _spellings(recording)]
    return {seed_from_name(name): name for name in (*parts, *whole) if normalize_name(name)}


def _spellings(recording: Recording) -> list[str]:
    """Return what its player may have typed for `--seed-per`, given a name like `Wang, Anna` or `4b/anna_wang:3`."""
    who = recording.who
    family, _, given = who.partition(", ")
    forms = (who, f"{given} {family}", re.sub(r"[_./\\]", " ", who), re.sub(r"[-_./\\]", " ", who))
    return [name for form in forms for name in (form, *_word_runs(form)) if normalize_name(name)]


def _word_runs(text: str) -> Iterator[str]:
    """Yield every run of consecutive words, since chats and forms put a time, address or class next to a name."""
    words = list(_WORD.finditer(text))
    for index, first in enumerate(words):
        yield from (text[first.start() : last.end()] for last in words[index : index + NAME_WORDS_MAX])


def _note_duplicates(judged: Sequence[JudgedRecording]) -> Iterator[tuple[JudgedRecording, str]]:
    """Pair each recording with a note naming the first earlier sender of the same run or moves, or with ""."""
    runs: dict[tuple[str, ...], str] = {}
    scripts: dict[tuple[str, ...], str] = {}
    for entry in judged:
        note = ""
        if entry.result:
            who = entry.recording.who
            moves = entry.result.runbook or entry.result.script
            script = (entry.level, *moves)
            run = (entry.result.history_digest, str(entry.result.events), *script)
            if run in runs:
                note = tr("records.same-run", other=runs[run])
            elif script in scripts and moves:
                note = tr("records.same-moves", other=scripts[script])
            runs.setdefault(run, who)
            scripts.setdefault(script, who)
        yield entry, note
