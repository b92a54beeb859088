// The page of copies: whether a failover now would lose much, what runs, when the next run begins, and what is kept.

import { withCommands } from "./command.js";
import { chart, size, took } from "./copychart.js";
import { copyFinding, host, isRunning, progress, standbyCopy, unpackableCopy } from "./copies.js";
import { COPY_ACTIONS, copy, watchCopies } from "./copying.js";
import { applyPlan, checkPlan, dropPlan, isPlanChanged, plan, readPlan, typeInPlan } from "./copyplan.js";
import { h, morph } from "./dom.js";
import { eventText } from "./event.js";
import { complaints, openPage, pause, refused } from "./frame.js";
import { banner, linkTo } from "./headline.js";
import { list } from "./list.js";
import { loading } from "./loading.js";
import { hideWhatIsNotAllowed } from "./me.js";
import { Refusal, ask, isSignedIn } from "./node.js";
import { badge, sign } from "./parts.js";
import { severity } from "./situation.js";
import { sortBy } from "./sortkey.js";
import { table } from "./table.js";
import { bytes, caller, clock, duration, message, minute, number, said, t, word } from "./text.js";

const SHOWN = 14;
// What did not begin is told of for two weeks.
const MISSED_FOR = 14 * 86400000;
const $ = (id) => document.getElementById(id);

const model = {
  // Whether it is known who is there, and with it what they may do.
  entered: false,
  // As copying.js wants it: the cluster's view, and what was told of the copies by instance.
  view: null, copies: {}, operation: null,
  name: new URLSearchParams(location.search).get("instance"),
  // What both nodes keep and remember of the chosen instance; null until the first answer.
  history: null, missed: [],
  older: false, applied: null, silent: null, problem: null,
};

const copied = () => model.view.groups.flatMap((group) => group.instances).filter((one) => one.copies);
const told = () => model.copies[model.name];
const pathOf = (name) => `instances/${encodeURIComponent(name)}/copies`;

const backups = () => (model.history?.runs ?? []).filter((run) => run.kind === "BACKUP" && run.ended);
const lastGood = () => backups().find((run) => run.state === "DONE");

// The part of the newest run that copied a database well.
function lastPart(name) {
  for (const run of backups()) {
    const part = run.parts.find((one) => one.database === name && one.state === "DONE");
    if (part) {
      return part;
    }
  }
  return null;
}

const secondsOf = (steps) => steps.reduce((sum, step) => sum + step.millis, 0) / 1000;

function lasts(name) {
  const steps = lastPart(name)?.passed ?? [];
  return steps.length > 0 ? duration(secondsOf(steps)) : null;
}

// Whether anybody serves comes before whether the copies are in order.
function headline(instance) {
  const first = instance.headline;
  return first && (first.gravity === "ALARM" || !instance.active)
    ? banner({ severity: severity(instance), what: first.what, next: first.next }, h("p", {}, linkTo(instance.name)))
    : aboutCopies(instance);
}

function aboutCopies(instance) {
  const now = told();
  const found = copyFinding(instance, now);
  const standby = now.nodes.find((one) => one.node !== now.active)?.node;
  const oldest = Math.max(...now.databases.filter((one) => one.level !== "OFF").map((one) => one.ageSeconds ?? 0), 0);
  const cold = now.databases.some((one) => one.cold && one.level !== "OFF");
  const tone = found ? found.severity : isRunning(now) ? "busy" : "good";
  return h("section", { class: `banner ${tone}`, "data-key": "headline", role: "status" },
    sign(tone),
    h("div", {},
      h("p", { class: "severity" }, t(found ? "generations.do" : isRunning(now) ? "generations.under-way" : "generations.nothing")),
      h("h2", {}, found ? said(found.what) : t("generations.serves", { active: now.active ?? "–", instance: instance.name })),
      h("p", { class: "advice" }, found ? withCommands(said(found.next))
        : cold ? t("generations.loses", { time: duration(oldest), standby: standby ?? "–" })
          : t("generations.newest", { time: duration(oldest) }))));
}

