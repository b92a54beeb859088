// The Charts page: hosts, replication and logins on one time axis, with a mark for each move.

import { inShort } from "../aaa/reasons.js";
import { h } from "../page/dom.js";
import { redraw, refused } from "../page/frame.js";
import { list } from "../page/list.js";
import { get, openListing, reload } from "../page/listing.js";
import { errorNote } from "../page/loading.js";
import { hasPart, may } from "../page/me.js";
import { sortBy } from "../page/sortkey.js";
import { bytes, clock, number, t, word } from "../page/text.js";
import { parameter, setParameters } from "../page/urlstate.js";
import { createChart } from "./chart.js";
import { chartTable, dayAndTime, timeOfDay } from "./format.js";
import { instancesOf } from "./health.js";
import { hostCharts } from "./hosts.js";

/**
 * @import { ChartData } from "./chart.js"
 * @import { Row } from "../page/pagedrows.js"
 * @typedef {{ minutes: { time: string, accepted: number, rejected: number }[], rejections: Row[] }} Logins
 * @typedef {{ instance: string, time: string, kind: string, from: string, to: string, succeeded: boolean }} Move
 */

const PERIODS = ["1", "24", "168"];
const MAX_MARKED_INSTANCES = 20;

/**
 * @type {{ hours: string, hosts: import("./hosts.js").HostHistory, lag: { time: string, bytes: ?number }[], logins: Logins | string, moves: Move[] }}
 *   a text in place of the logins says why they are missing
 */
const model = { hours: "", hosts: { times: [], series: [] }, lag: [], logins: "", moves: [] };
/** @type {ReturnType<typeof createChart>[]} */
const canvases = [];

const period = () => PERIODS.find((one) => one === parameter("hours")) ?? PERIODS[0];

/** @param {string} since */
async function readMoves(since) {
  const isShown = (/** @type {?Move} */ move) => move && Date.parse(move.time) >= Date.parse(since);
  /** @type {Row[]} */
  const instances = instancesOf(await get("cluster"));
  const moved = instances.filter((one) => isShown(one.lastMove)).slice(0, MAX_MARKED_INSTANCES);
  return (await Promise.all(moved.map(({ name }) => get(`instances/${encodeURIComponent(name)}/moves`)))).flat().filter(isShown);
}

async function read() {
  const hours = period();
  const [hosts, lag, logins] = await Promise.all([get("dashboard/hosts", { hours }), get("dashboard/replication-lag", { hours }),
    may("aaa.read") && hasPart("aaa") ? get("dashboard/logins", { hours }).catch(refused) : ""]);
  const moves = await readMoves(lag[0].time);
  if (hours === period()) {
    Object.assign(model, { hours, hosts, lag, logins, moves });
  }
}

/** @param {Move} move */
const moveText = (move) => `${move.instance}: ${t(move.succeeded ? "moves.what" : "moves.failed", { ...move, kind: word("movekind", move.kind) })}`;

/**
 * @param {Logins} logins
 * @param {string[]} axis
 * @param {string[]} labels
 * @returns {ChartData}
 */
function loginChart({ minutes }, axis, labels) {
  const byTime = new Map(minutes.map((one) => [one.time, one]));
  const sum = (/** @type {"accepted" | "rejected"} */ kind) => number(minutes.reduce((all, one) => all + one[kind], 0));
  /** @type {(kind: "accepted" | "rejected", colour: string) => import("./chart.js").Series} */
  const series = (kind, colour) => ({ label: t(`dashboard.${kind}`), colour, values: axis.map((time) => byTime.get(time)?.[kind] ?? null) });
  return {
    type: "bar", description: `${t("user.logins")}: ${t("aaa.counts", { accepted: sum("accepted"), refused: sum("rejected") })}`, labels,
    series: [series("accepted", "--busy"), series("rejected", "--soft")], format: (value) => number(value), leastMaximum: 4,
  };
}

function allCharts() {
  const { hours, hosts, lag, logins, moves } = model;
  const axis = lag.map(({ time }) => time);
  const labels = axis.map(hours === PERIODS[0] ? timeOfDay : dayAndTime);
  const charts = hostCharts(hosts, axis, labels);
  if (lag.some((one) => one.bytes !== null)) {
    const series = [{ label: t("dashboard.lag"), colour: "--busy", values: lag.map((one) => one.bytes) }];
    charts.push({ type: "line", description: t("dashboard.lag-chart"), labels, series, format: bytes, leastMaximum: 1000 });
  }
  if (typeof logins !== "string") {
    charts.push(loginChart(logins, axis, labels));
  }
  const marks = moves.map((move) => ({ index: axis.filter((time) => Date.parse(time) <= Date.parse(move.time)).length - 1, text: moveText(move) }));
  return charts.map((chart) => ({ ...chart, marks }));
}

/**
 * @param {ChartData} chart
 * @param {number} position
 */
function chartCard(chart, position) {
  const { description, labels, series, format } = chart;
  const id = `chart-${position}`;
  // The canvas outlives each redraw.
  queueMicrotask(() => {
    canvases[position] ??= createChart();
    document.querySelector(`#${id}:empty`)?.append(canvases[position].element);
    canvases[position].draw(chart);
  });
  const rows = [...labels.keys()].filter((i) => series.some(({ values }) => values[i] !== null));
  /** @type {import("../page/table.js").Column[]} */
  const columns = series.map(({ label, values }) => [{ text: label }, (i) => values[i] === null ? "–" : format(values[i])]);
  return h("section", { class: "card dash-panel" }, h("h2", {}, description), h("div", { id, "data-key": id, "data-slot": true }),
    chartTable({ rows, columns: [["dashboard.time", (i) => labels[i]], ...columns] }));
}

function contents() {
  const { hours, logins, moves } = model;
  const charts = allCharts();
  return [
    h("p", { class: "toolbar dash-periods" }, PERIODS.map((one) => h("button",
      { type: "button", class: "quiet", "data-what": "period", "data-id": one, "aria-pressed": String(one === hours) }, t(`dashboard.period-${one}`))),
    moves.length > 0 && h("small", {}, t("charts.marks"))),
    h("div", { class: "dash-charts", "data-key": "charts" }, charts.length === 0 ? t("availability.no-records") : charts.map(chartCard)),
    list({ name: "moves", title: "moves.title", titled: true, rows: moves, empty: "moves.none",
      columns: [["events.when", (one) => sortBy(one.time, clock(one.time))], ["events.what", moveText], ["moves.why", (one) => word("reason", one.reason)]] }),
    typeof logins === "string" ? logins && errorNote(logins, false) : list({
      name: "rejections", title: "aaa.last-refused", titled: true, rows: logins.rejections, empty: "aaa.nobody-refused",
      columns: [["dashboard.reject-reason", (one) => inShort(one.reason)], ["dashboard.rejected", (one) => number(one.times)], ["dashboard.users", (one) => number(one.users)]],
    }),
  ];
}

matchMedia("(prefers-color-scheme: dark)").addEventListener("change", redraw);
openListing({
  title: "charts.title", needs: "cluster.read", read, contents,
  // Counting the logins of a week is too much work to repeat unasked.
  pollMillis: 30000, poll: async () => period() === PERIODS[0] && read(),
  clicks: {
    period: (hours) => {
      setParameters({ hours });
      reload();
    },
  },
});
