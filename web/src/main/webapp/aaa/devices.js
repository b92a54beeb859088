// Switches, access points and gateways that may ask, each with its secret, which is only ever written.

import { h } from "../page/dom.js";
import { $, field, form, query, save, send } from "../page/form.js";
import { loadState, openPage, readUntilAnswered, refused } from "../page/frame.js";
import { may } from "../page/me.js";
import { ask } from "../page/node.js";
import { badge, cell, head } from "../page/parts.js";
import { readSheets, sheets } from "../page/sheets.js";
import { ServerOrder, sortable } from "../page/sorting.js";
import { minute, number, t } from "../page/text.js";
import { deviceGroups } from "./devicegroups.js";

const SIGNED = ["auto", "yes", "no"];
const model = { text: new URLSearchParams(location.search).get("find") ?? "", devices: null, groups: [], total: 0, next: "", silent: null, problem: null };
const order = new ServerOrder({ "aaa.name": "name", "aaa.address": "address" }, "name", () => act(() => read()));

async function read(after = "") {
  const { text } = model;
  const sort = order.parameter(after);
  const [page, groups] = await Promise.all([ask(query("aaa/devices", { text, sort, after, limit: 50 }), {}, 20000), ask("aaa/device-groups", {}, 20000)]);
  if (text === model.text && order.accept(sort, after)) {
    Object.assign(model, { devices: after ? [...model.devices, ...page.devices] : page.devices, total: page.total, next: page.next, groups });
  }
  await readSheets("aaa", "devices");
}

function button(key, what, id = "", kind = "quiet") {
  return h("button", { type: "button", class: kind, "data-what": what, "data-id": id }, t(key));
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
  return h("section", { class: "card", "aria-label": t("aaa.devices") },
    h("h2", {}, t("aaa.devices-count", { count: number(model.total) })),
    h("p", { class: "label" }, t("aaa.devices-why")),
    model.devices.length > 0 && sortable(h("table", {},
      head("aaa.name", "aaa.address", "aaa.signed", "aaa.last-success", "aaa.last-failure", ...(change ? ["aaa.do"] : [])),
      h("tbody", {}, model.devices.map((one) => h("tr", {},
        cell("aaa.name", one.name, one.note && h("div", { class: "label" }, one.note)),
        cell("aaa.address", h("span", { class: "mono" }, one.address), !one.hasSecret && h("div", { class: "because" }, t("aaa.no-secret"))),
        cell("aaa.signed", t(`aaa.signed-${one.signed}`)),
        cell("aaa.last-success", one.lastSuccess ? minute(one.lastSuccess) : "–"),
        cell("aaa.last-failure", ...lastFailure(one)),
        change && cell("aaa.do", h("div", { class: "deeds" }, button("aaa.change", "change", one.id), button("aaa.remove", "remove", one.id))))))), order),
    h("p", { class: "actions" }, change && button("aaa.add-device", "add", "", "main"), model.next && button("aaa.more", "more"),
      change && model.total > 0 && button("aaa.export", "export")));
}

function draw() {
  $("name").textContent = t("aaa.devices");
  document.title = `${t("aaa.devices")} – Understudy`;
  $("all").replaceChildren(h("div", { class: "notes", role: "alert" }, loadState(model)), ...(may("aaa.read") ? [
    h("form", { id: "search", class: "card find", role: "search", "aria-label": t("aaa.devices") },
      h("label", {}, h("span", {}, t("aaa.find-device")), h("input", { type: "search", id: "find", value: model.text })),
      h("button", { type: "submit" }, t("aaa.search"))),
    ...(model.devices ? [devices(), deviceGroups(model.groups, again), may("aaa.devices.change") && sheets("aaa", "devices", act, read)] : []),
  ] : []).filter(Boolean));
}

async function act(work) {
  try {
    await work();
    model.problem = null;
  } catch (failed) {
    model.problem = refused(failed);
  }
  draw();
}

const again = () => act(() => read());

function openDevice(device) {
  const there = device ?? { address: "", name: "", signed: "auto", kind: "" };
  form(t(device ? "aaa.change-user" : "aaa.add-device", { name: there.name }), [h("div", { class: "form" },
    field("ask-address", "aaa.address", { required: true, value: there.address, maxlength: 50 }, "aaa.address-hint"),
    field("ask-name", "aaa.name", { value: there.name, maxlength: 100 }),
    h("div", { class: "with-button wide" },
      field("ask-secret", device ? "aaa.new-secret" : "aaa.secret", { type: "password", required: !device, maxlength: 128, autocomplete: "new-password" }, "aaa.secret-hint"),
      h("button", { type: "button", class: "quiet", "data-make": "ask-secret", "data-length": 24 }, t("aaa.make"))),
    h("label", {}, h("span", {}, t("aaa.signed")), h("select", { id: "ask-signed" },
      SIGNED.map((one) => h("option", { value: one, selected: one === there.signed }, t(`aaa.signed-${one}`))))),
    field("ask-kind", "aaa.kind", { value: there.kind, maxlength: 30 }),
    field("ask-coa-port", "aaa.coaPort", { type: "number", required: true, min: 1, max: 65535, value: there.coaPort ?? 3799 }),
    field("ask-note", "aaa.note", { value: there.note ?? "", maxlength: 200 }))],
  t(device ? "aaa.save" : "aaa.add-now"), async () => {
    await send(device ? "PUT" : "POST", `aaa/devices${device ? `/${device.id}` : ""}`, {
      address: $("ask-address").value, name: $("ask-name").value, kind: $("ask-kind").value, signed: $("ask-signed").value,
      secret: $("ask-secret").value || null, note: $("ask-note").value, coaPort: Number($("ask-coa-port").value), version: device?.version,
    });
    await again();
  }, "ask-address");
}

function remove(device) {
  form(t("aaa.remove-title", { name: device.name }), [h("p", {}, t("aaa.remove-device-why"))], t("aaa.remove"), async () => {
    await send("DELETE", `aaa/devices/${device.id}`);
    await again();
  });
}

document.addEventListener("click", (event) => {
  const { what, id } = event.target.closest("button[data-what]")?.dataset ?? {};
  const device = model.devices.find((one) => String(one.id) === id);
  ({
    add: () => openDevice(null), change: () => openDevice(device), remove: () => remove(device),
    more: () => act(() => read(model.next)), export: () => act(() => save("aaa/devices", "devices.csv")),
  })[what]?.();
});

document.addEventListener("submit", (event) => {
  if (event.target.id === "search") {
    event.preventDefault();
    model.text = $("find").value;
    again();
  }
});

openPage({ entered: () => readUntilAnswered({ model, read, draw }), left: () => {}, draw });
