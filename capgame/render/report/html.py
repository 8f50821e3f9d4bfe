"""Self-contained HTML pages, with their style, script and data inline.

1. The Content-Security-Policy allows only the inline style and script, by hash, and no network requests.
2. Untrusted text is either escaped or part of the packed data, which the scripts only insert as text nodes.
3. The colours come from `render/palette.py` and follow the reader's light or dark preference.
"""

from __future__ import annotations

import base64
import hashlib
import json
import re
import zlib
from collections.abc import Mapping, Sequence
from dataclasses import asdict
from html import escape
from importlib.resources import files

from capgame.errors import sanitize
from capgame.i18n import catalogue, current_language, tr, translation
from capgame.render.palette import DARK_PALETTE, LIGHT_PALETTE, Palette
from capgame.runtime.file_kinds import REPORT_GENERATOR, with_checksum_comment

_PLACEHOLDER = re.compile(r"""\{\{(?:(\w+)|["']([\w.-]+)["'])\}\}""")  # {{field}} or {{"message.id"}}
_MESSAGE_ID = re.compile(r'"((?:browser|cli|pages|words)\.[\w-]+)"')


class Markup(str):
    """A field that is already escaped, and is inserted as it is."""

    __slots__ = ()


def interactive_page(title: str, body: str, fields: Mapping[str, str], scripts: Sequence[str], data: object) -> str:
    """Return a page built from the `body` template and `scripts` in `web/`, with `fields` inserted as text."""

    def fill(match: re.Match[str]) -> str:
        text = fields[match[1]] if match[1] else tr(match[2], **fields)
        return text if isinstance(text, Markup) else escape_html(text)

    filled = _PLACEHOLDER.sub(fill, _read_asset(body))
    tooltip = '<div id="tip" role="tooltip" hidden></div>'
    data_element = f'<script type="application/octet-stream" id="data">{pack_data(data)}</script>'
    return html_document(
        title, f"{filled}\n{tooltip}\n{data_element}", _embed_messages("\n".join(map(_read_asset, scripts)))
    )


def _embed_messages(script: str) -> str:
    """Return `script` with translations of the messages it references and of all terms."""
    messages: dict[str, tuple[str, ...]] = {message_id: (tr(message_id),) for message_id in catalogue("terms")}
    for message_id in _MESSAGE_ID.findall(script):
        namespace = message_id.partition(".")[0]
        messages[message_id] = (
            translation(current_language(), namespace).get(message_id) or catalogue(namespace)[message_id]
        )
    encoded = json.dumps(messages, ensure_ascii=False).replace("<", r"\u003c")
    return script.replace("const WORDS = {};", f"const WORDS = {encoded};", 1)


def html_document(title: str, body: str, script: str = "", generator: str = REPORT_GENERATOR) -> str:
    """Return a complete document. `body` is markup, so the caller must escape any untrusted text in it."""
    style = f"{_colour_css()}\n{_read_asset('page.css')}"
    allowed = f"style-src {_csp_hash(style)}" + (f"; script-src {_csp_hash(script)}" if script else "")
    policy = f"default-src 'none'; {allowed}; base-uri 'none'; form-action 'none'"
    script_element = f"<script>{script}</script>\n" if script else ""
    language = current_language().replace("_", "-")
    document = f"""<!doctype html>
<html lang="{language}"><head><meta charset="utf-8"><meta name="generator" content="{escape_html(generator)}">
<meta http-equiv="Content-Security-Policy" content="{policy}">
<meta name="viewport" content="width=device-width, initial-scale=1"><meta name="color-scheme" content="dark light">
<title>{escape_html(title)}</title>
<style>{style}</style></head><body>
{body}
{script_element}</body></html>
"""
    return with_checksum_comment(document, generator)


def html_table(head: Sequence[object], *rows: Sequence[object]) -> str:
    """Return a table of plain text, which this escapes."""

    def line(tag: str, cells: Sequence[object]) -> str:
        return f"<tr>{''.join(f'<{tag}>{escape_html(str(cell))}</{tag}>' for cell in cells)}</tr>"

    body = "\n".join(line("td", row) for row in rows)
    return f'<div class="wide"><table><thead>{line("th", head)}</thead><tbody>\n{body}\n</tbody></table></div>'


def pack_data(data: object) -> str:
    """Return `data` as deflated JSON in base64. Consecutive frames are similar and compress well."""
    text = json.dumps(data, separators=(",", ":"), ensure_ascii=False)
    return base64.b64encode(zlib.compress(text.encode(errors="replace"))).decode("ascii")


def escape_html(text: str) -> str:
    """Sanitize and escape text for use in markup and attributes."""
    return escape(sanitize(str(text)))


def _read_asset(name: str) -> str:
    return files("capgame.render.report").joinpath("web", name).read_text("utf-8")


def _csp_hash(text: str) -> str:
    return f"'sha256-{base64.b64encode(hashlib.sha256(text.encode()).digest()).decode('ascii')}'"


def _colour_css() -> str:
    dark = f":root {{ {_css_variables(DARK_PALETTE)} }}"
    light = f":root {{ {_css_variables(LIGHT_PALETTE)} }}"
    return f"{dark}\n@media (prefers-color-scheme: light) {{ {light} }}"


def _css_variables(palette: Palette) -> str:
    return " ".join(f"--{name}: {colour};" for name, colour in asdict(palette).items())
