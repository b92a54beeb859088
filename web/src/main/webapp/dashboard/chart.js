// Charts drawn by Chart.js, which the build unpacks into vendor/. Each is an image with a table beside it.

import { h } from "../page/dom.js";

/**
 * @typedef {object} Series
 * @property {string} label
 * @property {(number | null)[]} values null where nothing was recorded
 * @property {string} colour the name of a CSS variable
 * @property {number[]} [dash] the pattern of a line
 * @property {boolean} [background] whether the values are percentages that shade the column
 * @typedef {object} ChartData
 * @property {"bar" | "line"} type
 * @property {string} description
 * @property {{ index: number, text: string }[]} [marks] vertical lines, with a text in the tooltip
 * @property {string[]} labels
 * @property {Series[]} series
 * @property {(value: number) => string} format
 * @property {number} leastMaximum keeps the scale readable while all values are zero
 * @typedef {{ data: object, options: object, update(): void }} Drawn
 * @typedef {new (canvas: HTMLElement, configuration: object) => Drawn} Library
 */

const LIBRARY = new URL("../vendor/chart.umd.min.js", import.meta.url).href;

/** @returns {Promise<Library>} */
const library = () => import(LIBRARY).then(() => Reflect.get(globalThis, "Chart"));

/** @param {string} name */
const colour = (name) => getComputedStyle(document.documentElement).getPropertyValue(name).trim();

const MARKS = {
  id: "marks",
  /**
   * @param {{ ctx: CanvasRenderingContext2D, chartArea: DOMRect, scales: { x: { getPixelForValue(index: number): number } } }} chart
   * @param {unknown} event
   * @param {{ indexes: number[] }} options
   */
  afterDatasetsDraw({ ctx, chartArea, scales }, event, { indexes }) {
    ctx.save();
    ctx.fillStyle = colour("--warn");
    for (const index of indexes) {
      ctx.fill(new Path2D(`M${scales.x.getPixelForValue(index) - 5} ${chartArea.top}h10l-4.5 7V${chartArea.bottom}h-1V${chartArea.top + 7}z`));
    }
    ctx.restore();
  },
};

/** @param {ChartData} chart */
function configuration({ type, marks = [], labels, series, format, leastMaximum }) {
  const text = colour("--soft");
  /** @param {{ datasetIndex: number, raw: number }} point */
  const label = ({ datasetIndex, raw }) => {
    const one = series[datasetIndex];
    return `${one.label}: ${one.background ? `${Math.round(raw)} %` : format(raw)}`;
  };
  /** @param {{ dataIndex: number }[]} points */
  const footer = ([point]) => marks.filter(({ index }) => index === point?.dataIndex).map((one) => one.text);
  return {
    type,
    plugins: [MARKS],
    data: {
      labels,
      datasets: series.map((one) => ({
        label: one.label, data: one.values, backgroundColor: colour(one.colour), borderColor: colour(one.colour),
        ...(type === "line" && { borderWidth: 2, pointRadius: labels.length > 60 ? 0.5 : 1.5, borderDash: one.dash ?? [] }),
        ...(type === "bar" && !one.background && { maxBarThickness: 24 }),
        ...(one.background && { yAxisID: "share", stack: "share", order: 1, grouped: false, barPercentage: 1, categoryPercentage: 1 }),
      })),
    },
    options: {
      animation: false,
      maintainAspectRatio: false,
      interaction: { mode: "index", intersect: false },
      plugins: {
        marks: { indexes: marks.map(({ index }) => index) },
        legend: { position: "bottom", onClick: null, labels: { color: text, boxWidth: 12 } },
        tooltip: { callbacks: { label, footer } },
      },
      scales: {
        x: { stacked: true, grid: { display: false }, ticks: { color: text, maxRotation: 0, autoSkipPadding: 12, maxTicksLimit: 6 } },
        y: {
          stacked: type === "bar", beginAtZero: true, suggestedMax: leastMaximum, grid: { color: colour("--line") },
          ticks: { color: text, maxTicksLimit: 5, precision: 0, callback: format },
        },
        share: { axis: "y", stacked: true, display: false, min: 0, max: 100 },
      },
    },
  };
}

/** Returns an element for one chart, and the function that draws into it or hides it. */
export function createChart() {
  const canvas = h("canvas", { role: "img" });
  const element = h("div", { class: "dash-chart", hidden: true }, canvas);
  /** @type {Drawn | undefined} */
  let drawn;
  let shown = "";
  /** @param {ChartData | null | undefined} chart */
  async function draw(chart) {
    // Without the library the table still has every value.
    const Chart = chart && await library().catch(() => null);
    element.hidden = !Chart;
    if (!chart || !Chart) {
      return;
    }
    canvas.setAttribute("aria-label", chart.description);
    const next = configuration(chart);
    const content = JSON.stringify(next);
    if (!drawn) {
      drawn = new Chart(canvas, next);
    } else if (content !== shown) {
      Object.assign(drawn, { data: next.data, options: next.options }).update();
    }
    shown = content;
  }
  return { element, draw };
}
