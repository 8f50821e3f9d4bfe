"""Reads a class list: one name per line, or a table with whole or split names and optional addresses and IDs."""

from __future__ import annotations

import re
from collections.abc import Sequence
from enum import Enum, auto
from typing import NamedTuple

from capgame.errors import BadInput, Problem
from capgame.i18n import tr
from capgame.records.submissions.path_owners import tokenize
from capgame.records.submissions.roster import ClassList, Student, find_heading
from capgame.records.submissions.senders import split_address
from capgame.records.submissions.tables import TITLE_ROWS_MAX, Row, read_rows, without_number_format
from capgame.values.seed import normalize_name


class _Column(Enum):
    WHOLE = auto()
    GIVEN = auto()
    FAMILY = auto()


# Without case, spaces and punctuation. If a table has several headings of one kind, the earliest here counts.
_HEADINGS = {
    _Column.WHOLE: "fullname studentname name names displayname sortablename student students participant "
    "participants learner pupil player who 姓名 学生姓名 學生姓名 全名 学生 氏名 vollständigername nomcomplet "
    "nombrecompleto nom",
    _Column.GIVEN: "firstname firstnames givenname givennames forename first given studentfirstname 名 名字 vorname "
    "prénom nombre",
    _Column.FAMILY: "lastname surname familyname last family studentlastname 姓 姓氏 nachname familienname "
    "nomdefamille apellido apellidos",
}
_ID_HEADING = re.compile(
    r"\b(?:(?:user|student|net|org ?defined|login|u|s)?id(?:entifier|number)?|user ?name|login|matri[ck]\w*|"
    r"(?:student|candidate|roll) ?(?:number|no)|benutzername|identifiant|usuario)\b|^user$|学号|學號|用户名|账号"
)
_NOT_A_STUDENT = {"section", "group", "team", "course", "class", "assignment", "row", "tutor", "last"}
_CANVAS_SUBHEADING = "Points Possible"
_REMARK = re.compile(
    r"#(?!\d)|```|sep="
)  # a comment (unlike `#12`), a chat's fence, or Excel's line that names the separator
_LIST_MARK = re.compile(r"\A(?:\d+[.)]\s|\d+、|[-*•]\s)\s*")


class _Layout(NamedTuple):
    headings: tuple[str, ...]
    names: dict[_Column, int]
    ids: tuple[int, ...] = ()
    chosen: int | None = None  # the column that the user named

    @classmethod
    def of(cls, header: Row | None, student_column: str) -> _Layout:
        if header is None:
            return cls((), {})
        names, chosen = _find_columns(header), find_heading(header.cells, student_column)
        ids = (index for index, cell in enumerate(header.cells) if _is_id_heading(cell))
        return cls(header.cells, names, tuple(index for index in ids if index not in names.values()), chosen)


def parse_roster(text: str, name: str, student_column: str = "") -> ClassList:
    """Return the students in the file's order. Raises BadInput.

    Rows with the same name are different people, unless they also have the same address.
    """
    if "\0" in text:
        raise BadInput(Problem("--roster", name, tr("errors.utf-8"), tr("roster.advice")))
    rows = read_rows(text.rstrip("\x1a"))
    with_column = (row for row in rows[:TITLE_ROWS_MAX] if find_heading(row.cells, student_column) is not None)
    header = next(with_column, None) or _find_header(rows)
    layout = _Layout.of(header, student_column)
    students: dict[object, Student] = {}
    notices = [tr("records.stray-quote", where=f"{name}:{row.line}") for row in rows if row.is_malformed]
    for row in rows:
        is_heading = header and (row.line <= header.line or row.cells == header.cells)
        if is_heading or _REMARK.match(row.cells[0]) or row.cells[0] == _CANVAS_SUBHEADING:
            continue
        if student := _read_student(row, layout, f"{name}:{row.line}"):
            students.setdefault((student.name_parts, student.addresses) if student.addresses else row.line, student)
        else:
            notices.append(tr("roster.no-student", where=f"{name}:{row.line}"))
    if not students:
        raise BadInput(Problem("--roster", name, tr("roster.a-list"), tr("roster.advice")))
    id_headings = tuple(layout.headings[index] for index in layout.ids)
    return ClassList(tuple(students.values()), layout.headings, id_headings, tuple(notices))


def _is_id_heading(cell: str) -> bool:
    words = tokenize(cell)
    return bool(_ID_HEADING.search(" ".join(words))) and _NOT_A_STUDENT.isdisjoint(words)


def _find_columns(row: Row) -> dict[_Column, int]:
    cells = [re.sub(r"\(.*\)|[\W_]", "", normalize_name(cell)) for cell in row.cells]
    columns: dict[_Column, int] = {}
    for column, headings in _HEADINGS.items():
        for heading in headings.split():
            if heading in cells:
                columns.setdefault(column, cells.index(heading))
    return columns


