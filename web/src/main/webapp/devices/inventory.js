// Devices that are configured from here, the groups whose devices are alike, and the way from a new switch to one that
// knows both servers.

import { buttons, openDialog } from "../page/dialog.js";
import { h } from "../page/dom.js";
import { $, field, form, inPath, query, save, send } from "../page/form.js";
import { loadState, openPage, readUntilAnswered, refused } from "../page/frame.js";
import { may } from "../page/me.js";
import { ask } from "../page/node.js";
import { cell, head, sign } from "../page/parts.js";
import { readSheets, sheets } from "../page/sheets.js";
import { ServerOrder, sortable } from "../page/sorting.js";
import { minute, number, t } from "../page/text.js";
import { openGroup } from "./groupform.js";
import { keyFields, readKey } from "./keyform.js";
import { state, trouble } from "./words.js";

const wanted = new URLSearchParams(location.search);
const model = {
  text: wanted.get("find") ?? "", group: wanted.get("group") ?? "", state: wanted.get("state") ?? "",
  devices: null, total: 0, next: "", groups: [], kinds: [], silent: null, problem: null,
};
const order = new ServerOrder({
  "devices.name": "name", "devices.address": "address", "devices.kind": "kind", "devices.groups": "group", "devices.state": "state",
}, "name", () => act(() => read()));

async function read(after = "") {
  const { text, group, state: found } = model;
  const sort = order.parameter(after);
  const [page, groups, kinds] = await Promise.all([
    ask(query("devices", { text, group, state: found, sort, after, limit: 50 }), {}, 20000), ask("devices/groups", {}, 20000), ask("devices/kinds", {}, 20000),
  ]);
  if (text === model.text && group === model.group && found === model.state && order.accept(sort, after)) {
    Object.assign(model, { devices: after ? [...model.devices, ...page.devices] : page.devices, total: page.total, next: page.next, groups, kinds });
  }
  await readSheets("devices", "devices");
}

function button(key, what, id = "", kind = "quiet") {
  return h("button", { type: "button", class: kind, "data-what": what, "data-id": id }, t(key));
}

const kindOf = (one) => model.kinds.find((kind) => kind.name === one.kind)?.title ?? one.kind;

// Nodes that reach a device need no words; where one does not, a failover would leave the device alone.
function reach(one) {
  return one.reach.length === 0 ? "–" : one.reach.map((node) => h("div", { title: node.why }, h("span", { class: "mark" },
    sign(node.reached ? "good" : "warn"), h("span", {}, t(node.reached ? "devices.reached" : "devices.not-reached", { node: node.node, since: minute(node.since) })))));
}

function devices() {
  const change = may("devices.change");
  return h("section", { class: "card", "aria-label": t("devices.inventory") },
    h("h2", {}, t("devices.count", { count: number(model.total) })),
    model.devices.length === 0 ? h("p", {}, t(model.text || model.group || model.state ? "devices.none-fits" : "devices.none")) : sortable(h("table", { class: "stock" },
      head("devices.name", "devices.address", "devices.kind", "devices.groups", "devices.reach", "devices.state", ...(change ? ["devices.do"] : [])),
      h("tbody", {}, model.devices.map((one) => h("tr", {},
        cell("devices.name", h("a", { href: query("device.html", { id: one.id }) }, one.name), one.note && h("div", { class: "label" }, one.note)),
        cell("devices.address", h("span", { class: "mono" }, one.address)),
        cell("devices.kind", kindOf(one) || "–", one.version && h("div", { class: "label" }, one.version)),
        cell("devices.groups", one.group || "–"), cell("devices.reach", reach(one)), cell("devices.state", state(one)),
        change && cell("devices.do", h("div", { class: "deeds" }, button("devices.ask", "ask", one.id), button("devices.change", "change", one.id),
          button("devices.remove", "remove", one.id))))))), order),
    h("p", { class: "actions" }, change && button("devices.add", "add", "", "main"), model.next && button("devices.more", "more"),
      change && model.total > 0 && button("devices.export", "export")));
}

