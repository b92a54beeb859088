// The page of timers: what a group waits for, and for how long nobody would serve. The node says both while one types.

import { changeGroup } from "./change.js";
import { h, morph } from "./dom.js";
import { complaints, openPage, pause, readUntilAnswered, refused } from "./frame.js";
import { loading } from "./loading.js";
import { may } from "./me.js";
import { Refusal, ask, isSignedIn } from "./node.js";
import { sortable } from "./sorting.js";
import { sortBy } from "./sortkey.js";
import { table } from "./table.js";
import { duration, has, t } from "./text.js";

// In the order in which somebody asks: who takes over when, what counts as down, how long a step may take, clients.
const PARTS = {
  lease: ["lease", "renew-every", "lease-margin", "manager-timeout", "freeze-limit", "relax-after", "replication-timeout"],
  service: ["service-delay", "probe-interval", "probe-limit"],
  step: ["start-limit", "stop-limit", "hand-over-limit", "failed-retry", "fallback-healthy"],
  client: ["relogin-least", "relogin-most"],
};
const FIRST = ["HOST_LOST", "SERVICE_DOWN", "SWITCHOVER"];
const PROFILES = ["fast", "wan", "classic"];
const $ = (id) => document.getElementById(id);

const model = {
  // The groups by name with the timers in force, and the version they are of; null until the first answer.
  groups: null, version: null, name: new URLSearchParams(location.search).get("group"),
  // What was typed and is not in force, by the timer's key.
  typed: {},
  // What the node says of the values as they are, and of those in force.
  told: null, now: null,
  // The casting vote of a pair without a witness.
  casting: null,
  overtaken: false, applied: null, silent: null, problem: null,
};
let asked = 0;

const inForce = (key) => model.groups[model.name].timers[key];
const value = (key) => model.typed[key] ?? inForce(key);
const isChanged = () => Object.keys(model.typed).length > 0;
const problemOf = (key) => model.told.problems.find((one) => one.key === key);

function tried(values) {
  return ask(`timers?${new URLSearchParams(values)}`);
}

function values() {
  return Object.fromEntries(model.told.timers.map(({ key }) => [key, value(key)]));
}

// A bound that follows from other timers is said with its sum; what has none cannot be read.
function mistake({ key, least, most, rule }) {
  const text = least && most ? "timers.between" : least ? "timers.at-least" : most ? "timers.at-most" : "timers.form";
  return t(text, { least, most, rule });
}

function field({ key, least, most, fast, classic }) {
  const wrong = problemOf(key);
  const changed = key in model.typed;
  return h("label", { class: wrong ? "warn" : changed ? "changed" : null, "data-key": key },
    h("span", {}, t(`timer.${key}`)),
    h("small", { class: "names" }, h("code", {}, key), has(`timer-before.${key}`) && [" · ", t(`timer-before.${key}`)]),
    h("input", {
      id: key, value: value(key), autocomplete: "off", spellcheck: "false", maxlength: 20, readonly: !may("configuration.change"),
      "aria-invalid": wrong && "true", "aria-describedby": `${key}-says`,
    }),
    h("small", { id: `${key}-says` }, wrong ? [h("b", {}, "! "), mistake(wrong)]
      : changed ? t("timers.was", { value: inForce(key) }) : t("timers.range", { least, most, fast, classic })));
}

function form() {
  const bounds = Object.fromEntries(model.told.timers.map((one) => [one.key, one]));
  const names = Object.keys(model.groups);
  return h("form", { id: "values", class: "card search", "aria-label": t("timers.title") },
    names.length > 1 && h("label", {}, h("span", {}, t("timers.group")),
      h("select", { id: "group" }, names.map((name) => h("option", { value: name, selected: name === model.name }, name)))),
    may("configuration.change") && h("p", { class: "actions" }, h("span", { class: "label" }, t("timers.profile")),
      PROFILES.map((profile) => h("button", { type: "button", "data-what": profile }, t(`timers.${profile}`)))),
    Object.entries(PARTS).map(([part, keys]) => h("fieldset", {}, h("legend", {}, t(`timers.part-${part}`)),
      h("div", { class: "fields" }, keys.map((key) => field(bounds[key]))))));
}

