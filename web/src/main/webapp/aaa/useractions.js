// The actions on a RADIUS user, for every page that shows one. Their buttons have the user's name as their ID.

import { h } from "../page/dom.js";
import { field, form, query, send } from "../page/form.js";
import { attempt, button, choice, confirmAction, get, link, onButtons, reload } from "../page/listing.js";
import { may } from "../page/me.js";
import { PAGE } from "../page/root.js";
import { t } from "../page/text.js";
import { openUserTotp } from "../totp/user.js";
import { openAttributes } from "./attributes.js";
import { openLimits, quotaName, valueOf } from "./limits.js";
import { pathOf } from "./paths.js";
import { openUser } from "./userform.js";

/**
 * @typedef {{ name: string, groups: string[], blocked: boolean, ends: ?string, note: ?string, host: ?string, version: string }} User
 * @typedef {{ attribute: string, measure: string, limit: number, used: number, resets: ?string }} QuotaUsage
 * @typedef {{ code: string, values: Record<string, string>, step: number }} Reason
 * @typedef {{ user: string, refusal: ?Reason, quota: ?string, token: boolean, sessions: number, maxSessions: ?number, reply: string[],
 *   pools: string[], conditional: boolean }} Access
 */

/** The daemon learns of a change within a second. */
const SETTLE_MILLIS = 1200;

export function changed() {
  setTimeout(reload, SETTLE_MILLIS);
  return reload();
}

/** @param {string} name */
export const isVoucher = (name) => /^v\d{1,9}-\d{4}$/i.test(name);

/** @param {string} name */
export const userLink = (name) => link("aaa/user", { name }, name);

/** @param {string[]} groups */
export const groupLinks = (groups) => groups.length === 0 ? "–" : groups.map((name, i) => [i > 0 && ", ", link("aaa/plan", { name }, name)]);

/**
 * Changes some fields of the user as it is stored now.
 * @param {string} name
 * @param {(user: User) => object} change
 */
export async function updateUser(name, change) {
  const user = await get(pathOf("user", name));
  return send("PUT", pathOf("user", name), { ...user, hasPassword: undefined, others: undefined, ...change(user) });
}

/** @param {User} user */
export function userButtons({ name, blocked }) {
  const attributes = button("policy.attributes", "user-attributes", name);
  return !may("aaa.users.change") ? [attributes] : [
    button("aaa.change", "change", name), blocked ? button("aaa.next-BLOCKED", "unblock", name) : button("user.block", "block", name),
    button("quota.edit-own", "limits", name), attributes, button("totp.button", "totp", name), button("aaa.remove", "remove", name),
  ];
}

/**
 * @param {string} name
 * @param {string} [focus]
 */
const edit = (name, focus) => attempt(async () => openUser({ user: await get(pathOf("user", name)), focus, done: changed }));

/**
 * @param {string} name
 * @param {string} label
 * @param {unknown[]} contents
 * @param {() => Promise<unknown>} work
 */
function askAbout(name, label, contents, work) {
  const verb = t(label).replace(/…$/, "");
  form(`${verb}: ${name}`, contents, verb, () => work().then(changed), "ask-amount");
}

/** @param {string} name */
async function topUp(name) {
  /** @type {{ quotas: QuotaUsage[] }} */
  const { quotas } = await get("aaa/usage", { name });
  const first = quotas.find((one) => one.used >= one.limit) ?? quotas[0];
  askAbout(name, "quota.top-up", [h("p", {}, t("quota.top-up-why")), h("div", { class: "form" },
    choice("ask-quota", "quota.quota", quotas.map((one) => [one.attribute, quotaName(one.attribute)]), first?.attribute),
    field("ask-amount", "quota.amount", { required: true, maxlength: 40, pattern: ".*[^\\d\\s.,].*", title: t("quota.amount-hint") }, "quota.amount-hint"))],
  () => send("POST", query("aaa/usage/top-ups", { name }), { attribute: valueOf("ask-quota"), amount: valueOf("ask-amount") }));
}

onButtons({
  "add-user": (name) => attempt(() => openUser({ name, focus: name ? "ask-password" : undefined, done: changed })),
  "change": (name) => edit(name),
  "extend": (name) => edit(name, "ask-ends"),
  "times": (name) => edit(name, "ask-times"),
  "places": (name) => edit(name, "ask-places"),
  "block": (name) => askAbout(name, "user.block", [h("p", {}, t("aaa.remove-why"))], () => updateUser(name, () => ({ blocked: true }))),
  "unblock": (name) => askAbout(name, "aaa.next-BLOCKED", [], () => updateUser(name, () => ({ blocked: false }))),
  "limits": (name) => attempt(async () => openLimits("user", await get("aaa/limits/user", { name }), changed)),
  "user-attributes": (name) => attempt(() => openAttributes("user", name, changed)),
  "totp": (name) => attempt(() => openUserTotp(name, changed)),
  "top-up": (name) => attempt(() => topUp(name)),
  "renew": (name) => askAbout(name, "quota.renew", [h("p", {}, t("quota.renew-why"))], () => send("POST", query("aaa/usage/renewals", { name }))),
  "remove": (name) => confirmAction(t("aaa.remove-title", { name }), "aaa.remove-why", "aaa.remove", async () => {
    await send("DELETE", pathOf("user", name));
    if (PAGE === "aaa/user") {
      location.assign("users.html");
    }
  }),
});
