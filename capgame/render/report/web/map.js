// The map of a shift: regions, machines, the roads of customers, walls where the network is cut, messages on their way.

const CHIP = { width: 198, height: 112 };
const CELL = { width: 7.5, height: 16 }; // of a replica's picture
const PAD = 18; // of a region: the lanes of roads run in it
const FOOT = 80; // customers
const ROLES = { primary: "♛", leader: "♛", candidate: "◇", witness: "△", holder: "◐", head: "◂", tail: "▸", resource: "▣" };
const STATES = { down: "✕", paused: "‖", fenced: "⊘", frozen: "□", slow: "≈" };
const USUAL = ["follower", "backup", "middle", "holder", "replica", "owner"];

// Where things stand, by the width that there is: regions side by side, or one above the other on a phone.
function places(width, regions, groups, least) {
  const beside = width >= 300 * regions.length - 60;
  const gap = 54;
  const has = new Set(groups.map((group) => group.region));
  const shares = regions.map(([, nodes]) => 1 + (width >= 400 * regions.length ? 0.2 : 0) * Math.min(3, Math.max(0, nodes.length - 1)));
  const whole = shares.reduce((sum, share) => sum + share, 0);
  const room = width - gap * (regions.length - 1);
  const found = { width, beside, gap, regions: {}, nodes: {}, groups: {}, gutters: [] };
  const widths = regions.map((_, i) => (beside ? (room * shares[i]) / whole : width));
  const rows = !beside && width > 600; // room enough for a line of machines each; every second line is shifted
  const stand = (i) => spots(regions[i][1].length, widths[i], rows ? (i % 2) * CHIP.width * 0.7 : null);
  const needs = regions.map((_, i) => stand(i).height);
  const tallest = Math.max(...needs, least - 32 - FOOT);
  let x = 0, y = 0;
  regions.forEach(([name, nodes], i) => {
    const inside = beside ? tallest : needs[i];
    const foot = beside || has.has(name) ? FOOT : 8;
    const rect = { x, y, width: widths[i], height: 32 + inside + foot };
    found.regions[name] = rect;
    // Of many regions with a machine each, every second one steps aside, so that no link is hidden.
    const alone = regions.length > 2 && nodes.length === 1, first = PAD + 6, last = rect.width - PAD - 6 - CHIP.width;
    const right = alone && !beside && !rows ? (i % 2 ? last : first) : null, low = alone && beside ? (i % 2 ? 0.85 : 0.15) : null;
    stand(i).at.forEach(([across, down], place) => {
      found.nodes[nodes[place]] = { x: x + (right ?? across), y: y + 32 + (inside - CHIP.height) * (low ?? down), region: name, ...CHIP };
    });
    found.groups[name] = { x: x + PAD, y: y + rect.height - FOOT + 22, width: rect.width - 2 * PAD };
    if (i + 1 < regions.length) {
      const next = regions[i + 1][0];
      found.gutters.push(beside ? { one: name, other: next, at: x + rect.width + gap / 2 } : { one: name, other: next, at: y + rect.height + gap / 2 });
    }
    if (beside) x += rect.width + gap;
    else y += rect.height + gap;
  });
  found.height = beside ? 32 + tallest + FOOT : y - gap;
  return found;
}

// Of so many chips in a region of that width: how far right each begins, how far down as a share, and the height they need.
function spots(count, width, shift) {
  const room = width - 2 * PAD - CHIP.width - 12, left = PAD + 6;
  if (shift != null && count > 0 && count * (CHIP.width + 24) < room) {
    const apart = (room - CHIP.width * 0.7) / Math.max(1, count - 1);
    return { at: Array.from({ length: count }, (_, i) => [left + shift + i * apart, i % 2]), height: CHIP.height + 34 };
  }
  if (count <= 1) return { at: [[left + room / 2, 0.5]], height: 150 };
  if (count === 2) return { at: [[left, 0.08], [left + room, 0.92]], height: 2.5 * CHIP.height };
  if (room < CHIP.width + 16 || count > 8) {
    const at = Array.from({ length: count }, (_, i) => [left + (i % 2 ? room : 0), i / (count - 1)]);
    return { at, height: count * (CHIP.height + 14) };
  }
  const at = Array.from({ length: count }, (_, i) => {
    const angle = (2 * Math.PI * i) / count - Math.PI / 2;
    return [left + (room * (1 + Math.cos(angle))) / 2, (1 + Math.sin(angle)) / 2];
  });
  const lowest = Math.max(...at.map(([, down]) => down));
  return { at: at.map(([across, down]) => [across, down / lowest]), height: (count === 3 ? 2.4 : 3.8) * CHIP.height };
}

