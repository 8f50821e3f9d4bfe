"""`capgame check` reports what a history exercised, and says unknown if nothing could have gone wrong."""

from __future__ import annotations

import json
from xml.etree import ElementTree

import pytest

from capgame.checkers.models import MODELS
from capgame.cli.app import run
from capgame.i18n import tr
from tests.support.quotes import QuotableText, quote

REGISTER = ("write 1 1", "read nil 1")
READS, WRITES = "txn [[:r 1 nil] [:r 2 nil]] [[:r 1 5] [:r 2 nil]]", "txn [[:w 1 5]] [[:w 1 5]]"
MONEY = "transfer {:from 1 :to 2 :amount 3} {:from 1 :to 2 :amount 3}"
LOCK = ("acquire nil nil", "release nil nil")
# For each model an update and a question: what is asked, and what a right system answers.
ASKED = {
    **dict.fromkeys(("register", "cas-register", "sequential", "causal", "causal-convergence", "sessions"), REGISTER),
    "transactional-causal": ("post 1 1", "read nil [1 0]"),
    "append-kv": ('append "a" "a"', 'get nil "a"'),
    **dict.fromkeys(("set", "set-full"), ("add 1 1", "read nil #{1}")),
    **dict.fromkeys(("counter", "pn-counter", "durability", "convergence"), ("add 3 3", "read nil 3")),
    "bank": (MONEY, "read nil {1 7, 2 3}"),
    "tickets": ("reserve 1 1", "list nil [1]"),
    **dict.fromkeys(("lock", "mutex", "reentrant-mutex", "fenced-mutex", "reentrant-fenced-mutex"), LOCK),
    **dict.fromkeys(("list-append",), ("txn [[:append 1 5]] [[:append 1 5]]", "txn [[:r 1 nil]] [[:r 1 [5]]]")),
    **dict.fromkeys(("rw-register", "long-fork", "multi-register"), (WRITES, READS)),
    **dict.fromkeys(("queue", "total-queue"), ("enqueue 1 1", "dequeue nil 1")),
    "unique-ids": ("generate nil 4", "generate nil 5"),
    "kafka": ('send [[:send "k" 5]] [[:send "k" [0 5]]]', 'poll [[:poll]] [[:poll {"k" [[0 5]]}]]'),
}
# Those that can find nothing wrong where only updates were answered with ok; of transactions their own judges say so.
ASKING = [it for it in ASKED if it not in ("tickets", "total-queue", "unique-ids", "list-append", "rw-register")]
ASKING = [it for it in ASKING if ASKED[it] != LOCK]


def line(process, type_, f, value):
    return f"{{:process {process}, :type :{type_}, :f :{f}, :value {value}}}\n"


def ended(asked, *endings):
    """Return a sequential history with these completions. "" leaves an operation open; it and `info` start a new
    process.
    """
    text, process = "", 0
    for words, ending in zip(asked, endings, strict=True):
        f, value, answer = forms(words)
        text += line(process, "invoke", f, value)
        text += line(process, ending, f, answer if ending == "ok" else value) if ending else ""
        process += ending in ("", "info")
    return text


def forms(words):
    """Split "f argument result" into three; the argument may be an EDN collection with spaces."""
    f, rest = words.split(" ", 1)
    depth = 0
    for place, character in enumerate(rest):
        depth += (character in "[{") - (character in "]}")
        if character == " " and not depth:
            return f, rest[:place], rest[place + 1 :]
    raise AssertionError(words)


@pytest.fixture
def check(tmp_path, capsys):
    """Return a function that checks a history and returns the exit code and output."""

    def run_(text, *words):
        path = tmp_path / "h.edn"
        path.write_text(text)
        code = run(["check", str(path), *words])
        return code, capsys.readouterr().out

    return run_


def test_cases_cover_every_model() -> None:
    assert {*ASKED, "etcd", "versioned-register"} == set(MODELS)  # these two have formats of their own


@pytest.mark.sampled
@pytest.mark.parametrize("model", ASKED)
def test_history_without_a_successful_operation_is_unknown(model, check) -> None:
    for ending in ("fail", "info", ""):
        code, output = check(ended(ASKED[model], ending, ending), "--model", model)
        assert code == 3, output
        assert QuotableText(output).startswith(quote("check.headline-unknown"))
        assert QuotableText(output.splitlines()[1]).startswith(
            tuple("  " + quote(why) for why in ("txn.none-ok", "checkers.log-unpolled", "checkers.untested-failed"))
        )


@pytest.mark.parametrize("model", ASKED)
def test_correct_answers_are_valid(model, check) -> None:
    code, output = check(ended(ASKED[model], "ok", "ok"), "--model", model)
    assert code == 0, output


@pytest.mark.parametrize("model", ASKING)
def test_updates_without_a_successful_read_are_unknown(model, check) -> None:
    update, question = ASKED[model]
    assert check(ended((update, question), "ok", "fail"), "--model", model)[0] == 3
    assert check(ended((update,), "ok"), "--model", model)[0] == 3


