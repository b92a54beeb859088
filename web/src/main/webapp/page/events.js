// The page of all events, newest first. Those that come meanwhile wait behind a button.

import { h } from "./dom.js";
import { eventBadge, eventWithDetails } from "./event.js";
import { list } from "./list.js";
import { get, link, openListing, reload } from "./listing.js";
import { periodFilters, withPeriod } from "./moment.js";
import { PagedRows } from "./pagedrows.js";
import { both, number, t } from "./text.js";

const MOST_NEWER = 100;

// `ahead` is by how much the node's clock is ahead of this one.
const model = { instances: [], nodes: [], newer: 0, ahead: 0 };

const find = (criteria) => get("events", withPeriod(criteria));

const events = new PagedRows(async ({ after, limit, ...criteria }) => {
  const found = await find({ ...criteria, before: after, limit: Number(limit) + 1 });
  const rows = found.slice(-limit).reverse();
  model.newer = 0;
  return { rows, next: found.length > rows.length ? String(rows.at(-1).number) : "" };
}, { text: "text", filters: ["instance", "node", "severity", "since", "until"] });

async function read() {
  const [view] = await Promise.all([get("cluster"), events.read()]);
  model.instances = view.groups.flatMap((group) => group.instances.map((one) => one.name)).sort();
  model.nodes = view.members.map((one) => one.name).sort();
  model.ahead = new Date(view.time) - Date.now();
}

async function poll() {
  const { rows } = events;
  const fresh = await find({ ...events.criteria(), after: rows[0]?.number ?? 0, limit: MOST_NEWER });
  model.newer = rows === events.rows ? fresh.length : 0;
}

function contents() {
  const choices = (name, all, options) => ({ name, label: `events.${name}`, options: [["", t(all)], ...options] });
  const newer = model.newer >= MOST_NEWER ? `${number(MOST_NEWER - 1)}+` : number(model.newer);
  return [list({
    name: "events", title: "events.title", rows: events, key: (one) => one.number, search: "events.text", empty: "events.none",
    actions: [h("button", { type: "button", "data-what": "newest", class: model.newer ? null : "unseen" }, t("events.newer", { number: newer }))],
    filters: [
      choices("instance", "events.all-instances", model.instances.map((name) => [name, name])),
      choices("node", "events.all-nodes", model.nodes.map((name) => [name, name])),
      choices("severity", "events.all-severities", [["WARNING,ALARM", t("events.grave")], ["ALARM", t("events.gravest")]]), ...periodFilters(),
    ],
    tone: (one) => one.severity === "ALARM" && "alarm",
    columns: [
      ["events.when", (one) => h("time", { datetime: one.time, title: one.time }, both(one.time, model.ahead))],
      ["events.severity", eventBadge], ["events.what", eventWithDetails],
      ["events.instance", ({ instance: name }) => name ? link("instance", { name }, name) : "–"], ["events.node", (one) => one.node],
    ],
  })];
}

openListing({ title: "events.title", needs: "cluster.read", read, contents, clicks: { newest: reload }, poll, pollMillis: 3000 });
