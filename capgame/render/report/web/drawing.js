// Shows the drawings that Python made (see drawings.py). Nothing here decides where anything stands.

const CELL = { width: 10, height: 20 }; // in the units of a drawing

// Gives an <svg> the size of a drawing. The style sheet decides how large a cell is on the page.
function sizeDrawing(svg, columns, rows) {
  svg.setAttribute("viewBox", `0 0 ${columns * CELL.width} ${rows * CELL.height}`);
  svg.style.setProperty("--columns", columns);
  svg.style.setProperty("--rows", rows);
}

// Shows these rows in a <g>, and replaces only those that differ from what it has.
function showRows(group, rows) {
  rows.forEach((row, y) => {
    const shown = group.children[y];
    if (!shown) group.append(drawRow(row, y));
    else if (Number(shown.dataset.row) !== row) shown.replaceWith(drawRow(row, y));
  });
  while (group.children.length > rows.length) group.lastChild.remove();
}

function drawRow(row, y) {
  const group = s("g", { "data-row": row, transform: `translate(0 ${y * CELL.height})` });
  let x = 0;
  for (const run of film.drawings.rows[row]) {
    const [width, elements] = film.drawings.runs[run];
    group.append(s("g", { transform: `translate(${x * CELL.width})` }, elements.map(([tag, attributes, text]) => s(tag, attributes, text))));
    x += width;
  }
  return group;
}

function cellRect([x, y, width, height], attributes) {
  return s("rect", { x: x * CELL.width, y: y * CELL.height, width: width * CELL.width, height: height * CELL.height, ...attributes });
}

// An invisible rectangle over some cells, for the pointer and the keyboard.
const hotspot = (rect, attributes) => cellRect(rect, { class: "hotspot", ...attributes });
