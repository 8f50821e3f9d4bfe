// The page loads the game, and provides its terminal, its storage and its task workers.
//
// The game runs in a worker; tab.py is the other end of every message here. Anything that comes from a link, a file or
// the game is inserted into the page as text. `say` is defined in words.js.

import { load, opened } from "./archives.js";

let linkOnReload = history.state?.linkOnReload ?? "";

const STORED = "capgame/"; // prefix of each file's key in localStorage
const MAX_FILE_BYTES = 4_000_000; // of an opened level or run
const SAVE_BYTES_MAX = 64_000_000; // as in records/save_file.py
const STORE_RETRY_MS = 3_000; // after the browser has refused to store a file
const MIN_SCREEN_LENGTH = 1_000; // characters: shorter output is only terminal setup
const KEYS = {
  Escape: "\x1b",
  Enter: "\r",
  Tab: "\t",
  Space: " ",
  ArrowUp: "\x1b[A",
  ArrowDown: "\x1b[B",
  ArrowRight: "\x1b[C",
  ArrowLeft: "\x1b[D",
};

const $ = (selector) => document.querySelector(selector);
const helpers = new Map(); // task workers, by the number that the game gave them
let code, files, terminal, game;
let rest = new URL("rest.bin", import.meta.url).href;

const tell = (...message) => game?.postMessage(message);

// Messages from the game

const asked = {
  paint(text) {
    terminal.write(text);
    $("#busy").hidden = true;
    if (!$("#cover").hidden && text.length > MIN_SCREEN_LENGTH) begun();
  },
  busy: () => ($("#busy").hidden = false),
  ask(number, task) {
    if (!helpers.has(number)) helpers.set(number, helper(number));
    helpers.get(number).postMessage(["task", task]);
  },
  end(number) {
    helpers.get(number)?.terminate();
    helpers.delete(number);
  },
  store,
  download,
  over(report) {
    if (report) stop(say("tab.crashed"), report);
    else stop(say("tab.over"));
  },
  died: (why) => stop(say("tab.stopped"), why),
};

function worker(role, heard) {
  const script = new Blob([`import ${JSON.stringify(new URL("worker.js", import.meta.url))};`], {
    type: "text/javascript",
  });
  const one = new Worker(URL.createObjectURL(script), { type: "module", name: role });
  one.onmessage = ({ data: [kind, ...what] }) => heard[kind](...what);
  one.onerror = (event) => heard.died(event.message ?? say("tab.no-script"));
  return one;
}

function wake(one, role) {
  one?.postMessage(["rest", rest]);
  one?.postMessage(["wake", role, code, files]);
}

function helper(number) {
  const one = worker("helper", {
    answer: (answer) => tell("answered", number, answer),
    died(why) {
      console.error(why);
      asked.end(number);
      tell("lost", number);
    },
  });
  wake(one, "helper");
  return one;
}

// Start-up and exit

async function begin() {
  const loading = load(JSON.parse(document.body.dataset.first), (come, all) => {
    $("progress").value = come / all;
    $("#status").textContent =
      come < all
        ? say("tab.loaded", { come: (come / 1e6).toFixed(1), all: (all / 1e6).toFixed(1) })
        : say("tab.starting");
  });
  // Prepare everything else while the image is still downloading.
  const compiled = loading["python.bin"].then((blob) => WebAssembly.compileStreaming(opened(blob, "application/wasm")));
  const all = Promise.all(Object.entries(loading).map(async ([name, blob]) => [name, await blob])).then(
    Object.fromEntries,
  );
  const shown = import("./terminal.js").then(({ openTerminal }) =>
    openTerminal($("#terminal"), loading, {
      typed: (text) => tell("typed", text),
      resized: (columns, rows) => tell("resized", columns, rows),
      copied: copy,
    }),
  );
  game = worker("game", asked);
  [code, files, terminal] = await Promise.all([compiled, all, shown]);
  wake(game, "game");
  tell("resized", terminal.cols, terminal.rows);
  restore();
  const still = matchMedia("(prefers-reduced-motion)").matches;
  const link = location.hash || linkOnReload;
  tell("begin", location.origin + location.pathname, link, still, navigator.languages.join(":"));
  addEventListener("hashchange", () => {
    if (location.hash) tell("follow", location.hash);
    forgetLink();
  });
}

