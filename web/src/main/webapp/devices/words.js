// Troubles and differences of devices, in the reader's language.

import { h } from "../page/dom.js";
import { sign } from "../page/parts.js";
import { has, t } from "../page/text.js";

const TONES = { ONE_SERVER: "warn", DIFFERS: "warn", TROUBLE: "warn", AS_WANTED: "good", UNCHECKED: "quiet" };

// A device's own words are among the values: they stay text.
export function trouble(one) {
  const key = `devices.trouble-${one.cause}`;
  return has(key) ? t(key, one.values) : one.words;
}

export function fact(one) {
  const place = one.place || t(`devices.fact-${one.subject}`);
  const key = !one.now ? "devices.adds" : !one.wanted ? "devices.takes" : "devices.changes";
  // These words only say that the server is listed.
  const shown = (value) => ["asked", "traps"].includes(value) ? place : value;
  return t(key, { what: t(`devices.fact-${one.subject}`), place, now: shown(one.now), wanted: shown(one.wanted) });
}

// A device as the last check found it.
export function state(device) {
  const { check } = device;
  const says = device.state === "ONE_SERVER" ? t("devices.lacks", { servers: check.missing.join(", ") })
    : device.state === "TROUBLE" ? trouble(check.trouble) : t(`devices.state-${device.state}`);
  const tone = TONES[device.state] ?? "quiet";
  return h("span", { class: `mark ${tone}` }, sign(tone), h("span", {}, says));
}
