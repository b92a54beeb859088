// Devices that know only one server, the changes that a push would make, and the pushes: each is shown before it
// happens, while it happens and afterwards.

import { h, morph } from "../page/dom.js";
import { $, form, query, send } from "../page/form.js";
import { loadState, openPage, pause, readUntilAnswered, refused } from "../page/frame.js";
import { list } from "../page/list.js";
import { link, mark } from "../page/listing.js";
import { may } from "../page/me.js";
import { ask, isSignedIn } from "../page/node.js";
import { sign } from "../page/parts.js";
import { sortBy } from "../page/sortkey.js";
import { caller, minute, number, t } from "../page/text.js";
import { findings, offerSchemes, onSchemeChosen, warningsOf } from "./findings.js";
import { jobCard, jobTitle } from "./job.js";
import { state } from "./words.js";

const OPEN_EVERY = 1000;
const EVERY = 10000;
const wanted = new URLSearchParams(location.search);
const model = {
  group: wanted.get("group"), job: wanted.get("job"), drift: null, jobs: [], shown: null, devices: [], total: 0, groups: [], silent: null, problem: null,
};

const sum = (name) => model.drift.groups.reduce((all, one) => all + one[name], 0);
const toDo = (one) => one.oneServer + one.differ;

// A push is for every device that is not known to be right.
const toPush = (one) => toDo(one) + one.trouble + one.unchecked;

async function read() {
  const [drift, jobs, groups] = await Promise.all([ask("devices/drift", {}, 20000), ask("devices/jobs", {}, 20000), ask("devices/groups", {}, 20000)]);
  const open = jobs.find((one) => !one.ended);
  const job = model.job ?? open?.id;
  const shown = job ? await ask(`devices/jobs/${job}`, {}, 20000) : null;
  const group = model.group ?? drift.groups.toSorted((one, other) => toDo(other) - toDo(one))[0]?.name;
  const found = group === undefined ? [] : await Promise.all(["ONE_SERVER", "DIFFERS", "TROUBLE"].map((one) =>
    ask(query("devices", { group, state: one, limit: 50 }), {}, 20000)));
  Object.assign(model, { drift, jobs, groups, shown, of: group, devices: found.flatMap((one) => one.devices), total: found.reduce((all, one) => all + one.total, 0) });
}

const isBusy = () => model.jobs.some((one) => !one.ended);

function headline() {
  const all = sum("devices");
  const lacking = sum("oneServer");
  const other = sum("differ") + sum("trouble");
  const unchecked = sum("unchecked");
  const tone = all === 0 || unchecked === all ? "quiet" : lacking + other > 0 ? "warn" : "good";
  const says = all === 0 ? "nothing" : lacking > 0 ? "lacking" : other > 0 ? "other" : unchecked > 0 ? "unchecked" : "fine";
  const group = model.drift.groups.find((one) => one.name === model.of);
  return h("section", { class: `banner ${tone}`, "data-key": "headline", "aria-label": t(`devices.says-${says}`) },
    sign(tone),
    h("div", {}, h("p", { class: "severity" }, t(`devices.says-${says}`)),
      h("h2", {}, t(`devices.line-${says}`, { count: number(lacking || other || unchecked), all: number(all) })),
      h("p", { class: "advice" }, model.drift.checked ? t("devices.checked", { at: minute(model.drift.checked) }) : t("devices.never-checked"))),
    all === 0 ? h("a", { class: "button main", href: "inventory.html" }, t("devices.inventory"))
      : may("devices.push") && !isBusy() && (group && toDo(group) > 0
        ? h("div", {}, h("button", { type: "button", class: "main", "data-what": "push" }, t("devices.start", { count: number(Math.min(2, toDo(group))) })),
          h("p", {}, h("small", {}, t("devices.start-why", { group: group.name }))))
        : h("button", { type: "button", class: unchecked > 0 ? "main" : "quiet", "data-what": "check" }, t("devices.check"))));
}

function differences() {
  const groups = model.drift.groups;
  return list({
    name: "preview", title: "devices.preview", titled: true, kind: "compliance", rows: model.devices, total: model.total, empty: "devices.nothing-differs",
    about: [t("devices.preview-why"), groups.length > 1 && h("p", { class: "deeds" }, groups.map((one) =>
      h("a", { href: query("both.html", { group: one.name }), "aria-current": one.name === model.of && "true" }, t("devices.group-to-do", { group: one.name, count: number(toDo(one)), all: number(one.devices) }))))],
    columns: [
      ["devices.name", (one) => [h("a", { href: query("device.html", { id: one.id }) }, one.name), h("div", { class: "label mono" }, one.address)]], ["devices.state", state],
      ["devices.difference", (one) => one.state === "TROUBLE" ? offerSchemes(one) || "–" : findings(one, "NO_AUTOMATIC_ROLLBACK")],
      ["devices.back", (one) => one.state === "TROUBLE" ? "–" : one.check.returnsByItself ? t("devices.back-itself") : mark("warn", t("devices.back-reached"))],
    ],
    footer: model.total > model.devices.length && h("p", {}, link("devices/inventory", { group: model.of }, t("devices.all-of-them", { count: number(model.total) }))),
  });
}

