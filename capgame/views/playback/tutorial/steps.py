"""The steps of the tutorial. Sentences about results are selected from the recorded run and its checker's verdict."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from dataclasses import replace

from capgame.game.requests import RequestReport
from capgame.i18n import tr
from capgame.levels.loader import load_bytes
from capgame.views.playback.tutorial.animation import (
    animate,
    format_price,
    frame_at,
    outcome_of,
)
from capgame.views.playback.tutorial.recording import (
    ANSWER_OFFER,
    FAR_NODE,
    LEVEL_NAME,
    LEVEL_TEXT,
    NEAR_NODE,
    REFUSE_OFFER,
    TutorialRun,
    record_run,
)
from capgame.views.replica_pair import Animation, ExchangeOutcome, PairFrame
from capgame.views.tutorial import RunMeters, TutorialAction, TutorialStep

ENTER = "↵"
CHOICE_KEYS = {REFUSE_OFFER: "1", ANSWER_OFFER: "2"}


class Tutorial:
    """Both runs of the level, and the player's current step."""

    def __init__(self, level_text: str = LEVEL_TEXT) -> None:
        self._level = load_bytes(level_text.encode(), LEVEL_NAME, shipped=True)
        self._runs = {offer: record_run(self._level, offer) for offer in CHOICE_KEYS}
        self._first_choice = REFUSE_OFFER
        self._failed_key = ""  # of the action that has just failed this step's task
        self.index = 0
        self.steps: tuple[TutorialStep, ...] = ()
        self.rebuild()

    @property
    def step(self) -> TutorialStep:
        step = self.steps[self.index]
        for action in step.actions:
            if action.setback and action.key == self._failed_key:
                return replace(action.setback, actions=step.actions)
        return step

    def rebuild(self) -> None:
        """Rebuild the steps after the player's choice or the language has changed."""
        self.steps = (*self._experiment_steps(), *self._task_steps(), self._theorem_step())

    def advance(self, action: TutorialAction) -> bool:
        """Go on to the next step, unless the action fails a task. Return False at the tutorial's end."""
        if action.setback:
            self._failed_key = action.key
            return True
        self._failed_key = ""
        if action.offer:
            self._first_choice = action.offer
            self.rebuild()
        if self.index + 1 == len(self.steps):
            return False
        self.index += 1
        return True

    def back(self) -> None:
        self._failed_key = ""
        self.index = max(0, self.index - 1)

    def _experiment_steps(self) -> list[TutorialStep]:
        run = self._runs[ANSWER_OFFER]
        (cut,) = self._level.faults
        first_write, first_read, second_write, far_read, far_write = run.reports
        heal_us = cut.at + (cut.for_us or 0)
        end_us = self._level.duration_us
        asked_us = far_read.request.at + 1  # the read is on its way, and the replica has not reacted yet

        def write_result(report: RequestReport, until_us: int, action: TutorialAction) -> TutorialStep:
            animation = animate(run, report.request.at, until_us)
            return TutorialStep(animation, _write_sentence(report, animation.end), (action,))

        def read_result(offer: str, action: TutorialAction) -> TutorialStep:
            recording = self._runs[offer]
            animation = animate(recording, asked_us, far_write.request.at)
            return TutorialStep(animation, _read_sentence(recording.reports[3], animation.end), (action,))

        def write(message_id: str, report: RequestReport) -> TutorialAction:
            return TutorialAction("w", tr(message_id, price=format_price(report.request.value)))

        first = self._first_choice
        second = ANSWER_OFFER if first == REFUSE_OFFER else REFUSE_OFFER
        read = TutorialAction("r", tr("tutorial.do-read"))
        choices = tuple(TutorialAction(key, tr(f"tutorial.do-{offer}"), offer) for offer, key in CHOICE_KEYS.items())
        conflict = write(
            "tutorial.do-far-write" if second == ANSWER_OFFER else "tutorial.do-far-write-again", far_write
        )
        healthy, healed = animate(run, first_read.request.at, cut.at), animate(run, heal_us, end_us)
        waiting = Animation(
            animate(run, far_read.request.at, far_write.request.at).frames[:1], frame_at(run, asked_us - 1)
        )
        return [
            TutorialStep(
                _still_animation(frame_at(run, 0)),
                tr("tutorial.start"),
                (write("tutorial.do-write", first_write),),
                tr("tutorial.start-heading"),
            ),
            write_result(first_write, first_read.request.at, read),
            TutorialStep(
                healthy, _read_sentence(first_read, healthy.end), (TutorialAction("H", tr("tutorial.do-cut")),)
            ),
            TutorialStep(
                _still_animation(frame_at(run, cut.at)), tr("tutorial.cut"), (write("tutorial.do-raise", second_write),)
            ),
            write_result(second_write, far_read.request.at, read),
            TutorialStep(waiting, tr("tutorial.choose"), choices),
            read_result(first, TutorialAction(CHOICE_KEYS[second], tr(f"tutorial.do-{second}-instead"))),
            read_result(second, conflict),
            write_result(far_write, heal_us, TutorialAction("H", tr("tutorial.do-heal"))),
            TutorialStep(
                healed,
                _heal_sentence(run.states[heal_us - 1].prices, healed.end, far_write),
                (TutorialAction(ENTER, tr("tutorial.do-rewind")),),
            ),
        ]

    def _task_steps(self) -> list[TutorialStep]:
        """Return two tasks at London's read: to keep C, and then to keep A. The recorded runs decide what succeeds."""
        waiting = _still_animation(frame_at(self._runs[ANSWER_OFFER], self._level.requests[-2].at))
        return [
            self._task_step("c", waiting, lambda run: run.consistent),
            self._task_step("a", self._judged_read(REFUSE_OFFER), lambda run: run.available),
        ]

    def _task_step(self, name: str, animation: Animation, succeeds: Callable[[TutorialRun], bool]) -> TutorialStep:
        heading = tr(f"tutorial.{name}-heading")
        actions = []
        for offer, key in CHOICE_KEYS.items():
            setback = None
            if not succeeds(self._runs[offer]):
                setback = TutorialStep(self._judged_read(offer), tr(f"tutorial.{name}-broken"), (), heading)
            actions.append(TutorialAction(key, tr(f"tutorial.do-{offer}"), setback=setback))
        return TutorialStep(animation, tr(f"tutorial.{name}-sentence"), tuple(actions), heading)

    def _judged_read(self, offer: str) -> Animation:
        """Animate London's read in the partition, and end on what it means for C and A."""
        far_read, far_write = self._level.requests[-2:]
        animation = animate(self._runs[offer], far_read.at + 1, far_write.at)
        return Animation(animation.frames, _with_cap_verdicts(animation.end))

    def _theorem_step(self) -> TutorialStep:
        return TutorialStep(
            self._judged_read(ANSWER_OFFER),
            tr("tutorial.theorem-sentence"),
            (TutorialAction(ENTER, tr("tutorial.do-play")),),
            tr("tutorial.theorem-heading"),
            tuple(_run_meters(offer, run) for offer, run in self._runs.items()),
        )


