// The pairing wizard: the other host joins, what the pair shall be is chosen, both hosts are compared, and the first copy
// is watched until the other node can take over. Then a built-in service can be enabled. The steps follow from how the
// cluster is, so that a reloaded page continues where it was.

import { teardownCard } from "../protect/teardown.js";
import { ServicesPanel } from "../services/panel.js";
import { command, copyText } from "./command.js";
import { h, morph } from "./dom.js";
import { complaints, openPage, pause, refused } from "./frame.js";
import { endInvitation, forgetInvitation, invitationCard, invite, isMissing, readInvitation } from "./invitation.js";
import { loading } from "./loading.js";
import { may } from "./me.js";
import { Refusal, ask, isSignedIn } from "./node.js";
import { badge, sign } from "./parts.js";
import { protectionLine } from "./protection.js";
import { table } from "./table.js";
import { bytes, duration, number, said, t, word } from "./text.js";
import { replicaProgress, stepList } from "./wizard.js";

const STEPS = ["join", "choose", "compare", "copy", "services"];
const NEW = "";
const TONES = { FITS: "good", WARN: "warn", BLOCKS: "alarm" };
const $ = (id) => document.getElementById(id);

const model = {
  view: null, invitation: null, problem: null, silent: null,
  // Where a person is; the first step as long as somebody is missed and they have not gone on.
  step: null,
  // What was chosen, what the node says of its fields, and what it found.
  plan: null, mistakes: [], preview: null, comparison: null, busy: false,
};

const panel = new ServicesPanel(draw);

const nodes = () => model.view.members.filter((member) => member.role !== "WITNESS" && !member.removed);
const heard = () => nodes().filter((member) => !isMissing(member));
const alone = () => model.view.groups.filter((group) => group.nodes.length === 1);
const paired = () => model.view.groups.find((group) => group.name === new URLSearchParams(location.search).get("group") && group.nodes.length === 2);

function firstStep() {
  return paired() ? "copy" : model.view.members.some(isMissing) ? "join" : "choose";
}

function button(key, what, kind, more) {
  return h("button", { type: "button", class: kind, "data-what": what, ...more }, t(key));
}

function join() {
  const missing = model.view.members.filter(isMissing);
  return [
    missing.length > 0 || model.invitation?.leftMillis > 0 ? invitationCard(model.view.members, model.invitation) : null,
    h("section", { class: "card", "data-key": "go-on" },
      h("p", { role: "status" }, heard().length > 1 ? [sign("good"), t("pairing.both", { names: heard().map((one) => one.name).join(", ") })]
        : t("pairing.alone", { name: heard()[0]?.name ?? model.view.node })),
      h("p", { class: "actions" }, button("pairing.go-on", "choose", heard().length > 1 && missing.length === 0 ? "main" : "quiet", { disabled: heard().length < 2 }))),
  ];
}

// What the node says of a field stands beside it, and its value stays.
function field(name, control, hint) {
  const mistakes = model.mistakes.filter((one) => one.field === name);
  control.id = `plan-${name}`;
  control.setAttribute("name", name);
  if (mistakes.length > 0) {
    control.setAttribute("aria-invalid", "true");
    control.setAttribute("aria-describedby", `why-${name}`);
  }
  return h("label", { class: mistakes.length > 0 ? "field warn" : "field" }, h("span", {}, t(`pairing.${name}`)), control,
    h("small", { id: `why-${name}` }, mistakes.length > 0 ? mistakes.map((one) => `${one.problem}: ${one.mend}`).join(". ") : hint && t(hint)));
}

function choice(options, chosen) {
  return h("select", {}, options.map(([value, label]) => h("option", { value, selected: value === chosen }, label)));
}

function input(value, more) {
  return h("input", { value, autocapitalize: "none", spellcheck: "false", autocomplete: "off", ...more });
}

function freshPlan(group) {
  const there = heard().map((one) => one.name);
  const home = group?.nodes[0] ?? there.find((name) => name === model.view.node) ?? there[0];
  const instance = group?.instances[0];
  const name = model.view.groups.some((one) => one.name === model.view.cluster) ? "" : model.view.cluster;
  return {
    group: group?.name ?? name, instance: instance?.name ?? name, home, backup: there.find((one) => one !== home) ?? "", address: "",
    failover: (group?.failover ?? "AUTOMATIC").toLowerCase(), fallback: (group?.fallback ?? "MANUAL").toLowerCase(),
    timers: group ? "" : "fast", serviceDelay: "", fallbackHealthy: "", databases: "",
  };
}

