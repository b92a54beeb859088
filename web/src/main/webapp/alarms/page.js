// The Alarms page: every open alarm with its next step, to acknowledge or silence.

import { withCommands } from "../page/command.js";
import { buttons, openDialog } from "../page/dialog.js";
import { h, morph } from "../page/dom.js";
import { loadState, openPage, pause, readUntilAnswered, refused } from "../page/frame.js";
import { linkTo } from "../page/headline.js";
import { may } from "../page/me.js";
import { ask, isSignedIn } from "../page/node.js";
import { sign } from "../page/parts.js";
import { request } from "../page/request.js";
import { clock, duration, number, said, t } from "../page/text.js";
import { stateText, tone } from "./alarm.js";

/** @typedef {import("./alarm.js").Alarm} Alarm */

const POLL_MILLIS = 2000;
const MAX_COMMENT_LENGTH = 200;
const SILENCE_HOURS = [1, 4, 12, 24, 72, 168, 720];

/** @type {{ view: { time: string, alarms: Alarm[] } | null, silent: string | null, problem: string | null }} */
const model = { view: null, silent: null, problem: null };

/** @param {Alarm} alarm */
function helpLink({ code }) {
  const section = code === code.toUpperCase() ? "operate/alarms.html#codes" : "operate/troubleshooting.html#situations";
  return h("a", { href: `manual/${section}` }, t("alarms.help", { code }));
}

/** @param {Alarm} alarm */
function actions({ id, state }) {
  const offered = { ACTIVE: ["acknowledge", "silence"], ACKNOWLEDGED: ["silence", "resume"], SILENCED: ["resume"], HIDDEN: [] }[state];
  return may("alarm.handle") && h("p", { class: "buttons" }, offered.map((action) =>
    h("button", { type: "button", "data-key": action, "data-alarm": action, value: id }, t(`alarms.${action}`), action !== "resume" && "…")));
}

/** @param {Alarm} alarm */
function card(alarm) {
  const seconds = Math.max(0, (Date.parse(model.view?.time ?? "") - Date.parse(alarm.since)) / 1000);
  const note = stateText(alarm);
  return h("section", { class: `banner ${alarm.state === "ACTIVE" ? tone(alarm) : "quiet"}`, id: `alarm-${alarm.id}`, "data-key": alarm.id },
    h("div", {},
      h("p", { class: "severity" }, sign(tone(alarm)), t(`notice.${alarm.severity}`), " · ",
        t("page.since", { time: clock(alarm.since), span: duration(Math.floor(seconds)) })),
      h("h2", {}, said(alarm.what)),
      h("p", {}, withCommands(said(alarm.why))),
      h("p", {}, t("alarms.effect", { effect: said(alarm.effect) })),
      h("p", { class: "advice" }, withCommands(said(alarm.next))),
      note && h("p", {}, h("b", {}, note)),
      h("p", {}, alarm.instance && [linkTo(alarm.instance), " · "], helpLink(alarm))),
    actions(alarm));
}

function draw() {
  document.title = `${t("alarms.title")} – Understudy`;
  if (!isSignedIn()) {
    return;
  }
  const alarms = model.view?.alarms ?? [];
  const hidden = alarms.filter((alarm) => alarm.hiddenBy);
  morph(document.getElementById("all"), h("main", { id: "all" },
    h("div", { class: "notes", role: "status" }, loadState(model)),
    model.view && !model.silent && alarms.length === 0
      && h("section", { class: "banner good", "data-key": "none" }, sign("good"), h("div", {}, h("h2", {}, t("alarms.none")))),
    alarms.filter((alarm) => !alarm.hiddenBy).map(card),
    hidden.length > 0 && h("details", { class: "card", "data-key": "hidden" },
      h("summary", {}, t("alarms.consequences", { number: number(hidden.length) })), h("div", { class: "notes" }, hidden.map(card)))));
}

/**
 * @param {Alarm} alarm
 * @param {string} action
 * @param {object} body
 */
async function send(alarm, action, body) {
  try {
    model.view = await request("POST", `alarms/${alarm.id}/${action}`, body);
    model.problem = null;
  } catch (failed) {
    model.problem = refused(failed);
  }
  draw();
}

/**
 * @param {Alarm} alarm
 * @param {string} action acknowledge or silence
 */
function askFirst(alarm, action) {
  const comment = h("input", { id: "alarm-comment", maxlength: MAX_COMMENT_LENGTH, autocomplete: "off" });
  const length = action === "silence" ? h("select", { id: "alarm-length" },
    SILENCE_HOURS.map((hours) => h("option", { value: `${hours}h` }, duration(hours * 3600)))) : null;
  openDialog([
    h("h2", {}, said(alarm.what)),
    h("p", {}, t(`alarms.${action}-about`)),
    length && h("label", { class: "field" }, h("span", {}, t("alarms.length")), length),
    h("label", { class: "field" }, h("span", {}, t("alarms.comment")), comment),
    buttons(t(`alarms.${action}`), true),
  ], () => send(alarm, action, { comment: comment.value, for: length?.value }), undefined);
}

document.addEventListener("click", ({ target }) => {
  if (target instanceof HTMLButtonElement && target.dataset.alarm) {
    const alarm = model.view?.alarms.find((one) => one.id === target.value);
    if (alarm && target.dataset.alarm === "resume") {
      send(alarm, "resume", {});
    } else if (alarm) {
      askFirst(alarm, target.dataset.alarm);
    }
  }
});

async function read() {
  model.view = await ask("alarms");
}

async function poll() {
  const refresh = () => readUntilAnswered({ model, read, draw });
  await openPage({ entered: refresh, left: () => Object.assign(model, { view: null, problem: null }), draw });
  for (;;) {
    await pause(POLL_MILLIS);
    if (isSignedIn() && !document.hidden) {
      await refresh();
    }
  }
}

poll();