def _still_animation(frame: PairFrame) -> Animation:
    return Animation((), frame)


def _write_sentence(report: RequestReport, after: PairFrame) -> str:
    node, value = report.request.node, report.request.value
    other = FAR_NODE if node == NEAR_NODE else NEAR_NODE
    here, there = tr(f"tutorial.{node}"), tr(f"tutorial.{other}")
    new, old = format_price(value), format_price(after.replicas[other].number)
    if outcome_of(report) is ExchangeOutcome.REFUSED:
        return tr("tutorial.write-refused", here=here, price=new)
    if after.replicas[other].number == value:
        return tr("tutorial.write-copied", here=here, there=there, price=new)
    if node == FAR_NODE:
        return tr("tutorial.write-conflicts", price=new, other=old)
    return tr("tutorial.write-not-copied", price=new, old=old)


def _read_sentence(report: RequestReport, after: PairFrame) -> str:
    outcome = outcome_of(report)
    if outcome is ExchangeOutcome.REFUSED:
        return tr("tutorial.read-refused")
    if outcome is ExchangeOutcome.WRONG:
        return tr(
            "tutorial.read-wrong",
            price=format_price(report.operation.value),
            latest=format_price(after.replicas[NEAR_NODE].number),
        )
    return tr("tutorial.read-correct", price=format_price(report.operation.value))


def _heal_sentence(before: Mapping[str, int], healed: PairFrame, last_write: RequestReport) -> str:
    after = {node: replica.number for node, replica in healed.replicas.items()}
    if after[NEAR_NODE] != after[FAR_NODE]:
        return tr("tutorial.healed-apart", near=format_price(after[NEAR_NODE]), far=format_price(after[FAR_NODE]))
    dropped = [value for value in before.values() if value != after[NEAR_NODE]]
    if dropped and after[NEAR_NODE] == last_write.request.value:
        return tr("tutorial.healed-overwritten", price=format_price(after[NEAR_NODE]), dropped=format_price(dropped[0]))
    return tr("tutorial.healed", price=format_price(after[NEAR_NODE]))


def _with_cap_verdicts(frame: PairFrame) -> PairFrame:
    """Replace the checker's verdict on a read by what it means for C and A."""
    reads = {
        node: replace(exchange, verdict=tr(f"tutorial.property-{exchange.outcome.value}"))
        for node, exchange in frame.exchanges.items()
        if exchange.verdict
    }
    return replace(frame, exchanges={**frame.exchanges, **reads})


def _run_meters(offer: str, run: TutorialRun) -> RunMeters:
    outcomes = [outcome_of(report) for report in run.reports]
    failed, wrong = outcomes.count(ExchangeOutcome.REFUSED), outcomes.count(ExchangeOutcome.WRONG)
    return RunMeters(_column_heading(offer, run), len(outcomes), failed, wrong)


def _column_heading(offer: str, run: TutorialRun) -> str:
    behaviour = tr(f"tutorial.column-{offer}")
    if run.consistent == run.available:
        return behaviour
    return tr("tutorial.column-named", name="CP" if run.consistent else "AP", behaviour=behaviour)
