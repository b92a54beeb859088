// The page of one device: its last check, and its configuration history with the differences.

import { h } from "../page/dom.js";
import { form, query, send } from "../page/form.js";
import { list } from "../page/list.js";
import { attempt, openListing } from "../page/listing.js";
import { may } from "../page/me.js";
import { ask } from "../page/node.js";
import { sortBy } from "../page/sortkey.js";
import { objectBar, tabs } from "../page/tabs.js";
import { caller, minute, t } from "../page/text.js";
import { setParameters } from "../page/urlstate.js";
import { deviceButtons, onDeviceButtons, readCatalogue } from "./deviceform.js";
import { findings, offerSchemes, onSchemeChosen, warningsOf } from "./findings.js";
import { state } from "./words.js";

/**
 * @typedef {{ id: number, taken: string, reason: string, who: string, changed: boolean, truncated: boolean }} Version
 * @typedef {{ from?: Version | null, to: Version, lines: string[], whole?: boolean }} Shown
 */

const TIMEOUT_MILLIS = 20000;
const POLL_MILLIS = 1000;
const wanted = new URLSearchParams(location.search);
const path = `devices/${encodeURIComponent(wanted.get("id") ?? "0")}`;

/**
 * @type {{ device: import("./findings.js").Device | null, versions: Version[], shown: Shown | null,
 *   check: string | null }}
 */
const model = { device: null, versions: [], shown: null, check: wanted.get("check") };

/** @param {string} below */
const get = (below) => ask(path + below, {}, TIMEOUT_MILLIS);

/** @param {number | string} to @param {string} [from] */
const diff = (to, from) => get(query(`/configurations/${to}/diff`, { from }));

async function read() {
  if (model.check && (await ask(`devices/jobs/${encodeURIComponent(model.check)}`, {}, TIMEOUT_MILLIS)).job.ended) {
    model.check = null;
    setParameters({ check: "" });
  }
  [model.device, model.versions] = await Promise.all([get(""), get("/configurations"), readCatalogue()]);
  const latest = model.versions.find((one) => one.changed) ?? model.versions[0];
  model.shown = latest && may("devices.history") ? await diff(latest.id) : null;
}

/** @param {Version} version */
const label = (version) => `${version.id} · ${minute(version.taken)} · ${t(`devices.reason-${version.reason}`)}`;

/** @param {import("./findings.js").Device} device */
function summary(device) {
  return h("section", { class: "card", "aria-label": device.name },
    h("h2", {}, device.name, " ", h("small", { class: "mono" }, device.address)),
    h("p", { class: "label" }, [device.kind, device.version, device.group].filter(Boolean).join(" · ")),
    model.check ? h("p", { role: "status" }, t("devices.checking")) : [
      h("p", {}, state(device)), offerSchemes(device), findings(device),
      may("devices.push") && device.group && h("p", { class: "actions" },
        Boolean(device.check?.differences.length) && h("button", { type: "button", class: "main", "data-job": "PUSH" }, t("devices.push-one")),
        h("button", { type: "button", "data-job": "CHECK" }, t("devices.check-one"))),
    ]);
}

/** @param {string} kind @param {import("./findings.js").Device} device */
const submit = (kind, device) => send("POST", "devices/jobs", { kind, group: device.group, devices: [device.id] });

/** @param {import("./findings.js").Device} device */
function check(device) {
  attempt(async () => {
    model.check = String((await submit("CHECK", device)).id);
  });
}

/** @param {import("./findings.js").Device} device */
function push(device) {
  form(t("devices.push-one"), [h("p", {}, t("devices.push-safe")), ...warningsOf([device])], t("devices.push-now"), async () => {
    location.href = query("both.html", { group: device.group, job: (await submit("PUSH", device)).id });
  }, undefined);
}

/** @param {string} what @param {Version} version */
const button = (what, version) => h("button", { type: "button", class: "quiet", "data-show": what, value: version.id }, t(`devices.show-${what}`));

