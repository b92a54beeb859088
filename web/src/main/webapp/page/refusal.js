// Shows in the open dialog why the node has refused it: at the field concerned, and with a way on.

import { h } from "./dom.js";
import { refused } from "./frame.js";
import { t } from "./text.js";

/**
 * @typedef {{ field: string, problem: string, mend?: string }} Mistake
 * @typedef {{ status?: number, code?: string, problems?: Mistake[], fields?: Record<string, string> }} Problem
 */

const EDIT_BUTTONS = ["change", "group", "entitle", "account", "device-group"];

/** @param {Problem} problem */
function mistakesOf({ problems = [], fields = {} }) {
  return [...Object.entries(fields), ...problems.map(({ field, problem, mend }) => [field, mend ? `${problem}: ${mend}` : problem])];
}

/**
 * Finds the control of a field such as `coaPort` or `destinations[0].address (line 3)`.
 * @param {HTMLElement} dialog
 * @param {string} field
 */
function controlOf(dialog, field) {
  const name = (field.replace(/ .*/, "").split(".").pop() ?? "").replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`);
  return [...dialog.querySelectorAll("label :is(input, select, textarea)")].find(({ id }) => id.replace(/^\w+-/, "") === name);
}

/**
 * Returns a button that opens the object whose name is taken, if the page lists it.
 * @param {HTMLElement} dialog
 */
function offerExisting(dialog) {
  const name = /** @type {HTMLInputElement | null} */ (dialog.querySelector("#ask-name"))?.value.trim();
  const edit = [...document.querySelectorAll("main button")]
    .find((one) => one.getAttribute("data-id") === name && EDIT_BUTTONS.includes(one.getAttribute("data-what") ?? ""));
  if (!(edit instanceof HTMLElement)) {
    return "";
  }
  const button = h("button", { type: "button", id: "ask-existing", class: "quiet" }, t("form.open", { name }));
  button.addEventListener("click", () => {
    dialog.addEventListener("close", () => setTimeout(() => edit.click()), { once: true });
    /** @type {HTMLDialogElement} */ (dialog).close("no");
  });
  return button;
}

/** @param {{ problem?: Problem } | null} failed null to remove the last refusal */
export function showRefusal(failed) {
  const dialog = /** @type {HTMLElement} */ (document.getElementById("ask"));
  dialog.querySelectorAll(".refusal").forEach((one) => one.remove());
  dialog.querySelectorAll("[aria-invalid]").forEach((one) => one.removeAttribute("aria-invalid"));
  const problem = failed?.problem ?? {};
  const mistakes = mistakesOf(problem);
  const note = (/** @type {unknown} */ text) => h("p", { class: "problem refusal", role: "alert" }, text);
  const end = dialog.querySelector("form > .buttons");
  const elsewhere = [];
  for (const [field, text] of mistakes) {
    const control = controlOf(dialog, field);
    if (control) {
      control.setAttribute("aria-invalid", "true");
      control.closest("details")?.setAttribute("open", "");
      control.after(h("small", { class: "problem refusal", role: "alert" }, text));
    } else {
      elsewhere.push(`${field.replace(/ \(line \d+\)/, "").split(".").pop()} ${text}`);
    }
  }
  end?.before(note(mistakes.length > 0 || !failed ? elsewhere.join("; ") : refused(failed)));
  const first = dialog.querySelector(".refusal");
  first?.setAttribute("id", "ask-problem");
  if (problem.code === "NAME_TAKEN") {
    end?.prepend(offerExisting(dialog));
  } else if (problem.code === "EDIT_CONFLICT" || problem.status === 412) {
    end?.before(h("label", { class: "check refusal" }, h("input", { type: "checkbox", id: "ask-overwrite", required: true }), " ", t("form.overwrite")));
    document.dispatchEvent(new Event("edit-conflict"));
  }
  if (failed) {
    first?.scrollIntoView({ block: "nearest" });
    /** @type {HTMLElement | null} */ (dialog.querySelector("[aria-invalid]"))?.focus();
  }
}
