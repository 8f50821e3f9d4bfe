"""Immutable view models of a running shift.

A `ShiftView` holds everything that the shift screen draws for one instant, so no widget ever holds a node, a link or a
timeline. Times and durations are virtual microseconds, and shares are ppm.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, field
from enum import StrEnum
from itertools import combinations
from typing import NamedTuple

from capgame.checkers.anomaly import Anomaly
from capgame.game.scoring.outcome_log import OutcomeTimes
from capgame.i18n import tr
from capgame.levels.sections.display import ScreenDetail
from capgame.sim.moves import MoveKind
from capgame.sim.moves.attention import UNLIMITED_ATTENTION
from capgame.sim.nemesis.kinds import FaultStyle
from capgame.values.keyword import Keyword
from capgame.views.claims import Claim
from capgame.views.copy_picture import CopyPicture, CustomerView
from capgame.views.fault_place import FaultPlace
from capgame.views.forecast.view import ForecastView
from capgame.views.ledger import LedgerBar
from capgame.views.region_links import RegionLink, RoundTrip, links_between
from capgame.views.request_path import PathView
from capgame.views.requests import RequestsView
from capgame.views.store_picture import StorePicture


class NodeState(Keyword):
    OK = "ok"
    DOWN = "down"
    PAUSED = "paused"
    FENCED = "fenced"
    FROZEN = "frozen"
    SLOW = "slow"  # includes overloaded


class DiskState(Keyword):
    HEALTHY = ""
    FULL = "full"
    LIES = "lies"  # it drops synced writes


class PagerKind(Keyword):
    FAULT = "fault"
    LATE = "late"
    WRONG = "wrong"
    YOU = "you"
    INFO = "info"


class ResyncProgress(NamedTuple):
    """The progress of a replica that is copying its primary's log."""

    percent: int  # share of the primary's log copied so far
    waits: bool  # waiting for a free resync slot
    pace: tuple[int, int] | None = None  # recent entries per second: (copied, added by the primary)

    @property
    def loses_ground(self) -> bool:
        return self.pace is not None and self.pace[0] < self.pace[1]


class ReplicaStatus(StrEnum):
    """How a replica itself has recently answered. Late and missing answers are its customers' symptoms, not its own."""

    IDLE = "idle"  # no recent replies, or outcomes too mixed for a label
    ANSWERING = "answering"
    REFUSING = "refusing"
    REFUSING_READS = "refusing-reads"  # these two say nothing about the other kind of request
    REFUSING_WRITES = "refusing-writes"
    STALE = "stale"
    WRONG = "wrong"

    @property
    def is_incorrect(self) -> bool:
        return self in (ReplicaStatus.STALE, ReplicaStatus.WRONG)


class ReplicaData(NamedTuple):
    """A replica's copy of one key."""

    text: str  # "$104", "3 seats left"
    status: ReplicaStatus
    differs: bool = False  # from a replica that it can't hear, or from any while its answers are wrong


