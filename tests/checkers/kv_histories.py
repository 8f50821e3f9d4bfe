"""Generates histories of a key-value store with appends, in the format of Porcupine's test data."""

from __future__ import annotations

import random


def kv_history(seed: int, *, clients: int = 50, keys: int = 10, operations: int = 2_000, stale: float = 0.02) -> str:
    """Return a history that is linearizable, except that a share of its gets return any earlier value."""
    rng = random.Random(seed)
    versions = {key: [""] for key in range(keys)}
    lines = []

    def client(process):
        for number in range(operations // clients):
            key, [f] = rng.randrange(keys), rng.choices(["get", "append", "put"], [45, 48, 7])
            value = f"x {process} {number} y"
            line = f'{{:process {process}, :type :%s, :f :{f}, :key "{key}", :value %s}}\n'
            lines.append(line % ("invoke", "nil" if f == "get" else f'"{value}"'))
            yield True
            if f == "get":
                value = rng.choice(versions[key]) if rng.random() < stale else versions[key][-1]
            else:
                versions[key].append(value if f == "put" else versions[key][-1] + value)
            yield True
            lines.append(line % ("ok", f'"{value}"'))

    running = [client(process) for process in range(clients)]
    while running:
        if not next(chosen := rng.choice(running), False):
            running.remove(chosen)
    return "".join(lines)
