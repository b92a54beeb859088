// One account: its use, entitlements, tokens and people.

import { closeButton, openDialog } from "../page/dialog.js";
import { h } from "../page/dom.js";
import { $, field, form, inPath, send } from "../page/form.js";
import { list } from "../page/list.js";
import { button, choice, day, get, keep, link, mark, small } from "../page/listing.js";
import { may } from "../page/me.js";
import { objectBar, tabs } from "../page/tabs.js";
import { minute, number, t } from "../page/text.js";

const ROLES = ["VIEWER", "OPERATOR", "ADMINISTRATOR"];

let shown = null;
let address = null;

export async function readAccount(id) {
  [shown, address] = await Promise.all([get(`licences/accounts/${id}`), get("licences/address")]);
}

const path = (below = "") => `licences/accounts/${shown.account.id}${below}`;
const entitlement = (name) => shown.entitlements.find((one) => one.name === name);
const is = (role) => ROLES.indexOf(shown.account.role) >= ROLES.indexOf(role);

export function standing({ state, graceEnds }) {
  return state === "COVERED" ? mark("good", t("licences.COVERED")) : mark("warn", t(`licences.${state}`, { day: day(graceEnds) }));
}

function use() {
  const { account } = shown;
  return list({
    name: "use", title: "licences.use", rows: account.products, empty: "licences.no-use",
    about: [small([account.site && t("licences.at-site", { site: account.site }), account.note, account.closed && t("licences.closed"),
      account.synchronised ? t("licences.synchronised-at", { time: minute(account.synchronised) })
        : (account.site || !shown.issues) && t("licences.not-synchronised")].filter(Boolean).join(" · ")),
    account.products.some((one) => one.state !== "COVERED") && h("p", {}, t("licences.over-why"))],
    columns: [
      ["licences.product", (one) => [one.product, small(one.features.join(", "))]],
      ["licences.registrations", (one) => account.site || one.registered === 0 ? number(one.registered)
        : link("licences/registrations", { account: account.id, find: one.product }, number(one.registered))],
      ["licences.used", (one) => number(one.used)], ["licences.entitled", (one) => number(one.entitled)], ["licences.state", standing],
    ],
  });
}

function entitlements() {
  const change = may("licences.change");
  return list({
    name: "entitlements", title: "licences.entitlements", rows: shown.entitlements, empty: "licences.no-entitlements",
    key: (one) => `${one.central}/${one.name}`, about: !shown.issues && t("licences.from-centre"),
    actions: change && [shown.issues && button("licences.add-entitlement", "entitle", "", "main"), shown.account.site && button("licences.save-file", "file")],
    columns: [
      ["licences.entitlement", (one) => one.name], ["licences.product", (one) => [one.product, small(one.features.join(", "))]],
      ["licences.count", (one) => number(one.count)], ["licences.begins", (one) => one.begins || "–"], ["licences.ends", (one) => one.ends || "–"],
    ],
    menu: change && ((one) => !one.central && [shown.issues && button("licences.change", "entitle", one.name), button("licences.remove", "withdraw", one.name)]),
  });
}

function tokens() {
  return list({
    name: "tokens", title: "licences.tokens", rows: shown.tokens, empty: "licences.no-tokens", about: t("licences.tokens-why", { url: address.url }),
    actions: [is("OPERATOR") && !shown.account.closed && button("licences.add-token", "token", "", "main"), button("licences.save-authority", "authority")],
    columns: [
      ["licences.note", (one) => [one.note || "–", small(one.maker)]], ["licences.product", (one) => one.product || t("licences.any")],
      ["licences.registrations", (one) => `${number(one.used)} / ${number(one.most)}`], ["licences.ends", (one) => day(one.ends)],
      ["licences.state", (one) => mark(one.state === "USABLE" ? "good" : "quiet", t(`licences.${one.state}`))],
    ],
    menu: is("OPERATOR") && ((one) => one.state === "USABLE" && button("licences.revoke", "revoke", one.id)),
  });
}

function people() {
  return list({
    name: "roles", title: "people.title", rows: Object.entries(shown.people).map(([name, role]) => ({ name, role })), empty: "licences.no-people",
    about: t("licences.people-why"), actions: is("ADMINISTRATOR") && [button("licences.add-person", "person", "", "main")],
    columns: [["licences.person", (one) => one.name], ["people.role", (one) => t(`licences.${one.role}`)]],
    menu: is("ADMINISTRATOR") && (({ name }) => [button("licences.change", "person", name), button("licences.remove", "dismiss", name)]),
  });
}

export const accountName = () => shown?.account.name;

export function accountContents() {
  const local = !shown.account.site;
  return [
    objectBar("accounts.html", "licences.all-accounts", may("licences.change") && local
      && [button("licences.change", "edit"), shown.issues && button("licences.remove", "delete")]),
    tabs(["use", "licences.use", use()], ["entitlements", "licences.entitlements", entitlements()], local && ["tokens", "licences.tokens", tokens()],
      ["roles", "people.title", people()]),
  ];
}