const button = (kind, key, main, more) => h("button", {
  type: "button", "data-do": kind, "data-instance": model.name, class: main ? "main" : null, ...more,
}, t(key));

function link(name, key) {
  const member = model.view.members.find((one) => one.name === name);
  return member && h("a", {
    class: "button",
    href: `${location.protocol}//${host(member.address)}${location.port ? `:${location.port}` : ""}/copies.html?instance=${encodeURIComponent(model.name)}`,
  }, t(key, { node: name }));
}

// What can be done on the node of this page, and where the rest is done.
function actions() {
  const now = told();
  const run = now.runs.find((one) => one.state === "RUNNING" && one.node === now.node);
  const here = now.databases.map((one) => standbyCopy(now, one)).filter(Boolean);
  const other = now.nodes.find((one) => one.node !== now.node)?.node;
  const serves = now.active === now.node;
  const kept = now.databases.some((one) => one.copies.some((each) => each.node === now.node && each.sets > 0));
  return h("p", { class: "actions" },
    serves && !isRunning(now) && button("BACKUP", "copies.back-up-now", true),
    run && button("STOP_RUN", "copies.stop", false, { "data-run": run.id }),
    !run && here.some((one) => one.sets > 0) && button("RESTORE", "copies.restore", here.some((one) => one.waitingSet)),
    !run && now.databases.some((one) => unpackableCopy(now, one)?.sets > 0) && button("UNPACK", "copies.unpack"),
    !run && here.some((one) => one.previous) && button("BACK", "copies.back"),
    !run && kept && button("DRILL", "generations.try"),
    other && now.active && link(other, serves ? "generations.restore-there" : "generations.back-up-there"));
}

function stepLine(step, time) {
  return h("li", {}, word("copystep", step.step), " ", h("small", {},
    [step.node, step.bytes > 0 && bytes(step.bytes), duration(step.millis / 1000), time && t("generations.last-time", { time })]
      .filter(Boolean).join(" · ")));
}

function lastTime(part, step) {
  const same = (lastPart(part.database)?.passed ?? []).filter((one) => one.step === step);
  return same.length > 0 ? duration(secondsOf(same)) : null;
}

function partState(part) {
  const expected = lastTime(part, part.step);
  return [
    part.state === "RUNNING" ? progress(part) : badge(part.state === "DONE" ? "good" : "warn", t(`generations.${part.state}`)),
    part.state === "RUNNING" && part.bytes > 0 && h("small", {}, part.ofBytes
      ? t("generations.of", { done: bytes(part.bytes), all: bytes(part.ofBytes) }) : bytes(part.bytes)),
    part.state === "RUNNING" && expected && h("small", {}, part.bytes > 0 && " · ", t("generations.last-time", { time: expected })),
    part.problem && h("p", { class: "problem" }, message(part), " ", part.next && withCommands(message(part, "next"))),
  ];
}

const PART_COLUMNS = [
  ["databases.name", (part) => h("strong", {}, part.database)], ["generations.now", partState],
  ["generations.so-far", (part) => part.passed.length === 0 ? "–"
    : h("ol", { class: "passed" }, part.passed.map((step) => stepLine(step, lastTime(part, step.step))))],
];

const asker = (run) => run.by === "SCHEDULE" ? t("generations.by-schedule") : run.by === "ARRIVAL" ? t("generations.by-arrival")
  : run.by === "MOVE" ? t("generations.by-move") : t("generations.by", { by: caller(run.by) });

