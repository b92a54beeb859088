// Many users at once, each with TLS, SCRAM, acknowledgements, a roster and presence. The shipped
// failover.mjs decides where and when they log in. A real XMPP library would be too slow for so many.
// Arguments: host, port, domain, prefix of the names, how many, "dual" or "single". The password is in CHAT_PASSWORD.
// Standard output has a line whenever it is news: how many are served, are inactive besides, and have ever been served anew.

import { createHash, createHmac, pbkdf2Sync, randomBytes } from "node:crypto";
import net from "node:net";
import { setTimeout as pause } from "node:timers/promises";
import tls from "node:tls";
import { Failover, NAMESPACE } from "./failover.mjs";

const [home, port, domain, prefix, many, mode] = process.argv.slice(2);
const HEADER = `<stream:stream xmlns='jabber:client' xmlns:stream='http://etherx.jabber.org/streams' version='1.0' to='${domain}'>`;
const SASL = "xmlns='urn:ietf:params:xml:ns:xmpp-sasl'";
const SM = "xmlns='urn:xmpp:sm:3'";
const secureContext = tls.createSecureContext();
const salted = new Map();
const counts = { served: 0, inactive: 0, again: 0 };

const base64 = (bytes) => Buffer.from(bytes).toString("base64");
const hmac = (key, text) => createHmac("sha1", key).update(text).digest();
const attribute = (text, name) => text.match(new RegExp(` ${name}='([^']*)'`))?.[1];

class Stream {
  rest = "";
  heard = "";
  handled = 0;
  closed = false;

  constructor(address) {
    this.ended = new Promise((done) => { this.end = done; });
    this.use(net.connect({ ...address, noDelay: true }));
  }

  use(socket) {
    this.socket = socket.on("data", (bytes) => this.hear(bytes.toString())).on("error", () => {}).on("close", () => {
      this.closed = true;
      this.end();
      this.wanted?.fail(new Error("closed"));
    });
  }

  hear(more) {
    const all = this.rest + more;
    const text = all.slice(0, all.lastIndexOf(">") + 1);
    this.rest = all.slice(text.length);
    for (const [tag, name] of text.matchAll(/<(presence|message|iq|r|enabled)[ />][^>]*/g)) {
      if (name === "enabled") {
        this.handled = 0;
      } else if (name === "r") {
        this.socket.write(`<a ${SM} h='${this.handled}'/>`);
      } else {
        this.handled++;
        if (name === "iq" && attribute(tag, "type") === "get") {
          this.socket.write(`<iq type='result' id='${attribute(tag, "id")}' to='${domain}'/>`);
        }
      }
    }
    const target = text.match(/<see-other-host[^>]*>([^<:]*):(\d+)/);
    this.redirect ??= target ? { host: target[1], port: Number(target[2]) } : undefined;
    if (this.wanted) {
      this.heard += text;
      const found = this.heard.match(this.wanted.pattern);
      if (found) {
        const { done } = this.wanted;
        this.wanted = null;
        done(found);
      }
    }
  }

  ask(text, pattern) {
    return new Promise((done, fail) => {
      Object.assign(this, { heard: "", wanted: { pattern, done, fail } });
      this.closed ? fail(new Error("closed")) : this.socket.write(text);
    });
  }

  iq(type, element) {
    return this.ask(`<iq type='${type}' id='q'>${element}</iq>`, /<iq [^>]*id='q'[^>]*?(\/>|>.*?<\/iq>)/s).then(([answer]) => answer);
  }

  async request(type, name, attributes = {}) {
    const written = Object.entries(attributes).map(([key, value]) => ` ${key}='${value}'`).join("");
    const answer = await this.iq(type, `<${name} xmlns='${NAMESPACE}'${written}/>`);
    if (attribute(answer, "type") !== "result") {
      throw new Error(answer);
    }
    const element = answer.match(new RegExp(`<${name} [^>]*`))?.[0] ?? "";
    return Object.fromEntries([...element.matchAll(/ ([\w-]+)='([^']*)'/g)].map(([, key, value]) => [key, value]));
  }

  drop() {
    this.socket.destroy();
  }

  // Clients keep the salted password, as the salt stays.
  async authenticate(name) {
    const first = `n=${name},r=${base64(randomBytes(12))}`;
    const [, challenge] = await this.ask(`<auth ${SASL} mechanism='SCRAM-SHA-1'>${base64(`n,,${first}`)}</auth>`, /<challenge[^>]*>([^<]*)</);
    const second = Buffer.from(challenge, "base64").toString();
    const [, nonce, salt, iterations] = second.match(/r=(.*),s=(.*),i=(\d+)/);
    if (!salted.has(salt)) {
      salted.set(salt, pbkdf2Sync(process.env.CHAT_PASSWORD, Buffer.from(salt, "base64"), Number(iterations), 20, "sha1"));
    }
    const key = hmac(salted.get(salt), "Client Key");
    const last = `c=biws,r=${nonce}`;
    const signature = hmac(createHash("sha1").update(key).digest(), `${first},${second},${last}`);
    await this.ask(`<response ${SASL}>${base64(`${last},p=${base64(key.map((one, i) => one ^ signature[i]))}`)}</response>`, /<success/);
  }

  async open(name, former) {
    await this.ask(HEADER, /<\/stream:features>/);
    await this.ask("<starttls xmlns='urn:ietf:params:xml:ns:xmpp-tls'/>", /<proceed/);
    this.use(tls.connect({ socket: this.socket.removeAllListeners("data"), servername: domain, secureContext }));
    await this.ask(HEADER, /<\/stream:features>/);
    await this.authenticate(name);
    await this.ask(HEADER, /<\/stream:features>/);
    if (former && (await this.ask(`<resume ${SM} previd='${former.id}' h='${former.handled}'/>`, /<(failed|resumed)/))[1] === "resumed") {
      return Object.assign(this, { id: former.id, handled: former.handled + this.handled });
    }
    await this.iq("set", "<bind xmlns='urn:ietf:params:xml:ns:xmpp-bind'/>");
    this.id = attribute((await this.ask(`<enable ${SM} resume='true'/>`, /<enabled [^>]*/))[0], "id");
    return this;
  }
}

function user(name) {
  let served = false;
  const inactive = new Set();
  const leave = (stream) => { counts.inactive -= inactive.delete(stream) ? 1 : 0; };
  new Failover({
    address: { host: home, port: Number(port) },
    dual: mode === "dual",
    connect: (address, former) => new Stream(address).open(name, former),
    async activate(stream) {
      leave(stream);
      await stream.iq("get", "<query xmlns='jabber:iq:roster'/>");
      await stream.ask("<presence/>", new RegExp(`<presence [^>]*from='${name}@`));
      counts.served++;
      counts.again += served ? 1 : 0;
      served = true;
      stream.ended.then(() => counts.served--);
    },
    onInactive(stream) {
      inactive.add(stream);
      counts.inactive++;
      stream.ended.then(() => leave(stream));
    },
  }).run();
}

let said = "";
setInterval(() => {
  const line = `${counts.served} ${counts.inactive} ${counts.again}`;
  if (line !== said) {
    console.log(said = line);
  }
}, 50);
process.stdin.on("end", () => process.exit(0)).resume();

for (let number = 1; number <= Number(many); number++) {
  user(`${prefix}${number}`);
  if (number % 10 === 0) {
    await pause(40);
  }
}
