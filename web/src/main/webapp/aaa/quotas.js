// The use of one user's quotas, the quotas of groups, and IP pools.

import { h } from "../page/dom.js";
import { field, form, query, send } from "../page/form.js";
import { actions, button, card, choice, get, mark, openListing, small, table } from "../page/listing.js";
import { may } from "../page/me.js";
import { sortable } from "../page/sorting.js";
import { bytes, duration, minute, t } from "../page/text.js";
import { openLimits, poolNames, quotaName, quotaText, valueOf } from "./limits.js";
import { addRange, poolsCard, removeRange, showLeases } from "./pools.js";

/**
 * @typedef {import("./limits.js").Limits} Limits
 * @typedef {{attribute: string, measure: string, limit: number, used: number, resets: string | null}} QuotaUsage
 * @typedef {{user: string, access: string, quotas: QuotaUsage[], monthSeconds: number, monthInput: number, monthOutput: number, renewed: ?string}} Usage
 */

/** The daemon learns of a change within a second. */
const SETTLE_MILLIS = 1200;

const model = {
  name: new URLSearchParams(location.search).get("name") ?? "",
  usage: /** @type {Usage | null} */ (null),
  own: /** @type {Limits | null} */ (null),
  groups: /** @type {Limits[] | null} */ (null),
  pools: /** @type {import("./pools.js").Pool[]} */ ([]),
  silent: null,
  problem: null,
};

/** A user of the directory has usage, and no rows. @param {string} name */
async function ownLimits(name) {
  try {
    return await get("aaa/limits/user", { name });
  } catch (failed) {
    if (/** @type {{problem?: {status: number}}} */ (failed).problem?.status === 404) {
      return null;
    }
    throw failed;
  }
}

async function read() {
  const { name } = model;
  [model.groups, model.pools] = await Promise.all([get("aaa/limits/groups"), get("aaa/pools")]);
  const [usage, own] = name ? await Promise.all([get("aaa/usage", { name }), ownLimits(name)]) : [null, null];
  if (name === model.name) {
    Object.assign(model, { usage, own });
  }
}

/** @param {QuotaUsage} quota */
function use({ attribute, measure, limit, used }) {
  const amount = measure === "TIME" ? duration : bytes;
  return h("div", {}, h("progress", { max: limit || 1, value: limit ? used : 1, "aria-label": quotaName(attribute) }),
    small(t("quota.used-of", { used: amount(used), limit: amount(limit) })));
}

/** @param {Usage} usage */
function usageCard({ user, access, quotas, monthSeconds, monthInput, monthOutput, renewed }) {
  return h("section", { class: "card", id: "usage", "aria-label": user }, h("h2", {}, user),
    !model.own && small(t("quota.not-local")),
    access !== "FULL" && h("p", {}, mark("warn", t(`quota.${access}`))),
    table(quotas, "quota.none", ["quota.quota", (/** @type {QuotaUsage} */ one) => quotaName(one.attribute)], ["pool.use", use],
      ["quota.resets", (/** @type {QuotaUsage} */ one) => one.resets ? minute(one.resets) : "–"]),
    h("p", {}, t("quota.month", { time: duration(monthSeconds), down: bytes(monthOutput), up: bytes(monthInput) })),
    renewed && small(t("quota.renewed", { at: minute(renewed) })),
    actions(may("aaa.users.change") && [quotas.length > 0 && [button("quota.top-up", "top-up"), button("quota.renew", "renew")], model.own && button("quota.edit-own", "user")]));
}

/** @param {Usage} usage */
function topUp({ user, quotas }) {
  const first = quotas.find((one) => one.used >= one.limit) ?? quotas[0];
  form(`${t("quota.top-up")}: ${user}`, [h("p", {}, t("quota.top-up-why")), h("div", { class: "form" },
    choice("ask-quota", "quota.quota", quotas.map((one) => [one.attribute, quotaName(one.attribute)]), first.attribute),
    field("ask-amount", "quota.amount", { required: true, maxlength: 40 }, "quota.amount-hint"))],
  t("quota.top-up"), async () => {
    await send("POST", query("aaa/usage/top-ups", { name: user }), { attribute: valueOf("ask-quota"), amount: valueOf("ask-amount") });
    await again();
  }, "ask-amount");
}

/** @param {string} name */
function renew(name) {
  form(`${t("quota.renew")}: ${name}`, [h("p", {}, t("quota.renew-why"))], t("quota.renew"), async () => {
    await send("POST", query("aaa/usage/renewals", { name }));
    await again();
  });
}

/** @param {Limits[]} groups */
function groupsCard(groups) {
  const change = may("aaa.users.change");
  return card("quota.groups", small(t("quota.groups-why")),
    sortable(table(groups, "quota.no-groups",
      ["aaa.name", (/** @type {Limits} */ one) => one.name],
      ["quota.quotas", (/** @type {Limits} */ one) => one.quotas.length > 0 ? h("div", {}, one.quotas.map((quota) => h("div", {}, quotaText(quota)))) : "–"],
      ["quota.when-used-up", (/** @type {Limits} */ one) => one.throttle ?? (one.quotas.length > 0 ? t("quota.disconnect") : "–")],
      ["pool.title", (/** @type {Limits} */ one) => poolNames(one) || "–"],
      change && ["aaa.do", (/** @type {Limits} */ one) => button("aaa.change", "group", one.name)])),
    actions(change && button("quota.add-plan", "group")));
}

function contents() {
  return [
    h("form", { id: "search", class: "card find", role: "search", "aria-label": t("quota.find") },
      h("label", {}, h("span", {}, t("quota.find")), h("input", { type: "search", id: "find", value: model.name, maxlength: 253 })),
      h("button", { type: "submit" }, t("quota.show"))),
    model.usage && usageCard(model.usage), model.groups && groupsCard(model.groups), model.groups && poolsCard(model.pools)];
}

const again = () => act(read);
const settled = () => act(async () => {
  await new Promise((resolve) => { setTimeout(resolve, model.name ? SETTLE_MILLIS : 0); });
  await read();
});

/** @type {(work: () => unknown) => Promise<void>} */
const act = openListing({
  title: "quota.page", needs: "aaa.read", model, read, contents,
  searched: () => Object.assign(model, { name: valueOf("find"), usage: null }),
  clicks: {
    "user": () => act(() => openLimits("user", model.own, settled)),
    "group": (/** @type {string} */ name) => act(() => openLimits("group", model.groups?.find((one) => one.name === name) ?? null, settled)),
    "top-up": () => model.usage && topUp(model.usage),
    "renew": () => renew(model.name),
    "leases": (/** @type {string} */ name) => act(() => showLeases(name)),
    "add-range": (/** @type {string} */ name) => addRange(name, again),
    "remove-range": (/** @type {string} */ name) => removeRange(name, again),
  },
});
