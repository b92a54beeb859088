// A chat client for Node.js 20 or later that stays online through failovers, on @xmpp/client 0.14.
// The application passes that library in. See docs/services/chat.md.

import { Failover, NAMESPACE } from "./failover.mjs";

const MAX_UNACKNOWLEDGED = 1000;
const PING_MILLIS = 2000;

/** The server keeps a login waiting for up to a minute, and for two more without its database. */
const LOGIN_MILLIS = 180000;

/** @typedef {any} Element An XML element of `@xmpp/client`, which has no type declarations. */
/** @typedef {import("./failover.mjs").Address} Address */

/**
 * @typedef {object} Options
 * @property {{ client: Function, xml: Function }} library the module `@xmpp/client`
 * @property {string} domain
 * @property {string} username
 * @property {string} password
 * @property {string} [host] any server of the domain; by default the domain itself
 * @property {number} [port] by default 5222
 * @property {boolean} [dual] false: holds no inactive session
 * @property {number} [timeout] milliseconds after which a silent server counts as lost; by default 10000
 * @property {Element} [presence] sent on each active session; by default an empty one
 * @property {(xmpp: any) => unknown} [onOnline] called and awaited with the `@xmpp/client` object of each active
 *   session, before its presence: fetch the roster, enable carbon copies and join rooms here
 * @property {(stanza: Element) => void} [onStanza]
 * @property {(message: Element) => void} [onAcknowledged] the server has stored, or answered, a message of send()
 * @property {() => void} [onInactive] an inactive session was registered
 * @property {(error: unknown) => void} [onError] an attempt has failed, and is repeated
 */

/**
 * Counts the replies to requests as handled stanzas, which the library omits. With too low a count,
 * the server sends the last messages again after a failover.
 * @param {any} xmpp
 */
function countReplies(xmpp) {
  const management = xmpp.streamManagement;
  let before = 0;
  xmpp.prependListener("element", () => { before = management.inbound; });
  xmpp.on("element", (/** @type {Element} */ element) => {
    const isReply = element.is("iq") && ["result", "error"].includes(element.attrs.type);
    if (isReply && management.enabled && management.inbound === before) {
      management.inbound += 1;
    }
  });
}

/** One connection. It is never reconnected, because Failover decides where the next one goes. */
class Session {
  closed = false;

  /** @type {Address | undefined} */
  redirect;

  /** @type {Promise<void>} */
  ended;

  #options;
  #end = () => {};
  #lastHeard = Date.now();

  /** @type {unknown} */
  #error;

