// Devices that are configured from here, the groups whose devices are alike, and the way from a new switch to one that
// knows both servers.

import { h } from "../page/dom.js";
import { inPath, query, save, send } from "../page/form.js";
import { list } from "../page/list.js";
import { attempt, button, confirmAction, link, openListing, reload } from "../page/listing.js";
import { may } from "../page/me.js";
import { ask } from "../page/node.js";
import { PagedRows, fromRoute } from "../page/pagedrows.js";
import { sign } from "../page/parts.js";
import { readSheets, sheets } from "../page/sheets.js";
import { tabs } from "../page/tabs.js";
import { minute, number, t } from "../page/text.js";
import { catalogue, deviceButtons, groupChoices, kindOf, onDeviceButtons, openDevice, readCatalogue } from "./deviceform.js";
import { openGroup } from "./groupform.js";
import { state } from "./words.js";

const STATES = ["ONE_SERVER", "DIFFERS", "TROUBLE", "UNCHECKED", "AS_WANTED"];

const rows = new PagedRows(fromRoute("devices"), {
  filters: ["group", "state"],
  sort: { "devices.name": "name", "devices.address": "address", "devices.kind": "kind", "devices.groups": "group", "devices.state": "state" },
});

const read = () => Promise.all([rows.read(), readCatalogue(), readSheets("devices", "devices")]);



// Nodes that reach a device need no words; where one does not, a failover would leave the device alone.
function reach(one) {
  return one.reach.length === 0 ? "–" : one.reach.map((node) => h("div", { title: node.why }, h("span", { class: "mark" },
    sign(node.reached ? "good" : "warn"), h("span", {}, t(node.reached ? "devices.reached" : "devices.not-reached", { node: node.node, since: minute(node.since) })))));
}

function devices() {
  const change = may("devices.change");
  return list({
    name: "devices", title: "devices.inventory", rows, search: "devices.find", empty: "devices.none",
    actions: change && [button("devices.add", "add", "", "main"), button("devices.export", "export")],
    filters: [
      { name: "group", label: "devices.groups", options: groupChoices("devices.all-groups") },
      { name: "state", label: "devices.state", options: [["", t("devices.all-states")], ...STATES.map((one) => [one, t(`devices.state-${one}`)])] },
    ],
    columns: [
      ["devices.name", (one) => [link("devices/device", { id: one.id }, one.name), " ", h("small", {}, one.note)]],
      ["devices.address", (one) => h("span", { class: "mono" }, one.address)],
      ["devices.kind", (one) => [kindOf(one) || "–", " ", h("small", {}, one.version)]],
      ["devices.groups", (one) => one.group || "–"], ["devices.reach", reach], ["devices.state", state],
    ],
    menu: change && deviceButtons,
    bulk: change && [{ label: "devices.remove", about: "devices.remove-why", run: ({ id }) => send("DELETE", `devices/${id}`) }],
  });
}

function groups() {
  const change = may("devices.change");
  return list({
    name: "groups", title: "devices.groups-title", rows: catalogue.groups, about: t("devices.groups-why"),
    actions: change && [button("devices.add-group", "group", "", "main")],
    columns: [
      ["devices.name", (one) => [link("devices/inventory", { group: one.name }, one.name), " ", h("small", {}, one.note)]],
      ["devices.members", (one) => number(one.devices)],
      ["devices.servers", (one) => one.logins?.servers.join(", ") ?? "–"], ["devices.managers", (one) => one.traps?.managers.join(", ") ?? "–"],
    ],
    menu: change && ((one) => [button("devices.change", "group", one.name), one.devices === 0 && button("devices.remove", "drop", one.name)]),
  });
}





async function editGroup(group) {
  const { members } = group ? { members: [] } : await ask("cluster");
  openGroup(group, members.filter((one) => one.role !== "WITNESS").map((one) => one.address), reload, catalogue.groups);
}

onDeviceButtons((id) => rows.rows.find((one) => String(one.id) === id));

openListing({
  title: "devices.inventory", needs: "devices.read", read,
  contents: () => tabs(["list", "nav.devices", devices()], ["groups", "devices.groups-title", groups()],
    may("devices.change") && ["import", "sheet.title", sheets("devices", "devices")]),
  clicks: {
    add: () => openDevice(null),
    group: (name) => attempt(() => editGroup(catalogue.groups.find((one) => one.name === name))),
    drop: (name) => confirmAction(t("devices.remove-title", { name }), "devices.remove-group-why", "devices.remove", () => send("DELETE", `devices/groups/${inPath(name)}`)),
    export: () => attempt(() => save(query("devices", rows.filter()), "devices.csv")),
  },
});
