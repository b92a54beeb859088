// The dashboard's panel with the most urgent alarms.

import { stateText, tone } from "../alarms/alarm.js";
import { h } from "../page/dom.js";
import { clock, number, said, t } from "../page/text.js";
import { hint, state } from "./format.js";

/** @typedef {import("../alarms/alarm.js").Alarm} Alarm */

const MAX_SHOWN = 3;

/** @param {Alarm} alarm */
function line(alarm) {
  return h("li", { "data-key": alarm.id },
    h("time", { datetime: alarm.since }, clock(alarm.since)),
    state(tone(alarm), t(`severity.${tone(alarm)}`)),
    h("span", { title: said(alarm.what) }, said(alarm.what), " ", h("small", {}, stateText(alarm))));
}

/** @param {{ groups: unknown, alarms?: Alarm[] }} cluster */
function list({ alarms = [] }) {
  const shown = alarms.filter((alarm) => !alarm.hiddenBy);
  return shown.length === 0 ? hint(t("alarms.none")) : [
    h("ol", { class: "dash-events" }, shown.slice(0, MAX_SHOWN).map(line)),
    shown.length > MAX_SHOWN && h("p", {}, h("a", { href: "alarms.html" }, t("alarms.more", { number: number(shown.length - MAX_SHOWN) }))),
  ];
}

/** @type {import("./panels.js").Panel} */
export const ALARMS_PANEL = { name: "alarms", sources: ["cluster"], page: "alarms.html", content: ({ cluster }) => cluster && list(cluster) };
