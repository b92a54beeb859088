// The Upgrade page: the plan, the backup before it, and the steps of the running or the last upgrade.

import { askPassphrase } from "../backup/passphrase.js";
import { runNote } from "../backup/sections.js";
import { dateAndTime } from "../dashboard/format.js";
import { withCommands } from "../page/command.js";
import { h } from "../page/dom.js";
import { field, form } from "../page/form.js";
import { pause, redraw } from "../page/frame.js";
import { attempt, button, card, confirmAction, get, getIfPresent, openListing, reload, small } from "../page/listing.js";
import { may } from "../page/me.js";
import { Refusal, ask } from "../page/node.js";
import { fact, sign } from "../page/parts.js";
import { request } from "../page/request.js";
import { caller, message, t } from "../page/text.js";
import { valueOf } from "../totp/setup.js";

/**
 * @typedef {{ members: { name: string, from: string, to: string }[], steps: { kind: string, member: ?string, build: ?string }[] }} Steps
 * @typedef {Steps & { id: string, state: string, rollback: boolean, by: string, started: string, archive: ?string, position: number }} Upgrade
 */

const CHECK_MILLIS = 90000;
/** @type {Record<string, string>} */
const TONES = { RUNNING: "busy", PAUSED: "warn", DONE: "good", ROLLED_BACK: "warn" };

/** @type {{ upgrade: ?Upgrade, plan: ?(Steps & { obstacle: ?string }), run: ?import("../backup/status.js").Run, starting: boolean }} */
const model = { upgrade: null, plan: null, run: null, starting: false };

const isOpen = () => ["RUNNING", "PAUSED"].includes(model.upgrade?.state ?? "");

/** @param {?string} build */
const versionOf = (build) => (build ?? "").replace(/-[0-9a-f]{12}$/, "").replaceAll("~", "-");

async function poll() {
  const upgrade = await getIfPresent("upgrade");
  // A node that has just restarted may know only an earlier upgrade.
  if (upgrade && upgrade.id >= (model.upgrade?.id ?? "")) {
    model.upgrade = upgrade;
  }
  if (isOpen()) {
    model.plan = null;
  }
}

async function read() {
  await poll();
  model.plan = !isOpen() && may("configuration.read") ? await ask("upgrade/plan", {}, CHECK_MILLIS) : null;
}

/**
 * @param {string} path
 * @param {object} [body]
 */
async function post(path, body = {}) {
  model.upgrade = await ask(path, { method: "POST", headers: { "Content-Type": "application/json" }, body: JSON.stringify(body) }, CHECK_MILLIS);
}

/**
 * Follows a backup or its verification to the end, and returns the archive.
 * @param {import("../backup/status.js").Run} begun
 */
async function finish(begun) {
  let run = begun;
  while (run.state === "RUNNING") {
    model.run = run;
    redraw();
    await pause(1000);
    run = await get(`cluster-backup/runs/${encodeURIComponent(run.id)}`);
  }
  if (run.state !== "DONE") {
    throw new Refusal({ detail: run.error, next: run.next });
  }
  return run.archive ?? "";
}

/**
 * @param {object} options of the upgrade
 * @param {object} secret the backup's passphrase
 */
async function backUpAndStart(options, secret) {
  const begun = await request("POST", "cluster-backup/archives", secret);
  attempt(async () => {
    model.starting = true;
    try {
      const archive = await finish(begun);
      await finish(await request("POST", `cluster-backup/archives/${encodeURIComponent(archive)}/verify`, secret));
      await post("upgrade", { ...options, archive });
    } finally {
      Object.assign(model, { run: null, starting: false });
    }
  });
}