@dataclass(frozen=True, slots=True)
class NodeView:
    """One replica, as shown on its chip. `role` comes from the strategy and `state` from the machine."""

    name: str
    region: str
    role: str  # "leader", "follower", "candidate", "primary", "backup", ...: picks the glyph
    leads: bool  # accepts writes, or believes that it does
    epoch: int
    epoch_letter: str  # "t" for a term, "e" for an epoch
    newest: int | None  # entries of the authoritative log that it holds; None if down or a witness
    lag: int  # negative: entries missing; positive: entries on a fork
    state: NodeState = NodeState.OK
    catching_up: bool = False  # fetching missed data, which explains any slowness
    resync: ResyncProgress | None = None
    forked: bool = False  # holds entries that are not in the authoritative log
    own_count: bool = False  # its count of data cannot be compared with other nodes'
    place: int = 0  # position in a chain, from 1 at the head; 0 if not in one
    meter: str = ""  # the chip's second line, if the strategy supplies one
    untold: int = 0  # updates that have not reached every peer yet
    holds: str = ""  # its data in the workload's terms, such as money or seats
    holds_figure: str = ""  # the number alone, for narrow chips
    per_second: int = 0  # client requests handled in the last second
    load: tuple[int, ...] = ()  # requests handled in each of the last eight seconds, oldest first
    load_parts: str = ""  # a breakdown of arrivals per second; set only while probed
    tail_from: int = 0  # position of the first entry of `tail` in the log
    tail: tuple[int, ...] = ()  # the term of each later entry; entries with equal position and term are equal
    committed: int = 0  # length of the log prefix that it knows to be committed
    hears: tuple[str, ...] = ()  # nodes whose messages can reach it now
    notes: tuple[str, ...] = ()  # lines of text for the node inspector
    flags: tuple[str, ...] = ()  # the operator's settings: "frozen", "fenced", "drained", "stale", "strong"
    clock_us: int = 0  # how far its wall clock is ahead of true time
    disk: DiskState = DiskState.HEALTHY
    waiting: int = 0  # operations queued or in progress
    seen_us_ago: int = 0  # time since the node was last seen; 0 while it is in sight
    age_us: int = 0  # age of these figures, if they come from the monitor
    data: ReplicaData | None = None  # only in a view without pictures, of a level with `show`
    links_known: bool = True  # whether `hears` can be trusted
    clock_known: bool = True
    status: ReplicaStatus = ReplicaStatus.IDLE  # only in a view with pictures
    quorum: tuple[str, ...] = ()  # wordings of how many nodes it waits for, longest first; only on the choice page
    led_last: bool = False  # it is down, and no node has led since it did
    asks_pre_votes: bool = False  # its strategy calls it a candidate, but it has not begun a term

    @property
    def role_word(self) -> str:
        """The term for its role on screen."""
        return "pre-vote" if self.asks_pre_votes else self.role


class MonitorSiteView(NamedTuple):
    """A monitor site outside the cluster's nodes. `misses` lists the nodes that it cannot reach."""

    name: str
    region: str  # empty if it is outside all regions
    misses: tuple[str, ...]
    acts: bool = False  # this is the site that would replace a missing primary


class ProductView(NamedTuple):
    """The summary row of one of several products on a cluster."""

    name: str
    offer: str
    uptime_left_ppm: int
    truth_left_ppm: int
    score: int
    shown: bool  # it is the product that the screen displays
    hurt: bool = False  # its customers currently get refusals, late answers or wrong answers
    spent: tuple[bool, bool] = (False, False)  # (uptime, correctness): whether each is overspent for good


@dataclass(frozen=True, slots=True)
class GroupView:
    """A client group: the nodes that it asks, and its operations of the last two seconds counted by outcome."""

    name: str
    region: str
    per_second: float  # the current request rate
    asks: str  # "n1", or "n1 n2" if its sessions are spread over several nodes
    routed: bool
    ok: int = 0
    late: int = 0
    refused: int = 0
    unanswered: int = 0  # past their deadline with no reply
    silence: bool = False  # most failures are timeouts, not refusals
    why: str = ""  # the commonest reason given for failures
    wrong: int = 0
    old: int = 0  # wrong answers that the budget could absorb at this rate all night
    cut_off: bool = False  # the network separates it from every node that it asks
    shed: int = 0  # percentage of requests that the operator sheds
    workers: int = 0  # number of lock workers; 0 for ordinary clients
    holding: int = 0  # workers that believe they hold a lock
    stopped: int = 0  # workers that are down or paused
    routable: bool = False  # its region is cut off, but `route` could take it to a node elsewhere
    out_of_sight: bool = False  # it is beyond a cut from the console, so its rate and outcomes are unknown
    answer_us: int | None = None  # the median time of its recent answers; None if it had none

    @property
    def not_answered(self) -> int:
        """Refused plus unanswered requests, which cost the same."""
        return self.refused + self.unanswered


class CutView(NamedTuple):
    """An active cut or degraded-link fault. Each of `sides` lists node and region names."""

    text: str  # as written in the fault script: "n3 | n1 n2"
    kind: str  # "regions" (a wall in the gutter), "ring" (one node alone), "links" (single links), "one-way"
    sides: tuple[tuple[str, ...], ...]
    links: tuple[tuple[str, str], ...]  # the directed node links that are down
    age_us: int
    flapping: bool = False
    open: bool = False  # a flapping cut that is currently letting messages through
    spares_customers: bool = False  # they still reach the nodes on the other sides


class FlightView(NamedTuple):
    """A message in flight between two nodes. Hundreds of these are built per second."""

    source: str
    target: str
    kind: str  # "data", "ack", "vote", "hint"
    sent: int
    arrives: int
    lost: bool = False


