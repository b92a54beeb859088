// Small pieces that several sections of the page are made of.

import { h } from "./dom.js";
import { t } from "./text.js";

const SIGNS = { good: "✓", away: "i", busy: "…", warn: "!", alarm: "✕", quiet: "–", refused: "✕" };

export function sign(severity) {
  return h("span", { class: `sign ${severity}`, "aria-hidden": "true" }, SIGNS[severity]);
}

export function badge(severity, text) {
  return h("span", { class: `badge ${severity}` }, text);
}

// What stands in a line of its own below a name.
export function fact(label, ...value) {
  return h("div", {}, h("dt", {}, t(label)), h("dd", {}, value));
}
