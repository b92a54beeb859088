// The list of all pages: a toolbar with actions, search and filters above a table with a menu for each row.

import { actionMenu } from "./actionmenu.js";
import { h } from "./dom.js";
import { select, textInput } from "./field.js";
import { redraw } from "./frame.js";
import { attempt } from "./listing.js";
import { PagedRows } from "./pagedrows.js";
import { cell, head } from "./parts.js";
import { RowSelection } from "./selection.js";
import { sortable } from "./sorting.js";
import { number, t } from "./text.js";
import { parameter, setParameters } from "./urlstate.js";

/**
 * @import { Row } from "./pagedrows.js"
 * @import { BulkAction } from "./selection.js"
 * @typedef {[heading: string, content: (row: any) => unknown]} Column
 * @typedef {object} Filter
 * @property {string} name its URL parameter
 * @property {string} label
 * @property {string[][]} [options] pairs of value and text; without them it is a text field
 * @property {string | false} [error]
 * @typedef {object} Options all labels are text keys
 * @property {string} name unique on the page
 * @property {string} title
 * @property {boolean} [titled] whether the title is shown
 * @property {PagedRows | Row[]} rows a whole list is searched and sorted in the browser, and filtered by the field of a filter's name
 * @property {(Column | false)[]} columns
 * @property {string} [empty]
 * @property {(row: any) => string | number} [key] by default the ID, the name or the position
 * @property {(row: any) => string} [describe] names a row; by default its name or key
 * @property {(row: any) => string | false} [tone]
 * @property {unknown} [about] a line below the toolbar
 * @property {unknown[] | false} [actions] the main one first; from the third on they go into a menu
 * @property {string} [search] the label of the search field
 * @property {boolean} [exact] whether the search needs a whole name, and so waits for Enter
 * @property {Filter[]} [filters]
 * @property {((row: any) => unknown) | false} [menu]
 * @property {BulkAction[] | false} [bulk]
 */

const TYPING_MILLIS = 350;
const ROWS_WITHOUT_SEARCH = 10;

/** @type {Map<string, { options: Options, selection: RowSelection }>} */
const lists = new Map();
let typing = 0;

/** @param {Options} options */
const searchParameter = ({ name, rows }) => rows instanceof PagedRows ? rows.text : `${name}-find`;

/** @param {Options} options */
const parametersOf = (options) => [searchParameter(options), ...(options.filters ?? []).map(({ name }) => name)];

/** @param {string} text */
const folded = (text) => text.normalize("NFKC").toLowerCase();

/** @param {Filter} filter */
function filterControl({ name, label, options, error }) {
  const value = parameter(name);
  const attributes = { id: `find-${name}`, name, "aria-label": t(label), "data-key": name };
  // A link may name something that no longer exists, and still filters by it.
  return options ? select(options.some(([one]) => one === value) ? options : [...options, [value, value]], value, attributes)
    : textInput(value, { ...attributes, placeholder: t(label), maxlength: 30, "aria-invalid": error && "true" });
}

/** @param {Options} options */
function toolbar(options) {
  const { name, title, titled, rows, actions, filters = [] } = options;
  const text = searchParameter(options);
  const search = options.search ?? (Array.isArray(rows) && (rows.length > ROWS_WITHOUT_SEARCH || parameter(text) !== "") && "nav.search");
  const buttons = (actions || []).flat().filter(Boolean);
  return h("div", { class: "toolbar", "data-key": "toolbar" }, titled && h("h2", {}, t(title)),
    buttons.slice(0, 2), actionMenu(name, t(title), buttons.slice(2)),
    (search || filters.length > 0) && h("form", { role: "search", "aria-label": t(title), "data-key": "search" },
      search && textInput(parameter(text), { type: "search", id: text, name: text, maxlength: 200, placeholder: t(search), "aria-label": t(search) }),
      filters.map(filterControl), h("button", { type: "submit", class: "quiet", hidden: !options.exact }, t("nav.search"))));
}

/**
 * @param {Options} options
 * @param {Column[]} columns
 */
function visibleRows(options, columns) {
  const { rows, filters = [] } = options;
  const all = (Array.isArray(rows) ? rows : rows.rows).map((row, position) => {
    const key = String(options.key?.(row) ?? row.id ?? row.name ?? position);
    return { row, key, name: options.describe?.(row) || row.name || key, cells: columns.map(([heading, content]) => cell(heading, content(row))) };
  });
  const text = folded(parameter(searchParameter(options)));
  return !Array.isArray(rows) ? all : all.filter(({ row, cells }) =>
    filters.every(({ name }) => ["", row[name]].includes(parameter(name))) && cells.some((one) => folded(one.textContent).includes(text)));
}

/**
 * @param {Options} options
 * @param {Column[]} columns
 * @param {ReturnType<typeof visibleRows>} shown
 * @param {RowSelection} selection
 */