function running() {
  const under = told().runs.filter((run) => run.state === "RUNNING");
  const last = lastGood();
  return h("section", { class: "card", "data-key": "runs", "aria-label": t("generations.run") },
    under.length === 0 ? [h("h2", {}, t("generations.idle")),
      last && h("p", { class: "label" }, t("generations.took", {
        begun: minute(last.begun), time: duration(took(last)), size: bytes(size(last)),
      }))] : under.map((run) => [
      h("h2", {}, t("generations.run-of", { action: t(`action.${run.kind}`), time: clock(run.begun) }), " ", h("small", {}, asker(run))),
      table({ kind: "parts", rows: run.parts, key: (part) => part.database, columns: PART_COLUMNS }),
    ]),
    actions());
}

// The sets of one run belong together; one whose run nobody remembers stands alone.
function generations() {
  const runOf = new Map(model.history.runs.filter((run) => run.kind === "BACKUP")
    .flatMap((run) => run.parts.filter((part) => part.set).map((part) => [part.set, run])));
  const all = new Map();
  for (const set of model.history.sets) {
    const run = runOf.get(set.id);
    const key = run?.id ?? set.id;
    const one = all.get(key) ?? { key, run, time: run?.begun ?? set.taken, sets: new Map() };
    one.sets.set(set.id, [...one.sets.get(set.id) ?? [], set]);
    all.set(key, one);
  }
  return [...all.values()].sort((a, b) => b.time.localeCompare(a.time));
}

function trial(sets) {
  const drills = sets.flat().map((set) => set.drill).filter(Boolean);
  const bad = drills.find((drill) => !drill.passed);
  const live = sets.flat().find((set) => set.restored);
  const real = drills.filter((drill) => drill.passed && drill.millis > 0).at(0);
  return bad ? [badge("warn", t("generations.untrue")), " ", h("small", {}, bad.problem && message(bad))]
    : live ? badge("good", t("generations.live", { node: live.node }))
      : real ? [badge("good", t("generations.true")), " ", h("small", {}, minute(real.time))]
        : drills.length > 0 ? badge("good", t("generations.was-live")) : h("small", {}, t("generations.untried"));
}

const nodesOf = (sets) => [...new Set(sets.flat().map((set) => set.node))].sort().join(", ");
const stored = (sets) => sets.reduce((sum, [one]) => sum + one.storedBytes, 0);

function setLine(same) {
  const [set] = same;
  return h("li", { "data-key": set.id }, h("strong", {}, set.database), " ",
    h("small", {}, `${clock(set.taken)} · ${bytes(set.storedBytes)} · ${nodesOf([same])} `), trial([same]));
}

function kept() {
  const all = model.history === null ? [] : generations().map((one) => ({ ...one, sets: [...one.sets.values()] }));
  const rows = model.older ? all : all.slice(0, SHOWN);
  const use = new Map();
  (model.history?.sets ?? []).forEach((set) => use.set(set.node, (use.get(set.node) ?? 0) + set.storedBytes));
  return list({
    name: "kept", title: "generations.kept", titled: true, kind: "kept", rows, total: all.length, key: (one) => one.key,
    empty: model.history === null ? "copies.loading" : "generations.none",
    about: [[...use].map(([node, size]) => t("generations.room", { node, size: bytes(size) })).join(" · "),
      (model.history?.silent ?? []).map((node) => h("p", { class: "because" }, t("copies.silent", { node })))],
    columns: [
      ["generations.from", ({ time }) => sortBy(time, minute(time))], ["generations.size", ({ sets }) => sortBy(stored(sets), bytes(stored(sets)))],
      ["generations.duration", ({ run }) => run?.ended ? sortBy(took(run), duration(took(run))) : "–"], ["generations.where", ({ sets }) => nodesOf(sets)],
      ["generations.tried", ({ sets }) => [trial(sets),
        h("details", {}, h("summary", {}, h("small", {}, t("generations.databases", { number: number(sets.length) }))),
          h("ul", { class: "passed" }, sets.map(setLine)))]],
    ],
    footer: rows.length < all.length && h("p", { class: "actions" },
      h("button", { type: "button", class: "quiet", "data-what": "older" }, t("generations.older", { number: number(all.length - SHOWN) }))),
  });
}

