// What the console's wizards share.

import { h } from "./dom.js";
import { sign } from "./parts.js";
import { duration, number, t } from "./text.js";

/**
 * Returns the list of steps, which are named by the texts PREFIX.step-STEP.
 * @param {string} prefix
 * @param {string[]} steps
 * @param {string} current
 */
export function stepList(prefix, steps, current) {
  const now = steps.indexOf(current);
  return h("ol", { class: "way", "aria-label": t("pairing.steps") }, steps.map((step, i) =>
    h("li", { "aria-current": i === now && "step" }, i < now ? sign("good") : `${i + 1} `, t(`${prefix}.step-${step}`))));
}

/** @param {{ name: string, resyncPercent?: number | null, resyncLeftSeconds?: number | null }} database */
export function replicaProgress({ name, resyncPercent, resyncLeftSeconds }) {
  const percent = number(resyncPercent ?? 0);
  return [h("progress", { max: 100, value: resyncPercent ?? 0, "aria-label": name }), " ",
    typeof resyncLeftSeconds === "number" ? t("databases.resync-left", { percent, time: duration(resyncLeftSeconds) })
      : t("databases.resync", { percent })];
}
