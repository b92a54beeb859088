// Configures Converse for this domain, and keeps outgoing messages through a failover. Converse itself
// discards them while it is disconnected, and when another server cannot resume its stream.

import { TEXTS } from "./texts.js";

const { converse } = /** @type {any} */ (window);
const { domain } = document.body.dataset;
const LOCALES = ["en", "ja", "ko", "zh_CN", "zh_TW"];
const MAX_WAITING = 1000;
const RETRY_MILLIS = 1000;

/** @param {any} client Converse's object for plugins */
function keepMessages(client) {
  const { api } = client;
  const send = api.send.bind(api);
  /** @type {{stanza: Element, user: string, sent: boolean}[]} */
  let waiting = [];
  let online = false;
  let confirming = false;

  const user = () => client.session.get("bare_jid");

  /** @param {(typeof waiting)[number]} message */
  function canSend({ stanza, user: author }) {
    return online && api.connection.connected() && author === user()
      && (stanza.getAttribute("type") !== "groupchat" || client.state.chatboxes.get(stanza.getAttribute("to"))?.isEntered());
  }

  // The server stores a message before it answers the next request.
  async function flush() {
    for (const message of waiting.filter((one) => !one.sent && canSend(one))) {
      message.sent = true;
      send(message.stanza);
    }
    const sent = waiting.filter((one) => one.sent);
    if (online && sent.length > 0 && !confirming) {
      confirming = true;
      const stored = await api.ping().catch(() => false);
      waiting = waiting.filter((one) => !stored || !sent.includes(one));
      confirming = false;
    }
  }

  api.send = (/** @type {Element | {tree: () => Element}} */ outgoing) => {
    const stanza = outgoing instanceof Element ? outgoing : outgoing.tree();
    if (stanza.tagName !== "message" || !stanza.querySelector("body")) {
      return send(outgoing);
    }
    if (waiting.length >= MAX_WAITING) {
      return api.alert("error", client.__("Error"), [client.__("An error occurred while connecting to the chat server.")]);
    }
    // The next stream may have another resource.
    stanza.removeAttribute("from");
    waiting.push({ stanza, user: user(), sent: false });
    flush();
    return undefined;
  };

  api.listen.on("will-reconnect", () => { online = false; });
  // After a refused login or a logout, the messages wait in this tab for their author's next login.
  api.listen.on("disconnected", () => { online = false; });
  api.listen.on("afterResourceBinding", () => {
    // A resumed stream repeats what is missing by itself. On a new one, the server drops repetitions.
    if (!api.connection.get().hasResumed()) {
      waiting.forEach((one) => { one.sent = false; });
    }
  });
  for (const event of ["connected", "reconnected"]) {
    api.listen.on(event, () => { online = true; confirming = false; });
  }
  setInterval(flush, RETRY_MILLIS);
  addEventListener("beforeunload", (event) => waiting.length > 0 && event.preventDefault());
}

/**
 * At the end of a session or a refused login, Converse clears its storage, and the login form with it.
 * @param {any} client Converse's object for plugins
 */
function keepLoginForm(client) {
  client.api.listen.on("disconnected", () => {
    const { chatboxes } = client.state;
    if (!chatboxes.get("controlbox")) {
      chatboxes.add(new client.exports.ControlBox({ id: "controlbox" }));
    }
  });
}

/**
 * Converse calls every refused login a wrong password.
 * @param {any} client Converse's object for plugins
 */
function explainDisabledAccount(client) {
  let disabled = false;
  client.api.listen.on("connectionInitialized", () => {
    client.api.connection.get().xmlInput = (/** @type {Element} */ element) => {
      if (element.localName === "failure" || element.localName === "success") {
        disabled = element.querySelector("account-disabled") !== null;
      }
    };
    const feedback = client.state.connfeedback;
    feedback.on("change:message", () => disabled && feedback.get("message") && feedback.set({ message: TEXTS.disabled[document.documentElement.lang] }));
  });
}

// Converse does not apply SASLprep (RFC 4013) to the password.
addEventListener("submit", () => {
  for (const input of /** @type {NodeListOf<HTMLInputElement>} */ (document.querySelectorAll("#converse-login [type=password]"))) {
    input.value = input.value.replace(/\u200B/g, " ").replace(/\p{Default_Ignorable_Code_Point}/gu, "").normalize("NFKC");
  }
}, true);

const { language, script } = new Intl.Locale(navigator.language).maximize();
const locale = language === "zh" ? `zh_${script === "Hant" ? "TW" : "CN"}` : language;
document.documentElement.lang = LOCALES.includes(locale) ? locale.replace("_", "-") : "en";

converse.plugins.add("understudy", {
  /** @this {any} */
  initialize() {
    keepMessages(this._converse);
    explainDisabledAccount(this._converse);
    keepLoginForm(this._converse);
    // Nothing of the user stays in the page's memory.
    this._converse.api.listen.on("logout", () => location.reload());
  },
});
converse.initialize({
  whitelisted_plugins: ["understudy"],
  websocket_url: new URL("ws", location.href).href.replace(/^http/, "ws"),
  assets_path: new URL("dist", location.href).pathname,
  discover_connection_methods: false,
  locked_domain: domain,
  muc_domain: `conference.${domain}`,
  locked_muc_domain: "hidden",
  muc_nickname_from_jid: true,
  muc_search_service: "",
  xmpp_providers_url: "",
  allow_registration: false,
  // The computer may be shared. This also hides the encryption, which needs keys that stay in the browser.
  allow_user_trust_override: "off",
  clear_cache_on_logout: true,
  reuse_scram_keys: false,
  allow_non_roster_messaging: true,
  view_mode: "fullscreen",
  ping_interval: 10,
  locales: LOCALES,
  i18n: LOCALES.includes(locale) ? locale : "en",
});
