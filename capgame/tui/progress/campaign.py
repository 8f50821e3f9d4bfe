"""The player's position in the campaign: the selected level, the results and each level's plan.

It does not use Textual. View builders are imported on first use to keep start-up fast.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from functools import cached_property
from pathlib import Path
from typing import TYPE_CHECKING, Any

from capgame.errors import BadInput
from capgame.game.config import configure_run, find_offer
from capgame.game.placement import with_placement
from capgame.game.results.schema import RunResult
from capgame.game.scoring.budgets import MAX_LOSING_SCORE
from capgame.i18n import tr, tr_prose
from capgame.levels.catalogue import Catalogue, find_level, load_main_campaign
from capgame.levels.forecast import reveals_night
from capgame.levels.index import KEY_SEPARATOR, level_key
from capgame.levels.level import MAIN_CAMPAIGN, ON_CALL_CAMPAIGN, Level
from capgame.levels.packs import Pack
from capgame.levels.placement import Placement
from capgame.levels.scenarios import without_forced_cause
from capgame.records.progress import Progress, TemporaryProgress
from capgame.strategies import STRATEGIES
from capgame.tui.progress.courses import read_course, update_best_run, write_course
from capgame.tui.progress.nights import NightPicker
from capgame.values.seed import canonical_seed

if TYPE_CHECKING:
    from capgame.game.headless import RunChoices
    from capgame.game.past import RewindableRun
    from capgame.levels.campaign import CampaignRecord
    from capgame.levels.features import LevelFeature
    from capgame.records.achievements import Achievement
    from capgame.records.best_run import SavedRun, ScoreSample
    from capgame.records.designs import SavedDesign
    from capgame.tui.progress.drills import DrillState
    from capgame.views.briefing.chooser import ChooserView, LevelExperience
    from capgame.views.briefing.details import BriefingView
    from capgame.views.home import AchievementView, HomeView, LevelRecord
    from capgame.views.race import Opponent, Race


KnobValues = Mapping[str, str]
FIRST_LEVEL_ID = "first-cut"  # selected until the other levels have loaded
PLANS_SAVE_KEY = "plans"  # each level's last plan
LAST_LEVEL_SAVE_KEY = "level"  # the level played last


def single_level_campaign(level: Level, progress: Progress, *, offer: str = "", seed: str = "") -> Campaign:
    """Return a temporary campaign holding only this level, so that it replaces none of the player's.

    Under a forced cause it neither reads nor writes their results, which belong to the causes of their seeds.
    """
    if has_forced_cause(level):
        progress = TemporaryProgress(progress)
    return Campaign(level, progress, offer=offer, seed=seed)


def has_forced_cause(level: Level) -> bool:
    """Return whether a level is to be played under one cause alone. In a drill, that only selects a row."""
    return level.forced is not None and not level.drill


def find_first_level(folders: Sequence[Path] = ()) -> Level:
    """Return the level that is selected while the others load. A broken file of the user's can't prevent that."""
    try:
        return find_level(f"{ON_CALL_CAMPAIGN}{KEY_SEPARATOR}{FIRST_LEVEL_ID}", folders)
    except BadInput:
        return find_level(FIRST_LEVEL_ID)


class Campaign:
    """One player's packs and levels. `load` is called on first use; without it, `level` is the only one.

    `offer` and `seed` are requests for the initial `level`, which is added if `load` does not return it.
    """

    backend = ""  # the real servers that its shifts are played on; empty for the simulator

    def __init__(
        self, level: Level, progress: Progress, load: Callable[[], Catalogue] | None = None, *, offer: str = "",
        seed: str = "",
    ) -> None:  # fmt: skip
        self.progress = progress
        self._drills: dict[tuple[str, str, str], DrillState] = {}  # by level key, hash and seed
        self._nights = NightPicker(progress, {level_key(level): seed} if seed else {})
        self.level = level
        self.opponent: Opponent | None = None  # replaces the best run as the rival on its night
        self._received: Level | None = None
        self.is_visiting = False  # the level came with another player's run, and is not where this player left off
        self._load, self._initial_level = load, self.level
        self._main_only: Catalogue | None = None  # serves a new player until another level is needed
        self._offers = {self.key: offer} if offer else {}  # the last offer used, by level key
        self._knobs: dict[tuple[str, str], KnobValues] = {}  # the last values used, by level key and offer
        self._placements: dict[str, Placement] = {}  # by level hash; all offers share one
        self._checked_texts: set[tuple[str, str]] = set()  # level keys and hashes

    @property
    def level(self) -> Level:
        """The selected level. To select one scenario of a drill is to select the whole drill, and that row."""
        return self._level

    @level.setter
    def level(self, level: Level) -> None:
        self._level = level
        if level.drill and level.forced is not None and not self.backend:
            self._level = without_forced_cause(level)
            assert self.drill is not None, "the level is a drill"
            self.drill.scenario = level.forced.name

    @property
    def drill(self) -> DrillState | None:
        """The player's work on the selected level, if that is a drill. Real servers play only a single scenario."""
        if not self.level.drill or self.backend:
            return None
        from capgame.tui.progress.drills import DrillState

        seed = self._nights.requested(self.level) or self.level.seed
        key = self.key, self.level.hash, canonical_seed(seed)
        if key not in self._drills:
            self._drills[key] = DrillState(self.level, seed, self.progress)
        return self._drills[key]

    def reload_runbooks(self) -> None:
        """Take each drill's runbook from the save again, as after an import."""
        for drill in self._drills.values():
            drill.load_runbook()

    def leave_drills(self) -> None:
        """Return each drill to its own seed, if another was requested."""
        for drill in self._drills.values():
            self._nights.request(drill.level, "")

    @property
    def shift_level(self) -> Level:
        """The level that a shift plays: the selected one, or a drill's selected scenario."""
        return self.drill.night if self.drill else self.level

    @property
    def key(self) -> str:
        """The name of the selected level in saves, links and messages."""
        return level_key(self.level)

    @property
    def results(self) -> Progress:
        """The results on the selected level's current text."""
        return self.progress.for_text(self.level)

    @cached_property
    def catalogue(self) -> Catalogue:
        return self._load() if self._load else Catalogue((), ())

    @cached_property
    def levels(self) -> tuple[Level, ...]:
        by_key = {level_key(level): level for level in self.catalogue.levels}
        # Only the catalogue can number a level that its pack's `order` leaves out.
        level, key = self._initial_level, level_key(self._initial_level)
        number = by_key.get(key, level).number
        by_key[key] = level if number == level.number else replace(level, number=number)
        return tuple(by_key.values())

    @property
    def known_levels(self) -> tuple[Level, ...]:
        """The levels loaded so far, which include all that were played."""
        main_only = None if "levels" in vars(self) else self._main_only
        return main_only.levels if main_only else self.levels

    @property
    def packs(self) -> tuple[Pack, ...]:
        """The campaigns in menu order, including that of an initial level from elsewhere, and the player's own."""
        from capgame.levels.campaign import listed_under, pack_that_lists

        packs = {pack.id: pack for pack in (self._main_only or self.catalogue).packs}
        for level in self.known_levels:
            if listed_under(level) not in packs:
                packs[listed_under(level)] = pack_that_lists(level)
        return tuple(packs.values())

    def preload(self) -> None:
        """Load the levels; meant for a thread. Errors are raised again when the levels are next needed."""
        with suppress(BadInput):
            _ = self.levels

    def preload_main(self) -> None:
        """Load only what the home screen of an empty save shows."""
        self._main_only = load_main_campaign()

    def select_level(self, level: str) -> None:
        """Select a level by key. Unknown keys are ignored."""
        self.level = self._find(level) or self.level

    def _find(self, key: str) -> Level | None:
        levels = self.known_levels if not key or key in map(level_key, self.known_levels) else self.levels
        return next((level for level in levels if level_key(level) == key), None)

    def request_level(self, level: Level, offer: str, seed: str) -> None:
        """Select a level, even a locked one, as if the game had been started with it."""
        self._nights.request(level, seed)
        self.level = level
        if offer:
            self.set_plan(offer, {})

    @property
    def current_night(self) -> str:
        """The requested night, or else that of the last attempt; empty if there is neither."""
        return self._nights.requested(self.level) or self._nights.last(self.level)

    def has_hindsight(self, night: str) -> bool:
        """Return whether the player has seen a cause that this night's forecast leaves open. Its stars are hollow."""
        return self._nights.has_hindsight(self.level, night)

    @property
    def requested_night(self) -> str:
        """The night of the next attempt; empty if it is yet to be drawn."""
        return self._nights.requested(self.level)

    def resolve_level(self, level: Level) -> Level | None:
        """Return the player's version of a recorded run's level, or None if they lack it.

        A recording doesn't name the pack of a level that it embeds, so that level is recognized by its hash.
        A level with a forced cause is never theirs, because their version would deal the seed's cause.
        """
        if has_forced_cause(level):
            return None
        if level.shipped:
            return self._find(level.id)
        return next((own for own in self.levels if (own.id, own.hash) == (level.id, level.hash)), None)

    @property
    def has_unread_forecast(self) -> bool:
        """Whether the next night is a new one, whose forecast the player should see before choosing a strategy."""
        return not self.drill and reveals_night(self.level) and not self._nights.requested(self.level)

    def next_night(self, wanted: str = "", *, watch: bool = False) -> str:
        """Return the seed for the next attempt at the selected level. All shifts of a drill have the same."""
        if self.drill:
            return self.drill.seed
        return self._nights.next(self.level, wanted, watch=watch)

    async def check_best_run(self) -> None:
        """Bring a best run from an older version up to date. Await it before a briefing, a shift or sharing that run.

        It is done once for a text, as it may take a run.
        """
        text = self.key, self.level.hash
        if text not in self._checked_texts:
            self._checked_texts.add(text)
            await update_best_run(self.progress, self.level)

    @property
    def selected_offer(self) -> str:
        """The offer that was requested, selected or last played, or the only one; empty if undecided."""
        if self.key not in self._offers and (saved := self._saved_plan()):
            self.set_plan(*saved)
        return self._offers.get(self.key) or (self.unlocked[0] if len(self.unlocked) == 1 else "")

    @property
    def offer(self) -> str:
        """The selected offer, or else the level's first."""
        return self.selected_offer or self.level.offers[0].name

    def knobs(self, offer: str) -> KnobValues:
        """Return the knob values last used with an offer, and the current placement if the level has one."""
        knobs = self._knobs.get((self.key, offer), {})
        if self.level.placement is None:
            return knobs
        strategy = STRATEGIES[find_offer(self.level, offer).strategy]
        return with_placement(strategy, knobs, self.placement)

    @property
    def design(self) -> RunChoices:
        """The selected offer with its knobs and placement, in canonical form."""
        from capgame.analyses.plays import canonical_choices
        from capgame.game.headless import RunChoices

        return canonical_choices(self.level, RunChoices(self.offer, knobs=tuple(self.knobs(self.offer).items())))

    @property
    def saved_designs(self) -> list[SavedDesign]:
        """The selected level's best and latest designs, oldest first."""
        return self.results.designs(self.key)

    @property
    def placement(self) -> Placement:
        """Where the player has put the level's machines; empty if it has no placement."""
        rules = self.level.placement
        return self._placements.get(self.level.hash, rules.start) if rules else ()

    def place(self, placement: Placement) -> None:
        self._placements[self.level.hash] = placement

    def set_plan(self, offer: str, knobs: KnobValues) -> None:
        self._offers[self.key] = offer
        self._knobs[self.key, offer] = dict(knobs)
        if self.level.placement is not None:
            self.place(self.level.placement.placement_in(knobs))

    def save_plan(self) -> None:
        """Write the current plan and level to the save file."""
        plan = {"offer": self.offer, "knobs": dict(self.knobs(self.offer))}
        plans = {**self.progress.table(PLANS_SAVE_KEY), self.key: plan}
        position = {} if self.is_visiting else {LAST_LEVEL_SAVE_KEY: self.key}
        self.progress.choose(**{PLANS_SAVE_KEY: plans, **position})

    def opponent_on(self, night: str) -> Opponent | None:
        """Return the other player's run that a shift on this night can be compared with."""
        return self.opponent and self.opponent.on_night(self.shift_level, night)

    def race(self, night: str) -> Race:
        """Return the rival for the next run: the opponent on their night, otherwise the best run."""
        from capgame.records.best_run import parse_samples, parse_saved_moves
        from capgame.views.race import Race

        if opponent := self.opponent_on(night):
            plan = {"night": night, "offer": opponent.result.offer, "knobs": opponent.run.plan_knobs}
            return opponent.race(alike=self._matches_plan(plan, night))
        if self.drill:  # the best run is a whole drill, and not a shift
            return Race()
        best = self._best_course()
        same_plan = self._matches_plan(best.get("run"), night)
        name = _rival_name(self.level, best, night)
        course = parse_samples(best.get("course")) if name else ()
        return Race(name, course, rival_moves=parse_saved_moves(best.get("moves")) if same_plan else None)

    def _run_identity(self, night: str) -> dict[str, Any]:
        """Return what identifies a run apart from its moves."""
        return {"night": night, "offer": self.offer, "knobs": dict(self.knobs(self.offer))}

    def _matches_plan(self, run: object, night: str) -> bool:
        """Return whether a saved run has this night and the current plan, comparing effective knob values."""
        current = self._run_identity(night)
        if not isinstance(run, dict) or run | {"knobs": {}} != current | {"knobs": {}}:
            return False
        try:
            saved_config, current_config = (
                configure_run(self.level, offer=self.offer, knobs=identity["knobs"]) for identity in (run, current)
            )
        except BadInput, TypeError, KeyError, ValueError, AttributeError:  # the save file may hold anything
            return False
        return [part.settings for part in saved_config.parts] == [part.settings for part in current_config.parts]

    def save_course(self, result: RunResult, course: Sequence[ScoreSample]) -> None:
        """Save the run's score over time if it is the level's best run."""
        from capgame.records.best_run import format_samples

        best_score = read_course(self.progress, self.level).get("score")
        run = self.results.best_run(self.key)
        if not isinstance(best_score, int):  # no course has been saved
            is_best = True
        elif run:
            is_best = (run.night, run.score) == (result.seed, result.score)
        else:
            is_best = result.score >= best_score
        if is_best:
            best = {
                "score": result.score, "course": format_samples(course), "run": self._run_identity(result.seed),
                "moves": [[move.at_us, move.text] for move in result.moves_done],
            }  # fmt: skip
            write_course(self.progress, self.level, best)

    def _best_course(self) -> dict[str, Any]:
        """Return the saved moves and score over time of the level's best run; {} if there are none for this text."""
        if not self.level.shipped and self.best_run is None:  # it may be from an earlier text
            return {}
        return read_course(self.progress, self.level)

    @property
    def best_run(self) -> SavedRun | None:
        """The level's best run, if enough of it was saved to replay it."""
        return saved_best_run(self.progress, self.level)

    @property
    def best_plan(self) -> RewindableRun | None:
        """The best run, if it can be played again here. Its level may have been edited since."""
        from capgame.game.operator.rules import check_move
        from capgame.game.past import RewindableRun
        from capgame.game.runs import PlannedRun

        best = self.best_run
        if best is None or self.backend or self.drill or not self._nights.allows(best.choices.seed):
            return None
        try:
            run = RewindableRun.of(PlannedRun(self.level, best.choices))
            for _, move in run.moves:
                check_move(run.config, move)
        except BadInput:
            return None
        return run if all(at < self.level.duration_us for at, _ in run.moves) else None

    def _saved_plan(self) -> tuple[str, KnobValues] | None:
        """Return the saved plan, or else the best run's offer; None if it is invalid or locked."""
        best = self.progress.best_run(self.key)
        try:
            plan: Any = self.progress.table(PLANS_SAVE_KEY).get(self.key) or (
                best and {"offer": best.offer, "knobs": {}}
            )
            knobs = dict(plan["knobs"])
            offer = configure_run(self.level, offer=plan["offer"], knobs=knobs).offer.name
        except BadInput, TypeError, KeyError, ValueError, AttributeError:  # the save file may hold anything
            return None
        return (offer, knobs) if self.progress.unlocked(self.level, offer) else None

    @property
    def unlocked(self) -> list[str]:
        return [offer.name for offer in self.level.offers if self.progress.unlocked(self.level, offer.name)]

    @property
    def records(self) -> dict[str, LevelRecord]:
        """The record of each level that has been played, by key."""
        return _level_records(self.progress, self.known_levels)

    @property
    def career(self) -> CampaignRecord:
        """The progress that decides which levels are unlocked and where to continue."""
        from capgame.levels.campaign import CampaignRecord, on_call_head_start

        bests = {key: self.progress.best(key) for key in map(level_key, self.known_levels)}
        last = self.progress.chosen(LAST_LEVEL_SAVE_KEY)
        stars = {name: best.stars for name, best in bests.items() if best.played}
        open_packs = {pack.id for pack in self.packs if not pack.sequential}
        opened = self.progress.opened | {
            level_key(level) for level in self.known_levels if level.campaign in open_packs
        }
        opened |= {level_key(level) for level in on_call_head_start(self.known_levels, stars)}
        return CampaignRecord(stars, opened, last if isinstance(last, str) else "")

    def levels_in(self, campaign: str) -> tuple[Level, ...]:
        from capgame.levels.campaign import listed_under

        levels = self.known_levels if campaign == MAIN_CAMPAIGN else self.levels
        return tuple(level for level in levels if listed_under(level) == campaign)

    @property
    def current_list(self) -> str:
        """The id of the pack that lists the selected level."""
        from capgame.levels.campaign import listed_under

        return listed_under(self.level)

    def select_where_left_off(self, campaign: str = "") -> None:
        """Select the level where the player left off in a campaign.

        The default is the user's first pack, or else the main campaign, until the player has tried it. From then on it
        is the campaign played last.
        """
        from capgame.levels.campaign import OWN_LEVELS, level_to_resume, listed_under

        career = self.career
        if not campaign:
            own_packs = (pack.id for pack in self.packs if not pack.shipped and pack.id != OWN_LEVELS)
            first = next(own_packs, MAIN_CAMPAIGN)
            tried_first = any(level_key(level) in career.stars for level in self.levels_in(first))
            last = self._find(career.last)
            campaign = listed_under(last) if last and tried_first else first
        self.level = level_to_resume(self.levels_in(campaign) or self.levels, career)

    def achievements(self) -> tuple[AchievementView, ...]:
        """Return all achievements, with the levels in which they were earned."""
        from capgame.views.home import achievement_views

        titles = {level_key(level): tr_prose(level.title) for level in self.known_levels}
        return achievement_views(
            {achievement: titles.get(level, level) for achievement, level in self.progress.achievements.items()}
        )

    def record_result(
        self, result: RunResult, course: Sequence[ScoreSample] | None, *, went_back: bool = False
    ) -> tuple[Achievement, ...]:
        """Record a finished run and return the achievements that it newly earned."""
        from capgame.game.runs import ScoredRun
        from capgame.records.runbook import design_of_shift

        design = design_of_shift(ScoredRun(self.level, result)) if self.level.placement else None
        is_editable = not self.level.shipped
        self.progress.record(result, went_back=went_back, key=self.key, is_editable=is_editable, design=design)
        if course is not None and (not went_back or self.results.best_went_back(self.key)):
            self.save_course(result, course)
        self.register_own_level()
        return () if self.level.is_attack else self.award_achievements(result)

    def register_own_level(self) -> None:
        """Add the selected level to the player's own, if it is in no pack."""
        from capgame.levels.campaign import OWN_LEVELS

        if self.current_list == OWN_LEVELS:
            from capgame.playground.own_levels import register_played_level

            register_played_level(self.progress, self.level)

    def award_achievements(self, result: RunResult) -> tuple[Achievement, ...]:
        """Save and return the achievements newly earned by the run just recorded."""
        from capgame.game.runs import ScoredRun
        from capgame.records.achievements import RunEvidence, new_achievements

        level, best = self.level, self.progress.best(self.key)
        won_with = (offer.name for offer in level.offers if self.progress.best(self.key, offer.name).won)
        acts: dict[int, tuple[int, ...]] = {}
        for candidate in self.levels_in(ON_CALL_CAMPAIGN):
            if candidate.shipped:
                acts[candidate.act] = (*acts.get(candidate.act, ()), self.progress.best(candidate.id).stars)
        tries = self.progress.tries(self.key)
        run = RunEvidence(ScoredRun(level, result), tries, best.played, best.won, frozenset(won_with), acts)
        earned = new_achievements(run, self.progress.achievements)
        self.progress.earn([achievement.id for achievement in earned], result, self.key)
        return earned

    def home(self) -> HomeView:
        """Return the home screen's view, with the current level selected."""
        from capgame.playground.own_levels import list_own_titles
        from capgame.views.home import home_view, suggest_next_level
        from capgame.week import find_record_to_resume, this_week

        levels, records, career = self.levels_in(self.current_list), self.records, self.career
        home, achievements = home_view(levels, records, career, chosen=self.key, packs=self.packs), self.achievements()
        week = find_record_to_resume(self.progress, this_week())
        done = sum(achievement.done for achievement in achievements)
        home = replace(home, advice=suggest_next_level(levels, records, career, self.level))
        return replace(
            home,
            achievements=(done, len(achievements)),
            week=week.marks if week else "",
            own_levels=list_own_titles(self.progress),
        )

    @property
    def experience(self) -> LevelExperience:
        from capgame.views.briefing.chooser import LevelExperience

        bests = {offer.name: self.results.best(self.key, offer.name) for offer in self.level.offers}
        lost_with = [name for name, best in bests.items() if best.played and not best.won]
        return LevelExperience(self.unlocked, lost_with, {name: self.knobs(name) for name in bests})

    def chooser(self, picks: Mapping[str, str]) -> ChooserView:
        from capgame.views.playback.chooser import chooser_view

        return chooser_view(self.level, picks, self.experience, self._nights.reserve(self.level))

    def briefing(self) -> BriefingView:
        """Return the briefing's view for the current level and plan."""
        from capgame.views.briefing.details import briefing_view

        view = briefing_view(
            self.level,
            offer=self.offer,
            knobs=self.knobs(self.offer),
            night=self._nights.requested(self.level),
            last=self._nights.last(self.level),
            best=_level_records(self.progress, (self.level,)).get(self.key),
            picked=bool(self.selected_offer),
            new=self._introduced,
            tried=self.progress.best(self.key).played > 0,
        )
        return replace(view, level_number=self.level_tag or view.level_number)

    @property
    def level_tag(self) -> str:
        """What the briefing and the result say in place of the level's number; empty if they give the number."""
        return tr("saving.own-tag") if self.is_senders_own_level else ""

    def mark_received(self, opponent: Opponent | None, *, is_visiting: bool = True) -> None:
        """Note that the selected level came from another player, and keep a copy if it is a new level of their own.

        `opponent` is their run, or None if it can't be replayed.
        """
        self._received, self.opponent, self.is_visiting = self.level, opponent, is_visiting
        if self.level.shipped or self.level.is_attack:
            return
        if all(level.hash != self.level.hash for level in self.catalogue.levels):
            from capgame.playground.archive import keep_received_level

            keep_received_level(self.progress.permanent, self.level)

    @property
    def is_senders_own_level(self) -> bool:
        return self._received is not None and self._received.hash == self.level.hash and not self.level.shipped

    @property
    def _introduced(self) -> tuple[LevelFeature, ...]:
        from capgame.levels.features import introduced_features

        return introduced_features(self._find(self.key) or self.level, self.levels, self._played_levels)

    @property
    def _played_levels(self) -> list[Level]:
        return [level for level in self.known_levels if self.progress.best(level_key(level)).played]

    @property
    def new_details(self) -> frozenset[str]:
        """The details of the full screen that no level which the player has finished has shown."""
        from capgame.levels.features import unseen_details

        return unseen_details(self._played_levels) if self.progress.won_any else frozenset()

    @property
    def new_moves(self) -> frozenset[str]:
        """The verbs and knobs to mark as new, until the level is won.

        Before the player's first win all count as new, so that the first shift need not wait for the other levels to
        load.
        """
        if not self.progress.won_any:
            return frozenset((*self.level.moves.allow, *self.level.moves.knobs))
        if self.progress.best(self.key).won:
            return frozenset()
        return frozenset(novelty.name for novelty in self._introduced if novelty.sort.value in {"move", "knob"})

    def side_levels(self) -> list[Level]:
        """Return the side levels to offer after the selected level."""
        from capgame.levels.campaign import side_levels_to_offer

        return side_levels_to_offer(self.level, self.levels_in(self.current_list), self.career)

    def next_level(self) -> Level | None:
        """Return the level of the main line to go on with, if it is unlocked."""
        from capgame.levels.campaign import next_level

        return next_level(self.levels_in(self.current_list), self.career, self.key)


