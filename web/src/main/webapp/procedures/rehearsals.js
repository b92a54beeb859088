// The Rehearsals page: starts and schedules them, and lists their reports. `?id=` shows one.

import { dateAndTime } from "../dashboard/format.js";
import { instancesOf } from "../dashboard/health.js";
import { h } from "../page/dom.js";
import { field, form, query } from "../page/form.js";
import { list } from "../page/list.js";
import { attempt, button, choice, confirmAction, get, link, mark, openListing, reload } from "../page/listing.js";
import { may } from "../page/me.js";
import { request } from "../page/request.js";
import { sortBy } from "../page/sortkey.js";
import { objectBar, tabs } from "../page/tabs.js";
import { caller, t } from "../page/text.js";
import { parameter } from "../page/urlstate.js";
import { valueOf } from "../totp/setup.js";
import { VERDICT_TONES, report } from "./report.js";

/**
 * @import { Rehearsal, Settings } from "./report.js"
 * @typedef {{ instance: string, schedule: string, zone: string, windowMillis: number, settings: Settings }} Schedule
 */

const MODES = ["SWITCHOVER", "FAILOVER", "CHECK"];
const DEFAULTS = { mode: MODES[0], stayMillis: 60000, maxOutageMillis: 30000 };

const id = parameter("id");
/** @type {{ rehearsals: Rehearsal[], schedules: Schedule[], instances: string[][] }} */
const model = { rehearsals: [], schedules: [], instances: [] };

const poll = async () => Object.assign(model, await get("rehearsals"));

async function read() {
  const [cluster] = await Promise.all([get("cluster"), poll()]);
  model.instances = instancesOf(cluster).map(({ name }) => [name, name]);
}

/** @param {number} millis */
const written = (millis) => millis % 1000 ? `${millis}ms` : `${millis / 1000}s`;

/** @param {Settings} settings */
function settingFields({ mode, stayMillis, maxOutageMillis }) {
  return [
    choice("ask-mode", "rehearse.report.mode", MODES.map((one) => [one, t(`rehearsals.mode-${one}`)]), mode),
    field("ask-stay", "rehearsals.stay", { required: true, value: written(stayMillis) }),
    field("ask-outage", "rehearse.report.max-outage", { required: true, value: written(maxOutageMillis) }),
  ];
}

const instanceField = (instances = model.instances) => choice("ask-instance", "dashboard.instance", instances, parameter("instance"));
/** An instance has one schedule, which a new one would replace. */
const unscheduled = () => model.instances.filter(([name]) => !model.schedules.some((one) => one.instance === name));
const settings = () => ({ mode: valueOf("ask-mode"), stay: valueOf("ask-stay"), maxOutage: valueOf("ask-outage") });

function start() {
  form(t("rehearsals.start"), [h("p", {}, t("rehearsals.cost")), instanceField(), ...settingFields(DEFAULTS)], t("services.start"), async () => {
    const begun = await request("POST", "rehearsals", { instance: valueOf("ask-instance"), ...settings() });
    location.assign(query("rehearsals.html", { id: begun.id }));
  }, "ask-instance");
}

/** @type {(instance: string, body: object) => Promise<unknown>} */
const setSchedule = (instance, body) => request("PUT", `rehearsals/schedules/${encodeURIComponent(instance)}`, body).then(reload);

/** @param {string} instance empty for a new schedule */
function editSchedule(instance) {
  const stored = model.schedules.find((one) => one.instance === instance);
  form(instance || t("rehearsals.add-schedule"), [h("p", {}, t("rehearsals.cost")), h("div", { class: "form" }, !instance && instanceField(unscheduled()),
    field("ask-when", "rehearsals.schedule", { required: true, value: stored?.schedule }, "rehearsals.schedule-hint"),
    field("ask-zone", "rehearsals.zone", { required: true, value: stored?.zone ?? Intl.DateTimeFormat().resolvedOptions().timeZone }),
    settingFields(stored?.settings ?? DEFAULTS))], t("aaa.save"), () => setSchedule(instance || valueOf("ask-instance"),
    { schedule: valueOf("ask-when"), zone: valueOf("ask-zone"), window: stored && written(stored.windowMillis), ...settings() }), "ask-when");
}

/** @type {import("../page/table.js").Column[]} */
const COLUMNS = [
  ["dashboard.instance", ({ instance: name }) => link("instance", { name }, name)], ["rehearse.report.mode", (one) => t(`rehearsals.mode-${one.settings.mode}`)],
];

function lists() {
  const allowed = may("instance.rehearse");
  return tabs(
    ["reports", "rehearsals.reports", list({
      name: "reports", title: "rehearsals.reports", rows: model.rehearsals, actions: allowed && [button("rehearsals.start", "start", "", "main")],
      filters: [{ name: "instance", label: "dashboard.instance", options: [["", t("events.all-instances")], ...model.instances] }],
      columns: [["rehearse.report.time", (one) => sortBy(one.started, link("rehearsals", { id: one.id }, dateAndTime(one.started)))], ...COLUMNS,
        ["availability.result", ({ verdict }) => mark(VERDICT_TONES[verdict], t(`rehearse.report.verdict.${verdict}`))], ["rehearse.report.by", (one) => caller(one.by)]],
    })],
    ["schedules", "rehearsals.schedule", list({
      name: "schedules", title: "rehearsals.schedule", rows: model.schedules, key: (one) => one.instance,
      actions: allowed && unscheduled().length > 0 && [button("rehearsals.add-schedule", "schedule", "", "main")],
      columns: [...COLUMNS, ["rehearsals.schedule", (one) => `${one.schedule} (${one.zone})`]],
      menu: allowed && (({ instance }) => [button("aaa.change", "schedule", instance), button("aaa.remove", "unschedule", instance)]),
    })]);
}

function contents() {
  const opened = model.rehearsals.find((one) => one.id === id);
  return !id ? lists() : [objectBar("rehearsals.html", "rehearsals.title", opened?.result && button("availability.print", "print")),
    opened ? report(opened) : h("p", { class: "note warn" }, t("list.gone", { name: id }))];
}

openListing({
  title: "rehearsals.title", needs: "cluster.read", read, contents, poll, pollMillis: 2000,
  clicks: {
    start, schedule: editSchedule, print: () => window.print(),
    unschedule: (instance) => confirmAction(t("rehearsals.unschedule-title", { instance }), "rehearsals.unschedule-why", "rehearsals.unschedule-now",
      () => setSchedule(instance, { schedule: "off" })),
    cancel: () => attempt(() => request("POST", `rehearsals/${encodeURIComponent(id)}/cancel`).then(poll)),
  },
});
