// The sections of the Backups page that only display data.

import { commandBlock, withCommands } from "../page/command.js";
import { h } from "../page/dom.js";
import { list } from "../page/list.js";
import { small } from "../page/listing.js";
import { may } from "../page/me.js";
import { sign } from "../page/parts.js";
import { sortBy } from "../page/sortkey.js";
import { both, bytes, has, t, zoned } from "../page/text.js";
import { headline } from "./status.js";

/**
 * @import { Run, Status } from "./status.js"
 * @typedef {{ name: string, node: string, path: string, bytes: number, created: string, scheduled: boolean,
 *   addedBytes?: number | null, damagedFile?: string | null }} Archive
 * @typedef {{ archives: Archive[], unreachable: string[], offSite: Archive[] }} Archives
 */

/**
 * @param {string} action
 * @param {string} label a text key
 * @param {object} attributes
 */
export const button = (action, label, attributes) => h("button", { type: "button", "data-backup": action, ...attributes }, t(label));

/** @param {string[] | undefined} warnings */
const warningLines = (warnings) => warnings?.map((warning) => h("p", { class: "because" }, warning));

/**
 * @param {Status} status
 * @param {boolean} busy whether a backup or verification is running
 */
export function statusBanner(status, busy) {
  const { state, lastFailure, lastSuccess, nextRun, problems, stores } = status;
  const tone = state === "OK" && problems.length === 0 ? "good" : "warn";
  return h("section", { id: "backup-status", class: `banner ${tone}`, "data-key": "status" }, sign(tone),
    h("div", {},
      h("h2", {}, headline(status)),
      state === "FAILED" ? [
        h("p", {}, lastFailure?.error, " ", withCommands(lastFailure?.next)),
        lastSuccess && h("p", {}, headline({ ...status, state: "OK" })),
      ] : warningLines(lastSuccess?.warnings.filter((warning) => !stores.some(({ gap }) => gap === warning))),
      problems.map((problem) => h("p", {}, withCommands(problem))),
      state === "NONE" && h("p", {}, t("clusterbackup.contents")),
      h("p", { class: "advice" }, nextRun ? t("clusterbackup.next-run", { time: zoned(nextRun) }) : t("clusterbackup.no-schedule"))),
    may("backup.manage") && button("create", "clusterbackup.create-open", { class: state === "OK" ? null : "main", disabled: busy }));
}

/** @param {Run} run */
export function runNote({ kind, state, node, archive, bytes: size, totalBytes, step, error, next }) {
  const tone = { RUNNING: "busy", DONE: "good", FAILED: "alarm" }[state];
  return h("section", { id: "backup-run", class: `note ${tone}`, "data-key": "run" }, sign(tone),
    h("div", {},
      h("p", {}, h("strong", {}, t(`clusterbackup.${kind}-${state}`, { node, archive: archive ?? "" })), " ",
        state === "RUNNING" && h("span", { "aria-hidden": "true" }, h("progress", totalBytes ? { value: size, max: totalBytes } : {}), " ",
          step && has(`clusterbackup.step-${step}`) && `${t(`clusterbackup.step-${step}`)} `, size > 0 && bytes(size))),
      error && h("p", {}, error, " ", withCommands(next))));
}

/**
 * @param {Archives} list
 * @param {boolean} busy
 * @param {Set<string>} downloads the names of the archives that are being downloaded
 * @param {boolean} restorable whether the cluster has a replicated database
 */
export function archiveCard({ archives, unreachable, offSite }, busy, downloads, restorable) {
  const damaged = [...archives, ...offSite].flatMap(({ damagedFile }) => damagedFile ?? []);
  const warnings = [...unreachable.map((node) => t("clusterbackup.unreachable", { node })),
    ...damaged.slice(0, 1).map((file) => t("clusterbackup.damaged", { number: damaged.length, file }))];
  return list({
    name: "archives", title: "clusterbackup.archives", titled: true, rows: archives, key: ({ node, name }) => `${node}/${name}`, empty: "clusterbackup.no-archives",
    about: [warningLines(warnings), offSite.length > 0
      ? t("clusterbackup.off-site-count", { number: offSite.length, time: both(offSite[0].created) }) : archives.length > 0 && t("clusterbackup.off-site")],
    columns: [
      ["clusterbackup.created", ({ created, scheduled }) => [sortBy(created, both(created)), small(t(scheduled ? "clusterbackup.scheduled" : "clusterbackup.manual"))]],
      ["clusterbackup.file", ({ name, node, path }) => [name, small(`${node}: ${path.endsWith(name) ? path.slice(0, -name.length) : path}`, "print")]],
      ["clusterbackup.size", (one) => [sortBy(one.bytes, bytes(one.bytes)),
        typeof one.addedBytes === "number" && small(t("clusterbackup.added", { size: bytes(one.addedBytes) })),
        downloads.has(one.name) && small(t("clusterbackup.downloading"))]],
    ],
    menu: may("backup.manage") && (({ name: value }) => [
      button("download", "clusterbackup.download", { value, disabled: downloads.has(value) }),
      restorable && button("restore-archive", "clusterbackup.recover-open", { value, disabled: busy }),
      button("verify", "clusterbackup.verify-open", { value, disabled: busy }), button("delete", "clusterbackup.delete-open", { value }),
    ]),
  });
}

/**
 * @param {string | null} offSite
 * @param {string} [file] the newest archive
 */
export function restoreCard(offSite, file = "FILE") {
  /** @type {(label: string, line: string) => unknown} */
  const command = (label, line) => [h("p", {}, t(label)), commandBlock(line)];
  const source = offSite ? `'${offSite.replaceAll("'", "'\\''")}' --rclone-config rclone.conf` : file;
  const restore = `understudy backup restore-cluster ${source} --passphrase-file passphrase.txt`;
  return h("section", { class: "card restore", "data-key": "restore", "aria-label": t("clusterbackup.restore") },
    h("h2", {}, t("clusterbackup.restore")),
    command("clusterbackup.restore-first", restore),
    command("clusterbackup.restore-map", `${restore} --map OLD=NEW`),
    command("clusterbackup.restore-join", "understudy join CODE"));
}
