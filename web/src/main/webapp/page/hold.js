// Maintenance: placing a hold and releasing it.

import { buttons } from "./dialog.js";
import { h } from "./dom.js";
import { hasToken } from "./node.js";
import { t } from "./text.js";

const HOUR = 3600000;
const MOST_DAYS = 30;

function local(time) {
  return new Date(time - new Date(time).getTimezoneOffset() * 60000).toISOString().slice(0, 16);
}

function field(key, input) {
  return h("label", {}, h("span", {}, t(key)), input);
}

// What the dialog asks before a hold or a release; what was entered is read by request().
export function holdForm(kind, instance, reason = "") {
  if (kind === "release") {
    return [h("h2", {}, t("hold.release-title", { instance })), h("p", {}, t("hold.release-ask")), buttons(t("hold.release-now"), false)];
  }
  return [
    h("h2", {}, t("hold.title", { instance })),
    h("p", {}, t("hold.ask")),
    field("hold.reason", h("input", { id: "hold-reason", value: reason, maxlength: 430, required: true, autocomplete: "off" })),
    field("hold.end", h("input", {
      id: "hold-until", type: "datetime-local", required: true, value: local(Date.now() + HOUR), min: local(Date.now()),
      max: local(Date.now() + MOST_DAYS * 24 * HOUR),
    })),
    hasToken() && field("hold.by", h("input", { id: "hold-by", maxlength: 64, autocomplete: "username" })),
    buttons(t("hold.now"), true),
  ];
}

// The request to the node. The time is sent as a length: the clocks of this host and of the node need not agree.
export function holdRequest(kind, instance, entered) {
  const path = `instances/${encodeURIComponent(instance)}/hold`;
  if (kind === "release") {
    return { path, options: { method: "DELETE" } };
  }
  const seconds = Math.max(1, Math.round((new Date(entered("hold-until")).getTime() - Date.now()) / 1000));
  const by = hasToken() ? entered("hold-by") : "";
  // The header takes only account names; any other name goes with the reason.
  const isAccount = /^[\w.@-]+$/.test(by);
  return {
    path,
    options: {
      method: "POST",
      headers: { "Content-Type": "application/json", ...(isAccount ? { "X-Operator": by } : {}) },
      body: JSON.stringify({ for: `${seconds}s`, reason: entered("hold-reason") + (by && !isAccount ? ` (${by})` : ""), replace: kind === "extend" || undefined }),
    },
  };
}
