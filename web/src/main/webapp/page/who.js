// The form that asks who is there: name and password over HTTPS or a provider, the node's token elsewhere, or a link
// made by root.

import "./top.js";
import { setIdentity } from "./clusterstate.js";
import { commandBlock, withCommands } from "./command.js";
import { Refusal, begin, credentials, isSignedIn, leaveForProvider, useToken, ways } from "./node.js";
import { h } from "./dom.js";
import { fact } from "./parts.js";
import { t } from "./text.js";

const $ = (id) => document.getElementById(id);
const field = (id, label, attributes) => h("label", { id, hidden: id !== "who-token" }, h("span", { id: label }), h("input", attributes));

// Every page asks in its own place, so that nobody who has to sign in again loses what they were looking at.
document.querySelector("header").after(h("form", { id: "who", class: "card who", hidden: true },
  h("h1", { id: "who-title" }),
  h("dl", { id: "who-where" }),
  h("p", { id: "who-why" }),
  field("who-name", "user-label",
    { id: "user", autocomplete: "username", autocapitalize: "none", spellcheck: "false", maxlength: 256 }),
  field("who-password", "password-label", { id: "password", type: "password", autocomplete: "current-password" }),
  field("who-code", "code-label", { id: "code", autocomplete: "one-time-code", autocapitalize: "none", spellcheck: "false", maxlength: 32 }),
  field("who-token", "who-label", { id: "token", type: "password", autocomplete: "off", spellcheck: "false", required: true }),
  h("p", { id: "who-problem", class: "problem", role: "alert" }),
  h("button", { id: "who-enter", type: "submit", class: "main" }),
  h("button", { id: "who-provider", type: "button", hidden: true }),
  h("button", { id: "who-other", type: "button", class: "quiet", hidden: true }),
  h("p", { id: "who-https" }),
  h("div", { id: "who-help" })));

const secure = location.protocol === "https:";

let way = secure ? "name" : "token";
let code = null;
let needsCode = false;
let entered = () => {};
// What the provider is called, if people can sign in with one.
let provider = null;
// The names of cluster and node and its HTTPS port, once the node has answered.
let where = null;

function shown() {
  const named = way !== "token";
  $("who-title").textContent = t(way === "first" ? "who.first" : "token.title");
  $("who-where").replaceChildren(...(where?.cluster ? [fact("nav.cluster", where.cluster), fact("nav.node", where.node)] : []));
  $("who-help").hidden = way === "first";
  $("who-help").replaceChildren(h("h2", {}, t("nav.first-account")), h("p", {}, t("nav.first-account-how")), commandBlock("understudy access users link"));
  $("who-why").textContent = t({ name: "who.why", first: "who.first-why", token: "token.why" }[way]);
  $("who-name").hidden = !named;
  $("who-password").hidden = !named;
  $("who-token").hidden = named;
  $("who-code").hidden = !needsCode || way !== "name";
  $("code-label").textContent = t("totp.code-or-recovery");
  $("user").required = named;
  $("password").required = named;
  $("password").autocomplete = way === "first" ? "new-password" : "current-password";
  $("password").minLength = way === "first" ? 12 : 0;
  $("token").required = !named;
  $("user-label").textContent = t("who.name");
  $("password-label").textContent = t("who.password");
  $("who-label").textContent = t("token.label");
  $("who-enter").textContent = t(named ? "who.enter" : "token.enter");
  $("who-provider").hidden = !provider || way !== "name";
  $("who-provider").textContent = t("who.provider", { name: provider ?? "" });
  if (where?.httpsPort && !secure) {
    $("who-https").replaceChildren(h("a", { href: where.publicUrl ?? `https://${location.hostname}:${where.httpsPort}/` }, t("who.https")));
  }
  $("who-other").hidden = !secure || way === "first";
  $("who-other").textContent = t(named ? "who.by-token" : "who.by-name");
}

export function showWho(problem) {
  const wanted = !isSignedIn();
  $("who").hidden = !wanted;
  $("who-problem").replaceChildren(...(problem ? withCommands(problem) : []));
  shown();
  if (wanted) {
    $(way === "token" ? "token" : "user").focus();
  }
}

// Names are taken by HTTPS: says where, if the node has it, and who else knows people.
async function learnWays() {
  try {
    const here = await ways();
    where = here;
    setIdentity(here);
    provider = secure ? here.provider : null;
    shown();
  } catch (failed) {
    // Name or token are asked for all the same.
  }
}

// Somebody comes back from the provider: signs in, or has proven once more who they are.
async function arrive(brought) {
  const { code, state, error } = Object.fromEntries(brought);
  if (error) {
    showWho(t("who.denied", { reason: brought.get("error_description") ?? error }));
    return;
  }
  try {
    if (isSignedIn()) {
      await begin("session/provider/proof", { code, state }, "POST", credentials());
      // The page that opened this window goes on.
      window.close();
    } else {
      await begin("session/provider/arrival", { code, state });
      enteredBy();
    }
  } catch (failed) {
    refused(failed);
  }
}

async function follow() {
  try {
    const answer = await begin("session/link", { code });
    if (answer.first) {
      way = "first";
      showWho();
    } else {
      enteredBy();
    }
  } catch (failed) {
    refused(failed);
  }
}

function refused(failed) {
  showWho(failed instanceof Refusal ? `${failed.problem.detail} ${failed.problem.next ?? ""}` : t("who.silent"));
}

function enteredBy() {
  way = secure ? "name" : "token";
  code = null;
  needsCode = false;
  $("who").reset();
  entered();
}

$("who").addEventListener("submit", async (event) => {
  event.preventDefault();
  if (way === "token") {
    useToken($("token").value.trim());
    enteredBy();
    return;
  }
  $("who-enter").disabled = true;
  try {
    const who = { name: $("user").value, password: $("password").value };
    await begin(way === "first" ? "session/link" : "session", way === "first" ? { ...who, code } : { ...who, code: $("code").value || undefined });
    enteredBy();
  } catch (failed) {
    const asked = failed instanceof Refusal && failed.problem.code === "CODE_NEEDED";
    needsCode ||= asked;
    if (asked) {
      showWho();
    } else {
      refused(failed);
    }
    if (needsCode && failed.problem?.code !== "WRONG_PASSWORD") {
      $("code").value = "";
      $("code").focus();
    }
  } finally {
    $("who-enter").disabled = false;
  }
});

$("who-provider").addEventListener("click", async () => {
  try {
    location.href = await leaveForProvider(false);
  } catch (failed) {
    refused(failed);
  }
});

$("who-other").addEventListener("click", () => {
  way = way === "token" ? "name" : "token";
  showWho();
});

function openLink() {
  const link = location.hash.match(/^#first=([\w-]+)$/);
  if (link) {
    // It is good once, and nobody needs it in the history.
    code = link[1];
    history.replaceState(null, "", location.pathname);
    if (secure) {
      follow();
    }
  }
}

// `listener` is called whenever somebody has come in.
export function startWho(listener) {
  entered = listener;
  openLink();
  window.addEventListener("hashchange", openLink);
  learnWays();
  showWho();
  const brought = new URLSearchParams(location.search);
  if (secure && brought.has("state") && (brought.has("code") || brought.has("error"))) {
    history.replaceState(null, "", location.pathname);
    arrive(brought);
  }
}
