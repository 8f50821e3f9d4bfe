"""Briefing views of test-only levels, and helpers that draw them."""

from __future__ import annotations

from dataclasses import replace

from capgame.levels.level import Level
from capgame.levels.sections.cluster import ClusterSpec, RateStep, RegionSpec
from capgame.levels.sections.offers import Offer
from capgame.render.briefing.screen import CHOOSER_PAGE, PLAN_PAGE, STORY_PAGE, BriefingState, draw_briefing
from capgame.render.canvas import Canvas
from capgame.render.glyphs import RenderMode
from capgame.render.state import RenderState
from capgame.views.briefing.cards import offer_names_by_product
from capgame.views.briefing.chooser import ChooserView, LevelExperience, chooser_view
from capgame.views.briefing.details import BriefingView, briefing_view
from capgame.views.home import LevelRecord
from tests.render.report_views import LEVEL

S, MS = 1_000_000, 1_000
KEYS = (("↵", "start the shift"), ("1 2", "strategy"), ("↑↓ ←→", "knobs"), ("p", "how it works"), ("esc", "home"))


def apart(*names: str, far_us: int, customers_us: int) -> tuple[dict[tuple[str, str], int], dict[tuple[str, str], int]]:
    pairs = [(one, other) for one in names for other in names]
    return (
        {(one, other): 2 * MS if one == other else far_us for one, other in pairs},
        {(one, other): 2 * MS if one == other else customers_us for one, other in pairs},
    )


SMALL = replace(
    LEVEL,
    cluster=ClusterSpec(
        (RegionSpec("us", ("n1", "n2"), (RateStep(0, 20_000), RateStep(30 * S, 5_000))),
         RegionSpec("eu", ("n3",), (RateStep(0, 10_000),))),
        *apart("us", "eu", far_us=80 * MS, customers_us=110 * MS),
    ),
    offers=(Offer("raft", "raft", (("leader", "n1"), ("reads", "lease"))), *LEVEL.offers[1:]),
    plan_knobs=("reads", "election-timeout", "replication"),
    hints=("Who is cut off?", "And from whom? " * 12),
)  # fmt: skip
WIDE = replace(
    SMALL,
    cluster=ClusterSpec(
        tuple(RegionSpec(name, nodes, (RateStep(0, 4_000),) if nodes else ()) for name, nodes in (
            ("us", ("n1", "n2")), ("europe-and-all-that", ("n3",)), ("ap", ("n4",)), ("sa", ("n5",)))),
        *apart("us", "europe-and-all-that", "ap", "sa", far_us=90 * MS, customers_us=90 * MS),
    ),
    offers=(Offer("raft", "raft"), Offer("majority", "majority"), Offer("pb-async", "primary-backup"),
            Offer("pb-sync", "primary-backup", (("replication", "sync"),))),
    deadline_us={"read": 50 * MS, "write": 120 * MS},
    plan_knobs=("reads", "election-timeout", "pre-vote", "write-back", "replication"),
)  # fmt: skip
LEVELS: dict[str, Level] = {"small": SMALL, "wide": WIDE}
BEST = LevelRecord(861, 3, "raft", 1, 4)


def brief(level: Level = SMALL, *, offer: str = "") -> BriefingView:
    return briefing_view(level, offer=offer, best=BEST)


def chooser(level: Level = SMALL) -> ChooserView:
    return chooser_view(level, offer_names_by_product(level.offers[0]), LevelExperience())


def details(
    size, view: BriefingView, look: RenderState | None = None, *, level: Level = SMALL, **briefing_fields
) -> Canvas:
    return draw_briefing(
        size, view, chooser(level), look or RenderState(), BriefingState(**{"page": STORY_PAGE, **briefing_fields})
    )


def picture(name: str, size: tuple[int, int], ink: RenderMode) -> Canvas:
    """Draw the screen `name` from `SCREENS`."""
    level, _, page = name.removeprefix("briefing_").partition("_")
    briefing_state = BriefingState(
        page={"plan": PLAN_PAGE, "choose": CHOOSER_PAGE}.get(page, STORY_PAGE), hints=1 if page == "hint" else 0
    )
    return draw_briefing(
        size, brief(LEVELS[level]), chooser(LEVELS[level]), RenderState(mode=ink, keys=KEYS), briefing_state
    )


SCREENS = (
    "briefing_small", "briefing_small_plan", "briefing_small_choose", "briefing_wide_plan", "briefing_wide_hint",
    "briefing_wide_choose",
)  # fmt: skip
