// Operations as bars from call to return, a row for each session. What is seen is a function of `data` and [from, until].

const ROW = 26, LABELS = 96, ROWS_MOST = 60, BARS_MOST = 1500;

let data, bars, counts, byId, begin, end, from, until, chosen = -1;

async function start() {
  data = await load();
  bars = data.lanes.flatMap((lane, row) => lane.bars.map(([id, text, at, ended, fate, node]) => ({ id, text, at, ended, fate, node, row })));
  byId = new Map(bars.map((bar) => [bar.id, bar]));
  begin = bars.reduce((first, bar) => Math.min(first, bar.at), bars.length ? Infinity : 0);
  end = bars.reduce((last, bar) => Math.max(last, bar.ended ?? bar.at), begin + 1);
  const place = (at) => Math.min(119, Math.floor((120 * (at - begin)) / (end - begin)));
  counts = new Array(120).fill(0);
  for (const bar of bars) counts[place(bar.at)]++;
  listen();
  if (data.anomalies.length) choose(0);
  else look(begin, bars.length > 150 ? begin + (end - begin) * (150 / bars.length) : end);
}

const when = (at) => (data.timed ? `${(at / SECOND).toFixed(3)} s` : say("browser.event", { number: Math.round(at) }));

function choose(place) {
  chosen = (place + data.anomalies.length) % data.anomalies.length;
  const proof = proved(), first = Math.min(...proof.map((bar) => bar.at)), last = Math.max(...proof.map((bar) => bar.ended ?? bar.at));
  if (!proof.length || bars.length <= 24) return look(begin, end);
  const least = ((end - begin) * 24) / Math.max(24, bars.length), span = Math.max(last - first, least);
  look(first - span * 0.25, last + span * 0.25);
}

const proved = () => (data.anomalies[chosen]?.proof ?? []).map((id) => byId.get(id)).filter(Boolean);

function look(left, right) {
  const span = Math.min(end - begin, Math.max(right - left, (end - begin) / 1e5)) * 1.0, middle = (left + right) / 2;
  from = Math.max(begin, Math.min(middle - span / 2, end - span));
  until = from + span;
  show();
}

function show() {
  const width = $("room").clientWidth, across = (at) => LABELS + ((width - LABELS - 8) * (at - from)) / (until - from);
  const proof = new Set(proved()), charged = proved()[0];
  const seen = bars.filter((bar) => bar.at <= until && (bar.ended ?? end) >= from);
  // Those of the proof stand first, then who begins something here, and last who only waits for an answer since long ago.
  const inOrder = (some) => [...new Set(some.map((bar) => bar.row))].sort((a, b) => a - b);
  const there = [...new Set([...inOrder([...proof]), ...inOrder(seen.filter((bar) => bar.at >= from)), ...inOrder(seen)])].slice(0, ROWS_MOST);
  const thinned = Math.ceil(seen.length / BARS_MOST); // from afar one bar hides the next
  const rowOf = new Map(there.map((row, place) => [row, place])), height = there.length * ROW + 30;
  $("bars").setAttribute("viewBox", `0 0 ${width} ${height}`);
  $("bars").replaceChildren(...[
    data.happenings.map((it) => drawHappening(it, across, width, height)),
    drawJoin(proved(), rowOf, across),
    there.map((row, place) => [
      s("path", { d: `M${LABELS} ${place * ROW + 30}H${width - 8}`, stroke: "var(--faint)" }),
      s("text", { x: 0, y: place * ROW + 34, fill: "var(--muted)", "font-size": 12 }, clip(data.lanes[row].name, 12))]),
    [...seen.filter((bar, i) => i % thinned === 0 && rowOf.has(bar.row) && !proof.has(bar)), ...proof].map((bar) => drawBar(bar, rowOf.get(bar.row), across, width, proof, charged)),
  ].flat(4).filter(Boolean));
  showWhole(width);
  const anomaly = data.anomalies[chosen];
  $("sentence").textContent = anomaly ? anomaly.sentence : "";
  $("which").textContent = anomaly ? say("browser.nth-anomaly", { kind: anomaly.kind, place: chosen + 1, all: data.anomalies.length }) : data.lanes.length ? "" : say("browser.no-operations");
  $("next").disabled = $("before").disabled = !data.anomalies.length;
  $("span").textContent = say("browser.span", { from: when(from), until: when(until) }) + (thinned > 1 ? say("browser.thinned", { thinned }) : "");
  tell();
}

const HUES = { ok: "ok_fill", late: "unanswered_fill", refused: "unanswered_fill", unknown: "unanswered_fill", wrong: "wrong" };

