// The Alarms page: every open alarm with its next step, to acknowledge or silence.

import { instancesOf } from "../dashboard/health.js";
import { letButtonsAct } from "../page/act.js";
import { withCommands } from "../page/command.js";
import { watchCopies } from "../page/copying.js";
import { buttons, openDialog } from "../page/dialog.js";
import { h } from "../page/dom.js";
import { redraw } from "../page/frame.js";
import { linkTo, operation, remedy } from "../page/headline.js";
import { list } from "../page/list.js";
import { attempt, get, openListing, small } from "../page/listing.js";
import { hideWhatIsNotAllowed, may } from "../page/me.js";
import { ask } from "../page/node.js";
import { sign } from "../page/parts.js";
import { request } from "../page/request.js";
import { assess } from "../page/situation.js";
import { tabs } from "../page/tabs.js";
import { clock, duration, number, said, t } from "../page/text.js";
import { stateText, tone } from "./alarm.js";

/** @typedef {import("./alarm.js").Alarm} Alarm */

const POLL_MILLIS = 2000;
const MAX_COMMENT_LENGTH = 200;
const SILENCE_HOURS = [1, 4, 12, 24, 72, 168, 720];

/** @type {{ view: import("../dashboard/health.js").Cluster & { time: string } | null, cleared: object[], operation: null, copies: object }} */
const model = { view: null, cleared: [], operation: null, copies: {} };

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
  const instance = model.view && instancesOf(model.view).find(({ name }) => name === alarm.instance);
  return h("section", { class: `banner ${alarm.state === "ACTIVE" ? tone(alarm) : "quiet"}`, id: `alarm-${alarm.id}`, "data-key": alarm.id },
    h("div", {},
      h("p", { class: "severity" }, sign(tone(alarm)), t(`severity.${tone(alarm)}`), " · ",
        t("page.since", { time: clock(alarm.since), span: duration(Math.floor(seconds)) })),
      h("h2", {}, said(alarm.what)),
      h("p", {}, withCommands(said(alarm.why))),
      h("p", {}, t("alarms.effect", { effect: said(alarm.effect) })),
      h("p", { class: "advice" }, withCommands(said(alarm.next))),
      note && h("p", {}, h("b", {}, note)),
      h("p", {}, alarm.instance && [linkTo(alarm.instance), " · "], helpLink(alarm))),
    instance && remedy({ ...alarm, instance }), actions(alarm));
}

function clearedList() {
  return list({
    name: "cleared", title: "alarms.cleared", rows: model.cleared, about: t("alarms.cleared-about"),
    columns: [
      ["events.since", ({ alarm }) => h("time", { datetime: alarm.since }, clock(alarm.since))],
      ["events.until", ({ cleared }) => h("time", { datetime: cleared }, clock(cleared))],
      ["events.severity", ({ alarm }) => t(`severity.${tone(alarm)}`)], ["events.what", ({ alarm }) => [said(alarm.what), small(said(alarm.why))]],
    ],
  });
}

/** A restart or a move is no alarm yet, but is not green either. */
function noAlarm() {
  const [gravest] = model.view ? assess(model.view) : [];
  const severity = gravest?.severity ?? "good";
  return h("section", { class: `banner ${severity}`, "data-key": "none" }, sign(severity),
    h("div", {}, h("h2", {}, t("alarms.none")), severity !== "good" && h("p", {}, said(gravest.what))));
}

/** @param {boolean} stale */
function contents(stale) {
  const alarms = model.view?.alarms ?? [];
  const hidden = alarms.filter((alarm) => alarm.hiddenBy);
  const open = h("div", { class: "notes" }, operation(model),
    !stale && alarms.length === 0 && noAlarm(),
    alarms.filter((alarm) => !alarm.hiddenBy).map(card),
    hidden.length > 0 && h("details", { class: "card", "data-key": "hidden" },
      h("summary", {}, t("alarms.consequences", { number: number(hidden.length) })), h("div", { class: "notes" }, hidden.map(card))));
  hideWhatIsNotAllowed(open);
  return tabs(["open", "alarms.current", open], ["cleared", "alarms.cleared", clearedList()]);
}

/**
 * @param {Alarm} alarm
 * @param {string} action
 * @param {object} body
 */
function send(alarm, action, body) {
  attempt(() => request("POST", `alarms/${alarm.id}/${action}`, body).then(read));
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
    const alarm = model.view?.alarms?.find((one) => one.id === target.value);
    if (alarm && target.dataset.alarm === "resume") {
      send(alarm, "resume", {});
    } else if (alarm) {
      askFirst(alarm, target.dataset.alarm);
    }
  }
});

async function read() {
  model.view = await get("cluster");
  model.cleared = await get("alarms/cleared");
}

openListing({ title: "alarms.title", needs: "cluster.read", read, contents, pollMillis: POLL_MILLIS });
letButtonsAct({ model, draw: redraw });
watchCopies({ model, ask, draw: redraw });
