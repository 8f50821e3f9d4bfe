"""The pytest plugin (docs/api.md). It collects plays as tests, and provides fixtures that start games.

A play is a script of moves with claims about its result, such as `stars is 3`.

What is collected:
1. `*.playtest.yaml` and `.yml`, everywhere, if it is recognizably capgame's: other tools use the same suffix.
2. The plays inside a level (a `.yaml` with a level's keys), if the file or a folder above it is named on the
   command line or in `testpaths`. Also if it is in the working directory (where `capgame new` writes it), in a pack, or
   in a folder listed in the ini option `capgame_levels` (by default `levels`, relative to the root directory). A level
   that is named `.yml` fails if it was asked for. Other YAML files are not opened.

A collection error would abort the whole run, so there is none. Another tool's file is skipped in silence, and so is an
unreadable one that was not asked for. A level that cannot be loaded becomes a failing test, and so does a playtest that
is probably ours; if that is less likely, it becomes a skipped one.

With `--capgame-update`, a claim that fails only because of its number passes, and the number is rewritten. That happens
at the end, in the reporting process, because xdist runs several. Claims about the outcome, the stars or the leader are
never rewritten.

A play's node id is its file and its name. This module is loaded in every pytest run of every project, so it imports
nothing of ours until it opens a YAML file or a test asks for a fixture, and every name that it adds starts with
`capgame`. `-p no:capgame.pytest_plugin` turns it off.
"""

from __future__ import annotations

import os
import re
import sys
from collections.abc import Generator, Iterator, Sequence
from dataclasses import replace
from difflib import get_close_matches
from enum import Enum, auto
from pathlib import Path
from typing import TYPE_CHECKING, Any

import pytest

if TYPE_CHECKING:
    from capgame.analyses.reruns.trials import PlayOutcome
    from capgame.api.fixture_types import RunFixture, StartFixture
    from capgame.api.game import Game
    from capgame.api.pytest_support import GameRecorder
    from capgame.api.result import Result
    from capgame.levels.expectations import ClaimFailed
    from capgame.levels.level import Level
    from capgame.levels.sections.plays import Play

PLAYTEST = (".playtest.yaml", ".playtest.yml")  # the suffixes of playtest files
SUFFIX = ".yaml"  # the suffix of level files
WRONG_SUFFIX = ".yml"
FOLDERS = "capgame_levels"  # the ini option that lists folders of levels
UPDATE = "--capgame-update"  # the option that rewrites outdated numbers in claims
SEEDS_OPTION, SEED_OPTION, REPLAYS_OPTION = "--capgame-seeds", "--capgame-seed", "--capgame-replays"
LOAD_OPTION, LOAD_SETTING = "--capgame-load", "capgame_load"  # files of the user's strategies
MANIFEST = "pack.toml"  # marks a folder of levels
STALE = "capgame-stale"  # report property: a claim to rewrite
NOTICE = "capgame-notice"  # report property: a line for the summary. A warning would fail under `-W error`
REPORTER = "capgame-plays"  # the plugin name of the `PlayReporter`
REOPENED_FOLDERS = pytest.StashKey[set[Path]]()  # ignored folders that are entered only on the way to named levels
BEGINNING = 10_000  # bytes read to recognize a playtest
LEVEL_BYTES_MAX = 1_000_000  # the loader's limit; a level may have its `capgame` key anywhere
# Patterns instead of a parser: a file of ours with broken YAML has to be reported, and other projects import nothing.
# `A_LEVEL` matches the line `capgame: 1`, which marks a level file.
A_LEVEL = re.compile(r"""^["']?capgame["']? *: *["']?\d+["']?\s*(#.*)?$""", re.MULTILINE)
# An indented level, or one in braces as in JSON, is known by its keys. Another tool may list `capgame: 1` as a version.
NESTED_LEVEL_KEYS = tuple(
    re.compile(rf"""(?:^|[{{,]) *["']?{key}["']? *:{value}""", re.MULTILINE)
    for key, value in (("capgame", r""" *["']?\d+["']? *(?:[,}#]|\r?$)"""), ("cluster", ""), ("regions", ""))
)
# With a typo in its `capgame` key, a level is known by the other keys that it must have.
REQUIRED_LEVEL_KEYS = tuple(
    re.compile(rf"^{key} *:", re.MULTILINE) for key in ("id", "cluster", "(strategies|products)", "(score|products)")
)
LEVEL_KEY_PATTERN = re.compile(r"""(?:^|[{,]) *["']?level["']? *:\s*["']?(?P<name>[^\n"'#,}]*)""", re.MULTILINE)
PLAYS_KEY_PATTERN = re.compile(r"""(?:^|[{,]) *["']?plays?["']? *:""", re.MULTILINE)
CLAIM_PATTERN = re.compile(
    r"""\bexpect["']? *:.*?\b"""
    r"(outcome|stars|(uptime|correctness|truth)[.\w]*|(counts|contracts)\.[\w-]+"
    r"|leader|primary|(served|wrong|alive|term)\(.*?\))"
    r" *(is\b|[<>])",
    re.DOTALL,
)
GENERIC_CLAIM_PATTERN = re.compile(  # in capgame's language, but any game could have these words
    r"""\bexpect["']? *:.*?\b(score|offer|strategy|seed|events|virtual_s|\w*digest|queue\(.*?\)) *(is\b|[<>])""",
    re.DOTALL,
)
TYPO_SIMILARITY = 0.8


