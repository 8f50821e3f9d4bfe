"""`capgame check` on what other tools write: the right verdict, and nothing dropped silently."""

from __future__ import annotations

import json
import re
import shutil
from pathlib import Path

import pytest

from capgame.checkers.history.skipped import NIL_READS
from capgame.i18n import tr
from tests.support.command import capgame
from tests.support.quotes import quote

HISTORIES = Path(__file__).parent / "histories"
OPS = "--operation 0=read --operation 1=write"
CODES = {"valid": 0, "invalid": 1, "unknown": 3}


def check(paths, options=""):
    completed = capgame("check", *map(str, paths), *options.split(), "--json")
    document = json.loads(completed.stdout)
    assert completed.returncode == CODES[document["verdict"]]
    return document


@pytest.fixture
def write(tmp_path):
    def write(content):
        path = tmp_path / "history"
        path.write_text(content if isinstance(content, str) else "\n".join(map(json.dumps, content)))
        return [path]

    return write


@pytest.mark.parametrize(
    ("pattern", "options", "verdict", "anomalies", "operations"),
    [
        ("lab-refused-put.json", f"--model register {OPS}", "valid", [], 3),
        ("lab-refused-put-shown.json", f"--model register {OPS}", "invalid", ["phantom-read"], 3),
        ("go-zero-ok.json", f"--model cas-register {OPS} --operation 2=cas", "valid", [], 3),
        ("etcd-indented.json", "--model register", "invalid", ["stale-read"], 3),
        ("etcd-report", "--model register", "valid", [], 4),
        ("etcd-report/*", "", "valid", [], 4),
        ("etcd-report/*/operations.json", "--model register", "valid", [], 4),
        ("etcd-put-lost.json", "--model register", "invalid", ["stale-read"], 4),
        ("etcd-rightly-deleted.json", "--model register --initial nil", "valid", [], 4),
        ("etcd-stale-after-delete.json", "--model register", "invalid", ["stale-read"], 3),
        ("etcd-stale-list.json", "--model register", "invalid", ["stale-read"], 4),
        ("etcd-revision-back.json", "--model register", "valid", [], 5),
        ("etcd-revision-back.json", "", "invalid", ["stale-read"], 5),
        ("counter-crashed-add.log", "--model pn-counter", "valid", [], 5),
        ("counter-lagging-read.txt", "--workload g-counter", "valid", [], 4),
        ("keeper-final-read.edn", "--model counter --operation final-read=read", "valid", [], 5),
        ("keeper-final-read.edn", "--model counter", "valid", [], 5),
        (
            "nats-publish-fetch.edn",
            "--model total-queue --operation publish=enqueue --operation fetch=drain",
            "invalid",
            ["lost-add"],
            4,
        ),
    ],
)
def test_reports_of_other_tools_get_the_expected_verdict(pattern, options, verdict, anomalies, operations) -> None:
    paths = sorted(HISTORIES.glob(pattern))
    document = check(paths, options)
    assert (document["verdict"], list(document["counts"]), document["operations"]) == (verdict, anomalies, operations)
    assert check(paths, f"{options} --verdict-only")["verdict"] == verdict


def test_unchecked_revisions_are_reported_with_the_verdict_of_the_stricter_model() -> None:
    path = HISTORIES / "etcd-revision-back.json"
    assert quote("verdict.stricter-invalid", model="etcd") in capgame("check", str(path), "--model", "register").stdout
    assert [(it["name"], it["count"]) for it in check([path], "--model register")["skipped"]] == [("Revision", 5)]


def test_a_guess_about_final_reads_is_stated() -> None:
    completed = capgame("check", str(HISTORIES / "counter-lagging-read.txt"), "--workload", "g-counter")
    assert quote("verdict.finals-guessed", count=2) in completed.stdout


def test_single_client_file_of_a_report_is_unknown() -> None:
    document = check([HISTORIES / "etcd-report/client-1/operations.json"], "--model register")
    assert (document["verdict"], document["skipped"][0]["part"]) == ("unknown", "file")


