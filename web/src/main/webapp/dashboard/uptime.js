// The parts of an availability report, shared by the dashboard and the report's page.

import { h } from "../page/dom.js";
import { sortBy } from "../page/sortkey.js";
import { number, t, word } from "../page/text.js";
import { chartTable, dateAndTime, dayAndTime, hint, shortDate, span, state, table } from "./format.js";

/**
 * @typedef {object} Uptime
 * @property {number | null} percent
 * @property {number} upMillis
 * @property {number} downMillis
 * @property {number} unknownMillis
 * @typedef {object} Outage
 * @property {string} instance
 * @property {string} from
 * @property {string | null} to
 * @property {number} millis
 * @property {string} cause
 * @property {string | null} move
 * @property {string | null} reason
 * @property {string[]} services
 * @typedef {object} Verification
 * @property {string} time
 * @property {string} node
 * @property {string | null} instance
 * @property {string} backup
 * @property {boolean} passed
 * @property {string | null} problem
 * @typedef {object} Report
 * @property {string} from
 * @property {string} to
 * @property {string} zone
 * @property {Uptime} total
 * @property {{ instance: string, uptime: Uptime, outages: number }[]} instances
 * @property {{ date: string, uptime: Uptime }[]} days
 * @property {Outage[]} outages
 * @property {number} outageCount
 * @property {Verification[]} verifications
 * @property {number} verificationCount
 * @property {string[]} missingNodes
 * @property {{ instance: string, service: string, uptime: Uptime, outages: number }[]} services
 * @property {Outage[]} serviceOutages
 * @property {{ from: string, uptime: Uptime }[]} intervals
 */

/**
 * Returns the path of a report whose days are those of the browser's time zone.
 * @param {Record<string, string>} query
 */
export function reportPath(query) {
  const zone = Intl.DateTimeFormat().resolvedOptions().timeZone;
  return `availability?${new URLSearchParams({ ...query, zone: !zone || zone === "Etc/Unknown" ? "UTC" : zone })}`;
}

/** @param {Uptime} uptime */
const percent = (uptime) => uptime.percent === null ? t("availability.unknown") : `${number(uptime.percent, 3)} %`;

/** @param {Report} report */
export function figures({ total, outageCount }) {
  const recorded = total.upMillis + total.downMillis;
  return [
    h("dl", { class: "dash-figures" }, [
      ["availability.percent", percent(total)],
      ["availability.outages", recorded > 0 ? number(outageCount) : "–"],
      ["availability.down", recorded > 0 ? span(total.downMillis) : "–"],
    ].map(([label, value]) => h("div", {}, h("dt", {}, t(label)), h("dd", {}, value)))),
    recorded === 0 ? hint(t("availability.no-records")) : total.unknownMillis > 0 && hint(t("availability.recorded", { time: span(recorded) })),
  ];
}

/** @param {Report} report */
export function summary(report) {
  const { instances, missingNodes } = report;
  return [
    figures(report),
    instances.length > 1 && hint(t("availability.summed", { number: number(instances.length) })),
    missingNodes.length > 0 && h("p", {}, state("warn", t("availability.missing", { nodes: missingNodes.join(", ") }))),
  ];
}

/** @param {string} service */
const serviceName = (service) => service.replace(/(.*)@vip$/, (whole, name) => t("availability.at-address", { name }));

/**
 * Returns the parts of the recorded time: days, or shorter ones while there are few days.
 * @param {Report} report
 */
function recordedParts({ days, intervals }) {
  if (intervals.length > 0) {
    return intervals.map(({ from, uptime }) => ({ label: dayAndTime(from), uptime }));
  }
  const recorded = days.map((day) => day.uptime.percent !== null);
  return days.slice(recorded.indexOf(true), recorded.lastIndexOf(true) + 1).map(({ date, uptime }) => ({ label: shortDate(date), uptime }));
}

/**
 * @param {Report} report
 * @returns {import("./chart.js").ChartData | null}
 */
export function downtimeChart(report) {
  const parts = recordedParts(report);
  /** @param {"upMillis" | "unknownMillis"} part */
  const shares = (part) => parts.map(({ uptime }) => Math.floor(100 * uptime[part] / (uptime.upMillis + uptime.downMillis + uptime.unknownMillis)));
  return parts.length === 0 ? null : {
    type: "bar",
    description: t("availability.chart"),
    labels: parts.map((one) => one.label),
    series: [
      { label: t("availability.down"), colour: "--alarm", values: parts.map(({ uptime }) => uptime.percent === null ? null : uptime.downMillis / 1000) },
      { label: t("availability.up"), colour: "--good-ground", background: true, values: shares("upMillis") },
      { label: t("availability.unknown"), colour: "--line", background: true, values: shares("unknownMillis") },
    ],
    format: (seconds) => span(seconds * 1000),
    leastMaximum: 10,
  };
}

const UPTIME_COLUMNS = ["availability.percent", "availability.up", "availability.down", "availability.unknown"];

/** @param {Uptime} uptime */
const uptimeCells = (uptime) => [sortBy(uptime.percent, percent(uptime)),
  ...[uptime.upMillis, uptime.downMillis, uptime.unknownMillis].map((millis) => sortBy(millis, span(millis)))];

/** @param {Report} report */
export function downtimeTable(report) {
  const parts = recordedParts(report);
  return parts.length > 0 && chartTable(["availability.date", ...UPTIME_COLUMNS], parts.map((one) => [one.label, ...uptimeCells(one.uptime)]));
}

/** @param {Report} report */
export function serviceTable({ services }) {
  return table(["availability.service", ...UPTIME_COLUMNS, "availability.outages"],
    services.map((one) => [`${one.instance} / ${serviceName(one.service)}`, ...uptimeCells(one.uptime), number(one.outages)]));
}

/** @param {Report} report */
export function instanceTable({ instances }) {
  return table(["dashboard.instance", ...UPTIME_COLUMNS, "availability.outages"],
    instances.map((one) => [one.instance, ...uptimeCells(one.uptime), one.uptime.percent === null ? "–" : number(one.outages)]));
}

/** @param {Outage} outage */
function cause(outage) {
  const move = outage.move && t("availability.move", { move: t(`availability.move-${outage.move}`), reason: word("reason", outage.reason) });
  const why = (!move || outage.cause !== "FAILED") && t(`availability.cause-${outage.cause}`);
  return [why, move].filter(Boolean).map((text) => h("div", {}, text));
}

/** @param {Report} report */
export function outageTable({ outages, total }) {
  if (outages.length === 0) {
    return hint(t(total.percent === null ? "availability.no-records" : "availability.no-outages"));
  }
  return table(["availability.start", "dashboard.instance", "availability.duration", "availability.cause"], outages.map((one) => [
    sortBy(one.from, dateAndTime(one.from)), [one.instance, one.services.length > 0 && hint(one.services.map(serviceName).join(", "))],
    [sortBy(one.millis, span(one.millis)), one.to === null && h("div", {}, state("alarm", t("availability.ongoing")))], cause(one),
  ]));
}
