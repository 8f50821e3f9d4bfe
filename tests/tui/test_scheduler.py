"""The scheduler's rules, with workers that take a turn only when the test says so."""

import asyncio
import gc
import os
from dataclasses import replace

import pytest

from capgame.analyses.reruns import turns
from capgame.analyses.reruns.crashes import RerunCrashed
from capgame.analyses.reruns.jobs import Worker, job
from capgame.game.crashes import RunCrash
from capgame.i18n import ENGLISH, current_language, set_language
from capgame.levels.catalogue import find_level
from capgame.levels.loader import load_text
from capgame.runtime.pools.processes import ProcessPool
from capgame.tui.engine.answer_cache import MAX_CACHED_ANSWERS
from capgame.tui.engine.scheduler import JobClient, Priority, Scheduler
from tests.support.workers import FakeWorker, client_on, settle

CRASH = RunCrash("raft", "KeyError", "capgame run mine")
log = []  # the steps that were taken, and the jobs that were discarded


def count_to(name, steps=1):
    try:
        for _ in range(steps - 1):
            log.append(name)
            yield
    except GeneratorExit:
        log.append(f"discard {name}")
        raise
    log.append(name)
    return name.upper()


def with_preview():
    yield "roughly"
    return "exactly"


def language_at_each_step():
    first = current_language()
    yield
    return first, current_language()


def fail(kind):
    log.append(kind)
    raise RerunCrashed(CRASH) if kind == "run" else KeyError(kind)


def kill_worker_in_second_turn():
    yield "alive"
    os._exit(1)


def noun_of(level):
    return level.debrief.nouns.people["reserve"]


class Game:
    def __init__(self):
        self.analysis, self.keeper, self.reports = FakeWorker(), FakeWorker(), []
        self.scheduler = Scheduler(self.analysis, self.keeper, self.reports.append, self.reports.append)
        self.screen = self.scheduler.client(Priority.IN_SIGHT)
        self.ahead = self.scheduler.client(Priority.AHEAD)

    async def start_keeper(self):
        self.screen.submit(job(count_to, "start").on(Worker.KEEPER))
        await self.keeper.work()
        log.clear()


@pytest.fixture
def game(monkeypatch):
    """Each turn is one step."""
    monkeypatch.setattr(turns, "TURN_S", 0)
    gc.collect()  # an earlier test's unfinished jobs write to the log as they go
    log.clear()
    return Game()


async def test_equal_jobs_run_once_whether_they_are_asked_for_together_or_later(game):
    together = [client.submit(job(count_to, "a", 2)) for client in (game.ahead, game.screen)]
    await game.analysis.work(2)
    later = game.screen.submit(job(count_to, "a", 2))
    assert [future.result() for future in (*together, later)] == ["A"] * 3
    assert log == ["a", "a"]


async def test_a_level_with_the_same_hash_and_other_nouns_gets_its_own_answer(game):
    text = find_level("overbooked").source.replace("id: overbooked", "id: mine")
    before = load_text(text)
    after = load_text(text.replace("reserve: a passenger", "reserve: a penguin"))
    assert before.hash == after.hash
    answers = []
    for level in (before, after):
        answers.append(game.screen.submit(job(noun_of, level)))
        await game.analysis.work()
    assert ["penguin" in answer.result() for answer in answers] == [False, True]
    assert game.screen.cached(job(noun_of, replace(before))) == answers[0].result()


async def test_a_job_keeps_the_language_in_which_it_was_asked_for(game):
    english = game.screen.submit(job(language_at_each_step))
    await settle()
    set_language("zh_CN")
    await game.analysis.work(2)
    assert english.result() == (ENGLISH, ENGLISH)
    assert game.screen.cached(job(language_at_each_step)) is None


async def test_the_cache_forgets_the_least_recently_used_answer_of_the_function_with_the_most(game):
    game.screen.submit(job(len, "other function"))
    for number in range(MAX_CACHED_ANSWERS - 1):
        game.screen.submit(job(abs, -number))
    await game.analysis.work(MAX_CACHED_ANSWERS)
    assert game.screen.cached(job(abs, 0)) == 0
    game.screen.submit(job(abs, 99))
    await game.analysis.work()
    assert [game.screen.cached(job(abs, -number)) for number in range(3)] == [0, None, 2]
    assert game.screen.cached(job(len, "other function")) == 14


