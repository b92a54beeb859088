// One account: its use, entitlements, tokens and people.

import { closeButton, openDialog } from "../page/dialog.js";
import { h } from "../page/dom.js";
import { $, field, form, inPath, query, send } from "../page/form.js";
import { may } from "../page/me.js";
import { sortable } from "../page/sorting.js";
import { minute, number, t } from "../page/text.js";
import { actions, button, card, choice, day, deeds, get, keep, mark, small, table } from "../page/listing.js";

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
  const change = may("licences.change");
  return h("section", { class: "card", "aria-label": account.name },
    h("p", {}, h("a", { href: "accounts.html" }, t("licences.all-accounts"))),
    h("h2", {}, account.name),
    small([account.site && t("licences.at-site", { site: account.site }), account.note, account.closed && t("licences.closed"),
      account.synchronised ? t("licences.synchronised-at", { time: minute(account.synchronised) })
        : (account.site || !shown.issues) && t("licences.not-synchronised")].filter(Boolean).join(" · ")),
    sortable(table(account.products, "licences.no-use",
      ["licences.product", (one) => [one.product, small(one.features.join(", "))]],
      ["licences.registrations", (one) => account.site || one.registered === 0 ? number(one.registered)
        : h("a", { href: query("registrations.html", { account: account.id, find: one.product }) }, number(one.registered))],
      ["licences.used", (one) => number(one.used)], ["licences.entitled", (one) => number(one.entitled)], ["licences.state", standing])),
    account.products.some((one) => one.state !== "COVERED") && h("p", {}, t("licences.over-why")),
    actions(change && !account.site && button("licences.change", "edit")));
}

function entitlements() {
  const change = may("licences.change");
  const own = (one) => change && !one.central;
  return card("licences.entitlements", !shown.issues && small(t("licences.from-centre")),
    sortable(table(shown.entitlements, "licences.no-entitlements",
      ["licences.entitlement", (one) => one.name], ["licences.product", (one) => [one.product, small(one.features.join(", "))]],
      ["licences.count", (one) => number(one.count)], ["licences.begins", (one) => one.begins || "–"], ["licences.ends", (one) => one.ends || "–"],
      shown.entitlements.some(own) && ["licences.do", (one) => own(one) && deeds(shown.issues && button("licences.change", "entitle", one.name),
        button("licences.remove", "withdraw", one.name))])),
    actions(change && shown.issues && button("licences.add-entitlement", "entitle"), change && shown.account.site && button("licences.save-file", "file")));
}

function tokens() {
  return card("licences.tokens", small(t("licences.tokens-why", { url: address.url })),
    sortable(table(shown.tokens, "licences.no-tokens",
      ["licences.note", (one) => [one.note || "–", small(one.maker)]], ["licences.product", (one) => one.product || t("licences.any")],
      ["licences.registrations", (one) => `${number(one.used)} / ${number(one.most)}`], ["licences.ends", (one) => day(one.ends)],
      ["licences.state", (one) => mark(one.state === "USABLE" ? "good" : "quiet", t(`licences.${one.state}`))],
      is("OPERATOR") && ["licences.do", (one) => one.state === "USABLE" && button("licences.revoke", "revoke", one.id)])),
    actions(is("OPERATOR") && !shown.account.closed && button("licences.add-token", "token", "", "main"), button("licences.save-authority", "authority")));
}

function people() {
  return card("people.title", small(t("licences.people-why")),
    sortable(table(Object.entries(shown.people), "licences.no-people", ["licences.person", ([name]) => name], ["people.role", ([, role]) => t(`licences.${role}`)],
      is("ADMINISTRATOR") && ["licences.do", ([name]) => deeds(button("licences.change", "person", name), button("licences.remove", "dismiss", name))])),
    actions(is("ADMINISTRATOR") && button("licences.add-person", "person")));
}

export function accountContents() {
  return shown ? [use(), entitlements(), !shown.account.site && tokens(), people()] : [];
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
    edit: () => asks("licences.change", [field("ask-note", "licences.note", { value: shown.account.note, maxlength: 160 }),
      h("label", { class: "check" }, h("input", { id: "ask-closed", type: "checkbox", checked: shown.account.closed }), t("licences.close"))],
    "licences.save", () => send("PUT", path(), { note: $("ask-note").value, closed: $("ask-closed").checked, version: shown.account.version }), "ask-note"),
    entitle: (name) => asks(name ? "licences.change" : "licences.add-entitlement", entitlementFields(entitlement(name)),
      "licences.save", () => send("POST", path("/entitlements"), {
        name: $("ask-name").value, product: $("ask-product").value, count: Number($("ask-count").value), begins: $("ask-begins").value,
        ends: $("ask-ends").value, features: [$("ask-features").value], version: entitlement(name)?.version,
      }), name ? "ask-count" : "ask-name"),
    withdraw: (name) => sure("licences.remove-title", name, "licences.withdraw-why", () => send("DELETE", path(`/entitlements/${inPath(name)}`))),
    file: () => again(async () => keep(await send("POST", path("/file")))),
    token: () => asks("licences.add-token", tokenFields(), "licences.make", async () => showToken(await send("POST", path("/tokens"), {
      note: $("ask-note").value, product: $("ask-product").value, days: Number($("ask-days").value), most: Number($("ask-most").value),
    })), "ask-note"),
    revoke: (token) => again(() => send("DELETE", path(`/tokens/${token}`))),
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
