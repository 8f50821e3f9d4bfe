// Runs before textual-serve's script reads its element, to set the socket's URL and the font size.
const element = document.getElementById("terminal");
const socket = new URL("socket", location.href);
socket.protocol = socket.protocol.replace("http", "ws");
socket.hash = socket.search = "";
element.dataset.sessionWebsocketUrl = socket.href;
history.replaceState(null, "", location.pathname); // hide any key in the address

const WIDTH = 0.6, HEIGHT = 1.32; // of a cell, per pixel of font size
const SMALLEST = 8; // fits 80 columns on a phone
const fontSize = () => {
  const height = innerHeight - document.querySelector(".player").offsetHeight;
  const fitting = Math.min(innerWidth / 120 / WIDTH, height / 36 / HEIGHT); // columns and rows
  return Math.max(SMALLEST, Math.floor(fitting));
};
element.dataset.fontSize = fontSize();

// The game sends a file as "NAME;BASE64": see socket_driver.py.
const DOWNLOAD_OSC = 7710;
function download(payload) {
  const [name, encoded] = payload.split(";");
  const bytes = Uint8Array.from(atob(encoded), (character) => character.charCodeAt(0));
  const href = URL.createObjectURL(new Blob([bytes], { type: "application/octet-stream" }));
  Object.assign(document.createElement("a"), { download: name, href }).click();
  return true;
}

// textual-serve loads the WebGL addon and then the canvas one. Without WebGL it gets neither, and lines have gaps. So a
// stub replaces the WebGL addon, which also gives us the terminal object.
const addon = {
  activate(terminal) {
    addEventListener("resize", () => { terminal.options.fontSize = fontSize(); });
    // Leave Ctrl-V to the browser, which has the clipboard, and Ctrl-C too while text is selected.
    const isTheirs = ({ ctrlKey, key }) => ctrlKey && (key === "v" || (key === "c" && terminal.hasSelection()));
    terminal.attachCustomKeyEventHandler((event) => !isTheirs(event));
    terminal.parser.registerOscHandler(DOWNLOAD_OSC, download);
  },
  dispose() {},
};
Object.defineProperty(Object.prototype, "webglAddon", { get: () => addon, set() {} });

// Focus the terminal once the game is up (its socket accepts no input earlier), and when the window regains focus.
const isOpen = () => document.body.matches(".-first-byte");
const listen = () => isOpen() && element.querySelector("textarea")?.focus();
new MutationObserver((_, opening) => {
  if (isOpen()) {
    opening.disconnect();
    listen();
  }
}).observe(document.body, { attributes: true });
addEventListener("focus", () => setTimeout(listen));

// Browsers provide this only on localhost and over https.
navigator.clipboard ??= {
  async writeText(text) {
    const copied = document.body.appendChild(document.createElement("textarea"));
    copied.value = text;
    copied.select();
    document.execCommand("copy");
    copied.remove();
    listen();
  },
  readText: async () => "",
};

// Check that the server is up before leaving, or the player would get the browser's error page and lose the link.
document.querySelector(".closed").addEventListener("submit", async (event) => {
  event.preventDefault();
  try {
    await fetch("files/play.js", { cache: "no-store" });
    event.target.submit();
  } catch {
    document.querySelector(".closed .wrong").hidden = false;
  }
});
