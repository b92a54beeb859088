// Times as people write them: 03:12 of the night just now, a day, or both.

import { t, zoned } from "./text.js";
import { parameter } from "./urlstate.js";

const WRITTEN = /^(?:(\d{4})-(\d\d?)-(\d\d?))?[T ]*(?:(\d\d?):(\d\d)(?::(\d\d))?)?$/;

// Returns the moment as the node reads it, "" for nothing written, or null for what is no time. The end of a minute or
// a day that was written as "until" belongs to it. A time without a date is the first one after `after`, or else the last one until now.
export function moment(written, isEnd, after = null, now = new Date()) {
  // An input method for Chinese or Japanese may give wide digits and colons.
  const text = written.normalize("NFKC").trim();
  if (text === "") {
    return "";
  }
  const [, year, month, day, hour, minute, second] = text.match(WRITTEN) ?? [];
  if (year === undefined && hour === undefined) {
    return null;
  }
  const rest = isEnd ? { hour: 23, minute: 59, second: 59, milli: 999 } : { hour: 0, minute: 0, second: 0, milli: 0 };
  const base = after ?? now;
  const date = year === undefined ? [base.getFullYear(), base.getMonth(), base.getDate()] : [+year, month - 1, +day];
  const time = [hour ?? rest.hour, minute ?? rest.minute, second ?? rest.second].map(Number);
  const found = new Date(...date, ...time, rest.milli);
  if (found.getMonth() !== date[1] || found.getDate() !== date[2] || time[0] > 23 || time[1] > 59 || time[2] > 59) {
    return null;
  }
  // After midnight 23:50 is ten minutes ago, not a moment to come.
  if (year === undefined && (after ? found < after : found - now > 60000)) {
    found.setDate(found.getDate() + (after ? 1 : -1));
  }
  return found.toISOString();
}

// Returns the ends of a period. Without a start, an end that has no date is today's.
export function period(since, until) {
  const start = moment(since, false);
  return { since: start, until: moment(until, true, new Date(start || new Date().setHours(0, 0, 0, 0))) };
}

// Says how a time was read.
export const reading = (iso) => iso ? t("time.read-as", { time: zoned(iso) }) : "";

// The filters `since` and `until` of a list, with how they were read.
export function periodFilters() {
  const read = period(parameter("since"), parameter("until"));
  return ["since", "until"].map((name) => ({
    name, label: `events.${name}`, note: reading(read[name]), error: read[name] === null && `${t("events.no-time")} ${t("events.time-hint")}`,
  }));
}

// Returns the criteria as the node takes them. A time that is none is left out, and its field says so.
export function withPeriod({ since, until, ...rest }) {
  const read = period(since, until);
  return { ...rest, since: read.since ?? "", until: read.until ?? "" };
}
