"""$EDITOR may be missing, broken or a Windows path."""

import sys
from contextlib import contextmanager

import pytest

from capgame.tui.editor.external_editor import open_external_editor, split_command
from tests.support.quotes import QuotableText, quote


class SuspendingApp:
    """Like Textual's, it does not resume after an exception."""

    suspended = False

    @contextmanager
    def suspend(self):
        self.suspended = True
        yield
        self.suspended = False


@pytest.mark.parametrize(
    ("editor", "message"),
    [
        ("not-installed --wait", "terminal.editor-missing"),
        ("'unclosed", "editor.editor-failed"),
        ("{broken}", "editor.editor-failed"),
        ('"{python}" -c "raise SystemExit(3)"', "editor.editor-ended"),
    ],
)
def test_failed_editor_resumes_the_app_and_reports_why(tmp_path, editor, message):
    broken = tmp_path / "no program.exe"
    broken.write_bytes(b"\0")
    broken.chmod(0o755)
    app = SuspendingApp()
    environment = {"EDITOR": editor.format(broken=broken, python=sys.executable)}
    assert quote(message) in QuotableText(open_external_editor(app, tmp_path / "my.yaml", environment))
    assert not app.suspended


@pytest.mark.parametrize(
    ("command", "windows", "words"),
    [
        (r"C:\Tools\vim.exe -n", True, [r"C:\Tools\vim.exe", "-n"]),
        (r'"C:\Program Files\Code\code.cmd" --wait', True, [r"C:\Program Files\Code\code.cmd", "--wait"]),
        (r"\\server\c#\edit.exe", True, [r"\\server\c#\edit.exe"]),
        (r"bin/my\ editor -w", False, ["bin/my editor", "-w"]),
    ],
)
def test_backslashes_are_escapes_only_outside_windows(command, windows, words):
    assert split_command(command, windows=windows) == words