def test_single_client_file_is_unknown_by_a_relative_path_too(monkeypatch) -> None:
    monkeypatch.chdir(HISTORIES / "etcd-report/client-1")
    document = check(["operations.json"], "--model register")
    assert (document["verdict"], document["skipped"][0]["part"]) == ("unknown", "file")


def test_report_folder_lists_skipped_watches_and_the_file_of_an_anomaly(tmp_path) -> None:
    report = shutil.copytree(HISTORIES / "etcd-report", tmp_path / "report")
    (report / "server-1").mkdir()
    (report / "client-2").mkdir()
    (report / "client-2/watch.json").write_text('{\n  "Request": {}\n}\n{\n  "Request": {}\n}\n')
    path = report / "client-1/operations.json"
    path.write_text(path.read_text().replace('"11"', '"99"'))
    document = check([report])
    assert [(it["name"], it["count"]) for it in document["skipped"]] == [("watch", 2)]
    assert document["anomalies"][0]["operations"][0]["file"] == str(path)
    assert "client-1/operations.json:1: " in capgame("check", str(report)).stdout
    assert quote("formats.a-report") in capgame("check", str(report / "server-1")).stderr


def go(*exchanges):
    return [
        {"ClientId": 0, "Input": asked, "Call": 10 * index, "Output": answer, "Return": 10 * index + 5}
        for index, (asked, answer) in enumerate(exchanges)
    ]


def lab_put(value, version, err="OK"):
    return {"Op": 1, "Key": "k", "Value": value, "Version": version}, {"Value": "", "Version": 0, "Err": err}


def lab_get(value, version, err="OK"):
    return {"Op": 0, "Key": "k", "Value": "", "Version": 0}, {"Value": value, "Version": version, "Err": err}


@pytest.mark.parametrize(
    ("exchanges", "values", "versions"),
    [
        ([lab_get("", 0, "ErrNoKey"), lab_put("a", 0), lab_get("a", 1)], "valid", "valid"),
        ([lab_put("a", 0), lab_get("a", 1), lab_get("", 0, "ErrNoKey")], "invalid", "invalid"),
        ([lab_put("a", 3, "ErrNoKey"), lab_get("", 0, "ErrNoKey")], "valid", "valid"),
        ([lab_put("a", 1, "ErrNoKey"), lab_get("z", 0)], "invalid", "invalid"),
        ([lab_put("a", 0), lab_put("b", 1, "ErrMaybe"), lab_get("a", 1)], "valid", "valid"),
        ([lab_put("a", 0), lab_put("b", 1, "ErrMaybe"), lab_get("b", 2)], "valid", "valid"),
        ([lab_put("a", 0), lab_put("b", 5, "ErrMaybe"), lab_get("b", 2)], "valid", "invalid"),
        ([lab_put("a", 0), lab_put("b", 0), lab_get("b", 2)], "valid", "invalid"),
        ([lab_put("a", 0), lab_put("b", 1, "ErrVersion"), lab_get("a", 1)], "valid", "invalid"),
        ([lab_put("a", 0), lab_get("a", 2)], "valid", "invalid"),
        ([lab_put("a", 0), lab_put("b", 1, "ErrOdd"), lab_get("a", 1)], "valid", "valid"),
        ([lab_put("a", 0), lab_put("b", 1, "ErrOdd"), lab_get("b", 2)], "unknown", "unknown"),
    ],
)
def test_mit_lab_errors_and_versions_are_interpreted(write, exchanges, values, versions) -> None:
    paths = write(go(*exchanges))
    assert check(paths, OPS)["verdict"] == versions
    for options in (f"--model register {OPS}", "--model append-kv --operation 0=get --operation 1=put"):
        document = check(paths, options)
        assert document["verdict"] == values
        assert "Version" in [it["name"] for it in document["skipped"]]
        assert any(note == quote("verdict.stricter-invalid") for note in document["notes"]) == (values != versions)


