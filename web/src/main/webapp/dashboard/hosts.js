// The charts of CPU, memory, disks and database connections.

import { number, t } from "../page/text.js";

/**
 * @typedef {{ node: string, metric: string, object: string | null, values: (number | null)[] }} HostSeries
 * @typedef {{ times: string[], series: HostSeries[] }} HostHistory
 */

const METRICS = ["CPU", "MEMORY", "DISK", "CONNECTIONS"];
const NODE_COLOURS = ["--busy", "--ink", "--soft"];
const DASHES = [[], [6, 3], [2, 2]];
const MAX_LINES = 6;

/** @param {HostSeries} series */
const peak = ({ values }) => Math.max(...values.map((value) => value ?? 0));

/**
 * @param {HostSeries} line
 * @param {HostSeries[]} all
 */
function lineLabel({ node, object }, all) {
  const name = object ? `${node} ${object}` : node;
  const limit = all.find((one) => one.metric === "CONNECTION_LIMIT" && one.node === node && one.object === object)
    ?.values.filter((value) => value !== null).at(-1);
  return limit ? t("dashboard.with-limit", { name, limit: number(limit) }) : name;
}

/**
 * @param {string} metric
 * @param {string[]} labels
 * @param {HostSeries[]} all
 * @returns {import("./chart.js").ChartData}
 */
function chartOf(metric, labels, all) {
  const nodes = [...new Set(all.map((one) => one.node))].sort();
  const highest = all.filter((one) => one.metric === metric).sort((a, b) => peak(b) - peak(a)).slice(0, MAX_LINES);
  const lines = all.filter((one) => highest.includes(one));
  const objects = [...new Set(lines.map((one) => one.object))];
  const isCount = metric === "CONNECTIONS";
  return {
    type: "line", description: t(`dashboard.metric-${metric}`), labels,
    series: lines.map((one) => ({
      label: lineLabel(one, all), values: one.values,
      colour: NODE_COLOURS[nodes.indexOf(one.node) % NODE_COLOURS.length], dash: DASHES[objects.indexOf(one.object) % DASHES.length],
    })),
    format: (value) => isCount ? number(value) : `${number(value, 1)} %`,
    leastMaximum: isCount ? 10 : 100,
  };
}

/**
 * @param {HostHistory} history
 * @param {string[]} axis the times of all charts
 * @param {string[]} labels
 */
export function hostCharts({ times, series }, axis, labels) {
  const positions = axis.map((time) => times.indexOf(time));
  const aligned = series.map((one) => ({ ...one, values: positions.map((position) => one.values[position] ?? null) }));
  return METRICS.map((metric) => chartOf(metric, labels, aligned)).filter((chart) => chart.series.length > 0);
}
