"""The YAML editor on generated documents in mixed styles. ruamel's own loader is the reference."""

import copy
import json
import random
import re

import pytest
from ruamel.yaml import YAML

from capgame.levels.yaml.editor import edit_yaml
from capgame.levels.yaml.reader import read_yaml
from tests.support.sampling import soak_size

WORDS = ["raft", "n1 | n2", "it's", "a # b", "x: y", "[a], b", "", "河 🙂", "two\nlines\n", "page 1 + 2s", "- *"]
KEYS = ["at", "for", "cut", "us~eu", "moves", "a: b", "say"]


def load(text):
    """Return the data as JSON, which also shows the order of keys. An empty value is an empty string."""
    return json.dumps(YAML(typ="safe", pure=True).load(text)).replace("null", '""')


def random_value(rng, depth):
    kind = rng.choice("sslmm" if depth else "s")
    if kind == "s":
        return rng.choice(WORDS)
    values = {key: random_value(rng, depth - 1) for key in rng.sample(KEYS, rng.randint(0, 4))}
    return values if kind == "m" else list(values.values())


class Author:
    """Writes each value in another style. Every comment is the path of the entry that it is about."""

    def __init__(self, rng):
        self.rng = rng
        self.anchors = {}

    def document(self, data):
        body = self.flow(data, "", "") if self.rng.random() < 0.2 else self.block(data, "", "").lstrip("\n")
        return self.rng.choice(["", "---\n", "# head\n"]) + body + self.rng.choice(["\n", "\n...\n", "\n\n# foot\n"])

    def comment(self, path):
        return self.rng.choice(["", f"  # <{path}>, "])

    def scalar(self, text):
        styles = [json.dumps(text, ensure_ascii=False)]
        styles += ["'" + text.replace("'", "''") + "'"] * ("\n" not in text)
        return self.rng.choice(styles + [text] * 3 * bool(re.fullmatch(r"\w[^#:\n]*", text)))

    def flow(self, value, pad, path):
        if (name := self.anchors.get(json.dumps(value))) and self.rng.random() < 0.7:
            return f"*{name} "
        text = self.scalar(value) if isinstance(value, str) else self.brackets(value, pad + "  ", path)
        return self.anchor(value) + text

    def anchor(self, value):
        if json.dumps(value) in self.anchors or self.rng.random() > 0.15:
            return ""
        return f"&{self.anchors.setdefault(json.dumps(value), f'a{len(self.anchors)}')} "

    def brackets(self, value, pad, path):
        is_list, is_wrapped = isinstance(value, list), self.rng.random() < 0.4
        text = self.rng.choice(["", " ", f"\n{pad}" * is_wrapped])
        for number, (key, item) in enumerate(entries(value), 1):
            text += "" if is_list else f"{self.scalar(key)}: "
            text += "" if item == "" and not is_list else self.flow(item, pad, f"{path}/{key}")
            text += "," if number < len(value) or self.rng.random() < 0.3 else ""
            text += f"{self.comment(f'{path}/{key}')}\n{pad}" if is_wrapped and self.rng.random() < 0.8 else " "
        return f"[{text}]" if is_list else f"{{{text}}}"

    def block(self, value, pad, path):
        rng, text = self.rng, ""
        for key, item in entries(value):
            here, inner = f"{path}/{key}", pad + " " * rng.choice([2, 4])
            text += rng.choice(["", "", "\n", f"\n{pad}# <{here}>"]) + f"\n{pad}"
            if isinstance(value, list):
                text += "-"
            else:
                text += f"? {self.scalar(key)}\n{pad}:" if rng.random() < 0.1 else f"{self.scalar(key)}:"
                inner = rng.choice([pad, inner]) if isinstance(item, list) else inner
            if item == "two\nlines\n" and rng.random() < 0.7:
                text += f" |\n{inner}two\n{inner}lines"
            elif item == "":
                text += self.comment(here)
            elif isinstance(item, str) or not item or rng.random() < 0.4:
                text += f" {self.flow(item, pad, here)}{self.comment(here)}"
            elif isinstance(value, list):
                text += " " + self.block(item, pad + "  ", here).lstrip()
            else:
                lines = self.block(item, inner, here)
                text += f" {self.anchor(item)}{self.comment(here)}{lines}"
        return text


def entries(value):
    return list(value.items() if isinstance(value, dict) else enumerate(value))


