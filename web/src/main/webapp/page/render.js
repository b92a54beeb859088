// The Overview: whatever needs somebody in full, what is well in one line each.

import { withCommands } from "./command.js";
import { h } from "./dom.js";
import { evidenceLines } from "./evidence.js";
import { banner, linkTo, operation, stale } from "./headline.js";
import { loading } from "./loading.js";
import { drawing } from "./pair.js";
import { sign } from "./parts.js";
import { protectionLine } from "./protection.js";
import { assess, clusterAlarm, isOutOfSight } from "./situation.js";
import { duration, number, t } from "./text.js";

// So many lines are shown without being unfolded.
const FEW = 4;
// A healthy instance must not say "no action is needed" under an alarm of the cluster.
const NO_ADVICE = { key: "", text: "" };
const COUNTED = ["alarm", "warn", "busy", "away", "good"];

export function page(model) {
  const { others, view } = model;
  if (!view) {
    return h("main", { id: "all" }, stale(model) || loading());
  }
  const found = assess(view);
  const alarm = clusterAlarm(view);
  const unseen = found.some(({ instance }) => isOutOfSight(instance));
  const lines = others.flatMap(({ sinceMillis, ...alike }) => Object.entries(sinceMillis).map(([name, since]) =>
    ({ ...alike, name, since, severity: alike.gravity.toLowerCase(), unseen })));
  const all = [...found, ...lines];
  return h("main", { id: "all", class: model.staleSeconds ? "dashboard old" : "dashboard" },
    stale(model),
    operation(model),
    alarm && banner(alarm, h("p", {}, h("a", { href: "alarms.html" }, t("alarms.open")))),
    all.length === 0 ? nothingYet() : all.length > 1 && counts(all),
    all.length > 1 && found.length === 0 && !alarm && allWell(all.length),
    found.map((one) => matter(view, alarm && one.severity === "good" ? { ...one, next: NO_ADVICE } : one, model.evidence[one.instance.name])),
    folded("needs", lines.filter((one) => one.severity !== "good")),
    folded("well", lines.filter((one) => one.severity === "good")),
    h("div", { id: "dashboard-slot", "data-key": "dashboard", "data-slot": true }),
    protectionLine(view));
}

function nothingYet() {
  return h("section", { class: "banner warn", "data-key": "nothing" }, sign("warn"),
    h("div", {}, h("h2", {}, t("page.no-groups")), h("p", {}, withCommands(t("page.no-groups-next"))),
      h("p", {}, h("a", { href: "protect.html" }, t("protect.title"))),
      h("p", {}, h("a", { href: "services.html" }, t("builtin.offer")))));
}

function allWell(all) {
  return h("section", { class: "banner good", "data-key": "banner", role: "status" }, sign("good"),
    h("div", {}, h("h2", {}, t("page.all-well", { number: number(all) }))));
}

function counts(all) {
  return h("p", { class: "counts" }, t("overview.instances", { number: number(all.length) }),
    COUNTED.map((severity) => [severity, all.filter((one) => one.severity === severity).length]).filter(([, some]) => some > 0)
      .map(([severity, some]) => h("span", { class: severity }, sign(severity), `${t(`severity.${severity}`)}: ${number(some)}`)));
}

function matter(view, found, evidence) {
  const { name } = found.instance;
  return h("article", { class: "matter", "data-key": name, "aria-label": name },
    banner(found, found.severity !== "good" && evidenceLines(evidence)),
    h("div", { class: "card" }, h("p", {}, linkTo(name)), drawing(view, found.instance)));
}

function folded(kind, lines) {
  if (lines.length === 0) {
    return null;
  }
  const sorted = lines.sort((a, b) => COUNTED.indexOf(a.severity) - COUNTED.indexOf(b.severity)
    || a.name.localeCompare(b.name, undefined, { numeric: true }));
  const list = h("ul", { class: "rows" }, sorted.map(line));
  const title = t(`overview.${kind}`, { number: number(lines.length) });
  return lines.length > FEW ? h("details", { class: "card", "data-key": kind }, h("summary", {}, h("h2", {}, title)), list)
    : h("section", { class: "card", "data-key": kind }, h("h2", {}, title), list);
}

function line({ active, name, promotable, severity, since, standby, unseen }) {
  return h("li", { class: "row", "data-key": name },
    linkTo(name, name),
    h("span", { class: severity }, sign(severity),
      active ? t("overview.serves", { node: active }) : t(unseen ? "instance.unseen" : "instance.nobody")),
    h("span", {}, standby ? t(promotable ? "overview.ready" : "overview.not-ready", { node: standby }) : t("protection.ALONE")),
    h("small", {}, since === null ? "" : t("overview.for", { time: duration(since / 1000) })));
}
