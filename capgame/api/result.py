"""The result of a run, with what is needed to save it."""

from __future__ import annotations

import io
from dataclasses import dataclass, field, fields, replace
from os import PathLike, fspath
from pathlib import Path
from typing import TYPE_CHECKING, Any, Self

from capgame.api import assertions
from capgame.api.argument_types import require_type
from capgame.api.history_export import ProductHistory, product_histories, write_histories
from capgame.api.observation import product_index
from capgame.api.tables import ByAnomalyKind, Contracts
from capgame.errors import BadInput, Problem, suggest_name
from capgame.game.results.schema import ProductResult, RunResult, TruthResult, WrongAnswer
from capgame.game.results.serialization import as_json
from capgame.game.scoring.budgets import RunOutcome
from capgame.game.session import Session
from capgame.history.recorded import RecordedHistory
from capgame.history.write import json_lines
from capgame.i18n import tr
from capgame.levels.level import Level
from capgame.runtime.named_files import write_text
from capgame.values.wire import wire_fields

# Attributes that are true whatever happened, each with the id of the advice for a test that asserts it.
ALWAYS_TRUE = {
    "outcome": "authoring.assert-outcome",
    "contracts": "authoring.assert-contract",
    **dict.fromkeys(("uptime", "truth", "correctness"), "authoring.assert-budget"),
}
FINAL_WHEN_FINISHED = ("stars", "won")


@dataclass(frozen=True, slots=True, repr=False)
class Result(RunResult):
    """A judged run. Its fields are those of `capgame run --json`."""

    _level: Level = field(compare=False)
    _histories: tuple[ProductHistory, ...] = field(compare=False)

    @classmethod
    def of(cls, result: RunResult, session: Session) -> Self:
        values = {declared.name: getattr(result, declared.name) for declared in fields(RunResult)}
        values |= _checked_tables(result)
        values["products"] = tuple(replace(product, **_checked_tables(product)) for product in result.products)
        return cls(**values, _level=session.level, _histories=product_histories(session))

    def __repr__(self) -> str:
        """Stay on one line, because pytest prints this in a failed assertion."""
        return (
            f"<Result {self.level.id}, {self.offer}, seed {self.seed}: {self.outcome}, "
            f"score {self.score}, {self.stars} of 3 stars, anomalies {dict(self.counts)}>"
        )

    @property
    def correctness(self) -> TruthResult:
        """The same as `truth`, by the name that the screen uses."""
        return self.truth

    @property
    def finished(self) -> bool:
        """Whether the shift was played to its end. Until then `stars` and `score` are provisional."""
        return self.outcome != RunOutcome.PENDING

    @property
    def by_kind(self) -> dict[str, list[WrongAnswer]]:
        return ByAnomalyKind(super(Result, self).by_kind)  # `slots=True` breaks the short form

    def kept(self, contract: str) -> bool:
        """Return whether every product that has this contract kept it. Raises BadInput if none has it."""
        statuses = [pair for part in self.products or (self,) for pair in part.contracts.items()]
        names = dict(statuses)
        if contract not in names:
            expected = tr("authoring.a-contract-of", level=self.level.id)
            raise BadInput(Problem("contract", str(contract), expected, suggest_name(str(contract), names)))
        return (contract, "broken") not in statuses

    def had(self, kind: str) -> bool:
        """Return whether any product had an anomaly of this kind. Raises BadInput for an unknown kind."""
        require_type(kind, str, "kind", '"lost-write"')
        if problem := ByAnomalyKind.problem_with(kind):
            raise BadInput(replace(problem, thing="kind"))
        return any(kind in part.counts for part in self.products or (self,))

    def __bool__(self) -> bool:
        assertions.check_assertion(assertions.tests_truth, tr("authoring.assert-result"))
        return True

    if not TYPE_CHECKING:  # a type checker would accept any attribute

        def __getattribute__(self, name: str) -> Any:
            if name in ALWAYS_TRUE:
                assertions.check_assertion(assertions.tests_attribute(name), tr(ALWAYS_TRUE[name], name=name))
            elif name in FINAL_WHEN_FINISHED and not self.finished:
                advice = tr("authoring.assert-unfinished", name=name)
                assertions.check_assertion(assertions.mentions_none_of("finished", "outcome"), advice)
            return object.__getattribute__(self, name)

    def to_dict(self) -> dict[str, Any]:
        """Return the document that `capgame run --json` prints, without `wall_s`."""
        document = {key: as_json(getattr(self, name)) for name, key in wire_fields(RunResult).items()}
        for part in (document, *document["products"]):  # YAML writers refuse subclasses of str
            part["contracts"] = {name: str(status) for name, status in part["contracts"].items()}
        return document

    def save_replay(self, path: str | PathLike[str]) -> Path:
        """Write a `.capreplay` file and return its path. It includes injected faults and requests."""
        from capgame.records.replay_file import format_replay

        write_text(fspath(path), "path", [format_replay(self, self._level)])
        return Path(path)

    def share_code(self) -> str:
        """Return the replay as one line. Raises BadInput if the level is too large for a code."""
        from capgame.records.share_code import encode_run

        return encode_run(self, self._level)

    def save_history(self, path: str | PathLike[str]) -> list[Path]:
        """Write the history as `.edn` or `.jsonl`, one file per product, and return the paths."""
        return write_histories(self._histories, fspath(path), "path")

    def history(self, product: str | None = None) -> RecordedHistory:
        """Return what the clients of a product saw, by default of the first, for `check_history`."""
        from capgame.history.read import read_history

        entry = self._histories[product_index([entry.product for entry in self._histories], product)]
        text = "\n".join(json_lines(entry.history, entry.metadata))
        return read_history(io.BytesIO(text.encode()), self.level.id)


def _checked_tables(result: RunResult | ProductResult) -> dict[str, Any]:
    return {"counts": ByAnomalyKind(result.counts), "contracts": Contracts.of(result.contracts)}
