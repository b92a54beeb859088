// The audit log. It is read when the page is opened, and when it is searched.

import { h } from "./dom.js";
import { query, save } from "./form.js";
import { list } from "./list.js";
import { attempt, button, get, openListing, small } from "./listing.js";
import { periodFilters, withPeriod } from "./moment.js";
import { PagedRows } from "./pagedrows.js";
import { clock, has, message, t } from "./text.js";


const WHEN = { month: "short", day: "numeric", hour: "2-digit", minute: "2-digit", second: "2-digit" };

const records = new PagedRows(async (request) => {
  const page = await get("audit", { ...withPeriod(request), merge: true });
  return { ...page, rows: page.records };
}, { filters: ["who", "since", "until"] });

function what(record) {
  return [h("div", {}, message(record, "action")), h("div", { class: "label" }, record.object)];
}

function change(record) {
  const fields = record.before || record.after ? `${record.before} → ${record.after}` : "";
  return [fields, fields && record.comment && h("br"), record.comment].filter(Boolean);
}

function outcome(record) {
  const key = `audit.${record.outcome}`;
  return h("span", { title: record.outcome }, t(has(key) ? key : "audit.REFUSED"), record.times > 1 && ` ×${record.times}`);
}

function contents() {
  return [
    records.page.silent.map((member) => h("p", { class: "note warn" }, t("audit.silent", { member }))),
    list({
      name: "records", title: "audit.title", rows: records, search: "audit.search", empty: "audit.none", actions: [button("audit.save", "save-audit")],
      filters: [{ name: "who", label: "audit.who" }, ...periodFilters()],
      columns: [
        ["audit.when", (one) => h("time", {}, clock(one.time, WHEN))], ["audit.who", (one) => [one.who, small(one.from)]],
        ["audit.what", what], ["audit.change", change], ["audit.outcome", outcome],
      ],
    }),
  ];
}

openListing({
  title: "audit.title", needs: "audit.read", read: () => records.read(), contents,
  clicks: { "save-audit": () => attempt(() => save(query("audit", withPeriod(records.criteria())), "understudy-audit.csv")) },
});
