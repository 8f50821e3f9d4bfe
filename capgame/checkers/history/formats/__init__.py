"""The readers of history file formats.

- `jepsen_edn`, `json_lines`: Jepsen's and capgame's histories, sped up by `edn_fast_path` and `json_fast_path`.
- `jepsen_log`: operations in Jepsen's log output.
- `porcupine`, `etcd`, `etcd_folder`: histories written by Go programs, with `go_json` and `operation_codes`.
- `keyed_values`, `transactions`, `kafka`: what the values mean, in any format.
"""
