"""The `unit` key and the place names: how they are read, and what messages, reports and text make of them."""

from __future__ import annotations

import json
import re
from functools import partial

import pytest

from capgame import i18n
from capgame.analyses.account.investigation import account_of
from capgame.api.runs import run as run_with_api
from capgame.errors import BadInput
from capgame.game.config import configure_run
from capgame.game.headless import run_level
from capgame.game.runs import ScoredRun
from capgame.i18n import LevelWords, tr, tr_prose, using_language, using_level_words
from capgame.i18n.catalogues import unit_messages
from capgame.levels.loader import load_text
from capgame.playground.strategy_experiment import strategy_experiment
from capgame.render.map.region_title import region_title
from capgame.render.report.asciicast import asciicast
from capgame.render.report.capture import FrameRecorder
from capgame.render.report.card import social_card
from capgame.render.report.failed_test import explain_failure
from capgame.render.report.markdown import markdown_report
from capgame.render.report.playback_page import playback_data
from capgame.render.report.result_text import item_lines
from capgame.render.report.trade_off import comparison_text
from capgame.runtime.pools.base import pack_task, run_packed_task, unpack_result
from capgame.views.debrief.notes import describe_first_case, illustrate_item
from capgame.views.wording.anomalies import anomaly_name
from capgame.views.wording.values import format_value
from tests.support.command import capgame
from tests.support.own_units import ARCADE, FORBIDDEN, HOTEL, STORIES, clinic, default_nouns, forbidden_lines

BARE = """\
capgame: 1
id: bare
cluster: {regions: {us-east-1: {nodes: n1, clients: 3/s}, eu-west-1: {nodes: n2, clients: 3/s}}}
duration: 15s
"""
SERVICE = "score: {uptime: 80%}\nstrategies: [crdt]\n"
PRODUCTS = """\
products:
  desk: {share: 60%, strategies: [crdt], score: {uptime: 80%}, workload: {kind: tickets, seats: 9, reserve: 100%}}
  till: {share: 40%, strategies: [crdt], score: {uptime: 80%}, workload: {kind: bank, accounts: 1, withdraw: 100%}}
"""
ROOMS = sorted(path.stem for path in i18n.CATALOGUE_FOLDER.glob("*.po"))
# The catalogues of a level's own screens. Others are about files and commands, or are stored.
SHOWN = (
    "account aftermath briefing cards case causes chooser console copies display forecast harm headline ledger "
    "mechanisms moves outlook overview preview refusals result terms things tradeoff trouble whatif workloads"
)


def load(text):
    return load_text(text, "level.yaml")


def hotel(unit):
    return load(HOTEL.replace("unit: room", f"unit: {unit}"))


def capture(source, **choices):
    level = load(source)
    recorder = FrameRecorder(level)
    run = run_level(level, hooks=recorder.hooks, begun=recorder.on_session_start, **choices)
    return recorder.finish(run.result)


@pytest.mark.parametrize(
    ("written", "one", "many"),
    [
        ("room", "a room", "rooms"),
        ("username", "a username", "usernames"),
        ("umbrella", "an umbrella", "umbrellas"),
        ("hour", "an hour", "hours"),
        ("entry", "an entry", "entries"),
        ("day pass", "a day pass", "day passes"),
        ("box of eggs", "a box of eggs", "boxes of eggs"),
        ("{one: lens, many: lenses}", "a lens", "lenses"),
        ("{one: SUV, article: an}", "an SUV", "SUVs"),
        ("room for two", "a room for two", "rooms for two"),
        ("pop quiz", "a pop quiz", "pop quizzes"),
        ("номер", "номер", "номер"),
        ("客房", "客房", "客房"),
        ("'{count}'", "a {count}", "{count}s"),
    ],
)
def test_unit_has_an_article_and_a_plural(written, one, many):
    with using_level_words(hotel(written).words):
        assert tr("workloads.cancel") == f"release {one}"
        assert tr("display.value-seats", count=3) == f"3 {many} left"
    assert tr("display.value-seats", count=3) == "3 seats left"


@pytest.mark.parametrize(("written", "shown"), [("{one: 客房, measure: 间}", "剩 3 间客房"), ("room", "剩 3 个 room")])
def test_chinese_counts_with_the_measure_word(written, shown):
    with using_language("zh_CN"), using_level_words(hotel(written).words):
        assert tr("display.value-seats", count=3) == shown


