// The page of one RADIUS user, who may also be known only to the directory.

import { actionMenu } from "../page/actionmenu.js";
import { h } from "../page/dom.js";
import { refused } from "../page/frame.js";
import { list } from "../page/list.js";
import { actions, button, card, get, getIfPresent, mark, openListing, small } from "../page/listing.js";
import { errorNote } from "../page/loading.js";
import { may } from "../page/me.js";
import { PagedRows, fromRoute } from "../page/pagedrows.js";
import { fact } from "../page/parts.js";
import { sortBy } from "../page/sortkey.js";
import { objectBar, tabs } from "../page/tabs.js";
import { bytes, duration, minute, number, t } from "../page/text.js";
import { parameter } from "../page/urlstate.js";
import { SESSION_ORDER, loginList, sessionList } from "./activity.js";
import { diagnose, diagnosisBanner } from "./diagnosis.js";
import { policyText } from "./groups.js";
import { quotaName } from "./limits.js";
import { pathOf } from "./paths.js";
import { groupLinks, userButtons } from "./useractions.js";
import { validity } from "./userlist.js";

/**
 * @import { Diagnosis } from "./diagnosis.js"
 * @import { QuotaUsage } from "./useractions.js"
 * @typedef {{ quotas: QuotaUsage[], monthSeconds: number, monthInput: number, monthOutput: number, renewed: ?string }} Usage
 * @typedef {{ enabled: boolean, since: ?string, recoveryCodesLeft: number, throttledSeconds: number }} Token
 */

const name = parameter("name");
const logins = new PagedRows((request) => fromRoute("aaa/logins")({ ...request, text: name }), { filters: ["refused"] });
const sessions = new PagedRows((request) => fromRoute("aaa/sessions")({ ...request, user: name }), SESSION_ORDER);
/** @type {{ why: Diagnosis | null, usage: Usage | string, token: Token | null }} A text is the reason why the usage is unknown. */
const model = { why: null, usage: "", token: null };

async function read() {
  const user = await getIfPresent(pathOf("user", name));
  [model.why, model.usage, model.token] = await Promise.all([
    diagnose(name, user), get("aaa/usage", { name }).catch(refused), user && get("aaa/totp", { name }), logins.read(), sessions.read()]);
}

/** @param {Diagnosis} why */
function policy({ user, access, accessError }) {
  return h("div", { class: "two even" },
    card("user.account", !user ? h("p", {}, t("quota.not-local")) : h("dl", {},
      fact("aaa.state", validity(user)), fact("aaa.groups", groupLinks(user.groups)), fact("user.own-settings", policyText(user)),
      user.note && fact("aaa.note", user.note), user.host && fact("aaa.host", user.host))),
    card("user.effective", !access ? mark("warn", accessError) : [
      h("dl", {},
        fact("aaa.online", number(access.sessions), access.maxSessions !== null && ` / ${number(access.maxSessions)}`),
        fact("totp.title", t(access.token ? "totp.on" : "totp.off")),
        typeof model.usage !== "string" && fact("quota.quotas", model.usage.quotas.length === 0 ? "–" : model.usage.quotas.map((one) =>
          h("div", {}, t("quota.is", { name: quotaName(one.attribute), limit: usedOf(one) })))),
        fact("pool.title", access.pools.join(", ") || "–")),
      h("dl", { class: "reasons" }, fact("policy.replies", access.reply.length === 0 ? "–" : access.reply.map((line) => h("div", { class: "mono" }, line)))),
      access.conditional && small(t("user.conditional")),
    ]));
}

/** @param {QuotaUsage} quota */
function usedOf({ measure, limit, used }) {
  const amount = measure === "TIME" ? duration : bytes;
  return t("quota.used-of", { used: amount(used), limit: amount(limit) });
}

/** @param {Usage} usage */
function usageList({ quotas, monthSeconds, monthInput, monthOutput, renewed }) {
  return list({
    name: "usage", title: "user.usage", rows: quotas, empty: "quota.none",
    actions: may("aaa.users.change") && [quotas.length > 0 && [button("quota.top-up", "top-up", name), button("quota.renew", "renew", name)],
      model.why?.user && button("quota.edit-own", "limits", name)],
    about: [t("quota.month", { time: duration(monthSeconds), down: bytes(monthOutput), up: bytes(monthInput) }), " ",
      renewed && t("quota.renewed", { at: minute(renewed) })],
    columns: [
      ["quota.quota", (one) => quotaName(one.attribute)],
      ["pool.use", (one) => [h("progress", { max: one.limit || 1, value: one.limit ? one.used : 1, "aria-label": quotaName(one.attribute) }), " ", usedOf(one)]],
      ["quota.resets", (one) => one.resets ? sortBy(one.resets, minute(one.resets)) : "–"],
    ],
  });
}

/** @param {Token} token */
function tokenCard({ enabled, since, recoveryCodesLeft: count, throttledSeconds: seconds }) {
  return card("totp.title",
    h("p", {}, since ? t("totp.user-since", { at: minute(since), count }) : t(enabled ? "aaa.why-CODE_NO_TOKEN" : "totp.is-off", { user: name })),
    seconds > 0 && mark("warn", t("totp.user-throttled", { seconds })),
    actions(may("aaa.users.change") && button(enabled ? "totp.reset" : "totp.issue", "totp", name)));
}

function contents() {
  const { why, usage, token } = model;
  const buttons = why?.user ? userButtons(why.user) : [];
  return !why ? [] : [
    objectBar("users.html", "aaa.users", buttons.slice(0, 1), actionMenu("user", name, buttons.slice(1))),
    diagnosisBanner(why),
    tabs(["policy", "aaa.policy", policy(why)], ["usage", "user.usage", typeof usage === "string" ? errorNote(usage, false) : usageList(usage)],
      ["sessions", "user.sessions", sessionList(sessions)], ["log", "user.logins", loginList(logins)], token && ["totp", "user.token", tokenCard(token)]),
  ];
}

openListing({ title: () => name, needs: "aaa.read", read, contents, pollMillis: 5000 });
