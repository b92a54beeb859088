// The dashboard on the start page: reads its data periodically and keeps its panels up to date.

import { h, morph } from "../page/dom.js";
import { pause, refused } from "../page/frame.js";
import { Refusal, ask, isSignedIn } from "../page/node.js";
import { t } from "../page/text.js";
import { createChart } from "./chart.js";
import { hint, state } from "./format.js";
import { instancesOf } from "./health.js";
import { HOST_PERIODS } from "./hosts.js";
import { PANELS } from "./panels.js";
import { reportPath } from "./uptime.js";

/**
 * @typedef {import("./panels.js").Data} Data
 * @typedef {{ permissions: string[], parts?: string[] }} Session
 * @typedef {object} Source
 * @property {keyof Data} name
 * @property {number} seconds between two requests
 * @property {(data: Data) => Promise<unknown>} read
 * @property {string} [needs] a permission other than cluster.read
 * @property {string} [part] the built-in service that must be enabled
 * @property {keyof Data} [after] the source whose data it needs
 */

const TICK_MILLIS = 500;
const REQUEST_MILLIS = 20000;
const SESSION_SECONDS = 30;
const RETRY_SECONDS = 5;
/** A slow answer is asked for less often, so that a large cluster spends little time on the dashboard. */
const PAUSE_PER_ANSWER_TIME = 10;
const MAX_BACKED_UP_INSTANCES = 8;

/** @param {string} path */
const get = (path) => ask(path, {}, REQUEST_MILLIS);

/** @param {Data} data */
function readCopies({ cluster }) {
  const instances = (cluster ? instancesOf(cluster) : []).filter((one) => one.copies).slice(0, MAX_BACKED_UP_INSTANCES);
  return Promise.all(instances.map((one) => get(`instances/${encodeURIComponent(one.name)}/copies`)));
}

let hostHours = HOST_PERIODS[0];

/** @returns {Promise<import("./hosts.js").HostHistory>} */
async function readHosts() {
  const hours = hostHours;
  const history = await get(`dashboard/hosts?hours=${hours}`);
  return hours === hostHours ? { ...history, hours } : readHosts();
}

/** @type {Source[]} */
const SOURCES = [
  { name: "cluster", seconds: 3, read: () => get("cluster") },
  { name: "availability", seconds: 10, read: () => get(reportPath({ limit: "3" })) },
  { name: "hosts", seconds: 30, read: readHosts },
  { name: "lag", seconds: 30, read: () => get("dashboard/replication-lag") },
  { name: "logins", seconds: 20, needs: "aaa.read", part: "aaa", read: () => get("dashboard/logins") },
  { name: "backup", seconds: 30, read: () => get("cluster-backup") },
  { name: "copies", seconds: 30, after: "cluster", read: readCopies },
  { name: "certificates", seconds: 120, read: () => get("certificates") },
  { name: "services", seconds: 120, read: () => get("services") },
  { name: "licences", seconds: 120, needs: "licences.read", part: "licences", read: () => get("dashboard/licences") },
  { name: "pairLicences", seconds: 120, needs: "licences.server", part: "licences", read: () => get("licences/pair") },
  { name: "events", seconds: 5, read: () => get("events?limit=6") },
];

/** What one signed-in user has been shown. */
function newModel() {
  return {
    session: /** @type {Session | null} */ (null),
    data: /** @type {Data} */ ({}),
    errors: /** @type {Map<string, string>} */ (new Map()),
    dueAt: /** @type {Map<string, number>} */ (new Map()),
  };
}

/**
 * Whether a refusal means that the feature is not there for this user.
 * @param {unknown} failed
 */
function isAbsent(failed) {
  return failed instanceof Refusal && (failed.problem.status === 403 || failed.problem.code === "NOT_CONFIGURED");
}

