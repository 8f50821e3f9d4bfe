#!/usr/bin/env node
// broadcast and g-set. The first node is a hub: every element goes there, and from there to all others, so it takes
// two hops. Elements travel in batches, again and again until they are acknowledged, and are kept in a file.
//
// Mistakes to plant, as an argument:  no-retry     each element is sent once
//                                     from-memory  a node that starts again does not read its file
const fs = require("fs");
const mistake = process.argv[2];
const BATCH_MS = 100, RETRY_MS = 500;

const elements = new Set();
const owed = new Map(); // for each neighbour: the elements that it has not acknowledged, and when each was last sent
let me, file;

function send(dest, body) {
  process.stdout.write(JSON.stringify({ src: me, dest, body }) + "\n");
}

function learn(news, from) {
  const fresh = news.filter((element) => !elements.has(element));
  if (fresh.length) fs.writeSync(file, fresh.map((element) => JSON.stringify(element) + "\n").join(""));
  for (const element of fresh) {
    elements.add(element);
    for (const [neighbour, theirs] of owed) if (neighbour !== from) theirs.set(element, 0);
  }
}

function gossip() {
  const now = Date.now();
  for (const [neighbour, theirs] of owed) {
    const due = [...theirs].filter(([, sent]) => now - sent > RETRY_MS).map(([element]) => element);
    if (due.length) send(neighbour, { type: "gossip", elements: due });
    for (const element of due) mistake === "no-retry" ? theirs.delete(element) : theirs.set(element, now);
  }
}

const handlers = {
  init({ node_id, node_ids: [hub, ...spokes] }) {
    me = node_id;
    for (const neighbour of me === hub ? spokes : [hub]) owed.set(neighbour, new Map());
    const name = `${me}-of-${process.ppid}.elements`; // Maelstrom's runs all share one folder
    file = fs.openSync(name, "a");
    if (mistake !== "from-memory") learn(fs.readFileSync(name, "utf8").split("\n").slice(0, -1).map(JSON.parse));
    setInterval(gossip, BATCH_MS).unref();
    return {};
  },
  topology: () => ({}),
  broadcast: ({ message }) => (learn([message]), {}),
  add: ({ element }) => (learn([element]), {}),
  read: () => ({ [told ? "messages" : "value"]: [...elements] }),
  gossip(body, src) {
    learn(body.elements, src);
    send(src, { type: "got", elements: body.elements });
  },
  got(body, src) {
    for (const element of body.elements) owed.get(src).delete(element);
  },
};

let told = false; // of a topology: only then is this broadcast, whose reads have another field than g-set's
require("readline").createInterface({ input: process.stdin }).on("line", (line) => {
  const { src, body } = JSON.parse(line);
  told ||= body.type === "topology";
  const reply = handlers[body.type](body, src);
  if (reply) send(src, { ...reply, type: `${body.type}_ok`, in_reply_to: body.msg_id });
});
