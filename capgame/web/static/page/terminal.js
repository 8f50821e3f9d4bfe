// Sets up xterm.js to fill the window, with a font that has every glyph that the game uses.

import { Terminal } from "./xterm.js";
import { opened } from "./archives.js";

const FONT = '"capgame mono", "capgame braille", monospace';
const [WIDE, HIGH] = [1233 / 2048, 2384 / 2048]; // a cell of DejaVu Sans Mono, in ems
const ROOMY = { columns: 120, rows: 40, leastPx: 11.5 }; // the preferred size, if the text stays legible
const LEAST = { columns: 80, rows: 24 }; // the minimum size
const USUAL_PX = 17; // exceeded only in very large windows

/** `files` are promises. `game` has the callbacks `typed`, `resized` and `copied`. */
export async function openTerminal(element, files, game) {
  await loadFonts(files);
  const terminal = new Terminal({ fontFamily: FONT, scrollback: 0, theme: { background: "#0c0f14" } });
  terminal.open(element);
  await speedUp(terminal);
  terminal.onData(game.typed);
  terminal.attachCustomKeyEventHandler((event) => !isTheBrowsers(event, terminal));
  terminal.parser.registerOscHandler(52, (payload) => {
    const bytes = Uint8Array.from(atob(payload.split(";")[1]), (letter) => letter.charCodeAt(0));
    game.copied(new TextDecoder().decode(bytes));
    return true;
  });
  const fit = () => {
    terminal.options.fontSize = fontSizeFor(element.clientWidth, element.clientHeight);
    const cell = cellOf(terminal);
    terminal.resize(
      Math.floor(element.clientWidth / cell.width) || 1,
      Math.floor(element.clientHeight / cell.height) || 1,
    );
    game.resized(terminal.cols, terminal.rows);
  };
  fit();
  new ResizeObserver(fit).observe(element);
  return terminal;
}

async function loadFonts(files) {
  for (const [name, weight] of [
    ["mono.bin", "normal"],
    ["mono-bold.bin", "bold"],
  ]) {
    document.fonts.add(
      await new FontFace("capgame mono", await opened(await files[name]).arrayBuffer(), { weight }).load(),
    );
  }
  await document.fonts.load('16px "capgame braille"', "⣀");
}

// Use WebGL only with a real GPU. The DOM renderer is faster than software WebGL.
async function speedUp(terminal) {
  const context = document.createElement("canvas").getContext("webgl2", { failIfMajorPerformanceCaveat: true });
  if (!context) return;
  const card = context.getParameter(
    context.getExtension("WEBGL_debug_renderer_info")?.UNMASKED_RENDERER_WEBGL ?? context.RENDERER,
  );
  context.getExtension("WEBGL_lose_context")?.loseContext();
  if (/swiftshader|llvmpipe|basic render/i.test(card)) return;
  try {
    const addon = new (await import("./xterm-webgl.js")).WebglAddon();
    addon.onContextLoss(() => addon.dispose());
    terminal.loadAddon(addon);
  } catch (error) {
    console.warn("capgame: painted without WebGL", error);
  }
}

// Keys left to the browser: paste, copy of a selection, zoom, address bar, full screen, developer tools, and Cmd.
// F6 is the page's.
function isTheBrowsers(event, terminal) {
  const chord = event.ctrlKey && !event.altKey ? event.key.toLowerCase() : ""; // Ctrl+Alt is AltGr
  const ours = !["v", "l", "+", "=", "-", "0"].includes(chord) && !(chord === "c" && terminal.hasSelection());
  return !ours || event.metaKey || ["F6", "F11", "F12"].includes(event.key);
}

function cellOf(terminal) {
  const screen = terminal.element.querySelector(".xterm-screen");
  return {
    width: parseFloat(screen.style.width) / terminal.cols,
    height: parseFloat(screen.style.height) / terminal.rows,
  };
}

// A cell must be a whole number of device pixels wide, or gaps show between block characters.
function fontSizeFor(width, height) {
  const sizeOf = (pixels) => pixels / devicePixelRatio / WIDE + 0.001;
  const most = ({ columns, rows }) => {
    const high = Math.floor((height * devicePixelRatio) / rows) - 0.5; // browsers round a line's height
    return sizeOf(Math.floor(Math.min((width * devicePixelRatio) / columns, (high / HIGH) * WIDE)));
  };
  const usual = sizeOf(Math.floor(USUAL_PX * WIDE * devicePixelRatio));
  const ample = most({ columns: 160, rows: 50 });
  const fontSize =
    most(ROOMY) >= ROOMY.leastPx ? Math.min(most(ROOMY), Math.max(usual, ample)) : Math.min(most(LEAST), usual);
  return Math.max(fontSize, sizeOf(3));
}