const seconds = (millis) => duration(Math.round(millis / 10) / 100);

const needsOperator = (fault) => fault === "HOST_LOST" && model.casting?.arbiter === "OPERATOR";

function outage({ fault, expectedMillis, worstMillis }) {
  if (needsOperator(fault)) {
    return h("div", { class: "outage", "data-fault": fault }, h("dt", {}, t(`fault.${fault}`)), h("dd", {}, t("risk.OPERATOR")));
  }
  const before = model.now?.outages.find((one) => one.fault === fault)?.expectedMillis;
  return h("div", { class: "outage", "data-fault": fault },
    h("dt", {}, t(`fault.${fault}`)),
    h("dd", {}, h("strong", {}, seconds(expectedMillis)), " ", h("small", {}, t("timers.worst", { time: seconds(worstMillis) })),
      before !== undefined && before !== expectedMillis && h("small", { class: "before" }, t("timers.before", { time: seconds(before) }))));
}

// While something is wrong the last sums stay, paled.
const sums = () => (model.told.outages.length > 0 ? model.told : model.last ?? model.now).outages;

const sum = (summands) => summands.map((one) => `${one.name} ${seconds(one.millis)}`).join(" + ");

function everyFault() {
  return h("details", { class: "card" }, h("summary", {}, t("timers.all")), sortable(table({
    name: "faults", rows: sums().filter((one) => !needsOperator(one.fault)), key: (one) => one.fault,
    columns: [
      ["timers.fault", (one) => t(`fault.${one.fault}`)], ["timers.usual", (one) => sortBy(one.expectedMillis, seconds(one.expectedMillis))],
      ["timers.longest", (one) => sortBy(one.worstMillis, seconds(one.worstMillis))],
      ["timers.sum", (one) => sortBy(one.expectedMillis, h("small", {}, sum(one.expected)))],
    ],
  })));
}

function outages() {
  const wrong = model.told.problems.length;
  return h("section", { class: `card verdict${wrong ? " past" : ""}`, "aria-label": t("timers.outage") },
    h("h2", {}, t("timers.outage")),
    h("p", { class: "label" }, t("timers.outage-why")),
    model.casting && h("p", { class: "label" }, t("timers.two-servers")),
    h("div", { role: "status" },
      h("dl", { class: "outages" }, FIRST.map((fault) => outage(sums().find((one) => one.fault === fault))))),
    may("configuration.change") ? h("p", { class: "actions" },
      h("button", { type: "button", class: "main", "data-what": "apply", disabled: !isChanged() || wrong > 0 || model.overtaken },
        t(isChanged() ? "configuration.apply" : "timers.unchanged")),
      isChanged() && h("button", { type: "button", "data-what": "drop" }, t("timers.drop")))
      : h("p", { class: "label" }, t("timers.read-only")));
}

function page() {
  const ready = model.groups !== null && model.told !== null;
  return h("main", { id: "all" },
    h("div", { class: "notes", role: "status" },
      complaints(model),
      model.overtaken && h("p", { class: "actions" }, h("button", { type: "button", "data-what": "go-on" }, t("timers.compare"))),
      model.applied && h("p", { class: "note good" }, t("configuration.applied", { version: model.applied }))),
    !ready ? !model.silent && loading()
      : model.name === null ? h("p", { class: "card" }, t("timers.no-group"))
        : [h("div", { class: "two timers", "data-key": `of-${model.name}` }, form(), outages()), everyFault()]);
}

function draw() {
  $("name").textContent = t("timers.title");
  document.title = `${t("timers.title")} – Understudy`;
  if (isSignedIn()) {
    morph($("all"), page());
  }
}

// Shows in the fields what counts, also where somebody had typed something else.
function fill() {
  draw();
  $("values")?.reset();
}