// Each failure with its reason, and whether a later run has made it good; and runs that did not begin in time.
function troubles() {
  const failed = (model.history?.runs ?? []).flatMap((run) => run.parts.filter((part) => part.state === "FAILED").map((part) => ({ run, part })));
  if (failed.length + model.missed.length === 0) {
    return null;
  }
  const later = ({ run, part }) => model.history.runs.findLast((one) => one.kind === run.kind && one.begun > run.begun
    && one.parts.some((each) => each.database === part.database && each.state === "DONE"));
  return h("section", { class: "card", "data-key": "troubles", "aria-label": t("generations.failed") },
    h("h2", {}, t("generations.failed")),
    h("ul", { class: "mistakes" }, failed.slice(0, 10).map(({ run, part }) => {
      const mended = later({ run, part });
      return h("li", { "data-key": `${run.id}-${part.database}` },
        h("p", {}, h("strong", {}, t("generations.failure", {
          time: minute(run.begun), database: part.database, action: t(`action.${run.kind}`),
        })), " ", mended && badge("good", t("generations.mended", { time: minute(mended.begun) }))),
        h("p", { class: mended ? null : "problem" }, message(part)),
        part.next && !mended && h("p", {}, t("next.label"), ": ", withCommands(message(part, "next"))));
    }), model.missed.map((event) => h("li", { "data-key": `event-${event.number}` }, h("p", {}, eventText(event))))));
}

function operation() {
  const view = model.operation?.view;
  return view && h("section", { class: "note alarm", role: "alert" }, sign("alarm"), h("div", {},
    h("p", {}, view.message), view.next && h("p", {}, t("next.label"), ": ", withCommands(view.next))));
}

function chooser(all) {
  return all.length > 1 && h("label", { class: "chooser" }, h("span", { class: "label" }, t("generations.of-instance")), " ",
    h("select", { id: "instance" }, all.map((one) => h("option", { value: one.name, selected: one.name === model.name }, one.name))));
}

function page() {
  if (model.view === null) {
    return h("main", { id: "all" }, model.silent ? h("div", { class: "notes", role: "status" }, complaints(model)) : loading());
  }
  const all = copied();
  const instance = all.find((one) => one.name === model.name);
  const now = told();
  return h("main", { id: "all" },
    h("div", { class: "notes", role: "status" },
      complaints(model),
      model.applied && h("p", { class: "note good" }, t("configuration.applied", { version: model.applied })),
      operation()),
    !instance ? h("p", { class: "card" }, t("generations.no-instance"))
      : h("div", { class: "copies-page", "data-key": `of-${model.name}`, "data-copies": model.name },
        chooser(all),
        !now?.databases ? h("p", { class: now ? "card problem" : "card" }, now?.detail ?? t("copies.loading")) : [
          headline(instance), running(),
          plan(now, now.nodes.find((one) => one.node !== now.active)?.node ?? "–", lasts),
          h("div", { class: "two halves", "data-key": "two" }, chart(backups()), kept()),
          troubles()]));
}

function draw() {
  $("name").textContent = t("copies.page");
  document.title = `${t("copies.page")} – Understudy`;
  if (isSignedIn()) {
    morph($("all"), page());
    hideWhatIsNotAllowed($("all"));
  }
}

const notBegun = (kind, instance, failed) => ({
  message: failed instanceof Refusal ? failed.problem.detail : t("operation.unknown"), next: failed.problem?.next ?? null,
});

async function readHistory() {
  const name = model.name;
  const since = new Date(Date.parse(model.view.time) - MISSED_FOR).toISOString();
  const [history, events] = await Promise.all([ask(`${pathOf(name)}/history`),
    ask(`events?limit=3&since=${encodeURIComponent(since)}&code=COPY_MISSED&instance=${encodeURIComponent(name)}`)]);
  if (name === model.name) {
    model.history = history;
    model.missed = events;
  }
}

