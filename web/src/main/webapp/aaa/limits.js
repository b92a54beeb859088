// The quotas and pools of a user or group: in words, and as a form.

import { h } from "../page/dom.js";
import { field, form, query, send } from "../page/form.js";
import { choice, get } from "../page/listing.js";
import { t } from "../page/text.js";

/**
 * @typedef {{attribute: string, limit: string, reply?: string | null}} Quota
 * @typedef {"pool" | "framedPrefixPool" | "delegatedPrefixPool"} PoolField
 * @typedef {{name: string, quotas: Quota[], throttle?: string | null, version?: string} & Partial<Record<PoolField, string | null>>} Limits
 */

const PERIODS = ["Daily", "Weekly", "Monthly", "All"];
const ALL = [...["Octets", "Session"].flatMap((measure) => PERIODS.map((period) => `Max-${period}-${measure}`)), "Expire-After",
  ...["Output-Octets", "Input-Octets"].flatMap((measure) => PERIODS.map((period) => `Max-${period}-${measure}`))];
const isCommon = (/** @type {string} */ attribute) => !/Weekly|put-/.test(attribute);
const isVolume = (/** @type {string} */ attribute) => attribute.endsWith("Octets");
const isBothWays = (/** @type {string} */ attribute) => /^Max-\w+-Octets$/.test(attribute);

/** @type {PoolField[]} */
const POOLS = ["pool", "framedPrefixPool", "delegatedPrefixPool"];

/** @type {Record<string, string>} */
const TIME_UNITS = { s: "second", min: "minute", h: "hour", d: "day" };

/** @param {string} id */
export const valueOf = (id) => /** @type {HTMLInputElement | null} */ (document.getElementById(id))?.value.trim() ?? "";

/** @param {string} attribute */
export function quotaName(attribute) {
  const [, period, measure] = /^Max-(\w+)-(.*)$/.exec(attribute) ?? [];
  return period ? t(`quota.per-${period}`, { what: t(`quota.of-${measure}`) }) : t("quota.validity");
}

/** @param {Quota} quota */
export function quotaText({ attribute, limit }) {
  const [amount, symbol] = limit.split(" ");
  const unit = TIME_UNITS[symbol];
  return t("quota.is", {
    name: quotaName(attribute),
    limit: unit ? new Intl.NumberFormat(document.documentElement.lang, { style: "unit", unit, unitDisplay: "long" }).format(Number(amount)) : limit,
  });
}

/** @param {Limits} limits */
export const poolNames = (limits) => POOLS.map((kind) => limits[kind]).filter(Boolean).join(", ");

/**
 * Returns the quotas in the form. A quota keeps its own reply attribute unless the common one was changed.
 * @param {Limits} limits
 * @param {string} shownReply
 * @returns {Quota[]}
 */
function enteredQuotas(limits, shownReply) {
  const reply = valueOf("ask-reply");
  return ALL.filter((attribute) => valueOf(`ask-${attribute}`)).map((attribute) => {
    const before = limits.quotas.find((one) => one.attribute === attribute);
    const common = isBothWays(attribute) && (!before || reply !== shownReply);
    return { attribute, limit: valueOf(`ask-${attribute}`), reply: common ? reply : before?.reply };
  });
}

/**
 * Opens the form.
 * @param {"user" | "group"} kind
 * @param {Limits | null} stored null for a new group
 * @param {(name: string) => unknown} done
 */
export async function openLimits(kind, stored, done) {
  const limits = stored ?? { name: "", quotas: [] };
  /** @type {{name: string}[]} */
  const pools = await get("aaa/pools");
  const reply = limits.quotas.find((one) => isBothWays(one.attribute) && one.reply)?.reply ?? "";
  const quotaField = (/** @type {string} */ attribute) => h("label", {}, h("span", {}, quotaName(attribute)), h("input", {
    id: `ask-${attribute}`, autocomplete: "off", maxlength: 40, value: limits.quotas.find((one) => one.attribute === attribute)?.limit ?? "",
  }));
  const poolField = (/** @type {PoolField} */ which) => choice(`ask-${which}`, `quota.${which}`,
    [...new Set(["", limits[which] ?? "", ...pools.map((one) => one.name)])].map((name) => [name, name || "–"]), limits[which] ?? "");
  form(stored ? t("quota.edit-title", { name: limits.name }) : t("quota.add-plan"), [
    h("p", { class: "label" }, t("quota.units")),
    h("div", { class: "form" }, !stored && h("div", { class: "wide" }, field("ask-name", "aaa.name", { required: true, maxlength: 200 })),
      ALL.filter(isCommon).map(quotaField)),
    h("details", { open: limits.quotas.some((one) => !isCommon(one.attribute)) }, h("summary", {}, t("quota.more")),
      h("div", { class: "form" }, ALL.filter((one) => !isCommon(one)).map(quotaField))),
    h("div", { class: "form" },
      field("ask-throttle", "quota.throttle", { value: limits.throttle ?? "", maxlength: 253 }, "quota.throttle-hint"),
      field("ask-reply", "quota.reply", { value: reply, maxlength: 100 }, "quota.reply-hint")),
    (pools.length > 0 || poolNames(limits)) && h("div", { class: "form" }, POOLS.map(poolField))],
  t("aaa.save"), async () => {
    const name = limits.name || valueOf("ask-name");
    const quotas = enteredQuotas(limits, reply);
    await send("PUT", query(`aaa/limits/${kind}`, { name }), {
      quotas, throttle: valueOf("ask-throttle"), version: limits.name ? limits.version : "none",
      ...Object.fromEntries(POOLS.map((which) => [which, valueOf(`ask-${which}`)])),
    });
    await done(name);
  }, stored ? `ask-${ALL.find(isVolume)}` : "ask-name");
}
