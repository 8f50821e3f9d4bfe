// Switching forgets the cookie, which is the only way back to the save, so a stray click must not do it.
document.querySelector(".player").addEventListener("submit", (event) => {
  if (!confirm(event.target.dataset.question)) event.preventDefault();
  document.querySelector("#terminal textarea")?.focus();
});
