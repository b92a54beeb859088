// What a check found on a device: differences, warnings, and the schemes that its logins use.

import { h } from "../page/dom.js";
import { form, inPath, query, send } from "../page/form.js";
import { may } from "../page/me.js";
import { ask } from "../page/node.js";
import { has, t } from "../page/text.js";
import { fact } from "./words.js";

/**
 * @typedef {{ cause: string, values: Record<string, string>, words: string }} Message
 * @typedef {{ differences: object[], preview: string[], unsaved: boolean, warnings: Message[], trouble: Message | null }} Check
 * @typedef {{ id: number, name: string, address: string, kind: string, version: string, group: string, check: Check | null }} Device
 */

/** @param {Message} warning */
function warningText(warning) {
  const key = `devices.warning-${warning.cause}`;
  return has(key) ? t(key, warning.values) : warning.words;
}

/**
 * Returns the differences, the warnings and the commands of a device's last check.
 * @param {Device} device
 * @param {string} [shownElsewhere] the cause of a warning to leave out
 */
export function findings({ id, check }, shownElsewhere) {
  return check && [
    check.differences.map((one) => h("div", {}, fact(one))),
    check.warnings.filter(({ cause }) => cause !== shownElsewhere).map((one) => h("div", { class: "because" }, warningText(one))),
    check.unsaved && h("div", { class: "because" }, t("devices.unsaved")),
    check.preview.length > 0 && h("details", { "data-key": `p${id}` }, h("summary", {}, t("devices.commands")), h("pre", { class: "diff" }, check.preview.join("\n"))),
  ];
}

/** Returns each distinct warning of these devices with their names, for the question before a push. @param {Device[]} devices */
export function warningsOf(devices) {
  /** @type {Map<string, string[]>} */
  const names = new Map();
  for (const { name, check } of devices) {
    for (const text of check?.warnings.map(warningText) ?? []) {
      names.set(text, [...(names.get(text) ?? []), name]);
    }
  }
  return [...names].map(([text, all]) => h("div", {}, h("p", { class: "because" }, text), h("p", { class: "label" }, all.join(", "))));
}

/** Returns a button for each scheme that the device uses in place of its group's. @param {Device} device */
export function offerSchemes({ group, check }) {
  const used = check?.trouble?.cause === "SCHEME_NOT_USED" && may("devices.change") ? check.trouble.values.used.split(", ") : [];
  return used.length > 0 && h("div", { class: "deeds" }, used.map((scheme) =>
    h("button", { type: "button", "data-scheme": scheme, "data-group": group }, t("devices.use-scheme", { scheme }))));
}

/** Stores the scheme in the group, has the group checked again, and opens that check. @param {string} name @param {string} scheme */
async function useScheme(name, scheme) {
  /** @type {{ name: string, logins: object }[]} */
  const groups = await ask("devices/groups", {}, 20000);
  const group = groups.find((one) => one.name === name);
  await send("PUT", `devices/groups/${inPath(name)}`, { ...group, logins: { ...group?.logins, scheme } });
  const job = await send("POST", "devices/jobs", { kind: "CHECK", group: name });
  location.href = query("both.html", { group: name, job: job.id });
}

/** Makes the buttons of `offerSchemes` work. */
export function onSchemeChosen() {
  document.addEventListener("click", ({ target }) => {
    const { scheme, group } = target instanceof HTMLButtonElement ? target.dataset : {};
    if (scheme && group) {
      form(t("devices.use-scheme", { scheme }), [h("p", {}, t("devices.use-scheme-why", { scheme, group }))], t("devices.save"),
        () => useScheme(group, scheme), undefined);
    }
  });
}
