"""A playground as a share code, in the frame of `records/share_code.py` and the encoding of `records/code_body.py`.

    moves, time since the last move, pins, level text

It claims no result, so there is nothing to verify. The text has none of the level's plays and comments.
"""

from __future__ import annotations

from dataclasses import replace

from capgame.errors import BadInput, Problem
from capgame.game.operator.rules import check_move
from capgame.game.results.schema import RULES_VERSION
from capgame.i18n import tr
from capgame.levels.answers import without_answers
from capgame.levels.level import Level
from capgame.playground.fault_list import reduce_to_one_cause
from capgame.playground.settings import StrategySetting, make_setting
from capgame.playground.state import PlaygroundState
from capgame.records.code_body import ByteReader, MalformedCode, StringTable, deflate, encode_varint, inflate
from capgame.records.replay_file import MOVES_MAX
from capgame.records.share_code import (
    CONTENT_BYTES_MAX,
    PLAYGROUND_CODE_FORMAT,
    PLAYGROUND_FLAG,
    decode_frame,
    encode_frame,
)
from capgame.records.verification import load_embedded_level
from capgame.sim.moves.parser import parse_immediate_move
from capgame.strategies import STRATEGIES
from capgame.values.units import TENTH_US

PINS_MAX = 100
PIN_NAMES_MAX = 50_000  # characters in all, since the comparison shows each in full
# Part of the format: any change to it makes earlier codes unreadable.
_ZLIB_DICTIONARY = b"""\
story: teaches: majority: primary-backup: {primary: n1, crdt: {} causal: escrow: chain: model: linearizable
counter bank tickets cart add deposit withdraw balance reserve route tune pause: n2} crash: n1} cut: n1 | *}
    us: {nodes: n1 n2 n3, clients: 20/s}
    eu: {nodes: n4 n5, clients: 20/s}
  quorum: {n: 3, r: 1, w: 1, sloppy: off}
capgame: 1
id: playground
title: Playground
act: 1
cluster:
  regions:
    us: {nodes: n1 n2, clients: 0/s}
    eu: {nodes: n3, clients: 0/s}
  rtt: {inside: 2ms, us~eu: 80ms}
strategies:
  raft: {leader: n1}
workload: {kind: register, reads: 70%}
duration: 90s
seed: KIWI
deadline: 400ms
faults:
  - {at: 4s, for: 10s, cut: eu | us}
requests:
  - {at: 2s, to: n1, op: write, key: x, value: 1}
  - {at: 12s, to: n3, op: read, key: x}
score: {uptime: 90%, correctness: 99%}
"""


def encode_playground(state: PlaygroundState) -> str:
    """Raises BadInput if it is too large for a code."""
    if len(state.pins) > PINS_MAX:
        raise BadInput(
            Problem("pins", str(len(state.pins)), tr("records.few-pins", limit=PINS_MAX), tr("records.unpin"))
        )
    content = PLAYGROUND_FLAG + deflate(_write_body(state), _ZLIB_DICTIONARY)
    if len(content) > CONTENT_BYTES_MAX:
        raise BadInput(Problem("code", state.level.id, tr("records.a-small-level"), tr("records.share-level-file")))
    return encode_frame(content, RULES_VERSION, PLAYGROUND_CODE_FORMAT)


def decode_playground(text: str, name: str = "code") -> PlaygroundState:
    """Return the state in which the first code in a text opens: at 0:00, or at the sender's time if it has moves.

    Raises BadInput, or Undecided if a newer capgame wrote it.
    """
    _, content = decode_frame(text, name, PLAYGROUND_CODE_FORMAT)
    try:
        return _opening_state(_read_content(content), name)
    except MalformedCode:
        raise BadInput(Problem(name, "", tr("records.of-a-playground"), tr("records.only-capgame"))) from None
    except BadInput as error:
        raise BadInput(*(replace(problem, where=problem.where or name) for problem in error.problems)) from None


def _write_body(state: PlaygroundState) -> bytes:
    past, pins, strings = state.past, state.pins, StringTable()
    moves = [(at, move) for at, move in past.moves if at <= past.until]  # an edit may have shortened the shift
    body, previous = encode_varint(len(moves)), 0
    for at, move in moves:
        body += encode_varint(at - previous) + strings.write(move.text)
        previous = at
    body += encode_varint(past.until - previous) + encode_varint(len(pins))
    for pin in pins:
        body += strings.write(pin.strategy) + encode_varint(len(pin.knobs))
        body += b"".join(strings.write(name) + strings.write(value) for name, value in pin.knobs)
    return body + without_answers(state.level).source.encode()


def _read_content(content: bytes) -> PlaygroundState:
    if content[:1] != PLAYGROUND_FLAG:
        raise MalformedCode
    body = ByteReader(inflate(content[1:], _ZLIB_DICTIONARY))
    at, moves = 0, []
    for _ in body.items(MOVES_MAX):
        at += body.number()
        moves.append((at, parse_immediate_move(body.text())))
    at += body.number()
    pins = tuple(StrategySetting(body.text(), tuple(body.knobs().items())) for _ in body.items(PINS_MAX))
    if sum(len(pin.name) for pin in pins) > PIN_NAMES_MAX:
        raise MalformedCode
    return PlaygroundState(body.remaining_text(), tuple(moves), at, pins)


def _opening_state(sent: PlaygroundState, name: str) -> PlaygroundState:
    text = reduce_to_one_cause(load_embedded_level(sent.text, tr("records.its-level", name=name)).source)
    config = PlaygroundState(text).config
    level = config.level
    if sent.at > level.duration_us:
        raise MalformedCode
    for _, move in sent.moves:
        check_move(config, move)
    pins = tuple(_checked_pin(level, pin) for pin in sent.pins)
    before_end = min(sent.at, level.duration_us - TENTH_US)  # at the very end, the debrief would cover the playground
    return PlaygroundState(text, sent.moves, max(before_end, sent.moves[-1][0]) if sent.moves else 0, pins)


def _checked_pin(level: Level, pin: StrategySetting) -> StrategySetting:
    """A strategy that is not loaded keeps its pin, and the comparison says what is missing."""
    if pin.strategy in STRATEGIES:
        return make_setting(level, pin.strategy, pin.presets)
    if not pin.name.isprintable():
        raise MalformedCode
    return pin