def go_write(value, **output):
    return {"Op": "write", "Value": value}, output


def go_cas(old, new, **output):
    return {"Op": "cas", "Old": old, "New": new}, output


def go_read(value, **output):
    return {"Op": "read"}, {"Value": value, **output}


@pytest.mark.parametrize(
    ("exchanges", "verdict"),
    [
        ([go_write(1, Ok=False), go_read(1, Ok=False)], "valid"),
        ([go_write(1, Ok=False), go_read(0, Ok=False)], "invalid"),
        ([go_write(1, Ok=True), go_write(2, Ok=False), go_read(2, Ok=True)], "invalid"),
        ([go_write(1, Ok=True), go_write(2, Ok=False), go_read(1, Ok=True), go_read(0, Ok=False)], "valid"),
        ([go_read(0, Ok=False), go_write(1, Ok=False), go_read(1, Ok=True)], "valid"),
        ([go_write(1, Ok=False), go_read(0, Ok=True)], "unknown"),
        ([go_write(0), go_read(0, Exists=False)], "invalid"),
        ([go_write(1), ({"Op": "cas", "Arg1": 1, "Arg2": 2}, {"Ok": False})], "invalid"),
        ([go_write(1), ({"Op": "cas", "Arg1": 1, "Arg2": 2}, {"Ok": False, "Unknown": True}), go_read(2)], "valid"),
        ([go_write(1), ({"Op": "read", "Value": 8}, 1)], "valid"),
        ([go_write(1, Err={}), go_read(0)], "valid"),
        ([go_write(1, Node="n1", LatencyMs=3, Spare=0), go_read(1)], "valid"),
        ([go_write(1, Status="rejected"), go_read(1)], "unknown"),
        ([go_write(1, Applied=False), go_read(0)], "unknown"),
        ([go_write(1, Status="rejected"), go_write(2), go_read(7)], "invalid"),
        ([go_write(1), go_write(2, Value=5), go_read(2)], "unknown"),
        ([({"Op": "write", "Value": 1, "TTL": 3}, {}), go_read(0)], "unknown"),
        ([go_read(0, Err="ErrNoKey"), go_write(1), go_read(1)], "valid"),
        ([go_write(1), go_read(0, Err="ErrNoKey")], "invalid"),
        ([go_read(None), go_write(1), go_read(1)], "valid"),
        ([go_write(1), go_read(1), go_read(None)], "unknown"),
        ([go_write(1), go_read(1), ({"Op": "read"}, {})], "unknown"),
        ([go_read(0, Ok=False), go_write(1, Ok=True), go_read(1, Ok=True)], "valid"),
        ([go_write(1, Ok=True), go_read(1, Ok=True), go_read(0, Ok=False)], "unknown"),
        ([go_cas(0, 1, Ok=True), go_cas(5, 6), go_read(1)], "valid"),
        ([go_write(1, Ok=True), go_write(2), go_read(2)], "invalid"),
        ([go_cas(5, 6, Ok=0), go_read(0)], "valid"),
        ([go_cas(5, 6, Ok="no"), go_read(0)], "unknown"),
        ([go_cas(5, 6, Value=False), go_read(0)], "unknown"),
        ([go_write(1), go_cas(5, 6, Value=1), go_read(1)], "unknown"),
        ([go_write(1), go_cas(5, 6, Value=1), go_read(9)], "invalid"),
        ([({"Op": "write", "Value": 1}, True), ({"Op": "write", "Value": 2}, False), go_read(1)], "valid"),
        ([*(({"Op": "write", "Value": it}, it) for it in (True, False)), go_read(False)], "valid"),
        ([({"Op": "write", "Value": 1}, "OK"), ({"Op": "write", "Value": 2}, "ErrVersion"), go_read(1)], "valid"),
        ([({"Op": "write", "Id": 1, "Value": 5}, {}), ({"Op": "read", "Id": 2}, 0)], "unknown"),
    ],
)
def test_go_style_result_fields_are_interpreted(write, exchanges, verdict) -> None:
    assert check(write(go(*exchanges)), "--model cas-register")["verdict"] == verdict


