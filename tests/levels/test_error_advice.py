"""Following an error's advice fixes that error. The advice is parsed from the message and applied mechanically."""

import json
import re
from pathlib import Path

import pytest

from capgame.errors import BadInput
from capgame.i18n import catalogue, tr
from capgame.levels.loader import load_text
from capgame.levels.yaml.reader import read_yaml
from capgame.levels.yaml.tree import YamlMapping, YamlSequence
from capgame.levels.yaml.writer import format_block

HARBOUR = (Path(__file__).parent / "harbour.yaml").read_text(encoding="utf-8")
LEVEL = """\
capgame: 1
id: night-watch
title: Night Watch
story: One hall.
cluster:
  regions:
    us: {nodes: n1 n2, clients: 4/s}
    eu: {nodes: n3}
strategies:
  raft: {pre-vote: on}
workload: {kind: register, keys: 8, reads: 60%}
duration: 20s
faults:
  - at: 2s
    for: 6s
    cut: n3 | n1 n2
    say: Europe calls.
  - {at: 9s, crash: n1, page: 3s}
moves: {allow: [route]}
score: {uptime: 79%, model: linearizable}
plays:
  - {name: idle, expect: [outcome is lost]}
lesson: {without: [route]}
"""


def problems_of(text):
    try:
        load_text(text, "x")
    except BadInput as error:
        return error.problems
    return ()


def parameters(advice, message_id):
    """Return the parameters with which the message gives this advice, or None."""
    parts = re.split(r"\{(\w+)\}", catalogue(message_id.partition(".")[0])[message_id][0])
    pattern = "".join(f"(?P<{part}>.+?)" if index % 2 else re.escape(part) for index, part in enumerate(parts))
    match = re.fullmatch(pattern, str(advice))
    return match.groupdict() if match else None


def first_of(names):
    return (parameters(names, "words.or") or {"others": names})["others"]


def follow(problem, text, mistake=""):
    """Return the text with the problem's advice applied, or None if the advice names no exact edit."""
    line, column = map(int, problem.where.split(":")[1:])
    offset = sum(map(len, text.splitlines(keepends=True)[: line - 1])) + column - 1
    before, after = text[:offset], text[offset:]
    wrong = problem.value or problem.thing.rpartition(".")[2]

    if found := parameters(problem.advice, "loader.quote-this"):
        return text.replace(mistake, found["text"])
    pairs = re.findall(r"`([\w~-]+: [^`]+)`", problem.advice)
    if parameters(problem.advice, "loader.add-keys"):
        if after.startswith("{"):
            return f"{before}{{{', '.join(pairs)}, {after[1:]}"
        return before + "".join(f"{pair}\n{' ' * (column - 1)}" for pair in pairs) + after
    if pairs and parameters(problem.advice, "loader.write"):
        for pair in pairs:
            after = re.sub(rf"{pair.partition(':')[0]}: \d+%", pair, after, count=1)
        return before + after
    if found := parameters(problem.advice, "loader.rename-key"):
        return re.sub(r"\w+: $", f"{found['key']}: ", before) + after
    for message_id, name in (
        ("errors.did-you-mean", "names"),
        ("spelling.either", "first"),
        ("spelling.anchor-holder", "key"),
        ("moves.write-usage", "usage"),
        ("loader.write", "example"),
        ("loader.example", "example"),
    ):
        if (found := parameters(re.sub(r"\? .*", "?", problem.advice), message_id)) and after.startswith(wrong):
            return before + first_of(found[name]) + after.removeprefix(wrong)
    return move_or_remove(problem, text, line, column)


def move_or_remove(problem, text, line, column):
    tree = read_yaml(text.encode(), "x")
    owners = [(mapping, key) for mapping, key, mark in keys_in(tree) if (mark.line, mark.column) == (line, column)]
    moved = parameters(problem.advice, "spelling.belongs-under") or parameters(problem.advice, "spelling.top")
    removed = parameters(problem.advice, "spelling.remove-or") or parameters(problem.advice, "spelling.same-key")
    removed = removed or problem.advice == tr("spelling.reads-and-write")
    if not owners or not (moved or removed):
        return None
    value = owners[0][0].pop(owners[0][1])
    if moved:
        home = tree
        for step in filter(None, moved.get("parent", "").split(".")):
            home = next(iter(home.values())) if step == "*" else home.setdefault(step, {})
        home[moved["key"]] = value
    return "\n".join(format_block(json.loads(json.dumps(tree)))) + "\n"


