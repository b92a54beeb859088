// Runs a preview or an import as a background job, and shows its progress.

import { h, morph } from "./dom.js";
import { query } from "./form.js";
import { ask, Refusal } from "./node.js";
import { number, t } from "./text.js";

/**
 * @typedef {{ phase: string, done: number, total: number }} Progress
 * @typedef {Progress & { id: string, state: string, report?: object, problem?: { code: string, translated?: object } }} Job
 */

const UPLOAD_MILLIS = 600000;
const MAX_POLL_MILLIS = 1000;
const MAX_FAILED_POLLS = 10;
const MAX_FILE_MIB = 32;

/** @type {Progress | null} */
let progress = null;

// The page shows errors at its top, which is out of sight from the import form.
let failure = "";

export const isBusy = () => progress !== null;

/** Returns the progress of the running job, or the error of the last one. */
export function progressDisplay() {
  if (!progress) {
    return h("p", { id: "sheet-progress", class: "problem", hidden: !failure }, failure);
  }
  const { phase, done, total } = progress;
  return h("p", { id: "sheet-progress" },
    h("progress", { max: total || null, value: total ? done : null, "aria-labelledby": "sheet-phase" }), " ",
    h("span", { id: "sheet-phase" }, t(`sheet.phase-${phase}`, { done: number(done), total: number(total) })));
}

/** @param {Progress | null} current */
function show(current) {
  progress = current;
  const shown = document.getElementById("sheet-progress");
  if (shown) {
    morph(shown, progressDisplay());
  }
  document.querySelectorAll("button[data-sheet]").forEach((button) => button.toggleAttribute("disabled", isBusy()));
}

/**
 * Shows a phase of unknown length while `work` runs.
 * @template T
 * @param {string} phase
 * @param {() => Promise<T>} work
 */
export async function withProgress(phase, work) {
  failure = "";
  show({ phase, done: 0, total: 0 });
  try {
    return await work();
  } catch (error) {
    failure = error instanceof Refusal ? `${error.problem.detail} ${error.problem.next ?? ""}` : t("sheet.job-unreachable");
    throw error;
  } finally {
    show(null);
  }
}

/**
 * Polls until the job has ended, which the server guarantees within its time limit.
 * @param {string} path
 * @returns {Promise<Job>}
 */
async function awaitEnd(path) {
  let failures = 0;
  for (let pause = 50; ; pause = Math.min(2 * pause, MAX_POLL_MILLIS)) {
    await new Promise((resolve) => { setTimeout(resolve, pause); });
    try {
      const job = await ask(path);
      if (job.state !== "RUNNING") {
        return job;
      }
      failures = 0;
      show(job);
    } catch (error) {
      if (error instanceof Refusal && error.problem.status < 500) {
        throw error;
      }
      if (++failures === MAX_FAILED_POLLS) {
        throw new Refusal({ detail: t("sheet.job-unreachable"), next: null });
      }
    }
  }
}

/**
 * Uploads a file and returns the job's report.
 * @param {string} service
 * @param {Record<string, string | boolean>} parameters
 * @param {File} file
 */
export function runJob(service, parameters, file) {
  return withProgress("UPLOADING", async () => {
    // A browser reports a refusal in the middle of an upload only as a network error.
    if (file.size > MAX_FILE_MIB * 2 ** 20) {
      throw new Refusal({ detail: t("sheet.too-large", { limit: MAX_FILE_MIB }), next: null });
    }
    const { id } = await ask(query(`${service}/import-jobs`, parameters),
      { method: "POST", headers: { "Content-Type": "application/octet-stream" }, body: file }, UPLOAD_MILLIS);
    const { report, problem } = await awaitEnd(`${service}/import-jobs/${id}`);
    if (problem?.code === "ENCODING_MISMATCH") {
      const detail = t("sheet.other-encoding", { name: file.name, encoding: parameters.encoding || "UTF-8" });
      throw new Refusal({ ...problem, detail, next: null });
    }
    if (problem) {
      throw new Refusal({ ...problem, ...problem.translated });
    }
    return report;
  });
}
