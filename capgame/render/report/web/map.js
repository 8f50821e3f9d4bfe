// The map of a shift (see playback_map.py): its frames, what the pointer finds on it, and the messages on their way.

function setUpMap(map) {
  sizeDrawing($("map"), map.width, map.height);
  $("hotspots").replaceChildren(
    ...Object.entries(map.regions).map(([name, rect]) => hotspot(rect, { id: `region-${name}`, "data-region": name, tabindex: 0, role: "button" })),
    ...Object.entries(map.chips).map(([name, [region, rect]]) => hotspot(rect, { id: `node-${name}`, "data-region": region, tabindex: 0, role: "img" })));
}

// Under the map stands the path of a request from the selected region, or else the one that the game would show.
function showMap({ rows, paths }, { tips, worst }, selected) {
  showRows($("cells"), [...rows, ...(paths[selected] ?? paths[worst] ?? [])]);
  for (const spot of $("hotspots").children) {
    spot.dataset.tip = tips[spot.id];
    spot.setAttribute("aria-label", tips[spot.id]);
    if (spot.matches("[role=button]")) spot.setAttribute("aria-pressed", spot.dataset.region === selected);
  }
}

// As in the game: at full speed a message is over before it is seen, so each is shown for a while, and not all of a link.
function seenFlights(flights, speed, { chips, links_machines }) {
  const least = speed > 0.25 ? 0.35 * SECOND * speed : 0, apart = speed > 0.25 ? (SECOND * speed) / 6 : 0, newest = {};
  const seen = [];
  for (const [source, target, kind, sent, arrives, lost] of flights) {
    const pair = `${source} ${target}`, from = chips[source]?.[0], to = chips[target]?.[0];
    const link = links_machines || from === to ? pair : `${from}~${to}`; // in a larger cluster, two regions share one
    if (!lost && kind !== "vote" && sent < (newest[link] ?? -1) + apart) continue;
    newest[link] = sent;
    seen.push({ pair, kind, lost, sent, until: Math.max(arrives, sent + least) });
  }
  return seen.sort((one, other) => one.sent - other.sent);
}

const DOTS = { vote: "var(--unanswered)", hint: "var(--you)", ack: "var(--muted)" };
const MAX_DOTS = 600;

function drawFlights({ routes, covered }, seen, now) {
  const newest = seen.findLastIndex((flight) => flight.sent <= now);
  const dots = [];
  for (const { pair, kind, lost, sent, until } of seen.slice(Math.max(0, newest + 1 - MAX_DOTS), newest + 1)) {
    if (until <= now || !routes[pair]) continue;
    const [[fromX, fromY], [toX, toY], lostAt] = routes[pair];
    const progress = (now - sent) / (until - sent);
    const stopped = lost && progress >= lostAt;
    const way = stopped ? lostAt : progress;
    const column = fromX + (toX - fromX) * way, row = fromY + (toY - fromY) * way;
    if (covered.some(([x, y, width, height]) => x <= column && column < x + width && y <= row && row < y + height)) continue;
    const x = column * CELL.width, y = row * CELL.height;
    if (stopped) dots.push(s("text", { x, y: y + 5, "text-anchor": "middle", fill: "var(--fault)", "font-weight": 700 }, "✕"));
    else dots.push(s("circle", { cx: x, cy: y, r: kind === "ack" ? 2.6 : 4, fill: DOTS[kind] ?? "var(--text)" }));
  }
  return dots;
}
