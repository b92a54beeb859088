// The Backups page: loads its data and runs its actions.

import { buttons, openDialog } from "../page/dialog.js";
import { h, morph } from "../page/dom.js";
import { complaints, openPage, pause, refused } from "../page/frame.js";
import { confirmAction } from "../page/listing.js";
import { loading } from "../page/loading.js";
import { may } from "../page/me.js";
import { Refusal, isSignedIn } from "../page/node.js";
import { download, request } from "../page/request.js";
import { clock, t } from "../page/text.js";
import { coverageCard, isReplicated, nameOf } from "./coverage.js";
import { askPassphrase } from "./passphrase.js";
import { askReplace, askRestore, restoredCard } from "./recovery.js";
import { ScheduleForm } from "./schedule.js";
import { archiveCard, restoreCard, runNote, statusBanner } from "./sections.js";

/**
 * @typedef {object} Model
 * @property {import("./status.js").Status | null} status
 * @property {import("./sections.js").Archives | null} list
 * @property {import("./status.js").Run | null} run the last one that was started on this page
 * @property {{ runs: import("./status.js").Run[], restored: import("./recovery.js").Restored[] } | null} activity
 * @property {string | null} silent why the data could not be loaded
 * @property {string | null} problem why the last action failed
 */

const POLL_MILLIS = 1000;
const IDLE_POLLS = 5;

/** @returns {Model} */
const emptyModel = () => ({ status: null, list: null, activity: null, run: null, silent: null, problem: null });

let model = emptyModel();
/** @type {Set<string>} */
const downloads = new Set();
const schedule = new ScheduleForm(draw, refresh);

/** @param {string} name */
const pathOf = (name) => `cluster-backup/archives/${encodeURIComponent(name)}`;

/** @param {string} id */
const restoredPath = (id) => `cluster-backup/restores/${encodeURIComponent(id)}`;

const running = () => model.run?.state === "RUNNING" ? model.run : model.status?.running ?? model.activity?.runs.find(({ state }) => state === "RUNNING");

const databases = () => model.status?.stores.filter(isReplicated) ?? [];

function draw() {
  document.getElementById("name")?.replaceChildren(t("clusterbackup.title"));
  document.title = `${t("clusterbackup.title")} – Understudy`;
  if (!isSignedIn()) {
    return;
  }
  const { status, list, activity, silent } = model;
  const busy = Boolean(running());
  // The banner already reports a failed backup.
  const run = running() ?? (model.run?.id === status?.lastFailure?.id && status?.state === "FAILED" ? null : model.run);
  morph(document.getElementById("all"), h("main", { id: "all" },
    status ? statusBanner(status, busy) : !silent && loading(),
    h("div", { class: "notes", role: "status", "data-key": "notes" }, complaints(model), run && runNote(run)),
    activity?.restored.map((restored) => restoredCard(restored, busy)),
    status && coverageCard(status, busy),
    list && archiveCard(list, busy, downloads, databases().length > 0),
    schedule.render(),
    status && restoreCard(status.offSite, list?.archives[0]?.name)));
}

async function refreshRun() {
  const run = model.run;
  if (run?.state === "RUNNING") {
    try {
      model.run = await request("GET", `cluster-backup/runs/${encodeURIComponent(run.id)}`);
    } catch (failure) {
      if (!(failure instanceof Refusal) || failure.problem.status !== 404) {
        throw failure;
      }
      // The node has restarted since.
      model.run = null;
      model.problem = refused(failure);
    }
  }
}

async function refresh() {
  try {
    await refreshRun();
    // First, because it has the node ask the others.
    model.activity = may("backup.read") ? await request("GET", "cluster-backup/activity") : null;
    model.status = await request("GET", "cluster-backup");
    if (may("backup.read")) {
      [model.list, schedule.stored] = await Promise.all([request("GET", "cluster-backup/archives"), request("GET", "cluster-backup/schedule")]);
    }
    model.silent = null;
  } catch (failure) {
    model.silent = refused(failure);
  }
  draw();
}

