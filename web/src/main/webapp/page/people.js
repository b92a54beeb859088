// The page of accounts and tokens, for administrators. It is read when it is opened and after each change.

import { buttons, closeButton, openDialog } from "./dialog.js";
import { h } from "./dom.js";
import { loadState, openPage, readUntilAnswered, refused } from "./frame.js";
import { may } from "./me.js";
import { ask } from "./node.js";
import { cell, head } from "./parts.js";
import { sortable } from "./sorting.js";
import { sortBy } from "./sortkey.js";
import { changeDirectory, changeProvider, readSources, sources } from "./sources.js";
import { clock, t } from "./text.js";

const ROLES = ["viewer", "operator", "administrator"];
const MARKS = { YES: "✓", WITH_PASSWORD: "✓ *", NO: "–" };
const $ = (id) => document.getElementById(id);

const model = { accounts: [], tokens: [], permissions: [], silent: null, problem: null };

async function read() {
  [model.accounts, model.tokens, model.permissions] =
    await Promise.all(["people/accounts", "people/tokens", "people/permissions"].map((path) => ask(path)));
  await readSources();
}

function button(key, what, name, kind = "quiet") {
  return h("button", { type: "button", class: kind, "data-what": what, "data-name": name }, t(key));
}

function day(iso) {
  return clock(iso, { year: "numeric", month: "short", day: "numeric" });
}

function accounts() {
  return h("section", { class: "card", "aria-label": t("people.title") },
    h("h2", {}, t("people.title")),
    model.accounts.length === 0 ? h("p", {}, t("people.none")) : sortable(h("table", {},
      head("who.name", "people.role", "totp.title", "people.since", "people.here", "people.do"),
      h("tbody", {}, model.accounts.map((one) => h("tr", {},
        cell("who.name", one.name), cell("people.role", t(`role-of.${one.role}`)), cell("totp.title", t(one.totp ? "totp.on" : "totp.off")),
        cell("people.since", sortBy(one.since, day(one.since))),
        // A day in itself, whatever the hour is where this is read.
        cell("people.here", one.here ? sortBy(one.here, day(`${one.here}T12:00:00`)) : "–"),
        cell("people.do", h("div", { class: "deeds" }, button("people.change", "account", one.name), one.totp && button("totp.reset", "reset-totp", one.name)))))))),
    h("p", { class: "actions" }, button("people.add", "add", "", "main")));
}

function roles() {
  return h("details", { class: "card" }, h("summary", {}, t("people.allowed")),
    h("table", { class: "rights" },
      h("thead", {}, h("tr", {}, h("th", { scope: "col" }, t("people.permission")),
        ROLES.map((role) => h("th", { scope: "col" }, t(`role-of.${role}`))))),
      h("tbody", {}, model.permissions.map((row) => h("tr", {}, cell("people.permission", t(`permission.${row.name}`)),
        ROLES.map((role) => cell(`role-of.${role}`, MARKS[row[role]])))))),
    h("p", { class: "label" }, t("people.star")));
}

function tokens() {
  return h("section", { class: "card", "aria-label": t("people.tokens") },
    h("h2", {}, t("people.tokens")),
    h("p", { class: "label" }, t("people.tokens-why")),
    model.tokens.length === 0 ? null : sortable(h("table", {},
      head("people.program", "people.role", "people.until", "people.by", "people.do"),
      h("tbody", {}, model.tokens.map((one) => h("tr", {},
        cell("people.program", one.name), cell("people.role", t(`role-of.${one.role}`)), cell("people.until", sortBy(one.until, day(one.until))),
        cell("people.by", one.by || "root"), cell("people.do", button("people.remove", "untoken", one.name))))))),
    h("p", { class: "actions" }, button("people.add-token", "token", "")));
}

function draw() {
  $("name").textContent = t("people.title");
  document.title = `${t("people.title")} – Understudy`;
  $("all").replaceChildren(h("div", { class: "notes", role: "alert" }, loadState(model)),
    ...(may("people.read") && model.loaded ? [accounts(), sources(button), roles(), tokens(),
      may("audit.read") && h("p", {}, h("a", { href: "audit.html" }, t("nav.open-audit")))] : []).filter(Boolean));
}

async function redraw(act) {
  try {
    await act();
    model.problem = null;
  } catch (failed) {
    model.problem = refused(failed);
  }
  draw();
}

