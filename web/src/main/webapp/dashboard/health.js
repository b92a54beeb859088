// The dashboard's views of the present state: services by node, and replicas.

import { h } from "../page/dom.js";
import { stoppedTone } from "../page/situation.js";
import { table } from "../page/table.js";
import { bytes, duration, message, number, t, word } from "../page/text.js";
import { hint, state, tileRows } from "./format.js";

/**
 * @typedef {{ name: string, node: string, condition: string, critical: boolean, byHand: boolean, mode: string | null, problem: string | null }} Service
 * @typedef {{ name: string, node: string, role: string, lagBytes: number | null, resyncPercent: number | null, problem: string | null }} Database
 * @typedef {{ path: string, node: string, role: string, current: boolean, lagSeconds: number | null }} Directory
 * @typedef {object} Instance
 * @property {string} name
 * @property {string} home
 * @property {string} backup
 * @property {string | null} active
 * @property {boolean} copies
 * @property {string[]} inSync
 * @property {Service[]} services
 * @property {Database[]} databases
 * @property {Directory[]} files
 * @typedef {import("../alarms/alarm.js").Alarm} Alarm
 * @typedef {{ alarms?: Alarm[], members: { name: string, contact: string }[], groups: { instances: Instance[] }[] }} Cluster
 * @typedef {{ tone: string, text: string, problem?: string | null }} Health
 */

const MAX_ROWS = 6;
/** @type {Record<string, string>} */
const TONES = {
  RUNNING: "good", PRIMARY: "good", STANDBY: "good", STARTING: "busy", RESYNCING: "busy", FROZEN: "alarm", DOWN: "alarm", FAILED: "alarm",
};
const WORST_FIRST = ["alarm", "warn", "busy", "good", "quiet"];

/** @param {Cluster} cluster */
export const instancesOf = (cluster) => cluster.groups.flatMap((group) => group.instances);

/**
 * @param {Cluster} cluster
 * @param {string} node
 */
const isOnline = (cluster, node) => !["SILENT", "GONE"].includes(cluster.members.find((one) => one.name === node)?.contact ?? "");

/**
 * Returns the rows that need attention first, and how many did not fit.
 * @param {{ tones: string[], cells: unknown[] }[]} rows
 */
function worstRows(rows) {
  /** @param {{ tones: string[] }} row */
  const rank = ({ tones }) => Math.min(...tones.map((tone) => WORST_FIRST.indexOf(tone)));
  // A table that fits keeps its order, so that no row jumps.
  const shown = rows.length > MAX_ROWS ? [...rows].sort((a, b) => rank(a) - rank(b)).slice(0, MAX_ROWS) : rows;
  return {
    shown: shown.map((row) => row.cells),
    more: rows.length > MAX_ROWS && hint(t("dashboard.more", { number: number(rows.length - MAX_ROWS) })),
  };
}

/**
 * Returns the tone of the most severe alarm that matches, if there is one.
 * @param {Cluster | undefined} cluster
 * @param {(alarm: Alarm) => boolean} matches
 */
export function alarmTone(cluster, matches) {
  const severities = (cluster?.alarms ?? []).filter(matches).map((alarm) => alarm.severity);
  return severities.includes("ALARM") ? "alarm" : severities.length > 0 ? "warn" : undefined;
}

/**
 * @param {Cluster} cluster
 * @param {Instance} instance
 * @param {Service | Database} part
 * @returns {Health}
 */
function healthOf(cluster, instance, part) {
  const [kind, name] = "condition" in part ? ["condition", part.condition] : ["role", part.role];
  const raised = alarmTone(cluster, (alarm) => alarm.instance === instance.name && alarm.object === part.name && alarm.node === part.node);
  return { tone: ("condition" in part && stoppedTone(instance, part) || raised) ?? TONES[name] ?? "quiet", text: word(kind, name), problem: message(part) };
}

/**
 * @param {Instance} instance
 * @param {string} name
 */
const title = (instance, name) => [
  h("a", { href: `instance.html?name=${encodeURIComponent(instance.name)}` }, instance.name), " / ", h("strong", {}, name)];

/** @param {Cluster} cluster */
export function healthTable(cluster) {
  const instances = instancesOf(cluster);
  const nodes = [...new Set(instances.flatMap((one) => [one.home, one.backup]))];
  const rows = instances.flatMap((instance) => [instance.databases, instance.services].flatMap((parts) =>
    [...new Set(parts.map((part) => part.name))].map((name) => {
      /** @type {(Health | null)[]} */
      const states = nodes.map((node) => {
        if (node !== instance.home && node !== instance.backup) {
          return null;
        }
        const part = parts.find((one) => one.name === name && one.node === node);
        // What an unreachable node reported last may no longer be true.
        return !isOnline(cluster, node) ? { tone: "warn", text: t("dashboard.unreachable") }
          : part ? healthOf(cluster, instance, part) : { tone: "quiet", text: t("availability.unknown") };
      });
      return {
        tones: states.map((one) => one?.tone ?? "quiet"),
        cells: [title(instance, name), ...states.map((one) => one ? h("span", { title: one.problem }, state(one.tone, one.text)) : "–")],
      };
    })));
  if (rows.length === 0) {
    return hint(t("dashboard.no-services"));
  }
  const { shown, more } = worstRows(rows);
  /** @type {import("../page/table.js").Column[]} */
  const columns = nodes.map((node, i) => [{ text: node }, (cells) => cells[i + 1]]);
  return [table({ rows: shown, columns: [["dashboard.service", (cells) => cells[0]], ...columns] }), more];
}

/**
 * @param {Instance} instance
 * @param {Database | undefined} replica
 * @returns {Health}
 */
function replicaLag(instance, replica) {
  if (replica?.role === "RESYNCING") {
    return { tone: "busy", text: t("dashboard.rebuilding", { percent: number(replica.resyncPercent ?? 0) }) };
  }
  if (replica?.role !== "STANDBY") {
    return { tone: "quiet", text: t("dashboard.no-replica") };
  }
  const inSync = instance.inSync.includes(replica.node);
  // The primary and the replica each report a lag; the chart shows the higher one too.
  const reported = instance.databases.filter((one) => one.name === replica.name).flatMap((one) => one.lagBytes ?? []);
  const lag = reported.length === 0 ? t("availability.unknown") : bytes(Math.max(...reported));
  return { tone: inSync ? "good" : "quiet", text: t(inSync ? "dashboard.in-sync" : "dashboard.not-in-sync", { lag }) };
}

/**
 * Returns nothing if the cluster replicates no data.
 * @param {Cluster} cluster
 */
export function replicaTable(cluster) {
  const rows = instancesOf(cluster).filter((one) => one.home !== one.backup).flatMap((instance) => {
    const replicas = instance.databases.filter((one) => one.role !== "PRIMARY" && one.node !== instance.active && isOnline(cluster, one.node));
    const databases = [...new Set(instance.databases.map((one) => one.name))].map((name) =>
      ({ name, ...replicaLag(instance, replicas.find((one) => one.name === name)) }));
    const directories = instance.files.filter((one) => one.role === "PRIMARY").map((one) => ({
      name: one.path, tone: one.current ? "good" : "quiet", text: one.lagSeconds === null ? t("availability.unknown") : duration(one.lagSeconds),
    }));
    return [...databases, ...directories].map(({ name, tone, text }) => [title(instance, name), state(tone, text)]);
  });
  return rows.length > 0 && tileRows(rows);
}
