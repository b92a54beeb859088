// The last log lines of a failing service, shown in the headline of its instance.

import { h } from "./dom.js";
import { may } from "./me.js";
import { credentials } from "./node.js";
import { ROOT } from "./root.js";
import { t } from "./text.js";

/**
 * @typedef {{ name: string, node: string, critical: boolean, mode?: string, condition: string, endings: number }} Service
 * @typedef {{ service: string, text: string }} Evidence
 */

const LINES = 3;
const REQUEST_MILLIS = 4000;

/** @param {{ condition: string }} service */
export const isFailing = ({ condition }) => ["DOWN", "FAILED"].includes(condition);

/**
 * Reads the log of the service that is down or keeps crashing.
 * @param {{ name: string, services: Service[], headline: { situation: string, next: { values?: Record<string, string> } } }} instance
 * @returns {Promise<Evidence | null>} null if no service fails, or if its log cannot be read
 */
export async function readEvidence({ name, services, headline }) {
  // A service in a crash loop is running or starting most of the time.
  const crashing = headline.situation === "service-unsteady" ? services.filter((one) => one.endings > 0) : [];
  const { service, on } = headline.next.values ?? {};
  const down = services.filter(isFailing);
  const failing = down.find((one) => one.name === service && one.node === on) ?? down.find((one) => one.critical)
    ?? crashing.sort((a, b) => b.endings - a.endings)[0] ?? down.find((one) => one.mode);
  return failing ? readExcerpt(name, failing) : null;
}

/**
 * Reads the last lines of a service's log on one node.
 * @param {string} name the instance
 * @param {{ name: string, node: string }} failing
 * @returns {Promise<Evidence | null>} null if the log cannot be read
 */
export async function readExcerpt(name, failing) {
  if (!may("service.log")) {
    return null;
  }
  const path = `instances/${encodeURIComponent(name)}/services/${encodeURIComponent(failing.name)}/log`;
  try {
    // Not through ask(): a background request must not open the password dialog of an idle session.
    const response = await fetch(`${ROOT}api/v1/${path}?lines=${LINES}&node=${encodeURIComponent(failing.node)}`,
      { headers: Object.entries(credentials()), signal: AbortSignal.timeout(REQUEST_MILLIS) });
    return response.ok ? await response.json() : null;
  } catch {
    return null;
  }
}

/** @param {Evidence | null | undefined} evidence */
export function evidenceLines(evidence) {
  return evidence?.text ? h("pre", { tabindex: 0, role: "group", "aria-label": t("services.log-of", { service: evidence.service }) },
    evidence.text.trimEnd()) : null;
}