@pytest.mark.parametrize(("last", "verdict"), [("a", "valid"), (None, "invalid")])
def test_a_missing_key_is_nil_if_keys_start_as_nil(write, last, verdict) -> None:
    history = go(go_read("", Err="ErrNoKey"), go_write("a"), go_read(last))
    assert check(write(history), "--model register --initial nil")["verdict"] == verdict


def test_an_unknown_field_is_named_and_can_be_declared_harmless(write) -> None:
    paths = write(go(go_write(1, Zone="eu"), go_read(1, Zone="us")))
    skipped = {"part": "field", "name": "Zone", "count": 2, "line": 1, "could_change": ["valid", "invalid"]}
    assert check(paths, "--model register")["skipped"] == [skipped]
    assert "--ignore-field Zone" in capgame("check", str(paths[0]), "--model", "register").stdout
    document = check(paths, "--model register --ignore-field zone")
    assert (document["verdict"], document["skipped"]) == ("valid", [skipped | {"could_change": []}])


def test_a_dequeue_returns_its_output(write) -> None:
    history = go(({"Op": "enqueue", "Value": 1}, None), ({"Op": "dequeue"}, 2))
    assert check(write(history), "--model queue")["verdict"] == "invalid"


LINES = [(0, "invoke", "store", 1), (0, "ok", "store", 1), (1, "invoke", "load", None), (1, "ok", "load", 1)]
ORPHAN = (2, "info", "store", 2)


def edn(lines, more=""):
    return "".join(f"{{:process {p}, :type :{t}, :f :{f}, :value {v or 'nil'}{more}}}\n" for p, t, f, v in lines)


def log(lines):
    return "".join(f"{p}\t:{t}\t:{f}\t{v or 'nil'}\n" for p, t, f, v in lines)


def objects(lines, **more):
    return [{"process": p, "type": t, "f": f, "value": v, **more} for p, t, f, v in lines]


ETCD = (HISTORIES / "etcd-rightly-deleted.json").read_text()
DEFRAGMENT = '{"ClientId":5,"Input":{"Type":"defragment","Defragment":{}},"Call":1,"Output":{},"Return":2}'
COMPACT = '{"ClientId":5,"Input":{"Type":"compact","Compact":{"Revision":2}},"Call":1,"Output":{},"Return":2}'
KEYED = [(0, "invoke", "store", "[1 1]"), (0, "ok", "store", "[1 1]"), (0, "invoke", "store", "[2 1]")]
KEYED += [(1, "invoke", "load", "[1 nil]"), (1, "ok", "load", "[1 1]"), (1, "invoke", "store", 5)]
RENAME = "--model register --operation store=write --operation load=read"


