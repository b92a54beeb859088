// One device of a user, on @xmpp/client. Like an ordinary client it enables carbon copies, joins a
// room, and reads both archives after each new login.
// Arguments: host, port, domain, user, resource, room, and "websocket" or "tcp".
// Standard input: "ADDRESS TEXT" sends a message. Standard output: "online", "acknowledged TEXT",
// and "got ID TEXT" for each message that arrives in any way. The password is in CHAT_PASSWORD.

import { randomUUID } from "node:crypto";
import dns from "node:dns";
import process from "node:process";
import { createInterface } from "node:readline";
import { client, xml } from "@xmpp/client";

const [host, port, domain, username, resource, room, transport] = process.argv.slice(2);
const MAM = "urn:xmpp:mam:2";
const lookup = dns.lookup;
dns.lookup = (name, ...rest) => lookup(name === domain ? host : name, ...rest);

const service = transport === "tcp" ? `xmpp://${host}:${port}` : `wss://${domain}:${port}/ws`;
const xmpp = client({ service, domain, username, resource, password: process.env.CHAT_PASSWORD, timeout: 30000 });
const outbox = [];
const lastRead = new Map();
let needsSetUp = false;
let joined = false;

function report(message, id = message?.getChild("stanza-id")?.attrs.id) {
  if (message?.getChildText("body") && message.attrs.type !== "error") {
    console.log(`got ${id} ${message.getChildText("body")}`);
  }
}

async function readArchive(to) {
  for (let complete = false; !complete; ) {
    const after = lastRead.has(to) ? xml("after", {}, lastRead.get(to)) : undefined;
    const page = xml("set", { xmlns: "http://jabber.org/protocol/rsm" }, xml("max", {}, "50"), after);
    const answer = await xmpp.iqCaller.request(xml("iq", { type: "set", to }, xml("query", { xmlns: MAM }, page)));
    const last = answer.getChild("fin").getChild("set").getChildText("last");
    if (last) lastRead.set(to, last);
    complete = answer.getChild("fin").attrs.complete === "true";
  }
}

async function setUp() {
  await xmpp.iqCaller.set(xml("enable", { xmlns: "urn:xmpp:carbons:2" }));
  await xmpp.send(xml("presence"));
  await readArchive(undefined);
  const join = xml("x", { xmlns: "http://jabber.org/protocol/muc" }, xml("history", { maxstanzas: "0" }));
  await xmpp.send(xml("presence", { to: `${room}/${username}` }, join));
}

xmpp.on("error", (error) => {
  console.error(String(error));
  // The WebSocket of Node.js 20 reports a refused connection without closing, so the library would not retry.
  if (transport !== "tcp" && xmpp.status === "connecting") {
    setTimeout(() => xmpp.reconnect.reconnect().catch(() => {}), 1000);
  }
});
// A login that a disconnection interrupts leaves its listener behind, which spoils the next login.
xmpp.on("disconnect", () => xmpp.removeAllListeners("nonza"));
// It may also send the proof of that login in the next one, and then waits offline.
xmpp.on("error", (error) => error.name === "SASLError" && xmpp.disconnect());
xmpp.on("online", () => {
  needsSetUp = true;
  joined = false;
});
xmpp.streamManagement.on("fail", (stanza) => stanza.is("message") && outbox.push(stanza));
xmpp.streamManagement.on("ack", (stanza) => stanza.is("message") && console.log(`acknowledged ${stanza.getChildText("body")}`));
xmpp.on("stanza", (stanza) => {
  if (!stanza.is("message")) return;
  const wrapper = stanza.getChild("result", MAM) ?? stanza.getChild("sent") ?? stanza.getChild("received");
  report(wrapper ? wrapper.getChild("forwarded")?.getChild("message") : stanza);
  if (stanza.attrs.type === "error") console.log(`refused ${stanza}`);
  if (stanza.getChild("subject") && !joined) {
    joined = true;
    readArchive(room).then(() => console.log("online"), (error) => console.error(String(error)));
  }
});

setInterval(() => {
  if (xmpp.status !== "online" || !xmpp.streamManagement.enabled) return;
  if (needsSetUp) {
    needsSetUp = false;
    setUp().catch((error) => console.error(String(error)));
  }
  for (const stanza of joined ? outbox.splice(0) : []) {
    xmpp.send(stanza).catch((error) => console.error(String(error)));
  }
}, 20);

// A connection to a host without power breaks only when something is sent.
setInterval(() => xmpp.status === "online" && xmpp.write("<r xmlns='urn:xmpp:sm:3'/>").catch(() => {}), 1000);

createInterface({ input: process.stdin })
  .on("line", (line) => {
    const [, to, text] = line.match(/(\S+) (.*)/);
    outbox.push(xml("message", { type: to === room ? "groupchat" : "chat", id: randomUUID(), to }, xml("body", {}, text)));
  })
  .on("close", () => process.exit(0));

await xmpp.start().catch((error) => console.error(String(error)));
