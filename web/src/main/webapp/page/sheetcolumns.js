// The mapping of a spreadsheet's columns to fields, and the values that result from it.

import { h } from "./dom.js";
import { table } from "./table.js";
import { number, t } from "./text.js";

/**
 * @typedef {{ heading: string, field: string }} Column
 * @typedef {{ row: number, change: string, values: Record<string, string>, secrets: string[] }} Row
 * @typedef {{ rows: number, columns: string[], fields: string[], headingRow?: number | null, mapping: Column[],
 *   unresolved: string[], preview: Row[] }} Report
 */

const IGNORE = "-";
const AUTO = "auto";
const HEADING_ROWS = 10;
const ROWS_SHOWN = 10;

/**
 * A, B, … Z, AA, as spreadsheets name their columns.
 * @param {number} index
 * @returns {string}
 */
function letter(index) {
  return (index < 26 ? "" : letter(Math.floor(index / 26) - 1)) + String.fromCharCode(65 + (index % 26));
}

/**
 * Returns the entries of the parameter `columns` after the user has chosen a field for one column.
 * @param {string[]} columns
 * @param {number} index
 * @param {string} field
 */
export function withChoice(columns, index, field) {
  return Array.from({ length: Math.max(columns.length, index + 1) }, (_, at) => {
    if (at === index) {
      return field;
    }
    return columns[at] === field ? IGNORE : columns[at] ?? AUTO;
  });
}

/** @param {Report} report */
const lacksHeadingRow = (report) => typeof report.headingRow !== "number";

/** @param {Report} report */
export const isMapped = (report) => report.unresolved.length === 0 && !lacksHeadingRow(report);

/** @param {Report} report */
function headingRowChoice(report) {
  const rows = Array.from({ length: Math.max(HEADING_ROWS, report.headingRow ?? 0) }, (_, at) => at + 1);
  return h("label", {}, h("span", { class: "label" }, t("sheet.heading-row")), h("select", { id: "sheet-heading-row" },
    h("option", { value: "" }, t("sheet.encoding-found")),
    [0, ...rows].map((row) => h("option", { value: row, selected: row === report.headingRow }, row || t("sheet.no-headings")))));
}

/**
 * One list for each column.
 * @param {string} part the prefix of the fields' labels
 * @param {Report} report
 */
export function columnChoices(part, report) {
  const unresolved = report.unresolved.map((field) => t(`${part}.${field}`)).join(", ");
  return h("div", { id: "sheet-columns", class: "says" },
    h("h3", {}, t("sheet.columns")),
    h("div", { class: "file" }, headingRowChoice(report), report.mapping.map((column, index) =>
      h("label", {}, h("span", { class: "label" }, column.heading ? `${letter(index)}: ${column.heading}` : letter(index)),
        h("select", { id: `sheet-column-${index}`, "data-column": index },
          h("option", { value: IGNORE }, t("sheet.ignore")),
          report.fields.map((field) => h("option", { value: field, selected: field === column.field }, t(`${part}.${field}`))))))),
    h("div", { role: "status" },
      lacksHeadingRow(report) && h("p", { class: "because" }, t("sheet.choose-heading-row")),
      unresolved !== "" && h("p", { class: "because" }, t("sheet.choose-column", { fields: unresolved }))));
}

/**
 * Makes the lists show the mapping. A list that the user has changed no longer follows its attributes.
 * @param {Report} report
 */
export function showChoices(report) {
  const values = report.mapping.map((column, index) => [`sheet-column-${index}`, column.field || IGNORE]);
  for (const [id, value] of [...values, ["sheet-heading-row", String(report.headingRow ?? "")]]) {
    const list = document.getElementById(id);
    if (list instanceof HTMLSelectElement) {
      list.value = value;
    }
  }
}

/**
 * The first valid rows as they will be stored.
 * @param {string} part the prefix of the fields' labels
 * @param {Report} report
 */
export function parsedRows(part, report) {
  const rows = report.preview.slice(0, ROWS_SHOWN);
  const title = t("sheet.values", { shown: number(rows.length), rows: number(report.rows) });
  /** @type {import("./table.js").Column[]} */
  const values = report.columns.map((field) => [`${part}.${field}`, (row) => row.secrets.includes(field) ? t("sheet.hidden") : row.values[field] || "–"]);
  return rows.length > 0 && h("div", { id: "sheet-values", class: "parsed", role: "region", tabindex: 0, "aria-label": title },
    table({ caption: title, rows, columns: [["sheet.row", (row) => row.row], ["sheet.result", (row) => t(`sheet.result-${row.change}`)], ...values] }));
}