  /**
   * @param {Options} options
   * @param {Address} address
   */
  constructor(options, { host, port }) {
    const { library, domain, username, password } = options;
    this.#options = options;
    const service = `xmpp://${host.includes(":") ? `[${host}]` : host}:${port}`;
    this.xmpp = library.client({ service, domain, username, password, timeout: LOGIN_MILLIS });
    this.xmpp.reconnect.stop();
    this.xmpp.streamManagement.timeout = 0;
    countReplies(this.xmpp);
    this.ended = new Promise((resolve) => { this.#end = resolve; });
    this.xmpp.on("disconnect", () => this.drop());
    this.xmpp.on("error", (/** @type {unknown} */ error) => { this.#error ??= error; });
    this.xmpp.on("element", (/** @type {Element} */ element) => {
      this.#lastHeard = Date.now();
      const target = element.is("error") && element.getChildText("see-other-host")?.match(/^\[?(.*?)\]?:(\d+)$/);
      if (target) {
        this.redirect = { host: target[1], port: Number(target[2]) };
      }
    });
  }

  /** @returns {string} */
  get id() {
    return this.xmpp.streamManagement.id;
  }

  /** @returns {number} */
  get handled() {
    return this.xmpp.streamManagement.inbound;
  }

  /** @param {Session} [former] the session to resume */
  async open(former) {
    const { xmpp } = this;
    if (former) {
      const { id, inbound, outbound, outbound_q: queue } = former.xmpp.streamManagement;
      Object.assign(xmpp.streamManagement, { id, inbound, outbound, outbound_q: [...queue] });
      xmpp.streamManagement.on("resumed", () => { xmpp.jid = former.xmpp.jid; });
    }
    xmpp.start().catch((/** @type {unknown} */ error) => { this.#error ??= error; });
    // The library would follow a redirect by itself.
    xmpp.connect = () => Promise.reject(new Error("The session has ended"));
    const began = Date.now();
    // No single event says that a new or a resumed session has stream management.
    while (xmpp.status !== "online" || !xmpp.streamManagement.enabled) {
      const limit = xmpp.status === "connecting" ? this.#timeout() : LOGIN_MILLIS;
      if (this.closed || this.#error || Date.now() - began > limit) {
        this.drop();
        throw this.#error ?? new Error(`${xmpp.options.service} did not complete the login`);
      }
      await new Promise((resolve) => { setTimeout(resolve, 10); });
    }
    const pings = setInterval(() => this.#ping(), PING_MILLIS);
    this.ended.then(() => clearInterval(pings));
  }

  #timeout() {
    return this.#options.timeout ?? 10000;
  }

  // A connection to a host without power breaks only when something is sent, or never.
  #ping() {
    if (Date.now() - this.#lastHeard > PING_MILLIS + this.#timeout()) {
      this.drop();
    } else {
      this.xmpp.write("<r xmlns='urn:xmpp:sm:3'/>").catch(() => {});
    }
  }

  /**
   * @param {string} type
   * @param {string} name
   * @param {Record<string, string>} [attributes]
   * @returns {Promise<Record<string, string>>}
   */
  async request(type, name, attributes) {
    const { xml } = this.#options.library;
    const iq = xml("iq", { type }, xml(name, { xmlns: NAMESPACE, ...attributes }));
    const result = await this.whileOpen(this.xmpp.iqCaller.request(iq));
    return result.getChild(name)?.attrs ?? {};
  }

  /**
   * Waits for work, but not beyond the end of the session.
   * @param {unknown} work
   * @returns {Promise<any>}
   */
  whileOpen(work) {
    return new Promise((resolve, reject) => {
      const fail = () => reject(this.#error ?? new Error("The session has ended"));
      this.xmpp.once("dropped", fail);
      Promise.resolve(work).then(resolve, reject).finally(() => this.xmpp.off("dropped", fail));
      if (this.closed) {
        fail();
      }
    });
  }

  drop() {
    if (!this.closed) {
      this.closed = true;
      const { socket } = this.xmpp;
      // After STARTTLS the library wraps the socket.
      (socket?.socket ?? socket)?.destroy?.();
      this.xmpp.emit("dropped");
      this.#end();
    }
  }
}

export class PresenceClient {
  #options;

  /** @type {Failover<Session>} */
  #failover;

  /** @type {Set<Element>} messages that no server has acknowledged, oldest first */
  #outbox = new Set();

  /** @type {Set<Session>} */
  #sessions = new Set();

  /** @type {Session | undefined} */
  #active;

  /** @type {unknown} */
  #refusal;

  /** @param {Options} options */
  constructor(options) {
    this.#options = options;
    this.#failover = new Failover({
      address: { host: options.host ?? options.domain, port: options.port ?? 5222 },
      dual: options.dual ?? true,
      connect: (address, former) => this.#connect(address, former),
      activate: (session) => this.#activate(session),
      onInactive: () => options.onInactive?.(),
      onError: (error) => this.#failed(error),
    });
  }

  /** Stays online until stop(). Rejects if the server refuses the user name or the password. */
  async run() {
    await this.#failover.run();
    if (this.#refusal) {
      throw this.#refusal;
    }
  }

  /**
   * Sends a message now or on the next session, and repeats it until a server acknowledges it.
   * @param {Element} message gets an ID if it has none; the server recognises a repetition by it
   */
  send(message) {
    if (this.#outbox.size >= MAX_UNACKNOWLEDGED) {
      throw new Error(`${MAX_UNACKNOWLEDGED} messages are not acknowledged yet; wait for onAcknowledged`);
    }
    message.attrs.id ??= crypto.randomUUID();
    this.#outbox.add(message);
    this.#transmit(message);
  }

  /**
   * Logs out. Messages that are not acknowledged yet are not repeated. Timers of the XMPP library
   * can keep the process alive for minutes afterwards.
   */
  async stop() {
    this.#failover.stop();
    if (this.#active?.closed === false) {
      await this.#active.whileOpen(this.#active.xmpp.stop()).catch(() => {});
    }
    this.#sessions.forEach((session) => session.drop());
  }

  /**
   * @param {Address} address
   * @param {Session} [former]
   */
  async #connect(address, former) {
    const session = new Session(this.#options, address);
    this.#sessions.add(session);
    session.ended.then(() => this.#sessions.delete(session));
    session.xmpp.on("stanza", (/** @type {Element} */ stanza) => this.#options.onStanza?.(stanza));
    session.xmpp.streamManagement.on("ack", (/** @type {Element} */ stanza) => {
      if (this.#outbox.delete(stanza)) {
        this.#options.onAcknowledged?.(stanza);
      }
    });
    await session.open(former);
    return session;
  }

  /** @param {Session} session */
  async #activate(session) {
    const { library, presence, onOnline } = this.#options;
    await session.whileOpen(onOnline?.(session.xmpp));
    await session.whileOpen(session.xmpp.send(presence ?? library.xml("presence")));
    this.#active = session;
    // A resumed session has already sent its queue again.
    const queued = new Set(session.xmpp.streamManagement.outbound_q.map((/** @type {any} */ item) => item.stanza));
    [...this.#outbox].filter((message) => !queued.has(message)).forEach((message) => this.#transmit(message));
  }

  /** @param {Element} message */
  #transmit(message) {
    const session = this.#active;
    if (session && !session.closed) {
      session.xmpp.send(message).catch(() => session.drop());
    }
  }

  /** @param {any} error */
  #failed(error) {
    if (error?.name === "SASLError" && error.condition === "not-authorized") {
      this.#refusal = error;
      this.stop();
    } else {
      this.#options.onError?.(error);
    }
  }
}
