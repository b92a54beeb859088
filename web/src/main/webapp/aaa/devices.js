// Switches, access points and gateways that may ask, each with its secret, which is only ever written.

import { h } from "../page/dom.js";
import { $, field, form, invented, query, save, send } from "../page/form.js";
import { list } from "../page/list.js";
import { attempt, button, confirmAction, get, link, openListing, reload } from "../page/listing.js";
import { may } from "../page/me.js";
import { PagedRows, fromRoute } from "../page/pagedrows.js";
import { badge } from "../page/parts.js";
import { readSheets, sheets } from "../page/sheets.js";
import { tabs } from "../page/tabs.js";
import { minute, t } from "../page/text.js";
import { deviceGroups, editDeviceGroup } from "./devicegroups.js";

const SIGNED = ["auto", "yes", "no"];
const clients = new PagedRows(fromRoute("aaa/devices"), { sort: { "aaa.name": "name", "aaa.address": "address" } });
const model = { groups: [] };

async function read() {
  [model.groups] = await Promise.all([get("aaa/device-groups"), clients.read(), readSheets("aaa", "devices")]);
}

/**
 * Returns the content of the cell; the cause is a warning until a request succeeds.
 * @param {Record<string, string>} client
 */
function lastFailure(client) {
  if (!client.lastFailure) {
    return ["–"];
  }
  const cause = t(`aaa.failure.${client.lastFailureCause}`);
  const recovered = Date.parse(client.lastSuccess) > Date.parse(client.lastFailure);
  return [minute(client.lastFailure), h("div", { class: "label" }, recovered ? cause : badge("warn", cause)),
    client.lastFailureAddress !== client.address && h("div", { class: "label mono" }, client.lastFailureAddress)];
}

function devices() {
  const change = may("aaa.devices.change");
  return list({
    name: "clients", title: "aaa.devices", rows: clients, search: "aaa.find-device", about: t("aaa.devices-why"),
    actions: change && [button("aaa.add-device", "add", "", "main"), button("aaa.export", "export")],
    columns: [
      ["aaa.name", (one) => [link("aaa/logins", { find: one.name || one.address }, one.name || one.address), " ", h("small", {}, one.note)]],
      ["aaa.address", (one) => [h("span", { class: "mono" }, one.address), !one.hasSecret && h("div", { class: "because" }, t("aaa.no-secret"))]],
      ["aaa.signed", (one) => t(`aaa.signed-${one.signed}`)],
      ["aaa.last-success", (one) => one.lastSuccess ? minute(one.lastSuccess) : "–"], ["aaa.last-failure", lastFailure],
    ],
    menu: change && (({ id }) => [button("aaa.change", "change", id), button("aaa.remove", "remove", id)]),
    bulk: change && [{ label: "aaa.remove", about: "aaa.remove-device-why", run: remove }],
  });
}

const remove = ({ id }) => send("DELETE", `aaa/devices/${id}`);
const byId = (id) => clients.rows.find((one) => String(one.id) === id);

function openDevice(device) {
  const there = device ?? { address: "", name: "", signed: "auto", kind: "" };
  form(t(device ? "aaa.change-user" : "aaa.add-device", { name: there.name }), [h("div", { class: "form" },
    field("ask-address", "aaa.address", { required: true, value: there.address, maxlength: 50 }, "aaa.address-hint"),
    field("ask-name", "aaa.name", { value: there.name, maxlength: 100 }),
    h("div", { class: "with-button wide" },
      field("ask-secret", device ? "aaa.new-secret" : "aaa.secret", { type: device ? "password" : "text", value: device ? "" : invented(24), required: !device, maxlength: 128, autocomplete: "new-password" }, "aaa.secret-hint"),
      h("button", { type: "button", class: "quiet", "data-make": "ask-secret", "data-length": 24 }, t("aaa.make"))),
    h("label", { class: "check wide" }, h("input", { type: "checkbox", id: "ask-short" }), " ", t("aaa.allow-short-secret")),
    h("label", {}, h("span", {}, t("aaa.signed")), h("select", { id: "ask-signed" },
      SIGNED.map((one) => h("option", { value: one, selected: one === there.signed }, t(`aaa.signed-${one}`))))),
    field("ask-kind", "aaa.kind", { value: there.kind, maxlength: 30 }),
    field("ask-coa-port", "aaa.coaPort", { type: "number", required: true, min: 1, max: 65535, value: there.coaPort ?? 3799 }),
    field("ask-note", "aaa.note", { value: there.note ?? "", maxlength: 200 }))],
  t(device ? "aaa.save" : "aaa.add-now"), async () => {
    await send(device ? "PUT" : "POST", `aaa/devices${device ? `/${device.id}` : ""}?shortSecret=${$("ask-short").checked}`, {
      address: $("ask-address").value, name: $("ask-name").value, kind: $("ask-kind").value, signed: $("ask-signed").value,
      secret: $("ask-secret").value || null, note: $("ask-note").value, coaPort: Number($("ask-coa-port").value), version: device?.version,
    });
    await reload();
  }, "ask-address");
}

openListing({
  title: "aaa.devices", needs: "aaa.read", read,
  contents: () => tabs(["list", "aaa.devices", devices()], ["groups", "policy.device-groups", deviceGroups(model.groups)],
    may("aaa.devices.change") && ["import", "sheet.title", sheets("aaa", "devices")]),
  clicks: {
    add: () => openDevice(null),
    change: (id) => openDevice(byId(id)),
    remove: (id) => confirmAction(t("aaa.remove-title", byId(id)), "aaa.remove-device-why", "aaa.remove", () => remove({ id })),
    export: () => attempt(() => save(query("aaa/devices", clients.filter()), "devices.csv")),
    "device-group": (name) => attempt(() => editDeviceGroup(model.groups.find((one) => one.name === name) ?? null)),
    "remove-group": (name) => confirmAction(t("aaa.remove-title", { name }), "policy.remove-why", "aaa.remove",
      () => send("DELETE", query("aaa/device-group", { name }))),
  },
});
