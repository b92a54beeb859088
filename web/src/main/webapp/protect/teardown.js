// Ending protection: of one instance, or of a whole pair. Each action first shows what becomes of services and data.

import { withCommands } from "../page/command.js";
import { closeButton, isAsking, openDialog } from "../page/dialog.js";
import { h } from "../page/dom.js";
import { form } from "../page/form.js";
import { pause, refused } from "../page/frame.js";
import { linkTo } from "../page/headline.js";
import { may } from "../page/me.js";
import { Refusal } from "../page/node.js";
import { request } from "../page/request.js";
import { message, t } from "../page/text.js";

/**
 * @typedef {{ name: string, addresses?: string[], services?: { kind: string, start?: string[] }[],
 *   databases?: { name: string, adopt?: string, protection?: string }[], files?: { path: string }[] }} InstanceEntry
 * @typedef {{ group: string, nodes: string[], instances: InstanceEntry[] }} GroupFile
 * @typedef {{ name: string, nodes: string[], instances: { name: string, active: string | null }[] }} Group
 */

/** @param {string} name */
const pathOf = (name) => `groups/${encodeURIComponent(name)}`;

/** @param {(string | false | undefined)[]} lines */
const list = (lines) => h("ul", { class: "changes" }, lines.map((line) => line ? h("li", {}, withCommands(line)) : null));

/** @type {(title: string, contents: unknown[], closed?: () => void) => void} */
const inform = (title, contents, closed) => openDialog([h("h2", {}, title), ...contents, closeButton()], closed, closed);

/** @param {string} detail */
const refusal = (detail) => new Refusal({ detail });

/**
 * @param {string} name
 * @returns {Promise<{ version: string, group: GroupFile, instances: Group["instances"] }>}
 */
async function readGroup(name) {
  const file = await request("GET", pathOf(name));
  /** @type {{ groups: Group[] }} */
  const { groups } = await request("GET", "cluster");
  return { ...file, instances: groups.find((group) => group.name === name)?.instances ?? [] };
}

/**
 * Describes what becomes of each kind of data, by the texts PREFIX-KIND.
 * @param {string} prefix
 * @param {InstanceEntry[]} instances
 * @param {object} values
 */
function dataEffects(prefix, instances, values) {
  const databases = instances.flatMap(({ name, databases: own = [] }) => own.map((database) => ({ ...database, name: `${name}/${database.name}` })));
  const kinds = {
    bundled: databases.filter(({ adopt, protection }) => !adopt && protection !== "cold").map(({ name }) => name),
    adopted: databases.flatMap(({ adopt }) => adopt ?? []),
    untouched: [
      ...instances.flatMap(({ files = [] }) => files.map(({ path }) => path)),
      ...databases.filter(({ protection }) => protection === "cold").map(({ name }) => name),
    ],
  };
  return Object.entries(kinds).map(([kind, names]) => names.length > 0 && t(`${prefix}-${kind}`, { ...values, names: names.join(", ") }));
}

/** @param {string} name */
async function askUnpair(name) {
  const { group, instances } = await readGroup(name);
  const keep = instances[0]?.active;
  const values = { group: name, keep, other: group.nodes.find((node) => node !== keep) };
  if (isAsking()) {
    return;
  }
  if (!keep || instances.some(({ active }) => active !== keep)) {
    inform(t("teardown.not-possible"), [h("p", {}, t("teardown.spread")), h("ul", { class: "rows" }, instances.map(({ name: instance, active }) =>
      h("li", {}, linkTo(instance, instance), ": ", active ? t("overview.serves", { node: active }) : t("instance.nobody"))))]);
    return;
  }
  form(t("teardown.unpair-title", values), [
    h("p", {}, h("strong", {}, t("teardown.keeps", { ...values, names: instances.map((one) => one.name).join(", ") }))),
    list([t("teardown.no-failover", values), ...dataEffects("teardown.unpair", group.instances, values), t("teardown.member", values)]),
    h("p", { class: "label" }, t("teardown.keep-other", values)),
  ], t("teardown.unpair"), async () => {
    // The node refuses if the instances have moved since this preview.
    await request("POST", `${pathOf(name)}/unpair`, { keep });
    inform(t("teardown.unpaired", values), [h("p", {}, t("teardown.pair-again"))], () => location.assign("index.html"));
  }, undefined);
}

/**
 * @param {string} groupName
 * @param {string} name
 */
async function askRemoval(groupName, name) {
  /** @param {{ instances: Group["instances"] }} state */
  const activeIn = ({ instances }) => instances.find((one) => one.name === name)?.active;
  const state = await readGroup(groupName);
  const instance = state.group.instances.find((one) => one.name === name);
  const active = activeIn(state);
  if (!instance) {
    throw refusal(t("teardown.changed", { name }));
  }
  if (instance.services?.some(({ kind, start }) => kind === "users" || start?.[0] === "understudy")) {
    throw refusal(t("teardown.built-in", { name }));
  }
  if (isAsking()) {
    return;
  }
  const node = active ?? t("teardown.last-active");
  form(t("teardown.remove-title", { name }), [
    h("p", {}, h("strong", {}, t("teardown.stops", { name, node }))),
    list([
      instance.addresses && t("teardown.addresses", { names: instance.addresses.join(", ") }),
      ...dataEffects("teardown.remove", [instance], { node }),
    ]),
  ], t("teardown.remove"), async () => {
    if (activeIn(await readGroup(groupName)) !== active) {
      throw refusal(t("teardown.changed", { name }));
    }
    const path = `applications/${encodeURIComponent(name)}/protection`;
    let change = await request("DELETE", path);
    while (change.stage === "RELEASING") {
      await pause(1000);
      change = await request("GET", `${path}?node=${change.node}`);
    }
    if (change.stage === "FAILED") {
      throw refusal(message(change));
    }
    inform(t("teardown.removed", { name }), [h("p", {}, t("teardown.check-boot", change))], () => location.assign("index.html"));
  }, undefined);
}

/**
 * Returns the actions that the user may take; nothing if there are none.
 * @param {Group[]} groups
 * @param {string} [instance] one of the first group
 */
export function teardownCard(groups, instance) {
  /** @type {(action: string, group: Group, title: string) => unknown} */
  const row = (action, { name, nodes }, title) => h("li", { class: "action", "data-key": `${action} ${name}` },
    h("div", {}, h("b", {}, title), h("p", {}, h("small", {}, t(`teardown.${action}-about`, { nodes: nodes.join(", ") })))),
    h("button", { type: "button", "data-teardown": action, "data-group": name, value: instance }, t(`teardown.${action}-open`)));
  const rows = [
    ...instance && may("configuration.commands") ? [row("remove", groups[0], `${t("pairing.instance")} ${instance}`)] : [],
    ...groups.filter(({ nodes }) => nodes.length === 2 && may("group.pair")).map((group) => row("unpair", group, `${t("pairing.group")} ${group.name}`)),
  ];
  return rows.length > 0 && h("section", { class: "card", "data-key": "teardown" }, h("h2", {}, t("teardown.title")), h("ul", { class: "rows" }, rows));
}

document.addEventListener("click", ({ target }) => {
  if (target instanceof HTMLButtonElement && target.dataset.teardown) {
    const { teardown, group = "" } = target.dataset;
    (teardown === "unpair" ? askUnpair(group) : askRemoval(group, target.value))
      .catch((failure) => inform(t("teardown.not-possible"), [h("p", {}, withCommands(refused(failure)))]));
  }
});