function start() {
  const [backup, failback] = ["backup", "failback"].map((name) => h("input", { type: "checkbox", id: `ask-${name}`, checked: true }));
  form(t("upgrades.start"), [
    h("p", {}, t("upgrade.outages")), field("ask-soak", "upgrades.soak", { type: "number", required: true, min: 0, max: 1440, value: 5 }),
    h("label", { class: "check" }, backup, t("upgrades.backup")), h("label", { class: "check" }, failback, t("upgrade.step.RESTORE_PLACEMENT")),
  ], t("services.start"), async () => {
    const options = { soak: `${Number(valueOf("ask-soak"))}m`, failback: failback.checked };
    if (backup.checked) {
      const { passphraseSet: hasDefault } = await get("cluster-backup/schedule");
      askPassphrase({ title: t("clusterbackup.create-title"), text: t("upgrades.keep-open"), confirm: t("services.start"), isNew: true, hasDefault },
        (secret) => backUpAndStart(options, secret));
    } else {
      await post("upgrade", { ...options, withoutBackup: true }).then(redraw);
    }
  }, "ask-soak");
}

/** @param {Steps["steps"][0]} step */
const stepText = ({ kind, member, build }) => t(`upgrade.step.${kind}`, [member, versionOf(build)]);

/**
 * @param {Steps} plan
 * @param {number} position of the current step
 * @param {string} current its tone
 */
function stepList({ members, steps }, position, current) {
  return [
    h("dl", {}, members.map(({ name, from, to }) => h("div", {}, h("dt", {}, name), h("dd", {}, versionOf(from), from !== to && ` → ${versionOf(to)}`)))),
    h("ol", { class: "steps" }, steps.map((step, i) => {
      const tone = i < position ? "good" : i === position ? current : "later";
      return h("li", { class: tone, "aria-current": i === position && "step" }, tone === "later" ? h("span", {}, i + 1) : sign(tone), stepText(step));
    })),
  ];
}

/** @param {Upgrade} upgrade */
function progress(upgrade) {
  const { state, rollback, position, steps, members, by, started, archive } = upgrade;
  const version = versionOf(members[0].to);
  const line = state === "RUNNING" ? t(rollback ? "upgrade.rolling-back" : "upgrade.running", [position + 1, steps.length, stepText(steps[position]), ""])
    : state === "PAUSED" ? t("upgrade.paused", [version, position + 1, ""]) : t(state === "DONE" ? "upgrade.done" : "upgrade.rolled-back", [version, ""]);
  return [
    h("section", { class: `banner ${TONES[state]}`, "data-key": "upgrade", role: "status" }, sign(TONES[state]),
      h("div", {}, h("h2", {}, line), ["cause", "activity"].map((text) => h("p", {}, withCommands(message(upgrade, text) ?? ""))),
        state === "RUNNING" && small(t("upgrades.restarts"))),
      may("cluster.upgrade") && h("p", { class: "buttons" }, state === "RUNNING" && button("upgrades.pause", "pause"),
        state === "PAUSED" && button("upgrades.resume", "resume", "", "main"), !rollback && button("upgrades.rollback", "rollback"))),
    card("rehearse.report.id", h("dl", {}, fact("rehearse.report.by", caller(by)), fact("rehearse.report.time", dateAndTime(started)),
      fact("availability.backup", archive ?? "–")), stepList(upgrade, position, TONES[state])),
  ];
}

function planCard() {
  const { plan, run, starting } = model;
  return h("section", { class: "card", id: "upgrade-plan", "data-key": "plan" },
    h("div", { class: "toolbar" }, h("h2", {}, t("upgrades.next")),
      !starting && [plan && !plan.obstacle && may("cluster.upgrade") && button("upgrades.start", "start", "", "main"), button("upgrades.check", "check")]),
    small(t(starting ? "upgrades.keep-open" : "upgrades.about")), run && runNote(run),
    plan?.obstacle && h("p", { class: "says" }, h("span", {}, withCommands(message(plan, "obstacle")))), plan && stepList(plan, -1, ""));
}

window.addEventListener("beforeunload", (event) => model.starting && event.preventDefault());

openListing({
  title: "upgrades.title", needs: "cluster.read", read, poll, pollMillis: 2000,
  contents: () => [!isOpen() && planCard(), model.upgrade && progress(model.upgrade)],
  clicks: {
    start, check: reload, pause: () => attempt(() => post("upgrade/pause")), resume: () => attempt(() => post("upgrade/resume")),
    rollback: () => confirmAction(t("upgrades.rollback"), "upgrades.rollback-about", "upgrades.rollback", () => post("upgrade/rollback")),
  },
});
