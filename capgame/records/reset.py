"""Starting over: empties the save, after copying it to a backup that `capgame save import` accepts."""

from __future__ import annotations

from collections.abc import Collection
from pathlib import Path

from capgame.errors import CapgameError, Undecided, describe_os_error
from capgame.i18n import tr
from capgame.records.save_entries import PLAYER_KEY, table_at
from capgame.records.save_file import SAVE_FILE_NAME, format_save, is_from_newer_version, parse_save, read_save_bytes
from capgame.runtime.files import locked, unused_path, write_atomically

BACKUP_FILE_NAME = f"{SAVE_FILE_NAME}.before-reset"


def reset_progress(folder: Path, kept_keys: Collection[str]) -> Path:
    """Remove everything from an existing save but the player's `kept_keys`, and return the backup's path.

    Raises CapgameError, with the save unchanged, if the backup cannot be written or a newer capgame wrote the save.
    """
    path = folder / SAVE_FILE_NAME
    try:
        with locked(path) as write:
            data = read_save_bytes(path)
            document = parse_save(data) or {}
            if is_from_newer_version(document):
                raise Undecided(tr("records.saved-by-newer"), of=str(path))
            backup = unused_path(folder / BACKUP_FILE_NAME)
            write_atomically(backup, data)
            kept = {key: value for key, value in table_at(document, PLAYER_KEY).items() if key in kept_keys}
            write(format_save({PLAYER_KEY: kept}))
    except OSError as error:
        raise CapgameError(tr("saves.not-reset", why=describe_os_error(error)), of=str(path)) from None
    return backup
