// The audit log. It is read when the page is opened, and when it is searched.

import { h } from "./dom.js";
import { actions, button, openListing, table } from "./listing.js";
import { ask, credentials } from "./node.js";
import { clock, has, message, t } from "./text.js";

const MOST = 25;
const WHEN = { month: "short", day: "numeric", hour: "2-digit", minute: "2-digit", second: "2-digit" };

const model = { text: "", records: [], next: "", unanswered: [], silent: null, problem: null };

function query(values) {
  return new URLSearchParams(Object.entries(values).filter(([, value]) => value !== "")).toString();
}

// Begins anew with what is searched for, or goes on with what is older.
async function read(after = "") {
  const page = await ask(`audit?${query({ text: model.text, after, limit: MOST, merge: true })}`, {}, 10000);
  model.records = after === "" ? page.records : [...model.records, ...page.records];
  model.next = page.next;
  model.unanswered = page.silent;
}

// Saves what is searched for as a file for spreadsheets; the node notes who took it.
async function saveAudit() {
  const answer = await fetch(`api/v1/audit?${query({ text: model.text })}`,
    { headers: { Accept: "text/csv", ...credentials() }, signal: AbortSignal.timeout(120000) });
  if (!answer.ok) {
    throw new Error(`HTTP ${answer.status}`);
  }
  const address = URL.createObjectURL(await answer.blob());
  const link = h("a", { href: address, download: "understudy-audit.csv" });
  link.click();
  URL.revokeObjectURL(address);
}

function what(record) {
  return [h("div", {}, message(record, "action")), h("div", { class: "label" }, record.object)];
}

function change(record) {
  const fields = record.before || record.after ? `${record.before} → ${record.after}` : "";
  return [fields, fields && record.comment && h("br"), record.comment].filter(Boolean);
}

function outcome(record) {
  const key = `audit.${record.outcome}`;
  return `${has(key) ? t(key) : record.outcome}${record.times > 1 ? ` ×${record.times}` : ""}`;
}

function contents() {
  return [
    h("form", { id: "search", class: "card find", role: "search", "aria-label": t("audit.title") },
      h("label", {}, h("span", {}, t("audit.search")), h("input", { id: "audit-text", type: "search", value: model.text })),
      h("button", { type: "submit" }, t("audit.search"))),
    ...model.unanswered.map((member) => h("p", { class: "note warn" }, t("audit.silent", { member }))),
    model.loaded && h("section", { class: "card", id: "records", "aria-label": t("audit.title") },
      table(model.records, "audit.none",
        ["audit.when", (one) => clock(one.time, WHEN)], ["audit.who", (one) => [one.who, h("div", { class: "label" }, one.from)]],
        ["audit.what", what], ["audit.change", change], ["audit.outcome", outcome]),
      actions(Boolean(model.next) && button("audit.older", "older"), button("audit.save", "save-audit"))),
  ];
}

const act = openListing({
  title: "audit.title", needs: "audit.read", model, read, contents,
  clicks: { older: () => act(() => read(model.next)), "save-audit": () => act(saveAudit) },
  searched: () => { model.text = document.getElementById("audit-text").value; },
});
