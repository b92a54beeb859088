// The dashboard's panels. Each turns the data into content, or into nothing if it does not apply.

import { inShort } from "../aaa/reasons.js";
import { h } from "../page/dom.js";
import { eventBadge, eventText } from "../page/event.js";
import { both, bytes, clock, duration, number, t } from "../page/text.js";
import { ALARMS_PANEL } from "./alarms.js";
import { chartTable, formatTime, hint, state, table, timeOfDay } from "./format.js";
import { alarmTone, healthTable, replicaTable } from "./health.js";
import { hostGraphs } from "./hosts.js";
import { downtimeChart, downtimeTable, outageTable, summary } from "./uptime.js";

/**
 * @typedef {object} Logins
 * @property {{ time: string, accepted: number, rejected: number }[]} minutes
 * @property {{ reason: object, times: number, users: number }[]} rejections
 * @typedef {{ instance: string, databases: { name: string, level: string, ageSeconds: number | null }[] }} Copies
 * @typedef {object} Data
 * @property {import("./health.js").Cluster} [cluster]
 * @property {import("./uptime.js").Report} [availability]
 * @property {{ time: string, bytes: number | null }[]} [lag]
 * @property {import("./hosts.js").HostHistory} [hosts]
 * @property {Logins} [logins]
 * @property {import("../backup/status.js").Status} [backup]
 * @property {Copies[]} [copies]
 * @property {{ node: string, until: string | null, daysLeft: number | null }[]} [certificates]
 * @property {{ name: string, enabled: boolean, certificateExpires: string | null }[]} [services]
 * @property {{ name: string, product: string, account: string, ends: string, daysLeft: number }[]} [licences]
 * @property {{ activations: { node: string, product: string, ends: string | null }[] }} [pairLicences]
 * @property {{ number: number, time: string }[]} [events]
 * @typedef {{ above: unknown, charts?: (import("./chart.js").ChartData | null)[], below?: unknown }} Content
 * @typedef {object} Panel
 * @property {string} name
 * @property {(keyof Data)[]} sources
 * @property {boolean} [folded] whether a phone shows only its title at first
 * @property {boolean} [large] whether it is redrawn only for its own sources
 * @property {string} [page] where the details are
 * @property {(data: Data) => Content | false | undefined} content
 */

/** The same as the node's, which selects the entitlements. */
const NOTICE_DAYS = 60;
/** For customers' entitlements, which raise no alarm. */
const WARNING_DAYS = 30;
const DAY_MILLIS = 86400000;

/**
 * @param {string | undefined} tone that of an alarm about it
 * @param {string} text
 */
const marked = (tone, text) => tone ? state(tone, text) : text;

/** @param {Data} data */
function availability({ availability: report }) {
  return report && { above: summary(report), charts: [downtimeChart(report)], below: [report.outages.length > 0 && outageTable(report), downtimeTable(report)] };
}

/**
 * @param {Data} data
 * @returns {Content | false | undefined}
 */
function replication({ cluster, lag: hour = [] }) {
  const replicas = cluster && replicaTable(cluster);
  if (!replicas || hour.every((one) => one.bytes === null)) {
    return replicas && { above: replicas };
  }
  const lag = hour.slice(hour.findIndex((one) => one.bytes !== null));
  const labels = lag.map((one) => timeOfDay(one.time));
  const label = t("dashboard.lag-chart");
  return {
    above: replicas,
    charts: [{ type: "line", description: label, labels, series: [{ label, colour: "--busy", values: lag.map((one) => one.bytes) }], format: bytes, leastMaximum: 1000 }],
    below: chartTable(["dashboard.time", "dashboard.lag"], lag.map((one, i) => [labels[i], one.bytes === null ? t("availability.unknown") : bytes(one.bytes)])),
  };
}

/**
 * @param {Data} data
 * @returns {Content | undefined}
 */
function logins({ logins: activity }) {
  if (!activity) {
    return undefined;
  }
  const labels = activity.minutes.map((one) => timeOfDay(one.time));
  const accepted = activity.minutes.map((one) => one.accepted);
  const rejected = activity.minutes.map((one) => one.rejected);
  /** @param {number[]} counts */
  const sum = (counts) => number(counts.reduce((a, b) => a + b, 0));
  const totals = t("dashboard.login-totals", { accepted: sum(accepted), rejected: sum(rejected) });
  return {
    above: hint(totals),
    charts: [{
      type: "bar", description: totals, labels, format: (value) => number(value), leastMaximum: 4,
      series: [{ label: t("dashboard.accepted"), colour: "--busy", values: accepted }, { label: t("dashboard.rejected"), colour: "--warn", values: rejected }],
    }],
    below: [
      activity.rejections.length > 0 && table(["dashboard.reject-reason", "dashboard.rejected", "dashboard.users"],
        activity.rejections.map((one) => [inShort(one.reason), number(one.times), number(one.users)])),
      chartTable(["dashboard.time", "dashboard.accepted", "dashboard.rejected"], labels.map((time, i) => [time, number(accepted[i]), number(rejected[i])])),
    ],
  };
}