function choose() {
  const { plan } = model;
  const group = alone().find((one) => one.name === model.from);
  const names = nodes().map((one) => [one.name, one.name]);
  const modes = (kind) => ["automatic", "manual"].map((mode) => [mode, t(`pairing.${kind}-${mode}`)]);
  const known = group?.instances.find((one) => one.name === plan.instance) ?? group?.instances[0];
  const databases = [...new Set(known?.databases.map((one) => one.name))];
  const loose = model.mistakes.filter((one) => !(one.field in plan));
  return h("form", { id: "plan", class: "card", "data-key": `plan-${model.from}`, "aria-label": t("pairing.step-choose") },
    alone().length > 0 && h("label", { class: "field" }, h("span", {}, t("pairing.what")), h("select", { id: "from" },
      [...alone().map((one) => [one.name, t("pairing.alone-group", { group: one.name, node: one.nodes[0] })]), [NEW, t("pairing.new-group")]]
        .map(([value, label]) => h("option", { value, selected: value === model.from }, label)))),
    h("div", { class: "fields" },
      field("group", input(plan.group, { required: true, maxlength: 128, readonly: Boolean(group) }), "pairing.group-hint"),
      field("instance", group ? choice(group.instances.map((one) => [one.name, one.name]), plan.instance)
        : input(plan.instance, { required: true, maxlength: 128 }), "pairing.instance-hint"),
      field("home", choice(names, plan.home), "pairing.home-hint"),
      field("backup", choice(names, plan.backup), "pairing.backup-hint"),
      field("address", input(plan.address, { placeholder: known?.addresses[0] ?? "10.77.0.100/24" }), known?.addresses.length ? "pairing.address-stays" : "pairing.address-hint"),
      field("databases", input(plan.databases, { placeholder: databases.join(", ") }), databases.length > 0 ? "pairing.databases-stay" : "pairing.databases-hint"),
      field("failover", choice(modes("failover"), plan.failover), "pairing.failover-hint"),
      field("fallback", choice(modes("fallback"), plan.fallback), "pairing.fallback-hint"),
      field("timers", choice([group && ["", t("pairing.timers-stay")], ["fast", t("pairing.timers-fast")], ["wan", t("pairing.timers-wan")], ["classic", t("pairing.timers-classic")]].filter(Boolean),
        plan.timers), "pairing.timers-hint"),
      field("serviceDelay", input(plan.serviceDelay, { placeholder: group?.timers?.["service-delay"] ?? "5s" }), "pairing.serviceDelay-hint"),
      field("fallbackHealthy", input(plan.fallbackHealthy, { placeholder: group?.timers?.["fallback-healthy"] ?? "1m" }), "pairing.fallbackHealthy-hint")),
    loose.length > 0 && h("ul", { class: "mistakes" }, loose.map((one) => h("li", {}, `${one.field} ${one.problem}: ${one.mend}`))),
    h("p", { class: "buttons" }, button("pairing.before", "join", "quiet"),
      h("button", { type: "submit", class: "main", disabled: model.busy }, t(model.busy ? "pairing.asking" : "pairing.compare"))));
}

function value(row, side) {
  const given = row[side];
  if (given === null || given === undefined) {
    return "–";
  }
  if (row.what === "clock") {
    const apart = Number(given) / 1000;
    return Math.abs(apart) < 0.1 ? t("members.exact") : t(apart > 0 ? "members.ahead" : "members.behind", { time: duration(Math.abs(apart)) });
  }
  return ["disk", "memory"].includes(row.what) ? bytes(Number(given)) : given;
}

function comparedTable(rows) {
  const { home, backup } = model.comparison;
  const tone = (row) => row.level !== "FITS" && TONES[row.level];
  return table({ kind: "compared", rows, key: (row) => row.what, tone, columns: [
    ["pairing.thing", (row) => h("strong", {}, t(`pairing.what-${row.what}`))], [{ text: home }, (row) => value(row, "home")],
    [{ text: backup }, (row) => tone(row) ? badge(tone(row), value(row, "backup")) : value(row, "backup")],
    ["pairing.mend", (row) => tone(row) && [t(`pairing.why-${row.what}`, { home, backup }), row.mend && [" ", command(row.mend)]]],
  ] });
}