@pytest.mark.parametrize(
    ("content", "in_file", "skipped", "verdict"),
    [
        (edn([*LINES, ORPHAN]), 3, 1, "valid"),
        (edn([ORPHAN, *LINES[2:]]), 2, 1, "unknown"),
        (edn([*LINES, (":c7", "ok", "load", 9)]), 3, 1, "unknown"),
        (edn([*KEYED, (2, "invoke", "load", None), (2, "ok", "load", 9)]), 5, 1, "unknown"),
        (edn([*LINES, ORPHAN], ', :key "k"'), 3, 1, "valid"),
        (objects([*LINES, ORPHAN, ("c7", "ok", "load", 9)]), 4, 2, "unknown"),
        (json.dumps(objects(LINES[:2])) + json.dumps(objects(LINES[2:])), 2, 0, "valid"),
        ("".join(json.dumps(it, indent=2) for it in objects(LINES)), 2, 0, "valid"),
        (log([*LINES, ORPHAN, (":nemesis", "info", "start", None)]), 3, 1, "valid"),
        (log([*LINES, (":c7", "invoke", "store", 2), (3, "begin", "store", 3)]), 4, 2, "unknown"),
        (log(LINES) + "INFO worker - jepsen.util c7 :invoke :store 2\n", 3, 1, "unknown"),
        (log(LINES) + "INFO worker - jepsen.util 7 :invoke store 2\n", 3, 1, "unknown"),
        (log(LINES) + "7\tinvoke\tstore\t2\n", 3, 1, "unknown"),
        (log(LINES) + " :op {:type :invoke :f :load}\n :op {:process 1 :type :invoke :f :load}\n", 2, 0, "valid"),
        (go(({"Op": "store", "Value": 1}, None), ({"Op": "load"}, 1)), 2, 0, "valid"),
        (ETCD + COMPACT, 5, 1, "valid"),
        (ETCD + DEFRAGMENT, 5, 1, "valid"),
        (log([(":c7", "info", "store", 1), *LINES[2:]]), 2, 1, "unknown"),
        (log([("c7", "info", "store", 1), *LINES[2:]]), 2, 1, "unknown"),
        (edn([(":c7", "info", "store", 1), *LINES[2:]]), 2, 1, "unknown"),
        (objects([("c7", "info", "store", 1), *LINES[2:]]), 2, 1, "unknown"),
        (log([(":chaos", "info", "start", 1), *LINES[2:]]), 1, 0, "invalid"),
    ],
    ids=lambda it: str(it)[:24],
)
def test_operations_read_and_skipped_add_up_to_those_in_the_file(write, content, in_file, skipped, verdict) -> None:
    paths = write(content)
    document = check(paths, RENAME)
    counted = sum(it["count"] for it in document["skipped"] if it["part"] == "operation")
    assert (document["operations"] + counted, counted, document["verdict"]) == (in_file, skipped, verdict)
    for more in ([], ["--verdict-only"], [str(paths[0])]):
        text = capgame("check", str(paths[0]), *more, *RENAME.split()).stdout
        assert all(it["name"] in text for it in document["skipped"])


def test_a_file_with_nothing_but_skipped_operations_names_them(write) -> None:
    completed = capgame("check", str(write(DEFRAGMENT)[0]))
    assert (
        completed.returncode,
        quote("formats.skipped-operation", name="defragment", count=1) in completed.stderr,
    ) == (2, True)


def test_porcupines_key_value_files_are_counted_and_renamed_too(write) -> None:
    lines = [(p, t, {"store": "put", "load": "get"}[f], v and f'"{v}"') for p, t, f, v in [*LINES, ORPHAN]]
    document = check(write(edn(lines, ', :key "k"')), "--model register --operation put=write --operation get=read")
    assert (document["verdict"], document["operations"], document["skipped"][0]["count"]) == ("valid", 2, 1)


@pytest.mark.parametrize(
    ("content", "verdict"),
    [
        (edn(LINES * 3, ", :debug 5"), "valid"),
        (objects(LINES * 3, debug=5), "valid"),
        (edn(LINES * 3, ", :success? false"), "unknown"),
        (objects(LINES * 3, success=False), "unknown"),
    ],
    ids=lambda it: str(it)[-20:],
)
def test_extra_keys_of_jepsens_formats_are_counted_on_every_line(write, content, verdict) -> None:
    document = check(write(content), RENAME)
    assert (document["verdict"], [it["count"] for it in document["skipped"]]) == (verdict, [12])


@pytest.mark.parametrize(
    ("option", "sentence"),
    [
        ("--values keyed", "formats.unused-values"),
        ("--order lines", "formats.unused-order"),
        ("--failed-cas differs", "formats.unused-failed-cas"),
        ("--operation 7=read", "formats.unused-operation"),
        ("--ignore-field Zone", "formats.unused-field"),
    ],
)
def test_option_without_effect_is_reported(option, sentence) -> None:
    path = str(HISTORIES / "etcd-report")
    assert quote(sentence) in capgame("check", path, *option.split()).stdout
    assert quote(sentence) not in capgame("check", path).stdout


