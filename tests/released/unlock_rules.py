"""The campaigns' acts in each release, as its level files had them, and the rule that all of them used."""

FIRST_ORDER = (
    (
        "sold-out the-like-button nothing-is-broken just-looking two-out-of-three scan-now-ask-later keep-the-receipt "
        "go-on-without-me one-cart-two-phones not-for-the-boss home-crowd opening-night"
    ),
    "overbooked payday anybody-home man-overboard mind-the-gap opening-bell read-the-room",
)
SECOND_ORDER = (
    "sold-out the-like-button just-looking overbooked nothing-is-broken",
    "two-out-of-three anybody-home scan-now-ask-later man-overboard keep-the-receipt mind-the-gap go-on-without-me",
    "one-cart-two-phones opening-bell not-for-the-boss home-crowd payday opening-night read-the-room",
    "two-box-offices cash-in-hand volunteers-wanted closing-night",
    "rain-or-shine skeleton-crew any-port",
)
# The main line of `b8a2705f` and `f81d6103`, each level with its side levels.
THIRD_ORDER = (
    ("sold-out", "the-like-button", "nothing-is-broken"),
    ("just-looking", "not-for-the-boss"),
    ("overbooked", "one-cart-two-phones"),
    ("two-out-of-three", "scan-now-ask-later", "man-overboard"),
    ("keep-the-receipt", "mind-the-gap", "anybody-home"),
    ("two-box-offices", "cash-in-hand", "go-on-without-me"),
    ("home-crowd", "payday", "read-the-room"),
    ("volunteers-wanted",),
    ("opening-night", "opening-bell"),
    ("closing-night",),
    ("rain-or-shine",),
    ("skeleton-crew",),
    ("any-port",),
)
# The main line of `80af6014` and `0ed1704a`.
FOURTH_ORDER = (
    *THIRD_ORDER[:3],
    ("moving-day",),
    ("rolling-blackouts", "keep-the-receipt", "mind-the-gap"),
    ("two-box-offices", "cash-in-hand", "go-on-without-me"),
    ("storm-warning", "two-out-of-three", "scan-now-ask-later", "man-overboard", "anybody-home"),
    ("volunteers-wanted", "home-crowd", "payday", "read-the-room"),
    ("closing-night", "opening-night", "opening-bell"),
    ("rain-or-shine",),
    ("skeleton-crew",),
    ("any-port",),
    ("aftershocks",),
)
ON_CALL_ACTS = (
    "first-cut two-rooms the-last-two-seconds 43-seconds shoot-the-other-node",
    "odd-one-out speed-of-light the-king-who-did-not-know chain-gang",
    "r-plus-w the-cart-that-came-back somebody-elses-disk ten-million-likes unfriend-then-post",
    "the-last-seat stand-in the-undead-leader tomorrows-writes",
    "one-bad-port your-monitor-is-lying stampede the-leap the-long-night",
)
# The acts, and what the release wrote into a new save.
RELEASES = {
    "1cb4d8e6": (FIRST_ORDER[:1], {"opened": []}),
    "0cbf77f6": (FIRST_ORDER, {"opened": []}),
    "4264cd94": (SECOND_ORDER[:4], {"opened": [], "campaign-order": 2}),
    "c9090b4c": (SECOND_ORDER, {"opened": [], "campaign-order": 2}),
    "1f3bce3e": (ON_CALL_ACTS, {"opened": []}),
    "b8a2705f": (ON_CALL_ACTS, {"opened": [], "campaign-order": 3, "campaign-wins": []}),
}


def open_in_release(acts, save):
    """A level was open if it was played, was listed as opened, began an act, or followed a win."""
    is_open = {*save["levels"], *save.get("opened", ())}
    for act in acts:
        may_enter = True
        for name in act.split():
            if may_enter:
                is_open.add(name)
            may_enter = save["levels"].get(name, {}).get("stars", 0) > 0
    return is_open


def open_on_line(order, save):
    """From `THIRD_ORDER` on, a side level was open if the level that it builds on was."""
    on_line = open_in_release([" ".join(name for name, *_ in order)], save)
    return {name for names in order if names[0] in on_line for name in names}