@pytest.mark.parametrize(
    "written",
    [
        "rooms",
        "a room",
        "",
        "[room, rooms]",
        "[[room]]",
        "{many: rooms}",
        "{one: room, plural: rooms}",
        "{one: room, workload: bank}",
    ],
)
def test_bad_unit_is_reported_at_its_line(written):
    with pytest.raises(BadInput, match=r"level\.yaml:3:"):
        hotel(written)


def test_each_kind_of_product_has_its_own_unit():
    with pytest.raises(BadInput, match="tickets or bank"):
        load(BARE + PRODUCTS + "unit: room")
    level = load(BARE + PRODUCTS + "unit: [{one: token, workload: bank}]")
    with using_level_words(level.words):
        assert [tr("workloads.bank-held", amount=amount) for amount in (1, 1200)] == ["1 token", "1,200 tokens"]
        assert tr("display.value-seats", count=1) == "1 seat left"


def test_the_experiment_of_a_product_has_only_that_products_unit():
    level = load(BARE + PRODUCTS + "unit: [{one: loaf, many: loaves, workload: bank}]")
    desk, till = (load(strategy_experiment(part)) for part in configure_run(level).parts)
    assert desk.words.unit_of("tickets") is None
    assert till.words.unit_of("bank").many == "loaves"


def test_the_experiment_of_a_config_product_has_the_registers_unit():
    products = """products:
  shop: {share: 50%, strategies: [raft], score: {uptime: 80%}, workload: {kind: register}}
  flags: {share: 50%, strategies: [raft], score: {uptime: 80%}, workload: {kind: config}}
"""
    level = load(BARE + products + "unit: {one: price, workload: register}")
    experiments = [load(strategy_experiment(part)) for part in configure_run(level).parts]
    assert [experiment.words.unit_of("register").one for experiment in experiments] == ["price", "price"]


@pytest.mark.parametrize(
    ("workload", "values", "state", "shown"),
    [
        ("register, keys: 2, reads: 50%", "", 4, "gem #4"),
        ("register, keys: 2, reads: 50%", "price", 4, "104 gems"),
        ("config, keys: 2, reads: 50%", "order", 4, "gem #4"),
        ("counter, keys: 1, add: 100%", "", 4, "gems: 4"),
        ("counter, keys: 1, add: 100%", "likes", 1, "1 gem"),
        ("cart, carts: 1, add: 100%", "", (3, 7), "#3, #7"),
    ],
)
def test_other_workloads_show_their_values_in_the_unit(workload, values, state, shown):
    level = load(f"{BARE}{SERVICE}workload: {{kind: {workload}}}\nshow: {{values: [{values}]}}\nunit: gem")
    with using_level_words(level.words):
        assert format_value(run_level(level).service, state) == shown


@pytest.mark.parametrize("language", ["en", "zh_CN"])
def test_no_shown_message_keeps_the_default_unit(language):
    leaks = []
    for room in SHOWN.split():
        messages = i18n.catalogue(room) | i18n.translation(language, room)
        messages |= {id_: forms for id_, (_, forms) in unit_messages(language, room).items()}
        leaks += [id_ for id_, forms in messages.items() if FORBIDDEN.search(re.sub(r"\{.*?\}", "", " ".join(forms)))]
    assert leaks == ["workloads.seats"]  # the help for the key of that name


def test_wording_for_a_unit_needs_no_other_parameters():
    for room in ROOMS:
        for id_, (_, forms) in unit_messages("en", room).items():
            given = i18n.placeholders_in("".join(i18n.catalogue(room)[id_]))
            assert not given & i18n.UNIT_PLACEHOLDERS, id_
            assert i18n.placeholders_in("".join(forms)) <= given | i18n.UNIT_PLACEHOLDERS | {"purpose"}, id_


def test_words_travel_with_a_task():
    task = partial(tr, "display.value-seats", count=2)
    with using_level_words(hotel("room").words):
        named = pack_task(task)
    plain = pack_task(task)
    assert [unpack_result(run_packed_task(packed)) for packed in (named, plain)] == ["2 rooms left", "2 seats left"]


