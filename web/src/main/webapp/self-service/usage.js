// A user's usage and quotas.

import { h } from "../page/dom.js";
import { bytes, duration, minute, t } from "../page/text.js";

/**
 * @typedef {{ measure: string, period: string, limit: number, used: number, resets: string | null }} Quota
 * @typedef {{ access: string, quotas: Quota[], monthSeconds: number, monthInput: number, monthOutput: number }} Usage
 * @typedef {{ name: string, ends: string | null, totp: boolean, recoveryCodesLeft: number, usage: Usage | null }} Account
 */

/** @param {Quota} quota */
function quotaView({ measure, period, limit, used, resets }) {
  const amount = measure === "TIME" ? duration : bytes;
  const label = t(`selfservice.period-${period}`, { measure: t(`selfservice.measure-${measure}`) });
  return h("div", { class: "quota" },
    h("p", {}, h("span", {}, label), h("span", {}, t("selfservice.used", { used: amount(used), limit: amount(limit) }))),
    h("progress", { max: 1, value: used >= limit ? 1 : used / limit, "aria-label": label }),
    resets && h("small", {}, t("selfservice.resets", { at: minute(resets) })));
}

/**
 * @param {string} key
 * @param {string} value
 */
const fact = (key, value) => h("div", {}, h("dt", {}, t(key)), h("dd", {}, value));

/** @param {Account} account */
export function usageCard({ usage, ends }) {
  return h("section", { class: "card", id: "usage", "aria-label": t("selfservice.usage") },
    h("h2", {}, t("selfservice.usage")),
    ends && Date.parse(ends) < Date.now() && h("p", { class: "note warn" }, t("selfservice.expired")),
    !usage && h("p", {}, t("selfservice.no-usage")),
    usage && usage.access !== "FULL" && h("p", { class: "note warn" }, t(`selfservice.access-${usage.access}`)),
    usage?.quotas.map(quotaView),
    (usage || ends) && h("dl", {},
      usage && [fact("selfservice.month-time", duration(usage.monthSeconds)), fact("selfservice.month-output", bytes(usage.monthOutput)),
        fact("selfservice.month-input", bytes(usage.monthInput))],
      ends && fact("selfservice.ends", new Date(ends).toLocaleString(document.documentElement.lang, { dateStyle: "medium", timeStyle: "short" }))));
}
