// An alarm as the node lists it, and its parts that several pages show.

import { caller, minute, t } from "../page/text.js";

/**
 * @typedef {{ key: string, text: string, values: Record<string, string> }} Sentence
 * @typedef {object} Alarm
 * @property {string} id
 * @property {string} code
 * @property {"WARNING" | "ALARM"} severity
 * @property {"ACTIVE" | "ACKNOWLEDGED" | "SILENCED" | "HIDDEN"} state
 * @property {string | null} instance
 * @property {string | null} node
 * @property {string | null} object
 * @property {string} since
 * @property {Sentence} what
 * @property {Sentence} why
 * @property {Sentence} effect
 * @property {Sentence} next
 * @property {string | null} remedy
 * @property {string | null} hiddenBy
 * @property {{ by: string, comment: string, time: string, until: string | null } | null} note
 */

/** @param {Alarm} alarm */
export function tone({ severity }) {
  return severity === "ALARM" ? "alarm" : "warn";
}

/**
 * Says why an alarm sends no alerts; null if it does.
 * @param {Alarm} alarm
 */
export function stateText({ state, hiddenBy, node, note }) {
  if (hiddenBy) {
    return t(hiddenBy === "node-offline" ? "alarms.offline" : "alarms.HIDDEN", { code: hiddenBy, node });
  }
  return note && `${t(`alarms.${state}`, { by: caller(note.by), time: minute(note.until ?? note.time) })} ${note.comment}`.trim();
}
