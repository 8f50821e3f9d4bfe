// No module, and in the JavaScript of long ago: it has to run where page.js does not.
(function () {
  var why = location.protocol === "file:"
    ? "Browsers do not run this from a file. In its folder, start a small server: python3 -m http.server"
    : !window.WebAssembly || !window.DecompressionStream
      ? "This browser cannot run the game. It needs WebAssembly, and a Chrome, Firefox or Safari of recent years."
      : "";
  if (why) {
    document.getElementById("status").textContent = why;
    document.querySelector("progress").hidden = true;
    document.body.dataset.refused = "yes";
  }
})();
