"""Turning a level's background traffic off and on, in its text."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from capgame.levels.editing.rewrite import replace_keys
from capgame.levels.yaml.reader import read_yaml
from capgame.levels.yaml.writer import InlineMapping
from capgame.playground.cleanup import UNNAMED_LEVEL_ID
from capgame.playground.cluster_form import FORM_DEFAULTS

ZERO_RATE = "0/s"


def without_traffic(text: str) -> str:
    """Set every region's rate to 0. The regions keep their clients, which then send only manual requests."""
    return _with_rates(text, dict.fromkeys(_raw_rates(text), ZERO_RATE))


def with_traffic(text: str, earlier_text: str = "") -> str:
    """Restore the rates of an earlier text with traffic. Other regions get the default rate."""
    earlier = _raw_rates(earlier_text) if earlier_text else {}
    regions = _raw_rates(text) or _raw_cluster(text)["regions"]
    return _with_rates(text, {name: earlier.get(name, FORM_DEFAULTS["customers"]) for name in regions})


def _raw_cluster(text: str) -> Any:
    return read_yaml(text.encode(), UNNAMED_LEVEL_ID)["cluster"]


def _raw_rates(text: str) -> dict[str, Any]:
    return {name: region["clients"] for name, region in _raw_cluster(text)["regions"].items() if "clients" in region}


def _with_rates(text: str, rates: Mapping[str, Any]) -> str:
    cluster = _raw_cluster(text)
    keys: dict[str, Any] = {
        key: InlineMapping(value) if isinstance(value, Mapping) else value for key, value in cluster.items()
    }
    keys["regions"] = {
        name: InlineMapping({**region, "clients": rates[name]} if name in rates else region)
        for name, region in cluster["regions"].items()
    }
    return replace_keys(text, {"cluster": keys})