def _find_header(rows: Sequence[Row]) -> Row | None:
    """Return the row that has the column headings, or None."""
    top = rows[:TITLE_ROWS_MAX]
    for index, row in enumerate(top):
        if not _may_be_header(row, is_first=index == 0):
            continue
        later = [other for other in top[index + 1 :] if other.cells != row.cells and _find_columns(other)]
        if _is_title(row, later):
            continue
        columns = _find_columns(row)
        if any(_find_columns(other) == columns for other in later):
            return None  # a word that recurs in its column is data, such as the role `Student`
        return row
    return None


def _may_be_header(row: Row, *, is_first: bool) -> bool:
    """Return whether the row has enough headings for a student's name, and no address."""
    if any("@" in cell for cell in row.cells):
        return False
    columns = _find_columns(row)
    if _Column.WHOLE in columns or len(columns) > 1:
        return True
    # A single heading such as `Last` may be a surname, unless it stands alone in the first row.
    return bool(columns) and is_first and _count_filled(row) == 1


def _is_title(row: Row, later: Sequence[Row]) -> bool:
    """Return whether the row is a title such as `Students`, given the `later` rows that also contain a heading."""
    width = _count_filled(row)
    if width == 1:
        return bool(later)
    has_unnamed_index = not row.cells[0] and all(other.cells[0].isdigit() for other in later)
    if has_unnamed_index:
        width += 1
    return any(_count_filled(other) > width for other in later)


def _count_filled(row: Row) -> int:
    return sum(map(bool, row.cells))


def _read_student(row: Row, layout: _Layout, where: str) -> Student | None:
    """Return the row's student, or None for a row with no name, ID or address. Raises BadInput."""
    width = len(layout.headings)
    padded = tuple(map(without_number_format, row.cells)) + ("",) * (width - len(row.cells))
    cells, addresses = _split_off_addresses(padded)
    ids = tuple(padded[index] for index in layout.ids)
    is_table = sum(map(bool, layout.headings)) > 1
    if not is_table:
        parts = _name_without_columns(cells)
    elif any(row.cells[width:]):
        parts = []  # the row is wider than the header, and is rejected below
    else:
        parts = _name_in_table(cells, layout) or _name_from_ids(ids)
        if not (parts or addresses):
            return None
    parts = [part for part in parts if normalize_name(part)]
    has_line_break = any("\n" in part or "\r" in part for part in parts)
    if has_line_break or not 1 <= len(parts) <= 2:
        raise BadInput(Problem("--roster", ", ".join(row.cells), tr("roster.a-student"), tr("roster.advice"), where))
    return Student(tuple(" ".join(part.split()) for part in parts), addresses, ids)


def _split_off_addresses(cells: Sequence[str]) -> tuple[list[str], tuple[str, ...]]:
    """Return the cells without their mail addresses, and the distinct addresses."""
    texts = []
    addresses = []
    for cell in cells:
        text, address = split_address(cell) if "@" in cell else (cell, "")
        texts.append(text)
        if address:
            addresses.append(address)
    return texts, tuple(dict.fromkeys(addresses))


def _name_from_ids(ids: Sequence[str]) -> list[str]:
    """Return the first ID as the name of a student who has none, or [] if there is no ID."""
    usable = [text for text in ids if text and ":" not in text]  # not `Total: 30`
    return usable[:1]


def _name_in_table(cells: Sequence[str], layout: _Layout) -> list[str]:
    """Return the parts of the name in a table's row.

    The chosen column gives the name, unless it has only an ID or an address, or is one of the usual ones.
    """
    usual = [*filter(None, _name_by_columns(cells, layout.names))]
    chosen = "" if layout.chosen is None or layout.chosen in layout.names.values() else cells[layout.chosen]
    is_id = layout.chosen in layout.ids and " " not in chosen
    return [chosen] if chosen and not (usual and is_id) else usual


def _name_by_columns(cells: Sequence[str], columns: dict[_Column, int]) -> list[str]:
    values = {column: cells[index] for column, index in columns.items() if index < len(cells)}
    whole, given, family = (values.get(column, "") for column in _Column)
    if whole and not (given and family):
        if any(
            part and not _is_part_of(part, whole) for part in (given, family)
        ):  # as under `Name, Surname` or `Name, Vorname`
            return [given or whole, family or whole]
        return [whole]
    return [given, family]


def _is_part_of(part: str, whole: str) -> bool:
    """Return whether a given or family name occurs in a whole name.

    `Li` is no part of `Liam`, but 王 is one of 王芳: a script without case has no spaces between names either.
    """
    boundary = r"\b" if part.lower() != part.upper() else ""
    return bool(re.search(boundary + re.escape(part.rstrip(".")) + boundary, whole))


def _name_without_columns(cells: Sequence[str]) -> list[str]:
    """Return the parts of the name in a row of a plain list.

    Leave out student numbers. Two cells are `Wang, Anna` or `Anna, Wang`, so they stay as they were written.
    """
    parts = [_LIST_MARK.sub("", cell) for cell in cells if cell]
    parts = [part for part in parts if not any(map(str.isdigit, part))] or parts
    return [", ".join(parts)] if len(parts) == 2 else parts