class MeterLabel(NamedTuple):
    """The words around a meter. Each tuple has the longest wording first."""

    used: str = "0"
    units: tuple[str, ...] = ("",)  # "failed requests"
    singular: str = ""  # "failed request"
    limits: tuple[str, ...] = ("",)  # "max 60"
    status: tuple[str, ...] = ("",)  # the limit, with what is at risk and how the contracts stand
    at_risk: str = ""  # what is yet to be charged: "81 at risk", or "3 lost, 2 at risk"
    other: str = ""  # "+3 pts other harm": what the unit doesn't count


class BudgetUsage(NamedTuple):
    """A budget's usage, expressed as counts."""

    texts: tuple[str, ...]  # longest first: "12 of 60 allowed failed requests"; only for scripts
    working: str  # the calculation: "60 is 10% of 600 requests (promised: 90%)"
    broken: bool = False  # a contract is broken, whatever the counts say
    harm: str = ""  # "42 oversold seats", where prices would make a percentage misleading
    label: MeterLabel = MeterLabel()


@dataclass(frozen=True, slots=True)
class BudgetView:
    """One of the two budgets. `left_ppm` starts at a million and only falls."""

    name: str  # "UPTIME", "CORRECTNESS"
    value_ppm: int  # the final value if nothing more goes wrong
    slo_ppm: int
    left_ppm: int  # may be negative: overspent
    points: int  # 0..1000
    usage: BudgetUsage
    gone_in_us: int | None = None  # time until it runs out at the rate of the last three seconds, if that is soon
    as_of: int | None = None  # the time that these figures refer to, if they are delayed
    at_risk_ppm: int = 0  # projected losses that may still be recovered; already subtracted from `left_ppm`
    left_count: str = ""  # what is left, in words; not drawn, but a week's policy may read it

    @property
    def spent(self) -> bool:
        """Whether the budget is overspent for good, ignoring projected losses."""
        return self.left_ppm + self.at_risk_ppm < 0

    @property
    def times(self) -> str:
        """The multiple of the budget that is spent or at risk: `1.4`, `31`. Rounded up, so an overrun is never `1`."""
        tenths = -((self.left_ppm - 1_000_000) // 100_000)
        return f"{tenths / 10:g}" if tenths < 100 else f"{tenths // 10:,}"


class KeySuggestion(NamedTuple):
    """A key and what it currently does."""

    key: str
    label: str  # "route eu"


PARAGRAPH_BREAK = "\n\n"  # in a headline: the text after it starts a new row


class Headline(NamedTuple):
    """The worst current problem as a tag and a sentence, with suggested keys if it calls for a response."""

    tag: str  # "EU IS REFUSED"
    mood: str  # "trouble", "calm", "you", "good" (a move has worked), "past" (superseded)
    sentence: str
    suggestions: tuple[KeySuggestion, ...] = ()
    urgent: bool = False  # it gets worse every second, so the clock should stop
    hopeless: bool = False  # the shift can no longer be won
    about: str = ""  # the affected group; `EU (prices)` if there are several products
    makes_room: bool = False  # the map moves down so that both stay visible
    is_preview: bool = False  # it describes the move being entered, so the map must stay where it is
    claims: tuple[Claim, ...] = ()  # what the tag and the sentence assert
    age_us: int = 0  # if it is kept up to be read, the time since it was last true
    note: str = ""  # what a move has achieved, while other trouble takes the headline


class PagerLine(NamedTuple):
    at: int
    kind: PagerKind
    text: str
    anomaly: Anomaly | None = None  # set if the line reports a wrong answer
    product: str = ""  # set if the level has several products
    why: str = ""  # for a refusal: the reason that the client received
    claims: tuple[Claim, ...] = ()


class SecondView(NamedTuple):
    """The operations that were first sent in one second, counted by outcome."""

    offered: int
    ok: int
    late: int
    refused: int  # includes unanswered requests
    wrong: int


class RegionOutcomes(NamedTuple):
    """What a region's customers have got so far, as far as the player knows."""

    region: str
    outcomes: OutcomeTimes | None = None  # None if it has no customers
    hidden_since: int | None = None  # it has been out of sight since then


class FaultSpan(NamedTuple):
    """A fault on the timeline, which has either begun or been announced by a warning."""

    label: str
    kind: FaultStyle
    begins: int
    ends: int | None  # None while it lasts
    tag: str = ""  # a shorter label for narrow spans
    claims: tuple[Claim, ...] = ()
    places: tuple[FaultPlace, ...] = ()  # the regions that it hits
    never_ends: bool = False  # the shift is over, and the fault lasted to its end


class MoveMark(NamedTuple):
    """A move of the player's that is completed or still in progress."""

    at: int
    label: str
    done: bool


class VerbView(NamedTuple):
    """A verb of the level, with its key, its cost and whether the player can afford it now."""

    verb: str
    key: str
    cost: int
    takes_us: int
    affordable: bool
    help: str
    of: str = ""  # the only one of several products that supports it, if any
    new: bool = False  # the player has not had this verb before
    undoes: bool = False  # undoes the verb listed before it, with the same key
    brief: str = ""  # a few words on what it does here: "allow stale reads"
    futile: bool = False  # it cannot change anything now, whatever its target
    closed: bool = False  # the console does not accept it at this time


class KnobView(NamedTuple):
    name: str
    value: str
    live: bool  # `tune` can change it in this level
    new: bool = False  # the player has not had this knob before


class AttentionView(NamedTuple):
    have: int  # attention points available
    most: int  # their maximum
    refill_in_us: int | None


class WorkloadRow(NamedTuple):
    """One row of the workload panel: what a machine holds, or who holds a lock."""

    name: str
    text: str
    share_ppm: int | None = None  # relative to the largest share
    wrong: bool = False
    free: bool = False  # a lock that nobody holds


class WorkloadPanel(NamedTuple):
    """The workload's state side by side: escrow shares, siblings or locks."""

    title: str
    hint: str
    rows: tuple[WorkloadRow, ...]
    of_machines: bool = True  # the rows are machines, whose chips show the same figures


class DisplayOptions(NamedTuple):
    """What the screen of a level with `show` includes."""

    details: frozenset[str]  # values of `ScreenDetail`
    knobs: tuple[KnobView, ...]  # those that the player may change, or else those that the offer sets


class RegionView(NamedTuple):
    name: str
    nodes: tuple[str, ...]
    cut_off: bool
    claims: tuple[Claim, ...] = ()
    customers_connected: bool = False  # only its nodes are cut off: its customers can reach the main side


@dataclass(frozen=True, slots=True)
class ShiftView:
    """Everything that the screen shows of one instant of a shift.

    A week's policy may read every field, so some are kept that no screen draws, such as those about stars.
    """

    level: str
    title: str
    place: str  # "1·1": act and number
    strategy: str
    seed: str
    now: int
    duration: int
    outcome: str  # "pending", "won", "lost"
    uptime: BudgetView
    truth: BudgetView  # correctness
    score: int
    stars: int
    attention: AttentionView
    regions: tuple[RegionView, ...]
    nodes: tuple[NodeView, ...]
    groups: tuple[GroupView, ...]
    cuts: tuple[CutView, ...]
    flights: tuple[FlightView, ...]  # messages in transit
    links: tuple[tuple[str, str], ...]  # undirected replica links, to draw
    headline: Headline
    log: tuple[PagerLine, ...]  # newest first
    seconds: tuple[SecondView, ...]
    faults: tuple[FaultSpan, ...]
    moves: tuple[MoveMark, ...]
    verbs: tuple[VerbView, ...]
    knobs: tuple[KnobView, ...]
    products: tuple[ProductView, ...] = ()  # empty with one product; the other fields describe the shown one
    seats: tuple[MonitorSiteView, ...] = ()
    noise: tuple[CutView, ...] = ()  # links with loss, delay or other degradation
    at_risk: str = ""  # a sentence on what would be lost if the shift ended now
    if_saved: int = 0  # the score if that is recovered; 0 if no higher
    savable: bool = False  # only projected losses make the shift lost, so it can still be won
    broken: str = ""  # the broken contract, and the customer who noticed
    missing: str = ""  # if missing data would lose the shift: whether it may still return
    fog: bool = False  # the nodes are shown as the monitor last saw them
    unseen: bool = False  # an active fault has not been discovered yet
    things: WorkloadPanel | None = None  # the panel about the workload's objects, such as locks or siblings
    third_star: tuple[int, int] | None = None  # the lowest and highest threshold, if it depends on the cause
    display: DisplayOptions | None = None  # None: the full screen
    model: str = ""  # the consistency model that judges the answers
    changed_knobs: tuple[KnobView, ...] = ()  # in the playground: those that differ from their defaults
    aftermath: str = ""  # what a partition has left for `reconcile` or `refund` to put right
    forecast: ForecastView | None = None
    ledger: LedgerBar | None = None  # in a level with recovery
    assumed_recovery: str = ""  # "if you replay", if the score and the stars depend on that
    copies: tuple[CopyPicture, ...] = ()  # empty in a view that is not for drawing
    customer: CustomerView | None = None
    shows_everything: bool = False  # the player has asked for all details
    requests: RequestsView | None = None  # in the playground
    most_stars: int = 0  # those beyond `stars` are open: later traffic or the hidden cause decides
    round_trips: tuple[RoundTrip, ...] = ()  # between each two regions, without faults
    stores: Mapping[str, StorePicture] = field(default_factory=dict)  # by node; empty unless they are to be drawn
    timeline_rows: tuple[RegionOutcomes, ...] = ()  # one for each of `regions`
    knob_words: tuple[tuple[str, str], ...] = ()  # (name, what it does at its value) for `shown_knobs`
    paths: Mapping[str, PathView] = field(default_factory=dict)  # by region, for those with recent requests in sight

    @property
    def is_experiment(self) -> bool:
        """Whether this is a playground without traffic, whose clock goes from step to step."""
        return self.requests is not None and self.requests.is_experiment

    @property
    def region_links(self) -> tuple[RegionLink, ...]:
        """The links between the regions, without the faults that `cuts` and `noise` have."""
        return links_between(tuple(region.name for region in self.regions), self.round_trips)

    def copy_at(self, node: str) -> CopyPicture | None:
        return next((picture for picture in self.copies if picture.node == node), None)

    @property
    def differing_pairs(self) -> list[tuple[str, str]]:
        return [(a.node, b.node) for a, b in combinations(self.copies, 2) if a.differs_from(b)]

    @property
    def claims(self) -> tuple[Claim, ...]:
        """Everything that the banner, the map, the timeline and the pager assert."""
        return (
            *self.headline.claims,
            *(claim for region in self.regions for claim in region.claims),
            *(claim for span in self.faults for claim in span.claims),
            *(claim for line in self.log for claim in line.claims),
        )

    @property
    def is_playground(self) -> bool:
        return self.attention.most >= UNLIMITED_ATTENTION

    @property
    def has_budgets(self) -> bool:
        """Whether the budgets are shown. A playground has them only with traffic, and if it holds a level."""
        if not self.is_playground or self.display is None:
            return True
        return ScreenDetail.SCORE in self.display.details

    @property
    def readings(self) -> SecondView:
        """The outcomes of all requests so far."""
        return SecondView(*map(sum, zip(SecondView(0, 0, 0, 0, 0), *self.seconds, strict=True)))

    @property
    def has_forecast(self) -> bool:
        """Whether the level is one to be planned from its forecast."""
        return self.forecast is not None and not self.forecast.is_only_told

    @property
    def is_simple(self) -> bool:
        """Whether the screen shows only the details that the level lists."""
        return self.display is not None and not self.shows_everything

    def shows(self, detail: ScreenDetail) -> bool:
        """Without `show`, log indexes need a request, and terms appear only while the nodes disagree on them."""
        if self.shows_everything:
            return True
        if self.display is None and detail is ScreenDetail.TERMS:
            return len({node.epoch for node in self.nodes if node.epoch_letter and node.epoch}) > 1
        if self.display is None:
            return detail is not ScreenDetail.LOG
        if detail in self.display.details:
            return True
        return detail is ScreenDetail.ATTENTION and not all(verb.affordable for verb in self.verbs)

    @property
    def shown_knobs(self) -> tuple[KnobView, ...]:
        """The knobs on screen: the level's choice, none on a simple screen, or else those that can be changed."""
        if self.display is not None and ScreenDetail.KNOBS in self.display.details:
            return self.display.knobs
        if self.is_simple:
            return ()
        return tuple(knob for knob in self.knobs if knob.live or self.is_playground)

    @property
    def unknown(self) -> str:
        """The placeholder text for a value that the player cannot see."""
        return tr(
            "screens.probe-to-see" if any(verb.verb == MoveKind.PROBE for verb in self.verbs) else "screens.not-known"
        )

    @property
    def product(self) -> str:
        return next((product.name for product in self.products if product.shown), "")
