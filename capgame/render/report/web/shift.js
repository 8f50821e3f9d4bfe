// Plays a shift back. What is on the page is a function of `film`, the product that is looked at, and `now`.

const SPEEDS = [0.1, 0.25, 0.5, 1, 2, 4, 8];
const SORTS = { w: "wrong answer", p: "page", m: "move", e: "event" };

let film, product, where, course, flights, marks;
let now = 0, speed = 1, playing = false, before = 0, shown = -1;

async function begin() {
  film = await load();
  product = film.products[film.worst];
  if (film.products.length > 1) {
    $("product").append(...film.products.map((each, i) => h("option", { value: i, selected: i === film.worst }, each.name)));
    $("product").hidden = false;
  }
  $("speed").append(...SPEEDS.map((each) => h("option", { value: each, selected: each === 1 }, `${each}×`)));
  const trouble = film.faults[0]?.[2];
  const asked = Number(/^#t=([\d.]+)$/.exec(location.hash)?.[1]) * SECOND;
  now = Math.min(asked || (trouble == null ? 0 : trouble + 2 * SECOND), film.until);
  listen();
  turn(film.worst);
  if (asked) $("player").scrollIntoView();
}

function turn(place) {
  product = film.products[place];
  marks = {
    w: product.wrongs.map((wrong) => wrong.at),
    p: film.log.filter(([, kind]) => kind === "fault").map(([at]) => at),
    m: film.moves.filter(([, , done]) => done).map(([at]) => at),
  };
  marks.e = [0, ...marks.w, ...marks.p, ...marks.m, ...film.log.map(([at]) => at), ...film.faults.map((fault) => fault[2]), film.until];
  for (const sort of Object.keys(marks)) marks[sort] = [...new Set(marks[sort].map((at) => Math.min(at, film.until)))].sort((a, b) => a - b);
  for (const button of document.querySelectorAll("[data-to]")) button.disabled = !marks[button.dataset.to].length;
  measure();
}

// ── the page as it stands

function measure() {
  const frame = product.frames[0];
  where = places($("map").parentElement.clientWidth, frame.regions, frame.groups, innerWidth > 860 ? 470 : 0);
  $("map").setAttribute("viewBox", `0 0 ${where.width} ${where.height}`);
  const width = $("course").parentElement.clientWidth;
  course = drawCourse(width, film, product);
  $("course").setAttribute("viewBox", `0 0 ${width} ${course.height}`);
  $("past").replaceChildren(...course.parts.flat(5).filter(Boolean));
  $("veil").setAttribute("height", course.height);
  $("head").setAttribute("d", `M0 0V${course.height - 12}`);
  flights = seenFlights(product.flights, speed);
  shown = -1;
  show();
}

function show() {
  const place = Math.max(0, product.at.findLastIndex((at) => at <= now));
  if (place !== shown) showFrame(place);
  $("dots").replaceChildren(...(calm.matches ? [] : drawFlights(where, flights, now)));
  const x = course.across(now);
  $("head").setAttribute("transform", `translate(${x})`);
  $("veil").setAttribute("x", x);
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
  const frame = product.frames[place], focused = document.activeElement?.id;
  $("things").replaceChildren(...drawMap(where, film, frame).flat(4).filter(Boolean));
  if (focused && document.activeElement?.id !== focused) $(focused)?.focus({ preventScroll: true });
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
  const label = say("browser.used", { share: percent(1 - left / 1e6) });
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
  const operations = proof.slice(0, 5).sort((one, other) => one.at - other.at);
  const begin = Math.min(...operations.map((op) => op.at)), end = Math.max(...operations.map((op) => op.ended ?? op.at), begin + 1);
  const across = (at) => 4 + (322 * (at - begin)) / (end - begin);
  return s("svg", { viewBox: `0 0 330 ${operations.length * 30}`, role: "img", "aria-label": say("browser.witness") }, operations.map((op, i) => {
    const x = across(op.at), long = Math.max(5, across(op.ended ?? end) - x), lit = op === proof[0];
    const left = x < 165;
    return s("g", { "data-tip": `${op.f} ${op.key}\n${say(op.node ? "browser.asked-answered" : "browser.asked", { at: tenths(op.at), who: op.who, node: op.node })}` },
      s("rect", { x: Math.min(x, 321), y: i * 30 + 17, width: long, height: 8, rx: 2, fill: lit ? "var(--wrong)" : "var(--ok)" }),
      s("text", { x: left ? x : x + Math.min(long, 326 - x), y: i * 30 + 12, "text-anchor": left ? "start" : "end", "font-size": 11, fill: "var(--data)" }, clip(`${tenths(op.at)} ${op.f} ${op.key}${op.node ? ` ${op.node}` : ""}`, 42)));
  }));
}

function showLegend({ legend }) {
  $("marks").replaceChildren(...legend.map(([text, colour]) => h("span", { class: colour }, text)));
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
  flights = seenFlights(product.flights, speed);
}

function listen() {
  $("scrub").max = film.until / SECOND;
  $("play").onclick = () => play();
  $("start").onclick = () => go(0);
  $("speed").onchange = () => { speed = Number($("speed").value); faster(0); };
  $("product").onchange = () => turn(Number($("product").value));
  $("scrub").oninput = () => go($("scrub").value * SECOND);
  for (const button of document.querySelectorAll("[data-to]")) button.onclick = () => jump(button.dataset.to, "back" in button.dataset);
  const drag = (event) => { if (event.buttons) go(course.until(event.clientX - $("course").getBoundingClientRect().left)); };
  $("course").onpointerdown = (event) => { $("course").setPointerCapture(event.pointerId); drag(event); };
  $("course").onpointermove = drag;
  new ResizeObserver(([{ contentRect }]) => { if (Math.abs(contentRect.width - where.width) > 1) measure(); }).observe($("map").parentElement);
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
