// When an instance's databases are copied, and which: shown in words, and changed as a part of the group file.

import { changeGroup, compareGroup } from "./change.js";
import { h } from "./dom.js";
import { may } from "./me.js";
import { ask } from "./node.js";
import { table } from "./table.js";
import { duration, minute, t } from "./text.js";

const FLAGS = ["backup", "transfer", "restore"];
const DAYS = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"];
const USUAL_KEEP = 7;

// The group as its file has it, with the version it is from; null where it has not been read, or may not be.
let base = null;
// What was chosen and typed: parts of the schedule, `keep`, and flags as DATABASE/FLAG.
let typed = {};
// What the node says is wrong, by the key of the group file.
let mistakes = {};
let asked = 0;

export async function readPlan(view, instance) {
  const group = view.groups.find((one) => one.instances.some((each) => each.name === instance));
  base = group && may("configuration.change") ? await ask(`groups/${encodeURIComponent(group.name)}`) : null;
  if (base === null) {
    dropPlan();
  }
}

export function dropPlan() {
  typed = {};
  mistakes = {};
}

const instanceOf = (told) => base?.group.instances.find((one) => one.name === told.instance);
const keepNow = (told) => String(instanceOf(told)?.copies?.keep ?? USUAL_KEEP);

// The keys of the group file that would differ, with their values.
function changes(told) {
  const now = wanted(told);
  const text = written(now);
  return {
    ...(written(parts(told.schedule)) === text ? {} : { schedule: text }),
    ...(now.keep === keepNow(told) ? {} : { keep: /^\d+$/.test(now.keep) ? Number(now.keep) : now.keep }),
  };
}

function flagChanges(told) {
  return Object.keys(typed).filter((key) => key.includes("/")).map((key) => {
    const cut = key.lastIndexOf("/");
    return { database: key.slice(0, cut), flag: key.slice(cut + 1), on: typed[key] };
  }).filter((one) => told.databases.some((each) => each.name === one.database && each[one.flag] !== one.on));
}

export const isPlanChanged = (told) => base !== null && told?.databases !== undefined
  && (Object.keys(changes(told)).length > 0 || flagChanges(told).length > 0);

function changed(told) {
  const group = structuredClone(base.group);
  const instance = group.instances.find((one) => one.name === told.instance);
  instance.copies = { ...instance.copies, ...changes(told) };
  for (const { database, flag, on } of flagChanges(told)) {
    instance.databases.find((one) => one.name === database)[flag] = on;
  }
  return { version: base.version, group };
}

// What the node says of the plan as it is on the page; only the answer to the latest question counts.
export async function checkPlan(told) {
  const mine = ++asked;
  let found = {};
  if (isPlanChanged(told)) {
    try {
      await compareGroup(changed(told));
    } catch (failed) {
      found = Object.fromEntries((failed.problem?.problems ?? []).map((one) =>
        [one.field.match(/copies\.([\w-]+)/)?.[1], `${one.problem}; ${one.mend}`]));
    }
  }
  if (mine === asked) {
    mistakes = found;
  }
}

// Returns why nothing is asked, or undefined.
export function applyPlan(told, done, failed) {
  return changeGroup(t("schedule.apply-title", { instance: told.instance }), changed(told), done, failed);
}

// Takes up what a person did in the form; false if it was elsewhere.
export function typeInPlan(target) {
  if (target.dataset.flag) {
    typed[target.dataset.flag] = target.checked;
  } else if (target.id.startsWith("plan-")) {
    // An input method for Chinese or Japanese may give wide digits and colons.
    typed[target.id.slice(5)] = target.value.normalize("NFKC").trim();
  } else {
    return false;
  }
  return true;
}

const dayName = (day) => new Intl.DateTimeFormat(document.documentElement.lang, { weekday: "long", timeZone: "UTC" })
  .format(Date.UTC(2024, 0, 1 + day));

// A schedule as a person would choose it; what has no simple form stays as it is written.
function parts(schedule) {
  const daily = schedule.match(/^(\d\d?:\d\d)$/);
  const weekly = schedule.match(/^(\d\d?) (\d\d?) \* \* ([a-z]{3}|[0-7])$/i);
  const every = schedule.match(/^every\s+(\S+)$/);
  if (schedule === "off" || daily) {
    return { how: daily ? "daily" : "off", time: daily?.[1] ?? "03:00" };
  }
  if (weekly) {
    const day = /\d/.test(weekly[3]) ? DAYS[(Number(weekly[3]) + 6) % 7] : weekly[3].toLowerCase();
    return { how: "weekly", day, time: `${weekly[2].padStart(2, "0")}:${weekly[1].padStart(2, "0")}` };
  }
  return every ? { how: "every", pause: every[1] } : { how: "cron", cron: schedule };
}