// Only the answer to the latest question counts.
async function check() {
  const mine = ++asked;
  try {
    const told = await tried(values());
    if (mine === asked) {
      model.told = told;
      model.last = told.outages.length > 0 ? told : model.last;
      model.silent = null;
      draw();
    }
  } catch (failed) {
    if (mine === asked) {
      model.silent = refused(failed);
      draw();
      await pause(2000);
    }
    if (mine === asked && isSignedIn()) {
      await check();
    }
  }
}

// Reads what is in force; what was typed stays.
async function read() {
  await readUntilAnswered({ model, read: readInForce, draw });
  if (model.silent === null && model.name !== null) {
    await check();
  }
}

async function readInForce() {
  const view = await ask("cluster");
  model.groups = Object.fromEntries(view.groups.map((group) => [group.name, group]));
  model.version = view.configuration;
  model.casting = view.casting;
  if (!(model.name in model.groups)) {
    model.name = Object.keys(model.groups)[0] ?? null;
  }
  model.overtaken = false;
  if (model.name !== null) {
    model.now = await tried(model.groups[model.name].timers);
    model.last = model.now;
    model.told = model.now;
    forgetWhatIsInForce();
    fill();
  } else {
    model.told = await tried({});
  }
}

function forgetWhatIsInForce() {
  for (const key of Object.keys(model.typed)) {
    if (model.typed[key] === inForce(key)) {
      delete model.typed[key];
    }
  }
}

async function apply() {
  model.problem = null;
  try {
    const { group } = await ask(`groups/${encodeURIComponent(model.name)}`);
    const failed = (refusal) => {
      model.overtaken = refusal instanceof Refusal && refusal.problem.code === "CONFIGURATION_CHANGED";
      model.problem = refused(refusal);
      draw();
    };
    try {
      // Held against the version whose values are on the page.
      // A timer that is not written keeps following the others, as the lease does.
      const timers = typeof group.timers === "string" && group.timers !== "fast" ? values()
        : { ...(group.timers === "fast" ? {} : group.timers), ...model.typed };
      const tree = { version: model.version, group: { ...group, timers } };
      model.problem = await changeGroup(t("timers.apply-title", { group: model.name }), tree, async (version) => {
        model.applied = version;
        model.typed = {};
        await read();
      }, failed) ?? null;
    } catch (refusal) {
      failed(refusal);
    }
  } catch (failed) {
    model.problem = refused(failed);
  }
  draw();
}

function choose(profile) {
  for (const one of model.told.timers) {
    model.typed[one.key] = one[profile];
  }
  forgetWhatIsInForce();
  model.applied = null;
  fill();
  check();
}

let typing;
document.addEventListener("input", (event) => {
  const key = event.target.id;
  if (model.told?.timers.some((one) => one.key === key)) {
    // An input method for Chinese or Japanese may give wide digits and letters.
    model.typed[key] = event.target.value.normalize("NFKC").replaceAll(" ", "");
    forgetWhatIsInForce();
    model.applied = null;
    draw();
    clearTimeout(typing);
    typing = setTimeout(check, 200);
  }
});
document.addEventListener("change", (event) => {
  if (event.target.id === "group") {
    model.name = event.target.value;
    model.typed = {};
    model.applied = null;
    read();
  }
});
document.addEventListener("submit", (event) => {
  if (event.target.id === "values") {
    event.preventDefault();
  }
});
document.addEventListener("click", (event) => {
  const { what } = event.target.closest("button[data-what]")?.dataset ?? {};
  const drop = () => {
    model.typed = {};
    fill();
    check();
  };
  ({ apply, drop, fast: () => choose("fast"), wan: () => choose("wan"), classic: () => choose("classic"), "go-on": () => {
    model.problem = null;
    read();
  } })[what]?.();
});
window.addEventListener("beforeunload", (event) => {
  if (isChanged()) {
    event.preventDefault();
  }
});

function entered() {
  model.problem = null;
  read();
}

openPage({ entered, left: () => {}, draw });