/** @param {Data} data */
function backups({ cluster, backup, copies = [] }) {
  const last = backup?.lastSuccess;
  const rows = [
    ...(backup ? [[t("dashboard.cluster-backup"), [
      marked(alarmTone(cluster, ({ code }) => /^CLUSTER_(BACKUP|DRILL)_/.test(code)), t(`dashboard.backup-${backup.state}`)), last && hint(both(last.ended ?? last.started)),
    ]]] : []),
    ...copies.flatMap(({ instance, databases }) => databases.map((one) => [`${instance}/${one.name}`, [
      marked(alarmTone(cluster, (alarm) => alarm.code.startsWith("COPY_") && alarm.instance === instance && alarm.object === one.name),
        t(`dashboard.backup-${{ GOOD: "OK", LATE: "OLD" }[one.level] ?? one.level}`)),
      one.ageSeconds !== null && hint(t("dashboard.backup-age", { age: duration(one.ageSeconds) })),
    ]])),
  ];
  return rows.length > 0 && { above: table(["dashboard.data", "dashboard.status"], rows) };
}

/** @param {Data} data */
function expiry({ cluster, certificates, services, licences, pairLicences }) {
  /** @param {string} date */
  const lastDay = (date) => formatTime(date, { dateStyle: "medium", timeZone: "UTC" });
  const rows = [
    ...(certificates ?? []).flatMap(({ node, until, daysLeft }) => until === null || daysLeft === null ? []
      : [{ name: t("dashboard.certificate", { node }), date: formatTime(until, { dateStyle: "medium" }), daysLeft,
        tone: alarmTone(cluster, (alarm) => alarm.code.startsWith("HTTPS_") && alarm.node === node) }]),
    ...(services ?? []).flatMap(({ name, enabled, certificateExpires: until }) => !enabled || !until ? [] : [{
      name: t("dashboard.service-certificate", { service: name }), date: formatTime(until, { dateStyle: "medium" }),
      daysLeft: Math.floor((Date.parse(until) - Date.now()) / DAY_MILLIS),
      tone: alarmTone(cluster, (alarm) => alarm.code === "SERVICE_CERTIFICATE_EXPIRES" && alarm.object === name),
    }]),
    ...(licences ?? []).map((one) => ({ name: t("dashboard.licence", { product: one.product, holder: `${one.account}, ${one.name}` }), date: lastDay(one.ends), daysLeft: one.daysLeft,
      tone: one.daysLeft <= WARNING_DAYS ? "warn" : undefined })),
    ...(pairLicences?.activations ?? []).flatMap(({ node, product, ends }) => !ends ? []
      : [{ name: t("dashboard.licence", { product, holder: node }), date: lastDay(ends), daysLeft: Math.ceil((Date.parse(ends) - Date.now()) / DAY_MILLIS),
        tone: alarmTone(cluster, (alarm) => alarm.code === "NODE_LICENCE_EXPIRES" && alarm.object === `${node}/${product}`) }])
      .filter((one) => one.daysLeft <= NOTICE_DAYS),
  ].sort((a, b) => a.daysLeft - b.daysLeft);
  /** @param {number} days */
  const left = (days) => days < 0 ? t("dashboard.expired") : t("dashboard.days-left", { number: number(days) });
  return (rows.length > 0 || licences !== undefined) && {
    above: [
      rows.length > 0 && table(["dashboard.name", "dashboard.expires"], rows.map((one) => [one.name, [marked(one.tone, left(one.daysLeft)), hint(one.date)]])),
      licences?.length === 0 && hint(t("dashboard.no-licence-expires", { number: number(NOTICE_DAYS) })),
    ],
  };
}

/** @param {Data} data */
function recentEvents({ events }) {
  return events && {
    above: events.length === 0 ? hint(t("dashboard.no-events")) : h("ol", { class: "dash-events" }, [...events].reverse().map((event) =>
      h("li", { "data-key": event.number }, h("time", { datetime: event.time }, clock(event.time)), eventBadge(event), h("span", {}, eventText(event))))),
  };
}

/** @type {Panel[]} */
export const PANELS = [
  ALARMS_PANEL,
  { name: "events", sources: ["events"], page: "events.html", content: recentEvents },
  { name: "health", folded: true, sources: ["cluster"], content: ({ cluster }) => cluster && { above: healthTable(cluster) } },
  { name: "availability", folded: true, sources: ["availability"], page: "availability.html", content: availability },
  { name: "hosts", folded: true, large: true, sources: ["hosts"], content: ({ hosts }) => hosts && hostGraphs(hosts) },
  { name: "replication", folded: true, sources: ["lag"], content: replication },
  { name: "logins", folded: true, sources: ["logins"], page: "aaa/logins.html", content: logins },
  { name: "backups", folded: true, sources: ["backup", "copies"], page: "cluster-backup.html", content: backups },
  { name: "expiry", folded: true, sources: ["certificates", "services", "licences", "pairLicences"], page: "certificates.html", content: expiry },
];
