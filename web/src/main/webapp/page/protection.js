// What keeps both nodes from being active at once, and the confirmation that overrides it.

import { command, withCommands } from "./command.js";
import { buttons } from "./dialog.js";
import { h } from "./dom.js";
import { said, t } from "./text.js";

/**
 * @typedef {{ key: string, values: Record<string, string>, text: string }} Sentence
 * @typedef {{ by: Sentence, risk: Sentence, warnings: Sentence[] }} Protection
 * @typedef {{ peer: string, lastTogether?: string | null }} Casting
 */

/**
 * Returns the line that says what protects the pair and what can still go wrong.
 * @param {{ protection?: Protection | null }} view
 * @param {boolean} [open] whether the risk is shown at once
 */
export function protectionLine({ protection }, open = false) {
  return protection && h("section", { class: open ? "card" : "label", "data-key": "protection", "aria-label": t("cluster.protection") },
    h("details", { open }, h("summary", {}, said(protection.by)), said(protection.risk)),
    protection.warnings.map((warning) => h("p", { class: "problem" }, withCommands(said(warning)))));
}

/**
 * Returns the dialog in which an operator declares the other node off.
 * @param {{ node: string, casting: Casting }} view
 * @param {string} instance
 */
export function peerOffForm({ node, casting }, instance) {
  const values = { asked: node, partner: casting.peer, parted: casting.lastTogether ?? "UNKNOWN" };
  return [
    h("h2", {}, t("peer-off.title", values)),
    h("p", { class: "problem" }, said({ key: "casting.order", values, text: "" })),
    h("label", {}, h("span", {}, t("action.comment")), h("input", { id: "ask-comment", maxlength: 500, autocomplete: "off" })),
    h("label", { class: "check" }, h("input", { type: "checkbox", id: "ask-off", required: true }), " ", t("peer-off.checked", values)),
    h("details", { open }, h("summary", {}, t("cost.command")), command(`understudy failover ${instance} --peer-is-off`)),
    buttons(t("action.now", { action: t("action.FAILOVER") }), true),
  ];
}
