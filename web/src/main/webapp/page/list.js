// The list of all pages: a toolbar with actions, search and filters above a table with a menu for each row.

import { actionMenu } from "./actionmenu.js";
import { h } from "./dom.js";
import { select, textInput } from "./field.js";
import { redraw } from "./frame.js";
import { attempt } from "./listing.js";
import { PagedRows } from "./pagedrows.js";
import { RowSelection } from "./selection.js";
import { sortable } from "./sorting.js";
import { identify, labelText, table } from "./table.js";
import { number, t } from "./text.js";
import { parameter, setParameters } from "./urlstate.js";

/**
 * @import { Row } from "./pagedrows.js"
 * @import { BulkAction } from "./selection.js"
 * @import { Label, TableOptions } from "./table.js"
 * @typedef {object} Filter
 * @property {string} name its URL parameter
 * @property {string} label
 * @property {string[][]} [options] pairs of value and text; without them it is a text field
 * @property {string | false} [error]
 * @property {string} [note] how its value was read
 * @typedef {Pick<TableOptions, "columns" | "kind" | "key" | "describe" | "tone" | "menu"> & ListOptions} Options
 * @typedef {object} ListOptions all labels are text keys
 * @property {string} name unique on the page
 * @property {Label} title
 * @property {boolean} [titled] whether the title is shown
 * @property {PagedRows | Row[]} rows a whole list is searched and sorted in the browser, and filtered by the field of a filter's name
 * @property {number} [total] if an array has fewer rows than this, it is neither searched nor sorted
 * @property {string} [empty]
 * @property {unknown} [about] a line below the toolbar
 * @property {unknown[] | false} [actions] the main one first; from the third on they go into a menu
 * @property {string} [search] the label of the search field
 * @property {boolean} [exact] whether the search needs a whole name, and so waits for Enter
 * @property {Filter[]} [filters]
 * @property {unknown} [footer]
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

/** @param {Options} options */
const isPartial = ({ rows, total = 0 }) => Array.isArray(rows) && rows.length < total;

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
  const { name, titled, rows, actions, filters = [] } = options;
  const title = labelText(options.title);
  const text = searchParameter(options);
  const search = options.search ?? (Array.isArray(rows) && (rows.length > ROWS_WITHOUT_SEARCH && !isPartial(options) || parameter(text) !== "") && "nav.search");
  const buttons = (actions || []).flat().filter(Boolean);
  return h("div", { class: "toolbar", "data-key": "toolbar" }, titled && h("h2", {}, title),
    buttons.slice(0, 2), actionMenu(name, title, buttons.slice(2)),
    (search || filters.length > 0) && h("form", { role: "search", "aria-label": title, "data-key": "search" },
      search && textInput(parameter(text), { type: "search", id: text, name: text, maxlength: 200, placeholder: t(search), "aria-label": t(search) }),
      filters.map(filterControl), h("button", { type: "submit", class: "quiet", hidden: !options.exact }, t("nav.search"))));
}

/** @param {Options} options */
function visibleRows(options) {
  const { rows, columns, filters = [] } = options;
  const text = folded(parameter(searchParameter(options)));
  return !Array.isArray(rows) ? rows.rows : rows.filter((row) => filters.every(({ name }) => ["", row[name]].includes(parameter(name)))
    && (!text || columns.some((column) => column && folded(h("div", {}, column[1](row)).textContent).includes(text))));
}

/**
 * @param {Options} options
 * @param {Row[]} shown
 * @param {RowSelection} selection
 */
function tableOf(options, shown, selection) {
  const { rows, bulk } = options;
  const element = table({ ...options, rows: shown, selection: bulk && selection });
  return isPartial(options) ? element : sortable(element, Array.isArray(rows) ? undefined : rows);
}

/** @param {Options} options */
export function list(options) {
  const { name, title, rows, about, footer, bulk, filters = [], empty = "list.empty" } = options;
  const selection = lists.get(name)?.selection ?? new RowSelection();
  lists.set(name, { options, selection });
  const shown = visibleRows(options);
  selection.show(identify({ ...options, rows: shown }));
  const { total = -1, next } = Array.isArray(rows) ? { total: Math.max(options.total ?? 0, rows.length), next: "" } : rows.page;
  const filtered = parametersOf(options).some(parameter);
  const counted = total > 0 && (Boolean(bulk) || filtered || total > ROWS_WITHOUT_SEARCH);
  return h("section", { class: "card list", "data-key": `list-${name}`, "data-list": name, "aria-label": labelText(title) },
    toolbar(options),
    filters.map(({ label, error, note }) => error ? h("p", { class: "because", role: "alert" }, `${t(label)}: ${error}`)
      : note ? h("p", { class: "label" }, `${t(label)}: ${note}`) : null),
    about ? h("div", { class: "label about", "data-key": "about" }, about) : null,
    h("div", { class: "toolbar list-status", "data-key": "status", role: "status" }, bulk && selection.bar(bulk) || [
      shown.length === 0 ? t(filtered ? "list.no-match" : empty) : counted && t("list.shown", { shown: number(shown.length), total: number(total) }),
      filtered && h("button", { type: "button", class: "quiet small", "data-what": "clear" }, t("events.clear")),
    ]),
    shown.length > 0 && tableOf(options, shown, selection),
    next ? h("p", { class: "actions", "data-key": "more" }, h("button", { type: "button", class: "quiet", "data-what": "more" }, t("list.more"))) : null,
    footer);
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
