"""Decodes submissions and class lists, which Excel and Windows still save in a code page instead of Unicode."""

from __future__ import annotations

from dataclasses import dataclass, field

from capgame.errors import BadInput, Problem
from capgame.i18n import tr
from capgame.runtime.named_files import ZIP_MAGIC, decode_named_file
from capgame.runtime.text_encoding import decode_text, encoding_of

# A guess chooses between the code pages of the game's two languages. A few names are too little text to tell more of
# them apart.
TEXT_ENCODINGS = ("cp1252", "gb18030")
ZIP_NAME_ENCODINGS = ("cp850", "gb18030")


@dataclass(frozen=True, slots=True)
class Decoder:
    """Uses `encoding` for whatever is not Unicode. Without one it guesses, and lists each guess by file."""

    encoding: str = ""
    errors: str = "strict"  # replacing invalid bytes can make two people's names equal
    guesses: dict[str, str] = field(default_factory=dict)

    def decode(self, data: bytes, name: str, argument: str) -> str:
        """Raises BadInput, naming `argument`, if the data is not text."""
        if not has_code_page(data):
            return decode_named_file(data, name, argument)
        encoding = encoding_of(data, self.choose_encoding(data, name, TEXT_ENCODINGS))
        try:
            return decode_text(data, encoding, self.errors)
        except UnicodeDecodeError as error:
            self.guesses.pop(name, None)
            advice = tr("records.bad-code-page", start=error.start)
            raise BadInput(Problem(argument, name, tr("formats.text-in", encoding=encoding), advice)) from None

    def choose_encoding(self, data: bytes, name: str, candidates: tuple[str, ...]) -> str:
        """Return the encoding of the file or mail `name`. It is guessed once, from the first data that needs it."""
        if self.encoding:
            return self.encoding
        if name not in self.guesses:
            import chardet  # slow to import, and not part of the static site

            guess = chardet.detect(
                data, include_encodings=candidates, no_match_encoding=candidates[0], compat_names=False
            )
            self.guesses[name] = guess["encoding"] or candidates[0]
        return self.guesses[name]


# For where names don't matter; share codes are ASCII in any encoding.
LENIENT_DECODER = Decoder("cp1252", errors="replace")


def has_code_page(data: bytes) -> bool:
    """Return whether the data is text, but not Unicode."""
    try:
        decode_text(data)
    except UnicodeDecodeError:
        return b"\0" not in data and not data.startswith(ZIP_MAGIC)
    return False


def check_encoding(encoding: str, argument: str) -> str:
    """Return the name of an encoding that extends ASCII, or raise BadInput. UTF-16 is known by its first bytes."""
    try:
        is_usable = b"cap1:\xff".decode(encoding, "replace").startswith("cap1:")
    except LookupError, ValueError:
        is_usable = False
    if not is_usable:
        raise BadInput(Problem(argument, encoding, tr("records.an-encoding"), tr("records.encoding-advice")))
    return encoding