class Confidence(Enum):
    """How likely it is that a playtest file belongs to capgame rather than to another tool."""

    NO = auto()
    POSSIBLY = auto()
    PROBABLY = auto()
    YES = auto()


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.addoption(
        UPDATE,
        action="store_true",
        help="write today's figures into claims of capgame plays whose numbers are stale, and say which",
    )
    parser.addini(FOLDERS, "folders of capgame levels whose plays are tests", type="args", default=["levels"])
    load_help = "execute this file, so that capgame levels can use its strategies"
    parser.addoption(LOAD_OPTION, metavar="FILE.py", action="append", default=[], help=f"{load_help}; may be repeated")
    parser.addini(LOAD_SETTING, f"like {LOAD_OPTION}, for any number of files", type="args")
    parser.addoption(SEEDS_OPTION, metavar="N", help="run each test that uses a capgame fixture with N seeds")
    parser.addoption(
        SEED_OPTION, metavar="SEED", action="append", help="run those tests with this seed; may be repeated"
    )
    parser.addoption(
        REPLAYS_OPTION, metavar="DIR", help="save the capgame replays of failed tests here, not in tmp_path"
    )


def pytest_configure(config: pytest.Config) -> None:
    config.pluginmanager.register(PlayReporter(), REPORTER)
    _requested_seeds(config)  # reports a bad option before collection
    folder = config.getoption(REPLAYS_OPTION, None)
    if folder and (config.invocation_params.dir / folder).is_file():
        raise pytest.UsageError(f"{REPLAYS_OPTION}: {folder!r} is a file; name a folder")


def pytest_sessionstart(session: pytest.Session) -> None:
    """Load the strategies that the user has named, before any level is collected."""
    config = session.config
    files = [(LOAD_SETTING, str(config.rootpath / path)) for path in config.getini(LOAD_SETTING)]
    files += [(LOAD_OPTION, path) for path in config.getoption(LOAD_OPTION)]
    for source, path in files:
        from capgame.errors import BadInput
        from capgame.strategies.user_strategies import load_strategies

        try:
            load_strategies(path)
        except BadInput as error:
            raise pytest.UsageError(*(str(replace(problem, thing=source)) for problem in error.problems)) from None


def pytest_generate_tests(metafunc: pytest.Metafunc) -> None:
    if (
        "capgame_seed" in metafunc.fixturenames
        and not _has_own_seeds(metafunc)
        and (seeds := _requested_seeds(metafunc.config))
    ):
        ids = [seed or "default" for seed in seeds]
        metafunc.parametrize("capgame_seed", seeds, ids=ids, indirect=True, scope="session")


