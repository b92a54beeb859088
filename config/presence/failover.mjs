// Keeps a user online with the extension urn:understudy:presence:0: follows redirects, waits within
// the server's re-login limits, and holds a second, inactive session on the backup node. It does no
// input or output itself; client.mjs connects it to @xmpp/client. See docs/services/chat.md.

export const NAMESPACE = "urn:understudy:presence:0";

/** Longer than a failover. After it, attempts are less frequent and go to other servers too. */
const FAILOVER_MILLIS = 30000;

/** @typedef {{ host: string, port: number }} Address */

/** @typedef {Record<string, string>} Home The attributes of the server's answer to `<home/>`. */

/**
 * A session with stream management that has sent no presence yet.
 * @typedef {object} Session
 * @property {string} id its stream management ID
 * @property {number} handled how many stanzas it has received
 * @property {boolean} closed
 * @property {Promise<void>} ended resolves when the connection is gone
 * @property {Address} [redirect] where the server has sent it
 * @property {(type: string, name: string, attributes?: Record<string, string>) => Promise<Home>} request
 *   sends an iq in NAMESPACE; resolves with the attributes of the result's element, and rejects on an error
 * @property {() => void} drop cuts the connection without closing the stream
 */

/**
 * @template {Session} S
 * @typedef {object} Options
 * @property {Address} address any server of the domain
 * @property {(address: Address, former?: S) => Promise<S>} connect logs in, and tries to resume `former`
 * @property {(session: S) => Promise<void>} activate sends presence on the session that is to be active
 * @property {boolean} dual whether to hold an inactive session where the server allows one
 * @property {(session: S) => void} [onInactive] told of each inactive session
 * @property {(error: unknown) => void} [onError] told of each failed attempt; it may call stop()
 */

/** @template {Session} S */
export class Failover {
  #options;
  #stopped = false;

  /** @type {Set<() => void>} */
  #sleepers = new Set();

  /** @type {Home | undefined} */
  #home;

  /** @type {S | undefined} the last active session, whose messages the next one inherits */
  #former;

  /** @type {{ session: S, host: string } | undefined} */
  #inactive;

  /** @param {Options<S>} options */
  constructor(options) {
    this.#options = options;
  }

  /** Runs until stop() was called and the active session has ended. */
  async run() {
    /** @type {Address | undefined} */
    let redirect;
    for (let active = await this.#establish(); active; active = await this.#establish(redirect)) {
      const registration = this.#options.dual ? this.#register(active) : undefined;
      registration?.catch((error) => this.#options.onError?.(error));
      await active.ended;
      this.#wake();
      redirect = active.redirect;
      if (redirect && redirect.host !== this.#inactive?.host) {
        this.#takeInactive()?.drop();
      }
      if (!redirect && this.#inactive?.session.closed !== false) {
        await this.#sleep(this.#reloginDelay());
      }
    }
  }

  /** Opens no further session. The caller closes the active one. */
  stop() {
    this.#stopped = true;
    this.#takeInactive()?.drop();
    this.#wake();
  }

  /**
   * Returns the next active session; none after stop().
   * @param {Address} [redirect]
   */
  async #establish(redirect) {
    const began = Date.now();
    for (let attempt = 0; !this.#stopped; attempt++) {
      const late = Date.now() - began > FAILOVER_MILLIS;
      const addresses = this.#addresses(late);
      let session = this.#takeInactive();
      try {
        if (session && this.#former) {
          await session.request("set", "activate", { previd: this.#former.id, h: String(this.#former.handled) });
        } else {
          const address = (attempt === 0 && redirect) || addresses[attempt % addresses.length];
          session = await this.#options.connect(address, this.#former);
        }
        this.#former = session;
        this.#home = await session.request("get", "home");
        if (!this.#stopped) {
          await this.#options.activate(session);
          return session;
        }
      } catch (error) {
        this.#options.onError?.(error);
      }
      session?.drop();
      await this.#sleep(between(100, 500) * (late ? 10 : 1));
    }
    return undefined;
  }

  /**
   * A virtual address comes back on the other node. A node's own address may not come back at all.
   * @param {boolean} late
   */
  #addresses(late) {
    const { address } = this.#options;
    const home = this.#home;
    if (!home?.host) {
      return [address];
    }
    const hosts = home.virtual !== "false" && !late ? [home.host] : [home.host, home.backup];
    const named = hosts.filter(Boolean).map((host) => ({ host, port: Number(home.port) }));
    return hosts.length === 1 ? named : [...named, address];
  }

  /**
   * Holds an inactive session while `active` lasts, and notices when the server allows one again.
   * @param {S} active
   */
  async #register(active) {
    const lasts = () => !active.closed && !this.#stopped;
    for (await this.#sleep(this.#reloginDelay()); lasts(); await this.#sleep(between(10000, 30000))) {
      /** @type {S | undefined} */
      let session;
      try {
        const home = this.#home = await active.request("get", "home");
        if (home.dual !== "true" || !home.backup) {
          continue;
        }
        session = await this.#options.connect({ host: home.backup, port: Number(home.port) });
        await session.request("set", "inactive");
        if (lasts()) {
          this.#inactive = { session, host: home.backup };
          this.#options.onInactive?.(session);
          await Promise.race([session.ended, active.ended]);
        } else {
          session.drop();
        }
      } catch (error) {
        session?.drop();
        this.#options.onError?.(error);
      }
      if (!lasts()) {
        return;
      }
    }
  }

  #takeInactive() {
    const session = this.#inactive?.session;
    this.#inactive = undefined;
    return session?.closed ? undefined : session;
  }

  #reloginDelay() {
    return between(Number(this.#home?.["relogin-least"] ?? 0), Number(this.#home?.["relogin-most"] ?? 0));
  }

  /**
   * Waits, unless the active session ends or stop() is called.
   * @param {number} millis
   * @returns {Promise<void>}
   */
  #sleep(millis) {
    return new Promise((resolve) => {
      const wake = () => {
        clearTimeout(timer);
        this.#sleepers.delete(wake);
        resolve();
      };
      const timer = setTimeout(wake, this.#stopped ? 0 : millis);
      this.#sleepers.add(wake);
    });
  }

  #wake() {
    this.#sleepers.forEach((wake) => wake());
  }
}

/**
 * @param {number} least
 * @param {number} most
 */
function between(least, most) {
  return least + Math.random() * (most - least);
}
