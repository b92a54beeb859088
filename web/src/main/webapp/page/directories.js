// The replicated directories of an instance.

import { h } from "./dom.js";
import { badge, cell, head } from "./parts.js";
import { sortable } from "./sorting.js";
import { sortBy } from "./sortkey.js";
import { duration, message, number, t, word } from "./text.js";

/**
 * @typedef {{ path: string, node: string, role: string, current: boolean, lagSeconds?: number | null,
 *   maxLagSeconds: number, entries?: number | null, problem?: string | null }} Directory
 */

/** @param {Directory} directory */
export function directorySeverity({ role, current, problem }) {
  if (problem || (role === "PRIMARY" && !current)) {
    return "warn";
  }
  return role === "STOPPED" ? "quiet" : "good";
}

/** @param {Directory} directory */
export function directoryLag({ lagSeconds, maxLagSeconds }) {
  return typeof lagSeconds === "number" ? t("files.lag", { lag: duration(lagSeconds), limit: duration(maxLagSeconds) })
    : t("files.incomplete");
}

/** @param {Directory[]} directories */
export function directoryTable(directories) {
  return sortable(h("table", {},
    h("caption", {}, t("files.title")),
    head("files.path", "services.node", "databases.role", "databases.lag"),
    h("tbody", {}, directories.map((directory) => h("tr", { "data-key": `${directory.path}@${directory.node}` },
      cell("files.path", h("strong", {}, directory.path), " ",
        typeof directory.entries === "number" && h("small", {}, t("files.entries", { count: number(directory.entries) }))),
      cell("services.node", directory.node),
      cell("databases.role", badge(directorySeverity(directory), word("role", directory.role)),
        directory.problem && h("p", { class: "problem" }, message(directory))),
      cell("databases.lag", directory.role === "PRIMARY" ? sortBy(directory.lagSeconds, directoryLag(directory)) : "–"))))));
}
