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
