// The products that have registered, with whatever is the matter with each.

import { h } from "../page/dom.js";
import { query, send } from "../page/form.js";
import { list } from "../page/list.js";
import { button, confirmAction, link, mark, openListing, small } from "../page/listing.js";
import { PagedRows, fromRoute } from "../page/pagedrows.js";
import { duration, minute, number, t } from "../page/text.js";
import { parameter } from "../page/urlstate.js";

const rows = new PagedRows(fromRoute("licences/registrations"), {
  filters: ["account", "state"], order: "product",
  sort: { "licences.host": "host", "licences.product": "product", "licences.name": "account", "licences.used": "used", "licences.seen": "seen", "licences.state": "state" },
});

const nameOf = (one) => one.host || one.identity;
const remove = ({ identity }) => send("DELETE", `licences/registrations/${identity}`);

function state(one) {
  const here = one.state !== "LEFT";
  return [
    mark({ ACTIVE: "good", LAPSED: "warn", LEFT: "quiet" }[one.state], t(`licences.${one.state}`)),
    here && one.cloned && mark("warn", t("licences.cloned", { host: one.cloneHost || "–", time: minute(one.cloned) })),
    here && one.clockOffSeconds !== 0
      && mark("warn", t(one.clockOffSeconds > 0 ? "licences.clock-ahead" : "licences.clock-behind", { span: duration(Math.abs(one.clockOffSeconds)) })),
    here && one.called !== rows.page.name && mark("warn", t("licences.calls-former", { called: one.called || "–", name: rows.page.name })),
  ].filter(Boolean).map((line) => h("div", {}, line));
}

function contents() {
  return [list({
    name: "registrations", title: "licences.registrations", rows, search: "licences.find-registration", empty: "licences.no-registrations",
    key: (one) => one.identity, describe: nameOf, actions: [parameter("account") && link("licences/registrations", {}, t("licences.all-accounts"))],
    filters: [{ name: "state", label: "licences.state",
      options: [["", t("licences.not-left")], ...["ACTIVE", "LAPSED", "LEFT"].map((one) => [one, t(`licences.${one}`)])] }],
    columns: [
      ["licences.host", (one) => [one.host || "–", small(one.identity, "mono print")]], ["licences.product", (one) => [one.product, small(one.version)]],
      ["licences.name", (one) => h("a", { href: query("accounts.html", { id: one.accountId }) }, one.account)],
      ["licences.used", (one) => number(one.used)], ["licences.seen", (one) => minute(one.seen)], ["licences.state", state],
    ],
    menu: (one) => one.state !== "LEFT" && button("licences.remove", "remove", one.identity),
    bulk: [{ label: "licences.remove", about: "licences.remove-why", run: remove }],
  })];
}

openListing({
  title: "licences.registrations", needs: "licences.read", read: () => rows.read(), contents,
  clicks: {
    remove: (identity) => confirmAction(t("licences.remove-title", { name: nameOf(rows.rows.find((one) => one.identity === identity)) }),
      "licences.remove-why", "licences.remove", () => remove({ identity })),
  },
});
