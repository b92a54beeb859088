// The dashboard's panels. Each turns the data into content, or into nothing if it does not apply.

import { h } from "../page/dom.js";
import { eventBadge, eventText } from "../page/event.js";
import { both, clock, duration, number, t } from "../page/text.js";
import { ALARMS_PANEL } from "./alarms.js";
import { formatTime, hint, state, tileRows } from "./format.js";
import { alarmTone, healthTable, replicaTable } from "./health.js";
import { figures } from "./uptime.js";

/**
 * @typedef {{ instance: string, databases: { name: string, level: string, ageSeconds: number | null }[] }} Copies
 * @typedef {object} Data
 * @property {import("./health.js").Cluster} [cluster]
 * @property {import("./uptime.js").Report} [availability]
 * @property {import("../backup/status.js").Status} [backup]
 * @property {Copies[]} [copies]
 * @property {{ node: string, until: string | null, daysLeft: number | null }[]} [certificates]
 * @property {{ name: string, enabled: boolean, certificateExpires: string | null }[]} [services]
 * @property {{ name: string, product: string, account: string, ends: string, daysLeft: number }[]} [licences]
 * @property {{ activations: { node: string, product: string, ends: string | null }[] }} [pairLicences]
 * @property {{ number: number, time: string }[]} [events]
 * @typedef {object} Panel
 * @property {string} name
 * @property {(keyof Data)[]} sources
 * @property {boolean} [folded] whether a phone shows only its title at first
 * @property {string} [page] where the details are
 * @property {(data: Data) => unknown} content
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
function backups({ cluster, backup, copies = [] }) {
  const last = backup?.lastSuccess;
  // Without a schedule there is no alarm.
  const neglected = backup && !backup.scheduled && ["NONE", "OLD"].includes(backup.state) ? "warn" : undefined;
  const rows = [
    ...(backup ? [[t("dashboard.cluster-backup"), [
      marked(alarmTone(cluster, ({ code }) => /^CLUSTER_(BACKUP|DRILL)_/.test(code)) ?? neglected, t(`dashboard.backup-${backup.state}`)), last && hint(both(last.ended ?? last.started)),
    ]]] : []),
    ...copies.flatMap(({ instance, databases }) => databases.map((one) => [`${instance}/${one.name}`, [
      marked(alarmTone(cluster, (alarm) => alarm.code.startsWith("COPY_") && alarm.instance === instance && alarm.object === one.name),
        t(`dashboard.backup-${{ GOOD: "OK", LATE: "OLD" }[one.level] ?? one.level}`)),
      one.ageSeconds !== null && hint(t("dashboard.backup-age", { age: duration(one.ageSeconds) })),
    ]])),
  ];
  return rows.length > 0 && tileRows(rows);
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
  return rows.length > 0 && tileRows(rows.map((one) => [one.name, h("span", { title: one.date }, marked(one.tone, left(one.daysLeft)))]));
}

/** @param {Data} data */
function recentEvents({ events }) {
  return events && (events.length === 0 ? hint(t("dashboard.no-events"))
    : h("ol", { class: "dash-events" }, [...events].reverse().map((event) => h("li", { "data-key": event.number },
      h("time", { datetime: event.time }, clock(event.time)), eventBadge(event), h("span", { title: eventText(event) }, eventText(event))))));
}

/** @type {Panel[]} */
export const PANELS = [
  { name: "health", folded: true, sources: ["cluster"], page: "services.html", content: ({ cluster }) => cluster && healthTable(cluster) },
  { name: "replication", folded: true, sources: [], page: "charts.html", content: ({ cluster }) => cluster && replicaTable(cluster) },
  { name: "backups", sources: ["backup", "copies"], page: "cluster-backup.html", content: backups },
  { name: "availability", folded: true, sources: ["availability"], page: "availability.html", content: ({ availability }) => availability && figures(availability) },
  { name: "expiry", folded: true, sources: ["certificates", "services", "licences", "pairLicences"], page: "certificates.html", content: expiry },
  { name: "events", sources: ["events"], page: "events.html", content: recentEvents },
  ALARMS_PANEL,
];