def test_lock_verdict_needs_a_successful_job(check) -> None:
    job = "job nil nil"
    assert check(ended(("acquire nil nil", job), "ok", "fail"), "--model", "lock")[0] == 3
    assert check(ended(("acquire nil nil", job), "ok", "ok"), "--model", "lock")[0] == 0


def test_unknown_verdict_names_the_operation_that_never_succeeded(check) -> None:
    failed = ended(REGISTER, "fail", "fail").replace(":fail, :f :read", ":fail, :error :no-leader, :f :read")
    _, output = check(failed, "--model", "register")
    assert quote(
        "checkers.untested-failed",
        name="read",
        look=quote("checkers.see-failed", line=quote("checkers.line", line=3), f="read") + ": no-leader",
    ) in QuotableText(output)
    _, output = check(ended(REGISTER[:1], "ok"), "--model", "register")
    assert quote("checkers.untested-none", name="read") in QuotableText(output)


def test_nil_read_of_a_set_or_counter_does_not_count_as_a_read(check) -> None:
    """A register may hold nil, and a set cannot."""
    asked = ("add 1 1", "read nil nil")
    for model in ("set", "set-full", "counter"):
        code, output = check(ended(asked, "ok", "ok"), "--model", model)
        assert code == 3
        assert quote("checkers.untested-nil", name="read", line=quote("checkers.line", line=3)) in QuotableText(output)
    assert check(ended(("read nil nil", "write 1 1"), "ok", "ok"), "--model", "register")[0] == 0


def test_operation_that_never_succeeded_gets_a_warning(check) -> None:
    """Also when the verdict is invalid."""
    right = ended((*REGISTER, "cas [1 2] nil"), "ok", "ok", "info")
    code, output = check(right, "--model", "cas-register")
    assert code == 0
    assert quote("checkers.never-ok", f="cas", rates=quote("checkers.rate-unsure", count=1)) in QuotableText(output)
    code, output = check(right.replace(":f :read, :value 1", ":f :read, :value 7"), "--model", "cas-register")
    assert code == 1
    assert quote("checkers.never-ok", f="cas", rates=quote("checkers.rate-unsure", count=1)) in QuotableText(output)


def test_completions_are_counted_per_operation(check) -> None:
    """A read of nil counts as ok, and an operation that never completed as info."""
    asked = ("write 1 1", "read nil 1", "read nil nil", "read nil nil", "write 2 2")
    history = ended(asked, "ok", "ok", "ok", "", "fail")
    _, output = check(history, "--model", "register")
    assert output.splitlines()[-3:] == [
        "  "
        + tr("check.column-operation")
        + "  "
        + tr("check.column-ok")
        + "  "
        + tr("check.column-failed")
        + "  "
        + tr("check.column-unsure"),
        "  read        2       0       1",
        "  write       1       1       0",
    ]
    _, output = check(history, "--model", "register", "--json")
    assert json.loads(output)["by_f"] == {
        "read": {"ok": 2, "fail": 0, "info": 1},
        "write": {"ok": 1, "fail": 1, "info": 0},
    }


def test_completion_counts_appear_in_summary_lines_and_junit_cases(tmp_path, capsys) -> None:
    (tmp_path / "1.edn").write_text(ended(REGISTER, "ok", "ok"))
    (tmp_path / "2.edn").write_text(ended((*REGISTER, "cas [1 2] nil"), "ok", "ok", "fail"))
    names = [str(tmp_path / "1.edn"), str(tmp_path / "2.edn")]
    assert run(["check", *names, "--model", "cas-register", "--junit", str(tmp_path / "j.xml")]) == 0
    one, two, _ = capsys.readouterr().out.splitlines()
    assert QuotableText(one).endswith(
        quote("check.headline-valid", model="cas-register") + " — " + quote("checkers.rate-ok", count=2)
    )
    assert QuotableText(two).endswith(
        quote("check.headline-valid", model="cas-register")
        + " — "
        + quote("checkers.rate-ok", count=2)
        + ", "
        + quote("checkers.rate-failed", count=1)
        + "; "
        + quote("checkers.never-ok", f="cas", rates=quote("checkers.rate-failed", count=1))
    )
    for case in ElementTree.parse(tmp_path / "j.xml").getroot()[0]:
        assert tr("check.column-operation") + "  " + tr("check.column-ok") + "  " + tr(
            "check.column-failed"
        ) + "  " + tr("check.column-unsure") in case.findtext("system-out")


def test_verdict_that_depends_on_the_failed_cas_option_says_so(check) -> None:
    """By default a failed cas carries no information; with `--failed-cas differs` it saw another value."""
    history = ended(("write 1 1", "cas [1 2] nil"), "ok", "fail")
    code, output = check(history, "--model", "cas-register")
    assert code == 3
    assert quote("checkers.cas-did-nothing", verdict=tr("pages.verdict-invalid")) in QuotableText(output)
    assert check(history, "--model", "cas-register", "--failed-cas", "differs")[0] == 1