function versions() {
  return list({
    name: "versions", title: "devices.versions", rows: model.versions, empty: "devices.no-versions",
    columns: [
      ["devices.version", (one) => String(one.id)], ["devices.when", (one) => sortBy(one.taken, minute(one.taken))],
      ["devices.reason", (one) => [t(`devices.reason-${one.reason}`), " ", !one.changed && h("small", {}, t("devices.unchanged"))]],
      ["devices.who", (one) => caller(one.who) || t("devices.nightly")],
    ],
    menu: may("devices.history") && ((one) => [button("text", one), one.changed && button("diff", one)]),
  });
}

/** @param {string} name @param {number | undefined} selected */
function choice(name, selected) {
  return h("label", {}, h("span", {}, t(`devices.compare-${name}`)), h("select", { name },
    model.versions.map((one) => h("option", { value: one.id, selected: one.id === selected }, label(one)))));
}

/** @param {string} line */
const diffLine = (line) => h("span", { class: { "+": "add", "-": "del", "@": "label" }[line[0]] }, line);

/** @param {Shown} shown */
function differences({ from, to, lines, whole }) {
  const title = t(whole ? "devices.configuration" : "devices.differences");
  return h("section", { class: "card", id: "shown", "data-key": `${from?.id}-${to.id}`, tabindex: -1, "aria-label": title },
    h("h2", {}, title, " ", h("small", {}, from ? `${from.id} → ${to.id}` : label(to))),
    model.versions.length > 1 && h("form", { class: "find" }, choice("from", (from ?? to).id), choice("to", to.id),
      h("button", { type: "submit" }, t("devices.compare"))),
    h("p", { class: "label" }, t("devices.masked")),
    (from?.truncated || to.truncated) && h("p", { class: "because" }, t("devices.truncated")),
    lines.length === 0 ? h("p", {}, t("devices.no-differences"))
      : h("pre", { class: whole ? "diff whole" : "diff", tabindex: 0 }, whole ? lines.join("\n") : fragment(lines)));
}

/** A diff may have more lines than a call takes arguments. @param {string[]} lines */
function fragment(lines) {
  const all = document.createDocumentFragment();
  lines.forEach((line) => all.append(diffLine(line)));
  return all;
}

function contents() {
  const { device, shown } = model;
  return !device ? [] : [
    objectBar("inventory.html", "devices.inventory", may("devices.change") && deviceButtons(device)),
    tabs(["status", "devices.state", summary(device)], shown && ["text", "devices.configuration", differences(shown)], ["versions", "devices.versions", versions()]),
  ];
}

/** @param {() => Promise<Shown>} load */
async function show(load) {
  await attempt(async () => {
    model.shown = await load();
    history.replaceState(null, "", "#text");
  });
  document.getElementById("shown")?.focus({ preventScroll: true });
}

/** @param {string} id @returns {Promise<Shown>} */
async function wholeText(id) {
  const { version, text } = await get(`/configurations/${id}`);
  return { to: version, lines: [text], whole: true };
}

document.addEventListener("click", ({ target }) => {
  if (target instanceof HTMLButtonElement && target.dataset.show) {
    show(() => (target.dataset.show === "text" ? wholeText(target.value) : diff(target.value)));
  } else if (target instanceof HTMLButtonElement && target.dataset.job && model.device) {
    (target.dataset.job === "PUSH" ? push : check)(model.device);
  }
});

document.addEventListener("submit", (event) => {
  if (event.target instanceof HTMLFormElement && event.target.closest("#shown")) {
    event.preventDefault();
    const chosen = new FormData(event.target);
    show(() => diff(String(chosen.get("to")), String(chosen.get("from"))));
  }
});

openListing({
  title: () => model.device?.name ?? t("devices.inventory"), needs: "devices.read", read, contents,
  pollMillis: POLL_MILLIS, poll: async () => model.check !== null && read(),
});
onDeviceButtons(() => model.device ?? {}, () => location.assign("inventory.html"));
onSchemeChosen();