@pytest.mark.slow
@pytest.mark.parametrize("source", [HOTEL, ARCADE], ids=["hotel", "arcade"])
def test_words_change_no_result(source, tmp_path):
    plain = re.sub(r"(?m)^(unit|debrief):.*", "", source)
    path = tmp_path / "level.yaml"
    results = []
    for text in (source, plain):
        path.write_text(text, encoding="utf-8")
        printed = json.loads(capgame("run", str(path), "--json").stdout)
        results.append({key: printed[key] for key in ("level", "digest", "anomalies")})
    assert results[0] == results[1]
    with using_level_words(load(source).words):  # as in the game
        played = run_level(load(source)).result
    assert played.digest == results[1]["digest"]
    assert [wrong.sentence for wrong in played.anomalies] == [wrong["sentence"] for wrong in results[1]["anomalies"]]


@pytest.mark.slow
@pytest.mark.parametrize("language", ["en", "zh_CN"])
@pytest.mark.parametrize("source", [HOTEL, ARCADE], ids=["hotel", "arcade"])
def test_reports_use_the_unit_and_the_places(source, language):
    with using_language(language):
        captured = capture(source, strategy="primary-backup", moves=["5s promote n3"])
        data = playback_data(captured)
        texts = [markdown_report(captured), social_card(captured), asciicast(captured)]
    texts += [wrong["sentence"] + wrong["why"] + wrong["name"] for wrong in data["products"][0]["wrongs"]]
    assert forbidden_lines("\n".join(texts).replace(captured.code, "")) == []
    assert "LISBON" in texts[0]
    drawn = {text for _, elements in data["drawings"]["runs"] for _, _, text in elements}
    assert {"LOBBY(us)", "LISBON(eu)"} <= drawn  # an element leaves out the spaces


@pytest.mark.slow
@pytest.mark.parametrize(("promise", "ticks"), [("99%", ["0", ">0"]), ("50%", ["0", "5", ">5"])])
def test_harm_axis_has_distinct_labels(promise, ticks):
    """Half of 115 requests is 57 points, which is five rooms at 10 each."""
    captured = capture(HOTEL.replace("seat: 10}", f"seat: 10, resurrected-item: 10}}, correctness: {promise}"))
    assert re.findall(r"(\S*)┤", "\n".join(comparison_text(captured))) == ticks


@pytest.mark.parametrize(("source", "words"), [(HOTEL, "was promised a room"), (ARCADE, r"by \d+ tokens")])
def test_failed_test_explains_a_wrong_answer_in_the_unit(source, words):
    lines = explain_failure([run_with_api(load(source))], "")
    assert re.search(words, " ".join(" ".join(lines[-3:]).split()))


@pytest.mark.slow
@pytest.mark.parametrize("language", ["en", "zh_CN"])
@pytest.mark.parametrize("kind", STORIES)
def test_run_and_reports_have_no_default_noun(kind, language, tmp_path):
    path = tmp_path / "clinic.yaml"
    path.write_text(clinic(kind), encoding="utf-8")
    with using_language(language):
        captured = capture(clinic(kind))
        texts = [markdown_report(captured).replace(captured.code, ""), social_card(captured), asciicast(captured)]
        wrongs = playback_data(captured)["products"][0]["wrongs"]
    texts += [wrong["sentence"] + wrong["why"] + wrong["name"] for wrong in wrongs]
    texts.append(capgame("run", str(path), "--account", "--lang", language).stdout)
    assert wrongs
    assert default_nouns(kind, "\n".join(texts)) == []


@pytest.mark.slow
def test_people_change_no_stored_sentence():
    level = load(clinic("tickets"))
    plain = run_level(level, strategy="crdt").result
    with using_level_words(level.words):  # as in the game
        played = run_level(level, strategy="crdt").result
    assert (played.digest, played.anomalies) == (plain.digest, plain.anomalies)
    assert any("customer" in wrong.sentence for wrong in plain.anomalies)


def test_lost_update_is_told_with_the_levels_unit_person_and_thing(tmp_path):
    path = tmp_path / "clinic.yaml"
    path.write_text(clinic("counter").replace("add: 80%, read: 20%, retry: 1", "add: 100%"), encoding="utf-8")
    text = " ".join(capgame("run", str(path)).stdout.split())
    assert "LOST DOSES (correctness)" in text
    assert re.search(r"A nurse in \w+ added a dose to the chart, but it disappeared", text)