def keys_in(node):
    if isinstance(node, YamlMapping):
        for key, value in node.items():
            yield node, key, node.key_marks[key]
            yield from keys_in(value)
    elif isinstance(node, YamlSequence):
        for item in node:
            yield from keys_in(item)


def repair(text, mistake=""):
    """Follow advice until the level loads, and return its text. A misspelled key goes before the missing one."""
    for _ in range(4):
        problems = problems_of(text)
        if not problems:
            return text
        problem = min(problems, key=lambda problem: parameters(problem.advice, "loader.add") is not None)
        fixed = follow(problem, text, mistake)
        assert fixed is not None, f"no exact advice: {problem}"
        assert problem not in problems_of(fixed), f"the advice did not help: {problem}"
        text = fixed
    raise AssertionError(f"still invalid: {problems_of(text)}")


@pytest.mark.sampled
@pytest.mark.parametrize(
    ("right", "mistake"),
    [
        ("title:", "name:"),
        ("story:", "description:"),
        ("id:", "name:"),
        ("capgame:", "version:"),
        ("duration:", "Duration:"),
        ("strategies:", "strategy:"),
        ("faults:", "nemesis:"),
        ("nodes: n1", "servers: n1"),
        ("clients:", "qps:"),
        ("model:", "consistency:"),
        ("linearizable", "strong"),
        ("linearizable", "CP"),
        ("raft:", "cp:"),
        ("raft:", "Raft:"),
        ("raft:", "paxos:"),
        ("pre-vote", "pre_vote"),
        ("pre-vote: on", "pre-vote: yes"),
        ("kind:", "type:"),
        ("register", "kv"),
        ("for:", "duration:"),
        ("say:", "message:"),
        ("at: 2s", "start: 2s"),
        ("crash:", "kill:"),
        ("cut:", "partiton:"),
        ("uptime:", "availabilty:"),
        ("allow: [route]", "allow: route"),
        ("without: [route]", "without: route"),
        ("[outcome is lost]", "outcome is lost"),
        ("keys: 8", "keys: [8]"),
        ("cut: n3 | n1 n2", "cut: [n3, n1, n2]"),
        ("cut: n3 | n1 n2", "cut: [n3] | [n1, n2]"),
        ("for: 6s", "for: 6"),
        ("{nodes: n3}", "n3"),
    ],
)
def test_following_error_advice_restores_the_intended_level(right, mistake):
    text = LEVEL.replace(right, mistake, 1)
    assert problems_of(text)
    meant, repaired = load_text(LEVEL), load_text(repair(text, mistake))
    assert (repaired.title, repaired.story) == (meant.title, meant.story)
    assert repaired.hash == meant.hash or "] | [" in mistake  # the brackets remain, and targets are hashed as text


