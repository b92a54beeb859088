// The last log lines of a failing service, shown in the headline of its instance.

import { h } from "./dom.js";
import { may } from "./me.js";
import { credentials } from "./node.js";
import { ROOT } from "./root.js";
import { t } from "./text.js";

/**
 * @typedef {{ name: string, node: string, critical: boolean, condition: string, endings: number }} Service
 * @typedef {{ service: string, text: string }} Evidence
 */

const LINES = 3;
const REQUEST_MILLIS = 4000;

/**
 * Reads the log of the service that is down or keeps crashing.
 * @param {{ name: string, services: Service[], headline: { situation: string } }} instance
 * @returns {Promise<Evidence | null>} null if no service fails, or if its log cannot be read
 */
export async function readEvidence({ name, services, headline }) {
  // A service in a crash loop is running or starting most of the time.
  const crashing = headline.situation === "service-unsteady" ? services.filter((one) => one.endings > 0) : [];
  const failing = services.find((one) => one.critical && ["DOWN", "FAILED"].includes(one.condition))
    ?? crashing.sort((a, b) => b.endings - a.endings)[0];
  if (!failing || !may("service.log")) {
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
