"""Level files: parsing, validation, lookup and editing.

Start with `level.py`: a `Level` is frozen data in integers, and `catalogue.find_level` returns one for an id or a path.
Whatever its bytes, loading a file returns a `Level` or raises one `BadInput` that lists the problems with their file,
line and column.

- `yaml/` reads YAML into a tree with positions, and writes the subset that levels use.
- `spellings` rewrites equivalent spellings in that tree to one.
- `schema/` has the machinery for declaring keys, and `sections/` has the declarations.
- `validation/` validates a tree and checks keys against each other. `parser` runs the steps; `hashing` names the
  result.
- `discovery`, `loader`, `disk_cache` and `catalogue` find and load files. `editions` lists the earlier versions of
  shipped levels.
- `packs` reads the manifests that make folders campaigns, and `index` lists packs and files without loading them.
- `nights` applies a seed to a level, and `paging` works out when the pager rings.
- `expectations` is the language of claims (`stars is 3`); `playtest` loads plays from a separate file.
- `campaign`, `features` and `reference_plays` answer the menus' questions about a level.
- `editing/` and `template` support level authors.

To add a key, see `schema/keys.py`. The shipped levels are in `levels/` at the top of the repository.
"""
