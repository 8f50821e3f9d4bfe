// Plays a shift back. What is on the page is a function of `film`, the product that is looked at, the selected region and `now`.

const SPEEDS = [0.1, 0.25, 0.5, 1, 2, 4, 8];
const SORTS = { w: "wrong answer", p: "page", m: "move", e: "event" };

const narrow = matchMedia("(max-width: 680px)");

let film, product, map, timeline, flights, marks;
let now = 0, speed = 1, playing = false, before = 0, shown = -1, selected = "";

async function begin() {
  film = await load();
  product = film.products[film.worst];
  if (film.products.length > 1) {
    $("product").append(...film.products.map((each, i) => h("option", { value: i, selected: i === film.worst }, each.name)));
    $("product").hidden = false;
  }
  $("speed").append(...SPEEDS.map((each) => h("option", { value: each, selected: each === 1 }, `${each}×`)));
  const trouble = film.fault_starts[0];
  const asked = Number(/^#t=([\d.]+)$/.exec(location.hash)?.[1]) * SECOND;
  now = Math.min(asked || (trouble == null ? 0 : trouble + 2 * SECOND), film.until);
  listen();
  turn(film.worst);
  if (asked) $("budgets").scrollIntoView();
}

function turn(place) {
  product = film.products[place];
  marks = {
    w: product.wrongs.map((wrong) => wrong.at),
    p: film.log.filter(([, kind]) => kind === "fault").map(([at]) => at),
    m: film.moves.filter(([, , done]) => done).map(([at]) => at),
  };
  marks.e = [0, ...marks.w, ...marks.p, ...marks.m, ...film.log.map(([at]) => at), ...film.fault_starts, film.until];
  for (const sort of Object.keys(marks)) marks[sort] = [...new Set(marks[sort].map((at) => Math.min(at, film.until)))].sort((a, b) => a - b);
  for (const button of document.querySelectorAll("[data-to]")) button.disabled = !marks[button.dataset.to].length;
  setUpDrawings();
}

// ── the page as it stands

function setUpDrawings() {
  ({ map, timeline } = narrow.matches ? product.narrow : product.wide);
  setUpMap(map);
  setUpTimeline(timeline);
  $("strategy").textContent = product.strategy;
  $("marks").hidden = !map.shows_copies;
  $("drawings").style.setProperty("--all-rows", map.height + timeline.rows.length);
  flights = seenFlights(product.flights, speed, map);
  shown = -1;
  show();
}

function show() {
  const place = Math.max(0, product.at.findLastIndex((at) => at <= now));
  if (place !== shown) showFrame(place);
  $("dots").replaceChildren(...(calm.matches ? [] : drawFlights(map.networks[map.frames[place].network], flights, now)));
  showPlayhead(timeline, now);
  if ($("clock").firstChild.data === tenths(now)) return;
  $("clock").firstChild.data = tenths(now);
  $("scrub").value = now / SECOND;
  $("scrub").setAttribute("aria-valuetext", say("browser.moment-of", { now: tenths(now), until: clock(film.until) }));
  showButton();
}

function showButton() {
  $("play").textContent = say(playing ? "browser.pause" : now >= film.until ? "browser.again" : "browser.play");
}

function showFrame(place) {
  shown = place;
  const frame = product.frames[place];
  showMap(map.frames[place], frame, selected);
  const over = now >= film.until, [uptime, truth, score] = over ? came() : product.stands[place];
  showBudget("uptime", product.uptime, uptime);
  showBudget("truth", product.truth, truth);
  $("score").textContent = say(over ? "browser.score" : "browser.score-so-far", { score });
  const [tag, mood, sentence] = frame.headline;
  $("tag").textContent = tag;
  $("tag").className = `tag ${mood}`;
  $("sentence").textContent = sentence;
  showPager();
  showProof();
  showLegend(frame);
  showKnobs(frame);
  tell();
}

function came() {
  const left = ({ spent, budget }) => (budget ? Math.floor(1e6 * (1 - spent / budget)) : 1e6);
  return [left(product.uptime), left(product.truth), film.score];
}

function showBudget(name, half, left) {
  const lost = (1e6 - left) / 1e6 * half.budget;
  const label = say("browser.used", { share: `${Math.ceil((1e6 - left) / 1e4)}%` });
  $(`${name}-left`).textContent = label;
  $(`${name}-came`).hidden = now < film.until; // what the whole shift came to
  $(`${name}-bar`).style.width = `${100 - Math.max(0, left) / 1e4}%`;
  $(name).dataset.tip = say("browser.budget", { name: say(name === "uptime" ? "cli.head-uptime" : "cli.head-truth"), slo: percent(half.slo), budget: half.budget, spent: +lost.toFixed(1) });
}

const GLYPHS = { fault: "✕", late: "–", wrong: "≠", you: "▸", info: "·" };

function showPager() {
  const lines = film.log.filter(([at]) => at <= now || now >= film.until).slice(-9).reverse();
  $("pager").replaceChildren(...lines.map(([at, kind, text]) => h("li", { class: kind },
    h("time", {}, at > film.until ? say("pages.after") : tenths(at)), h("span", { class: kind }, GLYPHS[kind] ?? "·"), h("span", {}, text))));
  if (!lines.length) $("pager").append(h("p", { class: "empty" }, say("browser.no-pages")));
}

// The newest wrong answer, and the operations that cannot all be right, as bars from call to return.
function showProof() {
  const past = product.wrongs.filter((wrong) => wrong.at <= now || now >= film.until), wrong = past.at(-1);
  $("wrong-count").textContent = say("browser.in-hindsight", { past: past.length, all: product.wrongs.length });
  if (!wrong) return void $("proof").replaceChildren(h("p", { class: "empty" }, product.wrongs.length ? say("browser.none-yet") : say("pages.none-wrong")));
  const at = tenths(wrong.at);
  const verdict = wrong.why ? say("browser.why-wrong", { at, kind: wrong.kind, why: wrong.why }) : say("browser.kind-wrong", { at, kind: wrong.name });
  $("proof").replaceChildren(h("p", {}, wrong.sentence), h("p", {}, verdict), proofBars(wrong));
}

function proofBars({ proof }) {
  const operations = proof.toSorted((one, other) => one.at - other.at);
  const begin = operations[0].at, end = Math.max(...operations.map((op) => op.ended ?? op.at), begin + 1);
  const across = (at) => (98 * (at - begin)) / (end - begin); // in percent
  return h("ol", { "aria-label": say("browser.witness") }, operations.map((op) => {
    const x = across(op.at), width = Math.max(2, across(op.ended ?? end) - x);
    const bar = s("rect", { x: `${x}%`, width: `${width}%`, height: 7, rx: 2, fill: op === proof[0] ? "var(--wrong)" : "var(--ok)" });
    const who = say(op.node ? "browser.asked-answered" : "browser.asked", { at: tenths(op.at), who: op.who, node: op.node });
    return h("li", {}, h("b", {}, `${op.f} ${op.key} `), who, s("svg", { height: 7, "aria-hidden": true }, bar));
  }));
}

function showLegend({ legend }) {
  $("marks").replaceChildren(...legend.map(([text, colour]) => {
    const span = h("span", {}, text);
    span.style.color = colour;
    return span;
  }));
}

// What the operator may turn, as it stands now; and what the level is about: money, seats, locks.
function showKnobs({ knobs, things }) {
  const first = product.frames[0].knobs, turned = (name, value) => first.some((knob) => knob[0] === name && knob[1] !== value);
  $("knobs").replaceChildren(...knobs.map(([name, value]) => h("span", {}, `${name} `, h("b", { class: turned(name, value) ? "you" : null }, value))));
  $("stock").hidden = !things;
  if (!things) return;
  $("stock").replaceChildren(h("h2", {}, things[0], h("span", {}, things[1])), ...things[2].map(([name, text, share, wrong]) => h("p", { class: wrong ? "wrong" : null }, h("b", {}, name), ` ${text}`)));
}

// ── time

function go(to) {
  now = Math.max(0, Math.min(film.until, to));
  shown = -1;
  show();
}

function play(on = !playing) {
  if (on && now >= film.until) now = 0;
  playing = on;
  before = performance.now();
  showButton();
  if (on) requestAnimationFrame(tick);
  else link();
}

// The address of this very moment.
function link() {
  history.replaceState(null, "", `#t=${(now / SECOND).toFixed(2)}`);
}

function tick(at) {
  if (!playing) return;
  now = Math.min(film.until, now + Math.max(0, at - before) * 1000 * speed);
  before = at;
  if (now >= film.until) playing = false, shown = -1;
  show();
  if (!playing) showButton();
  if (playing) requestAnimationFrame(tick);
}

function jump(sort, back = false) {
  const found = back ? marks[sort].findLast((at) => at < now - 1) : marks[sort].find((at) => at > now + 1);
  if (found == null) return;
  if (playing) play(false);
  go(found);
  link();
}

function faster(by) {
  speed = SPEEDS[Math.max(0, Math.min(SPEEDS.length - 1, SPEEDS.indexOf(speed) + by))];
  $("speed").value = speed;
  flights = seenFlights(product.flights, speed, map);
}

// Selects the region under a click, or lets go of it.
function select({ target }) {
  selected = target.dataset.region === selected ? "" : target.dataset.region;
  go(now);
}

function listen() {
  $("scrub").max = film.until / SECOND;
  $("play").onclick = () => play();
  $("start").onclick = () => go(0);
  $("speed").onchange = () => { speed = Number($("speed").value); faster(0); };
  $("product").onchange = () => turn(Number($("product").value));
  $("scrub").oninput = () => go($("scrub").value * SECOND);
  for (const button of document.querySelectorAll("[data-to]")) button.onclick = () => jump(button.dataset.to, "back" in button.dataset);
  const drag = (event) => { if (event.buttons) go(timeAt(timeline, event)); };
  $("timeline").onpointerdown = (event) => { $("timeline").setPointerCapture(event.pointerId); drag(event); };
  $("timeline").onpointermove = drag;
  $("hotspots").onclick = select;
  $("hotspots").onkeydown = (event) => { if (event.key === "Enter") select(event); };
  narrow.onchange = setUpDrawings;
  addEventListener("keydown", press);
}

function press(event) {
  const { key, target } = event;
  if (event.ctrlKey || event.metaKey || event.altKey || target.matches("select")) return;
  const { top, bottom } = $("player").getBoundingClientRect();
  if (top > innerHeight / 2 || bottom < innerHeight / 2) return; // elsewhere on the page, keys scroll
  const step = (event.shiftKey ? 5 : 1) * SECOND;
  const acts = { " ": () => play(), ArrowLeft: () => go(now - step), ArrowRight: () => go(now + step), Home: () => go(0), End: () => go(film.until), "+": () => faster(1), "=": () => faster(1), "-": () => faster(-1), ",": () => go(now - SECOND / 4), ".": () => go(now + SECOND / 4) };
  if (key === " " && target.matches("button, summary")) return;
  const act = acts[key] ?? (SORTS[key.toLowerCase()] && (() => jump(key.toLowerCase(), event.shiftKey)));
  if (!act) return;
  event.preventDefault();
  act();
}

begin().catch((error) => { $("broken").hidden = false; console.error(error); });
