// Restoring a database beside the live one, and replacing the live one with it.

import { commandBlock } from "../page/command.js";
import { buttons, openDialog } from "../page/dialog.js";
import { h, morph } from "../page/dom.js";
import { errorsOf, field, formErrors, passwordInput, select, textInput } from "../page/field.js";
import { may } from "../page/me.js";
import { clock, t } from "../page/text.js";
import { nameOf } from "./coverage.js";
import { button } from "./sections.js";

/**
 * @import { FieldError } from "../page/field.js"
 * @import { Archive } from "./sections.js"
 * @import { Store } from "./status.js"
 * @typedef {{ id: string, instance: string, name: string, node: string, time: string, command: string }} Restored
 * @typedef {{ databases: Store[], archives: Archive[], restored: Restored[], hasDefault: boolean }} RestoreOptions
 * @typedef {{ database: string, archive: string, time?: string }} Choice without an archive, the node chooses the one that fits
 */

const MILLIS_PER_MINUTE = 60000;

/**
 * Returns a time as a datetime-local field holds it, in the browser's zone.
 * @param {string} iso
 */
function local(iso) {
  const time = new Date(iso);
  return new Date(time.getTime() - time.getTimezoneOffset() * MILLIS_PER_MINUTE).toISOString().slice(0, 19);
}

/**
 * Returns what a restore would do.
 * @param {RestoreOptions} options
 * @param {Choice} choice
 */
function preview({ archives, restored }, { database, archive, time }) {
  const asOf = archives.find(({ name }) => name === archive)?.created ?? time;
  const earlier = restored.find((one) => nameOf(one) === database);
  return h("p", { id: "restore-preview", "data-key": "preview", role: "status" },
    h("strong", {}, asOf ? t("clusterbackup.preview-time", { database, time: clock(asOf) }) : t("clusterbackup.preview-newest", { database })),
    " ", t("clusterbackup.preview-next"),
    earlier && h("span", { class: "because" }, t("clusterbackup.preview-discards", { time: clock(earlier.time) })));
}

/**
 * @param {RestoreOptions} options
 * @param {Choice} choice
 */
function choiceFields(options, choice) {
  const { databases, archives } = options;
  const windows = choice.archive ? [] : databases.find((store) => nameOf(store) === choice.database)?.windows ?? [];
  const sources = [["", t("clusterbackup.source-automatic")], ...archives.map(({ name, created }) => [name, `${clock(created)} – ${name}`])];
  const zone = Intl.DateTimeFormat().resolvedOptions().timeZone;
  return h("div", { class: "notes" },
    field({ name: "restore-database", label: t("clusterbackup.database"), errors: [] }, select(databases.map(nameOf).map((name) => [name, name]), choice.database)),
    field({ name: "restore-archive", label: t("clusterbackup.source"), errors: [] }, select(sources, choice.archive)),
    windows.length > 0 && field({
      name: "restore-time", key: choice.database, label: t("clusterbackup.time", { zone }), hint: t("clusterbackup.time-hint"), errors: [],
      extra: windows.map(({ from, to }) => h("small", {}, t("clusterbackup.window", { from: clock(from), to: clock(to) }))),
    }, textInput(choice.time ?? "", { type: "datetime-local", step: 1, min: local(windows[0].from) })),
    preview(options, choice));
}

/**
 * Asks for a database, and an archive or a time, until `send` succeeds or the user cancels.
 * @param {RestoreOptions} options
 * @param {Choice} initial
 * @param {(body: object) => Promise<unknown>} send
 * @param {FieldError[]} [errors]
 */
export function askRestore(options, initial, send, errors = []) {
  const { hasDefault } = options;
  const fields = choiceFields(options, initial);
  /** @type {(name: string) => string} */
  const valueOf = (name) => fields.querySelector(`#field-restore-${name}`)?.value ?? "";
  const chosen = () => ({ database: valueOf("database"), archive: valueOf("archive"), time: valueOf("time") });
  fields.addEventListener("change", (/** @type {Event} */ { target }) => {
    if (target instanceof HTMLSelectElement) {
      morph(fields, choiceFields(options, { ...chosen(), time: "" }));
    }
    morph(fields.lastChild, preview(options, chosen()));
  });
  const passphrase = passwordInput({ required: !hasDefault });
  const forget = () => {
    passphrase.value = "";
  };
  const submit = async () => {
    const { database, archive, time } = chosen();
    const body = { database, archive: archive || undefined, time: time ? new Date(time).toISOString() : undefined, passphrase: passphrase.value || undefined };
    forget();
    await send(body).catch((failure) => askRestore(options, chosen(), send, errorsOf(failure)));
  };
  openDialog([
    h("h2", {}, t("clusterbackup.recover-title")), h("p", {}, t("clusterbackup.recover-about")),
    fields,
    field({ name: "archive-passphrase", label: t("clusterbackup.passphrase"), hint: hasDefault && t("clusterbackup.passphrase-default"), errors }, passphrase),
    formErrors(errors, []),
    buttons(t("clusterbackup.recover"), true),
  ], submit, forget);
}

/**
 * @param {Restored} restored
 * @param {() => unknown} confirmed
 */
export function askReplace({ instance, name, time }, confirmed) {
  openDialog([
    h("h2", {}, t("clusterbackup.replace-title", { database: `${instance}/${name}` })),
    h("p", {}, t("clusterbackup.replace-about", { instance, time: clock(time) })),
    buttons(t("clusterbackup.replace"), true),
  ], confirmed, undefined);
}

/**
 * @param {Restored} restored
 * @param {boolean} busy
 */
export function restoredCard({ id, instance, name, node, time, command }, busy) {
  const title = t("clusterbackup.restored", { database: `${instance}/${name}`, time: clock(time) });
  return h("section", { class: "card restored", "data-key": id, "aria-label": title },
    h("h2", {}, title),
    h("p", {}, t("clusterbackup.restored-about", { node })),
    commandBlock(command),
    may("backup.manage") && h("p", { class: "buttons" },
      button("discard", "clusterbackup.discard", { class: "quiet", value: id, disabled: busy }),
      button("replace", "clusterbackup.replace-open", { value: id, disabled: busy })));
}
