// What each database and directory is protected by, with its recovery windows as a timeline.

import { withCommands } from "../page/command.js";
import { drawn } from "../page/copychart.js";
import { h } from "../page/dom.js";
import { list } from "../page/list.js";
import { mark, small } from "../page/listing.js";
import { may } from "../page/me.js";
import { sortBy } from "../page/sortkey.js";
import { both, clock, t } from "../page/text.js";
import { button } from "./sections.js";

/** @import { Status, Store, Window } from "./status.js" */

/** @type {Record<string, string>} */
const CHECK_TONES = { EQUAL: "good", INCONCLUSIVE: "warn", DIFFERENT: "alarm" };

/** A window is drawn at least this wide, in percent. */
const NARROWEST = 1;

/** @param {Store} store */
export const isReplicated = ({ kind }) => kind === "BUNDLED" || kind === "ADOPTED";

/** @param {{ instance: string, name: string }} store */
export const nameOf = ({ instance, name }) => `${instance}/${name}`;

/**
 * All rows share one scale, from the oldest window to now.
 * @param {Window[]} windows
 * @param {number} start
 */
function timeline(windows, start) {
  const end = Math.max(Date.now(), ...windows.map(({ to }) => Date.parse(to)));
  /** @param {string} time */
  const percent = (time) => 100 * (Date.parse(time) - start) / Math.max(1, end - start);
  const bars = windows.map(({ from, to }) => {
    const width = Math.max(NARROWEST, percent(to) - percent(from));
    return drawn("rect", { x: `${Math.min(percent(from), 100 - width)}%`, width: `${width}%`, height: "100%" });
  });
  return [
    drawn("svg", { class: "timeline", "aria-hidden": "true" }, ...bars),
    windows.map(({ from, to }) => small(t("clusterbackup.window", { from: clock(from), to: clock(to) }))),
  ];
}

/** @param {Store} store */
function contentCheck({ contentCheck: check, kind, instance }) {
  if (kind === "COLD") {
    return h("a", { href: `copies.html?instance=${encodeURIComponent(instance)}` }, t("copies.page"));
  }
  return check ? [mark(CHECK_TONES[check.result], t(`clusterbackup.check-${check.result}`)), small(both(check.time)), check.message && h("p", {}, withCommands(check.message))]
    : small(t("clusterbackup.check-none"));
}

/**
 * @param {Store} store
 * @param {boolean} busy
 */
function storeButtons(store, busy) {
  const { instance, kind, backedUp, windows } = store;
  return [
    isReplicated(store) && button("restore", "clusterbackup.recover-open", { value: nameOf(store), disabled: busy || (!backedUp && windows.length === 0) }),
    kind !== "COLD" && button("compare", "clusterbackup.compare", { class: "quiet", value: instance, disabled: busy }),
  ];
}

/** @param {Status} status */
function drill({ lastDrill }) {
  if (!lastDrill) {
    return mark("warn", t("clusterbackup.drill-none"));
  }
  const time = both(lastDrill.ended ?? lastDrill.started);
  return lastDrill.error ? mark("alarm", t("clusterbackup.drill-failed", { time })) : mark("good", t("clusterbackup.drill-passed", { time }));
}

/**
 * @param {Status} status
 * @param {boolean} busy
 */
export function coverageCard(status, busy) {
  const { stores, offSite, lastSuccess } = status;
  const start = Math.min(...stores.flatMap(({ windows }) => windows.map(({ from }) => Date.parse(from))));
  return list({
    name: "coverage", title: "clusterbackup.coverage", titled: true, kind: "coverage", rows: stores, key: nameOf, describe: nameOf,
    actions: may("backup.manage") && [button("drill", "clusterbackup.drill-open", { class: "quiet", disabled: busy || !lastSuccess })],
    columns: [
      ["clusterbackup.store", ({ instance, name, kind }) => [name.replace(/^files:/, ""), small(`${instance} · ${t(`clusterbackup.kind-${kind}`)}`)]],
      ["clusterbackup.backed-up", ({ backedUp, gap }) => backedUp ? sortBy(backedUp, mark("good", both(backedUp)))
        : [mark("warn", t("clusterbackup.not-covered")), h("p", {}, withCommands(gap))]],
      ["clusterbackup.windows", ({ windows }) => windows.length > 0 ? sortBy(windows[0].from, timeline(windows, start)) : small(t("clusterbackup.no-window"))],
      ["clusterbackup.standby", contentCheck],
    ],
    menu: may("backup.manage") && ((store) => storeButtons(store, busy)),
    footer: h("p", { class: "proof" },
      offSite ? mark("good", t("clusterbackup.off-site-at", { target: offSite })) : mark("warn", t("clusterbackup.no-off-site")), drill(status)),
  });
}
