// A check, a push or its undoing, device by device.

import { h } from "../page/dom.js";
import { list } from "../page/list.js";
import { sign } from "../page/parts.js";
import { caller, minute, number, t } from "../page/text.js";
import { fact, trouble } from "./words.js";

const TONES = { DONE: "good", NOTHING_TO_DO: "good", FAILED: "warn", UNKNOWN: "alarm", RUNNING: "busy", WAITING: "quiet", LEFT: "quiet" };
const STEPS = ["READ", "ARM", "CHANGE", "READ_AGAIN", "TEST_LOGIN", "VERIFY_LOGIN", "CONFIRM", "SAVE"];

// Devices on which there may be something to take back.
const CHANGED = ["DONE", "UNKNOWN"];

export function jobTitle(job) {
  return t(`devices.job-${job.kind}`, { count: number(job.devices), group: job.group || t("devices.all-groups") });
}

function work(job, one) {
  const differs = job.kind === "CHECK" && one.state === "DONE";
  const tone = differs ? "warn" : TONES[one.state] ?? "quiet";
  const key = differs ? "devices.work-COMPARED" : `devices.work-${one.state}`;
  return h("span", { class: `mark ${tone}` }, sign(tone), h("span", {}, t(key), one.step && ` · ${t(`devices.step-${one.step}`)}`));
}

function told(one) {
  return [
    one.trouble && h("div", { class: "because" }, trouble(one.trouble)),
    one.changed.map((change) => h("div", {}, fact(change))),
    one.sent.length > 0 && h("details", { "data-key": `s${one.device}` }, h("summary", {}, t("devices.commands")), h("pre", { class: "diff" }, one.sent.join("\n"))),
  ];
}

export function jobCard({ job, devices }, mayPush) {
  const over = job.good + job.failed + job.left;
  return list({
    name: "job", title: { text: jobTitle(job) }, titled: true, rows: devices.slice(0, 100), total: job.devices, key: (one) => one.device,
    actions: mayPush && [!job.ended && h("button", { type: "button", "data-what": "stop", "data-id": job.id }, t("devices.stop")),
      job.ended && job.kind === "PUSH" && devices.some((one) => CHANGED.includes(one.state)) && h("button", { type: "button", class: "quiet", "data-what": "undo", "data-id": job.id }, t("devices.undo-all"))],
    about: [
      t("devices.job-by", { who: caller(job.who) || t("devices.by-itself"), at: minute(job.made), node: job.node || "–" }),
      job.kind !== "CHECK" && !job.ended && h("ol", { class: "way" }, STEPS.map((step) => h("li", {}, t(`devices.step-${step}`)))),
      !job.ended && h("p", {}, h("progress", { value: over, max: job.devices, "aria-label": jobTitle(job) }), " ", t("devices.progress", { over: number(over), all: number(job.devices) })),
      h("p", { role: "status", "data-key": "result" }, job.ended ? t("devices.ended", { good: number(job.good), failed: number(job.failed), left: number(job.left) }) : ""),
    ],
    columns: [["devices.name", (one) => [one.name, h("div", { class: "label mono" }, one.address)]], ["devices.work", (one) => work(job, one)], ["devices.difference", told]],
  });
}