function history() {
  return model.jobs.length > 0 && list({
    name: "jobs", title: "devices.history", titled: true, rows: model.jobs,
    columns: [
      ["devices.when", (one) => sortBy(one.made, minute(one.made))], ["devices.what", (one) => link("devices/both", { job: one.id }, jobTitle(one))],
      ["devices.who", (one) => caller(one.who) || t("devices.by-itself")],
      ["devices.result", (one) => t(one.ended ? "devices.ended" : "devices.under-way", { good: number(one.good), failed: number(one.failed), left: number(one.left) })],
    ],
  });
}

// An import takes all or none, so it has no networks, no addresses of IPv6, and none twice.
const enterable = () => model.drift.strangers.filter((one, i, all) =>
  /^[A-Za-z0-9][A-Za-z0-9.-]*$/.test(one.address) && all.findIndex((other) => other.address === one.address) === i);

// RADIUS answers these, and nobody sees to it that they know both servers.
function strangers() {
  const all = model.drift.strangers;
  const able = enterable().length;
  return all.length > 0 && list({
    name: "strangers", title: "devices.strangers", titled: true, rows: all.slice(0, 10), total: all.length, key: (one) => `${one.name} ${one.address}`,
    about: t("devices.strangers-why"),
    actions: [able > 0 && may("devices.change") && h("button", { type: "button", "data-what": "enter" }, t("devices.enter", { count: number(able) }))],
    columns: [["devices.name", (one) => one.name], ["devices.address", (one) => h("span", { class: "mono" }, one.address)]],
  });
}

function contents() {
  return model.drift === null ? [] : [
    headline(), model.shown && jobCard(model.shown, may("devices.push")), model.drift.groups.length > 0 && differences(), strangers(), history(),
  ];
}

function draw() {
  $("name").textContent = t("devices.both");
  document.title = `${t("devices.both")} – Understudy`;
  morph($("all"), h("main", { id: "all", hidden: $("all").hidden },
    h("div", { class: "notes", role: "alert", "data-key": "notes" }, loadState(model)), may("devices.read") && contents()));
}

async function act(work) {
  try {
    await work();
    model.problem = null;
    await read();
  } catch (failed) {
    model.problem = refused(failed);
  }
  draw();
}

async function order(body) {
  const job = await send("POST", "devices/jobs", body);
  model.job = job.id;
  window.history.replaceState(null, "", query("both.html", { job: job.id }));
}

function push() {
  const group = model.drift.groups.find((one) => one.name === model.of);
  form(t("devices.push-title", { count: number(toPush(group)), group: group.name }),
    [h("p", {}, t("devices.push-how")), h("p", {}, t("devices.push-safe")), ...warningsOf(model.devices),
      model.total > model.devices.length && h("p", { class: "because" }, t("devices.push-more", { count: number(model.total - model.devices.length) })),
      group.unchecked > 0 && h("p", { class: "because" }, t("devices.push-unchecked", { count: number(group.unchecked) }))].filter(Boolean),
    t("devices.push-now"), () => act(() => order({ kind: "PUSH", group: group.name })));
}

function undo(id) {
  form(t("devices.undo-title"), [h("p", {}, t("devices.undo-why"))], t("devices.undo"), () => act(() => order({ kind: "UNDO", undoes: Number(id) })));
}

// As a table, so that it can be taken back as one.
function enter() {
  const all = enterable();
  form(t("devices.enter", { count: number(all.length) }), [h("label", {}, h("span", {}, t("devices.groups")), h("select", { id: "ask-group" },
    model.groups.map((one) => h("option", { value: one.name }, one.name)))), h("p", {}, t("devices.enter-why"))], t("devices.add-now"), () => act(() => {
    const quoted = (text) => `"${text.replaceAll('"', '""')}"`;
    const table = ["address,name,group", ...all.map((one) => [one.address, one.name, $("ask-group").value].map(quoted).join(","))].join("\n");
    return ask("devices/imports?encoding=UTF-8", { method: "POST", headers: { "Content-Type": "application/octet-stream" }, body: table }, 120000);
  }));
}

document.addEventListener("click", (event) => {
  const { what, id } = event.target.closest("button[data-what]")?.dataset ?? {};
  ({
    push, enter, undo: () => undo(id), check: () => act(() => order({ kind: "CHECK" })),
    stop: () => act(() => send("DELETE", `devices/jobs/${id}`)),
  })[what]?.();
});

onSchemeChosen();

let round = 0;

async function watch() {
  const mine = ++round;
  await readUntilAnswered({ model, read, draw });
  while (isSignedIn() && mine === round) {
    await pause(isBusy() ? OPEN_EVERY : EVERY);
    if (!document.hidden && mine === round) {
      await readUntilAnswered({ model, read, draw });
    }
  }
}

openPage({ entered: watch, left: () => { round++; }, draw });
