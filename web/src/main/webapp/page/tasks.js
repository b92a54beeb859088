// The scheduled tasks, with the last result and the next time of each.

import { h } from "./dom.js";
import { list } from "./list.js";
import { get, mark, openListing, small } from "./listing.js";
import { sortBy } from "./sortkey.js";
import { message, minute, t } from "./text.js";

/**
 * @typedef {{ outcome: "RUNNING" | "DONE" | "FAILED" | "SKIPPED", time: string, problem?: string }} Result
 * @typedef {{ kind: string, instance?: string, node: string, schedule?: string, zone: string, next?: string, last?: Result }} Task
 */

const SEVERITY = { RUNNING: "good", DONE: "good", FAILED: "alarm", SKIPPED: "warn" };

/** @type {{ view: { tasks: Task[], unanswered: string[] } | null }} */
const model = { view: null };

/** @type {[string, (task: Task) => unknown][]} */
const COLUMNS = [
  ["task.column.task", (task) => [t(`task.kind.${task.kind}`), small(task.instance)]],
  ["task.column.node", (task) => task.node],
  ["task.column.last", ({ last }) =>
    last ? [mark(SEVERITY[last.outcome], t(`task.outcome.${last.outcome}`)), small(minute(last.time)), small(message(last))] : "–"],
  ["task.column.next", (task) =>
    [task.next ? sortBy(task.next, minute(task.next)) : "–", small(task.schedule && `${task.schedule} (${task.zone})`), small(message(task, "waitingFor"))]],
];

function contents() {
  return [
    model.view?.unanswered.map((node) => h("p", { class: "note warn" }, t("task.unanswered", { 0: node }))),
    list({ name: "tasks", title: "nav.tasks", rows: model.view?.tasks ?? [], empty: "task.none", columns: COLUMNS }),
  ];
}

async function read() {
  model.view = await get("tasks");
}

openListing({ title: "nav.tasks", needs: "cluster.read", read, contents, pollMillis: 10000 });