@pytest.mark.sampled
@pytest.mark.parametrize(
    ("right", "mistake"),
    [
        ("duration: 20s", "consistency: strong"),
        ("duration: 20s", "latency: {us~eu: 5ms}"),
        ("duration: 20s", "author: me"),
        ("duration: 20s", "name: Another"),
        ("duration: 20s", "defaults: &d {for: 2s}"),
        ("duration: 20s", "duration: 1:30"),
        ("duration: 20s", "deadline: &long 20s\nduration: *lng"),
        ("keys: 8", "keys: 8, colour: red"),
        ("uptime: 79%", "uptime: 79%, availability: 80%"),
        ("uptime: 79%", "uptime: 79%, deadline: 1s"),
        ("uptime: 79%", "uptime: 0.79"),
        ("page: 3s", "page: false"),
        ("page: 3s", "colour: red"),
        ("cut: n3 | n1 n2", "cut: n3 | n1\n    partition: n3 | n2"),
        ("cut: n3 | n1 n2", "cut: [n1 n2]"),
        ("cut: n3 | n1 n2", "cut: [n1]"),
        ("cut: n3 | n1 n2", "cut: * -/> n1"),
        ("cut: n3 | n1 n2", "partition: *|n1"),
        ("cut: n3 | n1 n2", "link: [n1, n3]\n    loss: 5%"),
        ("say: Europe calls.", "say: Europe: down"),
        ("say: Europe calls.", "say: *urgent*"),
        ("{uptime: 79%, model: linearizable}", "79%"),
        ("{name: idle, expect: [outcome is lost]}", "idle"),
        ("cluster:", "cluster:\n  rtt: 80ms"),
        ("cluster:", "cluster:\n  lag: 1s"),
    ],
)
def test_following_error_advice_gives_a_valid_level(right, mistake):
    text = LEVEL.replace(right, mistake, 1)
    assert problems_of(text)
    repair(text, mistake)


@pytest.mark.parametrize(
    ("right", "mistake"),
    [
        ("nodes: n1 n2", "nodes: n1, n2"),
        ("crash: n1", "crash: n1, n2"),
        ("{allow: [route]}", "[route]"),
        ("{without: [route]}", "[route]"),
    ],
)
def test_error_advice_shows_how_to_write_a_list_of_names(right, mistake):
    text = LEVEL.replace(right, mistake, 1)
    example = parameters(problems_of(text)[0].advice, "loader.write")["example"]
    assert problems_of(LEVEL.replace(right, example, 1)) == ()


def test_prose_split_by_a_comma_gets_advice_about_the_comma():
    (problem,) = problems_of(LEVEL.replace("page: 3s", "say: Down, again"))
    assert problem.advice == tr("loader.comma-advice")


def test_node_count_in_place_of_names_gets_a_warning():
    (warning,) = load_text(LEVEL.replace("    eu:", "    ap: {nodes: 3}\n    eu:")).warnings
    assert warning.expected == tr("unused.node-count", name="3")


@pytest.mark.slow
def test_the_advice_restores_any_misspelled_key():
    lines = HARBOUR.splitlines(keepends=True)
    names = ("plain", "inside", "us~eu")  # chosen by the author, or checked as a table
    keys = [(key, mark) for _, key, mark in keys_in(read_yaml(HARBOUR.encode(), "x")) if len(key) > 3]
    assert len(keys) > 40
    for key, mark in (pair for pair in keys if pair[0] not in names):
        typo = key[:-2] + key[-1] + key[-2] if key[-1] != key[-2] else key[:-1]
        line = lines[mark.line - 1]
        misspelled = line[: mark.column - 1] + typo + line[mark.column - 1 + len(key) :]
        text = "".join([*lines[: mark.line - 1], misspelled, *lines[mark.line :]])
        (problem,) = (
            problem
            for problem in problems_of(text)
            if problem.where == f"x:{mark.line}:{mark.column}"
            and typo in (problem.value, problem.thing.rpartition(".")[2])
        )
        assert follow(problem, text) == HARBOUR, problem


@pytest.mark.slow
def test_the_advice_fills_in_an_almost_empty_file():
    text = "id: bare\n"
    for problem in problems_of(text):
        text += parameters(problem.advice, "loader.add")["example"] + "\n"
    assert problems_of(text) == ()


WORKLOAD = "{kind: register, keys: 8, reads: 60%}"


