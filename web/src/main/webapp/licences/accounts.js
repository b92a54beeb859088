// Accounts with what they use and what they are entitled to; `?id=` shows one of them with all that belongs to it.

import { h } from "../page/dom.js";
import { $, field, form, query, save, send } from "../page/form.js";
import { list } from "../page/list.js";
import { attempt, button, choice, get, openListing, reload } from "../page/listing.js";
import { may } from "../page/me.js";
import { PagedRows, fromRoute } from "../page/pagedrows.js";
import { readSheets, sheets } from "../page/sheets.js";
import { tabs } from "../page/tabs.js";
import { number, t } from "../page/text.js";
import { parameter } from "../page/urlstate.js";
import { accountClicks, accountContents, accountName, readAccount, standing } from "./account.js";

const id = parameter("id").match(/^\d+$/)?.[0];
const rows = new PagedRows(fromRoute("licences/accounts"), { sort: { "licences.name": "name" } });
const model = { server: null, kind: "accounts" };

async function read() {
  if (id) {
    await readAccount(id);
    return;
  }
  await rows.read();
  if (may("licences.change")) {
    model.server = await get("licences");
    await readSheets("licences", model.kind);
  }
}

const use = (one) => one.products.length === 0 ? "–" : one.products.map((product) => h("div", {},
  t("licences.uses", { product: product.product, used: number(product.used), entitled: number(product.entitled) }), " ", standing(product)));

function accounts() {
  const change = may("licences.change");
  return list({
    name: "accounts", title: "licences.accounts", rows, search: "licences.find-account", empty: change ? "licences.no-accounts" : "licences.no-own-accounts",
    actions: change && [button("licences.add-account", "add", "", "main"),
      ["accounts", "entitlements", "usage", "registrations"].map((kind) => button(`licences.export-${kind}`, "export", kind))],
    columns: [
      ["licences.name", (one) => [h("a", { href: query("accounts.html", { id: one.id }) }, one.name), " ",
        h("small", {}, [one.site, one.note, one.closed && t("licences.closed")].filter(Boolean).join(" · "))]],
      ["licences.use", use],
    ],
  });
}

function contents() {
  return id ? accountContents() : tabs(["list", "licences.accounts", accounts()], model.server && ["import", "sheet.title", [
    !model.server.centre && h("div", { class: "file" },
      choice("sheet-kind", "licences.sheet-kind", [["accounts", t("licences.accounts")], ["entitlements", t("licences.entitlements")]], model.kind)),
    sheets("licences", model.kind),
  ]]);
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
    reload();
  }
});

openListing({
  title: () => accountName() ?? t("licences.title"), needs: "licences.read", read, contents, clicks: {
    add,  export: (kind) => attempt(() => save(`licences/tables/${kind}`, `${kind}.csv`)),
    ...accountClicks((work = () => {}) => attempt(async () => { await work(); await read(); })),
  },
});
