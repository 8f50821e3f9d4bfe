"""Reasons for refusals: a code with parameters, which is also the fixed English text that recordings store.

Traces, histories and digests contain that text, so it can never be reworded. Players see `tr_reason`, which can.

To add a reason, add a `ReasonCode` and its text to `reasons.po`. Code that treats some refusals specially branches on
`reason_code`. Only plain text is parsed: that of a history file, or of a user's strategy.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from enum import StrEnum
from functools import cache, lru_cache
from string import Formatter
from types import MappingProxyType
from typing import Any

from capgame.i18n.catalogues import catalogue
from capgame.i18n.messages import tr


class ReasonCode(StrEnum):
    """Why a request, a move or a fault was refused. The value is the id of its text, which names the parameters."""

    # The simulator's nodes and clients
    FENCED = "reasons.fenced"
    FROZEN = "reasons.frozen"
    OVERLOADED = "reasons.overloaded"
    DISK_FULL = "reasons.disk-full"
    SHED = "reasons.shed"
    DRAINED = "reasons.drained"
    ALL_DRAINED = "reasons.all-drained"
    NO_LEADER_KNOWN = "reasons.no-leader-known"
    NO_ANSWER = "reasons.no-answer"
    CANNOT_DECLINE = "reasons.cannot-decline"
    NO_QUORUM = "no-quorum"

    # Locks
    LOCK_TIMEOUT = "reasons.no-lock"
    STALE_TOKEN = "reasons.token"

    # Majority registers, quorums and CRDTs
    NO_MAJORITY = "reasons.no-majority"
    LOST_MAJORITY = "reasons.lost-majority"
    WIPED = "reasons.wiped"
    TOO_FEW_REPLICAS = "reasons.few-replicas"
    NO_CAS_MAJORITY = "reasons.no-cas-majority"
    NO_CAS_QUORUMS = "reasons.no-cas-quorums"
    NO_CAS_REPLICAS = "reasons.no-cas-replicas"

    # Raft
    NOT_LEADER = "reasons.not-leader"
    HEARS_NO_LEADER = "reasons.hears-no-leader"
    LEARNER_WITHOUT_LEADER = "reasons.no-vote"
    HANDING_OVER = "reasons.handing-over"
    NOBODY_LEADS = "reasons.nobody-leads"
    NO_LEADER_IN_REACH = "reasons.no-leader-in-reach"
    ALREADY_LEADER = "reasons.leads-already"
    NON_VOTER = "reasons.non-voter"
    NOT_CAUGHT_UP = "reasons.not-caught-up"
    MEMBERSHIP_CHANGING = "reasons.changing"

    # Primary-backup
    NOT_PRIMARY = "reasons.not-primary"
    KNOWS_NO_PRIMARY = "reasons.knows-no-primary"
    LEASE_EXPIRED = "reasons.lease-over"
    TOO_FEW_BACKUPS = "reasons.few-backups"
    FENCED_BEFORE_REPLICATION = "reasons.fenced-early"
    WITNESS = "reasons.witness"
    ALREADY_PRIMARY = "reasons.already-primary"
    DOWN = "reasons.down"
    PAUSED = "reasons.paused"
    NO_PRIMARY_PLANNED = "reasons.no-primary-planned"
    PLAN_REFUSED = "reasons.plan-refused"

    # Primary-backup's automatic failover
    FAILED_OVER = "reasons.replaced"
    NO_FAILOVER = "reasons.replaces-nobody"
    NO_CANDIDATE = "reasons.none-in-sight"
    CANDIDATES_BEHIND = "reasons.none-holds"
    EPOCH_REFUSED = "reasons.epoch-refused"
    CANNOT_FENCE = "reasons.cannot-fence"
    TOO_FEW_TO_FENCE = "reasons.few-copies"
    DIRECTORY_SILENT = "reasons.directory"
    LEASE_HELD = "reasons.lease-held"

    # Chain replication
    WRONG_CHAIN_ROLE = "reasons.not-the"
    TAIL_UNREACHABLE = "reasons.no-tail"
    UNSURE_COMMIT = "reasons.unsure-commit"
    UNSURE_TAIL = "reasons.unsure-tail"
    HEARS_NO_MAJORITY = "reasons.hears-no-majority"

    # Escrow
    NO_SHARE = "reasons.no-share"
    CANNOT_REACH = "reasons.cannot-reach"
    NO_DONOR = "reasons.nobody-gives"
    SELLER_UNREACHABLE = "reasons.seller"

    # Causal consistency
    OWNER_SILENT = "reasons.owner-silent"
    OWNER_UNREACHABLE = "reasons.owner-far"
    CLOCK_AHEAD = "reasons.clock-ahead"
    DEPENDENCY_MISSING = "reasons.not-heard-yet"
    NO_CAS_REGIONS = "reasons.no-cas-regions"

    # Faults that the nemesis could not apply
    UNKNOWN_FAULT = "unknown-fault"
    NO_AUTOMATION = "no-automation"
    CANNOT_HAND_OVER = "cannot-hand-over"
    NONE_CAN_HAND_OVER = "none-can-hand-over"
    NOT_ANSWERING = "not-answering"
    NO_TIMER = "reasons.no-timer"


# The texts that have no catalogue entry. They are shown in English, and never parsed.
_UNTRANSLATED = {
    ReasonCode.NO_QUORUM: "{message}: {got} of {need} replies within {within_ms} ms ({answered} answered)",
    ReasonCode.UNKNOWN_FAULT: "nobody here knows how to {kind} {target}",
    ReasonCode.NO_AUTOMATION: "{strategy} has no robot",
    ReasonCode.CANNOT_HAND_OVER: "{strategy} has no {kind}: that takes a leader that can hand over",
    ReasonCode.NONE_CAN_HAND_OVER: "{strategies} have no {kind}: that takes a leader that can hand over",
    ReasonCode.NOT_ANSWERING: "{target} is not answering",
}
_PARAMETER_PATTERNS = dict.fromkeys(("target", "name"), r"\S+")  # "my backend is down" is not about one of our nodes


class Reason(str):
    """A refusal's code and parameters: `Reason(ReasonCode.FENCED, node="n1")`.

    It is also the string "n1 is fenced", and prints, compares, hashes and serializes to JSON as that string does, in
    every language. Pickling and copying keep the code; `str()`, formatting and `+` return plain text.

    `params` holds each parameter as text. One named `why` is the reason behind this one, and may be a `Reason` too.
    Raise TypeError unless the parameters are exactly those that the code's text names.
    """

    __slots__ = ("code", "params")

    code: ReasonCode
    params: Mapping[str, str]

    def __new__(cls, code: ReasonCode, /, **params: str | int) -> Reason:
        return _intern(code, **params)

    def __reduce__(self) -> tuple[Any, ...]:
        return _restore, (self.code, dict(self.params))


def as_reason(why: str) -> Reason | None:
    """Return `why` as a `Reason`, parsing it if it is plain text. Return None if it is empty or not a known reason."""
    if type(why) is Reason:
        return why
    return _reason_from_text(why) if why else None


def reason_code(why: str) -> ReasonCode | None:
    """Return the code of `why`, or None if it is empty or not a known reason."""
    reason = as_reason(why)
    return None if reason is None else reason.code


def tr_reason(text: str, shown_params: Mapping[str, str] | None = None) -> str:
    """Return a reason as the player should read it, in the current language. Unknown text stays as it is.

    `shown_params` replaces the values of some of its parameters.
    """
    reason = as_reason(text)
    if reason is None:
        return text
    if reason.code in _UNTRANSLATED:
        return str(reason)
    params = {**reason.params, **shown_params} if shown_params else reason.params
    if "why" not in params:
        return tr(_display_id(reason.code, None), **params)
    return tr(_display_id(reason.code, reason_code(params["why"])), **{**params, "why": tr_reason(params["why"])})


# An overloaded node gives the same refusal thousands of times, so equal reasons share one object.
@lru_cache(maxsize=1024, typed=True)
def _intern(code: ReasonCode, /, **params: str | int) -> Reason:
    code = ReasonCode(code)
    template, names = _template(code)
    if params.keys() != names:
        raise TypeError(f"{code.name} ({template!r}) takes the parameters {sorted(names)}, but got {sorted(params)}")
    texts = {name: value if type(value) is Reason else str(value) for name, value in params.items()}
    reason = str.__new__(Reason, template.format_map(texts))
    reason.code = code
    reason.params = MappingProxyType(texts)
    return reason


def _restore(code: ReasonCode, params: dict[str, str]) -> Reason:
    return _intern(code, **params)


@cache
def _template(code: ReasonCode) -> tuple[str, frozenset[str]]:
    """Return a code's fixed text and the names of its parameters."""
    template = _UNTRANSLATED.get(code) or catalogue("reasons")[code][0]
    return template, frozenset(name for _, name, _, _ in Formatter().parse(template) if name)