// Remove a followed link from the address, so that a second click follows it again. A reload returns to a linked level,
// puzzle or week, which may be locked otherwise; it doesn't play a linked run again.
function forgetLink() {
  if (/[#&](level|puzzle|week)=/.test(location.hash)) linkOnReload = location.hash;
  history.replaceState({ linkOnReload }, "", location.pathname + location.search);
}

async function begun() {
  $("#cover").hidden = true;
  $("#link").disabled = $("#files").disabled = false;
  showKeyboard(!matchMedia("(pointer: coarse)").matches);
  forgetLink();
  performance.mark("capgame: first screen");
  keep().catch((error) => console.warn("capgame: not kept for playing offline", error));
}

// Prepare for offline play. The `rest` archive is also kept in memory, because service workers need https.
async function keep() {
  const response = await fetch(rest);
  if (!response.ok) throw new Error(`${rest}: ${response.status}`);
  const large = { ...files, "rest.bin": await response.blob() };
  rest = URL.createObjectURL(large["rest.bin"]);
  for (const one of [game, ...helpers.values()]) one?.postMessage(["rest", rest]);
  if (!navigator.serviceWorker) return;
  const cache = await caches.open(new URL(".", import.meta.url).href); // offline.js adds the other files
  for (const [name, blob] of Object.entries(large)) {
    const address = new URL(name, import.meta.url);
    if (!(await cache.match(address))) await cache.put(address, new Response(blob));
  }
  await navigator.serviceWorker.register("offline.js");
}

function stop(status, report = "") {
  for (const one of [game, ...helpers.values()]) one?.terminate();
  game = undefined;
  $("#status").textContent = status;
  $("#report").textContent = report;
  $("#report").hidden = !report;
  $("#cover").hidden = $("#again").hidden = false;
  $("progress").hidden = $("#link").disabled = $("#files").disabled = true;
  $("#again").focus();
}

$("#again").onclick = () => location.reload();

// Storage

const saved = new Map(); // the current content of the game's files, by name
const unstored = new Set(); // names of the files that the browser has refused to store

function restore() {
  try {
    for (const key of Object.keys(localStorage)) changed(key, localStorage.getItem(key));
  } catch {} // the player is warned on the first attempt to store
}

// A file was stored by an earlier visit or by another tab.
function changed(key, text) {
  const name = key?.startsWith(STORED) && key.slice(STORED.length);
  if (!name || unstored.has(name)) return;
  saved.set(name, text);
  tell("stored", name, text);
}

function store(name, text) {
  const known = unstored.size;
  saved.set(name, text);
  unstored.add(name);
  catchUp();
  if (unstored.size && !known)
    note(say("tab.no-storage"));
}

function catchUp() {
  for (const name of unstored) {
    try {
      if (saved.get(name) === undefined) localStorage.removeItem(STORED + name);
      else localStorage.setItem(STORED + name, saved.get(name));
      unstored.delete(name);
    } catch {} // storage is full or blocked
  }
}

setInterval(catchUp, STORE_RETRY_MS);
addEventListener("beforeunload", (event) => (catchUp(), unstored.size && event.preventDefault()));
addEventListener("storage", ({ key, newValue }) => changed(key, newValue));
addEventListener("pageshow", (event) => event.persisted && restore()); // a page in the back/forward cache misses storage events

// Files, the clipboard, and the buttons around the game

function download(name, text) {
  const link = Object.assign(document.createElement("a"), {
    download: name,
    href: URL.createObjectURL(new Blob([text])),
  });
  link.click();
}

async function open(file) {
  const limit = file.name.toLowerCase().endsWith(".json") ? SAVE_BYTES_MAX : MAX_FILE_BYTES;
  if (file.size > limit) note(say("tab.too-large", { name: file.name }));
  else tell("open", file.name, new Uint8Array(await file.arrayBuffer()));
}

async function copy(text) {
  try {
    await navigator.clipboard.writeText(text);
  } catch {
    note(say("tab.no-clipboard"), text);
  }
}

function note(sentence, text = "") {
  $("#note p").textContent = sentence;
  Object.assign($("#note textarea"), { value: text, hidden: !text });
  $("#note").showModal();
  $("#note textarea").select();
}

// A phone opens its keyboard whenever the terminal is touched, which covers the game.
function showKeyboard(on) {
  terminal.textarea.inputMode = on ? "text" : "none";
  $("#type").ariaPressed = on;
  terminal.blur();
  terminal.focus();
}

$("#files").onclick = () => {
  const levels = [...saved.keys()].filter((name) => name.endsWith(".yaml") && saved.get(name)).sort();
  const button = (name) =>
    Object.assign(document.createElement("button"), {
      textContent: name,
      onclick: () => download(name, saved.get(name)),
    });
  $("#levels").hidden = !levels.length;
  $("#levels .names").replaceChildren(...levels.flatMap((name) => [button(name), " "]));
  $("#drawer").showModal();
};
$("#link").onclick = () => {
  terminal.focus();
  tell("link");
};
$("#type").onclick = () => terminal && showKeyboard(terminal.textarea.inputMode === "none");
$("#export").onclick = () => {
  $("#drawer").close();
  tell("export");
};
$("#choose").onclick = () => $("#drawer input").click();
$("#drawer input").onchange = ({ target }) => {
  $("#drawer").close();
  [...target.files].forEach(open);
  target.value = "";
};
for (const button of document.querySelectorAll("[data-key]"))
  button.onclick = () => tell("typed", KEYS[button.dataset.key]);
for (const dialog of document.querySelectorAll("dialog")) {
  dialog.querySelector(".close").onclick = () => dialog.close();
  dialog.onclose = () => terminal.focus();
}
// A click beside the terminal keeps the keyboard focus on the game.
for (const part of [$("nav"), $("#terminal")]) part.onmousedown = (event) => event.preventDefault();
// The game uses Tab, so F6 moves the focus between it and the buttons. Escape also goes back.
addEventListener("keydown", (event) => {
  if ($("#link").disabled || $("dialog[open]")) return;
  const inGame = document.activeElement === terminal.textarea;
  const switches = event.key === "F6" || (event.key === "Escape" && !inGame);
  if (!switches) return;
  event.preventDefault();
  (inGame ? $("#link") : terminal).focus();
});
addEventListener("dragover", (event) => event.preventDefault());
addEventListener("drop", (event) => {
  event.preventDefault();
  if (!$("#files").disabled) [...event.dataTransfer.files].forEach(open);
});

if (!document.body.dataset.refused)
  begin().catch((error) => stop(say("tab.not-loaded"), error.message));
