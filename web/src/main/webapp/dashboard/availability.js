// The availability report of one month, for the screen, for printing and as CSV.

import { h, morph } from "../page/dom.js";
import { save } from "../page/form.js";
import { complaints, openPage, readUntilAnswered, refused } from "../page/frame.js";
import { ask } from "../page/node.js";
import { sortBy } from "../page/sortkey.js";
import { message, t } from "../page/text.js";
import { parameter, setParameters } from "../page/urlstate.js";
import { createChart } from "./chart.js";
import { dateAndTime, formatTime, hint, state } from "./format.js";
import { downtimeChart, downtimeTable, instanceList, outageLists, reportList, reportPath, serviceList, summary } from "./uptime.js";

/** @typedef {import("./uptime.js").Report} Report */

const OFFERED_MONTHS = 24;
const REQUEST_MILLIS = 20000;

/** Returns this month and those before it, such as 2026-01. */
function recentMonths() {
  const now = new Date();
  return Array.from({ length: OFFERED_MONTHS }, (_, back) =>
    new Date(Date.UTC(now.getFullYear(), now.getMonth() - back)).toISOString().slice(0, 7));
}

const linked = parameter("month");
const model = {
  month: /^\d{4}-(0[1-9]|1[0-2])$/.test(linked) ? linked : recentMonths()[0],
  cluster: "",
  report: /** @type {Report | null} */ (null),
  silent: /** @type {string | null} */ (null),
  problem: /** @type {string | null} */ (null),
};

// The chart keeps its canvas, so only the elements around it are redrawn.
const chart = createChart();
const [tools, above, below, lists] = ["div", "div", "div", "div"].map((tag) => h(tag, {}));
const overview = h("section", { id: "report-summary", class: "card dash-panel" }, above, chart.element, below);
const page = h("div", { class: "report" }, tools, overview, lists);

/** @param {string} month */
const monthName = (month) => formatTime(`${month}-01`, { year: "numeric", month: "long", timeZone: "UTC" });

function toolbar() {
  return h("div", { class: "report-tools" },
    h("label", {}, t("availability.month"), h("select", { id: "report-month" }, [...new Set([...recentMonths(), model.month])].map((month) =>
      h("option", { value: month, selected: month === model.month }, monthName(month))))),
    h("button", { type: "button", id: "report-print", disabled: !model.report }, t("availability.print")),
    h("button", { type: "button", id: "report-csv", disabled: !model.report }, t("availability.export")));
}

/** @param {Report} report */
function verificationList({ verifications, verificationCount }) {
  return reportList("verifications", verifications, {
    total: verificationCount, empty: "availability.no-verifications",
    columns: [
      ["dashboard.time", (one) => sortBy(one.time, dateAndTime(one.time))],
      ["availability.backup", (one) => [h("div", {}, one.instance ?? t("dashboard.cluster-backup")), hint(one.backup)]], ["availability.node", (one) => one.node],
      ["availability.result", (one) => [one.passed ? state("good", t("availability.passed")) : state("alarm", t("availability.failed")), one.problem && hint(message(one))]],
    ],
  });
}

/** @param {Report} report */
const sections = (report) => [
  report.instances.length > 0 && instanceList(report), report.services.length > 0 && serviceList(report), outageLists(report), verificationList(report)];

function draw() {
  const { report } = model;
  const title = t("availability.title", { month: monthName(model.month) });
  document.title = `${title} – Understudy`;
  if (!page.isConnected) {
    document.getElementById("all")?.replaceChildren(page);
  }
  morph(tools, toolbar());
  morph(above, h("div", {}, h("h2", {}, title), complaints(model), report ? [
    hint(t("availability.period", { cluster: model.cluster, from: dateAndTime(report.from), to: dateAndTime(report.to), zone: report.zone })),
    summary(report),
  ] : !model.silent && hint(t("dashboard.loading"))));
  morph(below, h("div", {}, report && downtimeTable(report)));
  morph(lists, h("div", { class: "report" }, report && sections(report)));
  chart.draw(report && downtimeChart(report));
}

async function read() {
  const { month } = model;
  const [report, { cluster }] = await Promise.all([ask(reportPath({ month }), {}, REQUEST_MILLIS), ask("cluster/overview")]);
  if (month === model.month) {
    Object.assign(model, { report, cluster: cluster.cluster });
  }
}

const load = () => readUntilAnswered({ model, read, draw });

async function exportCsv() {
  model.problem = await save(reportPath({ month: model.month }), `understudy-availability-${model.month}.csv`).then(() => null, refused);
  draw();
}

page.addEventListener("change", (/** @type {Event} */ { target }) => {
  if (target instanceof HTMLSelectElement) {
    Object.assign(model, { month: target.value, report: null, problem: null });
    setParameters({ month: model.month });
    draw();
    load();
  }
});
page.addEventListener("click", (/** @type {Event} */ { target }) => {
  const id = target instanceof HTMLElement ? target.id : "";
  if (id === "report-print") {
    print();
  } else if (id === "report-csv") {
    exportCsv();
  }
});
matchMedia("(prefers-color-scheme: dark)").addEventListener("change", draw);
openPage({ entered: load, left: () => { model.report = null; }, draw });
