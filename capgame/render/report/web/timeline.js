// The timeline of a shift (see timeline.py), with a playhead to drag.

function setUpTimeline({ width, rows, bands, tips }) {
  sizeDrawing($("timeline"), width, rows.length);
  showRows($("lanes"), rows);
  // A band behind each region, and a gap under it, show whose row a fault stands in.
  $("bands").replaceChildren(...bands.map((band) => cellRect(band)));
  $("gaps").replaceChildren(...bands.map(([, y, , height]) => s("path", { d: `M0 ${(y + height) * CELL.height + 1}h${width * CELL.width}` })));
  $("periods").replaceChildren(...tips.map(([rect, text]) => hotspot(rect, { "data-tip": text })));
  const [, top, , height] = bands.at(-1);
  $("head").setAttribute("d", `M0 0V${(top + height) * CELL.height}`);
}

function showPlayhead({ left, columns, duration }, now) {
  $("head").setAttribute("transform", `translate(${(left + (columns * now) / duration) * CELL.width})`);
}

// The instant under a pointer. It may be outside the shift.
function timeAt({ width, left, columns, duration }, event) {
  const box = $("timeline").getBoundingClientRect();
  const column = (width * (event.clientX - box.left)) / box.width;
  return (duration * (column - left)) / columns;
}
