"""The account of a run: where each point went, and what caused it. It is plain data; `views/account` has its words.

Causes are found by experiment. Requests arrive at the same times in every run of a night, so one can play the night
again without a fault or a move, and look up what became of the same requests. Suppose that 89 sales were lost:

    the run itself                 89 lost
    without the partition           0 lost
    without `promote n2`            0 lost
    without the slow disk on n3    89 lost

The account then has one item: 89 lost seats, caused by the partition and the promotion together.

    harm      one failed request (`fail`, `info`, or `ok` after its deadline), or one charge for a wrong answer
    share     a harm's cost as a fraction of its meter's limit, which makes uptime and correctness comparable
    suspect   a fault or a move of the run
    omission  a clean-up that the player made late or never after a heal, such as a `thaw`
    rerun     the same night without some suspects, or with an omitted move
    cause     a suspect or an omission that made the difference, as *reruns* showed
    reason    how the harm came about in the protocol, as seen in *the run itself*: "the new primary lacked the write"
    finding   some harms, and what the reruns showed about them
    item      a finding as it is reported, with its totals and its reason

Callers start at `investigation.account_of`. The data is in `items`, `causes` and `reasons`, and the work has 4 stages:

1. Record. `nights` plays the night as it was, into a `recording`, from which `harms` and `suspects` are read.
2. Find causes. `attribution` decides which reruns to make, with `omissions` for clean-ups, `sufficiency` for causes
   that are each enough, and `completion` for those that are not. `budget` limits the reruns, `nights` plays them, and
   `comparison` says which harms are gone. The results are `findings`.
3. Find reasons. `failures` explains failed requests, with `obstacles`, `true_state`, `distance`, `quorums`, `detours`
   and `agreement`. `wrong_answers` explains charges, with `evidence`, `register_history` and `fallbacks`. `failovers`
   adds what the cluster did by itself, and `promotions` tries the failover that nobody made.
4. Report. `builder` makes items of the findings and their reasons, and ranks them. `theorem` says for which of them the
   CAP theorem was the obstacle.
"""