def _has_own_seeds(metafunc: pytest.Metafunc) -> bool:
    marks = metafunc.definition.iter_markers("parametrize")
    return any(re.search(r"\bcapgame_seed\b", str(mark.args[:1] or mark.kwargs.get("argnames"))) for mark in marks)


def _requested_seeds(config: pytest.Config) -> list[str]:
    """Return the seeds that the options ask for. An empty one stands for each level's own."""
    count, named = config.getoption(SEEDS_OPTION, None), config.getoption(SEED_OPTION, None)
    if count is None and not named:
        return []
    from capgame.errors import BadInput
    from capgame.values.seed import PRONOUNCEABLE_SEED_COUNT, canonical_seed, pronounceable_seed
    from capgame.values.units import parse_whole_number

    if count is None:
        try:
            return list({canonical_seed(seed, SEED_OPTION): seed for seed in named}.values())
        except BadInput as error:
            raise pytest.UsageError(str(error)) from None
    if named:
        raise pytest.UsageError(f"{SEEDS_OPTION} and {SEED_OPTION} exclude each other; leave one out")
    number = parse_whole_number(count, 1, PRONOUNCEABLE_SEED_COUNT)
    if number is None:
        raise pytest.UsageError(f"{SEEDS_OPTION}: {count!r} is not a whole number from 1 to {PRONOUNCEABLE_SEED_COUNT}")
    return ["", *map(pronounceable_seed, range(number - 1))]


# The fixtures have session scope because Hypothesis refuses function-scoped ones.
@pytest.fixture(scope="session")
def capgame_start(_capgame_recorder: GameRecorder, capgame_seed: str) -> StartFixture:
    """`capgame.start`, with `capgame_seed` as the default seed. A failed test saves the game's replay."""
    return _capgame_recorder.starter(capgame_seed)


@pytest.fixture(scope="session")
def capgame_run(_capgame_recorder: GameRecorder, capgame_seed: str) -> RunFixture:
    """`capgame.run`, with `capgame_seed` as the default seed. A failed test saves the run's replay."""
    return _capgame_recorder.runner(capgame_seed)


@pytest.fixture(scope="session")
def capgame_seed(request: pytest.FixtureRequest) -> str:
    """The seed from --capgame-seeds or --capgame-seed. It is empty for the level's own."""
    return str(getattr(request, "param", ""))


@pytest.fixture(scope="session")
def _capgame_recorder(pytestconfig: pytest.Config, tmp_path_factory: pytest.TempPathFactory) -> GameRecorder:
    from capgame.api.pytest_support import GameRecorder

    def replay_folder() -> Path:
        if folder := pytestconfig.getoption(REPLAYS_OPTION):
            return pytestconfig.invocation_params.dir / str(folder)
        return tmp_path_factory.getbasetemp() / "capgame-replays"

    def explain(games: Sequence[Game | Result], message: str) -> list[str]:
        from capgame.render.report.failed_test import explain_failure  # a passing test doesn't need it

        return explain_failure(games, message)

    recorder = GameRecorder(replay_folder, explain)
    pytestconfig.pluginmanager.register(recorder)
    return recorder


def pytest_collect_file(file_path: Path, parent: pytest.Collector) -> pytest.Collector | None:
    if file_path.name.lower().endswith(PLAYTEST):
        confidence = _recognize(file_path, named=bool(_selections(file_path, parent.config)))
        return (
            None
            if confidence is Confidence.NO
            else PlaytestFile.from_parent(parent, path=file_path, confidence=confidence)
        )
    if not _is_in_collection_scope(file_path, parent):
        return None
    may_be_level = _is_requested(file_path, parent.session) and not os.access(file_path, os.R_OK)
    if may_be_level or _is_level(file_path):
        return LevelFile.from_parent(parent, path=file_path)
    return None


