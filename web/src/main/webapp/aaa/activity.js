// The lists of logins and of sessions, of all users or of one.

import { h } from "../page/dom.js";
import { form, send } from "../page/form.js";
import { list } from "../page/list.js";
import { attempt, button, mark, onButtons, reload } from "../page/listing.js";
import { may } from "../page/me.js";
import { Refusal } from "../page/node.js";
import { bytes, clock, duration, minute, t } from "../page/text.js";
import { openExplanation } from "./explanation.js";
import { inShort } from "./reasons.js";
import { userLink } from "./useractions.js";

/**
 * @import { Options } from "../page/list.js"
 * @import { PagedRows, Row } from "../page/pagedrows.js"
 */

export const SESSION_ORDER = { sort: { "aaa.user": "user", "aaa.since": "since", "aaa.address": "address", "aaa.traffic": "traffic" }, order: "-since" };

/** @type {Row[]} */
let sessions = [];
/** @type {Row | null} */
let disconnected = null;

/** @param {Row} request a login or a session */
export const placeOf = ({ device, port }) => port ? t("aaa.port", { device, port }) : device;

/**
 * @param {PagedRows} rows
 * @param {Partial<Options>} [more]
 */
export function loginList(rows, more) {
  return list({
    name: "logins", title: "user.logins", rows, empty: "aaa.none-found", ...more,
    filters: [{ name: "refused", label: "aaa.answer", options: [["", t("user.all-results")], ["true", t("dashboard.rejected")]] }],
    columns: [
      ["aaa.when", (one) => clock(one.at)], ["aaa.user", (one) => one.user ? userLink(one.user) : "–"],
      ["aaa.answer", (one) => one.accepted ? mark("good", t("aaa.yes")) : mark("quiet", t("aaa.no", { why: inShort(one.reason) }))],
      ["aaa.device", placeOf], ["aaa.node", (one) => one.node ?? "–"],
    ],
    menu: (one) => button("policy.explain", "explain", one.id),
  });
}

/** @param {Row} session */
async function disconnect({ id, user }) {
  const answer = { user, ...await send("DELETE", `aaa/sessions/${id}`) };
  if (!["DONE", "GONE", "ENDED_BEFORE"].includes(answer.outcome)) {
    throw new Refusal({ status: 409, detail: t(`aaa.end-${answer.outcome}`, answer) });
  }
  disconnected = answer;
}

/**
 * @param {PagedRows} rows
 * @param {Partial<Options>} [more]
 */
export function sessionList(rows, more) {
  const change = may("aaa.users.change");
  sessions = rows.rows;
  return list({
    name: "sessions", title: "user.sessions", rows, describe: (one) => one.user, ...more,
    about: disconnected && h("p", { role: "status" }, t(`aaa.end-${disconnected.outcome}`, disconnected)),
    columns: [
      ["aaa.user", (one) => [one.user ? userLink(one.user) : "–", " ", h("small", { class: "mono" }, one.station)]],
      ["aaa.since", (one) => [minute(one.since), " ", h("small", {}, one.ended ? t("aaa.until", { at: minute(one.ended) }) : duration((Date.now() - Date.parse(one.since)) / 1000)),
        one.silent && h("div", { class: "because" }, t("aaa.silent", { since: minute(one.heard) }))]],
      ["aaa.device", placeOf], ["aaa.address", (one) => one.address ?? "–"],
      ["aaa.traffic", (one) => t("aaa.bytes", { received: bytes(one.received), sent: bytes(one.sent) })],
    ],
    menu: change && ((one) => !one.ended && button("aaa.end", "disconnect", one.id)),
    bulk: change && [{ label: "aaa.end", run: disconnect }],
  });
}

onButtons({
  explain: (id) => attempt(() => openExplanation(Number(id))),
  disconnect: (id) => {
    const [session] = sessions.filter((one) => String(one.id) === id);
    form(t("aaa.end-title", session), [h("p", {}, t("aaa.end-why", session))], t("aaa.end-now"), () => disconnect(session).then(reload));
  },
});
