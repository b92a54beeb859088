// Form fields that show the server's validation errors.

import { withCommands } from "./command.js";
import { h } from "./dom.js";
import { refused } from "./frame.js";
import { Refusal } from "./node.js";

/** @typedef {{ field: string, problem: string, mend?: string }} FieldError */

/**
 * Converts a failed request to errors. One that belongs to no field has an empty field name.
 * @param {unknown} failure
 * @returns {FieldError[]}
 */
export function errorsOf(failure) {
  const problems = failure instanceof Refusal ? failure.problem.problems : null;
  return problems?.length ? problems : [{ field: "", problem: refused(failure) }];
}

/** @param {FieldError} error */
const sentence = ({ problem, mend }) => mend ? `${problem}: ${mend}` : problem;

/**
 * Returns a labelled control with its hint and errors.
 * @param {{ name: string, label: string, hint?: unknown, errors: FieldError[], key?: string, changed?: boolean, extra?: unknown }} options
 *   a different `key` replaces the control, and what was typed into it
 * @param {Element} control
 */
export function field({ name, label, hint, errors, key = name, changed = false, extra }, control) {
  const own = errors.filter((error) => error.field === name);
  control.id = `field-${name}`;
  control.setAttribute("name", name);
  control.setAttribute("aria-describedby", `about-${name}`);
  if (own.length > 0) {
    control.setAttribute("aria-invalid", "true");
  }
  return h("div", { class: `field${changed ? " changed" : ""}${own.length > 0 ? " invalid" : ""}`, "data-key": key },
    h("label", { for: control.id }, label), control,
    h("div", { id: `about-${name}` }, own.map((error) => h("small", { class: "because" }, withCommands(sentence(error)))), hint && h("small", {}, hint)),
    extra);
}

/**
 * Returns the errors that none of the form's fields shows.
 * @param {FieldError[]} errors
 * @param {string[]} names the form's fields
 */
export function formErrors(errors, names) {
  return h("div", { class: "form-errors", "data-key": "errors", role: "alert", tabindex: -1 },
    errors.filter((error) => !names.includes(error.field))
      .map((error) => h("p", { class: "note warn" }, error.field.includes(".") && `${error.field.replace(/ \(line \d+\)/, "")}: `, sentence(error))));
}

export function focusFirstError() {
  const first = document.querySelector("main [aria-invalid]") ?? document.querySelector("main .form-errors:not(:empty)");
  if (first instanceof HTMLElement) {
    first.focus();
  }
}

/**
 * @param {string | number} value
 * @param {object} [attributes]
 */
export function textInput(value, attributes) {
  return h("input", { value, autocomplete: "off", autocapitalize: "none", spellcheck: "false", ...attributes });
}

/** @param {object} [attributes] */
export function passwordInput(attributes) {
  return h("input", { type: "password", autocomplete: "new-password", ...attributes });
}

/**
 * @param {string[][]} options pairs of value and label
 * @param {string} selected
 * @param {object} [attributes]
 */
export function select(options, selected, attributes) {
  return h("select", attributes, options.map(([value, label]) => h("option", { value, selected: value === selected }, label)));
}

/**
 * Calls `listener` whenever the user changes a control of the form.
 * @param {string} formId
 * @param {(control: HTMLInputElement | HTMLSelectElement) => unknown} listener
 */
export function onEdit(formId, listener) {
  for (const type of ["input", "change"]) {
    document.addEventListener(type, ({ target }) => {
      if ((target instanceof HTMLInputElement || target instanceof HTMLSelectElement) && target.form?.id === formId) {
        // A text field also fires "change" when it loses the focus, long after the edit.
        const typed = target instanceof HTMLInputElement && !["file", "checkbox"].includes(target.type);
        if (typed === (type === "input")) {
          listener(target);
        }
      }
    });
  }
}

/**
 * @param {string} formId
 * @param {() => unknown} listener
 */
export function onSubmit(formId, listener) {
  document.addEventListener("submit", (event) => {
    if (event.target instanceof HTMLFormElement && event.target.id === formId) {
      event.preventDefault();
      listener();
    }
  });
}
