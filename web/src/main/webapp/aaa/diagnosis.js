// Says whether a user can log in, why not, and offers the button that fixes it.

import { h } from "../page/dom.js";
import { query } from "../page/form.js";
import { refused } from "../page/frame.js";
import { button, get } from "../page/listing.js";
import { may } from "../page/me.js";
import { sign } from "../page/parts.js";
import { both, clock, number, t } from "../page/text.js";
import { placeOf } from "./activity.js";
import { inShort, inWords } from "./reasons.js";
import { isVoucher } from "./useractions.js";

/**
 * @import { Access, Reason, User } from "./useractions.js"
 * @typedef {{ user: string, at: string, reason: Reason, rule: string, node: ?string, device: string, port: ?string }} Login
 * @typedef {{ subject: string, name: string, refused: number, refusal: ?Login, letIn: boolean, user: ?User, access: ?Access,
 *   accessError: string }} Diagnosis
 */

const STEPS = ["device", "secret", "user", "rules", "password"];
/** The causes of which the daemon can tell whether they still hold. */
const STATES = ["ENDED", "BLOCKED", "TIMES", "QUOTA", "VOLUME_QUOTA"];
/** @type {Record<string, string>} */
const EDITS = { ENDED: "extend", BLOCKED: "unblock", TIMES: "times", NO_PLACE: "places", WRONG_PASSWORD: "change", NO_PASSWORD: "change" };

/**
 * @param {string} text a user, MAC address or RADIUS client
 * @param {?User} [user] the account that the text is known to name; null if there is none
 * @returns {Promise<Diagnosis>}
 */
export async function diagnose(text, user) {
  const why = { ...await get("aaa/why", { text }), access: null, accessError: "" };
  if (user || user === null && why.subject === "DEVICE") {
    // The log also finds a RADIUS client of that name, and other users at that MAC address.
    const foreign = why.subject === "DEVICE" || why.subject === "STATION" && why.user?.name !== user?.name;
    Object.assign(why, { user }, foreign && { subject: "NOBODY", refusal: null });
  }
  if (why.subject !== "DEVICE") {
    try {
      [why.access] = await get("aaa/access", { name: why.user?.name ?? why.refusal?.user ?? text });
    } catch (failed) {
      why.accessError = refused(failed);
    }
  }
  return why;
}

/**
 * @param {{ code: string, values?: Record<string, string> }} reason
 * @param {Diagnosis} why
 */
function remedy({ code, values }, { user, refusal, name: text }) {
  const name = user?.name ?? refusal?.user ?? text;
  /** @type {(href: string, label: string) => HTMLElement} */
  const goTo = (href, label) => h("a", { class: "button main", href }, label);
  if (code === "OTHER_SECRET" || code === "DEVICE_GROUP") {
    return code === "DEVICE_GROUP" ? goTo("devices.html#groups", t("policy.device-groups")) : goTo(query("devices.html", { find: refusal?.device }), t("aaa.next-secret"));
  }
  if (code.endsWith("QUOTA")) {
    return h("p", { class: "buttons" }, button("quota.top-up", "top-up", name, "main"), button("quota.renew", "renew", name));
  }
  if (STATES.includes(code) && values?.name && values.name !== name) {
    return goTo(query("plan.html", { name: values.name }), t("plan.open", values));
  }
  if (!user) {
    return code === "UNKNOWN_USER" && button("aaa.next-UNKNOWN_USER", "add-user", name, "main");
  }
  return code in EDITS ? button(`aaa.next-${code}`, EDITS[code], name, "main")
    : code.startsWith("CODE_") ? button("totp.button", "totp", name, "main")
      : code.endsWith("RULE") && button("policy.attributes", "user-attributes", name, "main");
}

/**
 * The present state counts before the last rejection.
 * @param {Diagnosis} why
 * @returns {{ tone: string, text: string, advice?: string, reason?: { code: string } }}
 */
function verdict({ subject, name, user, refusal, letIn, access }) {
  if (user?.blocked && isVoucher(user.name)) {
    return { tone: "quiet", text: t("user.cannot-log-in", { name: user.name, why: t("voucher.REVOKED") }) };
  }
  if (access?.refusal || access?.quota === "NONE") {
    const why = access.refusal ? inShort(access.refusal) : t("user.quota-NONE");
    return { tone: "warn", text: t("user.cannot-log-in", { name: access.user, why }), reason: access.refusal ?? { code: "QUOTA" } };
  }
  if (subject === "NOBODY") {
    return { tone: "quiet", text: t(!user ? "aaa.unknown" : access ? "aaa.never-came" : "aaa.none-found", { name }), advice: t("aaa.none-advice") };
  }
  if (!refusal || letIn) {
    return access?.quota === "THROTTLED" ? { tone: "warn", text: t("quota.THROTTLED"), reason: { code: "QUOTA" } }
      : { tone: "good", text: t(refusal ? "user.last-accepted" : "aaa.all-in", { name }), advice: refusal ? inWords(refusal) : "" };
  }
  return access && !access.conditional && (user || access.quota) && STATES.includes(refusal.reason.code)
    ? { tone: "good", text: t("user.cause-gone", { name }), advice: inWords(refusal) }
    : { tone: "warn", text: inWords(refusal), advice: t("aaa.from", { place: placeOf(refusal), node: refusal.node ?? "–" }), reason: refusal.reason };
}

/** @param {Login} refusal */
function checks({ reason, rule, at }) {
  return h("details", { "data-key": "checks" }, h("summary", {}, t("aaa.checked"), " ", clock(at)),
    h("ol", { class: "steps" }, STEPS.map((step, i) => {
      const tone = i + 1 < reason.step ? "good" : i + 1 === reason.step ? "warn" : "later";
      return h("li", { class: tone }, tone === "later" ? h("span", {}) : sign(tone),
        h("span", {}, t(`aaa.step-${step}`), tone === "warn" && h("small", {}, inShort(reason))),
        h("span", { class: "n" }, { good: "", warn: rule, later: t("aaa.not-looked") }[tone]));
    })));
}

/** @param {Diagnosis} why */
export function diagnosisBanner(why) {
  const { tone, text, advice, reason } = verdict(why);
  const { subject, refusal, refused: times } = why;
  return h("section", { class: `banner ${tone}`, "data-key": "diagnosis", "aria-label": why.name }, sign(tone),
    h("div", {},
      h("p", { class: "severity" }, subject === "NOBODY" ? t("aaa.none-found")
        : refusal && times > 0 ? t("aaa.refused-times", { times: number(times), last: both(refusal.at) }) : t("aaa.not-refused")),
      h("h2", { "aria-live": "polite" }, text), advice && h("p", { class: "advice" }, advice), reason && refusal && checks(refusal)),
    reason && may("aaa.users.change") && remedy(reason, why));
}