// Everything that is read once for an instance.
const readAll = () => Promise.all([readHistory(), readPlan(model.view, model.name)]);

// Begins anew with an instance: what was typed goes.
function turnTo(name) {
  Object.assign(model, { name, history: null, older: false, problem: null });
  dropPlan();
}

async function choose(name) {
  turnTo(name);
  draw();
  try {
    await readAll();
  } catch (failed) {
    model.silent = refused(failed);
  }
  draw();
  // The fields show what is in force again, also where something had been typed.
  $("plan")?.reset();
}

async function watchCluster() {
  let before = "";
  let rounds = 0;
  for (;;) {
    if (model.entered) {
      try {
        if (model.view === null || model.silent || rounds % 3 === 0) {
          model.view = await ask("cluster");
        }
        const all = copied();
        // A run that has ended has brought new copies.
        const ended = JSON.stringify((told()?.runs ?? []).map((run) => [run.id, run.state]));
        if (all.length > 0 && !all.some((one) => one.name === model.name)) {
          turnTo(all[0].name);
        }
        if (all.length > 0 && model.history === null) {
          draw();
          await readAll();
        } else if (all.length > 0 && (ended !== before || rounds % 60 === 0)) {
          await readHistory();
          before = ended;
        }
        model.silent = null;
      } catch (failed) {
        model.silent = refused(failed);
      }
      draw();
      rounds++;
    }
    await pause(document.hidden ? 10000 : 1000);
  }
}

async function apply() {
  const failed = async (refusal) => {
    const overtaken = refusal.problem?.code === "CONFIGURATION_CHANGED";
    if (overtaken) {
      await followPlan();
    }
    // To read it again is the next step that the node names, and done.
    model.problem = overtaken ? refusal.problem.detail : refused(refusal);
    draw();
  };
  model.problem = null;
  try {
    model.problem = await applyPlan(told(), async (version) => {
      model.applied = version;
      model.copies[model.name] = await ask(pathOf(model.name));
      await choose(model.name);
    }, failed) ?? null;
    draw();
  } catch (refusal) {
    await failed(refusal);
  }
}

// Holds what was typed against the configuration that somebody else has applied.
async function followPlan() {
  try {
    await readPlan(model.view, model.name);
    model.copies[model.name] = await ask(pathOf(model.name));
    await checkPlan(told());
  } catch (failed) {
    model.silent = refused(failed);
  }
}

let typing;
function typed(event) {
  if (typeInPlan(event.target)) {
    model.applied = null;
    draw();
    clearTimeout(typing);
    typing = setTimeout(async () => {
      await checkPlan(told());
      draw();
    }, 400);
  }
}
document.addEventListener("input", typed);
document.addEventListener("change", (event) => {
  typed(event);
  if (event.target.id === "instance") {
    choose(event.target.value);
  }
});
document.addEventListener("submit", (event) => {
  if (event.target.id === "plan") {
    event.preventDefault();
  }
});
document.addEventListener("click", (event) => {
  const data = event.target.closest("button")?.dataset ?? {};
  if (COPY_ACTIONS.includes(data.do)) {
    copy(data, { model, ask, draw, notBegun });
  }
  ({ apply, older: () => {
    model.older = true;
    draw();
  }, drop: () => choose(model.name) })[data.what]?.();
});
window.addEventListener("beforeunload", (event) => {
  if (isPlanChanged(told())) {
    event.preventDefault();
  }
});

function left() {
  Object.assign(model, { entered: false, view: null, copies: {}, operation: null, history: null, missed: [] });
}

async function begin() {
  await openPage({ entered: () => Object.assign(model, { entered: true, silent: null, history: null }), left, draw });
  watchCluster();
  watchCopies({ model, ask, draw });
}

begin();
