// The list of RADIUS users, on their own page and as the members of a group.

import { h } from "../page/dom.js";
import { send } from "../page/form.js";
import { redraw, refused } from "../page/frame.js";
import { list } from "../page/list.js";
import { choice, get, mark } from "../page/listing.js";
import { may } from "../page/me.js";
import { PagedRows } from "../page/pagedrows.js";
import { badge } from "../page/parts.js";
import { minute, t } from "../page/text.js";
import { policyText } from "./groups.js";
import { pathOf } from "./paths.js";
import { inShort } from "./reasons.js";
import { groupLinks, isVoucher, updateUser, userButtons, userLink } from "./useractions.js";

/**
 * @import { Access, User } from "./useractions.js"
 * @import { BulkAction } from "../page/selection.js"
 */

const STATES = ["online", "blocked", "guests", "token", "voucher", "unverified"];
const NAMES_PER_REQUEST = 50;
const MAX_QUERY_LENGTH = 4000;

/** @type {Map<string, Access>} */
let states = new Map();
let stateError = "";
let stateRequests = 0;

/**
 * Asks the daemon, for which the list does not wait.
 * @param {User[]} users
 */
async function readStates(users) {
  const own = ++stateRequests;
  const left = users.map(({ name }) => `name=${encodeURIComponent(name)}`);
  const size = Math.min(NAMES_PER_REQUEST, Math.ceil(MAX_QUERY_LENGTH / Math.max(...left.map((one) => one.length))));
  /** @type {Access[]} */
  const found = [];
  let error = "";
  try {
    while (left.length > 0 && own === stateRequests) {
      found.push(...await get(`aaa/access?${left.splice(0, size).join("&")}`));
    }
  } catch (failed) {
    error = refused(failed);
  }
  if (own === stateRequests) {
    states = new Map(found.map((one) => [one.user, one]));
    stateError = error;
    redraw();
  }
}

/** @param {string} state */
export const stateFilter = (state) => ["guests", "unverified"].includes(state) ? { [state]: true } : { state };

/** @param {string} [group] shows only its members */
export function userRows(group) {
  /** @type {PagedRows} */
  const users = new PagedRows(async ({ state, ...request }) => {
    const page = await get("aaa/users", {
      ...request, ...group && { group }, ...stateFilter(state),
      withoutVouchers: state !== "voucher" && !request.text,
    });
    setTimeout(() => readStates(/** @type {User[]} */ (users.rows)));
    return { ...page, rows: page.users };
  }, { filters: ["group", "state"], sort: { "aaa.name": "name" } });
  return users;
}

/** @param {User} user */
export function validity({ name, blocked, ends }) {
  if (blocked && isVoucher(name)) {
    return mark("quiet", t("voucher.REVOKED"));
  }
  if (blocked || ends && Date.parse(ends) < Date.now()) {
    return mark("quiet", t(blocked ? "aaa.is-blocked" : "aaa.is-over", { at: minute(ends ?? "") }));
  }
  return ends ? t("aaa.until", { at: minute(ends) }) : t("aaa.no-end");
}

/** @param {User} user */
function badges({ name, groups }) {
  const { sessions = 0, token, quota, refusal } = states.get(name) ?? {};
  return h("span", { class: "badges" },
    sessions > 0 && badge("good", t("user.state-online")), token && badge("quiet", "TOTP"),
    quota && badge(quota === "FULL" ? "quiet" : "warn", t(`user.quota-${quota}`)),
    refusal && (refusal.code === "TIMES" || groups.includes(refusal.values.name)) && badge("warn", inShort(refusal)));
}

/**
 * @param {string[]} groups
 * @returns {BulkAction[]}
 */
function bulkActions(groups) {
  const group = () => choice("ask-group", "aaa.groups", groups.map((name) => [name, name]));
  /** @type {BulkAction[]} */
  const all = [
    { label: "user.block", about: "aaa.remove-why", run: ({ name }) => updateUser(name, () => ({ blocked: true })) },
    { label: "aaa.next-BLOCKED", run: ({ name }) => updateUser(name, () => ({ blocked: false })) },
    { label: "user.join", field: group, run: ({ name }, chosen) => updateUser(name, (user) => ({ groups: [...user.groups, chosen] })) },
    { label: "user.leave", field: group, run: ({ name }, chosen) => updateUser(name, (user) => ({ groups: user.groups.filter((one) => one !== chosen) })) },
    { label: "aaa.remove", about: "aaa.remove-why", run: ({ name }) => send("DELETE", pathOf("user", name)) },
  ];
  return all.filter((action) => !action.field || groups.length > 0);
}

/**
 * @param {PagedRows} rows
 * @param {string[]} groups
 * @param {Partial<import("../page/list.js").Options>} more
 */
export function userList(rows, groups, more) {
  return list({
    name: "users", title: "aaa.users", rows, search: "aaa.find-user", ...more,
    about: stateError && mark("warn", t("user.no-state", { why: stateError })),
    filters: [...more.filters ?? [],
      { name: "state", label: "quota.state", options: [["", t("devices.all-states")], ...STATES.map((one) => [one, t(`user.state-${one}`)])] }],
    columns: [
      ["aaa.name", ({ name, note, host }) => [userLink(name), " ", h("small", {}, [note, host && t("aaa.guest-of", { host })].filter(Boolean).join(" · "))]],
      ["quota.state", badges], ["aaa.groups", (one) => groupLinks(one.groups)], ["aaa.state", validity], ["aaa.policy", policyText],
    ],
    menu: userButtons, bulk: may("aaa.users.change") && bulkActions(groups),
  });
}
