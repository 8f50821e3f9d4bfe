"""Advice for an unknown key or word in a level: the word that was probably meant, or the place where the key belongs.

Similar spelling alone misleads: `description` is closer to `duration` than to `story`. So the words that people bring
from other tools are looked up first.
"""

from __future__ import annotations

import difflib
from collections.abc import Collection, Iterable

from capgame.checkers.contracts import CONTRACTS
from capgame.errors import list_choices, suggest_name
from capgame.i18n import join_names, tr
from capgame.levels.schema.vocabulary import ANOMALY_NAMES, FAULT_SYNONYMS, MODEL_NAMES, SCORE_SYNONYMS

KEY_SIMILARITY_MIN = 0.7
TYPO_SIMILARITY_MIN = 0.75  # `rafr` is a typo, and `my-raft` is not

# By our word: other words for it. If several of ours are valid in one place, the first is suggested.
_OTHER_WORDS = {
    # keys
    "title": "name label",
    "id": "name slug",
    "name": "title id label",
    "story": "description desc summary briefing intro scenario",
    "teaches": "objective takeaway",
    "capgame": "version format apiversion",
    "cluster": "topology network",
    "regions": "datacenters dcs zones sites",
    "nodes": "servers machines hosts replicas members",
    "clients": "rate traffic qps rps customers users load",
    "rtt": "latency latencies ping",
    "strategies": "strategy protocol protocols algorithm offers",
    "strategy": "offer protocol",
    "is": "type kind strategy",
    "kind": "type",
    "duration": "length time time-limit",
    "deadline": "timeout",
    "causes": "scenarios cases",
    "faults": "nemesis failures events chaos partitions outages incidents crashes",
    "at": "time start when",
    "for": "duration length lasts lasting",
    "say": "message text description alert",
    "was": "description",
    "moves": "actions",
    "allow": "allowed verbs",
    "score": "slo slos sla scoring goal goals target targets promises",
    "model": "consistency consistency-model",
    "uptime": "slo sla",
    "correctness": "accuracy safety",
    "plays": "tests",
    "expect": "assert asserts",
    "write": "writes",
    "withdraw": "spend pay debit charge",
    "retry": "retries",
    # faults
    "cut": "split netsplit net-split network-partition split-brain between sides",
    "crash": "kill stop down fail",
    "pause": "freeze hang suspend gc",
    "restart": "reboot",
    "delay": "latency",
    "loss": "drop packet-loss",
    # consistency models, then strategies
    "linearizable": "strong strict atomic cp strong-consistency strict-serializable serializable",
    "eventual": "weak ap eventually-consistent eventual-consistency",
    "sessions": "read-your-writes monotonic-reads",
    "raft": "strong cp linearizable consensus paxos multi-paxos zab etcd zookeeper consul",
    "quorum": "ap eventual dynamo cassandra riak leaderless",
    "primary-backup": "master-slave leader-follower primary-replica mysql postgres redis",
    "majority": "abd",
    "chain": "chain-replication craq",
    "leader": "primary master",
    "primary": "leader master",
    # workloads and switches
    "register": "kv key-value",
    "tickets": "stock inventory bookings reservations",
    "bank": "balances money wallet quota credit",
    "on": "yes y enabled 1",
    "off": "no n disabled 0",
}
_SYNONYMS = {**FAULT_SYNONYMS, **SCORE_SYNONYMS, "truth": "correctness"}  # accepted as they are


def suggest_word(word: str, known: Iterable[str]) -> str:
    """Return advice for a value that is not one of `known`."""
    words = tuple(known)
    meant = _our_word_for(word, words)
    return tr("errors.did-you-mean", names=meant) if meant else suggest_name(word, words)


def suggest_strategy(name: str, known: Iterable[str]) -> str:
    """Return advice for an unknown strategy, which may be a misspelled one or the user's own."""
    names = tuple(known)
    advice = suggest_word(name, names)
    if _our_word_for(name, names) or difflib.get_close_matches(name, names, cutoff=TYPO_SIMILARITY_MIN):
        return advice
    return tr("authoring.or-load", advice=advice)


def suggest_contract(name: str, known: Iterable[str]) -> str:
    """Return advice for an unknown contract. One that forbids a kind of anomaly gets a contract or price for it."""
    anomaly = _plain(name).removeprefix("no-").removesuffix("s")
    if anomaly not in ANOMALY_NAMES:
        return suggest_word(name, known)
    if covering := [contract for contract, kinds in CONTRACTS.items() if anomaly in kinds]:
        return tr("errors.did-you-mean", names=join_names(covering, "or"))
    return tr("spelling.price-instead", anomaly=anomaly)


def suggest_key(key: str, known: Iterable[str], present: Collection[str], elsewhere: Iterable[str] = ()) -> str:
    """Return advice for an unknown key of a mapping that has the keys `present`, and may have those `known`.

    `elsewhere` has the dotted paths of the keys in the rest of the file, the likeliest first. A key that is present is
    never suggested, because renaming would duplicate it.
    """
    keys = tuple(known)
    taken = {*present, *(_canonical_key(name) for name in present if name != key)}
    free = [name for name in keys if name not in taken]
    if meant := _our_word_for(key, free):
        return tr("errors.did-you-mean", names=meant)
    if _canonical_key(key) in keys:
        return tr("spelling.same-key", key=key, other=_canonical_key(key))
    meant = suggest_known_key(key, free)
    homes = {path.rpartition(".")[2]: path for path in reversed(list(elsewhere))}
    if (moved := _our_word_for(key, homes)) and moved not in keys and not (meant and meant.startswith(key)):
        parent = homes[moved].rpartition(".")[0]
        return tr("spelling.belongs-under", key=moved, parent=parent) if parent else tr("spelling.top", key=moved)
    if meant:
        return tr("errors.did-you-mean", names=meant)
    return tr("spelling.remove-or", choices=list_choices(free)) if free else tr("loader.remove-it")


def key_for_value(key: str, value: object) -> str:
    """Return the key that an ambiguous one means with this value, or else `key`.

    `consistency: 95%` is a promise and `consistency: causal` a model. A `goal` in words is what a level teaches.
    """
    if not isinstance(value, str):
        return key
    if _plain(key) == "goal" and value[:1].isalpha():
        return "teaches"
    if suggest_known_key(key, ("model", "correctness")):
        if value[:1].isdigit():
            return "correctness"
        if _our_word_for(value, MODEL_NAMES):
            return "model"
    return key


def suggest_known_key(key: str, known: Collection[str]) -> str:
    """Return the known key that means the same or is spelled almost the same, or ""."""
    spellings = [*known, *(synonym for synonym, ours in _SYNONYMS.items() if ours in known)]
    close = difflib.get_close_matches(_plain(key), spellings, cutoff=KEY_SIMILARITY_MIN)
    swapped = [name for name in close if sorted(name) == sorted(_plain(key))]  # `reasd` is `reads`, not `read`
    return _our_word_for(key, known) or next(iter((*swapped, *close)), "")


def _canonical_key(key: str) -> str:
    return _SYNONYMS.get(key, key)


def _our_word_for(word: str, known: Collection[str]) -> str:
    """Return the known word that differs only in case or underscores, or that means the same. "" if there is none."""
    plain = _canonical_key(_plain(word))
    if plain in known:
        return plain
    return next((ours for ours, others in _OTHER_WORDS.items() if ours in known and plain in others.split()), "")


def _plain(word: str) -> str:
    return word.lower().replace("_", "-").replace(" ", "-")