@pytest.mark.sampled
@pytest.mark.parametrize(
    ("right", "mistake", "result"),
    [
        (WORKLOAD, "{kind: tickets, seats: 20}", "reserve: 50%, cancel: 10%, list: 40%"),
        (WORKLOAD, "\n  kind: bank\n  accounts: 2", "\n  withdraw: 10%\n"),
        (WORKLOAD, "{kind: counter}", "add: 60%"),
        (WORKLOAD, "{kind: cart, carts: 2}", "view: 40%"),
        (WORKLOAD, "{kind: feed, users: 2}", "post: 50%"),
        (WORKLOAD, "{kind: tickets, seats: 20, reserve: 70%}", "list: 30%"),
        (WORKLOAD, "{kind: tickets, seats: 20, list: 12.5%}", "reserve: 87.5%"),
        (WORKLOAD, "{kind: tickets, rooms: 20, reserve: 100%}", "seats: 20"),
        (WORKLOAD, "{kind: tickets, seats: 20, book: 70%, list: 30%}", "reserve: 70%"),
        (WORKLOAD, "{kind: bank, accounts: 2, spend: 70%, balance: 30%}", "withdraw: 70%"),
        (WORKLOAD, "{kind: tickets, seats: 20, reserve: 70%, reads: 30%}", "list: 30%"),
        (WORKLOAD, "{kind: bank, accounts: 2, balance: 300, withdraw: 100%}", "opening: 300"),
        (WORKLOAD, "{kind: bank, accounts: 2, balance: 30, withdraw: 70%}", "balance: 30%"),
        (WORKLOAD, "{seats: 20, reserve: 100%}", "kind: tickets"),
        ("duration: 20s", "duration: 20s\nusers: 7/s", "clients: 7/s"),
        ("duration: 20s", "duration: 20s\ndebrief: {nouns: {people: a guard}}", "write: a guard"),
        ("lesson: {without: [route]}", "lesson: Route around it.", "teaches: Route around it."),
        ("model: linearizable", "contracts: [no-lost-adds]", "[no-lost-writes]"),
        ("reads: 60%", "read: 90%, write: 30%", "read: 75%, write: 25%"),
        ("reads: 60%", "read: 0%, write: 0%", "read: 100%"),
        ("reads: 60%", "reads: 60%, writes: 40%", "reads: 60%"),
        ("reads: 60%", "rate: 7/s", "clients: 7/s"),
        ("keys: 8", "keys: [ann, bo, cy]", "keys: 3"),
        ("model: linearizable", "consistency: 95%", "correctness: 95%"),
        ("model: linearizable", "model: causal, consistency: 95%", "correctness: 95%"),
        ("model: linearizable", "model: 95%", "correctness: 95%"),
        ("model: linearizable", "correctness: causal", "model: causal"),
        ("model: linearizable", "latency: 300ms", "deadline: 300ms"),
        ("duration: 20s", "consistency: 95%", "correctness: 95%"),
        ("strategies:", "protocols:", "strategies:"),
        ("\n  raft: {pre-vote: on}", " raft, crdt", "[raft, crdt]"),
        ("raft: {pre-vote: on}", "safe: raft", "safe: {is: raft}"),
        ("eu: {nodes: n3}", "asia: {nodes: n3}\n  rtt: 90ms", "us~asia: 90ms"),
        ("eu: {nodes: n3}", "eu: {nodes: n3}\n    ap: 2", "ap1 ap2"),
        ("cut: n3 | n1 n2", "slow: n3", "factor: 4"),
        ("cut: n3 | n1 n2", "clock: n3", "jump: 200ms"),
        ("cut: n3 | n1 n2", "link: n1 <-> n3", "loss: 10%"),
        ("[outcome is lost]", "lost", "[outcome is lost]"),
    ],
)
def test_one_mistake_gets_one_error_whose_advice_mends_it_at_once(right, mistake, result):
    text = LEVEL.replace(right, mistake, 1)
    (problem,) = problems_of(text)
    mended = follow(problem, text)
    assert problems_of(mended) == ()
    assert result in mended


@pytest.mark.parametrize(
    ("workload", "shares"),
    [
        ("{kind: counter, reads: 70%}", {"read": 700_000, "add": 300_000}),
        ("{kind: bank, accounts: 2, balance: 300, spend: 80%, reads: 20%}", {"withdraw": 800_000, "balance": 200_000}),
    ],
)
def test_a_workload_with_several_mistakes_is_mended_in_one_round(workload, shares):
    text = LEVEL.replace(WORKLOAD, workload)
    for problem in reversed(problems_of(text)):  # an edit moves only the text after it
        text = follow(problem, text)
    assert {name: ppm for name, ppm in load_text(text).workload.shares if ppm} == shares


