// The services and databases of an instance: how each stands, and what can be done to it on either node.

import { actionMenu } from "./actionmenu.js";
import { directorySeverity, directoryTable } from "./directories.js";
import { h } from "./dom.js";
import { link } from "./listing.js";
import { badge, cell, head } from "./parts.js";
import { serviceButtons, serviceFigures } from "./servicecontrols.js";
import { logPanel } from "./servicelog.js";
import { stoppedTone } from "./situation.js";
import { sortable } from "./sorting.js";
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

// `node` limits it to one node, for that node's page.
export function servicesCard({ log }, instance, node) {
  const [services, databases, directories] = Object.values(parts(instance)).map((all) => all.filter((one) => !node || one.node === node));
  return h("section", { class: "card", id: !node && "services", "data-key": `services-${instance.name}` },
    h("h2", {}, node ? link("instance", { name: instance.name }, instance.name) : t("services.and-data")),
    services.length > 0 ? table(services.sort((a, b) => grave(b) - grave(a)), instance) : !instance.services?.length && h("p", {}, t("dashboard.no-services")),
    log && logPanel(log),
    databases.length > 0 && databaseTable(databases),
    directories.length > 0 && directoryTable(directories));
}

function table(services, instance) {
  return sortable(h("table", {},
    h("caption", {}, t("services.title")),
    head("services.name", "services.node", "services.condition", "services.use", "services.do"),
    h("tbody", {}, services.map((service) => h("tr", { "data-key": `${service.name}@${service.node}` },
      cell("services.name", h("strong", {}, service.name), service.critical && [" ", h("small", {}, t("services.critical"))]),
      cell("services.node", service.node),
      cell("services.condition",
        badge(service.severity, word("condition", service.byHand ? "STOPPED_BY_HAND" : service.condition)),
        service.restarts > 0 && [" ", h("small", {}, t("services.restarts", { count: number(service.restarts) }))],
        service.problem && !service.byHand && h("p", { class: "problem" }, message(service)),
        service.endings > 0 && h("p", { class: "because" }, t("services.endings", { count: number(service.endings) }), " ", message(service, "lastEnding"))),
      cell("services.use", sortBy(service.use?.cpuPercent, h("small", {}, serviceFigures(service) || "–"))),
      cell("services.do", actionMenu(`${instance.name}/${service.name}@${service.node}`, service.name, serviceButtons(service, instance))))))));
}

function databaseTable(databases) {
  return sortable(h("table", {},
    h("caption", {}, t("databases.title")),
    head("databases.name", "services.node", "databases.role", "databases.lag"),
    h("tbody", {}, databases.map((database) => h("tr", { "data-key": `${database.name}@${database.node}` },
      cell("databases.name", h("strong", {}, database.name), " ",
        h("small", {}, database.engine?.toLowerCase(), " ", database.version?.split(" ")[0])),
      cell("services.node", database.node),
      cell("databases.role", badge(database.severity, word("role", database.role)), " ",
        database.role === "PRIMARY" && h("small", {}, word("replication", database.replication), ", ",
          t(database.standbyAttached ? "databases.attached" : "databases.detached")),
        database.problem && h("p", { class: "problem" }, message(database))),
      cell("databases.lag", sortBy(database.lagBytes, progress(database))))))));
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
