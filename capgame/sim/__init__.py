"""The deterministic simulator: virtual time, machines, links, nodes and their clients.

It knows nothing about protocols, levels or scoring. Read it in this order:

- `node`, `handlers`, `call`, `alarm`, `waiting`: the API that a strategy is written against.
- `requests`: client requests and replies, and how messages are written to the trace.
- `timeline`: the event queue, and the rules that make a run reproducible. `rng` and `trace` belong to it.
- `stepped` and `live`: the two kernels that run a timeline, on plain coroutines and on trio.
- `causality`: records which client request caused each message.
- `machine`, `clock`, `disk`, `capacity`, `load`, `incarnation`: one computer and its faults.
- `network` and `stream`: unreliable links, and reliable ordered delivery on top of them.
- `geography`, `cluster`, `monitor`: where machines are, what they share, and the failure detector that watches them.
- `group`, `clients`, `workers`, `timeouts`, `auditor`: the clients that produce the history.

Three subpackages act on that world. They import the modules above, and not each other:

- `nemesis`: the faults that a level can inject.
- `moves`: the commands that the player can give.
- `workloads`: what the clients ask, and which checker judges the answers.
"""
