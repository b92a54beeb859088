// Sorts tables by a column: in the browser if the table has the whole list, and on the server if the list is paged.

import { h } from "./dom.js";
import { comparator, keyOf } from "./sortkey.js";
import { t } from "./text.js";
import { parameter, setParameters } from "./urlstate.js";

/** @typedef {{ column: string, descending: boolean }} Order `column` is the text key of a heading */

/** @type {Map<string, ServerOrder>} */
const paged = new Map();

/** @typedef {import("./pagedrows.js").PagedRows} ServerOrder */

/** @param {HTMLTableElement} table */
const headingsOf = (table) => [...table.tHead?.rows[0].cells ?? []];

/** @param {HTMLElement} heading */
const columnOf = (heading) => heading.dataset.column ?? heading.textContent ?? "";

/**
 * Returns the order that the URL gives a table.
 * @param {HTMLTableElement} table
 * @returns {Order | undefined}
 */
function chosenOrder(table) {
  const chosen = parameter(table.dataset.parameter ?? "");
  return chosen ? { column: chosen.replace(/^-/, ""), descending: chosen.startsWith("-") } : undefined;
}

/**
 * Makes a newly built table with a name sortable, and returns it. A paged one needs `serverOrder`.
 * @param {HTMLTableElement} table
 * @param {ServerOrder} [serverOrder]
 */
export function sortable(table, serverOrder) {
  if (table.tBodies[0].rows.length < 2 || serverOrder?.defaultOrder === "") {
    return table;
  }
  const id = table.dataset.key ?? "";
  table.dataset.sortable = id;
  table.rows[0].dataset.label = t("nav.sort-by");
  for (const heading of headingsOf(table)) {
    const column = columnOf(heading);
    if (serverOrder ? column in serverOrder.columns : column && column !== "list.actions") {
      heading.append(h("button", { type: "button", "data-sort": column }, [...heading.childNodes]));
    }
  }
  if (serverOrder) {
    paged.set(id, serverOrder);
    markHeading(table, serverOrder.current());
  } else {
    [...table.tBodies[0].rows].forEach((row, position) => { row.dataset.position = String(position); });
    sortRows(table, chosenOrder(table));
  }
  keepFocus(table);
  return table;
}

/**
 * @param {HTMLTableElement} table
 * @param {Order | undefined} order
 */
function markHeading(table, order) {
  for (const heading of headingsOf(table)) {
    heading.ariaSort = columnOf(heading) !== order?.column ? null : order.descending ? "descending" : "ascending";
  }
}

/**
 * @param {HTMLTableElement} table
 * @param {Order | undefined} order without one, and among equal values, the rows keep the page's own order
 */
function sortRows(table, order) {
  markHeading(table, order);
  const index = headingsOf(table).findIndex((heading) => heading.ariaSort);
  const compare = comparator(order?.descending ?? false);
  const rows = [...table.tBodies[0].rows].map((row) => ({ row, key: keyOf(row.cells[index]), position: Number(row.dataset.position) }));
  rows.sort((a, b) => compare(a.key, b.key) || a.position - b.position);
  table.tBodies[0].append(...rows.map(({ row }) => row));
}

/**
 * Moves the focus to the same heading of a new table, if that replaces the old one.
 * @param {HTMLTableElement} table
 */
function keepFocus(table) {
  const heading = document.activeElement?.closest("th");
  if (heading && heading.closest("table")?.dataset.sortable === table.dataset.sortable) {
    const button = headingsOf(table)[heading.cellIndex].querySelector("button");
    queueMicrotask(() => heading.isConnected || button?.focus({ preventScroll: true }));
  }
}

/**
 * Goes from ascending to descending, and then back to the page's own order.
 * @param {HTMLTableElement} table
 * @param {string} column
 */
function toggle(table, column) {
  const before = chosenOrder(table);
  setParameters({ [table.dataset.parameter ?? ""]: before?.column !== column ? column : before.descending ? "" : `-${column}` });
  sortRows(table, chosenOrder(table));
}

document.addEventListener("click", ({ target }) => {
  const button = target instanceof Element ? target.closest("button") : null;
  const column = button?.dataset.sort;
  const table = button?.closest("table");
  if (column && table) {
    const serverOrder = paged.get(table.dataset.sortable ?? "");
    if (serverOrder) {
      serverOrder.toggle(column);
    } else {
      toggle(table, column);
    }
  }
});