async def test_the_keepers_own_jobs_are_not_cached(game):
    for _ in range(2):
        game.screen.submit(job(count_to, "view").on(Worker.KEEPER))
        await game.keeper.work()
    assert log == ["view", "view"]


async def test_what_is_in_sight_interrupts_the_rest_which_then_goes_on(game):
    game.ahead.submit(job(count_to, "ahead", 3))
    await settle()
    game.scheduler.client(Priority.COVERED).submit(job(count_to, "covered"))
    game.screen.submit(job(count_to, "first", 2))
    game.screen.submit(job(count_to, "second"))
    await game.analysis.work(7)
    assert log == ["ahead", "first", "first", "second", "covered", "ahead", "ahead"]


async def test_a_screen_that_is_covered_gives_way_at_the_next_turn(game):
    priorities = [Priority.IN_SIGHT]
    JobClient(game.scheduler, lambda: priorities[-1]).submit(job(count_to, "below", 3))
    game.screen.submit(job(count_to, "top"))
    await settle()
    priorities.append(Priority.COVERED)
    await game.analysis.work(4)
    assert log == ["below", "top", "below", "below"]


async def test_a_chain_of_jobs_in_sight_leaves_no_turn_to_the_rest(game):
    async def chain():
        await game.screen.run_all([job(count_to, "a")])
        await game.screen.run(job(count_to, "b"))

    running = asyncio.create_task(chain())
    game.ahead.submit(job(count_to, "ahead"))
    await game.analysis.work(3)
    await running
    assert log == ["a", "b", "ahead"]


async def test_the_keeper_is_not_started_just_to_help(game):
    for name in "ab":
        game.screen.submit(job(count_to, name).on(Worker.EITHER))
    await settle()
    assert (game.analysis.current, game.keeper.current) == ("a", None)


async def test_the_keeper_helps_only_with_short_steps_that_are_in_sight(game):
    await game.start_keeper()
    game.screen.submit(job(count_to, "long"))
    game.screen.submit(job(count_to, "also long"))
    game.ahead.submit(job(count_to, "ahead").on(Worker.EITHER))
    game.screen.submit(job(count_to, "short", 2).on(Worker.EITHER))
    await game.keeper.work(2)
    assert log == ["short", "short"]
    assert game.keeper.current is None


async def test_a_rewind_waits_for_one_turn_of_the_job_that_the_keeper_helps_with(game):
    await game.start_keeper()
    game.screen.submit(job(count_to, "long"))
    game.screen.submit(job(count_to, "play", 3).on(Worker.EITHER))
    await settle()
    game.screen.submit(job(count_to, "rewind").on(Worker.KEEPER))
    await game.keeper.work(4)
    assert log == ["play", "rewind", "play", "play"]


async def test_a_job_stays_with_the_worker_that_has_its_progress(game):
    await game.start_keeper()
    game.ahead.submit(job(count_to, "play", 3).on(Worker.EITHER))
    await settle()
    game.screen.submit(job(count_to, "play", 3).on(Worker.EITHER))
    await game.analysis.work(3)
    assert log == ["play"] * 3
    assert game.keeper.current is None


async def test_a_job_that_had_to_give_way_starts_again_on_the_keeper_once_that_has_nothing_else(game):
    await game.start_keeper()
    interrupted = game.screen.submit(job(count_to, "interrupted", 2).on(Worker.EITHER))
    await settle()
    game.screen.submit(job(count_to, "account", 2))
    for name in ("second", "third"):
        game.screen.submit(job(count_to, name).on(Worker.EITHER))
    await game.analysis.work()
    assert game.analysis.current == "account"
    await game.keeper.work(2)
    assert log == ["interrupted", "second", "third"]
    assert game.keeper.current == "interrupted"
    await game.keeper.work(2)
    assert interrupted.result() == "INTERRUPTED"


async def test_cancelled_jobs_get_no_further_turn(game):
    futures = [game.screen.submit(job(count_to, name, 5)) for name in "ab"]
    await settle()
    game.screen.cancel_all()
    await game.analysis.work()
    assert log == ["a"]
    assert game.analysis.current is None
    assert all(future.cancelled() for future in futures)


async def test_cancelling_a_wait_for_several_jobs_cancels_them_all(game):
    waiting = asyncio.create_task(game.screen.run_all(job(count_to, name) for name in "abc"))
    await settle()
    waiting.cancel()
    await game.analysis.work()
    assert (log, game.analysis.current) == (["a"], None)