@pytest.mark.parametrize(
    "workload",
    [
        "{kind: tickets, seats: 5, book: 60%, refund: 10%, list: 30%}",
        "{kind: tickets, seats: 5, reserve: 100%, skew: 20%}",
        "{kind: bank, accounts: 2, balance: 300.50}",
    ],
)
def test_the_total_is_not_judged_while_it_depends_on_a_guess(workload):
    problems = problems_of(LEVEL.replace(WORKLOAD, workload))
    assert problems
    assert not any("%" in problem.advice for problem in problems)


def test_a_rate_without_its_unit_is_not_taken_for_a_number_of_keys():
    (problem,) = problems_of(LEVEL.replace("keys: 8", "rate: 20"))
    assert "`clients`" in problem.advice


def test_no_share_above_the_whole_is_advised():
    (problem,) = problems_of(LEVEL.replace("reads: 60%", "reads: 300"))
    assert "300%" not in problem.advice


def test_a_harm_that_no_contract_covers_gets_a_price_that_the_level_accepts():
    bank = LEVEL.replace(WORKLOAD, "{kind: bank, accounts: 2, withdraw: 100%}")
    (problem,) = problems_of(bank.replace("model: linearizable", "contracts: [no-overdrafts]"))
    level = load_text(bank.replace("model: linearizable", re.search("`(prices: .*?)`", problem.advice)[1]))
    assert [kind for kind, _ in level.score.prices] == ["overdraft"]
    assert not level.warnings


@pytest.mark.parametrize(
    ("key", "mistake", "result"),
    [
        *(("workload", kind, kind) for kind in ("register", "counter", "cart", "feed", "bank", "tickets")),
        ("regions", "[east, west]", "west: {nodes: n2"),
        ("strategies", "[]", "raft"),
        ("fault", "cut", "bo | *"),
        ("cut", "west", "west | *"),
        ("cut", "east-west", "east | west"),
        ("cut", "ann, bo", "ann | bo"),
    ],
)
def test_an_example_fits_the_authors_own_names(key, mistake, result):
    template = (
        "capgame: 1\nid: x\nscore: {{uptime: 9%}}\ncluster:\n  regions: {regions}\n"
        "strategies: {strategies}\nworkload: {workload}\nfaults:\n- {fault}\n- at: 1s\n  cut: {cut}\n"
    )
    values = {
        "regions": "{east: {nodes: ann, clients: 2/s}, west: {nodes: bo}}",
        "strategies": "raft",
        "workload": WORKLOAD,
        "fault": "{at: 3s, crash: leader}",
        "cut": "east | west",
    }
    advice = problems_of(template.format_map({**values, key: mistake}))[0].advice
    example = (parameters(advice, "loader.write") or parameters(advice, "loader.example"))["example"]
    assert result in example
    assert problems_of(template.format_map({**values, key: example})) == ()


def test_the_advice_leads_from_a_blank_file_to_a_valid_level_in_two_steps():
    text = ""
    for _ in range(2):
        text += "".join(problem.advice.split("`")[1] + "\n" for problem in problems_of(text))
    assert problems_of(text) == ()


@pytest.mark.parametrize(
    ("old", "new", "advice"),
    [
        ("faults:", "partitions:", "did you mean faults?"),
        ("score:", "goal:", "did you mean score?"),
        ("story:", "goal:", "did you mean teaches?"),
        ("reads: 60%", "read: 60%, writes: 40%", "did you mean write?"),
        ("reads: 60%", "reads: 60%, writes: 40%", "leaves the rest to `write`"),
        ("cut: n3 | n1 n2", "between: [us, eu]", "did you mean cut?"),
    ],
)
def test_a_guessed_key_leads_to_the_one_that_does_its_job(old, new, advice):
    with pytest.raises(BadInput) as error:
        load_text(LEVEL.replace(old, new))
    assert advice in str(error.value)
