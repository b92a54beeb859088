// The parts of an availability report, shared by the dashboard and the report's page.

import { h } from "../page/dom.js";
import { list } from "../page/list.js";
import { sortBy } from "../page/sortkey.js";
import { number, t, word } from "../page/text.js";
import { chartTable, dateAndTime, dayAndTime, hint, shortDate, span, state } from "./format.js";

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

/** @type {import("../page/table.js").Column[]} */
const UPTIME_COLUMNS = [
  ["availability.percent", ({ uptime }) => sortBy(uptime.percent, percent(uptime))],
  ["availability.up", ({ uptime }) => sortBy(uptime.upMillis, span(uptime.upMillis))],
  ["availability.down", ({ uptime }) => sortBy(uptime.downMillis, span(uptime.downMillis))],
  ["availability.unknown", ({ uptime }) => sortBy(uptime.unknownMillis, span(uptime.unknownMillis))],
];

/** @param {Report} report */
export function downtimeTable(report) {
  const rows = recordedParts(report);
  return rows.length > 0 && chartTable({ rows, columns: [["availability.date", (one) => one.label], ...UPTIME_COLUMNS] });
}

/**
 * @param {string} name
 * @param {import("../page/pagedrows.js").Row[]} rows
 * @param {Omit<import("../page/list.js").Options, "name" | "title" | "rows">} options `total` includes the rows that are only in the export
 */
export function reportList(name, rows, options) {
  const omitted = (options.total ?? 0) - rows.length;
  return list({ name, title: `availability.${name}`, titled: true, rows, about: omitted > 0 && t("availability.omitted", { number: number(omitted) }), ...options });
}

/** @param {Report} report */
export function serviceList({ services }) {
  return reportList("services", services, { columns: [
    ["availability.service", (one) => `${one.instance} / ${serviceName(one.service)}`], ...UPTIME_COLUMNS, ["availability.outages", (one) => number(one.outages)]] });
}

/** @param {Report} report */
export function instanceList({ instances }) {
  return reportList("instances", instances, { columns: [
    ["dashboard.instance", (one) => one.instance], ...UPTIME_COLUMNS, ["availability.outages", (one) => one.uptime.percent === null ? "–" : number(one.outages)]] });
}

/** @param {Outage} outage */
function cause(outage) {
  const move = outage.move && t("availability.move", { move: t(`availability.move-${outage.move}`), reason: word("reason", outage.reason) });
  const why = (!move || outage.cause !== "FAILED") && t(`availability.cause-${outage.cause}`);
  return [why, move].filter(Boolean).map((text) => h("div", {}, text));
}

/** @type {import("../page/table.js").Column[]} */
const OUTAGE_COLUMNS = [
  ["availability.start", (one) => sortBy(one.from, dateAndTime(one.from))],
  ["dashboard.instance", (one) => [one.instance, one.services.length > 0 && hint(one.services.map(serviceName).join(", "))]],
  ["availability.duration", (one) => [sortBy(one.millis, span(one.millis)), one.to === null && h("div", {}, state("alarm", t("availability.ongoing")))]],
  ["availability.cause", cause],
];

/** @param {Report} report */
export function outageLists({ outages, outageCount, services, serviceOutages, total }) {
  return [
    reportList("outages", outages, { columns: OUTAGE_COLUMNS, total: outageCount, empty: total.percent === null ? "availability.no-records" : "availability.no-outages" }),
    serviceOutages.length > 0 && reportList("service-outages", serviceOutages, { columns: OUTAGE_COLUMNS, total: services.reduce((sum, one) => sum + one.outages, 0) }),
  ];
}
