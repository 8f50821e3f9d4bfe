"""`python -m tests.mutation --since` draws from the lines that changed, and runs the tests near them."""

import subprocess
from pathlib import Path

from tests.mutation.changes import changed_lines
from tests.mutation.scopes import scope_around
from tests.support.platforms import needs_git


@needs_git
def test_only_added_and_changed_lines_of_the_source_count(tmp_path):
    source = tmp_path / "capgame" / "sim"
    source.mkdir(parents=True)
    for name in ("edited", "moved", "deleted"):
        (source / f"{name}.py").write_text("".join(f"{name}_{number} = 1\n" for number in range(1, 7)))
    for words in (["init"], ["add", "."], ["commit", "-m", "x"], ["mv", "capgame/sim/moved.py", "capgame/there.py"]):
        git = ["git", "-c", "user.name=x", "-c", "user.email=x@example.org", "-c", "commit.gpgsign=false"]
        subprocess.run([*git, *words], cwd=tmp_path, check=True, capture_output=True)
    (source / "edited.py").write_text("edited_1 = 1\nedited_2 = 2\nedited_3 = 1\nedited_5 = 1\nedited_6 = 1\na\nb\n")
    (source / "deleted.py").unlink()
    (source / "new.py").write_text("new = 1")
    (tmp_path / "script.py").write_text("outside = 1\n")
    assert changed_lines(tmp_path, "HEAD") == {"capgame/sim/edited.py": {2, 6, 7}, "capgame/sim/new.py": {1}}


def test_a_mutant_faces_its_packages_tests_and_those_that_import_its_module():
    scope = scope_around(Path(__file__).parents[2], ["capgame/records/submissions/ranking.py"])
    assert {"records", "render/report/test_ranking_page.py"} <= set(scope.tests)
    assert not [name for name in scope.tests if name.startswith(("released", "records/", "sim"))]