def change(rng, value, path=""):
    """Make one random change, and return the path under which comments may be lost."""
    key, item = rng.choice(entries(value)) if value else (None, "")
    if not isinstance(item, str) and rng.random() < 0.7:
        return change(rng, item, f"{path}/{key}")
    action = rng.choice(["add", "set", "remove"]) if value else "add"
    if action == "set":
        value[key] = random_value(rng, 2)
    elif action == "remove":
        del value[key]
    elif isinstance(value, list):
        value.insert(rng.randint(0, len(value)), {"new": random_value(rng, 1)})
    else:
        pairs = entries(value)
        pairs.insert(rng.randint(0, len(pairs)), (f"new{rng.random()}", random_value(rng, 2)))
        value.clear()
        value.update(pairs)
    is_ambiguous = isinstance(value, list) and len(set(map(json.dumps, [*value, item]))) <= len(value)
    if action == "remove" and (not value or is_ambiguous):
        return path
    return "nowhere" if action == "add" else f"{path}/{key}"


def check(seed):
    rng = random.Random(seed)
    data = {key: random_value(rng, 3) for key in rng.sample(KEYS, 5)}
    text = Author(rng).document(data)
    assert load(text) == json.dumps(data), "the generator is wrong"
    assert edit_yaml(text, data) == text
    new = copy.deepcopy(data)
    path = change(rng, new)
    edited = edit_yaml(text, new)
    assert load(edited) == json.dumps(new), (seed, text, edited)
    comments = rf"# (?!<{re.escape(path)})(<.*>|head|foot)"
    assert re.findall(comments, edited) == re.findall(comments, text), (seed, text, edited)
    for _ in range(rng.choice([2, 3, 12])):
        change(rng, new)
    if new.keys() >= data.keys():
        careful = edit_yaml(text, new, lambda _: True)
        assert load(careful) == json.dumps(new)
        assert sorted(re.findall("# <.*?>", careful)) == sorted(re.findall("# <.*?>", text)), (seed, text, careful)
    assert not new or load(edit_yaml(text, new)) == json.dumps(new), (seed, text, edit_yaml(text, new))


@pytest.mark.parametrize("first", [0, *(pytest.param(first, marks=pytest.mark.slow) for first in range(10, 200, 10))])
def test_an_edit_gives_the_wanted_data_and_keeps_the_other_comments(first):
    for seed in range(first, first + 10):
        check(seed)


@pytest.mark.soak
def test_edits_of_many_documents():
    for seed in range(soak_size(5000, 20)):
        check(seed)


@pytest.mark.parametrize(
    ("before", "after"),
    [
        ("a: 'x'  # c\nb: \"x\"\nc: s >= 1\n", "a: 'y'  # c\nb: \"y\"\nc: s >= 2\n"),
        ("a: { b: x, c: y, d: z }", "a: { c: y, e: z }"),
        ("a:\n    - x  # c\n    # d\n    - y\n", "a:\n    # d\n    - y\n"),
        ("a:\n- b: x\n  c: y\n\n# d\ne: z", "a:\n- c: y\n  f: y\n\n# d\ne: z"),
        ("a: [\n  x,  # c\n  y,  # d\n  z,\n ]", "a: [\n  x,  # c\n  z,\n ]"),
        ("a: {b: , c: x, d: y}", "a: {b: , d: y}"),
        ("a:\n- x\n# about y\n- y\n- z\n", "a:\n- x\n- z\n"),
        ("a:\n- name: x  # c\n- name: y  # d\n", "a:\n- name: y  # d\n- {name: z}\n"),
        ("a:\n- 1s promote n2  # c\n", "a:\n- 1s freeze n1\n- 2s promote n2  # c\n"),
        ("a: [b: x, c: y]", "a: [b: z, {c: y, d: z}]"),
        ("a: |+\n  x\n\nb: y\n", "a: |+\n  x\n\nc: z\nb: y\n"),
        ("a: &a [x]\nb: *a\nc: *a", "a: &a [y]\nb: [x]\nc: *a"),
        ("a: &a {b: x, c: y}\nd: {<<: *a}", "a: &a {b: x, c: y}\nd: {<<: *a, c: z}"),
        ("a: &a {b: x, c: y}\nd: {<<: *a, e: z}", "a: &a {b: x, c: y}\nd: {c: y, e: z}"),
        ("a: &a {b: x}\nd: {<<: *a}", "d: {<<: {b: x}}"),
    ],
)
def test_only_what_differs_is_touched(before, after):
    assert edit_yaml(before, json.loads(load(after))) == after


@pytest.mark.parametrize("indent", [None, 2])
def test_json_stays_within_the_longest_line_that_a_level_may_have(indent):
    old = {"a": "x" * 1900}
    new = old | {"b": "y" * 200, "requests": [{"at": f"{at}s"} for at in range(300)]}
    assert read_yaml(edit_yaml(json.dumps(old, indent=indent), new).encode(), "") == new