const centre = (chip) => [chip.x + chip.width / 2, chip.y + chip.height / 2];

function drawMap(where, film, frame) {
  const down = new Set(frame.cuts.filter((cut) => !cut[6]).flatMap((cut) => cut[3].map((pair) => pair.join())));
  return [
    frame.regions.map((region) => drawRegion(where, region)),
    film.links.map((link) => drawLink(where, link, down)),
    frame.groups.map((group, i) => drawRoad(where, group, i)),
    frame.noise.map((cut) => drawNoise(where, cut)),
    frame.cuts.map((cut) => drawCut(where, cut)),
    frame.nodes.map((node) => drawChip(where, node, frame)),
    frame.groups.map((group) => drawCustomers(where, group)),
    frame.customer && drawCustomer(where, frame.customer),
    frame.seats.map((seat) => drawSeat(where, seat)),
  ];
}

function drawRegion(where, [name, , off]) {
  const at = where.regions[name];
  return s("g", { "data-tip": say(off ? "browser.region-off" : "browser.region", { name }) },
    s("rect", { x: at.x, y: at.y, width: at.width, height: at.height, rx: 10, fill: "var(--area)" }),
    s("text", { x: at.x + 14, y: at.y + 21, "font-weight": 700 }, film.titles[name],
      off && s("tspan", { fill: "var(--fault)", "font-weight": 400, dx: 10 }, say("browser.cut-off"))));
}

function drawLink(where, [one, other], down) {
  if (!where.nodes[one] || !where.nodes[other]) return null;
  const [a, b] = [centre(where.nodes[one]), centre(where.nodes[other])];
  const lost = down.has(`${one},${other}`) || down.has(`${other},${one}`);
  return s("line", { x1: a[0], y1: a[1], x2: b[0], y2: b[1], stroke: lost ? "var(--fault)" : "var(--link)", "stroke-opacity": lost ? 0.35 : 0.6, "stroke-dasharray": lost ? "2 7" : "1 5", "stroke-width": 1.5 });
}

// ── faults of the network

const jag = (length) => Array.from({ length: Math.ceil(length / 11) + 1 }, (_, i) => [i % 2 ? 6 : -6, Math.min(i * 11, length)]);

function drawCut(where, [text, kind, sides, links, age, flapping, open]) {
  const label = flapping ? (open ? say("browser.flaps-open") : say("browser.flaps")) : say("browser.cut-for", { seconds: Math.floor(age / SECOND) });
  const tip = say(open ? "browser.cut-open" : "browser.cut", { text });
  const side = (name) => sides.findIndex((names) => names.includes(name));
  const walls = kind === "regions" ? where.gutters.filter(({ one, other }) => side(one) !== side(other)) : [];
  if (walls.length) {
    return s("g", { "data-tip": tip, opacity: open ? 0.35 : 1 }, walls.map(({ at }) => drawWall(where, at)),
      drawLabel(walls[0].at, where, label));
  }
  const alone = sides.find((names) => names.length === 1 && where.nodes[names[0]]);
  if (kind === "ring" && alone) {
    const chip = where.nodes[alone[0]];
    return s("g", { "data-tip": tip, opacity: open ? 0.35 : 1 }, drawRing(chip), drawTag(chip.x + chip.width / 2, chip.y - 14, label));
  }
  return s("g", { "data-tip": tip, opacity: open ? 0.35 : 1 }, once(links).map(([one, other]) => drawBroken(where, one, other, "✕")));
}

function drawWall(where, at) {
  const length = where.beside ? where.height : where.width;
  const points = jag(length).map(([out, along]) => (where.beside ? `${at + out},${along}` : `${along},${at + out}`)).join(" ");
  const band = where.beside ? { x: at - 13, y: 0, width: 26, height: length } : { x: 0, y: at - 13, width: length, height: 26 };
  return [s("rect", { ...band, fill: "var(--wall_band)" }), s("polyline", { points, fill: "none", stroke: "var(--fault)", "stroke-width": 2 })];
}

const drawLabel = (at, where, label) => (where.beside ? drawTag(at, where.height * 0.62, label) : drawTag(where.width / 2, at, label));

function drawTag(x, y, label) {
  const width = 8 * (cells(label) + 2) + 10;
  return [s("rect", { x: x - width / 2, y: y - 10, width, height: 20, rx: 4, fill: "var(--fault)" }),
    s("text", { x, y: y + 4, "text-anchor": "middle", "font-weight": 700, fill: "var(--background)" }, `✕ ${label}`)];
}

