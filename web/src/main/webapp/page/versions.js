// The history of the configuration: its versions, their differences, and rollback.

import { difference } from "./change.js";
import { closeButton, isAsking, openDialog } from "./dialog.js";
import { h } from "./dom.js";
import { choice, keep } from "./listing.js";
import { may } from "./me.js";
import { ask } from "./node.js";
import { both, caller, message, t } from "./text.js";

const TIMEOUT_MILLIS = 20000;

/** @typedef {{version: string, by: string, node: string, time: string, summary: ?string, document: string}} Revision */

/**
 * @param {Revision} revision
 * @param {number} index 0 for the current version
 */
function entry(revision, index) {
  const { version, by, node } = revision;
  /** @type {(what: string, key: string) => Node} */
  const button = (what, key) => h("button", { type: "button", class: "quiet", "data-what": what, "data-version": version }, t(key));
  const label = index === 0 ? t("configuration.current", { version }) : version;
  return h("li", { "data-key": version },
    h("div", {},
      h("details", {}, h("summary", {}, t("configuration.by", { version: label, by: caller(by), node, time: both(revision.time) })),
        h("pre", { class: "diff", tabindex: 0, role: "group", "aria-label": version }, revision.document)),
      revision.summary && h("p", {}, message(revision, "summary")),
      h("p", { class: "actions" },
        revision.summary && button("changes", "configuration.changes"),
        button("download", "configuration.download"),
        index > 0 && may("configuration.change") && button("back", "configuration.back"))));
}

/** @param {Revision[]} revisions newest first; at least two */
function comparison(revisions) {
  const options = revisions.map(({ version }) => [version, version]);
  return h("div", { class: "find", "data-key": revisions[0].version },
    choice("diff-from", "configuration.from", options, revisions[1].version),
    choice("diff-to", "configuration.to", options, revisions[0].version),
    h("button", { type: "button", "data-what": "compare" }, t("configuration.compare")));
}

/** @param {Revision[]} revisions newest first */
export function history(revisions) {
  return h("section", { class: "card", id: "versions", "aria-label": t("configuration.former") },
    h("h2", {}, t("configuration.former")),
    revisions.length > 1 ? comparison(revisions) : h("p", {}, t("configuration.no-former")),
    h("ul", { class: "former" }, revisions.map(entry)));
}

/**
 * @param {string} from empty for the version before `to`
 * @param {string} to
 */
export async function showDiff(from, to) {
  const diff = await ask(`configuration/diff?${new URLSearchParams(from ? { from, to } : { to })}`, {}, TIMEOUT_MILLIS);
  if (!isAsking()) {
    openDialog([
      h("h2", {}, t("configuration.diff-title", { from: diff.from, to })),
      ...difference(diff).flat(),
      diff.differences.length === 0 && h("p", {}, t("configuration.identical")),
      closeButton(),
    ]);
  }
}

/** @param {Revision} revision */
export function download({ version, document }) {
  keep({ name: `understudy-${version}.yaml`, text: document });
}

/**
 * @param {string} version the version to restore
 * @param {string} base the version that is expected to be current
 * @param {boolean} dryRun
 */
export function rollBack(version, base, dryRun) {
  return ask(`configuration/versions/${version}/rollback?dryRun=${dryRun}`, { method: "POST", headers: { "If-Match": `"${base}"` } }, TIMEOUT_MILLIS);
}
