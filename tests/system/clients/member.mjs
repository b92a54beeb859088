// A user of the shipped client library. Each line of standard input, "USER TEXT", is sent; its end
// logs out. Standard output has "connecting HOST", "online HOST", "inactive yes", "got TEXT",
// "acknowledged TEXT", "failed ERROR" and, at the end, "ended RESULT".
// Arguments: host, port, domain, user, "dual" or "single". The password is in CHAT_PASSWORD.

import process from "node:process";
import { createInterface } from "node:readline";
import { URL } from "node:url";
import * as library from "@xmpp/client";
import { PresenceClient } from "./client.mjs";

const [host, port, domain, username, mode] = process.argv.slice(2);
const { xml } = library;

function client(options) {
  console.log(`connecting ${new URL(options.service).hostname}`);
  return library.client(options);
}

const chat = new PresenceClient({
  library: { client, xml }, host, port: Number(port), domain, username,
  password: process.env.CHAT_PASSWORD, dual: mode === "dual",
  onOnline: (xmpp) => console.log(`online ${new URL(xmpp.options.service).hostname}`),
  onInactive: () => console.log("inactive yes"),
  onStanza: (stanza) => stanza.is("message") && stanza.getChild("body") && console.log(`got ${stanza.getChildText("body")}`),
  onAcknowledged: (message) => console.log(`acknowledged ${message.getChildText("body")}`),
  onError: (error) => console.log(`failed ${error}`),
});

createInterface({ input: process.stdin })
  .on("line", (line) => {
    const [, to, text] = line.match(/(\S+) (.*)/);
    chat.send(xml("message", { type: "chat", to: `${to}@${domain}` }, xml("body", {}, text)));
  })
  .on("close", () => chat.stop());

console.log(`ended ${await chat.run().then(() => "stopped", (error) => error.condition)}`);