function drawRing({ x, y, width, height }) {
  const out = 10, around = [[x - out, y - out], [x + width + out, y - out], [x + width + out, y + height + out], [x - out, y + height + out]];
  const points = around.flatMap(([fromX, fromY], i) => {
    const [toX, toY] = around[(i + 1) % 4], steps = 2 * Math.round(Math.hypot(toX - fromX, toY - fromY) / 18);
    return Array.from({ length: steps }, (_, k) => {
      const push = k % 2 ? 5 : -2, flat = fromY === toY;
      return [fromX + ((toX - fromX) * k) / steps + (flat ? 0 : i === 1 ? push : -push), fromY + ((toY - fromY) * k) / steps + (flat ? (i === 0 ? -push : push) : 0)].join();
    });
  });
  return s("polygon", { points: points.join(" "), fill: "var(--wall_band)", stroke: "var(--fault)", "stroke-width": 2 });
}

const once = (links) => links.filter(([one, other]) => one < other || !links.some(([a, b]) => a === other && b === one));

function drawBroken(where, one, other, glyph, colour = "var(--fault)") {
  if (!where.nodes[one] || !where.nodes[other]) return null;
  const [a, b] = [centre(where.nodes[one]), centre(where.nodes[other])];
  return s("text", { x: (a[0] + b[0]) / 2, y: (a[1] + b[1]) / 2 + 6, "text-anchor": "middle", "font-size": 18, "font-weight": 700, fill: colour }, glyph);
}

function drawNoise(where, [text, , , links]) {
  return s("g", { "data-tip": say("browser.bad-link", { text }) },
    once(links).map(([one, other]) => drawBroken(where, one, other, "≈", "var(--unanswered)")));
}

// ── machines

function drawChip(where, node, frame) {
  const at = where.nodes[node.name];
  if (!at) return null;
  const glyph = node.seen_us_ago ? "?" : STATES[node.state] ?? ROLES[node.role] ?? "○";
  const ill = node.state !== "ok" || node.role === "candidate" || node.seen_us_ago;
  const hue = node.state === "down" ? "fault" : ill ? "unanswered" : node.leads ? (node.forked ? "wrong" : "ok") : "muted";
  const gone = node.state === "down" || node.seen_us_ago;
  const ground = gone ? "area" : ["paused", "frozen", "fenced"].includes(node.state) ? "chip_silent"
    : node.leads ? (node.forked ? "chip_loses" : "chip_leads") : node.role === "candidate" ? "chip_campaigns" : "chip";
  const word = node.state !== "ok" ? node.state : USUAL.includes(node.role) ? "" : node.role;
  const x = at.x, y = at.y, right = x + at.width - 9;
  const name = clip(node.name, word ? 12 : 20);
  return s("g", { "data-tip": chipTip(node), tabindex: 0, id: `node-${node.name}`, role: "img", "aria-label": chipTip(node) },
    s("rect", { x, y, width: at.width, height: at.height, rx: 7, fill: `var(--${ground})`, stroke: gone ? `var(--${hue})` : "none", "stroke-dasharray": "4 4" }),
    s("text", { x: x + 9, y: y + 20, fill: `var(--${hue})`, "font-weight": 700 }, glyph, s("tspan", { dx: 6, fill: "var(--text)" }, name)),
    s("text", { x: right, y: y + 20, "text-anchor": "end", fill: ill || node.leads ? `var(--${hue})` : "var(--data)" }, clip(term(word), 9)),
    frame.copies[node.name] && drawCopy(x, y + 28, frame.copies[node.name]));
}

// The rows that the game draws below a replica's name. Each run is stretched to its cells, whatever the font.
function drawCopy(left, top, rows) {
  const runs = rows.flatMap((row, i) => {
    let next = left + 9;
    return row.flatMap(([text, count, colour, ground]) => {
      const x = next, y = top + 2 + i * CELL.height, width = count * CELL.width;
      next += width;
      return [ground !== "chip" && s("rect", { x, y, width, height: CELL.height, fill: `var(--${ground})` }),
        s("text", { x, y: y + 12, textLength: width, lengthAdjust: "spacingAndGlyphs", fill: `var(--${colour})` }, text.replaceAll(" ", "\u00a0"))];
    });
  });
  return s("g", { class: "copy" }, s("rect", { x: left + 2, y: top, width: CHIP.width - 4, height: CHIP.height - 30, rx: 5, fill: "var(--chip)" }), runs.filter(Boolean));
}

