// The services and databases of an instance: how each stands, and what can be done to it on either node.

import { directoryList, directorySeverity } from "./directories.js";
import { h } from "./dom.js";
import { list } from "./list.js";
import { link } from "./listing.js";
import { badge } from "./parts.js";
import { serviceButtons, serviceFigures } from "./servicecontrols.js";
import { logPanel } from "./servicelog.js";
import { stoppedTone } from "./situation.js";
import { sortBy } from "./sortkey.js";
import { bytes, duration, message, number, t, word } from "./text.js";

const SERVICE = { RUNNING: "good", STARTING: "busy", STOPPED: "quiet" };
const DATABASE = { PRIMARY: "good", STANDBY: "good", RESYNCING: "busy", STOPPED: "quiet" };
const grave = ({ severity }) => ["alarm", "warn"].includes(severity);

function parts(instance) {
  const services = (instance.services ?? []).map((one) =>
    ({ ...one, severity: stoppedTone(instance, one) || (SERVICE[one.condition] ?? "alarm") }))
    // What a standby does not run need not be said, unless its failure there caused the last move.
    .filter((one) => one.condition !== "STOPPED" || one.byHand || one.problem || !instance.active || one.node === instance.active
      || (one.critical && one.node === instance.lastMove?.from && instance.lastMove.reason?.includes("CRITICAL_SERVICE")));
  const databases = (instance.databases ?? []).map((one) => ({ ...one, severity: DATABASE[one.role] ?? "alarm" }));
  const directories = (instance.files ?? []).map((one) => ({ ...one, severity: directorySeverity(one) }));
  return { services, databases, directories };
}

export const hasTrouble = (instance) => Object.values(parts(instance)).flat().some(grave);

// The lists of an instance's page, or with `node` those of that node's page.
export function serviceLists({ log }, instances, node) {
  const found = instances.map((instance) => ({ instance, ...parts(instance) }));
  const [services, databases, directories] = ["services", "databases", "directories"].map((kind) =>
    found.flatMap((one) => one[kind].map((part) => ({ ...part, instance: one.instance }))).filter((one) => !node || one.node === node));
  const where = node ? ["dashboard.instance", ({ instance: { name } }) => link("instance", { name }, name)] : ["services.node", (one) => one.node];
  return h("div", { class: "tab-panel", id: "services", "data-key": "services" },
    (services.length > 0 || instances.every((one) => !one.services?.length)) && serviceList(services.sort((a, b) => grave(b) - grave(a)), where, log),
    databases.length > 0 && databaseList(databases, where),
    directories.length > 0 && directoryList(directories, where));
}

const keyOf = ({ instance, name, node }) => `${instance.name}/${name}@${node}`;

function serviceList(rows, where, log) {
  return list({
    name: "services", title: "services.title", titled: true, rows, key: keyOf, empty: "dashboard.no-services",
    columns: [
      ["services.name", (service) => [h("strong", {}, service.name), service.critical && [" ", h("small", {}, t("services.critical"))]]], where,
      ["services.condition", (service) => [
        badge(service.severity, word("condition", service.byHand ? "STOPPED_BY_HAND" : service.condition)),
        service.restarts > 0 && [" ", h("small", {}, t("services.restarts", { count: number(service.restarts) }))],
        service.problem && !service.byHand && h("p", { class: "problem" }, message(service)),
        service.endings > 0 && h("p", { class: "because" }, t("services.endings", { count: number(service.endings) }), " ", message(service, "lastEnding"))]],
      ["services.use", (service) => sortBy(service.use?.cpuPercent, h("small", {}, serviceFigures(service) || "–"))],
    ],
    menu: (service) => serviceButtons(service, service.instance), footer: log && logPanel(log),
  });
}

function databaseList(rows, where) {
  return list({
    name: "databases", title: "databases.title", titled: true, rows, key: keyOf,
    columns: [
      ["databases.name", (database) => [h("strong", {}, database.name), " ",
        h("small", {}, database.engine?.toLowerCase(), " ", database.version?.split(" ")[0])]], where,
      ["databases.role", (database) => [badge(database.severity, word("role", database.role)), " ",
        database.role === "PRIMARY" && h("small", {}, word("replication", database.replication), ", ",
          t(database.standbyAttached ? "databases.attached" : "databases.detached")),
        database.problem && h("p", { class: "problem" }, message(database))]],
      ["databases.lag", (database) => sortBy(database.lagBytes, progress(database))],
    ],
  });
}

function progress(database) {
  if (database.role === "RESYNCING") {
    const percent = database.resyncPercent ?? 0;
    const left = database.resyncLeftSeconds;
    return [h("progress", { max: 100, value: percent, "aria-label": t("role.RESYNCING") }), " ",
      left == null ? t("databases.resync", { percent: number(percent) })
        : t("databases.resync-left", { percent: number(percent), time: duration(left) })];
  }
  if (database.lagBytes == null) {
    return "–";
  }
  return [database.lagBytes === 0 ? t("databases.no-lag") : bytes(database.lagBytes), " ",
    database.position && h("small", {}, database.position)];
}
