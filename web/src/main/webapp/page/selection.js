// The selected rows of a list, and the actions on all of them.

import { h } from "./dom.js";
import { form } from "./form.js";
import { redraw, refused } from "./frame.js";
import { reload } from "./listing.js";
import { Refusal } from "./node.js";
import { number, t } from "./text.js";

/**
 * @import { Row } from "./pagedrows.js"
 * @typedef {object} BulkAction
 * @property {string} label a text key, like `about`
 * @property {string} [about]
 * @property {() => HTMLElement} [field] a labelled control, whose value `run` gets
 * @property {(row: Row, value: string) => Promise<unknown>} run
 */

const MAX_NAMED = 10;

export class RowSelection {
  /** @type {Set<string>} */
  #keys = new Set();
  /** @type {Map<string, { row: Row, name: string }>} */
  #visible = new Map();
  #busy = false;

  /**
   * A row that is no longer shown is no longer selected.
   * @param {{ key: string, row: Row, name: string }[]} rows
   */
  show(rows) {
    this.#visible = new Map(rows.map((one) => [one.key, one]));
    this.#keys = new Set([...this.#keys].filter((key) => this.#visible.has(key)));
  }

  /** @param {string} key empty for all rows */
  checkbox(key) {
    return h("input", {
      type: "checkbox", "data-select": key, checked: key ? this.#keys.has(key) : this.#keys.size === this.#visible.size,
      "aria-label": key ? t("list.select", { name: this.#visible.get(key)?.name }) : t("list.select-all"),
    });
  }

  /**
   * @param {string} key empty for all rows
   * @param {boolean} selected
   */
  set(key, selected) {
    (key ? [key] : [...this.#visible.keys()]).forEach((one) => selected ? this.#keys.add(one) : this.#keys.delete(one));
  }

  /** @param {BulkAction[]} actions */
  bar(actions) {
    return this.#keys.size > 0 && [h("b", {}, t("list.selected", { count: number(this.#keys.size) })),
      actions.map(({ label }) => h("button", { type: "button", class: "small", "data-bulk": label, disabled: this.#busy }, t(label)))];
  }

  /** @param {BulkAction} action */
  confirm({ label, about, field, run }) {
    const names = [...this.#keys].map((key) => this.#visible.get(key)?.name);
    const control = field?.();
    form(t(label), [
      h("p", {}, h("b", {}, t("list.selected", { count: number(names.length) })), " ", names.slice(0, MAX_NAMED).join(", "), names.length > MAX_NAMED && " …"),
      about && h("p", {}, t(about)), control,
    ], t(label).replace(/…$/, ""), () => this.#apply((row) => run(row, control?.querySelector("select")?.value ?? "")));
  }

  /**
   * Each row is a request and an audit record of its own. Rows that fail stay selected.
   * @param {(row: Row) => Promise<unknown>} run
   */
  async #apply(run) {
    const chosen = [...this.#visible].filter(([key]) => this.#keys.has(key));
    const failures = [];
    let done = 0;
    this.#busy = true;
    for (const [key, { row, name }] of chosen) {
      redraw();
      try {
        await run(row);
        this.#keys.delete(key);
        done++;
      } catch (failed) {
        failures.push(`${name}: ${refused(failed)}`);
        if (!(failed instanceof Refusal) || ![400, 404, 409].includes(failed.problem.status)) {
          break;
        }
      }
    }
    this.#busy = false;
    await reload();
    if (failures.length > 0) {
      throw new Refusal({ detail: t("list.partly-done", { done: number(done), all: number(chosen.length) }), next: failures.slice(0, MAX_NAMED).join(" ") });
    }
  }
}