def saved_best_run(progress: Progress, level: Level) -> SavedRun | None:
    """Return the saved replay data if it matches the best run; an older version may have played that run."""
    from capgame.records.best_run import parse_saved_run

    key = level_key(level)
    run = parse_saved_run(read_course(progress, level))
    best = progress.for_text(level).best_run(key)
    same = run and best and (run.score, run.choices.offer, run.choices.seed) == (best.score, best.offer, best.night)
    return run if same else None


def _level_records(progress: Progress, levels: Iterable[Level]) -> dict[str, LevelRecord]:
    """Return a record for each level that has been played, by key."""
    from capgame.views.home import LevelRecord

    records: dict[str, LevelRecord] = {}
    for level in levels:
        key = level_key(level)
        is_earlier = progress.is_from_earlier_text(level)
        results = progress if is_earlier else progress.for_text(level)
        run = results.best_run(key)
        if run is None:
            continue
        records[key] = LevelRecord(
            score=run.score,
            stars=results.best(key).stars,
            offer=run.offer,
            moves=run.moves,
            played=progress.best(key).played,
            night=run.night,
            won_with=tuple(offer.name for offer in level.offers if results.best(key, offer.name).won),
            fewest_moves=None if is_earlier else results.fewest(key),
            is_replayable=saved_best_run(progress, level) is not None,
            hollow_stars=results.hollow(key),
            best_without_rewind=results.best_in_one_go(key),
            distinction=next(iter(progress.for_text(level).distinctions(key)), None),
            is_from_earlier_text=is_earlier,
        )
    return records


def _rival_name(level: Level, best: Mapping[str, Any], night: str) -> str:
    """Return the label of a saved run for comparison on `night`; empty if it should not be compared.

    Nights differ more than players do, so a run from another night is labelled with that night, and is used only if it
    was won. It is also unusable if the third star depends on the cause: comparing only matching nights would reveal
    tonight's cause.
    """
    from capgame.views.race import BEST_RUN_NAME, LOST_RUN_NAME

    try:
        saved_night, won = best["run"]["night"], best["score"] > MAX_LOSING_SCORE
        if canonical_seed(saved_night) == canonical_seed(night):
            return BEST_RUN_NAME if won else LOST_RUN_NAME
    except BadInput, TypeError, KeyError, AttributeError:  # the save file may hold anything
        return ""
    same_third_star = len(level.third_stars({cause.name for cause in level.causes})) == 1
    return tr("screens.night", night=saved_night) if won and same_third_star else ""