NIL_READ = [(1, "invoke", "read", None), (1, "ok", "read", None)]
WRITTEN = [(0, "invoke", "write", 1), (0, "ok", "write", 1)]
SEEN = [(2, "invoke", "read", None), (2, "ok", "read", 1)]


@pytest.mark.parametrize(
    ("content", "options", "verdict"),
    [
        (edn(WRITTEN + NIL_READ), "--model register", "unknown"),
        (edn(NIL_READ + WRITTEN), "--model register", "valid"),
        (json.dumps(objects(WRITTEN + NIL_READ)), "--model register", "unknown"),
        (edn(WRITTEN + NIL_READ), "--workload lin-kv", "unknown"),
        (edn(NIL_READ + WRITTEN), "--workload lin-kv", "valid"),
        (objects(WRITTEN + NIL_READ, key="x"), "--model register", "unknown"),
        (objects(WRITTEN + NIL_READ, key="x"), "--model register --initial unknown", "unknown"),
        (objects(WRITTEN + NIL_READ), "--model sequential", "valid"),
        (objects(NIL_READ + WRITTEN), "--model register", "valid"),
        (objects([WRITTEN[0], *SEEN, *NIL_READ, WRITTEN[1]]), "--model register", "unknown"),
        (go(go_write(1), go_read(None)), "--model register", "unknown"),
        (
            go(({"Op": "put", "Value": "a"}, {}), ({"Op": "get"}, "a"), ({"Op": "get"}, {})),
            "--model append-kv",
            "unknown",
        ),
    ],
    ids=lambda it: str(it)[:24],
)
def test_reads_of_nil_are_counted_and_unknown_if_their_meaning_matters(write, content, options, verdict) -> None:
    paths = write(content)
    document = check(paths, options)
    assert (document["verdict"], [(it["name"], it["count"]) for it in document["skipped"]]) == (
        verdict,
        [(NIL_READS, 1)],
    )
    if verdict == "unknown" and "--initial" not in options:
        assert document["why"] == tr("verdict.doubted-nil")
        assert check(paths, f"{options} --initial nil")["verdict"] == "invalid"
        assert check(paths, f"{options} --ignore-field value")["verdict"] == "valid"


TEXT_CODES = [({"Op": 2, "Value": "a"}, ""), ({"Op": 1, "Value": "b"}, ""), ({"Op": 2, "Value": "c"}, "")]
TEXT_CODES += [({"Op": 0, "Value": ""}, "bc")]
CAS_CODES = [({"Op": 1, "Arg1": 1, "Arg2": 0}, {}), ({"Op": 2, "Arg1": 1, "Arg2": 2}, {"Ok": True}), ({"Op": 0}, 2)]


@pytest.mark.parametrize(("exchanges", "model"), [(TEXT_CODES, "append-kv"), (CAS_CODES, "cas-register")])
def test_following_the_advice_on_operation_codes_gives_a_verdict(write, exchanges, model) -> None:
    paths = write(go(*exchanges))
    advice = re.findall(r"--operation \S+", capgame("check", str(paths[0]), "--model", model).stderr)
    assert check(paths, f"--model {model} {' '.join(advice)}")["verdict"] == "valid"


def test_an_initial_value_for_a_key_needs_a_history_with_keys(write) -> None:
    completed = capgame("check", str(write(edn(WRITTEN + SEEN))[0]), "--model", "register", "--initial", "x=5")
    assert (completed.returncode, quote("verdict.no-keys", value=5) in completed.stderr) == (2, True)


def test_wrong_version_refusal_reports_the_actual_version(write) -> None:
    puts = [
        ({"Op": "put", "Key": "k", "Value": "a", "Version": n}, {"Err": err})
        for n, err in enumerate(("OK", "ErrVersion"))
    ]
    (anomaly,) = check(write(go(*puts)))["anomalies"]
    assert anomaly["kind"] == "wrong-response"
    assert tr("verdict.version-state", version=1, value="a") in anomaly["sentence"]
