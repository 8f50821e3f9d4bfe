"""Saving the playground as a level file.

The file is written at once, and rewritten when a worker has computed which results the level can promise.
"""

from __future__ import annotations

import asyncio
from collections.abc import Callable, Mapping
from contextlib import suppress
from functools import partial
from itertools import count
from pathlib import Path
from typing import NamedTuple, Protocol

from capgame.errors import BadInput, CapgameError, describe_os_error
from capgame.i18n import tr, tr_lazy
from capgame.levels.discovery import LEVEL_SUFFIX
from capgame.levels.level import Level, has_traffic
from capgame.levels.loader import load_text
from capgame.levels.schema.value_types import SLUG_MAX, read_slug
from capgame.playground.calibration import calibrate_slos
from capgame.playground.cleanup import UNNAMED_LEVEL_ID, describe_first_problem
from capgame.playground.comparison import list_candidates
from capgame.playground.drafts import DraftStore
from capgame.playground.export import add_offers, export_level_text, level_id_from_title, with_targets_of
from capgame.playground.state import PlaygroundState
from capgame.render.canvas import ClickTarget
from capgame.runtime import files, path_checks
from capgame.runtime.pools.base import Pool
from capgame.tui.playground.form import FormRow


class NoteCallback(Protocol):
    """Shows a note to the player."""

    def __call__(self, note: str, *, refused: bool = False) -> None: ...


class _Calibration(NamedTuple):
    before: Level
    text: str  # with its promises


class LevelSaver:
    """Writes level files. `drafts` tracks them, so that only unchanged files written here are overwritten.

    `status` describes what the last file promises, and `on_status` is called when that becomes known.
    """

    def __init__(self, on_status: Callable[[], None], drafts: DraftStore, worker: Callable[[], Pool]) -> None:
        self._on_status, self._drafts, self._worker, self.status = on_status, drafts, worker, ""
        self.file: Path | None = None  # the last file saved; None if that failed
        self._calibration: _Calibration | None = None  # of that file, once its promises are known
        self._last_answers: dict[str, str] = {}  # the answers of the last save, even a failed one
        self._tasks: set[asyncio.Task[None]] = set()  # keeps the running tasks alive

    @property
    def has_promises(self) -> bool:
        """Whether the last file's promises are known."""
        return self._calibration is not None

    def with_promised_targets(self, text: str) -> str:
        """Return a level with the targets that its file was given, unless it is another level or has its own."""
        if self._calibration is None:
            return text
        level = PlaygroundState(text).level
        saved = self._calibration.before
        if level.id != saved.id or level.score != saved.score or not has_traffic(level):
            return text
        return with_targets_of(text, self._calibration.text)

    def form(self, level: Level, *, web: bool) -> tuple[SaveForm, dict[str, str]]:
        """Return the save form and its initial answers.

        If the file has been changed elsewhere, a new name is proposed. In a browser, the server's folder is not shown.
        """
        answers, notice = self.initial_answers(level), ""
        if "file" in answers and self._is_taken(path := Path(answers["file"])):
            names = (path.with_name(f"{path.stem}-{number}{path.suffix}") for number in count(2))
            free = next(name for name in names if not name.exists())
            answers["file"] = str(free)
            notice = tr("sandbox.file-changed", name=path.name, name2=free.name)
        return SaveForm(
            self._drafts.is_file_unchanged, "" if web else tr("sandbox.from", cwd=Path.cwd()), notice, folders=not web
        ), answers

    def _is_taken(self, path: Path) -> bool:
        with suppress(OSError):  # the form reports the error
            return path.exists() and not self._drafts.is_file_unchanged(path)
        return False

    def initial_answers(self, level: Level) -> dict[str, str]:
        """Return the answers from the last save, or else those implied by the level."""
        if self._last_answers:
            return dict(self._last_answers)
        named = {} if level.id == UNNAMED_LEVEL_ID else {"title": level.title, "file": f"{level.id}{LEVEL_SUFFIX}"}
        return named | {name: text for name, text in (("story", level.story), ("teaches", level.teaches)) if text}

    async def save(self, state: PlaygroundState, answers: dict[str, str], report: NoteCallback) -> str:
        """Write the level and return its new text, or the old text if that fails."""
        path, self._last_answers, self.file = Path(answers["file"]), answers, None
        self._calibration = None
        try:
            text = own_text = export_level_text(
                state, path.stem, answers["title"], answers["story"], answers["teaches"]
            )
            compared = [candidate.setting for candidate in list_candidates(state) if candidate.setting]
            if others := {"pinned": list(state.pins), "compared": compared}.get(answers.get("offers", "")):
                text = add_offers(text, others)
            load_text(text, str(path))  # a title may be too long
            files.write_document(path, text)
        except BadInput as error:
            report(tr("sandbox.not-saved", why=describe_first_problem(error)), refused=True)
            return state.text
        except OSError as error:
            report(tr("sandbox.not-saved", why=f"{path}: {describe_os_error(error)}"), refused=True)
            return state.text
        self.file = path.absolute()
        self._drafts.record_file(self.file, text.encode())
        self.status = tr("sandbox.proving")
        task = asyncio.create_task(self._add_promises(self.file, text))
        self._tasks.add(task)
        task.add_done_callback(self._tasks.discard)
        return own_text  # the playground keeps its own offers

    async def _add_promises(self, file: Path, text: str) -> None:
        """Compute the level's promises in a worker and write them to the file."""
        try:
            with self._worker() as worker:
                with_promises, status = await asyncio.wrap_future(
                    worker.submit(partial(calibrate_slos, text, str(file)))
                )
            if file.read_text(encoding="utf-8") == text:  # otherwise it has been edited meanwhile
                files.write_document(file, with_promises)
                self._drafts.record_file(file, with_promises.encode())
        except (CapgameError, OSError, RuntimeError, ValueError) as error:
            with_promises = text
            status = tr("sandbox.not-proven", error=error)
        if self.file == file:
            self._calibration = _Calibration(load_text(text), with_promises)
            self.status = status
            self._on_status()


