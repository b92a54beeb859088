// Tiles, states and times, as the dashboard and the availability report show them.

import { h } from "../page/dom.js";
import { sign } from "../page/parts.js";
import { table } from "../page/table.js";
import { number, t } from "../page/text.js";

const TILE_ROWS = 2;

/**
 * Returns as many pairs of name and state as fit on a tile, those with a problem first.
 * @param {unknown[][]} rows
 */
export function tileRows(rows) {
  const rank = (/** @type {HTMLElement} */ item) => [".alarm", ".warn", ".busy, .quiet", "*"].findIndex((tone) => item.querySelector(tone));
  const items = rows.map(([name, value]) => h("li", {}, h("span", {}, name), h("span", {}, value))).sort((a, b) => rank(a) - rank(b));
  return [h("ul", { class: "tile-rows" }, items.slice(0, TILE_ROWS)), rows.length > TILE_ROWS && hint(t("alarms.more", { number: number(rows.length - TILE_ROWS) }))];
}

/**
 * Returns the values of a chart as a folded table.
 * @param {import("../page/table.js").TableOptions} options
 */
export function chartTable(options) {
  return h("details", { "data-key": "values" }, h("summary", {}, t("dashboard.as-table")), table(options));
}

/**
 * @param {string} tone
 * @param {string} text
 */
export function state(tone, text) {
  return h("span", { class: `dash-state ${tone}` }, sign(tone), h("span", {}, text));
}

/** @param {string} text */
export function hint(text) {
  return h("p", { class: "dash-hint" }, text);
}

/**
 * @param {string} iso
 * @param {Intl.DateTimeFormatOptions} parts
 */
export function formatTime(iso, parts) {
  return new Intl.DateTimeFormat(document.documentElement.lang, { ...parts, hourCycle: "h23" }).format(new Date(iso));
}

/** @param {string} date such as 2026-01-31 */
export const shortDate = (date) => formatTime(date, { month: "short", day: "numeric", timeZone: "UTC" });

/** @param {string} iso */
export const timeOfDay = (iso) => formatTime(iso, { hour: "2-digit", minute: "2-digit" });

/** @param {string} iso */
export const dayAndTime = (iso) => formatTime(iso, { month: "short", day: "numeric", hour: "2-digit", minute: "2-digit" });

/** @param {string} iso */
export const dateAndTime = (iso) => formatTime(iso, { dateStyle: "medium", timeStyle: "medium" });

/**
 * Returns a duration in its two largest units.
 * @param {number} millis
 */
export function span(millis) {
  if (millis < 60000) {
    return t("time.seconds", { n: number(millis / 1000, 1) });
  }
  const seconds = Math.floor(millis / 1000);
  /** @type {[string, number][]} */
  const units = [
    ["time.days", Math.floor(seconds / 86400)], ["time.hours", Math.floor(seconds / 3600) % 24],
    ["time.minutes", Math.floor(seconds / 60) % 60], ["time.seconds", seconds % 60],
  ];
  const first = units.findIndex(([, n]) => n > 0);
  return units.slice(first, first + 2).filter(([, n]) => n > 0).map(([key, n]) => t(key, { n: number(n) })).join(" ");
}