// `again` does something, then reads the account anew.
export function accountClicks(again) {
  const asks = (title, fields, now, work, focus) => form(t(title), [h("div", { class: "form" }, fields)], t(now), async () => {
    await work();
    await again();
  }, focus);
  const sure = (title, name, why, work) => form(t(title, { name }), [h("p", {}, t(why))], t("licences.remove"), async () => {
    await work();
    await again();
  });
  return {
    delete: () => form(t("licences.remove-title", { name: shown.account.name }), [h("p", {}, t("licences.delete-account-why"))], t("licences.remove"), async () => {
      await send("DELETE", path());
      location.href = "accounts.html";
    }),
    edit: () => asks("licences.change", [
      field("ask-name", "licences.name", { required: true, value: shown.account.name, readonly: !shown.issues, maxlength: 80 }),
      field("ask-note", "licences.note", { value: shown.account.note, maxlength: 160 }),
      h("label", { class: "check" }, h("input", { id: "ask-closed", type: "checkbox", checked: shown.account.closed }), t("licences.close"))],
    "licences.save", () => send("PUT", path(), {
      // The version does not cover the name, so an unchanged one must not undo another's renaming.
      name: $("ask-name").value === shown.account.name ? undefined : $("ask-name").value,
      note: $("ask-note").value, closed: $("ask-closed").checked, version: shown.account.version,
    }), "ask-note"),
    entitle: (name) => asks(name ? "licences.change" : "licences.add-entitlement", entitlementFields(entitlement(name)),
      "licences.save", () => send("POST", path("/entitlements"), {
        name: $("ask-name").value, product: $("ask-product").value, count: Number($("ask-count").value), begins: $("ask-begins").value,
        ends: $("ask-ends").value, features: [$("ask-features").value], version: entitlement(name)?.version ?? "none",
      }), name ? "ask-count" : "ask-name"),
    withdraw: (name) => sure("licences.remove-title", name, "licences.withdraw-why", () => send("DELETE", path(`/entitlements/${inPath(name)}`))),
    file: () => again(async () => keep(await send("POST", path("/file")))),
    token: () => asks("licences.add-token", tokenFields(), "licences.make", async () => showToken(await send("POST", path("/tokens"), {
      note: $("ask-note").value, product: $("ask-product").value, days: Number($("ask-days").value), most: Number($("ask-most").value),
    })), "ask-note"),
    revoke: (token) => sure("licences.remove-title", shown.tokens.find((one) => String(one.id) === token)?.note || token, "licences.revoke-token-why",
      () => send("DELETE", path(`/tokens/${token}`))),
    authority: () => keep({ name: "authority.pem", text: address.authority }),
    person: (name) => asks(name ? "licences.change" : "licences.add-person", [
      field("ask-name", "licences.person", { required: true, value: name, readonly: Boolean(name), maxlength: 80 }, "licences.person-hint"),
      choice("ask-role", "people.role", ROLES.map((role) => [role, t(`licences.${role}`)]), shown.people[name])],
    "licences.save", () => send("POST", path("/people"), { person: $("ask-name").value, role: $("ask-role").value, version: shown.peopleVersion }),
    name ? "ask-role" : "ask-name"),
    dismiss: (name) => sure("licences.remove-title", name, "licences.dismiss-why", () => send("POST", path("/people"), { person: name, version: shown.peopleVersion })),
  };
}

function entitlementFields(there) {
  return [
    field("ask-name", "licences.entitlement", { required: true, value: there?.name, readonly: Boolean(there), maxlength: 80 }, "licences.entitlement-hint"),
    field("ask-product", "licences.product", { required: true, value: there?.product, maxlength: 80 }, "licences.product-hint"),
    field("ask-count", "licences.count", { required: true, type: "number", min: 1, max: 1000000, value: there?.count }),
    field("ask-begins", "licences.begins", { value: there?.begins }, "licences.day-hint"),
    field("ask-ends", "licences.ends", { value: there?.ends }, "licences.day-hint"),
    field("ask-features", "licences.features", { value: there?.features.join(", "), maxlength: 160 }, "licences.list-hint"),
  ];
}

function tokenFields() {
  return [
    field("ask-note", "licences.note", { maxlength: 160 }), field("ask-product", "licences.product", { maxlength: 80 }, "licences.any-hint"),
    field("ask-days", "licences.days", { required: true, type: "number", min: 1, max: 1000, value: 30 }),
    field("ask-most", "licences.most", { required: true, type: "number", min: 1, max: 1000000, value: 10 }),
  ];
}

function showToken({ token }) {
  openDialog([h("h2", {}, t("licences.token-made")), h("p", {}, t("licences.token-once")), h("p", { class: "line print", id: "token-text" }, token),
    h("p", {}, t("licences.tokens-why", { url: address.url })), closeButton()], () => {});
}