function compare() {
  const { comparison, preview } = model;
  const open = comparison.rows.filter((row) => row.level !== "FITS");
  const fit = comparison.rows.filter((row) => row.level === "FITS");
  const tone = comparison.blocked ? "warn" : "good";
  const changes = preview.differences.filter((line) => !line.startsWith("!"));
  return [
    h("section", { class: `banner ${tone}`, "data-key": "result", role: "status" }, sign(tone),
      h("div", {}, h("h2", {}, t(comparison.blocked ? "pairing.blocked" : open.length > 0 ? "pairing.nearly" : "pairing.fits", { backup: comparison.backup })),
        h("p", {}, t(comparison.blocked ? "pairing.blocked-next" : "pairing.fits-next", { home: comparison.home, backup: comparison.backup }))),
      comparison.blocked ? button("pairing.again", "again", "main", { disabled: model.busy }) : button("pairing.pair", "pair", "main", { disabled: model.busy })),
    h("section", { class: "card", "data-key": "hosts", "aria-label": t("pairing.hosts") }, h("h2", {}, t("pairing.hosts")),
      open.length > 0 && comparedTable(open),
      h("details", { open: open.length === 0 }, h("summary", {}, t("pairing.others", { number: number(fit.length) })), comparedTable(fit))),
    h("section", { class: "card", "data-key": "file", "aria-label": t("pairing.file") }, h("h2", {}, t("pairing.file")),
      h("pre", { class: "diff", tabindex: 0, role: "group", "aria-label": t("pairing.file") },
        changes.map((line) => h("span", { class: { "+": "add", "-": "del" }[line[0]] ?? "change" }, line))),
      preview.differences.filter((line) => line.startsWith("!")).map((line) => h("p", { class: "because" }, line.slice(1).trim())),
      h("details", {}, h("summary", {}, t("pairing.whole")), h("pre", { class: "diff whole", tabindex: 0, role: "group", "aria-label": t("pairing.whole") }, preview.document)),
      h("p", { class: "actions" }, button("pairing.before", "choose", "quiet"))),
  ];
}

function copying() {
  const group = paired();
  if (!group) {
    return loading();
  }
  const ready = group.instances.length > 0 && group.instances.every((one) => one.promotable);
  const backup = group.nodes[1];
  return [
    h("section", { class: `banner ${ready ? "good" : "busy"}`, "data-key": "ready", role: "status" }, sign(ready ? "good" : "busy"),
      h("div", {}, h("h2", {}, t(ready ? "pairing.ready" : "pairing.getting-ready", { group: group.name, backup })),
        h("p", {}, t(ready ? "pairing.ready-next" : "pairing.getting-ready-next"))),
      ready && may("services.change") && button("builtin.offer", "services", "main"),
      ready && h("a", { class: "button", href: "index.html" }, t("page.overview"))),
    h("section", { class: "card", "data-key": "instances", "aria-label": t("pairing.step-copy") },
      table({ rows: group.instances, columns: [
        ["pairing.instance", (one) => h("strong", {}, one.name)], ["pairing.serves", (one) => one.active ?? "–"],
        ["pairing.second", (one) => [badge(one.promotable ? "good" : "busy", t(one.promotable ? "pairing.can" : "pairing.not-yet")),
          !one.promotable && one.headline && h("p", { class: "label" }, said(one.headline.what))]],
        ["databases.title", (one) => one.databases.length === 0 ? "–" : one.databases.filter((database) => database.node !== one.active).map((database) =>
          h("p", { "data-key": database.name }, database.name, ": ", database.role === "RESYNCING" ? replicaProgress(database) : word("role", database.role)))],
      ] })),
  ];
}

function services() {
  return [panel.render(), h("p", { class: "buttons", "data-key": "finish" }, h("a", { class: "button", href: "index.html" }, t("builtin.finish")))];
}

function applicationOffer() {
  return may("configuration.commands") && alone().length === 0 && h("p", { class: "card", "data-key": "application" },
    t("protect.offer"), " ", h("a", { id: "protect-offer", href: "protect.html" }, t("protect.title")));
}

function page() {
  const contents = { join, choose, compare, copy: copying, services }[model.step];
  return h("main", { id: "all" },
    h("div", { class: "notes", role: "status" }, complaints(model)),
    !model.view ? !model.problem && !model.silent && loading() : [
      stepList("pairing", STEPS, model.step), ["choose", "services"].includes(model.step) && applicationOffer(), contents(),
      model.step !== "services" && protectionLine(model.view, true), ["join", "choose"].includes(model.step) && teardownCard(model.view.groups),
    ]);
}

