// The services and databases of an instance: how each stands, and what can be done to it at the node that is asked.

import { directorySeverity, directoryTable } from "./directories.js";
import { h } from "./dom.js";
import { may } from "./me.js";
import { badge, cell, head, sign } from "./parts.js";
import { bytes, clock, duration, message, millis, number, t, word } from "./text.js";

const SERVICE = { RUNNING: "good", STARTING: "busy", STOPPED: "quiet" };
const DATABASE = { PRIMARY: "good", STANDBY: "good", RESYNCING: "busy", STOPPED: "quiet" };
const grave = ({ severity }) => ["alarm", "warn"].includes(severity);

// Where all is well, one line that unfolds.
export function servicesCard({ log, view }, instance) {
  const services = (instance.services ?? []).map((one) =>
    ({ ...one, severity: one.byHand ? "warn" : SERVICE[one.condition] ?? "alarm" }))
    // What a standby does not run need not be said, unless its failure there caused the last move.
    .filter((one) => one.condition !== "STOPPED" || one.byHand || one.problem || !instance.active || one.node === instance.active
      || (one.critical && one.node === instance.lastMove?.from && instance.lastMove.reason?.includes("CRITICAL_SERVICE")));
  const databases = (instance.databases ?? []).map((one) => ({ ...one, severity: DATABASE[one.role] ?? "alarm" }));
  const directories = (instance.files ?? []).map((one) => ({ ...one, severity: directorySeverity(one) }));
  const all = [...services, ...databases, ...directories];
  if (all.length === 0) {
    return null;
  }
  const bad = all.filter(grave);
  const contents = [
    services.length > 0 && table(services.sort((a, b) => grave(b) - grave(a)), view, instance),
    databases.length > 0 && databaseTable(databases),
    directories.length > 0 && directoryTable(directories),
    elsewhere(view, instance),
    log && logPanel(log),
  ];
  const title = h("h2", {}, t("services.and-data"));
  return bad.length > 0 ? h("section", { class: "card", id: "services", "data-key": "trouble" }, title, contents)
    : h("details", { class: "card", id: "services", "data-key": "services" }, h("summary", {}, title, " ", sign("good"),
      t("services.well", { services: number(services.length), databases: number(databases.length) })), contents);
}

function table(services, view, instance) {
  return h("table", {},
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
      cell("services.use", h("small", {}, use(service).join(" · ") || "–")),
      cell("services.do", buttons(service, view, instance))))));
}

function buttons({ byHand, condition, mode, name, node }, view, instance) {
  const button = (act, text) => h("button", {
    type: "button", class: "small", "data-do": `${act}_SERVICE`, "data-instance": instance.name, "data-service": name,
  }, text);
  const here = node === view.node;
  const acts = here && instance.active === node && mode && may("service.run");
  return h("div", { class: "buttons" },
    acts && (condition === "STOPPED" || byHand ? button("START", t("services.start"))
      : [button("RESTART", t("services.restart")), button("STOP", t("services.stop"))]),
    mode && may("service.log") && h("button", { type: "button", class: "small", "data-log": name, "data-node": node }, t("services.log")));
}

// How a service is started, since when it runs, what it uses; of a volume how full and how fast it is.
function use(service) {
  const { started, cpuPercent, memoryBytes, usedPercent, latencyMillis } = service.use ?? {};
  return [
    started && t("services.started", { time: clock(started) }),
    service.pid != null && t("services.pid", { pid: service.pid }),
    cpuPercent != null && t("services.cpu", { percent: number(cpuPercent, 1) }),
    memoryBytes != null && t("services.memory", { bytes: bytes(memoryBytes) }),
    usedPercent != null && t("services.used", { percent: number(usedPercent) }),
    latencyMillis != null && t("services.latency", { time: millis(latencyMillis) }),
    service.mode && word("mode", service.mode),
  ].filter(Boolean);
}

function databaseTable(databases) {
  return h("table", {},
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
      cell("databases.lag", progress(database))))));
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

// A node starts and stops its own services only.
function elsewhere(view, instance) {
  const other = view.members.find((one) => one.name === instance.active && one.name !== view.node);
  if (!other) {
    return null;
  }
  const host = other.address.includes(":") ? `[${other.address}]` : other.address;
  const page = `${location.protocol}//${host}${location.port && `:${location.port}`}${location.pathname}${location.search}`;
  return h("p", {}, t("services.elsewhere", { node: other.name }), " ",
    h("a", { href: page }, t("copies.open", { active: other.name, address: other.address })));
}

function logPanel({ node, problem, service, text }) {
  return h("section", { class: "tail", "data-key": `log-${service}@${node}` },
    h("header", {}, h("h3", {}, t("services.log-on", { service, node })),
      h("button", { type: "button", class: "small", "data-log": "" }, t("action.close"))),
    problem && h("p", { class: "problem" }, problem),
    h("pre", { id: "log", tabindex: 0, role: "group", "aria-label": t("services.log-of", { service }) }, text || t("services.no-log")));
}
