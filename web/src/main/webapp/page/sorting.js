// Sorts tables by a column: in the browser if the table has the whole list, and on the server if the list is paged.

import { h } from "./dom.js";
import { comparator, keyOf } from "./sortkey.js";
import { t } from "./text.js";
import { parameter, setParameters } from "./urlstate.js";

/** @typedef {{ column: string, descending: boolean }} Order `column` is the text key of a heading */

/** The keys of headings above buttons. */
const ACTIONS = /\.(do|actions|show)$/;

/** @type {Map<string, Order>} By table, which is identified by its columns so that its order survives a redraw. */
const chosen = new Map();
/** @type {Map<string, ServerOrder>} */
const paged = new Map();

/** @typedef {import("./pagedrows.js").PagedRows} ServerOrder */

/** @param {HTMLTableElement} table */
const headingsOf = (table) => [...table.tHead?.rows[0].cells ?? []];

/** @param {HTMLElement} heading */
const columnOf = (heading) => heading.dataset.column ?? heading.textContent ?? "";

/** @param {string} id */
const tablesWith = (id) => [...document.querySelectorAll("table")].filter((table) => table.dataset.sortable === id);

/**
 * Makes a newly built table sortable and returns it. Any other element, such as the text for an empty list, is
 * returned as it is. A table that shows only a part of its list needs `serverOrder`.
 * @param {HTMLElement} table
 * @param {ServerOrder} [serverOrder]
 */
export function sortable(table, serverOrder) {
  if (!(table instanceof HTMLTableElement) || table.tBodies[0].rows.length < 2 || serverOrder?.defaultOrder === "") {
    return table;
  }
  const headings = headingsOf(table);
  const id = headings.map(columnOf).join(" ");
  table.dataset.sortable = id;
  table.rows[0].dataset.label = t("nav.sort-by");
  for (const heading of headings) {
    const column = columnOf(heading);
    if (serverOrder ? column in serverOrder.columns : column && !ACTIONS.test(column)) {
      heading.append(h("button", { type: "button", "data-sort": column }, [...heading.childNodes]));
    }
  }
  if (serverOrder) {
    paged.set(id, serverOrder);
    markHeading(table, serverOrder.current());
  } else {
    [...table.tBodies[0].rows].forEach((row, position) => { row.dataset.position = String(position); });
    const linked = parameter(table.dataset.parameter ?? "");
    if (linked) {
      chosen.set(id, { column: linked.replace(/^-/, ""), descending: linked.startsWith("-") });
    }
    sortRows(table, chosen.get(id));
  }
  keepFocus(table);
  return table;
}

/**
 * Makes a table sortable unless it shows only the first rows of its list.
 * @param {HTMLTableElement} table
 * @param {number} total the length of the list
 */
export function sortableIfComplete(table, total) {
  return table.tBodies[0].rows.length < total ? table : sortable(table);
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
 * @param {string} id
 * @param {string} column
 */
function toggle(id, column) {
  const before = chosen.get(id);
  if (before?.column === column && before.descending) {
    chosen.delete(id);
  } else {
    chosen.set(id, { column, descending: before?.column === column });
  }
  const order = chosen.get(id);
  for (const table of tablesWith(id)) {
    sortRows(table, order);
    if (table.dataset.parameter) {
      setParameters({ [table.dataset.parameter]: order ? `${order.descending ? "-" : ""}${column}` : "" });
    }
  }
}

document.addEventListener("click", ({ target }) => {
  const button = target instanceof Element ? target.closest("button") : null;
  const column = button?.dataset.sort;
  const id = button?.closest("table")?.dataset.sortable;
  if (column && id) {
    const serverOrder = paged.get(id);
    if (serverOrder) {
      serverOrder.toggle(column);
    } else {
      toggle(id, column);
    }
  }
});
