// Restoring a database beside the live one, and replacing the live one with it.

import { commandBlock } from "../page/command.js";
import { buttons, openDialog } from "../page/dialog.js";
import { h } from "../page/dom.js";
import { errorsOf, field, formErrors, passwordInput, textInput } from "../page/field.js";
import { may } from "../page/me.js";
import { clock, t } from "../page/text.js";
import { button } from "./sections.js";

/**
 * @import { FieldError } from "../page/field.js"
 * @import { Window } from "./status.js"
 * @typedef {{ id: string, instance: string, name: string, node: string, time: string, command: string }} Restored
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
 * Asks for the time until `send` succeeds or the user cancels.
 * @param {{ database: string, windows: Window[], hasDefault: boolean }} options
 * @param {(body: object) => Promise<unknown>} send
 * @param {FieldError[]} [errors]
 * @param {string} [typed]
 */
export function askRestore(options, send, errors = [], typed = "") {
  const { database, windows, hasDefault } = options;
  const time = textInput(typed, { type: "datetime-local", step: 1, min: windows.length > 0 && local(windows[0].from) });
  const passphrase = passwordInput({ required: !hasDefault });
  const forget = () => {
    passphrase.value = "";
  };
  const submit = async () => {
    const body = { database, time: time.value ? new Date(time.value).toISOString() : undefined, passphrase: passphrase.value || undefined };
    forget();
    await send(body).catch((failure) => askRestore(options, send, errorsOf(failure), time.value));
  };
  openDialog([
    h("h2", {}, t("clusterbackup.recover-title", { database })), h("p", {}, t("clusterbackup.recover-about")),
    windows.length > 0 && field({
      name: "restore-time", label: t("clusterbackup.time", { zone: Intl.DateTimeFormat().resolvedOptions().timeZone }), hint: t("clusterbackup.time-hint"), errors,
    }, time),
    ...windows.map(({ from, to }) => h("p", { class: "label" }, t("clusterbackup.window", { from: clock(from), to: clock(to) }))),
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
