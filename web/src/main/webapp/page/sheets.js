// Spreadsheets: first what a file would change, row by row what is wrong with it, then all of it or nothing.

import { h } from "./dom.js";
import { ENCODINGS, isEncodingMismatch, legacyEncoding } from "./encodings.js";
import { $ } from "./form.js";
import { list } from "./list.js";
import { attempt, confirmAction, reload, small } from "./listing.js";
import { ask } from "./node.js";
import { columnChoices, isMapped, parsedRows, showChoices, withChoice } from "./sheetcolumns.js";
import { isBusy, progressDisplay, runJob, withProgress } from "./sheetjob.js";
import { sortBy } from "./sortkey.js";
import { table } from "./table.js";
import { caller, minute, number, t } from "./text.js";

const UNDO_MILLIS = 600000;

const AUTOMATIC = { columns: ["auto"], headingRow: "" };

// `mapped` is the last preview with the choice that led to it. It stays while the next is loaded, or if that is refused.
// `encoding` is empty until the user chooses one, or is `offered` one for a file that is not UTF-8.
const model = { file: null, encoding: "", offered: false, choice: AUTOMATIC, mapped: null, report: null, past: [], done: false };
let hooks = {};
let drawn = 0;
let queue = Promise.resolve();

export async function readSheets(part, kind) {
  model.past = (await ask(`${part}/imports`)).filter((one) => one.kind === kind);
}

// One job at a time: quick changes to the mapping must not use up the node's job slots.
function inTurn(work) {
  queue = queue.then(work, work);
  return queue;
}

function upload(dryRun) {
  const { columns, headingRow } = model.choice;
  return runJob(hooks.part, { kind: hooks.kind, dryRun, encoding: model.encoding, columns: columns.join(), headingRow }, model.file);
}

function faults(report) {
  return [
    h("p", { class: "because" }, t("sheet.faulty", { rows: number(report.faultyRows) })),
    table({ rows: report.faults, columns: [
      ["sheet.row", (one) => one.row], ["sheet.column", (one) => t(`${hooks.part}.${one.field}`)],
      ["sheet.there", (one) => one.value || "–"], ["sheet.instead", (one) => t(`sheet.fault-${one.code}`)]] }),
    new Set(report.faults.map((one) => one.row)).size < report.faultyRows && h("p", { class: "label" }, t("sheet.more-faults")),
  ];
}

function preview() {
  const { report } = model;
  const changes = report.made + report.changed;
  return h("div", { class: "says" },
    h("div", { role: "status", class: "says" },
      h("p", {}, h("strong", {}, model.file.name), " ", t(model.done ? "sheet.brought" : "sheet.would-bring",
        { rows: number(report.rows), made: number(report.made), changed: number(report.changed), same: number(report.same) })),
      report.sample.length > 0 && h("p", { class: "label" }, t("sheet.read-as", { encoding: report.encoding, names: report.sample.join(", ") })),
      report.ignored.length > 0 && h("p", { class: "label" }, t("sheet.ignored", { columns: report.ignored.join(", ") })),
      report.newGroups.length > 0 && h("p", { class: "because" }, t("sheet.new-groups", { groups: report.newGroups.join(", ") })),
      report.faultyRows > 0 && faults(report)),
    !model.done && parsedRows(hooks.part, report),
    !model.done && report.faultyRows === 0 && changes > 0 && h("p", { class: "actions" },
      h("button", { type: "button", "data-sheet": "bring", disabled: isBusy() }, t("sheet.bring", { count: number(changes) }))));
}

function past() {
  return list({
    name: "imports", title: "sheet.past", titled: true, rows: model.past,
    columns: [
      ["sheet.when", (one) => sortBy(one.at, minute(one.at))], ["sheet.by", (one) => caller(one.who)],
      ["sheet.rows", (one) => [number(one.rows), Boolean(one.undone) && small(t("sheet.undone", { at: minute(one.undone), left: number(one.left) }))]],
    ],
    menu: (one) => !one.undone && h("button", { type: "button", class: "quiet", "data-sheet": "undo", "data-id": one.id, disabled: isBusy() }, t("sheet.undo")),
  });
}

