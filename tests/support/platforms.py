"""Marks for tests that need something that some systems lack."""

import shutil
import sys

import pytest

needs_posix_shell = pytest.mark.skipif(sys.platform == "win32", reason="it runs a POSIX shell")
needs_symlinks = pytest.mark.skipif(sys.platform == "win32", reason="symbolic links need a privilege on Windows")
needs_git = pytest.mark.skipif(shutil.which("git") is None, reason="git is not installed")
needs_posix = pytest.mark.skipif(sys.platform == "win32", reason="it needs POSIX signals, /dev/fd or fork")