@pytest.mark.parametrize(
    ("people", "sentence"),
    [
        ("{list: the matron, reserve: an orderly}", "Orderlies in EU still go to n1, the former primary."),
        ("{reserve: Dad, list: a passer-by}", "Passers-by in EU still go to n1, the former primary."),
        ("{reserve: 'a {role}'}", "{role}s in EU still go to n1, the former primary."),
        ("{reserve: Dad}", "Customers in EU still go to n1, the former primary."),
    ],
)
def test_first_kind_of_person_stands_for_all_customers(people, sentence):
    level = load(HOTEL.replace("things:", f"people: {people}, things:"))
    with using_level_words(level.words):
        assert tr("headline.still-asks", group="EU", node="n1", role="primary") == sentence


@pytest.mark.parametrize(("keys", "words"), [(1, "old version of the chart"), (3, r"old version of chart k\d")])
def test_register_is_told_with_the_levels_thing(keys, words, tmp_path):
    path = tmp_path / "clinic.yaml"
    path.write_text(clinic("register").replace("keys: 1", f"keys: {keys}"), encoding="utf-8")
    assert re.search(words, " ".join(capgame("run", str(path), "--strategy", "crdt").stdout.split()))


def test_omitted_items_are_counted_in_the_unit():
    level = load(HOTEL)
    run = run_level(level)
    text = " ".join(item_lines(ScoredRun(level, run.result), account_of(run), max_items=0))
    assert re.search(r"more items? holds? .*room", text)


def test_unit_inside_the_workload_is_sent_to_the_top_level():
    with pytest.raises(BadInput) as caught:
        load(BARE + SERVICE + "workload: {kind: tickets, seats: 90, reserve: 100%, unit: room}")
    assert [problem.advice for problem in caught.value.problems] == [tr("spelling.top", key="unit")]


def test_customer_is_named_by_region_and_not_by_session():
    level = load(BARE + SERVICE + "workload: {kind: tickets, seats: 90, reserve: 50%, list: 50%}")
    run = run_level(level)
    item = account_of(run).items[0]
    assert run.result.anomalies[0].sentence.startswith("eu-west-11 listed e0")
    for describe in (describe_first_case, illustrate_item):
        assert "A customer in EU-WEST-1 saw an outdated list" in describe(ScoredRun.of(run), item)


@pytest.mark.parametrize(
    ("region", "width", "title"),
    [("eu", 11, "EUROPE (eu)"), ("eu", 10, "EU"), ("door", 30, "DOOR")],
)
def test_map_title_always_shows_what_to_type(region, width, title):
    with using_level_words(LevelWords(places=(("eu", "Europe"), ("door", "the door")))):
        assert region_title(region, width) == title


@pytest.mark.parametrize("language", ["en", "zh_CN"])
def test_folded_chinese_has_no_spaces_inside_words(language):
    level = load(HOTEL + "title: 第一章 分店\nstory: >\n  共用一本账\n  本，\n  n1 的光缆被挖\n  断。\n")
    with using_language(language):
        assert tr_prose(level.story).strip() == "共用一本账本，n1 的光缆被挖断。"
        assert tr_prose(level.title) == "第一章 分店"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("source", "name", "unit"), [(HOTEL, "hotel", "rooms"), (ARCADE, "arcade", "tokens")], ids=["hotel", "arcade"]
)
def test_unit_travels_in_a_replay_to_every_command(source, name, unit, tmp_path):
    path = tmp_path / f"{name}.yaml"
    path.write_text(source, encoding="utf-8")
    first = str(tmp_path / "first.capreplay")
    second = str(tmp_path / "second.capreplay")
    printed = [
        capgame("run", str(path), "--strategy", "primary-backup", "--move", "5s promote n3", "--save", first),
        capgame("run", str(path), "--save", second),
    ]
    path.unlink()
    printed += [capgame("replay", first), capgame("diff", first, second)]
    for result in printed:
        assert forbidden_lines(result.stdout) == []
        assert unit in result.stdout, result.stderr


def test_a_lost_cancellation_is_counted_in_the_unit_of_the_tickets():
    with using_level_words(load_text(HOTEL).words):
        assert anomaly_name("resurrected-item", 2) == "resurrected rooms"
