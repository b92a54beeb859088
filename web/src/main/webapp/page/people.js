// The page of accounts and tokens, for administrators. It is read when it is opened and after each change.

import { closeButton, openDialog } from "./dialog.js";
import { h } from "./dom.js";
import { form } from "./form.js";
import { refused } from "./frame.js";
import { list } from "./list.js";
import { button, confirmAction, link, openListing, reload } from "./listing.js";
import { may, ownRole } from "./me.js";
import { ask } from "./node.js";
import { sortBy } from "./sortkey.js";
import { changeDirectory, changeProvider, readSources, sources } from "./sources.js";
import { table } from "./table.js";
import { tabs } from "./tabs.js";
import { clock, t } from "./text.js";

const ROLES = ["viewer", "operator", "administrator"];
const MARKS = { YES: "✓", WITH_PASSWORD: "✓ *", NO: "–" };
const $ = (id) => document.getElementById(id);

const model = { accounts: [], tokens: [], permissions: [] };

async function read() {
  if (!may("people.read")) {
    model.tokens = await ask("people/tokens");
    return;
  }
  [model.accounts, model.tokens, model.permissions] =
    await Promise.all(["people/accounts", "people/tokens", "people/permissions"].map((path) => ask(path)));
  await readSources();
}

function day(iso) {
  return clock(iso, { year: "numeric", month: "short", day: "numeric" });
}

function accounts() {
  return list({
    name: "accounts", title: "people.title", rows: model.accounts, key: (one) => one.name, empty: "people.none", actions: [button("people.add", "add", "", "main")],
    columns: [
      ["who.name", (one) => may("audit.read") ? link("audit", { find: one.name }, one.name) : one.name], ["people.role", (one) => t(`role-of.${one.role}`)],
      ["totp.title", (one) => t(one.totp ? "totp.on" : "totp.off")], ["people.since", (one) => sortBy(one.since, day(one.since))],
      // A day in itself, whatever the hour is where this is read.
      ["people.here", (one) => one.here ? sortBy(one.here, day(`${one.here}T12:00:00`)) : "–"],
    ],
    menu: (one) => [button("people.change", "account", one.name), one.totp && button("totp.reset", "reset-totp", one.name)],
  });
}

function roles() {
  return h("details", { class: "card" }, h("summary", {}, t("people.allowed")),
    table({ kind: "rights", rows: model.permissions, columns: [
      ["people.permission", (row) => t(`permission.${row.name}`)], ...ROLES.map((role) => [`role-of.${role}`, (row) => MARKS[row[role]]])] }),
    h("p", { class: "label" }, t("people.star")));
}

const revoke = ({ name }) => ask(`people/tokens/${encodeURIComponent(name)}`, sent("DELETE"), 15000);

function tokens() {
  return list({
    name: "tokens", title: "people.tokens", rows: model.tokens, about: t("people.tokens-why"), actions: [button("people.add-token", "token", "", "main")],
    columns: [
      ["people.program", (one) => one.name], ["people.role", (one) => t(`role-of.${one.role}`)],
      ["people.until", (one) => sortBy(one.until, day(one.until))], ["people.by", (one) => one.by || "root"],
    ],
    menu: (one) => button("people.remove", "untoken", one.name), bulk: [{ label: "people.remove", about: "people.untoken-why", run: revoke }],
  });
}

function contents() {
  return !may("people.read") ? [tokens()] : tabs(["list", "people.title", [accounts(), roles()]], ["tokens", "people.tokens", tokens()], ["sources", "people.external", sources(button)]);
}

function field(id, key, attributes = {}) {
  return h("label", {}, h("span", {}, t(key)), h("input", { id, autocomplete: "off", ...attributes }));
}

function roleField(chosen) {
  return h("label", {}, h("span", {}, t("people.role")), h("select", { id: "ask-role" },
    ROLES.slice(0, ROLES.indexOf(ownRole()) + 1 || undefined).map((role) => h("option", { value: role, selected: role === chosen }, t(`role-of.${role}`)))));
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

function dialog(title, fields, now, act) {
  return form(title, fields, now, async () => {
    const next = await act();
    await reload();
    next?.();
  });
}

function add() {
  dialog(t("people.add-title"), [field("ask-name", "who.name", { required: true, maxlength: 256 }), roleField("viewer"), passwordField(true),
    h("p", {}, t("people.add-why"))], t("people.add-now"),
  () => ask("people/accounts", sent("POST", { name: $("ask-name").value, role: $("ask-role").value, password: $("ask-password").value }), 15000)
    .then(() => undefined));
}

function change(account) {
  const path = `people/accounts/${encodeURIComponent(account.name)}`;
  const version = () => (model.accounts.find((one) => one.name === account.name) ?? account).version;
  dialog(t("people.change-title", { name: account.name }), [roleField(account.role), passwordField(false), h("p", {}, t("people.change-why")),
    h("label", { class: "check" }, h("input", { type: "checkbox", id: "ask-remove" }), " ", t("people.remove-account"))], t("people.change-now"),
  () => ($("ask-remove").checked ? ask(path, sent("DELETE", null, version()), 15000)
    : ask(path, sent("PUT", { role: $("ask-role").value, ...($("ask-password").value ? { password: $("ask-password").value } : {}) },
      version()), 15000)).then(() => undefined));
}

function resetTotp(name) {
  dialog(t("totp.user-title", { name }), [h("p", {}, t("totp.account-reset-why"))], t("totp.reset"),
    () => ask(`people/accounts/${encodeURIComponent(name)}/totp`, sent("DELETE"), 15000).then(() => undefined));
}

// A token cannot confirm a password, so it has such a permission only if it is named.
function permissionFields() {
  const rows = model.permissions.filter((row) => row.administrator === "WITH_PASSWORD");
  return rows.length > 0 && h("details", {}, h("summary", {}, t("people.token-permissions")), rows.map(({ name }) =>
    h("label", { class: "check" }, h("input", { type: "checkbox", name: "permission", value: name }), " ", t(`permission.${name}`))));
}

function addToken() {
  dialog(t("people.token-title"), [field("ask-name", "people.program", { required: true, maxlength: 256 }), roleField("viewer"),
    field("ask-days", "people.days", { type: "number", min: 1, max: 366, value: 90, required: true }), permissionFields()], t("people.token-now"),
  async () => {
    const made = await ask("people/tokens",
      sent("POST", {
        name: $("ask-name").value, role: $("ask-role").value, days: Number($("ask-days").value),
        permissions: [...document.querySelectorAll("#ask [name=permission]:checked")].map((box) => box.value),
      }), 15000);
    return () => openDialog([h("h2", {}, t("people.token-made")), h("p", {}, t("people.token-once")),
      h("input", { readonly: true, value: made.token, "aria-label": t("token.label") }), closeButton()], () => {});
  });
}

openListing({
  title: () => t(may("people.read") ? "people.title" : "people.tokens"), needs: "cluster.read", read, contents,
  clicks: {
    add, token: addToken, "reset-totp": resetTotp,
    account: (name) => change(model.accounts.find((one) => one.name === name)),
    untoken: (name) => confirmAction(t("people.untoken-title", { name }), "people.untoken-why", "people.remove", () => revoke({ name })),
    directory: () => changeDirectory(dialog, refused),
    provider: () => changeProvider(dialog, refused),
  },
});
