// The page of settled splits: compares, exports and deletes the data of the node that lost.

import { buttons, openDialog } from "./dialog.js";
import { h, morph } from "./dom.js";
import { loadState, openPage, readUntilAnswered, refused } from "./frame.js";
import { may } from "./me.js";
import { ask, isSignedIn } from "./node.js";
import { bytes, minute, number, t } from "./text.js";

/**
 * @typedef {{ instance: string, database: string, state: string, bytes?: number, path?: string }} Copy
 * @typedef {{ id: string, partedAt: string, settledAt: string, winner: string, loser: string, copies: Copy[] }} Split
 * @typedef {{ name: string, onlyLoser: number, changed: number, onlyWinner: number, sample: string[] }} Table
 * @typedef {{ instance: string, database: string, outcome: string, problem?: string, tables: Table[] }} Database
 */

const LIST_LIMIT_MILLIS = 15000;
const WORK_LIMIT_MILLIS = 3600000;

/** @type {{ view: { splits: Split[], unanswered: string[] } | null, busy: boolean, silent: string | null, problem: string | null }} */
const model = { view: null, busy: false, silent: null, problem: null };

/** @type {Map<string, Database[]>} */
const reports = new Map();

/** @param {Split} split */
const path = (split) => `splits/${encodeURIComponent(split.id)}`;

/** @param {Split} split */
const summary = (split) => t("split.summary", { ...split, from: minute(split.partedAt), to: minute(split.settledAt) });

/** @param {Database} database */
function differences({ instance, database, outcome, problem, tables }) {
  return [
    h("h3", { class: problem ? "problem" : null }, t(`split.outcome.${outcome}`, { name: `${instance}/${database}`, problem, count: tables.length })),
    tables.map(({ name, onlyLoser, changed, onlyWinner, sample }) => [
      h("p", {}, t("split.table", { name, onlyLoser: number(onlyLoser), changed: number(changed), onlyWinner: number(onlyWinner) })),
      sample.length > 0 && h("pre", {}, sample.join("\n")),
    ]),
  ];
}

/** @param {Split} split */
function card(split) {
  /** @type {(action: string, label: string) => Element} */
  const button = (action, label) => h("button", { type: "button", "data-split": action, value: split.id, disabled: model.busy }, label);
  const report = reports.get(split.id);
  return h("section", { class: "card split", "data-key": split.id },
    h("h2", {}, summary(split)),
    split.copies.map((copy) =>
      h("p", {}, t(`split.copy.${copy.state}`, { name: `${copy.instance}/${copy.database}`, size: bytes(copy.bytes ?? 0), path: copy.path }))),
    h("p", { class: "buttons" },
      may("split.read") && [button("compare", t("split.compare")), button("export", t("split.export"))],
      may("instance.accept-loss") && button("drop", `${t("set-aside.drop")}…`)),
    report?.length === 0 ? h("p", {}, t("split.nothing")) : report?.map(differences));
}

function draw() {
  document.getElementById("name")?.replaceChildren(t("split.title"));
  document.title = `${t("split.title")} – Understudy`;
  if (isSignedIn()) {
    morph(document.getElementById("all"), h("main", { id: "all" },
      h("div", { class: "notes", role: "status" }, loadState(model), model.busy && h("p", {}, t("split.working"))),
      h("section", { class: "card" },
        h("p", {}, t("split.about")),
        model.view?.unanswered.map((node) => h("p", { class: "problem" }, t("split.unanswered", { node }))),
        model.view?.splits.length === 0 && h("p", {}, h("b", {}, t("split.none")))),
      model.view?.splits.map(card)));
  }
}

async function read() {
  model.view = await ask("splits", {}, LIST_LIMIT_MILLIS);
}

/** @param {Split} split */
async function download(split) {
  /** @type {Blob} */
  const archive = await ask(`${path(split)}/export`, { headers: { Accept: "application/zip" } }, WORK_LIMIT_MILLIS);
  // A ZIP archive ends with its directory and an end record, which an interrupted one lacks.
  const end = await archive.slice(-256).text();
  if (!end.includes("PK\x05\x06") || end.includes("INCOMPLETE")) {
    model.problem = t("split.incomplete");
  }
  const address = URL.createObjectURL(archive);
  h("a", { href: address, download: `understudy-split-${split.id}.zip` }).click();
  URL.revokeObjectURL(address);
}

/** @param {() => Promise<unknown>} request */
async function run(request) {
  Object.assign(model, { busy: true, problem: null });
  draw();
  try {
    await request();
    await read();
  } catch (failed) {
    model.problem = refused(failed);
  }
  model.busy = false;
  draw();
}

/** @type {Record<string, (split: Split) => unknown>} */
const ACTIONS = {
  compare: (split) => run(async () => reports.set(split.id, (await ask(path(split), {}, WORK_LIMIT_MILLIS)).databases)),
  export: (split) => run(() => download(split)),
  drop: (split) => openDialog(
    [h("h2", {}, summary(split)), h("p", { class: "problem" }, t("set-aside.confirm")), buttons(t("set-aside.drop"), true)],
    () => run(() => ask(path(split), { method: "DELETE" }, WORK_LIMIT_MILLIS)), undefined),
};

document.addEventListener("click", ({ target }) => {
  if (target instanceof HTMLButtonElement && target.dataset.split) {
    const split = model.view?.splits.find((one) => one.id === target.value);
    if (split) {
      ACTIONS[target.dataset.split](split);
    }
  }
});

openPage({ entered: () => readUntilAnswered({ model, read, draw }), left: () => reports.clear(), draw });
