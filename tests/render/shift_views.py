"""Hand-made shift views and render states, from which the golden images are drawn."""

from __future__ import annotations

from dataclasses import replace
from itertools import combinations

from capgame.game.scoring.outcome_log import OutcomeTimes
from capgame.render.glyphs import RenderMode
from capgame.render.palette import DARK_PALETTE
from capgame.render.state import CommandLineState, RenderState, RoutePreview, TargetHint
from capgame.views.copy_picture import CopyPicture, CustomerView, Mark, Part, Scale
from capgame.views.fault_place import FaultPlace
from capgame.views.region_links import RoundTrip
from capgame.views.shift.copies.counts import count_parts
from capgame.views.shift.copies.pictures import reported_pictures
from capgame.views.shift.view import (
    AttentionView,
    BudgetUsage,
    BudgetView,
    CutView,
    FaultSpan,
    FlightView,
    GroupView,
    Headline,
    KeySuggestion,
    KnobView,
    MeterLabel,
    MonitorSiteView,
    MoveMark,
    NodeView,
    PagerLine,
    ProductView,
    RegionOutcomes,
    RegionView,
    ReplicaStatus,
    SecondView,
    ShiftView,
    VerbView,
)

S = 1_000_000
QUIET, BUSY = (2, 1, 1, 2, 3, 2, 1, 2), (30, 34, 38, 43, 40, 38, 41, 43)


def usage(used: int, allowed: int, unit: str) -> BudgetUsage:
    limits = (f"max {allowed}",)
    return BudgetUsage((), "", label=MeterLabel(str(used), (f"{unit}s",), unit, limits, limits))


def missed(used: int, allowed: int) -> BudgetUsage:
    return usage(used, allowed, "failed request")


def wrong(used: int, allowed: int) -> BudgetUsage:
    return usage(used, allowed, "wrong answer")


def seconds(*spans: tuple[int, int, int, int, int]) -> tuple[SecondView, ...]:
    """Expand consecutive `(seconds, ok, late, refused, wrong)` spans into one view per second."""
    return tuple(
        SecondView(ok + late + refused + wrong, ok, late, refused, wrong)
        for count, ok, late, refused, wrong in spans
        for _ in range(count)
    )


