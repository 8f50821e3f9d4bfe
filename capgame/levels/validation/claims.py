"""Check claims against a level, so that a claim about something that does not exist cannot pass.

`levels/expectations.py` rejects claims that are invalid for every level, such as an unknown outcome.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from fractions import Fraction

from capgame.checkers.anomaly import AnomalyKind
from capgame.errors import BadInput, Problem, suggest_name
from capgame.i18n import tr
from capgame.levels.expectations import Expectation
from capgame.levels.level import Level, checks_split_brain
from capgame.levels.scenarios import is_whole_drill
from capgame.levels.schema.declared_names import DeclaredNames
from capgame.levels.sections.plays import read_claim
from capgame.levels.validation.unused_keys import possible_anomalies
from capgame.sim.nemesis.partitions.topology import Topology
from capgame.strategies import STRATEGIES
from capgame.values.page_instants import resolve_page_instant

# The parts of a result that are only provisional if the run was stopped early.
PROVISIONAL_RESULT_KEYS = ("stars", "score", "uptime", "truth", "counts", "contracts")


def check_claims(level: Level, texts: Iterable[str], rings: Sequence[int], thing: str) -> None:
    """Raise BadInput with every claim that is invalid for the level.

    `rings` holds the night's page times, and `thing` names the option or key in error messages.
    """
    problems: list[Problem] = []
    for text in texts:
        try:
            if refusals := list(check_claim_scenario(level, text)):
                raise BadInput(*refusals)
            read_claim(resolve_page_instant(text, rings, thing), _declared_names(level))
            problems += check_claim_names(level, text)
        except BadInput as error:
            problems += error.problems
    if problems:
        raise BadInput(*(replace(problem, thing=problem.thing or thing) for problem in problems))


def check_claim_scenario(level: Level, text: str) -> Iterator[Problem]:
    """Yield a problem if a claim is about a moment, and the run has one in each scenario of a drill."""
    if is_whole_drill(level) and Expectation.parse(text, None).at is not None:
        yield Problem("", text, tr("drill.a-claim-on-result"), tr("drill.timed-claim-advice"))


def check_claim_names(level: Level, text: str) -> Iterator[Problem]:
    """Yield a problem if a claim names a contract or a strategy that the level does not have."""
    claim = Expectation.parse(text, None)
    section, _, name = claim.subject.partition(".")
    if section == "contracts":
        contracts = dict.fromkeys(contract for part in level.products or (level,) for contract in part.score.contracts)
        if name not in contracts:
            advice = tr("claims.declare", contract=name)
            if contracts:
                advice = tr("claims.declared", names=", ".join(contracts), otherwise=advice)
            yield Problem("", name, tr("claims.a-declared-contract", level=level.id), advice)
    elif claim.subject == "strategy":
        strategies = dict.fromkeys(offer.strategy for part in level.products or (level,) for offer in part.offers)
        if claim.value not in strategies:
            value = str(claim.value)
            yield Problem("", value, tr("claims.an-offered-strategy", level=level.id), suggest_name(value, strategies))


def claim_warnings(level: Level, texts: Iterable[str], *, stopped: bool = False) -> list[str]:
    """Return a warning for each valid claim that checks less than it seems to. `stopped` means the run ends early.

    These are not errors, because a script may use `score >= 0` just to check that a run finishes.
    """
    warnings = (_claim_warning(level, Expectation.parse(text, None), stopped=stopped) for text in texts)
    return [warning for warning in warnings if warning]


def _claim_warning(level: Level, claim: Expectation, *, stopped: bool) -> str:
    if claim.always_holds(stopped=stopped) or _always_holds_on_level(level, claim):
        return tr("claims.cannot-fail", text=claim.text)
    if claim.holds_for_any_number():
        return tr("claims.any-number", text=claim.text)
    if stopped and claim.subject.partition(".")[0] in PROVISIONAL_RESULT_KEYS:
        return tr("claims.unfinished", text=claim.text)
    return ""


def _always_holds_on_level(level: Level, claim: Expectation) -> bool:
    """Return whether the claim only asserts the absence of something that cannot happen in this level."""
    parts = level.products or (level,)
    section, _, kind = claim.subject.partition(".")
    if section == "counts":
        counting = [part for part in parts if kind in possible_anomalies(part)]
        if kind == AnomalyKind.SPLIT_BRAIN:
            counting = [part for part in counting if checks_split_brain(replace(level, score=part.score))]
        return not counting and claim.holds_for(Fraction(0))
    offers = [offer for part in parts for offer in part.offers]
    if claim.subject in ("leader", "primary") and all(STRATEGIES[offer.strategy].leaderless for offer in offers):
        return claim.holds_for(None)
    return False


def _declared_names(level: Level) -> DeclaredNames:
    """Return the names that a claim can use. Verbs and knobs are left empty."""
    regions = level.cluster.regions
    groups = tuple(region.name for region in regions if region.clients)
    topology = Topology({region.name: region.nodes for region in regions}, groups)
    offers = {offer.name: offer.strategy for offer in level.offers}
    return DeclaredNames(
        topology, offers, verbs=(), tunable=(), planned=(), duration_us=level.duration_us, directory=False
    )
