// Device groups (huntgroups): who may log in where.

import { h } from "../page/dom.js";
import { $, field, form, query, send } from "../page/form.js";
import { groupPicker } from "../page/grouppicker.js";
import { list } from "../page/list.js";
import { button, choice, get, reload, small } from "../page/listing.js";
import { may } from "../page/me.js";
import { number, t } from "../page/text.js";

const SHOWN_LINES = 5;
/** @type {List[]} */
const LISTS = ["devices", "users", "conditions"];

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

/** @param {?DeviceGroup} group null for a new one */
export async function editDeviceGroup(group) {
  const known = (await get("aaa/groups")).map((/** @type {{ name: string }} */ one) => one.name);
  const picker = groupPicker("aaa.groups", known, group?.groups ?? []);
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
      h("div", { class: "form" }, LISTS.slice(1).map((list) => area(list, false)), picker.element)),
  ], t(group ? "aaa.save" : "aaa.add-now"), async () => {
    const position = Number(entered("position"));
    const body = {
      ...Object.fromEntries(LISTS.map((list) => [list, entered(list).split("\n")])),
      groups: picker.value(),
      totp: entered("totp"),
      position: position && position !== group?.position ? position : null,
    };
    await (group ? send("PUT", query("aaa/device-group", { name: group.name }), { ...body, version: group.version })
      : send("POST", "aaa/device-groups", { ...body, name: entered("name") }));
    await reload();
  }, group ? "ask-devices" : "ask-name");
}

/** @param {DeviceGroup[]} groups */
export function deviceGroups(groups) {
  const change = may("aaa.devices.change");
  return list({
    name: "device-groups", title: "policy.device-groups", rows: groups, about: t("policy.device-groups-why"),
    actions: change && [button("policy.add-device-group", "device-group", "", "main")],
    columns: [
      ["policy.position", (one) => number(one.position)], ["aaa.name", (one) => one.name],
      ["policy.list-devices", (one) => one.devices.length > 0 ? lines(one.devices) : "–"],
      ["policy.admits", (one) => [admitted(one), one.totp !== "auto" && small(`${t("policy.totp")}: ${t(`policy.totp-${one.totp}`)}`)]],
    ],
    menu: change && (({ name }) => [button("aaa.change", "device-group", name), button("aaa.remove", "remove-group", name)]),
  });
}