@pytest.hookimpl(hookwrapper=True)
def pytest_ignore_collect(collection_path: Path, config: pytest.Config) -> Generator[None, Any]:
    """Don't ignore named levels. pytest 9 reduces `. build/levels` to `.`, and then skips `build` by its name."""
    outcome = yield
    if outcome.excinfo:
        return
    named = [path for path, _ in _path_arguments(config)]
    leading_to = [path for path in named if path.is_relative_to(collection_path)]
    reopened = config.stash.setdefault(REOPENED_FOLDERS, set[Path]())
    if outcome.get_result() and any(map(_holds_plays, leading_to)):
        outcome.force_result(False)
        if collection_path not in named:
            reopened.add(collection_path)
    elif collection_path.parent in reopened:  # everything else in such a folder stays ignored
        outcome.force_result(not leading_to)
        if leading_to and collection_path not in named:
            reopened.add(collection_path)


def _holds_plays(path: Path) -> bool:
    """Return whether the path is a level or a playtest, or a folder with one."""
    for file in [path, *path.rglob("*.y*ml")]:
        if file.name.lower().endswith(PLAYTEST):
            if _recognize(file, named=False) is not Confidence.NO:
                return True
        elif file.suffix.lower() == SUFFIX and _is_level(file):
            return True
    return False


def _is_in_collection_scope(path: Path, parent: pytest.Collector) -> bool:
    if path.suffix.lower() == WRONG_SUFFIX:
        return _is_requested(path, parent.session)  # it fails, and the message says to rename it
    if path.suffix.lower() != SUFFIX:
        return False
    if _is_requested(path, parent.session) or path.parent == parent.config.invocation_params.dir:
        return True
    folders = [parent.config.rootpath / folder for folder in parent.config.getini(FOLDERS)]
    if any(path.is_relative_to(folder) for folder in folders):
        return True
    # Unlike `Path.is_file`, `isfile` doesn't raise for a folder that can't be read.
    return any(os.path.isfile(folder / MANIFEST) for folder in path.parents)  # noqa: PTH113


def _is_requested(path: Path, session: pytest.Session) -> bool:
    """Return whether the file, or a folder above it, is named on the command line or in `testpaths`."""
    config = session.config
    if not config.getoption("file_or_dir") and config.args == [str(config.invocation_params.dir)]:
        return False  # nothing is named, so pytest has put in the working directory
    return any(map(session.isinitpath, (path, *path.parents)))


def _selections(path: Path, config: pytest.Config) -> list[str]:
    """Return what follows `::` in each argument that names this file, or an empty string for the whole file.

    `Session.isinitpath` forgets a file that is inside another argument.
    """
    return [selection for named, selection in _path_arguments(config) if named == path]


def _path_arguments(config: pytest.Config) -> Iterator[tuple[Path, str]]:
    """Yield each argument as an absolute path, with what follows its `::`."""
    for argument in config.args:
        name, _, selection = argument.partition("::")
        yield Path(os.path.normpath(config.invocation_params.dir / name)), selection


def _is_level(path: Path) -> bool:
    text = _read_start(path, LEVEL_BYTES_MAX)
    if A_LEVEL.search(text):
        return True
    return any(all(key.search(text) for key in keys) for keys in (NESTED_LEVEL_KEYS, REQUIRED_LEVEL_KEYS))


def _recognize(path: Path, *, named: bool) -> Confidence:
    """Whether it has capgame's keys, and names a capgame level or makes a claim in capgame's language.

    Either is enough, so that one typo is reported instead of hiding the file. `named` is true if the file
    was named on the command line.
    """
    text = _read_start(path, BEGINNING)
    level, plays = LEVEL_KEY_PATTERN.search(text), PLAYS_KEY_PATTERN.search(text)
    name = level["name"].strip() if level and plays else ""
    if name and _names_a_level(name, path.parent):
        return Confidence.YES if named else Confidence.PROBABLY  # another game may have a level called `sold-out` too
    if (level and plays and named) or ((level or plays) and CLAIM_PATTERN.search(text)):
        return Confidence.PROBABLY
    if not name or name.isdigit():
        return Confidence.NO
    signs = _resembles_level_name(name, path.parent), GENERIC_CLAIM_PATTERN.search(text) is not None
    if all(signs):
        return Confidence.PROBABLY
    return Confidence.POSSIBLY if any(signs) else Confidence.NO