async function poll() {
  for (let round = 1; ; round++) {
    await pause(POLL_MILLIS);
    if (isSignedIn() && !document.hidden && (running() || model.silent || round % IDLE_POLLS === 0)) {
      await refresh();
    }
  }
}

/**
 * @param {string} path
 * @param {object} body
 */
async function startRun(path, body) {
  model.run = await request("POST", path, body);
  model.problem = null;
  window.scrollTo(0, 0);
  await refresh();
}

/** @param {() => Promise<unknown>} work */
async function attempt(work) {
  model.problem = null;
  try {
    await work();
  } catch (failure) {
    model.problem = refused(failure);
    window.scrollTo(0, 0);
  }
  await refresh();
}

const hasDefault = () => schedule.stored?.passphraseSet ?? false;

/** @param {import("./recovery.js").Choice} choice */
function restore(choice) {
  const byName = new Map([...model.list?.offSite ?? [], ...model.list?.archives ?? []].map((archive) => [archive.name, archive]));
  const archives = [...byName.values()].sort((a, b) => Date.parse(b.created) - Date.parse(a.created));
  askRestore({ databases: databases(), archives, restored: model.activity?.restored ?? [], hasDefault: hasDefault() }, choice,
    (body) => startRun("cluster-backup/restores", body));
}

/** @type {Record<string, (name: string) => unknown>} */
const ACTIONS = {
  create: () => askPassphrase({
    title: t("clusterbackup.create-title"), text: t("clusterbackup.contents"), confirm: t("clusterbackup.create"), isNew: true, hasDefault: hasDefault(),
  }, (body) => startRun("cluster-backup/archives", body)),
  verify: (name) => askPassphrase({
    title: t("clusterbackup.verify-title"), text: t("clusterbackup.verify-about", { archive: name }), confirm: t("clusterbackup.verify"),
    isNew: false, hasDefault: hasDefault(),
  }, (body) => startRun(`${pathOf(name)}/verify`, body)),
  restore: (database) => restore({ database, archive: "" }),
  "restore-archive": (archive) => restore({ database: nameOf(databases()[0]), archive }),
  replace: (id) => {
    const restored = model.activity?.restored.find((one) => one.id === id);
    return restored && askReplace(restored, () => attempt(() => startRun(`${restoredPath(id)}/replace`, {})));
  },
  discard: (id) => {
    const restored = model.activity?.restored.find((one) => one.id === id);
    return restored && confirmAction(t("clusterbackup.restored", { database: nameOf(restored), time: clock(restored.time) }),
      "clusterbackup.discard-why", "clusterbackup.discard", async () => {
        await request("DELETE", restoredPath(id));
        model.run = null;
        await refresh();
      });
  },
  drill: () => askPassphrase({
    title: t("clusterbackup.drill-title"), text: t("clusterbackup.drill-about"), confirm: t("clusterbackup.drill"), isNew: false, hasDefault: hasDefault(),
  }, (body) => startRun("cluster-backup/drills", body)),
  compare: (instance) => attempt(() => startRun("cluster-backup/content-checks", { instance })),
  download: (name) => attempt(() => {
    downloads.add(name);
    draw();
    return download(pathOf(name), "application/octet-stream", name).finally(() => downloads.delete(name));
  }),
  delete: (name) => openDialog([
    h("h2", {}, t("clusterbackup.delete-title")), h("p", {}, t("clusterbackup.delete-about", { archive: name })), buttons(t("clusterbackup.delete"), true),
  ], () => attempt(async () => {
    await request("DELETE", pathOf(name));
    model.run = model.run?.archive === name ? null : model.run;
  }), undefined),
};

document.addEventListener("click", ({ target }) => {
  if (target instanceof HTMLButtonElement && target.dataset.backup) {
    ACTIONS[target.dataset.backup](target.value);
  }
});

function left() {
  model = emptyModel();
  schedule.stored = null;
  schedule.reset();
}

openPage({ entered: refresh, left, draw }).then(poll);