/** @param {import("./panels.js").Panel} panel */
function createPanel(panel) {
  const [heading, above, below] = ["h2", "div", "div"].map((tag) => h(tag, {}));
  const toggle = h("button", { type: "button", class: "quiet dash-toggle", "aria-expanded": "false" });
  toggle.addEventListener("click", () => toggle.setAttribute("aria-expanded", String(toggle.getAttribute("aria-expanded") === "false")));
  const chartArea = h("div", { class: "dash-charts" });
  /** @type {ReturnType<typeof createChart>[]} */
  const charts = [];
  const element = h("section", { id: `dashboard-${panel.name}`, class: "card dash-panel", hidden: true },
    heading, panel.folded && toggle, above, chartArea, below);
  /** @param {ReturnType<typeof newModel>} model */
  function draw({ data, errors }) {
    const content = panel.content(data) || null;
    const error = panel.sources.map((name) => errors.get(name)).find(Boolean);
    const loading = panel.name === "health" && !content && !error && isSignedIn();
    const title = t(`dashboard.panel-${panel.name}`);
    element.hidden = !content && !error && !loading;
    toggle.setAttribute("aria-label", title);
    morph(heading, h("h2", {}, !element.hidden && (panel.page ? h("a", { href: panel.page }, title) : title)));
    morph(above, h("div", {},
      error && h("p", { "data-key": "error" }, state("warn", t(content ? "dashboard.stale" : "dashboard.failed", { why: error }))),
      loading && hint(t("dashboard.loading")),
      content?.above));
    morph(below, h("div", {}, content?.below));
    while (charts.length < (content?.charts?.length ?? 0)) {
      const chart = createChart();
      charts.push(chart);
      chartArea.append(chart.element);
    }
    charts.forEach((chart, i) => chart.draw(content?.charts?.[i]));
  }
  /** @param {string} source */
  const dependsOn = (source) => !panel.large || ["session", ...panel.sources].includes(source);
  return { element, draw, dependsOn };
}

/**
 * Fills an element with the dashboard and refreshes it for as long as the page is open.
 * @param {HTMLElement} container
 */
export function mountDashboard(container) {
  document.head.append(h("link", { rel: "stylesheet", href: new URL("./dashboard.css", import.meta.url).href }));
  const panels = PANELS.map(createPanel);
  container.replaceChildren(h("div", { class: "dash-grid" }, panels.map((panel) => panel.element)));
  let model = newModel();
  const draw = () => panels.forEach((panel) => panel.draw(model));

  /**
   * Runs a request if it is due and not already under way.
   * @param {string} name
   * @param {number} seconds
   * @param {(into: typeof model) => Promise<void>} request
   */
  async function refresh(name, seconds, request) {
    // An answer that arrives after signing out goes into the discarded model.
    const into = model;
    const started = performance.now();
    if (started < (into.dueAt.get(name) ?? 0)) {
      return;
    }
    into.dueAt.set(name, Infinity);
    try {
      await request(into);
      into.errors.delete(name);
    } catch (failed) {
      into.errors.set(name, refused(failed));
    }
    const now = performance.now();
    const wait = into.errors.has(name) ? RETRY_SECONDS * 1000 : Math.max(seconds * 1000, (now - started) * PAUSE_PER_ANSWER_TIME);
    into.dueAt.set(name, now + wait);
    panels.filter((panel) => panel.dependsOn(name)).forEach((panel) => panel.draw(model));
  }

  /** @param {Source} source */
  function refreshSource({ name, seconds, read, needs = "cluster.read", part, after }) {
    const { session, data, errors, dueAt } = model;
    if (!session?.permissions.includes(needs) || part && !session.parts?.includes(part) || after && !data[after]) {
      [errors, dueAt].forEach((map) => map.delete(name));
      delete data[name];
      return;
    }
    refresh(name, seconds, async (into) => {
      const value = await read(into.data).catch((failed) => isAbsent(failed) ? undefined : Promise.reject(failed));
      Object.assign(into.data, { [name]: value });
    });
  }

  async function poll() {
    for (;;) {
      if (!isSignedIn()) {
        model = newModel();
        draw();
      } else if (!document.hidden && container.isConnected) {
        refresh("session", SESSION_SECONDS, async (into) => {
          into.session = await get("session");
          SOURCES.forEach(refreshSource);
        });
        SOURCES.forEach(refreshSource);
      }
      await pause(TICK_MILLIS);
    }
  }

  container.addEventListener("click", ({ target }) => {
    if (target instanceof HTMLElement && target.dataset.hours) {
      hostHours = target.dataset.hours;
      model.dueAt.delete("hosts");
      SOURCES.forEach(refreshSource);
    }
  });
  new MutationObserver(draw).observe(document.documentElement, { attributeFilter: ["lang"] });
  matchMedia("(prefers-color-scheme: dark)").addEventListener("change", draw);
  poll();
}