function tableOf({ name: id, rows, menu, bulk, tone }, columns, shown, selection) {
  const heading = head(...columns.map(([key]) => key), ...menu ? ["list.actions"] : []);
  if (bulk) {
    heading.rows[0].prepend(h("td", { class: "select" }, selection.checkbox("")));
  }
  return sortable(h("table", { "data-key": "rows", "data-parameter": `${id}-sort` }, heading, h("tbody", {}, shown.map(({ row, key, name, cells }) =>
    h("tr", { "data-key": key, class: tone?.(row) }, bulk && h("td", { class: "select" }, selection.checkbox(key)), cells,
      menu && h("td", { class: "row-actions" }, actionMenu(`${id}/${key}`, name, menu(row))))))), Array.isArray(rows) ? undefined : rows);
}

/** @param {Options} options */
export function list(options) {
  const { name, title, rows, about, bulk, filters = [], empty = "list.empty" } = options;
  const selection = lists.get(name)?.selection ?? new RowSelection();
  lists.set(name, { options, selection });
  const columns = options.columns.flatMap((column) => column ? [column] : []);
  const shown = visibleRows(options, columns);
  selection.show(shown);
  const { total = -1, next } = Array.isArray(rows) ? { total: rows.length, next: "" } : rows.page;
  const filtered = parametersOf(options).some(parameter);
  const counted = total > 0 && (Boolean(bulk) || filtered || total > ROWS_WITHOUT_SEARCH);
  return h("section", { class: "card list", "data-key": `list-${name}`, "data-list": name, "aria-label": t(title) },
    toolbar(options),
    filters.map(({ label, error }) => error ? h("p", { class: "because", role: "alert" }, `${t(label)}: ${error}`) : null),
    about ? h("div", { class: "label about", "data-key": "about" }, about) : null,
    h("div", { class: "toolbar list-status", "data-key": "status", role: "status" }, bulk && selection.bar(bulk) || [
      shown.length === 0 ? t(filtered ? "list.no-match" : empty) : counted && t("list.shown", { shown: number(shown.length), total: number(total) }),
      filtered && h("button", { type: "button", class: "quiet small", "data-what": "clear" }, t("events.clear")),
    ]),
    shown.length > 0 && tableOf(options, columns, shown, selection),
    next ? h("p", { class: "actions", "data-key": "more" }, h("button", { type: "button", class: "quiet", "data-what": "more" }, t("list.more"))) : null);
}

/**
 * @param {HTMLElement} section
 * @param {Options} options
 * @param {boolean} clear
 */
function applyFilters(section, options, clear) {
  clearTimeout(typing);
  const controls = section.querySelector("form")?.elements;
  setParameters(Object.fromEntries(parametersOf(options).map((name) => {
    const control = /** @type {HTMLInputElement | null | undefined} */ (controls?.namedItem(name));
    if (control && clear) {
      control.value = "";
    }
    return [name, control?.value.trim() ?? ""];
  })));
  const { rows } = options;
  return Array.isArray(rows) ? redraw() : attempt(() => rows.read());
}

/**
 * @param {string} type
 * @param {(event: Event, target: HTMLElement, section: HTMLElement, state: { options: Options, selection: RowSelection }) => void} listener
 */
function onList(type, listener) {
  document.addEventListener(type, (event) => {
    const target = /** @type {HTMLElement} */ (event.target);
    const section = /** @type {HTMLElement | null} */ (target.closest("[data-list]"));
    const state = lists.get(section?.dataset.list ?? "");
    if (section && state) {
      listener(event, target, section, state);
    }
  });
}

onList("submit", (event, target, section, { options }) => {
  event.preventDefault();
  applyFilters(section, options, false);
});

for (const type of ["input", "compositionend"]) {
  onList(type, (event, target, section, { options }) => {
    if (target.matches("[type=search]") && !options.exact) {
      clearTimeout(typing);
      // The letters that an input method has yet to convert are not the user's text.
      typing = event instanceof InputEvent && event.isComposing ? 0 : setTimeout(applyFilters, TYPING_MILLIS, section, options, false);
    }
  });
}

onList("change", (event, target, section, { options, selection }) => {
  if (target instanceof HTMLInputElement && target.dataset.select !== undefined) {
    selection.set(target.dataset.select, target.checked);
    redraw();
  } else if (target.matches("form :not([type=search])")) {
    applyFilters(section, options, false);
  }
});

onList("click", (event, { dataset }, section, { options, selection }) => {
  const { rows, bulk } = options;
  const action = (bulk || []).find(({ label }) => label === dataset.bulk);
  if (action) {
    selection.confirm(action);
  } else if (dataset.what === "clear") {
    section.querySelector("input")?.focus();
    applyFilters(section, options, true);
  } else if (dataset.what === "more" && rows instanceof PagedRows) {
    attempt(() => rows.more());
  }
});