function draw() {
  $("name").textContent = t("pairing.title");
  document.title = `${t("pairing.title")} – Understudy`;
  if (isSignedIn()) {
    morph($("all"), page());
  }
}

function go(step) {
  model.step = step;
  model.problem = null;
  model.mistakes = [];
  if (step === "choose" && !model.plan) {
    model.from = alone()[0]?.name ?? NEW;
    model.plan = freshPlan(alone()[0]);
  }
  draw();
  window.scrollTo(0, 0);
}

async function read() {
  try {
    [model.view, model.invitation] = await Promise.all([ask("cluster"), readInvitation()]);
    model.silent = null;
    if (model.step === null) {
      go(firstStep());
    }
  } catch (failed) {
    model.silent = refused(failed);
  }
  draw();
}

// What is being filled in is left alone; what is compared is compared again, as it may have been mended.
async function watch() {
  for (let round = 1; ; round++) {
    await pause(document.hidden ? 20000 : 1000);
    if (!isSignedIn() || model.busy || !may("group.pair")) {
      continue;
    }
    if (model.step === "join" || model.step === "copy" || model.step === null) {
      await read();
    } else if (model.step === "services") {
      await panel.refresh();
    } else if (model.step === "compare" && model.comparison.blocked && round % 10 === 0) {
      await look();
    }
  }
}

const posted = (body) => ({ method: "POST", headers: { "Content-Type": "application/json" }, body: JSON.stringify(body) });

function sent() {
  return { ...model.plan, databases: model.plan.databases.split(/[\s,，、]+/).filter(Boolean) };
}

// A question that changes nothing is asked again: a node opens its port anew when a host has joined, and cuts what is under way.
async function question(path) {
  for (let left = 3; ; left--) {
    try {
      return await ask(path, posted(sent()), 25000);
    } catch (failed) {
      if (failed instanceof Refusal || left === 0) {
        throw failed;
      }
      await pause(1000);
    }
  }
}

// Asks for what would change, then for both hosts; a mistake leads back to its field.
async function look() {
  model.busy = true;
  model.problem = null;
  draw();
  try {
    const preview = await question("pairing?dryRun=true");
    const comparison = await question("pairing/comparison");
    Object.assign(model, { preview, comparison, mistakes: [], step: "compare" });
  } catch (failed) {
    const problems = failed instanceof Refusal ? failed.problem.problems : null;
    model.step = "choose";
    model.mistakes = problems ?? [];
    model.problem = problems ? null : refused(failed);
  }
  model.busy = false;
  draw();
  document.querySelector("[aria-invalid]")?.focus();
}

async function pair() {
  model.busy = true;
  draw();
  try {
    await ask(`pairing?version=${encodeURIComponent(model.preview.version)}`, posted(sent()), 30000);
    history.replaceState(null, "", `?group=${encodeURIComponent(model.plan.group)}`);
    model.step = "copy";
    model.problem = null;
    model.busy = false;
    await read();
  } catch (failed) {
    model.problem = refused(failed);
    model.busy = false;
    draw();
  }
}

async function act(deed) {
  try {
    model.invitation = await deed();
    model.problem = null;
  } catch (failed) {
    model.problem = refused(failed);
  }
  draw();
}

document.addEventListener("input", (event) => {
  if (event.target.closest("#plan") && event.target.name) {
    model.plan[event.target.name] = event.target.value;
  }
});
document.addEventListener("change", (event) => {
  if (event.target.id === "from") {
    model.from = event.target.value;
    model.plan = freshPlan(alone().find((one) => one.name === model.from));
    model.mistakes = [];
    draw();
  } else if (event.target.closest("#plan") && event.target.name) {
    model.plan[event.target.name] = event.target.value;
  }
});
document.addEventListener("submit", (event) => {
  if (event.target.id === "plan") {
    event.preventDefault();
    look();
  }
});
document.addEventListener("click", (event) => {
  const { what, line } = event.target.closest("button[data-what]")?.dataset ?? {};
  ({
    join: () => go("join"), choose: () => go("choose"), again: look, pair, services: () => go("services"),
    invite: () => act(() => invite([])), "end-invitation": () => act(endInvitation), copy: () => copyText(line, document.querySelector(".invitation .command")),
  })[what]?.();
});

function entered() {
  if (may("group.pair")) {
    read();
  } else {
    model.problem = t("pairing.not-allowed");
    draw();
  }
}

function left() {
  Object.assign(model, { view: null, step: null, invitation: null });
  forgetInvitation();
  panel.reset();
}

openPage({ entered, left, draw });
watch();