def _names_a_level(name: str, folder: Path) -> bool:
    if name.lower().endswith(SUFFIX):
        return _is_level(folder / name)
    return name.partition("@")[0] in _shipped_ids()


def _resembles_level_name(name: str, folder: Path) -> bool:
    """Whether the name may be a typo for a shipped level, or for a level file in the folder that it points to."""
    if get_close_matches(name.partition("@")[0].lower(), _shipped_ids(), cutoff=TYPO_SIMILARITY):
        return True
    try:
        path = folder / name
        files = {file.stem: file for file in path.parent.glob(f"*{SUFFIX}")}
    except OSError, ValueError:
        return False
    return any(_is_level(files[stem]) for stem in get_close_matches(path.stem, files, cutoff=TYPO_SIMILARITY))


def _shipped_ids() -> list[str]:
    from capgame.levels.discovery import PUZZLE_FOLDER, level_files, shipped_folder

    shipped = (*level_files(shipped_folder()), *level_files(shipped_folder() / PUZZLE_FOLDER))
    return [path.stem for path in shipped]


def _read_start(path: Path, size: int) -> str:
    """Return the start of a regular file, or an empty string if there is none that can be read."""
    from capgame.runtime.text_encoding import decode_text

    try:
        if not path.is_file():
            return ""
        with path.open("rb") as file:
            data = file.read(size)
    except OSError, ValueError:
        return ""
    return decode_text(data, errors="replace")


@pytest.hookimpl(hookwrapper=True, trylast=True)
def pytest_runtest_makereport(item: pytest.Item, call: pytest.CallInfo[None]) -> Generator[None, Any]:
    """Pass on notices for the summary. Show a BadInput with only the user's own lines, because its message says all."""
    report = (yield).get_result()
    if shared_state := sys.modules.get("capgame.game.shared_state"):
        report.user_properties += [(NOTICE, notice) for notice in shared_state.unreported_notices]
        shared_state.unreported_notices.clear()
    errors, raised = sys.modules.get("capgame.errors"), call.excinfo
    if (
        report.failed
        and errors
        and raised
        and raised.errisinstance(errors.BadInput)
        and not item.config.getoption("fulltrace", False)
    ):
        libraries = ("capgame.", "_pytest.", "pluggy.")
        own = raised.traceback.filter(lambda entry: not entry.frame.f_globals.get("__name__", "").startswith(libraries))
        raised.traceback = own or raised.traceback[-1:]
        report.longrepr = raised.getrepr(style="short", chain=False)


def pytest_terminal_summary(terminalreporter: Any, config: pytest.Config) -> None:
    reporter: Any = config.pluginmanager.get_plugin(REPORTER)
    for title, lines in reporter.sections.items():
        if lines:
            terminalreporter.section(title)
            terminalreporter.write_line("\n".join(dict.fromkeys(lines)))


class PlayReporter:
    """Collects what plays attach to their reports, and rewrites outdated claims at the session's end."""

    def __init__(self) -> None:
        self._properties: list[Any] = []
        self.sections: dict[str, list[str]] = {}  # of the summary

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        self._properties += getattr(report, "user_properties", ())

    def pytest_sessionfinish(self, session: pytest.Session) -> None:
        if hasattr(session.config, "workerinput"):  # xdist's controller gets the same reports
            return
        self.sections = {"capgame": self._values(NOTICE), "figures of capgame plays": [*self._update_claims()]}

    def _values(self, name: str) -> list[Any]:
        """Return the values of a property. Those of other plugins may have any shape."""
        return [pair[1] for pair in self._properties if isinstance(pair, tuple | list) and list(pair[:1]) == [name]]

    def _update_claims(self) -> Iterator[str]:
        stale = dict.fromkeys(map(tuple, self._values(STALE)))
        for path in dict.fromkeys(path for path, *_ in stale):
            from capgame.levels.editing.claim_updates import ClaimUpdate, update_claims_in_file

            yield from update_claims_in_file(
                Path(path), [ClaimUpdate(*rest) for other, *rest in stale if other == path]
            )


