// The copies of databases that are copied by schedule: how old they are, what runs, what waits for a person.

import { withCommands } from "./command.js";
import { h } from "./dom.js";
import { list } from "./list.js";
import { badge } from "./parts.js";
import { sortBy } from "./sortkey.js";
import { bytes, duration, message, minute, number, t, word } from "./text.js";

const LEVELS = { GOOD: "good", LATE: "warn", NONE: "warn", OFF: "quiet" };

const isOn = (database) => database.level !== "OFF";

const copyHere = (told, database) =>
  told.active === told.node ? null : database.copies.find((copy) => copy.node === told.node) ?? null;

// The copy on this node that may be replaced here; null where this node serves the instance, or has none, or where copies
// replace nothing.
export const standbyCopy = (told, database) => database.cold ? copyHere(told, database) : null;

// The same for a database whose copies are unpacked beside what is live.
export const unpackableCopy = (told, database) => database.cold ? null : copyHere(told, database);

// What came in and waits, as the node has changes of its own: by node, those of the node that serves are no obstacle.
function waiting(told) {
  const found = new Map();
  for (const database of told.databases) {
    for (const copy of database.copies) {
      if (copy.waitingSet && copy.node !== told.active) {
        found.set(copy.node, [...found.get(copy.node) ?? [], database.name]);
      }
    }
  }
  return [...found].map(([node, databases]) => ({ node, databases }));
}

// The newest part of a run that is about a database; runs come newest first.
function newestPart(told, name) {
  for (const run of told.runs) {
    const part = run.parts.find((one) => one.database === name);
    if (part) {
      return { ...part, run };
    }
  }
  return null;
}

export function isRunning(told) {
  return told?.runs?.some((run) => run.state === "RUNNING") ?? false;
}

// What a person should hear of the copies first, in the form of situation.js; null where all is well or under way.
export function copyFinding(instance, told) {
  if (!told?.databases) {
    return null;
  }
  const finding = (key, next, values, remedy) => ({
    severity: "warn", what: { key, values: { instance: instance.name, ...values } },
    next: { key: next, values: { instance: instance.name, ...values } }, remedy, instance,
  });
  const [own] = waiting(told);
  if (own) {
    return finding("copies.own", "copies.own-next", { node: own.node, databases: own.databases.join(", ") },
      own.node === told.node ? "RESTORE" : null);
  }
  const bad = told.databases.filter((one) => ["NONE", "LATE"].includes(one.level));
  if (isRunning(told) || bad.length === 0) {
    return null;
  }
  const failed = bad.filter((one) => newestPart(told, one.name)?.state === "FAILED");
  const none = bad.filter((one) => one.level === "NONE");
  const names = (some) => some.map((one) => one.name).join(", ");
  const loses = bad.some((one) => one.cold);
  const next = failed.length > 0 ? (loses ? "copies.mend-next" : "copies.kept-mend-next")
    : !loses ? "copies.kept-next" : none.length > 0 ? "copies.none-next" : "copies.late-next";
  return finding(none.length > 0 ? "copies.none" : "copies.late", next,
    {
      active: told.active ?? "–", databases: names(none), failed: names(failed),
      time: duration(Math.max(...bad.map((one) => one.ageSeconds ?? 0))),
    }, failed.length === 0 && told.active === told.node ? "BACKUP" : null);
}

// `told` is a CopiesView, a problem that was answered instead, or undefined before the first answer.
export function copiesPanel(view, instance, told) {
  if (!instance.copies) {
    return null;
  }
  return h("div", { "data-key": `copies-${instance.name}`, "data-copies": instance.name }, told?.databases ? list({
    name: "copies", title: "copies.title", titled: true, rows: told.databases, actions: buttons(instance, told),
    about: [schedule(told), told.nodes.filter((node) => !node.answered).map((node) => h("p", { class: "because" }, t("copies.silent", { node: node.node })))],
    columns: [
      ["databases.name", (database) => [h("strong", {}, database.name), " ", h("small", {}, database.engine?.toLowerCase())]],
      ["copies.state", (database) => stateOf(told, database)],
      ["copies.kept", (database) => database.copies.map((copy) => t("copies.sets", { node: copy.node, number: number(copy.sets) })).join(" · ")],
    ],
    footer: activeNodeLink(view, instance, told),
  }) : h("section", { class: "card" }, h("h2", {}, t("copies.title")), h("p", { class: told ? "problem" : null }, told?.detail ?? t("copies.loading"))));
}