function drawBar(bar, row, across, width, proof, charged) {
  const x = Math.max(LABELS, across(bar.at)), right = Math.min(width - 8, bar.ended == null ? width : across(bar.ended));
  const long = Math.max(3, right - x), y = row * ROW + 20, lit = proof.has(bar), hue = bar === charged ? "wrong" : lit ? "you" : HUES[bar.fate];
  const fits = 7.3 * cells(bar.text) + 8 < long, label = Math.min(x + 5, fits ? Infinity : width - 7.3 * cells(bar.text) - 10);
  const tip = `${data.lanes[bar.row].name}: ${bar.text}${bar.node ? `, ${bar.node}` : ""}\n${say("browser.span", { from: when(bar.at), until: bar.ended == null ? say("browser.unknown-end") : when(bar.ended) })}\n${term(bar.fate)}`;
  return s("g", { "data-tip": tip, opacity: proof.size && !lit ? 0.5 : 1 },
    s("rect", { x, y, width: long, height: 20, rx: 3, fill: `var(--${hue})`, "stroke-dasharray": "4 3", stroke: bar.ended == null ? "var(--unanswered)" : "none" }),
    lit && !fits && s("rect", { x: label - 5, y, width: 7.3 * cells(bar.text) + 10, height: 20, rx: 3, fill: `var(--${hue})` }),
    (fits || lit) && s("text", { x: label, y: y + 14, "font-size": 12, fill: lit ? "var(--background)" : "var(--text)", "font-weight": lit ? 700 : 400 }, bar.text));
}

function drawJoin([one, other], rowOf, across) {
  if (!one || !other) return null;
  const at = (bar) => `${Math.max(LABELS, across(bar.at))} ${rowOf.get(bar.row) * ROW + 30}`;
  return s("path", { d: `M${at(other)}L${at(one)}`, stroke: "var(--wrong)", "stroke-dasharray": "3 4", "stroke-width": 1.5, "pointer-events": "none" });
}

function drawHappening([text, at, ends, kind], across, width, height) {
  if (at > until || (ends ?? end) < from) return null;
  const x = Math.max(LABELS, across(at)), long = Math.max(2, Math.min(width - 8, across(ends ?? end)) - x), hue = kind === "move" ? "you" : "fault";
  return s("g", { "data-tip": `${kind}: ${text}\n${ends == null ? when(at) : say("browser.span", { from: when(at), until: when(ends) })}` },
    s("rect", { x, y: 0, width: long, height, fill: `var(--${hue}_band)`, opacity: 0.4 }),
    s("text", { x: x + 4, y: 12, "font-size": 11, fill: `var(--${hue})` }, clip(text, Math.max(1, Math.floor(long / 6.8)))));
}

// How many were under way all along, where the anomalies are, and which part is looked at.
function showWhole(width) {
  const most = Math.max(...counts, 1), across = (at) => (width * (at - begin)) / (end - begin);
  $("whole").setAttribute("viewBox", `0 0 ${width} 44`);
  $("whole").replaceChildren(
    ...counts.map((count, i) => s("rect", { x: (width * i) / 120, y: 32 - (30 * count) / most, width: width / 120 - 1, height: (30 * count) / most, fill: "var(--ok_fill)" })),
    ...data.anomalies.map((it, i) => s("path", { d: `M${across((byId.get(it.proof[0]) ?? it).at)} 33l4 8h-8z`, fill: "var(--wrong)", opacity: i === chosen ? 1 : 0.5 })),
    s("rect", { x: across(from), y: 1, width: Math.max(4, across(until) - across(from)), height: 42, rx: 3, fill: "none", stroke: "var(--you)", "stroke-width": 2 }));
}

function listen() {
  const zoom = (by) => { const middle = (from + until) / 2, half = ((until - from) / 2) * by; look(middle - half, middle + half); };
  const slide = (by) => look(from + (until - from) * by, until + (until - from) * by);
  const next = (by) => data.anomalies.length && choose(chosen + by);
  $("next").onclick = () => next(1);
  $("before").onclick = () => next(-1);
  $("closer").onclick = () => zoom(0.6);
  $("further").onclick = () => zoom(1.7);
  $("all").onclick = () => look(begin, end);
  const point = (event) => {
    if (!event.buttons) return;
    const { left, width } = $("whole").getBoundingClientRect(), at = begin + ((end - begin) * (event.clientX - left)) / width, half = (until - from) / 2;
    look(at - half, at + half);
  };
  $("whole").onpointerdown = (event) => { $("whole").setPointerCapture(event.pointerId); point(event); };
  $("whole").onpointermove = point;
  let held = null;
  $("bars").onpointerdown = ({ clientX }) => { held = { clientX, from, until }; };
  addEventListener("pointerup", () => { held = null; });
  $("bars").onpointermove = ({ clientX, buttons }) => {
    if (!held || !buttons) return;
    const by = ((held.clientX - clientX) * (held.until - held.from)) / ($("room").clientWidth - LABELS);
    look(held.from + by, held.until + by);
  };
  const acts = { ArrowLeft: () => slide(-0.2), ArrowRight: () => slide(0.2), "+": () => zoom(0.6), "=": () => zoom(0.6), "-": () => zoom(1.7), Home: () => look(begin, end), w: () => next(1), W: () => next(-1) };
  addEventListener("keydown", (event) => {
    if (event.ctrlKey || event.metaKey || event.altKey || !acts[event.key]) return;
    event.preventDefault();
    acts[event.key]();
  });
  let wide = 0;
  new ResizeObserver(([{ contentRect }]) => {
    if (wide && Math.abs(contentRect.width - wide) > 1) show();
    wide = contentRect.width;
  }).observe($("room"));
}

start().catch((error) => { $("broken").hidden = false; console.error(error); });