function field(id, key, attributes = {}) {
  return h("label", {}, h("span", {}, t(key)), h("input", { id, autocomplete: "off", ...attributes }));
}

function roleField(chosen) {
  return h("label", {}, h("span", {}, t("people.role")), h("select", { id: "ask-role" },
    ROLES.map((role) => h("option", { value: role, selected: role === chosen }, t(`role-of.${role}`)))));
}

function passwordField(required) {
  return field("ask-password", required ? "who.password" : "people.new-password",
    { type: "password", autocomplete: "new-password", minlength: 12, required });
}

function sent(method, body, version) {
  return {
    method,
    headers: { "Content-Type": "application/json", ...(version === undefined ? {} : { "If-Match": `"${version}"` }) },
    ...(body ? { body: JSON.stringify(body) } : {}),
  };
}

// Asks again with what was entered where the node refuses. Returns what opens it again as it is.
function dialog(title, fields, now, act) {
  const contents = [h("h2", {}, title), ...fields, h("p", { class: "problem", id: "ask-problem", role: "alert" }), buttons(now, true)];
  const again = (problem) => {
    openDialog(contents, async () => {
      try {
        const next = await act();
        await redraw(read);
        next?.();
      } catch (failed) {
        again(refused(failed));
      }
    });
    $("ask-problem").textContent = problem;
  };
  again("");
  return () => again("");
}

function add() {
  dialog(t("people.add-title"), [field("ask-name", "who.name", { required: true, maxlength: 256 }), roleField("viewer"), passwordField(true),
    h("p", {}, t("people.add-why"))], t("people.add-now"),
  () => ask("people/accounts", sent("POST", { name: $("ask-name").value, role: $("ask-role").value, password: $("ask-password").value }), 15000)
    .then(() => undefined));
}

function change(account) {
  const path = `people/accounts/${encodeURIComponent(account.name)}`;
  dialog(t("people.change-title", { name: account.name }), [roleField(account.role), passwordField(false), h("p", {}, t("people.change-why")),
    h("label", { class: "check" }, h("input", { type: "checkbox", id: "ask-remove" }), " ", t("people.remove-account"))], t("people.change-now"),
  () => ($("ask-remove").checked ? ask(path, sent("DELETE", null, account.version), 15000)
    : ask(path, sent("PUT", { role: $("ask-role").value, ...($("ask-password").value ? { password: $("ask-password").value } : {}) },
      account.version), 15000)).then(() => undefined));
}

function resetTotp(name) {
  dialog(t("totp.user-title", { name }), [h("p", {}, t("totp.account-reset-why"))], t("totp.reset"),
    () => ask(`people/accounts/${encodeURIComponent(name)}/totp`, sent("DELETE"), 15000).then(() => undefined));
}

function addToken() {
  dialog(t("people.token-title"), [field("ask-name", "people.program", { required: true, maxlength: 256 }), roleField("viewer"),
    field("ask-days", "people.days", { type: "number", min: 1, max: 366, value: 90, required: true })], t("people.token-now"),
  async () => {
    const made = await ask("people/tokens",
      sent("POST", { name: $("ask-name").value, role: $("ask-role").value, days: Number($("ask-days").value) }), 15000);
    return () => openDialog([h("h2", {}, t("people.token-made")), h("p", {}, t("people.token-once")),
      h("input", { readonly: true, value: made.token, "aria-label": t("token.label") }), closeButton()], () => {});
  });
}

function removeToken(name) {
  dialog(t("people.untoken-title", { name }), [h("p", {}, t("people.untoken-why"))], t("people.remove"),
    () => ask(`people/tokens/${encodeURIComponent(name)}`, sent("DELETE"), 15000).then(() => undefined));
}

document.addEventListener("click", (event) => {
  const { what, name } = event.target.closest("button[data-what]")?.dataset ?? {};
  const account = model.accounts.find((one) => one.name === name);
  ({ add, account: () => account && change(account), token: addToken, untoken: () => removeToken(name), "reset-totp": () => resetTotp(name),
    directory: () => changeDirectory(dialog, refused), provider: () => changeProvider(dialog, refused) })[what]?.();
});

openPage({ entered: () => readUntilAnswered({ model, read, draw }), left: () => {}, draw });
