// The dashboard on the start page: reads its data periodically and keeps its panels up to date.

import { h, morph } from "../page/dom.js";
import { pause, refused } from "../page/frame.js";
import { Refusal, ask, isSignedIn } from "../page/node.js";
import { t } from "../page/text.js";
import { hint, state } from "./format.js";
import { instancesOf } from "./health.js";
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

/** @type {Source[]} */
const SOURCES = [
  { name: "cluster", seconds: 3, read: () => get("cluster") },
  { name: "availability", seconds: 10, read: () => get(reportPath({ limit: "0" })) },
  { name: "backup", seconds: 30, read: () => get("cluster-backup") },
  { name: "copies", seconds: 30, after: "cluster", read: readCopies },
  { name: "certificates", seconds: 120, read: () => get("certificates") },
  { name: "services", seconds: 120, read: () => get("services") },
  { name: "licences", seconds: 120, needs: "licences.read", part: "licences", read: () => get("dashboard/licences") },
  { name: "pairLicences", seconds: 120, needs: "licences.server", part: "licences", read: () => get("licences/pair") },
  { name: "events", seconds: 5, read: () => get("events?limit=4") },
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
  const [heading, body] = ["h2", "div"].map((tag) => h(tag, {}));
  const toggle = h("button", { type: "button", class: "quiet dash-toggle", "aria-expanded": "false" });
  toggle.addEventListener("click", () => toggle.setAttribute("aria-expanded", String(toggle.getAttribute("aria-expanded") === "false")));
  const element = h("section", { id: `dashboard-${panel.name}`, class: "card dash-panel tile", hidden: true },
    heading, panel.folded && toggle, body);
  /** @param {ReturnType<typeof newModel>} model */
  function draw({ data, errors }) {
    const content = panel.content(data) || null;
    const error = panel.sources.map((name) => errors.get(name)).find(Boolean);
    const loading = panel.name === "health" && !content && !error && isSignedIn();
    const title = t(`dashboard.panel-${panel.name}`);
    element.hidden = !content && !error && !loading;
    toggle.setAttribute("aria-label", title);
    morph(heading, h("h2", {}, !element.hidden && (panel.page ? h("a", { href: panel.page }, title) : title)));
    morph(body, h("div", {},
      error && h("p", { "data-key": "error" }, state("warn", t(content ? "dashboard.stale" : "dashboard.failed", { why: error }))),
      loading && hint(t("dashboard.loading")),
      content));
  }
  return { element, draw };
}

/**
 * Fills an element with the dashboard and refreshes it for as long as the page is open.
 * @param {HTMLElement} container
 */
export function mountDashboard(container) {
  const panels = PANELS.map(createPanel);
  container.replaceChildren(...panels.map((panel) => panel.element));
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
    draw();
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

  new MutationObserver(draw).observe(document.documentElement, { attributeFilter: ["lang"] });
  poll();
}