class PlayFile(pytest.File):
    """A file of plays."""

    inside = False  # the plays are in the level's own file, so `capgame run --play` can name them
    confidence = Confidence.YES

    def plays(self) -> tuple[Level, tuple[Play, ...]]:
        """Load the file, and return its level and plays. Raises BadInput if it is invalid."""
        raise NotImplementedError  # each kind of file reads its own

    def collect(self) -> Iterator[pytest.Item | pytest.Collector]:
        """Yield one item per play. An invalid file is one test that lists all its problems."""
        from capgame.errors import BadInput

        try:
            level, plays = self.plays()
        except BadInput as error:
            # If a node id selects a play, the test takes its name. Otherwise pytest would only say "not found".
            selected = dict.fromkeys(filter(None, _selections(self.path, self.config)))
            for name in selected or ["load"]:
                yield UnloadedItem.from_parent(self, name=name, why=str(error), confidence=self.confidence)
            return
        for play in plays:
            yield _play_node(self, play.name, level, play)


class PlayPart(pytest.Collector):
    """The `a` of a play named `a::b`. pytest resolves a node id one part at a time."""

    def __init__(self, *, rest: str, level: Level, play: Play, **kwargs: Any) -> None:
        super().__init__(**kwargs)
        self._inner = rest, level, play

    def collect(self) -> Iterator[pytest.Item | pytest.Collector]:
        yield _play_node(self, *self._inner)


def _play_node(parent: pytest.Collector, name: str, level: Level, play: Play) -> pytest.Item | pytest.Collector:
    first, parts, rest = name.partition("::")
    # pytest 9.2 splits a bracket off an id that it reads from its cache, but not off one that it builds from a name.
    # The two then differ, and `--lf` drops the test (pytest's #15045). An id that is given as text is split too.
    nodeid = f"{parent.nodeid}::{first}" if "[" in parent.nodeid + first else None
    if parts:
        return PlayPart.from_parent(parent, name=first, nodeid=nodeid, rest=rest, level=level, play=play)
    return PlayItem.from_parent(parent, name=name, nodeid=nodeid, level=level, play=play)


class LevelFile(PlayFile):
    """A level with its own plays."""

    inside = True

    def plays(self) -> tuple[Level, tuple[Play, ...]]:
        from capgame.levels.catalogue import find_level

        level = find_level(str(self.path))
        return level, level.plays


class PlaytestFile(PlayFile):
    """Plays for a level in another file."""

    def __init__(self, *, confidence: Confidence, **rest: Any) -> None:
        super().__init__(**rest)
        self.confidence = confidence

    def plays(self) -> tuple[Level, tuple[Play, ...]]:
        from capgame.levels.playtest import load_playtest

        playtest = load_playtest(self.path)
        return playtest.level, playtest.plays


class PlayFailed(Exception):
    """A play did not end as it claims; the text is the whole report."""


class UnloadedItem(pytest.Item):
    """Reports a file that cannot be loaded, without aborting the run."""

    def __init__(self, *, why: str, confidence: Confidence, **rest: Any) -> None:
        super().__init__(**rest)
        self._why = why
        self._confidence = confidence

    def runtest(self) -> None:
        if self._confidence is Confidence.YES:
            pytest.fail(self._why, pytrace=False)
        message = f"{self._why}\nIf this file is not capgame's, run pytest with -p no:capgame.pytest_plugin."
        if self._confidence is Confidence.PROBABLY:
            pytest.fail(message, pytrace=False)
        self.user_properties.append((NOTICE, f"skipped: {message}"))
        pytest.skip(self._why)

    def reportinfo(self) -> tuple[Path, int | None, str]:
        return self.path, 0, self.path.name


