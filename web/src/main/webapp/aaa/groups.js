// RADIUS groups with their policy and quotas. A group with a quota is a plan.

import { h } from "../page/dom.js";
import { field, form, send } from "../page/form.js";
import { attempt, button, get, onButtons, reload } from "../page/listing.js";
import { may } from "../page/me.js";
import { t } from "../page/text.js";
import { openAttributes } from "./attributes.js";
import { openLimits, poolNames, quotaText, valueOf } from "./limits.js";
import { pathOf } from "./paths.js";

/**
 * @import { Limits } from "./limits.js"
 * @typedef {{ vlan?: ?string, acl?: ?string, times?: ?string, places?: ?number, withoutPassword?: boolean, version?: string }} Policy
 * @typedef {Policy & { name: string, members: number, others: string[], limits: Limits }} Group
 */

/** @returns {Promise<Group[]>} */
export async function readGroups() {
  /** @type {[Group[], Limits[]]} */
  const [groups, limits] = await Promise.all([get("aaa/groups"), get("aaa/limits/groups")]);
  const byName = new Map(limits.map((one) => [one.name, one]));
  return groups.map((one) => ({ ...one, limits: byName.get(one.name) ?? { name: one.name, quotas: [] } }));
}

/** @param {Policy} policy */
export function policyText({ withoutPassword, vlan, acl, times, places }) {
  return [withoutPassword && t("aaa.nopassword"), vlan && t("aaa.vlan-is", { vlan }), acl, times, places && t("aaa.places-are", { places })]
    .filter(Boolean).join(" · ") || "–";
}

/** @type {[string, (group: Group) => unknown][]} */
export const GROUP_FACTS = [
  ["aaa.policy", policyText],
  ["quota.quotas", ({ limits }) => limits.quotas.length > 0 ? limits.quotas.map((quota) => h("div", {}, quotaText(quota))) : "–"],
  ["quota.when-used-up", ({ limits }) => limits.throttle ?? (limits.quotas.length > 0 ? t("quota.disconnect") : "–")],
  ["pool.title", ({ limits }) => poolNames(limits) || "–"],
];

/** @param {{ name: string }} group */
export const groupButtons = ({ name }) => [
  may("aaa.users.change") && [button("plan.edit-policy", "group", name), button("plan.edit-limits", "group-limits", name)],
  button("policy.attributes", "group-attributes", name),
];

/** @param {string} name */
const find = async (name) => (await readGroups()).find((one) => one.name === name);

/** @param {string} name empty for a new group */
async function editPolicy(name) {
  /** @type {Policy} */
  const stored = await find(name) ?? {};
  form(t(name ? "aaa.change-user" : "aaa.add-group", { name }), [h("div", { class: "form" },
    !name && field("ask-name", "aaa.name", { required: true, maxlength: 200 }),
    field("ask-vlan", "aaa.vlan", { value: stored.vlan, maxlength: 32 }),
    field("ask-acl", "aaa.acl", { value: stored.acl, maxlength: 200 }, "aaa.acl-hint"),
    field("ask-times", "aaa.times", { value: stored.times, maxlength: 200 }, "aaa.times-hint"),
    field("ask-places", "aaa.places", { value: stored.places, type: "number", min: 1, max: 1000 }, "aaa.places-hint"))],
  t("aaa.save"), async () => {
    await send("PUT", pathOf("group", name || valueOf("ask-name")), {
      vlan: valueOf("ask-vlan"), acl: valueOf("ask-acl"), times: valueOf("ask-times"), places: Number(valueOf("ask-places")) || null, version: name ? stored.version : "none",
    });
    await reload();
  }, name ? "ask-vlan" : "ask-name");
}

onButtons({
  "group": (name) => attempt(() => editPolicy(name)),
  "group-limits": (name) => attempt(async () => openLimits("group", (await find(name))?.limits ?? null, reload)),
  "group-attributes": (name) => attempt(() => openAttributes("group", name, reload)),
});