def rows(**regions: tuple[tuple[int, int, int, int, int], ...]) -> tuple[RegionOutcomes, ...]:
    """Return each region's row, with the requests of its spans (see `seconds`) spread evenly over each second."""
    result = []
    for region, spans in regions.items():
        times: list[list[int]] = [[], [], [], []]
        for number, (_, *counts) in enumerate(seconds(*spans)):
            for outcome, count in zip(times, counts, strict=True):
                outcome += (number * S + index * S // count for index in range(count))
        result.append(RegionOutcomes(region, outcomes=OutcomeTimes(*map(tuple, times))))
    return tuple(result)


def places(*regions: str, label: str, brief: str = "cut off") -> tuple[FaultPlace, ...]:
    return tuple(FaultPlace(region, label.format(region.upper()), brief) for region in regions)


def flight(now: int, source: str, target: str, share: float, kind: str = "data", lost: bool = False) -> FlightView:
    sent = now - round(share * 80_000)
    return FlightView(source, target, kind, sent, sent + 80_000, lost)


def mesh(*names: str) -> tuple[tuple[str, str], ...]:
    return tuple(combinations(names, 2))


def distances(regions: str, *round_trips_ms: int) -> tuple[RoundTrip, ...]:
    pairs = zip(combinations(regions.split(), 2), round_trips_ms, strict=True)
    return tuple(RoundTrip(*ends, ms * 1000) for ends, ms in pairs)


def both_ways(*pairs: tuple[str, str]) -> tuple[tuple[str, str], ...]:
    return tuple(link for a, b in pairs for link in ((a, b), (b, a)))


def orders(nodes: str, shared: int, *batches: tuple[int, str]) -> tuple[CopyPicture, ...]:
    """Return the pictures of `nodes`, which all have `shared` orders. A batch is `(orders, the nodes with them)`."""
    pictures = []
    for node in nodes.split():
        others = (Part(Mark.AHEAD if node in holders.split() else Mark.MISSING, size) for size, holders in batches)
        parts = Part(Mark.SHARED, shared), *others
        held = sum(part.size for part in parts if part.mark is not Mark.MISSING)
        pictures.append(
            CopyPicture(node, (f"{held} orders", str(held)), Scale.RECENT, parts, counts=count_parts(parts))
        )
    return tuple(pictures)


def cart(node: str, tea_and_jam: Mark, oil: Mark) -> CopyPicture:
    shared = Part(Mark.SHARED, 4, ("eggs", "milk", "rice", "salt"))
    parts = shared, Part(tea_and_jam, 2, ("tea", "jam")), Part(oil, 1, ("oil",))
    held = sum(part.size for part in parts if part.mark is not Mark.MISSING)
    return CopyPicture(node, (f"{held} items", str(held)), parts=parts, counts=count_parts(parts))


ROUTE = VerbView("route", "r", 1, 500_000, True, "send customers to another node")


def first_cut() -> ShiftView:
    """Return The First Cut 3.4 s into the partition: eu is refused and no move has been made."""
    now = 23_400_000
    return ShiftView(
        level="first-cut", title="The First Cut", place="1·1", strategy="raft", seed="KIWI",
        now=now, duration=90 * S, outcome="pending",
        uptime=BudgetView("UPTIME", 987_000, 970_000, 570_000, 852, missed(34, 80), 4 * S),
        truth=BudgetView("CORRECTNESS", 1_000_000, 995_000, 1_000_000, 1000, wrong(0, 13)),
        score=852, stars=3, attention=AttentionView(3, 3, None),
        regions=(RegionView("us", ("n1", "n2"), False), RegionView("eu", ("n3",), True)),
        nodes=(
            NodeView("n1", "us", "leader", True, 4, "t", 88, 0, per_second=43, load=BUSY, tail_from=60,
                     tail=tuple(range(60, 88)), hears=("n2",)),
            NodeView("n2", "us", "follower", False, 4, "t", 88, 0, per_second=18, load=QUIET, tail_from=60,
                     tail=tuple(range(60, 88)), hears=("n1",)),
            NodeView("n3", "eu", "candidate", False, 9, "t", 71, -17, per_second=12, load=QUIET, tail_from=60,
                     tail=tuple(range(60, 71)), notes=("asks for votes, 5 times so far", "hears nobody"),
                     status=ReplicaStatus.REFUSING),
        ),
        copies=orders("n1 n2 n3", 71, (17, "n1 n2")),
        customer=CustomerView(702, "eu", ("a customer: turned away", "turned away"), False),
        groups=(GroupView("us", "us", 20, "n1", False, ok=40), GroupView("eu", "eu", 10, "n3", False, refused=20)),
        cuts=(CutView("n3 | n1 n2", "regions", (("eu",), ("us",)), both_ways(("n1", "n3"), ("n2", "n3")),
                      3_400_000),),
        flights=(
            flight(now, "n1", "n2", 0.45), flight(now, "n2", "n1", 0.6, "ack"),
            flight(now, "n1", "n3", 0.5, lost=True), flight(now, "n3", "n1", 0.5, "vote", True),
            flight(now, "n3", "n2", 0.2, "vote", True),
        ),
        links=mesh("n1", "n2", "n3"), round_trips=distances("us eu", 80),
        headline=Headline(
            "EU IS REFUSED", "trouble",
            "n3 is alone and may not answer: 10 of 10 requests a second.",
        ),
        log=(
            PagerLine(21_400_000, "late", "eu: n3 asked for votes and heard nobody."),
            PagerLine(20_600_000, "late", "eu: every request is refused. n3 cannot reach a majority."),
            PagerLine(20 * S, "fault", "eu’s replica is alone. Its customers can still reach both continents."),
            PagerLine(0, "info", "02:13. Your shift begins."),
        ),
        seconds=seconds((20, 30, 0, 0, 0), (4, 20, 0, 10, 0)),
        timeline_rows=rows(us=((24, 20, 0, 0, 0),), eu=((20, 10, 0, 0, 0), (4, 0, 0, 10, 0))),
        faults=(FaultSpan("cut n3 | n1 n2", "cut", 20 * S, None, places=places("eu", label="n3 cut off")),),
        moves=(), verbs=(ROUTE,),
        knobs=(KnobView("reads", "index", False), KnobView("election-timeout", "1s", False),
               KnobView("pre-vote", "on", False)),
    )  # fmt: skip


def routed() -> ShiftView:
    """Return the same shift after eu's clients were routed to n1 across the partition."""
    view = first_cut()
    now = 31_200_000
    n1, n2, n3 = view.nodes
    longer = tuple(range(60, 132))
    return replace(
        view,
        now=now,
        uptime=replace(view.uptime, value_ppm=991_000, left_ppm=640_000, gone_in_us=None),
        score=871,
        attention=AttentionView(2, 3, 6_200_000),
        nodes=(
            replace(n1, newest=132, tail=longer), replace(n2, newest=132, tail=longer),
            replace(n3, epoch=14, lag=-61, status=ReplicaStatus.IDLE),
        ),
        copies=orders("n1 n2 n3", 71, (61, "n1 n2")),
        customer=None,
        groups=(GroupView("us", "us", 20, "n1", False, ok=40), GroupView("eu", "eu", 10, "n1", True, ok=20)),
        cuts=(view.cuts[0]._replace(age_us=11_200_000),),
        flights=(flight(now, "n1", "n2", 0.5), flight(now, "n1", "n3", 0.5, lost=True)),
        headline=Headline("EU IS SERVED", "calm", "by n1 in us: 112 ms per read instead of 84. n3 is still alone."),
        log=(PagerLine(24_500_000, "you", "route eu n1. eu asks n1 now."), *view.log),
        seconds=seconds((20, 30, 0, 0, 0), (4, 20, 0, 10, 0), (8, 30, 0, 0, 0)),
        timeline_rows=rows(us=((32, 20, 0, 0, 0),), eu=((20, 10, 0, 0, 0), (4, 0, 0, 10, 0), (8, 10, 0, 0, 0))),
        moves=(MoveMark(24_500_000, "route eu n1", True),),
    )  # fmt: skip


def fork() -> ShiftView:
    """Return 43 Seconds: five nodes, with a primary in each of two regions and logs that diverge after #418."""
    now = 24_600_000
    stem = tuple(range(407, 419))
    east, west = (*stem, *range(1419, 1425)), (*stem, *range(2419, 2428))
    node = NodeView("n1", "east", "primary", True, 7, "e", 424, 0, per_second=43, load=BUSY, tail_from=406, tail=east,
                    hears=("n2", "n3"))  # fmt: skip
    backup = replace(node, name="n2", role="backup", leads=False, per_second=18, load=QUIET, hears=("n1", "n3"))
    other = replace(node, name="n4", region="west", epoch=8, newest=418, lag=9, forked=True, tail=west,
                    per_second=39, hears=("n5",), notes=("was promoted by the robot at 23.1 s",))  # fmt: skip
    return replace(
        first_cut(),
        level="43-seconds", title="43 Seconds", place="1·4", strategy="primary-backup", now=now,
        uptime=BudgetView("UPTIME", 981_000, 950_000, 620_000, 820, missed(30, 80)),
        truth=BudgetView("CORRECTNESS", 989_000, 982_000, 380_000, 690, wrong(10, 16), 9_400_000),
        score=705, stars=2, attention=AttentionView(4, 6, 6_500_000),
        regions=(RegionView("east", ("n1", "n2", "n3"), False), RegionView("west", ("n4", "n5"), True)),
        nodes=(
            node, backup,
            replace(backup, name="n3", newest=423, lag=-1, per_second=12, tail=east[:-1], hears=("n1", "n2")),
            other,
            replace(other, name="n5", role="backup", leads=False, newest=418, lag=7, per_second=14, load=QUIET,
                    tail=west[:-2], hears=("n4",)),
        ),
        copies=orders("n1 n2 n3 n4 n5", 418, (6, "n1 n2 n3"), (9, "n4 n5")),
        customer=CustomerView(980, "west", ("a customer: saw old data", "saw old data"), True),
        groups=(
            GroupView("east", "east", 30, "n1", False, ok=58, late=2),
            GroupView("west", "west", 10, "n4", False, ok=8, refused=2, wrong=10),
        ),
        cuts=(CutView("east | west cloud", "regions", (("east",), ("west", "cloud")),
                      both_ways(*((a, b) for a in ("n1", "n2", "n3") for b in ("n4", "n5"))), 4_600_000),),
        flights=(
            flight(now, "n1", "n2", 0.35), flight(now, "n1", "n3", 0.6), flight(now, "n2", "n1", 0.5, "ack"),
            flight(now, "n4", "n5", 0.4), flight(now, "n5", "n4", 0.7, "ack"), flight(now, "n1", "n4", 0.4, lost=True),
            flight(now, "n1", "n5", 0.22), flight(now, "n4", "n1", 0.4, "ack", True),
        ),
        links=mesh("n1", "n2", "n3", "n4", "n5"), round_trips=distances("east west", 60),
        headline=Headline(
            "TWO PRIMARIES", "trouble",
            "n1 and n4 both take writes. When the cut heals, one side’s are thrown away: 9 so far.",
        ),
        log=(
            PagerLine(24_200_000, "you", "tune failover scope → region. Takes effect now."),
            PagerLine(23_600_000, "wrong", "5 west reads disagree with what east wrote."),
            PagerLine(23_100_000, "fault", "The robot promoted n4 to primary, epoch 8."),
            PagerLine(20_400_000, "late", "west: writes refused, its primary n1 does not answer."),
            PagerLine(20 * S, "fault", "east cannot see west or the cloud."),
            PagerLine(14 * S, "info", "An optical part is being swapped in east."),
        ),
        seconds=seconds((20, 40, 0, 0, 0), (3, 34, 1, 5, 0), (1, 35, 1, 1, 3), (1, 20, 0, 0, 4)),
        timeline_rows=rows(east=((23, 20, 0, 0, 0), (2, 16, 0, 0, 4)), west=((20, 20, 0, 0, 0), (5, 14, 1, 5, 0))),
        faults=(FaultSpan("cut east | west cloud", "cut", 20 * S, None, places=places("west", label="{} cut off")),),
        moves=(MoveMark(24_200_000, "tune scope any", True),),
        verbs=(
            VerbView("tune", "t", 1, 0, True, "turn a knob"), ROUTE, VerbView("fence", "f", 2, 0, True, "fence a node"),
            VerbView("promote", "p", 2, 2 * S, False, "make a backup the primary"),
        ),
        knobs=(KnobView("replication", "async", False), KnobView("failover", "auto", True),
               KnobView("scope", "region", True)),
    )  # fmt: skip


def three_regions() -> ShiftView:
    """Return seven nodes in three mutually partitioned regions; n7 is down and n3 is paused."""
    now = 47_300_000
    plain_node = NodeView("n1", "us", "leader", True, 12, "t", 902, 0, per_second=38, load=BUSY, tail_from=880,
                          tail=tuple(range(880, 903)), hears=("n2", "n3"))  # fmt: skip
    follower = replace(plain_node, name="n2", role="follower", leads=False, per_second=11, load=QUIET)
    names = tuple(f"n{number}" for number in range(1, 8))
    islands = (("n1", "n2", "n3"), ("n4", "n5"), ("n6", "n7"))
    apart = tuple((a, b) for one, two in combinations(islands, 2) for a in one for b in two)
    return replace(
        first_cut(),
        level="long-night", title="The Long Night", place="5·5", now=now,
        uptime=BudgetView("UPTIME", 910_000, 920_000, -400_000, 460, missed(140, 100), None),
        truth=BudgetView("CORRECTNESS", 997_000, 990_000, 710_000, 855, wrong(4, 13)),
        score=598, stars=0, attention=AttentionView(5, 10, 11 * S),
        regions=(RegionView("us", islands[0], True), RegionView("eu", islands[1], True),
                 RegionView("ap", islands[2], True)),
        nodes=(
            plain_node, follower,
            replace(follower, name="n3", state="paused", newest=860, lag=-42, per_second=0, tail_from=850,
                    tail=tuple(range(850, 861))),
            replace(follower, name="n4", region="eu", role="candidate", epoch=13, newest=899, lag=-3,
                    tail=tuple(range(880, 900))),
            replace(follower, name="n5", region="eu", newest=898, lag=-4, tail=tuple(range(880, 899))),
            replace(follower, name="n6", region="ap", newest=871, lag=-31, tail_from=860, tail=tuple(range(860, 872))),
            replace(follower, name="n7", region="ap", state="down", newest=None, lag=0, per_second=0, load=(), tail=()),
        ),
        copies=orders("n1 n2 n3 n4 n5 n6", 860, (11, "n1 n2 n4 n5 n6"), (27, "n1 n2 n4 n5"), (1, "n1 n2 n4"),
                      (3, "n1 n2")),
        groups=(
            GroupView("us", "us", 40, "n1 n2", False, ok=76, late=4),
            GroupView("eu", "eu", 30, "n4", False, refused=60),
            GroupView("ap", "ap", 0.5, "n1", True, ok=0, late=1),
        ),
        cuts=(
            CutView("us | eu | ap", "regions", (("us",), ("eu",), ("ap",)), both_ways(*apart), 2_300_000),
        ),
        flights=(flight(now, "n1", "n2", 0.5), flight(now, "n4", "n5", 0.5, "vote"), flight(now, "n6", "n4", 0.5)),
        links=mesh(*names), round_trips=distances("us eu ap", 80, 150, 180),
        headline=Headline("ALL APART", "trouble", "three islands. us has a majority; eu is refused, 30 a second."),
        seconds=seconds((22, 90, 0, 0, 0), (12, 80, 4, 6, 1), (14, 40, 4, 46, 0)),
        timeline_rows=rows(
            us=((45, 30, 0, 0, 0), (3, 0, 0, 30, 0)), eu=((22, 30, 0, 0, 0), (12, 4, 20, 6, 1), (14, 14, 0, 16, 0)),
            ap=((48, 30, 0, 0, 0),),
        ),
        faults=(
            FaultSpan("us ~ eu flaps", "cut", 22 * S, 30 * S, places=places("eu", label="{} cut off")),
            FaultSpan("n7 power", "crash", 41 * S, 46 * S, places=places("ap", label="n7 down", brief="n7 down")),
            FaultSpan("cut us | eu | ap", "cut", 45 * S, None, places=places("us", "eu", "ap", label="{} cut off")),
            FaultSpan("ap storm?", "warning", 60 * S, 80 * S),
        ),
        moves=(MoveMark(24 * S, "route eu n4", True), MoveMark(27 * S, "transfer n1", True),
               MoveMark(46 * S, "restart n7", False)),
        verbs=(
            ROUTE, VerbView("tune", "t", 1, 0, True, ""), VerbView("freeze", "z", 1, 0, True, ""),
            VerbView("shed", "s", 1, 0, True, ""), VerbView("fence", "f", 2, 0, True, ""),
            VerbView("promote", "p", 2, 0, True, ""), VerbView("transfer", "x", 1, 0, True, ""),
            VerbView("restart", "b", 2, 0, True, ""), VerbView("force", "u", 3, 0, True, ""),
        ),
    )  # fmt: skip


def one_region() -> ShiftView:
    """Return One Bad Port: one region in which n5 is isolated, n2 and n3 have no link, and n4 does not hear n1."""
    now = 41_700_000
    leader = NodeView("n1", "dc", "leader", True, 7, "t", 512, 0, per_second=43, load=BUSY, tail_from=490,
                      tail=tuple(range(490, 513)), hears=("n2", "n3", "n4"))  # fmt: skip
    follower = replace(leader, name="n2", role="follower", leads=False, per_second=18, load=QUIET)
    ring = both_ways(*((a, "n5") for a in ("n1", "n2", "n3", "n4")))
    return replace(
        first_cut(),
        level="one-bad-port", title="One Bad Port", place="5·1", now=now,
        uptime=BudgetView("UPTIME", 951_000, 920_000, 440_000, 640, missed(38, 68), 7 * S),
        score=640, stars=1, attention=AttentionView(5, 6, 7 * S),
        regions=(RegionView("dc", ("n1", "n2", "n3", "n4", "n5"), False),),
        nodes=(
            leader, follower, replace(follower, name="n3", newest=498, lag=-14, state="slow"),
            replace(follower, name="n4", role="candidate", epoch=9, newest=505, lag=-7, tail=tuple(range(490, 506))),
            replace(follower, name="n5", newest=480, lag=-32, tail_from=470, tail=tuple(range(470, 481))),
        ),
        copies=orders("n1 n2 n3 n4 n5", 480, (18, "n1 n2 n3 n4"), (7, "n1 n2 n4"), (7, "n1 n2")),
        customer=CustomerView(2490, "dc", ("a customer: turned away", "turned away"), False),
        groups=(GroupView("dc", "dc", 60, "n1", False, ok=104, late=6, refused=10),),
        cuts=(
            CutView("n5 | *", "ring", (("n5",), ("n1", "n2", "n3", "n4")), ring, 6 * S),
            CutView("n2 <-> n3", "links", (("n2",), ("n3",)), both_ways(("n2", "n3")), 6 * S),
            CutView("n1 -> n4", "one-way", (("n1",), ("n4",)), (("n1", "n4"),), 6 * S),
        ),
        flights=(
            flight(now, "n1", "n2", 0.5), flight(now, "n4", "n1", 0.4, "vote"), flight(now, "n4", "n3", 0.5, "vote"),
        ),
        links=mesh("n1", "n2", "n3", "n4", "n5"), round_trips=(),
        headline=Headline(
            "HALF DEAF", "trouble",
            "n4 hears nothing from n1 but is heard: it keeps asking for votes, and term follows term.",
        ),
        seconds=seconds((33, 60, 0, 0, 0), (9, 54, 2, 4, 0)),
        timeline_rows=rows(dc=((33, 60, 0, 0, 0), (9, 54, 2, 4, 0))),
        faults=(FaultSpan("n5 | *", "cut", 33 * S, None),),
        moves=(),
    )  # fmt: skip


def picking(look: RenderState) -> RenderState:
    """Return the render state of a player who pressed `r` in The First Cut and is choosing a node."""
    return replace(
        look,
        paused=True,
        headline=Headline(
            "ROUTE EU", "you", "Send them to which node?\neu is served there: 112 ms per read instead of 84.",
            (KeySuggestion("h", "back home"),),
        ),
        targets={
            "n1": TargetHint("1", "110 ms ✓"), "n2": TargetHint("2", "190 ms ✓"),
            "n3": TargetHint("3", "refused ╱", False),
        },
        route_preview=RoutePreview("eu", "n1", "110 ms"),
        command=CommandLineState("route eu ", "n1", "costs ◆   takes 0.5 s"),
    )  # fmt: skip


def look(ink: RenderMode = RenderMode.FULL) -> RenderState:
    return RenderState(palette=DARK_PALETTE, mode=ink)


def two_products() -> ShiftView:
    """Return prices and a cart on one cluster, with node flags, queues, load shares, hints and many verbs."""
    view = first_cut()
    one, other, third = view.nodes
    verbs = ("route", "tune", "freeze", "reads", "shed", "drain", "fence", "unfence", "reconfigure", "repair", "mend")
    return replace(
        view,
        products=(
            ProductView("prices", "pb-async", 890_000, -20_000, 499, False, hurt=True),
            ProductView("cart", "quorum", 740_000, 1_000_000, 641, True),
        ),
        nodes=(
            replace(one, role="replica", leads=False, epoch_letter="", meter="2 hints", waiting=12),
            replace(other, role="holder", epoch_letter="", meter="54 shares", flags=("drained",)),
            replace(third, role="replica", epoch_letter="", flags=("stale",), waiting=3),
        ),
        copies=(
            cart("n1", Mark.AHEAD, Mark.MISSING),
            cart("n2", Mark.AHEAD, Mark.MISSING),
            cart("n3", Mark.MISSING, Mark.AHEAD),
        ),
        groups=(replace(view.groups[0], shed=35), *view.groups[1:]),
        verbs=tuple(VerbView(name, name[0], 1, 500_000, name != "fence", name) for name in verbs),
    )


def in_fog() -> ShiftView:
    """Return a lock service seen through a monitor, with two observers, a resource, a witness and workers."""
    view = fork()
    nodes = [
        replace(node, load=(), seen_us_ago=9 * S if node.region == "west" else 0, forked=False) for node in view.nodes
    ]
    nodes[1] = replace(nodes[1], role="resource", newest=None, epoch_letter="", meter="231 jobs", lag=0, tail=())
    nodes[2] = replace(nodes[2], role="witness", newest=None, meter="no data", lag=0, tail=())
    late = view.now - 5 * S
    return replace(
        view,
        nodes=tuple(nodes),
        copies=reported_pictures(nodes),
        customer=None,
        seats=(MonitorSiteView("east", "east", ("n4", "n5")), MonitorSiteView("cloud", "", ("n1",), acts=True)),
        groups=(replace(view.groups[0], workers=17, holding=4), *view.groups[1:]),
        uptime=replace(view.uptime, as_of=late),
        truth=replace(view.truth, as_of=late),
        cuts=(),
        flights=(),
        faults=(),
        fog=True,
    )


VIEWS = {
    "first_cut": first_cut, "routed": routed, "fork": fork, "three_regions": three_regions, "one_region": one_region,
    "two_products": two_products, "in_fog": in_fog,
}  # fmt: skip