function groups() {
  const change = may("devices.change");
  return h("section", { class: "card", "aria-label": t("devices.groups-title") },
    h("h2", {}, t("devices.groups-title")),
    h("p", { class: "label" }, t("devices.groups-why")),
    model.groups.length > 0 && sortable(h("table", {},
      head("devices.name", "devices.members", "devices.servers", "devices.managers", ...(change ? ["devices.do"] : [])),
      h("tbody", {}, model.groups.map((one) => h("tr", {},
        cell("devices.name", one.name, one.note && h("div", { class: "label" }, one.note)), cell("devices.members", number(one.devices)),
        cell("devices.servers", one.logins?.servers.join(", ") ?? "–"), cell("devices.managers", one.traps?.managers.join(", ") ?? "–"),
        change && cell("devices.do", h("div", { class: "deeds" }, button("devices.change", "group", one.name),
          one.devices === 0 && button("devices.remove", "drop", one.name)))))))),
    change && h("p", { class: "actions" }, button("devices.add-group", "group")));
}

function choice(id, key, options, chosen) {
  return h("label", {}, h("span", {}, t(key)), h("select", { id },
    options.map(([value, label]) => h("option", { value, selected: value === chosen }, label))));
}

const groupChoices = (none) => [["", t(none)], ...model.groups.map((one) => [one.name, one.name])];

