// The wizard's last step: the instance starts, and its data is copied until the standby can take over.

import { withCommands } from "../page/command.js";
import { directoryLag } from "../page/directories.js";
import { h } from "../page/dom.js";
import { evidenceLines, isFailing } from "../page/evidence.js";
import { linkTo } from "../page/headline.js";
import { sign } from "../page/parts.js";
import { message, said, t, word } from "../page/text.js";
import { replicaProgress } from "../page/wizard.js";

/**
 * @typedef {{ name: string, node: string, problem?: string | null }} Part
 * @typedef {object} Instance
 * @property {string} name
 * @property {string} home
 * @property {string} backup
 * @property {string | null} active
 * @property {boolean} promotable
 * @property {(Part & { condition: string })[]} services
 * @property {(Part & { role: string })[]} databases
 * @property {import("../page/directories.js").Directory[]} files
 * @property {{ situation: string, what: object, why?: object }} headline
 */

/** @type {(done: boolean, text: string, ...details: unknown[]) => unknown} */
const step = (done, text, ...details) => h("li", {}, sign(done ? "good" : "busy"), h("div", {}, text, details),
  h("small", {}, t(done ? "pairing.can" : "pairing.not-yet")));

/** @param {{ node: string, problem?: string | null }[]} parts */
const problems = (parts) => parts.filter(({ problem }) => problem).map((part) => h("p", { class: "because" }, `${part.node}: `, withCommands(message(part))));

/**
 * @param {Instance} instance
 * @param {Parameters<typeof evidenceLines>[0]} evidence
 */
export function progress({ name, home, backup, active, promotable, services, databases, files, headline }, evidence) {
  const values = { name, active: active ?? home, standby: active === backup ? home : backup };
  const running = Boolean(active) && services.every(({ node, condition }) => node !== active || condition === "RUNNING");
  const ready = running && promotable;
  const failing = !running && (["failed-mode", "degraded"].includes(headline.situation) || services.some(isFailing));
  const tone = ready ? "good" : failing ? "alarm" : "busy";
  return [
    h("section", { class: `banner ${tone}`, "data-key": "result", role: "status" }, sign(tone),
      h("div", {}, h("h2", {}, t(`protect.result-${tone}`, values)), h("p", {}, t(`protect.next-${tone}`, values)),
        !ready && evidenceLines(evidence), h("p", {}, linkTo(name)))),
    h("section", { class: "card", "data-key": "progress" },
      h("ol", { class: "steps" },
        step(running, t("protect.starting", values), problems(services)),
        databases.length + files.length > 0 && step(ready, t("protect.copying", values),
          databases.filter(({ node }) => node === values.standby).map((database) =>
            h("p", { class: "label" }, `${database.name}: `, database.role === "RESYNCING" ? replicaProgress(database) : word("role", database.role))),
          files.filter(({ role }) => role === "PRIMARY").map((directory) => h("p", { class: "label" }, `${directory.path}: ${directoryLag(directory)}`)),
          problems([...databases, ...files])),
        step(ready, t("protect.standing-by", values),
          !ready && h("p", { class: "label" }, said(headline.what), " ", headline.why && withCommands(said(headline.why)))))),
  ];
}
