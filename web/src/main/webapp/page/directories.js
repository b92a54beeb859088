// The replicated directories of an instance.

import { h } from "./dom.js";
import { list } from "./list.js";
import { badge } from "./parts.js";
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

/**
 * @param {Directory[]} rows
 * @param {import("./table.js").Column} where the node or the instance
 */
export function directoryList(rows, where) {
  return list({
    name: "directories", title: "files.title", titled: true, rows, key: ({ path, node }) => `${path}@${node}`,
    columns: [
      ["files.path", ({ path, entries }) => [h("strong", {}, path), " ",
        typeof entries === "number" && h("small", {}, t("files.entries", { count: number(entries) }))]], where,
      ["databases.role", (one) => [badge(directorySeverity(one), word("role", one.role)), one.problem && h("p", { class: "problem" }, message(one))]],
      ["databases.lag", (one) => one.role === "PRIMARY" ? sortBy(one.lagSeconds, directoryLag(one)) : "–"],
    ],
  });
}
