// Device groups (huntgroups): who may log in where.

import { h } from "../page/dom.js";
import { $, field, form, query, send } from "../page/form.js";
import { choice } from "../page/listing.js";
import { may } from "../page/me.js";
import { cell, head } from "../page/parts.js";
import { number, t } from "../page/text.js";

const SHOWN_LINES = 5;
/** @type {List[]} */
const LISTS = ["devices", "users", "groups", "conditions"];

/** @typedef {"devices" | "users" | "groups" | "conditions"} List */
/** @typedef {{name: string, position: number, devices: string[], users: string[], groups: string[], conditions: string[], totp: string, version: string}} DeviceGroup */

/** @param {string} name */
const entered = (name) => /** @type {HTMLInputElement} */ ($(`ask-${name}`)).value;

/** @param {string[]} all */
function lines(all) {
  return h("div", {}, all.slice(0, SHOWN_LINES).map((line) => h("div", { class: "mono line" }, line)),
    all.length > SHOWN_LINES && h("div", { class: "label" }, t("policy.more-lines", { count: number(all.length - SHOWN_LINES) })));
}

/** @param {DeviceGroup} group */
function admitted(group) {
  const all = [...group.users.map((name) => t("policy.step-USER", { name })), ...group.groups.map((name) => t("policy.step-GROUP", { name })), ...group.conditions];
  return all.length === 0 ? t("policy.everybody") : lines(all);
}

/**
 * @param {?DeviceGroup} group null for a new one
 * @param {() => unknown} done
 */
function edit(group, done) {
  /** @type {(list: List, wide: boolean) => Node} */
  const area = (list, wide) => h("label", { class: wide && "wide" }, h("span", {}, t(`policy.list-${list}`)),
    h("textarea", { id: `ask-${list}`, rows: wide ? 4 : 3, spellcheck: "false" }, group?.[list].join("\n") ?? ""),
    wide && h("small", {}, t("policy.devices-hint")));
  form(group ? t("aaa.change-user", { name: group.name }) : t("policy.add-device-group"), [
    h("div", { class: "form" },
      !group && field("ask-name", "aaa.name", { required: true, maxlength: 200 }),
      field("ask-position", "policy.position", { type: "number", min: 1, max: 1000, value: group?.position ?? "" }, "policy.position-hint"),
      choice("ask-totp", "policy.totp", ["auto", "required", "exempt"].map((mode) => [mode, t(`policy.totp-${mode}`)]), group?.totp),
      area("devices", true)),
    h("fieldset", {}, h("legend", {}, t("policy.admits")), h("p", { class: "label" }, t("policy.admits-hint")),
      h("div", { class: "form" }, LISTS.slice(1).map((list) => area(list, false)))),
  ], t(group ? "aaa.save" : "aaa.add-now"), async () => {
    const position = Number(entered("position"));
    const body = {
      ...Object.fromEntries(LISTS.map((list) => [list, entered(list).split("\n")])),
      totp: entered("totp"),
      position: position && position !== group?.position ? position : null,
    };
    await (group ? send("PUT", query("aaa/device-group", { name: group.name }), { ...body, version: group.version })
      : send("POST", "aaa/device-groups", { ...body, name: entered("name") }));
    await done();
  }, group ? "ask-devices" : "ask-name");
}

/**
 * @param {DeviceGroup} group
 * @param {() => unknown} done
 */
function remove({ name }, done) {
  form(t("aaa.remove-title", { name }), [h("p", {}, t("policy.remove-why"))], t("aaa.remove"), async () => {
    await send("DELETE", query("aaa/device-group", { name }));
    await done();
  });
}

/**
 * Returns the section of the clients page.
 *
 * @param {DeviceGroup[]} groups
 * @param {() => unknown} done called after a change
 */
export function deviceGroups(groups, done) {
  const change = may("aaa.devices.change");
  /** @type {(key: string, what: string, run: () => void) => Node} */
  const button = (key, what, run) => {
    const element = h("button", { type: "button", class: "quiet", "data-device-group": what }, t(key));
    element.addEventListener("click", run);
    return element;
  };
  return h("section", { class: "card", id: "device-groups", "aria-label": t("policy.device-groups") },
    h("h2", {}, t("policy.device-groups")),
    h("p", { class: "label" }, t("policy.device-groups-why")),
    groups.length > 0 && h("table", {},
      head("policy.position", "aaa.name", "policy.list-devices", "policy.admits", ...(change ? ["aaa.do"] : [])),
      h("tbody", {}, groups.map((one) => h("tr", {},
        cell("policy.position", number(one.position)), cell("aaa.name", one.name),
        cell("policy.list-devices", one.devices.length > 0 ? lines(one.devices) : "–"), cell("policy.admits", admitted(one),
          one.totp !== "auto" && h("div", { class: "label" }, `${t("policy.totp")}: ${t(`policy.totp-${one.totp}`)}`)),
        change && cell("aaa.do", h("div", { class: "deeds" },
          button("aaa.change", "change", () => edit(one, done)), button("aaa.remove", "remove", () => remove(one, done)))))))),
    change && h("p", { class: "actions" }, button("policy.add-device-group", "add", () => edit(null, done))));
}
