"""Small levels that name their unit and their places, and the words that they must never show."""

from __future__ import annotations

import re

HOTEL = """\
capgame: 1
id: hotel
unit: room
cluster: {regions: {us: {nodes: n1 n2, clients: 4/s}, eu: {nodes: n3, clients: 4/s}}}
faults: [{at: 3s, for: 8s, cut: us | eu}]
duration: 14s
score: {uptime: 80%, model: eventual, prices: {oversold: 10, lost-seat: 10}}
strategies: [crdt, escrow, primary-backup]
workload: {kind: tickets, seats: 40, reserve: 80%, list: 15%, cancel: 5%}
moves: {budget: 5, allow: [route, rebalance, promote, reconcile]}
debrief: {frontier: on, nouns: {places: {us: the lobby, eu: Lisbon}, things: {reserve: a room}}}
plays: [{name: a, strategy: escrow}, {name: b, strategy: crdt}]
"""
ARCADE = """\
capgame: 1
id: arcade
unit: token
cluster: {regions: {us: {nodes: n1 n2, clients: 4/s}, eu: {nodes: n3, clients: 4/s}}}
faults: [{at: 3s, for: 8s, cut: us | eu}]
duration: 14s
score: {uptime: 80%, prices: {overdraft: 10}, contracts: [money-conserved]}
strategies: [crdt, escrow, primary-backup]
workload: {kind: bank, accounts: 1, opening: 200, withdraw: 80%, balance: 15%, deposit: 5%}
moves: {budget: 5, allow: [route, rebalance, promote, reconcile]}
debrief: {frontier: on, nouns: {places: {us: the lobby, eu: Lisbon}}}
plays: [{name: a, strategy: escrow}, {name: b, strategy: crdt}]
"""
SIMPLE = "show: {}\n"
FORBIDDEN = re.compile(
    r"(?i:\bseat|ticket|dollar|money)|\$|座|(?<![投选])票(?!数)|钱|资金|\d 元|(?<!ROUTE )\b(US|EU)\b"
)


def forbidden_lines(text: str) -> list[str]:
    return [" ".join(line.split()) for line in text.splitlines() if FORBIDDEN.search(line)]


# For each workload: its settings, its operations' people, its thing, and the default nouns that those replace.
STORIES = {
    "register": ("keys: 1, reads: 50%", "write: a nurse, read: the matron", "write: the chart", ""),
    "config": ("keys: 1, read: 50%, write: 25%, cas: 25%", "write: a nurse, cas: a nurse", "write: the chart", ""),
    "counter": (
        "keys: 1, add: 80%, read: 20%, retry: 1",
        "add: a nurse, read: the matron",
        "add: the chart",
        r"\badds\b|(lost|double|an|per) add\b|counter|added something|计数器|累加",
    ),
    "cart": (
        "carts: 2, add: 50%, remove: 25%, view: 25%",
        "add: a nurse, remove: a porter, view: the matron",
        "view: the trolley",
        r"\bcarts?\b|(?<!more )\bitems?\b|(lost|double) add|购物车|商品",
    ),
    "tickets": (
        "seats: 20, reserve: 70%, list: 20%, cancel: 10%",
        "reserve: a nurse, list: the matron",
        "reserve: the fridge",
        r"buyer|the event\b|inventory|演出",
    ),
    "bank": (
        "accounts: 2, opening: 100, withdraw: 70%, balance: 20%, deposit: 10%",
        "withdraw: a nurse, balance: the matron",
        "withdraw: the fridge",
        r"account k?\d|payment|账户 ?k?\d",
    ),
    "feed": (
        "users: 2, read: 50%, post: 25%, set-acl: 25%",
        "post: a nurse, set-acl: a nurse, read: the matron",
        "post: a secret, read: the board",
        r"(a|the|new|old|private|own|per) post\b|\bposts\b|帖",
    ),
    "lock": ("locks: 4, hold: 200ms", "work: a nurse", "work: the fridge key", r"\bjobs?\b|任务"),
}


def clinic(kind: str) -> str:
    """Return a level of this workload that has its own word for everything, and goes wrong with its first offer."""
    settings, people, things, _ = STORIES[kind]
    is_lock = kind == "lock"
    offers = "raft: {leader: n1, ttl: 500ms, fencing: off}" if is_lock else "quorum: {r: 1, w: 1}, crdt: {}, raft: {}"
    return f"""\
capgame: 1
id: clinic
unit: dose
cluster:
  regions: {{us: {{nodes: n1 n2{" n4" * is_lock}, clients: 4/s}}, eu: {{nodes: n3, clients: 4/s}}}}
  {"resource: [n4]" * is_lock}
faults: [{{at: 3s, for: 8s, cut: us | eu}}{", {at: 2s, for: 3s, pause: holder}" * is_lock}]
duration: 14s
score: {{uptime: 80%{", model: linearizable" * (kind == "feed")}}}
strategies: {{{offers}}}
workload: {{kind: {kind}, {settings}}}
moves: {{budget: 5, allow: [route]}}
debrief: {{nouns: {{places: {{us: the lobby, eu: Lisbon}}, people: {{{people}}}, things: {{{things}}}}}}}
"""


def default_nouns(kind: str, text: str) -> list[str]:
    """Return the lines that have a noun for which `clinic(kind)` has its own."""
    pattern = "|".join(filter(None, ("customer|用户|顾客", STORIES[kind][3])))
    lines = [" ".join(line.split()) for line in text.splitlines() if re.search(pattern, line, re.IGNORECASE)]
    return sorted({*lines, *forbidden_lines(text)})


def small_level(
    *,
    workload: str = "tickets, seats: 50, reserve: 100%",
    strategies: str = "{raft: {leader: n1}, crdt: {}}",
    fault: str = "cut: a | b",
    allow: str = "",
    score: str = "correctness: 95%",
    prices: str = "",
    unit: str = "dose",
) -> str:
    """Return a level that by default can only oversell doses."""
    return f"""\
capgame: 1
id: small
cluster: {{regions: {{a: {{nodes: n1 n2, clients: 4/s}}, b: {{nodes: n3, clients: 4/s}}}}}}
duration: 15s
faults: [{{at: 3s, for: 10s, {fault}}}]
strategies: {strategies}
workload: {{kind: {workload}}}
moves: {{allow: [{allow}]}}
score: {{uptime: 50%, {score}, prices: {{{prices}}}}}
unit: {unit}
"""
