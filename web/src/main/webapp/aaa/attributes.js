// The dialog that edits all check and reply attributes of a user or group.

import { closeButton, isAsking, openDialog } from "../page/dialog.js";
import { h } from "../page/dom.js";
import { form, query, send } from "../page/form.js";
import { may } from "../page/me.js";
import { ask } from "../page/node.js";
import { t } from "../page/text.js";

const TIMEOUT_MILLIS = 20000;
const TYPING_MILLIS = 150;
const OPERATORS = {
  checks: ["==", ":=", "=", "+=", "!=", "<", "<=", ">", ">=", "=~", "!~", "=*", "!*"],
  replies: ["=", ":=", "+=", "^=", "-=", "<=", ">="],
};

/** @typedef {"checks" | "replies"} List */
/** @typedef {{id?: number, attribute: string, op: string, value: string, hidden?: boolean, problem?: ?string}} Row */
/** @typedef {{name: string, type: string, op: string, values: string[]}} Definition */

/** @type {WeakMap<Element, () => object>} */
const readers = new WeakMap();
let rowCount = 0;

/** @param {string[]} values */
const options = (values) => values.map((value) => h("option", { value }));

/**
 * Returns the fields of one row. A hidden value that is left empty is kept.
 *
 * @param {List} list
 * @param {Row} row
 * @returns {HTMLElement}
 */
function editor(list, row) {
  const id = `attribute-${rowCount++}`;
  const names = h("datalist", { id: `${id}-names` });
  const values = h("datalist", { id: `${id}-values` });
  const plain = { autocomplete: "off", spellcheck: "false", autocapitalize: "off" };
  const name = h("input", { ...plain, name: "attribute", list: names.id, value: row.attribute, maxlength: 64, "aria-label": t("policy.attribute"), placeholder: t("policy.attribute") });
  const op = h("select", { name: "op", "aria-label": t("policy.operator") },
    [...new Set([...OPERATORS[list], row.op])].map((one) => h("option", { value: one, selected: one === row.op }, one)));
  const value = h("input", { ...plain, name: "value", list: values.id, value: row.hidden ? "" : row.value, maxlength: 1024, "aria-label": t("policy.value"),
    placeholder: row.hidden ? t("policy.hidden", { value: row.value }) : t("policy.value") });
  const maskTyping = () => {
    value.type = /password/i.test(name.value) ? "password" : "text";
    value.autocomplete = value.type === "password" ? "new-password" : "off";
  };
  let chosen = row.id !== undefined;
  let timer = 0;

  async function complete() {
    const text = name.value.trim().replace(/:\d*$/, "");
    // Saving validates the row anyway, so a failed search only costs the suggestions.
    /** @type {Definition[]} */
    const found = await ask(query("aaa/dictionary", { text, reply: list === "replies" }), {}, TIMEOUT_MILLIS).catch(() => []);
    if (text === name.value.trim().replace(/:\d*$/, "")) {
      const exact = found.find((one) => one.name.toLowerCase() === text.toLowerCase());
      names.replaceChildren(...options(found.map((one) => one.name)));
      values.replaceChildren(...options(exact?.values ?? []));
      op.value = exact && !chosen ? exact.op : op.value;
    }
  }

  name.addEventListener("input", () => {
    maskTyping();
    clearTimeout(timer);
    timer = setTimeout(complete, TYPING_MILLIS);
  });
  name.addEventListener("focus", complete);
  value.addEventListener("focus", complete);
  op.addEventListener("change", () => { chosen = true; });
  maskTyping();

  const up = h("button", { type: "button", class: "quiet", "data-row": "up", "aria-label": t("policy.up"), title: t("policy.up") }, "↑");
  const remove = h("button", { type: "button", class: "quiet", "data-row": "remove", "aria-label": t("aaa.remove"), title: t("aaa.remove") }, "×");
  const item = h("li", {}, name, op, value, up, remove, names, values, row.problem && h("small", { class: "because" }, row.problem));
  up.addEventListener("click", () => {
    item.previousElementSibling?.before(item);
    up.focus();
  });
  remove.addEventListener("click", () => {
    item.closest("fieldset").querySelector("[data-row=add]").focus();
    item.remove();
  });
  // An input drops line breaks, so an untouched value is not sent back.
  const initial = value.value;
  readers.set(item, () => (row.id !== undefined || name.value.trim() || value.value) && {
    id: row.id, attribute: name.value, op: op.value,
    value: row.id !== undefined && value.value === initial && (row.hidden || name.value === row.attribute) ? null : value.value,
  });
  return item;
}

/**
 * @param {List} list
 * @param {Row[]} rows
 */
function section(list, rows) {
  const items = h("ul", { id: `ask-${list}`, class: "attributes" }, rows.map((row) => editor(list, row)));
  const add = h("button", { type: "button", class: "quiet", "data-row": "add", id: `ask-add-${list}` }, t("policy.add-attribute"));
  add.addEventListener("click", () => {
    items.append(editor(list, { attribute: "", op: OPERATORS[list][0], value: "" }));
    items.lastElementChild.querySelector("input").focus();
  });
  return {
    element: h("fieldset", {}, h("legend", {}, t(`policy.${list}`)), h("p", { class: "label" }, t(`policy.${list}-hint`)), items, h("p", {}, add)),
    read: () => [...items.children].map((item) => readers.get(item)?.()).filter(Boolean),
  };
}

/**
 * @param {List} list
 * @param {Row[]} rows
 */
function listing(list, rows) {
  return h("fieldset", {}, h("legend", {}, t(`policy.${list}`)), rows.length === 0 ? h("p", {}, "–")
    : rows.map((row) => h("p", { class: "mono" }, `${row.attribute} ${row.op} ${row.value}`, row.problem && h("small", { class: "because" }, row.problem))));
}

/**
 * Opens the editor, or a listing for a role that may only read.
 *
 * @param {"user" | "group"} kind
 * @param {string} name
 * @param {() => unknown} done called after saving
 */
export async function openAttributes(kind, name, done) {
  const path = query(`aaa/${kind}/attributes`, { name });
  const stored = await ask(path, {}, TIMEOUT_MILLIS);
  const title = t("policy.attributes-of", { name });
  if (isAsking()) {
    return;
  }
  if (!may("aaa.users.change")) {
    openDialog([h("h2", {}, title), listing("checks", stored.checks), listing("replies", stored.replies), closeButton()]);
    return;
  }
  const checks = section("checks", stored.checks);
  const replies = section("replies", stored.replies);
  form(title, [checks.element, replies.element], t("aaa.save"), async () => {
    await send("PUT", path, { checks: checks.read(), replies: replies.read(), version: stored.version });
    await done();
  }, "ask-add-checks");
}