function chipTip(node) {
  const held = node.newest == null ? "" : say("browser.holds", { count: node.newest });
  const apart = node.lag > 0 ? say("browser.forked", { lag: node.lag }) : node.lag < 0 ? say("browser.behind", { lag: -node.lag }) : "";
  const epoch = node.epoch ? `${term(node.epoch_letter === "t" ? "term" : "epoch")} ${node.epoch}` : "";
  const skew = Math.abs(node.clock_us) > 50000 ? say("browser.skew", { seconds: (node.clock_us / SECOND).toFixed(1) }) : "";
  const seen = node.seen_us_ago ? say("browser.last-seen", { seconds: (node.seen_us_ago / SECOND).toFixed(1) }) : "";
  const head = say("browser.node", { name: node.name, region: node.region, is: [node.state === "ok" ? "" : node.state, node.role].filter(Boolean).map(term).join(say("words.comma")) });
  return [head, [epoch, held, apart].filter(Boolean).join(" · "), say("browser.load", { count: node.per_second }), skew, seen, ...node.notes].filter(Boolean).join("\n");
}

// From where the monitor looks: a site of a region, or one that is in none.
function drawSeat(where, [name, region, misses, acts]) {
  const at = where.regions[region], gutter = where.gutters[0];
  const tip = say(misses.length ? "browser.monitor-misses" : "browser.monitor-sees", { name, nodes: misses.join(", ") }) + (acts ? `\n${say("browser.monitor-acts")}` : "");
  const place = at ? { x: at.x + at.width - 12, y: at.y + 21, "text-anchor": "end" }
    : gutter && where.beside ? { x: gutter.at, y: where.height - 6, "text-anchor": "middle" } : { x: 4, y: (gutter?.at ?? 0) + 4 };
  return s("text", { ...place, "paint-order": "stroke", stroke: at ? "none" : "var(--background)", "stroke-width": 5, fill: misses.length ? "var(--fault)" : "var(--muted)", "data-tip": tip }, at ? "◎" : `◎ ${clip(name, 6)}`);
}

// ── customers

const fates = (group) => [["ok", group.ok], ["late", group.late], ["refused", group.refused + group.unanswered], ["wrong", group.wrong]];
const FILL = { ok: "var(--ok_fill)", late: "var(--unanswered_fill)", refused: "url(#refused)", wrong: "url(#wrong)" };

function drawCustomers(where, group) {
  const at = where.groups[group.region];
  if (!at) return null;
  const came = fates(group), whole = came.reduce((sum, [, count]) => sum + count, 0);
  let x = at.x;
  const bars = came.filter(([, count]) => count).map(([fate, count]) => {
    const width = (at.width * count) / whole;
    x += width;
    return s("rect", { x: x - width, y: at.y + 21, width, height: 13, fill: FILL[fate] });
  });
  const who = group.workers ? say("browser.workers", { count: group.workers }) : say("browser.customers", { rate: group.per_second });
  const met = came.filter(([, count]) => count).map(([fate, count]) => [fate === "refused" && group.silence ? "unanswered" : fate, count]);
  const words = met.map(([fate, count]) => `${count} ${term(fate)}`);
  const hues = { late: "unanswered", refused: "unanswered", unanswered: "unanswered" };
  const tip = [
    say(group.routed ? "browser.group-routed" : "browser.group", { region: group.region, rate: group.per_second, asks: group.asks }),
    say("browser.lately", { fates: words.join(say("words.comma")) || say("browser.nothing-yet") }),
    group.why && say("browser.refusal-reason", { why: group.why }),
  ].filter(Boolean).join("\n");
  return s("g", { "data-tip": tip, tabindex: 0, id: `group-${group.name}`, role: "img", "aria-label": tip },
    s("rect", { x: at.x - 4, y: at.y, width: at.width + 8, height: 54, fill: "transparent" }),
    s("text", { x: at.x, y: at.y + 14, "font-weight": 700 }, "⌂ ", who),
    s("text", { x: at.x + at.width, y: at.y + 14, "text-anchor": "end", fill: "var(--muted)" }, at.width > 190 ? say("browser.ask", { node: clip(group.asks, 16) }) : ""),
    s("rect", { x: at.x, y: at.y + 21, width: at.width, height: 13, fill: "var(--faint)" }), bars,
    s("text", { x: at.x, y: at.y + 49 }, words.map((word, i) => {
      const fate = met[i][0];
      return s("tspan", { fill: `var(--${hues[fate] ?? fate})`, dx: i ? 10 : 0 }, word);
    })));
}

