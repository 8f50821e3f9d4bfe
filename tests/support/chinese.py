"""A short level written in Chinese, with some other scripts and emoji."""

from functools import cache

import polib
import pytest

from capgame.i18n import CATALOGUE_FOLDER, PROSE, languages, messages, translation
from capgame.i18n.catalogues import without_unit
from capgame.levels.level import Level
from capgame.levels.loader import load_text

PAGE = "欧洲来电话了。美国那边毫无察觉。"
TEXT = f"""
capgame: 1
id: guang-lan
title: 光缆断了，谁来值班？🚨
act: 1
teaches: 要么有人干等，要么有人拿到错的答案。
story: >
  凌晨两点十三分，光缆断了，今晚你值班。「選ぶのはあなたです」。한국어로도 읽을 수 있습니다. Cafe\u0301 ⚠️ 👩‍💻 🇨🇳
cluster:
  regions:
    美国: {{nodes: 主库 n2, clients: 10/s}}
    欧洲: {{nodes: n3, clients: 5/s}}
  rtt: {{inside: 2ms, 美国~欧洲: 80ms}}
strategies: {{raft: {{leader: 主库}}, pb-async: {{is: primary-backup, primary: 主库, replication: async}}}}
workload: {{kind: register, keys: 4, reads: 70%}}
deadline: 400ms
duration: 8s
seed: KIWI
faults: [{{at: 2s, for: 4s, cut: n3 | 主库 n2, say: {PAGE}}}]
moves: {{budget: 3, allow: [route]}}
score: {{uptime: 80%, truth: 99%}}
plays: [{{name: reference, strategy: raft, moves: [page 1 + 1s route 欧洲 主库], expect: [outcome is won]}}]
hints: [一组顾客问的是你让他们去问的那台机器。远，比近慢。]
debrief:
  aha: 定理切开的是副本，不一定是顾客。
  ask: 你自己的哪些顾客还能去健康的区域？
  sources: [《数据密集型应用系统设计》]
"""


@cache
def level() -> Level:
    return load_text(TEXT, "guang-lan.yaml")


@cache
def _last_translated(language: str, room: str) -> dict[str, tuple[str, ...]]:
    path = CATALOGUE_FOLDER / language / f"{room}.po"
    if room == PROSE or language not in languages() or not path.is_file():
        return translation(language, room)
    entries = (entry for entry in polib.pofile(str(path)) if entry.msgstr or any(entry.msgstr_plural.values()))
    forms = {entry.msgctxt: tuple(entry.msgstr_plural.values()) or (entry.msgstr,) for entry in entries}
    return {id_: tuple(map(without_unit, texts)) for id_, texts in forms.items()}


@pytest.fixture
def last_translated(monkeypatch: pytest.MonkeyPatch) -> None:
    """Use outdated translations too, so that rewording an English message doesn't fail tests of the Chinese screens."""
    monkeypatch.setattr(messages, "translation", _last_translated)
