"""Small levels with placement, and the same levels with a layout written out."""

from pathlib import Path

import capgame

LEVELS = Path(__file__).parent / "levels"
RATES = {"asia": "5/s", "eu": "", "us": "9/s"}


def level_keys(counts=(5, 0, 0), cluster=None, **keys):
    """Return the keys of a level with these machines in asia, eu and us. eu is in the middle, and has no customers."""
    numbers = iter(range(1, sum(counts) + 1))
    regions = {}
    for (region, rate), count in zip(RATES.items(), counts, strict=True):
        regions[region] = {"nodes": [f"n{next(numbers)}" for _ in range(count)]}
        if rate:
            regions[region]["clients"] = rate
    rtt = {"asia~eu": "100ms", "eu~us": "40ms", "asia~us": "140ms"}
    return {
        "capgame": 1,
        "id": "shops",
        "cluster": {"regions": regions, "rtt": rtt, **(cluster or {})},
        "strategies": {"crdt": {}},
        "workload": {"kind": "register", "keys": 3},
        "duration": "10s",
        "score": {"uptime": "80%"},
        **keys,
    }


def fixed_level(counts, **keys):
    return capgame.load_level(level_keys(counts, **keys))


def open_level(counts=(5, 0, 0), place="on", **keys):
    """Return a level whose machines the player may place."""
    return fixed_level(counts, plan={"place": place}, **keys)


def place(counts):
    return " ".join(f"{region}:{count}" for region, count in zip(RATES, counts, strict=True))


def example_level(name):
    return capgame.load_level(LEVELS / f"{name}.yaml")
