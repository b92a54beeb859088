// What the last backups took, as two rows of columns with a table beneath.

import { h } from "./dom.js";
import { sortable } from "./sorting.js";
import { sortBy } from "./sortkey.js";
import { table } from "./table.js";
import { bytes, duration, minute, t } from "./text.js";

const SHOWN = 30;

export const took = (run) => (Date.parse(run.ended) - Date.parse(run.begun)) / 1000;

// Of several steps of a database each sees the whole dump.
export const size = (run) => run.parts.reduce((sum, part) =>
  sum + Math.max(part.bytes, ...part.passed.map((step) => step.bytes)), 0);

export function drawn(tag, attributes, ...children) {
  const element = document.createElementNS("http://www.w3.org/2000/svg", tag);
  Object.entries(attributes).forEach(([name, value]) => element.setAttribute(name, value));
  element.append(...children);
  return element;
}

function columns(runs, label, value, text) {
  const highest = Math.max(...runs.map(value), 1e-9);
  const bad = runs.filter((run) => run.state !== "DONE").at(-1);
  return h("figure", { class: "bars" },
    h("figcaption", {}, h("span", {}, label), " ", h("span", {}, t("generations.highest", { value: text(highest) }))),
    drawn("svg", { viewBox: `0 0 ${runs.length * 10} 100`, preserveAspectRatio: "none", "aria-hidden": "true" },
      ...runs.map((run, i) => {
        const height = Math.max(1, 100 * value(run) / highest);
        return drawn("rect", {
          class: run.state === "DONE" ? "" : "warn", x: i * 10 + 1.5, y: (100 - height).toFixed(1), width: 7, height: height.toFixed(1),
        });
      })),
    h("p", { class: "days" }, h("span", {}, minute(runs[0].begun)),
      bad && h("span", { class: "because" }, "! ", t("generations.bad", { time: minute(bad.begun) })),
      runs.length > 1 && h("span", {}, minute(runs.at(-1).begun))));
}

// `ended` are backups that have ended, newest first.
export function chart(ended) {
  const runs = ended.slice(0, SHOWN).reverse();
  return h("section", { class: "card", "aria-label": t("generations.last") },
    h("h2", {}, t("generations.last")),
    runs.length === 0 ? h("p", { class: "label" }, t("generations.no-run")) : [
      columns(runs, t("generations.duration"), took, duration),
      columns(runs, t("generations.size"), size, bytes),
      h("details", {}, h("summary", {}, t("generations.table")), sortable(table({
        name: "runs", rows: runs.toReversed(),
        columns: [
          ["generations.begun", (run) => sortBy(run.begun, minute(run.begun))], ["generations.duration", (run) => sortBy(took(run), duration(took(run)))],
          ["generations.size", (run) => sortBy(size(run), bytes(size(run)))], ["generations.outcome", (run) => t(`generations.${run.state}`)],
        ],
      }))),
    ]);
}