function drawCustomer(where, [, group, texts, wrong]) {
  const at = where.groups[group], text = at && texts.find((each) => 8 * (cells(each) + 2) <= at.width);
  return text && s("text", { x: at.x, y: at.y - 4, "font-weight": 700, fill: `var(--${wrong ? "wrong" : "unanswered"})` }, `▸ ${text}`);
}

// From the customers' side up a lane of their region, and into the machine that they ask.
function drawRoad(where, group, place) {
  const from = where.groups[group.region], region = where.regions[group.region];
  if (!from || !group.per_second) return null;
  const bad = group.late + group.refused + group.unanswered;
  const hue = group.wrong ? "wrong" : bad > group.ok ? "unanswered" : "ok";
  return group.asks.split(" ").filter((name) => where.nodes[name]).map((name) => {
    const chip = where.nodes[name], [middle, y] = centre(chip);
    const right = chip.region === group.region ? middle > region.x + region.width / 2 : chip.x > region.x;
    const lane = right ? region.x + region.width - 8 : region.x + 8;
    const into = lane < middle ? chip.x - 5 : chip.x + chip.width + 5;
    const away = into > lane ? 1 : -1, start = from.y + 27, up = y < start ? -1 : 1, height = y + (place % 2 ? 14 : -14);
    const path = `M${right ? from.x + from.width : from.x} ${start}H${lane - (right ? 8 : -8)}Q${lane} ${start} ${lane} ${start + 8 * up}V${height - 8 * up}Q${lane} ${height} ${lane + 8 * away} ${height}H${into}`;
    return s("g", { fill: "none", stroke: `var(--${hue})` },
      s("path", { d: path, "stroke-width": 4, "stroke-opacity": 0.85, "stroke-dasharray": group.cut_off ? "5 6" : null }),
      s("path", { d: `M${into - 6 * away} ${height - 5}L${into} ${height}L${into - 6 * away} ${height + 5}`, "stroke-width": 3 }));
  });
}

// ── messages

// As in the game: at full speed a message is over before it is seen, so each is shown for a while, and not all of a link.
function seenFlights(flights, speed) {
  const least = speed > 0.25 ? 0.35 * SECOND * speed : 0, apart = speed > 0.25 ? (SECOND * speed) / 6 : 0, newest = {};
  const seen = [];
  for (const [source, target, kind, sent, arrives, lost] of flights) {
    const link = `${source},${target}`;
    if (!lost && kind !== "vote" && sent < (newest[link] ?? -1) + apart) continue;
    newest[link] = sent;
    seen.push({ source, target, kind, lost, sent, until: Math.max(arrives, sent + least) });
  }
  return seen.sort((one, other) => one.sent - other.sent);
}

// The ends of a link at the edges of its machines.
function between(one, other) {
  const [a, b] = [centre(one), centre(other)], [x, y] = [b[0] - a[0], b[1] - a[1]];
  const out = Math.min(0.5, 1 / Math.max(Math.abs(x) / (CHIP.width / 2 + 4), Math.abs(y) / (CHIP.height / 2 + 4)));
  return [[a[0] + x * out, a[1] + y * out], [b[0] - x * out, b[1] - y * out]];
}

const DOTS = { vote: "var(--unanswered)", hint: "var(--you)", ack: "var(--muted)" };

function drawFlights(where, seen, now) {
  let first = 0, last = seen.length;
  while (first < last) {
    const middle = (first + last) >> 1;
    if (seen[middle].sent <= now) first = middle + 1;
    else last = middle;
  }
  const dots = [];
  for (let i = first - 1; i >= 0 && i > first - 600; i--) {
    const { source, target, kind, lost, sent, until } = seen[i];
    if (until < now || !where.nodes[source] || !where.nodes[target]) continue;
    const [a, b] = between(where.nodes[source], where.nodes[target]), share = (now - sent) / (until - sent);
    const way = lost ? Math.min(share, 0.5) : share;
    const x = a[0] + (b[0] - a[0]) * way, y = a[1] + (b[1] - a[1]) * way;
    dots.push(lost && share > 0.5
      ? s("text", { x, y: y + 5, "text-anchor": "middle", fill: "var(--fault)", "font-weight": 700, opacity: 2 - 2 * share }, "✕")
      : s("circle", { cx: x, cy: y, r: kind === "ack" ? 2.2 : 3.4, fill: DOTS[kind] ?? "var(--text)" }));
  }
  return dots;
}