function written({ how, time, day, pause, cron }) {
  const [hour, minutes] = (time ?? "").split(":");
  return {
    off: "off", daily: time, every: `every ${pause}`, cron,
    // What is no time is left for the node to refuse.
    weekly: minutes === undefined ? time : `${Number(minutes)} ${Number(hour)} * * ${day}`,
  }[how];
}

export function inWords(schedule) {
  const { how, time, day, pause, cron } = parts(schedule);
  return t(`schedule.${how}`, { time, day: day && dayName(DAYS.indexOf(day)), pause, cron });
}

function wanted(told) {
  return { time: "03:00", day: "sun", pause: "30m", cron: "0 3 * * mon-fri", keep: keepNow(told), ...parts(told.schedule), ...typed };
}

function schedule(told) {
  const now = wanted(told);
  const input = (id, label, hint, key = "schedule") => h("label", { class: mistakes[key] ? "warn" : null, "data-key": id },
    h("span", {}, t(label)),
    h("input", {
      id: `plan-${id}`, value: now[id], autocomplete: "off", maxlength: 100, spellcheck: "false",
      "aria-invalid": mistakes[key] && "true", "aria-describedby": `plan-${id}-says`,
    }),
    h("small", { id: `plan-${id}-says` }, mistakes[key] ? ["! ", mistakes[key]] : hint));
  const select = (id, label, choices) => h("label", { "data-key": id }, h("span", {}, t(label)), h("select", { id: `plan-${id}` },
    choices.map(([value, name]) => h("option", { value, selected: value === now[id] }, name))));
  return h("div", { class: "fields" },
    select("how", "schedule.how", ["daily", "weekly", "every", "cron", "off"].map((how) => [how, t(`schedule.by-${how}`)])),
    now.how === "weekly" && select("day", "schedule.day", DAYS.map((day, i) => [day, dayName(i)])),
    ["daily", "weekly"].includes(now.how) && input("time", "schedule.time", t("schedule.zone", { zone: told.zone })),
    now.how === "every" && input("pause", "schedule.pause", t("schedule.pause-hint")),
    now.how === "cron" && input("cron", "schedule.cron-text", t("schedule.cron-hint")),
    input("keep", "schedule.keep", t("schedule.keep-hint"), "keep"));
}

function flagColumns(standby) {
  return FLAGS.map((flag) => [`schedule.${flag}-short`, (database) => {
    const key = `${database.name}/${flag}`;
    const label = t(`schedule.${flag}`, { node: standby });
    const on = typed[key] ?? database[flag];
    return database.cold || database.engine === "UNDERSTUDY"
      ? h("input", { type: "checkbox", "data-flag": key, checked: on, disabled: base === null, "aria-label": `${database.name}: ${label}` })
      : t(on ? "schedule.yes" : "schedule.no");
  }]);
}

// `lasts` tells how long a database took in the last run, or nothing.
export function plan(told, standby, lasts) {
  const ahead = Math.max(0, (Date.parse(told.next) - Date.parse(told.time)) / 1000);
  const changing = isPlanChanged(told);
  return h("form", { id: "plan", "data-key": "plan", class: "card search", "aria-label": t("schedule.title") },
    h("h2", {}, t("schedule.title")),
    h("p", {}, h("strong", {}, told.mode === "OFF" ? t("copies.mode-OFF") : inWords(told.schedule)), " ",
      told.mode !== "OFF" && h("small", {}, t("schedule.zone", { zone: told.zone }), ". "),
      told.next && t("schedule.next", { time: minute(told.next), span: duration(ahead) })),
    told.mode === "SINGLE" && h("p", { class: "label" }, t("copies.mode-SINGLE")),
    base && schedule(told),
    table({ kind: "flags", rows: told.databases, columns: [
      ["databases.name", (database) => h("strong", {}, database.name)], ...flagColumns(standby),
      ["schedule.lost", (database) => !database.cold ? t("schedule.nothing")
        : database.ageSeconds == null ? t("schedule.everything") : duration(database.ageSeconds)],
      ["schedule.took", (database) => lasts(database.name) ?? "–"],
    ] }),
    base && h("p", { class: "actions" },
      h("button", { type: "button", class: "main", "data-what": "apply", disabled: !changing || Object.keys(mistakes).length > 0 },
        t(changing ? "configuration.apply" : "timers.unchanged")),
      changing && h("button", { type: "button", "data-what": "drop" }, t("timers.drop"))));
}