@cache
def _display_id(code: ReasonCode, cause: ReasonCode | None) -> str:
    """Return the id of the message that shows a reason whose `why` parameter has the code `cause`.

    A fixed text that reads badly is replaced by `refusals.shown-CODE`, or for one cause by `refusals.shown-CODE-CAUSE`.
    """
    reworded = f"refusals.shown-{code.removeprefix('reasons.')}"
    candidates = [reworded] if cause is None else [f"{reworded}-{cause.removeprefix('reasons.')}", reworded]
    return next((id_ for id_ in candidates if id_ in catalogue("refusals")), code.value)


@lru_cache(maxsize=1024)
def _reason_from_text(text: str) -> Reason | None:
    for code, parts in _parsed_templates():
        if all(literal in text for literal, _ in parts):  # patterns are slow to compile, and few are ever needed
            pattern = "".join(
                re.escape(literal) + (f"(?P<{name}>{_PARAMETER_PATTERNS.get(name, '.+?')})" if name else "")
                for literal, name in parts
            )
            if match := re.fullmatch(pattern, text):
                return Reason(code, **match.groupdict())
    return None


@cache
def _parsed_templates() -> list[tuple[ReasonCode, list[tuple[str, str | None]]]]:
    """Return each catalogue text as (literal, parameter) pairs.

    Those with more literal text come first: `{node} is not the primary` before `{node} is not the {place}`.
    """
    templates = [
        (ReasonCode(id_), [part[:2] for part in Formatter().parse(text)])
        for id_, (text,) in catalogue("reasons").items()
    ]
    return sorted(templates, key=lambda template: -sum(len(literal) for literal, _ in template[1]))
