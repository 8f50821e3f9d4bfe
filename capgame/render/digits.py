"""Large digits."""

from __future__ import annotations

# Five rows of three pixels for each digit, the top row in the highest bits.
_BITMAPS = (0o75557, 0o26227, 0o71747, 0o71717, 0o55711, 0o74717, 0o74757, 0o71111, 0o75757, 0o75717)
DIGIT_ROWS = 5
HALF_HEIGHT_ROWS = 3


def large_digits(digits: str, width: int, height: int = DIGIT_ROWS) -> list[str]:
    """Return the rows of the largest form that fits, or none. The smallest uses half blocks."""
    pixel_width = min(2, width // (4 * len(digits) - 1))
    if not digits.isdigit() or pixel_width < 1 or height < HALF_HEIGHT_ROWS:
        return []
    rows = [
        "0".join(f"{_BITMAPS[int(digit)] >> 3 * shift & 7:03b}" for digit in digits)
        for shift in reversed(range(DIGIT_ROWS))
    ]
    if height >= DIGIT_ROWS:
        return [row.replace("0", " " * pixel_width).replace("1", "█" * pixel_width) for row in rows]
    pairs = zip(rows[::2], [*rows[1::2], "0" * len(rows[0])], strict=True)
    return ["".join(" ▄▀█"[int(upper + lower, 2)] for upper, lower in zip(*pair, strict=True)) for pair in pairs]