async def test_a_job_goes_on_while_somebody_else_waits_for_it(game):
    game.screen.submit(job(count_to, "a", 2))
    other = game.ahead.submit(job(count_to, "a", 2))
    game.screen.cancel_all()
    await game.analysis.work(2)
    assert other.result() == "A"


async def test_only_the_latest_cancelled_job_keeps_its_progress(game):
    for name in ("old", "new"):
        game.ahead.submit(job(count_to, name, 2))
        await settle()
        game.ahead.cancel_all()
        await game.analysis.work()
    resumed = game.screen.submit(job(count_to, "new", 2))
    await game.analysis.work()
    assert resumed.result() == "NEW"
    assert log == ["old", "new", "discard old", "new"]


async def test_a_late_answer_is_cached_and_answers_no_other_job(game):
    game.screen.submit(job(count_to, "before"))
    await settle()
    game.screen.cancel_all()
    after = game.screen.submit(job(count_to, "after"))
    await game.analysis.work()
    assert not after.done()
    assert game.screen.cached(job(count_to, "before")) == "BEFORE"


async def test_a_preliminary_result_also_reaches_those_who_ask_later(game):
    early, late = [], []
    game.ahead.submit(job(with_preview), early.append)
    await game.analysis.work()
    answer = game.screen.submit(job(with_preview), late.append)
    await game.analysis.work()
    assert (early, late, answer.result()) == (["roughly"], ["roughly"], "exactly")


@pytest.mark.parametrize(("kind", "reported"), [("run", RunCrash), ("bug", KeyError)])
async def test_a_failure_is_not_cached_and_is_reported_once_the_job_is_needed(game, kind, reported):
    prepared = game.ahead.submit(job(fail, kind))
    await game.analysis.work()
    assert (prepared.result(), game.reports) == (None, [])
    needed = [game.screen.submit(job(fail, kind)) for _ in range(2)]
    await game.analysis.work()
    assert [future.result() for future in needed] == [None, None]
    assert [type(report) for report in game.reports] == [reported]
    assert log == [kind, kind]


async def test_a_lost_worker_fails_its_job_quietly_and_gets_the_next(game):
    lost, following = (game.screen.submit(job(count_to, name)) for name in "ab")
    await game.analysis.die()
    await game.analysis.work()
    assert (lost.result(), following.result(), game.reports) == (None, "B", [])


@pytest.mark.slow
async def test_a_job_that_kills_its_worker_after_the_first_turn_is_given_up():
    with ProcessPool(1) as pool:
        screen = client_on(pool)
        starts = []
        assert await screen.submit(job(kill_worker_in_second_turn), starts.append) is None
        assert starts == ["alive", "alive"]
        assert await screen.run(job(abs, -3)) == 3


async def test_a_worker_that_cannot_be_started_is_no_bug(game, monkeypatch):
    def submit(_):
        raise RuntimeError("can't start new thread")

    monkeypatch.setattr(game.analysis, "submit", submit)
    assert await game.screen.run(job(count_to, "a")) is None
    assert game.reports == []


async def test_an_error_in_a_progress_callback_reaches_only_its_own_request(game):
    seen = []
    broken = game.screen.submit(job(with_preview), {}.pop)
    sound = game.screen.submit(job(with_preview), seen.append)
    await game.analysis.work(2)
    assert isinstance(broken.exception(), KeyError)
    assert (seen, sound.result()) == (["roughly"], "exactly")


async def test_a_job_that_a_lost_keeper_was_helping_with_moves_to_the_other_worker(game):
    await game.start_keeper()
    futures = [game.screen.submit(job(count_to, name).on(Worker.EITHER)) for name in "abc"]
    await game.keeper.die()
    assert game.screen.is_keeper_lost
    await game.analysis.work(3)
    assert [future.result() for future in futures] == ["A", "B", "C"]


async def test_stopping_closes_both_workers_and_answers_everybody_at_once(game):
    futures = [game.screen.submit(job(count_to, name)) for name in "ab"]
    await settle()
    game.scheduler.stop()
    futures.append(game.screen.submit(job(count_to, "c")))
    assert [future.result() for future in futures] == [None] * 3
    assert (game.analysis.is_closed, game.keeper.is_closed) == (True, True)
    await game.analysis.die()
    assert not game.reports
