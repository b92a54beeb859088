// The products that have registered, with whatever is the matter with each.

import { h } from "../page/dom.js";
import { $, form, query, send } from "../page/form.js";
import { ServerOrder, sortable } from "../page/sorting.js";
import { duration, minute, number, t } from "../page/text.js";
import { actions, button, card, choice, get, mark, openListing, small, table } from "../page/listing.js";

const wanted = new URLSearchParams(location.search);
const model = {
  text: wanted.get("find") ?? "", account: wanted.get("account") ?? "", state: "", found: null, total: 0, next: "", name: "", silent: null, problem: null,
};
const order = new ServerOrder({
  "licences.host": "host", "licences.product": "product", "licences.name": "account", "licences.used": "used", "licences.seen": "seen", "licences.state": "state",
}, "product", () => act(() => read()));

async function read(after = "") {
  const { text, account, state } = model;
  const sort = order.parameter(after);
  const page = await get("licences/registrations", { text, account, state, sort, after });
  if (text === model.text && state === model.state && order.accept(sort, after)) {
    Object.assign(model, { found: after ? [...model.found, ...page.registrations] : page.registrations, total: page.total, next: page.next, name: page.name });
  }
}

function state(one) {
  const here = one.state !== "LEFT";
  return [
    mark({ ACTIVE: "good", LAPSED: "warn", LEFT: "quiet" }[one.state], t(`licences.${one.state}`)),
    here && one.cloned && mark("warn", t("licences.cloned", { host: one.cloneHost || "–", time: minute(one.cloned) })),
    here && one.clockOffSeconds !== 0
      && mark("warn", t(one.clockOffSeconds > 0 ? "licences.clock-ahead" : "licences.clock-behind", { span: duration(Math.abs(one.clockOffSeconds)) })),
    here && one.called !== model.name && mark("warn", t("licences.calls-former", { called: one.called || "–", name: model.name })),
  ].filter(Boolean).map((line) => h("div", {}, line));
}

function registrations() {
  return card("licences.registrations",
    model.total > 0 && small(t("licences.shown", { shown: number(model.found.length), total: number(model.total) })),
    sortable(table(model.found, model.text || model.state ? "licences.none-fits" : "licences.no-registrations",
      ["licences.host", (one) => [one.host || "–", small(one.identity, "mono print")]], ["licences.product", (one) => [one.product, small(one.version)]],
      ["licences.name", (one) => h("a", { href: query("accounts.html", { id: one.accountId }) }, one.account)],
      ["licences.used", (one) => number(one.used)], ["licences.seen", (one) => minute(one.seen)], ["licences.state", state],
      ["licences.do", (one) => one.state !== "LEFT" && button("licences.remove", "remove", one.identity)]), order),
    actions(model.next && button("licences.more", "more"), model.account && h("a", { href: "registrations.html" }, t("licences.all-accounts"))));
}

function contents() {
  return [
    h("form", { id: "search", class: "card find", role: "search", "aria-label": t("licences.search") },
      h("label", {}, h("span", {}, t("licences.find-registration")), h("input", { type: "search", id: "find", value: model.text })),
      choice("find-state", "licences.state", [["", t("licences.not-left")], ...["ACTIVE", "LAPSED", "LEFT"].map((one) => [one, t(`licences.${one}`)])], model.state),
      h("button", { type: "submit" }, t("licences.search"))),
    model.found && registrations(),
  ];
}

function remove(identity) {
  const name = model.found.find((one) => one.identity === identity).host || identity;
  form(t("licences.remove-title", { name }), [h("p", {}, t("licences.remove-why"))], t("licences.remove"), async () => {
    await send("DELETE", `licences/registrations/${identity}`);
    await act(() => read());
  });
}

const act = openListing({
  title: "licences.registrations", needs: "licences.read", model, read, contents, clicks: { remove, more: () => act(() => read(model.next)) },
  searched: () => Object.assign(model, { text: $("find").value, state: $("find-state").value }),
});
