"""The result of a run, with what is needed to save it."""

from __future__ import annotations

import io
from collections.abc import Sequence
from dataclasses import dataclass, field, fields, replace
from os import PathLike, fspath
from pathlib import Path
from typing import TYPE_CHECKING, Any, Self

from capgame.api.argument_types import require_type
from capgame.api.history_export import ProductHistory, product_histories, write_histories
from capgame.api.observation import product_index
from capgame.checkers.anomaly import IsolationAnomalyKind
from capgame.checkers.history.recorded import RecordedHistory
from capgame.checkers.history.write import json_lines
from capgame.errors import BadInput, Problem, Undecided, suggest_name
from capgame.game.results.schema import ProductResult, RunResult, TruthResult
from capgame.game.results.serialization import as_json
from capgame.game.runs import ScoredRun
from capgame.game.scoring.budgets import RunOutcome
from capgame.game.session import Session
from capgame.i18n import tr
from capgame.levels.level import Level
from capgame.levels.schema.suggestions import suggest_word
from capgame.levels.schema.vocabulary import ANOMALY_NAMES
from capgame.runtime.file_kinds import REPLAY
from capgame.runtime.named_files import write_text
from capgame.runtime.output_guard import check_output
from capgame.values.wire import wire_fields

if TYPE_CHECKING:
    from capgame.api.account import AccountItem


@dataclass(frozen=True, slots=True, repr=False)
class Result(RunResult):
    """A judged run. Its fields are those of `capgame run --json`."""

    _level: Level = field(compare=False)
    _histories: tuple[ProductHistory, ...] = field(compare=False)
    _went_back: bool | None = field(default=None, compare=False, kw_only=True)  # as the verified recording said

    @classmethod
    def of(cls, result: RunResult, session: Session, went_back: bool | None = None) -> Self:
        values = {declared.name: getattr(result, declared.name) for declared in fields(RunResult)}
        return cls(**values, _level=session.level, _histories=product_histories(session), _went_back=went_back)

    @classmethod
    def of_sessions(cls, result: RunResult, sessions: Sequence[Session], went_back: bool | None = None) -> Self:
        """Like `of`, given every session that was started for the run. A drill's scenarios become results too."""
        # A run that is stopped early starts a second session, which is only for its score.
        first_sessions = {session.level.cause: session for session in reversed(sessions)}
        scenarios = tuple(cls.of(scenario, first_sessions[scenario.cause]) for scenario in result.scenarios)
        session = first_sessions[result.cause] if scenarios else sessions[0]
        return cls.of(replace(result, scenarios=scenarios), session, went_back)

    def __repr__(self) -> str:
        """Return the run, its outcome and any broken limits on one line, which pytest prints in a failed assertion."""
        from capgame.views.debrief.ending import describe_broken_limits

        run = f"{self.level.id}, {self.offer}, seed {self.seed}"
        if self.scenarios:
            run += f", worst scenario {self.cause}"
        elif self.cause_forced:
            run += f", cause {self.cause}"
        if limits := describe_broken_limits(self._run):
            return f"<Result {run}: lost, score {self.score}. {limits}>"
        return f"<Result {run}: {self.outcome}, score {self.score}, {self.stars} of 3 stars>"

    @property
    def correctness(self) -> TruthResult:
        """The same as `truth`, by the name that the screen uses."""
        return self.truth

    @property
    def finished(self) -> bool:
        """Whether the shift was played to its end. Until then `stars` and `score` are provisional."""
        return self.outcome != RunOutcome.PENDING

    @property
    def _parts(self) -> list[RunResult | ProductResult]:
        """Each product in each scenario."""
        return [part for scenario in self.scenarios or (self,) for part in scenario.products or (scenario,)]

    def kept(self, contract: str) -> bool:
        """Return whether every product and scenario kept this contract. Raises BadInput if none has it."""
        statuses = [pair for part in self._parts for pair in part.contracts.items()]
        names = dict(statuses)
        if contract not in names:
            expected = tr("authoring.a-contract-of", level=self.level.id)
            raise BadInput(Problem("contract", str(contract), expected, suggest_name(str(contract), names)))
        return (contract, "broken") not in statuses

    def had(self, kind: str) -> bool:
        """Return whether any product or scenario had an anomaly of this kind. Raises BadInput for an unknown kind."""
        require_type(kind, str, "kind", '"lost-write"')
        if kind not in (*ANOMALY_NAMES, *IsolationAnomalyKind):  # a program may loop over the kinds of `check` too
            raise BadInput(Problem("kind", kind, tr("authoring.an-anomaly"), suggest_word(kind, ANOMALY_NAMES)))
        return any(kind in part.counts for part in self._parts)

    def account(self, product: str | None = None) -> tuple[AccountItem, ...]:
        """Return where a product's points went and why, the worst item first. The default is the weakest product.

        Each call plays the night again several times. Raises Undecided if the run can't be repeated.
        """
        from capgame.analyses.account.investigation import account_of_result
        from capgame.api.account import public_items

        if product is not None:
            product_index([entry.product for entry in self._histories], product)  # rejects an unknown name
        account = account_of_result(self._run)
        if account is None:
            raise Undecided(tr("transcript.unrepeatable"))
        return public_items(self._run, account, product)

    def to_dict(self) -> dict[str, Any]:
        """Return the document that `capgame run --json` prints, without `wall_s`."""
        return _as_document(self)

    def save_replay(self, path: str | PathLike[str], *, include_answers: bool = False) -> Path:
        """Write a `.capreplay` file and return its path. It includes injected faults and requests.

        It leaves out the level's plays, lesson and comments, unless `include_answers` is set.
        Raises BadInput if the path names an existing file that is not a replay.
        """
        from capgame.records.replay_file import format_replay

        check_output(fspath(path), "path", REPLAY)
        text = format_replay(self._run_to_share(include_answers), self._went_back)
        write_text(fspath(path), "path", [text])
        return Path(path)

    def share_code(self, *, include_answers: bool = False) -> str:
        """Return the replay as one line. Raises BadInput if the level is too large for a code."""
        from capgame.records.share_code import encode_run

        return encode_run(self._run_to_share(include_answers), self._went_back)

    @property
    def _run(self) -> ScoredRun:
        return ScoredRun(self._level, self)

    def _run_to_share(self, include_answers: bool) -> ScoredRun:
        from capgame.levels.answers import without_answers

        return self._run if include_answers else ScoredRun(without_answers(self._level), self)

    def save_history(self, path: str | PathLike[str]) -> list[Path]:
        """Write the history as `.edn` or `.jsonl`, one file per product, and return the paths."""
        return write_histories(self._histories, fspath(path), "path")

    def history(self, product: str | None = None) -> RecordedHistory:
        """Return what the clients of a product saw, by default of the first, for `check_history`."""
        from capgame.checkers.history.read import read_history

        entry = self._histories[product_index([entry.product for entry in self._histories], product)]
        text = "\n".join(json_lines(entry.history, entry.metadata))
        return read_history(io.BytesIO(text.encode()), self.level.id)


def _as_document(result: RunResult) -> dict[str, Any]:
    """Return the JSON of a `RunResult`'s own fields. `as_json` would add those of a `Result`."""
    names = wire_fields(RunResult)
    document = {key: as_json(getattr(result, name)) for name, key in names.items() if name != "scenarios"}
    return {**document, "scenarios": [_as_document(scenario) for scenario in result.scenarios]}
