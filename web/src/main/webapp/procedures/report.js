// One rehearsal: its progress, and then its report.

import { dateAndTime, span } from "../dashboard/format.js";
import { withCommands } from "../page/command.js";
import { h } from "../page/dom.js";
import { list } from "../page/list.js";
import { button, small } from "../page/listing.js";
import { may } from "../page/me.js";
import { MOVE_COLUMNS } from "../page/moving.js";
import { fact, sign } from "../page/parts.js";
import { sortBy } from "../page/sortkey.js";
import { caller, clock, message, number, t } from "../page/text.js";

/**
 * @typedef {{ mode: string, stayMillis: number, maxOutageMillis: number }} Settings
 * @typedef {{ ended: string, services: object[], moves: object[], compared: string[], unprotectedMillis: number, problem: ?string }} Result
 * @typedef {{ id: string, instance: string, settings: Settings, verdict: string, by: string, started: string, active: ?string, standby: ?string,
 *   versions: Record<string, string>, cancelledBy: ?string, result: ?Result }} Rehearsal
 */

/** @type {Record<string, string>} */
export const VERDICT_TONES = { RUNNING: "busy", PASSED: "good", FAILED: "warn", SKIPPED: "warn", CANCELLED: "quiet" };

/** @param {?number} millis */
const time = (millis) => millis === null ? "–" : sortBy(millis, span(millis));

/** @param {Rehearsal} rehearsal */
export function report(rehearsal) {
  const { id, instance, settings, verdict, by, started, active, standby, versions, cancelledBy, result } = rehearsal;
  const tone = VERDICT_TONES[verdict];
  const measured = result !== null && result.services.length > 0;
  return [
    h("section", { class: `banner ${tone}`, "data-key": "verdict", role: "status" }, sign(tone),
      h("div", {}, h("h2", {}, t("rehearse.report.title", [instance, t(`rehearse.report.verdict.${verdict}`)])),
        h("p", {}, withCommands((result ? message(result) : message(rehearsal, "activity")) ?? ""))),
      !result && !cancelledBy && may("instance.move") && button("rehearsals.cancel", "cancel", id, "")),
    h("section", { class: "card" }, h("dl", {},
      fact("rehearse.report.id", id), fact("rehearse.report.mode", t(`rehearsals.mode-${settings.mode}`)), fact("rehearse.report.by", caller(by)),
      fact("rehearse.report.time", dateAndTime(started), result && ` – ${clock(result.ended)}`),
      active && [fact("rehearse.report.nodes", `${active}, ${standby}`), fact("rehearse.report.max-outage", time(settings.maxOutageMillis)),
        fact("rehearse.report.versions", Object.entries(versions).map((one) => one.join(" ")).join(", "))],
      measured && [fact("rehearse.report.unprotected", time(result.unprotectedMillis)), fact("rehearse.report.compared", result.compared.join(", ") || "–")]),
    small(t("rehearse.report.scope"))),
    measured && list({ name: "services", title: "services.title", titled: true, rows: result.services, key: (one) => `${one.probe} ${one.name}`, columns: [
      ["rehearse.report.service", (one) => one.name], ["rehearse.report.outage", (one) => time(one.outageMillis)],
      ["rehearse.report.return-outage", (one) => time(one.returnOutageMillis)], ["rehearse.report.missing", (one) => one.missingWrites ?? "–"],
      ["rehearse.report.probe", (one) => t(`rehearsals.probe-${one.probe}`)], ["rehearse.report.answered", (one) => number(one.answered)],
      ["rehearse.report.unanswered", (one) => number(one.unanswered)],
    ] }),
    // The outages above are what clients saw, so the moves' own figure is left out.
    result && result.moves.length > 0 && list({ name: "moves", title: "moves.title", titled: true, rows: result.moves, columns: MOVE_COLUMNS.slice(0, -1) }),
  ];
}
