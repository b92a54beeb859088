// A user with the library @xmpp/client, which connects again by itself. Each line of standard input,
// "USER TEXT", is sent; standard output has "got TEXT" and "acknowledged TEXT".
// Arguments: host, port, domain, user. The password is in CHAT_PASSWORD.

import { createInterface } from "node:readline";
import { client, xml } from "@xmpp/client";

const [host, port, domain, username] = process.argv.slice(2);
const xmpp = client({ service: `xmpp://${host}:${port}`, domain, username, password: process.env.CHAT_PASSWORD, timeout: 30000 });
const waiting = [];

// The library hands back what no server has acknowledged, and leaves the repetition to its user.
xmpp.streamManagement.on("fail", (stanza) => stanza.is("message") && waiting.unshift(stanza));
xmpp.streamManagement.on("ack", (stanza) => stanza.is("message") && console.log(`acknowledged ${stanza.getChildText("body")}`));
xmpp.on("error", (error) => console.error(String(error)));
// A login that a disconnection interrupts leaves its listener behind, which spoils the next login.
xmpp.on("disconnect", () => xmpp.removeAllListeners("nonza"));
// It may also send the proof of that login in the next one, and then waits offline.
xmpp.on("error", (error) => error.name === "SASLError" && xmpp.disconnect());

let appeared = false;
xmpp.on("online", () => { appeared = false; });
xmpp.on("stanza", (stanza) => {
  if (stanza.is("message") && stanza.getChild("body")) {
    console.log(`got ${stanza.getChildText("body")}`);
  } else if (stanza.is("presence") && stanza.attrs.type === "subscribe") {
    waiting.push(xml("presence", { type: "subscribed", to: stanza.attrs.from }));
  }
});

setInterval(() => {
  if (xmpp.status === "online" && xmpp.streamManagement.enabled) {
    for (const stanza of [...(appeared ? [] : [xml("presence")]), ...waiting.splice(0)]) {
      xmpp.send(stanza).catch((error) => console.error(String(error)));
    }
    appeared = true;
  }
}, 20);

createInterface({ input: process.stdin })
  .on("line", (line) => {
    const [, to, text] = line.match(/(\S+) (.*)/);
    waiting.push(xml("message", { type: "chat", id: crypto.randomUUID(), to: `${to}@${domain}` }, xml("body", {}, text)));
  })
  .on("close", () => process.exit(0));

await xmpp.start();
