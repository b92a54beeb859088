// What a table cell is sorted by.

import { h } from "./dom.js";

/** @typedef {number | bigint | string | null} SortKey a quantity, an IP address, a text, or nothing */

const KINDS = ["number", "bigint", "string"];

/**
 * Returns a cell's content with the value to sort it by. Times, durations, sizes and fractions need this.
 * @param {number | string | null | undefined} value a number or an ISO 8601 time
 * @param {...unknown} content
 */
export function sortBy(value, ...content) {
  return h("data", { value: typeof value === "string" ? Date.parse(value) : value ?? "" }, content);
}

/**
 * Returns an IPv4 or IPv6 address or range as a number, IPv4 first; null for any other text.
 * @param {string} text
 */
function addressKey(text) {
  const [, address = "", prefix = "128"] = text.match(/^([\da-f.:]+)(?:\/(\d{1,3}))?(?:[, ]|$)/i) ?? [];
  if (/^\d{1,3}(\.\d{1,3}){3}$/.test(address)) {
    return [...address.split("."), prefix].reduce((sum, part) => sum * 256n + BigInt(part), 0n);
  }
  const [left, right] = address.split("::").map((half) => half.split(":").filter(Boolean));
  const groups = right ? [...left, ...Array(Math.max(0, 8 - left.length - right.length)).fill("0"), ...right] : left;
  return groups.length === 8 && !address.includes(".")
    ? groups.reduce((sum, group) => sum * 65536n + BigInt(`0x${group}`), 1n) * 256n + BigInt(prefix) : null;
}

/**
 * @param {Node} node
 * @returns {string} the text without status signs, with a space between elements
 */
function textOf(node) {
  if (node instanceof Element) {
    return node.ariaHidden ? "" : [...node.childNodes].map(textOf).filter(Boolean).join(" ");
  }
  return node.textContent?.trim() ?? "";
}

/**
 * @param {Element | undefined} cell
 * @returns {SortKey}
 */
export function keyOf(cell) {
  const marked = cell?.querySelector("data, time");
  if (marked) {
    const value = marked instanceof HTMLTimeElement ? Date.parse(marked.dateTime) : parseFloat(marked.getAttribute("value") ?? "");
    return Number.isNaN(value) ? null : value;
  }
  const text = cell ? textOf(cell) : "";
  // All five languages group thousands with commas.
  return text === "" || text === "–" ? null : addressKey(text) ?? text.replace(/(?<=\d),(?=\d{3})/g, "");
}

/**
 * Returns a comparator. Digits in a text compare as numbers, and empty cells are last in both directions.
 * @param {boolean} descending
 * @returns {(a: SortKey, b: SortKey) => number}
 */
export function comparator(descending) {
  const collator = new Intl.Collator(document.documentElement.lang, { numeric: true });
  return (a, b) => {
    if (a === null || b === null) {
      return Number(a === null) - Number(b === null);
    }
    const order = typeof a === "string" && typeof b === "string" ? collator.compare(a, b)
      : KINDS.indexOf(typeof a) - KINDS.indexOf(typeof b) || Number(a > b) - Number(a < b);
    return descending ? -order : order;
  };
}
