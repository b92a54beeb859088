// The table of all pages. `list.js` adds a toolbar to it; a few fixed rows need none.

import { actionMenu } from "./actionmenu.js";
import { h } from "./dom.js";
import { t } from "./text.js";

/**
 * @typedef {string | { text: string }} Label a text key, or a text that is shown as it is
 * @typedef {[heading: Label, content: (row: any) => unknown]} Column
 * @typedef {object} TableOptions
 * @property {any[]} rows
 * @property {(Column | false)[]} columns
 * @property {string} [name] unique on the page; needed for a menu or for sorting
 * @property {unknown} [caption]
 * @property {string} [kind] a CSS class
 * @property {(row: any) => string | number} [key] by default the ID, the name or the position
 * @property {(row: any) => string} [describe] names a row; by default its name or key
 * @property {(row: any) => string | false} [tone]
 * @property {((row: any) => unknown) | false} [menu]
 * @property {import("./selection.js").RowSelection | false} [selection]
 */

/** @param {Label} label */
export const labelText = (label) => typeof label === "string" ? t(label) : label.text;

/**
 * Returns each row with its key and its name.
 * @param {Pick<TableOptions, "rows" | "key" | "describe">} options
 */
export function identify({ rows, key: keyOf, describe }) {
  return rows.map((row, position) => {
    const key = String(keyOf?.(row) ?? row.id ?? row.name ?? position);
    return { row, key, name: describe?.(row) || row.name || key };
  });
}

/** @param {TableOptions} options */
export function table(options) {
  const { name: id, caption, kind = "", tone, menu, selection } = options;
  const columns = options.columns.flatMap((column) => column ? [column] : []);
  const headings = [...columns.map(([heading]) => heading), ...menu ? ["list.actions"] : []];
  /** @param {string} key */
  const checkbox = (key) => selection && h("td", { class: "select" }, selection.checkbox(key));
  return h("table", { class: `data ${kind}`, "data-key": id, "data-parameter": id && `${id}-sort` },
    caption ? h("caption", {}, caption) : null,
    h("thead", {}, h("tr", {}, checkbox(""),
      headings.map((heading) => h("th", { scope: "col", "data-column": typeof heading === "string" && heading }, labelText(heading))))),
    h("tbody", {}, identify(options).map(({ row, key, name }) => h("tr", { "data-key": key, class: tone?.(row) }, checkbox(key),
      columns.map(([heading, content]) => h("td", { "data-label": labelText(heading) }, h("div", {}, content(row)))),
      menu && h("td", { class: "row-actions" }, actionMenu(`${id}/${key}`, name, menu(row)))))));
}
