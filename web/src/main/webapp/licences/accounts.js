// Accounts with what they use and what they are entitled to; `?id=` shows one of them with all that belongs to it.

import { h } from "../page/dom.js";
import { $, field, form, query, save, send } from "../page/form.js";
import { may } from "../page/me.js";
import { readSheets, sheets } from "../page/sheets.js";
import { ServerOrder, sortable } from "../page/sorting.js";
import { number, t } from "../page/text.js";
import { accountClicks, accountContents, readAccount, standing } from "./account.js";
import { actions, button, card, choice, get, openListing, small, table } from "../page/listing.js";

const wanted = new URLSearchParams(location.search);
const id = wanted.get("id")?.match(/^\d+$/)?.[0];
const model = { text: wanted.get("find") ?? "", accounts: null, total: 0, next: "", server: null, kind: "accounts", silent: null, problem: null };
const order = new ServerOrder({ "licences.name": "name" }, "name", () => act(() => read()));

async function read(after = "") {
  if (id) {
    await readAccount(id);
    return;
  }
  const { text } = model;
  const sort = order.parameter(after);
  const page = await get("licences/accounts", { text, sort, after });
  if (text === model.text && order.accept(sort, after)) {
    Object.assign(model, { accounts: after ? [...model.accounts, ...page.accounts] : page.accounts, total: page.total, next: page.next });
  }
  if (may("licences.change")) {
    model.server = await get("licences");
    await readSheets("licences", model.kind);
  }
}

const use = (one) => one.products.length === 0 ? "–" : one.products.map((product) => h("div", {},
  t("licences.uses", { product: product.product, used: number(product.used), entitled: number(product.entitled) }), " ", standing(product)));

function accounts() {
  const change = may("licences.change");
  const none = model.text ? "licences.none-fits" : change ? "licences.no-accounts" : "licences.no-own-accounts";
  return card("licences.accounts",
    model.total > model.accounts.length && small(t("licences.shown", { shown: number(model.accounts.length), total: number(model.total) })),
    sortable(table(model.accounts, none,
      ["licences.name", (one) => [h("a", { href: query("accounts.html", { id: one.id }) }, one.name),
        small([one.site, one.note, one.closed && t("licences.closed")].filter(Boolean).join(" · "))]],
      ["licences.use", use]), order),
    actions(change && button("licences.add-account", "add", "", "main"), model.next && button("licences.more", "more")));
}

function tables() {
  return card("licences.tables",
    actions(["accounts", "entitlements", "usage", "registrations"].map((kind) => button(`licences.export-${kind}`, "export", kind))),
    !model.server.centre && h("div", { class: "file" },
      choice("sheet-kind", "licences.sheet-kind", [["accounts", t("licences.accounts")], ["entitlements", t("licences.entitlements")]], model.kind)));
}

function contents() {
  return id ? accountContents() : [
    h("form", { id: "search", class: "card find", role: "search", "aria-label": t("licences.search") },
      h("label", {}, h("span", {}, t("licences.find-account")), h("input", { type: "search", id: "find", value: model.text })),
      h("button", { type: "submit" }, t("licences.search"))),
    model.accounts && accounts(), model.server && tables(), model.server && sheets("licences", model.kind, act, read),
  ];
}

function add() {
  const sites = model.server?.sites ?? [];
  form(t("licences.add-account"), [h("div", { class: "form" },
    field("ask-name", "licences.name", { required: true, maxlength: 80 }), field("ask-note", "licences.note", { maxlength: 160 }),
    sites.length > 0 && choice("ask-site", "licences.site", [["", t("licences.here")], ...sites.map((one) => [one.name, one.name])], ""))],
  t("licences.save"), async () => {
    const made = await send("POST", "licences/accounts", { name: $("ask-name").value, note: $("ask-note").value, site: $("ask-site")?.value });
    location.href = query("accounts.html", { id: made.account.id });
  }, "ask-name");
}

document.addEventListener("change", (event) => {
  if (event.target.id === "sheet-kind") {
    model.kind = event.target.value;
    act(() => read());
  }
});

const act = openListing({
  title: "licences.title", needs: "licences.read", model, read, contents, searched: () => { model.text = $("find").value; },
  clicks: {
    add, more: () => act(() => read(model.next)), export: (kind) => act(() => save(`licences/tables/${kind}`, `${kind}.csv`)),
    ...accountClicks((work = () => {}) => act(async () => { await work(); await read(); })),
  },
});
