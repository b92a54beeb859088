// The page on which RADIUS users look after their own account. Its session is kept in memory only,
// and it uses none of the console's credentials.

import { h } from "../page/dom.js";
import { ROOT } from "../page/root.js";
import { loadTexts, t } from "../page/text.js";
import { codeField, recoveryView, secretView, valueOf } from "../totp/setup.js";
import { usageCard } from "./usage.js";

const TIMEOUT_MILLIS = 30000;

/**
 * @typedef {object} Session
 * @property {string} token
 * @property {import("./usage.js").Account} account
 * @property {import("../totp/setup.js").TotpSecret} [secret] while a token is being set up
 * @property {string[]} [recoveryCodes]
 * @property {boolean} [passwordChanged]
 */

/** @type {Session | null} */
let session = null;
let cluster = "";
/** Why the page cannot be used, or why the last session has ended. */
let notice = "";
/** @type {{ language: string, languages: { tag: string, name: string }[] }} */
let texts;

class Refusal extends Error {
  /** @param {{ code: string, detail: string, next?: string }} problem */
  constructor({ code, detail, next }) {
    super(`${detail} ${next ?? ""}`);
    this.code = code;
  }
}

/** @param {unknown} failure */
const explain = (failure) => (failure instanceof Refusal ? failure.message : t("selfservice.silent"));

/**
 * @param {string} method
 * @param {string} path
 * @param {object} [body]
 * @param {string} [token]
 */
async function request(method, path, body, token = session?.token ?? "") {
  const response = await fetch(`${ROOT}api/v1/self-service${path}`, {
    method, body: JSON.stringify(body), credentials: "omit", signal: AbortSignal.timeout(TIMEOUT_MILLIS),
    headers: { "Accept-Language": texts.language, "Content-Type": "application/json", "X-Self-Service": token },
  });
  const json = await response.json();
  if (!response.ok) {
    throw new Refusal({ ...json, ...json.translated });
  }
  return json;
}

/**
 * Returns a card whose button runs `action`, and that shows its failure.
 * @param {string} id
 * @param {unknown[]} contents
 * @param {string} button the key of its text
 * @param {() => Promise<void>} action
 */
function form(id, contents, button, action) {
  const problem = h("p", { class: "problem", role: "alert" });
  const submit = h("button", { type: "submit", class: "main" }, t(button));
  const element = h("form", { id, class: "card" }, contents, problem, h("p", { class: "actions" }, submit));
  element.addEventListener("submit", async (/** @type {Event} */ event) => {
    event.preventDefault();
    problem.textContent = "";
    submit.disabled = true;
    try {
      await action();
    } catch (failure) {
      problem.textContent = explain(failure);
      if (failure instanceof Refusal && failure.code === "UNAUTHENTICATED") {
        signOut(failure.message);
      }
    } finally {
      submit.disabled = false;
    }
  });
  return element;
}

/**
 * @param {string} id
 * @param {string} label
 * @param {object} attributes
 */
const field = (id, label, attributes) => h("label", {}, h("span", {}, t(label)), h("input", { id, required: true, ...attributes }));

const CURRENT = { type: "password", autocomplete: "current-password" };
const NEW = { type: "password", autocomplete: "new-password", minlength: 12 };

function signInForm() {
  const code = h("div", { hidden: true });
  return form("sign-in", [h("p", {}, t("selfservice.why")),
    field("user", "who.name", { autocomplete: "username", autocapitalize: "none", spellcheck: "false", maxlength: 253 }),
    field("password", "who.password", CURRENT), code], "who.enter", async () => {
    try {
      const { session: token } = await request("POST", "/session", { name: valueOf("user"), password: valueOf("password"), code: valueOf("code") });
      session = { token, account: await request("GET", "/account", undefined, token) };
      notice = "";
      draw();
    } catch (failure) {
      if (!(failure instanceof Refusal && failure.code === "CODE_NEEDED")) {
        throw failure;
      }
      code.hidden = false;
      code.replaceChildren(codeField("code", "totp.code-or-recovery"));
      document.getElementById("code")?.focus();
    }
  });
}

/** @param {Session} own */
function passwordForm(own) {
  return form("change-password", [h("h2", {}, t("who.change")), h("p", { role: "status" }, own.passwordChanged && t("selfservice.changed")),
    field("current", "selfservice.current", CURRENT), field("fresh", "selfservice.fresh", NEW), field("repeated", "selfservice.repeat", NEW)],
  "who.change", async () => {
    if (valueOf("fresh") !== valueOf("repeated")) {
      throw new Refusal({ code: "", detail: t("selfservice.differ") });
    }
    const changed = await request("PUT", "/password", { password: valueOf("current"), fresh: valueOf("fresh") });
    Object.assign(own, { token: changed.session, passwordChanged: true });
    draw();
  });
}

/** @param {Session} own */
function totpForm(own) {
  const title = h("h2", {}, t("totp.title"));
  const { account, secret } = own;
  if (!secret) {
    return form("totp", [title, h("p", {}, account.totp ? t("totp.is-on", { count: account.recoveryCodesLeft }) : t("totp.is-off")),
      own.recoveryCodes ? recoveryView(own.recoveryCodes) : h("p", {}, t("selfservice.totp-why"))],
    account.totp ? "selfservice.replace" : "selfservice.set-up", async () => {
      Object.assign(own, { secret: await request("GET", "/totp/secret") });
      draw();
      document.getElementById("totp-password")?.focus();
    });
  }
  return form("totp", [title, secretView(secret), field("totp-password", "selfservice.current", CURRENT), codeField("totp-code", "totp.code")],
    "totp.turn-on", async () => {
      const { session: token, recoveryCodes } =
        await request("PUT", "/totp", { password: valueOf("totp-password"), secret: secret.secret, code: valueOf("totp-code") });
      Object.assign(own, { token, recoveryCodes, secret: undefined, account: { ...account, totp: true, recoveryCodesLeft: recoveryCodes.length } });
      draw();
    });
}

/** @param {string} reason */
function signOut(reason) {
  session = null;
  notice = reason;
  draw();
}

function header() {
  const language = h("select", { id: "language", "aria-label": t("page.language") },
    texts.languages.map(({ tag, name }) => h("option", { value: tag, lang: tag, selected: tag === texts.language }, name)));
  language.addEventListener("change", async () => {
    texts = await loadTexts(language.value).catch(() => texts);
    draw();
  });
  const out = h("button", { type: "button", id: "sign-out", hidden: !session }, t("page.sign-out"));
  out.addEventListener("click", () => signOut(""));
  return [h("span", { class: "brand" }, cluster), h("div", { class: "tools" }, language, out)];
}

function draw() {
  document.title = t("selfservice.title");
  document.getElementById("top")?.replaceChildren(...header());
  const cards = session ? [usageCard(session.account), passwordForm(session), totpForm(session)] : [cluster && signInForm()];
  document.getElementById("all")?.replaceChildren(...[
    h("h1", {}, session ? `${t("selfservice.title")}: ${session.account.name}` : t("selfservice.title")),
    notice && h("p", { class: "note warn", role: "alert" }, notice), ...cards].filter(Boolean));
}

texts = await loadTexts(undefined);
try {
  ({ cluster } = await request("GET", ""));
} catch (failure) {
  notice = explain(failure);
}
draw();
