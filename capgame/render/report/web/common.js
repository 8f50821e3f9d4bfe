"use strict";
// What every page needs: elements, the data that travels in it, and words for whatever the pointer or the focus is on.
// Texts only ever become text nodes and attributes: nothing that came from outside is parsed as markup.

const SVG = "http://www.w3.org/2000/svg";
const SECOND = 1e6; // instants are microseconds

function make(space, name, attributes, children) {
  const made = space ? document.createElementNS(space, name) : document.createElement(name);
  for (const [key, value] of Object.entries(attributes ?? {})) if (value != null && value !== false) made.setAttribute(key, value);
  made.append(...children.flat(3).filter((child) => child != null && child !== false));
  return made;
}
const h = (name, attributes, ...children) => make(null, name, attributes, children);
const s = (name, attributes, ...children) => make(SVG, name, attributes, children);
const $ = (id) => document.getElementById(id);

const clock = (at) => `${Math.floor(at / SECOND / 60)}:${String(Math.floor((at / SECOND) % 60)).padStart(2, "0")}`;
const tenths = (at) => `${clock(at)}.${Math.floor((at / SECOND) * 10) % 10}`;
const percent = (share) => `${+(Math.floor(share * 10000 + 1e-6) / 100).toFixed(2)}%`; // 100% means all of it
const WORDS = {}; // sentences by id, each with its forms for one and for many: html.py puts them in
function say(id, named = {}) {
  const form = WORDS[id].at(named.count === 1 ? 0 : -1);
  return form.replace(/\{(\w+)\}/g, (_, name) => (name === "count" ? named.count.toLocaleString("en") : named[name]));
}
const term = (word) => WORDS[`terms.${word}`]?.[0] ?? word; // a role, a state, what became of a request
// Chinese, Japanese and Korean letters and most emoji are as wide as two others; an accent belongs to its letter.
const WIDE = /[\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}\p{Script=Hangul}\p{Emoji_Presentation}\u3000-\u303f\uff01-\uff60]/u;
const letters = (text) => (Intl.Segmenter ? Array.from(new Intl.Segmenter().segment(text), (it) => it.segment) : [...text]);
const cells = (text) => letters(text).reduce((sum, letter) => sum + (WIDE.test(letter) ? 2 : 1), 0);
function clip(text, most) {
  if (cells(text) <= most) return text;
  const kept = letters(text);
  while (kept.length > 1 && cells(kept.join("")) >= most) kept.pop();
  return `${kept.join("")}…`;
}
const calm = matchMedia("(prefers-reduced-motion: reduce)");

async function load() {
  const packed = Uint8Array.from(atob($("data").textContent.trim()), (letter) => letter.charCodeAt(0));
  const stream = new Blob([packed]).stream().pipeThrough(new DecompressionStream("deflate"));
  return new Response(stream).json();
}

// ── words for a thing: [data-tip], by pointer, finger or keyboard

const tip = $("tip");
let pointed = null;

function tell() {
  const at = pointed && document.elementFromPoint(pointed.x, pointed.y)?.closest("[data-tip]");
  tip.hidden = !at;
  if (at) place(at.dataset.tip, pointed.x, pointed.y);
}
function place(text, x, y) {
  if (tip.textContent !== text) tip.textContent = text;
  const { width, height } = tip.getBoundingClientRect();
  tip.style.left = `${Math.max(6, Math.min(x + 14, innerWidth - width - 6))}px`;
  tip.style.top = `${y + 18 + height > innerHeight ? Math.max(6, y - height - 12) : y + 18}px`;
}
addEventListener("pointermove", (event) => { pointed = event; tell(); });
addEventListener("pointerdown", (event) => { pointed = event; tell(); });
document.documentElement.addEventListener("pointerleave", () => { pointed = null; tell(); });
addEventListener("focusin", (event) => {
  if (!event.target.dataset?.tip || !event.target.matches(":focus-visible")) return;
  const { left, bottom } = event.target.getBoundingClientRect();
  tip.hidden = false;
  place(event.target.dataset.tip, left, bottom);
});
addEventListener("focusout", () => { tip.hidden = true; });
