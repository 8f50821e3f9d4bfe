// The whole shift in a few rows: faults, what was served, both budgets, wrong answers, moves; and a playhead to drag.

const LEFT = 4;

function drawCourse(width, film, product) {
  const span = film.until || 1, across = (at) => LEFT + ((width - 2 * LEFT) * Math.min(at, span)) / span;
  const faults = film.faults;
  const ends = (fault) => fault[3] ?? span;
  const lanes = rows(faults, (fault) => fault[2], (fault) => Math.max(ends(fault), fault[2] + (span * 7.5 * (cells(fault[0]) + 1)) / width));
  const high = Math.max(1, ...lanes.map((lane) => lane + 1)) * 18;
  const served = { top: high + 6, height: 54 }, budgets = { top: high + 84, height: 46 }, moves = high + 146;
  const most = Math.max(1, ...product.seconds.map(([offered]) => offered));
  const one = across(SECOND) - across(0);
  const parts = [
    faults.map((fault, i) => drawFault(fault, lanes[i] * 18, across, ends(fault), width)),
    product.seconds.map((second, i) => drawSecond(second, i, across(i * SECOND), Math.max(1, one - 0.6), served, most)),
    drawBudget(product, 0, "unanswered", across, budgets), drawBudget(product, 1, "wrong", across, budgets),
    s("text", { x: LEFT, y: budgets.top - 8, fill: "var(--muted)", "font-size": 11 }, say("browser.budgets-left"),
      s("tspan", { fill: "var(--unanswered)" }, say("cli.head-uptime")), say("browser.and"), s("tspan", { fill: "var(--wrong)" }, say("cli.head-truth"))),
    product.wrongs.map((wrong) => s("path", { d: `M${across(wrong.at)} ${moves - 9}l3.5 6h-7z`, fill: "var(--wrong)", "data-tip": `≠ ${tenths(wrong.at)} ${wrong.sentence}` })),
    drawMoves(film.moves, across, moves, width),
    drawAxis(span, across, moves + 44, width),
  ];
  return { parts, height: moves + 50, across, until: (x) => ((x - LEFT) / (width - 2 * LEFT)) * span };
}

function drawFault([text, kind, begins, ends], y, across, until, width) {
  const x = across(begins), long = Math.max(3, across(until) - x), label = 7.3 * cells(text);
  const inside = x + label + 8 < width;
  return s("g", { "data-tip": `${kind}: ${text}\n${say("browser.span", { from: tenths(begins), until: ends == null ? say("browser.the-end") : tenths(ends) })}` },
    s("rect", { x, y: y + 2, width: long, height: 14, rx: 2, fill: "var(--fault_band)" }),
    s("rect", { x, y: y + 2, width: 3, height: 14, fill: "var(--fault)" }),
    s("text", { x: inside ? x + 7 : x - 5, y: y + 13, "text-anchor": inside ? "start" : "end", "font-size": 11, fill: "var(--text)" }, text));
}

function drawSecond([offered, inTime, late, refused, wrong], i, x, width, { top, height }, most) {
  const parts = [["ok", Math.max(0, inTime - wrong)], ["wrong", wrong], ["late", late], ["refused", refused]].filter(([, count]) => count > 0);
  let y = top + height;
  const tip = `${say("browser.second", { second: i, count: offered })}\n${parts.map(([fate, count]) => `${count} ${term(fate)}`).join(", ")}`;
  return s("g", { "data-tip": tip }, s("rect", { x, y: top, width, height, fill: "transparent" }), parts.map(([fate, count]) => {
    const tall = Math.max(2, (height * count) / most);
    y -= tall;
    return s("rect", { x, y, width, height: tall, fill: FILL[fate] });
  }));
}

function drawBudget(product, which, hue, across, { top, height }) {
  const down = (ppm) => top + height * (1 - Math.max(0, ppm) / 1e6);
  const points = product.at.map((at, i) => `${across(at).toFixed(1)},${down(product.stands[i][which]).toFixed(1)}`);
  return s("polyline", { points: points.join(" "), fill: "none", stroke: `var(--${hue})`, "stroke-width": 2, "stroke-linejoin": "round" });
}

function drawMoves(moves, across, y, width) {
  const done = moves.filter(([, , made]) => made);
  const length = (move) => (7.3 * cells(move[1]) + 14);
  const begin = (move) => Math.min(across(move[0]), width - length(move));
  const lanes = rows(done, begin, (move) => begin(move) + length(move));
  return done.map((move, i) => s("g", { "data-tip": `▸ ${tenths(move[0])} ${move[1]}` },
    s("path", { d: `M${across(move[0])} ${y - 2}v6`, stroke: "var(--you)", "stroke-width": 2 }),
    lanes[i] < 2 && s("text", { x: begin(move), y: y + 14 + 12 * lanes[i], "font-size": 11, fill: "var(--you)" }, move[1])));
}

function drawAxis(span, across, y, width) {
  const apart = [1, 2, 5, 10, 15, 30, 60, 120, 300].find((step) => (across(step * SECOND) - across(0)) > 52) ?? 600;
  const marks = Array.from({ length: Math.floor(span / SECOND / apart) + 1 }, (_, i) => i * apart * SECOND);
  return [s("path", { d: `M${LEFT} ${y - 14}H${width - LEFT}`, stroke: "var(--faint)" }), marks.map((at) => [
    s("path", { d: `M${across(at)} ${y - 17}v5`, stroke: "var(--dim)" }),
    s("text", { x: across(at), y, "font-size": 11, fill: "var(--muted)", "text-anchor": at ? (across(at) > width - 20 ? "end" : "middle") : "start" }, clock(at))])];
}
