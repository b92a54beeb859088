// Words, numbers and times in the reader's language.

import { ROOT } from "./root.js";

const KEY = "understudy.language";
const PHRASE = "phrase:";
const PLACE = /\{(\d)\}/g;
let texts = {};
let language = "en";

export async function loadTexts(wanted) {
  const chosen = wanted ?? localStorage.getItem(KEY);
  const query = chosen ? `?language=${encodeURIComponent(chosen)}` : "";
  const answer = await fetch(`${ROOT}api/v1/texts${query}`, { signal: AbortSignal.timeout(5000) });
  if (!answer.ok) {
    throw new Error(`texts: ${answer.status}`);
  }
  const view = await answer.json();
  texts = view.texts;
  language = view.language;
  document.documentElement.lang = language;
  if (wanted) {
    localStorage.setItem(KEY, wanted);
  }
  return view;
}

export function has(key) {
  return key in texts;
}

export function t(key, values) {
  if (!(key in texts)) {
    return humanised(key.slice(key.indexOf(".") + 1));
  }
  return texts[key].replace(/\{([\w-]+)\}/g, (whole, name) => values?.[name] ?? whole);
}

// The word for an enum name; one that this page does not know stays readable.
export function word(kind, name) {
  return name ? t(`${kind}.${name}`) : "–";
}

// Why a node could not take over, causes first as the node tells them, each about `node` by name where the page can.
export function because(codes, node) {
  return (codes ?? []).map((code) => {
    const key = ["because", "obstacle", "refusal"].map((kind) => `${kind}.${code}`).find((one) => one in texts);
    return key ? t(key, { node }) : humanised(code);
  });
}

// A message's code and arguments in the reader's language; undefined if this page lacks one of its texts.
function phrase(coded) {
  if (typeof coded === "string") {
    return coded;
  }
  const text = texts[PHRASE + coded.key] ?? texts[coded.key];
  const values = coded.values.map(phrase);
  if (text === undefined || values.includes(undefined)) {
    return undefined;
  }
  const whole = text.replace(PLACE, (place, index) => values[index] ?? place);
  return coded.key === "clause" ? whole.replace(/[.。]$/, "") : whole;
}

export function translated(coded, english) {
  return (language !== "en" && coded ? phrase(coded) : undefined) ?? english;
}

// A field that holds an English sentence, in the reader's language: its sibling has the code.
export function message(holder, field = "problem") {
  return translated(holder[`${field}Message`], holder[field]);
}

/**
 * Returns who did something, which the node records as "NAME from ADDRESS", in the reader's language.
 * @param {string | null | undefined} by
 */
export const caller = (by) => by?.replace(/^(.*?) from (.*)/, (whole, name, address) => t("caller", { name, address }));

function humanised(name) {
  return /^[A-Z0-9_]+$/.test(name) ? name.toLowerCase().replaceAll("_", " ") : name;
}

export function number(value, digits = 0) {
  return new Intl.NumberFormat(language, { maximumFractionDigits: digits }).format(value);
}

export function bytes(value) {
  const units = ["byte", "kilobyte", "megabyte", "gigabyte", "terabyte"];
  let size = value;
  let unit = 0;
  while (size >= 1000 && unit < units.length - 1) {
    size /= 1000;
    unit++;
  }
  return new Intl.NumberFormat(language, {
    style: "unit", unit: units[unit], unitDisplay: unit ? "short" : "long", maximumFractionDigits: unit ? 1 : 0,
  }).format(size);
}

export function millis(value) {
  return t("time.millis", { n: number(value, value < 10 ? 1 : 0) });
}

export function duration(seconds) {
  if (seconds < 100) {
    return t("time.seconds", { n: number(seconds, seconds < 10 ? 1 : 0) });
  }
  if (seconds < 6000) {
    return t("time.minutes", { n: number(seconds / 60) });
  }
  return seconds < 172800 ? t("time.hours", { n: number(seconds / 3600) }) : t("time.days", { n: number(seconds / 86400) });
}

export function clock(iso, parts = { hour: "2-digit", minute: "2-digit", second: "2-digit" }) {
  const date = new Date(iso);
  if (Number.isNaN(date.getTime())) {
    return iso;
  }
  const today = date.toDateString() === new Date().toDateString();
  return new Intl.DateTimeFormat(language, { ...(today ? {} : { month: "short", day: "numeric" }), ...parts, hourCycle: "h23" })
    .format(date);
}

// The clock is for comparing with logs, the distance for people; `ahead` is by how many milliseconds the node's clock is.
export function both(iso, ahead = 0) {
  const seconds = Math.max(0, Math.floor((Date.now() + ahead - new Date(iso)) / 1000));
  return t("time.both", { time: clock(iso), span: duration(seconds) });
}

// A time that is planned or long ago: nobody needs its seconds.
export function minute(iso) {
  return clock(iso, { hour: "2-digit", minute: "2-digit" });
}

// A time that somebody has typed, or that is planned in another zone.
export function zoned(iso) {
  return clock(iso, { year: "numeric", month: "short", day: "numeric", hour: "2-digit", minute: "2-digit", timeZoneName: "short" });
}

const TIME = /^\d{4}-\d\d-\d\dT[\d:.]+(Z|[+-][\d:]+)$/;

export function localTime(value) {
  return TIME.test(value) ? clock(value) : value;
}

// A sentence is a key with values; a value that is a constant's name is a word of the kind it is called after.
export function said(sentence) {
  if (!has(sentence.key)) {
    return sentence.text;
  }
  const values = {};
  for (const [name, value] of Object.entries(sentence.values ?? {})) {
    values[name] = has(`${name}.${value}`) ? t(`${name}.${value}`) : translated(sentence.messages?.[name], localTime(value));
  }
  return t(sentence.key, values);
}