function draw() {
  $("name").textContent = t("devices.inventory");
  document.title = `${t("devices.inventory")} – Understudy`;
  $("all").replaceChildren(h("div", { class: "notes", role: "alert" }, loadState(model)), ...(may("devices.read") ? [
    h("form", { id: "search", class: "card find", role: "search", "aria-label": t("devices.inventory") },
      h("label", {}, h("span", {}, t("devices.find")), h("input", { type: "search", id: "find", value: model.text })),
      choice("find-group", "devices.groups", groupChoices("devices.all-groups"), model.group),
      choice("find-state", "devices.state", [["", t("devices.all-states")],
        ...["ONE_SERVER", "DIFFERS", "TROUBLE", "UNCHECKED", "AS_WANTED"].map((one) => [one, t(`devices.state-${one}`)])], model.state),
      h("button", { type: "submit" }, t("devices.search"))),
    ...(model.devices ? [devices(), groups(), may("devices.change") && sheets("devices", "devices", act, read)] : []),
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
  const there = device ?? { address: "", name: "", kind: "", group: model.group || (model.groups.length === 1 ? model.groups[0].name : ""), port: null, key: {} };
  form(t(device ? "devices.change-one" : "devices.add", { name: there.name }), [
    h("div", { class: "form" },
      field("ask-address", "devices.address", { required: true, value: there.address, maxlength: 253 }),
      field("ask-name", "devices.name", { value: there.name, maxlength: 100 }),
      choice("ask-group", "devices.groups", groupChoices("devices.no-group"), there.group),
      choice("ask-kind", "devices.kind", [["", t("devices.kind-found")], ...model.kinds.map((one) => [one.name, one.title])], there.kind),
      field("ask-port", "devices.port", { type: "number", min: 1, max: 65535, value: there.port ?? "" }, "devices.port-hint"),
      field("ask-note", "devices.note", { value: there.note ?? "", maxlength: 200 })),
    keyFields(there.key, "devices.key-of-group")],
  t(device ? "devices.save" : "devices.add-now"), async () => {
    const saved = await send(device ? "PUT" : "POST", `devices${device ? `/${device.id}` : ""}`, {
      address: $("ask-address").value, name: $("ask-name").value, group: $("ask-group").value, kind: $("ask-kind").value,
      port: $("ask-port").value ? Number($("ask-port").value) : null, note: $("ask-note").value, key: readKey(),
      editVersion: device?.editVersion,
    }).finally(again); // After an edit conflict too, so that the form reopens with the current values.
    if (!device) {
      await question(saved);
    }
  }, "ask-address");
}

async function editGroup(group) {
  const { members } = group ? { members: [] } : await ask("cluster");
  openGroup(group, members.filter((one) => one.role !== "WITNESS").map((one) => one.address), again, model.groups);
}

// Says what the device is, and offers what comes next: to accept its host key, and to have it know both servers.
async function question(device) {
  openDialog([h("h2", {}, device.name), h("p", { role: "status" }, t("devices.asking"))], () => {});
  try {
    answered(await ask(`devices/${device.id}/question`, { method: "POST" }, 20000));
  } catch (failed) {
    openDialog([h("h2", {}, device.name), h("p", { class: "problem", role: "alert" }, refused(failed)), buttons(t("devices.ask-again"))], () => question(device));
  }
  await again();
}

function answered({ device, trouble: why }) {
  const print = ["HOST_KEY_NEW", "HOST_KEY_CHANGED"].includes(why?.cause) ? why.values.found : null;
  const group = model.groups.find((one) => one.name === device.group);
  const push = (why === null || print) && (group?.logins || group?.traps) && may("devices.push");
  const says = print ? t("devices.is-its-key") : why ? trouble(why) : t("devices.is", { kind: kindOf(device) || device.says, version: device.version || "–" });
  if (why && !print) {
    openDialog([h("h2", {}, device.name), h("p", { class: "problem" }, says), buttons(t("devices.ask-again"))], () => question(device));
    return;
  }
  openDialog([h("h2", {}, device.name), h("p", {}, says),
    print && h("p", { class: "line print" }, print), print && h("p", { class: "label" }, t("devices.print-why")),
    push && h("p", {}, t("devices.both-why", { servers: [...new Set([...(group.logins?.servers ?? []), ...(group.traps?.managers ?? [])])].join(", ") })),
    buttons(t(push ? (print ? "devices.accept-and-push" : "devices.check-now") : print ? "devices.accept" : "devices.good"))],
  () => act(async () => {
    if (print) {
      const { address, port, name, kind, group: ofGroup, note, editVersion } = device;
      await send("PUT", `devices/${device.id}`, { address, port, name, kind, group: ofGroup, note, editVersion, hostKey: print });
    }
    if (push) {
      const job = await send("POST", "devices/jobs", { kind: "CHECK", group: device.group, devices: [device.id] });
      location.href = query("device.html", { id: device.id, check: job.id });
    } else if (print) {
      await question(device);
    }
  }));
  // The dialog was open before: a browser moves no focus then.
  document.querySelector("#ask button.main").focus();
}

function remove(device) {
  form(t("devices.remove-title", { name: device.name }), [h("p", {}, t("devices.remove-why"))], t("devices.remove"), async () => {
    await send("DELETE", `devices/${device.id}`);
    await again();
  });
}

document.addEventListener("click", (event) => {
  const { what, id } = event.target.closest("button[data-what]")?.dataset ?? {};
  const device = model.devices?.find((one) => String(one.id) === id);
  ({
    add: () => openDevice(null), change: () => openDevice(device), remove: () => remove(device), ask: () => question(device),
    group: () => act(() => editGroup(model.groups.find((one) => one.name === id))),
    drop: () => act(async () => { await send("DELETE", `devices/groups/${inPath(id)}`); await read(); }),
    more: () => act(() => read(model.next)), export: () => act(() => save("devices", "devices.csv")),
  })[what]?.();
});

document.addEventListener("submit", (event) => {
  if (event.target.id === "search") {
    event.preventDefault();
    Object.assign(model, { text: $("find").value, group: $("find-group").value, state: $("find-state").value });
    again();
  }
});

openPage({ entered: () => readUntilAnswered({ model, read, draw }), left: () => {}, draw });
