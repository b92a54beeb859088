// The state of the cluster backup, and the headline of its page.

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

/** @param {Status} status */
export function headline({ state, lastSuccess, lastFailure }) {
  const run = state === "FAILED" ? lastFailure : lastSuccess;
  return t(`clusterbackup.state-${state}`, { time: run ? both(run.ended ?? run.started) : "–" });
}