export function sheets(part, kind) {
  if (kind !== hooks.kind) {
    Object.assign(model, { file: null, mapped: null, report: null });
  }
  hooks = { part, kind };
  // A new key replaces the fields, so that the same file can be chosen again. An empty field stays, as it may be in use.
  return [h("section", { class: "card", "aria-label": t("sheet.title"), "data-key": `sheets-${model.file ? drawn++ : kind}` },
    h("h2", {}, t("sheet.title")),
    h("p", { class: "label" }, t(`${part}.sheet-${kind}`)),
    h("div", { class: "file" },
      h("label", {}, h("span", { class: "label" }, t("sheet.file")), h("input", { type: "file", id: "sheet-file", accept: ".csv,.txt,.tsv,.xlsx" })),
      model.file && h("label", {}, h("span", { class: "label" }, t("sheet.encoding")), h("select", { id: "sheet-encoding" },
        ENCODINGS.map((one) => h("option", { value: one, selected: one === model.encoding }, one))))),
    model.offered && model.mapped && !model.done
      && h("p", { id: "sheet-offered", class: "because", role: "status" }, t("sheet.offered", { name: model.file.name, encoding: model.encoding })),
    model.mapped && !model.done && columnChoices(hooks.part, model.mapped.report),
    model.report && isMapped(model.report) && preview(),
    progressDisplay()),
  model.past.length > 0 && past()];
}

async function look(choice) {
  const { file, encoding } = model;
  const isCurrent = () => file === model.file && encoding === model.encoding && choice === model.choice;
  Object.assign(model, { choice, report: null, done: false });
  await attempt(async () => {
    try {
      const report = await inTurn(() => isCurrent() && upload(true));
      if (isCurrent()) {
        model.mapped = { report, choice };
      }
    } catch (failure) {
      if (!isEncodingMismatch(failure) || encoding !== "" || !isCurrent()) {
        throw failure;
      }
      Object.assign(model, { encoding: legacyEncoding(), offered: true });
    } finally {
      if (isCurrent() && model.mapped) {
        Object.assign(model, model.mapped);
      }
    }
  });
  if (model.offered && encoding === "" && file === model.file && !model.mapped) {
    await look(choice);
  } else if (model.mapped?.choice === model.choice) {
    showChoices(model.mapped.report);
  }
}

document.addEventListener("change", (event) => {
  const { id, value, dataset } = event.target;
  if (id === "sheet-file" && event.target.files.length > 0) {
    Object.assign(model, { file: event.target.files[0], encoding: "", offered: false, mapped: null });
    look(AUTOMATIC);
  } else if (id === "sheet-encoding") {
    Object.assign(model, { encoding: $("sheet-encoding").value, mapped: null });
    if (model.file) {
      look(AUTOMATIC);
    }
  } else if (id === "sheet-heading-row") {
    look({ ...model.choice, headingRow: value });
  } else if (id.startsWith("sheet-column-")) {
    look({ ...model.choice, columns: withChoice(model.choice.columns, Number(dataset.column), value) });
  }
});

document.addEventListener("click", (event) => {
  const { sheet, id } = event.target.closest("button[data-sheet]")?.dataset ?? {};
  // Without a report, the preview on the page is of an earlier choice.
  if (sheet === "bring" && model.report) {
    attempt(async () => {
      const previewed = model.report;
      const report = await inTurn(() => upload(false));
      // The user may have chosen another file or mapping meanwhile.
      if (model.report === previewed) {
        Object.assign(model, { report, done: report.id > 0 });
      }
      await reload();
    });
  } else if (sheet === "undo") {
    // The dialog closes at once, because the page shows the progress.
    confirmAction(t("sheet.undo-title", { id }), "sheet.undo-why", "sheet.undo", () => void attempt(async () => {
      await inTurn(() => withProgress("UNDOING", () => ask(`${hooks.part}/imports/${id}`, { method: "DELETE" }, UNDO_MILLIS)));
      Object.assign(model, { mapped: null, report: null });
      await reload();
    }));
  }
});