class PlayItem(pytest.Item):
    """The test that runs one play and checks its claims."""

    def __init__(self, *, level: Level, play: Play, **rest: Any) -> None:
        super().__init__(**rest)
        self.level, self.play = level, play

    @property
    def _file(self) -> PlayFile:
        file = self.getparent(PlayFile)
        assert file is not None, "only a file of plays collects them"
        return file

    def runtest(self) -> None:
        from capgame.analyses.reruns.trials import run_play
        from capgame.levels.validation.claims import claim_warnings

        notices = [f"{self.play.where}: {warning}" for warning in claim_warnings(self.level, self.play.expect)]
        self.user_properties += [(NOTICE, notice) for notice in notices]
        outcome = run_play(self.level, self.play)
        if self.config.getoption(UPDATE):
            wrong = [claim for claim in outcome.failed if claim.figure]
            stale = [(str(self.path), self.play.name, claim.expected, claim.figure) for claim in wrong]
            self.user_properties += [(STALE, claim) for claim in stale]
            outcome = replace(outcome, failed=tuple(claim for claim in outcome.failed if not claim.figure))
        if outcome.failed:
            raise PlayFailed(self._report(outcome))

    def repr_failure(self, excinfo: pytest.ExceptionInfo[BaseException], style: Any = None) -> Any:
        """Show expected and actual values, and a traceback only for a crash."""
        if isinstance(excinfo.value, PlayFailed):
            return str(excinfo.value)
        return super().repr_failure(excinfo, style)

    def reportinfo(self) -> tuple[Path, int | None, str]:
        line = self.play.where.rsplit(":", 2)[-2:-1]
        return self.path, int(line[0]) - 1 if line else None, f"{self.level.id}: {self.play.name}"

    def _report(self, outcome: PlayOutcome) -> str:
        from capgame.render.report.failed_test import explain_run

        result = outcome.run.result
        ended = f"it was {result.outcome} with {result.score} points and {result.stars} of 3 stars"
        return "\n".join(
            [
                f"{self.play.where}: {self.level.id}, {self.play.name}: {ended}",
                *(f"  {failed}, {_describe_instant(failed, outcome)}" for failed in outcome.failed),
                *explain_run(outcome.run),
                "",
                f"again: {self._rerun_command(outcome)}",
                *filter(None, [self._save_replay(outcome)]),
            ]
        )

    def _save_replay(self, outcome: PlayOutcome) -> str:
        from capgame.api.pytest_support import save_failed_game
        from capgame.api.result import Result

        if not (folder := self.config.getoption(REPLAYS_OPTION)):
            return ""
        result = Result.of(outcome.run.result, outcome.run.session)
        return save_failed_game(result, self.nodeid, lambda: self.config.invocation_params.dir / folder)

    def _rerun_command(self, outcome: PlayOutcome) -> str:
        """Return the command that repeats the play. A playtest's play has no name there, so it is spelled out."""
        from capgame.game.runs import ScoredRun
        from capgame.game.shell_commands import command_for_play, command_for_result
        from capgame.runtime import shell

        if self._file.inside:
            return command_for_play(self.level, self.play.name)
        claims = [word for failed in outcome.failed for word in ("--expect", failed.expected)]
        return f"{command_for_result(ScoredRun(self.level, outcome.run.result))} {shell.join(claims)}"


def _describe_instant(failed: ClaimFailed, outcome: PlayOutcome) -> str:
    """Describe the instant at which the claim failed."""
    from capgame.levels.expectations import Expectation
    from capgame.levels.paging import page_times
    from capgame.values.units import format_seconds

    at = Expectation.parse(failed.expected, page_times(outcome.run.config.level)).at
    return (
        f"at {format_seconds(outcome.run.session.now)}, when all was over" if at is None else f"at {format_seconds(at)}"
    )
