// The dialog that shows the rules that one login reached, and the one that decided.

import { closeButton, isAsking, openDialog } from "../page/dialog.js";
import { h } from "../page/dom.js";
import { query } from "../page/form.js";
import { refused } from "../page/frame.js";
import { ask } from "../page/node.js";
import { badge, sign } from "../page/parts.js";
import { both, t } from "../page/text.js";
import { inShort, inWords } from "./reasons.js";

const TIMEOUT_MILLIS = 20000;

/** @typedef {{rule: string, reply: boolean, text: string, actual: ?string}} Row */
/** @typedef {{kind: string, name: string, matched: boolean, rows: Row[]}} Step */
/** @typedef {{login: Record<string, any>, basis: string, recorded: boolean, evaluation: {request: string[], steps: Step[], shortened: boolean}, reason: ?object, rule: string}} Explanation */

/**
 * @param {Step} step
 * @param {Explanation} explanation
 */
function stepItem(step, { rule, basis, login }) {
  const tone = basis !== "CURRENT" && login.accepted ? "good" : "warn";
  const decides = step.rows.some((row) => row.rule === rule);
  const failed = step.kind === "DEVICE_GROUP" ? "policy.not-admitted" : "policy.not-matched";
  return h("li", {},
    h("p", {}, sign(decides ? tone : step.matched ? "good" : "quiet"), h("strong", {}, t(`policy.step-${step.kind}`, { name: step.name })), " ",
      h("small", {}, t(step.matched ? "policy.matched" : failed))),
    step.rows.map((row) => h("p", { class: "rule" },
      h("span", { class: "mono" }, row.text), " ",
      step.kind !== "DEVICE_GROUP" && h("small", {}, `${t(row.reply ? "policy.reply" : "policy.check")} · ${row.rule}`), " ",
      row.rule === rule && badge(tone, t("policy.decided")),
      row.actual !== null && h("small", { class: "actual" }, row.actual ? t("policy.actual", { value: row.actual }) : t("policy.absent")))));
}

/** @param {Explanation} explanation */
function contents(explanation) {
  const { login, basis, recorded, evaluation, reason } = explanation;
  const problem = h("p", { class: "problem", role: "alert" });
  const other = recorded && !login.method?.startsWith("proxy")
    && h("button", { type: "button", class: "quiet", id: "explain-other" }, t(basis === "CURRENT" ? "policy.show-recorded" : "policy.show-current"));
  if (other) {
    other.addEventListener("click", () => load(login.id, basis !== "CURRENT").then((next) => {
      if (other.isConnected && isAsking()) {
        openDialog(contents(next));
        document.getElementById("explain-other")?.focus();
      }
    }, (failed) => { problem.textContent = refused(failed); }));
  }
  return [
    h("h2", {}, t("policy.login-of", { user: login.user, at: both(login.at) })),
    h("p", { id: "explain-result" }, sign(login.accepted ? "good" : "warn"), login.accepted ? t("aaa.yes") : inWords(login), " ", h("small", {}, login.rule)),
    h("fieldset", { class: "explanation" }, h("legend", {}, t(`policy.basis-${basis}`)),
      h("p", { class: "label" }, t(`policy.basis-${basis}-why`), " ", basis === "CURRENT" && !recorded && t("policy.partial")),
      evaluation.steps.length > 0 ? h("ol", { class: "rows" }, evaluation.steps.map((step) => stepItem(step, explanation)))
        : basis !== "PROXIED" && h("p", {}, t("policy.no-steps")),
      evaluation.shortened && h("p", { class: "label" }, t("policy.shortened")),
      basis === "CURRENT" && h("p", { id: "explain-today" }, h("strong", {}, reason ? t("policy.today-rejects", { why: inShort(reason) }) : t("policy.today-admits")))),
    evaluation.request.length > 0 && h("details", {}, h("summary", {}, t("policy.request")), evaluation.request.map((line) => h("p", { class: "mono line" }, line))),
    other && h("p", {}, other), other && problem,
    closeButton(),
  ];
}

/**
 * @param {number} id
 * @param {boolean} current
 * @returns {Promise<Explanation>}
 */
function load(id, current) {
  return ask(query(`aaa/logins/${id}/explanation`, { current }), {}, TIMEOUT_MILLIS);
}

/** @param {number} id of an entry of the authentication log */
export async function openExplanation(id) {
  const explanation = await load(id, false);
  if (!isAsking()) {
    openDialog(contents(explanation));
  }
}
