"""Keeps released import paths working after their code has moved or been renamed.

- `table.py` says where each old name is now. capgame's own code never uses an old name.
- `hooks.py` resolves the old names when they are imported.
- `renamed.py` says what each old member and keyword is called now, and `members.py` forwards them.
- `lazy.py` exports a package's names on first use.

docs/compatibility.md says what is promised, and tests/released/test_python_names.py checks it.
"""
