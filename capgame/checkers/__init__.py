"""Consistency checkers: find what went wrong using only the clients' history.

An offline check is a pure function of a history. An online checker makes the same decisions during a run, from one
invocation or completion at a time. Both return valid, invalid or unknown, and explain each anomaly in one sentence.
Neither knows the simulator, a clock or a node's internal state: an operation's `node` and `at` appear in messages but
never affect a verdict.

Terms used throughout:

- `called` and `returned` are *event indexes*, positions in the total order of invocations and completions.
- An `ok` operation took effect and a failed one did not. A pending or `info` operation may take effect at any time
  after its invocation, or never.
- A *negative response* (`Operation.no`, such as "sold-out") changes nothing, but asserts something about the state.
- The operation whose completion makes the history impossible is *blamed* once, and *excluded* from further checking. A
  plain write is never blamed for being written.

Start with `verdict`, `anomaly` and `online`, then read `numeric.counter`, a short checker. To add a model, declare a
`specs.model.Model` next to its check function and list it in `models`.

    history                    operations, and reading and writing them as files; it uses no checker
    verdict, anomaly, budget   what a check returns, and how much work it may do
    events, value_types        helpers for operations and their values
    online, weak_models        the online checker protocol, and a wrapper that allows stale reads
    final_state, contracts     the replicas' values at the end of a run, and the guarantees that a level can require
    split_brain                updates acknowledged by a replaced leader
    models                     the registry of all models
    source_models              the models for etcd reports and versioned registers
    final_read_models          the durability and convergence models
    specs                      how a model is declared, and which histories it accepts
    search                     the generic linearizability search
    registers, numeric, sets, reservations, objects, transactions, etcd    the checkers, by kind of object
    messages                   the wording of anomalies
    explanation                minimal witnesses, and the data for diagrams

`tests/checkers` compares the checkers with brute-force searches, and has a deliberately broken variant for each part of
their correctness arguments.
"""
