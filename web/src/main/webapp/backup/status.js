// The state of the cluster backup: the headline of its page, and the warning on the overview.

import { h } from "../page/dom.js";
import { pause } from "../page/frame.js";
import { ask, isSignedIn } from "../page/node.js";
import { sign } from "../page/parts.js";
import { both, t } from "../page/text.js";

/**
 * @typedef {object} Run
 * @property {string} id
 * @property {"CREATE" | "VERIFY" | "RESTORE" | "REPLACE" | "DRILL" | "COMPARE"} kind
 * @property {"RUNNING" | "DONE" | "FAILED"} state
 * @property {string} node
 * @property {string | null} archive
 * @property {string} started
 * @property {string | null} ended
 * @property {number} bytes
 * @property {string | null} error
 * @property {string | null} next
 * @property {string[]} warnings
 * @property {string | null} step
 * @property {number | null} totalBytes
 * @typedef {{ from: string, to: string }} Window
 * @typedef {object} Store
 * @property {string} instance
 * @property {string} name
 * @property {"BUNDLED" | "ADOPTED" | "DIRECTORY" | "COLD"} kind
 * @property {string | null} backedUp
 * @property {string | null} gap
 * @property {Window[]} windows
 * @property {{ time: string, result: string, message: string | null } | null} contentCheck
 * @typedef {object} Status
 * @property {Store[]} stores
 * @property {string[]} problems
 * @property {string | null} offSite
 * @property {Run | null} lastDrill
 * @property {"NONE" | "OK" | "OLD" | "FAILED"} state
 * @property {Run | null} lastSuccess
 * @property {Run | null} lastFailure
 * @property {Run | null} running
 * @property {boolean} scheduled
 * @property {string | null} nextRun
 */

const POLL_MILLIS = 30000;
const RETRY_MILLIS = 2000;

/** @param {Status} status */
export function headline({ state, lastSuccess, lastFailure }) {
  const run = state === "FAILED" ? lastFailure : lastSuccess;
  return t(`clusterbackup.state-${state}`, { time: run ? both(run.ended ?? run.started) : "–" });
}

/**
 * Returns the overview's reminder for a cluster without a recent backup or a schedule. Failures are alarms.
 * @param {Status | null | undefined} status
 */
export function backupWarning(status) {
  const warning = status && !status.scheduled && ["NONE", "OLD"].includes(status.state) && headline(status);
  return warning && h("section", { id: "backup-warning", class: "note warn", "data-key": "backup" }, sign("warn"),
    h("p", {}, h("strong", {}, warning), " ", h("a", { href: "cluster-backup.html" }, t("clusterbackup.open"))));
}

/**
 * Polls the status for the overview, which reports an unreachable node by itself.
 * @param {(status: Status) => void} listener
 */
export async function watchBackup(listener) {
  const read = async () => {
    const status = isSignedIn() && await ask("cluster-backup").catch(() => null);
    if (status) {
      listener(status);
    }
    return status;
  };
  // The backup may have been created in another tab.
  document.addEventListener("visibilitychange", read);
  for (;;) {
    await pause(await read() ? POLL_MILLIS : RETRY_MILLIS);
  }
}