TITLE_ROW = "title"
OFFER_CHOICES = ("current", "pinned", "compared")


class SaveForm:
    """Asks for a level's title, file name and introduction.

    `folder_hint` describes the base folder, and `notice` replaces the first row's help.
    """

    title, submit_label = tr_lazy("sandbox.save-title"), tr_lazy("keys.save")

    def __init__(
        self, may_overwrite: Callable[[Path], bool], folder_hint: str, notice: str = "", *, folders: bool = True
    ) -> None:
        self._may_overwrite, self._folder_hint, self._notice, self._folders = (
            may_overwrite,
            folder_hint,
            notice,
            folders,
        )
        titles = ("My shift", *(f"My shift {number}" for number in range(2, 100)))
        # The default must be an unused name, for players who cannot type.
        self._default_title = next(
            (title for title in titles if not Path(f"{level_id_from_title(title)}{LEVEL_SUFFIX}").exists()), titles[0]
        )

    def rows(self, answers: Mapping[str, str]) -> tuple[FormRow, ...]:
        title = answers.get(TITLE_ROW, self._default_title)
        file = f"{level_id_from_title(title)}{LEVEL_SUFFIX}"
        return (
            FormRow(TITLE_ROW, self._notice or tr("sandbox.title-help"), self._default_title),
            FormRow("file", tr("sandbox.file-help", here=self._folder_hint), file),
            FormRow("story", tr("sandbox.story-help"), "", placeholder=tr("forms.optional")),
            FormRow("teaches", tr("sandbox.teaches-help"), "", placeholder=tr("forms.optional")),
            FormRow("offers", tr("sandbox.offers-help"), OFFER_CHOICES[0], OFFER_CHOICES, choices_only=True),
        )

    def reset_dependents(self, answers: dict[str, str], name: str) -> dict[str, str]:
        """When the title changes, derive the file name from it again."""
        return {row_name: text for row_name, text in answers.items() if name != TITLE_ROW or row_name != "file"}

    def validate(self, answers: Mapping[str, str]) -> str:
        path = Path(answers["file"])
        if not answers[TITLE_ROW].strip():
            return tr("sandbox.needs-title")
        if not self._folders and len(path.parts) > 1:
            return tr("site.no-folders", name=path.name)
        if path.suffix != LEVEL_SUFFIX:
            return tr("sandbox.suffix", suffix=LEVEL_SUFFIX)
        try:
            read_slug(path.stem)
        except BadInput:
            return tr("sandbox.bad-id", stem=path.stem, most=SLUG_MAX)
        try:
            if path_checks.exists(path) and not self._may_overwrite(path):
                return tr("sandbox.exists", path=path)
            return "" if path.absolute().parent.is_dir() else tr("sandbox.no-folder", parent=path.parent)
        except OSError as error:  # for example no permission, or a name that is too long
            return tr("sandbox.cannot-save", strerror=describe_os_error(error))

    def answer_for_click(self, answers: Mapping[str, str], target: ClickTarget) -> tuple[str, str] | None:  # noqa: ARG002 (see above)
        return None
