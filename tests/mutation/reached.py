"""One flag for each mutant, which its probe sets. The flags are in a file, so that a test's child processes count too.

This module is copied to the top of a checkout, beside that file.
"""

import mmap
from pathlib import Path

with Path(__file__).with_suffix(".flags").open("r+b") as file:
    FLAGS = mmap.mmap(file.fileno(), 0)