// What a move of the instance would cost: databases that are copied by schedule stay where they are.
export function moveLoss(told, target) {
  const there = (told?.databases ?? []).filter((one) => one.cold && isOn(one)).map((database) => database.copies.find((copy) => copy.node === target));
  const oldest = there.map((copy) => copy?.ownChanges ? null : copy?.restoredTime).sort()[0];
  return there.length > 0 && there.every((copy) => copy?.restoredTime && !copy.ownChanges)
    ? t("copies.move-loses", { target, time: minute(oldest) }) : t("copies.move-loses-unknown", { target });
}

function schedule(told) {
  return [
    t(`copies.mode-${told.mode}`),
    told.mode !== "OFF" && t("copies.schedule", { schedule: told.schedule, zone: told.zone }),
    told.next && t("copies.next", { time: minute(told.next) }),
  ].filter(Boolean).join(" · ");
}

function stateOf(told, database) {
  const part = newestPart(told, database.name);
  const running = part?.state === "RUNNING" && part.run.state === "RUNNING";
  const age = badge(LEVELS[database.level] ?? "warn", t(`copies.${database.level}`, {
    time: database.ageSeconds == null ? "–" : duration(database.ageSeconds),
  }));
  return [
    sortBy(database.ageSeconds, age), running && progress(part), part?.state === "FAILED" && [
      h("p", { class: "problem" }, message(part)), part.next && h("p", {}, t("next.label"), ": ", withCommands(message(part, "next")))],
    database.copies.map((copy) => [
      copy.waitingSet && copy.node !== told.active && h("span", { class: "because" }, t("copies.waits", { node: copy.node })),
      copy.drill && !copy.drill.passed && h("p", { class: "problem" }, t("copies.drill-failed"), " ", message(copy.drill))]),
  ];
}

export function progress(part) {
  const words = [
    part.percent != null && t("copies.percent", { percent: number(part.percent) }),
    part.bytesPerSecond != null && t("copies.rate", { bytes: bytes(part.bytesPerSecond) }),
    part.leftSeconds != null && t("copies.left", { time: duration(part.leftSeconds) }),
  ].filter(Boolean).join(" · ");
  return h("p", { class: "step" }, badge("busy", word("copystep", part.step)), " ",
    part.percent != null && h("progress", { max: 100, value: part.percent, "aria-label": word("copystep", part.step) }), " ",
    h("small", {}, words));
}

function activeNodeLink(view, instance, told) {
  const member = view.members.find((one) => one.name === told.active);
  return instance.cold && told.active && told.active !== told.node && member && h("p", { class: "viewing" }, t("copies.viewing", { node: told.node, active: told.active }), " ",
    h("a", { href: `${location.protocol}//${host(member.address)}${location.port ? `:${location.port}` : ""}/` },
      t("copies.open", { active: told.active, address: member.address })));
}

function buttons(instance, told) {
  const button = (kind, key, main) => h("button", {
    type: "button", "data-do": kind, "data-instance": instance.name, class: main ? "main" : null,
  }, t(key));
  const run = told.runs.find((one) => one.state === "RUNNING" && one.node === told.node);
  const here = told.databases.map((database) => standbyCopy(told, database)).filter(Boolean);
  return [
    told.active === told.node && !isRunning(told) && button("BACKUP", "copies.back-up-now"),
    run && h("button", { type: "button", class: "quiet", "data-do": "STOP_RUN", "data-instance": instance.name, "data-run": run.id },
      t("copies.stop")),
    !run && here.some((copy) => copy.sets > 0) && button("RESTORE", "copies.restore", here.some((copy) => copy.waitingSet)),
    !run && told.databases.some((database) => unpackableCopy(told, database)?.sets > 0) && button("UNPACK", "copies.unpack"),
    !run && here.some((copy) => copy.previous) && button("BACK", "copies.back"),
  ];
}

export function host(address) {
  return address.includes(":") ? `[${address}]` : address;
}
